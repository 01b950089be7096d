# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the controller concludes from the states of the nodes, their variables and their rendered files."""

from __future__ import annotations

from collections.abc import Mapping

from ....host.client import Endpoint
from ..config.files import has_security
from ..rules.node import describe_unassigned
from ..types import Config, ElasticsearchMember, Params, State, Validation
from .members import describe_files


def list_planned_members(_params: Params, config: Config, validation: Validation) -> list[ElasticsearchMember]:
    """Return the node of a host as its new files describe it, unless it leaves."""
    if config["is_leaving"]:
        return []
    return [describe_files({**config["planned"], "in_memory": validation["in_memory"]}, refusal="always")]


def list_client_ports(state: State) -> list[Endpoint]:
    """Return the addresses and the HTTP port on which the node listens."""
    return state["endpoints"]


def describe_cluster(states: Mapping[str, State]) -> str:
    """Return colour, master, votes and versions, and why the cluster is not green."""
    joined = [state for state in states.values() if state["master"]]
    if not joined:
        return "No node has a master."
    # A node that starts is read last, because the check waits until it has joined.
    view = max(joined, key=lambda state: len(state["members"]))
    versions = sorted({state["version"] for state in joined})
    status = "red" if view["is_waiting_for_nodes"] else view["status"]
    return (
        f"Cluster {view['cluster_name']} is {status}. Master: {view['master']}. "
        f"Nodes: {', '.join(view['members'])}. Votes: {', '.join(view['voting'] or view['eligible'])}. "
        f"Version: {', '.join(versions)}."
        + "".join(f"\n- {shard_problem}." for shard_problem in describe_unassigned(view["unassigned"]))
        + _describe_login(view)
    )


def _describe_login(state: State) -> str:
    """Return how the operator reads the secrets that the nodes have generated."""
    text = ""
    if state["secrets"]["is_password_used"] and has_security(state["settings"], state["version"]):
        text += f"\nThe password of the user elastic, on any node: sudo grep password {state['secrets']['path']}"
    if state["secrets"]["is_ca_used"] and state["ca_file"]:
        text += f"\nThe CA for clients, on any node: sudo cat {state['ca_file']}"
    return text
