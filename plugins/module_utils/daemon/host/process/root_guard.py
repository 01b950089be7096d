# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets each task ask whether root may run its command, directly before it does.

The daemon cannot look itself: its sandbox hides /home, and a file server that hangs must not block the worker.
"""

from __future__ import annotations

import hashlib
import os
import shlex
import sys
from collections.abc import Sequence

from ....programs.sources import PROGRAM_PATH, collect_sources
from ....trust.files import describe_unsafe_files

#: The output of a task begins like this if its command was not run.
NOT_RUN = "cannot run"
REFUSED = f"{NOT_RUN} it as root"
#: The guard prints this directly before it runs the command. The task's own time begins then.
STARTED = "root-guard:started"
#: A task has at least this long until then. The first question starts Python, which a busy machine delays.
START_LIMIT_S = 5
#: The daemon's own calls, by name.
_SYSTEM_TOOLS = ("systemctl", "reboot")
#: Only root owns /. $0 is the approval: see trust/approval.py. SIGPIPE is ignored, as the daemon may have ended.
_SCRIPT = """\
if [ -O / ] && ! {{ [ -s "$0" ] && . "$0"; }}; then
    reason=$({rule} "$0" "$@" 2>&1) || {{ echo "{refused}: $reason"; exit 126; }}
fi
case $1 in /*) [ -x "$1" ] || {{ echo "{not_run} $1: it is missing, or not executable"; exit 126; }} ;; esac
trap '' PIPE; printf {started} 2>/dev/null; trap - PIPE
exec "$@" {redirection}"""


class RootGuard:
    """Has a copy of the rule in the runtime directory, so that a service still stops if the zipapp is damaged."""

    def __init__(self, runtime_directory: str) -> None:
        self._directory = os.path.abspath(os.path.join(runtime_directory, "trust"))
        self._sources = collect_sources("trust.approval")
        self._is_written = False

    def wrap(self, argv: Sequence[str], *, keeps_output: bool) -> tuple[str, ...]:
        """Return the arguments of a task with the question in front of its command."""
        start = argv.index("--") + 1 if argv[0] == "systemd-run" else 0
        command = argv[start:]
        if command[0] in _SYSTEM_TOOLS:
            return tuple(argv)
        rule, approval = self._find_rule(hashlib.sha256(os.fsencode(shlex.join(command))).hexdigest()[:16])
        script = _SCRIPT.format(
            rule=shlex.join([sys.executable, "-IS", *rule]),
            not_run=NOT_RUN,
            refused=REFUSED,
            started=STARTED,
            redirection="" if keeps_output else ">/dev/null 2>&1",
        )
        return (*argv[:start], "/bin/sh", "-c", script, approval, *command)

    def _find_rule(self, name: str) -> tuple[list[str], str]:
        """Return the arguments for Python, and the path of an approval."""
        try:
            if not (self._is_written and os.path.isdir(self._directory)):
                self._write_rule()
        except OSError:  # The directory is full, or was removed. Then each task asks the zipapp.
            code = f"import sys; sys.path.insert(0, {PROGRAM_PATH!r})\n{self._sources['__main__.py'].decode()}"
            return ["-c", code], f"{os.devnull}/none"
        return [self._directory], f"{self._directory}/{name}.approval"

    def _write_rule(self) -> None:
        self._is_written = False
        os.makedirs(self._directory, 0o700, exist_ok=True)
        if reason := describe_unsafe_files([self._directory]):
            raise PermissionError(reason)
        # The rule of an earlier version has given these.
        for name in os.listdir(self._directory):
            if name.endswith(".approval"):
                os.unlink(f"{self._directory}/{name}")
        for name, content in self._sources.items():
            path = f"{self._directory}/{name}"
            os.makedirs(os.path.dirname(path), 0o700, exist_ok=True)
            with open(path, "wb") as file:
                file.write(content)
        self._is_written = True
