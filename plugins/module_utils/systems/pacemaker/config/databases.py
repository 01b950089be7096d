# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role knows of databases, and which instance of a promotable clone can take over."""

from __future__ import annotations

from xml.etree.ElementTree import Element

from .cib.elements import list_primitives
from .cib.schema import parse_boolean
from .nodes import list_available_nodes
from .status import Scores, Status

#: the agent of PostgreSQL Automatic Failover (resource-agents-paf)
PAF = "pgsqlms"
#: type of an agent -> the process that has the port for clients
PROGRAMS = {PAF: "postgres", "pgsql": "postgres", "redis": "redis-server"}
#: A former primary of these may have changes that the new one lacks. DRBD, Galera and Redis copy the data themselves.
_MAY_DIVERGE = (PAF, "pgsql", "mysql", "mariadb")
#: how the agents and units of databases begin
_DATABASES = ("pgsql", "postgres", "mysql", "mariadb", "galera", "redis", "valkey", "oracle", "db2", "mongod")


def get_type(agent: str) -> str:
    """Return the last part of an agent's name."""
    return agent.rpartition(":")[2]


def list_promoted(status: Status, node: str) -> list[str]:
    """Return the primitives that are promoted on a node."""
    return [name for name, resource in status["resources"].items() if resource["roles"].get(node) == "Promoted"]


def list_replicated(status: Status) -> list[str]:
    """Return the databases whose crashed primary has to be rebuilt."""
    return [
        name
        for name, resource in status["resources"].items()
        if get_type(resource["agent"]) in _MAY_DIVERGE and {"Promoted", "Unpromoted"} & set(resource["roles"].values())
    ]


def list_unguarded(cib: Element) -> list[str]:
    """Return the databases whose agent gives each node the same score at its start, however old its data is.

    mariadb compares the GTIDs of all nodes. pgsql has a lock file for a former primary, and marks an old standby.
    """
    return [
        primitive.name
        for clone in cib.findall("configuration/resources/*")
        for primitive in list_primitives([clone])
        if primitive.agent == "ocf:heartbeat:mysql"
        and (clone.tag == "master" or parse_boolean(primitive.meta.get("promotable")))
    ]


def list_databases(status: Status) -> list[str]:
    """Return the running resources that keep what clients write."""
    return [
        name
        for name, resource in status["resources"].items()
        if "Promoted" in resource["roles"].values()
        or (resource["active"] and get_type(resource["agent"]).startswith(_DATABASES))
    ]


def judge_replicas(status: Status, scores: Scores, name: str, primary: str) -> dict[str, str]:
    """Return each other node that can run resources -> why a primitive cannot be promoted there, or ''."""
    roles = status["resources"][name]["roles"]
    by_node = scores.get(name, {})
    reasons = {node: "" for node in list_available_nodes(status) if node != primary}
    for node in reasons:
        if roles.get(node) == "Promoted":
            continue
        if node not in roles:
            reasons[node] = "it does not run there"
        elif by_node.get(node, "").startswith("-"):
            reasons[node] = f"its promotion score is {by_node[node]}"
        # If the agent sets no scores, constraints decide.
        elif node not in by_node and primary in by_node:
            reasons[node] = "it has no promotion score"
    return reasons


def describe_replica(name: str, node: str, reason: str) -> str:
    """Return the sentence for a reason of ``judge_replicas``."""
    return f"{name} cannot be promoted on {node}: {reason}"
