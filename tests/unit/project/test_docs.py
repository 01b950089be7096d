# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The docs are correct: links and the named tests exist."""

from __future__ import annotations

import re
from pathlib import Path

import daemon_faults
import pytest
import role_docs
import rule_docs

ROOT = Path(__file__).resolve().parents[3]
SYSTEMS = sorted(path.stem.removesuffix("_member") for path in ROOT.glob("plugins/action/*_member.py"))
PAGES = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", *sorted((ROOT / "docs").rglob("*.md"))]
LINK = re.compile(r"\]\((?!https?:)([^)#\s]+)(#[^)\s]+)?\)")


def list_anchors(page: Path) -> set[str]:
    """Return the link anchors of a page's headings."""
    headings = re.findall(r"^#+ (.+)$", page.read_text(encoding="utf-8"), re.MULTILINE)
    return {"#" + re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_no_link_is_dead(page: Path) -> None:
    text = page.read_text(encoding="utf-8")
    errors = []
    for target, heading in LINK.findall(text):
        target_path = (page.parent / target).resolve()
        if not target_path.exists():
            errors.append(f"no file {target}")
        elif heading and target_path.suffix == ".md" and heading not in list_anchors(target_path):
            errors.append(f"no heading {target}{heading}")
    assert errors == []


def test_the_page_equals_the_tests() -> None:
    assert daemon_faults.PAGE.read_text(encoding="utf-8") == daemon_faults.render_page(), "run: make docs"


def test_the_list_of_rules_is_current() -> None:
    assert role_docs.RULES.read_text(encoding="utf-8") == rule_docs.render_page(), "run: make docs"
    assert daemon_faults.render_table().count("\n") > 40


def test_a_row_is_a_marked_test() -> None:
    source = """
import pytest
@pytest.mark.fault("A node dies", "Its peer takes over")
@pytest.mark.parametrize("seed", [1])
def test_death(seed): ...
def test_other(): ...
"""
    assert list(daemon_faults.parse_fault_marks(source)) == [("A node dies", "Its peer takes over", "test_death")]
    with pytest.raises(ValueError, match=r"test_death: .* needs two texts"):
        list(daemon_faults.parse_fault_marks(source.replace(', "Its peer takes over"', "")))


def test_each_difference_names_its_test(project: Path) -> None:
    files = [path for directory in ("tests", "molecule") for path in (project / directory).rglob("test_*.py")]
    tests = {name for path in files for name in re.findall(r"\ndef (test_\w+)", path.read_text(encoding="utf-8"))}
    lines = (project / "docs/daemon/differences.md").read_text(encoding="utf-8").splitlines()
    rows = [[cell.strip() for cell in line.strip("|").split("|")] for line in lines if line.startswith("|")]
    rows = [row for row in rows if row[0] not in ("Difference", "---")]
    assert len(rows) > 50
    assert [row[0] for row in rows if len(row) != 6 or not all(row)] == []
    assert [row[-1] for row in rows if row[-1].strip("`") not in tests] == []


@pytest.mark.parametrize("role", ["mod_jk", "node", *SYSTEMS])
def test_a_page_begins_with_ten_variables_of_its_role(role: str) -> None:
    [table] = role_docs.COMMON_VARIABLES.findall((ROOT / f"docs/systems/{role}.md").read_text(encoding="utf-8"))
    names = set(re.findall(r"(?m)^\| `(\w+)`", table))
    assert len(names) == 10
    assert names <= set(role_docs.read_entry_points(ROOT / "roles" / role)["main"]["options"])


def test_no_page_speaks_of_a_commit_or_of_a_goal() -> None:
    # A checksum after a + belongs to the version of the daemon.
    pattern = re.compile(r"(?<![\w+#/:.-])(?!ed25519)(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{7,12}(?![\w-])|\bgoals?\b")
    pages = [*PAGES, ROOT / "CHANGELOG.md", ROOT / "SECURITY.md"]
    assert [(page.name, word) for page in pages for word in pattern.findall(page.read_text(encoding="utf-8"))] == []
