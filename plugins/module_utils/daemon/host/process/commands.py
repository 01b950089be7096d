# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the calls of the commands in ``health_check`` and ``cloud_address``.

With systemd they run outside of the daemon's sandbox, so they see what they see when an operator runs them.
"""

from __future__ import annotations

import itertools
import os
from collections.abc import Sequence

from .transient_units import ALLOW_DURING_SHUTDOWN, LAUNCH_ERRORS, PATH, build_kill_command
from .worker import Outcome, Task

#: The exit codes of env(1) and of shells for a program that may not be run, or is missing.
_CANNOT_RUN = (126, 127)
#: systemd.exec(5)
_NO_SUCH_USER = 217
#: For the name, systemd logs a warning with each call.
_NOBODY = "65534"
#: Runs its arguments, unless another account can replace the program. The daemon cannot look: its sandbox hides /home.
#: Others cannot replace a file of root in a sticky directory. Older Debian gives /usr/local to the empty group staff.
_RUN_IF_TRUSTED = r"""
list_parts() {
    [ -n "$1" ] || return 0
    list_parts "${1%/*}"
    printf '%s\0' "$1"
    [ -L "$1" ] || return 0
    target=$(readlink "$1")
    case $target in /*) list_parts "$target" ;; *) list_parts "${1%/*}/$target" ;; esac
}
[ -x "$1" ] || { echo "$1 is missing, or not executable"; exit 127; }
parts=$(list_parts "$1" | xargs -0 stat --format='%u %A %G %n' --) || exit 126
printf '%s\n' "$parts" | while read -r owner mode group part; do
    case "$owner $mode $group" in
        "0 l"* | "0 d"????????[tT]* | "0 "?????-??-* | "0 "????????-?" root") continue ;;
        "0 "????????-?" staff") case $(getent group staff) in *:) continue ;; esac ;;
    esac
    echo "another user than root can change $part"
    exit 1
done || exit 126
exec "$@"
"""
_numbers = itertools.count(1)


def build_command_task(command: Sequence[str], user: str, timeout_ms: int, *, systemd: bool) -> Task:
    """Return the task that runs a command as this user."""
    env = (("HOME", "/root" if user == "root" else "/"), ("PATH", PATH))
    if user == "root" and os.geteuid() == 0 and command[0].startswith("/"):
        command = ("/bin/sh", "-c", _RUN_IF_TRUSTED, "sh", *command)
    if not systemd:
        return Task(tuple(command), env, timeout_ms / 1000, None if user == "root" else user)
    unit = f"heartbeat-command-{os.getpid()}-{next(_numbers)}.service"
    argv = (
        *("systemd-run", "--quiet", "--wait", "--collect", "--pipe", f"--unit={unit}", "--service-type=oneshot"),
        f"--uid={_NOBODY if user == 'nobody' else user}",
        # The call ends also if the daemon crashes.
        f"--property=TimeoutStartSec={timeout_ms}ms",
        *("--property=KillSignal=SIGKILL", "--property=LogLevelMax=crit", ALLOW_DURING_SHUTDOWN),
        # systemd-run would look for the program from within the sandbox, which hides /root and /home.
        *("--", "/usr/bin/env"),
        *(argument.replace("$", "$$") for argument in command),
    )
    return Task(argv, env, timeout_ms / 1000, on_timeout=build_kill_command(unit))


def find_start_error(outcome: Outcome) -> str:
    """Return why a command has not run at all, or ''. Its exit code then says nothing."""
    if outcome.error or outcome.code in _CANNOT_RUN or outcome.output.startswith(LAUNCH_ERRORS):
        return outcome.describe()
    return "its user does not exist" if outcome.code == _NO_SUCH_USER else ""
