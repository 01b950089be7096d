# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads all systems of a host in one go."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, TypedDict

from ..catalogue.facts import Machine, Member
from ..catalogue.machine import build_query, read_machine
from ..catalogue.reader import Reader
from ..host.exported_files import describe_undecoded
from ..host.inspection import Inspector
from ..parsing.text import has_undecoded
from .unsupported import list_unsupported


class User(TypedDict):
    """The account of a process."""

    name: str
    uid: int


class Survey(TypedDict):
    """What the module checkup_info returns."""

    machine: Machine
    #: system -> what ``Reader.find_states`` has returned
    states: dict[str, list[Any]]
    #: Only for adopt, and with secrets: system -> the export of each member, in their order, or why it has none.
    exports: dict[str, list[object]]
    #: system -> why it could not be read
    errors: dict[str, str]
    #: the process id of each member without a system unit -> its account
    started_by: dict[str, User]
    #: the programs that run in containers of this host
    skipped: list[str]
    #: the failover software that no system reads
    unsupported: list[str]
    #: see ``Inspector.not_checked``
    not_checked: list[str]


def read_survey(node: Inspector, readers: Mapping[str, Reader[Any, Any]], *, has_exports: bool = False) -> Survey:
    """Return this host with its members. A system that cannot be read does not hide the others."""
    states = {}
    exports = {}
    errors = {}
    all_members: list[Member[Any, Any]] = []
    for system, reader in readers.items():
        node.unread_servers.clear()
        try:
            system_states = list(reader.find_states(node))
            members = [member for state in system_states for member in reader.list_members(state)]
            exports[system] = [_read_export(node, reader, member) for member in members if has_exports]
            states[system] = system_states
            all_members += members
        except Exception as error:  # Other people's files can have anything.
            errors[system] = node.describe_error(error)
        if node.unread_servers:
            errors.setdefault(system, "; ".join(node.not_checked[pid] for pid in sorted(node.unread_servers)))
    return {
        "machine": read_machine(node, build_query(all_members), has_slow_part=True),
        "states": states,
        "exports": exports,
        "errors": errors,
        "started_by": {
            str(process.pid): User(name=process.account.name, uid=process.account.uid)
            for process in node.list_without_unit({member.pid for member in all_members})
        },
        "skipped": sorted(node.skipped),
        "unsupported": list_unsupported(node.list_processes(), {member.pid for member in all_members}),
        "not_checked": list(node.not_checked.values()),
    }


def _read_export(node: Inspector, reader: Reader[Any, Any], member: Member[Any, Any]) -> object:
    """An error concerns only the cluster of this member."""
    try:
        export = reader.read_export(node, member)
    except Exception as error:  # as above
        return node.describe_error(error)
    place = next(_find_undecoded(export, member.program), "")
    return describe_undecoded(place) if place else export


def _find_undecoded(value: object, place: str) -> Iterator[str]:
    """Yield the places of what is not UTF-8, such as a variable of a process. A module's result would change it."""
    if isinstance(value, Mapping):
        for key, entry in value.items():
            yield from _find_undecoded([key, entry], f"{place} {key}")
    elif isinstance(value, (list, tuple)):
        for entry in value:
            yield from _find_undecoded(entry, place)
    elif isinstance(value, str) and has_undecoded(value):
        yield place
