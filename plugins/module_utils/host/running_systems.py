# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which of the six systems have a process on this node."""

from __future__ import annotations

import os
import re

from .process import read_arguments

#: A user can give a process megabytes of arguments.
_MAX_LENGTH = 20_000
_COMMANDS = {
    "elasticsearch": r"\S*java .*org\.elasticsearch\.bootstrap",
    "heartbeat": r"heartbeat: |\S+ \S*heartbeat\.pyz run ",
    "keepalived": r"\S*keepalived( |$)",
    "pacemaker": r"\S*pacemakerd( |$)",
    "redis_cluster": r"\S*(redis|valkey)-server .*\[cluster\]",
    "tomcat": r"\S*java .*-Dcatalina\.base=",
}


def list_running_systems() -> list[str]:
    """Return their names, sorted. It goes by command lines alone, so it is only good for a warning."""
    commands = [" ".join(read_arguments(int(name)))[:_MAX_LENGTH] for name in os.listdir("/proc") if name.isdecimal()]
    return [name for name, pattern in _COMMANDS.items() if any(re.match(pattern, command) for command in commands)]
