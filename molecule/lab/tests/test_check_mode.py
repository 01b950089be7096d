# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check mode on bare nodes predicts the first run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from steadfast_runs import differences

if TYPE_CHECKING:
    from steadfast_runs import Runs


def test_check_mode_on_bare_nodes_predicts_the_first_run(runs: Runs) -> None:
    first_run = runs.first("converge")
    assert any(play.changed for play in first_run)
    assert differences(runs.first("converge-check"), first_run) == []
