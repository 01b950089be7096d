# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the rendered files against the nodes and the inventory. The rules judge the files themselves."""

from __future__ import annotations

import itertools
from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ....pipeline.errors import group_by_message, suggest
from ....pipeline.refusal import RefusalError, require_acceptance
from ..config.arp_check import list_arp_warnings
from ..config.routers import Router, get_location, is_same_segment, list_vips
from ..config.values import NOT_A_FREE_ADDRESS
from ..rules.instances import ROUTER_ID_SHARED
from ..rules.strict_mode import STRICT_MODE
from ..types import KeepalivedCluster, OtherRouter, State

NOT_UNDERSTOOD = Gate(
    "config-not-understood",
    "The role does not understand a line of keepalived.conf",
    "The file is not checked, so two nodes might take the same address",
    "new",
)


def check_configs(cluster: KeepalivedCluster) -> list[str]:
    """Return the warnings about the variables. Raises ValidationError; each error names host, file and line."""
    errors = {}
    findings: list[Finding] = []
    for host, node in cluster.nodes.items():
        state = node.state
        errors[host] = [*_check_interfaces(cluster, host), *_check_local_addresses(node.validation["routers"], state)]
        findings += _check_other_groups(host, node.validation["routers"], state, node.values["other_routers"])
    if findings or any(errors.values()):
        raise RefusalError(
            [*findings, *check_understood(cluster)], cluster.request.acceptance, group_by_message(errors)
        )
    require_acceptance(check_understood(cluster), cluster.request.acceptance)
    warnings = [warning for node in cluster.nodes.values() for warning in node.params["warnings"]]
    return list(dict.fromkeys([*warnings, *list_arp_warnings(cluster)]))


def check_understood(cluster: KeepalivedCluster) -> list[Finding]:
    """Return a finding for each part of the new files that the parser does not understand."""
    remedy = "The role cannot check this file, so two nodes might take the same address. Correct the line"
    return [
        NOT_UNDERSTOOD.refuse(host, entry, remedy)
        for host, node in cluster.nodes.items()
        for entry in node.validation["unreadable"]
    ]


def check_new_drops(cluster: KeepalivedCluster) -> list[Finding]:
    """Return a finding for each instance that has a service now, and would begin to drop the packets for it."""
    services = {
        offer["name"]: ", ".join(offer["listeners"])
        for state in cluster.states.values()
        for offer in state["offers"]
        if offer["listeners"] and not _drops_packets(state, offer["name"])
    }
    findings = [
        Finding(host, f"{name} would drop the packets for {services[name]}", subject=name, level="high")
        for host, node in cluster.nodes.items()
        for name in (router["name"] for router in node.validation["routers"] if router["drops_packets"])
        if name in services and not _drops_packets(node.state, name)
    ]
    return [STRICT_MODE.complete(finding) for finding in findings]


def _drops_packets(state: State, name: str) -> bool:
    """Ask the daemon's own settings, because a run does not read ``drop_rules``."""
    return name in state["instances"] and state["instances"][name]["drops_packets"]


def _check_interfaces(cluster: KeepalivedCluster, host: str) -> Iterator[str]:
    node = cluster.nodes[host]
    validation = node.validation
    interfaces = node.state["interfaces"]
    if validation["has_dynamic_interfaces"] or "network" in cluster.pending_prerequisites:
        return
    local_addresses = [entry["address"] for entries in interfaces.values() for entry in entries]
    for router in validation["routers"]:
        if router["interface"] not in ("", *interfaces):
            yield (
                f"{get_location(router, 'interface')}: there is no interface {suggest(router['interface'], interfaces)}"
            )
        if router["unicast_src_ip"] not in ("", *local_addresses):
            yield (
                f"{get_location(router, 'unicast_src_ip')}: {router['unicast_src_ip']} is not an address of this "
                "node, so its adverts would not arrive. Correct it, or keepalived_addresses"
            )


def _check_local_addresses(routers: Sequence[Router], state: State) -> Iterator[str]:
    """Yield errors for VIPs that the node has already. A backup would remove them, and might become unreachable."""
    local_addresses = {
        entry["address"]: interface for interface, entries in state["interfaces"].items() for entry in entries
    }
    for router in routers:
        for address in list_vips([router]):
            if address in local_addresses and address not in state["vips"]:
                yield (
                    f"{get_location(router, 'virtual_ipaddress')}: {address} is on {local_addresses[address]} already, "
                    + NOT_A_FREE_ADDRESS
                )


def _check_other_groups(
    host: str, routers: Sequence[Router], state: State, others: Sequence[OtherRouter]
) -> Iterator[Finding]:
    for router, other in itertools.product(routers, others):
        if router["virtual_router_id"] != other["virtual_router_id"] or router["family"] not in other["families"]:
            continue
        local_addresses = [
            f"{entry['address']}/{entry['prefix']}" for entry in state["interfaces"].get(router["interface"], [])
        ]
        if any(
            is_same_segment(*pair)
            for pair in itertools.product([*local_addresses, *router["addresses"]], other["networks"])
        ):
            text = (
                f"{router['name']} and {other['name']} of {other['host']}, which is in another group, have the same "
                f"virtual_router_id {other['virtual_router_id']} on one segment"
            )
            location = get_location(router, "virtual_router_id")
            yield ROUTER_ID_SHARED.complete(Finding(host, text, location, router["name"], refusal="always"))
