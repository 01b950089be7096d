# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks with a weight: they change the priority of a node, and do not put it into the state fault.

Such a check moves an address only if another node preempts, and has the higher priority then (keepalived.conf(5)).
"""

from __future__ import annotations

import itertools
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TypedDict, Union

from .errors import TRACK_DEFINITIONS
from .parser import Document, Statement, find_all, find_last, merge_blocks

#: the key of an instance that tracks something -> the variable that defines it
_DEFINITIONS = {
    "track_interfaces": "",
    "track_scripts": "scripts",
    "track_files": "track_files",
    "track_processes": "track_processes",
    "track_bfds": "bfd_instances",
}


class WeightedCheck(TypedDict):
    """Something that an instance tracks with a weight."""

    instance: str
    name: str
    #: file and line
    location: str
    #: by how much the priority can fall; 0 if a number in a file decides that
    size: int
    #: a sync group that makes keepalived ignore the check, or ''
    ignored_by: str


class _Entry(TypedDict, total=False):
    name: str
    weight: int


def has_weighted_check(
    sections: Iterable[Mapping[str, Sequence[Union[str, _Entry]]]], variables: Mapping[str, Sequence[_Entry]]
) -> bool:
    """Return whether entries of ``keepalived_instances`` or ``keepalived_sync_groups`` track anything with a weight."""
    for section, (key, variable) in itertools.product(sections, _DEFINITIONS.items()):
        definitions = {entry["name"]: entry for entry in variables.get(variable, ())}
        for entry in section[key]:
            tracked: _Entry = entry if isinstance(entry, Mapping) else {"name": entry}
            weights = (tracked.get("weight"), definitions.get(tracked.get("name", ""), {}).get("weight"))
            if str(next((weight for weight in weights if weight is not None), int(key == "track_files"))) != "0":
                return True
    return False


def read_weighted_checks(document: Document) -> list[WeightedCheck]:
    """Return the weighted checks of all instances, also those that they have through a sync group."""
    groups = {
        word: group
        for group in find_all(document.statements, "vrrp_sync_group")
        for line in merge_blocks(group.block, "group")
        for word in line.words
    }
    checks: list[WeightedCheck] = []
    for instance in find_all(document.statements, "vrrp_instance"):
        group = groups.get(instance.value)
        is_ignored = group is not None and not find_all(group.block, "sync_group_tracking_weight", "global_tracking")
        for section in filter(None, (instance, group)):
            checks += [
                {
                    "instance": instance.value,
                    "name": entry.keyword,
                    "location": entry.location,
                    "size": size,
                    "ignored_by": group.value if group and is_ignored else "",
                }
                for entry, size in _list_weighted_entries(section, document)
            ]
    return checks


def _list_weighted_entries(section: Statement, document: Document) -> Iterator[tuple[Statement, int]]:
    """Yield each entry that a section tracks with a weight, and that weight without its sign (0 for a file)."""
    for keyword, definitions in {"track_interface": (), **TRACK_DEFINITIONS}.items():
        defaults = {
            statement.value: setting.value
            for statement in find_all(document.statements, *definitions)
            if (setting := find_last(statement.block, "weight"))
        }
        for entry in merge_blocks(section.block, keyword):
            default = defaults.get(entry.keyword, "1" if keyword == "track_file" else "0")
            digits = dict(zip(entry.words[1:], entry.words[2:])).get("weight", default).lstrip("+-")
            if digits.isdecimal() and int(digits):
                yield entry, 0 if keyword == "track_file" else int(digits)
