# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases of a Redis Cluster, in the order of the task files, and the arguments of their steps."""

from __future__ import annotations

from typing import TypedDict

from ....pipeline.plan import BasePhase
from ..types import Layout, Preparation, TlsSwitch


class Phase(BasePhase):
    """Search ``roles/redis_cluster/tasks`` for the name of a phase to find its tasks."""

    PACKAGES = "packages", "packages"
    DISABLE_NEW_SERVICE = "disable_new_service", "packages"
    BUILD = "build", "packages"
    SUPPORT_FILES = "support_files", "install"
    LOAD_UNITS = "load_units", "install"
    DISABLE_SERVICE = "disable_service", "install"

    # The verbs undrain, move and rotate begin with one of these.
    MARK_BEFORE = "mark_before"
    ROTATION = "rotation"

    # The trial of live settings.
    TRY_REPLICAS = "try_replicas"
    WATCH_REPLICAS = "watch_replicas"
    TRY_MASTER = "try_master"
    WATCH_MASTER = "watch_master"
    TRY_OTHERS = "try_others"
    WATCH_OTHERS = "watch_others"

    SNAPSHOT = "snapshot"
    PASSWORD = "password"  # noqa: S105 - the name of a phase
    SWITCH_TLS = "switch_tls"
    COPY_DATA = "copy_data"
    APPLY = "apply"
    WATCH_APPLY = "watch_apply"
    TAKE_OVER = "take_over"
    #: the instances that wait until the replicas have taken over
    APPLY_LATER = "apply_later"
    TOPOLOGY = "topology"

    # The turn of one instance.
    FAIL_OVER = "fail_over"
    SAVE = "save"
    RESTART = "restart"
    #: in place of the shared phase wait, if problems must not stop the run
    SETTLE = "settle"
    FAIL_BACK = "fail_back"

    #: If a plan has this watch, the topology changes after it, and not before the restarts.
    WATCH_FIRST = "watch_first"
    RETIRE = "retire"
    SPREAD = "spread"

    # The verbs drain, backup and restore.
    MARK_AFTER = "mark_after"
    BACKUP = "backup"
    COPY_KEYS = "copy_keys"

    # The way back.
    RESTORE_SETTINGS = "restore_settings"
    PROMOTE = "promote"
    RESTART_FORMER = "restart_former"


class Build(TypedDict):
    """Where the source is, and where it goes."""

    url: str
    checksum: str
    directory: str
    prefix: str


class SupportFiles(TypedDict):
    """What is applied after the files are written."""

    tmpfiles_path: str


class Rotation(TypedDict):
    """The file with the passwords that are valid until ``ha_revoke``."""

    path: str
    #: in base64
    content: str


class Instances(TypedDict, total=False):
    """The instances of a host that a step is for."""

    ports: list[int]
    #: where their snapshots or their data are kept
    directory: str
    #: how to undo the change with these snapshots
    rollback: str


class SwitchTls(TypedDict):
    """One instance switches all."""

    port: int
    switches: dict[str, TlsSwitch]


class Apply(TypedDict, total=False):
    """Each key is a port."""

    #: start, reset, reload, restart, or a mark of a verb
    actions: dict[str, str]
    #: what is done with its files before its start
    preparations: dict[str, list[Preparation]]


class Topology(TypedDict):
    """The module plans again before each of its steps. These are its limits."""

    #: the instances for which the plan shows a loss of keys. The module makes no other
    planned_losses: list[str]
    #: whether the run goes on to the restarts if the topology cannot be repaired
    tolerates_failure: bool
    batch_keys: int
    pause_ms: int
    progress_file: str
    keep_dir: str


class Failover(TypedDict):
    """A master hands over to a replica, or gets its place back."""

    #: HOST:PORT
    name: str
    #: whether the run stops if that fails
    is_required: bool


class Restart(TypedDict):
    """The instance of a turn."""

    name: str
    port: int


class Undo(TypedDict):
    """The instances of a step of the way back."""

    layout: Layout
    ports: list[int]
    #: for a failover, in seconds
    timeout: float
    #: whether it may restart although it is a master
    is_last_copy: bool


class Spread(TypedDict):
    """The instances that may be promoted."""

    #: HOST:PORT of those that start without data
    targets: list[str]


class Backup(TypedDict):
    """The snapshots of one host, and the backup that they become a part of."""

    ports: list[int]
    #: all hosts that have snapshots
    hosts: list[str]
    #: the directory on the controller until the backup is complete, and afterwards
    draft: str
    directory: str
    #: shards.json, without the checksums
    index: object


class Restore(TypedDict):
    """The snapshots that the coordinator reads."""

    #: check or copy. Each pass reads all files.
    passes: list[str]
    files: list[str]
    #: path -> SHA-256
    checksums: dict[str, str]
    replaces: bool
    spaces: object
    config_file: str
