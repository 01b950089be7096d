# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds Tomcats and Apaches on a node, for a check-up."""

from __future__ import annotations

from ....catalogue.facts import NODE_PARTS
from ....catalogue.reader import Reader
from ....host.inspection import Inspector
from ..types import State
from .export import read_export
from .members import list_members
from .state import DEFAULT_RECORD_FILE, Query, read_drained, read_record, read_state


def find_states(node: Inspector) -> list[State]:
    """Return the state of this node if it has a Tomcat or an Apache with mod_jk, whoever has set them up."""
    expected = read_record(DEFAULT_RECORD_FILE)
    state = read_state(
        node, Query(expected, drained=read_drained(DEFAULT_RECORD_FILE), parts=NODE_PARTS, finds_all=True)
    )
    return [state] if state["daemons"] else []


READER = Reader(find_states, list_members, read_export)
