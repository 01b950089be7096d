# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the configurations of two nodes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from ...config.identity import GroupIndex, identify_group
from ...config.model import Address, Group
from .config_summary import ConfigSummary

NOT_SET = "not given"


@dataclass(frozen=True)
class Difference:
    """One setting that differs. ``where``: a group or ``ha.cf``. ``ours`` and ``theirs``: the two values."""

    peer: str
    where: str
    field: str
    ours: str
    theirs: str

    def to_facts(self) -> dict[str, str]:
        """Return the values for the placeholders of the message."""
        return {
            "peer": self.peer,
            "where": self.where,
            "field": self.field,
            "ours": self.ours,
            "theirs": self.theirs,
        }


def find_differences(peer: str, ours: ConfigSummary, theirs: ConfigSummary) -> tuple[Difference, ...]:
    """Return the differences in meaning, ignoring notation. Return none if the peer's summary was invalid."""
    if not theirs.settings:
        return ()
    differences = [
        Difference(peer, "ha.cf", name, ours.settings.get(name) or NOT_SET, theirs.settings[name] or NOT_SET)
        for name in theirs.settings
        if name in ours.settings and ours.settings[name] != theirs.settings[name]
    ]
    peer_groups = GroupIndex(theirs.groups)
    paired: set[str] = set()
    for group in ours.groups:
        other = peer_groups.find_closest(group)
        if other is None:
            differences.append(Difference(peer, group.key, "the group", "in haresources", NOT_SET))
            continue
        paired |= identify_group(other)
        differences += [Difference(peer, group.key, *difference) for difference in _compare_groups(group, other)]
    for group in theirs.groups:
        if not identify_group(group) & paired:
            differences.append(Difference(peer, group.key, "the group", NOT_SET, "in haresources"))
    return tuple(differences)


def _compare_groups(ours: Group, theirs: Group) -> Iterator[tuple[str, str, str]]:
    if ours.preferred != theirs.preferred:
        yield "the preferred node", ours.preferred, theirs.preferred
    here = _list_resource_names(ours)
    there = _list_resource_names(theirs)
    if here != there:
        yield "the order" if sorted(here) == sorted(there) else "the list of resources", " ".join(here), " ".join(there)
    others = {address.ip: address for address in theirs.addresses()}
    for address in ours.addresses():
        other = others.get(address.ip)
        if other is None:
            continue
        if address.prefix != other.prefix:
            yield f"the mask of {address.ip}", _format_value(address.prefix), _format_value(other.prefix)
        if address.device != other.device:
            yield f"the interface of {address.ip}", _format_value(address.device), _format_value(other.device)


def _list_resource_names(group: Group) -> list[str]:
    return [item.ip if isinstance(item, Address) else item.text or item.name for item in group.resources]


def _format_value(value: object) -> str:
    return NOT_SET if value is None else str(value)
