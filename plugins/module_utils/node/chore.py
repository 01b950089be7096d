# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What all chores share. A chore is a pure function: (what is wanted, state of the node) -> Change.

The node keeps a record with two entries for each chore. ``before`` is written before the change and has what an undo
restores. ``wanted`` is written after it: verify compares the node with it, and an interrupted change is repeated.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..common.cluster import Told

RECORD = "/etc/steadfast/node.json"
HEADER = "# Ansible managed: role steadfast.ha.node"
BEGIN, END = "# BEGIN steadfast.ha.node", "# END steadfast.ha.node"
#: version 0.1 has other words behind them
_MARKS = ("# BEGIN steadfast.ha", "# END steadfast.ha")
#: in front of the operator's lines that our block replaces
DISABLED = "#steadfast# "
#: first word of a command that may fail, as in a unit of systemd
MAY_FAIL = "-"
RELOAD = ("systemctl", "daemon-reload")
UNSAFE = "node_allow_unsafe_change=true"

Command = Sequence[str]


@dataclass(frozen=True)
class Change:
    """One chore on one node. It is done if a file differs, a package is missing, or there are other ``reasons``."""

    does: str
    reasons: Sequence[str] = ()
    clients: str = "nothing"
    packages: Sequence[str] = ()
    #: run before the files are written
    first: Sequence[Command] = ()
    #: path -> text. An empty text removes the file.
    files: Mapping[str, str] = field(default_factory=dict)
    commands: Sequence[Command] = ()
    before: Mapping[str, Any] = field(default_factory=dict)
    #: whether other chores need its result, so that the nodes are read again after it
    is_early: bool = False
    #: of a network change: the way back, and what has to work; see rollback.py
    guard: Mapping[str, Any] = field(default_factory=dict)


def recorded(state: Told, chore: str, entry: str) -> dict[str, Any]:
    """Return ``before`` or ``wanted`` of a chore; empty if it was never done."""
    return dict(state["record"].get(chore, {}).get(entry) or {})


def own_file(lines: Sequence[str]) -> str:
    """Return the text of a file that is ours as a whole; empty without lines."""
    return "\n".join([HEADER, *lines, ""]) if lines else ""


def split(text: str) -> tuple[list[str], list[str]]:
    """Return the lines outside and inside of our block. A block that has lost a mark counts as the operator's."""
    lines, begin = text.splitlines(), None
    for number, line in enumerate(lines):
        if line.startswith(_MARKS[0]):
            begin = number
        elif line.startswith(_MARKS[1]) and begin is not None:
            return lines[:begin] + lines[number + 1 :], lines[begin + 1 : number]
    return lines, []


def is_same(one: str, other: str) -> bool:
    """Tell whether two texts differ only in empty lines and in the place of our block: others append to files, too."""
    first, second = ([list(filter(str.strip, part)) for part in split(text)] for text in (one, other))
    return first == second


def original(text: str) -> list[str]:
    """Return the lines of a file as they were before ``with_block``."""
    return [line.removeprefix(DISABLED) for line in split(text)[0]]


def with_block(lines: Iterable[str], block: Sequence[str]) -> str:
    """Return the text of the operator's lines, with ours at the end."""
    return "".join(f"{line}\n" for line in [*lines, *([BEGIN, *block, END] if block else [])])


def not_running(state: Told, unit: str) -> list[str]:
    """Return a reason unless the unit is active and starts at boot."""
    if unit not in state["active"]:
        return [f"{unit} does not run"]
    return [] if unit in state["enabled"] else [f"{unit} does not start at boot"]


def packages_for(state: Told, program: str, debian: str, redhat: str = "") -> list[str]:
    """Return the package of a program that is missing."""
    return [] if program in state["programs"] else [redhat if redhat and state["os_family"] == "RedHat" else debian]
