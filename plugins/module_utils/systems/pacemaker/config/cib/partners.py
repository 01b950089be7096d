# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which resources have to be on the node of a VIP."""

from __future__ import annotations

from xml.etree.ElementTree import Element

from .elements import Primitive, get_id, list_primitives


def find_partners(cib: Element, vip: Primitive) -> set[str]:
    """Return the resources that contain a VIP, and those that are colocated with one of them."""
    colocations = [
        {entry.get("rsc", ""), entry.get("with-rsc", ""), *map(get_id, entry.iter("resource_ref"))}
        for entry in cib.findall("configuration/constraints/rsc_colocation")
        if not entry.get("score", "").startswith("-")
    ]
    return set(vip.containers).union(*(names for names in colocations if not names.isdisjoint(vip.containers)))


def separates_vip(live: Element, merged: Element) -> bool:
    """Return whether a VIP that stays no longer has to be on the node of one of its partners."""
    before = _index_partners(live)
    return any(not before.get(vip, set()) <= names for vip, names in _index_partners(merged).items())


def _index_partners(cib: Element) -> dict[str, set[str]]:
    """Return each VIP -> the primitives of its partners."""
    primitives = list_primitives(cib.findall("configuration/resources/*"))
    partners = {vip.name: find_partners(cib, vip) for vip in primitives if vip.address}
    return {
        vip: {primitive.name for primitive in primitives if not names.isdisjoint(primitive.containers)}
        for vip, names in partners.items()
    }
