# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What all prerequisites share: the type Change, and the record of a node.

The record has two entries for each prerequisite. ``before`` is written before the change, and has what an undo
restores. ``wanted`` is written after it: verify compares the node with it, and an interrupted change is repeated.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Optional, Union

from ..catalogue.finding import Finding
from .state_types import Command, Guard, Link, Undo
from .types import Before, State, Wanted


@dataclass(frozen=True)
class Change:
    """One prerequisite on one node. It is carried out if a file differs, a package is missing, or it has reasons."""

    #: for the plan, such as "set the host name web1"
    action: str
    reasons: Sequence[str] = ()
    clients: str = "nothing"
    packages: Sequence[str] = ()
    #: run before the files are written
    first: Sequence[Command] = ()
    #: path -> text. An empty text removes the file.
    files: Mapping[str, str] = field(default_factory=dict)
    commands: Sequence[Command] = ()
    #: what an undo restores; see ``Before``
    before: Mapping[str, Union[str, bool, Link]] = field(default_factory=dict)
    #: whether other prerequisites need its result, so that the nodes are read again after it
    is_early: bool = False
    #: what gates object to, without a host
    risks: Sequence[Finding] = ()
    #: only for a network change; see rollback.py
    guard: Guard = field(default_factory=Guard)
    #: For the way back of a system. Without it, only a change without commands and packages is taken back.
    undo: Optional[Undo] = None


@dataclass(frozen=True)
class Observation:
    """What verify prints about a prerequisite, and the problems that no run can fix, such as a cable."""

    notes: Sequence[str] = ()
    problems: Sequence[str] = ()


def get_recorded(state: State) -> Wanted:
    """Return what the last finished change of each prerequisite has wanted."""
    recorded: Wanted = _select_from_record(state, "wanted")
    return recorded


def get_before(state: State) -> Before:
    """Return what an undo of each prerequisite restores."""
    before: Before = _select_from_record(state, "before")
    return before


def _select_from_record(state: State, key: str) -> Any:
    return {name: value for name, entry in state["record"].items() if (value := entry.get(key))}


def check_running(state: State, unit: str) -> list[str]:
    """Return a reason for a change unless the unit is active and starts at boot."""
    if unit not in state["active"]:
        return [f"{unit} does not run"]
    return [] if unit in state["enabled"] else [f"{unit} does not start at boot"]


def list_packages(state: State, program: str) -> list[str]:
    """Return the package of a program, if the program is missing. The module node_info only names the program."""
    return [] if program in state["programs"] else [state.get("package_names", {}).get(program, program)]
