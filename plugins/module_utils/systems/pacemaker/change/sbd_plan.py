# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan for SBD: which disks get a header, whether the cluster restarts, and what is refused."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ....pipeline.errors import raise_errors, shorten_reasons
from ....pipeline.plan import Step
from ..config.sbd.disks import describe_reset_danger, needs_pacemaker
from ..config.sbd.fencing import DISK_DEVICE, compute_message_timeout
from ..config.sbd.types import Disk, Header
from ..types import PacemakerCluster, PacemakerNode
from . import gates
from .phases import Disks, Names, Phase, SbdOn
from .preconditions import ClusterChange


@dataclass
class SbdPlan:
    """The part of SBD in a plan."""

    #: whether corosync has to stop on all nodes
    restarts_cluster: bool = False
    #: the positions of the blank disks, which get their header before anything stops
    blank_disks: list[int] = field(default_factory=list)
    #: path on the coordinator -> uuid, for the cluster's own disks that get new timeouts while sbd is stopped
    outdated_disks: dict[str, str] = field(default_factory=dict)
    #: before the cluster stops, and before it starts
    first_steps: list[Step] = field(default_factory=list)
    last_steps: list[Step] = field(default_factory=list)
    findings: list[Finding] = field(default_factory=list)


def plan_sbd(cluster: PacemakerCluster, coordinator: str) -> SbdPlan:
    """Return what the run does about SBD. Raises ValidationError if the hosts disagree."""
    raise_errors(_check_agreement(cluster, coordinator))
    raise_errors(_check_paths(cluster, coordinator))
    changes = {host: node.validation["sbd"] for host, node in cluster.nodes.items()}
    plan = SbdPlan()
    _plan_disks(cluster, coordinator, plan)
    plan.restarts_cluster = any(
        (change["reasons"] or plan.outdated_disks or plan.blank_disks) and _stays_up(cluster.nodes[host])
        for host, change in changes.items()
    )
    if plan.blank_disks:
        for node in cluster.nodes.values():
            paths = [node.validation["sbd"]["disks"][position]["path"] for position in plan.blank_disks]
            plan.first_steps.append(Step(Phase.CHECK_SBD_HEADERS, node.host, arguments=Names(names=paths)))
    if withdrawn := changes[coordinator]["withdrawn_ids"]:
        action = f"remove {', '.join(withdrawn)} from the CIB"
        reason = "no node may count as fenced by SBD while that changes"
        plan.first_steps.append(Step(Phase.WITHDRAW_SBD, coordinator, action, reason, arguments=Names(names=withdrawn)))
    for node in cluster.nodes.values():
        change = node.validation["sbd"]
        if change["files_differ"] or (change["reasons"] and _stays_up(node)):
            plan.last_steps.append(_plan_switch(node))
    if cluster.nodes[coordinator].state["running"]:
        plan.first_steps = [replace(step, is_final=True) for step in plan.first_steps]
        plan.last_steps = [replace(step, is_final=True) for step in plan.last_steps]
    plan.findings += _check_members(cluster, coordinator, plan)
    return plan


def _plan_switch(node: PacemakerNode) -> Step:
    """Return the step that switches SBD on or off on a node, or gives it new settings."""
    change = node.validation["sbd"]
    reason = shorten_reasons(change["reasons"]) or "its files differ"
    if node.config["sbd"]:
        return Step(Phase.SBD_ON, node.host, "set up sbd", reason, arguments=SbdOn(needs_backup=change["is_foreign"]))
    arguments = Names(names=change["removed_paths"])
    return Step(Phase.SBD_OFF, node.host, "disable sbd, and remove its settings", reason, arguments=arguments)


def _stays_up(node: PacemakerNode) -> bool:
    """Return whether corosync runs on a node, and does not stop there for another reason."""
    return bool(node.state["corosync"]["loaded"]) and node.config["change"]["action"] != "start"


def _check_agreement(cluster: PacemakerCluster, coordinator: str) -> Iterator[str]:
    descriptions = {}
    for host, node in cluster.nodes.items():
        sbd = node.config["sbd"]
        descriptions[host] = f"{len(sbd['devices'])} disks and {sbd['watchdog_timeout']} s" if sbd else "no SBD"
    for host, description in descriptions.items():
        if description != descriptions[coordinator]:
            yield (
                f"{host} has {description}, but {coordinator} has {descriptions[coordinator]}. All nodes need the same "
                "pacemaker_sbd_enabled, SBD_WATCHDOG_TIMEOUT and number of pacemaker_sbd_devices"
            )


def _check_paths(cluster: PacemakerCluster, coordinator: str) -> Iterator[str]:
    """The fence device of the role names the disks once, and any node may run it."""
    if all(
        device["name"] != DISK_DEVICE for device in cluster.nodes[coordinator].config["configuration"]["fence_devices"]
    ):
        return
    paths = {
        host: ", ".join(node.config["sbd"]["devices"]) for host, node in cluster.nodes.items() if node.config["sbd"]
    }
    for host, disks in paths.items():
        if disks != paths[coordinator]:
            yield (
                f"pacemaker_sbd_devices: {host} has {disks}, but {coordinator} has {paths[coordinator]}. The fence "
                "device needs the same paths on all nodes. Take those in /dev/disk/by-id"
            )


def _check_members(cluster: PacemakerCluster, coordinator: str, plan: SbdPlan) -> Iterator[Finding]:
    change = cluster.nodes[coordinator].validation["sbd"]
    # A stopped node that has the right files only starts.
    is_for_all = plan.blank_disks or plan.outdated_disks or (change["reasons"] and change["files_differ"])
    for host in cluster.members:
        if is_for_all and host not in cluster.nodes:
            text = f"{host} is absent, and would miss this change of SBD"
            yield gates.SBD_CHANGE_UNSAFE.refuse(
                "", text, "Bring it back first, or remove it from the group", subject=host
            )
    if change["withdrawn_ids"] and not cluster.nodes[coordinator].state["running"]:
        yield gates.SBD_CHANGE_UNSAFE.refuse(
            "",
            f"{', '.join(change['withdrawn_ids'])} must leave the CIB before SBD changes, but Pacemaker is stopped",
            "Start the cluster with the former variables first",
        )


def check_quorum_stays(
    change: ClusterChange, restarts: Mapping[str, list[str]], *, loses_quorum: bool
) -> list[Finding]:
    """Refuse a change that takes the quorum from running nodes for a moment. With the watchdog alone, they are reset.

    ``restarts``: host -> the services that restart in its turn. ``loses_quorum``: by a reload.
    """
    sbd = change.config["sbd"]
    if not sbd or sbd["devices"] or not change.config["sbd_state"]["is_running"]:
        return []
    findings = []
    if loses_quorum:
        text = "The running nodes would have no quorum until the new ones have joined, and SBD would reset them"
        findings.append(gates.SBD_CHANGE_UNSAFE.refuse("", text, "Add fewer nodes at a time"))
    node_ids = change.list_node_ids()
    for host, services in restarts.items():
        others = set(node_ids) - {change.cluster.nodes[host].config["change"]["node_id"]}
        if "corosync" in services and others and not change.has_quorum(change.keys, others):
            text = f"The other nodes have no quorum while {host} restarts, and SBD would reset them"
            findings.append(gates.SBD_CHANGE_UNSAFE.refuse("", text, "Add a vote or a disk first", subject=host))
    return findings


def refuse_stops_without_disks(cluster: PacemakerCluster, hosts: Collection[str]) -> list[Finding]:
    """Return a refusal for each of these hosts on which sbd depends on the Pacemaker that would stop."""
    remedy = "Bring the disks back first. If they are gone for good, choose a time at which a reset does no harm"
    return [
        gates.SBD_MAY_RESET.refuse(host, describe_reset_danger(state["sbd"]), remedy)
        for host, state in cluster.states.items()
        if host in hosts and needs_pacemaker(state["sbd"])
    ]


def _plan_disks(cluster: PacemakerCluster, coordinator: str, plan: SbdPlan) -> None:
    sbd = cluster.nodes[coordinator].config["sbd"]
    if sbd is None:
        return
    timeout = sbd["watchdog_timeout"]
    disks = {host: node.validation["sbd"]["disks"] for host, node in cluster.nodes.items()}
    values = cluster.nodes[coordinator].values
    names = {name.lower() for name in (node["name"] for node in (*values["nodes"], *values["known_nodes"]))}
    for position, views in enumerate(zip(*disks.values())):
        by_host = dict(zip(disks, views))
        disk = by_host[coordinator]
        findings = list(check_disk(by_host, names, timeout))
        plan.findings += findings
        if any(finding.refusal == "always" for finding in findings):
            continue
        if disk["header"] is None:
            plan.blank_disks.append(position)
            action = f"write SBD's header on {disk['path']}"
            arguments = Disks(disks={disk["path"]: ""})
            plan.first_steps.append(
                Step(Phase.NEW_SBD_HEADERS, coordinator, action, "the disk is blank", arguments=arguments)
            )
        elif not _has_timeouts(disk["header"], timeout):
            plan.outdated_disks[disk["path"]] = disk["header"]["uuid"]
            action = f"renew SBD's header on {disk['path']}"
            arguments = Disks(disks={disk["path"]: disk["header"]["uuid"]})
            plan.last_steps.append(
                Step(Phase.RENEW_SBD_HEADERS, coordinator, action, "its timeouts change", arguments=arguments)
            )


def _has_timeouts(header: Header, timeout: int) -> bool:
    return (header["watchdog_timeout"], header["message_timeout"]) == (timeout, compute_message_timeout(timeout))


def check_disk(views: Mapping[str, Disk], node_names: Collection[str], timeout: int) -> Iterator[Finding]:
    """Yield why a disk must not be used. ``views``: host -> what it sees. ``node_names`` are in lower case."""
    first_host, *_others = views
    first = views[first_host]
    header = first["header"]
    path = first["path"]
    places = ", ".join(f"{disk['path']} on {host}" for host, disk in views.items())
    slots = {name.lower() for name in header["nodes"]} if header else set()
    # A former member keeps its slot.
    is_ours = any(disk["is_configured"] for disk in views.values()) and not (slots and slots.isdisjoint(node_names))
    is_in_service = header is not None and is_ours and _has_timeouts(header, timeout)
    serials = {disk["serial"] for disk in views.values()}
    obstacles = {host: disk for host, disk in views.items() if disk["obstacle"] and not is_in_service}

    def refuse(text: str, remedy: str, gate: Gate = gates.SBD_DISK_UNUSABLE, host: str = "") -> Finding:
        return gate.refuse(host, f"pacemaker_sbd_devices: {text}", remedy, subject=path)

    if obstacles:
        for host, disk in obstacles.items():
            yield refuse(f"{disk['path']} {disk['obstacle']}", "Name a blank disk of at least 4 MiB", host=host)
    elif len({disk["header"]["uuid"] if disk["header"] else "" for disk in views.values()}) > 1:
        yield refuse(f"these are not the same disk: {places}", "Name the same disks in the same order")
    elif header is None:
        if len(views) > 1 and (len(serials) > 1 or "" in serials):
            create = f"sbd -d {path} -1 {timeout} -4 {compute_message_timeout(timeout)} create"
            remedy = f"Correct the paths. If you are sure, run '{create}' on {first_host}, and this again"
            yield refuse(f"no common serial number shows that these are the same disk: {places}", remedy)
    elif not is_ours and (others := sorted(slots.difference(node_names))):
        yield refuse(f"{path} is the SBD disk of another cluster, with {', '.join(others)}", "Name a blank disk")
    elif not is_ours and not _has_timeouts(header, timeout):
        timeouts = f"{header['watchdog_timeout']} s and {header['message_timeout']} s"
        remedy = f"Name a blank disk. Or set SBD_WATCHDOG_TIMEOUT: it is {timeout}, and a message takes twice as long"
        yield refuse(f"{path} has a header that the role did not write, with timeouts of {timeouts}", remedy)
    elif not is_ours and slots:
        text = f"a cluster with the same node names has used {path}, and may still do so"
        yield refuse(text, "Name a blank disk", gates.SBD_DISK_UNPROVEN)
    elif len(serials - {""}) > 1 and not all(disk["is_configured"] for disk in views.values()):
        text = f"these have the same header but different serial numbers, so one may be a copy: {places}"
        yield refuse(text, "Name a disk that all nodes share", gates.SBD_DISK_UNPROVEN)
