# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The environment of Pacemaker's daemons: the role's block in /etc/default/pacemaker or /etc/sysconfig/pacemaker."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping

from .corosync.parser import ParseError

_BLOCK = re.compile(r"^# BEGIN steadfast\.ha\.pacemaker\n(.*?)^# END steadfast\.ha\.pacemaker$", re.M | re.S)
#: the forms of systemd's EnvironmentFile= that need no unescaping
_ASSIGNMENT = re.compile(r"""(\w+)\s*=\s*(?:"([^"\\]*)"|'([^']*)'|([^"'\\][^\\]*|))""")


def extract_block(file_text: str) -> str:
    """Return the lines that the role has written into the environment file."""
    match = _BLOCK.search(file_text)
    return match[1] if match else ""


def parse_environment(text: str) -> dict[str, str]:
    """Return name -> value as systemd reads them. Raises ParseError for a line that this parser cannot read."""
    variables = {}
    for number, line in enumerate(map(str.strip, text.splitlines()), start=1):
        if not line or line.startswith(("#", ";")):
            continue
        match = _ASSIGNMENT.fullmatch(line)
        if match is None:
            raise ParseError(number, "expected NAME=value on one line, without 'export' and without backslashes")
        variables[match[1]] = match[2] or match[3] or match[4] or ""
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
