# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the way back. Pure.

Order: live settings, files, starts and restarts, and the return of the former masters.
Data, passwords, users and members are never taken back.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import cast

from ....checkpoint.types import Difference, Restore
from ....pipeline.plan import Step, Turn
from ....pipeline.transaction.interface import Situation, WayBack
from ....pipeline.transaction.way_back import plan_restore
from ..read.instance import create_stopped_instance
from ..types import InstanceState, Params, State
from .details import Details, InstanceDetails
from .instance.saved import Entry
from .phases import Phase, Undo

_ROLL_BACK = "docs/systems/redis-cluster-changes.md#roll-back"


@dataclass(frozen=True)
class _Copy:
    """An instance as it is now."""

    host: str
    port: str
    state: InstanceState

    @property
    def name(self) -> str:
        return f"{self.host}:{self.port}"

    @property
    def shard(self) -> set[str]:
        """The ids of the members of its shard. Its nodes.conf has them, also if it does not answer."""
        return {member["id"] for member in self.state["shard"]}

    @property
    def is_master(self) -> bool:
        own = [member for member in self.state["shard"] if member["id"] == self.state["id"]]
        # A standalone instance has no such line.
        return all(member["slots"] for member in own)


@dataclass(frozen=True)
class _Changed(_Copy):
    """An instance that the checkpoint of its host knows."""

    details: InstanceDetails
    difference: Difference

    def has(self, entry: Entry) -> bool:
        return entry.get_key(self.port) in self.difference["entries"]

    @property
    def has_new_files(self) -> bool:
        return not set(self.difference["changed"]).isdisjoint(self.details["paths"])

    @property
    def is_reached(self) -> bool:
        """Whether it has got more than a trial."""
        return self.has_new_files or self.has(Entry.RESTART)

    @property
    def needs_start(self) -> bool:
        """Whether it does not run its former files and settings, and only a start can change that."""
        if self.details["is_new"] or self.state["is_stopped_by_hand"] or not self.details["run_id"]:
            return False
        if self.state["running"]:
            return self.is_reached and self.details["restarts"] and self.state["run_id"] != self.details["run_id"]
        return self.is_reached or self.has(Entry.SETTINGS)

    @property
    def obstacle(self) -> str:
        """Why its former files must not come back, or ''."""
        details = self.details
        if not self.is_reached:
            return ""
        if details["switches_tls"]:
            return f"{self.name} has switched TLS together with all members"
        if details["changes_password"] and details["revokes"]:
            return f"the former files of {self.name} may have a revoked password"
        if self.has(Entry.AOF) and not self.state["running"]:
            return f"{self.name} would load old data with its former value of appendonly"
        return ""

    @property
    def why_it_stays(self) -> str:
        """Why it has no former state to go back to, or ''."""
        if self.details["is_new"]:
            is_in_use = self.state["peers"] or self.state["key_count"] or self.state["masters"]
            return f"the new instance {self.name}, because it may have data" if is_in_use else ""
        if self.has_new_files and self.details["restarts"] and not self.details["run_id"]:
            return f"the files of {self.name}, because it did not run with its former ones"
        return ""


def plan_way_back(situation: Situation[Params, State]) -> WayBack:
    """Return the steps, and what they leave."""
    changed = list(_list_changed(situation))
    upgraded = [instance for instance in changed if instance.details["replaces_server"] and instance.is_reached]
    if upgraded:
        reason = f"another server program or user is not taken back. See {_ROLL_BACK}"
        return WayBack(left={instance.host: reason for instance in upgraded})

    left = {instance.host: instance.obstacle for instance in changed if instance.obstacle}
    stays = [instance.why_it_stays for instance in changed if instance.why_it_stays]
    if any(instance.has(Entry.USERS) for instance in changed):
        stays.append("passwords and users, because clients may already use the new ones")
    going = [instance for instance in changed if not (instance.obstacle or instance.why_it_stays)]
    steps = [
        _make_step(Phase.RESTORE_SETTINGS, instance, situation, "set the former values", "the run has changed them")
        for instance in going
        if instance.state["running"] and instance.has(Entry.SETTINGS)
    ]
    steps += _plan_files(situation, changed, going)

    starting = [instance for instance in going if instance.needs_start]
    turns, restarted = _plan_turns(situation, _order_starts(situation, starting))
    steps += turns
    for instance in starting:
        if instance not in restarted:
            left[instance.host] = f"{instance.name} is the last copy of its keys that runs, and is not restarted"
    if restarted and not (left or situation.lost):
        steps += _plan_failbacks(situation, going, restarted)
    return WayBack(steps, left, stays)


def _list_copies(situation: Situation[Params, State]) -> list[_Copy]:
    return [
        _Copy(host, port, instance)
        for host, state in situation.cluster.states.items()
        for port, instance in {**state["other_instances"], **state["instances"]}.items()
    ]


def _list_changed(situation: Situation[Params, State]) -> Iterator[_Changed]:
    states = {copy.name: copy.state for copy in _list_copies(situation)}
    for host, difference in situation.differences.items():
        for port, details in cast(Details, difference["details"]).get("instances", {}).items():
            yield _Changed(host, port, states.get(f"{host}:{port}", create_stopped_instance()), details, difference)


def _plan_files(
    situation: Situation[Params, State], changed: Sequence[_Changed], going: Sequence[_Changed]
) -> Iterator[Step]:
    """No running instance reads its files again, so all get them at once."""
    for host, difference in situation.differences.items():
        if not difference["has_changes"]:
            continue
        own = [instance for instance in going if instance.host == host]
        paths = difference["changed"]
        if len(own) < sum(instance.host == host for instance in changed):
            # The guard and the watcher are also those of an instance that keeps the change.
            allowed = [path for entry in own for path in (*entry.details["paths"], *entry.details["support_paths"])]
            paths = [path for path in paths if path in allowed]
        tmpfiles_path = difference["details"]["tmpfiles_path"]
        has_tmpfiles = tmpfiles_path in paths and not all(instance.details["is_new"] for instance in own)
        restore = Restore(
            stops=[entry.details["unit"] for entry in own if entry.details["is_new"] and entry.has_new_files],
            paths=paths,
            units=[instance.details["unit"] for instance in own if instance.has_new_files],
            commands=[["systemd-tmpfiles", "--create", tmpfiles_path]] if has_tmpfiles else [],
        )
        yield plan_restore(host, restore, "restore files" if paths else "record that it goes back")


def _order_starts(situation: Situation[Params, State], instances: Sequence[_Changed]) -> list[_Changed]:
    """First the shards that do not serve. In each, the instances that are down, and then replicas before masters."""
    failing = {
        copy.state["id"] for copy in _list_copies(situation) if copy.is_master and _refuses_clients(situation, copy)
    }
    return sorted(
        instances, key=lambda entry: (failing.isdisjoint(entry.shard), not entry.state["stopped"], entry.is_master)
    )


def _plan_turns(
    situation: Situation[Params, State], instances: Sequence[_Changed]
) -> tuple[list[Step], list[_Changed]]:
    """Return the steps, and the instances that they restart.

    One that has to wait for its master gets a second chance at the end. By then, it may have taken over.
    """
    steps: list[Step] = []
    restarted: list[_Changed] = []
    for instance in (*instances, *instances):
        if instance in restarted:
            continue
        has_taken_over = any(step.phase is Phase.PROMOTE and step.subject == instance.name for step in steps)
        if turn := list(_plan_turn(situation, instance, restarted, is_master=instance.is_master or has_taken_over)):
            steps += turn
            restarted.append(instance)
    return steps, restarted


def _plan_turn(
    situation: Situation[Params, State], instance: _Changed, restarted: Sequence[_Changed], *, is_master: bool
) -> Iterator[Step]:
    """Yield the restart of an instance, or nothing if that could end the service of its shard."""
    turn = Turn(instance.name)
    names = [other.name for other in restarted]
    others = [
        copy
        for copy in _list_copies(situation)
        if copy.name != instance.name and copy.state["id"] in instance.shard
        if copy.name in names or (copy.state["running"] and copy.state["is_linked"])
    ]
    if instance.state["stopped"]:
        yield _make_step(Phase.RESTART_FORMER, instance, situation, "start", "it does not run", turn=turn)
        return
    reason = "it runs the change"
    successors = [copy for copy in others if not copy.state["is_drained"]]
    if not is_master:
        # After a restart, a replica cannot be elected until it has reached its master.
        if any(copy.is_master for copy in others):
            yield _make_step(Phase.RESTART_FORMER, instance, situation, "restart", reason, turn=turn)
    elif successors:
        yield _make_step(Phase.PROMOTE, successors[0], situation, "take over", f"{instance.name} restarts", turn=turn)
        yield _make_step(Phase.RESTART_FORMER, instance, situation, "restart", reason, turn=turn)
    elif _refuses_clients(situation, instance):
        reason = "it serves no client"
        yield _make_step(Phase.RESTART_FORMER, instance, situation, "restart", reason, turn=turn, is_last_copy=True)


def _refuses_clients(situation: Situation[Params, State], instance: _Copy) -> bool:
    """Whether no node could write to it. Only a standalone instance has no other node that tries."""
    if not instance.state["running"] or any(entry["rule"] == "write-fails" for entry in instance.state["findings"]):
        return True
    others = [state for host, state in situation.cluster.states.items() if host != instance.host and state["cluster"]]
    return bool(others) and all(
        any(
            entry["rule"] in ("write-fails", "cluster-down") and entry["subject"] in instance.state["addresses"]
            for entry in state["findings"]
        )
        for state in others
    )


def _plan_failbacks(
    situation: Situation[Params, State], instances: Sequence[_Changed], restarted: Sequence[_Changed]
) -> Iterator[Step]:
    """Otherwise one machine may keep most masters."""
    for instance in instances:
        is_displaced = instance in restarted or (instance.state["running"] and not instance.is_master)
        if instance.details["was_master"] and is_displaced and len(instance.shard) > 1:
            yield _make_step(
                Phase.PROMOTE, instance, situation, "take over", "it was the master", turn=Turn(instance.name)
            )


def _make_step(
    phase: Phase,
    instance: _Copy,
    situation: Situation[Params, State],
    action: str,
    reason: str,
    *,
    turn: Turn | None = None,
    is_last_copy: bool = False,
) -> Step:
    params = situation.cluster.nodes[instance.host].params
    arguments = Undo(
        layout=params["layout"],
        ports=[int(instance.port)],
        timeout=params["settle_timeout"],
        is_last_copy=is_last_copy,
    )
    clients = "they reconnect" if phase is Phase.PROMOTE else "nothing"
    return Step(phase, instance.host, action, reason, clients, instance.name, arguments, turn)
