# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When the parts of a long list share their cluster, and when a part fails. Molecule and the lab are stand-ins."""

from __future__ import annotations

import json
import shutil
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace

import pytest
import steadfast_lists
from steadfast_lists import Cluster

from plugins.plugin_utils.lab import Lab, LabError

pytest_plugins = ["pytester"]

BUILD = ["destroy", "create", "baseline.yml"]
PASSING = "def test_first(cluster): cluster.play('first.yml')"
FAILING = f"{PASSING}; assert False"
SPOILING = f"@pytest.mark.spoils_cluster\n{PASSING}"
SECOND = "def test_second(cluster): cluster.play('second.yml')"


@dataclass
class FakeMolecule:
    """Notes each step or playbook. A playbook leaves a record of its run, and one drill with its name."""

    steps: list[str] = field(default_factory=list)
    #: of the only machine; empty while the lab is down
    power: str = ""
    verdict: str = "pass"
    output: str = ""

    def run(self, cluster: Cluster, step: str, playbook: str) -> str:
        self.steps.append(playbook or step)
        if step == "destroy":
            self.power = ""
        elif step == "create":
            self.power = "on"
            shutil.rmtree(cluster.proof, ignore_errors=True)
            (cluster.proof / "runs").mkdir(parents=True)
        elif playbook != "missing.yml":
            record = cluster.proof / "runs" / f"{len(self.steps):03}-{Path(playbook).stem}.json"
            record.write_text(json.dumps([{"play": f"Step {len(self.steps)}", "changed": []}]))
            report = cluster.proof / "report.json"
            drills = json.loads(report.read_text())["runs"] if report.exists() else []
            drills.append({"id": len(drills), "title": playbook, "verdict": self.verdict})
            report.write_text(json.dumps({"runs": drills}))
        return self.output

    def open_lab(self, name: str) -> SimpleNamespace:
        if not self.power:
            raise LabError(f"lab {name} is not up")
        state = SimpleNamespace(plan=SimpleNamespace(release="trixie", nodes=[]), power_token="the-token")
        return SimpleNamespace(state=state, status=lambda: {"nodes": {"node1": {"power": self.power}}})


@pytest.fixture
def molecule(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> FakeMolecule:
    fake = FakeMolecule()

    def run_molecule(cluster: Cluster, step: str, **variables: str) -> str:
        return fake.run(cluster, step, variables.get("STEADFAST_PART", ""))

    monkeypatch.delenv("STEADFAST_KEEP", raising=False)
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setattr(steadfast_lists, "ROOT", tmp_path)
    monkeypatch.setattr(Lab, "open", fake.open_lab)
    monkeypatch.setattr(Cluster, "run_molecule", run_molecule)
    return fake


def run_list(pytester: pytest.Pytester, *tests: str) -> pytest.RunResult:
    pytester.makepyfile(test_long_list="\n".join(["import pytest", *tests]))
    return pytester.runpytest_inprocess("-o", "markers=spoils_cluster", plugins=[steadfast_lists])


CASES = [
    pytest.param(PASSING, [], id="passed"),
    pytest.param(FAILING, BUILD, id="failed"),
    pytest.param(SPOILING, BUILD, id="spoiled"),
]


@pytest.mark.parametrize(("first", "rebuild"), CASES)
def test_the_next_part_gets_new_machines_only_if_it_needs_them(
    pytester: pytest.Pytester, molecule: FakeMolecule, first: str, rebuild: list[str]
) -> None:
    run_list(pytester, first, SECOND)
    assert molecule.steps == [*BUILD, "first.yml", *rebuild, "second.yml", "destroy"]


@pytest.mark.parametrize(("first", "rebuild"), CASES)
def test_the_next_run_uses_kept_machines_only_at_their_baseline(
    pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch, molecule: FakeMolecule, first: str, rebuild: list[str]
) -> None:
    monkeypatch.setenv("STEADFAST_KEEP", "1")
    run_list(pytester, first)
    run_list(pytester, SECOND).assert_outcomes(passed=1)
    assert molecule.steps == [*BUILD, "first.yml", *rebuild, "second.yml"]


@pytest.mark.parametrize("power", ["off", ""])
def test_kept_machines_that_are_off_or_gone_are_built_again(
    pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch, molecule: FakeMolecule, power: str
) -> None:
    monkeypatch.setenv("STEADFAST_KEEP", "1")
    run_list(pytester, PASSING)
    molecule.power = power
    run_list(pytester, SECOND).assert_outcomes(passed=1)
    assert molecule.steps == [*BUILD, "first.yml", *BUILD, "second.yml"]


@pytest.mark.usefixtures("molecule")
def test_a_part_cannot_read_the_record_of_an_earlier_one(pytester: pytest.Pytester) -> None:
    writer = "def test_writer(cluster): (cluster.proof / 'a.record.json').write_text('1'); cluster.read_record('a')"
    result = run_list(pytester, writer, "def test_reader(cluster): cluster.read_record('a')")
    result.assert_outcomes(passed=1, failed=1)
    result.stdout.fnmatch_lines(["FAILED*test_reader*"])


def test_a_part_has_only_its_own_plays_and_drills(molecule: FakeMolecule) -> None:
    cluster = Cluster("web")
    cluster.build()
    cluster.play("first.yml")
    part = cluster.play("first.yml")
    assert [play.name for play in part.runs.side_effects()] == [f"Step {len(molecule.steps)}"]
    assert list(part.drills) == ["first.yml"]


@pytest.mark.parametrize(
    ("playbook", "verdict", "output", "error"),
    [
        ("missing.yml", "pass", "", "missing.yml has not run"),
        ("first.yml", "fail", "", "first.yml"),
        ("first.yml", "pass", "the-token", "secret: the-token"),
    ],
)
def test_a_part_can_fail_although_molecule_has_passed(
    molecule: FakeMolecule, playbook: str, verdict: str, output: str, error: str
) -> None:
    cluster = Cluster("web")
    cluster.build()
    molecule.verdict = verdict
    molecule.output = output
    with pytest.raises(AssertionError, match=error):
        cluster.play(playbook)
