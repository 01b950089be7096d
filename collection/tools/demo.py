#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From nothing to a proven failover: a lab, a system provisioned by its role, its drills, a verdict.

Usage: ``demo.py demo|gameday SYSTEM``. A demo breaks the system in a few ways. A game day uses every fault of
``molecule/lab/drills/SYSTEM/gameday.yml``, and continues where it stopped. Both run the files of the system's Molecule
scenario, on a lab of their own that stays.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import progress
import yaml

#: Environment variables that sudo preserves.
PRESERVED_VARIABLES = "CI,STEADFAST_RELEASE,STEADFAST_ROOM,XDG_CACHE_HOME"


@dataclass(frozen=True)
class Demo:
    """A demo or a game day of one system. All paths are relative to the root of the checkout."""

    kind: str
    system: str
    scenario: Path

    @property
    def lab(self) -> str:
        """Name of the lab."""
        return f"demo-{self.system.replace('_', '-')}"

    @property
    def log(self) -> Path:
        """Where the full output goes."""
        return Path("build/log", f"{self.kind}-{self.system}.log")

    @property
    def report(self) -> Path:
        """Directory of the drills' report."""
        return Path("build/drill") if self.kind == "demo" else Path("build/gameday", self.system, "latest")

    def list_steps(self) -> list[progress.Step]:
        """Return the steps in order."""
        drills = f"molecule/lab/drills/{self.system}"
        if self.kind == "demo":
            title = f"4/4 Break {self.system} and measure what a client sees"
            playbook = ["playbooks/drill.yml", "--extra-vars", f"@{drills}/demo.yml"]
            report_variables = {"drill_report_dir": str(self.report.absolute())}
        else:
            title = f"4/4 Break {self.system} in every way and measure what a client sees"
            sets = ["--extra-vars", f"@{drills}/demo.yml", "--extra-vars", f"@{drills}/gameday.yml"]
            if self.system == "tomcat":
                # A Tomcat does not catch up after a cut. The next drill goes on, with new sessions.
                sets += [
                    "--extra-vars",
                    "ha_accept=drill-destroys-data,sessions-not-copied,session-attributes-not-copied",
                ]
            playbook = ["playbooks/gameday.yml", *sets]
            report_variables = {"drill_report_dir": str(self.report.parent.absolute())}
        extra_vars = json.dumps({"drill_confirm": True, **report_variables})
        up = ["molecule/lab/lab", "up", f"{self.scenario}/lab.yml", "--name", self.lab]
        return [
            progress.Step(f"1/4 Boot the machines for {self.system}, in containers", up),
            self._make_playbook_step(f"2/4 Prepare the machines for {self.system}", f"{self.scenario}/prepare.yml"),
            self._make_playbook_step(
                f"3/4 Build the cluster with the role {self.system}", f"{self.scenario}/converge.yml"
            ),
            self._make_playbook_step(title, *playbook, "--extra-vars", extra_vars),
        ]

    def _make_playbook_step(self, title: str, *arguments: str) -> progress.Step:
        inventories = [f"build/lab/{self.lab}/inventory.yml", "molecule/lab/inventory", f"{self.scenario}/inventory"]
        command = [".venv/bin/ansible-playbook", *(f"--inventory={path}" for path in inventories), *arguments]
        command += ["--extra-vars", json.dumps({"scenario_is_demo": True})]
        # As Molecule does, over the lab's own connection: podman exec takes several times as long.
        lab = Path("molecule/lab").absolute()
        environment = {"PYTHONPATH": f"{lab}:{Path.cwd()}", "ANSIBLE_CONNECTION_PLUGINS": f"{lab}/connection"}
        return progress.Step(title, command, {**environment, "ANSIBLE_PIPELINING": "true"})

    def format_next_steps(self) -> str:
        """Return the files and commands that the user may want next."""
        machine = next(iter(yaml.safe_load((self.scenario / "lab.yml").read_text(encoding="utf-8"))["nodes"]))
        report = [
            (f"{self.report}/report.html", "the timeline, to look at"),
            (f"{self.report}/report.json", "the same for machines"),
        ]
        is_up = Path("build/lab", self.lab, "inventory.yml").exists()
        # lab shell wants root
        shell = f"{'sudo ' if 'SUDO_UID' in os.environ else ''}molecule/lab/lab shell --lab {self.lab} {machine}"
        lines = [
            *(line for line in report if Path(line[0]).exists()),
            *([(shell, "look around: the lab is still running")] if is_up else []),
            (f"make {self.kind} SYSTEM={self.system}", "run it again, on the same lab"),
            ("make clean", "remove everything"),
        ]
        width = max(len(item) for item, _ in lines)
        return "\n".join(f"  {item:<{width}}  {description}" for item, description in lines)


def find_demo(kind: str, system: str) -> Demo:
    """Find the scenario of a system: the one whose drills are the system's demo. Raises LookupError."""
    drills = Path("molecule/lab/drills", system, "demo.yml")
    if not drills.with_name(f"{kind}.yml").exists():
        known = sorted(path.parent.name for path in Path("molecule/lab/drills").glob(f"*/{kind}.yml"))
        raise LookupError(f"no system called '{system}'; choose one of: {' '.join(known)}")
    for link in Path("molecule").glob("*/inventory/group_vars/all/drills.yml"):
        if link.samefile(drills):
            return Demo(kind, system, link.parents[3])
    raise LookupError(f"no scenario links its drills.yml to {drills}")


def run_demo(demo: Demo, screen: progress.Screen) -> int:
    """Run all steps, then show the verdict and what to do next. Return the exit code of the step that failed, or 0."""
    steps = demo.list_steps()
    usual = progress.estimate_seconds([step.title for step in steps])
    demo.log.unlink(missing_ok=True)
    if demo.kind == "demo":
        # A report is about this run, not about those before it.
        shutil.rmtree(demo.report, ignore_errors=True)
    screen.print_line(f"Full log: {demo.log}")
    if usual:
        screen.print_line(f"All steps usually take {progress.format_duration(usual)} minutes.")
    code = 0
    for step in steps:
        code = progress.run_step(step, demo.log, screen)
        if code:
            break
    report_file = demo.report / "report.txt"
    if step is steps[-1] and report_file.exists():
        screen.print_line(f"\n{report_file.read_text(encoding='utf-8').rstrip()}")
    screen.print_line(f"\n{demo.format_next_steps()}")
    return code


def main(kind: str, system: str) -> int:
    """Run a demo or a game day, as root."""
    os.chdir(progress.ROOT)
    try:
        demo = find_demo(kind, system)
    except LookupError as error:
        print(f"{kind}: {error.args[0]}", file=sys.stderr)
        return 2
    if os.geteuid() != 0:
        os.execvp("sudo", ["sudo", f"--preserve-env={PRESERVED_VARIABLES}", sys.executable, __file__, kind, system])
    try:
        return run_demo(demo, progress.Screen(sys.stdout))
    except KeyboardInterrupt:
        return 130
    finally:
        # The user who called sudo must be able to read and remove the results.
        if user := os.environ.get("SUDO_UID"):
            subprocess.run(["chown", "-R", f"{user}:{os.environ.get('SUDO_GID', user)}", "build"], check=False)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
