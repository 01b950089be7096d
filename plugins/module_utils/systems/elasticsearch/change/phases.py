# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases of Elasticsearch, in the order of the task files, and the arguments of their steps."""

from __future__ import annotations

from typing import TypedDict

from ....checkpoint.types import Restore
from ....host.files import FileEntry
from ....pipeline.plan import BasePhase
from ..types import ServiceOptions, Source


class Phase(BasePhase):
    """Search ``roles/elasticsearch/tasks`` for the name of a phase to find its tasks."""

    # The row "prepare".
    ACCOUNT = "account", "install"
    REMOVE_APT_SOURCE = "remove_apt_source", "install"
    PACKAGES = "packages", "install"
    REPOSITORY = "repository", "install"
    DOWNLOAD = "download", "install"
    ISSUE_CERTIFICATE = "issue_certificate", "install"
    CERTIFICATES = "certificates", "install"
    GENERATE = "generate", "install"
    SECRETS = "secrets", "install"

    # The row that starts or restarts a node.
    STAGE = "stage"
    TEST = "test"
    #: It has no row: it finds out whether the watches can ask for a write.
    NOTE_WRITES = "note_writes"
    OUTSIDE = "outside"
    AT_ONCE = "at_once"
    #: in a turn of its own, before that of the master
    ELECT = "elect"
    #: Only in a turn. The limit ends with it.
    LIMIT_ALLOCATION = "limit_allocation"
    APPLY = "apply"
    #: prepares the node for the vendor's package, and pins its version
    PIN_PACKAGE = "pin_package"
    INSTALL_PACKAGE = "install_package"
    START = "start"
    #: in the turn after that. It has no row.
    RECOVER = "recover"

    ALLOW_ALLOCATION = "allow_allocation"
    BOOT = "boot"
    CLEAN_UP = "clean_up"
    OBJECTS = "objects"
    CHECK_REPOSITORIES = "check_repositories"
    #: the watch before the steps that cannot be undone
    WATCH_FIRST = "watch_first"
    REVOKE = "revoke"
    MOVE_SHARDS = "move_shards"
    LEAVE = "leave"

    # Only on a way back.
    RESTORE_OBJECTS = "restore_objects"
    RESTORE_NODE = "restore_node"
    DISCARD = "discard"

    # The verbs drain, undrain and move; restart; backup, restore and restore_drill.
    NODE_STATE = "node_state"
    RESTART = "restart"
    SNAPSHOT = "snapshot"

    # The verb rotate.
    ROTATE_CERTIFICATES = "rotate_certificates"
    ROTATE_GENERATED = "rotate_generated"
    #: These two have the tasks of GENERATE and SECRETS, but install nothing.
    GENERATE_ANEW = "generate"
    NEW_SECRETS = "secrets"
    PASSWORD = "password"  # noqa: S105 - the name of a phase


class Login(TypedDict):
    """How a module finds a node, and logs in. Most verbs render no files, so their steps bring this."""

    user: str
    password: str
    service_name: str
    service_user: str


class Via(TypedDict):
    """The node that is asked while another one is down."""

    host: str
    login: Login


class Account(TypedDict, total=False):
    """What the rendered files do not say of the user and its directories."""

    directories: list[FileEntry]
    #: missing for the user of an adopted node, who may be one that people log in with
    home: str
    shell: str


class Paths(TypedDict):
    """The files to remove."""

    paths: list[str]


class Repository(TypedDict):
    """Where Elastic's packages and their key are."""

    url: str
    fingerprint: str


class Download(TypedDict):
    """The program and the plugins that a node lacks."""

    from_urls: list[Source]
    from_controller: list[Source]


class Certificate(TypedDict):
    """What the CA on the controller needs for the certificate of a node."""

    directory: str
    cluster: str
    names: list[str]
    days: int


class Stages(TypedDict):
    """The stages of a rotation. All nodes finish one before the next begins."""

    stages: list[str]


class RotateCertificates(Certificate, Stages):
    """A rotation with the CA on the controller."""


class Trial(TypedDict):
    """The start of a test node."""

    #: whether the node runs. Then the test needs no new setting of the machine, and comes before these, too.
    is_early: bool


class Gate(TypedDict):
    """The option ``gate`` of elasticsearch_info."""

    name: str
    size: int
    needs_copy: bool


class LimitAllocation(TypedDict):
    """What has to hold before a node stops, and who is asked."""

    gate: Gate
    login: Login
    via: Via


class Apply(TypedDict):
    """What a node gets beside its files."""

    #: -E options for the starts of this run
    arguments: str
    is_wiped: bool
    via: Via


class InstallPackage(TypedDict):
    """The options of dnf. apt takes the downloaded file."""

    name: str
    repositories: list[str]
    #: whether it is a file that was compared with its checksum. No key was imported for it.
    is_file: bool


class AskNode(TypedDict):
    """The node that is asked."""

    login: Login


class Recover(AskNode):
    """The wait until the shards have their copies again."""

    needs_copy: bool


class Elect(AskNode):
    """The node that becomes the master, and all others that may vote."""

    names: list[str]
    voters: list[str]


class NodeAccess(ServiceOptions):
    """What elasticsearch_step takes in place of the rendered files on a way back."""

    user: str
    password: str
    config_dir: str


class UseNode(TypedDict):
    """A step of a way back."""

    config: NodeAccess


class RestoreNode(UseNode):
    """The files of a node, and whether it runs with them."""

    restore: Restore
    starts: bool
    #: seconds that it may need to join
    wait: float


class MoveShards(TypedDict):
    """The nodes that leave, by their node names."""

    names: list[str]
    voters: list[str]
    check_disks: bool
    wait: float


class NodeState(MoveShards):
    """The options of the module elasticsearch_node."""

    state: str
    needs_copy: bool
    login: Login


class Restart(TypedDict):
    """The unit of a turn."""

    unit: str


class SnapshotTask(TypedDict):
    """The options of the module elasticsearch_snapshot."""

    state: str
    repository: str
    name: str
    indices: list[str]
    check_disks: bool
    wait: float
    login: Login


class Password(TypedDict):
    """The password that the cluster has so far, unless the nodes generate it."""

    former: str
