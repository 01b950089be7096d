# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisite updates: each member installs automatic updates in an hour of its own. None are turned on or off."""

from __future__ import annotations

import itertools
from collections.abc import Mapping, Sequence

from ...host.process import MAY_FAIL
from ..blocks import format_own_file
from ..change import Change, Observation
from ..layout import APT, DAEMON_RELOAD, DROP_IN, TIMERS
from ..types import State, UpdatesWanted

_DAYS = ("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")


def assign_times(members: Sequence[str], first_hour: int, present: Mapping[str, str]) -> dict[str, str]:
    """Return member -> its time, as OnCalendar takes it. A member keeps its ``present`` time unless another has it.

    Up to 12 members are two hours apart, up to 24 one hour. More than that update once a week.
    """
    times = [f"{(first_hour + hour) % 24:02}:00 UTC" for hour in (*range(0, 24, 2), *range(1, 24, 2))]
    if len(members) > len(times):
        times = [f"{day} {time}" for time in times for day in _DAYS]
    assigned: dict[str, str] = {}
    for member in sorted(members):
        if present.get(member) in times and present[member] not in assigned.values():
            assigned[member] = present[member]
    free = itertools.chain([time for time in times if time not in assigned.values()], itertools.cycle(times))
    return {member: assigned.get(member) or next(free) for member in sorted(members)}


def plan_updates(wanted: UpdatesWanted, state: State) -> Change:
    """Move the timers of the distribution."""
    timers = TIMERS[state["os_family"]]
    # not persistent: after a power cut all members would catch up together
    lines = ["[Timer]", "OnCalendar=", f"OnCalendar={wanted.get('at')}", "RandomizedDelaySec=0", "Persistent=false"]
    files = {DROP_IN.format(timer): format_own_file(lines) for timer in timers}
    if state["os_family"] == "Debian":
        files[APT] = format_own_file(['Unattended-Upgrade::Automatic-Reboot-Time "now";'])
    # A running timer would fire at once, on all members, if its new hour has passed since its last run.
    running = [timer for timer in timers if timer in state["active"]]
    return Change(
        f"move automatic updates to {wanted['at']}" if wanted else "restore the time of automatic updates",
        first=[["systemctl", "stop", timer] for timer in running],
        files=files if wanted else dict.fromkeys(files, ""),
        commands=[
            DAEMON_RELOAD,
            *([MAY_FAIL, "systemctl", "clean", "--what=state", timer] for timer in running),
            *(["systemctl", "start", timer] for timer in timers if timer in running or timer in state["enabled"]),
        ],
    )


def describe_status(wanted: UpdatesWanted, state: State) -> Observation:
    """Return the hour. Updates that are off are no problem."""
    is_on = any(timer in state["active"] for timer in TIMERS[state["os_family"]])
    return Observation([f"updates at {wanted['at']}{'' if is_on else ' (their timer is off)'}"])
