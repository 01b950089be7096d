# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which logs a node is asked for after a fault. The cause is often in another unit, or on another node."""

from __future__ import annotations

import shlex

from .state import Machine
from .steps import get_unit
from .types import NodeFacts

#: One query for each unit, so that a busy one does not push out the others. Lines of access logs are left out.
_JOURNAL = (
    'journalctl "$match" --since "@$SINCE" --no-pager --quiet --output json '
    "--output-fields MESSAGE,SYSLOG_IDENTIFIER,_SYSTEMD_UNIT,_SOURCE_REALTIME_TIMESTAMP "
    """| grep -v ' HTTP/[0-9].[0-9]."' | head -n 2000"""
)


def build_command(machine: Machine, node: str) -> str:
    """Return the shell command that prints the log of a node since ``$SINCE``, or ''."""
    if command := machine.settings.get_commands(node).log:
        return command
    profile = machine.cluster.profile
    units = [get_unit(machine.settings, machine.cluster, node), machine.current.planned.options.get("unit", "")]
    if profile:
        units += [profile.units.get(node, ""), *profile.other_units, *profile.managed_units]
    matches = dict.fromkeys([*(f"--unit={unit}" for unit in units if unit), *(profile.journals if profile else ())])
    return f"for match in {shlex.join(matches)}; do {_JOURNAL}; done" if matches else ""


def list_files(machine: Machine, node: str) -> list[str]:
    """Return the patterns of the log files of a node."""
    profile = machine.cluster.profile
    return list(profile.log_files.get(node, ())) if profile else []


def record_logs(machine: Machine, node: str, facts: NodeFacts) -> None:
    """Keep the logs that a node has returned, and note what it could not read."""
    measurement = machine.current
    output = facts.get("outputs", {}).get("log")
    log_format = machine.settings.log_format if machine.settings.get_commands(node).log else "journal"
    for key, text in (((node, log_format), output["text"] if output else ""), ((node, "plain"), facts.get("log", ""))):
        if text:
            measurement.logs[key] = f"{measurement.logs.get(key, '')}{text}\n"
    measurement.notes += [f"On {node}, {gap}." for gap in facts.get("log_gaps", ())]
