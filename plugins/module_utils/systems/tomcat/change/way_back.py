# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the way back of Tomcats and balancers.

The former files of a balancer fit the former Tomcats. So the balancers go back as soon as enough Tomcats fit these
files. The others get no users from then on, until they have gone back, too.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Optional

from ....checkpoint.types import Restore
from ....pipeline.plan import BasePhase, Row, Step, Turn
from ....pipeline.transaction.interface import Situation, WayBack
from ....pipeline.transaction.way_back import plan_restore
from ....pipeline.types import Arguments
from ..config.catalina.names import format_unit
from ..config.catalina.types import CopyCheck, InstanceState
from ..config.mod_jk.types import BalancerState, RestoreApache
from ..config.rollout import ANY_PATH
from ..config.states import collect_instances, list_gaps, list_vips
from ..types import Params, State
from .draining import build_drain
from .phases import Phase, WaitMembers
from .restore_groups import Group, build_arguments, find_groups, get_details

_REASON = "the run has changed it"


def plan_way_back(situation: Situation[Params, State]) -> WayBack:
    """Return the steps that take all changed instances and balancers back, while others serve."""
    return _Planner(situation).plan()


def _describe_contact(state: InstanceState) -> list[object]:
    """Return what the files of a balancer know of a Tomcat."""
    settings = [state["route"], state["packet_size"], state["secret_mark"], state["attribute_pattern"]]
    return [state["address"], state["port"], state["paths"], *settings]


def _list_paths(state: InstanceState) -> set[str]:
    """Return what an instance serves, with ``ANY_PATH`` if it is in service."""
    return {ANY_PATH, *state["serves"]} if state["answers"] and (state["serves"] or not state["paths"]) else set()


def _find_workers(balancer: Optional[BalancerState], instances: Mapping[str, InstanceState]) -> list[str]:
    """Return the workers of these instances that are in service. Only a route names a Tomcat of an adoption."""
    routes = {state["route"] for state in instances.values()}
    workers = balancer["workers"] if balancer else {}
    return [name for name, worker in workers.items() if worker["instance"] in instances or worker["route"] in routes]


class _Planner:
    """Goes through a way back on a model."""

    def __init__(self, situation: Situation[Params, State]) -> None:
        self._situation = situation
        self._states = states = situation.cluster.states
        self._details = {host: get_details(difference) for host, difference in situation.differences.items()}
        self._apaches = {host: details["apache"] for host, details in self._details.items() if details["apache"]}
        #: as they are after the steps so far
        self._instances = collect_instances(states)
        #: the groups that still have the change
        self._groups = [
            group
            for host, difference in situation.differences.items()
            for group in find_groups(host, difference, states[host]["instances"])
        ]
        self._restored: set[str] = set()
        self._has_former_balancers = False
        self._steps: list[Step] = []
        self._left: dict[str, str] = {}

    def plan(self) -> WayBack:
        if reason := self._find_reason_to_stay():
            differences = self._situation.differences
            changed = [host for host, difference in differences.items() if difference["has_changes"]]
            return WayBack(left=dict.fromkeys([*changed, *(group.host for group in self._groups)], reason))
        self._plan_plain_files()
        for group in sorted(self._groups, key=self._rank_group):
            if not self._has_former_balancers and self._has_enough_fitting():
                self._plan_balancers()
            self._plan_group(group)
        if not self._has_former_balancers:
            if self._groups and not self._list_fitting():
                reason = "its former files fit no Tomcat that serves"
                self._left.update({host: reason for host in self._apaches if self._list_apache_paths(host)})
            else:
                self._plan_balancers()
        return WayBack(self._steps, self._left)

    def _find_reason_to_stay(self) -> str:
        entries = {
            f"{host}/{name}": entry
            for host, details in self._details.items()
            for name, entry in details["instances"].items()
        }
        if any(entries[name]["is_upgrade"] for name in self._list_changed()):
            return "a package is not taken back"
        former = {state["secret_mark"] for entry in entries.values() if (state := entry["state"]) and state["running"]}
        present = self._instances.values()
        is_complete = bool(present) and not self._situation.lost and not any(state["problems"] for state in present)
        if is_complete and any(former) and former.isdisjoint(state["secret_mark"] for state in present):
            return "all Tomcats have the new AJP secret, and a revoked one never returns"
        return ""

    def _list_changed(self) -> list[str]:
        return [name for group in self._groups for name in group.ids]

    def _select(self, ids: Collection[str]) -> dict[str, InstanceState]:
        return {name: state for name, state in self._instances.items() if name in ids}

    def _rank_group(self, group: Group) -> tuple[bool, ...]:
        """What serves least goes first."""
        states = self._select(group.ids).values()
        is_healthy = bool(states) and not any(state["problems"] for state in states)
        has_users = any(self._has_users(name, state) for name, state in self._select(group.ids).items())
        fits = all(self._fits(name, state) for name, state in group.former.items())
        return is_healthy, has_users, bool(group.former), fits

    def _fits(self, name: str, former: InstanceState) -> bool:
        state = self._instances.get(name)
        return not self._apaches or bool(state and _describe_contact(state) == _describe_contact(former))

    def _list_healthy(self) -> dict[str, InstanceState]:
        """Return the instances that could have users: no operator has drained them."""
        drained = {host for state in self._states.values() for host in state["drained"]}
        balancers = [apache["state"] for apache in self._apaches.values() if apache["state"]]
        former = {name: state for group in self._groups for name, state in group.former.items()}

        def is_active(name: str, state: InstanceState) -> bool:
            return all(
                set(_find_workers(balancer, {name: former.get(name, state)})).difference(
                    worker for worker, switch in balancer["switched"].items() if switch["activation"] != "active"
                )
                for balancer in balancers
                if balancer["running"]
            )

        return {
            name: state
            for name, state in self._instances.items()
            if _list_paths(state) and not state["problems"] and name.rpartition("/")[0] not in drained
            if is_active(name, state)
        }

    def _list_fitting(self) -> dict[str, InstanceState]:
        """Return the instances that get users from the former files. In an outage, a changed one only if it must."""
        healthy = self._list_healthy()
        changed = self._list_changed()
        fitting = {name: state for name, state in healthy.items() if name not in changed}
        covered = {path for state in fitting.values() for path in _list_paths(state)}
        for group in self._groups:
            for name, former in group.former.items():
                is_wanted = not self._situation.has_outage or not _list_paths(former) <= covered
                if name in healthy and is_wanted and self._fits(name, former):
                    fitting[name] = healthy[name]
        return fitting

    def _has_enough_fitting(self) -> bool:
        """Half of the Tomcats have to be enough, and in an outage one."""
        fitting = self._list_fitting()
        return bool(fitting) and (self._situation.has_outage or 2 * len(fitting) >= len(self._list_healthy()))

    def _list_in_service(self) -> dict[str, InstanceState]:
        if self._has_former_balancers or not self._apaches:
            return self._list_fitting()
        healthy = self._list_healthy().items()
        return {name: state for name, state in healthy if name not in self._restored and self._has_users(name, state)}

    def _has_users(self, name: str, state: InstanceState) -> bool:
        """Return whether the present files send users to an instance. A run may have ended while it was drained."""
        balancers = [balancer for own in self._states.values() if (balancer := own["balancer"]) and balancer["running"]]
        return all(
            any(
                balancer["workers"][worker]["answers"]
                and worker not in (fault["subject"] for fault in balancer["faults"])
                for worker in _find_workers(balancer, {name: state})
            )
            for balancer in balancers
        )

    def _add_steps(self, phase: BasePhase, row: Row, arguments: Mapping[str, Arguments]) -> None:
        turn = Turn(row.node)
        self._steps += [
            Step(phase, host, row.action, row.reason, row.clients, row.node, own, turn)
            for host, own in arguments.items()
        ]

    def _list_apache_paths(self, host: str) -> list[str]:
        changed = self._situation.differences[host]["changed"]
        return [path for path in changed if path in self._details[host]["apache_paths"]]

    def _plan_plain_files(self) -> None:
        """Add the steps for what no daemon loads, such as the record of what the node has to serve."""
        for host, difference in self._situation.differences.items():
            details = self._details[host]
            names = [name for group in self._groups if group.host == host for name in group.names]
            bases = tuple(f"{entry['base']}/" for entry in details["instances"].values() if entry["base"])
            loaded = [*details["apache_paths"], *(details["shared_paths"] if names else ())]
            paths = [path for path in difference["changed"] if path not in loaded and not path.startswith(bases)]
            units = [
                unit
                for unit, former in difference["former_units"].items()
                if former["is_enabled"] != difference["units"][unit]["is_enabled"]
                if unit not in (format_unit(details["service_name"], name) for name in names)
            ]
            if paths or units:
                self._steps.append(plan_restore(host, Restore(paths=paths, units=units), "restore files"))

    def _plan_balancers(self) -> None:
        """Add the turns that give the balancers their former files: first those that serve least."""
        self._has_former_balancers = True
        leaving = [name for name in self._list_healthy() if name not in self._list_fitting()]
        if self._apaches and not self._situation.has_outage:
            self._plan_copies(leaving)
        serving = {host for host in self._apaches if (state := self._states[host]["balancer"]) and state["running"]}
        serving = {host for host in serving if not self._has_failing_pages(host)}
        for host in sorted(self._apaches, key=lambda host: (host in serving, self._is_later(host, serving))):
            apache = self._apaches[host]
            unit = f"{apache['layout']['service_name'].removesuffix('.service')}.service"
            was_running = self._situation.differences[host]["former_units"][unit]["is_active"]
            paths = self._list_apache_paths(host)
            stops = bool(paths) and (apache["needs_restart"] or not was_running)
            if stops and serving == {host} and not self._situation.has_outage:
                self._left[host] = "its Apache would have to stop, and no other balancer serves"
            elif was_running:
                action = "restore files, and restart Apache" if stops else "restore files, and reload Apache"
                row = Row(
                    host, action if paths else "activate workers", _REASON, "connections end" if stops else "nothing"
                )
                self._add_steps(Phase.RESTORE_APACHE, row, {host: self._build_apache_arguments(host, paths)})
                serving.add(host)
            elif paths:
                restore = Restore(stops=[unit], paths=paths)
                self._steps.append(plan_restore(host, restore, "stop Apache, and restore files", turn=Turn(host)))
                serving.discard(host)
        self._apaches = {
            host: apache
            for host, apache in self._apaches.items()
            if any(step.host == host and step.phase is Phase.RESTORE_APACHE for step in self._steps)
        }

    def _has_failing_pages(self, host: str) -> bool:
        state = self._states[host]["balancer"]
        return bool(state and any(fault["rule"] in ("page-fails", "no-worker-serves") for fault in state["faults"]))

    def _is_later(self, host: str, serving: Collection[str]) -> bool:
        """The holder of a VIP comes last if it serves, and first if it does not."""
        return bool(list_vips(self._states[host])) == (host in serving)

    def _build_apache_arguments(self, host: str, paths: list[str]) -> RestoreApache:
        apache = self._apaches[host]
        state = apache["state"]
        fitting = self._list_fitting()
        unfit = {name: former for group in self._groups for name, former in group.former.items() if name not in fitting}
        workers = state["workers"] if state else {}
        # It may come back with the change.
        lost = [
            name for name, worker in workers.items() if worker["instance"].rpartition("/")[0] in self._situation.lost
        ]
        return RestoreApache(
            layout=apache["layout"],
            restore=Restore(paths=paths),
            needs_restart=apache["needs_restart"],
            switched={name: switch["activation"] for name, switch in state["switched"].items()} if state else {},
            stopped=[*_find_workers(state, unfit), *lost] if fitting else [],
            timeout=apache["timeout"],
        )

    def _plan_group(self, group: Group) -> None:
        """Add the turns that drain a group, take it back, and give it users again."""
        in_service = self._list_in_service()
        own = {name: state for name, state in in_service.items() if name in group.ids}
        others = {path for name, state in in_service.items() if name not in own for path in _list_paths(state)}
        wanted = {ANY_PATH, *(path for state in group.former.values() for path in state["serves"])}
        # Where the inventory has a path on one instance only, its restart has interrupted that path, too.
        shared = {path for name, state in self._instances.items() if name not in group.ids for path in state["paths"]}
        unserved = {path for state in own.values() for path in _list_paths(state)} & wanted - others
        if unserved & {ANY_PATH, *shared} and not self._situation.has_outage:
            self._left[group.host] = "its Tomcat would have to stop, and no other one could serve"
            return
        # In an outage, the first Tomcat that serves again must not wait.
        is_urgent = self._situation.has_outage and set(in_service) <= set(self._list_changed())
        has_copies = not is_urgent and self._plan_copies(group.ids)
        answering = {name: state for name, state in self._select(group.ids).items() if state["answers"]}
        clients = "nothing" if has_copies or not answering else "sessions without a copy end"
        action = "restore files, and restart" if group.former else "stop, and restore files"
        row = Row(", ".join(group.ids), action, _REASON, "an interruption" if unserved else clients)
        # From the former files on, one that is not in service is stopped at the balancers already.
        if others and (own or not self._has_former_balancers):
            self._plan_drain(group, row)
        self._groups.remove(group)
        is_last = not any(other.host == group.host for other in self._groups)
        arguments = build_arguments(
            group,
            self._situation.differences[group.host],
            self._situation.cluster.nodes[group.host].params,
            is_last=is_last,
        )
        self._add_steps(Phase.RESTORE_INSTANCES, row, {group.host: arguments})
        self._instances = {name: state for name, state in self._instances.items() if name not in group.ids}
        self._instances.update(group.former)
        self._restored.update(group.former)
        if self._has_former_balancers and group.former:
            activations = {host: self._build_apache_arguments(host, []) for host in self._apaches}
            self._add_steps(Phase.RESTORE_APACHE, row, activations)

    def _plan_drain(self, group: Group, row: Row) -> None:
        nodes = self._situation.cluster.nodes
        present = self._select(group.ids)
        has_cluster = all(state["replication"] for state in present.values())
        drains = {}
        for host, apache in self._apaches.items():
            balancer = apache["state"] if self._has_former_balancers else self._states[host]["balancer"]
            if balancer and (names := _find_workers(balancer, present)):
                params = nodes[group.host].params
                drains[host] = build_drain(
                    params, names, balancer["status_url"], has_cluster=has_cluster, needs_spare=False
                )
        self._add_steps(Phase.DRAIN, row, drains)

    def _plan_copies(self, ids: Sequence[str]) -> bool:
        """Add a turn that waits until the others have the sessions of these instances. Return whether they can.

        If the change has ended the copying, only its way back mends that.
        """
        answering = {name: state for name, state in self._instances.items() if state["answers"] and state["membership"]}
        leaving = [state for name, state in answering.items() if name in ids]
        clustered = [
            name for name, state in answering.items() if leaving and state["replication"] == leaving[0]["replication"]
        ]
        missing = {
            peer for state in self._states.values() for peers in state["missing_peers"].values() for peer in peers
        }
        has_gaps = any(name not in self._restored for name, _gap in list_gaps(self._states))
        if set(clustered) <= set(ids) or has_gaps or (missing - self._restored).intersection(clustered):
            return False
        peers = next(iter(self._details.values()))["peers"]
        acceptance = self._situation.cluster.request.acceptance
        check = CopyCheck(
            ignored=[peer["id"] for peer in peers if peer["id"] not in ids],
            peers=peers,
            accepted=list(acceptance.names),
            is_extra=acceptance.is_extra,
        )
        arguments: dict[str, WaitMembers] = {}
        for name in clustered:
            host, _slash, own_name = name.rpartition("/")
            others = [peer for peer in peers if peer["id"] in clustered and peer["id"] != name]
            arguments.setdefault(host, WaitMembers(peers={}, copy_check=check))["peers"][own_name] = others
        self._add_steps(Phase.WAIT_MEMBERS, Row(", ".join(ids), "", ""), arguments)
        return True
