# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the change of the whole group from the requests, states and trials of its nodes: who does what, and when."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..common import vips
from ..common.change import brief, collected, emptied, order, unserved
from ..common.cluster import Cluster, Plan, Step
from ..common.refusal import Refused
from . import health
from .config import families, moving, name_of
from .timing import promises


def plan(cluster: Cluster) -> Plan:
    """Return what the run does. Raises Refused with every reason against it."""
    request = next(iter(cluster.requests.values()))
    actions = {node: str(trial["action"]) for node, trial in cluster.trials.items()}
    is_unsafe = bool(request["allow_unsafe_change"])
    at_once = collected(cluster, "in_step")
    refusals = [*_objections(cluster), *_foreign(cluster), *vips.refusals(cluster, "keepalived_instances")]
    if not is_unsafe:
        unsafe = _unsafe(cluster, actions, at_once)
        refusals += unsafe
        if unsafe and any(state["is_foreign"] for state in cluster.states.values()):
            refusals.append(
                "To replace a running configuration one node at a time, write its values into keepalived_instances: "
                "virtual_router_id, addresses, version, advert_interval, auth, and 'mode: multicast' if it has no "
                "unicast_peer"
            )
        refusals += emptied(cluster, "keepalived", "instances", "extra", "extra_here")
    if refusals:
        raise Refused(*refusals)
    runs = [node for node, state in cluster.states.items() if state["pid"]]
    is_together = is_unsafe or bool(at_once) or not runs
    in_order = order(cluster, actions)
    known = dict.fromkeys(name for state in cluster.states.values() for name in state["members"])
    departed = [name for name in known if name not in cluster.members]
    steps = [Step(name, "stop keepalived", "it is no member any more") for name in departed]
    steps += [_preparation(node, trial) for node, trial in cluster.trials.items() if trial["prepare"]]
    steps += [_step(cluster, node, actions[node], is_together) for node in in_order]
    tasks = {
        "departed": bool(departed),
        "prepare": any(trial["prepare"] for trial in cluster.trials.values()),
        "tested": not all(trial["is_installed"] for trial in cluster.trials.values()),
        "together" if is_together else "in_turn": bool(in_order),
        "health": bool(steps or health.complaints(cluster.states, list(cluster.requests))),
    }
    needed = [name for name, is_needed in tasks.items() if is_needed]
    details = {
        "order": in_order,
        "departed": [{"name": name, "host": name, "state": "unknown"} for name in departed],
        # a reload must move no address
        "gates": {node: {"holds": _kept(cluster, node) if actions[node] == "reload" else []} for node in in_order},
        "hooks": {},
        # so that the first member becomes master, and not the quickest
        "starts_in_order": True,
    }
    warnings = [*request["warnings"], *collected(cluster, "warnings_found")]
    return Plan(steps, needed, warnings + vips.warnings(cluster, "keepalived_instances"), details)


def _kept(cluster: Cluster, node: str) -> list[str]:
    """The instances that a node is master of, and that its new configuration still has."""
    stays = [name_of(entry, family) for entry in cluster.requests[node]["instances"] for family in families(entry)]
    return [name for name in cluster.states[node]["held_here"] if name in stays]


def _objections(cluster: Cluster) -> list[str]:
    objections = {node: "; ".join(trial["objections"]) for node, trial in cluster.trials.items()}
    found = [
        f"{node}: keepalived does not accept its configuration: {said}" for node, said in objections.items() if said
    ]
    found += [f"{node}: {said}" for node, trial in cluster.trials.items() for said in trial["unknown_services"]]
    return found + collected(cluster, "strangers")


def _foreign(cluster: Cluster) -> list[str]:
    """A configuration that somebody else wrote, and that serves."""
    found = []
    for node, state in cluster.states.items():
        if state["is_foreign"] and not cluster.requests[node]["replace_config"]:
            found.append(
                f"{node} runs with {state['config_file']}, which this role did not write"
                + (f". It moves {', '.join(state['moving'])}" if state["moving"] else "")
                + ". To replace it, set keepalived_replace_config=true; a dated copy is kept"
            )
    return found


def _unsafe(cluster: Cluster, actions: Mapping[str, str], at_once: list[str]) -> list[str]:
    """Changes that interrupt the service, or have two masters for a time."""
    accept = "keepalived_allow_unsafe_change=true"
    running = [node for node, state in cluster.states.items() if state["pid"]]
    hazards = collected(cluster, "hazards")
    if hazards and len(running) > 1:
        return [
            "While this change goes through the nodes one at a time, they do not hear each other, and two take the "
            f"same address: {'; '.join(hazards)}. To change all nodes at once, with a short interruption, set {accept}"
        ]
    if at_once and "restart" in actions.values():
        return [
            f"All nodes have to load at once that {'; '.join(at_once)}, but another part of this change needs "
            f"restarts, one node at a time. Make them in two runs, or restart all nodes at once with {accept}"
        ]
    states = {node: cluster.states[node] for node in running}
    ready = [node for node, state in states.items() if not state["is_in_maintenance"] and not state["problems"]]
    return unserved(cluster, actions, ready, "keepalived_allow_unsafe_change")


def _preparation(node: str, trial: Mapping[str, Any]) -> Step:
    if trial["is_installed"]:
        return Step(node, "prepare", brief(trial["prepare"]))
    return Step(node, "install", "keepalived is not installed")


def _step(cluster: Cluster, node: str, action: str, is_together: bool) -> Step:
    state, trial, clients = cluster.states[node], cluster.trials[node], "nothing"
    wanted = set(moving(cluster.requests[node]))
    gone = [
        name
        for name in state["held_here"]
        if name not in _kept(cluster, node) and wanted.isdisjoint(state["instances"][name]["addresses"])
    ]
    if gone:
        clients = f"{', '.join(gone)} ends"
    elif action == "restart" and state["held_here"]:
        costs = promises(cluster.requests[node], cluster.members)
        # with all nodes at once, or alone, nobody takes over until it is back
        is_alone = is_together or len(cluster.members) == 1
        kind = "silent_loss" if is_alone else "clean_stop"
        known = [cost[kind] for name, cost in costs.items() if name in state["held_here"]]
        clients = f"{', '.join(state['held_here'])} {'interrupted' if is_alone else 'moves'}"
        clients += f", up to {max(known) / 1000:.1f} s" if known else ""
    does = f"{action}, all at once" if is_together and action != "start" else action
    return Step(node, does, brief(trial["reasons"]), clients)
