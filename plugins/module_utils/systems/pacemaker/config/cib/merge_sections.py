# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merges the sections of the CIB that are lists: constraints, fence levels, alerts, ACLs and tags.

An undeclared entry is removed if the scope requires it, if it is in ``absent``, or if it depends on a removed object.
"""

from __future__ import annotations

import copy
import enum
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from typing import Optional
from xml.etree.ElementTree import Element

from .compose import DesiredCib
from .describe import describe_element
from .elements import (
    ensure_section,
    find_dependencies,
    find_resources,
    get_id,
    has_section,
    is_move_constraint,
    list_bundled_ids,
    make_id,
)
from .reuse_ids import reuse_ids

#: entries that are lists of references -> the tag of a reference
_REFERENCE_TAGS = {"tag": "obj_ref", "acl_target": "role", "acl_group": "role"}
#: the attributes that identify an entry, whatever its id
_KEY_ATTRIBUTES = {
    "rsc_location": ("rsc", "rsc-pattern", "node", "role"),
    "rsc_colocation": ("rsc", "with-rsc", "rsc-role", "with-rsc-role", "node-attribute"),
    "rsc_order": ("first", "then", "first-action", "then-action"),
    "fencing-level": ("target", "target-pattern", "target-attribute", "target-value", "index"),
}


class Keep(enum.Enum):
    """Which undeclared objects stay, beside the constraints of a move."""

    NOTHING = enum.auto()
    #: bans that were made by hand, and such bundles with their constraints
    PROTECTED = enum.auto()
    ALL = enum.auto()


def _is_manual_ban(entry: Element) -> bool:
    """Return whether a constraint is a ban that an operator has made.

    A ban with the id that the role would choose comes from an earlier run of the role.
    """
    own_id = make_id("location", entry.get("rsc", ""), entry.get("node", ""), entry.get("role"))
    return entry.tag == "rsc_location" and entry.get("score") == "-INFINITY" and get_id(entry) != own_id


@dataclass(frozen=True)
class _UndeclaredPolicy:
    keep: Keep
    bundled: Collection[str]
    absent: Collection[str]
    #: ids that the live CIB has, and the merged one has not
    removed: frozenset[str]

    def with_removed(self, ids: Iterable[str]) -> _UndeclaredPolicy:
        """Return a copy of this policy that also treats these ids as removed from the CIB."""
        return replace(self, removed=self.removed.union(ids))

    def _is_retained(self, entry: Element) -> bool:
        """Return whether an undeclared constraint, fence level, alert, ACL or tag stays in the CIB."""
        concerns_bundle = entry.tag.startswith("rsc_") and not find_dependencies(entry).isdisjoint(self.bundled)
        if self.keep is Keep.PROTECTED and (concerns_bundle or _is_manual_ban(entry)):
            return True
        return self.keep is Keep.ALL or is_move_constraint(entry)

    def apply(self, entry: Element) -> Optional[Element]:
        """Return what stays of an undeclared entry, or None if it is removed."""
        if get_id(entry) in self.absent or not self._is_retained(entry):
            return None
        if entry.tag not in _REFERENCE_TAGS:
            return None if self.removed & find_dependencies(entry) else entry
        remainder = copy.deepcopy(entry)
        for reference in remainder.findall(_REFERENCE_TAGS[entry.tag]):
            if get_id(reference) in self.removed:
                remainder.remove(reference)
        return remainder if len(remainder) or not len(entry) else None


def merge_sections(live: Element, merged: Element, desired: DesiredCib, keep: Keep) -> None:
    """Merge constraints, fence levels, alerts, ACLs and tags into ``merged``, whose resources are merged already."""
    removed_resources = frozenset(map(get_id, find_resources(live))) - set(map(get_id, find_resources(merged)))
    policy = _UndeclaredPolicy(keep, list_bundled_ids(merged), desired.absent, removed_resources)
    # tags and ACL roles come first, because other entries refer to them
    policy = policy.with_removed(_merge_section(merged, "tags", desired.tags, policy))
    acl_policy = policy.with_removed(_merge_section(merged, "acls", desired.acls, policy, ("acl_role",)))
    _merge_section(merged, "acls", desired.acls, acl_policy, ("acl_target", "acl_group"))
    policy = policy.with_removed(_merge_section(merged, "constraints", desired.constraints, policy))
    # again, because a tag may also refer to a constraint
    _merge_section(merged, "tags", desired.tags, policy)
    _merge_section(merged, "fencing-topology", desired.fence_levels, policy)
    _merge_section(merged, "alerts", desired.alerts, policy)


def _merge_section(
    cib: Element, name: str, desired: Iterable[Element], policy: _UndeclaredPolicy, only_tags: Collection[str] = ()
) -> set[str]:
    """Replace live entries by their declared counterparts, in place. Return the ids that were removed."""
    unmatched = [entry for entry in desired if not only_tags or entry.tag in only_tags]
    if not has_section(cib, name) and not unmatched:
        return set()
    section = ensure_section(cib, name)
    ids_before = set(map(get_id, section))
    entries: list[Optional[Element]] = []
    for live_entry in section:
        # an entry that has its id in the CIB does not take over another one
        candidates = [entry for entry in unmatched if get_id(entry) not in ids_before - {get_id(live_entry)}]
        match = next((entry for entry in candidates if _is_counterpart(live_entry, entry)), None)
        if only_tags and live_entry.tag not in only_tags:
            entries.append(live_entry)
        elif match is None:
            entries.append(policy.apply(live_entry))
        else:
            unmatched.remove(match)
            entries.append(reuse_ids(live_entry, match))
    section[:] = [entry for entry in entries if entry is not None] + unmatched
    return ids_before - set(map(get_id, section))


def _is_counterpart(live: Element, desired: Element) -> bool:
    """Return whether a live and a declared CIB element are the same object, by id or by what they refer to."""
    if live.tag != desired.tag or is_move_constraint(live):
        return False
    if get_id(live) == get_id(desired):
        return True
    if live.tag not in _KEY_ATTRIBUTES:
        return False
    # 'pcs constraint location RESOURCE avoids NODE' replaces a preference for that node by a ban
    if live.tag == "rsc_location" and live.get("score") == "-INFINITY" != desired.get("score"):
        return False
    if len(live) or len(desired):
        return describe_element(live) == describe_element(desired)
    return all(live.get(name, "") == desired.get(name, "") for name in _KEY_ATTRIBUTES[live.tag])
