# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""steadfast-run KIND NAME=VALUE... -- PROGRAM ARGUMENT...: runs a command for keepalived, and keeps its result.

health   one try of a health check
notify   a notify script. keepalived itself does not look at its exit code
cloud    starts "assign" on the master. A word "+" stands before the status command
assign   keeps the cloud address routed to this node while it is master
approve  only asks whether root may run the command: see trust/approval.py
"""

from __future__ import annotations

import contextlib
import os
import signal

from ....programs.user_commands import run_user_command
from ....trust import approval
from .cloud import keep_assigned, start_assigning
from .health import check_health
from .records import create_directory, report_result


def _notify(options: dict[str, str], command: list[str]) -> int:
    is_secured = options.get("secure") != "false"
    error = run_user_command(command, options["user"], None, environment=os.environ, is_secured=is_secured)
    report_result(options["id"], f"notify script {command[0]}, user {options['user']}", {"error": error})
    return 0


def _approve(options: dict[str, str], command: list[str]) -> int:
    with contextlib.suppress(OSError):
        create_directory()
    return approval.main([options["file"], *command])


_KINDS = {
    "health": check_health,
    "notify": _notify,
    "cloud": start_assigning,
    "assign": keep_assigned,
    "approve": _approve,
}


def _end(*_details: object) -> None:
    raise SystemExit(1)


def main(arguments: list[str]) -> int:
    """Return the exit code."""
    signal.signal(signal.SIGTERM, _end)
    end = arguments.index("--")
    options = dict(word.split("=", 1) for word in arguments[1:end])
    return _KINDS[arguments[0]](options, arguments[end + 1 :])
