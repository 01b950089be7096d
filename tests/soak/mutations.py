# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random damage to bytes and messages, of the kinds that often break parsers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from module_utils.daemon.protocol.message import Field, Message

if TYPE_CHECKING:
    from collections.abc import Sequence
    from random import Random

#: What means something to one of the parsers, and numbers at the edges of what fits.
TOKENS = (
    *(
        b"",
        b"\0",
        b"\n",
        b"\r\n",
        b"=",
        b",",
        b":",
        b"(",
        b")",
        b"%%%\n",
        b"###\n",
        b">>>\n",
        b"<<<\n",
        b"auth=",
        b"\x13",
    ),
    *(b"0", b"-1", b"1", b"00", b"7fffffff", b"ffffffffffffffff", b"18446744073709551616", b"9" * 40, b"1e9", b"0x10"),
    *(
        b"\xff" * 7,
        b"\xed\xa0\x80",
        "é".encode(),
        b"A" * 5000,
        b"all",
        b"none",
        b"dead",
        b"active",
        b"n1",
        b"n2",
        b"n9",
    ),
    *(
        b"\\",
        b"#",
        b" ",
        b"\t",
        b"::",
        b"/",
        b"IPaddr::",
        b"10.0.0.9/24/eth0",
        b"ms",
        b"node",
        b"auth 1",
        b"ucast eth0",
    ),
)


def mutate_bytes(rng: Random, data: bytes, others: Sequence[bytes]) -> bytes:
    """Change, remove or repeat one to four ranges of bytes, or replace them from ``others``."""
    for _time in range(rng.randint(1, 4)):
        start = rng.randint(0, len(data))
        end = min(len(data), start + rng.choice([1, 1, 4, 16, 200]))
        piece = data[start:end]
        other = rng.choice(others)
        make_replacement = rng.choice(
            [
                lambda piece=piece: bytes(byte ^ (1 << rng.randrange(8)) for byte in piece),
                lambda: b"",
                lambda piece=piece: piece * rng.choice([2, 3, 50]),
                lambda: rng.choice(TOKENS),
                lambda piece=piece: piece + rng.choice(TOKENS),
                lambda other=other: other[rng.randint(0, len(other)) :],
            ]
        )
        data = data[:start] + make_replacement() + data[end:]
    return data


def mutate_message(rng: Random, message: Message, others: Sequence[Message]) -> Message:
    """Change, rename, remove, repeat or move fields, or take them from another message."""
    fields = list(message)
    for _time in range(rng.randint(1, 3)):
        position = rng.randrange(len(fields)) if fields else 0
        item = fields.pop(position) if fields else Field("t", b"status")
        foreign = rng.choice(list(rng.choice(others)) or [item])
        fields[position:position] = rng.choice(
            [
                [item._replace(value=rng.choice(TOKENS))],
                [item._replace(value=mutate_bytes(rng, item.value, [foreign.value]))],
                [item._replace(value=foreign.value, type=foreign.type)],
                [item._replace(type=rng.randrange(6))],
                [item._replace(name=foreign.name)],
                [],
                [item, item],
                [item, foreign],
            ]
        )
        if rng.random() < 0.1:
            rng.shuffle(fields)
    return Message(tuple(fields))
