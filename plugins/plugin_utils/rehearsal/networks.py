# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the machines and networks of a twin, from the addresses of the inventory. Pure."""

from __future__ import annotations

import contextlib
import ipaddress
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Union

from ..lab import addresses as lab_addresses
from ..lab.addresses import Network
from ..lab.errors import LabError
from ..lab.topology import CLIENT_GROUP, HOST_NAME, CablePlan, NetworkPlan, NodePlan
from .settings import FILE_NAME, NetworkSetting
from .survey import Host, is_address

CONTROLLER = "controller"
#: The variables with the VIPs. A VIP with a prefix tells how large the network of its nodes is.
VIP_VARIABLES = ("heartbeat_vip_groups", "keepalived_instances", "pacemaker_web_servers", "pacemaker_resources")
_USUAL_PREFIX = {4: 24, 6: 64}
#: The package cache needs IPv4. A network without it gets a part of the range for benchmarks (RFC 2544).
_SPARE_IPV4 = ipaddress.ip_network("198.18.0.0/15")

Address = Union[ipaddress.IPv4Address, ipaddress.IPv6Address]
Interface = Union[ipaddress.IPv4Interface, ipaddress.IPv6Interface]


@dataclass(frozen=True)
class Layout:
    """The part of the lab's plan that follows from the inventory."""

    networks: tuple[NetworkPlan, ...]
    #: host -> its machine
    machines: Mapping[str, NodePlan]
    #: It is in each network. Ansible and the clients of the drills use its addresses, and the boards run on it.
    controller: NodePlan


@dataclass
class _Segment:
    """One network while it is planned."""

    setting: NetworkSetting
    #: host -> its address, or None if it gets a free one
    hosts: dict[str, Address | None] = field(default_factory=dict)


def plan_layout(
    hosts: Sequence[Host],
    names: Mapping[str, str],
    settings: Sequence[NetworkSetting],
    reserved: Collection[str],
    pinged: Collection[str],
) -> Layout:
    """Return networks and machines. Raises LabError.

    No address of ours is one of ``reserved``, or a VIP. Only a router may have one of ``pinged``.
    """
    primary = _find_primary_addresses(hosts, names)
    vips = {host.name: list(_find_interfaces([host.variables.get(name) for name in VIP_VARIABLES])) for host in hosts}
    segments = _list_segments(primary, vips, settings)
    taken = {vip.ip for entries in vips.values() for vip in entries} | set(map(ipaddress.ip_address, reserved))
    taken |= {address for segment in segments for address in segment.hosts.values() if address}
    for_routers = set(map(ipaddress.ip_address, pinged)) - taken
    taken |= for_routers
    labels = {**_label_hosts(primary), "": CONTROLLER}
    cables: dict[str, list[tuple[bool, NetworkSetting, NetworkPlan, str, str]]] = {host: [] for host in labels}
    networks = []
    used = [segment.setting.subnet for segment in segments]
    for number, segment in enumerate(segments):
        # A VIP of the other family shows the second subnet of the hosts' first network.
        first_vips = [vip for host, address in segment.hosts.items() if address == primary[host] for vip in vips[host]]
        other = _choose_other_subnet(segment.setting.subnet, first_vips, used)
        used.append(other)
        subnets = sorted([segment.setting.subnet, other], key=lambda subnet: subnet.version)
        given = {**segment.hosts, "": None}
        routers = [_choose_router(subnet, segment.setting.gateway, taken, for_routers) for subnet in subnets]
        mac = lab_addresses.make_mac_address("twin", "router", str(number))
        network = NetworkPlan(f"net{number}", str(subnets[0]), str(subnets[1]), routers[0], routers[1], mac)
        networks.append(network)
        for host, address in given.items():
            ipv4, ipv6 = (
                str(address) if address and address in subnet else _take_address(subnet, taken) for subnet in subnets
            )
            cables[host].append(
                (address is not None and address == primary.get(host), segment.setting, network, ipv4, ipv6)
            )
    nodes = {}
    for index, (host, entries) in enumerate(cables.items()):
        plans = []
        for position, (_is_first, setting, network, ipv4, ipv6) in enumerate(
            sorted(entries, key=lambda row: not row[0])
        ):
            interface = (host and setting.interface) or f"eth{position}"
            mac = lab_addresses.make_mac_address("twin", labels[host], network.name)
            plans.append(CablePlan(network.name, interface, f"n{index}-{position}", mac, ipv4, ipv6))
        if len({cable.interface for cable in plans}) < len(plans):
            raise LabError(f"networks: {host} would have two interfaces with one name. Correct {FILE_NAME}")
        hostname = host if HOST_NAME.fullmatch(host) and not is_address(host) else labels[host]
        nodes[host] = NodePlan(labels[host], hostname, () if host else (CLIENT_GROUP,), tuple(plans))
    controller = nodes.pop("")
    return Layout(tuple(networks), nodes, controller)


def _find_primary_addresses(hosts: Sequence[Host], names: Mapping[str, str]) -> dict[str, Address]:
    primary: dict[str, Address] = {}
    for host in hosts:
        address = ipaddress.ip_address(names.get(host.target, host.target))
        twins = [name for name, other in primary.items() if other == address]
        if twins or address.is_loopback:
            raise LabError(
                f"{host.name} has the address {address}, as {twins[0] if twins else 'each machine'} has. "
                f"A twin needs one address for each host. Name one of them under 'leave_out' in {FILE_NAME}"
            )
        primary[host.name] = address
    return primary


def _find_interfaces(value: object) -> Iterator[Interface]:
    """Yield each address in a variable. Without a prefix, it is a network of its own."""
    if isinstance(value, (dict, list)):
        for entry in value.values() if isinstance(value, dict) else value:
            yield from _find_interfaces(entry)
    elif isinstance(value, str):
        with contextlib.suppress(ValueError):
            yield ipaddress.ip_interface(value.partition(" ")[0])


def _list_segments(
    primary: Mapping[str, Address], vips: Mapping[str, Sequence[Interface]], settings: Sequence[NetworkSetting]
) -> list[_Segment]:
    segments = [_Segment(setting) for setting in settings]
    known = [vip.network for entries in vips.values() for vip in entries if vip.network.prefixlen]
    for host, address in primary.items():
        segment = next((segment for segment in segments if address in segment.setting.subnet), None)
        if segment is None:
            usual = ipaddress.ip_network((address, _USUAL_PREFIX[address.version]), strict=False)
            subnets = [subnet for subnet in known if address in subnet and subnet.num_addresses > 4]
            segment = _Segment(NetworkSetting(min(subnets, key=lambda subnet: subnet.prefixlen, default=usual)))
            segments.append(segment)
        segment.hosts[host] = address
    for segment in segments:
        subnet = segment.setting.subnet
        for other in segments:
            if other is not segment and other.setting.subnet.overlaps(subnet):
                raise LabError(
                    f"{subnet} and {other.setting.subnet} overlap. Name the right one under 'networks' in {FILE_NAME}"
                )
        given = {host: ipaddress.ip_address(text) for host, text in segment.setting.addresses.items()}
        if unknown := [host for host in given if host not in primary]:
            raise LabError(f"networks {subnet}: the twin has no host {unknown[0]}. Correct {FILE_NAME}")
        segment.hosts = {**given, **segment.hosts} or dict.fromkeys(primary)
    return segments


def _choose_other_subnet(subnet: Network, vips: Iterable[Interface], used: Sequence[Network]) -> Network:
    candidates: list[Network] = []
    for vip in vips:
        prefix = vip.network.prefixlen if vip.network.num_addresses > 4 else _USUAL_PREFIX[vip.version]
        if vip.version != subnet.version and not (vip.is_loopback or vip.is_link_local or vip.is_unspecified):
            candidates.append(ipaddress.ip_network((vip.ip, prefix), strict=False))
    if subnet.version == 4:
        candidates.append(lab_addresses.choose_ipv6("twin", len(used), used))
    else:
        candidates += _SPARE_IPV4.subnets(new_prefix=_USUAL_PREFIX[4])
    return next(entry for entry in candidates if not any(map(entry.overlaps, used)))


def _choose_router(subnet: Network, gateway: str, taken: set[Address], for_routers: Collection[Address]) -> str:
    """Unless the user names it, it has the first address, as most routers do."""
    address = ipaddress.ip_address(gateway) if gateway and ipaddress.ip_address(gateway) in subnet else subnet[1]
    if address in taken and address not in for_routers:
        return _take_address(subnet, taken)
    taken.add(address)
    return str(address)


def _take_address(subnet: Network, taken: set[Address]) -> str:
    """Return a free address from the end of the first 254, and add it to ``taken``. Raises LabError."""
    for number in reversed(range(1, min(255, subnet.num_addresses - 1))):
        if subnet[number] not in taken:
            taken.add(subnet[number])
            return str(subnet[number])
    raise LabError(
        f"{subnet} has no room for a router and the controller. Name a larger one under 'networks' in {FILE_NAME}"
    )


def _label_hosts(hosts: Iterable[str]) -> dict[str, str]:
    """Return host -> the name of its container in the lab. That is its own name if the lab can take it."""
    labels: dict[str, str] = {}
    for number, host in enumerate(hosts):
        label = re.sub(r"[^a-z0-9]+", "-", host.lower())[:24].strip("-")
        is_free = label[:1].isalpha() and label not in (*labels.values(), CONTROLLER, "router")
        labels[host] = label if is_free else f"host{number}-{label}".rstrip("-")
    return labels
