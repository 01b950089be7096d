# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step verify: the health rules of keepalived. The plan prints what they find; verify and drills fail on it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from ...host.listeners import Offer, is_listening_at
from ...pipeline import vips
from ...pipeline.clients import list_web_sockets
from ...pipeline.manual_stops import check_manual_stops
from ...pipeline.types import Health
from ...pipeline.vip_verbs import describe_drained
from .header import OWN_TEMPLATE
from .node_health import is_blocked_by_arp_check
from .types import Params, State


def check_health(states: Mapping[str, State]) -> Health:
    """Return the health of a settled group: each instance has one master, which answers at its addresses."""
    health = _check_nodes({node: state for node, state in states.items() if not state["manual_stop"]})
    return health.add(check_manual_stops(states))


def _check_nodes(states: Mapping[str, State]) -> Health:
    problems = [f"{node}: {problem}" for node, state in states.items() for problem in state["problems"]]
    problems += [f"{node}: keepalived.conf was changed by hand" for node, state in states.items() if state["is_edited"]]
    problems += [
        f"{node} hears no adverts, and waits because another machine answers for the VIP. Check that keepalived works "
        "on the master, and that firewalls let VRRP through (IP protocol 112)"
        for node, state in states.items()
        if is_blocked_by_arp_check(state)
    ]
    running = {node: state for node, state in states.items() if state["running"]}
    names = sorted({name for state in running.values() for name in state["instances"]})
    for name in names:
        problems += _check_instance(name, running)
    problems += [problem for node in running for problem in check_standby(node, running)]
    nodes_by_hash: dict[str, list[str]] = {}
    for node, state in running.items():
        if state["shared_hash"] != OWN_TEMPLATE:
            nodes_by_hash.setdefault(state["shared_hash"], []).append(node)
    if len(nodes_by_hash) > 1:
        problems.append("the configurations differ: " + "; ".join(", ".join(nodes) for nodes in nodes_by_hash.values()))
    warnings = [f"{node}: not checked: {entry}" for node, state in states.items() for entry in state["not_checked"]]
    if len(running) > 1 and set(nodes_by_hash) == {""}:
        warnings.append(
            "not checked: this role did not write keepalived.conf, so the files were not compared. Of the running "
            "instances, router id, addresses, version and advert interval were compared. steadfast.ha.checkup "
            "examines the files"
        )
    if running and not names:
        message = (
            "not checked: keepalived runs no VRRP instance, and virtual servers are not examined. If that is "
            "intended, set ha_client_ports to []"
        )
        return Health(problems, "keepalived runs, but no node holds an address.", [*warnings, message], [message])
    held = {node: [_describe_instance(state, name) for name in state["held_here"]] for node, state in states.items()}
    drained = list_drained(states)
    warnings += [describe_drained("keepalived", node) for node in drained]
    warnings += vips.list_missing_standbys(held, drained)
    warnings += [
        f"{node}: keepalived does not start at boot. Set keepalived_enabled to true, or start it after each boot"
        for node, state in running.items()
        if not state["is_enabled"]
    ]
    warnings += [f"{node}: {warning}" for node, state in running.items() for warning in state["start_warnings"]]
    return Health(problems, vips.describe_holders(held, drained), warnings)


def list_missing(params: Params, state: State) -> list[str]:
    """Return the declared VIPs that a running node does not have in its configuration."""
    running = [address for instance in state["instances"].values() for address in instance["addresses"]]
    return vips.list_missing_vips(params["vips"], [*running, *state["vips"]])


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the nodes that have the maintenance file."""
    return [node for node, state in states.items() if state["is_in_maintenance"]]


def list_ready_nodes(states: Mapping[str, State]) -> list[str]:
    """Return the nodes that would serve if they got the addresses."""
    return [
        node
        for node, state in states.items()
        if state["running"]
        and not (
            state["is_in_maintenance"]
            or state["problems"]
            or is_blocked_by_arp_check(state)
            or any(check_standby(node, states))
        )
    ]


def check_standby(node: str, states: Mapping[str, State]) -> Iterator[str]:
    """Yield the services that listen at all addresses on the master, and only at other ones than the VIP here.

    A master that listens only at the VIP is not compared: some programs bind an address when it appears.
    """
    held = {offer["name"]: offer for state in states.values() for offer in state["offers"]}
    if not states[node]["is_in_maintenance"]:
        for offer in states[node]["standby_offers"]:
            yield from _check_web_ports(node, offer, held[offer["name"]]) if offer["name"] in held else ()
            for service, sockets in offer["listeners"].items():
                at_master = held[offer["name"]]["listeners"].get(service, []) if offer["name"] in held else []
                missing = [
                    address
                    for address in offer["addresses"]
                    if any(is_listening_at(entry, address) and entry["address"] != address for entry in at_master)
                    and not any(is_listening_at(entry, address) for entry in sockets)
                ]
                if missing:
                    yield (
                        f"{node} could not serve {offer['name']}: {service} does not listen at {', '.join(missing)} "
                        "there. Let it listen on all addresses, as on the master"
                    )


def _check_web_ports(node: str, offer: Offer, at_master: Offer) -> Iterator[str]:
    """Yield the web ports that the master has open at the VIP, and this standby only at other addresses.

    This covers scripts that do not name their service. A stopped web server is fine: it may start with the VIP.
    """
    ports = {entry["port"] for entry in list_web_sockets(at_master)}
    sockets = [*offer["other_listeners"], *(entry for entries in offer["listeners"].values() for entry in entries)]
    if ports.isdisjoint(entry["port"] for entry in sockets):
        for port in sorted(ports.intersection(offer["ports_elsewhere"])):
            yield (
                f"{node} could not serve {offer['name']}: port {port} is not open at its addresses there. "
                "Let the web server listen on all addresses, as on the master"
            )


def list_served(state: State) -> list[str]:
    """Return the addresses that this node is master of."""
    return [address for name in state["held_here"] for address in state["instances"][name]["addresses"]]


def _describe_instance(state: State, name: str) -> str:
    addresses = state["instances"][name]["addresses"]
    return f"{name} ({', '.join(addresses)})" if addresses else name


def _check_instance(name: str, states: Mapping[str, State]) -> list[str]:
    """Return the problems of one VRRP instance: settings that differ between nodes, or not exactly one master."""
    instances = {node: state["instances"][name] for node, state in states.items() if name in state["instances"]}
    problems = [f"{node} does not run the instance {name}" for node in states if node not in instances]
    settings: dict[str, set[float]] = {
        "virtual router ids": {instance["virtual_router_id"] for instance in instances.values()},
        "VRRP versions": {instance["version"] for instance in instances.values()},
        # In version 3 a backup learns the interval from the adverts (RFC 5798, 6.4.2).
        "advert intervals": {entry["advert_interval"] for entry in instances.values() if entry["version"] == 2},
    }
    problems += [f"{name} has different {what} on the nodes" for what, values in settings.items() if len(values) > 1]
    if len({frozenset(instance["addresses"]) for instance in instances.values()}) > 1:
        problems.append(f"{name} has different addresses on the nodes")
    masters = [node for node, instance in instances.items() if instance["state"] == "master"]
    if not masters:
        return [*problems, f"{name} has 0 masters"]
    if len(masters) > 1:
        advice = "Check the cables, and that firewalls let VRRP through (IP protocol 112)"
        return [*problems, f"{name} has {len(masters)} masters: {', '.join(masters)}. {advice}"]
    master = masters[0]
    macs = states[masters[0]]["macs"]
    return problems + [
        f"{node} finds {address} of {name} at {mac}, which is not {master}'s"
        for node, state in states.items()
        for address in instances[master]["addresses"]
        if node != master and macs and (mac := state["neighbours"].get(address)) and mac not in macs
    ]
