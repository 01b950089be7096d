# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisites sysctl and watchdog."""

from __future__ import annotations

from collections.abc import Mapping

from ...host.process import MAY_FAIL
from ...pipeline.errors import ValidationError
from ..blocks import format_own_file
from ..change import Change, check_running, get_before
from ..layout import DAEMON_RELOAD, FORMER_SYSCTL, SYSCTL, WATCHDOG, WATCHDOG_BLOCKLIST, WATCHDOG_UNIT
from ..types import State, WatchdogWanted


def plan_sysctl(wanted: Mapping[str, str], state: State) -> Change:
    """Set kernel settings now and at boot. One that is no longer wanted gets its earlier value."""
    now = state["sysctl"]
    unknown = [name for name in wanted if name not in now]
    if unknown:
        raise ValidationError(f"this kernel has no {', '.join(unknown)}. Correct node_sysctl or that of the system")
    before = {**{name: now[name] for name in wanted}, **get_before(state).get("sysctl", {})}
    differing = {name: value for name, value in {**before, **wanted}.items() if now.get(name, value) != value}
    text = format_own_file([f"{name} = {value}" for name, value in sorted(wanted.items())])
    # An update of the collection alone changes no node.
    keeps_former_file = not differing and state["files"].get(FORMER_SYSCTL) == text
    return Change(
        "set kernel settings" if wanted else "restore kernel settings",
        [f"{name} is {now[name]}, not {value}" for name, value in differing.items()],
        files={FORMER_SYSCTL: text} if keeps_former_file else {SYSCTL: text, FORMER_SYSCTL: ""},
        commands=[["sysctl", "--write", f"{name}={value}"] for name, value in differing.items()],
        before={name: before[name] for name in wanted},
        undo={"kernel_settings": differing},
    )


def plan_watchdog(wanted: WatchdogWanted, state: State) -> Change:
    """Load a watchdog driver now and at boot. By a unit: modules-load.d obeys Ubuntu's blacklist of these drivers."""
    module = wanted.get("module")
    watchdog = state["watchdog"]
    was_loaded = get_before(state).get("watchdog", {})
    # a driver that a daemon has open stays until the next boot
    unload = [[MAY_FAIL, "modprobe", "--remove", old] for old, was in was_loaded.items() if not was and old != module]
    if not module:
        stop = [MAY_FAIL, "systemctl", "disable", "--now", WATCHDOG_UNIT]
        return Change(
            "unload the watchdog driver",
            first=[stop, *unload],
            files={WATCHDOG: "", WATCHDOG_BLOCKLIST: ""},
            commands=[DAEMON_RELOAD],
        )
    if module not in watchdog["available"]:
        raise ValidationError(
            f"node_watchdog_module: this kernel has no module {module}. Name the driver of your watchdog"
        )
    unit = ["[Unit]", "Description=Watchdog driver (steadfast.ha)", "DefaultDependencies=no", "Before=sysinit.target"]
    unit += ["[Service]", "Type=oneshot", "RemainAfterExit=yes", f"ExecStart=/sbin/modprobe {module}"]
    blocked = wanted.get("blocked", [])
    # The first driver gets /dev/watchdog, so ours is loaded again. One that is in use stays until the next boot.
    unit += [f"ExecStartPre=-/sbin/modprobe --remove {name}" for name in (*blocked, module) if blocked]
    blocklist = format_own_file([f"blacklist {name}" for name in blocked]) if blocked else ""
    return Change(
        f"load the watchdog driver {module}",
        check_running(state, WATCHDOG_UNIT) if watchdog["has_device"] else ["there is no /dev/watchdog"],
        first=unload,
        files={
            WATCHDOG: format_own_file([*unit, "[Install]", "WantedBy=sysinit.target"]),
            WATCHDOG_BLOCKLIST: blocklist,
        },
        commands=[DAEMON_RELOAD, ["systemctl", "enable", WATCHDOG_UNIT], ["systemctl", "restart", WATCHDOG_UNIT]],
        before={module: was_loaded.get(module, module in watchdog["loaded"])},
    )
