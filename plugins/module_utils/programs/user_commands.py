# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command of the user's: a health check, a notify script, or a call to the provider of a cloud address."""

from __future__ import annotations

import contextlib
import errno
import os
import pwd
import signal
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence

from ..trust.commands import PATH, describe_unsafe_command
from .accounts import look_up_user

#: An error begins like this if the command has not run. That says nothing about the service.
NOT_STARTED = "cannot be started"
ROUTED_ELSEWHERE = "status_command says that it is routed elsewhere"
_POLL_SECONDS = 0.5


def run_user_command(
    command: Sequence[str],
    user: str,
    timeout_s: float | None,
    *,
    environment: Mapping[str, str] | None = None,
    is_wanted: Callable[[], bool] = lambda: True,
    is_secured: bool = True,
) -> str:
    """Run a command in / as ``USER`` or ``USER:GROUP``. Return why it has failed, or ''.

    With a timeout, it has no terminal and no output, and ends with all its children. It also ends when it is no longer
    wanted. Root runs nothing that another user can change, unless the operator has turned ``is_secured`` off.
    """
    try:
        process = _start(command, user, environment or {}, is_detached=timeout_s is not None, is_secured=is_secured)
    except KeyError:
        return f"{NOT_STARTED}: its user or group does not exist"
    except OSError as error:
        return f"{NOT_STARTED}: {error.strerror}"
    deadline = time.monotonic() + (float("inf") if timeout_s is None else timeout_s)
    try:
        while process.poll() is None:
            remaining = deadline - time.monotonic()
            if remaining <= 0 or not is_wanted():
                return f"no answer within {timeout_s:g} s" if remaining <= 0 else "cancelled"
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(min(remaining, _POLL_SECONDS))
    finally:
        if process.returncode is None and timeout_s is None:
            process.terminate()
        elif process.returncode is None:
            os.killpg(process.pid, signal.SIGKILL)
            with contextlib.suppress(subprocess.TimeoutExpired):  # It may hang in the kernel.
                process.wait(_POLL_SECONDS)
    return f"exit code {process.returncode}" if process.returncode else ""


def ask_status_command(command: Sequence[str], timeout_s: float, is_wanted: Callable[[], bool] = lambda: True) -> str:
    """Return why a cloud address is not known to be routed to this node, or ''."""
    error = run_user_command(command, "root", timeout_s, is_wanted=is_wanted)
    if error == "exit code 1":
        return ROUTED_ELSEWHERE
    return error and f"status_command fails: {error}"


def _start(
    command: Sequence[str], user: str, environment: Mapping[str, str], *, is_detached: bool, is_secured: bool
) -> subprocess.Popen[bytes]:
    uid, gid, groups = look_up_user(user)
    variables = {"HOME": pwd.getpwuid(uid).pw_dir, "PATH": PATH, **environment}
    if uid == 0 and is_secured and (reason := describe_unsafe_command(command, search_path=variables["PATH"])):
        raise OSError(errno.EPERM, reason)
    stream = subprocess.DEVNULL if is_detached else None
    can_switch = os.geteuid() == 0

    def spawn(arguments: Sequence[str]) -> subprocess.Popen[bytes]:
        return subprocess.Popen(  # noqa: S603 - the rule was asked above
            arguments,
            stdin=stream,
            stdout=stream,
            stderr=stream,
            cwd="/",
            env=variables,
            start_new_session=is_detached,
            user=uid if can_switch else None,
            group=gid if can_switch else None,
            extra_groups=groups if can_switch else None,
        )

    try:
        return spawn(command)
    except OSError as error:
        if error.errno != errno.ENOEXEC:
            raise
        return spawn(["/bin/sh", "-c", 'exec "$@"', "sh", *command])  # a script without "#!"
