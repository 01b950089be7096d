# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the controller concludes from the states of the nodes, their variables and their rendered files."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ....pipeline.planning.vips import describe_holders
from ....pipeline.rendered_files import format_location
from ..config.corosync.parser import index_nodes
from ..config.nodes import list_resources_on
from ..config.render import COROSYNC_CONF, parse_rendered
from ..types import Config, Files, PacemakerMember, Params, State, Validation
from .members import describe_files, is_drained, label_resources


def list_planned_members(params: Params, config: Config, validation: Validation) -> list[PacemakerMember]:
    """Return the node as its rendered files describe it. ``check_configs`` sees to it that all have the same."""
    rendered = config["corosync_conf"]
    files = Files(
        parse_rendered(rendered),
        lambda line: format_location(rendered, line),
        validation["cib"],
        has_variables=rendered["template"] == COROSYNC_CONF.name,
        is_untried=not config["is_proven"],
    )
    member = describe_files(files, files.corosync.keys)
    member.aliases = [params["node_name"]]
    # See __pacemaker_needs in the variables of the role.
    member.sysctl = {"net.ipv4.conf.all.promote_secondaries": "1"}
    return [member]


def list_disabled_units(state: State) -> list[str]:
    """Return the daemons that run, and that a boot would not start."""
    units = state["units"]
    services = [name for name in ("corosync", "qdevice", "pacemaker") if units[name]["pid"]]
    return [state["layout"]["services"][name] for name in services if not units[name]["is_enabled"]]


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the running hosts that are in standby."""
    return [host for host, state in states.items() if is_drained(state)]


def list_missing(params: Params, state: State) -> list[str]:
    """Return the corosync links that are declared, but that a running node does not have."""
    node = index_nodes(state["corosync"]["loaded"]).get(state["corosync"]["id"])
    declared = [address for address in params["addresses"] if address]
    if node is None or len(declared) <= len(node.addresses):
        return []
    return [f"the link at {address}" for address in declared if address not in node.addresses.values()]


def describe_cluster(states: Mapping[str, State]) -> str:
    """Return a summary of which node runs which resources, and which nodes can take over."""
    state = next((state for state in states.values() if state["running"]), None)
    if state is None:
        return "Pacemaker runs on no node."
    online = {name: node for name, node in state["nodes"].items() if node["online"]}
    drained = [name for name, node in online.items() if node["standby"] or node["maintenance"]]
    resources_by_node = {name: list_resources_on(state, name) for name in online}
    running = list(dict.fromkeys(resource for resources in resources_by_node.values() for resource in resources))
    if not running:
        return f"No resource runs. Online: {', '.join(online) or 'no node'}."
    banned = [name for name in online if not resources_by_node[name] and _is_banned_from_all(state, name, running)]
    holders = describe_holders({name: label_resources(state, name) for name in online if name not in banned}, drained)
    bans = [f"Constraints keep these resources off {', '.join(banned)}."] if banned else []
    return " ".join([holders, *bans])


def _is_banned_from_all(state: State, node: str, resources: Collection[str]) -> bool:
    """Return whether constraints keep all of these resources off a node."""
    bans = {ban["resource"] for ban in state["bans"] if ban["node"] == node and not ban["promoted_only"]}
    return all(bans & {name, state["resources"][name]["parent"]} for name in resources)
