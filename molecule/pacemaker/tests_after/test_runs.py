# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbook changed during the side effects."""

from __future__ import annotations

from steadfast_runs import Runs

PLAY = "Pacemaker cluster"


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert runs.behind("Record the state: drills_rerun_before", PLAY).changed == ()
