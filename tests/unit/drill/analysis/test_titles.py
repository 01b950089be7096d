# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

import pytest
from module_utils.drill.analysis.events import LogLine, extract_events

LINES = [line for line in Path(__file__).with_name("log_lines.txt").read_text().splitlines() if line[0] != "#"]


def list_titles(text: str) -> list[str]:
    return [event.reason for event in extract_events([LogLine(1, "n", text)], "any", {})]


@pytest.mark.parametrize("line", LINES, ids=range(len(LINES)))
def test_the_title_says_what_has_happened(line: str) -> None:
    text, _, title = line.rpartition(" =>")
    assert list_titles(text) == ([title.strip()] if title else [])


def test_a_very_long_title_ends_after_a_word() -> None:
    (title,) = list_titles("failover " * 99)
    assert title.endswith(" failover …")
