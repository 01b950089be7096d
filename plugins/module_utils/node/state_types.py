# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that the modules of a node take and return. It stands apart from types.py, which no node needs."""

from __future__ import annotations

from typing import Any, Optional, TypedDict, Union

from ..host.packages import OsFamily
from ..host.packet_filter import Table

#: A firewall opening, as a variable declares it. ``from`` has host names, addresses and networks.
Opening = TypedDict(
    "Opening",
    {"name": str, "protocol": str, "port": Union[int, str, list[Union[int, str]]], "from": list[str]},
    total=False,
)


class PortGuard(TypedDict):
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
    #: the name of each opening that gets a ``PortGuard`` -> the openings with its ``server_ports``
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
    guards: dict[str, PortGuard]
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
    guard: PortGuard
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


#: The words of a command. If the first is "-", the command may fail.
Command = list[str]


class Network(TypedDict):
    """An interface or a bond with its addresses."""

    #: the variable that declares it
    variable: str
    name: str
    #: with prefix length
    addresses: list[str]
    #: the ports of a bond; empty for a plain interface
    ports: list[str]
    mode: str
    #: 0 leaves it as it is
    mtu: int
    gateway: str
    dns: list[str]


class Needs(TypedDict, total=False):
    """What a role needs of the kernel and the clock. A need that is off is left out."""

    sysctl: dict[str, str]
    selinux: dict[str, str]
    time: list[str]
    #: the driver
    watchdog: list[str]
    #: what it sends from, beside the first address of each interface
    addresses: list[str]
    #: what only the cluster may restart
    units: list[str]


class Link(TypedDict):
    """An interface."""

    addresses: list[str]
    #: its first static address of each IP version; the others may be VIPs
    primary_addresses: list[str]
    gateways: list[str]
    mac: str
    mtu: int
    master: str
    is_up: bool
    has_carrier: bool
    #: the UUID of its NetworkManager connection, or ''
    profile: str


class Disk(TypedDict):
    """A disk with all its paths."""

    #: device name -> its SCSI state
    paths: dict[str, str]
    sessions: list[str]
    is_multipath: bool
    is_busy: bool
    #: what it holds, in words; '' if it is blank or was not read
    content: str


class Clock(TypedDict):
    """The time of a node."""

    #: '' unless the clock is synchronised
    source: str
    #: seconds ahead of the source
    offset: Optional[float]


class Watchdog(TypedDict):
    """The watchdog device, and those of the requested drivers that exist and that are loaded."""

    has_device: bool
    available: list[str]
    loaded: list[str]


class Iscsi(TypedDict):
    """The open sessions, and those that iscsiadm has a record of."""

    sessions: list[str]
    records: list[str]


class Selinux(TypedDict):
    """The requested settings: those in force, and those that were set on this node."""

    now: dict[str, str]
    local: dict[str, str]
    #: see ``read_path_aliases``
    aliases: dict[str, str]


class Connection(TypedDict, total=False):
    """Ansible's SSH session; empty without one."""

    source: str
    port: int


class RecordEntry(TypedDict, total=False):
    """What the node has recorded about one prerequisite. ``Before`` and ``Wanted`` have the shapes."""

    before: Any
    wanted: Any
    #: whether a change has begun and not finished
    is_open: bool


class _OptionalState(TypedDict, total=False):
    """What is read only for a prerequisite that is requested or recorded."""

    #: the names in ``ResolvedOpening.cluster`` of which this node has no unit
    names_without_unit: list[str]
    links: dict[str, Link]
    has_bonding: bool
    #: unit of a cluster daemon -> the interfaces that it uses
    used_by: dict[str, list[str]]
    #: whether a network change waits for its rollback
    is_guarded: bool
    time: Clock
    #: the time servers whose names do not resolve
    unknown_names: list[str]
    #: each name that a member needs -> its addresses on this node
    resolved_names: dict[str, list[str]]
    local_addresses: list[str]
    watchdog: Watchdog
    iscsi: Iscsi
    #: by WWID
    disks: dict[str, Disk]
    disk_names: list[str]
    #: Added on the controller: its time before and after it has read the node.
    read_between: list[float]
    #: see ``Params``
    package_names: dict[str, str]


class Reading(_OptionalState):
    """The result of the module node_info."""

    running: bool
    problems: list[str]
    record: dict[str, RecordEntry]
    os_family: OsFamily
    hostname: str
    is_container: bool
    #: equal for hosts on one physical machine, as far as they can see that
    machine_id: str
    has_automatic_updates: bool
    has_needrestart: bool
    #: by cloud-init, at each boot
    is_hosts_file_rewritten: bool
    has_selinux: bool
    programs: list[str]
    #: path -> text
    files: dict[str, str]
    connection: Connection
    #: of the units that the prerequisites use: those that exist, that run, and that start at boot
    units: list[str]
    active: list[str]
    enabled: list[str]
    #: the units of cluster daemons that run
    daemons: list[str]
    #: how the kernel's rules differ from the openings
    firewall: list[str]
    host_firewall: HostFirewall
    #: the rules in force
    filter_tables: list[Table]
    #: For systems with ``MemberPorts``: the patterns that match a file, the TCP ports that wait for other hosts,
    #: and whether the kernel refuses nftables, as in some containers.
    member_files: list[str]
    listening_ports: list[int]
    is_nft_refused: bool
    missing_packages: list[str]
    sysctl: dict[str, str]
    selinux: Selinux
    #: the node's time, in seconds since 1970
    now: float


class Guard(TypedDict, total=False):
    """What a network change needs for its test and its rollback."""

    coming: list[Network]
    going: list[Network]
    #: the commands of the rollback
    back: list[Command]
    #: the addresses that have to answer
    reach: list[str]
    #: the time until the rollback
    seconds: int


class Undo(TypedDict, total=False):
    """What takes a setting back, beside its former files."""

    #: before the former files are back, and after that
    first: list[Command]
    commands: list[Command]
    #: those that the change sets
    kernel_settings: dict[str, str]
    #: only for the last change of the firewall: the files that it replaces
    files: dict[str, str]


class PlannedChange(TypedDict):
    """One change on one node: the argument of the module node_apply."""

    prerequisite: str
    action: str
    reasons: list[str]
    clients: str
    packages: list[str]
    first: list[Command]
    files: dict[str, str]
    commands: list[Command]
    #: what is recorded; ``wanted`` is None for a change that has no record
    before: Any
    wanted: Any
    is_early: bool
    guard: Guard
    #: None if a way back leaves it
    undo: Optional[Undo]
