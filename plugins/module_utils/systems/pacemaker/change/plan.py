# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: decides which node does what, and in which order."""

from __future__ import annotations

import enum
from collections.abc import Iterator, Mapping
from typing import TypedDict

from ....pipeline.errors import shorten_reasons
from ....pipeline.plan import Plan, Step, Turn
from ....pipeline.planning.vips import check_new_addresses
from ....pipeline.refusal import require_acceptance
from ..config.cib.elements import list_primitives
from ..config.cib.near_misses import find_near_misses
from ..config.cib.template import parse_template
from ..config.keys import list_key_warnings, refuse_replaced_keys
from ..config.leaving import LeavingDetails, describe_leaving, list_foreign_keys
from ..config.nodes import list_resources_on
from ..read.cluster import describe_cluster
from ..rules.node import KINDS
from ..types import PacemakerCluster
from .preconditions import ClusterChange, check_preconditions
from .sbd_plan import check_quorum_stays, plan_sbd, refuse_stops_without_disks


class Phase(enum.Enum):
    """The phases of a run, in their order. The value is the key in ``details.hosts``."""

    PREPARE = "prepare"
    KEYS = "keys"
    CERTIFICATE = "certificate"
    SBD_PREPARE = "sbd_prepare"
    REMOVE = "remove"
    RESET = "reset"
    MAINTENANCE_ON = "maintenance_on"
    STOP = "stop"
    WRITE = "write"
    RELOAD = "reload"
    SBD = "sbd"
    START = "start"
    ROLLING = "rolling"
    MAINTENANCE_OFF = "maintenance_off"
    CIB = "cib"
    RECORD = "record"
    PCS = "pcs"


_PhaseStep = tuple[Phase, Step]


class Expected(TypedDict):
    """Arguments for pacemaker_info."""

    expected_nodes: list[str]
    tolerates: list[str]


class SbdDetails(TypedDict):
    """See ``SbdPlan``."""

    blank_disks: list[int]
    outdated_disks: dict[str, str]
    #: whether a node has lost its disks, so that sbd must not run for long without Pacemaker
    stops_with_pacemaker: bool


class Details(TypedDict):
    """The part of the plan that the role's task files read."""

    #: phase -> the hosts that have a step in it
    hosts: dict[str, list[str]]
    #: true when all nodes of this run have joined
    joined: Expected
    waits_for_join: bool
    pushes_cib: bool
    sbd: SbdDetails
    leaving: LeavingDetails


def plan_change(cluster: PacemakerCluster) -> Plan:
    """Return what the run does. Raises ValidationError with every precondition that fails."""
    coordinator = next(iter(cluster.values.values()))["coordinator"]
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
    require_acceptance([*check_preconditions(change), *findings], cluster.request.acceptance)

    reload_hosts = [] if restarts_all else _select_reloading_hosts(change)
    loses_quorum = bool(reload_hosts) and not change.has_quorum(change.keys, change.list_node_ids(only_running=True))
    require_acceptance(check_quorum_stays(change, restarts, loses_quorum=loses_quorum), cluster.request.acceptance)
    steps = [
        *(step for host in cluster.nodes for step in _plan_node(cluster, host, restarts_all)),
        *((Phase.ROLLING, _describe_restart(cluster, host, services)) for host, services in restarts.items()),
        *((Phase.SBD_PREPARE, step) for step in sbd.first_steps),
        *((Phase.SBD, step) for step in sbd.last_steps),
        *_plan_node_removals(change),
        *((Phase.RELOAD, Step(host, "reload corosync on all nodes", "corosync.conf changes")) for host in reload_hosts),
        *_plan_maintenance(change, is_needed=restarts_all or bool(restarts) or loses_quorum),
    ]
    is_cluster_stopped = cluster.nodes[coordinator].values["stays_stopped"]
    if not is_cluster_stopped:
        steps += _plan_cib(change)
    hosts = {phase: [step.node for other, step in steps if other is phase] for phase in Phase}
    stopping = {host for phase in (Phase.RESET, Phase.STOP) for host in hosts[phase]}
    stopping |= {host for host, services in restarts.items() if "pacemaker" in services}
    resets = refuse_stops_without_disks(cluster, stopping)
    require_acceptance(resets, cluster.request.acceptance)
    waits_for_join = any(hosts[phase] for phase in (Phase.START, Phase.RELOAD, Phase.MAINTENANCE_OFF))
    # A node that has joined gets its attributes.
    pushes_cib = bool(hosts[Phase.CIB] or hosts[Phase.START]) and not is_cluster_stopped
    has_stopped_node = any(node.values["stays_stopped"] for node in cluster.nodes.values())
    install_steps = [
        Step(host, f"install {', '.join(node.validation['missing_packages'])}", "not installed")
        for host, node in cluster.nodes.items()
        if node.validation["missing_packages"]
    ]
    joined = Expected(expected_nodes=change.config["values"]["present_nodes"], tolerates=list(KINDS))
    return Plan(
        install_steps=install_steps,
        package_steps=install_steps,
        steps=[step for phase in Phase for other, step in steps if other is phase],
        turns=[Turn(host, {host: {"services": services, "expected": joined}}) for host, services in restarts.items()],
        details=Details(
            hosts={phase.value: names for phase, names in hosts.items()},
            joined=joined,
            waits_for_join=waits_for_join,
            pushes_cib=pushes_cib,
            sbd=SbdDetails(
                blank_disks=sbd.blank_disks, outdated_disks=sbd.outdated_disks, stops_with_pacemaker=bool(resets)
            ),
            leaving=describe_leaving(config, change.state),
        ),
        expected={host: {"expected_nodes": joined["expected_nodes"]} for host in cluster.nodes if has_stopped_node},
        findings=[*findings, *resets],
        warnings=[*_list_warnings(change), *list_key_warnings(config["keys"])],
        new_hosts=[
            host
            for host, node in cluster.nodes.items()
            if not node.state["cib"]["exists"] or node.values["reset_reason"]
        ],
        report=_report_undeclared(change, has_work=bool(steps or install_steps)),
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
    for host in sorted(
        cluster.configs, key=lambda host: cluster.nodes[host].state["dc"] == cluster.nodes[host].params["node_name"]
    ):
        change = cluster.nodes[host].config["change"]
        validation = cluster.nodes[host].validation
        if cluster.nodes[host].values["stays_stopped"]:
            continue
        services = []
        if validation["upgrades"]:
            services = change["services"]
        elif not restarts_all and change["action"] != "start":
            gets_certificate = validation["certificate_reason"] and cluster.nodes[host].state["units"]["qdevice"]["pid"]
            if change["restarts_qdevice"] or gets_certificate:
                services.append("qdevice")
            if validation["restart_reasons"]:
                services.append("pacemaker")
        if services:
            restarts[host] = services
    return restarts


def _describe_restart(cluster: PacemakerCluster, host: str, services: list[str]) -> Step:
    node = cluster.nodes[host]
    validation = node.validation
    units = node.params["layout"]["services"]
    reasons = [*(f"a newer {package}" for package in validation["upgrades"]), *validation["restart_reasons"]]
    names = ", ".join(units[service].removesuffix(".service") for service in services)
    return Step(host, f"restart {names}", shorten_reasons(reasons) or "its settings change")


def _select_reloading_hosts(change: ClusterChange) -> list[str]:
    """Return the hosts on which the command to reload corosync runs."""
    hosts = [host for host, node in change.cluster.nodes.items() if node.config["change"]["action"] == "reload"]
    # one reload reaches a whole partition
    return hosts[:1] if change.state["corosync"]["quorate"] else hosts


def _plan_node(cluster: PacemakerCluster, host: str, restarts_all: bool) -> Iterator[_PhaseStep]:
    """Yield the steps of one node, each with its phase: prepare, stop, write corosync.conf, start, set up pcs."""
    node = cluster.nodes[host]
    change = node.config["change"]
    validation = node.validation
    state = node.state
    if validation["agents_differ"]:
        yield Phase.PREPARE, Step(host, "install the agents of the role", "one is missing, or has another version")
    if validation["drop_ins_differ"]:
        yield Phase.PREPARE, Step(host, "set when Pacemaker may start", "a fenced node must not return too early")
    for unit in validation["enabled_units"]:
        yield Phase.PREPARE, Step(host, f"disable {unit} at boot", "Pacemaker starts it, and it must not run twice")
    for path, reason in validation["outdated_keys"].items():
        yield Phase.KEYS, Step(host, f"write {path}", reason)
    if validation["certificate_reason"]:
        yield Phase.CERTIFICATE, Step(host, "get a certificate from qnetd", validation["certificate_reason"])
    if change["stops_first"]:
        reset_reason = node.values["reset_reason"]
        resources = ", ".join(list_resources_on(state, state["host_name"]))
        action = "stop, and set its files aside" if reset_reason else "stop"
        clients = f"{resources} stops" if resources else "nothing"
        yield Phase.RESET, Step(host, action, reset_reason or "it has missed a change", clients)
    if restarts_all and change["action"] != "start":
        yield Phase.STOP, Step(host, "stop corosync, all at once", "a reload cannot make this change")
    if change["action"] != "none":
        yield Phase.WRITE, Step(host, "write corosync.conf", shorten_reasons(change["reasons"]))
    service_changes = list(change["service_changes"])
    if validation["environment_differs"] and not validation["restart_reasons"]:
        service_changes.append("the environment of pacemaker changes")
    join_moves = cluster.nodes[node.values["coordinator"]].validation["join_moves"]
    clients = "; ".join(join_moves) if join_moves and not state["quorate"] else "nothing"
    if restarts_all or change["action"] == "start":
        yield Phase.START, Step(host, "start", "corosync is stopped", clients)
    elif service_changes:
        yield Phase.START, Step(host, "set up the services", shorten_reasons(service_changes), clients)
    if node.config["record_files"]:
        yield Phase.RECORD, Step(host, "record the resources of the CIB template", "verify looks for them")
    if validation["pcs_reason"]:
        user = node.params["layout"]["user"]
        yield Phase.PCS, Step(host, f"set up pcs, and the password of user {user}", validation["pcs_reason"])


def _plan_node_removals(change: ClusterChange) -> Iterator[_PhaseStep]:
    """Yield the steps that stop former members, and remove them from the CIB."""
    reason = "it is no longer a member"
    for node in change.config["change"]["removed_nodes"]:
        # without consent an offline machine is left alone: it may be in another cluster by now
        if change.may_stop(node["host"]):
            resources = ", ".join(list_resources_on(change.state, node["name"]))
            clients = f"{resources} moves" if resources else "nothing"
            yield Phase.REMOVE, Step(node["host"], "stop, and remove its keys and its CIB", reason, clients)
        yield Phase.CIB, Step(change.coordinator, f"remove {node['name']} from the CIB", reason)


def _plan_maintenance(change: ClusterChange, *, is_needed: bool) -> Iterator[_PhaseStep]:
    """Yield the steps that enable maintenance mode for a restart, and disable it afterwards."""
    cluster = change.cluster
    hosts_without_reset = [host for host, node in cluster.nodes.items() if not node.values["reset_reason"]]
    # one host of each partition, if possible the coordinator
    hosts_by_dc = {
        cluster.nodes[host].state["dc"] or host: host
        for host in sorted(hosts_without_reset, key=lambda host: host == change.coordinator)
        if is_needed
        and cluster.nodes[host].state["running"]
        and cluster.nodes[host].config["change"]["action"] != "start"
    }
    for host in hosts_by_dc.values():
        yield Phase.MAINTENANCE_ON, Step(host, "enable maintenance mode", "resources keep running, without failover")
    if hosts_by_dc or any(cluster.nodes[host].state["cib"]["in_run_maintenance"] for host in hosts_without_reset):
        reason = "all nodes are back" if hosts_by_dc else "an interrupted run has left it on"
        yield Phase.MAINTENANCE_OFF, Step(change.coordinator, "disable maintenance mode", reason)


def _plan_cib(change: ClusterChange) -> Iterator[_PhaseStep]:
    """Yield a step for each change of the CIB, and for each move of a resource that it causes."""
    validation = change.cluster.nodes[change.coordinator].validation
    stops = "; ".join(f"{name} stops on {', '.join(hosts)}" for name, hosts in _find_running_twice(change))
    clients = "see below" if validation["cib_moves"] or stops else "nothing"
    for message in validation["cib_changes"]:
        yield Phase.CIB, Step(change.coordinator, "change the CIB", message, clients)
    moves = validation["cib_moves"]
    if not moves and stops and validation["cib_changes"]:
        moves = [stops]
    for message in moves:
        yield Phase.CIB, Step(change.coordinator, "wait for the cluster", "the CIB changes", message)


def _find_running_twice(change: ClusterChange) -> Iterator[tuple[str, list[str]]]:
    """Yield each new resource that is active on several hosts already, with these hosts."""
    template = parse_template(change.config["cib_xml"])
    names = [primitive.name for primitive in list_primitives(template.list_objects("resources"))]
    for name in (*change.config["params"]["expected_resources"], *names):
        hosts = [host for host, node in change.cluster.nodes.items() if name in node.validation["active_resources"]]
        if len(hosts) > 1 and name not in change.state["resources"] and not change.state["maintenance_mode"]:
            yield name, hosts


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
    for name, hosts in _find_running_twice(change):
        yield f"{name} is active on {' and '.join(hosts)}. Pacemaker will stop it there, and start it on one node"
    if disabled_hosts := [host for host in changing if not cluster.nodes[host].params["enabled"]]:
        yield f"pacemaker_enabled is false: after a reboot, {' and '.join(disabled_hosts)} must be started by hand"
    for host in cluster.members:
        if change.is_cold_start and host not in cluster.nodes:
            yield f"{host} is absent. The restarted cluster will fence it. Run this again when it is back"
