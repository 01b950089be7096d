# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the way back of Elasticsearch: first what needs no restart, then the nodes that serve nobody, then the rest."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import cast

from ....checkpoint.types import Restore
from ....pipeline.plan import Step, Turn
from ....pipeline.transaction.interface import Situation, WayBack
from ....pipeline.transaction.way_back import plan_restore
from ..config.settings import ALLOCATION, LIMIT, get_roles
from ..config.view import NodeView
from ..read.view import NO_VIEW
from ..rules.node import check_stop, is_needed_for_quorum
from ..rules.shards import MOVING, NO_PLACE
from ..types import Params, State
from . import saved
from .details import Details
from .phases import Gate, NodeAccess, Phase, RestoreNode, UseNode
from .steps import allow_allocation, choose_via, limit_allocation, plan_election, plan_recovery

_REASON = "the run has changed it"


def plan_way_back(situation: Situation[Params, State]) -> WayBack:
    """Return the steps that take the nodes and the objects back. None costs the quorum, or the last copy of a shard."""
    return _Planner(situation).plan()


class _Planner:
    """Sorts the nodes by what they need."""

    def __init__(self, situation: Situation[Params, State]) -> None:
        self._situation = situation
        self._nodes = situation.cluster.nodes
        self._states = states = situation.cluster.states
        self._differences = situation.differences
        self._details = {host: cast(Details, entry["details"]) for host, entry in self._differences.items()}
        #: those that the run has stopped, and that are not as they were
        self._changed = [host for host in self._differences if self._has_changed(host)]
        # A changed node may be the one that refuses requests.
        self._joined = sorted(
            (host for host, state in states.items() if state["master"]),
            key=lambda host: (host in self._changed, bool(states[host]["write_error"])),
        )
        self._view: NodeView = {**NO_VIEW, "running": False}
        if self._joined:
            self._view = states[self._joined[0]]
        self._left: dict[str, str] = {}

    def _has_changed(self, host: str) -> bool:
        difference = self._differences[host]
        details = self._details[host]
        if saved.NODE not in difference["entries"] or details["is_new"]:
            return False
        has_ended = details["was_running"] and not self._states[host]["master"]
        return bool(difference["changed"]) or details["changes_plugins"] or bool(details["final_reason"]) or has_ended

    def _get_name(self, host: str) -> str:
        """Return the name under which the cluster has a node, or ''."""
        return next((name for name in self._details[host]["names"] if name in self._view["members"]), "")

    def plan(self) -> WayBack:
        if reason := self._find_reason_to_stay():
            return WayBack(list(self._plan_allocation()), dict.fromkeys(self._list_staying_hosts(), reason))
        for host in self._changed:
            if self._differences[host]["foreign"]:
                self._left[host] = "its former files may not fit those that were changed outside of the run"
        hosts = [host for host in self._changed if host not in self._left]
        must_agree = any(self._details[host]["must_agree"] for host in hosts)
        inside = [host for host in hosts if self._get_name(host) and not must_agree]
        together = [host for host in hosts if host not in inside]
        objects = [step for host in self._differences for step in self._plan_objects(host)]
        early = [step for step in objects if step.host in self._joined and not self._states[step.host]["error"]]
        steps = [*early, *self._plan_election(inside), *self._plan_together(together)]
        if any(self._details[host]["was_running"] for host in together):
            asked = next(iter([*self._joined, *together]))
            steps.append(replace(allow_allocation(self._nodes[asked], "allow allocation", _REASON), turn=Turn(asked)))
        else:
            steps += self._plan_allocation()
        for host in sorted(inside, key=self._rank_node):
            steps += self._plan_turn(host, together)
        steps += [step for step in objects if step not in early]
        steps += [step for host in self._differences if host not in self._left for step in self._plan_rest(host)]
        return WayBack(steps, self._left, list(self._list_lasting()))

    def _find_reason_to_stay(self) -> str:
        """Return why no node goes back, or ''."""
        changed = [self._details[host] for host in self._changed]
        if reason := next((details["final_reason"] for details in changed if details["final_reason"]), ""):
            return reason
        if self._is_recovering():
            return "shards are still recovering, which is no harm. The next run goes on"
        if self._joined and any(details["has_new_secrets"] for details in changed):
            return "clients may already use the new password or CA"
        if self._joined and not self._situation.has_outage and any(details["must_agree"] for details in changed):
            return "all nodes would have to stop at once, and they serve"
        return ""

    def _list_staying_hosts(self) -> list[str]:
        """After a slow recovery, no node must note that a way back has begun."""
        if self._is_recovering():
            return list(self._differences)
        return [
            host
            for host, entry in self._differences.items()
            if host in self._changed or saved.OBJECTS in entry["entries"]
        ]

    def _is_recovering(self) -> bool:
        """Return whether the run has only waited in vain for shards that need more time."""
        kinds = {shard["kind"] for shard in self._view["unassigned"]} - {NO_PLACE}
        is_complete = not self._situation.lost and all(
            self._states[host]["master"] for host, details in self._details.items() if details["was_running"]
        )
        is_undoing = any(difference["is_undoing"] for difference in self._differences.values())
        return kinds == {MOVING} and is_complete and not (self._situation.has_outage or is_undoing)

    def _rank_node(self, host: str) -> tuple[bool, bool, bool]:
        """A node that fails goes first, and the master last."""
        name = self._get_name(host)
        state = self._states[host]
        return (
            not (state["error"] or state["write_error"]),
            name in self._view["eligible"],
            name == self._view["master"],
        )

    def _plan_allocation(self) -> Iterator[Step]:
        if self._view["cluster_settings"].get(ALLOCATION) == LIMIT:
            step = allow_allocation(self._nodes[self._joined[0]], "allow allocation", "the run has limited it")
            yield replace(step, turn=Turn(step.host))

    def _describe_access(self, host: str) -> NodeAccess:
        params = self._nodes[host].params
        details = self._details[host]
        return NodeAccess(
            **details["service"], user=params["user"], password=params["password"], config_dir=details["config_dir"]
        )

    def _plan_objects(self, host: str) -> Iterator[Step]:
        if saved.OBJECTS in self._differences[host]["entries"]:
            arguments = UseNode(config=self._describe_access(host))
            action = "restore templates, repositories, policies and roles"
            yield Step(
                Phase.RESTORE_OBJECTS,
                host,
                action,
                "the run has written them",
                "nothing",
                "cluster",
                arguments,
                Turn(host),
            )

    def _plan_election(self, inside: list[str]) -> Iterator[Step]:
        """An unchanged master ends the harm of a master's settings at once."""
        view = self._view
        if not any(self._details[host]["changes_master"] and self._get_name(host) == view["master"] for host in inside):
            return
        if self._situation.lost or not set(view["voting"]) <= set(view["members"]):
            return
        for host in self._joined:
            state = self._states[host]
            may_lead = state["name"] in view["eligible"] and "voting_only" not in get_roles(state["settings"])
            if host not in self._changed and may_lead and state["name"] not in view["excluded_voters"]:
                yield plan_election(self._nodes[host], view, state["name"], "it has the former settings")
                self._view = {**view, "master": state["name"]}
                return

    def _plan_node(self, host: str, clients: str, turn: Turn) -> Step:
        difference = self._differences[host]
        starts = self._details[host]["was_running"] or self._states[host]["running"]
        restore = Restore(paths=difference["changed"], units=list(difference["former_units"]))
        wait = self._nodes[host].params["settle_timeout"]
        arguments = RestoreNode(config=self._describe_access(host), restore=restore, starts=starts, wait=wait)
        action = "restore files, and restart" if starts else "restore files"
        return Step(Phase.RESTORE_NODE, host, action, _REASON, clients, arguments=arguments, turn=turn)

    def _plan_together(self, hosts: list[str]) -> list[Step]:
        """A node outside of the cluster may need the other such nodes to elect a master."""
        turn = Turn(", ".join(hosts))
        return [
            self._plan_node(host, "no service until the nodes are back" if self._get_name(host) else "nothing", turn)
            for host in hosts
        ]

    def _plan_turn(self, host: str, returning: list[str]) -> Iterator[Step]:
        """Yield the turns of a node in the cluster. ``returning`` are those that have joined again by then."""
        name = self._get_name(host)
        present = len(self._view["members"]) + sum(self._details[other]["was_running"] for other in returning)
        size = max(
            present, sum(details["was_running"] for details in self._details.values()) + len(self._situation.lost)
        )
        if reason := self._check_stop(host, name, size, is_complete=present == size, has_returning=bool(returning)):
            self._left[host] = reason
            return
        node = self._nodes[host]
        clients = "writes wait for an election" if name == self._view["master"] else "nothing"
        step = self._plan_node(host, clients, Turn(host))
        via = choose_via(self._situation.cluster, node, self._joined)
        yield limit_allocation(node, step, Gate(name=name, size=size, needs_copy=True), via)
        yield step
        yield plan_recovery(node, needs_copy=True)

    def _check_stop(self, host: str, name: str, size: int, *, is_complete: bool, has_returning: bool) -> str:
        """Return why a node must not stop, or ''. The gate of its turn asks again."""
        view = self._view
        if not is_complete and not has_returning:
            settled: NodeView = {
                **view,
                "unassigned": [entry for entry in view["unassigned"] if entry["kind"] != MOVING],
            }
            if is_needed_for_quorum(view, name) or check_stop(settled, name, size):
                return "a member is missing, so the cluster needs its vote or its shards"
        if self._situation.has_outage:
            return ""
        if self._details[host]["had_only_copies"]:
            return "it would have to stop, and has the only copy of a shard"
        complete: NodeView = {**view, "members": [*view["members"], *view["voting"]]}
        if is_needed_for_quorum(complete, name):
            return "it would have to stop, and the cluster needs its vote"
        return ""

    def _plan_rest(self, host: str) -> Iterator[Step]:
        """Yield the steps for what no running node notices."""
        difference = self._differences[host]
        units = difference["units"]
        changed_units = [
            unit for unit in units if units[unit]["is_enabled"] != difference["former_units"][unit]["is_enabled"]
        ]
        if not self._details[host]["is_new"]:
            if host not in self._changed and (difference["changed"] or changed_units):
                yield plan_restore(host, Restore(paths=difference["changed"], units=changed_units), "restore files")
        elif not self._get_name(host) and (changed_units or self._states[host]["running"]):
            stops = [unit for unit in units if units[unit]["is_active"]]
            yield plan_restore(host, Restore(stops=stops, units=changed_units), "stop the new node")
        if saved.STAGED in difference["entries"]:
            arguments = UseNode(config=self._describe_access(host))
            yield Step(Phase.DISCARD, host, "remove the staged files", "the run has made them", arguments=arguments)

    def _list_lasting(self) -> Iterator[str]:
        for host, details in self._details.items():
            if details["is_new"] and self._get_name(host):
                yield f"{host}: the new member, because it may hold data. To remove it, use elasticsearch_leaving"
