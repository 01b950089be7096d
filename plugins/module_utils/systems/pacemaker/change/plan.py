# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: decides which node does what, and in which order."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from ....pipeline.phases import RemoveSecrets, SharedPhase, Wait
from ....pipeline.plan import Plan, Step
from ....pipeline.planning.vips import check_new_addresses
from ....pipeline.refusal import require_acceptance
from ..config.cib.near_misses import find_near_misses
from ..config.cib.template import parse_template
from ..config.keys import list_key_warnings, refuse_replaced_keys
from ..config.leaving import describe_leaving, list_foreign_keys
from ..config.nodes import list_resources_on
from ..read.cluster import describe_cluster
from ..rules.node import KINDS
from ..types import PacemakerCluster, PacemakerNode
from . import gates, node_steps
from .cib_steps import LEAVES, find_running_twice, plan_cib
from .join_steps import plan_join
from .phases import Expected, Names, Phase
from .preconditions import ClusterChange, check_preconditions
from .sbd_plan import check_quorum_stays, plan_sbd, refuse_stops_without_disks


def plan_change(cluster: PacemakerCluster) -> Plan:
    """Return what the run does. Raises ValidationError with every precondition that fails."""
    coordinator = next(iter(cluster.nodes.values())).values["coordinator"]
    restarts_all = any(node.config["change"]["action"] == "restart" for node in cluster.nodes.values())
    sbd = plan_sbd(cluster, coordinator)
    restarts_all = restarts_all or sbd.restarts_cluster
    restarts = _plan_rolling_restarts(cluster, restarts_all)
    restarts_corosync = restarts_all or any("corosync" in names for names in restarts.values())
    change = ClusterChange(cluster, coordinator, restarts_corosync, restarts_all or _is_cold_start(cluster, restarts))
    new_addresses = check_new_addresses(
        "pacemaker_resources or pacemaker_web_servers",
        cluster.nodes[coordinator].validation["new_addresses"],
        [state["interfaces"] for state in cluster.states.values()],
    )
    config = change.config
    findings = [
        *sbd.findings,
        *new_addresses,
        *find_near_misses(config["configuration"], parse_template(config["cib_xml"])),
        *refuse_replaced_keys(cluster),
    ]
    findings += check_preconditions(change)
    # The pipeline decides about the gates of availability, because they must not refuse a repair.
    lifted = {gate.name for gate in gates.GATES if gate.is_for_availability}
    if not all(finding.rule in lifted or cluster.request.acceptance.accepts(finding) for finding in findings):
        require_acceptance(findings, cluster.request.acceptance)

    reload_hosts = [] if restarts_all else _select_reloading_hosts(change)
    loses_quorum = bool(reload_hosts) and not change.has_quorum(change.keys, change.list_node_ids(only_running=True))
    require_acceptance(check_quorum_stays(change, restarts, loses_quorum=loses_quorum), cluster.request.acceptance)
    nodes = list(cluster.nodes.values())
    stopped = [node for node in nodes if restarts_all and node.config["change"]["action"] != "start"]
    stopping = {node.host for node in stopped} | {node.host for node in nodes if node.config["change"]["stops_first"]}
    stopping |= {host for host, services in restarts.items() if "pacemaker" in services}
    resets = refuse_stops_without_disks(cluster, stopping)
    require_acceptance(resets, cluster.request.acceptance)

    joined = Expected(expected_nodes=change.config["values"]["present_nodes"], tolerates=list(KINDS))
    maintenance_on, maintenance_off = _plan_maintenance(
        change, is_needed=restarts_all or bool(restarts) or loses_quorum
    )
    join_moves = cluster.nodes[coordinator].validation["join_moves"]
    starts = [step for node in nodes for step in node_steps.plan_start(node, join_moves, restarts_all=restarts_all)]
    steps = [
        *(step for node in nodes for step in node_steps.plan_packages(node)),
        *(step for node in nodes for step in node_steps.plan_boot(node)),
        *(step for node in nodes for step in node_steps.plan_keys(node)),
        *(step for node in nodes for step in node_steps.plan_certificate(node)),
        *sbd.first_steps,
        *_plan_node_removals(change),
        *(step for node in nodes for step in node_steps.plan_reset(node)),
        *maintenance_on,
        # An sbd without its disks resets a node that runs without Pacemaker.
        *(step for node in stopped for step in node_steps.plan_stop(node, stops_pacemaker_first=not resets)),
        *(step for node in nodes for step in node_steps.plan_write(node)),
        *(Step(Phase.RELOAD, host, "reload corosync on all nodes", "corosync.conf changes") for host in reload_hosts),
        *sbd.last_steps,
    ]
    running = [node for node in nodes if not node.values["stays_stopped"]]
    is_interrupted = any(node.state["cib"]["in_run_maintenance"] for node in running)
    needs_pcs = any(node.validation["pcs_reason"] for node in nodes)
    pcs_steps = [step for node in nodes if needs_pcs for step in node_steps.plan_pcs(node)]
    if stopped or reload_hosts or is_interrupted:
        # An sbd without its disks must not run without Pacemaker.
        steps += plan_join(change, starts, joined, waits_for_corosync=not resets)
    elif starts or maintenance_off:
        steps += starts
        if pcs_steps and not any(node.state["cib"]["exists"] for node in nodes):
            steps += [*(Step(Phase.PCS_FIRST, node.host) for node in nodes), *pcs_steps]
            pcs_steps = []
        steps += [Step(Phase.JOIN, node.host, arguments=Wait(expected=joined)) for node in running]
    for host, services in restarts.items():
        steps += node_steps.plan_turn(cluster.nodes[host], services, joined, is_alone=len(running) == 1)
    steps += maintenance_off
    if not cluster.nodes[coordinator].values["stays_stopped"]:
        steps += plan_cib(change, has_starts=bool(starts))
    steps += [step for node in nodes for step in node_steps.plan_record(node)]
    steps += pcs_steps
    has_stopped_node = any(node.values["stays_stopped"] for node in nodes)
    return Plan(
        steps=steps,
        expected={host: {"expected_nodes": joined["expected_nodes"]} for host in cluster.nodes if has_stopped_node},
        findings=[*findings, *resets],
        ending=cluster.nodes[coordinator].validation["ending"],
        warnings=[*_list_warnings(change), *list_key_warnings(config["keys"])],
        new_hosts=[
            host
            for host, node in cluster.nodes.items()
            if not node.state["cib"]["exists"] or node.values["reset_reason"]
        ],
        report=_report_undeclared(change, has_work=bool(steps)),
    )


def _is_cold_start(cluster: PacemakerCluster, restarts: Mapping[str, list[str]]) -> bool:
    """Return whether no Pacemaker runs at some moment: the first one starts, or the only one restarts."""
    running = [host for host, node in cluster.nodes.items() if node.state["running"]]
    if not running:
        return any(node.config["change"]["action"] == "start" for node in cluster.nodes.values())
    return len(running) == 1 and "pacemaker" in restarts.get(running[0], ())


def _plan_rolling_restarts(cluster: PacemakerCluster, restarts_all: bool) -> dict[str, list[str]]:
    """Return host -> the services that restart in its turn. The DC comes last, so that there is one election."""
    restarts = {}
    for node in sorted(cluster.nodes.values(), key=lambda node: node.state["dc"] == node.params["node_name"]):
        if not node.values["stays_stopped"] and (services := _list_restarting(node, restarts_all)):
            restarts[node.host] = services
    return restarts


def _list_restarting(node: PacemakerNode, restarts_all: bool) -> list[str]:
    """Return the services that restart in the turn of a node."""
    change = node.config["change"]
    if node.validation["upgrades"]:
        return change["services"]
    services = []
    if not restarts_all and change["action"] != "start":
        gets_certificate = node.validation["certificate_reason"] and node.state["units"]["qdevice"]["pid"]
        if change["restarts_qdevice"] or gets_certificate:
            services.append("qdevice")
        if node.validation["restart_reasons"]:
            services.append("pacemaker")
    return services


def _select_reloading_hosts(change: ClusterChange) -> list[str]:
    """Return the hosts on which the command to reload corosync runs."""
    hosts = [host for host, node in change.cluster.nodes.items() if node.config["change"]["action"] == "reload"]
    # one reload reaches a whole partition
    return hosts[:1] if change.state["corosync"]["quorate"] else hosts


def _plan_node_removals(change: ClusterChange) -> Iterator[Step]:
    """Yield the steps with which the coordinator stops former members."""
    removed = change.config["change"]["removed_nodes"]
    # without consent an offline machine is left alone: it may be in another cluster by now
    stopping = [node for node in removed if change.may_stop(node["host"])]
    for node in stopping:
        resources = ", ".join(list_resources_on(change.state, node["name"]))
        clients = f"{resources} moves" if resources else "nothing"
        step = Step(
            Phase.REMOVE,
            change.coordinator,
            "stop, and remove its keys and its CIB",
            LEAVES,
            clients,
            subject=node["host"],
            arguments=Names(names=[node["host"]]),
            is_final=True,
        )
        yield step
        secrets: RemoveSecrets = {**describe_leaving(change.config, change.state), "hosts": [node["host"]]}
        yield replace(step, phase=SharedPhase.REMOVE_SECRETS, arguments=secrets)
    if stopping and change.state["running"]:
        yield Step(Phase.WAIT_OFFLINE, change.coordinator, arguments=Names(names=[node["name"] for node in removed]))


def _plan_maintenance(change: ClusterChange, *, is_needed: bool) -> tuple[list[Step], list[Step]]:
    """Return the steps that enable maintenance mode for a restart, and those that disable it afterwards."""
    staying = [node for node in change.cluster.nodes.values() if not node.values["reset_reason"]]
    # one host of each partition, if possible the coordinator
    hosts_by_dc = {
        node.state["dc"] or node.host: node.host
        for node in sorted(staying, key=lambda node: node.host == change.coordinator)
        if is_needed and node.state["running"] and node.config["change"]["action"] != "start"
    }
    enabling = [
        Step(Phase.MAINTENANCE_ON, host, "enable maintenance mode", "resources keep running, without failover")
        for host in hosts_by_dc.values()
    ]
    if not (enabling or any(node.state["cib"]["in_run_maintenance"] for node in staying)):
        return [], []
    reason = "all nodes are back" if enabling else "an interrupted run has left it on"
    notes = [Step(Phase.NOTE_MAINTENANCE, node.host) for node in staying if enabling]
    return [*notes, *enabling], [Step(Phase.MAINTENANCE_OFF, change.coordinator, "disable maintenance mode", reason)]


def _report_undeclared(change: ClusterChange, *, has_work: bool) -> str:
    """Return a note that lists the objects of the CIB that are not declared and stay, or ''."""
    undeclared = change.cluster.nodes[change.coordinator].validation["undeclared"]
    if not undeclared:
        return ""
    headline = "" if has_work else f"Nothing to do. {describe_cluster(change.cluster.states)}\n"
    return f"{headline}Not declared, and left alone: {', '.join(undeclared)}."


def _list_warnings(change: ClusterChange) -> Iterator[str]:
    """Yield the warnings of a plan: nodes that are renamed or absent, and resources that run twice."""
    for node in change.config["change"]["removed_nodes"]:
        if not change.may_stop(node["host"]):
            advice = describe_leaving(change.config, change.state)["advice"]
            yield f"{node['name']} is not touched, and keeps its secrets. {advice}"
            continue
        if change.state["cib"]["secrets"]:
            yield f"{node['name']} also loses pacemaker.log, which has the passwords of the CIB. Its journal stays"
        if foreign := list_foreign_keys(change.state):
            yield (
                f"{node['name']} keeps your own files for the fence devices, and can switch the members off with them. "
                f"Remove them there, or replace these logins: {', '.join(foreign)}"
            )
    cluster = change.cluster
    changes = {host: node.config["change"] for host, node in cluster.nodes.items()}
    changing = [host for host, entry in changes.items() if entry["action"] != "none" or entry["service_changes"]]
    for host, member in cluster.nodes.items():
        name = member.params["node_name"]
        host_name = member.state["host_name"]
        old_name = change.state["cib"]["nodes"].get(str(member.config["change"]["node_id"]), name)
        if old_name != name and not change.config["values"]["reset_reason"]:
            yield f"{old_name} is renamed to {name}. Check that your fence devices and agents know the new name"
        if host_name != name and host in changing:
            yield (
                f"{host}: the node name is {name}, but the host name is {host_name}. Some agents need both equal. "
                "Change pacemaker_node_name, or let the role node set the host name (node_manage_hostname)"
            )
    for name, hosts in find_running_twice(change):
        yield f"{name} is active on {' and '.join(hosts)}. Pacemaker will stop it there, and start it on one node"
    if disabled_hosts := [host for host in changing if not cluster.nodes[host].params["enabled"]]:
        yield f"pacemaker_enabled is false: after a reboot, {' and '.join(disabled_hosts)} must be started by hand"
    for host in cluster.members:
        if change.is_cold_start and host not in cluster.nodes:
            yield f"{host} is absent. The restarted cluster will fence it. Run this again when it is back"
