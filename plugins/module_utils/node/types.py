# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that travels between the steps of the role node."""

from __future__ import annotations

from typing import Optional, TypedDict

from ..catalogue.finding import FindingData
from ..catalogue.reader import StateParts
from ..pipeline.types import Cluster, CommonParams, CommonValidation, Host
from .state_types import FirewallParams, FirewallWanted, Link, Needs, Network, PlannedChange, Probe, Reading


class SharedDisk(TypedDict):
    """An entry of ``node_shared_disks``."""

    name: str
    wwid: str
    has_our_data: bool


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
    watchdog_blocked_modules: list[str]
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


# What is wanted of each prerequisite. An empty value means that it is undone.


class State(StateParts, Reading):
    """The result of the module node_info, as the steps take it."""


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


class TimeWanted(TypedDict, total=False):
    """The time service."""

    #: whether it has to be chrony
    is_chrony: bool
    servers: list[str]
    max_offset: float


class WatchdogWanted(TypedDict, total=False):
    """The watchdog driver."""

    module: str
    #: other drivers that must not take its place
    blocked: list[str]


class NeedrestartWanted(TypedDict, total=False):
    """The units that needrestart must leave alone."""

    units: list[str]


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
    needrestart: NeedrestartWanted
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


class Config(TypedDict):
    """What has to change on a node."""

    #: by prerequisite, in their order. ``last`` is the change of the firewall when the daemons have changed.
    changes: dict[str, PlannedChange]
    #: ``first`` and ``last`` -> what undoes these changes if they cut Ansible off
    timers: dict[str, PlannedChange]
    packages: list[str]
    diffs: list[str]
    probes: list[Probe]
    host: str
    #: what gates object to
    findings: list[FindingData]


NodeHost = Host[Params, State, Values]
NodeCluster = Cluster[Params, State, Values, Config, CommonValidation]
