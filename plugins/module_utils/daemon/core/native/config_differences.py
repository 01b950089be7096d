# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of two nodes say differently, in the words of the files."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from ...config.identity import Relatives, identity
from ...config.model import Address, Group
from .config_summary import Outline

NOTHING = "not given"


@dataclass(frozen=True)
class Difference:
    """``where``: a group, or ``ha.cf``. ``field``: what of it; ``ours`` and ``theirs``: what each file says."""

    peer: str
    where: str
    field: str
    ours: str
    theirs: str

    def facts(self) -> dict[str, str]:
        """For its sentence."""
        return {
            "peer": self.peer,
            "where": self.where,
            "field": self.field,
            "ours": self.ours,
            "theirs": self.theirs,
        }


def differences(peer: str, ours: Outline, theirs: Outline) -> tuple[Difference, ...]:
    """Everything that matters; the spelling of a line does not. An outline without settings was never understood."""
    if not theirs.settings:
        return ()
    found = [
        Difference(peer, "ha.cf", name, ours.settings.get(name) or NOTHING, theirs.settings[name] or NOTHING)
        for name in theirs.settings
        if name in ours.settings and ours.settings[name] != theirs.settings[name]
    ]
    relatives = Relatives(theirs.groups)
    paired: set[str] = set()
    for group in ours.groups:
        other = relatives.closest(group)
        if other is None:
            found.append(Difference(peer, group.key, "the group", "in haresources", NOTHING))
            continue
        paired |= identity(other)
        found += [Difference(peer, group.key, *what) for what in _compare(group, other)]
    for group in theirs.groups:
        if not identity(group) & paired:
            found.append(Difference(peer, group.key, "the group", NOTHING, "in haresources"))
    return tuple(found)


def _compare(ours: Group, theirs: Group) -> Iterator[tuple[str, str, str]]:
    if ours.preferred != theirs.preferred:
        yield "the preferred node", ours.preferred, theirs.preferred
    here, there = _names(ours), _names(theirs)
    if here != there:
        yield "the order" if sorted(here) == sorted(there) else "the list of resources", " ".join(here), " ".join(there)
    others = {address.ip: address for address in theirs.addresses()}
    for address in ours.addresses():
        other = others.get(address.ip)
        if other is None:
            continue
        if address.prefix != other.prefix:
            yield f"the mask of {address.ip}", _value(address.prefix), _value(other.prefix)
        if address.device != other.device:
            yield f"the interface of {address.ip}", _value(address.device), _value(other.device)


def _names(group: Group) -> list[str]:
    return [item.ip if isinstance(item, Address) else item.text or item.name for item in group.resources]


def _value(value: object) -> str:
    return NOTHING if value is None else str(value)
