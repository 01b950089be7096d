# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that travels between the steps of this system."""

from __future__ import annotations

from typing import NamedTuple, Optional, TypedDict

from ...host.listeners import Offer
from ...host.network import AddressProbe, Interfaces
from ...pipeline.templates import RenderedFile
from ...pipeline.types import Action, Cluster, CommonParams, CommonValidation, DaemonState
from .cib.types import Configuration, Pairs, Secrets
from .distribution import Distribution, Packages
from .layout import Layout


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
    authkey: str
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


class Params(VariableParams):
    """The checked variables of one host."""

    layout: Layout
    configuration: Configuration
    #: the key that the node has now, in base64; empty if it has none
    current_authkey: str
    #: the names of the secrets that this run replaces
    rotates: list[str]
    #: protocol -> the ranges of ports, [first, last], that the role node opens; None if it does not manage the firewall
    open_ports: Optional[dict[str, list[list[int]]]]
    #: the kinds of findings that the variables ask for, and that verify therefore tolerates
    tolerates: list[str]
    #: each primitive and fence device that is not declared as stopped -> the address of its shortcut, or ''
    expected_resources: dict[str, str]


class NodeStatus(TypedDict):
    """A node, as crm_mon shows it."""

    online: bool
    standby: bool
    maintenance: bool
    pending: bool
    unclean: bool
    shutdown: bool
    is_dc: bool
    resources_running: int


class ResourceStatus(TypedDict):
    """A primitive with all its instances."""

    agent: str
    #: the group, clone or bundle that contains it, or ''
    parent: str
    cloned: bool
    active: bool
    managed: bool
    failed: bool
    blocked: bool
    orphaned: bool
    target_role: str
    nodes: list[str]
    #: node -> role
    roles: dict[str, str]


class CloneStatus(TypedDict):
    """A clone. ``instances`` also counts those that run nowhere."""

    promotable: bool
    unique: bool
    managed: bool
    target_role: str
    instances: int
    nodes: list[str]
    promoted: list[str]


class Failure(TypedDict):
    """A failed action that has not been cleaned up."""

    resource: str
    action: str
    node: str
    status: str
    reason: str
    at: str


class Ban(TypedDict):
    """A constraint that keeps a resource off a node."""

    id: str
    resource: str
    node: str
    weight: str
    promoted_only: bool


class FencingStatus(TypedDict):
    """Whether fencing is enabled, its devices, and its past actions."""

    enabled: bool
    devices: list[str]
    history: list[dict[str, str]]


class Status(TypedDict):
    """The cluster, as Pacemaker on one node sees it."""

    running: bool
    quorate: bool
    #: the designated coordinator, or ''
    dc: str
    maintenance_mode: bool
    symmetric: bool
    nodes: dict[str, NodeStatus]
    resources: dict[str, ResourceStatus]
    clones: dict[str, CloneStatus]
    failures: list[Failure]
    bans: list[Ban]
    fencing: FencingStatus
    #: daemons of Pacemaker that do not run on this node
    missing_daemons: list[str]
    #: nodes that no fence device covers
    unfenced: list[str]


class CibSummary(TypedDict):
    """The main facts of a CIB, without secrets. While Pacemaker is stopped, they are read from disk."""

    exists: bool
    cluster_name: str
    #: admin_epoch and epoch
    version: list[int]
    checksum: str
    #: node id -> name
    nodes: dict[str, str]
    #: the top-level resources
    resources: list[str]
    #: the addresses that resources manage
    addresses: list[str]
    #: constraint that a move has left -> its resource
    moves: dict[str, str]
    has_probes: bool
    #: see ``cib/summary.py``
    timers_ms: dict[str, float]
    fence_delays_ms: dict[str, float]
    #: of the fence devices, and of the fence levels that the role has not added by itself
    fencing_ids: list[str]
    may_fail_back: bool
    #: whether sbd runs, so that a node resets itself
    has_watchdog: bool
    #: the property stop-all-resources
    stops_all: bool
    #: the resources with a monitor that is disabled
    paused_monitors: list[str]
    #: whether a run of the role has enabled maintenance mode, and not yet disabled it
    in_run_maintenance: bool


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


class Finding(NamedTuple):
    """Something that is wrong. ``kind`` is one of ``health.KINDS``, or 'nodes'."""

    kind: str
    message: str


class Prediction(TypedDict):
    """What crm_simulate expects of a verb on one node."""

    #: why the verb has to be refused
    errors: list[str]
    #: what clients would notice
    effects: list[str]
    #: for a move: the groups and primitives that need a command
    resources: list[str]


class State(Status, DaemonState):  # type: ignore[misc]  # both bases declare 'running: bool'
    """The result of the module pacemaker_info."""

    cib: CibSummary
    corosync: CorosyncState
    #: by the keys of ``pacemaker_services``
    units: dict[str, UnitState]
    #: pcsd or qdevice -> a warning, if an operator has stopped it while the cluster runs
    stopped_helpers: dict[str, str]
    interfaces: Interfaces
    local: dict[str, LocalResource]
    offers: list[Offer]
    host_name: str
    #: why a running daemon could not start again
    start_warnings: list[str]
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
    #: those of them on which pcsd was not stopped by hand
    pcs_nodes: list[str]
    #: the nodes on which pcsd runs now
    pcsd_nodes: list[str]
    #: in base64
    authkey: str
    hacluster_password: str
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
    link_agent: RenderedFile
    link_fence_agent: RenderedFile
    boot_delay: RenderedFile
    #: that of the params, with what corosync.conf decides about the fencing of a pair
    configuration: Configuration
    #: the keys of corosync before this run
    current_keys: dict[str, str]
    #: the addresses that resources manage before this run
    current_addresses: list[str]
    #: node id -> name, for the nodes that this run adds to a running cluster
    joining_nodes: dict[str, str]
    change: NodeChange
    params: Params
    values: Values
    #: node id -> name, from the rendered file
    node_names: dict[str, str]
    #: name -> first address of the nodes in this run, from the rendered file
    pcs_hosts: dict[str, str]
    units: dict[str, UnitState]
    in_run_maintenance: bool


class Validation(CommonValidation):
    """The result of the step validate of the module pacemaker_step."""

    missing_packages: list[str]
    #: packages for which a newer version is available
    upgrades: list[str]
    environment_differs: bool
    link_agent_differs: bool
    boot_delay_differs: bool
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
    #: only on the coordinator
    cib_changes: list[str]
    cib_moves: list[str]
    #: what happens to resources when stopped or new nodes join
    join_moves: list[str]
    undeclared: list[str]


PacemakerCluster = Cluster[Params, State, Values, Config, Validation]
