# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out steps on the real cluster, and waits until the members agree on the result."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any, Optional

from . import checks, steps
from .builder import Plan
from .declare import Instance
from .gather import gather
from .migrate import End, Pace, Progress, move_slot
from .model import Member, Picture, View
from .observe import observe
from .resp import Access, Client, CommandError, Unreachable, Word
from .transfer import Failed, Target, connect, libraries

POLL_SECONDS = 0.2
MEET_AGAIN_SECONDS = 2.0
BAN_SECONDS = 65.0
"""Since Redis 7.2 a cluster keeps a member out for a minute after it has forgotten it."""
FAILOVER_AGAIN_SECONDS = 6.0
"""A manual failover gives up after five seconds (CLUSTER_MF_TIMEOUT)."""

Check = Callable[[Picture], list[str]]


class Stuck(RuntimeError):
    """A step could not be completed, or the cluster is not healthy; the message says why."""


@dataclass
class Executor:
    """Carries out plans. Times in seconds."""

    instances: Sequence[Instance]
    access: Access
    timeout: float = 60.0
    pace: Pace = field(default_factory=Pace)
    progress: Progress = field(default_factory=Progress)
    done: list[str] = field(default_factory=list)
    """Sentences of the steps that were carried out."""
    views: list[View] = field(default_factory=list)
    """The latest answers."""
    _addresses: dict[str, str] = field(default_factory=dict)

    def run(self, plan: Plan, picture: Picture) -> bool:
        """Carry out the certain steps of a plan; False: it stopped at the limit of slots. Raises Stuck."""
        ours = [*picture.living(), *(member for member in picture.outside() if member.instance)]
        self._addresses = {member.id: member.address for member in ours}
        moves = [step for step in plan.steps if isinstance(step, steps.Move)]
        self.progress.total = self.progress.moved + sum(len(step.slots) for step in moves)
        for step, text in zip(plan.steps[: plan.certain], plan.sentences):
            try:
                if getattr(self, f"_{type(step).__name__.lower()}")(step) is False:
                    return False
            except (CommandError, Unreachable, Failed, Stuck) as error:
                raise Stuck(f"cannot {text}: {error}") from None
            self.done.append(text)
        return True

    def wait(
        self, *conditions: Check, act: Optional[Callable[[Picture], Any]] = None, every: float = 0, at_least: float = 0
    ) -> Picture:
        """Wait until no condition has a complaint; meanwhile call ``act`` ``every`` so often. Raises Stuck."""
        seconds = max(self.timeout, at_least)
        deadline, acted, most = time.monotonic() + seconds, float("-inf"), 0
        while True:
            is_last = time.monotonic() > deadline
            self.views = gather(self.instances, self.access, deep=is_last)
            picture = observe(self.views)
            found = [view.error for view in self.views if view.error and view.address in self._addresses.values()]
            alive = {node for node, member in picture.members.items() if member.is_alive}
            found = found or [f"{at} has gone away" for node, at in self._addresses.items() if node not in alive]
            found = found or [text for condition in conditions for text in condition(picture)]
            if not found:
                return picture
            if is_last:
                raise Stuck(f"{'; '.join(dict.fromkeys(found))} (waited {seconds:g} s)")
            # A large copy may take long. Only standing still counts.
            copied = sum(int(view.info.get("master_sync_read_bytes", 0)) for view in self.views)
            if copied > most:
                most, deadline = copied, time.monotonic() + seconds
            if act and time.monotonic() - acted > every:
                act(picture)
                acted = time.monotonic()
            time.sleep(POLL_SECONDS)

    def _meet(self, step: steps.Meet) -> None:
        def missing(picture: Picture) -> dict[str, list[str]]:
            views = {node: picture.members[node].view for node in (*step.members, *step.nodes)}
            return {node: [one for one in views if not checks.knows(views[one], views[node])] for node in views}

        def introduce(picture: Picture) -> None:
            for node, others in missing(picture).items():
                host, _colon, port = self._addresses[node].rpartition(":")
                for other in others:
                    self._call(other, "CLUSTER", "MEET", host, port, picture.members[node].bus_port)

        def unmet(picture: Picture) -> list[str]:
            return [
                checks.bus_text([picture.members[other] for other in others], picture.members[node])
                for node, others in missing(picture).items()
                if others
            ]

        # An instance that has been in the cluster may have been forgotten a moment ago.
        is_banned = any(member.id in step.nodes and len(member.view.nodes) > 1 for member in self.wait().living())
        self.wait(unmet, act=introduce, every=MEET_AGAIN_SECONDS, at_least=BAN_SECONDS * is_banned)

    def _assign(self, step: steps.Assign) -> None:
        picture = self.wait()
        if any(step.slots & member.slots for member in picture.living()):
            raise Stuck("another master has taken them meanwhile")
        # It may still list an owner that has given them up.
        stale = [slot for line in picture.members[step.node].view.nodes for slot in line.slots & step.slots]
        if stale:
            self._call(step.node, "CLUSTER", "DELSLOTS", *stale)
        self._call(step.node, "CLUSTER", "BUMPEPOCH")
        self._call(step.node, "CLUSTER", "ADDSLOTS", *sorted(step.slots))

    def _replicate(self, step: steps.Replicate) -> None:
        self.wait(checks.bus_problems, _spare(step.node), _sees_master(step.node, step.master))
        self._call(step.node, "CLUSTER", "REPLICATE", step.master)
        self.wait(_in_sync(step.node))

    def _promote(self, step: steps.Promote) -> None:
        def is_replica(picture: Picture) -> list[str]:
            return ["it is still a replica", *checks.bus_problems(picture)] if picture.members[step.node].master else []

        def ask(_picture: Picture) -> None:
            self._call(step.node, "CLUSTER", "FAILOVER", *(["TAKEOVER"] if step.is_forced else []))

        if not step.is_forced:
            self.wait(checks.disagreements, _in_sync(step.node))
        # The old master's link is not waited for: in an upgrade it may be unable to read the new master's data.
        self.wait(is_replica, act=ask, every=FAILOVER_AGAIN_SECONDS)

    def _announce(self, step: steps.Announce) -> None:
        for member in self.wait().living():
            if not member.master and member.id != step.node:
                for slot in step.slots & member.view.myself.marked:
                    self._call(member.id, "CLUSTER", "SETSLOT", slot, "NODE", step.node)

    def _close(self, step: steps.Close) -> None:
        for member in self.wait(checks.disagreements).living():
            for slot in () if member.master else step.slots & member.view.myself.marked:
                self._call(member.id, "CLUSTER", "SETSLOT", slot, "STABLE")

    def _move(self, step: steps.Move) -> bool:
        # Keys leave their two copies only for a master whose replicas follow. Hidden keys cannot wait for that.
        replicas = [] if step.is_resumed else [one.id for one in self.wait().replicas_of(step.target)]
        picture = self.wait(checks.bus_problems, checks.disagreements, _epochs, checks.not_serving, _in_sync(*replicas))
        where = f"{picture.members[step.source].name} to {picture.members[step.target].name}"
        slots = sorted(step.slots)[: self.pace.max_slots - self.progress.moved if self.pace.max_slots else None]
        with self._connect(step.source) as source, self._connect(step.target) as target:
            for slot in slots:
                move_slot(slot, End(step.source, source), End(step.target, target), self.pace, self.progress)
                self.progress.moved += 1
                self.progress.tell(where)
        self.progress.tell(where, is_last=True)
        self.wait(checks.disagreements)
        return len(slots) == len(step.slots)

    def _merge(self, step: steps.Merge) -> None:
        self.wait(checks.bus_problems, checks.disagreements, checks.not_serving)
        with (
            contextlib.closing(Target([self._addresses[step.member]], self.access)) as cluster,
            self._connect(step.node) as source,
        ):
            cluster.copy(source)

    def _copyfunctions(self, step: steps.CopyFunctions) -> None:
        with self._connect(step.source) as source:
            for name, code in libraries(source).items():
                if name in step.libraries:
                    self._call(step.target, "FUNCTION", "LOAD", "REPLACE", code)

    def _forget(self, step: steps.Forget) -> None:
        def knowing(picture: Picture) -> list[Member]:
            return [one for one in picture.living() if any(line.id == step.node for line in one.view.nodes)]

        def ask(picture: Picture) -> None:
            for member in knowing(picture):
                # A replica refuses until gossip has told it of its new master.
                with contextlib.suppress(CommandError):
                    self._call(member.id, "CLUSTER", "FORGET", step.node)

        self.wait(lambda picture: [f"{member.name} still knows it" for member in knowing(picture)], act=ask)

    def _reset(self, step: steps.Reset) -> None:
        if not step.flush:
            self.wait(_spare(step.node))
        with self._connect(step.node) as client:
            # Both commands answer only when the data is gone. A replica refuses the first and needs only the second.
            client.wait_longer(self.timeout)
            reset = ["CLUSTER", "RESET", "HARD" if step.is_hard else "SOFT"]
            answer = client.pipeline([["FLUSHALL"], reset] if step.flush else [reset])[-1]
            if isinstance(answer, CommandError):
                raise answer
            # The reset of a replica is not logged: after a restart it would have its keys again.
            client.pipeline([["FLUSHALL"]])
        if step.is_hard:
            self._addresses.pop(step.node, None)

    def _connect(self, node: str) -> Client:
        return connect(self._addresses.get(node, node), self.access)

    def _call(self, node: str, *words: Word) -> Any:
        with self._connect(node) as client:
            return client.call(*words)


def _in_sync(*nodes: str) -> Check:
    return lambda picture: checks.not_in_sync(picture, nodes)


def _sees_master(node: str, master: str) -> Check:
    def check(picture: Picture) -> list[str]:
        lines = [*picture.members[node].view.nodes, picture.members[master].view.myself]
        is_replica = any(line.is_replica for line in lines if line.id == master)
        return [f"{picture.members[master].name} is not known as a master"] if is_replica else []

    return check


def _spare(node: str) -> Check:
    """A failover since the plan was made may have left the only copy of a shard on this member."""

    def check(picture: Picture) -> list[str]:
        member = picture.members[node]
        master = picture.members.get(member.master, member)
        is_needed = member.is_met and master.leads and (master is member or not master.is_alive)
        return [f"{member.name} is needed for slots after a failover"] if is_needed else []

    return check


def _epochs(picture: Picture) -> list[str]:
    """The target of a move must know the highest epoch. Else it loses the slot again, and deletes the keys."""
    masters = [member.view for member in picture.living() if not member.master]
    is_known = len({view.cluster.get("cluster_current_epoch") for view in masters}) == 1
    is_unique = len({view.myself.epoch for view in masters}) == len(masters)
    return [] if is_known and is_unique else ["the masters do not agree on their configuration epochs"]
