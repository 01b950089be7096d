# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that travels between the steps of the system Elasticsearch."""

from __future__ import annotations

from typing import Any, Optional, TypedDict, Union

from ...catalogue import facts
from ...catalogue.rule import Rule
from ...host.client import Endpoint
from ...host.files import FileEntry
from ...host.network import Interfaces
from ...host.packages import OsFamily
from ...host.process_unit import ProcessUnit
from ...host.start_programs import StartPrograms
from ...pipeline.rendered_files import RenderedFile
from ...pipeline.types import Action, Cluster, CommonParams, CommonState, CommonValidation, Host, Node
from .config.generated import Generation, SecretsState
from .config.uids import Accounts
from .config.view import Contents, Slow, View

#: The settings of elasticsearch.yml by their full names. The server reads every scalar as a string.
Settings = dict[str, Union[str, list[str]]]


class Source(TypedDict, total=False):
    """A file that a node needs: the program, or a plugin. ``file`` is on the controller, ``dest`` on the node."""

    name: str
    url: str
    file: str
    checksum: str
    dest: str


class ApiObject(TypedDict):
    """A template, repository, policy, role or user."""

    kind: str
    name: str
    #: as the API of the cluster takes it; empty to remove the object
    body: dict[str, Any]


class TlsOptions(TypedDict, total=False):
    """``elasticsearch_transport_tls`` or ``elasticsearch_http_tls``."""

    cert_file: str
    key_file: str
    ca_file: str
    keystore_file: str
    keystore_password: str
    truststore_file: str
    truststore_password: str
    verification: str


class ServiceOptions(TypedDict):
    """The fields of ``Service``."""

    service_name: str
    service_user: str
    service_group: str
    unit_dir: str
    work_dir: str
    runtime_dir: str


class Params(CommonParams, ServiceOptions):
    """The variables that Python needs. The templates read the others."""

    #: empty in verify, which needs none
    version: str
    leaving: list[str]
    cluster_name: str
    node_name: str
    #: None if the variable is not set
    node_roles: Optional[list[str]]
    zone: str
    wipe_data: str
    install: str
    source: Source
    prefix: str
    home: str
    java_packages: list[str]
    #: what the distribution needs to download and unpack Elasticsearch
    tool_packages: list[str]
    repository_url: str
    repository_key_fingerprint: str
    java_home: str
    plugins: list[Source]
    address: str
    transport_address: str
    bind: list[str]
    transport_port: int
    heap: str
    memory_percent: float
    #: without those that set the heap
    jvm_options: list[str]
    objects: list[ApiObject]
    #: None: a new cluster gets security, and one that exists stays as it is
    security_enabled: Optional[bool]
    #: whether ``elasticsearch_transport_tls`` is set
    has_transport_tls: bool
    #: the variables that are set, and that need security
    security_variables: list[str]
    repository_paths: list[str]
    ca_dir: str
    certificate_names: list[str]
    certificate_days: int
    user: str
    password: str
    former_password: str
    snapshot_indices: list[str]
    #: seconds
    snapshot_timeout: float
    drain_timeout: float
    keystore: dict[str, str]
    enabled: bool
    unit_extra: str
    config_dir: str
    data_dir: list[str]
    replace_config: bool
    #: ports and ranges that the role opens; None if it does not manage the firewall
    open_ports: Optional[list[str]]


class Identity(TypedDict, total=False):
    """The owner of a data directory. Empty without data."""

    node_id: str
    #: the version of the last accepted cluster state; 0: never in a cluster, -1: unknown
    accepted: int
    version: str


class Memory(TypedDict):
    """The memory of a machine, and the file that has this limit."""

    bytes: int
    source: str


class ClusterNode(TypedDict):
    """One node of the cluster."""

    host: str
    name: str
    roles: list[str]
    #: "address:port"
    transport: str
    zone: str


class FileError(TypedDict):
    """Why the server would not start with its elasticsearch.yml."""

    location: str
    text: str


class Files(TypedDict):
    """What the rules know of the files of one node, be they the present or the new ones. It has no secrets."""

    #: those that rules judge, as the next start would read them
    settings: Settings
    #: each setting -> its file and line; '' -> the file
    places: dict[str, str]
    version: str
    #: those that rules judge. They win over the file.
    cluster_settings: dict[str, str]
    #: the settings of the file for which the cluster has another value
    overridden: list[str]
    #: the settings that contain ``${...}``
    from_environment: list[str]
    errors: list[FileError]
    #: at which the other nodes reach it; '' if that is not known
    address: str
    #: only for new files: the absent members, as the inventory declares them
    absent: list[ClusterNode]
    plugins: list[str]
    #: its data directories that are in RAM
    in_memory: list[str]
    #: see ``facts.Member``
    paths: list[str]
    certificates: list[str]


class NodeState(View, CommonState):
    """The facts of one node."""

    #: if an operator has stopped the node: a warning with the command that starts it
    manual_stop: str
    #: 0 if it does not run
    pid: int
    #: '' if it was started by hand
    unit: str
    version: str
    #: only in a check-up: see ``facts.Member``
    keys: list[str]
    instance: str
    is_listening: bool
    #: whether the login and the CA are only those that a check-up has found on the node
    is_login_guessed: bool
    is_leaving: bool
    #: if it has been waited for in vain: the errors in its log
    log: str
    not_checked: list[str]
    start_programs: list[StartPrograms]
    #: of a node that the role did not make: the other members that have its address
    neighbours: list[str]
    #: member -> why this node cannot open a new connection to it
    unreachable_members: dict[str, str]
    #: repository -> why the account of this node cannot write to its directory
    unwritable_repositories: dict[str, str]
    #: the patterns of the inventory's index templates that ask for no replica
    unreplicated_patterns: list[str]
    #: only in a watch: why a write through it fails
    write_error: str
    files: Optional[Files]
    slow: Optional[Slow]


class State(NodeState):
    """The result of the module elasticsearch_info: the facts, and what a change needs."""

    service_name: str
    #: of a server that was started by hand, and why that must not be stopped
    process: ProcessUnit | None
    restart_error: str
    #: where other hosts reach its HTTP port
    endpoints: list[Endpoint]
    #: only those of settings.SHARED and settings.FOR_CLIENTS
    settings: Settings
    longest_election_ms: int
    #: the part of it until the others notice
    fault_detection_ms: int
    #: how long its connections to a silent machine stay open
    keepalive_ms: int
    #: the certificate authority for clients, or ''
    ca_file: str
    #: the certificates of the cluster's own CA that the node trusts
    trusted_cas: list[str]
    #: whether the login has worked only with the former password
    has_former_password: bool
    #: only read on the elected master, and only for a backup or a restore
    contents: Optional[Contents]
    secrets: SecretsState
    accounts: Accounts
    is_foreign: bool
    data: dict[str, Identity]
    #: the file that shows that the node has been in a cluster, or ''
    joined: str
    memory: Memory
    interfaces: Interfaces
    default_interface: str
    os_family: OsFamily


class ConfigValues(TypedDict):
    """``computed`` of elasticsearch.yml.j2."""

    #: ``elasticsearch_node_roles``, or else the roles that the cluster has; none for the default of the server
    node_roles: Optional[list[str]]
    #: ``elasticsearch_address``, with a word such as ``_eth0_`` replaced by the address
    address: str
    #: ``elasticsearch_transport_address``, in the same way
    transport_address: str
    #: what the node listens on, from ``elasticsearch_bind``
    bind: list[str]
    #: the same with the transport address
    transport_bind: list[str]
    #: ``address:port`` of each master-eligible member, sorted
    seed_hosts: list[str]
    #: the zones of all members
    zones: list[str]
    #: whether some data nodes share an address, and another machine can take their replicas
    separates_hosts: bool
    #: ``elasticsearch_data_dir`` as a list
    data_dirs: list[str]
    #: ``elasticsearch_security_enabled``. If that is not set: true for a new cluster, or else what the cluster has
    security_enabled: bool
    #: ``cert_file``, ``key_file`` and ``ca_file`` on the node, of the cluster's own CA. Empty without one.
    own_tls: dict[str, str]


class JvmValues(TypedDict):
    """``computed`` of steadfast.options.j2."""

    #: ``elasticsearch_heap``, or ``elasticsearch_memory_percent`` of the memory, in MiB
    heap_mib: int
    #: ``elasticsearch_jvm_options`` without those that set the heap
    options: list[str]


class UnitValues(TypedDict):
    """``computed`` of elasticsearch.service.j2. It follows from the other two files."""

    #: the directory of the program
    home: str
    #: has ``ELASTICSEARCH_FORMING``, the arguments of the server for the starts of one run
    arguments_file: str
    #: ``path.data``
    data_dirs: list[str]
    #: ``path.data``, ``path.logs`` and ``path.repo``
    writable_dirs: list[str]
    #: ``bootstrap.memory_lock``
    memory_lock: bool
    #: the JVM options, quoted for systemd, for versions before 7.7; otherwise empty
    java_options: str


class CertificateFile(TypedDict):
    """A file of the cluster's own CA that is copied to a node."""

    file: str
    dest: str
    sum: str


class Values(TypedDict):
    """The values that depend on other hosts, on the node, or on files of the controller."""

    config: ConfigValues
    jvm: JvmValues
    #: as the inventory declares them
    absent_members: list[ClusterNode]
    #: the host names and addresses in the node's certificate
    names: list[str]
    #: why that certificate has to be issued
    renewal: list[str]
    #: what its present certificate is for, and the next one is not
    lost_names: list[str]
    #: the certificates in ca.crt of ``elasticsearch_ca_dir``. The first one signs.
    cas: list[str]
    #: the CA that replaces it when a rotation ends, or ''
    next_ca: str
    certificates: list[CertificateFile]
    #: whether the keys in ``elasticsearch_ca_dir`` still have to be hidden from git
    lacks_gitignore: bool
    generation: Generation
    #: for an account that the run creates; None leaves that to the machine
    new_uid: Optional[int]
    #: each member -> the id that its account has or gets; None if that is not known
    uids: dict[str, Optional[int]]


class Config(ServiceOptions):
    """All that a node needs to validate and apply its files. It contains secrets."""

    yml: RenderedFile
    unit: RenderedFile
    #: the parsed elasticsearch.yml, and the line of each setting
    settings: Settings
    lines: dict[str, int]
    #: the same for the rules
    planned: Files
    #: path -> content
    files: dict[str, str]
    version: str
    home: str
    #: where jvm.options and log4j2.properties are taken from
    vendor_dir: str
    replace_config: bool
    config_dir: str
    data_dir: list[str]
    log_dir: str
    directories: list[str]
    #: the same, for the module node_files
    directory_files: list[FileEntry]
    ports: list[int]
    #: bytes
    heap: int
    java_home: str
    #: Java, and the tools that download and unpack Elasticsearch
    packages: list[str]
    #: where the archive or package is put
    download: str
    #: path on the node -> where it comes from
    sources: dict[str, Source]
    #: name -> checksum; '' for a plugin of the vendor
    plugins: dict[str, str]
    keystore: dict[str, str]
    objects: list[ApiObject]
    renewal: list[str]
    certificates: list[CertificateFile]
    lacks_gitignore: bool
    #: only what the rendered file uses
    generation: Generation
    #: the host names and addresses for a generated certificate
    names: list[str]
    new_uid: Optional[int]
    uids: dict[str, Optional[int]]
    repository_dirs: list[str]
    user: str
    password: str
    enabled: bool
    is_leaving: bool
    is_stopped_by_hand: bool
    settle_timeout: int


class Validation(CommonValidation):
    """The result of the step validate on one node."""

    action: Action
    reasons: list[str]
    #: whether program, files, plugins or keystore differ
    is_different: bool
    is_installed: bool
    #: what the tag install has to do
    install: list[str]
    #: other changes that need no restart
    finish: list[str]
    identity: Identity
    #: the new data directories that are in RAM
    in_memory: list[str]
    #: data directories that the node would no longer use
    left_behind: list[str]
    has_other_ca: bool
    #: whether it lacks the generated secrets, or a valid certificate from them
    needs_secrets: bool
    #: the snapshot directories whose owner and mode stay
    kept_directories: list[str]
    #: the names of the settings of elasticsearch.yml that differ
    changed_settings: list[str]
    removed_plugins: list[str]
    downloads: list[Source]
    objects: list[str]


ElasticsearchHost = Host[Params, State, Values]
ElasticsearchNode = Node[Params, State, Values, Config, Validation]
ElasticsearchCluster = Cluster[Params, State, Values, Config, Validation]
ElasticsearchMember = facts.Member[Files, NodeState]
ElasticsearchFacts = facts.Facts[Files, NodeState]
ElasticsearchRule = Rule[Files, NodeState]
