# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds a host's own addresses in its facts: those that stay, and not those that move."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import ip_address, ip_interface
from typing import TypedDict

from ..pipeline.types import Variables
from .prerequisites.hosts import is_address


class _Interface(TypedDict, total=False):
    """The addresses in the facts of an interface."""

    device: str
    ipv4: dict[str, str]
    ipv4_secondaries: list[dict[str, str]]
    ipv6: list[dict[str, str]]


def list_own_addresses(facts: Variables, cluster_address: str = "") -> list[str]:
    """Return the first IPv4 address of each interface but loopback, that of the default route first.

    The address in the cluster network comes last, so that the first one stays the same when that network is added.
    IPv6 addresses have to come from the operator, because nothing marks one that moves.
    """
    first: dict[str, str] = {}
    for device, address in _list_unlabelled(facts):
        interface = facts[_to_fact_name(device)]
        if ":" not in address and interface.get("type") != "loopback" and interface.get("active", True):
            first.setdefault(device, address)
    preferred = (facts.get("default_ipv4") or {}).get("interface")
    addresses = [first[device] for device in sorted(first, key=lambda device: (device != preferred, device))]
    return sorted(addresses, key=lambda address: address == str(cluster_address).partition("/")[0])


def list_ipv6_sources(facts: Variables, vips: Iterable[object]) -> list[str]:
    """Return what IPv6 packets come from: of each interface, the first global and the link-local address.

    ``vips`` may have a prefix length. Without one of IPv6, there are no such packets. An interface with nothing but
    a link-local address is left out, because those of containers come and go.
    """
    moving = {ip_address(text) for vip in vips if is_address(text := str(vip).partition("/")[0])}
    if not any(address.version == 6 for address in moving):
        return []
    first: dict[tuple[str, bool], str] = {}
    configured: set[str] = set()
    for device, text in _list_unlabelled(facts):
        address = ip_address(text)
        if address in moving or address.is_loopback or device == "lo":
            continue
        configured.update(() if address.is_link_local else [device])
        if address.version == 6:
            first.setdefault((device, address.is_link_local), text)
    return [address for (device, _is_link_local), address in sorted(first.items()) if device in configured]


def list_other_sources(facts: Variables, targets: Iterable[object]) -> list[str]:
    """Return what packets to the networks of ``targets`` can come from, beside ``list_own_addresses``.

    For IPv4 that is the first address in such a network, and a target that this host has. For IPv6 the kernel may
    choose any global address. Targets that are not addresses are left out.
    """
    addresses = [ip_address(text) for target in targets if is_address(text := str(target).partition("/")[0])]
    addresses = [address for address in addresses if not address.is_loopback]
    interfaces = [facts.get(_to_fact_name(str(name))) or {} for name in sorted(facts.get("interfaces") or ())]
    entries = [entry for link in interfaces for entry in (link.get("ipv4"), *link.get("ipv4_secondaries", ())) if entry]
    local = [ip_interface(f"{entry['address']}/{entry.get('netmask') or 32}") for entry in entries]
    sources = {str(entry.ip) for entry in local if entry.ip in addresses}
    for address in addresses:
        sources.update([str(entry.ip) for entry in local if address in entry.network][:1])
    if any(address.version == 6 for address in addresses):
        entries = [entry for link in interfaces for entry in link.get("ipv6", ())]
        sources.update(entry["address"] for entry in entries if entry.get("scope") == "global")
    return sorted(sources.difference(list_own_addresses(facts)))


def _list_unlabelled(facts: Variables) -> list[tuple[str, str]]:
    """Return (device, address) of each address without a label, the primary ones of a device first.

    A label such as ``eth0:1`` marks a VIP. Without this filter, a failover would change what is derived from facts.
    That an address is secondary proves nothing: the kernel makes whichever came later the secondary one.
    """
    names = facts.get("interfaces") or ()
    interfaces: list[_Interface] = [facts.get(_to_fact_name(str(name))) or {} for name in names]
    # To Ansible a label is an interface, too, but one without a device.
    labelled = {address for entry in interfaces if "device" not in entry for address in _list_addresses(entry)}
    return [
        (str(entry["device"]), address)
        for entry in interfaces
        if "device" in entry
        for address in _list_addresses(entry)
        if address not in labelled
    ]


def _to_fact_name(device: str) -> str:
    """Return the name under which Ansible has the facts of a device: br-lan is br_lan there, eth0.5 keeps its dot."""
    return device.replace("-", "_").replace(":", "_")


def _list_addresses(interface: _Interface) -> list[str]:
    entries = [interface.get("ipv4") or {}, *(interface.get("ipv4_secondaries") or ()), *(interface.get("ipv6") or ())]
    return [str(entry["address"]) for entry in entries if entry.get("address")]
