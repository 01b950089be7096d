# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake cluster that carries out steps, and refuses what Redis would refuse."""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import pytest
from module_utils.systems.redis_cluster.change.topology.planner import TopologyPlan, plan_present
from module_utils.systems.redis_cluster.change.topology.steps import (
    AcceptLoss,
    Announce,
    Assign,
    BackUp,
    CloseSlots,
    Flush,
    Forget,
    Meet,
    Merge,
    Move,
    Promote,
    Replicate,
    Reset,
    Step,
)
from module_utils.systems.redis_cluster.config.desired import DesiredTopology, Instance, build_desired_topology
from module_utils.systems.redis_cluster.config.replies import NodeLine, parse_nodes
from module_utils.systems.redis_cluster.config.slots import SLOTS, format_ranges
from module_utils.systems.redis_cluster.rules.merge import build_topology
from module_utils.systems.redis_cluster.rules.model import Topology, View

MAX_ROUNDS = 6


@functools.lru_cache(maxsize=4096)
def parse_node_line(line: str) -> NodeLine:
    return parse_nodes(line)[0]


@functools.lru_cache(maxsize=4096)
def format_slots(slots: frozenset[int]) -> str:
    return format_ranges(slots)


@dataclass
class Node:
    id: str
    address: str
    machine: str
    master: str = ""
    slots: set[int] = field(default_factory=set)
    keys: dict[int, int] = field(default_factory=dict)
    peer_ids: set[str] = field(default_factory=set)
    epoch: int = 0
    alive: bool = True
    failed: bool = False
    suspected: bool = False
    migrating: dict[int, str] = field(default_factory=dict)
    importing: dict[int, str] = field(default_factory=dict)
    link: str = "up"
    offset: int = 0


class FakeCluster:
    """Nodes by id. ``follows_last_slot``: a master that loses its last slot becomes a replica, as in Redis 7."""

    def __init__(self, *, follows_last_slot: bool = True) -> None:
        self.nodes: dict[str, Node] = {}
        self.follows_last_slot = follows_last_slot
        self.had_all_slots = False
        self.forgotten: set[str] = set()
        self.foreign_ids: set[str] = set()
        """Nodes of another cluster."""
        self.serial = 0

    def add(self, host: str, port: int, machine: str = "") -> Node:
        self.serial += 1
        node = Node(f"{self.serial:040x}", f"{host}:{port}", machine or host)
        self.nodes[node.id] = node
        return node

    def get_node(self, address: str) -> Node:
        return next(node for node in self.nodes.values() if node.address == address and node.alive)

    def build(self, *shards: list[str]) -> None:
        """Make the instances at these addresses a whole cluster: each list is a master and its replicas."""
        all_ids = {self.get_node(address).id for shard in shards for address in shard}
        for index, shard in enumerate(shards):
            master = self.get_node(shard[0])
            master.slots = set(range(SLOTS * index // len(shards), SLOTS * (index + 1) // len(shards)))
            master.keys = dict.fromkeys(list(master.slots)[:50], 1)
            for address in shard[1:]:
                self.get_node(address).master = master.id
                self.get_node(address).keys = dict(master.keys)
        for index, node in enumerate(sorted(all_ids)):
            self.nodes[node].peer_ids = all_ids - {node}
            self.nodes[node].epoch = index + 1
        self.had_all_slots = True

    def kill(self, address: str, *, failed: bool = True) -> Node:
        """Kill a node and return it. If it is marked as failed, a running replica takes over."""
        node = self.get_node(address)
        node.alive = False
        node.failed = failed
        successor = next((other for other in self.nodes.values() if other.master == node.id and other.alive), None)
        if successor is not None and failed:
            self.hand_over(node, successor)
        return node

    def hand_over(self, old: Node, new: Node) -> None:
        for other in self.nodes.values():
            if other.master == old.id:
                other.master = new.id
        new.master = ""
        new.slots = old.slots
        old.master = new.id
        old.slots = set()
        new.epoch = max(node.epoch for node in self.nodes.values()) + 1

    def make_node_lines(self, viewer: Node) -> tuple[NodeLine, ...]:
        return tuple(
            parse_node_line(self.make_node_line(self.nodes[node], is_myself=node == viewer.id))
            for node in [viewer.id, *sorted(viewer.peer_ids)]
        )

    def make_node_line(self, node: Node, *, is_myself: bool) -> str:
        flags = ["myself"] if is_myself else []
        flags += ["slave" if node.master else "master"] + (["fail"] if node.failed else ["fail?"] * node.suspected)
        words = [node.id, f"{node.address}@{int(node.address.rpartition(':')[2]) + 10000},", ",".join(flags)]
        words += [node.master or "-", "0", "0", str(node.epoch), "connected" if node.alive else "disconnected"]
        if node.slots:
            words += format_slots(frozenset(node.slots)).split(",")
        if is_myself:
            words += [f"[{slot}->-{other}]" for slot, other in node.migrating.items()]
            words += [f"[{slot}-<-{other}]" for slot, other in node.importing.items()]
        return " ".join(words)

    def read_views(self, desired: DesiredTopology) -> list[View]:
        by_address: dict[str, Instance] = {instance.address: instance for instance in desired.instances}
        alive = {node.address: node for node in self.nodes.values() if node.alive}
        known_addresses = {
            self.nodes[other].address
            for node in alive.values()
            if node.address in by_address
            for other in node.peer_ids
        }
        views = []
        for address in [*by_address, *sorted(known_addresses - set(by_address))]:
            instance = by_address.get(address)
            name = instance.name if instance else address
            if address not in alive:
                if instance is not None:
                    views.append(View(address, name, instance, error="connection refused", is_absent=True))
                continue
            node = alive[address]
            info = {"master_link_status": node.link, "slave_repl_offset": str(node.offset)} if node.master else {}
            cluster = {"cluster_state": "ok"}
            keys = sum(node.keys.values())
            is_counted = not node.master or not self.nodes[node.master].slots
            misplaced = frozenset(set(node.keys) - node.slots if is_counted else ())
            views.append(
                View(address, name, instance, "", False, info, cluster, self.make_node_lines(node), keys, {}, misplaced)
            )
        return views

    def read_topology(self, desired: DesiredTopology) -> Topology:
        return build_topology(self.read_views(desired))

    def populate(self, desired: DesiredTopology) -> None:
        for instance in desired.instances:
            self.add(instance.host, instance.port, instance.machine)

    def reconcile(self, desired: DesiredTopology, *, may_lose: bool = False, is_exact: bool = False) -> None:
        """TopologyPlan and carry out until nothing is left to do, as the module does."""
        for _round in range(MAX_ROUNDS):
            plan = plan_present(desired, self.read_topology(desired), is_exact=is_exact)
            if not plan.steps:
                break
            self.run(plan, may_lose=may_lose)
        assert not plan_present(desired, self.read_topology(desired), is_exact=is_exact).steps
        self.assert_matches(desired)

    def assert_matches(self, desired: DesiredTopology) -> None:
        """Assert that the cluster is as declared."""
        topology = self.read_topology(desired)
        masters = topology.list_serving_masters()
        assert len(masters) == desired.masters
        assert sum(len(master.slots) for master in masters) == SLOTS
        assert all(master.instance is not None for master in masters)
        assert len(topology.members) == len(desired.instances)
        for master in masters:
            replicas = topology.list_replicas(master.id)
            assert len(replicas) >= desired.replicas
            if desired.needs_anti_affinity:
                assert len({replica.machine for replica in replicas} - {master.machine}) >= desired.replicas
        for member in topology.members.values():
            assert member.is_joined
            assert member.serves_slots or member.master in {master.id for master in masters}

    def run(self, plan: TopologyPlan, *, may_lose: bool = False) -> None:
        for step in plan.steps[: plan.replan_after]:
            before = self.count_keys()
            self.apply(step)
            self.assert_no_loss(may_lose or isinstance(step, (Reset, Promote)), before, self.count_keys())

    def count_keys(self) -> int:
        return sum(sum(node.keys.values()) for node in self.nodes.values() if node.alive and not node.master)

    def assert_no_loss(self, may_lose: bool, before: int, after: int) -> None:
        members = [
            node for node in self.nodes.values() if node.alive and node.peer_ids and node.id not in self.foreign_ids
        ]
        covered_slots = [slot for node in members for slot in node.slots]
        assert len(covered_slots) == len(set(covered_slots)), "a slot has two masters"
        self.had_all_slots = self.had_all_slots or len(covered_slots) == SLOTS
        assert may_lose or not self.had_all_slots or len(covered_slots) == SLOTS, "a slot is uncovered"
        assert may_lose or before == after, "keys were lost"

    def apply(self, step: Step) -> None:
        getattr(self, f"_{type(step).__name__.lower()}")(step)

    def _reset(self, step: Reset) -> None:
        node = self.nodes[step.node]
        assert node.master or not sum(node.keys.values()) or step.flush, "a master with keys is not reset"
        assert not node.slots or not node.peer_ids or not self.had_all_slots, "a reset would lose slots"
        assert not any(other.master == node.id and node.id in other.peer_ids for other in self.nodes.values())
        node.master = ""
        node.slots = set()
        node.keys = {}
        node.peer_ids = set()
        node.alive = not step.is_hard

    def _backup(self, step: BackUp) -> None:
        assert step.keys

    def _acceptloss(self, step: AcceptLoss) -> None:
        assert step.node not in self.nodes or not self.nodes[step.node].alive

    def _flush(self, step: Flush) -> None:
        assert not self.nodes[step.node].slots
        self.nodes[step.node].keys = {}

    def _meet(self, step: Meet) -> None:
        group = set()
        for node in step.nodes + step.members:
            assert self.nodes[node].alive
            group |= {node} | self.nodes[node].peer_ids
        # A node that was forgotten a moment ago cannot join again yet.
        group = {node for node in group if node in self.nodes and node not in self.forgotten}
        for node in group:
            self.nodes[node].peer_ids = group - {node}

    def _assign(self, step: Assign) -> None:
        node = self.nodes[step.node]
        assert not node.master, "a replica takes no slots"
        for other in node.peer_ids:
            assert not self.nodes[other].slots & step.slots, "slot is already busy"
        node.slots |= step.slots

    def _replicate(self, step: Replicate) -> None:
        node = self.nodes[step.node]
        master = self.nodes[step.master]
        assert master.id in node.peer_ids, "unknown node"
        assert not master.master, "I can only replicate a master"
        assert node.master or not (node.slots or sum(node.keys.values())), "the node must be empty and without slots"
        node.master = master.id
        node.keys = dict(master.keys)
        node.link = "up"

    def _promote(self, step: Promote) -> None:
        node = self.nodes[step.node]
        assert node.master, "you should send CLUSTER FAILOVER to a replica"
        old = self.nodes[node.master]
        assert step.is_forced or (old.alive and node.link == "up"), "the master or the replication link is down"
        node.keys = dict(old.keys)
        self.hand_over(old, node)

    def _announce(self, step: Announce) -> None:
        assert step.slots <= self.nodes[step.node].slots

    def _closeslots(self, step: CloseSlots) -> None:
        for node in self.nodes.values():
            for slot in step.slots:
                node.importing.pop(slot, None)
                node.migrating.pop(slot, None)

    def _merge(self, step: Merge) -> None:
        cluster = [self.nodes[node] for node in {step.member} | self.nodes[step.member].peer_ids]
        assert sum(len(node.slots) for node in cluster if node.alive) == SLOTS, "the cluster is down"
        for slot, count in self.nodes[step.node].keys.items():
            next(node for node in cluster if slot in node.slots).keys.setdefault(slot, count)

    def _move(self, step: Move) -> None:
        source = self.nodes[step.source]
        target = self.nodes[step.target]
        assert source.alive
        assert target.alive
        assert step.slots <= source.slots, "not the owner of the slot"
        assert not target.master, "target node is not a master"
        assert source.id in target.peer_ids
        source.slots -= step.slots
        target.slots |= step.slots
        for slot in step.slots & set(source.keys):
            target.keys[slot] = target.keys.get(slot, 0) + source.keys.pop(slot)
        for other in self.nodes.values():
            if other.master in (source.id, target.id):
                other.keys = dict(self.nodes[other.master].keys)
        if not source.slots and self.follows_last_slot:
            for other in self.nodes.values():
                if other.master == source.id or other is source:
                    other.master = target.id
                    other.keys = dict(target.keys)

    def _forget(self, step: Forget) -> None:
        node = self.nodes[step.node]
        for other in self.nodes.values():
            if other is not node and other.alive and node.id in other.peer_ids:
                assert other.master != node.id, "can't forget my master"
                other.peer_ids.discard(node.id)
        self.forgotten.add(node.id)
        if not node.alive:
            del self.nodes[node.id]


@pytest.fixture
def cluster() -> FakeCluster:
    return FakeCluster()


@pytest.fixture
def make_cluster() -> Callable[..., FakeCluster]:
    return FakeCluster


@pytest.fixture
def declare_topology() -> Callable[..., DesiredTopology]:
    """Return a function that builds a desired topology from letters such as "aabbcc".

    Each letter is one instance, and names its machine. An instance with a capital letter may only be a replica.
    """

    def make(letters: str, **options: Any) -> DesiredTopology:
        return build_desired_topology(make_nodes(letters), **options)

    return make


def make_nodes(letters: str) -> list[dict[str, Any]]:
    nodes: list[dict[str, Any]] = []
    for letter in letters:
        machine = letter.lower()
        port = 7000 + sum(row["machine"] == machine for row in nodes)
        role = "replica" if letter.isupper() else "any"
        host = f"10.0.0.{ord(machine) - 96}"
        nodes.append({"name": f"{machine}{port - 7000}", "host": host, "port": port, "machine": machine, "role": role})
    return nodes
