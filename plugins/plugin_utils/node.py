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


def systems_of(play: Any) -> list[tuple[str, Any]]:
    """Return name and role of each system under ``roles:`` of a play. A system may be listed more than once."""
    names = {f"steadfast.ha.{name}": name for name in SYSTEMS}
    roles = [role for role in play.get_roles() if not role.from_include]
    return [(names[role.get_name()], role) for role in roles if role.get_name() in names]


def own_variables(role: Any) -> dict[str, Any]:
    """Return the variables that a play gives to this role alone, not templated. Extra variables override them."""
    given, extra = {**role.vars, **role.get_role_params()}, role.get_variable_manager().extra_vars
    return {name: value for name, value in given.items() if name not in extra}


def checks(play: Any) -> list[dict[str, Any]]:
    """Return tasks that run each system of a play up to its draft. They refer to values, so they have no secrets.

    They cannot be in a file of the role: ``vars`` of a task takes no names that are only known at run time.
    """
    tasks = []
    for number, (system, role) in enumerate(systems_of(play)):
        values = f"__node_request.system_variables[{number}]"
        given = {name: f"{{{{ {values}['{name}'] }}}}" for name in own_variables(role)}
        tasks.append(
            {
                "name": f"Check the variables of {system}",
                "ansible.builtin.include_role": {"name": role.get_name()},
                "vars": {**given, "__node_is_checking": True},
                "when": f"{values} is mapping",
            }
        )
    return tasks


def unmet_needs(system: str, needs: Mapping[str, Any], play: Any, variables: Mapping[str, Any]) -> list[str]:
    """Return a warning if a system needs something of the role node, and that role does not see the system."""
    wanted = [name for name, value in needs.items() if value and name != "addresses"]
    if not wanted or ("__node_plan" in variables and system in dict(systems_of(play))):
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
