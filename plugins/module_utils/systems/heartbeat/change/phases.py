# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases of heartbeat, in the order of the task files, and the arguments of their steps."""

from __future__ import annotations

from typing import TypedDict

from ....pipeline.plan import BasePhase


class Phase(BasePhase):
    """Search ``roles/heartbeat/tasks`` for the name of a phase to find its tasks."""

    USER = "user", "install"
    SUPPORT_FILES = "support_files", "install"

    HAND_OVER = "hand_over"
    PROGRAM = "program"
    #: The shared phase load follows.
    WRITE = "write"
    CLEAR_FAILURES = "clear_failures"

    # The migration from Linux-HA, and back.
    MIGRATE_DRAIN = "migrate_drain"
    MIGRATE_BACK = "migrate_back"
    #: The tasks of the first two phases, in the turn of a node: the C daemon must not run when they do.
    MIGRATE_USER = "user", "config"
    MIGRATE_SUPPORT_FILES = "support_files", "config"
    MIGRATE_WAIT = "migrate_wait"
    MIGRATE_CLEAN = "migrate_clean"

    STOP_METRICS = "stop_metrics"
    METRICS = "metrics"
    START_METRICS = "start_metrics"

    # The verbs. Drain and restart begin with a hand-over.
    DRAIN = "drain"
    TAKE_OVER = "take_over"
    RESTART = "restart"
    WRITE_KEYS = "write_keys"
    LOAD_KEYS = "load_keys"


class SupportFiles(TypedDict):
    """What is done beside the rendered support files."""

    #: units of the cluster's services, which must not start at boot
    boot_units: list[str]


class HandOver(TypedDict):
    """A node gives all its groups to others."""

    #: in seconds, as each timeout here
    timeout: int


class Write(TypedDict):
    """What is done beside the rendered files of the daemon."""

    #: Each gets a dated copy first.
    foreign_files: list[str]


class ClearFailures(TypedDict):
    """On a way back, which has no rendered files: these two are hbctl."""

    python: str
    zipapp_path: str


class Migrate(TypedDict):
    """The beginning and the end of a turn of a migration."""

    #: the other host
    peer: str
    #: the keys of the groups that have a holder before the migration
    held: list[str]
    timeout: int


class MigrateBack(TypedDict):
    """What goes before Linux-HA starts again."""

    units: list[str]
    unit_files: list[str]


class MigrateClean(TypedDict):
    """What goes when both nodes run Linux-HA again."""

    leftovers: list[str]


class Metrics(TypedDict):
    """The service that writes metrics."""

    unit: str
    #: those that it no longer writes
    stale_files: list[str]


class StartMetrics(TypedDict):
    """Where that service writes."""

    directory: str


class Drain(TypedDict):
    """The beginning or the end of a drain."""

    is_drained: bool
    #: These two are hbctl. The verb renders no files that would have them.
    python: str
    zipapp_path: str


class TakeOver(TypedDict):
    """A node asks for groups."""

    #: as the daemon calls itself
    node: str
    #: a key, or "all"
    group: str
    timeout: int


class Restart(TypedDict):
    """The daemon to restart."""

    service_name: str


class WriteKeys(TypedDict):
    """One stage of a rotation."""

    #: of authkeys
    text: str
    #: the time of two heartbeats
    wait_s: int
