# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renames nodes in a CIB, so that constraints and fence devices still refer to the same machines."""

from __future__ import annotations

import re
from collections.abc import Mapping
from xml.etree.ElementTree import Element, SubElement

from .elements import get_id
from .existing import read_member_names

#: where a CIB has the name of a node: path, attribute
_NODE_REFERENCES = (
    ("node", "uname"),
    ("node_state", "uname"),
    ("rsc_location", "node"),
    ("fencing-level", "target"),
    ("expression[@attribute='#uname']", "value"),
)
#: a node in pcmk_host_map, such as 'node1:1;node2=7'
_MAPPED_NODE = re.compile(r"(?<![^\s;])[^\s;:=]+(?=[:=])")


def rename_nodes(cib: Element, names: Mapping[str, str]) -> bool:
    """Apply ``names`` (node id -> name) to a CIB, in place. Return whether the CIB has changed."""
    new_names = {
        old: names[node_id] for node_id, old in read_member_names(cib).items() if names.get(node_id, old) != old
    }
    for path, attribute in _NODE_REFERENCES:
        for element in cib.findall(f".//{path}"):
            if element.get(attribute) in new_names:
                element.set(attribute, new_names[element.attrib[attribute]])
    for parameters in cib.findall(".//*[@class='stonith']/instance_attributes"):
        _rename_fence_targets(parameters, new_names)
    return bool(new_names)


def _rename_fence_targets(parameters: Element, new_names: Mapping[str, str]) -> None:
    """Rename nodes in pcmk_host_list and pcmk_host_map of a fence device.

    The device still knows the machine by its old name, so the old name becomes its port.
    """
    host_list = parameters.find("nvpair[@name='pcmk_host_list']")
    host_map = parameters.find("nvpair[@name='pcmk_host_map']")
    targets = [] if host_list is None else re.split(r"[\s,;]+", host_list.get("value", ""))
    ports = "" if host_map is None else host_map.get("value", "")
    new_ports = [f"{name}:{name}" for name in targets if name in new_names and name not in _MAPPED_NODE.findall(ports)]
    if host_list is not None and not new_names.keys().isdisjoint(targets):
        host_list.set("value", " ".join(new_names.get(name, name) for name in targets))
    if host_map is None and new_ports:
        host_map = SubElement(parameters, "nvpair", id=f"{get_id(parameters)}-pcmk_host_map", name="pcmk_host_map")
    if host_map is not None:
        all_ports = ";".join(filter(None, [ports, *new_ports]))
        host_map.set("value", _MAPPED_NODE.sub(lambda match: new_names.get(match[0], match[0]), all_ports))
