# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The input and the result of a Linux-HA tool."""

from __future__ import annotations

from typing import NamedTuple

from ... import __version__

SHARE = "/usr/share/heartbeat"
#: Scripts read the first word: the version whose protocol and commands these are.
VERSION = f"3.0.6 (steadfast.ha {__version__})"


class Call(NamedTuple):
    """One call of a tool. ``is_relayed``: it was started on another node, which has notified all nodes."""

    name: str
    arguments: list[str]
    config_directory: str
    runtime_directory: str
    state_directory: str
    is_relayed: bool = False


class Result(NamedTuple):
    """Exit code, the lines of standard output, and a message for standard error."""

    code: int
    lines: tuple[str, ...] = ()
    message: str = ""
