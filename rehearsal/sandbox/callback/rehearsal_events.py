# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Callback: writes tasks, changes and failures as lines of JSON, for the class ``PlaybookRun``."""

from __future__ import annotations

import json
import os
import time
from typing import Any

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = r"""
name: rehearsal_events
type: notification
short_description: Record the tasks, changes and failures of a run
description: Appends to the file in the environment variable REHEARSAL_EVENTS.
"""


def _write_event(kind: str, **values: object) -> None:
    with open(os.environ["REHEARSAL_EVENTS"], "a", encoding="utf-8") as file:
        file.write(json.dumps({"kind": kind, **values}) + "\n")


def _write_result(kind: str, result: Any, **values: object) -> None:
    _write_event(kind, host=result.host.get_name(), task=result.task.get_name().strip(), **values)


class CallbackModule(CallbackBase):
    """Ansible has taken out of a result what ``no_log`` hides."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "rehearsal_events"
    CALLBACK_NEEDS_ENABLED = True

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        """Record the progress."""
        _write_event("task", task=task.get_name().strip(), at_ns=time.time_ns())

    def v2_playbook_on_handler_task_start(self, task: Any) -> None:
        """Record that as any other task."""
        self.v2_playbook_on_task_start(task, is_conditional=False)

    def v2_runner_on_ok(self, result: Any) -> None:
        """Record a change."""
        if result.is_changed():
            _write_result("changed", result)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        """Record why a task has failed. That of a loop has the reason in its items."""
        entries = [
            entry for entry in result.result.get("results", ()) if isinstance(entry, dict) and entry.get("failed")
        ]
        first = entries[0] if entries else result.result
        texts = [str(first[key]) for key in ("msg", "stderr", "module_stderr", "censored") if first.get(key)]
        if not ignore_errors:
            _write_result("failed", result, message=" ".join(texts) or "it gave no reason")

    def v2_runner_on_unreachable(self, result: Any) -> None:
        """Record that as a failure."""
        self.v2_runner_on_failed(result)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        """Record which hosts have ended with a failure. A rescue may have handled the others."""
        for host in sorted(stats.processed):
            summary = stats.summarize(host)
            _write_event("recap", host=host, has_failed=bool(summary["failures"] or summary["unreachable"]))
