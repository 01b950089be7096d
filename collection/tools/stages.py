#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the stages of `make test` one after another, shows how far it is, stops at the first that fails, and sums up.

Usage: ``stages.py STAGE...``. A stage is a make target, or ``scenario:NAME``. ``one+two`` runs two side by side;
``~one`` runs beside all that follow, with the processor time that they leave; ``=one =two =three`` follow one another,
two at a time: scenarios spend most of their time waiting. ``plays@ansible=newest`` sets ``STEADFAST_ANSIBLE`` for one
stage; several such settings may follow one another.
A stage's output goes to ``build/log/STAGE.log``. A failure is shown as soon as it is known, and again, with the end of
the log, when the stage is over. ``collection/test-times.json`` has the processor time that each stage may take.
With ``--record=PATTERN`` first, results are recorded, and only matching stages run that have not passed on this code.
Such a run takes hours, so it goes on after a failure.
The last line printed is ``N passed, N failed``, counting stages; the exit code is 0 only if every one passed.
Standard library only: it also runs the stage that makes the virtual environment.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

import records
from progress import OutputParser, Screen, estimate_seconds, format_duration, save_duration, shorten

LOGS = Path("build/log")
BUDGETS_FILE = Path("collection/test-times.json")
TOOLS = Path(__file__).resolve().parent
#: How much of a failed stage's log is printed. In CI the log itself is gone afterwards.
TAIL = 400 if os.environ.get("CI") else 40
#: A run fails if it takes more than this many times its budget of processor time. Machines and runs vary.
BUDGET_FACTOR = 2
#: A stage that has printed nothing for so many seconds hangs. It is ended, and has failed.
SILENCE_LIMIT_S = 90 * 60
#: How many stages with ``=`` run at a time.
PARALLEL_STAGES = 2
#: Elasticsearch's low watermark is 15 % free. The lab itself needs some more.
MIN_FREE_PERCENT = 18
#: What is worth knowing before a stage ends: a failed test, a failed check.
FAILURE = re.compile(r"^(?:FAILED|ERROR|failed:) \S")


@dataclass(frozen=True)
class Outcome:
    """How a stage ended ("passed", "failed" or "not run"); seconds on the clock, and of processor time."""

    stage: str
    verdict: str
    seconds: float = 0.0
    cpu: float = 0.0
    #: why it has failed
    cause: Sequence[str] = ()


def strip_settings(stage: str) -> str:
    """Return the name of a stage without its settings. Budgets have this name."""
    return stage.partition("@")[0]


def build_command(stage: str) -> list[str]:
    """Return the command line of a stage."""
    target, *settings = stage.split("@")
    variables = [f"STEADFAST_{name.upper()}={value}" for name, value in (entry.split("=") for entry in settings)]
    kind, _, name = target.partition(":")
    command = [str(TOOLS / "scenarios"), name] if kind == "scenario" else ["make", "--no-print-directory", target]
    return ["env", *variables, *command]


def estimate_added_seconds(stage: str) -> float:
    """Return by how many seconds a stage usually makes the run longer; 0 if that is not known."""
    longest = max(estimate_seconds([stage_name]) or 0.0 for stage_name in stage.lstrip("=").split("+"))
    return longest / PARALLEL_STAGES if stage[0] == "=" else longest


def check_free_disk(stages: Sequence[str]) -> list[str]:
    """Return a warning if a stage runs Elasticsearch, and the disk that its nodes share with us is nearly full."""
    disk = shutil.disk_usage(".")
    percent = 100 * disk.free // disk.total
    if percent >= MIN_FREE_PERCENT or not any("elasticsearch" in stage for stage in stages):
        return []
    return [
        f"Only {percent} % of this disk is free. Below 15 %, Elasticsearch places no replicas, and its drills fail. "
        "Free some space."
    ]


def terminate_tree(pid: int) -> None:
    """Send SIGTERM to a process and to all that it has started. A shell acts on it only after its command."""
    with contextlib.suppress(OSError):  # ended meanwhile
        children = [
            child for path in Path(f"/proc/{pid}/task").glob("*/children") for child in path.read_text().split()
        ]
        for child in map(int, children):
            terminate_tree(child)
        os.kill(pid, signal.SIGTERM)


class RunningStage:
    """A running stage, with its process and its log."""

    def __init__(self, stage: str, *, idle: bool = False) -> None:
        """Start it; ``idle``: with the processor time that others leave."""
        self.stage = stage
        self.idle = idle
        self.started = time.monotonic()
        self.log = LOGS / f"{stage.replace(':', '-')}.log"
        self._cpu_file = self.log.with_suffix(".seconds")
        self._cpu_file.unlink(missing_ok=True)
        time_command = [sys.executable, str(TOOLS / "cpu_time.py"), *["--idle"] * idle, str(self._cpu_file)]
        with self.log.open("wb") as log_file:
            self.process = subprocess.Popen(
                [*time_command, *build_command(stage)],
                stdin=subprocess.DEVNULL,
                stdout=log_file,
                stderr=subprocess.STDOUT,
                start_new_session=idle,
            )
        self._reader = self.log.open("rb")
        self._rest = b""
        self._reported_failures: set[str] = set()
        self.output = OutputParser()
        self._last_output = self.started
        self._has_hung = False

    def end_if_silent(self) -> None:
        """End a stage that hangs, so that a run of many hours goes on."""
        if time.monotonic() - self._last_output > SILENCE_LIMIT_S:
            self._last_output, self._has_hung = time.monotonic(), True
            terminate_tree(self.process.pid)

    def read_new_failures(self) -> list[str]:
        """Read on in the log; return the failures that are new there."""
        chunk = self._reader.read()
        if chunk:
            self._last_output = time.monotonic()
        self.output.feed(chunk)
        *lines, self._rest = (self._rest + chunk).split(b"\n")
        failures = [text for line in lines if FAILURE.match(text := line.decode(errors="replace"))]
        # pytest names a failed test again at its end
        new_failures = [line for line in failures if line.split(" - ")[0] not in self._reported_failures]
        self._reported_failures.update(line.split(" - ")[0] for line in failures)
        return new_failures

    def finish(self) -> Outcome:
        """Close the log of a stage that has ended, and return its outcome. Save its duration if it has passed."""
        self._reader.close()
        seconds = time.monotonic() - self.started
        cpu = float(self._cpu_file.read_text()) if self._cpu_file.exists() else 0.0
        if self._has_hung:
            cause = f"ended after {SILENCE_LIMIT_S / 60:.0f} minutes without output. See the end of {self.log}"
            return Outcome(self.stage, "failed", seconds, cpu, [cause])
        if self.process.returncode:
            self.output.flush()
            causes = [*self.output.describe_failure(), *check_free_disk([self.stage])]
            return Outcome(self.stage, "failed", seconds, cpu, causes)
        save_duration(self.stage, seconds)
        return Outcome(self.stage, "passed", seconds, cpu)

    def format_failure(self) -> list[str]:
        """Return the end of the log and a summary of the failure."""
        end = self.log.read_text(encoding="utf-8", errors="replace").splitlines()[-TAIL:]
        return [
            f"=== {self.stage} failed. The end of {self.log}:",
            *end,
            "",
            f"=== {self.stage}:",
            *self.output.describe_failure(),
        ]


class Runner:
    """Runs stages, shows progress, and hands signals on."""

    def __init__(self, stages: Sequence[str], screen: Screen, *, is_recorded: bool = False) -> None:
        # Before the artefact is built: a file that is edited during the run must not count as tested.
        names = set(records.list_stage_names(stages)).difference(records.PREPARATIONS) if is_recorded else ()
        self._checksums = {name: records.compute_checksum(name) for name in names}
        self._stages = stages
        self._is_interrupted = False
        self._screen = screen
        self._started = time.monotonic()
        self._running: list[RunningStage] = []
        self._outcomes: dict[str, Outcome] = {}
        usual = [estimate_added_seconds(stage) for stage in stages if stage[0] != "~"]
        self._usual = f" of about {format_duration(sum(usual))}" if usual and all(usual) else ""

    def run(self) -> list[Outcome]:
        """Run all stages in order. Those after a failure are reported as not run, unless that is recorded."""
        parallel_jobs: list[RunningStage] = []
        for stage in self._stages:
            if stage[0] != "~":
                self._wait_for(parallel_jobs, may_remain=PARALLEL_STAGES - 1 if stage[0] == "=" else 0)
            if stage[0] == "=" and "@system=" not in stage:
                # A stage has one lab for each system, whatever its other settings are.
                self._wait_for([job for job in parallel_jobs if strip_settings(job.stage) == strip_settings(stage[1:])])
            failed = {name for name, outcome in self._outcomes.items() if outcome.verdict == "failed"}
            if self._is_interrupted or failed.difference(self._checksums):
                break
            if stage[0] in "~=":
                self._running.append(RunningStage(stage[1:], idle=stage[0] == "~"))
                parallel_jobs += self._running[-1:] if stage[0] == "=" else []
                continue
            jobs = [RunningStage(stage_name) for stage_name in stage.split("+")]
            self._running += jobs
            self._wait_for(jobs)
            if stage == "build":
                os.environ["STEADFAST_BUILT"] = "1"
        self._wait_for(self._running)
        names = records.list_stage_names(self._stages)
        return [self._outcomes.get(name, Outcome(name, "not run")) for name in names]

    def forward_signal(self, number: int, _frame: object) -> None:
        """Forward a signal to the stages, so that they can clean up before the summary is printed.

        Stages in our own session get Ctrl-C from the terminal.
        """
        self._is_interrupted = True
        for job in self._running:
            if job.idle:
                os.killpg(job.process.pid, number)
            elif number == signal.SIGTERM:
                job.process.send_signal(number)

    def _wait_for(self, wanted: Sequence[RunningStage], may_remain: int = 0) -> None:
        """Wait until at most ``may_remain`` of these stages still run. Show the progress of all running stages."""
        wanted = list(wanted)
        while sum(job in self._running for job in wanted) > may_remain:
            for job in list(self._running):
                # Poll before reading, so that the last output is not missed.
                has_ended = job.process.poll() is not None
                for line in job.read_new_failures():
                    self._screen.print_line(f"{self._format_elapsed()}  {job.stage}: {shorten(line, 200)}")
                if has_ended:
                    self._running.remove(job)
                    self._outcomes[job.stage] = self._finish_stage(job)
                else:
                    job.end_if_silent()
            self._screen.show_status(f"{self._format_elapsed()}  {', '.join(map(self._format_status, self._running))}")
            time.sleep(0.1)

    def _finish_stage(self, job: RunningStage) -> Outcome:
        outcome = job.finish()
        if job.stage in self._checksums:
            records.save_record(job.stage, self._checksums[job.stage], outcome.verdict, outcome.seconds)
        for line in job.format_failure() if outcome.verdict == "failed" else ():
            self._screen.print_line(line)
        self._screen.print_line(
            f"{self._format_elapsed()}  {job.stage} {outcome.verdict} after {format_duration(outcome.seconds)}"
        )
        return outcome

    def _format_status(self, job: RunningStage) -> str:
        """Return the name of a stage, its elapsed and usual time, and its current activity."""
        usual = estimate_seconds([job.stage])
        estimate = f" of about {format_duration(usual)}" if usual else ""
        elapsed = format_duration(time.monotonic() - job.started)
        return f"{job.stage} {elapsed}{estimate}: {shorten(job.output.activity, 60)}"

    def _format_elapsed(self) -> str:
        return format_duration(time.monotonic() - self._started) + self._usual


def format_summary(outcomes: Sequence[Outcome], seconds: float, budgets: Mapping[str, float]) -> str:
    """Return the table of stages, which took so long together, and, as its last line, ``N passed, N failed``.

    ``budgets``: processor time that a stage may take, by stage.
    """
    rows = [("stage", "result", "time", "processor", "budget")]
    for result in outcomes:
        times = (format_duration(result.seconds), f"{result.cpu:.0f} s") if result.verdict != "not run" else ("-", "-")
        rows.append((result.stage, result.verdict, *times, f"{budgets.get(result.stage, 0):.0f} s"))
    ran = [result for result in outcomes if result.verdict != "not run"]
    cpu, allowed = sum(result.cpu for result in ran), sum(budgets.get(result.stage, 0) for result in ran)
    rows.append(("sum", "", format_duration(seconds), f"{cpu:.0f} s", f"{allowed:.0f} s"))
    width = max(len(row[0]) for row in rows)
    table = [f"{row[0]:<{width}}  {row[1]:<8}  {row[2]:>6}  {row[3]:>9}  {row[4]:>7}" for row in rows]
    passed = sum(outcome.verdict == "passed" for outcome in outcomes)
    failed = sum(outcome.verdict == "failed" for outcome in outcomes)
    # Some CI services keep only the last lines.
    causes = [f"{outcome.stage}: {shorten(line, 300)}" for outcome in outcomes for line in outcome.cause[-8:]]
    return "\n".join(["", *table, *causes, "", f"{passed} passed, {failed} failed"])


def check_cpu_budget(outcomes: Sequence[Outcome], budgets: Mapping[str, float]) -> str:
    """Return an error if the stages took far more processor time than their budgets, else an empty string."""
    cpu = sum(result.cpu for result in outcomes)
    allowed = sum(budgets.get(result.stage, 0) for result in outcomes if result.verdict != "not run")
    if cpu <= BUDGET_FACTOR * allowed:
        return ""
    return (
        f"\nThe tests took {cpu:.0f} s of processor time, the budget is {allowed:.0f} s. Make them faster, or raise "
        f"the time in {BUDGETS_FILE} and say why in the commit."
    )


def main(stages: list[str]) -> int:
    """Run the stages named on the command line; 2 when there are none."""
    if not stages:
        print("usage: stages.py STAGE[+STAGE]...", file=sys.stderr)
        return 2
    # A stage's own make must not inherit the outer one's flags: -n or -k would change what a stage means.
    for name in ("MAKEFLAGS", "MFLAGS", "MAKELEVEL"):
        os.environ.pop(name, None)
    LOGS.mkdir(parents=True, exist_ok=True)
    budgets = json.loads(BUDGETS_FILE.read_text()) if BUDGETS_FILE.exists() else {}
    is_recorded = stages[0].startswith("--record=")
    if is_recorded:
        selected = records.select_open(stages[1:], stages[0].partition("=")[2])
        # The budget is for the sum of a whole run.
        budgets, stages = budgets if selected == stages[1:] else {}, selected
    names = records.list_stage_names(stages)
    budgets = {name: budgets[strip_settings(name)] for name in names if strip_settings(name) in budgets}
    for warning in check_free_disk(names):
        print(warning, flush=True)
    started = time.monotonic()
    runner = Runner(stages, Screen(sys.stdout), is_recorded=is_recorded)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, runner.forward_signal)
    outcomes = runner.run()
    error = check_cpu_budget(outcomes, budgets) if set(budgets) >= {result.stage for result in outcomes} else ""
    if error:
        outcomes.append(Outcome("processor time", "failed"))
        print(error)
    print(format_summary(outcomes, time.monotonic() - started, budgets), flush=True)
    return 0 if all(outcome.verdict == "passed" for outcome in outcomes) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
