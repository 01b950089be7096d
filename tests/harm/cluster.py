# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster that all tests of a system share, and the runs on it."""

from __future__ import annotations

import hashlib
import json
import os
import re
import signal
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from pathlib import Path

import yaml
from steadfast_examples import HERE, ROOT, Example
from steadfast_verbs import has_changed

from tests.harm.inventory import change_inventory
from tests.harm.model import Change, Variables
from tests.harm.output import Outcome, Run, Task, read_task_name

RECORDS = ROOT / "build" / "harm-records"


@dataclass(frozen=True)
class ChangeableExample(Example):
    """An example whose inventory also has the lab's replacements. As extra variables, no case could change them."""

    by_ssh: bool = False

    @property
    def uses_ssh(self) -> bool:
        """See ``Change``."""
        return self.by_ssh

    def boot(self) -> None:
        """Boot the machines. They get sshd if a case needs it."""
        Example.boot(replace(self, by_ssh=self.system == "keepalived"))
        self.write_inventory()

    def list_options(self) -> list[str]:
        """Return none."""
        return []

    def write_inventory(self, *changes: Variables) -> None:
        """Write the operator's files from the page, with these changes."""
        super().write_inventory()
        path = self.directory / "inventory.yml"
        inventory = yaml.safe_load(path.read_text(encoding="utf-8"))
        for replacements in (HERE / "examples").glob(f"{self.system}.yml"):
            inventory["all"]["children"][self.system]["vars"].update(yaml.safe_load(replacements.read_bytes()))
        for variables in changes:
            inventory = change_inventory(inventory, self.system, variables)
        path.write_text(yaml.safe_dump(json.loads(json.dumps(inventory)), sort_keys=False), encoding="utf-8")


class Trial:
    """One change on the cluster. The output of each run goes to a file of its own."""

    def __init__(self, example: ChangeableExample, change: Change, test: str) -> None:
        self.example = replace(example, by_ssh=change.uses_ssh)
        self.change = change
        self._directory = RECORDS / example.system / test
        self._directory.mkdir(parents=True, exist_ok=True)
        for path in self._directory.iterdir():
            path.unlink()

    def apply(self, after: Task | None = None, act: Callable[[int], None] = lambda _pid: None) -> Run:
        """Run with the changed inventory. When the task ``after`` has ended, call ``act`` with the id of the run."""
        self.example.write_inventory(self.change.former, self.change.variables)
        return self._run("change", "", after, act)

    def apply_and_kill(self, after: Task) -> None:
        """Kill the run with the changed inventory when a task has ended."""
        run = self.apply(after, lambda pid: os.killpg(pid, signal.SIGKILL))
        run.demand(run.code == -signal.SIGKILL, f"a task after {after.name!r}, number {after.count}")

    def read_output(self) -> str:
        """Return what the latest run has printed so far."""
        return max(self._directory.iterdir()).read_text(encoding="utf-8")

    def go_back(self) -> Run:
        """Run with the former inventory."""
        self.example.write_inventory(self.change.former)
        return self._run("former", "")

    def undo(self) -> Run:
        """Run with the former inventory after a change that has stayed. Pacemaker has to remove what that has added."""
        scope = {"pacemaker_scope": "full"} if self.example.system == "pacemaker" else {}
        self.example.write_inventory(self.change.former, scope)
        return self._run_with_consent("undo")

    def demand_former_state(self, verify_within_s: float = 0) -> None:
        """Raise AssertionError unless the former inventory is in force, and no saved state is left."""
        self.demand_no_saved_state()
        self.example.write_inventory(self.change.former)
        if self.change.stops_member:
            self.go_back().demand_outcome(Outcome.HARMLESS)
        self.demand_health(verify_within_s)
        again = self.go_back()
        again.demand(not again.code and not has_changed(again.output), "the former inventory gives changed=0")

    def demand_health(self, within_s: float = 0) -> None:
        """Raise AssertionError unless verify passes with the inventory of the last run."""
        deadline = time.monotonic() + within_s
        while (verify := self._run("verify", "_verify")).code and time.monotonic() < deadline:
            time.sleep(15)
        verify.demand(not verify.code, "verify passes")

    def demand_no_saved_state(self) -> None:
        """Raise AssertionError if a node still has a saved state."""
        path = f"/var/lib/steadfast-checkpoint/{self.example.system}"
        nodes = [node for node in self.example.nodes if self.example.lab.execute(node, "test", "!", "-e", path)[0]]
        assert not nodes, f"{path} is still on {', '.join(nodes)}. See {self._directory}"

    @contextmanager
    def hold(self) -> Iterator[None]:
        """Bring about the former state, and prepare the nodes. After a failure, the next trial repairs the cluster."""
        note = self.example.directory / "in-force.json"
        # Another version of the collection may have other programs for the nodes.
        version = hashlib.sha256((self.example.collection / "FILES.json").read_bytes()).hexdigest()
        former = json.dumps([version, self.change.former])
        is_in_force = note.exists() and note.read_text(encoding="utf-8") == former
        note.unlink(missing_ok=True)
        self._write_files()
        if not is_in_force:
            self._converge()
        try:
            self._run_scripts(self.change.prepare)
            yield
        except BaseException:
            with suppress(AssertionError):
                self._clean_up()
            raise
        self._clean_up()
        note.write_text(former, encoding="utf-8")

    def _clean_up(self) -> None:
        self._switch_on()
        self._run_scripts(self.change.clean_up)

    def _switch_on(self) -> None:
        for node in self.example.nodes:
            if self.example.lab.power_state(node) == "off":
                self.example.lab.power_on(node)

    def _converge(self) -> None:
        self._switch_on()
        self.example.write_inventory(self.change.former)
        if self._run_with_consent("former").code:
            self.example.build()
            (self.example.directory / "is-built").touch()
            self._write_files()
            self.go_back().demand_outcome(Outcome.HARMLESS)

    def _write_files(self) -> None:
        for name, text in self.change.files.items():
            (self.example.directory / name).write_text(text, encoding="utf-8")

    def _run_scripts(self, scripts: Mapping[str, str]) -> None:
        for target, script in scripts.items():
            for node in self.example.groups.get(target, [target]):
                code, output = self.example.lab.execute(node, "sh", "-ec", f"exec 2>&1\n{script}", timeout=180)
                assert not code, f"{node}: {script} ended with {code}:\n{output[-3000:]}"

    def _run_with_consent(self, title: str) -> Run:
        """To remove what a change has added takes it from clients. So give the consent that the run asks for."""
        run = self._run(title, "")
        asked = re.search(r"To give it for one run, use: -e (ha_accept=\S+)", " ".join(run.output.split()))
        return self._run(title, "", consent=("-e", asked[1])) if asked else run

    def _run(
        self,
        title: str,
        suffix: str,
        after: Task | None = None,
        act: Callable[[int], None] = lambda _pid: None,
        consent: Sequence[str] = (),
    ) -> Run:
        path = self._choose_file(title)
        options = [] if suffix else consent or self.change.options
        names: list[str] = []
        began = time.monotonic()
        with (
            path.open("w", encoding="utf-8", buffering=1) as file,
            self.example.start_playbook(f"steadfast.ha.{self.example.system}{suffix}", *options) as process,
        ):
            try:
                for line in process.stdout or ():
                    name = read_task_name(line)
                    file.write(f"TASK [{name}] {time.monotonic() - began:.1f} s\n" if name else line)
                    if name:
                        if after and names[-1:] == [after.name] and names.count(after.name) == after.count:
                            act(process.pid)
                        names.append(name)
            except BaseException:
                os.killpg(process.pid, signal.SIGKILL)
                raise
        return Run(process.returncode, path.read_text(encoding="utf-8"), path)

    def _choose_file(self, title: str) -> Path:
        return self._directory / f"{len(list(self._directory.iterdir())) + 1:02}-{title}.txt"
