# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Callback brief: Ansible's usual output, without the tasks that have nothing to say."""

from __future__ import annotations

DOCUMENTATION = r"""
name: brief
type: stdout
short_description: Show plans, changes, warnings and errors, and little else
version_added: 1.0.0
description:
  - Set C(stdout_callback = steadfast.ha.brief) in the section C([defaults]) of C(ansible.cfg).
  - A task that changes hosts takes one line. Other tasks are shown if they fail, print a message, or take long.
  - The reason why a playbook of this collection has stopped is printed once, at the end.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [ansible.builtin.default_callback, ansible.builtin.result_format_callback]
"""

import threading
from typing import TYPE_CHECKING, Optional

from ansible import constants
from ansible.executor.stats import AggregateStats
from ansible.playbook.task import Task
from ansible.plugins.callback.default import CallbackModule as DefaultCallback

from ..plugin_utils.runtime.ansible_internals import get_command_option, get_result_part
from ..plugin_utils.runtime.output import STOPS_ON_ALL_HOSTS, print_section

if TYPE_CHECKING:
    from ansible.executor.task_result import CallbackTaskResult as TaskResult

_SLOW_TASK_S = 10
#: Actions whose failure is about the whole cluster.
_CLUSTER_ACTIONS = tuple(
    f"steadfast.ha.{name}" for name in ("cluster_stop", "cluster_target", "cluster_verdict", "drill_step")
)
#: If these fail, their message is all that the operator needs.
_REFUSING_ACTIONS = (
    *_CLUSTER_ACTIONS,
    *(f"steadfast.ha.cluster_{step}" for step in ("read", "render", "state", "wait")),
    "steadfast.ha.node_step",
    *(f"steadfast.ha.elasticsearch_{name}" for name in ("step", "info", "node", "snapshot")),
    "steadfast.ha.redis_cluster_step",
    "steadfast.ha.redis_restore",
    "validate_argument_spec",
    "ansible.builtin.fail",
    "ansible.builtin.assert",
)


class CallbackModule(DefaultCallback):
    """What is not overridden here, such as diffs and unreachable hosts, is printed as usual."""

    CALLBACK_NAME = "steadfast.ha.brief"

    def __init__(self) -> None:
        super().__init__()
        #: task -> the hosts that it has changed, until the next task begins
        self._changed_hosts: dict[str, set[str]] = {}
        #: message -> its hosts
        self._refusals: dict[str, list[str]] = {}
        self._timer: Optional[threading.Timer] = None

    def set_options(self, *arguments: object, **keywords: object) -> None:
        """Hide skipped tasks. Then Ansible prints the heading of a task only with its output."""
        super().set_options(*arguments, **keywords)
        self.set_option("display_skipped_hosts", False)
        self.set_option("result_format", "yaml")

    def v2_playbook_on_play_start(self, play: object) -> None:
        """Print no heading."""
        self._end_task()
        self._play = play

    def v2_playbook_on_no_hosts_matched(self) -> None:
        """Print nothing. Ansible warns of a pattern without hosts."""

    def v2_playbook_on_no_hosts_remaining(self) -> None:
        """Print nothing."""

    def v2_playbook_on_include(self, included_file: object) -> None:
        """Print nothing."""

    def v2_playbook_on_task_start(self, task: Task, is_conditional: bool) -> None:
        """End the last task, and begin this one."""
        self._begin_task(task)
        super().v2_playbook_on_task_start(task, is_conditional)

    def v2_playbook_on_handler_task_start(self, task: Task) -> None:
        """Treat a handler like a task."""
        self._begin_task(task)
        super().v2_playbook_on_handler_task_start(task)

    def _begin_task(self, task: Task) -> None:
        self._end_task()
        self._timer = threading.Timer(_SLOW_TASK_S, self._display.display, [f"running: {task.name or task.action} ..."])
        self._timer.daemon = True
        self._timer.start()

    def _end_task(self) -> None:
        if self._timer:
            self._timer.cancel()
        word = "would change" if get_command_option("check") else "changed"
        for name, hosts in self._changed_hosts.items():
            self._display.display(f"{word}: [{', '.join(sorted(hosts))}] {name}", color=constants.COLOR_CHANGED)
        self._changed_hosts = {}

    def v2_runner_on_ok(self, result: TaskResult) -> None:
        """Treat a task like one item of a loop."""
        if not get_result_part(result, "task").loop:
            self.v2_runner_item_on_ok(result)
        else:
            self._handle_warnings(get_result_part(result, "result"))

    def v2_runner_item_on_ok(self, result: TaskResult) -> None:
        """Print warnings and messages, and remember a change."""
        self._handle_warnings(get_result_part(result, "result"))
        if result.is_changed():
            host = self.host_label(result).rpartition(" -> ")[2].partition("(")[0]
            self._changed_hosts.setdefault(result.task_name, set()).add(host)
        else:
            self._print_message(result)

    def _print_message(self, result: TaskResult) -> None:
        task = get_result_part(result, "task")
        data = get_result_part(result, "result")
        if task.action.rpartition(".")[2] == "debug":
            message = data["msg"] if "msg" in data else self._dump_results(data)
            for line in message if isinstance(message, list) else [message]:
                self._display.display(str(line) if task.run_once else f"{self.host_label(result)}: {line}")

    def v2_runner_on_failed(self, result: TaskResult, ignore_errors: bool = False) -> None:
        """Keep a refusal for the end. Print other failures at once, as Ansible does."""
        task = get_result_part(result, "task")
        data = get_result_part(result, "result")
        has_reason = "msg" in data and "module_stderr" not in data
        if not task.action.endswith(_REFUSING_ACTIONS) or task.loop or ignore_errors or not has_reason:
            super().v2_runner_on_failed(result, ignore_errors)
            return
        self._handle_warnings(data)
        reason = str(data["msg"]).strip()
        if reason.startswith(STOPS_ON_ALL_HOSTS):
            return
        hosts = (
            [] if task.action.endswith(_CLUSTER_ACTIONS) else [*self._refusals.get(reason, []), self.host_label(result)]
        )
        # A role that rescues a refusal repeats it, and adds advice. Then it may be wrapped.
        words = " ".join(reason.split())
        self._refusals = {text: names for text, names in self._refusals.items() if " ".join(text.split()) not in words}
        self._refusals[reason] = hosts

    def v2_playbook_on_stats(self, stats: AggregateStats) -> None:
        """Print the recap, and why the run has stopped."""
        self._end_task()
        super().v2_playbook_on_stats(stats)
        reasons = [f"{', '.join(sorted(hosts))}: {text}" if hosts else text for text, hosts in self._refusals.items()]
        print_section("Stopped" if stats.failures else "Rescued", *reasons, color=constants.COLOR_ERROR)
        self._refusals = {}
