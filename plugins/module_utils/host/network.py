# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the interfaces, routes and neighbours of this node."""

from __future__ import annotations

import ipaddress
import json
import re
import socket
import time
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import TypedDict

from .process import Run

#: How long a machine may take to answer the lookup of its address, in seconds.
_NEIGHBOUR_WAIT_S = 0.3


class _IpAddress(TypedDict, total=False):
    local: str
    prefixlen: int
    scope: str
    label: str
    dynamic: bool
    dadfailed: bool


class Link(TypedDict, total=False):
    """An interface, as ``ip -json address show`` prints it."""

    ifname: str
    address: str
    link_type: str
    flags: list[str]
    mtu: int
    master: str
    addr_info: list[_IpAddress]


class Route(TypedDict, total=False):
    """A route, as ``ip -json route show`` prints it."""

    dev: str
    gateway: str


class InterfaceAddress(TypedDict):
    """One address of an interface."""

    address: str
    prefix: int
    scope: str
    #: IPv4 only: the name of the interface, or an alias such as ``eth0:1``
    label: str


#: interface -> its addresses, the primary ones first
Interfaces = dict[str, list[InterfaceAddress]]


class AddressProbe(TypedDict):
    """What a node finds at an address."""

    address: str
    #: whether the address is in one of the node's networks
    is_local: bool
    #: of the machine that answers, or ''
    mac: str
    is_gateway: bool


def read_links(run: Run) -> list[Link]:
    """Return all interfaces with their addresses."""
    links: list[Link] = json.loads(run(["ip", "-json", "address", "show"])[1] or "[]")
    return links


def parse_interfaces(links: Iterable[Link]) -> Interfaces:
    """Return the addresses of each interface."""
    return {
        link["ifname"]: [
            {
                "address": entry["local"],
                "prefix": entry["prefixlen"],
                "scope": entry.get("scope", ""),
                "label": entry.get("label", ""),
            }
            for entry in link.get("addr_info", [])
            if "local" in entry
        ]
        for link in links
        if "ifname" in link
    }


def read_interfaces(run: Run) -> Interfaces:
    """Return the addresses of each interface of this node."""
    return parse_interfaces(read_links(run))


def read_default_routes(run: Run) -> Iterator[Route]:
    """Yield the default routes, those of IPv4 first."""
    for family in ("-4", "-6"):
        yield from json.loads(run(["ip", "-json", family, "route", "show", "default"])[1] or "[]")


def read_default_interface(run: Run) -> str:
    """Return the interface of the default route, or ''. IPv4 wins over IPv6."""
    return next((route["dev"] for route in read_default_routes(run) if route.get("dev")), "")


def resolve_neighbours(run: Run, addresses: Sequence[str], wait_s: float) -> dict[str, str]:
    """Return address -> the MAC address that answers ARP or neighbour discovery within ``wait_s`` seconds, or ''."""
    for address in addresses:
        # An old entry would hide that the machine no longer answers.
        run(["ip", "-6" if ":" in address else "-4", "neighbour", "flush", "to", address])
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as sock:
            try:
                sock.sendto(b"", (address, 9))
            except OSError:
                pass  # Without a route there is no answer, and that is the result.
    macs = dict.fromkeys(addresses, "")
    deadline = time.monotonic() + wait_s
    while not all(macs.values()) and time.monotonic() < deadline:
        for entry in json.loads(run(["ip", "-json", "neighbour", "show"])[1] or "[]"):
            if entry.get("dst") in macs and entry.get("lladdr"):
                macs[entry["dst"]] = entry["lladdr"].lower()
        if not all(macs.values()):
            time.sleep(0.05)
    return macs


def probe_addresses(run: Run, addresses: Collection[str]) -> list[AddressProbe]:
    """Return what this node finds at each address. Only addresses in its own networks are looked up."""
    if not addresses:
        return []
    local_addresses = [entry for entries in read_interfaces(run).values() for entry in entries]
    networks = [ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}").network for entry in local_addresses]
    local = [address for address in addresses if any(ipaddress.ip_address(address) in network for network in networks)]
    macs = resolve_neighbours(run, local, _NEIGHBOUR_WAIT_S)
    gateways = [route.get("gateway") for route in read_default_routes(run)]
    return [
        {
            "address": address,
            "is_local": address in local,
            "mac": macs.get(address, ""),
            "is_gateway": address in gateways,
        }
        for address in sorted(addresses)
    ]


def list_held_vips(interfaces: Interfaces, vips: Iterable[str]) -> list[str]:
    """Return ``Member.held_vips``. A real server has a VIP where clients do not find it: on lo, a dummy or a tunnel."""
    visible = [name for name in interfaces if not re.match(r"lo$|dummy|tunl", name)]
    addresses = {entry["address"] for name in visible for entry in interfaces[name]}
    return sorted({vip.partition("/")[0] for vip in vips} & addresses)


def resolve_name(name: str) -> list[str]:
    """Return the addresses of a name, sorted; empty if it is unknown. An address resolves to itself."""
    try:
        return sorted({str(entry[4][0]) for entry in socket.getaddrinfo(name, None)})
    except (OSError, ValueError):
        return []
