# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Marks: what a trial or a way back puts into the CIB for a moment. Their ids tell them from all else."""

from __future__ import annotations

import copy
from collections.abc import Collection
from xml.etree.ElementTree import Element, SubElement

from .elements import ensure_section, find_members, find_resources, get_id

MARK_ID_PREFIX = "steadfast-mark-"
#: for the marks that stay, on a resource that did not stop
_LASTING_ID_PREFIX = "steadfast-not-stopped-"


def forbid_fencing(primitive: Element) -> None:
    """Let a failed stop block a primitive, and not fence its node. An ``on-fail`` of the user goes first."""
    mark_id = f"{MARK_ID_PREFIX}{get_id(primitive)}"
    operations = primitive.find("operations")
    if operations is None:
        operations = SubElement(primitive, "operations", id=f"{mark_id}-operations")
    if operations.get("id-ref"):
        return
    stop = operations.find("op[@name='stop']")
    if stop is None:
        stop = SubElement(operations, "op", id=f"{mark_id}-stop", name="stop", interval="0s")
    _add_meta(stop, f"{mark_id}-failure", "on-fail", "block")


def stop_resources(live: Element, names: Collection[str]) -> Element:
    """Return a copy of a CIB in which these primitives and bundles stop, without a fence."""
    cib = copy.deepcopy(live)
    for resource in find_resources(cib):
        name = get_id(resource)
        if name not in names:
            continue
        _remove_marks(resource)
        _add_meta(resource, f"{MARK_ID_PREFIX}{name}-role", "target-role", "Stopped")
        if resource.tag == "primitive":
            forbid_fencing(resource)
    return cib


def keep_stopped(cib: Element, names: Collection[str]) -> Element:
    """Return the same as ``stop_resources``, with ids that no later run takes for marks."""
    result = stop_resources(cib, names)
    for element in result.findall("configuration/resources//*[@id]"):
        element.set("id", get_id(element).replace(MARK_ID_PREFIX, _LASTING_ID_PREFIX))
    return result


def list_marked(cib: Element) -> list[str]:
    """Return the resources that have a mark."""
    return [
        get_id(resource)
        for resource in find_resources(cib)
        if resource.tag in ("primitive", "bundle") and any(map(_is_mark, resource.iter()))
    ]


def strip_marks(live: Element) -> Element:
    """Return a copy of a CIB without marks. The members of a group that is a mark stay."""
    cib = copy.deepcopy(live)
    resources = ensure_section(cib, "resources")
    resources.extend([member for group in resources if _is_mark(group) for member in find_members(group)])
    for section in cib.findall("configuration/*"):
        _remove_marks(section)
    return cib


def _add_meta(owner: Element, set_id: str, name: str, value: str) -> None:
    attributes = Element("meta_attributes", id=set_id, score="INFINITY")
    SubElement(attributes, "nvpair", id=f"{set_id}-value", name=name, value=value)
    # The schema of a bundle wants its container first.
    owner.insert(len(owner) - len(find_members(owner)), attributes)


def _remove_marks(root: Element) -> None:
    for parent in list(root.iter()):
        parent[:] = [child for child in parent if not _is_mark(child)]


def _is_mark(element: Element) -> bool:
    return get_id(element).startswith(MARK_ID_PREFIX)
