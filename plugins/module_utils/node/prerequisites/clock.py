# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisite time: chrony and its servers; and how far the clocks of the members are apart."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ...host.process import MAY_FAIL
from ..blocks import DISABLED, append_block, remove_block
from ..change import Change, Observation, check_running, get_before, list_packages
from ..layout import CHRONY, OTHER_DAEMONS
from ..state import find_daemon
from ..state_types import Command
from ..types import State, TimeWanted

#: Also sources.d: while a server with NTS there cannot be reached, chrony selects no server without NTS
#: (chrony.conf(5), authselectmode).
_SOURCES = ("pool", "server", "sourcedir /etc/")
_MAX_CLOCK_DIFFERENCE_S = 1.0


def plan_time(wanted: TimeWanted, state: State) -> Change:
    """Run chrony. Another time daemon stays, unless the operator has asked for chrony."""
    unit, path = CHRONY[state["os_family"]]
    before = get_before(state).get("time", {}) or {"daemon": find_daemon(state)}
    if wanted and not wanted["is_chrony"] and find_daemon(state) in OTHER_DAEMONS:
        return Change(f"check the time, which {find_daemon(state)} keeps", before=before)
    servers = wanted.get("servers", ())
    text = state["files"].get(path, "")
    lines = [DISABLED + line if servers and line.startswith(_SOURCES) else line for line in remove_block(text)]
    files = {path: append_block(lines, [f"server {server} iburst" for server in servers])}
    if not wanted:
        return _plan_undo(before["daemon"], files, state)
    stop = [command for other in OTHER_DAEMONS if other in state["active"] for command in _list_stop_commands(other)]
    verb = "restart" if servers or files[path] != text else "start"
    packages = list_packages(state, "chronyc")
    replaced = find_daemon(state) if find_daemon(state) in OTHER_DAEMONS else ""
    if replaced and packages and state["os_family"] == "Debian":
        replacement = f", and remove the package {replaced.removesuffix('.service')}"
    else:
        replacement = f", and stop {replaced}" if replaced else ""
    return Change(
        f"run chrony with {', '.join(servers) or 'the servers in ' + path}{replacement}",
        check_running(state, unit),
        clients="a wrong clock jumps",
        packages=packages,
        files=files,
        commands=[*stop, ["systemctl", "enable", unit], ["systemctl", verb, unit]],
        before=before,
        undo={"commands": [["systemctl", "try-restart", unit]]} if unit in state["active"] else None,
    )


def _list_stop_commands(unit: str) -> list[Command]:
    """Return the commands that stop and disable a unit. 'disable --now' does not stop one whose package is removed."""
    return [[MAY_FAIL, "systemctl", verb, unit] for verb in ("stop", "disable")]


def _plan_undo(earlier: str, files: Mapping[str, str], state: State) -> Change:
    unit = CHRONY[state["os_family"]][0]
    if earlier == unit:
        return Change("restore the servers of chrony", files=files, commands=[["systemctl", "try-restart", unit]])
    commands = _list_stop_commands(unit)
    is_removed = earlier and earlier not in state["active"] and state["os_family"] == "Debian"
    replacement = ": install it, and remove the package chrony" if is_removed else ""
    return Change(
        f"leave the time to {earlier}{replacement}" if earlier else "stop chrony",
        packages=[earlier.removesuffix(".service")] if is_removed else [],
        files=files,
        commands=[*commands, ["systemctl", "enable", "--now", earlier]] if earlier else commands,
    )


def check_server_names(wanted: TimeWanted, state: State, new_names: Collection[str]) -> list[str]:
    """Return an error if chrony would have no server. ``new_names``: what this run adds to /etc/hosts."""
    servers = wanted.get("servers", [])
    if not servers or any(server not in state.get("unknown_names", ()) or server in new_names for server in servers):
        return []
    return [
        f"node_time_servers: this node finds no address for {', '.join(servers)}. Correct the names or the DNS of the "
        "node, or write addresses"
    ]


def describe_status(wanted: TimeWanted, state: State) -> Observation:
    """Return source and offset of the time, and what is wrong with them."""
    time = state["time"]
    if not time["source"]:
        if unknown := check_server_names(wanted, state, ()):
            return Observation(problems=[f"the clock is not synchronised. {unknown[0]}"])
        problem = (
            "the clock is not synchronised. See 'chronyc sources' or 'timedatectl'. Open UDP 123 to the time servers, "
            "or name others in node_time_servers"
        )
        return Observation(problems=[problem])
    if time["offset"] is None:
        return Observation([f"time from {time['source']}, offset not known"])
    note = f"time from {time['source']}, offset {time['offset'] * 1000:+.1f} ms"
    if abs(time["offset"]) > wanted["max_offset"]:
        return Observation(problems=[f"{note}: more than node_time_max_offset. Wait, or run 'chronyc makestep'"])
    return Observation([note])


def compare_clocks(states: Mapping[str, State]) -> list[str]:
    """Return a problem if two clocks certainly differ, however long the nodes took to answer."""
    if len(states) < 2:
        return []
    least_ahead = {host: state["now"] - state["read_between"][1] for host, state in states.items()}
    most_ahead = {host: state["now"] - state["read_between"][0] for host, state in states.items()}
    fast = max(states, key=least_ahead.__getitem__)
    slow = min(states, key=most_ahead.__getitem__)
    seconds = least_ahead[fast] - most_ahead[slow]
    if seconds <= _MAX_CLOCK_DIFFERENCE_S:
        return []
    return [f"the clock of {fast} is {seconds:.0f} s ahead of {slow}. Give all members the same node_time_servers"]
