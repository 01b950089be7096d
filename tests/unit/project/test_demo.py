# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make demo` and `make gameday`: the steps of every system, and what people see when they pass or fail."""

from __future__ import annotations

import io
import json
from pathlib import Path

import demo
import progress
import pytest

SYSTEMS = sorted(path.parent.name for path in (progress.ROOT / "molecule" / "lab" / "drills").glob("*/demo.yml"))


@pytest.mark.parametrize("kind", ["demo", "gameday"])
@pytest.mark.parametrize("system", SYSTEMS)
def test_every_file_that_a_step_names_exists(
    kind: str, system: str, project: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(project)
    system_demo = demo.find_demo(kind, system)
    words = [word.split("=")[-1].lstrip("@") for step in system_demo.list_steps() for word in step.command]
    paths = [word for word in words if word.startswith(("molecule/", "playbooks/", "inventories/"))]
    assert len(paths) > 10
    assert [path for path in paths if not Path(path).exists()] == []
    assert f"make {kind} SYSTEM={system}" in system_demo.format_next_steps()


def test_usual_times_are_of_steps_that_exist(project: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(project)
    titles = {
        step.title
        for kind in ("demo", "gameday")
        for name in SYSTEMS
        for step in demo.find_demo(kind, name).list_steps()
    }
    scripts = "".join((project / "collection" / "tools" / name).read_text() for name in ("prerequisites", "venv"))
    known = json.loads(progress.DEFAULT_DURATIONS.read_text())
    assert [title for title in known if title not in titles and f'"{title}"' not in scripts] == []
    assert titles & known.keys()


def test_an_unknown_system_is_refused_with_those_there_are(capsys: pytest.CaptureFixture[str]) -> None:
    assert demo.main("demo", "hartbeat") == 2
    assert "no system called 'hartbeat'; choose one of: elasticsearch heartbeat" in capsys.readouterr().err


class ShortDemo(demo.Demo):
    """A demo with two steps: the first ends with a code, the second leaves a report and ends with another."""

    codes = (0, 0)

    def list_steps(self) -> list[progress.Step]:
        judge = f"mkdir -p {self.report}; echo THE VERDICT > {self.report}/report.txt; exit {self.codes[1]}"
        commands = [f"echo hundreds of lines; exit {self.codes[0]}", judge]
        return [progress.Step(f"step {number}", ["sh", "-c", line]) for number, line in enumerate(commands, 1)]


@pytest.mark.parametrize(("codes", "code", "has_verdict"), [((0, 0), 0, True), ((4, 0), 4, False), ((0, 2), 2, True)])
def test_the_verdict_follows_the_drills_and_the_exit_code_is_that_of_the_failed_step(
    codes: tuple[int, int], code: int, has_verdict: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(progress, "LOCAL_DURATIONS", tmp_path / "measured.json")
    monkeypatch.setattr(ShortDemo, "codes", codes)
    (tmp_path / "lab.yml").write_text("nodes: {node1: {}}\n")
    # of an earlier run
    (tmp_path / "build" / "drill").mkdir(parents=True)
    (tmp_path / "build" / "drill" / "report.txt").write_text("THE VERDICT\n")
    stream = io.StringIO()
    assert demo.run_demo(ShortDemo("demo", "heartbeat", tmp_path), progress.Screen(stream)) == code
    output = stream.getvalue()
    assert output.startswith("Full log: build/log/demo-heartbeat.log\n")
    assert ("THE VERDICT" in output) == has_verdict
    assert ("\nFailed: step" in output) == (code != 0)
    assert "hundreds of lines" not in output or codes[0]
    assert "make clean" in output
