# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reports the state of a cluster as plain data, and tests a write on every master."""

from __future__ import annotations

import secrets
from collections.abc import Collection, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding
from ....host.client import Endpoint, check_ports
from ..config.desired import DesiredTopology
from ..config.facts import ClusterReport, NodeReport
from ..config.slots import SLOTS, compute_slot
from ..rules import checks
from ..rules.merge import build_topology
from ..rules.model import Topology, TopologyMember, View
from .discovery import read_views
from .keys import connect
from .resp import CommandError, Credentials, Unreachable

TEST_KEY_SECONDS = 60


def build_report(
    desired: DesiredTopology, credentials: Credentials, *, check_majority: bool = True
) -> tuple[ClusterReport, Topology]:
    """Read the cluster, and compare it with the desired topology.

    Without ``check_majority``, a machine with the majority of masters is only a warning. During a rolling restart, that
    comes and goes.
    """
    views = read_views(desired.instances, credentials, deep=True)
    topology = build_topology(views)
    findings = checks.list_findings(desired, topology, views)
    return describe_cluster(desired, views, topology, findings, check_majority=check_majority), topology


def list_findings_of_reachable(desired: DesiredTopology, views: Sequence[View]) -> list[Finding]:
    """Return the faults that remain if the instances that do not answer count as down. Pure."""
    changed = [
        replace(view, instance=replace(view.instance, is_down=True)) if view.error and view.instance else view
        for view in views
    ]
    desired = replace(desired, instances=tuple(view.instance for view in changed if view.instance))
    return checks.list_findings(desired, build_topology(changed), changed)


def describe_cluster(
    desired: DesiredTopology,
    views: Sequence[View],
    topology: Topology,
    findings: Sequence[Finding],
    *,
    check_majority: bool,
) -> ClusterReport:
    """Return the report of a cluster from the replies of its instances. Pure."""
    states = {view.cluster.get("cluster_state") for view in views if not view.error}
    nodes = _report_nodes(topology, views)
    report = ClusterReport(
        created=bool(topology.list_serving_masters()),
        state="ok" if states == {"ok"} else "fail",
        slots_covered=SLOTS - len(topology.find_uncovered_slots()),
        problems=checks.describe(findings),
        warnings=checks.find_warnings(desired, topology),
        majority_machine=checks.find_majority_machine(desired, topology),
        masters_by_machine=topology.count_masters_by_machine(),
        shards=checks.list_shards(topology),
        restart_order=checks.order_restarts(topology),
        nodes=nodes,
        reachable_count=sum(node["reachable"] for node in nodes.values()),
    )
    if majority := checks.describe_majority(desired, topology):
        messages = report["problems"] if check_majority else report["warnings"]
        messages.insert(0, f"{majority}. {checks.RUN_SPREAD}")
    return report


def shorten_report(report: ClusterReport) -> ClusterReport:
    """Return a report whose size does not grow with the cluster: it lists only the instances that do not answer."""
    nodes = {name: node for name, node in report["nodes"].items() if not node["reachable"]}
    return {**report, "nodes": nodes, "shards": [], "restart_order": [], "masters_by_machine": {}}


def find_key_in_slots(slots: Collection[int], prefix: str) -> str:
    """Return a key that belongs to one of the slots. Raises ValueError if there are no slots."""
    for number in range(100 * SLOTS if slots else 0):
        key = f"{prefix}:{number}"
        if compute_slot(key) in slots:
            return key
    raise ValueError(f"cannot test a write: found no key name that hashes to one of the master's {len(slots)} slots")


def check_bus_ports(topology: Topology) -> list[Finding]:
    """Connect to the bus of each running member. A firewall can keep old connections alive, and refuse new ones."""
    members = topology.list_running()
    endpoints = [
        Endpoint(address=member.view.myself.host or member.address.rpartition(":")[0].strip("[]"), port=member.bus_port)
        for member in members
    ]
    return [
        Finding(
            "",
            f"no new connection reaches {member.name} on port {member.bus_port}, the cluster bus ({error}). So a "
            "member that restarts cannot join again",
            subject=member.name,
            rule="bus-unreachable",
            remedy=f"Check the firewall of {member.machine}",
        )
        for member, error in zip(members, check_ports(endpoints))
        if error
    ]


def check_writes(topology: Topology, credentials: Credentials) -> list[Finding]:
    """Write, read and delete a key on every running master, at the address that clients get. Return what failed."""
    errors = {}
    for master in topology.list_serving_masters():
        # Both are reported with their cause.
        if not master.is_alive or master.view.cluster.get("cluster_state") != "ok":
            continue
        # Clients are sent to the address that a master announces.
        myself = master.view.myself
        address = myself.address if myself.host and myself.port else master.address
        key = find_key_in_slots(
            master.slots - topology.open_slots or master.slots, f"steadfast:verify:{secrets.token_hex(4)}"
        )
        value = secrets.token_hex(8)
        try:
            with connect(address, credentials) as client:
                client.call("SET", key, value, "EX", TEST_KEY_SECONDS)
                answer = client.call("GET", key)
                client.call("DEL", key)
            if answer != value:
                errors[master.name] = f"{master.name} does not return what was written to it"
        except Unreachable as error:
            errors[master.name] = f"clients cannot reach {master.name} at the address that it announces: {error}"
        except CommandError as error:
            errors[master.name] = f"{master.name} does not take a write: {str(error).rstrip('.')}"
    return [Finding("", text, subject=name, rule="write-fails") for name, text in errors.items()]


def _report_nodes(topology: Topology, views: Sequence[View]) -> dict[str, NodeReport]:
    nodes = {member.name: _report_member(topology, member) for member in topology.members.values()}
    for view in views:
        if view.error and view.instance and view.name not in nodes:
            instance = view.instance
            nodes[view.name] = NodeReport(
                host=instance.host, port=instance.port, machine=instance.machine, reachable=False
            )
    return nodes


def _report_member(topology: Topology, member: TopologyMember) -> NodeReport:
    info = member.view.info
    master = topology.members.get(member.master)
    host, _colon, port = member.address.rpartition(":")
    failed_flags = ["fail"] if member.is_failed else []
    return NodeReport(
        host=host,
        port=int(port),
        machine=member.machine,
        reachable=member.is_alive,
        id=member.id,
        role="replica" if member.master else "master",
        master=master.name if master else "",
        slots=len(member.slots),
        link=("up" if member.link_up else "down") if member.master else "",
        lag_bytes=max(0, master.offset - member.offset) if master and member.link_up else 0,
        flags=sorted(member.view.myself.flags - {"myself"}) if member.is_alive else failed_flags,
        software=info.get("server_name", "redis") if member.is_alive else "",
        version=info.get("valkey_version") or info.get("redis_version", ""),
        used_memory=int(info.get("used_memory", 0)),
        maxmemory=int(info.get("maxmemory", 0)),
    )
