# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the states of all nodes. The rules for the cluster as one node sees it are in ``topology.checks``."""

from __future__ import annotations

from collections.abc import Mapping

from ...pipeline.types import Health
from .types import State


def check_health(states: Mapping[str, State]) -> Health:
    """Return the verdict. A problem of the cluster that several nodes see is listed once."""
    cluster_problems = [problem for state in states.values() for problem in get_cluster_problems(state)]
    node_problems = [
        f"{node}: {problem}"
        for node, state in states.items()
        for problem in state["problems"]
        if problem not in cluster_problems
    ]
    warnings = [warning for state in states.values() if state["cluster"] for warning in state["cluster"]["warnings"]]
    # The pipeline warns of absent members itself.
    warnings = [warning for warning in warnings if not warning.endswith("is declared as down")]
    return Health([*node_problems, *dict.fromkeys(cluster_problems)], _summarise(states), list(dict.fromkeys(warnings)))


def get_cluster_problems(state: State) -> list[str]:
    """Return what is wrong with the cluster, as one node sees it."""
    return state["cluster"]["problems"] if state["cluster"] else []


def list_served(state: State) -> list[str]:
    """Return what makes a node the holder in a drill: the port of the master of slot 0."""
    return [port for port, instance in state["instances"].items() if instance["has_slot_0"]]


def _summarise(states: Mapping[str, State]) -> str:
    slots = {
        f"{node}:{port}": instance["slots"]
        for node, state in states.items()
        for port, instance in state["instances"].items()
    }
    masters = [name for name, count in slots.items() if count]
    if not masters:
        return f"Running: {', '.join(slots)}."
    return f"{sum(slots.values())} slots on the masters {', '.join(masters)}; {len(slots) - len(masters)} replicas."
