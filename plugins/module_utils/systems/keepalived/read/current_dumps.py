# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the dumps that keepalived need not write again.

keepalived logs a line for each request. A reader that comes every minute would fill the journal. But it also logs each
change of a state, a priority, a check and an interface. So a dump stays true until another line follows its own.
"""

from __future__ import annotations

import re

from ....host.files import read_text
from ....host.process import Run, poll

#: the name of a dump -> how its line in the log begins
_LINES = {
    "keepalived.json": "Printing VRRP as json",
    "keepalived.data": "Printing VRRP data",
    "keepalived_check.data": "Printing checker data",
}
_OF_ANY_DUMP = "Printing "
_LINE_COUNT = 12
#: An advert is sent or received each second, unless the user has chosen a longer time.
_WAKE_TIMEOUT_S = 5.0


def list_current_dumps(run: Run, unit: str, pid: int) -> list[str]:
    """Return the names of the dumps that are still true. None is if the daemon may hang, or does not log there."""
    if not _is_working(pid):
        return []
    return select_current(run(["journalctl", f"--unit={unit}", f"--lines={_LINE_COUNT}", "--output=cat", "--quiet"])[1])


def select_current(log: str) -> list[str]:
    """Return the names of the dumps after which the log has only the lines of other dumps."""
    names: set[str] = set()
    for line in reversed(log.splitlines()):
        if not line.startswith(_OF_ANY_DUMP):
            break
        names.update(name for name, start in _LINES.items() if line.startswith(start))
    return sorted(names)


def _is_working(pid: int) -> bool:
    """Return whether no process of the daemon is stopped, and one of its children wakes up."""
    try:
        children = read_text(f"/proc/{pid}/task/{pid}/children").split()
        before = _count_wakeups(children)
        after = poll(lambda: _count_wakeups(children), lambda counts: counts != before, _WAKE_TIMEOUT_S, 0.1)
        statuses = [read_text(f"/proc/{process}/status") for process in (pid, *children)]
    except OSError:  # The process has ended.
        return False
    return after != before and all(re.search(r"(?m)^State:\s+[RS]", status) for status in statuses)


def _count_wakeups(pids: list[str]) -> list[list[str]]:
    return [re.findall(r"(?m)^voluntary_ctxt_switches:\s+(\d+)", read_text(f"/proc/{pid}/status")) for pid in pids]
