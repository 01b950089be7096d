# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that kill or freeze processes, and the selection of these processes by unit or by pattern."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from .model import (
    FactQuery,
    FaultPlan,
    FaultRefusedError,
    Kind,
    build_content_check,
    build_signal_step,
    build_state_check,
    build_write_step,
    normalize_unit_name,
)
from .service import require_running
from .types import Arguments, Facts, Process

OPTIONS = ("unit", "pattern", "processes", "limit")


def _list_queries(arguments: Arguments) -> Mapping[str, FactQuery]:
    """Return the query for the unit or for the pattern. Raises ValidationError unless exactly one of them is set."""
    unit = str(arguments.get("unit") or "")
    pattern = str(arguments.get("pattern") or "")
    if bool(unit) == bool(pattern):
        raise FaultRefusedError("Select the processes with exactly one of the options unit and pattern.")
    if unit:
        return {"unit": ("unit", normalize_unit_name(unit))}
    try:
        re.compile(pattern)
    except re.error as error:
        raise FaultRefusedError(f"pattern {pattern!r} is not a regular expression: {error}.") from None
    return {"matches": ("processes", pattern)}


def select_processes(arguments: Arguments, facts: Facts) -> Sequence[Process]:
    """Return the processes that a fault acts on. Raises ValidationError for none, or if a pattern exceeds ``limit``."""
    if arguments.get("unit"):
        unit = normalize_unit_name(arguments["unit"])
        require_running(unit, facts)
        if arguments.get("processes") == "all":
            processes: Sequence[Process] = facts["unit"]["all"]
            return _check_selection(processes, f"{unit} has no process.")
        main = facts["unit"]["main"]
        return _check_selection([main] if main else [], f"{unit} has no main process; try processes: all.")
    matches = facts["matches"]
    limit = int(arguments.get("limit") or 1)
    pattern = arguments["pattern"]
    if len(matches) > limit:
        examples = ", ".join(f"{process['pid']} {process['command'][:40]}" for process in matches[:8])
        raise FaultRefusedError(
            f"pattern {pattern!r} finds {len(matches)} processes, limit allows {limit}: {examples}. "
            "Make the pattern narrower, or raise the limit."
        )
    return _check_selection(matches, f"pattern {pattern!r} finds no process.")


def _check_selection(processes: Sequence[Process], message_if_empty: str) -> Sequence[Process]:
    """Return the processes. Raises ValidationError if there are none, or if one of them is init."""
    if not processes:
        raise FaultRefusedError(message_if_empty)
    if any(process["pid"] == 1 for process in processes):
        raise FaultRefusedError(
            "Process 1 (init) must not be killed or frozen. To stop the whole node, use power_off or reboot."
        )
    return processes


def describe_processes(arguments: Arguments, processes: Sequence[Process]) -> str:
    """Return a short description, such as ``the main process of nginx.service (812)``."""
    if arguments.get("unit"):
        unit = normalize_unit_name(arguments["unit"])
        if arguments.get("processes") == "all":
            return f"all {len(processes)} processes of {unit}"
        return f"the main process of {unit} ({processes[0]['pid']})"
    pids = ", ".join(str(process["pid"]) for process in processes[:8])
    return f"{len(processes)} process{'es' if len(processes) > 1 else ''} like {arguments['pattern']!r} ({pids})"


def plan_kill(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Send SIGKILL to the selected processes. Nothing is healed: their supervisor has to restart them."""
    processes = select_processes(arguments, facts)
    return FaultPlan(
        description=f"kills {describe_processes(arguments, processes)}",
        # When one process is killed, others may end before they get the signal.
        start=(build_signal_step(processes, "SIGKILL", may_be_gone=len(processes) > 1),),
    )


PROCESS_KILL = Kind("process_kill", OPTIONS, plan_kill, _list_queries)


def plan_freeze(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Freeze processes through their control group (cgroup v2), or else by SIGSTOP. Their sockets stay open."""
    unit = str(arguments.get("unit") or "")
    freezer = facts["unit"]["freeze_file"] if unit else ""
    method = arguments.get("method") or "auto"
    if method == "cgroup" and not freezer:
        cause = (
            f"{normalize_unit_name(unit)} has no control group that can be frozen"
            if unit
            else "a pattern has no control group"
        )
        raise FaultRefusedError(f"{cause}; use method signal.")
    processes = select_processes({**arguments, "processes": arguments.get("processes") or "all"}, facts)
    if freezer and method != "signal":
        return FaultPlan(
            description=f"freezes {normalize_unit_name(unit)}",
            start=(build_write_step(freezer, "1"),),
            # The control group is gone if the unit was stopped in the meantime.
            heal=(build_write_step(freezer, "0", may_be_gone=True),),
            check=(build_content_check(freezer, "1"),),
        )
    selection: Arguments = {**arguments, "processes": arguments.get("processes") or "all"}
    return FaultPlan(
        description=f"stops {describe_processes(selection, processes)} by SIGSTOP",
        start=(build_signal_step(processes, "SIGSTOP", may_be_gone=len(processes) > 1),),
        heal=(build_signal_step(processes, "SIGCONT", may_be_gone=True),),
        check=(build_state_check(processes, "Tt"),),
    )


FREEZE = Kind("freeze", (*OPTIONS, "method"), plan_freeze, _list_queries)
