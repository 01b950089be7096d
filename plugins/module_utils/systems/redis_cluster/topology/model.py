# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that observing, planning and executing share."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Optional

from .declare import Instance
from .parse import NodeLine
from .slots import ALL_SLOTS


@dataclass(frozen=True)
class View:
    """What one instance answered, or why it did not."""

    address: str
    name: str
    declared: Optional[Instance] = None
    error: str = ""
    is_absent: bool = False
    """The connection was refused."""
    info: Mapping[str, str] = field(default_factory=dict)
    cluster: Mapping[str, str] = field(default_factory=dict)
    nodes: tuple[NodeLine, ...] = ()
    keys: int = 0
    libraries: Mapping[str, str] = field(default_factory=dict)
    """Code of its function libraries, by name."""
    misplaced: frozenset[int] = frozenset()
    """Slots in which it holds keys although its shard does not serve them."""
    link_error: str = ""
    """Why a replica cannot connect to its master, if the cause was found."""

    @property
    def myself(self) -> NodeLine:
        """The instance's line about itself."""
        return next(line for line in self.nodes if line.is_myself)


@dataclass
class Member:
    """One member of the cluster, or an instance that is about to become one."""

    id: str
    name: str
    machine: str
    address: str
    instance: Optional[Instance] = None
    """None for a member that is not declared."""
    view: View = field(default_factory=lambda: View("", ""))
    """Its answer; empty if it gave none."""
    bus_port: int = 0
    master: str = ""
    """Id of its master; empty for a master."""
    slots: frozenset[int] = frozenset()
    is_alive: bool = True
    """It answered."""
    is_failed: bool = False
    """It did not answer, and the other members cannot reach it either."""
    is_replaced: bool = False
    """It did not answer, and an instance with another id has its address."""
    is_met: bool = True
    """It belongs to the cluster."""
    link_up: bool = True
    """A replica is connected to its master."""

    @property
    def leads(self) -> bool:
        """Whether it is a master that serves slots."""
        return not self.master and bool(self.slots)

    @property
    def may_lead(self) -> bool:
        """Whether it runs, and its declared role lets it be a master."""
        return self.instance is not None and self.instance.may_lead and self.is_alive

    @property
    def is_down(self) -> bool:
        """Whether it is declared as down."""
        return self.instance is not None and self.instance.is_down

    @property
    def offset(self) -> int:
        """Bytes of its shard's changes that it has: the more, the newer is its data."""
        return int(self.view.info.get("slave_repl_offset") or self.view.info.get("master_repl_offset") or 0)


@dataclass
class Picture:
    """The cluster as all instances together describe it."""

    members: dict[str, Member]
    open_slots: frozenset[int] = frozenset()
    """Slots in the middle of a move: a master has marked them, or holds keys in them and does not serve them."""
    copies: tuple[View, ...] = ()
    """Instances that have the id of a member at another address."""
    absent: tuple[Instance, ...] = ()
    """Declared instances that do not answer and that no member knows."""

    def met(self) -> list[Member]:
        """Members of the cluster."""
        return [member for member in self.members.values() if member.is_met]

    def living(self) -> list[Member]:
        """Members of the cluster that answer."""
        return [member for member in self.met() if member.is_alive]

    def outside(self) -> list[Member]:
        """Instances that answer and are not in the cluster."""
        return [member for member in self.members.values() if not member.is_met]

    def leaders(self) -> list[Member]:
        """Masters that serve slots."""
        return [member for member in self.met() if member.leads]

    def replicas_of(self, master: str) -> list[Member]:
        """Replicas of a master that answer."""
        return [member for member in self.living() if member.master == master]

    def shard(self, master: Member) -> list[Member]:
        """A master and its replicas."""
        return [master, *self.replicas_of(master.id)]

    def owner(self, slot: int) -> Optional[Member]:
        """The master that serves a slot."""
        return next((leader for leader in self.leaders() if slot in leader.slots), None)

    def holders(self, slot: int) -> list[Member]:
        """Masters that hold keys in a slot and do not serve it."""
        masters = [member for member in self.living() if not member.master]
        return [member for member in masters if slot in member.view.misplaced and slot not in member.slots]

    def uncovered(self) -> frozenset[int]:
        """Slots without a master."""
        return ALL_SLOTS.difference(*(member.slots for member in self.met()))

    def masters_by_machine(self) -> dict[str, int]:
        """How many serving masters each machine holds."""
        return dict(Counter(member.machine for member in self.leaders()))
