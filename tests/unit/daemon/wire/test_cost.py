# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A datagram with a wrong signature is cheap to reject, whatever its content.

Counted, not timed: the instructions of the Python interpreter, and the memory at its peak.
"""

from __future__ import annotations

import random
from typing import TYPE_CHECKING, Any

import pytest
from cost import count_instructions, measure_peak_memory
from module_utils.daemon.config.model import Configuration, Key, KeyRing, Method, Settings
from module_utils.daemon.wire.endpoint import Endpoint
from module_utils.daemon.wire.envelope import Identity
from module_utils.daemon.wire.limits import MAX_DATAGRAM

if TYPE_CHECKING:
    from collections.abc import Callable

RING = KeyRing(1, (Key(1, Method.SHA1, b"SpecSecretOne"), Key(2, Method.MD5, b"another")))
SIGNATURES = (b"1 " + b"0" * 40, b"2 " + b"f" * 32, b"7 " + b"0" * 40, b"1 ", b"")
PIECES = (
    *(b"\n", b"=", b"\0", b",", b":", b"\x13", b"%%%", b"0" * 50, b"\xff" * 7, b"abcdefghijkl\n"),
    *(b"3:abc,", b"(0)a=b,", b"9999999:", b"x=y\n", b"(1)x=QQ==\n", b"auth=1 0\n", b"auth="),
    *(b">>>\n", b"<<<\n", b"###\n", b"%%%\n"),
)


def make_datagram(seed: int) -> bytes:
    """Return a datagram in the rough form of a real one: markers, pieces again and again, a signature."""
    rng = random.Random(seed)
    size = rng.choice((0, 30, 1400, 9000, MAX_DATAGRAM - 200))
    pattern = b"".join(rng.choices(PIECES, k=rng.randint(1, 4)))
    body = (pattern * (size // len(pattern) + 1))[:size]
    signature = rng.choice(SIGNATURES)
    if rng.random() < 0.5:
        auth = b"auth=" + signature + b"\n"
        return b">>>\n" + (auth + body + b"\n" if rng.random() < 0.3 else body + b"\n" + auth) + b"<<<\n"
    return b"###\n" + body + b"%%%\n" + b"%d:%b," % (len(signature), signature)


@pytest.fixture
def receive() -> Callable[[bytes], Any]:
    configuration = Configuration(Settings(nodes=("n1", "n2"), media=()), RING, ())
    endpoint = Endpoint(Identity("n2", b"2" * 16, 1), configuration, lambda a, b: a)

    def take(datagram: bytes) -> Any:
        result = endpoint.receive(datagram, "eth0", 0)
        assert result.rejected is not None
        return result

    return take


def test_no_shape_costs_more_than_an_honest_datagram_with_a_wrong_digest(receive: Callable[[bytes], Any]) -> None:
    honest = b"###\n15:(0)t=status....,%%%\n42:1 " + b"0" * 40 + b","
    receive(honest)
    baseline = count_instructions(lambda: receive(honest))
    assert baseline > 100  # it does count
    for seed in range(1500):
        datagram = make_datagram(seed)
        assert count_instructions(lambda: receive(datagram)) <= 2 * baseline, (seed, datagram[:80])  # noqa: B023
        assert measure_peak_memory(lambda: receive(datagram)) <= 4 * len(datagram) + 20_000, (seed, datagram[:80])  # noqa: B023
