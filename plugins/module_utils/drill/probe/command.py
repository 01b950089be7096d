# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A probe that runs any command, for systems that have a client program but no probe of their own.

``command`` runs for each attempt, and succeeds with exit status 0. With ``read_command``, the attempts are writes:
``{number}`` is the number to write, and ``{run}`` is the id of the run. Afterwards, ``read_command`` prints the
stored numbers, separated by white space.
"""

from __future__ import annotations

import os
import selectors
import signal
import subprocess
from collections.abc import Sequence
from typing import Optional

from ...trust.commands import describe_unsafe_command
from ...trust.files import format_refusal
from ..model import Outcome
from .prober import AttemptResult, ReadError, ReadRequest, WriteProber

READ_SECONDS = 60


def fill_placeholders(command: Sequence[str], number: int, run_id: str) -> list[str]:
    """Return the command with its placeholders filled in; no shell is involved."""
    return [word.replace("{number}", str(number)).replace("{run}", run_id) for word in command]


class CommandProber(WriteProber):
    """Starts one process per attempt. Each costs a few milliseconds of processor time, so use a long interval."""

    def open(self) -> None:
        """Read the command from the options."""
        self.command = list(self.spec.options["command"])
        if reason := describe_unsafe_command(self.command):
            raise PermissionError(format_refusal(f"the probe {self.spec.name} would run", reason))
        self.processes: dict[int, tuple[subprocess.Popen[bytes], int]] = {}
        self.killed: list[subprocess.Popen[bytes]] = []

    def send(self, seq: int) -> None:
        """Start the command of a slot."""
        self.killed = [process for process in self.killed if process.poll() is None]
        read_end, write_end = os.pipe()
        try:
            # The child holds the write end of a pipe. So the read end becomes readable when the child exits.
            process = subprocess.Popen(  # noqa: S603 - the operator's own probe
                fill_placeholders(self.command, seq, self.run_id),
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                start_new_session=True,
                pass_fds=(write_end,),
            )
        except OSError as error:
            os.close(read_end)
            self.runner.report_outcome(seq, Outcome.LOCAL, {"why": str(error)})
            return
        finally:
            os.close(write_end)
        self.processes[seq] = (process, read_end)
        self.runner.watch(read_end, selectors.EVENT_READ, lambda _mask: self._on_exit(seq))

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Kill the process group of an attempt that has timed out."""
        entry = self.processes.pop(seq, None)
        if entry is not None:
            process, read_end = entry
            self._close_pipe(read_end)
            try:
                os.killpg(process.pid, signal.SIGKILL)
            except ProcessLookupError:
                pass
            self.killed.append(process)
        return None

    def close(self) -> None:
        """Kill all remaining processes, and wait for them."""
        for seq in list(self.processes):
            self.abandon(seq)
        for process in self.killed:
            process.wait()

    def _on_exit(self, seq: int) -> None:
        process, read_end = self.processes.pop(seq)
        self._close_pipe(read_end)
        # The process is already exiting, so this returns at once.
        code = process.wait()
        if code == 0:
            self.runner.report_outcome(seq, Outcome.OK)
        else:
            self.runner.report_outcome(seq, Outcome.WRONG, {"why": f"exit status {code}"})

    def _close_pipe(self, descriptor: int) -> None:
        self.runner.unwatch(descriptor)
        os.close(descriptor)


def read_numbers(request: ReadRequest) -> list[int]:
    """Run ``read_command`` and take its numbers. Raises ReadError."""
    command = fill_placeholders(request.spec.options["read_command"], 0, request.run_id)
    if reason := describe_unsafe_command(command, os.curdir):
        raise ReadError(format_refusal("read_command would run", reason))
    try:
        result = subprocess.run(  # noqa: S603 - the operator's own probe
            command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=READ_SECONDS, check=False
        )
    except subprocess.TimeoutExpired:
        raise ReadError(f"{command[0]} did not end within {READ_SECONDS} s") from None
    if result.returncode != 0:
        raise ReadError(f"{command[0]} ended with {result.returncode}: {result.stderr.strip()[:200]}")
    words = result.stdout.split()
    if not all(word.isdigit() for word in words):
        raise ReadError(f"{command[0]} must print only numbers, but printed {result.stdout.strip()[:60]!r}")
    return [int(word) for word in words]
