# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that switch a node or its network port off and on, or reboot the node.

A hook does the switching: a fence agent, a command of a hypervisor, or the driver of the lab. The auto-heal timer
runs on the host of the hook, because the node is off. A hook may print a JSON object with ``t0``, the time of the
fault. That is ``{"wall_ns": …}``, or seconds or nanoseconds since 1970. Without it, the middle of the hook's run is
used.
"""

from __future__ import annotations

from dataclasses import replace

from .model import FaultPlan, Kind, build_hook_step, build_run_step
from .types import Arguments, Facts

HOOK_SECONDS = 120.0


def plan_power_off(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Power off; heal by powering on."""
    environment = arguments.get("hook_environment") or {}
    return FaultPlan(
        description=f"takes the power of {arguments['target']}",
        start=(build_hook_step(arguments["off_command"], environment, HOOK_SECONDS),),
        heal=(build_hook_step(arguments["on_command"], environment, HOOK_SECONDS),),
        is_instant=False,
    )


def plan_unplug(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Switch a port of the network switch off, so that the node loses its carrier; heal by switching it on."""
    return replace(plan_power_off(arguments, facts), description=f"pulls a cable of {arguments['target']}")


def plan_power_on(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Switch the node on, so that a drill can measure its return."""
    environment = arguments.get("hook_environment") or {}
    return FaultPlan(
        description=f"gives {arguments['target']} its power back",
        start=(build_hook_step(arguments["on_command"], environment, HOOK_SECONDS),),
        is_instant=False,
        ends=(("power_off", {"target": arguments["target"]}),),
    )


POWER_OFF = Kind(
    "power_off",
    ("off_command", "on_command", "hook_environment"),
    plan_power_off,
    required_options=("off_command", "on_command"),
)
UNPLUG = Kind("unplug", POWER_OFF.options, plan_unplug, required_options=POWER_OFF.required_options)
POWER_ON = Kind(
    "power_on", ("on_command", "hook_environment"), plan_power_on, required_options=("on_command",), disables_node=False
)


def plan_reboot(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Reboot the node. There is nothing to heal. sysrq is not used: in a container it would reboot the host."""
    is_forced = arguments.get("method") == "forced"
    # Twice --force: no service is stopped, nothing is unmounted, as after a kernel's panic.
    argv = ["systemctl", "reboot", "--force", "--force"] if is_forced else ["systemctl", "reboot"]
    return FaultPlan(
        description="reboots the node at once, stopping nothing" if is_forced else "reboots the node cleanly",
        start=(build_run_step(argv),),
        is_instant=False,
        delay_reason="the node goes down before it can answer",
    )


REBOOT = Kind("reboot", ("method",), plan_reboot)
