# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the CIB section ``constraints``: locations, colocations and orders, with their sets and rules."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Optional
from xml.etree.ElementTree import Element

from .....pipeline.errors import ValidationError
from .....pipeline.variables.options import Option, convert_value
from .checks import (
    convert_pairs,
    enumerate_paths,
    normalize_score,
    require_id,
    require_known,
    require_node,
    require_one_of,
    require_scalar,
)
from .elements import get_id, make_element, make_id
from .schema import NESTED_RULE_SCORE
from .types import CibRule, Colocation, Configuration, DateExpression, Expression, Location, Order, ResourceSet

#: Rules nest to any depth, which the role's argument spec cannot describe. So each level is validated here.
_EXPRESSION_SPEC: dict[str, Option] = {
    "attribute": {"type": "str"},
    "operation": {"type": "str", "choices": ["lt", "gt", "lte", "gte", "eq", "ne", "defined", "not_defined"]},
    "value": {"type": "raw"},
    "type": {"type": "str", "choices": ["string", "integer", "number", "version"]},
    "value_source": {"type": "str", "choices": ["literal", "param", "meta"]},
    "date": {
        "type": "dict",
        "options": {
            "operation": {"type": "str", "required": True, "choices": ["gt", "lt", "in_range", "date_spec"]},
            "start": {"type": "str"},
            "end": {"type": "str"},
            "duration": {"type": "dict"},
            "date_spec": {"type": "dict"},
        },
    },
    "rule": {
        "type": "dict",
        "options": {
            "score": {"type": "str"},
            "score_attribute": {"type": "str"},
            "role": {"type": "str", "choices": ["Started", "Stopped", "Promoted", "Unpromoted"]},
            "operator": {"type": "str", "choices": ["and", "or"]},
            "expressions": {"type": "list", "elements": "dict", "required": True},
        },
    },
}


def build_constraints(
    configuration: Configuration, resources: Collection[str], nodes: Collection[str]
) -> list[Element]:
    """Return all declared constraints. They may refer to ``resources`` and ``nodes``. Raises ValidationError."""
    constraints = []
    for path, location in enumerate_paths("pacemaker_locations", configuration.get("locations")):
        constraints.append(_build_location(path, location, resources, nodes))
    for path, colocation in enumerate_paths("pacemaker_colocations", configuration.get("colocations")):
        constraints.append(_build_colocation(path, colocation, resources))
    for path, order in enumerate_paths("pacemaker_orders", configuration.get("orders")):
        constraints.append(_build_order(path, order, resources))
    ids = list(map(get_id, constraints))
    for name in ids:
        if ids.count(name) > 1:
            raise ValidationError(f"constraint {name}: is declared twice. Give one of them another name")
    return constraints


def _choose_constraint_id(path: str, name: Optional[str], *parts: Optional[str]) -> str:
    """Return the declared name of a constraint, or else an id that is made of ``parts``."""
    return make_id(*parts) if name is None else require_id(f"{path}.name", name)


def _require_resource(path: str, name: Optional[str], resources: Collection[str]) -> str:
    if name is None:
        raise ValidationError(f"{path}: is missing. Set it to the name of a resource")
    return require_known(path, "resource", name, resources)


def _build_location(path: str, entry: Location, resources: Collection[str], nodes: Collection[str]) -> Element:
    resource = entry.get("resource")
    resource_names = entry.get("resources")
    pattern = entry.get("pattern")
    node = entry.get("node")
    rule = entry.get("rule")
    require_one_of(path, resource=resource, resources=resource_names, pattern=pattern)
    require_one_of(path, node=node, rule=rule)
    if rule is not None and entry.get("score") is not None:
        raise ValidationError(f"{path}.score: has no effect beside a rule. Move it to {path}.rule.score")
    subject = resource or pattern or "-".join(resource_names or ())
    name = _choose_constraint_id(path, entry.get("name"), "location", subject, node or "rule", entry.get("role"))
    location = make_element(
        "rsc_location",
        id=name,
        rsc=None if resource is None else _require_resource(f"{path}.resource", resource, resources),
        rsc_pattern=pattern,
        node=None if node is None else require_node(f"{path}.node", node, nodes),
        score=None if node is None else normalize_score(f"{path}.score", entry.get("score"), "INFINITY"),
        role=entry.get("role"),
        resource_discovery=entry.get("discovery"),
    )
    if resource_names is not None:
        location.append(_build_resource_set(path, {"resources": resource_names}, f"{name}_set", resources))
    if rule is not None:
        require_one_of(f"{path}.rule", score=rule.get("score"), score_attribute=rule.get("score_attribute"))
        location.append(_build_rule(f"{path}.rule", rule, f"{name}-rule"))
    return location


def _build_colocation(path: str, entry: Colocation, resources: Collection[str]) -> Element:
    sets = entry.get("sets")
    require_one_of(path, resource=entry.get("resource"), sets=sets)
    score = normalize_score(f"{path}.score", entry.get("score"), "INFINITY")
    if sets is not None:
        _refuse_beside_sets(path, {key for key, value in entry.items() if value is not None} - {"score"})
        name = _choose_constraint_id(path, entry.get("name"), "colocation_set", *_list_set_members(sets))
        return _append_sets(path, make_element("rsc_colocation", id=name, score=score), sets, resources)
    resource = _require_resource(f"{path}.resource", entry.get("resource"), resources)
    partner = _require_resource(f"{path}.with", entry.get("with"), resources)
    return make_element(
        "rsc_colocation",
        id=_choose_constraint_id(path, entry.get("name"), "colocation", resource, partner, entry.get("role")),
        rsc=resource,
        score=score,
        rsc_role=entry.get("role"),
        with_rsc_role=entry.get("with_role"),
        node_attribute=entry.get("node_attribute"),
        influence=entry.get("influence"),
        with_rsc=partner,
    )


def _build_order(path: str, entry: Order, resources: Collection[str]) -> Element:
    sets = entry.get("sets")
    kind = entry.get("kind") or "Mandatory"
    symmetrical = entry.get("symmetrical")
    require_one_of(path, first=entry.get("first"), sets=sets)
    if sets is not None:
        _refuse_beside_sets(path, {key for key, value in entry.items() if value is not None} - {"kind", "symmetrical"})
        name = _choose_constraint_id(path, entry.get("name"), "order_set", *_list_set_members(sets))
        order = make_element("rsc_order", id=name, kind=kind, symmetrical=symmetrical)
        return _append_sets(path, order, sets, resources)
    first = _require_resource(f"{path}.first", entry.get("first"), resources)
    then = _require_resource(f"{path}.then", entry.get("then"), resources)
    first_action = entry.get("first_action")
    then_action = entry.get("then_action")
    return make_element(
        "rsc_order",
        id=_choose_constraint_id(path, entry.get("name"), "order", first, then, first_action, then_action),
        first=first,
        then=then,
        first_action=first_action,
        then_action=then_action,
        kind=kind,
        symmetrical=symmetrical,
    )


def _refuse_beside_sets(path: str, keys: set[str]) -> None:
    """Raise ValidationError if a constraint has resource sets, and also options for single resources."""
    for key in sorted(keys - {"name", "sets"}):
        raise ValidationError(f"{path}.{key}: cannot be used together with sets. Remove one of them")


def _list_set_members(sets: Sequence[ResourceSet]) -> list[str]:
    return [name for resource_set in sets for name in resource_set["resources"]]


def _append_index(base: str, index: int) -> str:
    return f"{base}-{index}" if index else base


def _append_sets(path: str, constraint: Element, sets: Sequence[ResourceSet], resources: Collection[str]) -> Element:
    if not sets:
        raise ValidationError(f"{path}.sets: is empty. Add at least one set")
    for index, (set_path, entry) in enumerate(enumerate_paths(f"{path}.sets", sets)):
        constraint.append(
            _build_resource_set(set_path, entry, _append_index(f"{get_id(constraint)}_set", index), resources)
        )
    return constraint


def _build_resource_set(path: str, entry: ResourceSet, set_id: str, resources: Collection[str]) -> Element:
    resource_set = make_element(
        "resource_set",
        id=set_id,
        sequential=entry.get("sequential"),
        require_all=entry.get("require_all"),
        action=entry.get("action"),
        role=entry.get("role"),
    )
    for name in entry["resources"]:
        resource_set.append(make_element("resource_ref", id=_require_resource(f"{path}.resources", name, resources)))
    return resource_set


def _build_rule(path: str, entry: CibRule, rule_id: str, default_score: Optional[str] = None) -> Element:
    rule = make_element(
        "rule",
        id=rule_id,
        score=normalize_score(f"{path}.score", entry.get("score"), default_score),
        score_attribute=entry.get("score_attribute"),
        role=entry.get("role"),
        boolean_op=entry.get("operator") or "and",
    )
    for index, (expression_path, expression) in enumerate(enumerate_paths(f"{path}.expressions", entry["expressions"])):
        rule.append(_build_expression(expression_path, expression, _append_index(f"{rule_id}-expr", index)))
    return rule


def _build_expression(path: str, unchecked: Expression, expression_id: str) -> Element:
    """Return the XML for one condition of a rule: on a node attribute, on the date, or a nested rule."""
    entry: Expression = convert_value(path, {"type": "dict", "options": _EXPRESSION_SPEC}, unchecked)
    date = entry.get("date")
    rule = entry.get("rule")
    value = entry.get("value")
    require_one_of(path, attribute=entry.get("attribute"), date=date, rule=rule)
    if rule is not None:
        return _build_rule(f"{path}.rule", rule, expression_id, NESTED_RULE_SCORE)
    if date is not None:
        return _build_date_expression(f"{path}.date", date, expression_id)
    operation = entry.get("operation") or "eq"
    if (value is None) != (operation in ("defined", "not_defined")):
        problem = "is required by" if value is None else "cannot be used with"
        raise ValidationError(f"{path}.value: {problem} the operation {operation}")
    return make_element(
        "expression",
        id=expression_id,
        attribute=entry["attribute"],
        operation=operation,
        value=None if value is None else require_scalar(f"{path}.value", value),
        type=entry.get("type"),
        value_source=entry.get("value_source"),
    )


def _build_date_expression(path: str, entry: DateExpression, expression_id: str) -> Element:
    expression = make_element(
        "date_expression",
        id=expression_id,
        operation=entry["operation"],
        start=entry.get("start"),
        end=entry.get("end"),
    )
    for tag, fields in (("duration", entry.get("duration")), ("date_spec", entry.get("date_spec"))):
        attributes = convert_pairs(f"{path}.{tag}", fields)
        if attributes:
            expression.append(Element(tag, {"id": f"{expression_id}-{tag}", **attributes}))
    return expression
