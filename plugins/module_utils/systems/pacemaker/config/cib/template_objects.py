# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fits the objects of the user's template to the variables and to the live CIB. All raise ValidationError."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from dataclasses import replace
from xml.etree.ElementTree import Element, SubElement

from .....pipeline.errors import ValidationError
from .agents import check_parameters
from .checks import require_known, require_node
from .elements import (
    OWN_BUNDLE_ID_PREFIX,
    find_dependencies,
    find_resources,
    find_secret_owners,
    get_id,
    has_rule,
    make_id,
    read_agent_name,
    read_score,
)
from .existing import ExistingObjects, find_existing_objects
from .resources import FENCER_PARAMETERS, AgentInputs
from .template import CibTemplate
from .types import Configuration, Pairs

#: Pacemaker, pcs and the role write into these sets, too. So their pairs are merged one by one.
_SHARED_SETS = (
    "cib-bootstrap-options",
    "rsc_defaults-meta_attributes",
    "op_defaults-meta_attributes",
    "build-resource-defaults",
)
#: Their id refers to another object, or is not unique in the whole CIB.
_TAGS_WITHOUT_OWN_ID = ("resource_ref", "obj_ref", "role", "acl_target", "acl_group", "node")


def list_own_sets(template: CibTemplate, section: str) -> list[Element]:
    """Return the sets of properties or defaults that belong to the template as a whole."""
    return [entry for entry in template.list_objects(section) if get_id(entry) not in _SHARED_SETS]


def add_single_pairs(configuration: Configuration, template: CibTemplate) -> Configuration:
    """Return the variables with the template's pairs for nodes and for shared sets."""

    def add_pairs(variable: str, declared: Pairs, attribute_sets: list[Element]) -> Pairs:
        pairs = dict(declared)
        for element in (child for attribute_set in attribute_sets for child in attribute_set):
            name = element.get("name", "")
            if element.tag != "nvpair" or not name or "value" not in element.attrib:
                raise ValidationError(
                    f"{template.locate(element)}: others write into this set, too. So it takes only nvpairs with "
                    "name and value. Correct that, or choose another id for the set"
                )
            if pairs.get(name) is not None:
                raise ValidationError(f"{template.locate(element)}: {name} is set twice. See also {variable}")
            pairs[name] = element.attrib["value"]
        return pairs

    def add_section(variable: str, declared: Pairs, section: str) -> Pairs:
        shared = [entry for entry in template.list_objects(section) if get_id(entry) in _SHARED_SETS]
        return add_pairs(variable, declared, shared)

    def add_nodes(variable: str, declared: dict[str, Pairs], tag: str) -> dict[str, Pairs]:
        by_node = dict(declared)
        for node in template.list_objects("nodes"):
            name = node.attrib["uname"]
            by_node[name] = add_pairs(variable, by_node.get(name) or {}, node.findall(tag))
        return by_node

    return {
        **configuration,
        "properties": add_section("pacemaker_properties", configuration.get("properties") or {}, "crm_config"),
        "resource_defaults": add_section(
            "pacemaker_resource_defaults", configuration.get("resource_defaults") or {}, "rsc_defaults"
        ),
        "operation_defaults": add_section(
            "pacemaker_operation_defaults", configuration.get("operation_defaults") or {}, "op_defaults"
        ),
        "node_attributes": add_nodes(
            "pacemaker_node_attributes", configuration.get("node_attributes") or {}, "instance_attributes"
        ),
        "node_utilization": add_nodes(
            "pacemaker_node_utilization", configuration.get("node_utilization") or {}, "utilization"
        ),
    }


def add_names(existing: ExistingObjects, template: CibTemplate) -> ExistingObjects:
    """Return what the variables may refer to: also the tags, ACL roles and properties of the template."""
    declared = find_existing_objects(template.cib)
    return replace(
        existing,
        watchdog=existing.watchdog or declared.watchdog,
        tags=(*existing.tags, *declared.tags),
        acl_roles=(*existing.acl_roles, *declared.acl_roles),
        properties={**existing.properties, **declared.properties},
        has_remote_nodes=existing.has_remote_nodes or declared.has_remote_nodes or bool(declared.bundled),
    )


def complete_objects(template: CibTemplate, inputs: AgentInputs) -> None:
    """Add the declared secrets and mark the bundles, in place. Check the parameters against their agents."""
    for owner in find_secret_owners(template.cib):
        for name, value in inputs.secrets.get(get_id(owner), {}).items():
            parameters = _ensure_plain_set(owner, "instance_attributes")
            parameters[:] = [pair for pair in parameters if pair.get("name") != name]
            SubElement(parameters, "nvpair", id=make_id(get_id(parameters), name), name=name, value=value)
    for bundle in template.cib.findall("configuration/resources/bundle"):
        _ensure_plain_set(bundle, "meta_attributes").set("id", OWN_BUNDLE_ID_PREFIX + get_id(bundle))
    for element in template.list_agent_users():
        if agent := inputs.agents.get(read_agent_name(element)):
            pairs = element.findall("instance_attributes/nvpair[@name][@value]")
            implied = [*inputs.kept_secrets.get(get_id(element), ()), *(FENCER_PARAMETERS * agent.is_fence_agent)]
            if element.tag == "template" or element.find(".//*[@id-ref]") is not None:
                # Other elements have the rest.
                implied += agent.parameters
            parameters_by_name = {pair.attrib["name"]: pair.attrib["value"] for pair in pairs}
            check_parameters(f"{template.locate(element)}: {get_id(element)}", agent, parameters_by_name, implied)


def _ensure_plain_set(owner: Element, tag: str) -> Element:
    for attribute_set in owner.findall(f"{tag}[@id]"):
        if not has_rule(attribute_set):
            return attribute_set
    return SubElement(owner, tag, id=f"{get_id(owner)}-{tag}-1")


def check_references(
    template: CibTemplate, resources: Collection[str], nodes: Collection[str], absent: Collection[str]
) -> None:
    """Check the resources, tags and nodes that the template names, and that none of its objects is to be removed."""
    for entry in template.list_objects():
        location = template.locate(entry)
        if get_id(entry) in absent:
            raise ValidationError(f"{location}: {get_id(entry)} is also in pacemaker_absent. Remove it in one place")
        # Pacemaker adds the device watchdog itself.
        for name in sorted(find_dependencies(entry) - ({"watchdog"} if entry.tag == "fencing-level" else set())):
            require_known(location, "resource", name, resources)
        for name in filter(None, map(entry.get, ("node", "target", "uname"))):
            require_node(location, name, nodes)


def check_precedence(template: CibTemplate, section: str, declared: Collection[str], defaults: Collection[str]) -> None:
    """Refuse a pair of the template if it is not certain whether it, or that of a variable, would count.

    Of two sets with one score, Pacemaker 2 takes the last and Pacemaker 3 the first. Properties of the role always win.
    """
    for attribute_set in list_own_sets(template, section):
        may_win = section != "crm_config" and has_rule(attribute_set)
        for pair in attribute_set.findall("nvpair"):
            name = pair.get("name", "")
            is_contested = name in declared or (has_rule(attribute_set) and name in defaults)
            if is_contested and not (may_win and read_score(attribute_set)):
                remedy = 'To let this set win, give it score="1" or more' if may_win else "Remove it in one place"
                raise ValidationError(f"{template.locate(pair)}: a variable of the role sets {name}, too. {remedy}")


def check_ids(template: CibTemplate, live: Element, merged: Element) -> None:
    """Refuse an id of the template that another object has: in the template, in the variables or in the cluster."""
    counts = Counter(
        get_id(element)
        for element in merged.findall("configuration//*[@id]")
        if element.tag not in _TAGS_WITHOUT_OWN_ID
    )
    live_tags = {get_id(resource): resource.tag.replace("master", "clone") for resource in find_resources(live)}
    for element in reversed(list(template.lines)):
        name = get_id(element)
        if element.tag in _TAGS_WITHOUT_OWN_ID:
            continue
        if counts[name] > 1:
            raise ValidationError(
                f"{template.locate(element)}: the id {name} is used twice. The other one is in this template, "
                "in the variables or in the cluster. Choose another id"
            )
        if live_tags.get(name, element.tag) not in (element.tag, element.tag.replace("master", "clone")):
            raise ValidationError(
                f"{template.locate(element)}: the cluster has a {live_tags[name]} with the id {name}. "
                "Choose another id, or first remove that with pacemaker_absent"
            )
