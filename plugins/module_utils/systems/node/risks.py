# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for faults that would hit several members at once. Each gives a warning in the plan."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from ...pipeline.exposure import QNETD
from ...pipeline.types import Findings
from .member_ports import judge_exposure
from .prerequisites.openings import resolve_openings
from .probes import is_named
from .types import NodeCluster


def _check_machines(cluster: NodeCluster) -> Iterator[str]:
    hosts_by_machine: dict[str, list[str]] = {}
    for host, state in cluster.states.items():
        hosts_by_machine.setdefault(state["machine_id"], []).append(host)
    for machine, hosts in hosts_by_machine.items():
        if machine and len(hosts) > 1:
            yield f"{', '.join(hosts)} are on one physical machine, so they fail together. Move them apart"


def _check_updates(cluster: NodeCluster) -> Iterator[str]:
    hosts = [
        host
        for host, state in cluster.states.items()
        if state["has_automatic_updates"] and not cluster.params[host]["stagger_updates"]
    ]
    if len(hosts) > 1:
        yield (
            f"{', '.join(hosts)} install updates automatically, and may restart their services in the same hour. "
            "Set node_stagger_updates to true"
        )


def _check_client_sources(cluster: NodeCluster) -> Iterator[str]:
    hosts_by_system: dict[str, list[str]] = {}
    for host in cluster.members:
        params = cluster.params[host]
        firewall = cluster.states[host]["host_firewall"]
        if firewall["name"] and not all(is_named(port, firewall) for port in params["client_ports"]):
            for system in params["systems_without_clients"]:
                hosts_by_system.setdefault(system, []).append(host)
    for system, hosts in hosts_by_system.items():
        yield f"the firewall of {', '.join(hosts)} lets no client in. Name their networks in {system}_client_sources"


def _check_qnetd(cluster: NodeCluster) -> Iterator[str]:
    """The host of qnetd has no other plan that could say this."""
    for host, config in cluster.configs.items():
        declared = [opening for opening in cluster.params[host]["system_openings"] if opening["name"] == "qnetd"]
        resolved = resolve_openings([{**opening, "from": []} for opening in declared], {})
        for port in (f"tcp/{port}" for opening in resolved for port in opening["ports"]):
            verdict = judge_exposure(QNETD.expose(port, ["*"])[0], cluster.states[host], config)
            if verdict != "closed":
                yield f"{host}: {QNETD.format_warning([port], verdict)}"


RULES: dict[str, Callable[[NodeCluster], Iterator[str]]] = {
    "one-machine": _check_machines,
    "simultaneous-updates": _check_updates,
    "no-client-sources": _check_client_sources,
}


def check_risks(cluster: NodeCluster) -> Findings:
    """Return a warning for each rule that does not hold."""
    warnings = [f"{text} (rule {name})" for name, check in RULES.items() for text in check(cluster)]
    return Findings(warnings=[*warnings, *_check_qnetd(cluster)])
