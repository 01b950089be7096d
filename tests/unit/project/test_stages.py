# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make test` runs its stages in order, and shows progress, failures and the time of each stage."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from pathlib import Path
from unittest import mock

import pytest
import stages


def start_stages(directory: Path, project: Path, makefile: str, *names: str) -> subprocess.Popen[str]:
    (directory / "Makefile").write_text(makefile)
    command = [sys.executable, str(project / "collection" / "tools" / "stages.py"), *names]
    return subprocess.Popen(command, cwd=directory, stdout=subprocess.PIPE, text=True, start_new_session=True)


def list_results(output: list[str]) -> list[list[str]]:
    rows = [line.split()[:2] for line in output]
    return [row for row in rows[rows.index(["stage", "result"]) :] if row[1:] in (["passed"], ["failed"], ["not"])]


def run_stages(directory: Path, project: Path, makefile: str, *names: str) -> tuple[int, list[str]]:
    """Return the exit code, and what was printed."""
    process = start_stages(directory, project, makefile, *names)
    output, _ = process.communicate(timeout=300)
    return process.returncode, output.splitlines()


def test_the_summary_counts_stages_and_closes_with_them() -> None:
    outcomes = [
        stages.Outcome("lint", "passed", 61.25, 100.0),
        stages.Outcome("unit", "failed", 2.0, 3.0),
        stages.Outcome("sanity", "not run"),
    ]
    lines = stages.format_summary(outcomes, 64.0, {"lint": 90.0, "sanity": 50.0}).splitlines()
    assert lines[-1] == "1 passed, 1 failed"
    assert [line.split() for line in lines[2:6]] == [
        ["lint", "passed", "1:01", "100", "s", "90", "s"],
        ["unit", "failed", "0:02", "3", "s", "0", "s"],
        ["sanity", "not", "run", "-", "-", "50", "s"],
        ["sum", "1:04", "103", "s", "90", "s"],
    ]


def test_a_run_far_above_its_budget_fails() -> None:
    outcomes = [stages.Outcome("lint", "passed", 1.0, 210.0), stages.Outcome("sanity", "not run")]
    assert "210 s of processor time, the budget is 100 s" in stages.check_cpu_budget(
        outcomes, {"lint": 100, "sanity": 900}
    )
    assert stages.check_cpu_budget(outcomes, {"lint": 110}) == ""


def test_a_stage_runs_whatever_the_outer_make_was_asked_for(
    tmp_path: Path, project: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`make -n test` would otherwise pass without having run anything."""
    for name, value in {"MAKEFLAGS": "n", "MFLAGS": "-n", "MAKELEVEL": "1"}.items():
        monkeypatch.setenv(name, value)
    code, _ = run_stages(tmp_path, project, "one:\n\t@touch ran\n", "one")
    assert code == 0
    assert (tmp_path / "ran").exists()


def read_log(directory: Path, stage: str) -> str:
    return (directory / "build" / "log" / f"{stage}.log").read_text()


def test_stages_stop_at_the_first_failure_and_show_the_end_of_its_log(tmp_path: Path, project: Path) -> None:
    makefile = "one three:\n\t@echo ran $@\ntwo:\n\t@echo the reason; exit 3\n"
    code, output = run_stages(tmp_path, project, makefile, "one", "two", "three")
    assert code == 1
    assert "the reason" in output
    assert "ran one" not in output  # only in its log
    assert read_log(tmp_path, "one") == "ran one\n"
    assert not (tmp_path / "build/log/three.log").exists()
    assert output[-1] == "1 passed, 1 failed"


def test_a_failure_is_shown_before_its_stage_is_over(tmp_path: Path, project: Path) -> None:
    # the stage ends only after the test has seen the line
    makefile = "one:\n\t@echo FAILED tests/x; for i in $$(seq 999); do [ -e seen ] && break; sleep 0.02; done; exit 1\n"
    process = start_stages(tmp_path, project, makefile, "one")
    assert process.stdout
    assert process.stdout.readline().split()[1:] == ["one:", "FAILED", "tests/x"]
    assert process.poll() is None
    (tmp_path / "seen").touch()
    process.communicate(timeout=300)
    assert process.returncode == 1


#: Each stage waits for the other, so neither would end alone.
MEET = "touch $@; for i in $$(seq 10000); do [ -e {0} ] && break; sleep 0.02; done; test -e {0}"


def test_stages_side_by_side_all_count(tmp_path: Path, project: Path) -> None:
    first, second = MEET.format("two"), MEET.format("one")
    makefile = f"one:\n\t@{first}\ntwo:\n\t@{second}; exit 3\nthree:\n\t@echo ran $@\n"
    code, output = run_stages(tmp_path, project, makefile, "one+two", "three")
    assert code == 1
    assert list_results(output) == [["one", "passed"], ["two", "failed"], ["three", "not"]]


def test_parallel_stages_run_two_at_a_time(tmp_path: Path, project: Path) -> None:
    """One ends when two has begun, two when three has; and three must not begin before one has ended."""
    first, second = MEET.format("two"), MEET.format("three")
    makefile = f"one:\n\t@{first}; sleep 0.2; touch ended\ntwo:\n\t@{second}\nthree:\n\t@touch three; test -e ended\n"
    makefile += "four:\n\t@test ! -e four; sleep 0.2; touch four\nfive:\n\t@test -e four\n"
    code, output = run_stages(tmp_path, project, makefile, "=one", "=two", "=three", "=four", "five")
    assert (code, output[-1]) == (0, "5 passed, 0 failed")


def test_a_stage_gets_its_settings_and_never_runs_beside_itself(tmp_path: Path, project: Path) -> None:
    makefile = "one:\n\t@mkdir busy; echo $$STEADFAST_ANSIBLE $$STEADFAST_RELEASE; sleep 0.5; rmdir busy\n"
    names = ["one@ansible=oldest", "one@ansible=newest@release=trixie"]
    code, output = run_stages(tmp_path, project, makefile, *(f"={name}" for name in names))
    assert (code, output[-1]) == (0, "2 passed, 0 failed")
    assert read_log(tmp_path, names[0]).split()[0] == "oldest"
    assert read_log(tmp_path, names[1]) == "newest trixie\n"


def test_no_parallel_stage_starts_after_a_failure(tmp_path: Path, project: Path) -> None:
    makefile = f"one:\n\t@{MEET.format('two')}; exit 1\ntwo:\n\t@{MEET.format('one')}; sleep 1\nthree:\n\t@true\n"
    code, output = run_stages(tmp_path, project, makefile, "=one", "=two", "=three")
    assert (code, output[-1]) == (1, "1 passed, 1 failed")


def test_a_stage_that_runs_beside_the_others_has_the_least_weight_and_is_waited_for(
    tmp_path: Path, project: Path
) -> None:
    policy = f"{sys.executable} -S -c 'import os; print(os.sched_getscheduler(0) == os.SCHED_IDLE)'"
    first, second = MEET.format("two"), MEET.format("one")
    makefile = f"one:\n\t@{first}; {policy}; sleep 0.5; exit 3\ntwo:\n\t@{second}; {policy}\n"
    code, output = run_stages(tmp_path, project, makefile, "~one", "two")
    assert code == 1
    assert list_results(output) == [["one", "failed"], ["two", "passed"]]
    assert output[-3].endswith("Error 3"), "the cause is among the last lines"
    assert [read_log(tmp_path, stage).split()[0] for stage in ("one", "two")] == ["True", "False"]


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
def test_an_interrupted_stage_cleans_up_before_the_summary(
    tmp_path: Path, project: Path, number: signal.Signals
) -> None:
    wait = "trap 'echo cleaned; exit 1' TERM INT; touch $@; while :; do sleep 0.02; done"
    process = start_stages(tmp_path, project, f"one two:\n\t@{wait}\n", "~one", "two", "three")
    for _ in range(15_000):
        if (tmp_path / "one").exists() and (tmp_path / "two").exists():
            break
        time.sleep(0.02)
    # as a terminal does: to the whole group, in which the stage in the background is not
    os.killpg(process.pid, number)
    output, _ = process.communicate(timeout=300)
    assert [("cleaned" in read_log(tmp_path, stage)) for stage in ("one", "two")] == [True, True]
    assert output.splitlines()[-1] == "0 passed, 2 failed"


def test_processor_time_includes_detached_processes(tmp_path: Path, project: Path) -> None:
    """A container is detached from the process that starts it; most of a scenario's time is spent in containers."""
    (tmp_path / "busy.py").write_text(
        "import sys, time\nwhile time.process_time() < 0.5:\n    pass\nopen(sys.argv[1], 'w').close()\n"
    )
    # a daemon's two forks, then wait for its end as for that of a container
    wait = "for i in $$(seq 1500); do [ -e $@.end ] && break; sleep 0.02; done; sleep 0.2"
    makefile = f"idle:\n\t@true\nleft:\n\t@(setsid sh -c 'python3 busy.py $@.end &' &); {wait}\n"
    code, _ = run_stages(tmp_path, project, makefile, "idle", "left")
    assert code == 0
    seconds = {name: float((tmp_path / f"build/log/{name}.seconds").read_text()) for name in ("idle", "left")}
    assert seconds["left"] >= 0.5 > seconds["idle"]


def test_a_stage_that_hangs_is_ended_and_fails(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(stages, "SILENCE_LIMIT_S", 1)
    stages.LOGS.mkdir(parents=True)
    Path("Makefile").write_text("one:\n\t@trap : TERM; sleep 60 && touch slept\n")
    (outcome,) = stages.Runner(["one"], stages.Screen(sys.stdout)).run()
    assert outcome.verdict == "failed"
    assert "without output" in outcome.cause[0]
    assert not Path("slept").exists()


@pytest.mark.parametrize(("free", "is_named"), [(14, True), (25, False)])
def test_a_disk_that_is_too_full_for_elasticsearch_is_named(
    free: int, is_named: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(signal, "signal", mock.Mock())
    # Reserved blocks are neither used nor free.
    monkeypatch.setattr("shutil.disk_usage", lambda _path: mock.Mock(total=100, used=20, free=free))
    Path("Makefile").write_text("verbs:\n\t@false\n")
    assert stages.main(["verbs@system=elasticsearch"]) == 1
    lines = capsys.readouterr().out.splitlines()
    assert ["places no replicas" in line for line in (lines[0], lines[-3])] == [is_named, is_named]
