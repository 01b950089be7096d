# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks crm_simulate what a verb would do, so that the plan can show or refuse that. Changes nothing."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from xml.etree.ElementTree import Element, SubElement

from ....pipeline.errors import ValidationError, raise_errors, suggest
from ..config.cib.elements import MONITOR_ID_PREFIXES, MOVE_ID_PREFIX, ensure_section, get_id, list_primitives
from ..config.cib.group_agents import CHECK_AGENT
from ..config.cib.schema import normalize_role
from ..config.databases import list_promoted
from ..config.nodes import list_resources_on
from ..config.status import Status
from ..read.cli import Cli
from ..read.group_agents import list_agents
from ..read.replicas import wait_for_replicas
from ..read.status import Move
from ..types import Prediction
from .moves import build_move_constraint, list_resource_nodes, plan_move

PREDICTED_VERBS = ("drain", "undrain", "move", "restart")


def predict_verb(
    cli: Cli, status: Status, node: str, verb: str, resource: str, *, wait_s: float = 0, target: str = ""
) -> Prediction:
    """Return what a verb would do with this node. Raises HostError.

    It first waits for the successor of a promoted instance. ``target`` is that of a move to another node.
    """
    if verb == "move":
        if target and not (list_promoted(status, node) and target in status["nodes"]):
            return _build_prediction([])
        try:
            return _predict_move(cli, status, target or node, resource, wait_s)
        except ValidationError as error:
            return _build_prediction([], errors=error.messages)
    replica_errors = wait_for_replicas(cli, node, [] if verb == "undrain" else list_promoted(status, node), wait_s)
    cib = cli.query_cib()
    moves = _simulate(cli, status, _set_standby(cib, node, is_on=verb != "undrain"))
    errors: list[str] = []
    if verb != "undrain":
        errors += _check_stays(status, node, moves)
        stranded = list(_list_stranded(status, node, moves))
        if replica_errors and stranded:
            replica_errors.append(f"no node would serve {', '.join(stranded)}")
        else:
            errors += [_describe_stranded(status, cib, node, name) for name in stranded]
    if verb == "restart" and not status["nodes"][node]["standby"]:
        moves += _simulate(cli, status, _set_standby(cli.settle(cib), node, is_on=False))
    return {**_build_prediction(moves, errors=errors), "replica_errors": replica_errors}


def _build_prediction(moves: Sequence[Move], errors: Sequence[str] = (), resources: Sequence[str] = ()) -> Prediction:
    return Prediction(
        errors=list(errors),
        replica_errors=[],
        effects=[move["message"] for move in moves],
        has_pause=any(move["action"] in ("move", "promote") for move in moves),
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


def _check_stays(status: Status, node: str, moves: Sequence[Move]) -> Iterator[str]:
    for name in list_resources_on(status, node):
        if all(move["resource"] != name for move in moves):
            yield f"{name} would stay on {node}, because it is unmanaged, in maintenance or blocked. End that first"


def _list_stranded(status: Status, node: str, moves: Sequence[Move]) -> Iterator[str]:
    """Yield each resource that would serve nowhere."""
    for name, resource in status["resources"].items():
        actions = [move for move in moves if move["resource"] == name]
        stopping = {move["source"] for move in actions if move["action"] == "stop"}
        loses_promoted = resource["roles"].get(node) == "Promoted" and (
            list(resource["roles"].values()).count("Promoted") == 1
            and all(move["action"] != "promote" for move in actions)
        )
        if actions and (loses_promoted or (stopping and stopping >= set(resource["nodes"]))):
            yield name


def _describe_stranded(status: Status, cib: Element, node: str, name: str) -> str:
    checks = [check.parameters for check in list_agents(cib, CHECK_AGENT)]
    following = [check.get("group") for check in checks if check.get("primary_only") == "true"]
    if status["resources"][name]["parent"] in following:
        return (
            f"{name} follows a check with primary_only, which passes on no other node than {node}. "
            "Switch the database over first. To restart only another node, name it in ha_node"
        )
    return (
        f"No other node would take over {name} from {node}. See 'crm_mon --one-shot --include=bans,failcounts'. "
        f"To stop it on purpose, run 'crm_standby --node {node} --update on'"
    )


def _predict_move(cli: Cli, status: Status, node: str, resource: str, wait_s: float) -> Prediction:
    """Simulate a move with its constraints, and then without them. Raises ValidationError."""
    cib = cli.query_cib()
    owners = _select_primitives(status, cib, resource)
    leftovers = _remove_constraints(cib, owners.values())
    names = [
        name
        for name in dict.fromkeys(owners.values())
        if plan_move(name, node, status, cib, "ha_").commands or name in leftovers
    ]
    if not names:
        return _build_prediction([])
    moves = _simulate(cli, status, _add_constraints(cib, names, node, status))
    demoted = {move["resource"] for move in moves if move["action"] == "demote"}
    demoted |= {name for name, owner in owners.items() if owner in status["clones"] and owner in names}
    replica_errors = []
    if demoted:
        for primary in status["nodes"]:
            replica_errors += wait_for_replicas(
                cli, primary, demoted & set(list_promoted(status, primary)), wait_s, node
            )
        cib = _add_constraints(cli.query_cib(), names, node, status)
        moves = _simulate(cli, status, cib)
    if not replica_errors:
        _require_arrival(status, owners, moves, node)
    # An agent changes its scores after a promotion, which crm_simulate cannot know.
    if not demoted:
        settled = cli.settle(cib)
        _remove_constraints(settled, names)
        raise_errors(
            f"{owners[move['resource']]} would leave {node} again at once. Prefer {node} in pacemaker_locations or "
            "raise resource-stickiness, and run steadfast.ha.pacemaker. Or drain the node that serves now"
            for move in _simulate(cli, status, settled)
            if move["resource"] in owners
        )
    return {**_build_prediction(moves, resources=names), "replica_errors": replica_errors}


def _require_arrival(status: Status, owners: Mapping[str, str], moves: Sequence[Move], node: str) -> None:
    """Raise ValidationError unless these primitives serve on the node after the moves."""
    actions = ("move", "migrate", "stop", "promote")
    targets = {move["resource"]: [move["target"]] for move in moves if move["action"] in actions}
    raise_errors(
        f"{owner} would not {'be promoted' if owner in status['clones'] else 'run'} on {node}. "
        "See maintenance, bans and failures in 'crm_mon --one-shot --include=bans,failcounts'"
        for name, owner in owners.items()
        if targets.get(name, list_resource_nodes(owner if owner in status["clones"] else name, status)) != [node]
    )


def _select_primitives(status: Status, cib: Element, resource: str) -> dict[str, str]:
    """Return each running primitive that is to move -> its clone, its group, or itself. Raises ValidationError."""
    running = {name: status["resources"][name] for node in status["nodes"] for name in list_resources_on(status, node)}
    owners = {name: entry["parent"] or name for name, entry in running.items() if not entry["cloned"]}
    clones = {
        primitive.name: primitive.containers[-1]
        for primitive in list_primitives(cib.findall("configuration/resources/*"))
        if primitive.name in running and list(running[primitive.name]["roles"].values()).count("Promoted") == 1
    }
    movable = {**clones, **owners}
    known = dict.fromkeys([*movable.values(), *movable])
    if resource and resource not in known:
        raise ValidationError(
            f"ha_resource: no running group, primitive or promoted clone is {suggest(resource, known)}"
        )
    chosen = {movable.get(resource, resource)} if resource else set((owners or clones).values())
    # What is tied to a promoted instance can only move with it. The clone comes first, and takes the rest along.
    for entry in cib.findall("configuration/constraints/rsc_colocation[@rsc][@with-rsc-role]"):
        follower = entry.attrib["rsc"]
        is_tied = normalize_role(entry.attrib["with-rsc-role"]) == "Promoted" and entry.get("score") in (
            "INFINITY",
            "+INFINITY",
        )
        if is_tied and movable.get(follower, follower) in chosen:
            chosen.add(entry.attrib["with-rsc"])
    return {name: owner for name, owner in movable.items() if owner in chosen}


def _add_constraints(cib: Element, names: Sequence[str], node: str, status: Status) -> Element:
    _remove_constraints(cib, names)
    ensure_section(cib, "constraints").extend(build_move_constraint(name, node, "INFINITY", status) for name in names)
    return cib


def _remove_constraints(cib: Element, resources: Iterable[str]) -> list[str]:
    """Remove the constraints of our own moves, and return the resources that had one."""
    section = ensure_section(cib, "constraints")
    ids = {MOVE_ID_PREFIX + name for name in resources}
    constraints = [element for element in section if get_id(element) in ids]
    for element in constraints:
        section.remove(element)
    return [element.get("rsc", "") for element in constraints]
