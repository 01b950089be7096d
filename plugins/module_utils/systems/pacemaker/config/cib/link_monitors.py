# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Move the address of a shortcut away from a node whose cable is out.

Each interface with such an address gets a clone of the role's agent. A rule bans the address from a node on which
that agent has set its attribute. A node without the attribute is not banned, so adding a monitor moves nothing.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Iterator
from typing import Optional

from .elements import LINK_ID_PREFIX, make_id, to_xml_value
from .existing import ExistingObjects
from .schema import parse_boolean
from .types import Clone, Configuration, Expression, Location, Operation, Pairs, Resource, Vip

LINK_AGENT = "ocf:steadfast:link"
#: stands between the monitor and the resource in the id of a constraint
_FOR = "-for-"
_OPERATIONS: list[Operation] = [
    {"action": "monitor", "interval": "5s", "timeout": "30s"},
    {"action": "start", "interval": "0s", "timeout": "30s"},
    # A failed stop would have the node fenced, and this agent holds nothing.
    {"action": "stop", "interval": "0s", "timeout": "30s", "on_fail": "ignore"},
]


def list_vips(configuration: Configuration) -> Iterator[tuple[str, Vip]]:
    """Yield the name of the resource and its address, for each shortcut that has one."""
    for resource in configuration.get("resources") or ():
        if vip := resource.get("vip"):
            yield resource["name"], vip
    for server in configuration.get("web_servers") or ():
        yield f"{server['name']}-vip", server


def list_containers(configuration: Configuration, name: str) -> list[str]:
    """Return a declared resource, then the group and the clone that contain it."""
    names = [name]
    for server in configuration.get("web_servers") or ():
        if name in (f"{server['name']}-vip", f"{server['name']}-server"):
            names.append(server["name"])
    names += [group["name"] for group in configuration.get("groups") or () if name in (group.get("members") or ())]
    return names + [clone["name"] for clone in configuration.get("clones") or () if clone["resource"] == names[-1]]


def add_link_monitors(configuration: Configuration, existing: ExistingObjects) -> Configuration:
    """Return the configuration with monitors and their constraints. One that is declared already is not replaced."""
    if not configuration.get("link_monitor_enabled"):
        return configuration
    resources = list(configuration.get("resources") or ())
    clones = list(configuration.get("clones") or ())
    locations = list(configuration.get("locations") or ())
    for resource, vip in list_vips(configuration):
        link = _identify_link(vip)
        if link is None:
            continue
        monitor, parameters = link
        if all(entry["name"] != monitor for entry in resources):
            resources.append(Resource(name=monitor, agent=LINK_AGENT, parameters=parameters, operations=_OPERATIONS))
            clones.append(Clone(name=f"{monitor}-clone", resource=monitor))
            locations += place_monitor(monitor, configuration, existing)
        container = list_containers(configuration, resource)[-1]
        ban = make_ban(f"{monitor}{_FOR}{container}", container, monitor)
        if all(entry.get("name") != ban["name"] for entry in locations):
            locations.append(ban)
    return {**configuration, "resources": resources, "clones": clones, "locations": locations}


def _identify_link(vip: Vip) -> Optional[tuple[str, Pairs]]:
    """Return name and parameters of the link monitor for a VIP, or None if its address is invalid."""
    if device := vip.get("device"):
        return make_id(LINK_ID_PREFIX + device), {"nic": device}
    address, _slash, prefix = vip["address"].partition("/")
    prefix = prefix if vip.get("prefix") is None else str(vip["prefix"])
    try:
        network = ipaddress.ip_network(f"{address}/{prefix}" if prefix else address, strict=False)
    except ValueError:
        return None
    return make_id(LINK_ID_PREFIX + str(network)), {"ip": address}


def make_ban(name: str, resource: str, monitor: str) -> Location:
    """Return the constraint that keeps a resource off each node on which a monitor has set its attribute."""
    is_down = Expression(attribute=f"{monitor}-down", operation="eq", value="1")
    return _make_location(name, resource, "-INFINITY", is_down)


def _make_location(name: str, resource: str, score: str, expression: Expression) -> Location:
    return Location(name=name, resource=resource, rule={"score": score, "expressions": [expression]})


def place_monitor(monitor: str, configuration: Configuration, existing: ExistingObjects) -> Iterator[Location]:
    """Yield the location constraints of a link monitor or a health check.

    It runs on all members, also in an opt-in cluster. Remote nodes do not have the agent.
    """
    clone = f"{monitor}-clone"
    properties = {**existing.properties, **(configuration.get("properties") or {})}
    if parse_boolean(to_xml_value(properties.get("symmetric-cluster"))) is False:
        is_member = Expression(attribute="#kind", operation="eq", value="cluster")
        yield _make_location(f"{monitor}-on-members", clone, "0", is_member)
    if declares_remote_node(configuration) or existing.has_remote_nodes:
        is_remote = Expression(attribute="#kind", operation="ne", value="cluster")
        yield {**_make_location(f"{monitor}-not-remote", clone, "-INFINITY", is_remote), "discovery": "never"}


def declares_remote_node(configuration: Configuration) -> bool:
    """Return whether the variables have a remote or a guest node."""
    return any(
        resource.get("agent") == "ocf:pacemaker:remote" or "remote-node" in (resource.get("meta") or ())
        for resource in configuration.get("resources") or ()
    )


def find_unused_monitors(existing: ExistingObjects, declared: Collection[str], absent: Collection[str]) -> set[str]:
    """Return the ids of the monitors and constraints that the role has added, and that no address needs any more.

    ``declared``: the ids of all declared resources and constraints. An undeclared address keeps its monitor.
    """
    needed = set()
    for constraint, resource in existing.link_constraints.items():
        if _FOR in constraint and resource not in declared and resource not in absent:
            monitor = constraint.partition(_FOR)[0]
            needed |= {constraint, monitor, f"{monitor}-clone", f"{monitor}-on-members", f"{monitor}-not-remote"}
    live = {name for name in (*existing.resources, *existing.link_constraints) if name.startswith(LINK_ID_PREFIX)}
    return live - needed - set(declared)
