# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that would hit several members at once. The role node also runs without a system, so it names them too."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ..catalogue.exposure import QNETD
from ..catalogue.finding import Finding
from ..catalogue.rules import machines, other_owners
from ..catalogue.rules.exposures import build_rules, judge_port
from .gates import NO_CLIENT_SOURCES
from .member_ports import judge_exposure
from .prerequisites.openings import resolve_openings
from .probes import is_named
from .types import NodeCluster


def find_risks(cluster: NodeCluster) -> list[Finding]:
    """Return findings that a plan only warns of."""
    # The rules of a system name the faults that its members share.
    groups = {
        frozenset(cluster.nodes[host].params["members"])
        for host in cluster.members
        if not cluster.nodes[host].params["clusters"]
    }
    largest = sorted(sorted(group) for group in groups if not any(group < other for other in groups))
    shared = [finding for members in largest for finding in _check_members(cluster, members)]
    return [*shared, *_check_client_sources(cluster), *_check_qnetd(cluster), *_check_hosts_file(cluster)]


def _check_members(cluster: NodeCluster, members: list[str]) -> list[Finding]:
    states = {host: state for host, state in cluster.states.items() if host in members}
    physical_ids = {host: state["machine_id"] for host, state in states.items()}
    update_times = {
        host: "the default"
        for host, state in states.items()
        if state["has_automatic_updates"] and not cluster.nodes[host].params["stagger_updates"]
    }
    return [
        *map(machines.ONE_MACHINE.complete, machines.find_shared_machines(physical_ids)),
        *map(machines.SIMULTANEOUS_UPDATES.complete, machines.find_equal_update_times(update_times)),
    ]


def _check_hosts_file(cluster: NodeCluster) -> Iterator[Finding]:
    """Once the block is written, the rules of a system name this."""
    for host, node in cluster.rendered.items():
        if not node.state["is_hosts_file_rewritten"]:
            continue
        rows = node.values["wanted"].get("hosts", {}).get("rows")
        if rows and ("hosts" in node.config["changes"] or not node.params["clusters"]):
            names = sorted({row.split()[1] for row in rows})
            yield other_owners.HOSTS_FILE_REWRITTEN.complete(other_owners.describe_lost_names(host, names))


def _check_client_sources(cluster: NodeCluster) -> Iterator[Finding]:
    for host in cluster.members:
        params = cluster.nodes[host].params
        firewall = cluster.nodes[host].state["host_firewall"]
        if firewall["name"] and not all(is_named(port, firewall) for port in params["client_ports"]):
            for system in params["systems_without_clients"]:
                remedy = f"Name their networks in {system}_client_sources"
                yield NO_CLIENT_SOURCES.refuse(host, "the firewall lets no client in", remedy, subject=system)


def _check_qnetd(cluster: NodeCluster) -> Iterator[Finding]:
    """The host of qnetd has no other plan that could say this. This role does not start qnetd, so it only warns."""
    [rule] = build_rules([QNETD])
    for host, node in cluster.rendered.items():
        declared = [opening for opening in node.params["system_openings"] if opening["name"] == "qnetd"]
        resolved = resolve_openings([{**opening, "from": []} for opening in declared], {})
        for port in [f"tcp/{number}" for opening in resolved for number in opening["ports"]]:
            verdict = judge_exposure(QNETD.expose(port, ["*"])[0], node.state, node.config)
            for outcome in judge_port(host, port, verdict):
                finding = outcome if isinstance(outcome, Finding) else Finding(host, outcome.reason, level="medium")
                yield rule.complete(replace(finding, refusal="never"))
