# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rewrites a desired element with the ids and the spelling of the live one, so that the patch is minimal."""

from __future__ import annotations

import copy
from typing import Optional
from xml.etree.ElementTree import Element

from .elements import has_rule
from .schema import (
    NESTED_RULE_SCORE,
    RESOURCE_TAGS,
    SET_TAGS,
    SWITCHED_META,
    is_secret,
    normalize_role,
    parse_boolean,
    parse_duration_ms,
)

#: elements whose instance attributes may be secrets
_SECRET_OWNERS = ("primitive", "op", "alert", "recipient")
#: Elements in which the order of the children matters. The members of a group are merged elsewhere.
_ORDERED_TAGS = ("resource_set", "rsc_colocation", "rsc_order", "tag")
#: what Pacemaker uses for an attribute that is not set
_ATTRIBUTE_DEFAULTS = {
    "kind": "Mandatory",
    "symmetrical": "true",
    "first-action": "start",
    "then-action": "start",
    "role": "Started",
    "rsc-role": "Started",
    "with-rsc-role": "Started",
    "sequential": "true",
    "require-all": "true",
    "boolean-op": "and",
    "enabled": "true",
    "influence": "true",
}


def is_equivalent(name: str, left: str, right: str) -> bool:
    """Return whether two values of one of Pacemaker's own options mean the same, such as 5s and 5000ms."""
    if left == right:
        return True
    if name in ("interval", "timeout") or name.endswith(("-timeout", "-delay", "-interval", "-limit")):
        return parse_duration_ms(left) is not None and parse_duration_ms(left) == parse_duration_ms(right)
    if name.endswith("role"):
        return normalize_role(left) == normalize_role(right)
    if parse_boolean(left) is not None and parse_boolean(left) == parse_boolean(right):
        return True
    return left.lstrip("+").replace("1000000", "INFINITY") == right.lstrip("+").replace("1000000", "INFINITY")


def reuse_ids(live: Optional[Element], desired: Element, parent_tag: str = "") -> Element:
    """Return a new element that means the same as ``desired``, and is as close to ``live`` as possible.

    Secrets and the switches of operators stay, unless ``desired`` sets them.
    """
    # <master> is the old spelling of a promotable clone
    if live is None or (live.tag != desired.tag and (live.tag, desired.tag) != ("master", "clone")):
        return copy.deepcopy(desired)
    result = Element(desired.tag, _merge_attributes(live, desired, parent_tag))
    children = [(match, reuse_ids(match, child, desired.tag)) for match, child in _match_children(live, desired)]
    if desired.tag in _ORDERED_TAGS:
        result.extend(child for _match, child in children)
        return result
    replacements = {match: child for match, child in children if match is not None}
    for live_child in live:
        if live_child in replacements:
            result.append(replacements[live_child])
        else:
            remainder = _keep_protected_pairs(live_child, desired, parent_tag)
            if remainder is not None:
                result.append(remainder)
    result.extend(child for match, child in children if match is None)
    return result


def _merge_attributes(live: Element, desired: Element, parent_tag: str) -> dict[str, str]:
    """Return the XML attributes of ``desired``, with the live id, and the live spelling of equivalent values."""

    def is_live_value_usable(name: str) -> bool:
        """Return whether an XML attribute keeps its live value, because the declared one means the same."""
        old = live.attrib[name]
        new = desired.attrib[name]
        if live.tag != "nvpair" or name != "value":
            return name == "id" or is_equivalent(name, old, new)
        # only the agent knows what its parameters mean
        is_opaque = parent_tag in ("instance_attributes", "utilization")
        return old == new if is_opaque else is_equivalent(live.get("name", ""), old, new)

    attributes = {}
    for name, value in live.attrib.items():
        if name in desired.attrib:
            attributes[name] = value if is_live_value_usable(name) else desired.attrib[name]
        elif name in _ATTRIBUTE_DEFAULTS and is_equivalent(name, value, _ATTRIBUTE_DEFAULTS[name]):
            attributes[name] = value
        elif (live.tag, name) == ("op", "enabled"):
            # an operator has paused this operation
            attributes[name] = value
    for name, value in desired.attrib.items():
        default = NESTED_RULE_SCORE if (name, parent_tag) == ("score", "rule") else _ATTRIBUTE_DEFAULTS.get(name)
        if name not in attributes and (default is None or not is_equivalent(name, value, default)):
            attributes[name] = value
    return attributes


def _make_match_key(element: Element) -> tuple[object, ...]:
    """Return the values that identify a CIB element among its siblings, such as tag and name."""
    if element.tag == "op":
        interval_ms = parse_duration_ms(element.get("interval") or "0")
        return element.tag, element.get("name"), interval_ms, normalize_role(element.get("role") or "Started")
    if element.tag in (*SET_TAGS, "operations"):
        return element.tag, element.get("id") if has_rule(element) else None
    if element.tag == "recipient":
        return element.tag, element.get("value")
    if element.tag in ("resource_ref", "obj_ref", "role", *RESOURCE_TAGS):
        return element.tag, element.get("id")
    return element.tag, element.get("name")


def _match_children(live: Element, desired: Element) -> list[tuple[Optional[Element], Element]]:
    """Pair each desired child with its live counterpart, or with None."""
    unmatched = list(live)
    pairs: list[tuple[Optional[Element], Element]] = []
    ids = {child.get("id") for child in desired}
    for child in desired:
        # The id of a sibling is not free.
        taken = ids - {child.get("id")}
        candidates = [other for other in unmatched if other.get("id") not in taken - {None}]
        candidates.sort(key=lambda other: other.get("id") != child.get("id"))
        match = next((other for other in candidates if _make_match_key(other) == _make_match_key(child)), None)
        if match is not None:
            unmatched.remove(match)
        pairs.append((match, child))
    return pairs


def _keep_protected_pairs(undeclared: Element, desired_parent: Element, grandparent_tag: str) -> Optional[Element]:
    """Return only the secrets and operators' settings of an undeclared CIB element, or None if it has none."""
    if undeclared.tag == "nvpair":
        return copy.deepcopy(undeclared) if _is_protected(undeclared, desired_parent.tag, grandparent_tag) else None
    if undeclared.tag not in ("meta_attributes", "instance_attributes"):
        return None
    declared = {pair.get("name") for pair in desired_parent.findall(f"{undeclared.tag}/nvpair")}
    remainder = copy.deepcopy(undeclared)
    for pair in remainder.findall("nvpair"):
        if pair.get("name") in declared or not _is_protected(pair, undeclared.tag, desired_parent.tag):
            remainder.remove(pair)
    return None if remainder.find("nvpair") is None else remainder


def _is_protected(pair: Element, set_tag: str, owner_tag: str) -> bool:
    """Return whether an undeclared nvpair stays: a secret, or an operator's setting such as target-role.

    An export has no secrets, so a declaration without a secret does not ask for its removal.
    """
    name = pair.get("name", "")
    if set_tag == "instance_attributes":
        return owner_tag in _SECRET_OWNERS and is_secret(name)
    return set_tag == "meta_attributes" and name in (SWITCHED_META if owner_tag in RESOURCE_TAGS else ("enabled",))
