# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data about Tomcat instances."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal, Optional, TypedDict, Union

from .....checkpoint.types import Restore
from .....host.files import FileEntry
from .....pipeline.rendered_files import RenderedFile

DEFAULT_SERVICE_NAME = "steadfast-tomcat"
#: below CATALINA_BASE: one file for each application
CONTEXTS = "conf/Catalina/localhost"
#: below CATALINA_BASE: the role's own application, which reports the members of the cluster, and its context file
MEMBERSHIP_DIR = "conf/membership"
MEMBERSHIP_CONTEXT = f"{CONTEXTS}/.steadfast.xml"
#: what the role writes into conf
OWN_FILES = ("conf/server.xml", "conf/environment", "conf/logging.properties", "conf/Catalina", MEMBERSHIP_DIR)
#: below CATALINA_BASE: it exists from the moment at which the role stops an instance until that runs again
RESTART_MARK = ".restarting"
#: the reason for a restart after a package has replaced the program
UPGRADED = "Tomcat was upgraded since it started"
#: a shell pattern for the names of the stored archives
ARCHIVES = f"*-{'[0-9a-f]' * 16}.war*"

#: XML attribute -> its value, as the user writes it
Attributes = dict[str, Union[str, int, float, bool, None]]
#: The bits of channelSendOptions. Source: Channel.SEND_OPTIONS_* of Tomcat.
SEND_FLAGS: Mapping[str, int] = {
    "byte_message": 1,
    "use_ack": 2,
    "synchronized_ack": 4,
    "asynchronous": 8,
    "secure": 16,
    "udp": 32,
    "multicast": 64,
}


class Source(TypedDict, total=False):
    """An archive to install: ``tomcat_archive`` or ``mod_jk_source``."""

    url: str
    file: str
    checksum: str


class InstanceEntry(TypedDict, total=False):
    """An entry of ``tomcat_instances``."""

    name: str
    route: str
    ports: Attributes
    applications: list[str]


class ApplicationEntry(TypedDict, total=False):
    """An entry of ``tomcat_applications``."""

    name: str
    file: str
    url: str
    checksum: str
    pages: list[str]
    convert: bool
    parameters: Attributes
    environment: Attributes
    resources: list[Attributes]


class ClassEntry(TypedDict):
    """A valve or an interceptor, with its class under another name than Python's keyword."""

    class_name: str
    options: Attributes


class Opening(TypedDict, total=False):
    """What the role reads of an entry of ``tomcat_firewall_openings``."""

    port: Union[int, str, list[Union[int, str]]]


class Needs(TypedDict):
    """What the files of an application expect of Tomcat and mod_jk."""

    #: the name of its session cookie; '' if they set none
    cookie: str
    #: whether Tomcat asks its users for their passwords
    has_login: bool
    #: whether it brings a <Realm> for that
    has_realm: bool


class Application(TypedDict):
    """What balancers need to know of an application."""

    name: str
    #: the pages that have to answer, with the context path
    pages: list[str]
    #: None if the archive is not on the controller
    is_distributable: Optional[bool]
    needs: Optional[Needs]


class Archive(TypedDict):
    """The archive of an application. Either ``file`` or ``url`` is set."""

    file: str
    url: str
    sha256: str
    #: where it is stored on the node
    path: str
    #: What Tomcat deploys. It differs from ``path`` if the archive is converted.
    deployed: str


class HostSettings(TypedDict):
    """What other hosts need of a Tomcat host. For a host that is down, it comes from the inventory alone."""

    instances: list[InstanceEntry]
    ports: Attributes
    port_step: int
    address: str
    cluster_address: str
    cluster_enabled: bool
    #: packetSize in ``tomcat_ajp_options``, or ''
    packet_size: str
    applications: list[Application]
    connection_host: str


class Distribution(TypedDict):
    """The files in ``roles/tomcat/vars``, without what only the defaults read."""

    #: With the major version: CATALINA_HOME of the packages. Empty if the role cannot use them.
    home_prefix: str
    #: the program that converts an application from javax to jakarta
    converter: str
    converter_packages: list[str]
    #: see ``PackageRequest``
    repositories: list[str]


class TomcatParams(TypedDict):
    """The variables of a Tomcat host that Python needs. Templates read the others themselves."""

    settings: HostSettings
    user: str
    home: str
    #: the directory with web.xml and catalina.properties
    skeleton: str
    #: name of an instance -> path below its directory -> target
    links: dict[str, dict[str, str]]
    #: name of an instance -> its CATALINA_HOME
    homes: dict[str, str]
    base_dir: str
    application_dir: str
    secret_file: str
    #: the file with the key for sessions, and the key in it or ''
    key_file: str
    stored_key: str
    #: None: as the running cluster has it
    encryption_enabled: Optional[bool]
    packages: list[str]
    distribution: Distribution
    archive: Source
    archives: dict[str, Archive]
    #: address in ``tomcat_ajp_options``, or ''
    ajp_address: str
    has_farm: bool
    writable_dirs: list[str]
    firewall_check_enabled: bool
    #: the ports of ``tomcat_firewall_openings``; None unless the role manages the firewall
    open_ports: Optional[list[str]]
    #: variable -> value, for those that cannot change once the instances exist
    fixed_variables: dict[str, str]


class Ports(TypedDict):
    """The ports of an instance."""

    #: The port of the HTTP connector, or -1 for none.
    http: int
    #: The port of the AJP connector.
    ajp: int
    #: The port on which the instance receives sessions.
    cluster: int
    #: The shutdown port, or -1 for none.
    shutdown: int


class TomcatInstance(TypedDict):
    """One Tomcat of the cluster."""

    #: ``HOST/NAME``.
    id: str
    #: Its host in the inventory.
    host: str
    #: Its name in ``tomcat_instances``.
    name: str
    #: Its ``jvmRoute``.
    route: str
    #: The address at which balancers reach it.
    address: str
    #: The address at which it receives sessions.
    cluster_address: str
    #: Its ports.
    ports: Ports
    #: The names of the applications that it serves.
    applications: list[str]


class InstanceConfig(TypedDict):
    """The files of one instance."""

    #: CATALINA_BASE
    base: str
    server_xml: RenderedFile
    environment: RenderedFile
    logging: RenderedFile
    #: application -> its context file
    contexts: dict[str, RenderedFile]
    #: the files of the application in ``MEMBERSHIP_DIR``; empty without a cluster
    membership_files: list[RenderedFile]
    #: CATALINA_HOME
    home: str
    #: path below the base -> target
    links: dict[str, str]
    #: a checksum of all that needs a restart when it changes
    revision: str
    #: context path -> pages that have to answer
    pages: dict[str, list[str]]


class Installation(TypedDict):
    """What has to be on a Tomcat host before an instance starts."""

    home: str
    #: files by which an installed Tomcat is recognised
    programs: list[str]
    packages: list[str]
    #: the archive of Tomcat on the controller, or ''
    archive_file: str
    converter: str
    directories: list[FileEntry]
    archives: dict[str, Archive]


class TomcatConfig(TypedDict):
    """The files of a Tomcat host."""

    user: str
    service_name: str
    former_units: list[str]
    unit: RenderedFile
    secret: str
    secret_file: str
    #: the key for sessions; '' unless a server.xml of this host has it
    replication_key: str
    key_file: str
    installation: Installation
    writable_dirs: list[str]
    instances: dict[str, InstanceConfig]
    #: instances that get their files, but are not started
    stopped_by_hand: list[str]


class _Encryption(TypedDict, total=False):
    #: how its version of Tomcat encrypts; see ``read_message_format``. Missing if it does not encrypt, or does not say.
    message_format: str


class Membership(_Encryption):
    """The peers of a running instance, each as ``ADDRESS:PORT`` of its receiver."""

    #: those to which it sends sessions now
    members: list[str]
    #: those that were down, or did not list it, when its applications started
    missed: list[str]
    #: Those that lack session writes which it has. With the files of 3.0.0: each that was out, and has not restarted.
    dropped: list[str]


class Gap(TypedDict):
    """Sessions of one application that have no whole copy. ``copies.jspf`` of the role explains the kinds."""

    kind: Literal["lacks", "differs", "broken"]
    #: the context path; / for ROOT
    path: str
    count: int
    #: For broken, the class. Otherwise the peer that has them: ``HOST/NAME``, or ``ADDRESS:PORT`` of an unknown one.
    source: str


class _Resending(TypedDict, total=False):
    #: whether it does not send changed values before it stops. Then no Tomcat is stopped without consent.
    lacks_resending: bool


class Copies(_Resending):
    """What an instance has found when it compared its sessions with those of its members."""

    #: name of an application -> how many of its sessions here have a login or an attribute
    session_counts: dict[str, int]
    gaps: list[Gap]
    #: why the comparison has failed, for all members or for one
    errors: list[str]
    #: whether it or a member runs without the role's present files, and cannot compare
    is_partial: bool


class CopyCheck(TypedDict):
    """How a node judges the copies of sessions around the stop of some instances."""

    #: the peers that keep running, or whose loss of sessions has a consent of its own
    ignored: list[str]
    #: to give the members their names
    peers: list[Peer]
    #: ``ha_accept``, and whether it comes from the command line
    accepted: list[str]
    is_extra: bool


class Fault(TypedDict):
    """What a node has found wrong when it asked a daemon. The keys are those of a ``Finding``."""

    rule: str
    text: str
    subject: str
    location: str


class InstanceState(TypedDict):
    """What an instance is and serves."""

    running: bool
    #: whether its unit was stopped in order, and not by the role
    is_stopped_by_hand: bool
    #: whether its AJP connector works
    answers: bool
    address: str
    port: int
    route: str
    packet_size: int
    #: see ``hash_secret``
    secret_mark: str
    #: allowedRequestAttributesPattern of its AJP connector
    attribute_pattern: str
    #: all TCP ports that it opens
    ports: list[int]
    #: Instances share sessions only if this is equal. Empty without a cluster.
    replication: list[str]
    #: see ``parser.Server.session_filters``
    session_filters: list[str]
    #: the applications that it runs from an archive without ``<distributable/>``
    not_replicated: list[str]
    #: milliseconds that a request may wait for a peer that is silent; 0 without a cluster
    peer_timeout_ms: int
    #: whether it copies a session only after the answer
    is_asynchronous: bool
    #: ``ADDRESS:PORT`` at which it receives sessions, or ''
    receiver: str
    #: None without a cluster, and if the instance does not report it
    membership: Optional[Membership]
    #: None unless it answers, and has members
    copies: Optional[Copies]
    #: the names of its applications
    applications: list[str]
    #: the context paths that it has, and those of them that answer
    paths: list[str]
    serves: list[str]
    #: page -> its HTTP status, if that is an error
    failing: dict[str, int]
    problems: list[str]
    faults: list[Fault]
    #: why it is not known whether it serves
    unverified: list[str]


class Peer(TypedDict):
    """Where another instance receives sessions."""

    id: str
    address: str
    port: int


class Restart(TypedDict):
    """The argument of the step restart of the module tomcat_step. Instances are given by their names."""

    host: str
    start: list[str]
    #: instances that are stopped for good, because one of ``start`` needs their ports
    remove: list[str]
    #: instances that only get their files, because an operator has stopped them
    write: list[str]
    #: whether other Tomcats serve all that these serve now. Then one that fails is stopped.
    has_spare: bool
    #: pages that need not answer afterwards
    failing: list[str]
    #: peers that have to be reachable, and to accept the instances as members
    peers: list[Peer]
    #: None if they need not have the sessions of their peers afterwards
    copy_check: Optional[CopyCheck]
    #: the ids of those peers whose copies can lack attributes at any time
    asynchronous_peers: list[str]


class RestoreInstances(TypedDict):
    """The argument of the step restore_instances of the module tomcat_step. Instances are given by their names."""

    service_name: str
    #: It stops the instances, and gives them their former files.
    restore: Restore
    #: each instance of the role whose files come back -> its CATALINA_BASE
    bases: dict[str, str]
    #: those that ran before the change
    start: list[str]
    #: It has the pages that they have to serve, beside those that did not answer then.
    record_file: str
    failing: list[str]
    timeout: int
