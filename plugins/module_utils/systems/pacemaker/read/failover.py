# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the part slow: what would happen after the loss of this node, and what a takeover here would lack."""

from __future__ import annotations

import os
import re
import shutil
from xml.etree.ElementTree import Element

from ....host.process import HostError, Run
from ....host.unit_needs import list_program_needs, list_unit_needs
from ....pipeline.errors import ValidationError
from ..config.cib.elements import get_id, list_primitives
from ..config.cib.group_agents import CHECK_AGENT
from ..config.facts import Failover
from ..config.nodes import get_own_name, is_banned, is_managed_here, list_available_nodes
from ..types import State
from .cli import Cli
from .group_agents import list_agents, list_programs

#: the parameters of agents that name a file which has to be there before the start
_INPUT = re.compile(r"(token|identity|key|bin|conf|config|credentials?)_?file|passw(or)?d_script|config|binary|httpd")


def simulate_failover(cli: Cli, state: State, cib: Element) -> Failover:
    """Return the resources that no other node would take over if this node failed."""
    failover = Failover(stranded=[], is_intended=False, move_bans={}, error="")
    node = get_own_name(state)
    held = {
        name
        for name, resource in state["resources"].items()
        if node in resource["nodes"] and not resource["cloned"] and name not in state["fencing"]["devices"]
    }
    if not held or not state["quorate"]:
        return failover
    try:
        moves = cli.simulate(cib, f"--node-fail={node}")
    except (HostError, ValidationError) as error:
        return {**failover, "error": str(error)}
    stopped = {move["resource"] for move in moves if move["action"] == "stop"} & held
    stranded = sorted(name for name in stopped if is_managed_here(state, state["resources"][name]))
    # One ban is enough for all that is grouped or colocated.
    names = {
        *stranded,
        *(name for key in stranded if key in state["local"] for name in state["local"][key]["containers"]),
    }
    bans = [ban for ban in state["bans"] if ban["resource"] in names]
    # A ban that a move has left is easily forgotten. It is no decision to do without a standby.
    move_bans = {ban["id"]: ban["resource"] for ban in bans if ban["id"].startswith("cli-ban-")}
    intended_bans = _list_static_locations(cib) - set(move_bans)
    banned = {ban["node"] for ban in bans if ban["id"] in intended_bans}
    has_standby = state["symmetric"] and set(list_available_nodes(state)) - banned - {node}
    return Failover(stranded=stranded, is_intended=not has_standby, move_bans=move_bans, error="")


def _list_static_locations(cib: Element) -> set[str]:
    """Return the location constraints that do not depend on what an agent measures, such as ping."""
    permanent = {pair.get("name") for pair in cib.findall("configuration/nodes/node/instance_attributes/nvpair")}
    # On a replica, the check for the primary is meant to fail.
    checks = list_agents(cib, CHECK_AGENT)
    permanent |= {f"{check.name}-down" for check in checks if check.parameters.get("primary_only") == "true"}
    return {
        get_id(location)
        for location in cib.iter("rsc_location")
        if all(
            entry.get("attribute", "").startswith("#") or entry.get("attribute") in permanent
            for entry in location.iter("expression")
        )
    }


def find_missing_files(run: Run, state: State, cib: Element) -> dict[str, list[str]]:
    """Return ``missing_files``. Pacemaker monitors a fence device on one node, but may use it on each."""
    missing = {
        get_id(alert): list_program_needs(alert.get("path", "")) for alert in cib.findall("configuration/alerts/alert")
    }
    for primitive in list_primitives(cib.findall("configuration/resources/*")):
        local = state["local"].get(primitive.name)
        if not state["symmetric"] or (local and is_banned(state, local)):
            continue
        names = [
            f"the {name} {path}"
            for name, path in primitive.parameters.items()
            if _INPUT.fullmatch(name) and re.fullmatch(r"/[\w./@+-]+", path) and not os.path.exists(path)
        ]
        agent = primitive.agent.removeprefix("stonith:")
        if agent.startswith("fence_") and not shutil.which(agent, path="/usr/sbin:/sbin"):
            names.append(f"the agent {agent}")
        names += [need for program in list_programs(primitive) for need in list_program_needs(program)]
        if primitive.unit:
            names += list_unit_needs(run, primitive.unit)
        missing[primitive.name] = names
    return {owner: names for owner, names in missing.items() if names}
