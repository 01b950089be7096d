# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the steps of a change, each in its turn.

One rule orders it: a balancer speaks to each Tomcat as that Tomcat is at the moment. So the balancers go first, and
load the next step of their files after each restart. ``schedule.py`` has worked out these steps.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Optional

from ....catalogue.finding import Finding
from ....pipeline.endings import refuse_other_member
from ....pipeline.errors import shorten_reasons
from ....pipeline.phases import RemoveSecrets, SharedPhase
from ....pipeline.plan import BasePhase, Row, Step, Turn
from ....pipeline.types import Arguments
from ..config.catalina.types import UPGRADED, CopyCheck, Restart
from ..config.mod_jk.parser import parse_rendered
from ..config.mod_jk.types import WorkerUse
from ..config.rollout import Batch, Rollout
from ..config.states import collect_instances, list_new_message_formats, list_peers_lacking_writes, list_vips
from ..read.instances import describe_server
from ..types import ScheduleEntry, TomcatCluster, TomcatNode
from . import gates
from .check import parse_instances
from .draining import build_drain
from .effects import join_effects, list_reload_effects, list_restart_effects
from .phases import Activate, Drain, LoadApache, Phase, Remove, RestartInstances, WaitMembers
from .watches import Watches

_INTERRUPTION = "an interruption; sessions end"
_LEAVES = "no longer in the inventory"


def _to_instance_names(ids: Sequence[str]) -> list[str]:
    return [name.rpartition("/")[2] for name in ids]


def _apply_manual_activations(workers: Mapping[str, WorkerUse], switched: Mapping[str, str]) -> dict[str, WorkerUse]:
    return {name: {**use, "activation": switched.get(name, use["activation"])} for name, use in workers.items()}


def _describe_load(node: TomcatNode) -> Row:
    """Return the row for a balancer that loads its files."""
    apache_action = node.validation["apache_action"]
    if apache_action == "none":
        return Row(node.host, "update workers", "Tomcats change")
    action = "activate workers" if apache_action == "activate" else f"{apache_action} Apache"
    reason = shorten_reasons(node.validation["apache_reasons"])
    return Row(node.host, action, reason, join_effects([*list_reload_effects(node)]))


class RollingChange:
    """Goes through a change on a model, and collects its ``steps``."""

    def __init__(self, cluster: TomcatCluster) -> None:
        self._cluster = cluster
        self._parsed = parse_instances(cluster)
        self._balancers = {
            host: balancer
            for host, node in cluster.nodes.items()
            if (balancer := node.config["balancer"]) and not balancer["is_stopped_by_hand"]
        }
        self._params = next(
            (node.params for node in cluster.nodes.values() if node.params["tomcat"]), cluster.shared_params
        )
        self._reasons = {
            f"{host}/{name}": reasons
            for host, node in cluster.nodes.items()
            for name, reasons in node.validation["instances"].items()
        }
        targets = {
            name: describe_server(parsed.server, list(parsed.config["contexts"]))
            for name, parsed in self._parsed.items()
        }
        self._message_formats = {
            f"{host}/{name}": message_format
            for host, node in cluster.nodes.items()
            for name, message_format in node.validation["message_formats"].items()
            if message_format
        }
        for name in list_new_message_formats(cluster.states, self._message_formats):
            targets[name]["replication"] = [*targets[name]["replication"], gates.NEW_MESSAGE_FORMAT]
        expected = {host: cluster.nodes[host].config["expected"]["balancer"] for host in self._balancers}
        workers = {
            host: _apply_manual_activations(balancer["workers"], self._balancers[host]["switched"])
            for host, balancer in expected.items()
            if balancer
        }
        states = {host: cluster.nodes[host].state for host in cluster.members if host in cluster.nodes}
        self.rollout = Rollout(states, targets, workers, self._reasons)
        values = next(iter(cluster.nodes.values())).values
        self._values = values
        order = values["order"]
        self._peers = values["peers"]
        self.rollout.batches.sort(key=lambda batch: min(map(order.index, batch.start)))
        self.has_cluster = all(target["replication"] for target in targets.values())
        self._not_replicated = self._list_unreplicated_applications()
        #: what the gates object to. The steps are those for the case that all of it is accepted.
        self.findings: list[Finding] = []
        #: why no rolling change is possible; see ``plan_all_at_once``
        self.obstacles: list[Finding] = []
        self.steps: list[Step] = []
        #: instances whose members no turn can wait for
        self.unchecked_members: list[str] = []
        #: instances that the turns so far have restarted or removed
        self._finished: set[str] = set()
        self._watches = Watches(cluster, self.rollout)

    def _list_unreplicated_applications(self) -> list[str]:
        tomcats = [node.params["tomcat"] for node in self._cluster.nodes.values() if node.params["tomcat"]]
        applications = [application for tomcat in tomcats for application in tomcat["settings"]["applications"]]
        names = {application["name"] for application in applications if application["is_distributable"] is False}
        return sorted(names.union(*(node.validation["not_replicated"] for node in self._cluster.nodes.values())))

    def _add_steps(
        self, phase: BasePhase, row: Row, turn: Turn, arguments: Mapping[str, Arguments], *, is_final: bool = False
    ) -> None:
        """Add a step with the words of ``row`` for each host that has arguments."""
        for host, own in arguments.items():
            self.steps.append(Step(phase, host, row.action, row.reason, row.clients, row.node, own, turn, is_final))

    def _add_restart(self, row: Row, turn: Turn, instances: Restart) -> None:
        """Add the step that starts, restarts or removes instances of one host, or that writes their files."""
        host = instances["host"]
        arguments = RestartInstances(instances=instances, timeout=self._cluster.nodes[host].params["settle_timeout"])
        self._add_steps(Phase.RESTART, row, turn, {host: arguments})

    def plan(self) -> None:
        """Fill ``steps``, ``findings`` and ``obstacles`` for a change of one instance at a time."""
        rollout = self.rollout
        if not any(state["answers"] for state in rollout.instances.values()):
            self.plan_all_at_once()
            return
        leaving = self._plan_start()
        self.obstacles += gates.check_routes_are_free(rollout)
        if self.obstacles:
            return
        self.findings += gates.check_new_replication(rollout)
        if leaving:
            self._plan_membership_wait(", ".join(leaving), list(leaving))
        self._plan_drain_before_removal(list(leaving))
        self._plan_apache_loads(is_forced=bool(rollout.batches), is_watched=True)
        self._plan_removals(leaving, self._params["drain_seconds"])
        while rollout.batches:
            self._plan_restart(rollout.batches[0])

    def plan_all_at_once(self) -> None:
        """Fill ``steps`` and ``findings`` for a change that keeps no session."""
        self._plan_removals(self._plan_start(), drain_seconds=None)
        self._plan_restart_all_at_once()
        self._plan_apache_loads(is_forced=bool(self.steps))
        if self.steps:
            self.steps += self._watches.plan_last(self.steps[-1])

    def _plan_start(self) -> dict[str, str]:
        """Plan what each kind of change begins with. Return the instances that leave."""
        leaving = self._find_leaving_instances()
        self.findings += gates.check_removals(self.rollout, list(leaving))
        self.findings += gates.check_active_workers(self._cluster, self.rollout)
        self.findings += gates.check_firewall(self._cluster, self.rollout)
        self.findings += gates.check_message_formats(self.rollout, self._message_formats)
        self.findings += gates.check_endings(self._cluster, self.rollout)
        self.findings += gates.check_access_rules(self._cluster)
        self.findings += gates.check_replaced_versions(self.rollout)
        self._plan_stopped_instances()
        hosts = {name.rpartition("/")[0] for name in leaving}
        others = self._cluster.find_other_clusters(sorted(hosts.difference(self._cluster.members)))
        # A host that has left its old cluster in order is stopped, and still has its record.
        running = [state for state in self._cluster.states.values() if state["running"]]
        in_use = {known["host"] for state in running for known in state["tomcats"].values()}
        self.findings += [refuse_other_member(host, other) for host, other in others.items() if host in in_use]
        return {name: address for name, address in leaving.items() if name.rpartition("/")[0] not in others}

    def _plan_stopped_instances(self) -> None:
        """Add turns that write the files of instances that an operator has stopped, without starting them."""
        for host, node in self._cluster.nodes.items():
            if names := node.validation["stopped_instances"]:
                ids = ", ".join(f"{host}/{name}" for name in names)
                restart: Restart = {**self._build_restart_arguments(Batch(host, [], []), []), "write": names}
                self._add_restart(Row(ids, "write files, leave stopped", "stopped by hand"), Turn(ids), restart)

    def _find_leaving_instances(self) -> dict[str, str]:
        """Return the instances that the inventory no longer has, with the address for Ansible.

        A host that has only got another name does not leave.
        """
        cluster = self._cluster
        rollout = self.rollout
        own_addresses = {name for state in cluster.states.values() for name in ("127.0.0.1", *state["names"])}
        own_addresses.update(instance["address"] for instance in self._values["instances"])
        leaving = {
            name: known["ansible_host"]
            for state in cluster.states.values()
            for name, known in state["tomcats"].items()
            if known["host"] not in cluster.members and known["address"] not in own_addresses
        }
        staying = [*rollout.targets, *(name for batch in rollout.batches for name in batch.remove)]
        return {**leaving, **{name: name.rpartition("/")[0] for name in rollout.instances if name not in staying}}

    def _get_schedule_entry(self, balancer: str) -> ScheduleEntry:
        """Return the steps of a balancer for the next batch, or the final step if there is none."""
        next_ids = {name for batch in self.rollout.batches[:1] for name in batch.start}
        entries = (
            entry for entry in self._cluster.nodes[balancer].values["schedule"] if next_ids & set(entry["instances"])
        )
        return next(entries, ScheduleEntry(instances=[], before=0, during=0))

    def _get_files_index(self, balancer: str) -> int:
        """Return the index of the files that a balancer needs now. Note in ``obstacles`` if they do not fit."""
        step = self._get_schedule_entry(balancer)["before"]
        if self.rollout.batches:
            self.obstacles += gates.check_intermediate_files(balancer, self._balancers[balancer], step, self.rollout)
        return step

    def _plan_apache_loads(self, is_forced: bool, *, is_watched: bool = False) -> None:
        """Add the turns that load the files into Apache.

        Balancers that do not run start together. The others follow one at a time, the holder of a VIP last.
        """
        actions = {host: self._cluster.nodes[host].validation["apache_action"] for host in self._balancers}
        starting = [host for host, action in actions.items() if action == "start"]
        running = [
            [host] for host, action in actions.items() if host not in starting and (action != "none" or is_forced)
        ]
        running.sort(key=lambda hosts: bool(list_vips(self._cluster.nodes[hosts[0]].state)))
        for hosts in filter(None, [starting, *running]):
            turn = Turn(", ".join(hosts))
            for host in hosts:
                arguments = LoadApache(files_index=self._get_files_index(host))
                self._add_steps(Phase.LOAD_APACHE, _describe_load(self._cluster.nodes[host]), turn, {host: arguments})
                self._watches.note_load(host, arguments["files_index"])
            if is_watched and any(actions[host] != "none" for host in hosts):
                self.steps += self._watches.plan(self.steps[-1])

    def _build_drain_arguments(self, names: list[str], url: str, needs_spare: bool) -> Drain:
        return build_drain(self._params, names, url, has_cluster=self.has_cluster, needs_spare=needs_spare)

    def _plan_drain_before_removal(self, leaving: list[str]) -> None:
        """Add a turn that lets the users of leaving instances finish, if their sessions are not replicated."""
        if self.has_cluster or not self._params["quiet_seconds"]:
            return
        drains = {}
        for host in self._balancers:
            balancer = self._cluster.nodes[host].state["balancer"]
            workers = balancer["workers"] if balancer else {}
            names = [name for name, worker in workers.items() if worker["instance"] in leaving]
            if balancer and names:
                drains[host] = self._build_drain_arguments(names, balancer["status_url"], needs_spare=False)
        row = Row(", ".join(leaving), "let its users finish", _LEAVES)
        self._add_steps(Phase.DRAIN, row, Turn(row.node), drains)

    def _plan_removals(self, leaving: Mapping[str, str], drain_seconds: Optional[int]) -> None:
        """Add a turn for each host that stops its instances that have left the inventory. None: without a drain."""
        cluster = self._cluster
        self._finished.update(leaving)
        has_spare = not any(gates.check_removals(self.rollout, list(leaving)))
        for host in dict.fromkeys(name.rpartition("/")[0] for name in leaving):
            ids = [name for name in leaving if name.rpartition("/")[0] == host]
            acting_host = host if host in cluster.nodes else cluster.shared_params["host"]
            is_member = host in cluster.members
            arguments = Remove(
                host=host,
                target=host if is_member or host in self._values["former_hosts"] else leaving[ids[0]],
                names=_to_instance_names(ids),
                members=[] if is_member else list(cluster.members),
                service_name=cluster.nodes[acting_host].params["service_name"],
                drain_seconds=drain_seconds or 0,
            )
            if drain_seconds is None:
                action = "stop"
                clients = "its sessions may end" if has_spare else _INTERRUPTION
            else:
                action = "drain, stop"
                effects = [*self._check_session_write_loss(ids), self._describe_session_loss(ids)]
                clients = join_effects(effects if has_spare else [_INTERRUPTION, *effects])
            turn = Turn(", ".join(ids))
            row = Row(turn.name, action, _LEAVES, clients)
            self._add_steps(Phase.REMOVE, row, turn, {acting_host: arguments}, is_final=not is_member)
            if not is_member:
                row = Row(host, "remove its secrets", _LEAVES)
                secrets = RemoveSecrets(hosts=[arguments["target"]])
                self._add_steps(SharedPhase.REMOVE_SECRETS, row, turn, {acting_host: secrets})
        for name in leaving:
            self.rollout.instances.pop(name, None)

    def _check_session_write_loss(self, ids: Sequence[str]) -> list[str]:
        """Return the effect if the stop of these instances can lose writes, and note the reasons in ``findings``."""
        peers = [peer["id"] for peer in self._peers]
        losses = [
            *gates.check_missed_writes(self._cluster, ids, self._finished),
            *gates.check_reported_members(self._cluster, self.rollout, ids, peers),
            *gates.check_new_filters(self.rollout, ids),
        ]
        self.findings += losses
        return (["session writes that only it has are lost"] if losses else []) + self._check_copies(ids)

    def _check_copies(self, ids: Sequence[str]) -> list[str]:
        """Return the effect if sessions have no copy when these instances stop, and note them in ``findings``."""
        check = self._build_copy_check(ids)
        findings = list(gates.check_copies(self.rollout, check["ignored"])) if check else []
        self.findings += findings
        return ["sessions without a copy are lost"] if findings else []

    def _build_copy_check(self, ids: Sequence[str]) -> Optional[CopyCheck]:
        """Return how to judge the copies before these instances stop. None if their sessions cannot stay anyway."""
        clustered = self.rollout.list_clustered_instances()
        has_sessions = any(name in clustered or name not in self.rollout.targets for name in ids)
        if not has_sessions or set(clustered) <= set(ids):
            return None
        staying = [peer["id"] for peer in self._peers if peer["id"] not in ids]
        # The gate session-writes-lost asks for these.
        cut_off = [name for name in ids if set(list_peers_lacking_writes(self._cluster.states, name)) - self._finished]
        if any(name not in self.rollout.targets for name in cut_off):
            return None
        acceptance = self._cluster.request.acceptance
        return CopyCheck(
            ignored=[*staying, *cut_off],
            peers=self._peers,
            accepted=list(acceptance.names),
            is_extra=acceptance.is_extra,
        )

    def _describe_session_loss(self, ids: Sequence[str]) -> str:
        """Return which sessions end when these instances stop, for their present and their new applications."""
        if not self.has_cluster:
            return "its sessions end"
        states = [self.rollout.instances[name] for name in ids if name in self.rollout.instances]
        ending = sorted({*self._not_replicated, *(name for state in states for name in state["not_replicated"])})
        effects = [f"its sessions of {', '.join(ending)} end"] if ending else []
        effects += ["sessions lose their filtered attributes" for state in states if state["session_filters"]]
        return join_effects(effects)

    def _build_restart_arguments(self, batch: Batch, peers: Sequence[str]) -> Restart:
        states = {name: state for name, state in self.rollout.instances.items() if name in batch.ids}
        answering = [state for state in collect_instances(self._cluster.states).values() if state["answers"]]

        def fails_everywhere(page: str) -> bool:
            # Such a page must not hold up the change that may repair it.
            serving = [state for state in answering if any(page.startswith(f"{path}/") for path in state["serves"])]
            return all(page in state["failing"] for state in serving)

        copy_check = self._build_copy_check(batch.ids) if peers and self.rollout.list_served_paths(batch.ids) else None
        if copy_check:
            # It gets the sessions from one peer. After a cut, another one can have more.
            copy_check["ignored"] = [
                name
                for name in peers
                if set(list_peers_lacking_writes(self._cluster.states, name)) - {*self._finished, *batch.ids}
            ]
        return Restart(
            host=batch.host,
            start=_to_instance_names(batch.start),
            remove=_to_instance_names(batch.remove),
            write=[],
            has_spare=all(
                self.rollout.list_spare_instances(batch.ids, path) for path in self.rollout.list_served_paths(batch.ids)
            ),
            failing=sorted({page for state in states.values() for page in state["failing"] if fails_everywhere(page)}),
            peers=[peer for peer in self._peers if peer["id"] in peers],
            copy_check=copy_check,
            asynchronous_peers=[name for name in self.rollout.list_asynchronous_instances() if name in peers],
        )

    def _plan_membership_wait(self, turn_name: str, ids: Sequence[str] = (), *, needs_members: bool = True) -> None:
        """Add a turn that waits until the cluster membership is complete, and the sessions of ``ids`` have copies.

        Before an instance stops, each running one has to list all others. Otherwise some lack its sessions.
        """
        clustered = self.rollout.list_clustered_instances()
        unchecked = [name for name in clustered if not self.rollout.reports_members(name)]
        self.unchecked_members = self.unchecked_members or unchecked
        copy_check = self._build_copy_check(ids)
        arguments: dict[str, WaitMembers] = {}
        for name in filter(self.rollout.reports_members, clustered):
            host, _slash, own_name = name.rpartition("/")
            peers = [peer for peer in self._peers if needs_members and peer["id"] in clustered and peer["id"] != name]
            if peers or copy_check:
                arguments.setdefault(host, WaitMembers(peers={}, copy_check=copy_check))["peers"][own_name] = peers
        turn = Turn(turn_name)
        self.steps += [Step(Phase.WAIT_MEMBERS, host, arguments=wait, turn=turn) for host, wait in arguments.items()]

    def _describe_batch(self, batch: Batch, action: str, clients: str) -> Row:
        """Return the row for a batch of instances."""
        reasons = [f"it replaces {name}" for name in batch.remove]
        reasons = reasons or list(dict.fromkeys(reason for name in batch.start for reason in self._reasons[name]))
        is_running = any(state["running"] for name, state in self.rollout.instances.items() if name in batch.ids)
        clients = clients if self.rollout.list_served_paths(batch.ids) else "nothing"
        return Row(", ".join(batch.start), action if is_running else "start", shorten_reasons(reasons), clients)

    def _plan_restart_all_at_once(self) -> None:
        """Add one turn for all instances. Each step has all those of its host, which restart together."""
        by_host: dict[str, Batch] = {}
        for batch in self.rollout.batches:
            earlier = by_host.get(batch.host, Batch(batch.host, [], []))
            by_host[batch.host] = Batch(batch.host, earlier.start + batch.start, earlier.remove + batch.remove)
        turn = Turn("all Tomcats")
        for batch in self.rollout.batches:
            row = self._describe_batch(batch, "restart, all at once", _INTERRUPTION)
            self._add_restart(row, turn, self._build_restart_arguments(by_host[batch.host], []))
        self.rollout.batches.clear()

    def _plan_restart(self, batch: Batch) -> None:
        """Add the turns that drain and restart one batch of instances. Their steps share one row."""
        rollout = self.rollout
        name = ", ".join(batch.start)
        first = len(self.steps)
        balancers = {host: parse_rendered(config["steps"][0]) for host, config in self._balancers.items()}
        effects = [
            *list_restart_effects(rollout, batch, self._parsed, balancers),
            self._describe_session_loss(batch.ids),
        ]
        row = self._describe_batch(batch, "drain, restart", join_effects(effects))
        without_spare = gates.check_takeover(rollout, batch, row.reason)
        self.findings += without_spare
        losses = self._check_session_write_loss(batch.ids)
        if without_spare:
            losses.insert(0, _INTERRUPTION)
        row = replace(row, clients=join_effects([*losses, row.clients]))
        if rollout.list_served_paths(batch.ids):
            self._plan_membership_wait(name, batch.ids)
        elif self._build_copy_check(batch.ids):
            # Its pages fail, and the restart may be the repair. But it can still have the only copy of a session.
            self._plan_membership_wait(name, batch.ids, needs_members=False)
        if self._balancers and any(map(rollout.find_serving_state, batch.start)):
            drains = {
                host: self._build_drain_arguments(
                    [
                        worker
                        for worker, use in rollout.find_workers(host, batch.start).items()
                        if use["activation"] != "stopped"
                    ],
                    balancer.status_url,
                    needs_spare=bool(rollout.list_served_paths(batch.ids)) and not without_spare,
                )
                for host, balancer in balancers.items()
            }
            self._add_steps(Phase.DRAIN, row, Turn(name), drains)
        entries = {host: self._get_schedule_entry(host) for host in self._balancers}
        stops = {
            host: LoadApache(files_index=entry["during"])
            for host, entry in entries.items()
            # A template that ignores the activation gives the same files, and to load them would end the drain.
            if self._balancers[host]["steps"][entry["during"]] != self._balancers[host]["steps"][entry["before"]]
        }
        self._add_steps(Phase.LOAD_APACHE, row, Turn(name), stops)
        peers = [other for other in rollout.list_clustered_instances() if other not in batch.ids]
        turn = Turn(name)
        restart = self._build_restart_arguments(batch, peers)
        self._add_restart(row, turn, restart)
        step = self.steps[-1]
        seconds = self._watches.compute_seconds(batch)
        rollout.finish(batch)
        self._finished.update(batch.ids)
        activations = {
            host: Activate(
                tomcat_host=batch.host, index_on_success=self._get_files_index(host), index_on_failure=entry["before"]
            )
            for host, entry in entries.items()
        }
        self._add_steps(Phase.ACTIVATE, row, turn, activations)
        self._watches.note_restart(batch, restart["failing"])
        for host, activation in activations.items():
            self._watches.note_load(host, activation["index_on_success"])
        self.steps += self._watches.plan(step, seconds)
        if any(UPGRADED in self._reasons[name] for name in batch.start):
            self.steps[first:] = [replace(step, is_final=step.row == row) for step in self.steps[first:]]
