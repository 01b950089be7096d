# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases of Tomcats and balancers, in the order of the task files, and the arguments of their steps."""

from __future__ import annotations

from typing import Optional, TypedDict

from ....pipeline.plan import BasePhase
from ..config.catalina.types import CopyCheck, Peer, Restart


class Phase(BasePhase):
    """Search ``roles/tomcat/tasks`` and ``roles/mod_jk/tasks`` for the name of a phase to find its tasks."""

    PACKAGES = "packages", "packages"
    DEFAULT_CERTIFICATE = "default_certificate", "packages"
    ARCHIVE = "archive", "packages"
    DOWNLOAD_ARCHIVE = "download_archive", "packages"
    BUILD = "build", "packages"
    DOWNLOAD_SOURCE = "download_source", "packages"
    COPY_SOURCE = "copy_source", "packages"
    APPLICATIONS = "applications", "packages"
    GROUP = "group", "install"
    USER = "user", "install"
    DIRECTORIES = "directories", "install"
    TMPFILES = "tmpfiles", "install"
    UNITS = "units", "install"

    # These take turns.
    WAIT_MEMBERS = "wait_members"
    DRAIN = "drain"
    #: only in the verbs drain and undrain
    SAVE_DRAINED = "save_drained"
    LOAD_APACHE = "load_apache"
    RESTART = "restart"
    #: the balancers' part in the turn of a restart
    ACTIVATE = "activate"
    REMOVE = "remove"
    #: only in the verb restart
    RELOAD_APACHE = "reload_apache"

    RECORD = "record"

    # Only on a way back.
    RESTORE_APACHE = "restore_apache"
    RESTORE_INSTANCES = "restore_instances"


class Packages(TypedDict):
    """The packages of the distribution that a node lacks."""

    names: list[str]


class Download(TypedDict):
    """Where an archive is."""

    url: str
    checksum: str


class Build(TypedDict):
    """Where mod_jk is built."""

    directory: str


class Applications(TypedDict):
    """The names of the applications whose archive a node lacks, by where it comes from."""

    directory: str
    from_controller: list[str]
    from_urls: list[str]
    from_node: list[str]
    #: those of them that are converted to jakarta
    converted: list[str]


class Directories(TypedDict):
    """What follows on the directories."""

    #: whether the test of the files had to wait for them, or for the user
    needs_test: bool


class Tmpfiles(TypedDict):
    """The text for ``BalancerConfig.tmpfiles_file``."""

    content: str


class Units(TypedDict):
    """The units that do not start at boot yet."""

    names: list[str]


class WaitMembers(TypedDict):
    """What the instances of a host have to show."""

    #: name of an instance of this host -> the peers that it has to list
    peers: dict[str, list[Peer]]
    #: None if no instance stops whose sessions can have a copy
    copy_check: Optional[CopyCheck]


class Drain(TypedDict):
    """The options of the module mod_jk_worker."""

    names: list[str]
    url: str
    activation: str
    drain_seconds: int
    quiet_seconds: int
    spare_seconds: int


class SaveDrained(TypedDict):
    """The Tomcat hosts that are drained after this run."""

    hosts: list[str]


class LoadApache(TypedDict):
    """The files that a balancer loads."""

    #: into ``BalancerConfig.steps``
    files_index: int


class RestartInstances(TypedDict):
    """The options of the module tomcat_step."""

    instances: Restart
    timeout: int


class Activate(TypedDict):
    """The files that a balancer loads after a restart. Each is an index of ``BalancerConfig.steps``."""

    #: the host that restarts instances in this turn
    tomcat_host: str
    index_on_success: int
    index_on_failure: int


class Remove(TypedDict):
    """The instances of one host that have left."""

    host: str
    #: where to connect: the host, or its last address if the inventory no longer has it
    target: str
    names: list[str]
    #: For a host that has left: it is stopped only if it was last set up with one of these members.
    members: list[str]
    service_name: str
    drain_seconds: int
