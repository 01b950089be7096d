#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command with its output in a log file, and shows what it does now, for how long, and what failed.

Usage: ``progress.py LOG TITLE COMMAND [ARGUMENT...]``. The exit code is the command's.
Standard library only: it also runs what makes the virtual environment.
"""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
import time
from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TextIO

ROOT = Path(__file__).resolve().parents[2]
#: Seconds by title of a step. What this machine took the last time counts more than what is committed.
DEFAULT_DURATIONS = ROOT / "collection" / "tools" / "usual_seconds.json"
LOCAL_DURATIONS = Path("build", "usual_seconds.json")

#: The line that a drill prints with its verdict. It is shown as soon as it is there.
RESULT = re.compile(r"^(?:PASS|FAIL|INCONCLUSIVE|PARTLY TESTED|MEASURED)  \S")

LONGEST_LINE = 10_000
STATUS_INTERVAL_SECONDS = 15.0

HEADER = re.compile(r"^(?:PLAY|TASK|RUNNING HANDLER) \[(.*)\] \*{3,}$")
OUTCOME = re.compile(r"^(ok|changed|fatal|failed): \[([^\]]+)\]")
RECAP = re.compile(r"^(\S+) +: ok=\d+ .*\bunreachable=(\d+) +failed=(\d+)")
#: Colours and the like; the clock that the lab driver puts before its lines.
NOISE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]|^lab +[\d.]+s +")


def format_duration(seconds: float) -> str:
    """Format seconds as minutes and seconds, for example 1:05."""
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def shorten(text: str, limit: int) -> str:
    """Cut a text to ``limit`` characters, and mark the cut with an ellipsis."""
    return text if len(text) <= limit else text[: limit - 1] + "…"


@dataclass
class TaskResult:
    """The result of a task on a host, with the indented lines that Ansible prints below it."""

    status: str
    host: str
    task: str
    lines: list[str] = field(default_factory=list)

    def read_field(self, name: str) -> str:
        """Return a field of the result, read from Ansible's YAML; empty where there is none."""
        indent = self.lines[0][: -len(self.lines[0].lstrip())] if self.lines else ""
        field_lines: list[str] = []
        for line in self.lines:
            if field_lines and line.strip() and not line.startswith((indent + " ", indent + "- ")):
                break
            if field_lines or line.startswith(f"{indent}{name}:"):
                field_lines.append(line.strip())
        first, *rest = field_lines or [""]
        first = first[len(name) + 1 :].strip()
        if first[:1] in ("|", ">"):
            return "\n".join(rest).strip()
        text = " ".join([first, *rest]).strip()
        return text[1:-1].replace("''", "'") if text[:1] in ("'", '"') else text

    def describe_error(self) -> list[str]:
        """Return the error message and the last lines of the program's output."""
        output = self.read_field("stderr") or self.read_field("module_stderr") or self.read_field("stdout")
        lines = (self.read_field("msg") or self.read_field("censored")).splitlines()[:10] + output.splitlines()[-5:]
        return [shorten(line, 500) for line in dict.fromkeys(lines) if line]


class OutputParser:
    """Finds the current task and the failures in Ansible's output. Of other output it keeps the last lines."""

    def __init__(self) -> None:
        self.activity = ""
        self._unfinished = b""
        self._in_play = False
        self._task = ""
        self._outcome: TaskResult | None = None
        self._failures: list[TaskResult] = []
        self._failures_before = 0
        self._last_lines: deque[str] = deque(maxlen=8)

    def feed(self, data: bytes) -> list[str]:
        """Take the next piece, cut anywhere. Return the results of drills in it."""
        *lines, unfinished = (self._unfinished + data).split(b"\n")
        self._unfinished = unfinished[:LONGEST_LINE]
        return [result for line in lines for result in self._parse_line(line[:LONGEST_LINE].decode(errors="replace"))]

    def flush(self) -> list[str]:
        """Parse a last line that has no newline. Return the results of drills in it."""
        return self.feed(b"\n")

    def describe_failure(self) -> list[str]:
        """Return what failed: the last failed tasks with hosts and messages, or the last lines if no task did."""
        hosts_by_failure: dict[tuple[str, ...], list[str]] = {}
        for failure in self._failures:
            hosts_by_failure.setdefault((failure.task, *failure.describe_error()), []).append(failure.host)
        if not hosts_by_failure:
            return list(self._last_lines)
        return [
            line
            for (task, *reason), hosts in list(hosts_by_failure.items())[-2:]
            for line in (f'Task "{task}" on {", ".join(dict.fromkeys(hosts))}:', *(f"  {text}" for text in reason))
        ]

    def _parse_line(self, raw: str) -> Iterable[str]:
        # what a carriage return has overwritten is of no interest, and nothing may reach the terminal but text
        text = NOISE.sub("", raw.rstrip("\r").rpartition("\r")[2].expandtabs())
        line = "".join(char if char.isprintable() else " " for char in text).rstrip()
        if not line or line[0] == " ":
            if self._outcome:
                self._outcome.lines.append(line)
            elif line:
                self._record_plain_line(line)
            return
        previous = self._outcome
        self._outcome = None
        if RESULT.match(line):
            yield line
        if header := HEADER.match(line):
            if not self._in_play:
                self._failures_before = len(self._failures)
            self._in_play = True
            self.activity = self._task = header[1]
        elif outcome := OUTCOME.match(line):
            self._outcome = TaskResult(outcome[1], outcome[2], self._task)
            if outcome[1] in ("fatal", "failed"):
                self._failures.append(self._outcome)
        elif line == "...ignoring" and previous:
            self._discard_failures(lambda failure: (failure.task, failure.host) == (previous.task, previous.host))
        elif line.startswith("PLAY RECAP"):
            self._in_play = False
        elif recap := RECAP.match(line):
            # If the recap shows no failure for a host, its failures were rescued.
            if recap[2] == recap[3] == "0":
                self._discard_failures(lambda failure: failure.host.split(" -> ")[0] == recap[1])
        else:
            self._record_plain_line(line)

    def _record_plain_line(self, line: str) -> None:
        self._last_lines.append(shorten(line, 500))
        if not self._in_play:
            self.activity = line.strip()

    def _discard_failures(self, is_harmless: Callable[[TaskResult], bool]) -> None:
        """Forget failures of this run of Ansible; those of runs before it stay."""
        recent = self._failures[self._failures_before :]
        self._failures[self._failures_before :] = [failure for failure in recent if not is_harmless(failure)]


class Screen:
    """Prints lines and a status. On a terminal the status is updated in place, elsewhere it is printed at intervals."""

    def __init__(self, stream: TextIO, seconds: Callable[[], float] = time.monotonic) -> None:
        self._stream = stream
        self._seconds = seconds
        self._is_terminal = stream.isatty() and os.environ.get("TERM") != "dumb"
        self._printed_at = seconds()

    def print_line(self, line: str) -> None:
        """Print a line that stays."""
        self._write(f"\r\x1b[K{line}\n" if self._is_terminal else f"{line}\n")

    def show_status(self, line: str) -> None:
        """Show what happens now."""
        if self._is_terminal:
            # some terminals do not know their width
            width = os.get_terminal_size(self._stream.fileno()).columns or 80
            self._write(f"\r\x1b[K{shorten(line, width - 1)}")
        elif self._seconds() - self._printed_at >= STATUS_INTERVAL_SECONDS:
            self.print_line(shorten(line, 120))

    def _write(self, text: str) -> None:
        self._stream.write(text)
        self._stream.flush()
        self._printed_at = self._seconds()


@dataclass(frozen=True)
class Step:
    """A command with the title that people see. ``environment`` is added to ours."""

    title: str
    command: Sequence[str]
    environment: Mapping[str, str] = field(default_factory=dict)


class RunningStep:
    """A step that has been started. Its output goes to the end of ``log``, which only its owner can read."""

    def __init__(self, step: Step, log: Path, screen: Screen) -> None:
        self._step = step
        self._screen = screen
        self._started = time.monotonic()
        self._output = OutputParser()
        usual = estimate_seconds([step.title])
        screen.print_line(step.title + (f" (usually {format_duration(usual)})" if usual else ""))
        log.parent.mkdir(parents=True, exist_ok=True)
        with open(os.open(log, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600), "ab") as target:
            target.write(f"\n=== {step.title}\n".encode())
            target.flush()
            # A file and no pipe: a service that the command leaves behind may keep it open.
            self._log = log.open("rb")
            self._log.seek(0, os.SEEK_END)
            self.process = subprocess.Popen(
                step.command,
                stdin=subprocess.DEVNULL,
                stdout=target,
                stderr=subprocess.STDOUT,
                env={**os.environ, **step.environment},
            )

    def poll(self) -> int | None:
        """Show what is new. Return the exit code once the command has ended, as a shell has it."""
        # Poll before reading, so that the last output is not missed.
        code = self.process.poll()
        results = self._output.feed(self._log.read()) + (self._output.flush() if code is not None else [])
        seconds = time.monotonic() - self._started
        for result in results:
            self._screen.print_line(f"  {format_duration(seconds):>5}  {result}")
        if code is None:
            self._screen.show_status(f"  {format_duration(seconds):>5}  {self._output.activity}")
            return None
        self._log.close()
        if code == 0:
            save_duration(self._step.title, seconds)
        self._screen.print_line(f"  {format_duration(seconds):>5}  {'done' if code == 0 else 'FAILED'}")
        return code if code >= 0 else 128 - code

    def describe_failure(self) -> list[str]:
        """Return what failed, for people."""
        return self._output.describe_failure()


def run_step(step: Step, log: Path, screen: Screen) -> int:
    """Run a step to its end and return its exit code. After a failure, say what failed and where the log is.

    Ctrl-C reaches the command as well as us; we wait until it has cleaned up. SIGTERM is handed on.
    """
    interrupted = False

    def handle_interrupt(_number: int, _frame: object) -> None:
        nonlocal interrupted
        interrupted = True

    old_sigint = signal.signal(signal.SIGINT, handle_interrupt)
    running = RunningStep(step, log, screen)
    old_sigterm = signal.signal(signal.SIGTERM, lambda number, _frame: running.process.send_signal(number))
    try:
        while (code := running.poll()) is None:
            time.sleep(0.2)
    finally:
        signal.signal(signal.SIGINT, old_sigint)
        signal.signal(signal.SIGTERM, old_sigterm)
    if interrupted:
        screen.print_line("Interrupted.")
        return code or 130
    if code:
        for line in [
            "",
            f"Failed: {step.title}",
            *(f"  {line}" for line in running.describe_failure()),
            f"Full log: {log}",
        ]:
            screen.print_line(line)
    return code


def _read_durations(path: Path) -> dict[str, float]:
    try:
        return dict(json.loads(path.read_text(encoding="utf-8")))
    except (OSError, ValueError):
        return {}


def estimate_seconds(titles: Sequence[str]) -> float | None:
    """Return how long these steps usually take together; None if that is not known of each."""
    durations = {**_read_durations(DEFAULT_DURATIONS), **_read_durations(LOCAL_DURATIONS)}
    return sum(durations[title] for title in titles) if set(titles) <= durations.keys() else None


def save_duration(title: str, seconds: float) -> None:
    """Save how long a step took on this machine."""
    durations = {**_read_durations(LOCAL_DURATIONS), title: round(seconds, 1)}
    LOCAL_DURATIONS.parent.mkdir(exist_ok=True)
    temporary = LOCAL_DURATIONS.with_suffix(f".{os.getpid()}")
    temporary.write_text(json.dumps(durations, indent=1, sort_keys=True) + "\n", encoding="utf-8")
    temporary.replace(LOCAL_DURATIONS)


if __name__ == "__main__":
    sys.exit(run_step(Step(sys.argv[2], sys.argv[3:]), Path(sys.argv[1]), Screen(sys.stdout)))
