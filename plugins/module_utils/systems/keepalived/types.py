# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that travels between the steps of keepalived."""

from __future__ import annotations

from typing import Literal, Optional, TypedDict

from ...catalogue.facts import Facts
from ...catalogue.finding import FindingData
from ...catalogue.rule import Rule
from ...host.files import FileEntry
from ...host.listeners import Offer
from ...host.network import AddressProbe, Interfaces
from ...host.packages import OsFamily
from ...host.start_programs import StartPrograms
from ...pipeline.rendered_files import RenderedFile
from ...pipeline.types import Action, Cluster, CommonParams, CommonValidation, DaemonState, Host, Node
from .config.routers import Router
from .config.virtual_servers import RealServer, VirtualServer
from .config.weights import WeightedCheck


class ScriptValues(TypedDict):
    """One ``vrrp_script`` block for ``health_checks`` or ``cloud_address``. It has to run as root."""

    #: the name of the block, which the instance has to track
    name: str
    #: the command line
    script: str
    #: in whole seconds
    interval: int
    #: in whole seconds; the script ends the user's command earlier
    timeout: int
    #: failures until it counts as failed
    fall: int
    #: successes until it counts as passed
    rise: int
    #: lines for ``virtual_routes`` of the instance, by which the script sees that this node is master
    routes: list[str]


class InstanceParams(TypedDict):
    """The part of an entry of ``keepalived_instances`` that other hosts need. Unset strings are empty."""

    name: str
    interface: str
    network: str
    is_unicast: bool
    preferred: str
    priorities: dict[str, int]
    #: whether it tracks anything with a weight, also through a sync group
    is_weighted: bool
    #: whether a check other than ``arp_check`` needs the addresses of the other members
    needs_peers: bool
    #: None if the inventory leaves it open, and the instance can have it
    arp_check: Optional[bool]
    #: without prefix lengths
    addresses: list[str]
    has_ah: bool
    #: from ``options``, or ''
    mcast_src_ip: str
    #: 4, 6, or both
    families: list[int]


class RoleParams(CommonParams):
    """The variables that Python reads as they are."""

    priority_start: int
    priority_step: int
    script_user: str
    script_dir: str
    maintenance_file: str
    config_dir: str
    service_name: str
    binary: str
    runtime_dir: str
    unit_dir: str
    sysctl_path: str
    tmpfiles_path: str
    host_extra: str
    packages: list[str]
    version: str
    enabled: bool
    replace_config: bool
    listen_seconds: float


class Params(RoleParams):
    """The checked variables of one host."""

    instances: list[InstanceParams]
    #: the addresses of ``keepalived_instances``, without prefix lengths
    vips: list[str]
    #: see ``UnitValues``
    options_variable: str
    #: instance, network or interface -> the addresses from which this host sends adverts there
    addresses: dict[str, list[str]]
    #: as in ``ConfValues``, but without the peers
    scripts: dict[str, list[ScriptValues]]
    needs_curl: bool
    #: the units that steadfast-check watches
    services: list[str]
    sysctl: dict[str, str]
    has_dynamic_interfaces: bool
    secrets: list[str]
    warnings: list[str]


class InstanceState(TypedDict):
    """A VRRP instance, as the running daemon reports it."""

    #: master, backup, fault, init, deleted or stop
    state: str
    virtual_router_id: int
    interface: str
    version: int
    priority: int
    effective_priority: int
    #: in seconds
    advert_interval: float
    #: without prefix lengths
    addresses: list[str]
    #: in seconds since 1970
    last_transition: float
    adverts_sent: int
    adverts_received: int
    became_master: int
    #: whether it drops the packets for its addresses when it is master
    drops_packets: bool


class Line(TypedDict):
    """A setting that members compare. See ``Setting``."""

    value: str
    location: str
    is_digest: bool


class Files(TypedDict):
    """What the rules know of the keepalived.conf of one node, be it the present or the new one. It has no secrets."""

    #: The instances, with includes and conditions resolved on the node. Passwords are hashed.
    routers: list[Router]
    #: whether it lets keepalived wait for interfaces
    has_dynamic_interfaces: bool
    #: see ``Member.findings``
    file_findings: list[FindingData]
    weighted_checks: list[WeightedCheck]
    #: the file that drains the node, or ''
    maintenance_file: str
    virtual_servers: list[VirtualServer]
    #: the instances that track nothing
    unchecked_instances: list[str]
    #: the parts that the parser does not understand
    unreadable: list[str]
    included_paths: list[str]
    #: each keyword of ``global_defs`` -> its file and line
    global_keywords: dict[str, str]
    #: the instances with ``state MASTER``
    initial_masters: list[str]
    #: the lines that may differ between members, but seldom should
    settings: dict[str, Line]
    #: see ``Member.shared``
    shared: dict[str, Line]
    #: see ``Header``
    shared_hash: str
    is_edited: bool
    #: only for the present file: the checked units that do not start at boot
    disabled_services: list[str]


class Export(TypedDict):
    """The files of one node, with their secrets."""

    text: str
    #: the pattern of each include -> path and text of its files
    includes: dict[str, list[tuple[str, str]]]
    #: the user of the scripts if the file names none
    script_user: str
    options: list[str]


class ScriptFailure(TypedDict):
    """A check that fails, or a notify script whose last run has failed."""

    #: starting: a health check that has not passed yet. takeover: the notify script of the present master.
    #: unknown: the same without a result, if nothing else brings the clients to that master
    #: dropped: a check that is in the file, and that the daemon does not run
    kind: Literal["check", "starting", "notify", "takeover", "unknown", "dropped"]
    name: str
    #: without its arguments, which may be secret
    program: str
    user: str
    #: such as ``exit code 1``; '' if it is not known
    error: str
    #: for a notify script: the file that has this result
    result_path: str


class CloudRoute(TypedDict):
    """An address that the provider has to route to this node."""

    #: why it may be routed elsewhere, or ''
    error: str
    has_status_command: bool


class Delays(TypedDict):
    """Seconds that an instance needs beside the timers of VRRP; 0 if it does not have that part."""

    #: until its slowest check of a service fails
    check: float
    #: until ``firewall_check`` fails
    firewall: float
    #: until a call to the provider has ended
    cloud: float
    #: until the master notices that another node has taken its cloud address
    cloud_repeat: float


class VirtualService(TypedDict):
    """A virtual server, as the kernel has it."""

    server: VirtualServer
    is_loaded: bool
    serving: list[RealServer]
    #: those that have no check, and cannot be asked
    unknown: list[RealServer]
    #: Address of each that serves -> whether a client would get its answers; None if that cannot be tried.
    #: Only with the part slow, on the node that has the address.
    paths: dict[str, Optional[bool]]


class DropRule(TypedDict):
    """The rule by which an instance drops the packets for its addresses."""

    #: what waits for clients at these addresses on this node, such as ``nginx (tcp/80)``
    services: list[str]
    #: whether a packet was dropped; None on a backup, or if that cannot be tried
    is_in_force: Optional[bool]


class State(DaemonState):
    """See RETURN of the module keepalived_info."""

    pid: int
    is_enabled: bool
    unit: str
    instance: str
    error: str
    holds: list[str]
    start_programs: list[StartPrograms]
    checked_names: list[str]
    config_id: str
    binary: str
    version: str
    files: Optional[Files]
    instances: dict[str, InstanceState]
    held_here: list[str]
    offers: list[Offer]
    standby_offers: list[Offer]
    delays: dict[str, Delays]
    vips: list[str]
    config_file: str
    is_foreign: bool
    is_edited: bool
    shared_hash: str
    members: list[str]
    maintenance_file: str
    is_in_maintenance: bool
    is_drained_by_move: bool
    preempting: list[str]
    interfaces: Interfaces
    default_interface: str
    macs: list[str]
    neighbours: dict[str, str]
    os_family: OsFamily
    has_selinux: bool
    not_checked: list[str]
    failed_scripts: list[str]
    fault_causes: dict[str, list[str]]
    script_failures: list[ScriptFailure]
    virtual_services: list[VirtualService]
    not_primary: list[str]
    drop_rules: dict[str, DropRule]
    cloud_addresses: dict[str, CloudRoute]
    lost_interfaces: dict[str, str]
    arp_checks: dict[str, bool]


class VrrpValues(TypedDict):
    """One ``vrrp_instance`` block."""

    #: the name of the entry; with IPv4 and IPv6 addresses, the second block ends in ``_6``
    name: str
    #: 4 or 6
    family: int
    #: the interface of this host
    interface: str
    #: the priority of this host
    priority: int
    #: the priority of each member, by its inventory name
    priorities: dict[str, int]
    #: whether it tracks anything with a weight, also through a sync group
    is_weighted: bool
    #: the address of this host; empty for multicast, and for a group of one node
    unicast_src_ip: str
    #: the addresses of the other members; empty for multicast
    unicast_peers: list[str]
    #: the addresses of the other members for ``arp_check``, ``firewall_check`` and ``health_checks``; else empty
    peers: list[str]
    #: the addresses from which they send adverts; empty without ``peers``
    senders: list[str]
    #: whether its adverts have an authentication header
    has_ah: bool
    #: the address of this host that they know; empty without ``peers``
    source: str


class ConfValues(TypedDict):
    """``computed`` in keepalived.conf.j2."""

    #: For the name of each entry of ``keepalived_instances``: its blocks, one for each address family.
    instances: dict[str, list[VrrpValues]]
    #: For the same names: the scripts that the entry needs.
    scripts: dict[str, list[ScriptValues]]


class UnitValues(TypedDict):
    """``computed`` in the drop-in of the unit."""

    #: the variable of the environment in which the distribution's unit has the options of the daemon
    options_variable: str
    #: whether the rendered keepalived.conf has a ``virtual_server``; included files are not searched
    has_virtual_servers: bool
    #: whether a script of the rendered keepalived.conf has to read home directories
    needs_homes: bool
    #: whether SELinux is enforcing or permissive
    has_selinux: bool


class OtherRouter(TypedDict):
    """An instance of another group in the inventory."""

    host: str
    name: str
    virtual_router_id: int
    families: list[int]
    networks: list[str]


class Values(TypedDict):
    """The values that depend on several hosts."""

    conf: ConfValues
    #: for the name of each entry of ``keepalived_instances``: whether it gets ``arp_check``
    arp_checks: dict[str, bool]
    #: all known addresses of the members
    member_addresses: list[str]
    other_routers: list[OtherRouter]
    #: random, and equal for all hosts of a run: with it, nodes can show that their passwords are equal
    salt: str


class Config(TypedDict):
    """The files of one node, and what else its validation needs."""

    conf: RenderedFile
    drop_in: FileEntry
    support_files: list[FileEntry]
    service_name: str
    binary: str
    runtime_dir: str
    sysctl: dict[str, str]
    #: the path units that restart a service when its check asks for that
    restart_units: list[str]
    needs_curl: bool
    services: list[str]
    user: str
    enabled: bool
    is_stopped_by_hand: bool
    #: the interfaces that the running daemon uses again only after a restart
    lost_interfaces: list[str]
    package: str
    #: as the package manager takes them, with the version
    packages: list[str]
    version: str
    member_addresses: list[str]
    listen_seconds: float
    salt: str


class Change(TypedDict):
    """The action that a new configuration needs on one node, and its effects."""

    action: Action
    reasons: list[str]
    #: why nodes with the old and with the new configuration would not hear each other
    split_brain_risks: list[str]
    #: what all nodes have to load at the same moment
    synchronized_changes: list[str]
    #: those of ``reasons`` that are not about a password
    other_reasons: list[str]
    #: the virtual servers, real servers, routes and rules that the new configuration no longer has
    removed: list[str]
    #: whether a VIP gets another interface
    changes_interface: bool
    #: whether any route or rule differs
    changes_routes: bool
    #: the instances that get a check which has not run on this node yet
    newly_checked: list[str]
    #: seconds after the change in which the node looks healthy although a new check fails
    trial_s: int
    #: whether a new master runs the same notify scripts as before. They may start a service that is slow.
    keeps_notify: bool
    #: the instances whose sync group gets a new one. keepalived then elects their master again.
    regrouped: list[str]


class Validation(CommonValidation, Change, Files):
    """The result of ``validate_node``."""

    is_installed: bool
    #: the packages that the checks need, and that the node lacks
    check_packages: list[str]
    #: what the tag install has to add
    missing: list[str]
    #: the zipapps of steadfast-run that the new one replaces
    leftovers: list[str]
    #: the longest timeout of a health check in the present configuration
    longest_check_s: int
    new_addresses: list[AddressProbe]
    #: as systemd says it, such as "enabled" or "masked"
    unit_file_state: str
    #: whether systemd has read the unit, and the change leaves it as it is
    is_unit_current: bool
    #: whether a unit that restarts a service is not installed or not enabled
    has_disabled_units: bool
    #: such units of the checks that the change removes
    obsolete_units: list[str]
    #: whether the present file has text that the role did not write
    needs_backup: bool


KeepalivedHost = Host[Params, State, Values]
KeepalivedNode = Node[Params, State, Values, Config, Validation]
KeepalivedCluster = Cluster[Params, State, Values, Config, Validation]
KeepalivedFacts = Facts[Files, State]
KeepalivedRule = Rule[Files, State]
