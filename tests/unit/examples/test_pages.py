# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each page in docs/examples has a directory to rehearse, with the text that the page prints."""

from __future__ import annotations

import re
from pathlib import Path

import yaml


def test_each_page_prints_the_files_of_its_directory(project: Path) -> None:
    pages = sorted((project / "docs" / "examples").glob("*.md"))
    assert pages
    for page in pages:
        text = page.read_text(encoding="utf-8")
        [directory] = set(re.findall(r"\]\(\.\./\.\./(examples/\w+)\)", text))
        assert "## Rehearse it" in text, page
        for name, block in re.findall(r"(?s)```yaml\n# (\S+\.yml)\n(.*?)```", text):
            shipped = (project / directory / name).read_text(encoding="utf-8")
            assert yaml.safe_load(shipped) == yaml.safe_load(block), f"{page.name}: {name}"
