# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule as a program, for shell scripts: ``PROGRAM APPROVAL COMMAND...``.

To start Python would cost more than a health check. So the answer "yes" is kept in the file APPROVAL, as a test for
the shell. It passes while the command and each of its files are unchanged. With the command in "$@", a script asks::

    { [ -s "$approval" ] && . "$approval"; } || PROGRAM "$approval" "$@"
"""

from __future__ import annotations

import contextlib
import os
import shlex
import sys
from collections.abc import Sequence

from .commands import describe_unsafe_command
from .files import Evidence


def main(arguments: Sequence[str]) -> int:
    """Return 0 if root may run the command in /. Otherwise print why not, and return 1."""
    path, *command = arguments
    evidence: Evidence = {}
    if reason := describe_unsafe_command(command, evidence=evidence):
        sys.stdout.buffer.write(os.fsencode(f"{reason}\n"))
        return 1
    _save_approval(path, _format_approval(command, evidence))
    return 0


def _format_approval(command: Sequence[str], evidence: Evidence) -> str:
    """The time of the last change is new after each write, chmod, chown and setfacl: see inode(7)."""
    stamps = ""
    for status in evidence.values():
        seconds, nanoseconds = divmod(status.st_ctime_ns, 10**9)
        stamps += f"{status.st_dev}:{status.st_ino}:{seconds}.{nanoseconds:09},"
    read_stamps = f"LC_ALL=C stat --printf=%d:%i:%.9Z, -- {shlex.join(evidence)} 2>&1"
    return f'[ "$*" = {shlex.quote(" ".join(command))} ] && [ "$({read_stamps})" = "{stamps}" ]\n'


def _save_approval(path: str, text: str) -> None:
    temporary = f"{path}.{os.getpid()}"
    try:
        with open(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
            file.write(os.fsencode(text))
        os.replace(temporary, path)
    except OSError:  # A full /run must not fail a check. The script asks again.
        with contextlib.suppress(OSError):
            os.unlink(temporary)
