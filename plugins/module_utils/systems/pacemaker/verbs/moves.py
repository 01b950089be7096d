# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves a resource with a constraint, and removes the constraints that moves leave."""

from __future__ import annotations

import copy
import re
from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple
from xml.etree.ElementTree import Element

from ....host.process import HostError
from ....pipeline.errors import ValidationError
from ..config.cib.elements import MOVE_ID_PREFIX, ensure_section, get_id, is_move_constraint, make_element, to_text
from ..config.status import Status
from ..read.cli import Cli
from .operations import Operation, is_part_of


class _Preference(NamedTuple):
    node: str
    score: str
    #: when the constraint expires, or ''
    end: str


def list_resource_nodes(resource: str, status: Status) -> list[str]:
    """Return the nodes on which a resource, or a member of it, runs. For a promotable clone: is promoted."""
    if _is_promotable(resource, status):
        return status["clones"][resource]["promoted"]
    primitives = [primitive for name, primitive in status["resources"].items() if is_part_of(name, resource, status)]
    return sorted({node for primitive in primitives for node in primitive["nodes"]})


def build_move_constraint(resource: str, node: str, score: str, status: Status) -> Element:
    """Return the constraint of a move. Of a promotable clone, only the promoted role moves."""
    role = "Promoted" if _is_promotable(resource, status) else None
    return make_element("rsc_location", id=MOVE_ID_PREFIX + resource, rsc=resource, node=node, score=score, role=role)


def _is_promotable(resource: str, status: Status) -> bool:
    return resource in status["clones"] and status["clones"][resource]["promotable"]


def plan_move(resource: str, node: str, status: Status, cib: Element, prefix: str = "") -> Operation:
    """Return the command that moves a resource to a node, or for '' away from its node. Raises ValidationError.

    Its errors begin with ``prefix`` and the name of an option: a playbook has ``ha_node`` for ``node``.
    """
    current_nodes = list_resource_nodes(resource, status)
    if node and current_nodes == [node]:
        return Operation()
    if not current_nodes:
        raise ValidationError(f"{prefix}resource: {resource} runs nowhere, so it cannot be moved. Start it first")
    if node and (not status["nodes"][node]["online"] or status["nodes"][node]["standby"]):
        condition = "in standby" if status["nodes"][node]["standby"] else "offline"
        raise ValidationError(
            f"{prefix}node: {node} is {condition}, so {resource} cannot move there. Choose another node"
        )
    if len(status["nodes"]) < 2:
        raise ValidationError(
            f"{prefix}node: the cluster has no other node, so {resource} cannot move. Add a node first"
        )
    group_or_resource = _find_group_or_self(resource, cib)
    for constraint in find_move_constraints(cib, resource):
        if blocks_move(constraint, node):
            raise ValidationError(
                f"{prefix}resource: an earlier move is in the way ({_describe_constraint(constraint)}). "
                f"Remove it with steadfast.ha.pacemaker_clear -e ha_resource={group_or_resource}"
            )
    if not node and len(current_nodes) > 1:
        raise ValidationError(
            f"{prefix}node: {resource} runs on {', '.join(current_nodes)}, so name the target node of the move"
        )
    score = "INFINITY" if node else "-INFINITY"
    location = build_move_constraint(group_or_resource, node or current_nodes[0], score, status)
    targets = [node] if node else [name for name in status["nodes"] if name not in current_nodes]
    return Operation(
        [("cibadmin", "--scope=constraints", "--modify", "--allow-create", "--xml-text", to_text(location))],
        f"{resource} leaves {', '.join(current_nodes)}" + (f" for {node}" if node else ""),
        [f"{resource} on {', '.join(current_nodes)}"],
        [f"{resource} on {' or '.join(targets)}"],
    )


def plan_clear(resource: str, cib: Element) -> Operation:
    """Return the command that removes all move constraints of a resource, also those of pcs and crm_resource."""
    return _plan_constraint_removal(find_move_constraints(cib, resource), f"{resource} may run anywhere again")


def plan_move_end(resource: str, cib: Element) -> Operation:
    """Return the command that removes the constraint of our own move. Those of operators stay."""
    return _plan_constraint_removal(_find_own_constraints(cib, resource), f"{resource} may move again")


def would_move_back(cli: Cli, resource: str) -> bool:
    """Return whether the cluster would move anything without the constraint of our move. Raises HostError."""
    cib = copy.deepcopy(cli.query_cib())
    constraints = _find_own_constraints(cib, resource)
    for constraint in constraints:
        ensure_section(cib, "constraints").remove(constraint)
    return bool(constraints and cli.simulate(cib))


def finish_move(cli: Cli, resource: str, node: str, timeout_s: int) -> bool:
    """Wait for a move, and remove its constraint. Return True if that stays, because the resource would move back.

    The constraint of a failed move is always removed. Otherwise the resource would move after the next cleanup.
    Raises HostError if the move fails or takes too long.
    """
    constraint_id = MOVE_ID_PREFIX + _find_group_or_self(resource, cli.query_cib())
    cli.wait_until_idle(
        timeout_s,
        f"{resource} may still move, because the constraint {constraint_id} stays. To remove it, ask for the same move "
        "again when it is done, or run steadfast.ha.pacemaker_clear",
    )
    current_nodes = list_resource_nodes(resource, cli.read_status())
    has_failed = bool(node) and current_nodes != [node]
    if not has_failed and would_move_back(cli, resource):
        return True
    for command in plan_move_end(resource, cli.query_cib()).commands:
        cli.check_output(*command)
        cli.wait_until_idle(timeout_s)
    if has_failed:
        raise HostError(
            f"{resource} was to move to {node}, but runs on {', '.join(current_nodes) or 'no node'}. "
            "The constraint of the move was removed"
        )
    return False


def find_move_constraints(cib: Element, resource: str) -> list[Element]:
    """Return the constraints that moves have left on a resource, on its group, or on a member of that group."""
    name = _find_group_or_self(resource, cib)
    names = {name, *map(get_id, cib.findall(f"configuration/resources//group[@id='{name}']/primitive"))}
    locations = cib.findall("configuration/constraints/rsc_location")
    return [location for location in locations if is_move_constraint(location) and location.get("rsc") in names]


def blocks_move(constraint: Element, node: str) -> bool:
    """Return whether an operator's move constraint prevents a move to ``node``, or for '' to any other node."""
    preference = _read_preference(constraint)
    if get_id(constraint).startswith(MOVE_ID_PREFIX) or _has_expired(preference.end):
        return False
    return preference.node == node if preference.score.startswith("-") else preference.node != node


def _find_own_constraints(cib: Element, resource: str) -> list[Element]:
    return [entry for entry in find_move_constraints(cib, resource) if get_id(entry).startswith(MOVE_ID_PREFIX)]


def _find_group_or_self(resource: str, cib: Element) -> str:
    """Return the group of a resource, or the resource if it is in none. A group moves only as a whole."""
    groups = cib.findall("configuration/resources//group")
    return next((get_id(group) for group in groups if resource in map(get_id, group)), resource)


def _read_preference(constraint: Element) -> _Preference:
    """Return node, score and expiry time of a location constraint.

    A constraint with a lifetime has its node and score in a rule.
    """

    def read_attribute(path: str, attribute: str) -> str:
        return next((element.get(attribute, "") for element in constraint.findall(path)), "")

    node = constraint.get("node") or read_attribute("rule/expression[@attribute='#uname']", "value")
    return _Preference(
        node, constraint.get("score") or read_attribute("rule", "score"), read_attribute("rule/date_expression", "end")
    )


def _has_expired(end: str) -> bool:
    """Return whether the end of a constraint's lifetime has passed. A time without a zone is local."""
    try:
        moment = datetime.fromisoformat(re.sub(r" (?=[+-])", "", end.replace("Z", "+00:00")))
    except ValueError:
        return False
    return moment <= datetime.now(moment.tzinfo)


def _describe_constraint(constraint: Element) -> str:
    node, score, end = _read_preference(constraint)
    lifetime = f", until {end}" if end else ""
    return f"constraint {get_id(constraint)}: {constraint.get('rsc')} on {node}, score {score}{lifetime}"


def _plan_constraint_removal(constraints: Sequence[Element], description: str) -> Operation:
    if not constraints:
        return Operation()
    condition = " or ".join(f"@id='{get_id(constraint)}'" for constraint in constraints)
    xpath = f"/cib/configuration/constraints/rsc_location[{condition}]"
    command = ("cibadmin", "--delete-all", "--force", "--xpath", xpath)
    return Operation([command], description, list(map(_describe_constraint, constraints)))
