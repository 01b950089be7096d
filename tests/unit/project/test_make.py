# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make help` lists all targets, and the documents promise only targets that exist."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import changes

RULE = re.compile(r"^(?P<target>[A-Za-z][\w./%-]*):(?!=)(?P<rest>.*)$", re.MULTILINE)
PHONY = re.compile(r"^\.PHONY: (.*)$", re.MULTILINE)
#: in code only: prose may say "make sure"
CODE = re.compile(r"```.*?```|`[^`\n]*`", re.DOTALL)
COMMAND = re.compile(r"(?:^|[\s`])make((?: +[a-z][a-z_-]*(?:NAME)?)+)", re.MULTILINE)


def read_targets(project: Path) -> dict[str, str]:
    """Return every target of the Makefile, with what follows the colon."""
    text = (project / "Makefile").read_text()
    return {match["target"]: match["rest"] for match in RULE.finditer(text)}


def list_shown_targets(project: Path) -> set[str]:
    output = subprocess.run(["make", "help"], cwd=project, check=True, capture_output=True, text=True).stdout
    return set(re.findall(r"^  make ([\w-]+)", output, re.MULTILINE))


def find_named_targets(text: str) -> set[str]:
    """Return the make targets that a document's code names."""
    return {
        target
        for code in CODE.findall(text)
        # a comment in a code block is prose again
        for line in COMMAND.findall(re.sub(r" +#.*", "", code))
        for target in line.split()
    }


def test_every_target_has_a_help_text_and_is_phony(project: Path) -> None:
    all_targets = read_targets(project)
    assert len(all_targets) > 10
    assert [target for target, rest in all_targets.items() if not re.search(r"## \S", rest)] == []
    phony = {name for line in PHONY.findall((project / "Makefile").read_text()) for name in line.split()}
    assert phony == set(all_targets)


def test_help_prints_every_target(project: Path) -> None:
    assert list_shown_targets(project) >= {*read_targets(project), "long-NAME"}


def test_documents_name_only_targets_that_exist(project: Path) -> None:
    pages = [project / "README.md", project / "CONTRIBUTING.md", *sorted((project / "docs").rglob("*.md"))]
    named = {str(page.relative_to(project)): find_named_targets(page.read_text()) for page in pages}
    assert {"demo", "test"} <= named["README.md"]
    known = {*list_shown_targets(project), *changes.read_groups()["ALL"]}
    unknown = {page: sorted(names - known) for page, names in named.items()}
    assert {page: names for page, names in unknown.items() if names} == {}


def test_each_stage_runs_something_that_exists_and_each_test_has_a_stage(project: Path) -> None:
    command = ["make", "--dry-run", *changes.read_groups()["ALL"]]
    commands = subprocess.check_output(command, cwd=project, env={"PATH": os.environ["PATH"]}, text=True)
    scenarios = {path.parent.name for path in project.glob("molecule/*/molecule.yml")}
    assert set(re.findall(r"tools/scenario (\w+)", commands)) == scenarios
    named = set(re.findall(r" ((?:tests|molecule)/[\w./]+)", commands))
    assert [path for path in named if not (project / path).exists()] == []
    files = [*project.glob("tests/*/**/test_*.py"), *project.glob("molecule/*/test_*.py")]
    paths = [str(path.relative_to(project)) for path in files]
    assert len(paths) > 300
    assert [path for path in paths if not path.startswith((*named, "tests/bench/"))] == []


def test_no_other_pattern_takes_the_place_of_the_rule_that_runs_a_stage(project: Path) -> None:
    stages = changes.read_groups()["ALL"]
    command = ["make", "--dry-run", "round-1", "round-2", "round-3", f"STAGES={' '.join(stages)}"]
    commands = subprocess.check_output(command, cwd=project, env={"PATH": os.environ["PATH"]}, text=True)
    assert sorted(re.findall(r"stage[.]py (\S+)", commands)) == sorted(stages)


def test_without_containers_demo_and_test_say_so_first_and_check_asks_for_nothing(
    project: Path, tmp_path: Path
) -> None:
    for name in ("unshare", "sudo"):
        (tmp_path / name).symlink_to("/bin/false")
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    for target in ("demo", "test"):
        result = subprocess.run(
            ["make", target], cwd=project, env=environment, capture_output=True, text=True, check=False
        )
        assert (result.returncode, result.stdout) == (2, "")
        assert result.stderr.startswith("Containers cannot run here")
        assert "make check" in result.stderr
    commands = subprocess.check_output(["make", "-n", "check", "lint", "unit"], cwd=project, env=environment, text=True)
    assert "tests/unit" in commands
    assert re.findall("sudo|prerequisites|containers", commands) == []


def test_a_stage_passes_while_another_one_removes_the_same_old_files(project: Path, tmp_path: Path) -> None:
    """At its end, each pytest removes the directories of earlier runs. If two do that at once, an rmdir can fail."""
    (tmp_path / "test_race.py").write_text(
        "import errno, os\n"
        "def fail(*arguments, **options):\n"
        "    raise OSError(errno.ENOTEMPTY, 'Directory not empty')\n"
        "def test_race(tmp_path):\n"
        "    (tmp_path.parents[1] / 'garbage-old').mkdir()\n"
        "    os.rmdir = fail\n"
    )
    command = [sys.executable, "-m", "pytest", "-p", "no:cacheprovider", "-c", f"{project}/pyproject.toml", "."]
    environment = {"PYTEST_DEBUG_TEMPROOT": str(tmp_path)}
    result = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert "Directory not empty" in result.stdout + result.stderr
    assert result.returncode == 0


def test_ci_runs_make_test_and_nothing_else(project: Path) -> None:
    script = (project / ".ci" / "run").read_text()
    assert [line for line in script.splitlines() if line and not line.startswith("#")] == [
        "set -euo pipefail",
        'cd "$(dirname "${BASH_SOURCE[0]}")/.."',
        "exec make test CI=1",
    ]


def test_commands_are_read_from_code_only() -> None:
    text = "make sure that `make lint unit` works\n```sh\nmake demo   # to make things clear\n```\n"
    assert find_named_targets(text) == {"lint", "unit", "demo"}


def test_each_test_that_is_split_by_system_is_in_one_stage(project: Path) -> None:
    paths = ["tests/matrix", "tests/estates", "tests/machines/test_delivered.py"]
    output = subprocess.check_output(
        [sys.executable, "-m", "pytest", "-q", "--collect-only", *paths], cwd=project, text=True
    )
    stages = re.findall(r"(\w+)-(\w+)", " ".join(changes.list_stages()))
    counts = {
        test: sum(test.startswith(f"tests/{target}/") and system in test.lower() for target, system in stages)
        for test in output.splitlines()
        if "::" in test
    }
    assert len(counts) > 100
    assert {test: count for test, count in counts.items() if count != 1} == {}
