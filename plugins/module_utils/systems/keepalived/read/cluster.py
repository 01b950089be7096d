# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the controller concludes from the states of the nodes, their variables and their rendered files."""

from __future__ import annotations

from collections.abc import Mapping

from ....pipeline.planning import vips
from ..types import Config, Params, State, Validation
from .members import KeepalivedMember, describe_files


def list_planned_members(params: Params, config: Config, validation: Validation) -> list[KeepalivedMember]:
    """Return the daemon of a host as its rendered files describe it."""
    member = describe_files(validation, config["conf"]["path"])
    member.not_checked = list(validation["unreadable"])
    member.sysctl = dict(params["sysctl"])
    return [member]


def list_missing(params: Params, state: State) -> list[str]:
    """Return the declared VIPs that a running node does not have in its configuration."""
    running = [address for instance in state["instances"].values() for address in instance["addresses"]]
    return vips.list_missing_vips(params["vips"], [*running, *state["vips"]])


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the nodes that have the maintenance file."""
    return [node for node, state in states.items() if state["is_in_maintenance"]]


def list_served(state: State) -> list[str]:
    """Return the addresses that this node is master of."""
    return [address for name in state["held_here"] for address in state["instances"][name]["addresses"]]


def describe_cluster(states: Mapping[str, State]) -> str:
    """Return which node holds what."""
    running = {node: state for node, state in states.items() if not state["manual_stop"]}
    if not any(state["instances"] for state in running.values()):
        return "keepalived runs, but no node holds an address."
    held = {node: [_describe_instance(state, name) for name in state["held_here"]] for node, state in running.items()}
    waiting = [node for node, state in running.items() if state["not_primary"] and not held[node]]
    text = vips.describe_holders({node: held[node] for node in held if node not in waiting}, list_drained(running))
    return " ".join([text, *(f"{node} takes over when it is the primary." for node in waiting)])


def _describe_instance(state: State, name: str) -> str:
    addresses = state["instances"][name]["addresses"]
    return f"{name} ({', '.join(addresses)})" if addresses else name
