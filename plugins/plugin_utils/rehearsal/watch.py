# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a playbook on a twin while clients watch, and judges the change by what they saw."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterator, Sequence
from pathlib import Path

from . import change
from .clients import Client, Watcher, describe_breach
from .controller import Controller
from .playbooks import LONGEST_CAUSE, PlaybookRun
from .step import Step

#: In production, the controller takes no processor from the nodes and their clients.
_NICENESS = 15


class Watch:
    """The clients of all clusters, during one playbook."""

    def __init__(self, controller: Controller, watchers: Sequence[Watcher], gaps: Sequence[str]) -> None:
        self._controller = controller
        self._watchers = list(watchers)
        #: for each cluster that no client watches, a sentence that says why
        self.gaps = list(gaps)

    def wait_until_served(self) -> None:
        """Wait for the clients. One that is not served becomes a gap."""
        for watcher in [watcher for watcher in self._watchers if not watcher.wait_until_served()]:
            self._watchers.remove(watcher)
            self.gaps.append(_describe_gap(watcher.stack.title, watcher.describe_failure()))

    def play(
        self, step: Step, name: str, copy: Path, arguments: Sequence[str], *, shows_output: bool = False
    ) -> PlaybookRun:
        """Run a playbook, and record in the step what it has changed. ``judge`` has to follow."""
        run = self._controller.start(name, copy, "--diff", *arguments)
        os.setpriority(os.PRIO_PGRP, run.process.pid, _NICENESS)
        step.finish(run, shows_output=shows_output)
        step.plans = change.list_plans(run.read_output())
        step.tasks = change.list_changed_tasks(run.list_events("changed", "diff"))
        if harm := change.find_harm(run.list_events("failed", "ignored")):
            step.is_taken_back = harm.startswith("TAKEN BACK")
            step.fail(f"{harm[:LONGEST_CAUSE]} (see {run.log.name})")
        elif step.verdict == "pass" and not run.list_hosts():
            step.fail("The playbook has run on no host. Check the key 'hosts' of its plays.")
        step.add_drills(self._controller.sandbox, name)
        return run

    def judge(self, step: Step, run: PlaybookRun) -> None:
        """End the clients, and record in the step what they saw."""
        # A drill causes outages on purpose, and its own client has judged them.
        if step.runs:
            return
        for watcher in self._watchers:
            watcher.end(run.began_ns)
        effects = change.list_effects(run.list_events("task", "changed", "failed"))
        all_nodes = [node for watcher in self._watchers for node in watcher.stack.nodes]
        has_failed = step.verdict == "fail"
        causes = [step.detail] if has_failed else []
        for number, watcher in enumerate(self._watchers, 1):
            stack = watcher.stack
            if (result := watcher.read_result()) is None:
                causes.append(_describe_gap(stack.title, watcher.describe_failure()))
                continue
            events = change.select_events(effects, stack.nodes, all_nodes, run.began_ns)
            step.runs.append({**result, "id": f"watch-{number}", "title": stack.title, "events": events})
            if breach := describe_breach(result, effects, may_accept=not has_failed):
                causes.append(f"Clients of {stack.title}: {breach}")
        if causes:
            step.fail(" ".join([*causes, *self.gaps]))
        elif self.gaps or not self._watchers:
            step.verdict = "untested"
            reasons = self.gaps or ["No outage was measured: the twin had no cluster that a client could watch."]
            step.detail = " ".join([step.detail, *reasons])


@contextlib.contextmanager
def start_watch(controller: Controller, copy: Path, clients: Sequence[Client]) -> Iterator[Watch]:
    """Start the clients. They know the clusters by the former files in ``copy``, as real ones do."""
    with contextlib.ExitStack() as stack:
        watchers = []
        for number, client in enumerate(clients, 1):
            if client.plan:
                watchers.append(Watcher(controller, copy, client, f"watch-{number}"))
                stack.callback(watchers[-1].stop)
        gaps = [_describe_gap(client.stack.title, client.error) for client in clients if not client.plan]
        yield Watch(controller, watchers, gaps)


def _describe_gap(title: str, cause: str) -> str:
    return f"No client could watch {title}: {cause.rstrip('.')}."
