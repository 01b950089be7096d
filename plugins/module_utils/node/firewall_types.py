# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data about firewalls that travels between the steps of the role node."""

from __future__ import annotations

from typing import TypedDict, Union

#: A firewall opening, as a variable declares it. ``from`` has host names, addresses and networks.
Opening = TypedDict(
    "Opening",
    {"name": str, "protocol": str, "port": Union[int, str, list[Union[int, str]]], "from": list[str]},
    total=False,
)


class Guard(TypedDict):
    """Keeps the other users of a node from a port without a login."""

    #: who may use it, beside root. The daemon runs as the first.
    users: list[str]
    #: those of all members
    ports: list[str]
    #: where only these users may answer, because a client would send its password or its sessions there
    server_ports: list[str]
    #: whether the daemon also listens on other addresses than the one that the members know
    has_loopback: bool


class _Guarded(TypedDict, total=False):
    #: the name of each opening that gets a ``Guard`` -> the openings with its ``server_ports``
    guarded: dict[str, list[str]]
    users: list[str]
    has_loopback: bool


class MemberPorts(_Guarded):
    """The ports that only the members of a system need."""

    #: the names of their openings
    openings: list[str]
    #: a pattern for the files that a node has from its first start until the uninstall
    files: str


class FirewallParams(TypedDict):
    """What the firewall opens, and for whom."""

    #: those of the systems, then those of the inventory
    firewall_openings: list[Opening]
    system_openings: list[Opening]
    #: system -> what tells the cluster of this play from others of that system on the host
    cluster_names: dict[str, str]
    #: the names of the ``node_firewall_openings`` that the play sets, and not the inventory
    play_openings: list[str]
    firewall_addresses: list[str]
    #: path -> text of the firewall tool and its unit
    firewall_files: dict[str, str]
    #: the names of the systems' openings that a cluster works without
    optional_openings: list[str]
    #: by system
    member_ports: dict[str, MemberPorts]
    has_multicast: bool
    #: the TCP ports of the clients, as far as they are known
    client_ports: list[int]
    has_unknown_client_port: bool
    #: the systems whose ``SYSTEM_client_sources`` is empty
    systems_without_clients: list[str]


class FirewallWanted(TypedDict, total=False):
    """The openings of this play."""

    files: dict[str, str]
    openings: list[Opening]
    #: member -> the addresses that its packets come from
    sources: dict[str, list[str]]
    systems: list[str]
    #: opening -> the systems that it belongs to
    owners: dict[str, list[str]]
    cluster_names: dict[str, str]
    ignored: list[str]
    #: whether all ports are closed to other sources. If not, only those of the openings in ``closed`` are.
    is_exclusive: bool
    closed: list[str]
    guards: dict[str, Guard]
    #: whether the host has no firewall in which the role opens ports
    is_closing_only: bool


class OutgoingRule(TypedDict):
    """A rule of ufw that lets packets out. ``protocol`` and ``ports`` may be "any"."""

    protocol: str
    #: such as "80,443" or "5404:5412"
    ports: str
    destination: str


class _Outgoing(TypedDict, total=False):
    #: only if ufw blocks outgoing packets by default
    outgoing_rules: list[OutgoingRule]


class HostFirewall(_Outgoing):
    """The operator's firewall on a node."""

    #: firewalld, ufw, nftables, or '' if nothing drops packets by default
    name: str
    #: [first, last] of the TCP ports that the operator's rules name
    tcp_ranges: list[list[int]]
    #: the IP versions for which a rule names VRRP, and whether one names its multicast group
    vrrp_versions: list[int]
    names_vrrp_group: bool


class Probe(TypedDict):
    """Packets to another node. It is enough if one address and one port let them in."""

    protocol: str
    addresses: list[str]
    ports: list[int]
    #: the subject of the finding if none does: the name of an opening, or a port
    name: str
    error: str
    remedy: str


class _Marks(TypedDict, total=False):
    #: the systems that it belongs to; an upgraded node may have openings without them
    systems: list[str]
    #: whether its ports are closed to other sources even if the file is not exclusive
    is_closed: bool
    guard: Guard
    #: see ``FirewallParams.cluster_names``; missing if it belongs to no single cluster
    cluster: str


class ResolvedOpening(_Marks):
    """An opening as the tool reads it."""

    name: str
    protocol: str
    ports: list[str]
    #: addresses and networks
    sources: list[str]


class OpeningsFile(TypedDict, total=False):
    """The file that the tool reads. It is empty before the first run."""

    #: host -> its addresses, so that a member that is down stays admitted
    hosts: dict[str, list[str]]
    openings: list[ResolvedOpening]
    #: see ``FirewallWanted``; true if it is missing
    is_exclusive: bool
    #: see ``FirewallWanted``; false if it is missing
    is_closing_only: bool
