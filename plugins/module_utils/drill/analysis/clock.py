# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estimates the offset between the clocks of two hosts, and its uncertainty.

The method is that of NTP (RFC 5905, section 8): read the remote clock between two readings of the local one. The
middle of these is wrong by at most half the round trip. So the exchange with the shortest round trip is the best.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TypedDict


@dataclass(frozen=True)
class Exchange:
    """One reading of another host's clock between two of our own, wall clock, nanoseconds."""

    before_ns: int
    remote_ns: int
    after_ns: int


@dataclass(frozen=True)
class Offset:
    """How far another host's clock is ahead of ours."""

    ns: int
    uncertainty_ns: int

    def to_local(self, remote_ns: int) -> int:
        """Convert a time of the remote host to the local clock."""
        return remote_ns - self.ns


SAME_CLOCK = Offset(0, 0)


class Clock(TypedDict):
    """An ``Offset`` as plain data."""

    offset_ns: int
    uncertainty_ns: int


@dataclass(frozen=True)
class KernelIdentity:
    """Values that identify a running kernel.

    boot_id: /proc/sys/kernel/random/boot_id, "" if unknown. systemd gives containers a false one.
    counters: what the kernel has counted since boot (context switches, forks), from /proc/stat.
    """

    boot_id: str = ""
    counters: tuple[int, ...] = ()


def is_same_kernel(readings: Sequence[tuple[KernelIdentity, KernelIdentity, KernelIdentity]]) -> bool:
    """Return whether another host shares our kernel. Each reading is (local before, remote, local after).

    It does if the boot ids are equal, or if its counters are always between the two local ones. One such reading may
    be a coincidence, so two are needed.
    """
    if not readings:
        return False
    if all(local.boot_id and local.boot_id == remote.boot_id for local, remote, _after in readings):
        return True
    return len(readings) > 1 and all(
        remote.counters
        and len(before.counters) == len(remote.counters) == len(after.counters)
        and all(low <= count <= high for low, count, high in zip(before.counters, remote.counters, after.counters))
        for before, remote, after in readings
    )


def estimate_offset(exchanges: Sequence[Exchange], shares_kernel: bool = False) -> Offset:
    """Return the most certain offset the exchanges allow.

    Hosts that share a kernel (containers) share its clock: nothing to measure.
    Raises ValueError without any exchange.
    """
    if shares_kernel:
        return SAME_CLOCK
    if not exchanges:
        raise ValueError("cannot estimate the clock offset without a reading of the remote clock")
    best = min(exchanges, key=lambda exchange: exchange.after_ns - exchange.before_ns)
    middle_ns = (best.before_ns + best.after_ns) // 2
    return Offset(best.remote_ns - middle_ns, (best.after_ns - best.before_ns + 1) // 2)
