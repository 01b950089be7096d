# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemons of Pacemaker on this node: which of them run, and their environment.

pacemakerd restarts a daemon that exits. If it cannot reach corosync at that moment, it never does. A node without
pacemaker-attrd looks healthy and serves, but hangs at its next orderly stop.
"""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterable, Iterator, Mapping

from ....host.process_table import Process
from ....parsing.text import unify_line_ends
from .corosync.parser import ParseError

#: what pacemakerd starts, see pacemakerd(8)
DAEMONS = (
    "pacemaker-based",
    "pacemaker-fenced",
    "pacemaker-execd",
    "pacemaker-attrd",
    "pacemaker-schedulerd",
    "pacemaker-controld",
)

#: the role's part of /etc/default/pacemaker or /etc/sysconfig/pacemaker
_BLOCK = re.compile(r"^# BEGIN steadfast\.ha\.pacemaker\n(.*?)^# END steadfast\.ha\.pacemaker$", re.M | re.S)
#: the forms of systemd's EnvironmentFile= with backslashes only in double quotes
_ASSIGNMENT = re.compile(r"""(\w+)\s*=\s*(?:"((?:[^"\\]|\\["\\$`])*)"|'([^']*)'|([^"'\\][^\\]*|))""")


def find_missing_daemons(programs: Iterable[str]) -> list[str]:
    """Return the daemons of Pacemaker that are not among these programs."""
    names = set(map(os.path.basename, programs))
    return [name for name in DAEMONS if name not in names]


def list_programs(processes: Iterable[Process], user: str) -> Iterator[str]:
    """Yield the programs of root and of Pacemaker's user. Any other user could pose as a daemon."""
    for process in processes:
        if process.is_root or (process.account.name == user and not process.is_setuid):
            yield process.arguments[0]


def extract_environment_block(file_text: str) -> str:
    """Return the lines that the role has written into the environment file."""
    match = _BLOCK.search(file_text)
    return match[1] if match else ""


def parse_environment(text: str) -> dict[str, str]:
    """Return the variables of an environment file as systemd reads them. Raises ParseError."""
    variables = {}
    for number, line in enumerate(map(str.strip, unify_line_ends(text).split("\n")), start=1):
        if not line or line.startswith(("#", ";")):
            continue
        match = _ASSIGNMENT.fullmatch(line)
        if match is None:
            raise ParseError(number, "expected NAME=value on one line, without 'export' and without backslashes")
        variables[match[1]] = re.sub(r"\\(.)", r"\1", match[2] or "") or match[3] or match[4] or ""
    return variables


def list_restart_reasons(
    running: Mapping[str, str], program: str, desired: Mapping[str, str], managed: Collection[str]
) -> list[str]:
    """Return why pacemakerd has to restart.

    ``running`` is its environment, and ``program`` the target of its link in /proc. ``managed`` are the variables that
    the role has set so far. The reasons have no values, since these may be secrets.
    """
    reasons = [
        f"{name} {'changes' if name in desired else 'is removed'}"
        for name in sorted({*desired, *managed})
        if running.get(name) != desired.get(name)
    ]
    # an upgrade was interrupted before the restart
    return [*reasons, "the program on disk has changed"] if program.endswith(" (deleted)") else reasons
