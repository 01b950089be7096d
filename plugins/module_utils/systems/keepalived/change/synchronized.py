# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides when all nodes reload together, and whether they may. Times are in seconds since 1970."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

#: Time to write the file and set the timer, or to cancel it. Each node adds a second.
_LEAD_SECONDS = 8


@dataclass(frozen=True)
class Clock:
    """One reading of the clock of a node."""

    node_time: int
    #: the time of the controller before the reading
    asked_at: int


def choose_reload_time(hosts: Sequence[str], now: int) -> int:
    """Return the time at which the nodes reload."""
    return now + _LEAD_SECONDS + len(hosts)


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


def check_timers(hosts: Sequence[str], failures: Mapping[str, Optional[str]], moment: int, now: int) -> str:
    """Return why the reload has to be cancelled, or ''.

    ``failures`` has each host that answered: None if its timer is set, otherwise the error of systemd-run.
    """
    reasons = [
        f"{host} did not set its timer (systemd-run): {failures.get(host, 'it was not reached')}"
        for host in hosts
        if host not in failures or failures[host] is not None
    ]
    if not reasons and now < moment - 1:
        return ""
    return (
        "No node has loaded the change, because not all were ready for the same moment: "
        f"{'; '.join(reasons) or 'it took too long to reach them'}. Fix that and run this again."
    )
