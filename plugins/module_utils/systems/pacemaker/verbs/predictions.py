# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks crm_simulate what a verb would do, so that the plan can show or refuse that. Changes nothing."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from xml.etree.ElementTree import Element, SubElement

from ....pipeline.errors import ValidationError, raise_errors, suggest
from ..config.cib.elements import MONITOR_ID_PREFIXES, MOVE_ID_PREFIX, ensure_section, get_id
from ..config.nodes import list_resources_on
from ..config.status import Status
from ..read.cli import Cli
from ..read.status import Move
from ..types import Prediction
from .moves import plan_move

PREDICTED_VERBS = ("drain", "undrain", "move", "restart")


def predict_verb(cli: Cli, status: Status, node: str, verb: str, resource: str) -> Prediction:
    """Return what a verb would do with this node. Raises HostError."""
    cib = cli.query_cib()
    if verb == "move":
        try:
            return _predict_move(cli, status, cib, node, resource)
        except ValidationError as error:
            return _build_prediction([], errors=error.messages)
    moves = _simulate(cli, status, _set_standby(cib, node, is_on=verb != "undrain"))
    errors = [] if verb == "undrain" else list(_check_hand_over(status, node, moves))
    if verb == "restart" and not status["nodes"][node]["standby"]:
        moves += _simulate(cli, status, _set_standby(cli.settle(cib), node, is_on=False))
    return _build_prediction(moves, errors=errors)


def _build_prediction(moves: Sequence[Move], errors: Sequence[str] = (), resources: Sequence[str] = ()) -> Prediction:
    return Prediction(
        errors=list(errors),
        effects=[move["message"] for move in moves],
        has_pause=any(move["action"] == "move" for move in moves),
        resources=list(resources),
    )


def _simulate(cli: Cli, status: Status, cib: Element) -> list[Move]:
    """Return the moves that clients notice. The instances of a clone have the name of its primitive."""
    moves: list[Move] = [{**move, "resource": move["resource"].partition(":")[0]} for move in cli.simulate(cib)]
    devices = status["fencing"]["devices"]
    return [
        move for move in moves if not (move["resource"] in devices or move["resource"].startswith(MONITOR_ID_PREFIXES))
    ]


def _set_standby(cib: Element, node: str, *, is_on: bool) -> Element:
    for element in cib.findall(f"configuration/nodes/node[@uname='{node}']"):
        pairs = element.findall("instance_attributes/nvpair[@name='standby']")
        if not pairs:
            attributes = SubElement(element, "instance_attributes", id="steadfast-predicted")
            pairs = [SubElement(attributes, "nvpair", id="steadfast-predicted-standby", name="standby")]
        for pair in pairs:
            pair.set("value", "on" if is_on else "off")
    return cib


def _check_hand_over(status: Status, node: str, moves: Sequence[Move]) -> Iterator[str]:
    """Yield an error for each resource that would stay on the node, or that would serve nowhere."""
    for name, resource in status["resources"].items():
        actions = [move for move in moves if move["resource"] == name]
        stopping = {move["source"] for move in actions if move["action"] == "stop"}
        loses_promoted = resource["roles"].get(node) == "Promoted" and (
            list(resource["roles"].values()).count("Promoted") == 1
            and all(move["action"] != "promote" for move in actions)
        )
        if not actions and name in list_resources_on(status, node):
            yield f"{name} would stay on {node}, because it is unmanaged, in maintenance or blocked. End that first"
        elif loses_promoted or (stopping and stopping >= set(resource["nodes"])):
            yield (
                f"No other node would take over {name} from {node}. "
                "See 'crm_mon --one-shot --include=bans,failcounts'. "
                f"To stop it on purpose, run 'crm_standby --node {node} --update on'"
            )


def _predict_move(cli: Cli, status: Status, cib: Element, node: str, resource: str) -> Prediction:
    """Simulate a move with its constraints, and then without them. Raises ValidationError."""
    owners = _select_primitives(status, resource)
    leftovers = _remove_constraints(cib, owners.values())
    names = [
        name
        for name in dict.fromkeys(owners.values())
        if plan_move(name, node, status, cib, "ha_").commands or name in leftovers
    ]
    if not names:
        return _build_prediction([])
    constraints = ensure_section(cib, "constraints")
    for name in names:
        SubElement(constraints, "rsc_location", id=MOVE_ID_PREFIX + name, rsc=name, node=node, score="INFINITY")
    moves = _simulate(cli, status, cib)
    targets = {move["resource"]: [move["target"]] for move in moves if move["action"] in ("move", "migrate", "stop")}
    raise_errors(
        f"{owner} would not run on {node}. See maintenance, bans and failures in "
        "'crm_mon --one-shot --include=bans,failcounts'"
        for name, owner in owners.items()
        if targets.get(name, status["resources"][name]["nodes"]) != [node]
    )
    settled = cli.settle(cib)
    _remove_constraints(settled, names)
    raise_errors(
        f"{owners[move['resource']]} would leave {node} again at once. Prefer {node} in pacemaker_locations or raise "
        "resource-stickiness, and run steadfast.ha.pacemaker. Or drain the node that serves now"
        for move in _simulate(cli, status, settled)
        if move["resource"] in owners
    )
    return _build_prediction(moves, resources=names)


def _select_primitives(status: Status, resource: str) -> dict[str, str]:
    """Return each running primitive that is to move -> its group, or itself. Raises ValidationError."""
    running = {name: status["resources"][name] for node in status["nodes"] for name in list_resources_on(status, node)}
    owners = {name: entry["parent"] or name for name, entry in running.items() if not entry["cloned"]}
    known = dict.fromkeys([*owners.values(), *owners])
    if resource and resource not in known:
        raise ValidationError(
            f"ha_resource: no running group or primitive outside a clone is {suggest(resource, known)}"
        )
    return {name: owner for name, owner in owners.items() if not resource or owner == owners.get(resource, resource)}


def _remove_constraints(cib: Element, resources: Iterable[str]) -> list[str]:
    """Remove the constraints of our own moves, and return the resources that had one."""
    section = ensure_section(cib, "constraints")
    ids = {MOVE_ID_PREFIX + name for name in resources}
    constraints = [element for element in section if get_id(element) in ids]
    for element in constraints:
        section.remove(element)
    return [element.get("rsc", "") for element in constraints]
