# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data between the steps of the system tomcat. An instance is identified as ``HOST/NAME``."""

from __future__ import annotations

from typing import Literal, Optional, TypedDict

from ...host.network import Interfaces
from ...host.process_unit import ProcessUnit
from ...host.start_programs import StartPrograms
from ...pipeline.types import Cluster, CommonParams, CommonState, CommonValidation, Node
from .config.catalina.types import Fault, InstanceState, Needs, Peer, TomcatConfig, TomcatInstance, TomcatParams
from .config.facts import Files
from .config.mod_jk.types import (
    Backend,
    BalancerConfig,
    BalancerParams,
    BalancerState,
    ExpectedBalancer,
)

#: What a run can find missing on a node.
Missing = Literal["Tomcat", "Apache", "mod_jk", "user", "group", "directories", "applications", "units", "tmpfiles"]
#: What Apache needs. "activate" only changes workers through the status worker.
ApacheAction = Literal["none", "activate", "reload", "restart", "start"]


class Params(CommonParams):
    """The variables of one host. ``members`` has the Tomcat hosts and the balancers."""

    tomcats: list[str]
    balancers: list[str]
    drain_seconds: int
    quiet_seconds: int
    status_url: str
    service_name: str
    former_units: list[str]
    unit_dir: str
    record_file: str
    #: variable -> the AJP secret that it sets, or ''
    declared_secrets: dict[str, str]
    #: file on the node -> the AJP secret in it, or ''
    stored_secrets: dict[str, str]
    tomcat: Optional[TomcatParams]
    balancer: Optional[BalancerParams]
    warnings: list[str]


class KnownTomcat(TypedDict):
    """What every node remembers of an instance. The next run needs it if that host is down, or has left."""

    host: str
    ansible_host: str
    route: str
    address: str
    port: int


#: of the file that has ``Expected``
RECORD_FORMAT = 1


class Expected(TypedDict):
    """What a node has to serve. Each complete run records it on the node. It has no secrets."""

    host: str
    members: list[str]
    balancers: list[str]
    tomcats: dict[str, KnownTomcat]
    #: name of an instance -> context path -> pages that have to answer
    instances: dict[str, dict[str, list[str]]]
    #: all instances that replicate sessions; each has to list the others as members
    peers: list[Peer]
    #: see ``TomcatParams``
    fixed_variables: dict[str, str]
    #: instances whose AJP port this node must not reach
    closed: list[str]
    balancer: Optional[ExpectedBalancer]


class InfoArguments(TypedDict):
    """For the module tomcat_info in a watch, and in the health check."""

    expected: Expected
    absent: list[str]


class Daemon(TypedDict):
    """A Tomcat or an Apache of a node."""

    #: its key in ``State.instances``; '' for Apache
    name: str
    #: see ``Member.instance``
    label: str
    #: 0 if it does not run
    pid: int
    #: '' if it was started by hand
    unit: str
    #: None if they cannot be understood
    files: Optional[Files]
    #: see ``Member``
    keys: list[str]
    paths: list[str]
    version: str
    start_programs: list[StartPrograms]
    reloaded_at: float
    #: the errors that its own test or the parser of XML has found
    config_errors: list[Fault]
    not_checked: list[str]


class State(CommonState):
    """The result of the module tomcat_info."""

    #: the name of this host in the last complete run, or ''
    host: str
    interfaces: Interfaces
    #: the first address of the interface with the default route
    address: str
    #: the host name and the global addresses
    names: list[str]
    #: all instances and all balancers, as the last complete run recorded them
    tomcats: dict[str, KnownTomcat]
    balancers: list[str]
    #: as the last complete run recorded them; see ``TomcatParams``
    fixed_variables: dict[str, str]
    #: the drained Tomcat hosts, as this node has saved them
    drained: list[str]
    instances: dict[str, InstanceState]
    #: each member that lacks session writes of an instance of this node, once for each such instance
    returned_peers: list[str]
    #: instance of this node -> the peers that lack its session writes, whether they are members or not
    dropped_peers: dict[str, list[str]]
    #: instance of this node -> each peer that it does not list as a member -> a sentence that says so
    missing_peers: dict[str, dict[str, str]]
    #: each directory outside of the instances that their unit opens -> whether Tomcat's user may write there
    writable_dirs: dict[str, bool]
    balancer: Optional[BalancerState]
    daemons: list[Daemon]
    #: those that concern no single daemon
    faults: list[Fault]
    not_checked: list[str]
    #: servers of root or of a unit that could not be read
    unverified: list[str]
    #: whether it has a Tomcat or an Apache that no run of the role has recorded, and that was found by its process
    is_discovered: bool
    #: each instance that was started by hand -> its process
    processes: dict[str, ProcessUnit]


class ScheduleEntry(TypedDict):
    """Instances that restart together, and the steps of a balancer for them. A step is an index of ``Values.steps``."""

    instances: list[str]
    #: the step until these instances restart
    before: int
    #: the step while they restart
    during: int


class Values(TypedDict):
    """What one host needs to know of the others."""

    secret: str
    #: the key for sessions, or '' for no encryption
    replication_key: str
    packet_size: int
    #: the names of the request attributes that the balancers send
    request_attributes: list[str]
    #: all instances of the cluster
    instances: list[TomcatInstance]
    known_tomcats: dict[str, KnownTomcat]
    #: the instances that replicate sessions
    peers: list[Peer]
    #: hosts that are down on purpose, and what an operator has stopped
    absent: list[str]
    #: the hosts of recorded instances that are no members, and that the inventory still has
    former_hosts: list[str]
    #: the Tomcat hosts that are drained after this run
    drained: list[str]
    #: the instances that this run drains or undrains; their workers lose what was set by hand
    switched_instances: list[str]
    #: the instances of this run in the order in which they restart, if they have to
    order: list[str]
    #: On a balancer: all instances in each step of a rolling change. Step 0 is the end of the change.
    steps: list[list[Backend]]
    #: On a balancer: its steps for each restart.
    schedule: list[ScheduleEntry]


class Config(TypedDict):
    """All that a node needs to validate and apply the change."""

    tomcat: Optional[TomcatConfig]
    balancer: Optional[BalancerConfig]
    expected: Expected
    #: the same as the text of ``record_file``
    record_text: str
    record_file: str


class Validation(CommonValidation):
    """The result of ``validate``."""

    missing: list[Missing]
    packages: list[str]
    #: applications whose archive is not on the node
    applications: list[str]
    #: units that do not start at boot
    units: list[str]
    #: applications without ``<distributable/>``
    not_replicated: list[str]
    #: of the applications whose archive is on the node
    needs: dict[str, Needs]
    #: whether the test of an instance has to wait for the user or the directories
    needs_second_test: bool
    #: each instance that has to start or restart -> the reasons
    instances: dict[str, list[str]]
    #: instances that an operator has stopped, and whose files differ
    stopped_instances: list[str]
    apache_action: ApacheAction
    apache_reasons: list[str]
    #: those of ``mod_jk_disabled_sites`` that are enabled now
    ending_sites: list[str]
    #: what differs in the files of the instances, and in those of Apache; see ``changes.py``
    tomcat_changes: list[str]
    apache_changes: list[str]
    #: each file that differs -> see ``File.digest``
    digests: dict[str, str]
    is_recorded: bool
    #: each instance that encrypts its sessions -> see ``read_message_format``; for the Tomcat that is installed
    message_formats: dict[str, str]
    #: the content for ``BalancerConfig.tmpfiles_file``
    tmpfiles: str


TomcatNode = Node[Params, State, Values, Config, Validation]
TomcatCluster = Cluster[Params, State, Values, Config, Validation]
