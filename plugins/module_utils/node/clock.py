# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The chore time: chrony and its servers; and how far the clocks of the members are apart."""

from __future__ import annotations

from collections.abc import Mapping

from ..common.cluster import Told
from .chore import DISABLED, MAY_FAIL, Change, Command, not_running, original, packages_for, recorded, with_block

#: family -> unit and configuration of chrony
CHRONY = {"Debian": ("chrony.service", "/etc/chrony/chrony.conf"), "RedHat": ("chronyd.service", "/etc/chrony.conf")}
#: On Debian their packages have these names too, and apt removes them for chrony.
OTHERS = ("systemd-timesyncd.service", "ntpsec.service", "ntp.service", "ntpd.service", "openntpd.service")
#: Also sources.d: while a server with NTS there cannot be reached, chrony selects no server without NTS
#: (chrony.conf(5), authselectmode).
_SOURCES = ("pool", "server", "sourcedir /etc/")
_APART_S = 1.0


def daemon(state: Told) -> str:
    """Return the unit that keeps the time; empty if there is none."""
    return next((unit for unit in (CHRONY[state["os_family"]][0], *OTHERS) if unit in state["active"]), "")


def change(wanted: Told, state: Told) -> Change:
    """Run chrony. Another time daemon stays, unless the operator has asked for chrony."""
    unit, path = CHRONY[state["os_family"]]
    before = recorded(state, "time", "before") or {"daemon": daemon(state)}
    if wanted and not wanted["is_chrony"] and daemon(state) in OTHERS:
        return Change(f"check the time, which {daemon(state)} keeps", before=before)
    servers, text = wanted.get("servers", ()), state["files"].get(path, "")
    lines = [DISABLED + line if servers and line.startswith(_SOURCES) else line for line in original(text)]
    files = {path: with_block(lines, [f"server {server} iburst" for server in servers])}
    if not wanted:
        return _undo(before["daemon"], files, state)
    stop = [command for other in OTHERS if other in state["active"] for command in _stop(other)]
    verb = "restart" if servers or files[path] != text else "start"
    return Change(
        f"run chrony with {', '.join(servers) or 'the servers in ' + path}",
        not_running(state, unit),
        clients="a wrong clock jumps",
        packages=packages_for(state, "chronyc", "chrony"),
        files=files,
        commands=[*stop, ["systemctl", "enable", unit], ["systemctl", verb, unit]],
        before=before,
    )


def _stop(unit: str) -> list[Command]:
    """Not 'disable --now': that leaves a daemon running whose package apt has just removed."""
    return [[MAY_FAIL, "systemctl", verb, unit] for verb in ("stop", "disable")]


def _undo(earlier: str, files: Mapping[str, str], state: Told) -> Change:
    unit = CHRONY[state["os_family"]][0]
    if earlier == unit:
        return Change("restore the servers of chrony", files=files, commands=[["systemctl", "try-restart", unit]])
    commands = _stop(unit)
    is_removed = earlier and earlier not in state["active"] and state["os_family"] == "Debian"
    return Change(
        f"leave the time to {earlier}" if earlier else "stop chrony",
        packages=[earlier.removesuffix(".service")] if is_removed else [],
        files=files,
        commands=[*commands, ["systemctl", "enable", "--now", earlier]] if earlier else commands,
    )


def observed(wanted: Told, state: Told) -> tuple[list[str], list[str]]:
    """Return source and offset of the time, and what is wrong with them."""
    time = state["time"]
    if not time["source"]:
        return [], [
            "the clock is not synchronised. See 'chronyc sources' or 'timedatectl'. Open UDP 123 to the time servers, "
            "or name others in node_time_servers"
        ]
    if time["offset"] is None:
        return [f"time from {time['source']}, offset not known"], []
    said = f"time from {time['source']}, offset {time['offset'] * 1000:+.1f} ms"
    if abs(time["offset"]) > wanted["max_offset"]:
        return [], [f"{said}: more than node_time_max_offset. Wait, or run 'chronyc makestep'"]
    return [said], []


def apart(states: Mapping[str, Told]) -> list[str]:
    """Return a sentence if two clocks certainly differ. ``ahead``: least and most seconds ahead of the controller."""
    fast = max(states, key=lambda node: states[node]["ahead"][0])
    slow = min(states, key=lambda node: states[node]["ahead"][1])
    seconds = states[fast]["ahead"][0] - states[slow]["ahead"][1]
    if seconds <= _APART_S:
        return []
    return [f"the clock of {fast} is {seconds:.0f} s ahead of {slow}. Give all members the same node_time_servers"]
