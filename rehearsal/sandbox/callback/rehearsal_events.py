# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Callback: writes tasks, changes, diffs and failures as lines of JSON, for the class ``PlaybookRun``."""

from __future__ import annotations

import json
import os
import time
from typing import Any

from ansible.plugins.callback import CallbackBase
from ansible_collections.steadfast.ha.plugins.plugin_utils.runtime.ansible_internals import get_result_part

try:
    from ansible.module_utils.secrets import mask_secrets
except ImportError:  # Before ansible-core 2.22, only no_log hides a secret.
    mask_secrets = str

DOCUMENTATION = r"""
name: rehearsal_events
type: notification
short_description: Record the tasks, changes and failures of a run
description: Appends to the file in the environment variable REHEARSAL_EVENTS.
"""


def _write_event(kind: str, **values: object) -> None:
    masked = {key: mask_secrets(value) if isinstance(value, str) else value for key, value in values.items()}
    with open(os.environ["REHEARSAL_EVENTS"], "a", encoding="utf-8") as file:
        file.write(json.dumps({"kind": kind, "at_ns": time.time_ns(), **masked}) + "\n")


class CallbackModule(CallbackBase):
    """Ansible has taken out of a result what ``no_log`` hides."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "rehearsal_events"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        #: the hosts of the play whose present loop has reported a change
        self._changed_by_items: set[str] = set()

    def _write_result(self, kind: str, result: Any, host: str = "", **values: object) -> None:
        task = get_result_part(result, "task")
        # A change is on the host that a task is delegated to.
        host = host or self.host_label(result).rpartition(" -> ")[2].partition("(")[0]
        _write_event(kind, host=host, task=task.get_name().strip(), task_id=task._uuid, **values)

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        """Record the progress."""
        _write_event("task", task=task.get_name().strip(), task_id=task._uuid)

    def v2_playbook_on_handler_task_start(self, task: Any) -> None:
        """Record that as any other task."""
        self.v2_playbook_on_task_start(task, is_conditional=False)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        """Record a change. Each item may have a host of its own."""
        if result.is_changed():
            self._changed_by_items.add(get_result_part(result, "host").get_name())
            self._write_result("changed", result)

    def v2_runner_on_ok(self, result: Any) -> None:
        """Record a change, unless its items have."""
        host = get_result_part(result, "host").get_name()
        if result.is_changed() and host not in self._changed_by_items:
            self._write_result("changed", result)
        self._changed_by_items.discard(host)

    def v2_on_file_diff(self, result: Any) -> None:
        """Record what the default callback prints."""
        data = get_result_part(result, "result")
        for entry in data["results"] if get_result_part(result, "task").loop and "results" in data else [data]:
            if entry.get("diff") and entry.get("changed") and (text := self._get_diff(entry["diff"]).strip("\n")):
                self._write_result("diff", result, text=text)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        """Record why a task has failed. That of a loop has the reason in its items."""
        data = get_result_part(result, "result")
        host = get_result_part(result, "host").get_name()
        self._changed_by_items.discard(host)
        entries = [entry for entry in data.get("results", ()) if isinstance(entry, dict) and entry.get("failed")]
        first = entries[0] if entries else data
        texts = [str(first[key]) for key in ("msg", "stderr", "module_stderr", "censored") if first.get(key)]
        message = " ".join(texts) or "it gave no reason"
        self._write_result("ignored" if ignore_errors else "failed", result, host, message=message)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        """Record that as a failure."""
        self.v2_runner_on_failed(result)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        """Record which hosts have ended with a failure. A rescue may have handled the others."""
        for host in sorted(stats.processed):
            summary = stats.summarize(host)
            _write_event("recap", host=host, has_failed=bool(summary["failures"] or summary["unreachable"]))
