# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the rules know of the files of a Tomcat and of a balancer. It has no secret. A location is ``FILE:LINE``."""

from __future__ import annotations

from typing import Optional, TypedDict

from ....catalogue.exposure import Exposure
from .catalina.types import Needs
from .mod_jk.types import Directives


class Element(TypedDict):
    """An element of server.xml: a <Cluster>, or one with a class."""

    tag: str
    #: without its package
    class_name: str
    #: only those that the rules read
    attributes: dict[str, str]
    is_in_cluster: bool
    location: str


class StaticMember(TypedDict):
    """A <Member>."""

    host: str
    port: str
    #: of its host; empty if they are not known
    addresses: list[str]
    location: str


class RequestFilter(TypedDict):
    """The filter of a ReplicationValve that matches more than the endings of files."""

    pattern: str
    #: a page of an application that it matches, or ''
    page: str
    location: str


class TomcatFiles(TypedDict):
    """The server.xml and the applications of a Tomcat."""

    #: its name in ``tomcat_instances``; '' if the role has not made it
    name: str
    #: of its machine
    addresses: list[str]
    #: of the AJP connector
    ajp_address: str
    port: int
    #: a digest, or ''
    secret: str
    packet_size: int
    #: after which an idle connection is closed; 0 for never
    idle_ms: int
    #: the limits for the parameters of a request that are 0
    zero_limits: list[str]
    attribute_pattern: str
    route: str
    #: Connector, Engine, Cluster, Membership and Receiver -> its location, or that of the element around it
    locations: dict[str, str]
    elements: list[Element]
    #: see ``InstanceState``
    replication: list[str]
    session_filters: list[str]
    request_filters: list[RequestFilter]
    #: the address in <Receiver>; '' if Java chooses it
    receiver_host: str
    #: the addresses that it tells its peers to send sessions to, and the port; 0 without a cluster
    receiver: list[str]
    receiver_port: int
    #: None if it finds its peers in another way
    static_members: Optional[list[StaticMember]]
    #: each ``ADDRESS:PORT`` at which any Tomcat of its ``networks`` can join it
    multicast_groups: list[str]
    networks: list[str]
    #: context path -> the web.xml that lacks <distributable/>, or ''
    applications: dict[str, str]
    #: context path -> its needs, if they are known
    needs: dict[str, Needs]
    #: False for the rendered files of an adopted Tomcat, whose applications may stay where they were
    has_all_applications: bool
    #: name of an application -> a digest of its archive
    archives: dict[str, str]
    #: see ``Member``
    ports: list[str]
    exposures: list[Exposure]
    not_checked: list[str]


class WorkerFacts(TypedDict):
    """A worker of any type."""

    #: with all that it inherits, but without ``secret``
    directives: Directives
    #: of each directive, and of the worker as ''
    locations: dict[str, str]
    #: the workers that get its requests: the members of a balancer, or itself
    members: list[str]


class Target(TypedDict):
    """Where a worker that can get users connects to."""

    #: ``HOST/NAME`` of the Tomcat, if the role knows it
    instance: str
    host: str
    #: of that machine
    addresses: list[str]
    port: int
    route: str
    #: a digest, or ''
    secret: str
    packet_size: int
    activation: str
    #: those of which it is a member
    balancers: list[str]
    #: whether another worker redirects to it, so that it is disabled on purpose
    is_standby: bool


class MountFacts(TypedDict):
    """A pattern and its worker. See ``Rules``."""

    pattern: str
    worker: str
    location: str


class SiteFacts(TypedDict):
    """A virtual host."""

    address: str
    port: int
    names: list[str]
    is_tls: bool
    #: the file of its certificate, or ''
    certificate: str
    mounts: list[MountFacts]
    location: str


class Remark(TypedDict):
    """What the parser says about a line."""

    text: str
    location: str


class BalancerFacts(TypedDict):
    """The workers and the sites of an Apache."""

    #: whether the files have no syntax error. Otherwise workers may be missing here.
    is_understood: bool
    workers_file: str
    workers: dict[str, WorkerFacts]
    #: worker.list
    listed: list[str]
    targets: dict[str, Target]
    #: in the order in which Apache reads them
    sites: list[SiteFacts]
    #: the name of each JkEnvVar -> its location
    request_attributes: dict[str, str]
    ignored_lines: list[Remark]
    exposures: list[Exposure]
    not_checked: list[str]


class Files(TypedDict):
    """``Member.files``. One of the two is set."""

    tomcat: Optional[TomcatFiles]
    balancer: Optional[BalancerFacts]
