# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the device, prefix and broadcast address of each VIP from the routes, as the IPaddr script does.

Pure functions on what the kernel reported at start.
"""

from __future__ import annotations

import ipaddress
import socket
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import TYPE_CHECKING, Callable, NamedTuple, Union

from ...config.model import Address, Configuration

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ...config.model import Configuration, Group, Resource
    from .rtnl import Device, KernelAddress, Route

_LABEL_MAX = 15  # IFNAMSIZ without the final zero
_Network = Union[ipaddress.IPv4Network, ipaddress.IPv6Network]


class PlacementError(ValueError):
    """No device can be found for a VIP. The message is for the operator."""


class Placement(NamedTuple):
    """A VIP with everything the kernel needs. ``ip`` is in the kernel's spelling."""

    ip: str
    prefix: int
    device: str
    broadcast: str | None
    label: str = ""
    #: ``%eth1`` if the configuration calls the address ``fe80::1%eth1``
    zone: str = ""

    def name(self) -> str:
        """Return what the configuration, the core and the peers call this VIP."""
        return self.ip + self.zone

    def __str__(self) -> str:
        return f"{self.ip}/{self.prefix} dev {self.device}"


def normalize_ip(ip: str) -> str:
    """Return an address in the kernel's spelling."""
    family = socket.AF_INET6 if ":" in ip else socket.AF_INET
    return socket.inet_ntop(family, socket.inet_pton(family, ip))


def find_placement(address: Address, routes: Sequence[Route], devices: Mapping[str, Device]) -> Placement:
    """Return the placement of a VIP. Raises PlacementError.

    A VIP without device and netmask must be in a directly connected network.
    """
    ip = ipaddress.ip_address(address.bare_ip())
    names = {device.index: device.name for device in devices.values()}
    if address.device is not None and address.device not in devices:
        available = ", ".join(sorted(devices))
        raise PlacementError(
            f"{address.text or address.ip}: there is no interface {address.device} here (available: {available})"
        )
    local_routes = [route for route in routes if not route.gateway and names.get(route.index) not in (None, "lo")]
    network = _find_connected_network(ip, local_routes, names, address.device)
    if network is None and address.device is None and address.prefix is None:
        raise PlacementError(
            f"{address.text or address.ip}: {ip} is in no network of this machine, and neither interface nor mask"
            f" is given: write IPaddr::{ip}/MASK/INTERFACE, or give the interface an address in that network"
        )
    device = address.device or (names[network[1]] if network else _find_default_device(ip, routes, names))
    if device is None:
        raise PlacementError(
            f"{address.text or address.ip}: no interface is given and there is no default route to guess one from"
        )
    prefix = address.prefix
    if prefix is None:
        prefix = network[0].prefixlen if network else ip.max_prefixlen
    zone = address.ip.removeprefix(address.bare_ip())
    return Placement(
        normalize_ip(address.bare_ip()), prefix, device, _compute_broadcast(address, ip, prefix), zone=zone
    )


@lru_cache(maxsize=256)
def _parse_network(text: str) -> _Network:
    """Parse the network of a route. The result is cached, because each VIP is compared with all routes."""
    return ipaddress.ip_network(text)


def _find_connected_network(
    ip: ipaddress.IPv4Address | ipaddress.IPv6Address,
    local_routes: Sequence[Route],
    names: Mapping[int, str],
    device: str | None,
) -> tuple[_Network, int] | None:
    """Return the most specific directly connected network that contains ``ip``, and its interface index."""
    best: tuple[_Network, int, int] | None = None
    for route in local_routes:
        network = _parse_network(route.network)
        if network.prefixlen == 0 or ip not in network or (device is not None and names[route.index] != device):
            continue
        rank = (network.prefixlen, -route.metric)
        if best is None or rank > (best[0].prefixlen, -best[2]):
            best = (network, route.index, route.metric)
    return None if best is None else best[:2]


def _find_default_device(
    ip: ipaddress.IPv4Address | ipaddress.IPv6Address, routes: Sequence[Route], names: Mapping[int, str]
) -> str | None:
    wanted = "::/0" if ip.version == 6 else "0.0.0.0/0"
    defaults = sorted((route for route in routes if route.network == wanted), key=lambda route: route.metric)
    return names.get(defaults[0].index) if defaults else None


def _compute_broadcast(address: Address, ip: ipaddress.IPv4Address | ipaddress.IPv6Address, prefix: int) -> str | None:
    if ip.version == 6:
        return None
    if address.broadcast:
        return address.broadcast
    if prefix >= 31:  # RFC 3021: no broadcast address
        return None
    return str(ipaddress.ip_network((address.ip, prefix), strict=False).broadcast_address)


@dataclass(frozen=True)
class PlacementPlan:
    """The placements of each group, and an error for each VIP that cannot be placed."""

    placements: dict[str, tuple[Placement, ...]]
    errors: tuple[str, ...] = ()


def plan_placements(
    groups: Sequence[Group],
    routes: Sequence[Route],
    devices: Mapping[str, Device],
    present: Sequence[KernelAddress],
) -> PlacementPlan:
    """Place the VIPs of all groups. Each IPv4 VIP gets the next free ``device:N`` label, as ifconfig users expect."""
    vips = {normalize_ip(address.bare_ip()) for group in groups for address in group.addresses()}
    used_labels: set[str] = {address.label for address in present if address.ip not in vips}
    numbers: dict[str, int] = {}
    placements: dict[str, tuple[Placement, ...]] = {}
    errors: list[str] = []
    for group in groups:
        group_placements: list[Placement] = []
        for address in group.addresses():
            try:
                placement = find_placement(address, routes, devices)
            except (PlacementError, ValueError) as error:
                errors.append(str(error))
                continue
            label = "" if ":" in placement.ip else _allocate_label(placement.device, used_labels, numbers)
            group_placements.append(placement._replace(label=label))
        placements[group.key] = tuple(group_placements)
    return PlacementPlan(placements, tuple(errors))


def apply_placements(configuration: Configuration, placements: Mapping[str, tuple[Placement, ...]]) -> Configuration:
    """Return the configuration with the device and prefix of each VIP filled in."""
    by_name = {(key, placement.name()): placement for key, group in placements.items() for placement in group}

    def apply_placement(key: str, resource: Resource) -> Resource:
        if not isinstance(resource, Address):
            return resource
        placement = by_name[key, normalize_ip(resource.bare_ip()) + resource.ip.removeprefix(resource.bare_ip())]
        return replace(resource, device=placement.device, prefix=placement.prefix)

    groups = (
        replace(group, resources=tuple(apply_placement(group.key, resource) for resource in group.resources))
        for group in configuration.groups
    )
    return replace(configuration, groups=tuple(groups))


def _allocate_label(device: str, used_labels: set[str], numbers: dict[str, int]) -> str:
    """Return the next free address label ``device:N``, or an empty string if it is too long for the kernel."""
    number = numbers.get(device, 0)
    while f"{device}:{number}" in used_labels:
        number += 1
    numbers[device] = number + 1
    label = f"{device}:{number}"
    return label if len(label) <= _LABEL_MAX else ""


def use_primary_names(configuration: Configuration, lookup_name: Callable[[str], str]) -> Configuration:
    """Return the configuration with each interface name replaced by the interface's primary name.

    An interface may have alternative names (``ip link property add dev eth0 altname enp0s3``). The kernel accepts
    all, but reports only the primary one. ``lookup_name`` returns an empty string for an unknown interface.
    """

    def get_primary_name(device: str) -> str:
        return lookup_name(device) or device

    media = tuple(replace(medium, device=get_primary_name(medium.device)) for medium in configuration.settings.media)
    groups = tuple(
        replace(
            group,
            resources=tuple(
                replace(item, device=get_primary_name(item.device))
                if isinstance(item, Address) and item.device
                else item
                for item in group.resources
            ),
        )
        for group in configuration.groups
    )
    return replace(configuration, settings=replace(configuration.settings, media=media), groups=groups)
