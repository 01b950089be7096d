# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For connections that are in use while a node is reset."""

from __future__ import annotations

from ansible.plugins.action import ActionBase

_OPTION = "-o ServerAliveInterval=10"


def watch_connection(action: ActionBase) -> None:
    """Keep SSH from waiting for hours for a node that is reset in the middle of a call."""
    connection = action._connection
    if connection.transport == "ssh":
        options = connection.get_option("ssh_extra_args") or ""
        if _OPTION not in options:
            connection.set_option("ssh_extra_args", f"{options} {_OPTION}")
