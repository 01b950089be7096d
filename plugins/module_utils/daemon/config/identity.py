# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which groups are about the same thing, however their lines are written.

A group is known by its addresses, not by the spelling of its line: ``10.0.0.9`` and ``IPaddr::10.0.0.9/24/eth0`` are
one address, and only one node may have it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from .model import Group


def identity(group: Group) -> frozenset[str]:
    """The addresses of a group; without any, its services. Two groups that share one of these concern each other."""
    addresses = frozenset(address.ip for address in group.addresses())
    return addresses or frozenset(service.text or service.name for service in group.services())


class Relatives:
    """Groups, found by what they have in common with another one: thousands are compared while heartbeats are due."""

    def __init__(self, groups: Iterable[Group]) -> None:
        self._groups = dict(enumerate(groups))
        self._places: dict[str, list[int]] = {}
        for number, group in self._groups.items():
            for part in identity(group):
                self._places.setdefault(part, []).append(number)

    def closest(self, group: Group, *, once: bool = False) -> Group | None:
        """The one that shares most with a group, the first of several; None: there is none. ``once``: it is not found
        again."""
        shared = Counter(n for part in identity(group) for n in self._places.get(part, ()) if n in self._groups)
        if not shared:
            return None
        best = min(shared, key=lambda number: (-shared[number], number))
        return self._groups.pop(best) if once else self._groups[best]


def successors(before: Iterable[Group], after: Iterable[Group]) -> dict[str, str]:
    """Old key -> new key of the groups that a new configuration only calls by another name: the line begins with
    another word now, and most of what the group is has stayed."""
    before, after = tuple(before), tuple(after)
    old_keys, new_keys = {group.key for group in before}, {group.key for group in after}
    fresh = Relatives(group for group in after if group.key not in old_keys)
    heirs = ((group.key, fresh.closest(group, once=True)) for group in before if group.key not in new_keys)
    return {key: heir.key for key, heir in heirs if heir is not None}
