# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the facts of a system come from a node."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Generic, TypedDict, TypeVar

from ..host.inspection import Inspector
from .facts import NODE_PARTS, Machine, Member, Part

StateT = TypeVar("StateT")
ExportT = TypeVar("ExportT")


class StateParts(TypedDict, total=False):
    """The keys of a state that say what it has beside the part runtime."""

    parts: list[Part]
    machine: Machine


@dataclass(frozen=True)
class Reader(Generic[StateT, ExportT]):
    """What a check-up runs on a node for one system. It needs no variables, and changes nothing."""

    #: Find the daemons, and read each with all parts but machine, by the same function as the module SYSTEM_info.
    #: Returns at once if the system is not there.
    find_states: Callable[[Inspector], Sequence[StateT]]
    #: A pure function: return the members that a state describes, from whichever parts it has.
    list_members: Callable[[StateT], Sequence[Member[Any, Any]]]
    #: Only for adopt: return the files and secrets of a member, as plain data. Raises HostError, OSError.
    read_export: Callable[[Inspector, Member[Any, Any]], ExportT]


#: for the argument spec of each module SYSTEM_info; see the documentation fragment ``facts``
FACTS_OPTIONS = {
    "parts": {"type": "list", "elements": "str", "choices": list(NODE_PARTS), "default": ["runtime"]},
    "salt": {"type": "str", "default": ""},
}
