# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health of a Redis cluster, from the states of its nodes. The rules for one view of it are in checks.py."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..common.cluster import Told

LOGS = "\"journalctl -u 'steadfast-redis@*'\""
#: redis_cluster_info is told which members are down on purpose
WATCHES_PEERS = True


def addresses_held(state: Told) -> list[str]:
    """Return what makes a node the holder in a drill: the port of the master of slot 0."""
    return [port for port, one in state["instances"].items() if one.get("has_slot_0")]


def complaints(states: Mapping[str, Told], members: Sequence[str]) -> list[str]:
    """Return what is wrong, one sentence each. What several nodes see is said once."""
    own = [
        f"{node}: {sentence}"
        for node in members
        for sentence in states[node]["problems"]
        if sentence not in states[node]["cluster_problems"]
    ]
    return own + list(dict.fromkeys(sentence for node in members for sentence in states[node]["cluster_problems"]))


def summary(states: Mapping[str, Told]) -> str:
    """Return one sentence that says who serves."""
    every = {f"{node}:{port}": one for node, state in states.items() for port, one in state["instances"].items()}
    masters = {name: one["slots"] for name, one in every.items() if one["slots"]}
    if not masters:
        return f"Running: {', '.join(every)}."
    return f"{sum(masters.values())} slots on the masters {', '.join(masters)}; {len(every) - len(masters)} replicas."
