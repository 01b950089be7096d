# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the CIB section ``resources``: primitives, fence devices, groups and clones."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Optional
from xml.etree.ElementTree import Element

from .....pipeline.errors import ValidationError
from .agents import Agent, check_parameters, split_agent_name
from .checks import (
    convert_pairs,
    convert_parameters,
    enumerate_paths,
    require_duration,
    require_id,
    require_known,
    require_node,
)
from .elements import CLOUD_ID_PREFIX, append_children, get_id, make_element, make_id, make_set
from .existing import find_remote_nodes
from .schema import ACTIONS, RESOURCE_TAGS, parse_duration_ms
from .shortcuts import Expansion, expand_resource, expand_web_server
from .template import CibTemplate
from .types import Clone, Configuration, FenceDevice, Group, Named, Operation, Pairs, Primitive, Resource

#: the actions of an agent's metadata that the cluster runs
_SCHEDULED_ACTIONS = ("start", "stop", "monitor", "promote", "demote", "notify", "migrate_to", "migrate_from")
#: parameters that Pacemaker itself passes to a fence agent
FENCER_PARAMETERS = ("action", "port", "plug", "nodename")


@dataclass(frozen=True)
class AgentInputs:
    """The metadata and the secrets that are needed to build primitives."""

    #: metadata of the agents that are installed
    agents: Mapping[str, Agent]
    #: resource -> its declared secrets
    secrets: Mapping[str, Mapping[str, str]]
    #: resource -> names of the secrets that stay in the CIB
    kept_secrets: Mapping[str, Collection[str]]


@dataclass
class ResourceIndex:
    """The resources that were built so far."""

    by_name: dict[str, Element] = field(default_factory=dict)
    #: name -> where it is declared
    paths: dict[str, str] = field(default_factory=dict)
    #: names of those that are in no group or clone
    top_level: list[str] = field(default_factory=list)
    #: the cluster's nodes, with the remote nodes that these resources add; empty while no node is known
    nodes: Collection[str] = ()

    def add(self, path: str, resource: Element) -> None:
        """Add a resource. Raises ValidationError if its name is in use."""
        name = get_id(resource)
        if name in self.by_name:
            raise ValidationError(f"{self.paths[name]}: {path} has the same name, {name}. Rename one of them")
        self.by_name[name] = resource
        self.paths[name] = path
        self.top_level.append(name)

    def take_member(self, path: str, name: str) -> Element:
        """Remove a resource from the top level, for a group or clone. Raises ValidationError."""
        require_known(path, "resource", name, self.by_name)
        if name not in self.top_level:
            raise ValidationError(f"{path}: {name!r} is already in another group or clone. Remove it from one")
        self.top_level.remove(name)
        return self.by_name[name]


def build_resources(
    configuration: Configuration, inputs: AgentInputs, nodes: Collection[str], template: CibTemplate
) -> ResourceIndex:
    """Return all declared resources, with those of the template. Raises ValidationError."""
    index = ResourceIndex()
    for element in template.cib.findall("configuration/resources//*"):
        if element.tag in RESOURCE_TAGS:
            index.add(template.locate(element), element)
    index.top_level = list(map(get_id, template.list_objects("resources")))
    for path, resource in list_resources(configuration):
        index.add(path, _build_primitive(path, resource, expand_resource(path, resource), inputs))
    index.nodes = (*nodes, *find_remote_nodes(index.by_name.values())) if nodes else ()
    for path, device in enumerate_paths("pacemaker_fence_devices", configuration.get("fence_devices")):
        index.add(path, _build_primitive(path, device, _expand_fence_device(path, device, index.nodes), inputs))
    for path, group in list_groups(configuration):
        index.add(path, _build_group(path, group, index))
    for path, clone in enumerate_paths("pacemaker_clones", configuration.get("clones")):
        index.add(path, _build_clone(path, clone, index))
    return index


def list_agent_names(configuration: Configuration) -> list[str]:
    """Return the agents that a configuration uses. Raises ValidationError."""
    names = set(map(_get_fence_agent, configuration.get("fence_devices") or ()))
    for path, resource in list_resources(configuration):
        agent = expand_resource(path, resource).agent
        split_agent_name(f"{path}.agent", agent)
        names.add(agent)
    return sorted(names)


def list_resources(configuration: Configuration) -> Iterator[tuple[str, Resource]]:
    """Yield path and entry of each resource, with those of the web servers. Raises ValidationError."""
    yield from enumerate_paths("pacemaker_resources", configuration.get("resources"))
    for path, server in enumerate_paths("pacemaker_web_servers", configuration.get("web_servers")):
        yield from ((path, member) for member in expand_web_server(path, server)[0])


def list_groups(configuration: Configuration) -> Iterator[tuple[str, Group]]:
    """Yield path and entry of each group, with the web servers. Raises ValidationError."""
    yield from enumerate_paths("pacemaker_groups", configuration.get("groups"))
    for path, server in enumerate_paths("pacemaker_web_servers", configuration.get("web_servers")):
        yield path, expand_web_server(path, server)[1]


def _get_fence_agent(device: FenceDevice) -> str:
    return "stonith:" + (device["agent"] or "").removeprefix("stonith:")


def _expand_fence_device(path: str, device: FenceDevice, nodes: Collection[str]) -> Expansion:
    """Return the agent of a fence device, with ``nodes`` or ``ports`` as its parameters. Raises ValidationError."""
    targets = device.get("nodes")
    ports = None if device.get("ports") is None else convert_pairs(f"{path}.ports", device["ports"])
    if targets is not None and ports is not None:
        raise ValidationError(f"{path}: has both nodes and ports. Use one of them")
    for key, names in (("nodes", targets), ("ports", ports)):
        if names is not None and not names:
            raise ValidationError(
                f"{path}.{key}: is empty, so the device would fence no node. Remove it to let the device list its nodes"
            )
        for name in names or ():
            require_node(f"{path}.{key}", name, nodes)
    parameters: Pairs = {}
    if targets:
        parameters["pcmk_host_list"] = " ".join(targets)
    if ports:
        for node, port in ports.items():
            if not port or re.search(r"(?<!\\)[\s;]", port):
                raise ValidationError(
                    f"{path}.ports.{node}: Pacemaker ends a plug at a blank or a semicolon, and would not switch "
                    f"{port!r}. Use the number or the UUID of that machine"
                )
        parameters["pcmk_host_map"] = ";".join(f"{node}:{port}" for node, port in ports.items())
    return Expansion(_get_fence_agent(device), parameters)


def make_named_element(tag: str, path: str, entry: Named) -> Element:
    """Return an element with the name and description of an entry. Raises ValidationError."""
    return make_element(tag, id=require_id(f"{path}.name", entry["name"]), description=entry.get("description"))


def _build_primitive(path: str, entry: Primitive, expansion: Expansion, inputs: AgentInputs) -> Element:
    name = entry["name"]
    primitive = make_named_element("primitive", path, entry)
    primitive.attrib.update(split_agent_name(f"{path}.agent", expansion.agent))
    declared = {**expansion.parameters, **(entry.get("parameters") or {})}
    parameters = {**convert_parameters(f"{path}.parameters", declared, name), **inputs.secrets.get(name, {})}
    agent = inputs.agents.get(expansion.agent)
    if agent is not None:
        implied = list(inputs.kept_secrets.get(name, ()))
        if agent.is_fence_agent:
            implied += FENCER_PARAMETERS
        check_parameters(f"{path}.parameters", agent, parameters, implied)
    return append_children(
        primitive,
        make_set("instance_attributes", name, parameters),
        make_set("meta_attributes", name, convert_pairs(f"{path}.meta", entry.get("meta"))),
        make_set("utilization", name, convert_pairs(f"{path}.utilization", entry.get("utilization"))),
        _build_operations(path, name, _choose_operations(path, entry, agent, expansion.operations)),
    )


def _choose_operations(
    path: str, entry: Primitive, agent: Optional[Agent], shortcut_operations: Sequence[Operation]
) -> list[Operation]:
    """Return the operations of a primitive, always with a monitor unless recommendations are off.

    The agent's recommendations, then the shortcut's, then the user's. Each layer replaces by action and role.
    """
    declared = entry.get("operations") or []
    for operation_path, operation in enumerate_paths(f"{path}.operations", declared):
        # an export of a live CIB has not passed the argument spec
        require_known(f"{operation_path}.action", "action", operation["action"], ACTIONS)
        require_duration(f"{operation_path}.interval", operation.get("interval"))
        require_duration(f"{operation_path}.timeout", operation.get("timeout"))
        require_duration(f"{operation_path}.start_delay", operation.get("start_delay"))
    if entry.get("recommended_operations") is False:
        return declared
    operations = [] if agent is None else list(_list_recommended_operations(agent))
    for layer in (shortcut_operations, declared):
        replaced = set(map(_get_action_and_role, layer))
        kept = [operation for operation in operations if _get_action_and_role(operation) not in replaced]
        operations = [*_separate_intervals(kept, layer), *layer]
    # a resource without a monitor is not highly available
    if not any(operation["action"] == "monitor" for operation in operations):
        operations.append({"action": "monitor"})
    return operations


def _separate_intervals(recommended: Sequence[Operation], fixed: Sequence[Operation]) -> list[Operation]:
    """Return recommended operations that Pacemaker can tell from each other and from ``fixed``: by their intervals."""
    # A monitor without a role is one for the unpromoted instances.
    has_unpromoted = ("monitor", "Unpromoted") in map(_get_action_and_role, [*recommended, *fixed])
    operations: list[Operation] = []
    for operation in sorted(recommended, key=lambda entry: not entry.get("role")):
        others = [other for other in (*fixed, *operations) if other["action"] == operation["action"]]
        used = {parse_duration_ms(_get_interval(other)) for other in others}
        interval_ms = parse_duration_ms(_get_interval(operation)) or 0
        if interval_ms not in used:
            operations.append(operation)
        elif operation["action"] == "monitor" and (operation.get("role") or not has_unpromoted):
            while interval_ms in used:
                interval_ms += 1000
            operations.append({**operation, "interval": f"{interval_ms:.0f}ms"})
    return operations


def _get_interval(operation: Operation) -> str:
    return operation.get("interval") or ("10s" if operation["action"] == "monitor" else "0s")


def _get_action_and_role(operation: Operation) -> tuple[str, str]:
    return operation["action"], operation.get("role") or ""


def _list_recommended_operations(agent: Agent) -> Iterator[Operation]:
    for action in agent.actions:
        # deeper monitors write to a disk or run a query, so the user has to ask for them
        if action.name not in _SCHEDULED_ACTIONS or action.depth not in ("", "0"):
            continue
        interval = action.interval
        if action.name == "monitor" and not parse_duration_ms(interval):
            interval = "60s" if agent.is_fence_agent else "10s"
        yield Operation(action=action.name, interval=interval, timeout=action.timeout or None, role=action.role or None)


def _build_operations(path: str, resource: str, operations: Sequence[Operation]) -> Optional[Element]:
    container = Element("operations")
    seen = set()
    for operation in sorted(operations, key=_get_action_and_role):
        action = operation["action"]
        operation_path = f"{path}.operations[{action}]"
        interval = _get_interval(operation)
        interval_ms = parse_duration_ms(interval)
        if action == "monitor" and not interval_ms:
            raise ValidationError(f"{operation_path}.interval: must be greater than 0 for a monitor")
        if (action, interval_ms) in seen:
            raise ValidationError(
                f"{operation_path}.interval: {interval} is used twice. Give each {action} another interval"
            )
        seen.add((action, interval_ms))
        element = make_element(
            "op",
            id=make_id(resource, action, operation.get("role"), "interval", interval),
            name=action,
            interval=interval,
            timeout=operation.get("timeout"),
            role=operation.get("role"),
            on_fail=operation.get("on_fail"),
            start_delay=operation.get("start_delay"),
            enabled=operation.get("enabled"),
        )
        parameters = convert_parameters(f"{operation_path}.parameters", operation.get("parameters"), resource)
        container.append(append_children(element, make_set("instance_attributes", get_id(element), parameters)))
    return container if len(container) else None


def _build_group(path: str, entry: Group, index: ResourceIndex) -> Element:
    if not entry.get("members"):
        raise ValidationError(f"{path}.members: is empty. A group needs at least one member")
    group = make_named_element("group", path, entry)
    meta = convert_pairs(f"{path}.meta", entry.get("meta"))
    append_children(group, make_set("meta_attributes", entry["name"], meta))
    for name in entry["members"]:
        member = index.take_member(f"{path}.members", name)
        if member.tag != "primitive" or member.get("class") == "stonith":
            raise ValidationError(f"{path}.members: {name!r} is a group or a fence device, and cannot be in a group")
        group.append(member)
    if entry.get("cloud_address"):
        group.append(index.take_member(f"{path}.cloud_address", CLOUD_ID_PREFIX + entry["name"]))
    return group


def _build_clone(path: str, entry: Clone, index: ResourceIndex) -> Element:
    clone = make_named_element("clone", path, entry)
    meta = convert_pairs(f"{path}.meta", entry.get("meta"))
    if entry.get("promotable"):
        meta = {"promotable": "true", **meta}
    member = index.take_member(f"{path}.resource", entry["resource"])
    if member.tag not in ("primitive", "group"):
        raise ValidationError(f"{path}.resource: {entry['resource']!r} is a clone, and cannot be cloned again")
    return append_children(clone, make_set("meta_attributes", entry["name"], meta), member)
