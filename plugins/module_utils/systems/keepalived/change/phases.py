# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases of keepalived, in the order of the task files, and the arguments of their steps."""

from __future__ import annotations

from typing import TypedDict

from ....pipeline.plan import BasePhase


class Phase(BasePhase):
    """Search ``roles/keepalived/tasks`` for the name of a phase to find its tasks."""

    PACKAGES = "packages", "packages"
    CHECK_PACKAGES = "check_packages", "install"
    USER = "user", "install"
    SUPPORT_FILES = "support_files", "install"
    START_AT_BOOT = "start_at_boot", "install"
    LEFTOVERS = "leftovers", "install"

    ROUTE_TIMER = "route_timer"
    RELOAD_TOGETHER = "reload_together"
    VERSION = "version"
    DATED_COPY = "dated_copy"
    #: The shared phases load and watch follow.
    WRITE = "write"
    #: for each node whose timer runs, because the step of another node may have made it master
    RECONNECT = "reconnect"
    #: in place of the phase watch, if timers run and all nodes change at once
    WATCH_ROUTES = "watch_routes"
    STOP_TIMER = "stop_timer"

    # The verbs drain and undrain.
    DRAIN = "drain"
    UNDRAIN = "undrain"

    # The verb move.
    DRAIN_BACKUP = "drain_backup"
    DRAIN_MASTER = "drain_master"
    WAIT_FOR_MASTER = "wait_for_master"
    END_MOVE = "end_move"

    # The verb restart.
    RESTART = "restart"


class Packages(TypedDict):
    """What to install."""

    #: as the package manager takes them
    packages: list[str]


class SupportFiles(TypedDict):
    """What is applied beside the rendered support files."""

    #: of the user that runs checks
    group: str
    sysctl_path: str
    tmpfiles_path: str
    #: whether a unit that restarts a service has yet to be enabled
    has_disabled_units: bool
    #: such units of the checks that the change removes
    obsolete_units: list[str]


class Leftovers(TypedDict):
    """Former programs of the role."""

    paths: list[str]
    #: until each check that may still read them has ended
    wait_s: int


class ReloadTogether(TypedDict):
    """One node's part of a reload at the same moment."""

    #: all that reload
    hosts: list[str]
    #: whether it keeps a dated copy of its present file
    needs_backup: bool


class Drain(TypedDict):
    """The file that drains a node."""

    path: str
