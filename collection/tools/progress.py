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
USUAL = ROOT / "collection" / "tools" / "usual_seconds.json"
MEASURED = Path("build", "usual_seconds.json")

#: The line that a drill prints with its verdict. It is shown as soon as it is there.
RESULT = re.compile(r"^(?:PASS|FAIL|INCONCLUSIVE|MEASURED)  \S")

LONGEST_LINE = 10_000
SIGN_OF_LIFE_SECONDS = 15.0

HEADER = re.compile(r"^(?:PLAY|TASK|RUNNING HANDLER) \[(.*)\] \*{3,}$")
OUTCOME = re.compile(r"^(ok|changed|fatal|failed): \[([^\]]+)\]")
RECAP = re.compile(r"^(\S+) +: ok=\d+ .*\bunreachable=(\d+) +failed=(\d+)")
#: Colours and the like; the clock that the lab driver puts before its lines.
NOISE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]|^lab +[\d.]+s +")


def clock(seconds: float) -> str:
    """Minutes and seconds: 1:05."""
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def shorten(text: str, limit: int) -> str:
    """At most ``limit`` characters, an ellipsis for the rest."""
    return text if len(text) <= limit else text[: limit - 1] + "…"


@dataclass
class Outcome:
    """What a task came to on a host, with the indented lines that Ansible prints below it."""

    word: str
    host: str
    task: str
    lines: list[str] = field(default_factory=list)

    def value(self, name: str) -> str:
        """Return a field of the result, read from Ansible's YAML; empty where there is none."""
        indent = self.lines[0][: -len(self.lines[0].lstrip())] if self.lines else ""
        found: list[str] = []
        for line in self.lines:
            if found and line.strip() and not line.startswith((indent + " ", indent + "- ")):
                break
            if found or line.startswith(f"{indent}{name}:"):
                found.append(line.strip())
        first, *rest = found or [""]
        first = first[len(name) + 1 :].strip()
        if first[:1] in ("|", ">"):
            return "\n".join(rest).strip()
        text = " ".join([first, *rest]).strip()
        return text[1:-1].replace("''", "'") if text[:1] in ("'", '"') else text

    def reason(self) -> list[str]:
        """Why it failed: the message, and the end of what the program said, if there was one."""
        said = self.value("stderr") or self.value("module_stderr") or self.value("stdout")
        lines = (self.value("msg") or self.value("censored")).splitlines()[:10] + said.splitlines()[-5:]
        return [shorten(line, 500) for line in dict.fromkeys(lines) if line]


class Output:
    """Reads what a command prints: Ansible's output by its meaning, any other by its last line. Touches nothing."""

    def __init__(self) -> None:
        self.now = ""
        self._unfinished = b""
        self._in_play = False
        self._task = ""
        self._outcome: Outcome | None = None
        self._failures: list[Outcome] = []
        self._failures_before = 0
        self._last_lines: deque[str] = deque(maxlen=8)

    def feed(self, data: bytes) -> list[str]:
        """Take the next piece, cut anywhere. Return the results of drills in it."""
        *lines, unfinished = (self._unfinished + data).split(b"\n")
        self._unfinished = unfinished[:LONGEST_LINE]
        return [result for line in lines for result in self._read(line[:LONGEST_LINE].decode(errors="replace"))]

    def end(self) -> list[str]:
        """Read what nothing follows: a last line that was not ended. Return the results of drills."""
        return self.feed(b"\n")

    def why(self) -> list[str]:
        """Return what failed: the last failed tasks with hosts and messages, or the last lines if no task did."""
        found: dict[tuple[str, ...], list[str]] = {}
        for failure in self._failures:
            found.setdefault((failure.task, *failure.reason()), []).append(failure.host)
        if not found:
            return list(self._last_lines)
        return [
            line
            for (task, *reason), hosts in list(found.items())[-2:]
            for line in (f'Task "{task}" on {", ".join(dict.fromkeys(hosts))}:', *(f"  {text}" for text in reason))
        ]

    def _read(self, raw: str) -> Iterable[str]:
        # what a carriage return has overwritten is of no interest, and nothing may reach the terminal but text
        text = NOISE.sub("", raw.rstrip("\r").rpartition("\r")[2].expandtabs())
        line = "".join(char if char.isprintable() else " " for char in text).rstrip()
        if not line or line[0] == " ":
            if self._outcome:
                self._outcome.lines.append(line)
            elif line:
                self._plain(line)
            return
        done, self._outcome = self._outcome, None
        if RESULT.match(line):
            yield line
        if header := HEADER.match(line):
            if not self._in_play:
                self._failures_before = len(self._failures)
            self._in_play = True
            self.now = self._task = header[1]
        elif outcome := OUTCOME.match(line):
            self._outcome = Outcome(outcome[1], outcome[2], self._task)
            if outcome[1] in ("fatal", "failed"):
                self._failures.append(self._outcome)
        elif line == "...ignoring" and done:
            self._forgive(lambda failure: (failure.task, failure.host) == (done.task, done.host))
        elif line.startswith("PLAY RECAP"):
            self._in_play = False
        elif recap := RECAP.match(line):
            # a host that ended well was rescued from its failures
            if recap[2] == recap[3] == "0":
                self._forgive(lambda failure: failure.host.split(" -> ")[0] == recap[1])
        else:
            self._plain(line)

    def _plain(self, line: str) -> None:
        self._last_lines.append(shorten(line, 500))
        if not self._in_play:
            self.now = line.strip()

    def _forgive(self, is_harmless: Callable[[Outcome], bool]) -> None:
        """Forget failures of this run of Ansible; those of runs before it stay."""
        recent = self._failures[self._failures_before :]
        self._failures[self._failures_before :] = [failure for failure in recent if not is_harmless(failure)]


class Screen:
    """Lines that stay, and one that says what happens now: updated in place on a terminal, elsewhere printed seldom."""

    def __init__(self, stream: TextIO, seconds: Callable[[], float] = time.monotonic) -> None:
        self._stream = stream
        self._seconds = seconds
        self._is_terminal = stream.isatty() and os.environ.get("TERM") != "dumb"
        self._printed_at = seconds()

    def say(self, line: str) -> None:
        """Print a line that stays."""
        self._write(f"\r\x1b[K{line}\n" if self._is_terminal else f"{line}\n")

    def now(self, line: str) -> None:
        """Show what happens now."""
        if self._is_terminal:
            # some terminals do not know their width
            width = os.get_terminal_size(self._stream.fileno()).columns or 80
            self._write(f"\r\x1b[K{shorten(line, width - 1)}")
        elif self._seconds() - self._printed_at >= SIGN_OF_LIFE_SECONDS:
            self.say(shorten(line, 120))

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


class Running:
    """A step that has been started. Its output goes to the end of ``log``, which only its owner can read."""

    def __init__(self, step: Step, log: Path, screen: Screen) -> None:
        self._step = step
        self._screen = screen
        self._started = time.monotonic()
        self._output = Output()
        usual = usual_seconds([step.title])
        screen.say(step.title + (f" (usually {clock(usual)})" if usual else ""))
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

    def look(self) -> int | None:
        """Show what is new. Return the exit code once the command has ended, as a shell has it."""
        # asked before reading, so that its last words are not missed
        code = self.process.poll()
        results = self._output.feed(self._log.read()) + (self._output.end() if code is not None else [])
        seconds = time.monotonic() - self._started
        for result in results:
            self._screen.say(f"  {clock(seconds):>5}  {result}")
        if code is None:
            self._screen.now(f"  {clock(seconds):>5}  {self._output.now}")
            return None
        self._log.close()
        if code == 0:
            remember(self._step.title, seconds)
        self._screen.say(f"  {clock(seconds):>5}  {'done' if code == 0 else 'FAILED'}")
        return code if code >= 0 else 128 - code

    def why(self) -> list[str]:
        """Return what failed, for people."""
        return self._output.why()


def run(step: Step, log: Path, screen: Screen) -> int:
    """Run a step to its end and return its exit code. After a failure, say what failed and where the log is.

    Ctrl-C reaches the command as well as us; we wait until it has cleaned up. SIGTERM is handed on.
    """
    interrupted = False

    def note(_number: int, _frame: object) -> None:
        nonlocal interrupted
        interrupted = True

    before = signal.signal(signal.SIGINT, note)
    running = Running(step, log, screen)
    before_term = signal.signal(signal.SIGTERM, lambda number, _frame: running.process.send_signal(number))
    try:
        while (code := running.look()) is None:
            time.sleep(0.2)
    finally:
        signal.signal(signal.SIGINT, before)
        signal.signal(signal.SIGTERM, before_term)
    if interrupted:
        screen.say("Interrupted.")
        return code or 130
    if code:
        for line in ["", f"Failed: {step.title}", *(f"  {line}" for line in running.why()), f"Full log: {log}"]:
            screen.say(line)
    return code


def _seconds_by_title(path: Path) -> dict[str, float]:
    try:
        return dict(json.loads(path.read_text(encoding="utf-8")))
    except (OSError, ValueError):
        return {}


def usual_seconds(titles: Sequence[str]) -> float | None:
    """Return how long these steps usually take together; None if that is not known of each."""
    known = {**_seconds_by_title(USUAL), **_seconds_by_title(MEASURED)}
    return sum(known[title] for title in titles) if set(titles) <= known.keys() else None


def remember(title: str, seconds: float) -> None:
    """Keep how long a step took on this machine."""
    known = {**_seconds_by_title(MEASURED), title: round(seconds, 1)}
    MEASURED.parent.mkdir(exist_ok=True)
    fresh = MEASURED.with_suffix(f".{os.getpid()}")
    fresh.write_text(json.dumps(known, indent=1, sort_keys=True) + "\n", encoding="utf-8")
    fresh.replace(MEASURED)


if __name__ == "__main__":
    sys.exit(run(Step(sys.argv[2], sys.argv[3:]), Path(sys.argv[1]), Screen(sys.stdout)))
