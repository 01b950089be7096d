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
from results import LOG, Result, add_result, find_commit, read_results, run_git

REDIS = "plugins/module_utils/systems/redis_cluster/change/plan.py"
PART = "molecule/redis_cluster/test_long_list.py::test_tls"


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
    gate = Gate(read_results())
    return [*gate.list_open_stages(), *(failure.test for failure in gate.list_open_failures())]


@pytest.fixture(autouse=True)
def released(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    run_git("init", "--quiet")
    commit("galaxy.yml", "---\nversion: 3.0.0\n")
    commit(str(LOG), "")
    log("passed", *list_stages())
    assert tiers.main(["status"]) == 0


def test_a_release_waits_for_the_lists_of_the_changed_system_and_not_for_the_rotation() -> None:
    commit(REDIS)
    log("passed", *read_groups()["GATE"])
    assert list_open() == ["long-redis_cluster", "long-redis_single_host"]
    assert tiers.main(["status"]) == 1


def test_a_late_fix_needs_only_the_stages_of_the_gate_that_it_concerns() -> None:
    commit(REDIS)
    log("begun", "release 3.0.0")
    assert "long-redis_cluster" in list_open()
    log("passed", *list_open())
    commit(REDIS)
    clusters = set(list_open()) - {*read_groups()["CHECK"], *read_groups()["CONTROLLER"]}
    kinds = ("integration", "example", "rehearsal", "oldest", "newest")
    assert clusters == {f"{kind}-redis_cluster" for kind in kinds}
    log("passed", *list_open())
    commit("docs/tested.md")
    assert tiers.main(["status"]) == 0
    log("begun", "release 3.0.0")
    assert "long-redis_cluster" in list_open()


@pytest.mark.parametrize(
    "test", [PART, "tests/matrix/test_cells.py::test_it[redis_cluster/power/idle]", "matrix-redis_cluster"]
)
@pytest.mark.parametrize(
    ("change", "is_fix"),
    [(REDIS, True), ("roles/cluster/x.yml", True), ("docs/x.md", False), ("roles/tomcat/x.yml", False), ("", False)],
)
def test_a_failure_blocks_until_a_pass_after_a_fix(test: str, change: str, is_fix: bool) -> None:
    log("failed", test)
    if change:
        commit(change)
    assert test in list_open()
    log("passed", test)
    assert (test not in list_open()) == is_fix


def test_a_late_fix_repeats_no_long_list_that_had_passed_before_the_gate_began() -> None:
    commit("LICENSE")
    log("begun", "release 3.0.0")
    commit(REDIS)
    assert "example-redis_cluster" in list_open()
    assert "long-redis_cluster" not in list_open()


def test_a_page_is_no_fix_of_a_long_list() -> None:
    log("failed", PART)
    commit("docs/systems/redis_cluster.md")
    log("passed", PART)
    assert PART in list_open()


def test_a_written_cause_needs_a_pass_and_holds_for_one_failure() -> None:
    log("failed", PART)
    with pytest.raises(SystemExit, match="Say why"):
        tiers.main(["explain", PART, "..."])
    tiers.main(["explain", PART, "the disk was full"])
    assert list_open() == [PART]
    log("passed", PART)
    assert list_open() == []
    log("failed", PART)
    log("passed", PART)
    assert list_open() == [PART]


def test_a_stage_that_exists_cannot_be_declared_removed() -> None:
    log("failed", "security")
    with pytest.raises(SystemExit, match="still exists"):
        tiers.main(["explain", "--removed", "security", "it is a nuisance"])


def test_a_pass_on_an_unknown_commit_does_not_count() -> None:
    add_result("0123456789ab", "sanity", "passed")
    assert list_open() == ["sanity"]


def test_the_rotation_begins_with_the_oldest() -> None:
    days = {"selinux": "1", "security": "2"}
    results = [Result("c", stage, "passed", 1800, days.get(stage, "3")) for stage in list_stages()]
    assert tiers.choose_oldest(results, 1) == ["selinux", "security"]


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
    for _run in range(2):
        assert subprocess.call([sys.executable, "-B", "-m", "pytest", "-p", "pytest_results"], env=environment) == 1
    parts = [(result.test[-1], result.verdict) for result in read_results() if "::" in result.test]
    assert parts == [("a", "passed"), ("b", "failed"), ("b", "failed")]


@pytest.mark.parametrize(("keeps_going", "summary"), [("", "1 passed, 1 failed"), ("1", "2 passed, 1 failed")])
def test_stages_run_with_normal_priority_and_a_failure_is_shown_and_logged(
    project: Path, keeps_going: str, summary: str
) -> None:
    commit(".gitignore", "build\n")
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
