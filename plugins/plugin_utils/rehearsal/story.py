# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a rehearsal, from check mode to the drills."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Literal

from ..lab.errors import log_progress
from .playbooks import PlaybookRun
from .sandbox import EXCHANGE, TOOLS, Sandbox
from .settings import FILE_NAME
from .survey import Stack, Survey

#: An empty inventory beside the user's playbook. By it, the playbooks of the collection find the group_vars there.
BESIDE_PLAYBOOK = ".rehearsal-inventory.ini"
_POLL_SECONDS = 0.2
_TASKS_SHOWN = 5


@dataclass
class Step:
    """One step, and how it has ended."""

    title: str
    verdict: Literal["pass", "fail", "untested"] = "pass"
    detail: str = ""
    seconds: float = 0
    #: a directory in the sandbox's exchange with a report of drills -> what comes before the title of each
    reports: dict[str, str] = field(default_factory=dict)

    def fail(self, cause: str) -> None:
        """Record a failure."""
        self.verdict = "fail"
        self.detail = cause


@dataclass
class Story:
    """A twin that is ready for the first task."""

    sandbox: Sandbox
    survey: Survey
    log_directory: Path
    #: the copy of the repository as it is now
    copy: Path
    #: the revision to begin with, and its copy
    former: tuple[str, Path] | None
    #: the file for the program ``power``
    power: Path
    #: options for each run of Ansible
    options: Sequence[str]

    def play(self, *, only_runs: bool) -> list[Step]:
        """Return all steps. Those after a failure are not run."""
        plan: list[tuple[str, Callable[[Step], None]]] = []
        if self.sandbox.settings.prepare:
            plan.append(("Preparation", self._prepare))
        if self.former:
            plan.append((f"Run of {self.former[0]}", partial(self._build, name="former", copy=self.former[1])))
        plan.append(("Check mode", self._check))
        if self.former:
            plan.append(("Change, while a client watches", self._change))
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

    def _start(self, name: str, copy: Path, *arguments: str) -> PlaybookRun:
        return PlaybookRun(self.sandbox, copy, name, self.log_directory, [*self.options, *arguments])

    def _list_limit(self) -> list[str]:
        left_out = ",".join(f"!{host}" for host in self.survey.left_out)
        return [f"--limit=all,localhost,{left_out}"] if left_out else []

    def _list_inventories(self) -> list[str]:
        playbook = self.sandbox.repository.playbook
        return [f"--inventory={playbook.with_name(BESIDE_PLAYBOOK)}"] if playbook else []

    def _start_playbook(self, name: str, copy: Path, *options: str) -> PlaybookRun:
        playbook = str(self.sandbox.repository.playbook or "steadfast.ha.site")
        return self._start(name, copy, playbook, *self._list_limit(), *options)

    def _prepare(self, step: Step) -> None:
        playbook = str(self.sandbox.settings.prepare)
        _finish(step, self._start("prepare", self.copy, playbook, *self._list_inventories(), *self._list_limit()))

    def _build(self, step: Step, name: str, copy: Path) -> None:
        run = self._start_playbook(name, copy)
        if _finish(step, run) and not set(run.list_hosts()) - {"localhost"}:
            step.fail("The playbook has run on no host. Check the key 'hosts' of its plays.")

    def _check(self, step: Step) -> None:
        if (
            not _finish(step, self._start_playbook("check-mode", self.copy, "--check"), "would change")
            and not self.former
        ):
            # Many good playbooks start a service that check mode has not installed. The first run decides.
            step.verdict = "untested"
            step.detail = f"Check mode does not get through on new machines: {step.detail}"

    def _repeat(self, step: Step) -> None:
        run = self._start_playbook("second-run", self.copy)
        if _finish(step, run) and (changes := run.list_changes()):
            tasks = [f"'{task}' on {', '.join(dict.fromkeys(hosts))}" for task, hosts in changes.items()]
            more = f", and {len(tasks) - _TASKS_SHOWN} more" if len(tasks) > _TASKS_SHOWN else ""
            shown = "; ".join(tasks[:_TASKS_SHOWN])
            step.fail(f"A second run must change nothing. These tasks are not idempotent: {shown}{more}.")

    def _verify(self, step: Step) -> None:
        run = self._start("verify", self.copy, "steadfast.ha.verify", *self._list_inventories(), *self._list_limit())
        if _finish(step, run):
            step.detail = "Each cluster is healthy."
        elif self.sandbox.repository.playbook:
            step.detail += " Verify sees the variables of your inventory, and not those of your plays."

    def _format_drill_variables(self, name: str, stack: Stack) -> str:
        switch = ["python3", "-I", str(TOOLS / "power.py"), str(self.power), "{{ node }}"]
        variables = {
            "target": ",".join(stack.nodes),
            "ha_system": stack.system,
            "drill_confirm": True,
            "drill_enforce": True,
            "drill_report_dir": str(EXCHANGE / name),
            "drill_power_host": "localhost",
            "drill_power_environment": {},
            "drill_power_off_command": [*switch, "off"],
            "drill_power_on_command": [*switch, "on"],
        }
        return f"--extra-vars={json.dumps(variables)}"

    def _label(self, stack: Stack) -> str:
        return stack.title if len(self.survey.stacks) > 1 else ""

    def _drill(self, step: Step, name: str, stack: Stack) -> None:
        variables = self._format_drill_variables(name, stack)
        step.reports[name] = self._label(stack)
        if _finish(step, self._start(name, self.copy, "steadfast.ha.drill", *self._list_inventories(), variables)):
            step.detail = "No outage was over its budget."
        step.detail = step.detail.replace(f"See {EXCHANGE / name}/report.html.", "See the faults below.")

    def _change(self, step: Step) -> None:
        """The clients know the cluster by the former revision, as real ones do."""
        copy = self.former[1] if self.former else self.copy
        watchers = {}
        try:
            for number, stack in enumerate(self.survey.former_stacks, 1):
                name = f"watch-{number}"
                step.reports[name] = self._label(stack)
                arguments = [
                    str(TOOLS / "watch.yml"),
                    *self._list_inventories(),
                    self._format_drill_variables(name, stack),
                ]
                watcher = self._start(name, copy, *arguments)
                watchers[name] = watcher
                while not (self.sandbox.exchange / f"{name}.ready").exists():
                    if watcher.process.poll() is not None:
                        step.fail(f"No client could watch {stack.title}: {watcher.describe_failure()}")
                        return
                    time.sleep(_POLL_SECONDS)
            run = self._start_playbook("change", self.copy)
            # In production, the controller takes no processor from the nodes and their clients.
            os.setpriority(os.PRIO_PGRP, run.process.pid, 15)
            _finish(step, run)
            causes = [step.detail] if step.verdict == "fail" else []
            for name in watchers:
                self.sandbox.write_file(f"{name}.done", "")
            for name, watcher in watchers.items():
                if not watcher.wait():
                    report = self.sandbox.read_file(f"{name}/report.json")
                    causes.append(_describe_outage(report, run) or watcher.describe_failure())
            if causes:
                step.fail(" ".join(causes))
            elif not watchers:
                step.verdict = "untested"
                step.detail += " No outage was measured: the former revision has no cluster that a client could watch."
        finally:
            for watcher in watchers.values():
                watcher.stop()


def _describe_outage(report: str, change: PlaybookRun) -> str:
    """Return what a watching client has seen, and after which task. '' if no budget was missed by an outage."""
    if not report:
        return ""
    [run] = json.loads(report)["runs"]
    failed = [row for row in run["verdicts"] if row["result"] == "fail"]
    names = {row["probe"] for row in failed}
    outages = [outage for probe in run["probes"] if probe["name"] in names for outage in probe["outages"]]
    if not outages:
        return ""
    longest = max(outages, key=lambda outage: outage["us"])
    reasons = "; ".join(f"{row['probe']}: {row['reason']}" for row in failed)
    outcomes = ", ".join(f"{outcome} ({count}×)" for outcome, count in longest["outcomes"].items())
    sentences = [f"{reasons}.", f"The client got: {outcomes}."]
    for verb, offset_us in {"began": longest["begin_us"], "ended": longest["end_us"]}.items():
        task = change.find_changing_task(run["fault"]["at_ns"] + 1000 * offset_us)
        if task and (verb == "began" or longest["recovered"]):
            sentences.append(f"It {verb} after '{task}'.")
    sentences.append(f"To accept it, and as much in each drill, set drill_budget_ms under 'variables' in {FILE_NAME}.")
    return " ".join([*sentences, f"(see {change.log.name})"])


def _finish(step: Step, run: PlaybookRun, verb: str = "changed") -> bool:
    """Wait for a run, record its result in the step, and return whether it has succeeded."""
    if not run.wait():
        step.fail(f"{run.describe_failure()} (see {run.log.name})")
        return False
    count = len(run.list_changes())
    step.detail = f"{count or 'No'} task{'s' * (count > 1)} {verb} {'something' if count else 'anything'}."
    return True
