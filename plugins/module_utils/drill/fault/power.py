# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Take a node's power or one of its cables, and give it back, by commands that run where the power hook lives.

The hook is a fence agent, a hypervisor's command, or the lab's driver. Its host keeps the dead man's switch, since the
node itself is off. A hook may print a JSON object with ``t0``, the instant from which the fault is in force, either
``{"wall_ns": …}`` or a number of seconds or nanoseconds since 1970; without it, t0 lies somewhere in the hook's run.
"""

from __future__ import annotations

from dataclasses import replace

from .model import Arguments, Facts, Kind, Plan, hook

__all__ = ["POWER_OFF", "POWER_ON", "UNPLUG"]

HOOK_SECONDS = 120.0


def plan_off(arguments: Arguments, facts: Facts) -> Plan:
    """Power off; heal by powering on."""
    environment = arguments.get("hook_environment") or {}
    return Plan(
        words=f"takes the power of {arguments['target']}",
        start=(hook(arguments["off_command"], environment, HOOK_SECONDS),),
        heal=(hook(arguments["on_command"], environment, HOOK_SECONDS),),
        instant=False,
    )


def plan_unplug(arguments: Arguments, facts: Facts) -> Plan:
    """Switch a port of the network switch off, so that the node loses its carrier; heal by switching it on."""
    return replace(plan_off(arguments, facts), words=f"pulls a cable of {arguments['target']}")


def plan_on(arguments: Arguments, facts: Facts) -> Plan:
    """Power on: the return of a node as a drill of its own."""
    environment = arguments.get("hook_environment") or {}
    return Plan(
        words=f"gives {arguments['target']} its power back",
        start=(hook(arguments["on_command"], environment, HOOK_SECONDS),),
        instant=False,
        ends=(("power_off", {"target": arguments["target"]}),),
    )


POWER_OFF = Kind(
    "power_off",
    ("off_command", "on_command", "hook_environment"),
    plan_off,
    needs=("off_command", "on_command"),
)
UNPLUG = Kind("unplug", POWER_OFF.options, plan_unplug, needs=POWER_OFF.needs)
POWER_ON = Kind("power_on", ("on_command", "hook_environment"), plan_on, needs=("on_command",), takes_node=False)
