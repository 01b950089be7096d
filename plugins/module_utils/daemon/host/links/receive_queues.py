# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who sent it decides in which queue a datagram waits, so that a flood fills the queue of strangers only.

Each receiver has one socket per lane. The kernel sorts by source and token, before anything is copied to us:
small programs for its packet filter (classic BPF, see linux/filter.h and socket(7)) are made here. They expect plain
headers; what has IP options or extension headers may end in a wrong lane, where it is read all the same.
"""

from __future__ import annotations

import ctypes
import enum
import ipaddress
import socket
import struct
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ...protocol.token import LENGTH, PLACE

#: (address, UDP port)
Flow = tuple[str, int]


class Lane(enum.IntEnum):
    """The value is the socket's place in its group, and what the sorting program returns."""

    PROVEN = 0  # has a token that only a peer can know; of peers without tokens, the flow that carried their last news
    KNOWN = 1  # the address of a peer, as configured or as heard before
    ANYBODY = 2


_SO_ATTACH_FILTER, _SO_ATTACH_REUSEPORT_CBPF = 26, 51
_LOAD_WORD, _LOAD_HALF, _JUMP_EQUAL, _JUMP_NOT_LESS, _JUMP, _RETURN = 0x20, 0x28, 0x15, 0x35, 0x05, 0x06
_LOAD_HEADER_LENGTH, _LOAD_HALF_BEHIND = 0xB1, 0x48
_NETWORK_HEADER = (1 << 32) - 0x100000  # SKF_NET_OFF
#: Where the source address stands in the IP header, and how long that header is: IPv4, IPv6.
_SOURCE, _LENGTH = (12, 8), (20, 40)
_PORT, _SIZE, _HEADER = 0, 4, 8  # of UDP: source port, size (which counts this header), its length
_ACCEPT, _REFUSE = 0xFFFFFFFF, 0

Instruction = tuple[int, int, int, int]  # code, skip if true, skip if false, operand
Program = tuple[Instruction, ...]


@dataclass(frozen=True)
class Signs:
    """By what peers are known: the tokens of their next statuses, flows of those that use none, and addresses. All of
    them are IPv6 addresses (``six``), or none."""

    tokens: Collection[bytes] = ()
    flows: Collection[Flow] = ()
    addresses: Collection[str] = ()
    six: bool = False


def sorting(signs: Signs) -> Program:
    """Returns the lane of a datagram."""
    return _program(signs, tuple(Lane))


def admitting(lane: Lane, signs: Signs) -> Program:
    """Lets only the datagrams of one lane in: broadcasts are given to every socket, whatever ``sorting`` says."""
    return _program(signs, tuple(_ACCEPT if lane is each else _REFUSE for each in Lane))


def echo_replies(identity: bytes) -> Program:
    """For a raw ICMP socket: lets only answers to the requests with this identity (two bytes) in."""
    number = int.from_bytes(identity, "big")
    return (
        (_LOAD_HEADER_LENGTH, 0, 0, 0),
        (_LOAD_HALF_BEHIND, 0, 0, 4),
        (_JUMP_EQUAL, 0, 1, number),
        (_RETURN, 0, 0, _ACCEPT),
        (_RETURN, 0, 0, _REFUSE),
    )


def _program(signs: Signs, verdicts: Sequence[int]) -> Program:
    udp = _NETWORK_HEADER + _LENGTH[signs.six]
    program: list[Instruction] = [
        (_LOAD_HALF, 0, 0, udp + _SIZE),
        (_JUMP_NOT_LESS, 1, 0, _HEADER + PLACE + LENGTH),
        (_JUMP, 0, 0, 1 + 2 * len(signs.tokens)),  # too short to have a token
        (_LOAD_WORD, 0, 0, udp + _HEADER + PLACE),
    ]
    for token in signs.tokens:
        program += [(_JUMP_EQUAL, 0, 1, int.from_bytes(token, "big")), (_RETURN, 0, 0, verdicts[Lane.PROVEN])]
    for address, port in signs.flows:
        program += _if_equal([(_LOAD_HALF, udp + _PORT, port), *_comes_from(address)], verdicts[Lane.PROVEN])
    for address in signs.addresses:
        program += _if_equal(_comes_from(address), verdicts[Lane.KNOWN])
    program.append((_RETURN, 0, 0, verdicts[Lane.ANYBODY]))
    return tuple(program)


def _if_equal(tests: Sequence[tuple[int, int, int]], verdict: int) -> Program:
    """Return the verdict if all of this is in the datagram, else go on behind it. Each test: how to load, from where,
    the value."""
    program: list[Instruction] = []
    for left, (load, place, value) in zip(range(len(tests), 0, -1), tests):
        program += [(load, 0, 0, place), (_JUMP_EQUAL, 0, 2 * left - 1, value)]
    return (*program, (_RETURN, 0, 0, verdict))


def _comes_from(address: str) -> list[tuple[int, int, int]]:
    packed = ipaddress.ip_address(address).packed
    source = _NETWORK_HEADER + _SOURCE[len(packed) > 4]
    return [
        (_LOAD_WORD, source + place, int.from_bytes(packed[place : place + 4], "big"))
        for place in range(0, len(packed), 4)
    ]


def sort_group(member: socket.socket, program: Program) -> None:
    """Sort what comes for the sockets that share this one's port (SO_REUSEPORT). Raises OSError."""
    _attach(member, _SO_ATTACH_REUSEPORT_CBPF, program)


def admit(target: socket.socket, program: Program) -> None:
    """Let only those datagrams into the socket that the program accepts. Raises OSError."""
    _attach(target, _SO_ATTACH_FILTER, program)


def _attach(target: socket.socket, option: int, program: Program) -> None:
    code = ctypes.create_string_buffer(b"".join(struct.pack("=HBBI", *instruction) for instruction in program))
    target.setsockopt(socket.SOL_SOCKET, option, struct.pack("HL", len(program), ctypes.addressof(code)))
