# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each test writes a repository as a user has it, and runs the command of the installed artefact on it.

The report and the logs of each stay in ``build/rehearsals``.
"""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml
from steadfast_examples import EXAMPLES, HERE, ROOT, read_example


@dataclass
class Site:
    """A user's repository."""

    directory: Path
    report_directory: Path
    program: Path = HERE / "rehearse"
    inventory: str = "inventory.yml"
    #: of the last rehearsal
    output: str = ""

    def write(self, name: str, content: object) -> None:
        """Write a text, or other data as YAML."""
        path = self.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content if isinstance(content, str) else yaml.safe_dump(content), encoding="utf-8")

    def write_groups(self, example: str) -> None:
        """Write an inventory that has only the groups of an example, and its optional file."""
        groups = {group: {"hosts": dict.fromkeys(hosts)} for group, hosts in EXAMPLES[example][2].items()}
        self.write("inventory.yml", groups)
        if (settings := ROOT / "examples" / "rehearsals" / f"{example}.yml").exists():
            self.write("rehearsal.yml", settings.read_text(encoding="utf-8"))

    def write_example(self, example: str) -> None:
        """Write the text of a page, unchanged, into the file that its first line names."""
        self.write_groups(example)
        text = read_example(example)
        self.write(re.findall(r"^# ([\w/]+\.yml)", text)[0], text)

    def commit(self) -> None:
        """Make the present files the revision HEAD."""
        git = ["git", "-C", self.directory, "-c", "user.name=Operator", "-c", "user.email=operator@example.org"]
        for words in (["init", "--quiet"], ["add", "--all"], ["commit", "--quiet", "--message=Now"]):
            subprocess.run([*git, *words], check=True)

    def start(self, *options: str, **variables: str) -> subprocess.Popen[str]:
        """Start a rehearsal with more environment variables. It has the playbook ``site.yml``, if there is one."""
        playbook = ["--playbook=site.yml"] if (self.directory / "site.yml").exists() else []
        words = [f"--inventory={self.inventory}", *playbook, f"--report-dir={self.report_directory}", *options]
        return self._start_command(words, variables)

    def call(self, *words: str) -> int:
        """Return the exit code of a command that may leave a twin behind."""
        with self._start_command(words, {}) as process:
            self.output = process.communicate()[0]
        print(self.output)
        assert "Traceback" not in self.output
        return process.returncode

    def _start_command(self, words: Sequence[str], variables: Mapping[str, str]) -> subprocess.Popen[str]:
        return subprocess.Popen(
            [
                "env",
                "--default-signal=INT",
                "--unset=ANSIBLE_CALLBACK_PLUGINS",  # The other tests get help by a callback.
                *(f"{name}={value}" for name, value in variables.items()),
                self.program,
                *words,
            ],
            cwd=self.directory,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def rehearse(self, *options: str, **variables: str) -> int:
        """Return the exit code. Fail if the rehearsal changes the repository, or leaves something behind."""
        before = self._read_files()
        with self.start(*options, **variables) as process:
            self.output = process.communicate()[0]
        print(self.output)
        assert self._read_files() == before
        assert self.list_leftovers(process.pid) == []
        assert "Traceback" not in self.output
        return process.returncode

    def _read_files(self) -> dict[Path, int]:
        return {path: path.lstat().st_ctime_ns for path in self.directory.rglob("*")}

    @staticmethod
    def list_leftovers(pid: int) -> list[str]:
        """Return the containers, namespaces and copies of the rehearsal with this process id."""
        names = subprocess.check_output(["podman", "ps", "--all", "--format={{.Names}}"], text=True).split()
        names += [str(path) for pattern in ("run/netns/*", "var/tmp/*") for path in Path("/").glob(pattern)]
        return [name for name in names if re.search(rf"rehearsal-{pid}\b", name)]

    def read_report(self) -> Any:
        """Return report.json."""
        return json.loads((self.report_directory / "report.json").read_text(encoding="utf-8"))

    def find_failure(self) -> tuple[str, str]:
        """Return the title and the cause of the one step that has failed."""
        [step] = [step for step in self.read_report()["steps"] if step["verdict"] == "fail"]
        return step["title"], step["detail"]


@pytest.fixture
def site(request: pytest.FixtureRequest, tmp_path: Path) -> Site:
    """An empty repository."""
    (tmp_path / "infra").mkdir()
    return Site(tmp_path / "infra", ROOT / "build" / "rehearsals" / re.sub(r"\W+", "-", request.node.name))
