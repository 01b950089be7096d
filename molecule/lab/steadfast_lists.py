# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pytest plugin for the long lists, ``molecule/<scenario>/test_long_list.py``: the fixture ``cluster``.

Each test is one part of a list. It gets the cluster as the scenario's ``baseline.yml`` builds it, and leaves it so.
After a test that has failed, or that has the mark ``spoils_cluster``, the next one gets new machines.
So each part can run alone, and ``-k`` and ``--last-failed`` work. Molecule creates the machines and runs the playbooks.

With ``STEADFAST_KEEP=1`` the machines stay at the end, and the next run uses them if they are not spoiled.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from steadfast_output import find_output_faults, read_secrets
from steadfast_runs import Drills, Runs, get_verdict_at_own_address
from steadfast_testing import connect_hosts
from testinfra.host import Host

from plugins.plugin_utils.lab import Lab, LabError

ROOT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Part:
    """What one playbook has done: the changes of its plays, and its drills and watched changes by title."""

    runs: Runs
    drills: Drills


@dataclass(frozen=True)
class Cluster:
    """The machines of one scenario."""

    scenario: str

    @property
    def lab(self) -> Lab:
        """The lab. Raises LabError unless it is up."""
        return Lab.open(self.scenario)

    @property
    def hosts(self) -> dict[str, Host]:
        """All machines by name, for testinfra."""
        return connect_hosts(self.lab)

    @property
    def proof(self) -> Path:
        """The directory where playbooks leave their records and reports."""
        return ROOT / "build" / "molecule" / self.scenario

    @property
    def log(self) -> Path:
        """What Molecule has printed."""
        return ROOT / "build" / "log" / f"molecule-{self.scenario}.log"

    @property
    def baseline_marker(self) -> Path:
        """A file that exists only while the cluster is as ``baseline.yml`` builds it."""
        return self.proof / "is-at-baseline"

    def play(self, playbook: str, accept: Sequence[str] = ()) -> Part:
        """Run a playbook of the scenario. The test fails if it or a drill fails, or if its output shows a secret.

        ``accept`` becomes ``-e ha_accept=...``, because a consent counts only from there.
        """
        earlier_runs = Runs.read(self.proof / "runs").runs
        earlier_drills = self._read_drills()
        secrets = read_secrets(self.lab, self.hosts)
        extra = {"STEADFAST_EXTRA": f"ha_accept={','.join(accept)}"} if accept else {}
        output = self.run_molecule("side-effect", STEADFAST_PART=playbook, **extra)
        secrets |= read_secrets(self.lab, self.hosts)
        assert find_output_faults(output, {*secrets, self.lab.state.power_token}) == []
        drills = [run for run in self._read_drills() if run not in earlier_drills]
        assert [run["title"] for run in drills if get_verdict_at_own_address(run) != "pass"] == []
        runs = Runs(Runs.read(self.proof / "runs").runs[len(earlier_runs) :], Path(playbook).stem)
        # Molecule only warns of a playbook that does not exist.
        assert runs.runs, f"{playbook} has not run"
        return Part(runs, {run["title"]: run for run in drills})

    def read_record(self, name: str) -> Any:
        """Return what a playbook of this test has saved with ``lab/tasks/record.yml``."""
        return json.loads((self.proof / f"{name}.record.json").read_text(encoding="utf-8"))

    def run_molecule(self, step: str, **variables: str) -> str:
        """Run a step of Molecule with more environment variables, and return its output. The test fails if it does."""
        path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
        environment = {**os.environ, "PATH": path, "STEADFAST_FULL": "1", "NO_COLOR": "1", **variables}
        # The options of this pytest are not meant for the one that Molecule starts.
        environment.pop("PYTEST_ADDOPTS", None)
        self.log.parent.mkdir(parents=True, exist_ok=True)
        with self.log.open("ab") as log:
            start = log.tell()
            command = ["molecule", step, "--scenario-name", self.scenario]
            code = subprocess.call(command, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        output = self.log.read_bytes()[start:].decode(errors="replace")
        if code:
            pytest.fail(f"molecule {step} has failed. The end of {self.log}:\n{output[-8000:]}", pytrace=False)
        return output

    def is_at_baseline(self) -> bool:
        """Return whether the next part can use these machines."""
        try:
            nodes = self.lab.status()["nodes"]
        except LabError:
            return False
        return self.baseline_marker.exists() and {node["power"] for node in nodes.values()} == {"on"}

    def build(self) -> None:
        """Build the cluster on new machines."""
        self.run_molecule("destroy")
        self.run_molecule("create")
        self.play("baseline.yml")

    def _read_drills(self) -> list[dict[str, Any]]:
        report = self.proof / "report.json"
        return list(json.loads(report.read_text(encoding="utf-8"))["runs"]) if report.exists() else []


@pytest.fixture(scope="module")
def shared_cluster(request: pytest.FixtureRequest) -> Iterator[Cluster]:
    """Build the cluster of the scenario in whose directory the tests are, and remove it after the last one."""
    shared = Cluster(request.path.parent.name)
    is_kept = bool(os.environ.get("STEADFAST_KEEP"))
    shared.log.unlink(missing_ok=True)
    try:
        if not (is_kept and shared.is_at_baseline()):
            shared.build()
            shared.baseline_marker.touch()
        yield shared
    finally:
        if not is_kept:
            shared.run_molecule("destroy")


@pytest.fixture
def cluster(request: pytest.FixtureRequest, shared_cluster: Cluster) -> Iterator[Cluster]:
    """Return the cluster at its baseline, without the records of earlier parts."""
    if not shared_cluster.is_at_baseline():
        shared_cluster.build()
    shared_cluster.baseline_marker.unlink(missing_ok=True)
    for record in shared_cluster.proof.glob("*.record.json"):
        record.unlink()
    request.node.user_properties.append(("release", shared_cluster.lab.state.plan.release))
    yield shared_cluster
    if not request.node.stash.get(_HAS_PASSED, False):
        # New machines begin with an empty directory.
        copy = ROOT / "build" / "failed-parts" / shared_cluster.scenario / request.node.name
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(shared_cluster.proof, copy, symlinks=True)
        print(f"The reports and records of this part are in {copy}")
    elif not request.node.get_closest_marker("spoils_cluster"):
        shared_cluster.baseline_marker.touch()


_HAS_PASSED = pytest.StashKey[bool]()


def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> None:
    """Tell the fixture ``cluster`` whether its test has passed."""
    if call.when == "call":
        item.stash[_HAS_PASSED] = call.excinfo is None
