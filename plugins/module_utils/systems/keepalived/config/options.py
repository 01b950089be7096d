# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out from the command line of a keepalived which configuration it reads."""

from __future__ import annotations

import os
import socket
from collections.abc import Sequence
from dataclasses import dataclass

from ....host.files import read_text
from ....host.process import read_arguments
from ....host.process_table import is_root_process

#: keepalived's built-in defaults
DEFAULT_CONFIG_DIR = "/etc/keepalived"
_DEFAULT_PID_FILE = "/run/keepalived.pid"


@dataclass(frozen=True)
class Options:
    """The command line options that decide which configuration a daemon reads."""

    config_file: str
    config_id: str


def read_options(pid: int, default_file: str) -> Options:
    """Return the options of a process. Process 0 has none."""
    return parse_options(read_arguments(pid), default_file)


def find_daemon(config_file: str) -> int:
    """Return the process in keepalived's default pid file if it runs with this file, whatever its unit is; or 0."""
    pid = read_text(_DEFAULT_PID_FILE).strip()
    arguments = read_arguments(int(pid)) if pid.isdecimal() and is_root_process(int(pid)) else []
    is_keepalived = bool(arguments) and os.path.basename(arguments[0]) == "keepalived"
    options = parse_options(arguments, f"{DEFAULT_CONFIG_DIR}/keepalived.conf")
    return int(pid) if is_keepalived and options.config_file == config_file else 0


def parse_options(arguments: Sequence[str], default_file: str) -> Options:
    """Return the options in a command line. If one is repeated, the last counts."""
    return Options(
        _find_option(arguments, "-f", "--use-file") or default_file,
        _find_option(arguments, "-i", "--config-id") or socket.gethostname().partition(".")[0],
    )


def _find_option(arguments: Sequence[str], short: str, long: str) -> str:
    value = ""
    for argument, following in zip(arguments, [*arguments[1:], ""]):
        if argument in (short, long):
            value = following
        elif argument.startswith((short, f"{long}=")):
            value = argument.removeprefix(short).removeprefix(f"{long}=")
    return value
