# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The day-two verbs: decides from the status and the CIB which commands a request takes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from ....pipeline.errors import ValidationError
from ..config.cib.checks import require_known
from ..config.cib.elements import MONITOR_ID_PREFIXES, find_resources, get_id, read_pairs
from ..config.cib.existing import RUN_MAINTENANCE_ID, is_in_run_maintenance, read_member_names
from ..config.cib.schema import parse_boolean
from ..config.nodes import describe_unclean_node, list_available_nodes, list_resources_on
from ..config.status import Status

Command = tuple[str, ...]
_MAINTENANCE_MODE: Command = ("crm_attribute", "--type", "crm_config", "--name", "maintenance-mode")
_RUN_MAINTENANCE_MODE: Command = (*_MAINTENANCE_MODE, f"--id={RUN_MAINTENANCE_ID}")


@dataclass(frozen=True)
class Operation:
    """The commands for a request. Without commands there is nothing to do."""

    commands: Sequence[Command] = ()
    description: str = ""
    #: lines for --diff
    before: Sequence[str] = ()
    after: Sequence[str] = ()

    def format_diff(self) -> dict[str, str]:
        """Return the diff as a module returns it."""
        return {"before": _join_lines(self.before), "after": _join_lines(self.after)}


def _join_lines(lines: Sequence[str]) -> str:
    return "".join(f"{line}\n" for line in lines)


def check_names(node: str, resource: str, status: Status, cib: Element) -> None:
    """Raise ValidationError unless the cluster has the node and the resource. Empty names pass."""
    if node:
        require_known("node", "node", node, status["nodes"])
    if resource:
        names = [get_id(element) for element in find_resources(cib) if element.tag != "template"]
        require_known("resource", "resource", resource, names)


def _plan_attribute_change(attribute: Command, label: str, value: str, *, enable: bool) -> Operation:
    """Return the crm_attribute command that sets an attribute to ``value``, or deletes it."""
    command = (*attribute, "--update", value) if enable else (*attribute, "--delete")
    old, new = ("off", "on") if enable else ("on", "off")
    return Operation([command], f"{label} is switched {new}", [f"{label}: {old}"], [f"{label}: {new}"])


def plan_standby(node: str, status: Status, *, enable: bool) -> Operation:
    """Return the command that starts or ends the standby of a node. Raises ValidationError if resources stop."""
    if status["nodes"][node]["standby"] == enable:
        return Operation()
    resources = list_resources_on(status, node)
    if enable and resources and not set(list_available_nodes(status)) - {node}:
        raise ValidationError(
            f"{node} runs {', '.join(resources)}, and all other nodes are offline, in standby or in maintenance. "
            f"Bring one back first. To stop the resources on purpose, run 'crm_standby --node {node} --update on'"
        )
    return _plan_attribute_change(
        ("crm_attribute", "--node", node, "--name", "standby"), f"standby of node {node}", "on", enable=enable
    )


def plan_maintenance(node: str, status: Status, cib: Element, *, enable: bool) -> Operation:
    """Return the commands that start or end the maintenance of a node, or for '' that of the cluster."""
    if node:
        elements = [element for element in cib.findall("configuration/nodes/node") if element.get("uname") == node]
        values = [read_pairs(element, "instance_attributes").get("maintenance") for element in elements]
        if any(map(parse_boolean, values)) == enable:
            return Operation()
        attribute = ("crm_attribute", "--node", node, "--name", "maintenance")
        return _plan_attribute_change(attribute, f"maintenance of node {node}", "true", enable=enable)
    if status["maintenance_mode"] != enable:
        return _plan_attribute_change(_MAINTENANCE_MODE, "maintenance of the cluster", "true", enable=enable)
    if not (enable and is_in_run_maintenance(cib)):
        return Operation()
    # the operator's pair is set before ours is deleted, so that the maintenance does not end in between
    return Operation(
        [
            (*_MAINTENANCE_MODE, "--id=cib-bootstrap-options-maintenance-mode", "--update", "true"),
            (*_RUN_MAINTENANCE_MODE, "--delete"),
        ],
        "maintenance mode stays on, and the next run of the role no longer ends it",
        ["maintenance of the cluster: until the next run of the role"],
        ["maintenance of the cluster: on"],
    )


def plan_run_maintenance(status: Status, cib: Element, *, enable: bool) -> Operation:
    """Return the commands that start or end the role's own maintenance mode. That of an operator stays."""
    if enable and not status["maintenance_mode"]:
        # a pair with the value false would stay beside ours
        commands = [(*_MAINTENANCE_MODE, "--delete"), (*_RUN_MAINTENANCE_MODE, "--update", "true")]
        return Operation(commands, "maintenance mode starts")
    if not enable and is_in_run_maintenance(cib):
        return Operation([(*_RUN_MAINTENANCE_MODE, "--delete")], "maintenance mode ends")
    return Operation()


def read_placement(status: Status, cib: Element) -> dict[str, list[str]]:
    """Return resource -> the ids of the nodes that run it for certain. Without fence devices and link monitors."""
    node_ids = {name: node_id for node_id, name in read_member_names(cib).items()}
    clean = [name for name, node in status["nodes"].items() if name in node_ids and not node["unclean"]]
    return {
        name: [node_ids[node] for node in resource["nodes"] if node in clean]
        for name, resource in status["resources"].items()
        if name not in status["fencing"]["devices"] and not name.startswith(MONITOR_ID_PREFIXES)
    }


def check_placement(before: Mapping[str, Sequence[str]], status: Status, cib: Element) -> None:
    """Raise ValidationError if a resource could run twice after the maintenance. ``before``: see read_placement."""
    now = read_placement(status, cib)
    errors = [f"{name} was not found where it ran" for name, ids in before.items() if set(ids) - set(now.get(name, ()))]
    errors += [
        f"{name} runs twice" for name, ids in now.items() if len(ids) > 1 and not status["resources"][name]["cloned"]
    ]
    if errors:
        raise ValidationError(
            f"{'; '.join(errors)}. Maintenance mode stays on. Make sure that the resource runs on one node at most, "
            "run 'crm_resource --refresh', then run this again"
        )


def may_run_resources(node: str, status: Status) -> bool:
    """Return whether a node is online, or lost and not fenced."""
    return node in status["nodes"] and (status["nodes"][node]["online"] or status["nodes"][node]["unclean"])


def plan_node_removal(node: str, status: Status) -> Operation:
    """Return the command that removes a node from the CIB. Raises ValidationError if it may run resources."""
    if may_run_resources(node, status):
        raise ValidationError(describe_unclean_node(node))
    if node not in status["nodes"]:
        return Operation()
    return Operation([("crm_node", "--force", "--remove", node)], f"node {node} is removed")


def is_part_of(primitive: str, resource: str, status: Status) -> bool:
    """Return whether a primitive is a resource, or a direct member of it."""
    name = primitive.partition(":")[0]
    return name == resource or (name in status["resources"] and status["resources"][name]["parent"] == resource)


def plan_cleanup(node: str, resource: str, status: Status) -> Operation:
    """Return the command that cleans up failed actions. An empty node or resource means all."""
    failures = [
        f"{failure['action']} of {failure['resource']} failed on {failure['node']}: {failure['status']}"
        for failure in status["failures"]
        if (not resource or is_part_of(failure["resource"], resource, status)) and node in ("", failure["node"])
    ]
    if not failures:
        return Operation()
    filters = []
    if resource:
        filters += ["--resource", resource]
    if node:
        filters += ["--node", node]
    return Operation([("crm_resource", "--cleanup", *filters)], f"failed actions cleaned up: {len(failures)}", failures)
