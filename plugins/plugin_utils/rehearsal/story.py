# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a rehearsal, from check mode to the drills."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from ..lab.errors import log_progress
from .clients import Client, plan_clients, start_planning
from .controller import Controller, format_drill_option
from .playbooks import PlaybookRun
from .step import Step
from .survey import Stack, Survey
from .watch import start_watch

CHANGE = "Change, while a client watches"
_TASKS_SHOWN = 5


@dataclass
class Story:
    """A twin that is ready for the first task."""

    controller: Controller
    survey: Survey
    #: the copy of the repository as it is now
    copy: Path
    #: the revision to begin with, and its copy
    former: tuple[str, Path] | None
    is_kept: bool = False
    #: those for the next try on a kept twin, once the second run has changed nothing
    clients: list[Client] | None = None

    def play(self, *, only_runs: bool) -> list[Step]:
        """Return all steps. Those after a failure are not run."""
        plan: list[tuple[str, Callable[[Step], None]]] = []
        if self.controller.sandbox.settings.prepare:
            plan.append(("Preparation", self._prepare))
        if self.former:
            plan.append((f"Run of {self.former[0]}", partial(self._build, name="former", copy=self.former[1])))
        plan.append(("Check mode", self._check))
        if self.former:
            plan.append((CHANGE, partial(self._change, former=self.former[1])))
        else:
            plan.append(("First run", partial(self._build, name="first-run", copy=self.copy)))
        plan.append(("Second run", self._repeat))
        if not only_runs:
            plan.append(("Verify", self._verify))
            for number, stack in enumerate(self.survey.stacks, 1):
                plan.append((f"Drills of {stack.title}", partial(self._drill, name=f"drills-{number}", stack=stack)))
        steps: list[Step] = []
        for number, (title, play_step) in enumerate(plan, 1):
            if any(step.verdict == "fail" for step in steps):
                steps.append(Step(title, "untested", "Not run, because an earlier step has failed."))
                continue
            log_progress(f"step {number} of {len(plan)}: {title}")
            step = Step(title)
            started = time.monotonic()
            play_step(step)
            step.seconds = round(time.monotonic() - started, 1)
            steps.append(step)
        return steps

    def _start_playbook(self, name: str, copy: Path, *options: str) -> PlaybookRun:
        return self.controller.start(name, copy, self.controller.playbook, *self.controller.list_limit(), *options)

    def _start_other(self, name: str, playbook: str) -> PlaybookRun:
        controller = self.controller
        return controller.start(name, self.copy, playbook, *controller.list_inventories(), *controller.list_limit())

    def _prepare(self, step: Step) -> None:
        step.finish(self._start_other("prepare", str(self.controller.sandbox.settings.prepare)))

    def _build(self, step: Step, name: str, copy: Path) -> None:
        run = self._start_playbook(name, copy)
        if step.finish(run) and not set(run.list_hosts()) - {"localhost"}:
            step.fail("The playbook has run on no host. Check the key 'hosts' of its plays.")

    def _check(self, step: Step) -> None:
        run = self._start_playbook("check-mode", self.copy, "--check")
        if step.finish(run):
            # Not the tasks: in check mode, a role of ours has one task for its whole plan.
            count = len({host for hosts in run.list_changes().values() for host in hosts})
            step.detail = f"{count or 'No'} host{'s' * (count > 1)} would change."
        elif not self.former:
            # Many good playbooks start a service that check mode has not installed. The first run decides.
            step.verdict = "untested"
            step.detail = f"Check mode does not get through on new machines: {step.detail}"

    def _repeat(self, step: Step) -> None:
        with start_planning(self.controller, self.copy, self.survey.stacks if self.is_kept else ()) as wait_for_clients:
            run = self._start_playbook("second-run", self.copy)
            if not step.finish(run):
                return
            changes = run.list_changes()
            if self.is_kept and not changes:
                self.clients = wait_for_clients()
        if changes:
            tasks = [f"'{task}' on {', '.join(hosts)}" for task, hosts in changes.items()]
            more = f", and {len(tasks) - _TASKS_SHOWN} more" if len(tasks) > _TASKS_SHOWN else ""
            shown = "; ".join(tasks[:_TASKS_SHOWN])
            step.fail(f"A second run must change nothing. These tasks are not idempotent: {shown}{more}.")

    def _verify(self, step: Step) -> None:
        if step.finish(self._start_other("verify", "steadfast.ha.verify")):
            step.detail = "Each cluster is healthy."
        elif self.controller.sandbox.repository.playbook:
            step.detail += " Verify sees the variables of your inventory, and not those of your plays."

    def _drill(self, step: Step, name: str, stack: Stack) -> None:
        controller = self.controller
        arguments = ["steadfast.ha.drill", *controller.list_inventories(), format_drill_option(stack)]
        if step.finish(controller.start(name, self.copy, *arguments)):
            step.detail = "No outage was over its budget."
        step.add_drills(controller.sandbox, name, stack.title if len(self.survey.stacks) > 1 else "")

    def _change(self, step: Step, former: Path) -> None:
        controller = self.controller
        with start_watch(controller, former, plan_clients(controller, former, self.survey.former_stacks)) as watch:
            watch.wait_until_served()
            if watch.gaps:
                step.fail(" ".join(watch.gaps))
            else:
                run = watch.play(step, "change", self.copy, [controller.playbook, *controller.list_limit()])
                watch.judge(step, run)
