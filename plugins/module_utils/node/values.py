# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step values: what is wanted of each prerequisite, from the variables, the needs of the systems and the members."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable

from ..catalogue.finding import Finding
from ..catalogue.peers import is_loopback
from ..pipeline.errors import ValidationError, group_by_message, raise_errors
from . import layout, member_ports, probes
from .blocks import split_block
from .change import get_recorded
from .outgoing import check_outgoing
from .prerequisites import disks, hosts, members, networks, trust, updates
from .prerequisites.managers import list_devices
from .scope import CHORES, SETTINGS, does_chores
from .state_types import FirewallWanted, Needs, Network, Probe
from .types import NodeCluster, Params, SshWanted, State, UpdatesWanted, Values, Wanted


def compute_values(cluster: NodeCluster) -> dict[str, Values]:
    """Return the values of the hosts in this play. Raises ValidationError.

    ``cluster.params`` also has members from earlier plays, and may lack members that --limit has left out.
    """
    values: dict[str, Values] = {}
    errors: dict[str, list[str]] = {}
    for host in cluster.members:
        peers = _get_members(cluster, host)
        scope = cluster.nodes[host].params["scope"]
        errors[host] = _check_members_agree(cluster, host) if does_chores(scope) else []
        try:
            wanted = _compute_settings(cluster, host)
            if does_chores(scope):
                wanted.update(_compute_chores(cluster, host))
            host_probes, blocked = _list_probes(cluster, host)
        except ValidationError as error:
            errors[host] += error.messages
            continue
        recorded_disks = [get_recorded(cluster.nodes[peer].state).get("disks", {}).get("names", {}) for peer in peers]
        values[host] = {
            "wanted": wanted,
            "kept": [
                *(name for name in (*CHORES, *SETTINGS) if name not in scope),
                *_list_kept(cluster.nodes[host].params, cluster.nodes[host].state),
            ],
            "peer_addresses": [
                ip for peer, params in peers.items() if peer != host for ip in _list_declared_addresses(params)
            ],
            "own_disks": [wwid for names in recorded_disks for wwid in names.values()],
            "probes": host_probes,
            "findings": [finding.to_data() for finding in blocked],
        }
    raise_errors(group_by_message(errors))
    return values


def _compute_settings(cluster: NodeCluster, host: str) -> Wanted:
    node = cluster.nodes[host]
    params = node.params
    state = node.state
    wanted = _merge_needs(params, state) if "needs" in params["scope"] else {}
    if "hosts" in params["scope"] and (
        params["manage_hosts"] or (params["manage_hosts"] is None and _needs_hosts_file(cluster, host))
    ):
        if not params["addresses"]:
            raise ValidationError(f"node_addresses: no address is known for {params['name']}. Set it for this host")
        peers = list(_get_members(cluster, host).values())
        wanted["hosts"] = {"rows": hosts.build_rows(state["files"].get(layout.HOSTS, ""), peers)}
    if "firewall" in params["scope"]:
        closed = member_ports.choose_closed(cluster, host)
        if closed or members.is_firewall_opened(params, state) or member_ports.keeps_closed_ports(params, state):
            wanted["firewall"] = _compute_firewall(cluster, host, closed)
    return wanted


def _compute_chores(cluster: NodeCluster, host: str) -> Wanted:
    node = cluster.nodes[host]
    params = node.params
    wanted: Wanted = {}
    if params["networks"]:
        manager = networks.choose_manager(params["network_manager"], node.state)
        wanted["network"] = {"manager": manager, "networks": params["networks"]}
    if params["manage_hostname"]:
        wanted["hostname"] = {"name": params["name"]}
    if params["manage_ssh_trust"]:
        wanted["ssh"] = _compute_ssh_trust(cluster, host)
    if params["sessions"]:
        wanted["iscsi"] = {"sessions": params["sessions"], "initiator": params["iscsi_initiator"]}
    if params["shared_disks"]:
        names = {disk["name"]: disk["wwid"] for disk in params["shared_disks"]}
        wanted["disks"] = {"names": names, "is_multipath": params["manage_multipath"]}
    if params["packages"]:
        wanted["packages"] = dict.fromkeys(params["packages"], True)
    if params["services"]:
        wanted["services"] = params["services"]
    if params["stagger_updates"]:
        wanted["updates"] = _compute_updates(cluster, host)
    return wanted


def _needs_hosts_file(cluster: NodeCluster, host: str) -> bool:
    """Return whether a host has our block, or needs a name that the block would correct. An alias is a request."""
    node = cluster.nodes[host]
    params = node.params
    state = node.state
    if "hosts" in state["record"] or split_block(state["files"].get(layout.HOSTS, ""))[1]:
        return True
    resolved = state.get("resolved_names", {})
    if params["addresses"] and any(resolved.get(name) == [] for name in hosts.list_names(params)):
        return True
    peers = _get_members(cluster, host)
    if any(peer["aliases"] for peer in peers.values()):
        return True
    needed = {name for peer in peers.values() for name in peer["needed_names"]}
    for member, peer in peers.items():
        local = {*cluster.nodes[member].state.get("local_addresses", ()), *_list_sources(cluster, member)}
        for name in needed.intersection(hosts.list_names(peer), resolved) - {"localhost"}:
            if local.isdisjoint(resolved[name]) or any(map(is_loopback, resolved[name])):
                return True
    return False


def _list_kept(params: Params, state: State) -> list[str]:
    """Adopt turns the hosts file and the firewall off for its own cluster. Another one on the host may need them."""
    others = set(members.list_running_systems(state)) - set(params["systems"])
    if not params["systems"] or not others:
        return []
    present = members.read_openings(state).get("openings", ())
    owners = {system for opening in present for system in opening.get("systems", ())}
    is_of_others = owners & others and owners.isdisjoint(params["systems"])
    return ["hosts", "firewall"] if is_of_others and params["manage_firewall"] is False else ["hosts"]


def _get_members(cluster: NodeCluster, host: str) -> dict[str, Params]:
    """Return the params of this host's members, its own included, as far as they are in this run."""
    return {name: cluster.nodes[name].params for name in cluster.nodes[host].params["members"] if name in cluster.nodes}


def _list_ips(entries: Iterable[Network]) -> list[str]:
    return [address.partition("/")[0] for network in entries for address in network["addresses"]]


def _list_declared_addresses(params: Params) -> list[str]:
    """Return the addresses that the variables of a host declare."""
    cluster_address = params["cluster_address"].partition("/")[0]
    return _list_ips(params["networks"]) + ([cluster_address] if cluster_address else [])


def _list_addresses(cluster: NodeCluster, host: str, more: Iterable[str] = ()) -> list[str]:
    """Return the addresses of a node. The list is the same before and after a network change."""
    node = cluster.nodes[host]
    declared = _list_declared_addresses(node.params)
    earlier = _list_ips(get_recorded(node.state).get("network", {}).get("networks", []))
    candidates = [*node.params["firewall_addresses"], *more]
    return list(dict.fromkeys([address for address in candidates if address not in declared + earlier] + declared))


def _list_sources(cluster: NodeCluster, host: str) -> list[str]:
    """Return the addresses that the packets of a node and of its systems come from."""
    node = cluster.nodes[host]
    params = node.params
    needs = {**get_recorded(node.state).get("needs", {}), **params["needs"]}
    systems = sorted(set(needs).difference(params["ignored_systems"]))
    return _list_addresses(cluster, host, [ip for system in systems for ip in needs[system].get("addresses", ())])


def _list_related(cluster: NodeCluster, host: str) -> list[str]:
    """Return the hosts of the play that are members for this one, or for which it is one."""
    own_members = cluster.nodes[host].params["members"]
    return [name for name in cluster.members if name in own_members or host in cluster.nodes[name].params["members"]]


def _list_probes(cluster: NodeCluster, host: str) -> tuple[list[Probe], list[Finding]]:
    """Return what this host sends to the others of its clusters, and what its own firewall would not let out.

    The next host of its cluster stands for the clients.
    """
    own_probes = list[Probe]()
    blocked = list[Finding]()
    node = cluster.nodes[host]
    own_state = node.state
    for name in _list_related(cluster, host):
        if name == host:
            continue
        params = cluster.nodes[name].params
        state = cluster.nodes[name].state
        if not state["host_firewall"]["name"] and "outgoing_rules" not in own_state["host_firewall"]:
            continue
        sources = {member: _list_sources(cluster, member) for member in _get_members(cluster, name)}
        target = probes.Target(params, state, sources, members.is_firewall_opened(params, state))
        addresses = _list_sources(cluster, host)
        hosts = _list_related(cluster, name)
        own_probes += probes.list_probes(addresses, target, hosts[hosts.index(host) - 1] == name)
        blocked += check_outgoing(node.params, own_state, addresses, target)
    return own_probes, blocked


def _compute_ssh_trust(cluster: NodeCluster, host: str) -> SshWanted:
    node = cluster.nodes[host]
    params = node.params
    state = node.state
    peers = _get_members(cluster, host)
    identities = [
        trust.Identity(
            member=name,
            names=[*hosts.list_names(peer), *peer["addresses"], *_list_declared_addresses(peer)],
            # Not those of its systems: on a first run, they are known only after this role.
            sources=_list_addresses(cluster, name),
            key=cluster.nodes[name].state["files"].get(layout.KEY, ""),
            host_key=cluster.nodes[name].state["files"].get(layout.HOST_KEY, ""),
        )
        for name, peer in peers.items()
        if peer["manage_ssh_trust"]
    ]
    complete = [identity for identity in identities if identity.key and identity.host_key]
    authorized, known_hosts = (state["files"].get(path, "") for path in (layout.AUTHORIZED, layout.KNOWN_HOSTS))
    clusters = trust.merge_clusters(get_recorded(state).get("ssh", {}).get("clusters", {}), params)
    trusted = set(params["members"]).union(*clusters.values())
    # --limit hides members. It does not remove them.
    trusted.update(trust.parse_block(authorized) if params["is_limited"] else ())
    trusted -= {name for name, peer in peers.items() if not peer["manage_ssh_trust"]}
    return {
        "authorized_keys": trust.build_authorized_keys(authorized, complete, trusted),
        "known_hosts": trust.build_known_hosts(known_hosts, complete, trusted),
        "clusters": clusters,
        "without_key": [identity.member for identity in identities if not identity.key],
    }


def _compute_firewall(cluster: NodeCluster, host: str, closed: list[str]) -> FirewallWanted:
    node = cluster.nodes[host]
    params = node.params
    sources = _find_sources(cluster, host)
    # A member of another cluster of this host is admitted by the run of that cluster.
    others = {name for system, names in params["clusters"].items() if system not in params["systems"] for name in names}
    others -= {name for system in params["systems"] for name in params["clusters"].get(system, ())}
    others -= {*sources, *members.read_openings(node.state).get("hosts", {})}
    return {
        "files": params["firewall_files"],
        "openings": [
            {**opening, "from": [source for source in opening["from"] if source not in others]}
            for opening in params["firewall_openings"]
        ],
        "sources": sources,
        "systems": params["systems"],
        "owners": _find_owners(params, node.state),
        "ignored": params["ignored_systems"],
        "is_exclusive": bool(params["manage_firewall"]),
        "closed": closed,
        "guards": member_ports.build_guards(cluster, host, closed),
        "cluster_names": params["cluster_names"],
        "is_closing_only": not members.is_firewall_opened(params, node.state),
    }


def _find_owners(params: Params, state: State) -> dict[str, list[str]]:
    """Return opening -> the systems that it belongs to. An opening of the inventory belongs to none."""
    # The play of qnetd has openings and no system.
    owners = {opening["name"]: params["systems"] or [opening["name"]] for opening in params["system_openings"]}
    earlier = {entry["name"]: entry.get("systems", []) for entry in members.read_openings(state).get("openings", ())}
    owners.update({name: sorted({*earlier.get(name, ()), *params["systems"]}) for name in params["play_openings"]})
    return owners


def _find_sources(cluster: NodeCluster, host: str) -> dict[str, list[str]]:
    """Return the addresses of the hosts that the openings name. A new node learns an absent one from the others."""
    node = cluster.nodes[host]
    names = {str(source) for opening in node.params["firewall_openings"] for source in opening["from"]}
    sources = {name: _list_sources(cluster, name) for name in cluster.nodes if name in names}
    recorded = members.read_openings(node.state).get("hosts", {})
    unknown = names.intersection(node.params["members"]).difference(sources, recorded)
    if unknown:
        for peer in _get_members(cluster, host):
            known = members.read_openings(cluster.nodes[peer].state).get("hosts", {})
            sources.update({name: addresses for name, addresses in known.items() if name in unknown})
    return sources


def _merge_needs(params: Params, state: State) -> Wanted:
    """Merge the needs of the host and all its systems. They are recorded, so one play does not undo another."""
    needs_by_system: dict[str, Needs] = {}
    for system, declared in sorted({**get_recorded(state).get("needs", {}), **params["needs"]}.items()):
        needs = declared.copy()
        # A system asks for the booleans of EL. Another policy may not have them.
        settings = needs.pop("selinux", {})
        known = {
            name: value for name, value in settings.items() if "boolean " not in name or name in state["selinux"]["now"]
        }
        if known and state["has_selinux"]:
            needs["selinux"] = known
        # The clock of a container is that of its host.
        if state["is_container"]:
            needs.pop("time", None)
        if not state["has_needrestart"]:
            needs.pop("units", None)
        if needs and system not in params["ignored_systems"]:
            needs_by_system[system] = needs
    role_needs = params["own_needs"]
    all_needs = [*needs_by_system.values(), role_needs]
    wanted: Wanted = {"needs": needs_by_system} if needs_by_system else {}
    if sysctl := {name: value for needs in all_needs for name, value in needs.get("sysctl", {}).items()}:
        wanted["sysctl"] = sysctl
    selinux = {name: value for needs in all_needs for name, value in needs.get("selinux", {}).items()}
    if selinux and state["has_selinux"]:
        wanted["selinux"] = selinux
    if any("time" in needs for needs in all_needs):
        servers = params["time_servers"]
        max_offset = params["time_max_offset"]
        wanted["time"] = {"is_chrony": "time" in role_needs, "servers": servers, "max_offset": max_offset}
    if units := sorted({unit for needs in all_needs for unit in needs.get("units", ())}):
        wanted["needrestart"] = {"units": units}
    modules = [module for needs in all_needs for module in needs.get("watchdog", ())]
    if modules and ("watchdog" in role_needs or "watchdog" in state["record"] or not state["watchdog"]["has_device"]):
        wanted["watchdog"] = {"module": modules[-1]}
        if params["watchdog_blocked_modules"]:
            wanted["watchdog"]["blocked"] = params["watchdog_blocked_modules"]
    return wanted


def _compute_updates(cluster: NodeCluster, host: str) -> UpdatesWanted:
    node = cluster.nodes[host]
    first_hour = node.params["update_hour"]
    recorded = {
        name: get_recorded(cluster.nodes[name].state).get("updates", {}) for name in _get_members(cluster, host)
    }
    present = {name: entry["at"] for name, entry in recorded.items() if entry.get("from") == first_hour}
    return {"from": first_hour, "at": updates.assign_times(node.params["members"], first_hour, present)[host]}


def _check_members_agree(cluster: NodeCluster, host: str) -> list[str]:
    """Return the variables of this host that contradict those of another member. Each pair is compared once."""
    node = cluster.nodes[host]
    params = node.params
    state = node.state
    errors = []
    wwids = {disk["name"]: disk["wwid"] for disk in params["shared_disks"]}
    initiator = _get_initiator(params, state)
    for name, peer in _get_members(cluster, host).items():
        if name <= host:
            continue
        shared = sorted(set(_list_ips(params["networks"])) & set(_list_ips(peer["networks"])))
        errors += [f"node_cluster_address or node_networks: {name} has {ip}, too. Set it per host" for ip in shared]
        pair = [member["cluster_address"] for member in (params, peer) if member["cluster_interfaces"]]
        if len({ipaddress.ip_interface(address).network for address in pair}) > 1:
            errors.append(f"node_cluster_address: {pair[0]} and {pair[1]} of {name} are not in one network")
        if initiator and initiator == _get_initiator(peer, cluster.nodes[name].state):
            errors.append(f"node_iscsi_initiator: {name} has the name {initiator}, too. Set it per host")
        errors += [
            f"node_shared_disks {disk['name']}: {name} has another WWID for it"
            for disk in peer["shared_disks"]
            if wwids.get(disk["name"], disk["wwid"]) != disk["wwid"]
        ]
    return errors + (_check_cluster_address(params, state) if params["cluster_address"] else [])


def _get_initiator(params: Params, state: State) -> str:
    return (params["iscsi_initiator"] or disks.get_initiator(state)) if params["sessions"] else ""


def _check_cluster_address(params: Params, state: State) -> list[str]:
    address = params["cluster_address"]
    managed = list_devices([*params["networks"], *get_recorded(state).get("network", {}).get("networks", [])])
    present = [entry for name, link in state["links"].items() if name not in managed for entry in link["addresses"]]
    if address in present or any(address in network["addresses"] for network in params["networks"]):
        return []
    return [f"node_cluster_address: no interface has {address}. Name the one that gets it in node_cluster_interfaces"]
