# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a checkpoint covers, and what a node tells about it."""

from __future__ import annotations

from typing import Any, Optional, TypedDict

#: In place of the SHA-256 of a file: it does not exist.
ABSENT = "absent"
#: In place of the SHA-256 of a file: the node composes it, so whatever it has then counts as written by the run.
ANY = "any"


class Scope(TypedDict, total=False):
    """What a run may change on one node."""

    #: path of a file or link -> each SHA-256 that the run may give it, ``ABSENT`` or ``ANY``
    files: dict[str, list[str]]
    #: with their suffix. Whether they run, and whether they start at boot, is saved.
    units: list[str]
    #: Units that the cluster starts and stops. Only whether they start at boot is saved.
    boot_units: list[str]
    #: name, as sysctl takes it -> the value that the run sets
    kernel_settings: dict[str, str]
    #: The arguments of journalctl that select the evidence for a harm. The default is the log of ``units``.
    log_matches: list[str]
    #: beginnings of lines there that tell nothing, such as the answers to the questions of a run
    log_noise: list[str]
    #: Only the controller reads it: what the way back has to know about this node.
    details: dict[str, Any]


class UnitState(TypedDict):
    """What is saved of a unit."""

    #: None for those of ``Scope.boot_units``
    is_active: Optional[bool]
    is_enabled: bool


class Change(TypedDict):
    """One change of a cluster. All its nodes store the same."""

    #: random
    id: str
    #: those that get a checkpoint
    hosts: list[str]
    #: when it began, for people
    since: str
    #: Only the controller reads it. See ``Notes`` in pipeline/transaction/notes.py.
    notes: Any


class Summary(TypedDict):
    """A checkpoint, as verify sees it. It has nothing secret."""

    id: str
    hosts: list[str]
    since: str
    #: whether the node is not in its saved state
    has_changes: bool
    #: whether a way back has begun or ended on this node
    is_undoing: bool
    #: whether the user has kept a failed change. It is then over.
    is_kept: bool


class Difference(Summary):
    """How a node differs from its checkpoint."""

    notes: Any
    details: dict[str, Any]
    #: how often a way back has failed
    failures: int
    #: path -> its SHA-256 before the change, or ``ABSENT``
    saved: dict[str, str]
    #: The files that the run has changed. Also those that a way back has restored, until it has ended.
    changed: list[str]
    #: the files that were later changed outside of the run
    foreign: list[str]
    #: those that have the value of the run, and had another one
    kernel_settings: list[str]
    #: before the change
    former_units: dict[str, UnitState]
    units: dict[str, UnitState]
    #: the names of what a system has saved by ``save_entry``
    entries: list[str]
    #: the last lines since the change began
    log: list[str]


class Restore(TypedDict, total=False):
    """What one node takes back at once, in this order."""

    #: units to stop
    stops: list[str]
    #: commands that need the files of the change
    first: list[list[str]]
    #: files. Only those that are still as the run has left them are replaced.
    paths: list[str]
    #: units that start at boot, or do not, as before
    units: list[str]
    kernel_settings: list[str]
    commands: list[list[str]]
    #: units to start, or to restart if they run
    starts: list[str]
