# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads all systems of a host in one go."""

from __future__ import annotations

import dataclasses
import json
import time
from collections.abc import Mapping
from typing import Any, TypedDict

from .machine import read_machine
from .node import Node
from .rule import Checkup
from .types import Machine, Member


class Survey(TypedDict):
    """What the module checkup_info returns."""

    machine: Machine
    #: system -> the fields of each ``Member``
    members: dict[str, list[Any]]
    #: Only for adopt, and with secrets: system -> the export of each member, in their order, or why it has none.
    exports: dict[str, list[object]]
    #: system -> why it could not be read
    errors: dict[str, str]
    #: the programs that run in containers of this host
    skipped: list[str]
    #: see ``Node.not_checked``
    not_checked: list[str]


def read_survey(node: Node, checkups: Mapping[str, Checkup[Any, Any]], *, has_exports: bool = False) -> Survey:
    """Return this host with its members. A system that cannot be read does not hide the others."""
    started_at = time.time()
    exports = {}
    errors = {}
    members: dict[str, list[Member[object]]] = {}
    for system, checkup in checkups.items():
        node.unread_servers.clear()
        try:
            members[system] = list(checkup.read_members(node))
            exports[system] = [_read_export(node, checkup, member) for member in members[system] if has_exports]
        except Exception as error:  # Other people's files can have anything.
            errors[system] = node.describe_error(error)
        if node.unread_servers:
            errors.setdefault(system, "; ".join(node.not_checked[pid] for pid in sorted(node.unread_servers)))
    all_members = [member for entries in members.values() for member in entries]
    for member in all_members:
        member.config_errors = list(map(node.mask, member.config_errors))
        member.not_checked = list(map(node.mask, member.not_checked))
    survey: Survey = {
        "machine": read_machine(node, all_members, started_at),
        "members": {system: list(map(dataclasses.asdict, entries)) for system, entries in members.items()},
        "exports": exports,
        "errors": errors,
        "skipped": sorted(node.skipped),
        "not_checked": list(node.not_checked.values()),
    }
    # Ansible rejects the whole result if one file name in it is no UTF-8.
    encodable: Survey = json.loads(json.dumps(survey, ensure_ascii=False).encode(errors="replace"))
    return encodable


def _read_export(node: Node, checkup: Checkup[Any, Any], member: Member[object]) -> object:
    """An error concerns only the cluster of this member."""
    try:
        return checkup.read_export(node, member)
    except Exception as error:  # as above
        return node.describe_error(error)
