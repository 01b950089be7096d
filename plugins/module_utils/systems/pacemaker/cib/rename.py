# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives nodes other names in a CIB, so that constraints and fencing mean the same machines as before."""

from __future__ import annotations

import re
from collections.abc import Mapping
from xml.etree.ElementTree import Element, SubElement

from .live import members

#: where a CIB names a node: path, attribute
_PLACES = (
    ("node", "uname"),
    ("node_state", "uname"),
    ("rsc_location", "node"),
    ("fencing-level", "target"),
    ("expression[@attribute='#uname']", "value"),
)


def rename(cib: Element, names: Mapping[str, str]) -> bool:
    """Make a CIB agree with ``names``, node id -> name. Return whether it was changed."""
    new = {name: names[number] for number, name in members(cib).items() if names.get(number, name) != name}
    for path, attribute in _PLACES:
        for entry in cib.findall(f".//{path}"):
            if entry.get(attribute) in new:
                entry.set(attribute, new[entry.attrib[attribute]])
    for parameters in cib.findall(".//*[@class='stonith']/instance_attributes"):
        _rename_targets(parameters, new)
    return bool(new)


def _rename_targets(parameters: Element, new: Mapping[str, str]) -> None:
    """The device still knows the machine by its old name, so that becomes its port."""
    listed, mapped = (parameters.find(f"nvpair[@name='pcmk_host_{name}']") for name in ("list", "map"))
    node = r"(?<![^\s;])[^\s;:=]+(?=[:=])"
    names = [] if listed is None else re.split(r"[\s,;]+", listed.get("value", ""))
    ports = "" if mapped is None else mapped.get("value", "")
    more = [f"{name}:{name}" for name in names if name in new and name not in re.findall(node, ports)]
    if listed is not None and not new.keys().isdisjoint(names):
        listed.set("value", " ".join(new.get(name, name) for name in names))
    if mapped is None and more:
        mapped = SubElement(parameters, "nvpair", id=f"{parameters.get('id')}-pcmk_host_map", name="pcmk_host_map")
    if mapped is not None:
        mapped.set(
            "value", re.sub(node, lambda name: new.get(name[0], name[0]), ";".join(filter(None, [ports, *more])))
        )
