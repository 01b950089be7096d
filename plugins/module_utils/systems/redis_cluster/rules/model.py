# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that discovery, planning and execution share."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Optional

from ..config.desired import Instance
from ..config.replies import NodeLine
from ..config.slots import ALL_SLOTS


@dataclass(frozen=True)
class View:
    """The replies of one instance, or the error that prevented them."""

    address: str
    name: str
    instance: Optional[Instance] = None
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
    key_slots: Optional[frozenset[int]] = None
    """The slots in which it holds keys. Like the next two, it is read only if it may have to give up its keys."""
    unique_keys: int = 0
    """Number of its keys that the masters of their slots lack."""
    missing_keys: int = 0
    """Number of keys that its master has and it lacks. Read only if it has unique keys."""
    is_loading: bool = False
    """It still loads its data."""

    @cached_property
    def lines_by_id(self) -> dict[str, NodeLine]:
        """The line of each member that it knows."""
        return {line.id: line for line in self.nodes}

    @cached_property
    def myself(self) -> NodeLine:
        """The instance's line about itself."""
        return next(line for line in self.nodes if line.is_myself)


@dataclass
class TopologyMember:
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
    is_joined: bool = True
    """It belongs to the cluster."""
    link_up: bool = True
    """A replica is connected to its master."""

    @property
    def serves_slots(self) -> bool:
        """Whether it is a master that serves slots."""
        return not self.master and bool(self.slots)

    @property
    def may_be_master(self) -> bool:
        """Whether it runs, and its declared role lets it be a master."""
        return self.instance is not None and self.instance.may_be_master and self.is_alive

    @property
    def refuses_failover(self) -> bool:
        """Whether ``cluster-replica-no-failover`` is switched on."""
        return bool(self.view.nodes) and "nofailover" in self.view.myself.flags

    @property
    def is_down(self) -> bool:
        """Whether the inventory declares this member as down."""
        return self.instance is not None and self.instance.is_down

    @property
    def offset(self) -> int:
        """Its replication offset in bytes. A higher one means newer data."""
        return int(self.view.info.get("slave_repl_offset") or self.view.info.get("master_repl_offset") or 0)


@dataclass
class Topology:
    """The cluster as all instances together describe it."""

    members: dict[str, TopologyMember]
    open_slots: frozenset[int] = frozenset()
    """Slots in the middle of a move: a master has marked them, or holds keys in them and does not serve them."""
    copies: tuple[View, ...] = ()
    """Instances that have the id of a member at another address."""
    absent: tuple[Instance, ...] = ()
    """Declared instances that do not answer and that no member knows."""

    def list_joined(self) -> list[TopologyMember]:
        """Return the members that have joined the cluster."""
        return [member for member in self.members.values() if member.is_joined]

    def list_running(self) -> list[TopologyMember]:
        """Return the members of the cluster that answer."""
        return [member for member in self.list_joined() if member.is_alive]

    def list_not_joined(self) -> list[TopologyMember]:
        """Return the instances that answer and are not in the cluster."""
        return [member for member in self.members.values() if not member.is_joined]

    def list_serving_masters(self) -> list[TopologyMember]:
        """Return the masters that serve slots."""
        return [member for member in self.list_joined() if member.serves_slots]

    def list_replicas(self, master: str) -> list[TopologyMember]:
        """Return the replicas of a master that answer."""
        return [member for member in self.list_running() if member.master == master]

    def list_shard_members(self, master: TopologyMember) -> list[TopologyMember]:
        """Return a master and its replicas."""
        return [master, *self.list_replicas(master.id)]

    def list_stray_key_holders(self, slot: int) -> list[TopologyMember]:
        """Return the masters that hold keys in a slot and do not serve it."""
        masters = [member for member in self.list_running() if not member.master]
        return [member for member in masters if slot in member.view.misplaced and slot not in member.slots]

    def list_stale_masters(self) -> list[TopologyMember]:
        """Return the masters that hold an old copy of the keys of another master.

        Slots move one at a time. So keys in several slots that are not being sent to it do not come from a move.
        """
        served = ALL_SLOTS - self.find_uncovered_slots()
        return [
            member
            for member in self.list_running()
            if not member.master
            and len((member.view.misplaced & served) - member.slots - self.find_slots_migrating_to(member)) > 1
        ]

    def find_slots_migrating_to(self, target: TopologyMember) -> set[int]:
        """Return the slots whose masters redirect clients to ``target``."""
        lines = [master.view.myself for master in self.list_serving_masters() if master.view.nodes]
        return {slot for line in lines for slot, node in line.migrating if node == target.id}

    def find_uncovered_slots(self) -> frozenset[int]:
        """Return the slots without a master."""
        return ALL_SLOTS.difference(*(member.slots for member in self.list_joined()))

    def count_masters_by_machine(self) -> dict[str, int]:
        """Return the number of serving masters on each machine."""
        return dict(Counter(member.machine for member in self.list_serving_masters()))
