# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that travels between the steps of the role node."""

from __future__ import annotations

from typing import Any, Optional, TypedDict

from ..catalogue.finding import FindingData
from ..host.packages import OsFamily
from ..host.packet_filter import Table
from ..pipeline.types import Cluster, CommonParams, CommonState, CommonValidation, Host
from .firewall_types import FirewallParams, FirewallWanted, HostFirewall, Probe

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


class SharedDisk(TypedDict):
    """An entry of ``node_shared_disks``."""

    name: str
    wwid: str
    has_our_data: bool


class Needs(TypedDict, total=False):
    """What a role needs of the kernel and the clock. A need that is off is left out."""

    sysctl: dict[str, str]
    selinux: dict[str, str]
    time: list[str]
    #: the driver
    watchdog: list[str]
    #: what it sends from, beside the first address of each interface
    addresses: list[str]


class IdentityParams(TypedDict):
    """Who this host is, and the play that it is in."""

    name: str
    addresses: list[str]
    aliases: list[str]
    #: the prerequisites that this run may change; see scope.py
    scope: list[str]
    #: the system whose role runs; none for the role node
    systems: list[str]
    #: system -> its members
    clusters: dict[str, list[str]]
    #: the host names by which its systems find members
    needed_names: list[str]
    #: names of this host that have to resolve on it, to any address
    own_names: list[str]
    #: whether the run has --limit
    is_limited: bool


class NetworkParams(TypedDict):
    """The networks that the role configures."""

    networks: list[Network]
    cluster_address: str


class DiskParams(TypedDict):
    """The shared disks."""

    #: each is 'TARGET ADDRESS:PORT'
    sessions: list[str]
    shared_disks: list[SharedDisk]


class ServiceParams(TypedDict):
    """Packages and services."""

    packages: list[str]
    #: program -> its package on this distribution
    package_names: dict[str, str]
    #: unit -> 'started' or 'cluster'
    services: dict[str, str]


class NeedsParams(TypedDict):
    """What the host and its systems need."""

    own_needs: Needs
    #: system -> its needs
    needs: dict[str, Needs]


class PlainParams(CommonParams):
    """The variables that are taken as they are."""

    manage_hostname: bool
    #: None: only where a name is needed, or the block is there
    manage_hosts: Optional[bool]
    manage_ssh_trust: bool
    #: None: open the ports only in a firewalld or ufw that is switched on
    manage_firewall: Optional[bool]
    cluster_interfaces: list[str]
    network_manager: str
    replace_network_config: bool
    rollback_seconds: int
    time_servers: list[str]
    time_max_offset: float
    iscsi_initiator: str
    manage_multipath: bool
    stagger_updates: bool
    update_hour: int
    ignored_systems: list[str]


class Params(PlainParams, IdentityParams, FirewallParams, NetworkParams, DiskParams, ServiceParams, NeedsParams):
    """The checked variables of one host, and what its system needs."""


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


class State(CommonState, _OptionalState):
    """The result of the module node_info."""

    record: dict[str, RecordEntry]
    os_family: OsFamily
    hostname: str
    is_container: bool
    #: equal for hosts on one physical machine, as far as they can see that
    machine_id: str
    has_automatic_updates: bool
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


# What is wanted of each prerequisite. An empty value means that it is undone.


class NetworkWanted(TypedDict, total=False):
    """The networks, and the program that configures them."""

    manager: str
    networks: list[Network]


class HostnameWanted(TypedDict, total=False):
    """The host name."""

    name: str


class HostsWanted(TypedDict, total=False):
    """Our lines of /etc/hosts."""

    rows: list[str]


class SshWanted(TypedDict, total=False):
    """Our lines of the two files of SSH."""

    authorized_keys: list[str]
    known_hosts: list[str]
    #: system -> its members
    clusters: dict[str, list[str]]
    #: members that have no key yet
    without_key: list[str]
    #: missing in a record of 1.0.0, which may trust all hosts of a play
    is_by_cluster: bool


class TimeWanted(TypedDict, total=False):
    """The time service."""

    #: whether it has to be chrony
    is_chrony: bool
    servers: list[str]
    max_offset: float


class WatchdogWanted(TypedDict, total=False):
    """The watchdog driver."""

    module: str


class IscsiWanted(TypedDict, total=False):
    """The iSCSI sessions."""

    sessions: list[str]
    initiator: str


class DisksWanted(TypedDict, total=False):
    """The shared disks."""

    #: name -> WWID
    names: dict[str, str]
    is_multipath: bool


#: The time of automatic updates: the first hour of the cluster, and this node's own time.
UpdatesWanted = TypedDict("UpdatesWanted", {"from": int, "at": str}, total=False)


class Wanted(TypedDict, total=False):
    """What is wanted of a node. A prerequisite that is off is left out."""

    network: NetworkWanted
    hostname: HostnameWanted
    hosts: HostsWanted
    ssh: SshWanted
    firewall: FirewallWanted
    time: TimeWanted
    sysctl: dict[str, str]
    watchdog: WatchdogWanted
    selinux: dict[str, str]
    disks: DisksWanted
    iscsi: IscsiWanted
    packages: dict[str, bool]
    services: dict[str, str]
    updates: UpdatesWanted
    needs: dict[str, Needs]


class Before(TypedDict, total=False):
    """What an undo restores."""

    network: dict[str, Link]
    time: dict[str, str]
    sysctl: dict[str, str]
    selinux: dict[str, str]
    #: driver, WWID, session or unit -> whether it was there, or enabled, before
    watchdog: dict[str, bool]
    disks: dict[str, bool]
    iscsi: dict[str, bool]
    services: dict[str, bool]
    #: ``is_key_new``, if the role has made the key of root
    ssh: dict[str, bool]


class Values(TypedDict):
    """What depends on other members."""

    wanted: Wanted
    #: the prerequisites that this run leaves as they are
    kept: list[str]
    #: the addresses that this role gives to the other members
    peer_addresses: list[str]
    #: the WWIDs of disks that a member has taken before
    own_disks: list[str]
    probes: list[Probe]
    #: the traffic that its own firewall does not let out
    findings: list[FindingData]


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


class Config(TypedDict):
    """What has to change on a node."""

    #: by prerequisite, in their order. ``last`` is the change of the firewall when the daemons have changed.
    changes: dict[str, PlannedChange]
    packages: list[str]
    #: the prerequisites of the task files install, early and apply
    install: list[str]
    early: list[str]
    apply: list[str]
    diffs: list[str]
    probes: list[Probe]
    host: str
    #: what gates object to
    findings: list[FindingData]


NodeHost = Host[Params, State, Values]
NodeCluster = Cluster[Params, State, Values, Config, CommonValidation]
