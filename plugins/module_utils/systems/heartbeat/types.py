# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that travels between the steps of the role heartbeat."""

from __future__ import annotations

from typing import Literal, Optional, TypedDict

from ...catalogue.exposure import Exposure
from ...catalogue.facts import Facts
from ...catalogue.finding import FindingData
from ...catalogue.rule import Rule
from ...host.files import FileEntry
from ...host.listeners import Offer
from ...host.network import AddressProbe, Interfaces
from ...host.start_programs import StartPrograms
from ...pipeline.rendered_files import RenderedFile, format_mark
from ...pipeline.types import Action, Cluster, CommonParams, CommonValidation, DaemonState, Host, Node
from .config.status import ScriptFailure, Status

Direction = Literal["", "forward", "back"]
#: By these words the role recognises its own files.
MARK = format_mark("heartbeat")
#: The directive of ha.cf that may contain a password.
SECRET_DIRECTIVE = "stonith_host"  # noqa: S105 - a name or text, no secret


class Link(TypedDict, total=False):
    """An entry of ``heartbeat_links``, as far as the role needs it to find devices and addresses."""

    type: Literal["ucast", "bcast", "mcast", "serial"]
    device: str
    network: str
    peer_addresses: list[str]
    baud: int


class Params(CommonParams):
    """The checked variables of one host. Templates read the other variables directly."""

    #: in lower case
    node_name: str
    links: list[Link]
    link_addresses: dict[str, str]
    cluster_network_enabled: bool
    #: ``node_cluster_address`` without its prefix length, or ''
    cluster_address: str
    #: the addresses of ``heartbeat_vip_groups``
    vips: list[str]
    #: the names of its services, without arguments
    services: list[str]
    #: the UDP ports that the role opens; None if it does not manage the firewall
    open_ports: Optional[list[str]]
    key: str
    #: the signing key in the node's authkeys, or ''
    present_key: str
    #: that whole file
    present_authkeys: str
    #: keys, fence parameters and the files of hooks
    secrets: list[str]
    #: with ``keep_config``: the node's ha.cf
    present_ha_cf: str
    #: whether the node has an authkeys that the role did not write
    has_foreign_authkeys: bool
    #: also true during a migration
    keep_config: bool
    replace_config: bool
    migration: Direction
    #: the programs in notify.d, also those to remove
    hooks: list[FileEntry]
    #: the files that hooks read
    hook_files: list[FileEntry]
    metrics_textfile_directory: str
    service_units: list[str]
    config_dir: str
    unit_dir: str
    service_name: str
    zipapp_path: str
    hbctl_path: str
    classic_tools: Literal["auto", "present", "absent"]
    python: str
    user: str
    client_group: str
    enabled: bool


class Line(TypedDict):
    """A setting that members compare. See ``Setting``."""

    value: str
    location: str
    is_digest: bool


class Files(TypedDict):
    """What the rules know of the three files of one node, be they the present or the new ones. It has no secrets."""

    directory: str
    #: as the daemon calls itself
    node: str
    nodes: list[str]
    #: each directive of ha.cf -> file and line of its first use; '' -> the file
    lines: dict[str, str]
    #: see ``Member.peers``
    peers: dict[str, str]
    deadtime_ms: int
    initdead_ms: int
    #: interfaces and serial ports
    links: list[str]
    ports: list[int]
    #: of its ucast lines
    targets: list[str]
    multicast_groups: list[str]
    #: whether it has a broadcast or a serial link
    reaches_all: bool
    #: only for new files: the addresses that the variables give this node for its links
    addresses: list[str]
    #: each interface with broadcast or multicast -> group and port
    channels: dict[str, str]
    #: with prefix lengths only for Linux-HA: our daemon deletes one without losing the others of its subnet
    vips: list[str]
    #: see ``Member``
    vip_interfaces: dict[str, str]
    #: the name of each service -> file and line
    services: dict[str, str]
    #: the same for those that two nodes must never run at once, each with its device: ``Filesystem::/dev/sdb1``
    storage: dict[str, str]
    are_services_watched: bool
    is_network_watched: bool
    #: the interfaces of VIPs that have neither a link nor a ping node
    unwatched_devices: list[str]
    has_fencing: bool
    authkeys_mode: int
    exposures: list[Exposure]
    #: see ``Member.shared``
    shared: dict[str, Line]
    #: of the daemon's parser, and of the rule for root's commands
    errors: list[FindingData]
    not_checked: list[str]


class ExpectedData(TypedDict):
    """See ``Expected``."""

    absent: list[str]
    groups: Optional[list[str]]
    configuration_hash: str


class DeadLink(TypedDict):
    """A link over which Linux-HA no longer hears a peer."""

    link: str
    peer: str


class _NodeState(DaemonState):
    """What every node reports, whether or not its daemon runs."""

    held_here: list[str]
    #: why the daemon does not answer, or ''
    error: str
    expected: ExpectedData


class RunningState(_NodeState, total=False):
    """What a node reports if its daemon answers."""

    node: str
    state: str
    holders: dict[str, Optional[str]]
    peers: dict[str, str]
    #: each unit of a service that this node could not start -> masked, or not-found
    unusable_units: dict[str, str]
    #: the units of services that start at boot by themselves
    boot_units: list[str]
    #: only with the part slow: the addresses of peers for which the network answers ARP
    answered_peers: list[str]
    start_programs: list[StartPrograms]
    #: Only with the part files: the services that have no script, agent or unit, and the dead links of Linux-HA.
    missing_services: list[FindingData]
    dead_links: list[DeadLink]
    #: the time of the reading, if the daemon runs the configuration that is in its files
    loaded_at: float
    #: the interfaces and serial ports in its ha.cf; missing if that cannot be parsed
    link_devices: list[str]
    #: each held group with health checks -> the longest time until one of them notices a fault (ms)
    detection_ms: dict[str, int]
    #: each held group with a cloud address -> why that may lead elsewhere, or ''; None without a status command
    cloud_errors: dict[str, Optional[str]]
    #: each such group -> the timeout of its assign command (ms)
    assign_ms: dict[str, int]
    #: whether it resets a silent peer before it takes a group
    has_fencing: bool
    #: without those of scripts that were changed since
    failed_scripts: list[ScriptFailure]
    #: the keys of the groups that return to this node when it comes back
    failback_groups: list[str]
    status: Status


class State(RunningState):
    """The result of the module heartbeat_info."""

    #: 0 if no daemon has a process
    pid: int
    #: '' if there is none
    unit: str
    version: str
    #: whether the daemon is the C one
    is_linux_ha: bool
    #: whether that is asked. If not, it counts as a daemon that does not answer.
    is_asked: bool
    files: Optional[Files]
    offers: list[Offer]
    #: keepalive, warntime and deadtime of a daemon that holds a group; otherwise empty
    timers_ms: dict[str, int]
    interfaces: Interfaces
    default_interface: str


class ComputedLink(TypedDict):
    """Where a link is on this node."""

    #: the interface or serial port
    device: str
    #: for a ucast link, the address of each other member; otherwise empty
    peer_addresses: list[str]


class _NodeNames(TypedDict):
    #: the node name of each member, in lower case, in the order of ``heartbeat_members``
    node_names: list[str]


class HaCfValues(_NodeNames, total=False):
    """``computed`` of ha.cf.j2."""

    #: One entry for each entry of ``heartbeat_links``, in the same order.
    links: list[ComputedLink]
    #: The ucast link over the cluster network of the role node. None without one, or if another link uses it.
    cluster_link: Optional[ComputedLink]


class AuthkeysValues(TypedDict, total=False):
    """``computed`` of authkeys.j2."""

    #: ``heartbeat_key`` if it is set. Otherwise the key that any member has, or a new random key.
    key: str


class Values(TypedDict):
    """What depends on other hosts. A value that cannot be worked out is missing, and ``*_errors`` says why."""

    ha_cf: HaCfValues
    ha_cf_errors: list[str]
    authkeys: AuthkeysValues
    authkeys_errors: list[str]
    zipapp_sha256: str
    #: random, and equal for all hosts of a run: with it, nodes can show that their keys are equal
    salt: str
    #: node name -> inventory name, for hosts outside of this run whose two names differ
    other_hosts: dict[str, str]


class ToolsConfig(TypedDict):
    """The settings for cl_status and the other commands of Linux-HA."""

    state: Literal["auto", "present", "absent"]
    #: Python, and the zipapp of the daemon
    program: list[str]
    config_dir: str
    #: the path of the daemon's unit
    unit: str


class Config(TypedDict):
    """What a node is to have: the argument of ``validate_node``."""

    #: ha.cf, authkeys and haresources by these names; empty if the node keeps its own
    rendered: dict[str, RenderedFile]
    #: the rendered files, nodeinfo and the unit; writing them takes a reload or a restart
    daemon_files: list[FileEntry]
    #: directories, hbctl and hooks; a running daemon does not notice them
    support_files: list[FileEntry]
    #: the files that hooks read; they are in no diff
    hook_files: list[FileEntry]
    #: the unit of the metrics, or an entry that removes it
    metrics_unit: FileEntry
    #: hook name -> whether the daemon has to call it
    hooks: dict[str, bool]
    unit_path: str
    config_dir: str
    node_name: str
    migration: Direction
    zipapp_path: str
    zipapp_sha256: str
    hbctl_path: str
    python: str
    tools: ToolsConfig
    user: str
    group: str
    service_units: list[str]
    enabled: bool
    is_stopped_by_hand: bool
    salt: str


class MigrationGroup(TypedDict):
    """A line of haresources."""

    key: str
    preferred: str
    addresses: list[str]
    services: list[str]


class ConversionRow(TypedDict):
    """What our daemon makes of one line of Linux-HA's files."""

    file: str
    line: int
    text: str
    result: str
    reason: str


class MigrationNode(TypedDict):
    """One node before or during a migration."""

    #: whether it runs the daemon that the migration leads to
    is_done: bool
    #: the daemon that runs, or ''
    daemon: str
    node: str
    nodes: list[str]
    file_hashes: dict[str, str]
    fails_back: bool
    groups: list[MigrationGroup]
    sees_peer: bool
    held: list[str]
    problems: list[str]
    #: files that were changed after the daemon had read them
    edited: list[str]
    #: what the way back removes: ``units`` and ``unit_files`` in the node's turn, ``leftovers`` at the end
    units: list[str]
    unit_files: list[str]
    leftovers: list[str]
    conversion: list[ConversionRow]


class Validation(CommonValidation):
    """The result of ``validate_node``."""

    #: None if ha.cf cannot be read
    files: Optional[Files]
    action: Action
    reasons: list[str]
    #: those of them that a rotation of the key does not explain
    other_reasons: list[str]
    #: whether a daemon runs, even if it does not answer
    is_running: bool
    #: what the daemon will report when it runs the new files; '' if they have errors
    configuration_hash: str
    #: what has to be installed beside the daemon
    missing: list[str]
    #: units that the cluster manages, and that still start at boot by themselves
    boot_units: list[str]
    #: why the service that writes metrics has to change
    metrics_reasons: list[str]
    #: files with metrics that are no longer written
    stale_metrics: list[str]
    #: why nodes with the running and with the new configuration would not hear each other
    split_brain_risks: list[str]
    #: seconds after the change in which the node looks healthy although it is wrong
    trial_s: int
    #: whether a VIP gets another interface
    changes_interface: bool
    #: whether authkeys loses a key
    revokes_key: bool
    #: the addresses of the ucast lines, if the node will send to none of those that it sends to now
    new_targets: list[str]
    #: nodes that the new configuration no longer has -> their state, as this daemon sees it
    former_members: dict[str, str]
    #: addresses that this node holds, and that the new configuration no longer has
    removed_addresses: list[str]
    #: addresses that this node holds, and that the new configuration puts elsewhere -> that node or interface
    moving_addresses: dict[str, str]
    #: services that run here, and that the new configuration no longer has
    ending_services: list[str]
    #: new services of the groups that this node holds
    starting_services: list[str]
    #: services that run here, and that the change stops and starts
    restarted_services: list[str]
    #: whether the node has never had the daemon's unit
    is_new: bool
    new_addresses: list[AddressProbe]
    #: files that would be replaced, and that the role did not write
    foreign_files: list[str]
    migration: Optional[MigrationNode]


HeartbeatHost = Host[Params, State, Values]
HeartbeatNode = Node[Params, State, Values, Config, Validation]
HeartbeatCluster = Cluster[Params, State, Values, Config, Validation]
HeartbeatFacts = Facts[Files, State]
HeartbeatRule = Rule[Files, State]
