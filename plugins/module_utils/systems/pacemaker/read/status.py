# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses the XML output of crm_mon (the status) and of crm_simulate (what the cluster would do)."""

from __future__ import annotations

from html import unescape
from typing import TypedDict
from xml.etree.ElementTree import Element, ParseError, fromstring

from ....pipeline.errors import ValidationError
from ..config.cib.elements import get_id
from ..config.cib.schema import normalize_role
from ..config.status import Ban, CloneStatus, Failure, NodeStatus, ResourceStatus, Status


def make_stopped_status() -> Status:
    """Return the status of a node on which Pacemaker does not run."""
    return Status(
        running=False,
        quorate=False,
        dc="",
        maintenance_mode=False,
        symmetric=True,
        nodes={},
        resources={},
        clones={},
        failures=[],
        bans=[],
        fencing={"enabled": False, "devices": [], "history": []},
        missing_daemons=[],
        unfenced=[],
    )


def parse_status(output: str) -> Status:
    """Return the status of a running cluster, without ``missing_daemons`` and ``unfenced``. Raises ValidationError."""
    root = parse_tool_output("crm_mon", output)
    status = make_stopped_status()
    status["running"] = True
    for dc in root.findall("summary/current_dc"):
        status["quorate"] = _is_true(dc, "with_quorum")
        status["dc"] = dc.get("name", "")
    for options in root.findall("summary/cluster_options"):
        status["maintenance_mode"] = _is_true(options, "maintenance-mode")
        status["symmetric"] = options.get("symmetric-cluster") != "false"
        status["fencing"]["enabled"] = options.get("fencing-enabled", options.get("stonith-enabled")) == "true"
    status["nodes"] = {node.get("name", ""): _parse_node(node) for node in root.findall("nodes/node")}
    status["failures"] = list(map(_parse_failure, root.findall("failures/failure")))
    status["bans"] = list(map(_parse_ban, root.findall("bans/ban")))
    status["clones"] = {get_id(clone): _parse_clone(clone) for clone in root.findall("resources/clone")}
    for element in root.findall("resources/*"):
        _add_resources(status["resources"], element, parent="", is_cloned=False)
    status["fencing"]["devices"] = [
        name for name, resource in status["resources"].items() if resource["agent"].startswith("stonith:")
    ]
    status["fencing"]["history"] = [
        {key: event.get(key, "") for key in ("action", "target", "status", "completed", "client")}
        for event in root.findall("fence_history/fence_event")
    ]
    return status


def _is_true(element: Element, attribute: str) -> bool:
    return element.get(attribute) == "true"


def _parse_node(element: Element) -> NodeStatus:
    return NodeStatus(
        online=_is_true(element, "online"),
        standby=_is_true(element, "standby") or _is_true(element, "standby_onfail"),
        maintenance=_is_true(element, "maintenance"),
        pending=_is_true(element, "pending"),
        unclean=_is_true(element, "unclean"),
        shutdown=_is_true(element, "shutdown"),
        is_dc=_is_true(element, "is_dc"),
        resources_running=int(element.get("resources_running") or 0),
    )


def _parse_failure(element: Element) -> Failure:
    action = element.get("task", "")
    return Failure(
        resource=element.get("op_key", "").partition(f"_{action}_")[0],
        action=action,
        is_probe=element.get("op_key", "").endswith("_monitor_0"),
        node=element.get("node", ""),
        status=element.get("exitstatus", ""),
        # crm_mon escapes it twice
        reason=unescape(element.get("exitreason", "")),
        at=element.get("last-rc-change", ""),
    )


def _parse_ban(element: Element) -> Ban:
    return Ban(
        id=get_id(element),
        resource=element.get("resource", ""),
        node=element.get("node", ""),
        weight=element.get("weight", ""),
        promoted_only=_is_true(element, "promoted-only"),
    )


def _parse_clone(element: Element) -> CloneStatus:
    # an instance is one primitive, or the members of a group
    instances = [list(child.iter("resource")) for child in element if child.tag in ("resource", "group")]
    primitives = [primitive for instance in instances for primitive in instance]
    active_by_node = {
        node.get("name", ""): instance
        for instance in instances
        if all(_is_true(primitive, "active") for primitive in instance)
        for primitive in instance
        for node in primitive.findall("node")
    }
    target_roles = sorted(filter(None, (primitive.get("target_role") for primitive in primitives)))
    return CloneStatus(
        promotable=_is_true(element, "multi_state"),
        unique=_is_true(element, "unique"),
        managed=all(_is_true(primitive, "managed") for primitive in primitives),
        target_role=normalize_role(target_roles[0]) if target_roles else "",
        instances=len(instances),
        nodes=sorted(active_by_node),
        promoted=sorted(
            node
            for node, instance in active_by_node.items()
            if any(normalize_role(primitive.get("role", "")) == "Promoted" for primitive in instance)
        ),
    )


def _add_resources(resources: dict[str, ResourceStatus], element: Element, *, parent: str, is_cloned: bool) -> None:
    """Add all primitives below an element of crm_mon's output. The instances of a clone become one entry."""
    if element.tag != "resource":
        for child in element:
            _add_resources(
                resources,
                child,
                parent=get_id(element) if element.tag in ("clone", "group", "bundle") else parent,
                is_cloned=is_cloned or element.tag in ("clone", "bundle"),
            )
        return
    without_instances = ResourceStatus(
        agent=element.get("resource_agent", ""),
        parent=parent,
        cloned=is_cloned,
        active=False,
        managed=True,
        failed=False,
        blocked=False,
        orphaned=False,
        target_role=normalize_role(element.get("target_role", "")),
        nodes=[],
        roles={},
    )
    # the instances of a clone have the same id, or the id with ':NUMBER'
    resource = resources.setdefault(get_id(element).partition(":")[0], without_instances)
    resource["active"] |= _is_true(element, "active")
    resource["managed"] &= _is_true(element, "managed")
    resource["failed"] |= _is_true(element, "failed")
    resource["blocked"] |= _is_true(element, "blocked")
    # Pacemaker 3.1 calls it "removed"
    resource["orphaned"] |= _is_true(element, "orphaned") or _is_true(element, "removed")
    for node in element.findall("node"):
        resource["roles"][node.get("name", "")] = normalize_role(element.get("role", ""))
    resource["nodes"] = list(resource["roles"])


class Move(TypedDict):
    """An action on a resource, or the fencing of a node (action ``fence``). Unknown fields are empty."""

    resource: str
    action: str
    source: str
    target: str
    reason: str
    message: str


def parse_tool_output(program: str, output: str) -> Element:
    """Return the XML that a tool has printed after any warnings. Raises ValidationError."""
    try:
        return fromstring(output[output.index("<") :])  # noqa: S314 - from Pacemaker's own tool
    except (ParseError, ValueError) as error:
        raise ValidationError(f"the output of {program} is not XML: {error}") from None


def parse_moves(output: str) -> list[Move]:
    """Return the actions on resources and nodes that crm_simulate predicts, in order. Raises ValidationError."""
    moves = []
    for element in parse_tool_output("crm_simulate", output).findall("actions/*"):
        if element.tag == "node_action" and element.get("task", "").lower().startswith("fence"):
            node = element.get("node", "")
            reason = element.get("reason", "")
            message = f"node {node} would be fenced" + (f" ({reason})" if reason else "")
            moves.append(Move(resource=node, action="fence", source=node, target="", reason=reason, message=message))
        elif element.tag == "rsc_action" and element.get("action", "").lower() != "leave":
            moves.append(_parse_resource_action(element))
    return moves


def _parse_resource_action(element: Element) -> Move:
    resource = element.get("resource", "")
    action = element.get("action", "").lower()
    source = element.get("source", "")
    target = element.get("dest", "")
    if not source and not target:
        node = element.get("node", "")
        source, target = ("", node) if action in ("start", "promote") else (node, "")
    if action == "promote":
        target = target or source
    message = f"{resource} would {action}"
    if source and target and source != target:
        message += f" from {source} to {target}"
    elif source or target:
        message += f" on {source or target}"
    reason = element.get("reason", "")
    return Move(resource=resource, action=action, source=source, target=target, reason=reason, message=message)
