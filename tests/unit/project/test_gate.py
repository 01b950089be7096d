# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a release waits for, in a small repository with a log of its own."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
import tiers
from changes import list_stages, read_groups
from gate import Gate
from results import LOCAL_LOG, RELEASE_LOG, Result, add_result, find_commit, read_release_results, read_results, run_git

REDIS = "plugins/module_utils/systems/redis_cluster/change/plan.py"


def commit(path: str, text: str = "#\n") -> None:
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    with open(path, "a") as file:
        file.write(text)
    run_git("add", "--all")
    run_git("-c", "user.name=t", "-c", "user.email=t@example.org", "commit", "--no-gpg-sign", "--message", path)


def log(verdict: str, *tests: str) -> None:
    head = find_commit()
    assert head
    for test in tests:
        add_result(head, test, verdict, 600)


def list_open() -> list[str]:
    return Gate(read_results()).list_open_stages()


@pytest.fixture(autouse=True)
def released(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    run_git("init", "--quiet")
    commit(".gitignore", "build\n")
    commit("galaxy.yml", "---\nversion: 3.0.0\n")
    commit(str(RELEASE_LOG), "")
    log("passed", *list_stages())
    assert list_open() == []


def test_a_release_waits_for_the_lists_of_the_changed_system_and_not_for_the_rotation() -> None:
    commit(REDIS)
    log("passed", *read_groups()["GATE"])
    assert list_open() == ["long-redis_cluster", "long-redis_single_host"]
    assert tiers.main(["release"]) == 1
    assert read_release_results() == []


def test_each_change_opens_the_stages_of_its_files_again() -> None:
    for _change in range(2):
        commit(REDIS)
        assert {"long-redis_cluster", "example-redis_cluster"} <= set(list_open())
        assert "example-tomcat" not in list_open()
        log("passed", *list_open())
        assert list_open() == []


def test_only_the_newest_result_counts_and_is_kept() -> None:
    log("failed", "sanity")
    assert list_open() == ["sanity"]
    log("passed", "sanity")
    assert list_open() == []
    assert LOCAL_LOG.read_text().count('"sanity"') == 1


def test_only_a_release_changes_the_log_that_is_committed() -> None:
    assert run_git("status", "--porcelain") == ""
    assert tiers.main(["release"]) == 0
    commit(str(RELEASE_LOG), "")
    LOCAL_LOG.unlink()
    assert list_open() == []


def test_a_pass_on_an_unknown_commit_does_not_count() -> None:
    add_result("0123456789ab", "sanity", "passed")
    assert list_open() == ["sanity"]


def test_the_rotation_begins_with_the_oldest_and_its_parts_have_each_stage_once() -> None:
    days = {"selinux": "1", "security": "2"}
    results = {stage: Result("c", stage, "passed", 1800, days.get(stage, "3")) for stage in list_stages()}
    parts = tiers.split_rotation(results, 1)
    assert parts[0] == ["selinux", "security"]
    assert sorted(stage for part in parts for stage in part) == sorted(read_groups()["ROTATION"])


def test_a_new_file_is_listed_with_the_expected_time(capsys: pytest.CaptureFixture[str]) -> None:
    Path("LICENSE").touch()
    assert find_commit() is None
    assert tiers.main(["--list", "changed", "--since=HEAD"]) == 0
    assert capsys.readouterr().out.splitlines() == [
        "Changed since HEAD: LICENSE",
        "   10 min  lint",
        "   10 min  unit",
        "Expected on two idle cores: about 10 minutes.",
        "The checkout has changes that are not committed, so the results are not logged.",
    ]


def test_each_part_is_logged_and_the_gate_repeats_only_the_failed_one(project: Path) -> None:
    commit("test_x.py", "import pytest\npytestmark = pytest.mark.logged\ndef test_a(): pass\ndef test_b(): assert 0\n")
    environment = {"PATH": os.environ["PATH"], "PYTHONPATH": str(project / "collection/tools")}
    environment.update(STEADFAST_RESUME="1", STEADFAST_STAGE="long-keepalived", PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")
    command = [sys.executable, "-B", "-m", "pytest", "-p", "pytest_results"]
    for summary in ("1 failed, 1 passed", "1 failed, 1 skipped"):
        assert summary in subprocess.run(command, env=environment, capture_output=True, text=True, check=False).stdout
    parts = {test[-1]: result.verdict for test, result in read_results().items() if "::" in test}
    assert parts == {"a": "passed", "b": "failed"}


@pytest.mark.parametrize(("keeps_going", "summary"), [("", "1 passed, 1 failed"), ("1", "2 passed, 1 failed")])
def test_stages_run_with_normal_priority_and_a_failure_is_shown_and_logged(
    project: Path, keeps_going: str, summary: str
) -> None:
    commit(
        "Makefile",
        f"TOOLS = {project}/collection/tools\nPYTHON_ENV = {sys.executable}\ninclude {project}/collection/stages.mk\n"
        f"ansible-lint: ; test $$(nice) = {os.nice(0)} && ! chrt --pid $$$$ | grep IDLE\n"
        "core-keepalived: ; @echo the reason; false\ncore-heartbeat: ; true\n",
    )
    command = [project / "collection/tools/stages", "core-heartbeat", "core-keepalived", "ansible-lint"]
    environment = {"PATH": os.environ["PATH"], "STEADFAST_KEEP_GOING": keeps_going}
    result = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert (result.returncode, result.stdout.splitlines()[-1]) == (1, summary)
    assert "the reason" in result.stdout
    assert "core-keepalived" in list_open()
    assert "ansible-lint" not in list_open()
