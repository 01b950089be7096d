# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs commands, and waits for states."""

from __future__ import annotations

import shlex
import time
from collections.abc import Callable, Iterable, Sequence
from typing import TypeVar

from ..parsing.text import decode_text
from ..trust.commands import PATH

#: Runs a command without a shell, and returns its exit code, output and error output: ``AnsibleModule.run_command``.
Run = Callable[[Sequence[str]], "tuple[int, str, str]"]

#: In front of each command: for English output, and for an exit code if the program is missing.
ENV = ("env", f"PATH={PATH}", "LC_ALL=C")
#: The message of a module that was run without root.
NEEDS_ROOT = "This needs root on the node: write 'become: true' into the play, or add --become to the command"
#: The first word of a command whose exit code does not count.
MAY_FAIL = "-"
#: In front of a command that may hang. It then ends with the exit code ``TIMED_OUT``.
TIME_LIMIT = ("timeout", "--kill-after=5", "30")
#: the exit code of timeout(1)
TIMED_OUT = 124
_ResultT = TypeVar("_ResultT")


class HostError(Exception):
    """A change or a query on this node has failed. The message says what failed, and why."""


def run_checked(run: Run, command: Sequence[str]) -> str:
    """Return the output of a command. Raises HostError unless its exit code is 0. The message shows the command."""
    code, output, error_output = run(command)
    if code:
        raise HostError(f"'{' '.join(command)}' failed with exit code {code}: {(error_output or output).strip()}")
    return output


def run_commands(run: Run, commands: Iterable[Sequence[str]]) -> None:
    """Run commands in their order. Raises HostError, unless the command begins with ``MAY_FAIL``."""
    for command in commands:
        may_fail = command[0] == MAY_FAIL
        code, output, error_output = run(command[1:] if may_fail else command)
        if code and not may_fail:
            raise HostError(f"'{shlex.join(command)}' failed: {(error_output or output).strip()}")


def poll(
    read: Callable[[], _ResultT], is_done: Callable[[_ResultT], bool], timeout_s: float, interval_s: float
) -> _ResultT:
    """Return the first result that is done, or the last one after ``timeout_s`` seconds. Reads at least once."""
    deadline = time.monotonic() + timeout_s
    result = read()
    while not is_done(result) and time.monotonic() < deadline:
        time.sleep(interval_s)
        result = read()
    return result


def read_arguments(pid: int) -> list[str]:
    """Return the command line of a process; empty if there is none. Process 0 has none."""
    try:
        with open(f"/proc/{pid:d}/cmdline", "rb") as file:
            return decode_text(file.read()).split("\0")[:-1]
    except OSError:
        return []


def read_environment(pid: int) -> dict[str, str]:
    """Return the environment that a process was started with; empty if it cannot be read."""
    try:
        with open(f"/proc/{pid:d}/environ", "rb") as file:
            entries = decode_text(file.read()).split("\0")
    except OSError:
        return {}
    return dict(entry.split("=", 1) for entry in entries if "=" in entry)
