# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Answers questions about the states of all hosts."""

from __future__ import annotations

import ipaddress
from collections import Counter
from collections.abc import Mapping

from ....host.client import Endpoint
from ..types import State
from .catalina.types import Gap, InstanceState
from .catalina.war import to_context_path


def collect_instances(states: Mapping[str, State]) -> dict[str, InstanceState]:
    """Return the instances of all hosts by ``HOST/NAME``."""
    return {
        f"{host}/{name}": instance for host, state in states.items() for name, instance in state["instances"].items()
    }


def list_carried_pages(states: Mapping[str, State]) -> dict[str, bool]:
    """Return page -> whether all discovered balancers could carry its session through the Tomcats, which should."""
    paths = {
        f"{to_context_path(name)}/"
        for instance in collect_instances(states).values()
        for name in instance["applications"]
        if instance["replication"] and name not in instance["not_replicated"]
    }
    balancers = [state["balancer"] for state in states.values() if state["is_discovered"] and state["balancer"]]
    pages = [page for balancer in balancers for page in balancer["pages"] if page["session"]]
    pages = [page for page in pages if f"{page['path'].rpartition('/')[0]}/" in paths]
    return {page["path"]: page["replicated"] for page in sorted(pages, key=lambda page: not page["replicated"])}


def format_apache_id(host: str) -> str:
    """Return ``HOST:apache``, which names a host's Apache in the list of services that are down on purpose."""
    return f"{host}:apache"


def list_stopped_by_hand(states: Mapping[str, State]) -> list[str]:
    """Return the instances and the Apaches that an operator has stopped."""
    stopped = [name for name, instance in collect_instances(states).items() if instance["is_stopped_by_hand"]]
    balancers = {host: state["balancer"] for host, state in states.items() if state["balancer"]}
    return stopped + [format_apache_id(host) for host, balancer in balancers.items() if balancer["is_stopped_by_hand"]]


def list_saved_drains(states: Mapping[str, State]) -> list[str]:
    """Return the hosts that the verb has drained. What a host has saved of itself wins: others may have been down."""
    hosts = {host for state in states.values() for host in state["drained"]}
    return sorted(host for host in hosts if host not in states or host in states[host]["drained"])


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the Tomcat hosts that are drained by the verb, or by hand at all balancers."""
    balancers = [balancer for state in states.values() if (balancer := state["balancer"]) and balancer["running"]]
    inactive = [
        {name for name, switch in entry["switched"].items() if switch["activation"] != "active"} for entry in balancers
    ]
    routes = {host: {instance["route"] for instance in state["instances"].values()} for host, state in states.items()}
    return [
        host
        for host, state in states.items()
        if host in state["drained"] or (routes[host] and inactive and all(routes[host] <= names for names in inactive))
    ]


def advise_undrain(host: str) -> str:
    """Return the sentence with the command that ends a drain."""
    return f"To end that, run steadfast.ha.tomcat_undrain -e ha_node={host}"


def list_stale_instances(states: Mapping[str, State]) -> list[str]:
    """Return the instances that lack changes of sessions, because they were out of the cluster for a while.

    After writes on both sides of a cut, each lacks some. So these are the ones that most peers name.
    """
    counts = Counter(peer for state in states.values() for peer in state["returned_peers"])
    return sorted(peer for peer, count in counts.items() if count == max(counts.values()))


def list_peers_lacking_writes(states: Mapping[str, State], name: str) -> list[str]:
    """Return the running peers to which the instance ``name`` sent no session writes for a while."""
    host, _slash, own_name = name.rpartition("/")
    running = [peer for peer, instance in collect_instances(states).items() if instance["running"]]
    if host in states:
        return [peer for peer in running if peer in states[host]["dropped_peers"].get(own_name, ())]
    # A host that has left the inventory is not asked. After a cut, it has dropped those that have dropped it.
    return [peer for peer in running if name in states[peer.rpartition("/")[0]]["returned_peers"]]


def collect_message_formats(states: Mapping[str, State]) -> dict[str, str]:
    """Return how each running instance encrypts its messages, if it reports that."""
    memberships = {name: instance["membership"] for name, instance in collect_instances(states).items()}
    return {name: entry["message_format"] for name, entry in memberships.items() if entry and "message_format" in entry}


def list_new_message_formats(states: Mapping[str, State], installed: Mapping[str, str]) -> list[str]:
    """Return the instances that encrypt in another way after a restart, because their Tomcat was upgraded."""
    return [
        name for name, running in collect_message_formats(states).items() if installed.get(name, running) != running
    ]


def list_gaps(states: Mapping[str, State]) -> list[tuple[str, Gap]]:
    """Return the sessions without a whole copy, each with the instance that reports them."""
    reports = {name: instance["copies"] for name, instance in collect_instances(states).items()}
    return [(name, gap) for name, copies in reports.items() if copies for gap in copies["gaps"]]


def is_from_cut(states: Mapping[str, State], name: str, gap: Gap) -> bool:
    """Return whether the instance that reports a gap, or the peer that has the sessions, was out of the cluster."""
    returned = {peer for state in states.values() for peer in state["returned_peers"]}
    return gap["kind"] != "broken" and not returned.isdisjoint([name, gap["source"]])


def list_served(state: State) -> list[str]:
    """Return the addresses of a balancer. Another system moves the VIP among the balancers."""
    return [entry["address"] for entries in state["interfaces"].values() for entry in entries if state["balancer"]]


def list_vips(state: State) -> list[str]:
    """Return the IPv4 addresses that were added to an interface in the network of its first one."""
    vips = []
    for name, entries in state["interfaces"].items():
        addresses = [ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}") for entry in entries]
        ipv4 = [address for address in addresses if address.version == 4 and name != "lo"]
        vips += [str(address.ip) for address in ipv4[1:] if address.ip in ipv4[0].network]
    return vips


def list_client_ports(state: State) -> list[Endpoint]:
    """Return where a balancer waits for clients."""
    return state["balancer"]["endpoints"] if state["balancer"] else []
