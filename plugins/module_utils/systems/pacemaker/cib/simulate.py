# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses the output of ``crm_simulate --output-as=xml``: what the cluster would do with a CIB."""

from __future__ import annotations

from typing import TypedDict
from xml.etree.ElementTree import Element, ParseError, fromstring

from ....pipeline.errors import ValidationError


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
        return fromstring(output[output.index("<") :])
    except (ParseError, ValueError) as error:
        raise ValidationError(f"the output of {program} is not XML: {error}") from None


def parse_moves(output: str) -> list[Move]:
    """Return what would happen to resources and nodes, in order. Raises ValidationError."""
    moves = []
    for element in parse_tool_output("crm_simulate", output).findall("actions/*"):
        if element.tag == "node_action" and element.get("task", "").lower().startswith("fence"):
            node, reason = element.get("node", ""), element.get("reason", "")
            message = f"node {node} would be fenced" + (f" ({reason})" if reason else "")
            moves.append(Move(resource=node, action="fence", source=node, target="", reason=reason, message=message))
        elif element.tag == "rsc_action" and element.get("action", "").lower() != "leave":
            moves.append(_parse_resource_action(element))
    return moves


def _parse_resource_action(element: Element) -> Move:
    resource, action = element.get("resource", ""), element.get("action", "").lower()
    source, target = element.get("source", ""), element.get("dest", "")
    if not source and not target:
        node = element.get("node", "")
        source, target = ("", node) if action in ("start", "promote") else (node, "")
    message = f"{resource} would {action}"
    if source and target and source != target:
        message += f" from {source} to {target}"
    elif source or target:
        message += f" on {source or target}"
    reason = element.get("reason", "")
    return Move(resource=resource, action=action, source=source, target=target, reason=reason, message=message)
