# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the actions of the role node share, and what cluster_plan has to know of that role."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from typing import Any

from ansible_collections.steadfast.ha.plugins.module_utils.common.cluster import Cluster
from ansible_collections.steadfast.ha.plugins.plugin_utils.cluster import SYSTEMS, door, plain

#: chores without which the trial of a system would object
_PRECONDITIONS = ("network", "watchdog", "disks", "packages", "services")


def systems_of(play: Any) -> dict[str, bool]:
    """Return each system under ``roles:`` of a play -> whether the role node sees all that decides about it."""
    found = {}
    for role in play.get_roles():
        collection, _dot, name = role.get_name().rpartition(".")
        if collection == "steadfast.ha" and name in SYSTEMS and not role.from_include:
            found[name] = not (role.vars or role.get_role_params() or role.when)
    return found


def unmet_needs(system: str, needs: Mapping[str, Any], play: Any, variables: Mapping[str, Any]) -> list[str]:
    """Return a warning if a system needs something of the role node, and that role does not see the system."""
    wanted = [name for name, value in needs.items() if value and name != "addresses"]
    if not wanted or ("__node_plan" in variables and system in systems_of(play)):
        return []
    return [
        f"{system} needs settings that this play does not make: {', '.join(wanted)}. "
        f"List steadfast.ha.node and then steadfast.ha.{system} under 'roles:', or make these settings yourself"
    ]


def _pending(variables: Mapping[str, Any]) -> dict[str, Any]:
    return {host: node["changes"] for host, node in (variables.get("__node_plan") or {}).get("nodes", {}).items()}


def ends_after_draft(variables: Mapping[str, Any], is_check_mode: bool) -> bool:
    """Tell whether a system only has its variables checked, because the role node has not prepared the nodes yet."""
    if variables.get("__node_is_checking"):
        return True
    return is_check_mode and any(chore in some for some in _pending(variables).values() for chore in _PRECONDITIONS)


def prepared(known: Cluster, variables: Mapping[str, Any]) -> Cluster:
    """Return the cluster with the interfaces that the role node is going to configure."""
    states = dict(known.states)
    for host, changes in _pending(variables).items():
        if "network" in changes and host in states:
            states[host] = door("node", "networks").expected(states[host], plain(changes["network"]["guard"]))
    return dataclasses.replace(known, states=states)
