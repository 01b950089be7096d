# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbook changed during the side effects."""

from __future__ import annotations

import json
from pathlib import Path

from steadfast_runs import Runs

PLAY = "Redis cluster"


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert runs.behind("Read the shards after the failovers", PLAY).changed == ()


def test_a_run_after_failovers_moves_nothing(proof: Path) -> None:
    shards = json.loads((proof / "rerun.record.json").read_text())
    assert shards["after"] == shards["before"]
