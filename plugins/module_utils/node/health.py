# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the recorded prerequisites of the nodes are still in force, and that they work."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Optional

from ..pipeline.errors import ValidationError
from ..pipeline.types import Variables
from . import layout
from .blocks import BEGIN, END, split_block
from .change import Observation, get_recorded
from .prerequisites import clock, disks, members, networks, updates
from .prerequisites.table import compute_change, list_recorded
from .scope import VARIABLES, is_on
from .types import Params, State

States = Mapping[str, State]


def restrict(state: State, scope: Collection[str]) -> State:
    """Return a state without the prerequisites that another role answers for."""
    record = {name: entry for name, entry in state["record"].items() if name in scope}
    files = {path: text for path, text in state["files"].items() if "firewall" in scope or path != layout.FIREWALL_TOOL}
    return {**state, "record": record, "files": files}


def describe_status(state: State) -> dict[str, Observation]:
    """Return what an operator wants to know about each recorded prerequisite."""
    recorded = get_recorded(state)
    observations = {}
    if "disks" in recorded:
        observations["disks"] = disks.describe_status(recorded["disks"], state)
    if "network" in recorded:
        observations["network"] = networks.describe_status(recorded["network"], state)
    if "selinux" in recorded:
        observations["selinux"] = Observation([f"managed SELinux settings: {len(recorded['selinux'])}"])
    if "sysctl" in recorded:
        observations["sysctl"] = Observation([f"{len(recorded['sysctl'])} kernel setting(s) of the role were checked"])
    if "time" in recorded:
        observations["time"] = clock.describe_status(recorded["time"], state)
    if "updates" in recorded:
        observations["updates"] = updates.describe_status(recorded["updates"], state)
    if "watchdog" in recorded:
        observations["watchdog"] = Observation([f"watchdog {recorded['watchdog']['module']}"])
    return observations


def find_drift(state: State) -> list[str]:
    """Return how a node differs from its record."""
    differences = members.find_firewall_drift(state)
    for name, entry in state["record"].items():
        try:
            is_open = entry.get("is_open")
            differences += (
                [f"{name} was not finished"] if is_open else compute_change(name, entry["wanted"], state).reasons
            )
        except ValidationError as error:
            differences += error.messages
    return [f"{difference}. Run the playbook again" for difference in differences]


def find_node_problems(state: State) -> list[str]:
    """Return all that is wrong on one node."""
    return find_drift(state) + [problem for entry in describe_status(state).values() for problem in entry.problems]


def find_problems(states: States, params: Optional[Mapping[str, Params]] = None) -> list[str]:
    """Return all that is wrong on the nodes and between them. Verify fails on these."""
    problems = [f"{host}: {problem}" for host, state in states.items() for problem in find_node_problems(state)]
    problems += [
        f"{host}: a block in {path} has lost its BEGIN or END line. Delete '{line}' and the old lines of that block"
        for host, state in states.items()
        for path, text in state["files"].items()
        for line in split_block(text)[0]
        if line in (BEGIN, END)
    ]
    times = {host: get_recorded(state).get("updates", {}).get("at") for host, state in states.items()}
    for host, time in times.items():
        peers = params[host]["members"] if params and host in params else list(states)
        hosts = [peer for peer in states if peer in peers and times[peer] == time]
        if time and len(hosts) > 1:
            problems.append(f"{', '.join(hosts)}: all install updates at {time}. Run the playbook on all members")
    return list(dict.fromkeys(problems)) + clock.compare_clocks(states)


def find_never_applied(inventory_variables: Variables, state: State) -> list[str]:
    """Return the prerequisites that the inventory of a host asks for, and that no run has finished there."""
    finished = list_recorded(state) + ([] if state["has_selinux"] else ["selinux"])
    return [
        f"{variable} is set, but was never applied. Run the playbook"
        for name, variables in VARIABLES.items()
        for variable in variables
        if name not in finished and is_on(inventory_variables.get(variable))
    ]


def find_fatal_problems(states: States) -> list[str]:
    """Return the problems that stop a run. A new cluster needs the right time; a running one must stay repairable."""
    problems = [f"{host}: {difference}" for host, state in states.items() for difference in find_drift(state)]
    timed = {host: state for host, state in states.items() if "time" in get_recorded(state)}
    if timed and not any(state["daemons"] for state in states.values()):
        problems += [
            f"{host}: {problem}" for host, state in timed.items() for problem in describe_status(state)["time"].problems
        ]
        problems += clock.compare_clocks(timed)
    return problems


def summarize(states: States) -> str:
    """Return one line for each node that has prerequisites."""
    notes = {
        host: [note for entry in describe_status(state).values() for note in entry.notes]
        for host, state in states.items()
    }
    return "\n".join(f"{host}: {'; '.join(host_notes)}." for host, host_notes in notes.items() if host_notes)
