# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Matches groups of two configurations, also if their lines are written differently.

A group is known by its addresses, not by the spelling of its line: ``10.0.0.9`` and ``IPaddr::10.0.0.9/24/eth0`` are
one address, and only one node may have it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from .model import Group


def identify_group(group: Group) -> frozenset[str]:
    """Return the addresses of a group, or its services if it has no address, or else its key."""
    addresses = frozenset(address.ip for address in group.addresses())
    return addresses or frozenset(service.label() for service in group.services()) or frozenset({group.key})


class GroupIndex:
    """An index of groups by address or service. It keeps the comparison of thousands of groups fast."""

    def __init__(self, groups: Iterable[Group]) -> None:
        self._groups = dict(enumerate(groups))
        self._numbers_by_part: dict[str, list[int]] = {}
        for number, group in self._groups.items():
            for part in identify_group(group):
                self._numbers_by_part.setdefault(part, []).append(number)

    def find_closest(self, group: Group, *, remove: bool = False) -> Group | None:
        """Return the indexed group that shares most addresses with this one, or None. ``remove``: take it out of the
        index.
        """
        shared = Counter(
            n for part in identify_group(group) for n in self._numbers_by_part.get(part, ()) if n in self._groups
        )
        if not shared:
            return None
        best = min(shared, key=lambda number: (-shared[number], number))
        return self._groups.pop(best) if remove else self._groups[best]


def find_renamed_groups(before: Iterable[Group], after: Iterable[Group]) -> dict[str, str]:
    """Return old key -> new key for the groups whose first resource has changed in a new configuration."""
    before = tuple(before)
    after = tuple(after)
    old_keys = {group.key for group in before}
    new_keys = {group.key for group in after}
    new_groups = GroupIndex(group for group in after if group.key not in old_keys)
    matches = (
        (group.key, new_groups.find_closest(group, remove=True)) for group in before if group.key not in new_keys
    )
    return {key: new_group.key for key, new_group in matches if new_group is not None}
