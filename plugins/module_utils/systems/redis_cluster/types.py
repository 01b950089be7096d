# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data between the steps of the pipeline. Ports are strings where they are keys, as in JSON."""

from __future__ import annotations

from typing import Literal, Optional, TypedDict

from ...catalogue.finding import FindingData
from ...host.files import FileEntry
from ...host.packages import OsFamily
from ...host.process_unit import ProcessUnit
from ...host.start_programs import StartPrograms
from ...pipeline.rendered_files import RenderedFile
from ...pipeline.types import Action, Cluster, CommonParams, CommonState, CommonValidation, Node
from .config.facts import ClusterReport, Files, Gossip, KnownMember, Place
from .config.memory import FreeSpace, MemoryState
from .config.module_options import Connection, Goal

#: What a run does. The empty string is the main playbook or a verb; the others are fix, spread and rebalance.
Operation = Literal["", "present", "spread", "balanced"]

#: What is done with the files of a stopped instance before its start.
Preparation = Literal[
    "remove_data", "remove_nodes_conf", "remove_master_address", "repair_aof", "repair_aof_without_base"
]


class Layout(TypedDict):
    """Where the instances of a node are found. The unit of an instance is ``SERVICE_NAME@PORT.service``."""

    service_name: str
    unit_dir: str
    #: has a directory for each running instance, with its Unix socket and copies of the files that it has loaded
    runtime_dir: str


class _Port(TypedDict):
    port: int


class InstanceParams(_Port, total=False):
    """The keys of an entry of ``redis_cluster_instances`` that decide its place in the cluster."""

    weight: float
    role: str
    machine: str


class Source(TypedDict, total=False):
    """``redis_cluster_source``."""

    url: str
    checksum: str
    version: str


class Distribution(TypedDict):
    """The files in ``roles/redis_cluster/vars``. The keys of the dictionaries are flavours."""

    #: empty if the distribution has no version that the role can run
    packages: dict[str, list[str]]
    #: see ``PackageRequest``
    repositories: dict[str, list[str]]
    #: the unit of the instance that comes with the package
    units: dict[str, str]


class StoredBackup(TypedDict):
    """A backup on the controller."""

    #: the value of ``ha_backup`` that takes exactly this one
    name: str
    #: those that had its masters
    hosts: list[str]
    #: the paths of its snapshots
    files: list[str]
    #: path of a snapshot -> the SHA-256 that the backup has recorded
    checksums: dict[str, str]
    #: why it cannot be restored
    errors: list[str]


class Params(CommonParams):
    """The variables of one host that are needed outside of the templates."""

    state: Operation
    #: ``ha_backup`` as an absolute path; for restore, also the backups in it, the oldest first
    backup_dir: str
    backups: list[StoredBackup]
    source_prefix: str
    move_batch: int
    move_pause: int
    restore_replaces: bool
    mode: str
    #: the instances that stay
    instances: list[InstanceParams]
    #: the ports of this host that ``redis_cluster_leaving`` names
    leaving_ports: list[int]
    leaving: list[str]
    failed_nodes: list[str]
    replicas: int
    masters: int
    anti_affinity: str
    failback_enabled: bool
    machine: str
    address: str
    allowed_repairs: list[str]
    sysctl: dict[str, str]
    replace_config: bool
    flavour: str
    packages: list[str]
    build_packages: list[str]
    distribution: Distribution
    version: str
    source: Source
    binary: str
    service_user: str
    layout: Layout
    config_dir: str
    data_dir: str
    tmpfiles_path: str
    enabled: bool
    memory_percent: float
    memory_max: str
    password_enabled: bool
    password: str
    former_passwords: list[str]
    user_passwords: list[str]
    #: the node's password file, or ''; and the lines of its file ``rotation`` (see ``passwords.py``)
    stored_password: str
    stored_rotation: list[str]
    tls_enabled: bool
    tls_cert_file: str
    tls_key_file: str
    tls_ca_file: str
    tls_port_offset: int
    keep_clear_port: bool
    #: why ``password`` is easy to guess; and whether the cluster exists without the role's password file
    password_errors: list[str]
    is_existing: bool
    warnings: list[str]


class InstanceState(TypedDict):
    """One instance of a node."""

    #: it answers
    running: bool
    #: Nothing listens on its socket. An instance that hangs or rejects the password is neither running nor stopped.
    stopped: bool
    is_stopped_by_hand: bool
    #: the role has not made it
    is_foreign: bool
    #: such as 'redis 7.0.15'; empty unless it runs
    server: str
    #: It is another one after each start. Empty unless it runs.
    run_id: str
    tls_port: int
    #: its id in the cluster, or ''
    id: str
    #: the ids of the other members that it knows
    peers: list[str]
    is_master: bool
    #: the id of the master of its shard, which may be its own; empty unless it runs in a cluster
    shard_id: str
    #: ``cluster-replica-no-failover`` is on, but not by the inventory: now, and after its next start
    is_drained: bool
    starts_drained: bool
    #: the verb move has placed it, so no failback takes its slots
    is_moved: bool
    #: its unit hands over before a stop
    hands_over: bool
    #: it runs, and if it is a replica it is connected to its master
    is_linked: bool
    replicas: int
    slots: int
    ranges: str
    has_slot_0: bool
    unit: str
    #: ``cluster-node-timeout`` as it runs; 0 unless it runs
    node_timeout_ms: int
    #: what a client needs on this node: password_file, and with TLS ca_file, cert_file and key_file
    client_files: dict[str, str]
    #: Only of a foreign one: its process if it was started by hand; whether another one writes the files that it loads.
    process: Optional[ProcessUnit]
    shares_files: bool
    #: the account that has its port, or ''; and whether that must not get the password of the role
    user: str
    is_stranger: bool
    #: in all its databases
    key_count: int
    #: 0 if it is stopped
    pid: int
    #: why it does not run, and how to start it; '' for a member that was stopped by hand
    stop_reason: str
    #: each ADDRESS:PORT under which the other members may know it
    addresses: list[str]
    place: Place
    #: as it knows them: the members of its shard, those that have failed, and the number of masters with slots
    shard: list[KnownMember]
    failed: list[KnownMember]
    masters: int
    is_cluster_ok: bool
    #: what its node has judged, and what it could not judge
    findings: list[FindingData]
    not_checked: list[str]
    #: the part files; None if it has none yet
    files: Optional[Files]
    start_programs: list[StartPrograms]
    #: the part slow: the cron jobs and timers that may copy its data
    backup_jobs: list[str]
    #: Only in a check-up, in which no node asks another: ``Member.keys``, and what the controller compares.
    keys: list[str]
    gossip: Optional[Gossip]


class State(CommonState):
    """The result of the module redis_cluster_info. ``problems`` includes those of the cluster."""

    #: the instances that should run here, by port
    instances: dict[str, InstanceState]
    #: the other instances that have a unit on this node, by port
    other_instances: dict[str, InstanceState]
    cluster: Optional[ClusterReport]
    #: the problems of the cluster that remain if the members that do not answer count as down
    problems_of_reachable: list[str]
    #: the findings behind these two lists. Their subject is the member as this node names it.
    findings: list[FindingData]
    findings_of_reachable: list[FindingData]
    #: False in runs that leave the masters where a failover or an operator has put them
    checks_majority: bool
    #: the processes that look like an instance, and were left out
    not_checked: list[str]
    #: a warning for each user that an operator has switched off or deleted
    instance_warnings: list[str]
    memory: MemoryState
    #: None without the option ``data_dir``
    free_space: Optional[FreeSpace]
    os_family: OsFamily
    has_selinux: bool


class Values(TypedDict):
    """The values of one host that depend on the other hosts."""

    password: str
    #: the passwords that stay valid until ``ha_revoke``, the newest last
    rotation: list[str]
    has_drained: bool
    #: Only the coordinator has ``nodes`` in it, and ``stopped``: these lists grow with the cluster.
    connection: Connection
    goal: Goal
    #: the host that reads and changes the topology
    coordinator: str
    #: HOST:PORT of the instances that are known to be stopped, or do not exist yet
    stopped: list[str]
    #: the ports of this host that were stopped by hand, and that the run leaves stopped
    left_stopped: list[int]
    #: whether an instance is stopped or has no link to its master, so that the keys of all have to be counted
    counts_keys: bool
    #: whether the run compares and changes the files of the instances
    manages_instances: bool
    rollback_dir: str
    #: for the name of a backup
    backup_date: str


class InstanceConfig(TypedDict):
    """The files of one instance, and what the role relies on in them."""

    port: int
    config: RenderedFile
    acl: RenderedFile
    unit: RenderedFile
    #: directive -> the value that redis.conf has to set
    required: dict[str, str]


class Server(TypedDict):
    """The program that the instances of a node run."""

    flavour: str
    binary: str
    user: str
    version: str
    #: the package that ``version`` refers to; empty for a build from source
    package: str
    #: as the package manager takes them, with their version; for a build from source, its tools
    packages: list[str]
    #: the unit of the instance that comes with the package
    package_unit: str


class NodeConfig(TypedDict):
    """All that a node needs to validate and apply its files. Contains secrets."""

    instances: list[InstanceConfig]
    server: Server
    layout: Layout
    support_files: list[FileEntry]
    password_file: str
    #: the wanted password, then the former ones
    passwords: list[str]
    address: str
    enabled: bool
    manages_instances: bool
    foreign_ports: list[int]
    is_coordinator: bool
    #: the host whose ``connection`` lists all instances
    coordinator: str
    connection: Connection
    goal: Goal
    stopped: list[str]
    left_stopped: list[int]
    counts_keys: bool


class TlsSwitch(TypedDict):
    """The change of one instance from or to TLS."""

    port: int
    address: str
    #: directive -> value, for ports and protocols
    current: dict[str, str]
    #: the same, and the files of the certificate
    wanted: dict[str, str]
    closed_ports: list[str]
    #: the addresses of the clients that use a closed port
    locked_out: list[str]


class InstanceData(TypedDict):
    """The keys of a member, and its place in the cluster as it knows it. For a stopped one, what its files hold."""

    id: str
    #: only for a replica: the id of its master, and the HOST:PORT at which it looks for it
    master_id: str
    master_address: str
    #: the ids of the other members of its shard
    shard_ids: list[str]
    #: the slots of its shard, such as "0-5460", and its configuration epoch
    ranges: str
    epoch: int
    #: checksums of its keys; see keys.py
    keys: str
    is_stopped: bool
    #: seconds since its process started; 0 if it is stopped
    uptime: int
    #: seconds since its last write (stopped) or its last contact with its master (running); -1 if that is not known
    age: int
    #: why its keys could not be counted, or ''
    error: str
    #: The server cannot load its data, or its nodes.conf.
    is_damaged: bool
    has_damaged_nodes_conf: bool
    #: with damaged data: the keys in its readable parts, and whether the AOF's base file is among them
    readable_keys: str
    has_readable_base: bool
    #: Its AOF is gone or shorter than the start guard has seen it.
    has_lost_writes: bool
    #: Its data is a snapshot that a run has taken for a rollback. It can be loaded, and nothing was written since.
    is_rollback_snapshot: bool


class InstanceValidation(TypedDict):
    """The action that one instance needs, with its reasons and risks."""

    action: Action
    reasons: list[str]
    #: the directives, the settings of the unit, and the keys of ``effects.OTHER_CHANGES`` that change
    changes: list[str]
    #: those of them that CONFIG SET changes
    settings: list[str]
    #: whether a password or a user that works now would not
    revokes: bool
    #: what gates object to
    unsafe: list[FindingData]
    #: with those that they include; None if the node has not read them
    files: Optional[Files]
    #: with the new files it keeps no data over a restart
    is_volatile: bool
    #: its id and its address in nodes.conf, or ''
    id: str
    known_address: str
    #: only for a stopped instance: the RDB format of its files (0 without any), and whether it would load an AOF
    data_format: int
    has_aof: bool
    tls_switch: Optional[TlsSwitch]
    #: only for a member of a cluster, and only if the run may make one instance copy another
    data: Optional[InstanceData]


class MemoryNeed(TypedDict):
    """The bytes that an instance would use at a step. A replica has the name of its ``master``."""

    name: str
    size: int
    master: str


class Preview(TypedDict):
    """The steps that the module redis_cluster would take now."""

    steps: list[str]
    #: each step that clients notice -> what they notice
    effects: dict[str, str]
    #: the steps that move slots, and the running members that are removed although they are not named as leaving
    moves: list[str]
    removed: list[str]
    #: the steps that no run takes back
    final_steps: list[str]
    #: what the steps need, and the ``maxmemory`` of each running instance
    needs: list[MemoryNeed]
    limits: dict[str, int]
    #: instance -> the bytes that it would use more than now
    growth: dict[str, int]
    #: a sentence if one machine has more masters than its share, and than the cluster can lose; or ''
    majority: str
    errors: list[str]
    warnings: list[str]
    #: what an earlier change has left half done
    unfinished: list[str]
    #: the instances that lose keys in these steps
    losses: list[str]
    #: stopped masters whose replicas would copy them after their start
    awaited_masters: list[str]
    #: whether a master that stays has no replica which could take over, and which stays, too
    lacks_successor: bool
    cluster_problems: list[str]


class Validation(CommonValidation):
    """The result of the step validate on one node."""

    is_installed: bool
    #: the server that the instances will run, such as 'redis 7.0.15'; only the flavour if the version is not known yet
    server: str
    #: the support files that differ
    support_files: list[str]
    is_package_unit_enabled: bool
    disables_package_unit: bool
    writes_password: bool
    instances: dict[str, InstanceValidation]
    #: empty except on the coordinator
    preview: Preview


RedisCluster = Cluster[Params, State, Values, NodeConfig, Validation]
RedisNode = Node[Params, State, Values, NodeConfig, Validation]
