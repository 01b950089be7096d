# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds a plan. Each step is applied to a copy of the picture, so that the next one is planned on its result."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Optional

from .declare import Declaration
from .model import Member, Picture
from .steps import Assign, Forget, Meet, Move, Promote, Replicate, Reset, Step, sentence


class Refused(ValueError):
    """The cluster is in a state that is not touched; ``reasons`` says why, one sentence each."""

    def __init__(self, reasons: Sequence[str]) -> None:
        super().__init__("; ".join(reasons))
        self.reasons = list(reasons)


@dataclass(frozen=True)
class Plan:
    """What is to be done, in order."""

    steps: tuple[Step, ...]
    names: dict[str, str]
    concerns: tuple[str, ...] = ()
    """Warnings."""
    unfinished: tuple[str, ...] = ()
    """What an earlier change has left half done."""
    certain: Optional[int] = None
    """After so many steps the cluster is read again, and the rest is planned anew. None: after all."""

    @property
    def sentences(self) -> list[str]:
        """The steps for people."""
        return [sentence(step, self.names) for step in self.steps]


class Builder:
    """Collects steps and keeps the picture of what they lead to."""

    def __init__(self, declared: Declaration, picture: Picture) -> None:
        self.declared = declared
        self.now = replace(picture, members={node: replace(member) for node, member in picture.members.items()})
        for one in picture.absent:
            if not one.is_down:
                # Check mode plans with instances that are about to be started.
                self.now.members[one.name] = Member(one.name, one.name, one.machine, one.address, one, is_met=False)
        self.names = {node: member.name for node, member in self.now.members.items()}
        self.steps: list[Step] = []
        self.concerns: list[str] = []
        self.unfinished: list[str] = []
        self.certain: Optional[int] = None

    def plan(self) -> Plan:
        """The plan so far."""
        return Plan(tuple(self.steps), self.names, tuple(self.concerns), tuple(self.unfinished), self.certain)

    def read_again(self) -> None:
        """Have the cluster read again after the steps so far, because their result is not fully known."""
        self.certain = self.certain or len(self.steps) or None

    def member(self, node: str) -> Member:
        """A member by id."""
        return self.now.members[node]

    def reset(self, member: Member, *, flush: bool = False, is_hard: bool = False) -> None:
        """See Reset."""
        member.slots, member.master, member.is_met = frozenset(), "", False
        self.steps.append(Reset(member.id, flush, is_hard))

    def meet(self, members: Sequence[Member]) -> None:
        """See Meet."""
        if nodes := tuple(member.id for member in members):
            self.steps.append(Meet(nodes, tuple(one.id for one in self.now.living() if one.id not in nodes)))
        for member in members:
            member.is_met = True

    def assign(self, node: str, slots: Collection[int]) -> None:
        """See Assign."""
        if slots:
            self.member(node).slots |= frozenset(slots)
            self.steps.append(Assign(node, frozenset(slots)))

    def cover(self, counts: Mapping[str, int]) -> None:
        """Give the slots without a master to the masters that have fewer than their count."""
        left = sorted(self.now.uncovered())
        # In the order of the slots that they have, so that ranges stay in one piece.
        for node in sorted(counts, key=lambda node: min(self.member(node).slots, default=left[0])) if left else ():
            lacking = max(0, counts[node] - len(self.member(node).slots))
            self.assign(node, left[:lacking])
            del left[:lacking]

    def replicate(self, node: str, master: str) -> None:
        """See Replicate."""
        self.member(node).master, self.member(node).link_up = master, True
        self.steps.append(Replicate(node, master))

    def promote(self, node: str, *, is_forced: bool = False) -> None:
        """See Promote: the whole shard follows the new master."""
        new = self.member(node)
        old = self.member(new.master)
        for member in self.now.shard(old):
            member.master = node
        new.master, new.slots, old.slots = "", old.slots, frozenset()
        self.steps.append(Promote(node, is_forced))

    def move(self, source: str, target: str, slots: Collection[int], *, is_resumed: bool = False) -> None:
        """See Move."""
        self.member(source).slots -= frozenset(slots)
        self.member(target).slots |= frozenset(slots)
        self.steps.append(Move(source, target, frozenset(slots), is_resumed))

    def forget(self, member: Member) -> None:
        """See Forget."""
        del self.now.members[member.id]
        self.steps.append(Forget(member.id))
