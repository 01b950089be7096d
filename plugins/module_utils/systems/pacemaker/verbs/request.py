# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out one request of the module pacemaker_node, and waits for the cluster."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TypedDict
from xml.etree.ElementTree import Element

from ....catalogue.acceptance import Acceptance
from ....host.process import poll
from ....pipeline.errors import ValidationError
from ....pipeline.refusal import require_acceptance
from ..config.databases import list_promoted
from ..config.nodes import describe_unclean_node
from ..config.status import Status
from ..read.cli import Cli
from ..read.replicas import refuse_demotion, wait_for_replicas
from . import moves, operations
from .operations import Operation


@dataclass(frozen=True)
class Request:
    """The arguments of the module."""

    action: str
    node: str = ""
    resource: str = ""
    placement: dict[str, list[str]] = field(default_factory=dict)
    wait_timeout: int = 120


class Outcome(TypedDict, total=False):
    """The result of the module pacemaker_node, which documents the keys."""

    changed: bool
    description: str
    diff: dict[str, str]
    placement: dict[str, list[str]]
    constraint_is_kept: bool
    nodes: list[str]


def _require_offline(node: str, status: Status) -> Operation:
    if operations.may_run_resources(node, status):
        raise ValidationError(describe_unclean_node(node))
    return Operation()


#: action -> (node, resource, status, CIB) -> its commands
_PLANNERS: dict[str, Callable[[str, str, Status, Element], Operation]] = {
    "standby": lambda node, _resource, status, _cib: operations.plan_standby(node, status, enable=True),
    "unstandby": lambda node, _resource, status, _cib: operations.plan_standby(node, status, enable=False),
    "maintenance": lambda node, _resource, status, cib: operations.plan_maintenance(node, status, cib, enable=True),
    "unmaintenance": lambda node, _resource, status, cib: operations.plan_maintenance(node, status, cib, enable=False),
    "cleanup": lambda node, resource, status, _cib: operations.plan_cleanup(node, resource, status),
    "move": lambda node, resource, status, cib: moves.plan_move(resource, node, status, cib),
    "clear": lambda _node, resource, _status, cib: moves.plan_clear(resource, cib),
    "start_run_maintenance": lambda _node, _resource, status, cib: operations.plan_run_maintenance(
        status, cib, enable=True
    ),
    "end_run_maintenance": lambda _node, _resource, status, cib: operations.plan_run_maintenance(
        status, cib, enable=False
    ),
    "wait_replica": lambda _node, _resource, _status, _cib: Operation(),
    "wait_offline": lambda node, _resource, status, _cib: _require_offline(node, status),
    "remove": lambda node, _resource, status, _cib: operations.plan_node_removal(node, status),
}
ACTIONS = tuple(_PLANNERS)
#: actions for a node that the cluster may no longer know
_FOR_FORMER_NODES = ("wait_offline", "remove")


def plan_request(request: Request, status: Status, cib: Element) -> Operation:
    """Return the commands for an action of pacemaker_node, such as standby or move. Raises ValidationError."""
    if not request.node and request.action in ("standby", "unstandby", "wait_replica", *_FOR_FORMER_NODES):
        raise ValidationError(f"node: is required for {request.action}. For a playbook: -e ha_node=NAME")
    if not request.resource and request.action in ("move", "clear"):
        raise ValidationError(f"resource: is required for {request.action}. For a playbook: -e ha_resource=NAME")
    if request.action not in _FOR_FORMER_NODES:
        operations.check_names(request.node, request.resource, status, cib)
    return _PLANNERS[request.action](request.node, request.resource, status, cib)


def run_request(cli: Cli, request: Request, outcome: Outcome, *, check_mode: bool) -> None:
    """Run an action of pacemaker_node. ``outcome`` is filled step by step, so it is also valid after an error."""
    action = request.action
    resource = request.resource
    timeout_s = request.wait_timeout
    if action in _FOR_FORMER_NODES:
        poll(cli.read_status, lambda status: not operations.may_run_resources(request.node, status), timeout_s, 1)
    operation = plan_request(request, cli.read_status(), cli.query_cib())
    if action == "wait_replica":
        reasons = wait_for_replicas(cli, request.node, list_promoted(cli.read_status(), request.node), timeout_s)
        require_acceptance(refuse_demotion(reasons), Acceptance())
    starts_move = action == "move" and bool(operation.commands)
    if action == "end_run_maintenance" and operation.commands:
        cli.wait_until_idle(timeout_s)
        operations.check_placement(request.placement, cli.read_status(), cli.query_cib())
    # the resource is there already, but an interrupted move may have left its constraint
    if action == "move" and not starts_move and not moves.would_move_back(cli, resource):
        operation = moves.plan_move_end(resource, cli.query_cib())
    outcome.update({"changed": bool(operation.commands), "description": operation.description})
    if operation.commands:
        outcome["diff"] = operation.format_diff()
    if operation.commands and not check_mode:
        for command in operation.commands:
            cli.check_output(*command)
        if starts_move:
            outcome["constraint_is_kept"] = moves.finish_move(cli, resource, request.node, timeout_s)
        elif cli.read_status()["quorate"]:
            cli.wait_until_idle(timeout_s)
    if action == "start_run_maintenance":
        outcome["placement"] = operations.read_placement(cli.read_status(), cli.query_cib())
    if resource and not check_mode:
        outcome["nodes"] = moves.list_resource_nodes(resource, cli.read_status())
