# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the systems that move VIPs."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Sequence
from typing import Any, Union

from ..differences import list_equal
from ..facts import AnyFacts
from ..finding import Finding, NotChecked, Outcome
from ..rule import Rule

_Address = Union[ipaddress.IPv4Interface, ipaddress.IPv6Interface]


def _list_vips(facts: AnyFacts) -> list[str]:
    return sorted({vip.partition("/")[0] for member in facts.members for vip in member.vips if "fe80:" not in vip})


def _may_have_other_members(facts: AnyFacts) -> bool:
    """A sound member that does not take the VIP hears a holder. With multicast, no file names the other members."""
    return (facts.is_partial or len(facts.hosts) == 1) and any(member.can_serve for member in facts.members)


def _check_holders(facts: AnyFacts) -> Iterator[Outcome]:
    for vip in _list_vips(facts):
        holders = list(dict.fromkeys(member.host for member in facts.members if vip in member.held_vips))
        if len(holders) > 1:
            for host in holders:
                yield Finding(host, f"{vip} is on {len(holders)} hosts", subject=vip, command="ip address")
        elif not holders and _may_have_other_members(facts):
            reason = f"{vip} is on none of the hosts that were read, and may be on another one"
            yield NotChecked(reason, hides_service=True)
        elif not holders:
            yield Finding("", f"no member has {vip}", subject=vip, remedy="Read the logs of the members")


VIP_HOLDERS: Rule[Any, Any] = Rule(
    "vip-not-on-one-host",
    "high",
    "service",
    needs=["runtime"],
    check=_check_holders,
    title="A VIP is on two hosts, or on none",
    consequence="Some clients reach the wrong host, or none is served",
    remedy="Check that the members hear each other: their cables, their firewalls and their configuration",
    source="github.com/acassen/keepalived/issues/2649",
    is_transient=True,
)


def _check_standby(facts: AnyFacts) -> Iterator[Outcome]:
    able = list(dict.fromkeys(member.host for member in facts.members if member.can_serve))
    if len(able) != 1:
        return
    others = [member for member in facts.members if member.host != able[0]]
    if facts.is_partial and not facts.absent:
        yield NotChecked(f"only {able[0]} can serve, of the members that were read")
        return
    is_alone = not others and not facts.absent
    yield Finding(
        "",
        f"no node can take over if {able[0]} fails",
        is_intended=not is_alone and all(member.is_drained or member.manual_stop for member in others),
        critical_hosts=able,
        level="medium" if is_alone else None,
        remedy="Add a second member" if is_alone else "",
    )


NO_STANDBY: Rule[Any, Any] = Rule(
    "no-standby",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_standby,
    title="Only one member can serve",
    consequence="Its loss ends the service",
    remedy="Bring another member back",
    source="the running members",
    is_transient=True,
)


def _check_real_servers(facts: AnyFacts) -> Iterator[Finding]:
    vips = [vip for vip in _list_vips(facts) if "." in vip]
    for host, machine in facts.machines.items():
        hidden = [entry["address"] for entry in machine["interfaces"].get("lo", ()) if entry["address"] in vips]
        names = ("all", *(name for name in machine["interfaces"] if name != "lo"))
        settings = {machine["sysctl"].get(f"net.ipv4.conf.{name}.arp_ignore") for name in names} - {None}
        if hidden and settings == {"0"}:
            command = "sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2"
            yield Finding(host, f"it has {hidden[0]} on lo, and arp_ignore is 0", subject=hidden[0], command=command)


REAL_SERVER_ARP: Rule[Any, Any] = Rule(
    "real-server-answers-arp",
    "high",
    "service",
    needs=["files", "machine"],
    check=_check_real_servers,
    title="A real server answers ARP for the VIP",
    consequence="Clients bypass the balancer",
    remedy="Set net.ipv4.conf.all.arp_ignore=1 and arp_announce=2 there, also in /etc/sysctl.d",
    source="the kernel's ip-sysctl.rst",
)


def _check_secondaries(facts: AnyFacts) -> Iterator[Finding]:
    """The first address of a subnet is the primary one. If that is a VIP, the others go with it."""
    for member in facts.members:
        machine = facts.machines[member.host]
        settings = {value for name, value in machine["sysctl"].items() if name.endswith("promote_secondaries")}
        if settings != {"0"}:
            continue
        vips = [ipaddress.ip_interface(vip) for vip in member.vips]
        addresses = [
            ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}")
            for entries in machine["interfaces"].values()
            for entry in entries
        ]
        fixed_networks = {address.network for address in addresses if address not in vips}
        pairs = [(str(vip.ip), str(vip.network)) for vip in vips if vip.version == 4]
        for names, network in list_equal(pairs):
            if ipaddress.ip_network(network) not in fixed_networks:
                command = "sysctl -w net.ipv4.conf.all.promote_secondaries=1"
                yield Finding(member.host, f"{', '.join(names)} are alone in {network}", "", network, command=command)


VIPS_LEAVE_TOGETHER: Rule[Any, Any] = Rule(
    "vips-leave-together",
    "high",
    "failover",
    needs=["files", "machine"],
    check=_check_secondaries,
    title="Removing one VIP removes others",
    consequence="When the first one moves, the kernel deletes the other addresses of its subnet",
    remedy="Set net.ipv4.conf.all.promote_secondaries=1 in /etc/sysctl.d, or write the VIPs with /32",
    source="github.com/acassen/keepalived/issues/442",
)


def _list_fixed_addresses(facts: AnyFacts) -> list[tuple[str, str, _Address]]:
    """Return host, interface and address, for each address by which other machines can always reach a host."""
    vips = _list_vips(facts)
    return [
        (host, name, ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}"))
        for host, machine in facts.machines.items()
        for name, entries in machine["interfaces"].items()
        for entry in entries
        if entry["scope"] == "global" and name != "lo" and entry["address"] not in vips
    ]


def _check_routes(facts: AnyFacts) -> Iterator[Finding]:
    """Linux takes the route with the longest prefix. On lo, each IPv4 address of the prefix counts as its own."""
    addresses = _list_fixed_addresses(facts)
    for member in facts.members:
        for vip, interface in member.vip_interfaces.items():
            network = ipaddress.ip_interface(vip).network
            is_local = interface == "lo" and network.version == 4
            hidden = [
                (peer, name)
                for host, name, own in addresses
                if host == member.host and name != interface and (is_local or network.prefixlen > own.network.prefixlen)
                for peer, _name, address in addresses
                if peer != host and address.ip in network and address.ip in own.network
            ]
            for peer, name in hidden[:1]:
                text = f"with {vip} on {interface}, it no longer reaches {peer} on {name}"
                yield Finding(member.host, text, subject=vip)


VIP_HIDES_MEMBERS: Rule[Any, Any] = Rule(
    "vip-hides-members",
    "high",
    "failover",
    needs=["files", "machine"],
    check=_check_routes,
    title="A VIP takes the route to other members away",
    consequence="Its holder is cut off, and then the next one. Pacemaker fences one node after the other",
    remedy="Put the VIP on the interface of that network, or write it with /32",
    source="ip-address(8)",
)


def _check_interfaces(facts: AnyFacts) -> Iterator[Finding]:
    """A request cannot show this: Linux answers ARP for an IPv4 address on all interfaces.

    An interface without a fixed address may be a second port in the network of the VIP. So it has the level medium:
    the plan refuses to put a VIP there, but verify only warns.
    """
    addresses = _list_fixed_addresses(facts)
    for member in facts.members:
        own = [(name, address.network) for host, name, address in addresses if host == member.host]
        for vip, interface in member.vip_interfaces.items():
            address = ipaddress.ip_interface(vip).ip
            fitting = [name for name, network in own if address in network]
            if not fitting or interface in (*fitting, "lo"):
                continue
            text = f"{address} is set to {interface}, but its network is on {fitting[0]}"
            if any(name == interface for name, _network in own):
                yield Finding(member.host, text, subject=vip)
            elif interface in facts.machines[member.host]["interfaces"]:
                text += f", and {interface} has no fixed address"
                yield Finding(member.host, text, subject=vip, level="medium", refusal="new")


VIP_ON_WRONG_INTERFACE: Rule[Any, Any] = Rule(
    "vip-on-wrong-interface",
    "high",
    "failover",
    needs=["files", "machine"],
    check=_check_interfaces,
    title="A VIP is on the interface of another network",
    consequence="Clients do not learn that it has moved, and go on sending to the former holder",
    remedy="Put the VIP on the interface of its network",
    source="arp_ignore in the kernel's ip-sysctl.rst",
)


RULES: Sequence[Rule[Any, Any]] = (
    VIP_HOLDERS,
    NO_STANDBY,
    REAL_SERVER_ARP,
    VIPS_LEAVE_TOGETHER,
    VIP_HIDES_MEMBERS,
    VIP_ON_WRONG_INTERFACE,
)
