# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cuts the cables of a live cluster, and records which nodes were partitioned at which time."""

from __future__ import annotations

import enum
import math
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import combinations
from typing import TYPE_CHECKING

from app import read_uptime
from service_judge import LATE_START_S, Pair

if TYPE_CHECKING:
    from collections.abc import Iterator

    from netns import Cluster
    from setup import Setup

DEVICES = ("eth0", "eth1")


class Cut(enum.Enum):
    """Why nothing gets through an interface."""

    UNPLUGGED = "unplugged"
    POWER = "power"  # the machine is off: this does not count as a partition
    BLOCKED = "blocked"  # the carrier stays, and the switch forwards nothing
    LOCAL = "local"  # the interface is down, gone, or without addresses


@dataclass
class _Partition:
    pair: Pair
    begin: float
    end: float = math.inf


class Wiring:
    """Makes, heals and records all cuts."""

    def __init__(self, cluster: Cluster, setup: Setup) -> None:
        self._cluster = cluster
        self._setup = setup
        self._cuts: set[tuple[str, str, Cut]] = set()
        self._partitions: list[_Partition] = []

    def cut(self, node: str, cut: Cut, *devices: str) -> None:
        """Begin a cut."""
        self._cuts |= {(node, device, cut) for device in devices}
        self._apply(node, cut, devices)

    def heal(self, node: str, cut: Cut, *devices: str) -> None:
        """End a cut, if it is there."""
        devices = tuple(device for device in devices if (node, device, cut) in self._cuts)
        self._cuts -= {(node, device, cut) for device in devices}
        self._apply(node, cut, devices)

    @contextmanager
    def interrupt(self, node: str, cut: Cut, *devices: str) -> Iterator[None]:
        """Cut these interfaces for the duration of a ``with`` block."""
        self.cut(node, cut, *devices)
        yield
        self.heal(node, cut, *devices)

    def is_cut(self, node: str, device: str, *cuts: Cut) -> bool:
        """Return whether the interface has one of these cuts. Without ``cuts``, any cut counts."""
        return any((node, device, cut) in self._cuts for cut in cuts or Cut)

    def list_partitioned(self, at: float | None = None) -> set[Pair]:
        """Return the pairs of nodes in a full partition: now, or for a start at this uptime (s)."""
        if at is None:
            return {item.pair for item in self._partitions if item.end == math.inf}
        return {item.pair for item in self._partitions if item.begin <= at <= item.end + LATE_START_S}

    def forget_healed(self) -> None:
        """Forget healed partitions. After the cluster has settled, they no longer excuse a double start."""
        self._partitions = [item for item in self._partitions if item.end == math.inf]

    def _apply(self, node: str, cut: Cut, devices: tuple[str, ...]) -> None:
        partitioned = set(filter(self._is_partitioned, map(frozenset, combinations(self._setup.nodes, 2))))
        now = read_uptime()
        self._partitions += [_Partition(pair, now) for pair in partitioned - self.list_partitioned()]
        for item in self._partitions:
            item.end = item.end if item.pair in partitioned else min(item.end, now)
        if cut is not Cut.LOCAL:
            for device in devices:
                if cut is Cut.BLOCKED:
                    state = ("nomaster",) if self.is_cut(node, device, cut) else ("master", f"br{device[-1]}")
                    self._cluster.cable(self._cluster.node(node), *state, device=device)
                    continue
                # Both ends of a direct cable lose their carrier together.
                ends = self._setup.nodes if self._setup.direct_cable and device == "eth1" else (node,)
                is_down = any(self.is_cut(end, device, Cut.UNPLUGGED, Cut.POWER) for end in ends)
                for end in ends:
                    self._cluster.cable(self._cluster.node(end), "down" if is_down else "up", device=device)

    def _is_partitioned(self, pair: Pair) -> bool:
        """Return whether two powered nodes are cut off on the heartbeat networks and on that of the VIPs."""
        if any(self.is_cut(node, "eth0", Cut.POWER) for node in pair):
            return False
        return all(any(self.is_cut(node, device) for node in pair) for device in {"eth0", *self._setup.links})
