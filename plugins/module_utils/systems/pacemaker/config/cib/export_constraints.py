# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exports the constraints of a live CIB. Each function returns None if the variables cannot express a constraint."""

from __future__ import annotations

from typing import Optional
from xml.etree.ElementTree import Element

from .elements import get_id
from .schema import normalize_role, parse_boolean
from .types import CibRule, Colocation, DateExpression, Expression, Location, Order, Pairs, ResourceSet


def read_role(element: Element, attribute: str = "role") -> Optional[str]:
    """Return a role attribute under its current name, or None if it is not set."""
    return normalize_role(element.get(attribute, "")) or None


def _has_only_attributes(element: Element, *attributes: str) -> bool:
    return element.attrib.keys() <= {"id", *attributes}


def export_location(element: Element) -> Optional[Location]:
    """Convert a location constraint to an entry of ``pacemaker_locations``; None if that is not possible."""
    rules = element.findall("rule")
    sets = element.findall("resource_set")
    if len(rules) > 1 or len(sets) > 1 or (rules and element.get("node")) or not all(map(_has_only_attributes, sets)):
        return None
    rule = _export_rule(rules[0]) if rules else None
    if (rules and rule is None) or not _has_only_attributes(
        element, "rsc", "rsc-pattern", "node", "score", "role", "resource-discovery"
    ):
        return None
    return Location(
        name=get_id(element),
        resource=element.get("rsc"),
        resources=list(map(get_id, sets[0])) if sets else None,
        pattern=element.get("rsc-pattern"),
        node=element.get("node"),
        score=element.get("score"),
        role=read_role(element),
        discovery=element.get("resource-discovery"),
        rule=rule,
    )


def export_colocation(element: Element) -> Optional[Colocation]:
    """Convert a colocation constraint to an entry of ``pacemaker_colocations``; None if that is not possible."""
    if element.find("rule") is not None:
        return None
    if element.find("resource_set") is not None:
        sets = _export_sets(element)
        if sets is None or not _has_only_attributes(element, "score"):
            return None
        return {"name": get_id(element), "score": element.get("score"), "sets": sets}
    if not _has_only_attributes(
        element, "score", "rsc", "with-rsc", "rsc-role", "with-rsc-role", "node-attribute", "influence"
    ):
        return None
    return {
        "name": get_id(element),
        "resource": element.get("rsc"),
        "with": element.get("with-rsc"),
        "score": element.get("score"),
        "role": read_role(element, "rsc-role"),
        "with_role": read_role(element, "with-rsc-role"),
        "node_attribute": element.get("node-attribute"),
        "influence": parse_boolean(element.get("influence")),
    }


def export_order(element: Element) -> Optional[Order]:
    """Convert an order constraint to an entry of ``pacemaker_orders``; None if that is not possible."""
    order = Order(name=get_id(element), kind=element.get("kind"), symmetrical=parse_boolean(element.get("symmetrical")))
    if element.find("resource_set") is not None:
        order["sets"] = _export_sets(element)
        return order if order["sets"] is not None and _has_only_attributes(element, "kind", "symmetrical") else None
    order["first"] = element.get("first")
    order["first_action"] = element.get("first-action")
    order["then"] = element.get("then")
    order["then_action"] = element.get("then-action")
    return (
        order
        if _has_only_attributes(element, "kind", "symmetrical", "first", "then", "first-action", "then-action")
        else None
    )


def _export_sets(constraint: Element) -> Optional[list[ResourceSet]]:
    elements = constraint.findall("resource_set")
    if not all(_has_only_attributes(element, "sequential", "require-all", "action", "role") for element in elements):
        return None
    return [
        ResourceSet(
            resources=list(map(get_id, element)),
            sequential=parse_boolean(element.get("sequential")),
            require_all=parse_boolean(element.get("require-all")),
            action=element.get("action"),
            role=read_role(element),
        )
        for element in elements
    ]


def _export_rule(element: Element) -> Optional[CibRule]:
    expressions = []
    for child in element:
        expression = _export_expression(child)
        if expression is None:
            return None
        expressions.append(expression)
    return CibRule(
        expressions=expressions,
        score=element.get("score"),
        score_attribute=element.get("score-attribute"),
        role=read_role(element),
        operator=element.get("boolean-op"),
    )


def _export_expression(element: Element) -> Optional[Expression]:
    if element.tag == "rule":
        rule = _export_rule(element)
        return None if rule is None else Expression(rule=rule)
    if element.tag == "date_expression":
        date = DateExpression(
            operation=element.get("operation", "in_range"),
            start=element.get("start"),
            end=element.get("end"),
            duration=_read_child_attributes(element, "duration"),
            date_spec=_read_child_attributes(element, "date_spec"),
        )
        return Expression(date=date)
    if element.tag != "expression":
        return None
    return Expression(
        attribute=element.get("attribute"),
        operation=element.get("operation"),
        value=element.get("value"),
        type=element.get("type"),
        value_source=element.get("value-source"),
    )


def _read_child_attributes(parent: Element, tag: str) -> Pairs:
    return {name: value for child in parent.findall(tag) for name, value in child.items() if name != "id"}
