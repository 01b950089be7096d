# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the calls of the commands in ``health_check`` and ``cloud_address``.

With systemd they run outside of the daemon's sandbox, so they see what they see when an operator runs them.
"""

from __future__ import annotations

import itertools
import os
from collections.abc import Sequence

from .root_guard import START_LIMIT_S
from .transient_units import ALLOW_DURING_SHUTDOWN, LAUNCH_ERRORS, PATH, build_kill_command
from .worker import Outcome, Task

#: The exit codes of shells for a program that may not be run, or is missing.
_CANNOT_RUN = (126, 127)
#: systemd.exec(5)
_NO_SUCH_USER = 217
#: For the name, systemd logs a warning with each call.
_NOBODY = "65534"
_numbers = itertools.count(1)


def build_command_task(command: Sequence[str], user: str, timeout_ms: int, *, systemd: bool) -> Task:
    """Return the task that runs a command as this user."""
    env = (("HOME", "/root" if user == "root" else "/"), ("PATH", PATH))
    if not systemd:
        return Task(tuple(command), env, timeout_ms / 1000, None if user == "root" else user)
    unit = f"heartbeat-command-{os.getpid()}-{next(_numbers)}.service"
    argv = (
        *("systemd-run", "--quiet", "--wait", "--collect", "--pipe", f"--unit={unit}", "--service-type=oneshot"),
        f"--uid={_NOBODY if user == 'nobody' else user}",
        # The call ends also if the daemon crashes.
        f"--property=TimeoutStartSec={timeout_ms + START_LIMIT_S * 1000}ms",
        *("--property=KillSignal=SIGKILL", "--property=LogLevelMax=crit", ALLOW_DURING_SHUTDOWN),
        "--",
        *(argument.replace("$", "$$") for argument in command),
    )
    return Task(argv, env, timeout_ms / 1000, on_timeout=build_kill_command(unit))


def find_start_error(outcome: Outcome) -> str:
    """Return why a command has not run at all, or ''. Its exit code then says nothing."""
    if outcome.error or outcome.code in _CANNOT_RUN or outcome.output.startswith(LAUNCH_ERRORS):
        return outcome.describe()
    return "its user does not exist" if outcome.code == _NO_SUCH_USER else ""
