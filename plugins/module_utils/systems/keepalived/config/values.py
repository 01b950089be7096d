# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step values: works out interfaces, source addresses, peers and priorities from the inventory and the nodes."""

from __future__ import annotations

import ipaddress
import secrets
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ....host.network import Interfaces
from ....pipeline.errors import ErrorMessage, ValidationError, raise_errors, suggest
from ..types import InstanceParams, KeepalivedCluster, OtherRouter, Params, State, Values, VrrpValues
from .arp_check import decide_arp_check
from .params import parse_instance, parse_source_addresses
from .script_blocks import add_peers

NOT_A_FREE_ADDRESS = (
    "and keepalived did not put it there. If it is the node's own address, choose another one. If another program "
    "holds it, stop that first"
)


@dataclass(frozen=True)
class _Node:
    """A member. For an absent one, only the inventory is known."""

    name: str
    instances: Sequence[InstanceParams]
    addresses: Mapping[str, Sequence[str]]
    interfaces: Interfaces = field(default_factory=dict)
    default_interface: str = ""


def compute_values(cluster: KeepalivedCluster) -> dict[str, Values]:
    """Return the values of each host. Raises ValidationError."""
    nodes = {member: _describe_node(cluster, member) for member in cluster.members}
    raise_errors(error for host, node in cluster.nodes.items() for error in _check_interfaces(node.params, nodes[host]))
    raise_errors(error for node in cluster.nodes.values() for error in _check_vips(node.params, node.state))
    member_addresses = sorted({address for node in nodes.values() for address in _list_addresses(node)})
    other_routers = list(_list_other_routers(cluster))
    salt = secrets.token_hex(16)
    values: dict[str, Values] = {}
    errors: list[str] = []
    for host, node in cluster.nodes.items():
        params = node.params
        arp_checks = {entry["name"]: decide_arp_check(entry, cluster.states) for entry in params["instances"]}
        try:
            instances = {
                entry["name"]: _compute_blocks(entry, params, nodes, has_arp_check=arp_checks[entry["name"]])
                for entry in params["instances"]
            }
        except ValidationError as error:
            errors += error.args
            continue
        scripts = {
            name: [add_peers(script, instances[name][0]) for script in entries]
            for name, entries in params["scripts"].items()
        }
        values[host] = {
            "conf": {"instances": instances, "scripts": scripts},
            "arp_checks": arp_checks,
            "member_addresses": member_addresses,
            "other_routers": other_routers,
            "salt": salt,
        }
    raise_errors(errors)
    return values


def compute_priorities(instance: InstanceParams, members: Sequence[str], start: int, step: int) -> dict[str, int]:
    """Return member -> priority. The preferred node gets ``start``, each further member one ``step`` less.

    The instance's own ``priorities`` win. Raises ValidationError for a wrong number and for an unknown name.
    """
    where = f"keepalived_instances {instance['name']}"
    preferred = instance["preferred"]
    if preferred and preferred not in members:
        raise ValidationError(
            ErrorMessage(
                f"{where}: preferred is not one of the members: {suggest(preferred, members)}", "unknown-value"
            )
        )
    unknown = [name for name in instance["priorities"] if name not in members]
    raise_errors(
        ErrorMessage(f"{where}: priorities names the unknown member {suggest(name, members)}", "unknown-value")
        for name in unknown
    )
    order = sorted(members, key=lambda member: member != preferred)
    fitting_step = max(1, min(step, (start - 1) // max(1, len(order) - 1)))
    priorities = {member: start - fitting_step * position for position, member in enumerate(order)}
    priorities.update(instance["priorities"])
    raise_errors(
        ErrorMessage(f"{where}: the priority of {member} must be between 1 and 255, not {priority}", "out-of-range")
        for member, priority in priorities.items()
        if not 1 <= priority <= 255
    )
    return priorities


def _describe_node(cluster: KeepalivedCluster, member: str) -> _Node:
    if member in cluster.nodes:
        params = cluster.nodes[member].params
        state = cluster.nodes[member].state
        return _Node(member, params["instances"], params["addresses"], state["interfaces"], state["default_interface"])
    variables = cluster.inventory.get(member, {})
    instances = [parse_instance(instance) for instance in variables.get("instances") or ()]
    return _Node(member, instances, parse_source_addresses(variables.get("addresses") or {}))


def _list_addresses(node: _Node) -> list[str]:
    on_interfaces = [entry["address"] for entries in node.interfaces.values() for entry in entries]
    return on_interfaces + [address for addresses in node.addresses.values() for address in addresses]


def _check_interfaces(params: Params, node: _Node) -> list[str]:
    """Return errors for interfaces that the node lacks. Only with ``dynamic_interfaces`` does keepalived wait."""
    return [
        ErrorMessage(
            f"keepalived_instances {instance['name']}: {node.name} has no interface "
            + suggest(instance["interface"], node.interfaces),
            "unknown-value",
        )
        for instance in params["instances"]
        if instance["interface"] not in ("", *node.interfaces) and not params["has_dynamic_interfaces"]
    ]


def _check_vips(params: Params, state: State) -> list[str]:
    """Return errors for VIPs that are addresses of the node itself.

    The rules check this too, but later: a node whose only address is a VIP would fail for lack of a source address.
    """
    return [
        ErrorMessage(
            f"keepalived_instances: {entry['address']} is on {interface} of {params['host']} already, "
            f"{NOT_A_FREE_ADDRESS}",
            "conflict",
        )
        for interface, entries in state["interfaces"].items()
        for entry in entries
        if entry["address"] in params["vips"] and entry["address"] not in state["vips"]
    ]


def _compute_blocks(
    instance: InstanceParams, params: Params, nodes: Mapping[str, _Node], *, has_arp_check: bool
) -> list[VrrpValues]:
    """Return the values of this host's ``vrrp_instance`` blocks for one instance, one for each address family."""
    host = params["host"]
    priorities = compute_priorities(instance, list(nodes), params["priority_start"], params["priority_step"])
    # keepalived refuses a source address without peers.
    unicast_members = list(nodes) if instance["is_unicast"] and len(nodes) > 1 else []
    interface = _find_interface(instance, nodes[host])
    peers = [node for node in nodes.values() if node.name != host and (instance["needs_peers"] or has_arp_check)]
    blocks: list[VrrpValues] = []
    for family in instance["families"]:
        sources = {member: _find_source(instance, family, nodes[member], params["vips"]) for member in unicast_members}
        peer_addresses = [_find_source(instance, family, peer, params["vips"]) for peer in peers]
        senders = [
            address if instance["is_unicast"] else _find_multicast_source(instance, family, peer, params["vips"])
            for peer, address in zip(peers, peer_addresses)
        ]
        blocks.append(
            {
                "name": instance["name"] + ("_6" if blocks else ""),
                "family": family,
                "interface": interface,
                "priority": priorities[host],
                "priorities": priorities,
                "is_weighted": instance["is_weighted"],
                "unicast_src_ip": sources.pop(host, ""),
                "unicast_peers": list(sources.values()),
                "source": _find_source(instance, family, nodes[host], params["vips"]) if peers else "",
                "peers": [f"{peer}%{interface}" if peer.startswith("fe80:") else peer for peer in peer_addresses],
                "senders": senders,
                "has_ah": instance["has_ah"] and family == 4,
            }
        )
    return blocks


def _find_interface(instance: InstanceParams, node: _Node) -> str:
    """Return the named interface, or the one in the instance's network, or that of the default route."""
    where = f"keepalived_instances {instance['name']}"
    if instance["interface"]:
        return instance["interface"]
    if instance["network"]:
        network = ipaddress.ip_network(instance["network"], strict=False)
        for interface, entries in node.interfaces.items():
            if any(ipaddress.ip_address(entry["address"]) in network for entry in entries):
                return interface
        raise ValidationError(
            ErrorMessage(
                f"{where}: {node.name} has no address in {instance['network']}. Correct network", "unknown-value"
            )
        )
    if not node.default_interface:
        raise ValidationError(
            ErrorMessage(f"{where}: {node.name} has no default route. Set interface or network", "missing")
        )
    return node.default_interface


def _find_node_instance(instance: InstanceParams, node: _Node) -> InstanceParams:
    """The interface may have another name on that node."""
    return next((entry for entry in node.instances if entry["name"] == instance["name"]), instance)


def _find_multicast_source(instance: InstanceParams, family: int, node: _Node, vips: Collection[str]) -> str:
    """Keepalived takes the first address of the interface, and for IPv6 the link-local one."""
    node_instance = _find_node_instance(instance, node)
    if node_instance["mcast_src_ip"]:
        return node_instance["mcast_src_ip"]
    entries = node.interfaces.get(_find_interface(node_instance, node), []) if node.interfaces else []
    for entry in entries:
        address = ipaddress.ip_address(entry["address"])
        if address.version == family and entry["address"] not in vips and (family == 4 or address.is_link_local):
            return entry["address"]
    return _find_source(instance, family, node, vips)


def _find_source(instance: InstanceParams, family: int, node: _Node, vips: Collection[str]) -> str:
    """Return the address from which a node sends adverts. It is never a VIP."""
    where = f"keepalived_instances {instance['name']}"
    node_instance = _find_node_instance(instance, node)
    candidates = [
        entry
        for key in (node_instance["name"], node_instance["network"], node_instance["interface"])
        for entry in node.addresses.get(key, ())
    ]
    if configured := [address for address in candidates if ipaddress.ip_address(address).version == family]:
        return configured[0]
    if not node.interfaces:
        raise ValidationError(
            ErrorMessage(
                f"{where}: the address of {node.name} is not known, because it is not in this run. "
                f"Set keepalived_addresses for it, for example "
                f"{{{node_instance['interface'] or node_instance['name']}: 192.0.2.1}}",
                "missing",
            )
        )
    interface = _find_interface(node_instance, node)
    for entry in sorted(node.interfaces.get(interface, []), key=lambda entry: entry["scope"] == "link"):
        if ipaddress.ip_address(entry["address"]).version == family and entry["address"] not in vips:
            return entry["address"]
    raise ValidationError(
        ErrorMessage(
            f"{where}: {node.name} has no IPv{family} address of its own on {interface}. "
            "Set keepalived_addresses for it",
            "missing",
        )
    )


def _list_other_routers(cluster: KeepalivedCluster) -> Iterator[OtherRouter]:
    """Yield the instances of the other keepalived groups in the inventory."""
    for host, variables in cluster.inventory.items():
        # Variables that are set for all hosts do not make a host a member of any group.
        is_in_group = (variables.get("group") or "keepalived") in variables["group_names"]
        if host in cluster.members or not (is_in_group or host in (variables.get("members") or ())):
            continue
        for instance in variables.get("instances") or ():
            try:
                parsed = parse_instance(instance)
                addresses = [entry for entry in instance.get("addresses") or () if entry.get("prefix")]
                networks = [str(ipaddress.ip_interface(f"{entry['ip']}/{entry['prefix']}")) for entry in addresses]
                number = int(instance.get("virtual_router_id") or 0)
            except (ValidationError, ValueError, AttributeError):
                continue  # The run for that group reports its errors.
            yield {
                "host": host,
                "name": parsed["name"],
                "virtual_router_id": number,
                "families": parsed["families"],
                "networks": [parsed["network"]] if parsed["network"] else networks,
            }
