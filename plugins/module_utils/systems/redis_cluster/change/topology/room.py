# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estimates the memory that instances need for the steps of a plan."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from .....pipeline.errors import ValidationError
from ...config.memory import describe_shortage, parse_usage
from ...read.keys import connect, count_keys_by_slot, measure_keys
from ...read.resp import CommandError, Credentials
from ...rules.model import Topology, TopologyMember
from ...types import MemoryNeed
from .builder import TopologyPlan
from .steps import Move, Promote, Replicate, Reset

#: Of each slot, so many keys are measured. They stand for the others.
_SAMPLE_KEYS = 1000
#: Clients ask for replies of this size, too.
_USUAL_REPLY_BYTES = 1 << 20
#: With millions of elements, such a key takes seconds. Source: redis/redis#13122.
_SLOW_KEY_BYTES = 64 << 20


class Load(NamedTuple):
    """The bytes that a move takes along, and those of its largest key."""

    size: int
    largest: int


def measure_moves(plan: TopologyPlan, topology: Topology, credentials: Credentials) -> dict[Move, Load]:
    """Return the load of each move that has keys. An interrupted one has to end anyway. Raises ValidationError."""
    moves = [step for step in plan.steps if isinstance(step, Move) and not step.is_resumed]
    slots: dict[int, Load] = {}
    for master in topology.list_serving_masters():
        if master.view.keys and any(master.slots & move.slots for move in moves):
            try:
                slots.update(_measure_slots(master, credentials))
            except (CommandError, OSError) as error:
                raise ValidationError(f"cannot measure the keys of {master.name}: {error}. Run again") from None
    loads = {}
    for move in moves:
        if parts := [slots[slot] for slot in move.slots if slot in slots]:
            loads[move] = Load(sum(part.size for part in parts), max(part.largest for part in parts))
    return loads


def _measure_slots(master: TopologyMember, credentials: Credentials) -> dict[int, Load]:
    slots = {}
    with connect(master.address, credentials) as client:
        for slot, count in count_keys_by_slot(client).items():
            if sizes := measure_keys(client, client.call("CLUSTER", "GETKEYSINSLOT", slot, _SAMPLE_KEYS)):
                slots[slot] = Load(sum(sizes) * count // len(sizes), max(sizes))
    factor = parse_usage(master.view.info).data / max(1, sum(load.size for load in slots.values()))
    return {slot: Load(round(load.size * factor), load.largest) for slot, load in slots.items()}


def list_needs(plan: TopologyPlan, topology: Topology, loads: Mapping[Move, Load]) -> list[MemoryNeed]:
    """Go through the steps, and return what each asks of an instance. Pure."""
    infos = {node: topology.members[node].view.info if node in topology.members else {} for node in plan.names}
    usages = {node: parse_usage(info) for node, info in infos.items()}
    used = {node: usage.used for node, usage in usages.items()}
    masters = {member.id: member.master for member in topology.list_running()}
    needs = []

    def add_need(node: str, size: int, master: str = "") -> None:
        needs.append(MemoryNeed(name=plan.names[node], size=size, master=plan.names.get(master, "")))

    for step in plan.steps:
        if isinstance(step, Reset) and step.node in usages:
            used[step.node] = usages[step.node].used - usages[step.node].data
            masters[step.node] = ""
        elif isinstance(step, Promote):
            former = masters[step.node]
            masters.update({node: step.node for node, master in masters.items() if former in (node, master)})
            masters[step.node] = ""
        elif isinstance(step, Replicate):
            masters[step.node] = step.master
            add_need(step.node, used[step.master], step.master)
        elif isinstance(step, Move) and step in loads:
            load = loads[step]
            # Both masters have a key a second time while it is on its way.
            if load.largest > _USUAL_REPLY_BYTES and infos[step.source].get("maxmemory_policy") != "noeviction":
                add_need(step.source, used[step.source] + load.largest)
            used[step.source] -= load.size
            used[step.target] += load.size
            add_need(step.target, used[step.target] + load.largest)
            for node, master in masters.items():
                if master == step.target:
                    add_need(node, used[master], master)
    return needs


def collect_limits(topology: Topology) -> dict[str, int]:
    """Return the ``maxmemory`` that each instance runs with, by its name."""
    return {member.name: parse_usage(member.view.info).limit for member in topology.members.values()}


def compute_growth(needs: list[MemoryNeed], topology: Topology) -> dict[str, int]:
    """Return for each instance the bytes that it would use more than now, at most."""
    used = {member.name: parse_usage(member.view.info).used for member in topology.members.values()}
    ascending = sorted(needs, key=lambda need: need["size"])
    return {need["name"]: max(0, need["size"] - used.get(need["name"], 0)) for need in ascending}


def list_shortages(needs: list[MemoryNeed], limits: Mapping[str, int]) -> list[str]:
    """Return a sentence for each instance that lacks memory. A full cache may get a replica of its own size."""
    shortages = {}
    for need in sorted(needs, key=lambda need: need["size"]):
        limit = limits.get(need["name"], 0)
        if 0 < limit < need["size"] and not 0 < limits.get(need["master"], 0) <= limit:
            shortages[need["name"]] = describe_shortage(need["name"], need["size"], limit)
    return sorted(shortages.values())


def describe_slow_keys(plan: TopologyPlan, loads: Mapping[Move, Load]) -> list[str]:
    """Return a warning for each move with a key that clients will notice."""
    return [
        f"a key of {load.largest >> 20} MB moves from {plan.names[move.source]} to {plan.names[move.target]}. Both "
        "answer no client meanwhile, and fail over if that takes longer than redis_cluster_node_timeout. If the key "
        "has millions of elements, raise that for this run"
        for move, load in loads.items()
        if load.largest >= _SLOW_KEY_BYTES
    ]
