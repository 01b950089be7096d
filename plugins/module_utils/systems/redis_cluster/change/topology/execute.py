# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out steps on the real cluster, and waits until the members agree on the result."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Optional

from .....pipeline.errors import ValidationError
from ...config.desired import Instance
from ...read.discovery import read_views
from ...read.keys import call_all, connect, read_libraries
from ...read.resp import Client, CommandError, Credentials, Word
from ...rules import checks
from ...rules.merge import build_topology
from ...rules.model import Topology, TopologyMember, View
from ..transfer import VALUE_SECONDS, EvictionWatch, TargetCluster, TransferError, explain_refused_key
from . import steps
from .builder import TopologyPlan
from .dump import Snapshot, UnreadableKeyError, dump_instance, write_snapshot
from .losses import advise_merge
from .migrate import MoveEndpoint, Pace, Progress, move_slot
from .takeover import take_over

POLL_SECONDS = 0.2
MEET_AGAIN_SECONDS = 2.0
BAN_SECONDS = 65.0
"""Since Redis 7.2 a cluster keeps a member out for a minute after it has forgotten it."""
FAILOVER_AGAIN_SECONDS = 6.0
"""A manual failover gives up after five seconds (CLUSTER_MF_TIMEOUT)."""

Check = Callable[[Topology], list[str]]


class ExecutionError(RuntimeError):
    """A step could not be completed, or the cluster is not healthy. The message has the reason."""


@dataclass
class Executor:
    """Carries out plans. Times in seconds."""

    instances: Sequence[Instance]
    credentials: Credentials
    timeout: float = 60.0
    pace: Pace = field(default_factory=Pace)
    progress: Progress = field(default_factory=Progress)
    keep_dir: str = ""
    """Directory on this host for copies of the keys that a step deletes. Without it, such a step fails."""
    checks_memory: bool = True
    """Whether keys move only to where they have room."""
    done: list[str] = field(default_factory=list)
    """Descriptions of the steps that were carried out."""
    views: list[View] = field(default_factory=list)
    """The latest answers."""
    _addresses: dict[str, str] = field(default_factory=dict)
    _syncing: list[str] = field(default_factory=list)
    """The new replicas that have not been waited for."""

    def run(self, plan: TopologyPlan, topology: Topology) -> bool:
        """Carry out a plan up to the point where it is planned again. Return False at the limit of slots.

        Raises ExecutionError, and ValidationError if keys cannot be copied before their deletion.
        """
        managed = [*topology.list_running(), *(member for member in topology.list_not_joined() if member.instance)]
        self._addresses = {member.id: member.address for member in managed}
        moves = [step for step in plan.steps if isinstance(step, steps.Move)]
        self.progress.total = self.progress.moved + sum(len(step.slots) for step in moves)
        # A master waits 5 s before each copy. In a new cluster, no copy is a load, so all can wait at the same time.
        is_new = not any(member.master or member.view.keys for member in managed)
        due = plan.steps[: plan.replan_after]
        for step, next_step, step_description in zip(due, [*due[1:], None], plan.descriptions):
            copy = ""
            try:
                if isinstance(step, steps.BackUp):
                    copy = f" ({self._back_up_keys(step.node, plan.names[step.node], topology)})"
                elif not self._run_step(step):
                    return False
                if self._syncing and not (is_new and isinstance(next_step, steps.Replicate)):
                    self.wait(_check_in_sync(*self._syncing))
                    self._syncing.clear()
            except (CommandError, OSError, TransferError, ExecutionError) as error:
                raise ExecutionError(f"cannot {step_description}: {explain_refused_key(error)}") from None
            self.done.append(step_description + copy)
        return True

    def _back_up_keys(self, node: str, name: str, topology: Topology) -> Snapshot:
        """Write the keys of an instance to a snapshot file before they are deleted.

        An instance does not serve the keys of another shard. The copy may lack them only if their master has all.
        """
        # A clone is not among the members.
        view = topology.members[node].view if node in topology.members else None
        served = {slot for master in topology.list_running() for slot in master.slots}
        is_redundant = view and view.key_slots is not None and view.key_slots <= served and not view.unique_keys
        try:
            with self._connect(node) as client:
                return write_snapshot(self.keep_dir, name, dump_instance(client, needs_all=not is_redundant))
        except UnreadableKeyError as error:
            raise ValidationError(
                f"cannot copy all keys of {name} ({error}), so none was deleted. {advise_merge(name)}"
            ) from None

    def wait(
        self,
        *conditions: Check,
        act: Optional[Callable[[Topology], None]] = None,
        every: float = 0,
        at_least: float = 0,
        may_end: str = "",
    ) -> Topology:
        """Wait until no condition reports a problem. Raises ExecutionError.

        Meanwhile ``act`` is called at intervals of ``every`` seconds. The member ``may_end`` need not answer.
        """
        needed = {node: address for node, address in self._addresses.items() if node != may_end}
        seconds = max(self.timeout, at_least)
        deadline = time.monotonic() + seconds
        acted = float("-inf")
        most_copied = 0
        while True:
            is_last = time.monotonic() > deadline
            self.views = read_views(self.instances, self.credentials, deep=is_last)
            topology = build_topology(self.views)
            problems = [view.error for view in self.views if view.error and view.address in needed.values()]
            alive = {node for node, member in topology.members.items() if member.is_alive}
            problems = problems or [
                f"the member at {address} no longer answers" for node, address in needed.items() if node not in alive
            ]
            problems = problems or [text for condition in conditions for text in condition(topology)]
            if not problems:
                return topology
            if is_last:
                raise ExecutionError(f"{'; '.join(dict.fromkeys(problems))} (waited {seconds:g} s)")
            # A large copy may take long. The timeout starts again while it makes progress.
            copied = sum(int(view.info.get("master_sync_read_bytes", 0)) for view in self.views)
            if copied > most_copied:
                most_copied = copied
                deadline = time.monotonic() + seconds
            if act and time.monotonic() - acted > every:
                act(topology)
                acted = time.monotonic()
            time.sleep(POLL_SECONDS)

    def _run_step(self, step: steps.Step) -> bool:
        """Carry out one step. Return False if a move has stopped at the limit of slots."""
        if isinstance(step, steps.Move):
            return self._move_slots(step)
        if isinstance(step, steps.Meet):
            self._join_members(step)
        elif isinstance(step, steps.Assign):
            self._assign_slots(step)
        elif isinstance(step, steps.Replicate):
            self._attach_replica(step)
        elif isinstance(step, steps.Promote):
            self._promote_replica(step)
        elif isinstance(step, steps.Announce):
            self._announce_slot_owner(step)
        elif isinstance(step, steps.CloseSlots):
            self._close_slots(step)
        elif isinstance(step, steps.Merge):
            self._merge_keys(step)
        elif isinstance(step, steps.CopyFunctions):
            self._copy_functions(step)
        elif isinstance(step, steps.Forget):
            self._forget_member(step)
        elif isinstance(step, steps.Flush):
            self._delete_keys(step)
        elif isinstance(step, steps.Reset):
            self._reset_instance(step)
        return True

    def _join_members(self, step: steps.Meet) -> None:
        """Send CLUSTER MEET until all these instances know each other."""

        def find_missing(topology: Topology) -> dict[str, list[str]]:
            views = {node: topology.members[node].view for node in (*step.members, *step.nodes)}
            return {
                node: [other for other in views if not checks.knows_address(views[other], views[node])]
                for node in views
            }

        def send_meet(topology: Topology) -> None:
            for node, others in find_missing(topology).items():
                host, _colon, port = self._addresses[node].rpartition(":")
                for other in others:
                    self._call(other, "CLUSTER", "MEET", host, port, topology.members[node].bus_port)

        def check_known(topology: Topology) -> list[str]:
            return checks.describe(
                checks.judge_closed_bus([topology.members[other] for other in others], topology.members[node])
                for node, others in find_missing(topology).items()
                if others
            )

        # An instance that has been in the cluster may have been forgotten a moment ago.
        is_banned = any(member.id in step.nodes and len(member.view.nodes) > 1 for member in self.wait().list_running())
        self.wait(check_known, act=send_meet, every=MEET_AGAIN_SECONDS, at_least=BAN_SECONDS if is_banned else 0)

    def _assign_slots(self, step: steps.Assign) -> None:
        """Give unassigned hash slots to a master."""
        topology = self.wait()
        if any(step.slots & member.slots for member in topology.list_running()):
            raise ExecutionError("another master has taken these slots since the plan was made")
        # It may still list an owner that has given them up.
        stale = [slot for line in topology.members[step.node].view.nodes for slot in line.slots & step.slots]
        if stale:
            self._call(step.node, "CLUSTER", "DELSLOTS", *stale)
        self._call(step.node, "CLUSTER", "BUMPEPOCH")
        self._call(step.node, "CLUSTER", "ADDSLOTS", *sorted(step.slots))

    def _attach_replica(self, step: steps.Replicate) -> None:
        """Make an instance the replica of a master. The caller waits until it is in sync."""
        self.wait(_check_bus, _check_not_needed(step.node), _check_known_as_master(step.node, step.master))
        self._call(step.node, "CLUSTER", "REPLICATE", step.master)
        self._syncing.append(step.node)

    def _promote_replica(self, step: steps.Promote) -> None:
        """Request a failover until the replica is the master of its shard."""

        def check_promoted(topology: Topology) -> list[str]:
            return ["it is still a replica", *_check_bus(topology)] if topology.members[step.node].master else []

        def send_command(_topology: Topology) -> None:
            with self._connect(step.node) as client:
                if step.is_forced:
                    take_over(client)
                else:
                    client.call("CLUSTER", "FAILOVER")

        conditions = [] if step.is_forced else [_check_agreement, _check_in_sync(step.node)]
        old_master = self.wait(*conditions).members[step.node].master
        # The old master's link is not waited for: in an upgrade it may be unable to read the new master's data.
        self.wait(check_promoted, act=send_command, every=FAILOVER_AGAIN_SECONDS, may_end=old_master)

    def _announce_slot_owner(self, step: steps.Announce) -> None:
        """Tell the masters that still import or migrate these slots which master owns them."""
        for member in self.wait().list_running():
            if not member.master and member.id != step.node:
                for slot in step.slots & member.view.myself.open_slots:
                    self._call(member.id, "CLUSTER", "SETSLOT", slot, "NODE", step.node)

    def _close_slots(self, step: steps.CloseSlots) -> None:
        """Clear the states "migrating" and "importing" of these slots on all masters."""
        for member in self.wait(_check_agreement).list_running():
            if not member.master:
                for slot in step.slots & member.view.myself.open_slots:
                    self._call(member.id, "CLUSTER", "SETSLOT", slot, "STABLE")

    def _move_slots(self, step: steps.Move) -> bool:
        """Move slots with their keys to another master. Return False if the limit of slots has stopped that."""
        # Keys move only to a master whose replicas are in sync. A resumed move does not wait: clients miss its keys.
        replicas = [] if step.is_resumed else [replica.id for replica in self.wait().list_replicas(step.target)]
        topology = self.wait(
            _check_bus,
            _check_agreement,
            _check_epochs,
            _check_state,
            _check_in_sync(*replicas),
        )
        where = f"{topology.members[step.source].name} to {topology.members[step.target].name}"
        slots = sorted(step.slots)[: self.pace.max_slots - self.progress.moved if self.pace.max_slots else None]
        linked = [replica.id for replica in topology.list_replicas(step.target) if replica.link_up]
        with contextlib.ExitStack() as stack:
            clients = [stack.enter_context(self._connect(node)) for node in (step.source, step.target, *linked)]
            source = MoveEndpoint(step.source, clients[0])
            target = MoveEndpoint(step.target, clients[1], clients[2:])
            for client in clients:
                client.set_timeout(VALUE_SECONDS)
            watch = EvictionWatch(target.client)
            for slot in slots:
                if self.checks_memory and not step.is_resumed:
                    watch.check()
                move_slot(slot, source, target, self.pace, self.progress, keep_dir=self.keep_dir)
                self.progress.moved += 1
                self.progress.report(where)
        self.progress.report(where, is_last=True)
        self.wait(_check_agreement)
        return len(slots) == len(step.slots)

    def _merge_keys(self, step: steps.Merge) -> None:
        """Copy the keys of an instance outside the cluster into the cluster."""
        self.wait(_check_bus, _check_agreement, _check_state)
        with (
            contextlib.closing(TargetCluster([self._addresses[step.member]], self.credentials)) as cluster,
            self._connect(step.node) as source,
        ):
            if self.checks_memory:
                cluster.check_room(source, {})
            cluster.copy(source, may_evict=not self.checks_memory)

    def _copy_functions(self, step: steps.CopyFunctions) -> None:
        with self._connect(step.source) as source:
            for name, code in read_libraries(source).items():
                if name in step.libraries:
                    self._call(step.target, "FUNCTION", "LOAD", "REPLACE", code)

    def _forget_member(self, step: steps.Forget) -> None:
        """Send CLUSTER FORGET until no member knows the instance."""

        def list_aware_members(topology: Topology) -> list[TopologyMember]:
            return [
                other for other in topology.list_running() if any(line.id == step.node for line in other.view.nodes)
            ]

        def send_command(topology: Topology) -> None:
            for member in list_aware_members(topology):
                # A replica refuses until it has learnt of its new master by gossip.
                with contextlib.suppress(CommandError):
                    self._call(member.id, "CLUSTER", "FORGET", step.node)

        self.wait(
            lambda topology: [f"{member.name} still knows it" for member in list_aware_members(topology)],
            act=send_command,
        )

    def _delete_keys(self, step: steps.Flush) -> None:
        """Delete all keys of a master that serves no slots."""
        view = self.wait(_check_not_needed(step.node)).members[step.node].view
        with self._connect(step.node) as client:
            client.set_timeout(self.timeout)
            if view.info.get("role") != "slave":
                client.call("FLUSHALL")
                return
            # A late UPDATE message about itself makes a new replica a master in the cluster, while it goes on
            # replicating. Only an empty master can become a replica, and only the reset of a replica ends the link.
            master = next(line.id for line in view.nodes if line.slots)
            setting = client.call("CONFIG", "GET", "replica-read-only")
            reset = [["MULTI"], ["FLUSHALL"], ["CLUSTER", "REPLICATE", master], ["CLUSTER", "RESET", "SOFT"], ["EXEC"]]
            call_all(client, [["CONFIG", "SET", "replica-read-only", "no"], *reset, ["CONFIG", "SET", *setting]])

    def _reset_instance(self, step: steps.Reset) -> None:
        """Take an instance out of the cluster by CLUSTER RESET, and leave it empty."""
        if not step.flush:
            self.wait(_check_not_needed(step.node))
        with self._connect(step.node) as client:
            # Both commands answer only when the data is gone. A replica refuses the first and needs only the second.
            client.set_timeout(self.timeout)
            reset = ["CLUSTER", "RESET", "HARD" if step.is_hard else "SOFT"]
            answer = client.pipeline([["FLUSHALL"], reset] if step.flush else [reset])[-1]
            if isinstance(answer, CommandError):
                raise answer
            # The reset of a replica is not logged: after a restart it would have its keys again.
            client.pipeline([["FLUSHALL"]])
        if step.is_hard:
            self._addresses.pop(step.node, None)

    def _connect(self, node: str) -> Client:
        return connect(self._addresses.get(node, node), self.credentials)

    def _call(self, node: str, *words: Word) -> None:
        with self._connect(node) as client:
            client.call(*words)


def _check_bus(topology: Topology) -> list[str]:
    return checks.describe(checks.find_bus_problems(topology))


def _check_agreement(topology: Topology) -> list[str]:
    return checks.describe(checks.find_disagreements(topology))


def _check_state(topology: Topology) -> list[str]:
    return checks.describe(checks.find_down_members(topology))


def _check_in_sync(*nodes: str) -> Check:
    """Return a wait condition: these replicas are in sync with their masters."""
    return lambda topology: checks.describe(checks.find_unsynced_replicas(topology, nodes))


def _check_known_as_master(node: str, master: str) -> Check:
    """Return a wait condition: ``node`` knows that ``master`` is a master."""

    def check(topology: Topology) -> list[str]:
        lines = [*topology.members[node].view.nodes, topology.members[master].view.myself]
        is_replica = any(line.is_replica for line in lines if line.id == master)
        return [f"{topology.members[master].name} is not known as a master"] if is_replica else []

    return check


def _check_not_needed(node: str) -> Check:
    """Return a wait condition: this member serves no slots, and is no replica of a dead master.

    A failover since the plan was made may have left the only copy of a shard on this member.
    """

    def check(topology: Topology) -> list[str]:
        member = topology.members[node]
        master = topology.members.get(member.master, member)
        is_needed = member.is_joined and master.serves_slots and (master is member or not master.is_alive)
        return (
            [f"{member.name} must keep its data: after a failover, it may have the last copy of its slots"]
            if is_needed
            else []
        )

    return check


def _check_epochs(topology: Topology) -> list[str]:
    """Return a problem unless all masters agree on the current epoch, and each has an epoch of its own.

    The target of a move must know the highest epoch. Else it loses the slot again, and deletes the keys.
    """
    masters = [member.view for member in topology.list_running() if not member.master]
    is_known = len({view.cluster.get("cluster_current_epoch") for view in masters}) == 1
    is_unique = len({view.myself.epoch for view in masters}) == len(masters)
    return [] if is_known and is_unique else ["the masters do not agree on their configuration epochs"]
