# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds a plan. Each step is applied to a copy of the topology, so that the next one is planned on its result."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Optional

from ...config.desired import DesiredTopology
from ...rules.model import Topology, TopologyMember
from .steps import AcceptLoss, Assign, BackUp, Forget, Meet, Move, Promote, Replicate, Reset, Step, describe_step


@dataclass(frozen=True)
class TopologyPlan:
    """The steps that change the topology, in order."""

    steps: tuple[Step, ...]
    names: dict[str, str]
    warnings: tuple[str, ...] = ()
    unfinished: tuple[str, ...] = ()
    """What an earlier change has left half done."""
    replan_after: Optional[int] = None
    """Number of steps after which the cluster is read and planned again. None means all steps."""
    risks: tuple[str, ...] = ()
    """What failovers leave behind. Not for those of a restart, which are undone."""
    awaited_replicas: tuple[str, ...] = ()
    """Ids of replicas that have more steps once they are in sync."""

    @property
    def descriptions(self) -> list[str]:
        """A description of each step."""
        return [describe_step(step, self.names) for step in self.steps]

    def list_losses(self, count: Optional[int] = None) -> dict[str, str]:
        """Return each instance that loses keys in the first ``count`` steps -> the description of that step."""
        losses = [step for step in self.steps[:count] if isinstance(step, (BackUp, AcceptLoss))]
        return {self.names[step.node]: describe_step(step, self.names) for step in losses}


class PlanBuilder:
    """Collects steps, and keeps the topology that results from them."""

    def __init__(self, desired: DesiredTopology, topology: Topology) -> None:
        self.desired = desired
        self.original = topology
        self.topology = replace(topology, members={node: replace(member) for node, member in topology.members.items()})
        for instance in topology.absent:
            if not instance.is_down:
                # Check mode plans with instances that are about to be started.
                self.topology.members[instance.name] = TopologyMember(
                    instance.name, instance.name, instance.machine, instance.address, instance, is_joined=False
                )
        self.names = {node: member.name for node, member in self.topology.members.items()}
        self.steps: list[Step] = []
        self.warnings: list[str] = []
        self.unfinished: list[str] = []
        self.replan_after: Optional[int] = None

    def build_plan(self) -> TopologyPlan:
        """Return the plan so far."""
        return TopologyPlan(
            tuple(self.steps), self.names, tuple(self.warnings), tuple(self.unfinished), self.replan_after
        )

    def require_replan(self) -> None:
        """Have the cluster read again after the steps so far, because their result is not fully known."""
        self.replan_after = self.replan_after or len(self.steps) or None

    def get_member(self, node: str) -> TopologyMember:
        """Return a member by its id."""
        return self.topology.members[node]

    def back_up_keys(self, node: str, keys: int) -> None:
        """Add a step that saves an instance's keys to a file, unless it loses no key or has that step already."""
        if keys and not self.has_backup(node):
            self.steps.append(BackUp(node, keys))

    def has_backup(self, node: str) -> bool:
        """Return whether the plan saves the keys of an instance to a file."""
        return any(isinstance(step, BackUp) and step.node == node for step in self.steps)

    def reset(self, member: TopologyMember, *, flush: bool = False, is_hard: bool = False) -> None:
        """Add a CLUSTER RESET of a member. With ``flush``, its keys are backed up and deleted first."""
        self.back_up_keys(member.id, member.view.keys if flush else 0)
        member.slots = frozenset()
        member.master = ""
        member.is_joined = False
        self.steps.append(Reset(member.id, flush, is_hard))

    def meet(self, members: Sequence[TopologyMember]) -> None:
        """Add a step that joins these instances to the cluster by CLUSTER MEET."""
        if nodes := tuple(member.id for member in members):
            self.steps.append(
                Meet(nodes, tuple(other.id for other in self.topology.list_running() if other.id not in nodes))
            )
        for member in members:
            member.is_joined = True

    def assign(self, node: str, slots: Collection[int]) -> None:
        """Add a step that gives unassigned hash slots to a master."""
        if slots:
            self.get_member(node).slots |= frozenset(slots)
            self.steps.append(Assign(node, frozenset(slots)))

    def assign_uncovered_slots(self, counts: Mapping[str, int]) -> None:
        """Give the slots without a master to the masters that have fewer than their count."""
        free_slots = sorted(self.topology.find_uncovered_slots())
        # In the order of the slots that they have, so that ranges stay in one piece.
        if free_slots:
            for node in sorted(counts, key=lambda node: min(self.get_member(node).slots, default=free_slots[0])):
                missing_count = max(0, counts[node] - len(self.get_member(node).slots))
                self.assign(node, free_slots[:missing_count])
                del free_slots[:missing_count]

    def replicate(self, node: str, master: str) -> None:
        """Add a step that makes an instance the replica of a master."""
        self.get_member(node).master = master
        self.get_member(node).link_up = True
        self.steps.append(Replicate(node, master))

    def promote(self, node: str, *, is_forced: bool = False) -> None:
        """Add a step that makes a replica the master of its shard. The whole shard follows it."""
        new = self.get_member(node)
        old = self.get_member(new.master)
        for member in self.topology.list_shard_members(old):
            member.master = node
        new.master = ""
        new.slots = old.slots
        old.slots = frozenset()
        self.steps.append(Promote(node, is_forced))

    def move(self, source: str, target: str, slots: Collection[int], *, is_resumed: bool = False) -> None:
        """Add a step that moves hash slots with their keys from one master to another."""
        self.get_member(source).slots -= frozenset(slots)
        self.get_member(target).slots |= frozenset(slots)
        self.steps.append(Move(source, target, frozenset(slots), is_resumed))

    def forget(self, member: TopologyMember) -> None:
        """Add a step that removes a member from the cluster by CLUSTER FORGET."""
        del self.topology.members[member.id]
        self.steps.append(Forget(member.id))
