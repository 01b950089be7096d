# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisites packages and services: what the cluster serves, such as a web server."""

from __future__ import annotations

from collections.abc import Mapping

from ...host.process import MAY_FAIL
from ...pipeline.errors import ValidationError
from ..change import Change, check_running, get_before
from ..gates import ENABLES_SERVICE
from ..state_types import Command
from ..types import State

#: ``started``: runs on every node. ``cluster``: does not start at boot, because the cluster starts it.
MODES = ("started", "cluster")


def plan_packages(wanted: Mapping[str, bool], state: State) -> Change:
    """Install packages. They are never removed: that could take the operator's data along."""
    if not wanted:
        return Change("keep the packages, and stop checking them")
    names = sorted(wanted)
    missing = [name for name in names if name in state["missing_packages"]]
    return Change(f"install {', '.join(missing or names)}", packages=missing, before=wanted)


def plan_services(wanted: Mapping[str, str], state: State) -> Change:
    """Enable and start units, or disable them. No unit is ever stopped: it may serve clients."""
    unknown = [unit for unit in wanted if unit not in state["units"]]
    if unknown and not state["missing_packages"]:
        raise ValidationError(
            f"node_services: there is no {', '.join(unknown)}. "
            "Use the name that 'systemctl status' prints, or add its package to node_packages"
        )
    was_enabled = {**{unit: unit in state["enabled"] for unit in wanted}, **get_before(state).get("services", {})}
    steps = []
    reasons = []
    risks = []
    commands = list[Command]()
    for unit, was in sorted(was_enabled.items()):
        if wanted.get(unit) == "started":
            steps.append(f"start {unit}")
            reasons += check_running(state, unit)
            commands.append(["systemctl", "enable", "--now", unit])
        elif unit in wanted:
            steps.append(f"leave the start of {unit} to the cluster")
            reasons += [f"{unit} starts at boot"] if unit in state["enabled"] else []
            commands.append(["systemctl", "disable", unit])
        else:
            if was and unit not in state["enabled"] and state["daemons"]:
                text = f"node_services: {unit} would start at boot again, beside the cluster"
                risks.append(ENABLES_SERVICE.refuse("", text, "Keep it in node_services", subject=unit))
            verb = "enable" if was else "disable"
            steps.append(f"{verb} {unit} as before")
            commands.append([MAY_FAIL, "systemctl", verb, unit])
    return Change(
        ", ".join(steps), reasons, commands=commands, before={unit: was_enabled[unit] for unit in wanted}, risks=risks
    )
