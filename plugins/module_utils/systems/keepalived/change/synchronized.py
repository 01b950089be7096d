# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides when all nodes reload together, and whether they may. Times are in seconds since 1970."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Union

#: The time to set the timers and to cancel them: a margin, and so many times what the last task took.
_MARGIN_SECONDS = 5
_LEAD_TASKS = 4
#: each host that answered -> its time after it has set the timer, or the error of systemd-run
Timers = Mapping[str, Union[int, str]]


@dataclass(frozen=True)
class Clock:
    """One reading of the clock of a node."""

    node_time: int
    #: the time of the controller before the reading
    asked_at: int


def choose_reload_time(clocks: Mapping[str, Clock], now: int) -> int:
    """Return the time at which the nodes reload. ``now`` is a time after all readings."""
    task_seconds = now - min(clock.asked_at for clock in clocks.values())
    return now + _MARGIN_SECONDS + _LEAD_TASKS * max(task_seconds, 1)


def check_clocks(clocks: Mapping[str, Clock], now: int) -> str:
    """Return an error if a clock is wrong by more than a second, or ''. ``now`` is a time after all readings."""
    skewed_hosts = [host for host, clock in clocks.items() if not clock.asked_at - 1 <= clock.node_time <= now + 1]
    if not skewed_hosts:
        return ""
    return (
        f"No node has loaded the change. All have to load it at the same moment, but the clock of "
        f"{', '.join(skewed_hosts)} differs from that of the controller by more than a second. Synchronise the clocks "
        "(timedatectl, chronyc tracking), then run this again."
    )


def check_timers(hosts: Sequence[str], timers: Timers, moment: int) -> str:
    """Return why the reload has to be cancelled, or ''."""
    reasons = []
    for host in hosts:
        timer = timers.get(host, "it was not reached")
        if isinstance(timer, str):
            reasons.append(f"{host} did not set its timer (systemd-run): {timer}")
        elif timer >= moment:
            reasons.append(f"{host} set its timer too late")
    return "; ".join(reasons)


def judge_cancellation(
    hosts: Sequence[str], timers: Timers, moment: int, cancelled: Mapping[str, bool]
) -> tuple[bool, str]:
    """Return whether the nodes have to load the change after all, and what to tell the operator.

    ``cancelled``: each host that answered -> whether it took the new file away before its timer did.
    """
    reason = f"not all were ready for the same moment: {check_timers(hosts, timers, moment)}"
    silent = [host for host in hosts if host not in cancelled]
    too_late = [host for host, is_cancelled in cancelled.items() if not is_cancelled]
    too_late += [host for host in silent if isinstance(timer := timers.get(host), int) and timer < moment]
    if too_late:
        return True, (
            f"The reload could not be cancelled on {', '.join(too_late)}, so all nodes load the change. Two may be "
            f"master until then, because {reason}."
        )
    if silent:
        return False, (
            f"It is not known whether {', '.join(silent)} loads the change. The other nodes do not, because {reason}. "
            "Two nodes may be master. Fix that and run this again at once."
        )
    return False, f"No node has loaded the change, because {reason}. Fix that and run this again."
