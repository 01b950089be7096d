# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make help` lists all targets, and the documents promise only targets that exist."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path

RULE = re.compile(r"^(?P<target>[A-Za-z][\w./-]*):(?!=)(?P<rest>.*)$", re.MULTILINE)
PHONY = re.compile(r"^\.PHONY: (.*)$", re.MULTILINE)
#: in code only: prose may say "make sure"
CODE = re.compile(r"```.*?```|`[^`\n]*`", re.DOTALL)
COMMAND = re.compile(r"(?:^|[\s`])make((?: +[a-z][a-z-]*)+)", re.MULTILINE)


def read_targets(project: Path) -> dict[str, str]:
    """Return every target of the Makefile, with what follows the colon."""
    text = (project / "Makefile").read_text()
    return {match["target"]: match["rest"] for match in RULE.finditer(text)}


def list_all_stages(project: Path) -> list[str]:
    """Return the stages of make test-all, as the Makefile hands them to stages.py."""
    command = ["make", "--silent", "--eval=everything: ; @echo $(RECORDED)", "everything"]
    return subprocess.run(command, cwd=project, check=True, capture_output=True, text=True).stdout.split()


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
    output = subprocess.run(["make", "help"], cwd=project, check=True, capture_output=True, text=True).stdout
    assert set(re.findall(r"^  make ([\w-]+)", output, re.MULTILINE)) == set(read_targets(project))


def test_documents_name_only_targets_that_exist(project: Path) -> None:
    pages = [project / "README.md", project / "CONTRIBUTING.md", *sorted((project / "docs").rglob("*.md"))]
    named = {str(page.relative_to(project)): find_named_targets(page.read_text()) for page in pages}
    assert {"demo", "test"} <= named["README.md"]
    unknown = {page: sorted(names - set(read_targets(project))) for page, names in named.items()}
    assert {page: names for page, names in unknown.items() if names} == {}


def test_the_stages_of_make_test_exist(project: Path) -> None:
    stages = {stage.partition("@")[0] for word in list_all_stages(project) for stage in word.lstrip("~=").split("+")}
    scenarios = {f"scenario:{path.parent.name}" for path in (project / "molecule").glob("*/molecule.yml")}
    assert stages & scenarios == scenarios
    assert stages - scenarios <= set(read_targets(project))
    # Each stage has a time budget.
    assert stages == set(json.loads((project / "collection" / "test-times.json").read_text()))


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
    paths = ["tests/examples", "tests/verbs", "tests/estates", "tests/machines/test_delivered.py"]
    output = subprocess.check_output(
        [sys.executable, "-m", "pytest", "-q", "--collect-only", *paths], cwd=project, text=True
    )
    stages = re.findall(r"(\w+)@system=(\w+)", " ".join(list_all_stages(project)))
    counts = {
        test: sum(test.startswith(f"tests/{target}/") and system in test.lower() for target, system in stages)
        for test in output.splitlines()
        if "::" in test
    }
    assert len(counts) > 100
    assert {test: count for test, count in counts.items() if count != 1} == {}
