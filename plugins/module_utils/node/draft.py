# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is wanted of each chore on a node, from its variables, the needs of its systems, and the other members."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable
from typing import Any

from ..common.cluster import Cluster, Told
from . import disks, hosts, members, networks, trust, updates
from .chore import recorded
from .managers import devices


def draft(cluster: Cluster, host: str) -> dict[str, dict[str, Any]]:
    """Return chore -> what is wanted of it. A chore that is off is left out. Raises Refused."""
    request, state = cluster.requests[host], cluster.states[host]
    names = {entry["name"]: entry["wwid"] for entry in request["shared_disks"]}
    found = {
        **_between_members(cluster, host),
        **_settings(request, state),
        "network": request["networks"]
        and {"manager": networks.manager_of(request["network_manager"], state), "networks": request["networks"]},
        "iscsi": request["sessions"] and {"sessions": request["sessions"], "initiator": request["iscsi_initiator"]},
        "disks": names and {"names": names, "is_multipath": request["manage_multipath"]},
        "packages": dict.fromkeys(request["packages"], True),
        "services": request["services"],
        "updates": request["stagger_updates"] and _updates(cluster, host),
    }
    return {chore: wanted for chore, wanted in found.items() if wanted}


def peers(cluster: Cluster, host: str) -> dict[str, Told]:
    """Return the requests of this host's members, its own included, as far as they are in this run."""
    return {name: cluster.requests[name] for name in cluster.requests[host]["members"] if name in cluster.requests}


def _ips(entries: Iterable[Told]) -> list[str]:
    return [address.partition("/")[0] for network in entries for address in network["addresses"]]


def _configured(request: Told) -> list[str]:
    return _ips(request["networks"]) + list(filter(None, [request["cluster_address"].partition("/")[0]]))


def _sources(request: Told, state: Told) -> list[str]:
    """The addresses of a node's packets: the same list before and after its network has changed."""
    ours = _configured(request)
    earlier = _ips(recorded(state, "network", "wanted").get("networks", ()))
    return list(dict.fromkeys([one for one in request["firewall_addresses"] if one not in ours + earlier] + ours))


def _between_members(cluster: Cluster, host: str) -> dict[str, Any]:
    request, known = cluster.requests[host], peers(cluster, host)
    sources = {name: _sources(one, cluster.states[name]) for name, one in known.items()}
    keys = [
        {
            "member": name,
            "names": [*hosts.names_of(one), *one["addresses"], *_configured(one)],
            "sources": sources[name],
            "key": cluster.states[name]["files"].get(members.KEY),
            "host_key": cluster.states[name]["files"].get(members.HOST_KEY),
        }
        for name, one in known.items()
        if one["manage_ssh_trust"]
    ]
    files, told = cluster.states[host]["files"], [one for one in keys if one["key"] and one["host_key"]]
    clusters = trust.clusters(recorded(cluster.states[host], "ssh", "wanted").get("clusters", {}), request)
    trusted = set(request["members"]).union(*clusters.values())
    # --limit hides members; it does not remove them
    trusted.update(trust.present(files.get(members.AUTHORIZED, "")) if request["is_limited"] else ())
    trusted -= {name for name, one in known.items() if not one["manage_ssh_trust"]}
    tool = {entry["path"]: entry["content"] for entry in request["files"]}
    return {
        "hostname": request["manage_hostname"] and {"name": request["name"]},
        "hosts": request["manage_hosts"] and {"rows": hosts.rows(files.get(members.HOSTS, ""), list(known.values()))},
        "ssh": request["manage_ssh_trust"]
        and {
            members.AUTHORIZED: trust.authorized_keys(files.get(members.AUTHORIZED, ""), told, trusted),
            members.KNOWN_HOSTS: trust.known_hosts(files.get(members.KNOWN_HOSTS, ""), told, trusted),
            "clusters": clusters,
            "without_key": [one["member"] for one in keys if not one["key"]],
        },
        "firewall": request["manage_firewall"]
        and {
            "files": tool,
            "openings": request["firewall_openings"],
            "sources": sources,
            "systems": request["systems"],
            # an opening of the inventory belongs to no system; qnetd has a play without one
            "owners": {one["name"]: request["systems"] or [one["name"]] for one in request["system_openings"]},
            "ignored": request["ignored_systems"],
        },
    }


def _settings(request: Told, state: Told) -> dict[str, Any]:
    """The needs of systems are on record, so that the play of one system does not undo those of another."""
    # the clock of a container is its host's
    useless = {"selinux": not state["has_selinux"], "time": state["is_container"]}
    needs = {}
    for system, some in sorted({**recorded(state, "needs", "wanted"), **request["needs"]}.items()):
        left = {chore: value for chore, value in some.items() if not useless.get(chore)}
        if left and system not in request["ignored_systems"]:
            needs[system] = left
    own = request["own"]
    every = [*needs.values(), own]
    found: dict[str, Any] = {"needs": needs}
    for chore in ("sysctl", "selinux") if state["has_selinux"] else ("sysctl",):
        found[chore] = {name: value for some in every for name, value in some.get(chore, {}).items()}
    if any("time" in some for some in every):
        found["time"] = {
            "is_chrony": "time" in own,
            "servers": request["time_servers"],
            "max_offset": request["time_max_offset"],
        }
    modules = [name for some in every for name in some.get("watchdog", ())]
    if modules and ("watchdog" in own or "watchdog" in state["record"] or not state["watchdog"]["has_device"]):
        found["watchdog"] = {"module": modules[-1]}
    return found


def _updates(cluster: Cluster, host: str) -> dict[str, Any]:
    request = cluster.requests[host]
    earlier = {name: recorded(cluster.states[name], "updates", "wanted") for name in peers(cluster, host)}
    present = {name: one["at"] for name, one in earlier.items() if one.get("from") == request["update_hour"]}
    return {
        "from": request["update_hour"],
        "at": updates.schedule(request["members"], request["update_hour"], present)[host],
    }


def reach(cluster: Cluster, host: str, coming: Iterable[Told]) -> list[str]:
    """Return the addresses that have to answer in new networks: the gateway, and the members that are to be there."""
    others = [one for name, one in peers(cluster, host).items() if name != host]
    theirs = {ip for one in others for ip in _configured(one)}
    found = set()
    for network in coming:
        subnets = [ipaddress.ip_interface(address).network for address in network["addresses"]]
        found |= {ip for ip in theirs if any(ipaddress.ip_address(ip) in subnet for subnet in subnets)}
        found |= {network["gateway"]} - {""}
    return sorted(found)


def contradictions(cluster: Cluster, host: str) -> list[str]:
    """Return what this host asks for that does not fit the other members."""
    request, state, found = cluster.requests[host], cluster.states[host], []
    mine = {entry["name"]: entry["wwid"] for entry in request["shared_disks"]}
    name = request["sessions"] and (request["iscsi_initiator"] or disks.initiator(state))
    for peer, other in peers(cluster, host).items():
        if peer <= host:
            continue
        for network in request["networks"]:
            both = sorted(set(_ips([network])) & set(_ips(other["networks"])))
            found += [f"node_cluster_address or node_networks: {peer} has {ip}, too. Set it per host" for ip in both]
        pair = [one["cluster_address"] for one in (request, other) if one["cluster_interfaces"]]
        if len({ipaddress.ip_interface(one).network for one in pair}) > 1:
            found.append(f"node_cluster_address: {pair[0]} and {pair[1]} of {peer} are not in one network")
        if name and other["sessions"] and name == (other["iscsi_initiator"] or disks.initiator(cluster.states[peer])):
            found.append(f"node_iscsi_initiator: {peer} has the name {name}, too. Set it per host")
        found += [
            f"node_shared_disks {entry['name']}: {peer} has another WWID for it"
            for entry in other["shared_disks"]
            if mine.get(entry["name"], entry["wwid"]) != entry["wwid"]
        ]
    return found + (_cluster_address(request, state) if request["cluster_address"] else [])


def _cluster_address(request: Told, state: Told) -> list[str]:
    address = request["cluster_address"]
    ours = devices([*request["networks"], *recorded(state, "network", "wanted").get("networks", ())])
    there = [one for name, link in state["links"].items() if name not in ours for one in link["addresses"]]
    if address in there or any(address in network["addresses"] for network in request["networks"]):
        return []
    return [f"node_cluster_address: no interface has {address}. Name the one that gets it in node_cluster_interfaces"]
