# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated network with partitions, loss, duplicates and delay."""

from __future__ import annotations

import random
from dataclasses import dataclass, field

from ..protocol.clock import MS

#: The interface of the heartbeat link, and that of the groups' addresses.
LINK, VIP_DEVICE = "eth1", "eth0"


@dataclass
class Network:
    """Directed: ``cut`` holds (sender, receiver) pairs. Probabilities in percent; delays in ns as (least, most),
    which also reorders when they differ by more than the distance of two datagrams."""

    rng: random.Random
    cut: set[tuple[str, str]] = field(default_factory=set)
    loss: int = 0
    duplicates: int = 0
    delay: tuple[int, int] = (100_000, 400_000)
    unplugged: set[str] = field(default_factory=set)  # machines whose cables are out
    mute: dict[str, bool] = field(default_factory=dict)  # machines without an own address; do they hear the others?
    lost_pings: set[tuple[str, str]] = field(default_factory=set)  # (machine, ping node) that cannot reach each other

    def can_reach(self, sender: str, receiver: str) -> bool:
        """Return whether datagrams can pass from sender to receiver."""
        if sender in self.mute or not self.mute.get(receiver, True):
            return False
        return (sender, receiver) not in self.cut and not self.unplugged & {sender, receiver}

    def draw_delays(self, sender: str, receiver: str) -> tuple[int, ...]:
        """Return the delay of each copy of a datagram (ns). The result is empty if the datagram is lost."""
        if not self.can_reach(sender, receiver) or self.rng.randrange(100) < self.loss:
            return ()
        copies = 2 if self.rng.randrange(100) < self.duplicates else 1
        return tuple(self.rng.randint(*self.delay) for _copy in range(copies))

    def heal(self) -> None:
        """Remove all partitions, loss, duplicates and extra delay."""
        self.cut.clear()
        self.lost_pings.clear()
        self.loss = self.duplicates = 0
        self.delay = (MS // 10, 4 * MS // 10)
