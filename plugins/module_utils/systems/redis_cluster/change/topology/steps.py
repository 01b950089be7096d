# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that change a cluster. Members are given by id."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Union

from ...config.slots import describe_slots


@dataclass(frozen=True)
class Reset:
    """Make an instance an empty master that knows no other. ``is_hard`` gives it a new id."""

    node: str
    flush: bool = False
    """Delete its keys first. Without this, a master with keys refuses."""
    is_hard: bool = False


@dataclass(frozen=True)
class BackUp:
    """Write the keys of an instance to a file, because the next steps delete ``keys`` that may exist only there."""

    node: str
    keys: int


@dataclass(frozen=True)
class AcceptLoss:
    """Name a loss that cannot be counted or copied: the keys that only a dead master has. It sends no command."""

    node: str


@dataclass(frozen=True)
class Flush:
    """Delete the keys of a master without slots."""

    node: str


@dataclass(frozen=True)
class Meet:
    """Connect instances with each other and with the ``members``."""

    nodes: tuple[str, ...]
    members: tuple[str, ...]


@dataclass(frozen=True)
class Assign:
    """Give a master slots that have none."""

    node: str
    slots: frozenset[int]


@dataclass(frozen=True)
class Replicate:
    """Make an instance the replica of a master."""

    node: str
    master: str


@dataclass(frozen=True)
class Promote:
    """Let a replica take its master's place; ``is_forced``: without a vote."""

    node: str
    is_forced: bool = False


@dataclass(frozen=True)
class Announce:
    """Tell all masters the owner of slots. A master ignores gossip about a slot that it imports."""

    node: str
    slots: frozenset[int]


@dataclass(frozen=True)
class Move:
    """Move slots with their keys."""

    source: str
    target: str
    slots: frozenset[int]
    is_resumed: bool = False


@dataclass(frozen=True)
class CloseSlots:
    """Remove the marks "migrating" and "importing" from slots whose keys are all on their owner."""

    slots: frozenset[int]


@dataclass(frozen=True)
class Merge:
    """Copy the keys of an instance outside the cluster into the cluster of ``member``."""

    node: str
    member: str


@dataclass(frozen=True)
class CopyFunctions:
    """Load function libraries of one master on another."""

    source: str
    target: str
    libraries: tuple[str, ...]


@dataclass(frozen=True)
class Forget:
    """Make all members forget one."""

    node: str


Step = Union[
    BackUp,
    AcceptLoss,
    Flush,
    Reset,
    Meet,
    Assign,
    Replicate,
    Promote,
    Announce,
    Move,
    CloseSlots,
    Merge,
    CopyFunctions,
    Forget,
]

DESCRIPTIONS = {
    BackUp: "discard {keys} keys of {node}, and keep a copy in a file",
    AcceptLoss: "go on without the keys that only {node} has, which cannot be counted while it is down",
    Flush: "empty {node}, which has an old copy of another shard",
    Reset: "{flush}reset {node}",
    Meet: "connect {nodes} to the cluster",
    Assign: "give {slots} to {node}",
    Replicate: "make {node} a replica of {master}",
    Promote: "let {node} take its master's place{is_forced}",
    Announce: "tell all masters that {node} serves {slots}",
    Move: "{is_resumed} {slots} from {source} to {target}",
    CloseSlots: "mark {slots} as stable",
    Merge: "copy the keys of {node} that the cluster lacks",
    CopyFunctions: "copy the function library {libraries} from {source} to {target}",
    Forget: "forget {node}",
}
FLAGS = {
    "flush": ("", "empty and "),
    "is_forced": ("", " without a vote"),
    "is_resumed": ("move", "complete the move of"),
}


def describe_step(step: Step, names: Mapping[str, str]) -> str:
    """Return what a step does, for the plan. ``names`` maps ids to names."""
    words = {}
    for key, value in vars(step).items():
        if key in FLAGS:
            words[key] = FLAGS[key][value]
        elif isinstance(value, int):
            words[key] = str(value)
        elif isinstance(value, tuple):
            words[key] = ", ".join(names.get(item, str(item)) for item in value)
        else:
            words[key] = describe_slots(value) if key == "slots" else names.get(value, "")
    return DESCRIPTIONS[type(step)].format(**words)
