# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The docs are correct: each link leads somewhere, and they stay short."""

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
OTHER_PAGES = [ROOT / "SECURITY.md", *sorted(ROOT.glob("roles/*/README.md")), *sorted(ROOT.glob("examples/*/*.md"))]
LINK = re.compile(r"\]\((?!https?:)([^)#\s]*)(#[^)\s]+)?\)")
POINTER = re.compile(r"(?<![\w/])(docs/[a-z/_-]+\.md)(#[\w-]+)?")
#: what ``make docs``, ``make bench`` and ``make figures`` write from the code or from a run
GENERATED = re.compile(r"docs/(reference/|reports/|bench/|(tested|performance|drills/matrix|daemon/faults)\.md)")
HAND_WRITTEN = [page for page in ROOT.glob("docs/**/*.md") if not GENERATED.match(str(page.relative_to(ROOT)))]


def list_anchors(page: Path) -> set[str]:
    """Return the link anchors of a page's headings."""
    headings = re.findall(r"^#+ (.+)$", page.read_text(encoding="utf-8"), re.MULTILINE)
    return {"#" + re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def is_dead(target: Path, heading: str) -> bool:
    """Return whether a file, or its heading such as ``#set-up``, is missing."""
    return not target.exists() or (bool(heading) and target.suffix == ".md" and heading not in list_anchors(target))


@pytest.mark.parametrize("page", [*PAGES, *OTHER_PAGES], ids=lambda page: str(page.relative_to(ROOT)))
def test_no_link_is_dead(page: Path) -> None:
    links = LINK.findall(page.read_text(encoding="utf-8"))
    assert [
        target + heading for target, heading in links if is_dead(page.parent / (target or page.name), heading)
    ] == []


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


def test_no_pointer_in_the_code_is_dead(own_files: list[Path]) -> None:
    """Messages, comments and the changelog name pages by their path. Tests are left out, because they invent some."""
    files = [path for path in own_files if path.parts[0] not in ("docs", "tests")]
    pointers = [(path, *match) for path in files for match in POINTER.findall((ROOT / path).read_text(errors="ignore"))]
    assert len(pointers) > 50
    assert [(str(path), page + heading) for path, page, heading in pointers if is_dead(ROOT / page, heading)] == []


def test_the_index_leads_to_each_hand_written_page() -> None:
    index = ROOT / "docs" / "README.md"
    linked = {index.parent / target for target, _heading in LINK.findall(index.read_text(encoding="utf-8"))}
    assert [page.name for page in HAND_WRITTEN if page not in {index, *linked}] == []


def test_no_page_speaks_of_a_commit_or_of_a_goal() -> None:
    # A checksum after a + belongs to the version of the daemon.
    pattern = re.compile(r"(?<![\w+#/:.-])(?!ed25519)(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{7,12}(?![\w-])|\bgoals?\b")
    pages = [*PAGES, ROOT / "CHANGELOG.md", ROOT / "SECURITY.md"]
    assert [(page.name, word) for page in pages for word in pattern.findall(page.read_text(encoding="utf-8"))] == []
