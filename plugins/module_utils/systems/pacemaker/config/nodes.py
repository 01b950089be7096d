# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Questions about the state of a node, for all steps."""

from __future__ import annotations

from collections.abc import Sequence

from ..types import Expectation, LocalResource, State
from .cib.elements import MONITOR_ID_PREFIXES
from .corosync.parser import get_number, index_nodes
from .status import ResourceStatus, Status


def get_own_name(state: State) -> str:
    """Return the name of this node in the cluster, or '' while corosync is stopped."""
    node = index_nodes(state["corosync"]["loaded"]).get(state["corosync"]["id"])
    return node.name if node else ""


def list_own_names(state: State) -> list[str]:
    """Return the name that corosync.conf has for this machine, also while corosync is stopped."""
    identities = {state["host_name"], *list_own_addresses(state)}
    nodes = index_nodes(state["corosync"]["file"]["keys"]).values()
    return [node.name for node in nodes if not identities.isdisjoint([node.name, *node.addresses.values()])]


def list_own_addresses(state: State) -> list[str]:
    """Return the addresses on the interfaces of a node."""
    return [entry["address"] for entries in state["interfaces"].values() for entry in entries]


def is_banned(state: State, local: LocalResource) -> bool:
    """Return whether a constraint keeps a resource off this node. A ban by one of our monitors does not count."""
    return any(
        ban["node"] == get_own_name(state)
        and ban["resource"] in local["containers"]
        and not ban["promoted_only"]
        and not ban["id"].startswith(MONITOR_ID_PREFIXES)
        for ban in state["bans"]
    )


def is_managed_here(state: State, resource: ResourceStatus) -> bool:
    """Return whether Pacemaker manages a resource on this node, so that no maintenance applies to it."""
    node = state["nodes"].get(get_own_name(state))
    return resource["managed"] and not state["maintenance_mode"] and not (node and node["maintenance"])


def list_available_nodes(status: Status) -> list[str]:
    """Return the nodes that can run resources: online, and neither in standby nor in maintenance."""
    return [
        name
        for name, node in status["nodes"].items()
        if node["online"] and not (node["standby"] or node["maintenance"] or node["pending"])
    ]


def list_resources_on(status: Status, node: str) -> list[str]:
    """Return the resources that run on a node, without fence devices and link monitors."""
    return [
        name
        for name, resource in status["resources"].items()
        if node in resource["nodes"]
        and name not in status["fencing"]["devices"]
        and not name.startswith(MONITOR_ID_PREFIXES)
    ]


def list_awaited_nodes(state: State) -> list[str]:
    """Return the nodes that wait_for_all waits for, if the others have enough votes for a quorum."""
    if state["quorate"] or not state["corosync"]["waits_for_all"] or not state["dc"]:
        return []
    keys = state["corosync"]["loaded"]
    nodes = index_nodes(keys).values()
    missing = [node for node in nodes if node.name not in state["nodes"] or not state["nodes"][node.name]["online"]]
    has_majority = 2 * sum(node.votes for node in missing) < sum(node.votes for node in nodes)
    has_tie_breaker = get_number(keys, "quorum.two_node") or "Connected" in state["corosync"]["device"]
    return [node.name for node in missing] if has_majority or has_tie_breaker else []


def advise_confirm(name: str) -> str:
    """Return what to do about a node that was lost and not fenced."""
    return f"Switch it off, run 'stonith_admin --confirm {name}' on a member, then run this again"


def describe_unclean_node(name: str) -> str:
    """Return the error for such a node."""
    return f"{name} may still run resources. {advise_confirm(name)}"


def is_online(status: Status, name: str) -> bool:
    """Return whether the cluster sees a node as online."""
    return name in status["nodes"] and status["nodes"][name]["online"]


def list_expected_nodes(state: State) -> list[str]:
    """Return the nodes that have to be online. By default, these are all that are not absent."""
    expectation = state["expectation"]
    absent = {name.lower() for name in expectation["absent"]}
    return expectation["expected_nodes"] or [name for name in state["nodes"] if name.lower() not in absent]


def build_expectation(tolerates: Sequence[str] = ()) -> Expectation:
    """Return what is expected of any cluster: all nodes are online."""
    return Expectation(
        expected_nodes=[], absent=[], tolerates=list(tolerates), wants_fencing=False, expected_resources={}, declared={}
    )
