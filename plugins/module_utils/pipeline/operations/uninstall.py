# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verb uninstall, for any system."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, TypedDict

from ...uninstall.types import UninstallState
from ..errors import group_by_message, raise_errors
from ..phases import SharedPhase
from ..plan import Plan, Step
from ..types import Cluster, Request


class Removal(TypedDict):
    """The arguments of each step. One task stops all that the rows name, and another removes it."""

    footprint: object
    delete_data: bool


def plan_uninstall(system: str, cluster: Cluster[Any, Any, Any, Any, Any]) -> Plan:
    """Return the plan. It does not ask for a healthy cluster. Raises ValidationError."""
    states: Mapping[str, UninstallState] = cluster.states
    raise_errors(group_by_message({host: state["problems"] for host, state in states.items()}))
    steps = [step for host, node in cluster.nodes.items() for step in _list_steps(host, node.state, cluster.request)]
    hosts = ", ".join(dict.fromkeys(step.host for step in steps))
    warnings = group_by_message({host: state["removal"]["notes"] for host, state in states.items()})
    if absent := [host for host in cluster.members if host not in states]:
        warnings.append(
            f"{', '.join(absent)}: absent, and keeps {system} with its secrets. If it starts, it may take the VIPs, "
            "and fence the other nodes. Keep it off the network until you have disabled the daemon there"
        )
    outcome = [f"{system} is removed from {hosts}." if steps else f"Nothing is set up of {system}."]
    removals = [state["removal"] for state in states.values()]
    if any(removal["restored"] and not removal["units"] for removal in removals) or any(
        removal["resumed"] for removal in removals
    ):
        outcome = [f"What the role {system} has brought is removed from {hosts}. What was there before stays."]
    if kept := group_by_message({host: state["removal"]["kept_data"] for host, state in states.items()}):
        outcome += ["This data stays, with the user that owns it:", *(f"  {line}" for line in kept)]
        outcome.append(f"To delete it, run this again with -e ha_delete_data={system}")
    deletes = any(state["removal"]["deleted_data"] for state in states.values())
    consent = f"This removes {system} from {hosts}{', and DELETES its data' if deletes else ''}"
    return Plan(
        steps=steps,
        report="\n".join(group_by_message({host: _list_names(state) for host, state in states.items()})),
        warnings=warnings,
        consent=consent if steps else "",
        outcome="\n".join(outcome),
        ends_with_health=False,
    )


def _list_names(state: UninstallState) -> list[str]:
    """Return the lists that are too long for the table."""
    lists = {"packages": state["removal"]["packages"], "files": state["removal"]["paths"]}
    return [f"{kind} to remove: {' '.join(names)}" for kind, names in lists.items() if names]


def _list_steps(host: str, state: Any, request: Request) -> list[Step]:
    removal = state["removal"]
    accounts = [*(f"user {name}" for name in removal["users"]), *(f"group {name}" for name in removal["groups"])]
    rows = [
        ("stop", removal["units"], "the service ends"),
        ("remove VIPs", removal["addresses"], "no answer there"),
        ("remove its health check", ["steadfast-health"] if state["has_health_command"] else [], "nothing"),
        ("remove packages", [f"{len(removal['packages'])}, see above"] if removal["packages"] else [], "nothing"),
        ("remove files", [f"{len(removal['paths'])}, see above"] if removal["paths"] else [], "nothing"),
        ("restore files", removal["restored"], "nothing"),
        ("DELETE data", removal["deleted_data"], "the data is lost"),
        ("remove accounts", accounts, "nothing"),
        ("undo its ports and settings", state["node_steps"], "nothing"),
        ("run with the former files", removal["resumed"], "the former service"),
    ]
    words = [(action, ", ".join(names), clients) for action, names, clients in rows if names]
    if not words and state["is_set_up"]:
        words = [("finish", "an earlier run has not finished", "nothing")]
    arguments = Removal(footprint=state["footprint"], delete_data=request.delete_data)
    return [Step(SharedPhase.UNINSTALL, host, *row, arguments=arguments) for row in words]
