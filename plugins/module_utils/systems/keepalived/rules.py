# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the parsed keepalived.conf of all nodes. The nodes have parsed it, because they have the included files."""

from __future__ import annotations

import ipaddress
import itertools
from collections.abc import Iterator, Mapping, Sequence

from ...host.network import Interfaces
from ...pipeline.errors import group_by_message, suggest
from ...pipeline.types import Findings
from .changes import list_advert_differences, list_protocol_differences
from .routers import Router, get_location, list_vips
from .types import KeepalivedCluster, OtherRouter, State
from .weights import find_useless_checks

Routers = Mapping[str, Sequence[Router]]

NOT_A_FREE_ADDRESS = (
    "and keepalived did not put it there. If it is the node's own address, choose another one. If another program "
    "holds it, stop that first"
)


def check_configs(cluster: KeepalivedCluster) -> Findings:
    """Return what is wrong with the new files. Each error names host, file and line."""
    validations = cluster.validations
    warnings = list(dict.fromkeys(warning for params in cluster.params.values() for warning in params["warnings"]))
    unreadable = group_by_message({host: validation["unreadable"] for host, validation in validations.items()})
    if unreadable and not cluster.shared_params["allow_unsafe_change"]:
        advice = (
            "The role cannot check this file, so two nodes might take the same address. Correct the line, or set "
            "keepalived_allow_unsafe_change=true"
        )
        return Findings([*unreadable, advice], warnings)
    routers = {host: validation["routers"] for host, validation in validations.items()}
    errors = {
        host: [
            *validations[host]["file_errors"],
            *_check_interfaces(cluster, host),
            *_check_own_addresses(routers[host], cluster.states[host]),
            *_check_other_groups(routers[host], cluster.states[host], cluster.values[host]["other_routers"]),
        ]
        for host in routers
    }
    if unreadable:
        return Findings(group_by_message(errors), [*warnings, *(f"not checked: {entry}" for entry in unreadable)])
    priorities = _check_priorities(routers, cluster.states)
    interfaces = {host: state["interfaces"] for host, state in cluster.states.items()}
    disagreements = [*check_agreement(routers), *priorities.errors, *check_peers(routers, interfaces)]
    warnings += priorities.warnings
    if not cluster.shared_params["allow_unsafe_change"]:
        disagreements += _check_segments(routers, cluster.states)
    return Findings(group_by_message(errors) or disagreements, [*warnings, *_check_tracking(cluster, routers)])


def _check_tracking(cluster: KeepalivedCluster, routers: Routers) -> list[str]:
    """Return warnings for checks that cannot move an address, instances without a check, and direct routing."""
    warnings = {}
    for host, validation in cluster.validations.items():
        others = [router for other in routers if other != host for router in routers[other]]
        warnings[host] = list(find_useless_checks(validation["weighted_checks"], routers[host], others))
        warnings[host] += validation["unchecked_instances"] if others else []
        warnings[host] += validation["direct_routing"]
    return group_by_message(warnings)


def _index_routers(routers: Routers) -> dict[str, dict[str, Router]]:
    """Return the name of each instance -> host -> its block."""
    by_name: dict[str, dict[str, Router]] = {}
    for host, host_routers in routers.items():
        for router in host_routers:
            by_name.setdefault(router["name"], {})[host] = router
    return by_name


def check_agreement(routers: Routers) -> Iterator[str]:
    """Yield the differences because of which the nodes would not elect exactly one master for each instance."""
    for name, by_host in _index_routers(routers).items():
        (first_host, first), *_others = by_host.items()
        if missing := [host for host in routers if host not in by_host]:
            yield f"{first_host}: {get_location(first)}: {name} is missing on {', '.join(missing)}. All members need it"
        for host, router in by_host.items():
            for keyword in [*list_protocol_differences(first, router), *list_advert_differences(first, router)]:
                yield (
                    f"{host}: {get_location(router, keyword)}: {name} has another {keyword} than on {first_host}, so "
                    "both would become master. Make them equal"
                )
            if set(list_vips([router])) != set(list_vips([first])) and not list_advert_differences(first, router):
                yield (
                    f"{host}: {get_location(router, 'virtual_ipaddress_excluded')}: {name} has other excluded "
                    f"addresses than on {first_host}, so a failover would lose some. Make them equal"
                )


def _check_priorities(routers: Routers, states: Mapping[str, State]) -> Findings:
    """Return equal priorities. If the nodes run with them already, that is a warning: the higher address wins."""
    errors = list[str]()
    warnings = list[str]()
    for name, by_host in _index_routers(routers).items():
        for (host, router), (other_host, other) in itertools.combinations(by_host.items(), 2):
            if router["priority"] == other["priority"]:
                running = [states[node]["instances"].get(name) for node in (host, other_host)]
                is_in_use = all(instance and instance["priority"] == router["priority"] for instance in running)
                (warnings if is_in_use else errors).append(
                    f"{other_host}: {get_location(other, 'priority')}: {name} has the same priority "
                    f"{other['priority']} as on {host}. Give each node its own"
                )
    return Findings(errors, warnings)


def check_peers(routers: Routers, interfaces: Mapping[str, Interfaces]) -> Iterator[str]:
    """Yield the members that a node sends no adverts to."""
    for name, by_host in _index_routers(routers).items():
        for (host, router), (other_host, other) in itertools.permutations(by_host.items(), 2):
            local_addresses = [entry["address"] for entry in interfaces[other_host].get(other["interface"], [])]
            addresses = {other["unicast_src_ip"], *local_addresses} - set(list_vips([other]))
            if router["unicast_peers"] and addresses.isdisjoint(router["unicast_peers"]):
                yield (
                    f"{host}: {get_location(router, 'unicast_peer')}: unicast_peer of {name} has no address of "
                    f"{other_host}, so both would become master. Add it"
                )


def _check_segments(routers: Routers, states: Mapping[str, State]) -> Iterator[str]:
    """Yield errors for multicast instances whose interfaces have no IPv4 network in common.

    Such interfaces are probably on two segments, and multicast adverts stay on their segment.
    """

    def list_networks(host: str, router: Router) -> list[str]:
        entries = states[host]["interfaces"].get(router["interface"], [])
        local_addresses = [entry for entry in entries if entry["address"] not in states[host]["vips"]]
        return [
            f"{entry['address']}/{entry['prefix']}"
            for entry in local_addresses
            if "." in entry["address"] and entry["prefix"] < 32
        ]

    for first_host, host in itertools.combinations(routers, 2):
        for first, router in itertools.product(routers[first_host], routers[host]):
            pairs = list(itertools.product(list_networks(first_host, first), list_networks(host, router)))
            is_multicast = first["name"] == router["name"] and not router["unicast_peers"]
            if is_multicast and pairs and not any(is_same_segment(*pair) for pair in pairs):
                yield (
                    f"{host}: {get_location(router, 'interface')}: {router['interface']} has no network in common with "
                    f"{first['interface']} on {first_host}, so both would become master of {router['name']}. Correct "
                    "the interface. If both are on one segment, use unicast, or set keepalived_allow_unsafe_change=true"
                )


def _check_interfaces(cluster: KeepalivedCluster, host: str) -> Iterator[str]:
    validation = cluster.validations[host]
    interfaces = cluster.states[host]["interfaces"]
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


def _check_own_addresses(routers: Sequence[Router], state: State) -> Iterator[str]:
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


def _check_other_groups(routers: Sequence[Router], state: State, others: Sequence[OtherRouter]) -> Iterator[str]:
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
            yield (
                f"{get_location(router, 'virtual_router_id')}: {router['name']} and {other['name']} of "
                f"{other['host']}, which is in another group, have the same virtual_router_id "
                f"{other['virtual_router_id']} on one segment. Choose another one"
            )


def is_same_segment(first: str, second: str) -> bool:
    """Return whether two addresses with prefix lengths are in one network."""
    networks = [ipaddress.ip_network(text, strict=False) for text in (first, second)]
    if any(network.num_addresses == 1 or network.is_link_local for network in networks):
        return False
    return networks[0].version == networks[1].version and networks[0].overlaps(networks[1])
