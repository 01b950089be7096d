# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ``ansible-playbook`` in the sandbox, shows its progress, and tells what it has changed or why it has failed."""

from __future__ import annotations

import contextlib
import json
import re
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ..lab.errors import log_progress
from .sandbox import EXCHANGE, Sandbox

_PROGRESS_SECONDS = 20
_POLL_SECONDS = 0.2
LONGEST_CAUSE = 1500
#: the keys of an event that may show a secret
_TEXTS = ("task", "message", "text")
#: Of the hosts that a role stops, only the last one has the reason.
_WITHOUT_REASON = "has the reason."


class PlaybookRun:
    """One process of Ansible. Its output goes to ``NAME.log`` in ``log_directory``."""

    def __init__(
        self,
        sandbox: Sandbox,
        copy: Path,
        name: str,
        log_directory: Path,
        arguments: Sequence[str],
        *,
        environment: Mapping[str, str] | None = None,
    ) -> None:
        self._sandbox = sandbox
        self._events = f"{name}.events"
        self.log = log_directory / f"{name}.log"
        #: where a drill writes its report in the sandbox
        self._drill_report = f"{EXCHANGE / name}/report.html"
        command = [
            *("ansible-playbook", f"--inventory={sandbox.repository.inventory}"),
            *(f"--extra-vars=@{EXCHANGE}/variables.json", *arguments),
        ]
        variables = {**(environment or {}), "REHEARSAL_EVENTS": str(EXCHANGE / self._events)}
        self.began_ns = time.time_ns()
        self.process = sandbox.start(copy, command, self.log, **variables)

    def wait(self, *, shows_output: bool = False) -> bool:
        """Return whether the run has succeeded. An interrupt ends it."""
        try:
            if shows_output:
                self._show_output()
            while self.process.poll() is None:
                try:
                    self.process.wait(_PROGRESS_SECONDS)
                except subprocess.TimeoutExpired:
                    tasks = self.list_events("task")
                    log_progress(f"  {tasks[-1]['task'] if tasks else 'Ansible starts'}")
        finally:
            self.stop()
        return self.process.returncode == 0

    def _show_output(self) -> None:
        """Print whole lines of the log until the run ends. A part of a line may be a part of a secret."""
        unfinished = ""
        is_running = True
        with self.log.open(encoding="utf-8", errors="replace") as log:
            while is_running:
                is_running = self.process.poll() is None
                lines, end, unfinished = (unfinished + log.read()).rpartition("\n")
                if end:
                    report = f"{self.log.parents[1]}/report.html"
                    print(self._sandbox.mask(lines).replace(self._drill_report, report), flush=True)
                time.sleep(_POLL_SECONDS if is_running else 0)

    def stop(self) -> None:
        """End the run, with all processes that it has started. Take the secrets out of its log."""
        self.process.kill()
        self.process.wait()
        self.log.write_text(self._sandbox.mask(self.read_output()), encoding="utf-8")

    def read_output(self) -> str:
        """Return what Ansible has printed."""
        return self.log.read_text(encoding="utf-8", errors="replace")

    def list_events(self, *kinds: str) -> list[Any]:
        """Return what the callback rehearsal_events has recorded, in order."""
        events = []
        for line in self._sandbox.read_file(self._events).splitlines():
            with contextlib.suppress(ValueError):  # The last line may be unfinished.
                events.append(json.loads(line))
        return [
            {**event, **{key: self._sandbox.mask(event[key]) for key in _TEXTS if key in event}}
            for event in events
            if event["kind"] in kinds
        ]

    def list_changes(self) -> dict[str, list[str]]:
        """Return task -> the hosts that it has changed."""
        changes: dict[str, set[str]] = {}
        for event in self.list_events("changed"):
            changes.setdefault(event["task"], set()).add(event["host"])
        return {task: sorted(hosts) for task, hosts in changes.items()}

    def list_hosts(self) -> list[str]:
        """Return the hosts of the recap."""
        return [event["host"] for event in self.list_events("recap")]

    def describe_failure(self) -> str:
        """Return the task that has failed with its message, or else the end of the output."""
        output = self.read_output().strip()
        if clusters := describe_failed_clusters(output):
            return clusters[:LONGEST_CAUSE]
        failed_hosts = [event["host"] for event in self.list_events("recap") if event["has_failed"]]
        last = {event["host"]: event for event in self.list_events("failed") if event["host"] in failed_hosts}
        causes: dict[tuple[str, str], list[str]] = {}
        for host, event in last.items():
            causes.setdefault((event["task"], " ".join(event["message"].split())), []).append(host)
        sentences = [
            f"'{task}' on {', '.join(hosts)}: {message}"
            for (task, message), hosts in causes.items()
            if len(causes) == 1 or not message.endswith(_WITHOUT_REASON)
        ]
        if sentences:
            return " ".join(sentences)[:LONGEST_CAUSE]
        # An error that ends the whole run stands after the last heading.
        return re.split(r"(?m)^(?:PLAY|TASK) \[.*\n", output)[-1].strip()[:LONGEST_CAUSE]


def describe_failed_clusters(output: str) -> str:
    """Return the failures that a playbook for several clusters has rescued, and has printed at its end."""
    sections = re.findall(r"(?ms)^=== Failed: ([^\n]*?)[ =]*\n(.*?)\n\n", output)
    return " ".join(f"{title}: {' '.join(text.split())}" for title, text in sections)
