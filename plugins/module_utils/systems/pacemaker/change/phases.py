# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases of a Pacemaker cluster, in the order of the task files, and the arguments of their steps."""

from __future__ import annotations

from typing import Literal, Optional, TypedDict

from ....host.files import FileEntry
from ....pipeline.plan import BasePhase
from ..config.layout import Layout


class Phase(BasePhase):
    """Search ``roles/pacemaker/tasks`` for the name of a phase to find its tasks."""

    PACKAGES = "packages", "packages"
    DISABLE_NEW_SBD = "disable_new_sbd", "packages"

    AGENTS = "agents"
    #: tells the start guard that Pacemaker has already started in this boot
    ALLOW_START = "allow_start"
    DROP_INS = "drop_ins"
    DISABLE_UNITS = "disable_units"
    KEYS = "write_keys"
    CERTIFICATE = "certificate"
    NEW_SBD_HEADERS = "new_sbd_headers"
    CHECK_SBD_HEADERS = "check_sbd_headers"
    WITHDRAW_SBD = "withdraw_sbd"
    REMOVE = "remove"
    WAIT_OFFLINE = "wait_offline"
    RESET = "reset"
    #: lets the checkpoint show that the next step begins a change
    NOTE_MAINTENANCE = "note_maintenance"
    MAINTENANCE_ON = "maintenance_on"
    STOP_PACEMAKER = "stop_pacemaker"
    STOP = "stop"
    WRITE = "write"
    RELOAD = "reload"
    RENEW_SBD_HEADERS = "renew_sbd_headers"
    SBD_ON = "sbd_on"
    SBD_OFF = "sbd_off"
    START_COROSYNC = "start_corosync"
    MEET = "meet"

    # The turn of a node begins with these two.
    STOP_SERVICES = "stop_services"
    UPGRADE = "upgrade"
    # These three are for all starting nodes at once, and also a part of a turn.
    ENVIRONMENT = "environment"
    REMOVE_QDEVICE = "remove_qdevice"
    START = "start"

    #: The phases of pcs come here, and not at the end: a new cluster waits for dc-deadtime anyway.
    PCS_FIRST = "pcs_first"
    JOIN = "join"
    WATCH_JOIN = "watch_join"
    MAINTENANCE_OFF = "maintenance_off"
    SAVE_CIB = "save_cib"
    TRIAL = "trial"
    WATCH_TRIAL = "watch_trial"
    CIB = "cib"
    WATCH_CIB = "watch_cib"
    REMOVE_FROM_CIB = "remove_from_cib"
    RECORD = "record"
    START_PCSD = "start_pcsd"
    PCS_ACCOUNT = "pcs_account"
    REVOKE_PCS = "revoke_pcs"
    PCS_LOGIN = "pcs_login"

    # The verbs drain, undrain and move, and the verb restart.
    OPERATION = "operation"
    WAIT_REPLICA = "wait_replica"
    RESTART = "restart"

    # Only on a way back. Its other steps have phases from above.
    UNDO_CIB = "undo_cib"
    LEAVE = "leave"
    RENAME = "rename"
    #: for a cluster that had to be started first
    UNDO_CIB_LATER = "undo_cib_later"


class Files(TypedDict):
    """What the module node_files writes."""

    files: list[FileEntry]


class Names(TypedDict):
    """The packages, units, services, hosts, nodes, ids or paths that a step is for."""

    names: list[str]


class Disks(TypedDict):
    """Disks of SBD."""

    #: path -> its uuid, or '' for a blank disk
    disks: dict[str, str]


class Reset(TypedDict):
    """How a node stops before it joins again."""

    #: ``reset`` also sets its files aside
    step: Literal["reset", "stop"]


class Meet(TypedDict):
    """What corosync has to have on a node, before the run goes on."""

    ids: list[int]
    #: [link, node id] of those that were down before; None if one link to each member is enough
    links_down: Optional[list[list[int]]]
    timeout: int


class Timeout(TypedDict):
    """For a way back, which has no variables: how long the cluster may take."""

    timeout: int


class OnNode(TypedDict):
    """For a way back: where the files are."""

    layout: Layout


class Removal(Names, Timeout):
    """For a way back: the nodes that leave the CIB."""


class Undo(Timeout):
    """How the CIB goes back."""

    #: the new resources that ran before the change
    adopted: list[str]


class SbdOn(TypedDict):
    """The settings of sbd."""

    #: whether the present file is not one of the role
    needs_backup: bool


class Operation(TypedDict):
    """Arguments for the module pacemaker_node."""

    action: str
    node: str
    #: '' for the whole node
    resource: str
    timeout: int


class Expected(TypedDict):
    """Arguments for pacemaker_info."""

    expected_nodes: list[str]
    tolerates: list[str]
