# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a CIB, and the difference between two CIBs, for operators. No secret is shown.

Ids that nothing refers to (of sets, pairs, operations and rules) are left out.
"""

from __future__ import annotations

import copy
import re
from collections.abc import Collection, Iterator, Mapping
from typing import Literal, NamedTuple
from xml.etree.ElementTree import Element, indent

from .....host.secret_lines import is_plain_value
from .elements import (
    find_members,
    find_secret_owners,
    get_id,
    has_rule,
    list_section_sets,
    read_agent_name,
    read_pairs,
    to_text,
)
from .schema import FENCE_PARAMETERS, RESOURCE_TAGS, SET_TAGS, is_secret, parse_duration_ms

#: shown instead of a secret
HIDDEN = "***"
#: label of an object, such as 'resource vip' -> setting -> value. The only setting of a property is ''.
Objects = dict[str, dict[str, str]]
PAIR_SECTIONS = {"crm_config": "property", "rsc_defaults": "resource default", "op_defaults": "operation default"}
_LIST_SECTIONS = ("constraints", "fencing-topology", "alerts", "acls", "tags")
_SECTION_ORDER = (
    "crm_config nodes resources constraints fencing-topology op_defaults rsc_defaults alerts tags acls".split()
)
_LABELS = {
    "primitive": "resource",
    "rsc_location": "location constraint",
    "rsc_colocation": "colocation constraint",
    "rsc_order": "order constraint",
    "rsc_ticket": "ticket constraint",
    "fencing-level": "fencing level",
    "acl_role": "ACL role",
    "acl_target": "ACL user",
    "acl_group": "ACL group",
}
#: begins the label of such an object
_NODE_ATTRIBUTE = "attribute of node"
_VALUE = re.compile(r""" value=(["'])(.*?)\1(?=[ >])""")
_SET_LABELS = {"instance_attributes": "parameters", "meta_attributes": "meta"}
_TAGS_WITH_MEANINGFUL_ID = ("resource_ref", "obj_ref", "role", *RESOURCE_TAGS)


def describe_objects(cib: Element) -> Objects:
    """Return all objects in the configuration of a CIB, with their settings."""
    objects: Objects = {}
    for section, label in PAIR_SECTIONS.items():
        for attribute_set in list_section_sets(cib, section):
            if has_rule(attribute_set):
                objects[f"{label} set {get_id(attribute_set)}"] = {"": describe_element(attribute_set)}
                continue
            if links := _describe_links(attribute_set):
                objects[f"{label} set {get_id(attribute_set)}"] = {"": links}
            for pair in attribute_set.findall("nvpair[@name]"):
                objects.setdefault(f"{label} {pair.get('name')}", {"": pair.get("value", "")})
    for node in cib.findall("configuration/nodes/node"):
        for tag, label in (("instance_attributes", _NODE_ATTRIBUTE), ("utilization", "capacity of node")):
            for pair in node.findall(f"{tag}/nvpair"):
                objects[f"{label} {node.get('uname')}: {pair.get('name')}"] = {"": pair.get("value", "")}
    for resource in cib.findall("configuration/resources/*"):
        _add_resource(objects, resource, "")
    for section in _LIST_SECTIONS:
        for entry in cib.findall(f"configuration/{section}/*"):
            objects[_make_label(entry)] = dict(_list_settings(entry))
    return objects


def _make_label(element: Element) -> str:
    return f"{_LABELS.get(element.tag, element.tag)} {get_id(element)}"


def get_object_id(label: str) -> str:
    """Return the id or name at the end of an object's label."""
    return label.rpartition(" ")[2]


def _add_resource(objects: Objects, resource: Element, parent: str) -> None:
    """Add the settings of a resource and of all its members to ``objects``."""
    settings = objects[_make_label(resource)] = dict(_list_settings(resource))
    members = find_members(resource)
    if parent:
        settings["in"] = parent
    if members:
        settings["members"] = " ".join(map(get_id, members))
    for member in members:
        _add_resource(objects, member, get_id(resource))


def _list_settings(element: Element) -> Iterator[tuple[str, str]]:
    """Yield name and value of each setting of a CIB object: attributes, parameters and operations."""
    if element.tag in ("primitive", "template"):
        yield "agent", read_agent_name(element)
    for name, value in element.attrib.items():
        if name not in ("id", "class", "provider", "type"):
            yield name, value
    for position, child in enumerate(element, start=1):
        if child.tag in SET_TAGS and not has_rule(child):
            for name, value in read_pairs(element, child.tag).items():
                yield f"{_SET_LABELS.get(child.tag, child.tag)}.{name}", value
            if links := _describe_links(child):
                yield f"{child.tag} {position}", links
        elif child.tag == "operations" and len(child):
            yield from map(_describe_operation, child)
        elif child.tag not in RESOURCE_TAGS and (child.tag != "operations" or child.get("id-ref")):
            yield f"{child.tag} {position}", describe_element(child)


def _describe_links(attribute_set: Element) -> str:
    """Return what a set without a rule has beside its values: a score, and references to other sets and pairs."""
    return " ".join(
        f"{name}={element.get(name)}"
        for element in attribute_set.iter()
        for name in ("score", "id-ref")
        if element.get(name)
    )


def _describe_operation(operation: Element) -> tuple[str, str]:
    setting = f"operations.{operation.get('name')}"
    if operation.get("role"):
        setting += f".{operation.get('role')}"
    if operation.get("name") == "monitor":
        setting += f".{parse_duration_ms(operation.get('interval', '')) or 0:g}ms"
    options = [
        f"{name}={value}" for name, value in sorted(operation.items()) if name not in ("id", "name", "role", "interval")
    ]
    return setting, " ".join([*options, *map(describe_element, operation)])


def describe_element(element: Element) -> str:
    """Return an element and its children on one line, without secrets and without ids that nothing refers to."""
    attributes = dict(sorted(element.items()))
    if element.tag not in _TAGS_WITH_MEANINGFUL_ID:
        attributes.pop("id", None)
    if element.tag == "nvpair" and "value" in attributes and is_secret(element.get("name", "")):
        attributes["value"] = HIDDEN
    text = "".join(f" {name}={value!r}" for name, value in attributes.items())
    return f"<{element.tag}{text}>{''.join(map(describe_element, element))}"


class Change(NamedTuple):
    """What happens to one object of the CIB."""

    verb: Literal["adds", "changes", "removes"]
    label: str
    #: the end of the message, without secrets
    details: str = ""

    @property
    def message(self) -> str:
        """For the plan."""
        return f"{self.verb} {self.label}{self.details}"


def list_changes(before: Objects, after: Objects, secrets: Collection[tuple[str, str]] = ()) -> list[Change]:
    """Return each object that is added, changed or removed.

    ``secrets``: (resource or alert, parameter) whose values are hidden whatever their names.
    """
    changes = []
    for label, settings in after.items():
        if label not in before:
            changes.append(Change("adds", label, _summarize_new_object(label, settings)))
        elif before[label] != settings:
            object_id = get_object_id(label)
            hidden = [f"parameters.{parameter}" for owner, parameter in secrets if owner == object_id]
            if is_secret(object_id):
                hidden.append("")
            differences = _compare_settings(before[label], settings, hidden, label.startswith(_NODE_ATTRIBUTE))
            changes.append(Change("changes", label, f": {'; '.join(differences)}"))
    return changes + [Change("removes", label) for label in before if label not in after]


def _summarize_new_object(label: str, settings: Mapping[str, str]) -> str:
    """Return the end of the message about a new CIB object: its value, its agent or its members."""
    if set(settings) == {""}:
        return "" if is_secret(get_object_id(label)) else f" = {settings['']}"
    summary = settings.get("agent") or settings.get("members")
    return f" ({summary})" if summary else ""


def _compare_settings(
    before: Mapping[str, str], after: Mapping[str, str], hidden: Collection[str], is_attribute: bool
) -> Iterator[str]:
    """Yield a message for each setting of a CIB object that is added, changed or removed, without secrets."""
    for name in {**after, **before}:
        old = before.get(name)
        new = after.get(name)
        if old == new:
            continue
        prefix = f"{name} " if name else ""
        if new is None:
            yield f"{prefix}is removed"
        elif name in hidden or is_secret(name.rpartition(".")[2]):
            yield f"{prefix}is {'set' if old is None else 'changed'}"
        elif not new:
            yield f"{prefix}{'is added' if old is None else 'becomes empty'}"
        elif not old:
            yield f"{prefix}= {new}"
        elif name.removeprefix("parameters.") in FENCE_PARAMETERS:
            yield f"{prefix}from {old} to {new}"
        else:
            is_parameter = name.startswith("parameters.") or is_attribute
            yield f"{prefix}from {_hide_former_values(old, new, is_parameter)} to {new}"


def _hide_former_values(old: str, new: str, is_parameter: bool) -> str:
    """Return the old value of a setting with possible secrets masked.

    No variable shows whether the former value of a parameter was a secret. ``old`` may describe an element.
    """
    if is_parameter:
        return old if is_plain_value(old) else HIDDEN
    return _VALUE.sub(
        lambda match: match[0] if match[0] in new or is_plain_value(match[2]) else f" value={HIDDEN!r}", old
    )


def find_former_values(before: Element, after: Element) -> set[str]:
    """Return the values of parameters, attributes and recipients that a change removes, if they could be secrets."""
    old_values, new_values = (
        {
            element.get("value", "")
            for path in (".//instance_attributes/nvpair", ".//recipient")
            for element in cib.findall(path)
            if element.get("name") not in FENCE_PARAMETERS
        }
        for cib in (before, after)
    )
    return {value for value in old_values - new_values if not is_plain_value(value)}


def read_parameter_values(cib: Element, parameters: Collection[tuple[str, str]]) -> set[str]:
    """Return the values that a CIB has for these (resource or alert, parameter)."""
    return {
        pair.get("value", "")
        for owner in find_secret_owners(cib)
        for pair in owner.findall("instance_attributes/nvpair")
        if (get_id(owner), pair.get("name")) in parameters
    }


def format_configuration(cib: Element, secret_values: Collection[str] = ()) -> str:
    """Return the configuration of a CIB as indented XML, with secrets hidden."""
    configuration = Element("configuration")
    for name in _SECTION_ORDER:
        configuration.extend(copy.deepcopy(cib.findall(f"configuration/{name}")))
    indent(hide_secrets(configuration, secret_values))
    return to_text(configuration) + "\n"


def hide_secrets(root: Element, secret_values: Collection[str] = ()) -> Element:
    """Hide secrets in a CIB or a patch, in place: pairs with a secret name, and the given values."""
    for element in root.iter():
        has_secret_name = element.tag == "nvpair" and is_secret(element.get("name", ""))
        has_value = element.tag in ("nvpair", "change-attr", "recipient")
        if has_secret_name or (has_value and element.get("value") in secret_values):
            element.set("value", HIDDEN)
    return root
