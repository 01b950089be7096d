# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that travels between the steps of this system."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal, Optional, TypedDict

from ...catalogue.facts import Facts, Member
from ...catalogue.rule import Rule
from ...host.files import FileEntry
from ...host.listeners import Offer
from ...host.network import AddressProbe, Interfaces
from ...host.start_programs import StartPrograms
from ...pipeline.rendered_files import RenderedFile
from ...pipeline.types import Action, Cluster, CommonParams, CommonValidation, DaemonState, Node, Value
from .config.cib.types import Configuration, Location, Pairs, Secrets
from .config.corosync.parser import Config as ParsedConfig
from .config.distribution import Distribution, Packages
from .config.facts import CibFacts, NodeFiles, SlowFacts
from .config.layout import Layout
from .config.sbd.types import SbdChange, SbdConfig, SbdState
from .config.status import CibSummary, Failure, Status
from .config.template_record import TemplateRecord


class Qdevice(TypedDict, total=False):
    """The keys of ``pacemaker_qdevice`` that Python reads. The template reads all."""

    host: str
    qnetd: str


class VariableParams(CommonParams):
    """The variables that become params as they are. ``roles/pacemaker/meta/argument_specs.yml`` describes them."""

    node_name: str
    node_id: int
    votes: int
    cluster_name: str
    addresses: list[str]
    transport: str
    links: list[Pairs]
    link_mode: str
    crypto_cipher: str
    crypto_hash: str
    totem: Pairs
    quorum: Pairs
    corosync_logging: Pairs
    qdevice: Qdevice
    qnetd_ca: str
    qnetd_database_dir: str
    operation_timeout: int
    sbd_enabled: bool
    sbd_options: Pairs
    authkey: str
    remote_key: str
    fence_xvm_key: str
    hacluster_password: str
    manage_pcs: bool
    packages: list[str]
    agent_packages: list[str]
    repository: str
    distribution: Distribution
    upgrade: bool
    environment_file: str
    enabled: bool
    scope: str
    secrets: Secrets
    reset_members: list[str]
    removed_members: list[str]
    replace_config: bool
    adopted: bool


class Declared(TypedDict, total=False):
    """What the inventory says about the limits of the cluster. Verify only warns of these."""

    locations: list[Location]
    #: the primitives that Pacemaker has to leave alone
    unmanaged: list[str]
    #: whether ``pacemaker_cib_template`` is set
    has_template: bool


class Params(VariableParams):
    """The checked variables of one host."""

    layout: Layout
    configuration: Configuration
    #: the key that the node has now, in base64; empty if it has none
    current_authkey: str
    #: the same for each path of a ``SharedKey``
    current_keys: dict[str, str]
    #: the names of the secrets that this run replaces
    rotates: list[str]
    #: protocol -> the ranges of ports, [first, last], that the role opens; None if it does not manage the firewall
    open_ports: Optional[dict[str, list[list[int]]]]
    #: the kinds of findings that verify only warns of
    tolerates: list[str]
    #: each primitive and fence device that is not declared as stopped -> the address of its shortcut, or ''
    expected_resources: dict[str, str]
    declared: Declared


class ConfigFile(TypedDict):
    """corosync.conf on a node. Its text may contain secrets, so only the checksum is here."""

    #: SHA-256; empty if the file does not exist
    checksum: str
    #: whether the role has written it
    is_managed: bool
    keys: dict[str, str]
    #: the keys whose values no message may show
    secret_keys: list[str]
    #: why the file cannot be parsed, or ''
    error: str


class CorosyncState(TypedDict):
    """corosync on one node."""

    file: ConfigFile
    #: the keys that it runs with; empty while it is stopped
    loaded: dict[str, str]
    #: the id of this node; 0 while it is stopped
    id: int
    quorate: bool
    #: as corosync counts them; 0 while it is stopped
    expected_votes: int
    #: whether wait_for_all withholds the quorum, because a node has not been seen since the start
    waits_for_all: bool
    #: [link, node id] of each peer that is not connected
    links_down: list[list[int]]
    #: the output of ``corosync-qdevice-tool -s -v``
    device: str
    #: false if the key file is newer than the process
    is_key_loaded: bool


class UnitState(TypedDict):
    """A systemd unit. ``pid`` is 0 while it is stopped."""

    pid: int
    is_enabled: bool


class LocalResource(TypedDict):
    """The real state of a primitive on one node."""

    #: its own name, then those of its group and clone
    containers: list[str]
    #: its address or its systemd unit; empty for other agents
    address: str
    unit: str
    #: what the node lacks to start it, or ''
    missing: str
    #: whether the unit runs, or the node has the address; None for other agents
    is_active: Optional[bool]
    #: whether the unit starts at boot, although not all nodes may run it
    is_enabled: bool
    #: the same for the socket, path and timer units that start it
    boot_triggers: list[str]
    #: its mount point if /etc/fstab mounts that at boot, or ''
    boot_mount: str
    #: the interface of its address if that has no carrier, or ''
    dead_interface: str


class Expectation(TypedDict):
    """What the caller of pacemaker_info expects. The module documents these as its options."""

    expected_nodes: list[str]
    absent: list[str]
    #: keys of ``rules.node.KINDS``
    tolerates: list[str]
    wants_fencing: bool
    declared: Declared
    expected_resources: dict[str, str]


class Prediction(TypedDict):
    """What crm_simulate expects of a verb on one node."""

    #: why the verb has to be refused
    errors: list[str]
    #: why no other instance can take over from a promoted one
    replica_errors: list[str]
    #: what clients would notice
    effects: list[str]
    #: whether one of these is a stop and a start elsewhere
    has_pause: bool
    #: for a move: the groups and primitives that need a command
    resources: list[str]


class ChangeReport(TypedDict):
    """What has failed since an unfinished change has saved the CIB."""

    failures: list[Failure]
    #: peer -> why this node can no longer fence it
    fence_failures: dict[str, str]


class State(Status, DaemonState):  # type: ignore[misc]  # both bases declare 'running: bool'
    """The result of the module pacemaker_info."""

    layout: Layout
    expectation: Expectation
    #: of pacemakerd; 0 unless Pacemaker answers
    pid: int
    #: of Pacemaker; only with the part files
    version: str
    files: Optional[NodeFiles]
    slow: Optional[SlowFacts]
    change: Optional[ChangeReport]
    cib: CibSummary
    template_record: Optional[TemplateRecord]
    corosync: CorosyncState
    sbd: SbdState
    #: by the keys of ``pacemaker_services``
    units: dict[str, UnitState]
    #: whether the start guard keeps Pacemaker stopped. Then ``manual_stop`` has its reason, and no run starts it.
    needs_rebuild: bool
    #: on a primary of PostgreSQL, after a wait: why no standby has its latest changes
    lagging_replicas: list[str]
    #: pcsd or qdevice -> a warning, if an operator has stopped it
    stopped_helpers: dict[str, str]
    interfaces: Interfaces
    local: dict[str, LocalResource]
    offers: list[Offer]
    host_name: str
    start_programs: list[StartPrograms]
    #: redundancy that an operator has given up
    lost_redundancy: list[str]
    #: peer -> why this node could not fence it
    fence_failures: dict[str, str]
    prediction: Prediction
    #: tolerated findings, and constraints that moves have left
    notes: list[str]


class NodeValues(TypedDict):
    """A member, for the nodelist."""

    #: its name in the inventory
    host: str
    #: its ``pacemaker_node_name``
    name: str
    #: the id that it has in the cluster; for a new node its ``pacemaker_node_id``, or the lowest free id
    id: int
    #: its ``pacemaker_addresses``, one for each link
    addresses: list[str]
    #: its ``pacemaker_votes``
    votes: int


class CorosyncValues(TypedDict):
    """``computed`` in corosync.conf.j2."""

    #: All members, in the order of ``pacemaker_members``. An absent one is as the cluster knows it.
    nodes: list[NodeValues]


class KnownNode(TypedDict):
    """A node that the cluster has before this run."""

    #: negative if only a running corosync could tell it
    id: int
    name: str
    #: its name in the inventory; empty if the inventory does not have it
    host: str
    is_member: bool


class SharedKey(TypedDict):
    """A key that all members share with other machines."""

    path: str
    #: in base64
    content: str
    #: its variable; all old members; some of the hosts; this run
    source: Literal["variable", "cluster", "host", "random"]


class Values(TypedDict):
    """The values of one host that depend on the other hosts."""

    nodes: list[NodeValues]
    known_nodes: list[KnownNode]
    #: the host that knows the cluster best, and that changes the CIB
    coordinator: str
    #: whether corosync has quorum on that host
    is_cluster_quorate: bool
    #: whether corosync is known to run with the key of its file
    is_key_loaded: bool
    #: the names of the nodes in this run, except those that stay stopped
    present_nodes: list[str]
    #: whether an operator has stopped pcsd on this host, so that the run does not start it
    is_pcsd_stopped: bool
    #: those of ``present_nodes`` on which pcsd was not stopped by hand
    pcs_nodes: list[str]
    #: the nodes on which pcsd runs now
    pcsd_nodes: list[str]
    #: in base64
    authkey: str
    hacluster_password: str
    keys: list[SharedKey]
    #: the newest one of all members
    template_record: Optional[TemplateRecord]
    #: why the files of this host are set aside, or ''
    reset_reason: str
    #: whether this machine takes the place of a known node without having its files
    is_replacement: bool
    #: whether an operator has stopped Pacemaker here, so that the run does not start it
    stays_stopped: bool


class NodeChange(TypedDict):
    """The change that the rendered corosync.conf needs on one node."""

    node_id: int
    #: ``restart``: on all nodes at once
    action: Action
    reasons: list[str]
    #: whether the daemons are stopped first, because the node is outside of the cluster
    stops_first: bool
    #: keys of ``pacemaker_services``, in the order of their start
    services: list[str]
    #: services that are stopped, or wrongly enabled or disabled
    service_changes: list[str]
    removes_qdevice: bool
    restarts_qdevice: bool
    #: the nodes that the cluster has, and the file has not
    removed_nodes: list[KnownNode]


class BootDelayValues(TypedDict):
    """``computed`` in boot-delay.conf.j2."""

    #: corosync's token and consensus timeouts; 0 without fencing
    delay_seconds: int


class Config(TypedDict):
    """The files of one node, and all that it needs to validate and apply them. Contains secrets."""

    corosync_conf: RenderedFile
    packages: Packages
    environment: RenderedFile
    agents: list[FileEntry]
    #: the delay at boot; with the agent pgsqlms also those that call the start guard
    drop_ins: list[RenderedFile]
    #: None unless ``pacemaker_sbd_enabled``
    sbd: Optional[SbdConfig]
    sbd_state: SbdState
    #: that of the params, with what corosync.conf decides about the fencing of a pair
    configuration: Configuration
    cib_xml: RenderedFile
    #: the record of that template with its directory, if this node lacks it or has another one
    record_files: list[FileEntry]
    #: those of the values that the cluster needs
    keys: list[SharedKey]
    #: whether an adopted cluster runs with these settings already, so that they work
    is_proven: bool
    #: the addresses that resources manage before this run
    current_addresses: list[str]
    #: node id -> name, for the nodes that this run adds to a running cluster
    joining_nodes: dict[str, str]
    #: the nodelist that corosync runs with
    loaded_nodes: dict[str, str]
    change: NodeChange
    params: Params
    values: Values
    #: node id -> name, from the rendered file
    node_names: dict[str, str]
    #: name -> first address of the nodes in this run, from the rendered file
    pcs_hosts: dict[str, str]
    units: dict[str, UnitState]
    in_run_maintenance: bool


NewPassword = Literal["", "declared", "random"]


class Validation(CommonValidation):
    """The result of ``validate_node``."""

    missing_packages: list[str]
    #: packages for which a newer version is available
    upgrades: list[str]
    environment_differs: bool
    #: path of a ``SharedKey`` -> why it has to be written
    outdated_keys: dict[str, str]
    agents_differ: bool
    drop_ins_differ: bool
    sbd: SbdChange
    #: units of declared resources that start at boot
    enabled_units: list[str]
    #: declared resources that are active on this node already
    active_resources: list[str]
    new_addresses: list[AddressProbe]
    #: why pacemakerd has to restart
    restart_reasons: list[str]
    #: why the node needs a new certificate from qnetd, and why pcs has to be set up
    certificate_reason: Optional[str]
    pcs_reason: Optional[str]
    #: whether the password of pcs changes: to the declared one, or to a random one
    new_password: NewPassword
    #: Only on the coordinator, like the keys below: the CIB as it will be.
    cib: Optional[CibFacts]
    cib_changes: list[str]
    cib_moves: list[str]
    #: the new resources that start in a trial, before the push
    trial: list[str]
    #: how long the changed monitors and health checks need to fail
    watch_s: float
    #: whether the push may start a service again, beside its VIP. Pacemaker does not wait until a unit listens.
    restarts_service: bool
    #: see ``Plan.ending``
    ending: list[str]
    #: what happens to resources when stopped or new nodes join
    join_moves: list[str]
    undeclared: list[str]


class NodeExport(TypedDict):
    """What adopt needs of one node."""

    corosync_conf: str
    #: the packages of the cluster and of its agents that are installed
    packages: list[str]
    #: the CIB; see ``Export``
    variables: dict[str, Value]
    notes: list[str]
    refusal: str


PacemakerCluster = Cluster[Params, State, Values, Config, Validation]
PacemakerNode = Node[Params, State, Values, Config, Validation]


@dataclass(frozen=True)
class Files:
    """The configuration of a member for the rules: as it is on the node, or as a run has rendered it."""

    corosync: ParsedConfig
    #: Returns where a line of corosync.conf is. Line 0 means the whole file.
    locate: Callable[[int], str]
    #: None if the node has no CIB; in a plan, only the coordinator has one
    cib: Optional[CibFacts]
    #: whether corosync.conf comes from the role's own template, so that a variable corrects it
    has_variables: bool = False
    #: whether a run would put this corosync.conf into effect, without proof that a cluster works with it
    is_untried: bool = False


PacemakerFacts = Facts[Files, State]
PacemakerMember = Member[Files, State]
PacemakerRule = Rule[Files, State]
