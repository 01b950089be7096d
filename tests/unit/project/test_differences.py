# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each difference to the C daemon has a complete row, which names a test that exists."""

from __future__ import annotations

import re
from pathlib import Path


def test_each_difference_names_its_test(project: Path) -> None:
    files = [path for directory in ("tests", "molecule") for path in (project / directory).rglob("test_*.py")]
    tests = {name for path in files for name in re.findall(r"\ndef (test_\w+)", path.read_text(encoding="utf-8"))}
    lines = (project / "docs/daemon/differences.md").read_text(encoding="utf-8").splitlines()
    rows = [[cell.strip() for cell in line.strip("|").split("|")] for line in lines if line.startswith("|")]
    rows = [row for row in rows if row[0] not in ("Difference", "---")]
    assert len(rows) > 50
    assert [row[0] for row in rows if len(row) != 6 or not all(row)] == []
    assert [row[-1] for row in rows if row[-1].strip("`") not in tests] == []
