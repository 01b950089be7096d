# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the part slow: what would happen after the loss of this node, and what a takeover here would lack."""

from __future__ import annotations

import copy
import os
import re
import shutil
from xml.etree.ElementTree import Element

from ....host.process import HostError, Run
from ....host.unit_needs import list_program_needs, list_unit_needs
from ....pipeline.errors import ValidationError
from ..config.cib.elements import ensure_section, get_id, list_primitives
from ..config.cib.group_agents import CHECK_AGENT
from ..config.facts import Failover
from ..config.nodes import get_own_name, is_banned, is_managed_here, list_available_nodes, list_resources_on
from ..types import State
from .cli import Cli
from .declared_limits import find_pinned, is_static
from .group_agents import list_agents, list_programs

#: the parameters of agents that name a file which has to be there before the start
_INPUT = re.compile(r"(token|identity|key|bin|conf|config|credentials?)_?file|passw(or)?d_script|config|binary|httpd")


def simulate_failover(cli: Cli, state: State, cib: Element) -> Failover:
    """Return the resources that no other node would take over if this node failed."""
    failover = Failover(stranded=[], limited=[], is_intended=False, move_bans={}, error="")
    if not state["quorate"]:
        return failover
    try:
        stranded = _list_stranded(cli, state, cib)
        limited = _find_limited(cli, state, cib, stranded)
    except (HostError, ValidationError) as error:
        return {**failover, "error": str(error)}
    stranded -= limited
    # One ban is enough for all that is grouped or colocated.
    names = {
        *stranded,
        *(name for key in stranded if key in state["local"] for name in state["local"][key]["containers"]),
    }
    bans = [ban for ban in state["bans"] if ban["resource"] in names]
    # A ban that a move has left is easily forgotten. It is no decision to do without a standby.
    move_bans = {ban["id"]: ban["resource"] for ban in bans if ban["id"].startswith("cli-ban-")}
    static_ids = {get_id(location) for location in cib.iter("rsc_location") if is_static(location, cib)}
    intended_bans = (static_ids | _list_primary_bans(cib)) - set(move_bans)
    banned = {ban["node"] for ban in bans if ban["id"] in intended_bans}
    has_standby = state["symmetric"] and set(list_available_nodes(state)) - banned - {get_own_name(state)}
    return Failover(
        stranded=sorted(stranded), limited=sorted(limited), is_intended=not has_standby, move_bans=move_bans, error=""
    )


def _list_stranded(cli: Cli, state: State, cib: Element) -> set[str]:
    """Return the primitives that run only here, and would run nowhere after the loss of this node."""
    node = get_own_name(state)
    # The replicas of a bundle have resources of their own, which never move.
    names = {primitive.name for primitive in list_primitives(cib.findall("configuration/resources/*"))}
    held = {
        name
        for name in names.intersection(list_resources_on(state, node))
        if state["resources"][name]["nodes"] == [node] and is_managed_here(state, state["resources"][name])
    }
    if not held:
        return set()
    # Without fencing, the scheduler takes the resources of a lost node for stopped, and names no stop.
    moves = cli.simulate(cib, f"--node-fail={node}")
    return held - {move["resource"].partition(":")[0] for move in moves if move["target"] not in ("", node)}


def _find_limited(cli: Cli, state: State, cib: Element, stranded: set[str]) -> set[str]:
    """Return those of the stranded primitives that the inventory gives no standby that Pacemaker could choose."""
    if not stranded or len(state["nodes"]) == 1:
        return set(stranded)
    limited = stranded & find_pinned(cli, state, cib)
    if bans := _list_primary_bans(cib):
        after_switch = copy.deepcopy(cib)
        constraints = ensure_section(after_switch, "constraints")
        constraints[:] = [entry for entry in constraints if get_id(entry) not in bans]
        limited |= stranded - _list_stranded(cli, state, after_switch)
    return limited


def _list_primary_bans(cib: Element) -> set[str]:
    """Return the constraints that keep a group off the replicas, until the database chooses another primary."""
    checks = list_agents(cib, CHECK_AGENT)
    return {f"{check.name}-ban" for check in checks if check.parameters.get("primary_only") == "true"}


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
