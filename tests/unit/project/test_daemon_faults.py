# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page of faults lists what the tests show, and nothing else."""

from __future__ import annotations

import daemon_faults
import pytest


def test_the_page_equals_the_tests() -> None:
    assert daemon_faults.PAGE.read_text(encoding="utf-8") == daemon_faults.render_page(), "run: make docs"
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
