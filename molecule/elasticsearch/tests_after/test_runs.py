# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbooks did during the side effects."""

from __future__ import annotations

import json
from pathlib import Path

from steadfast_runs import Runs

PLAY = "Elasticsearch cluster"
WRONG_TEMPLATE = "Try a template that could form a second cluster"


def test_a_run_after_elections_changes_nothing(runs: Runs) -> None:
    assert runs.behind("Read the state after the elections", PLAY).changed == ()


def test_a_run_after_elections_keeps_the_master(proof: Path) -> None:
    states = json.loads((proof / "rerun.record.json").read_text())
    assert states["after"]["master"] == states["before"]["master"]
    assert states["after"]["cluster_uuid"] == states["before"]["cluster_uuid"]


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    [play] = runs.side_effects(WRONG_TEMPLATE)
    assert play.changed == ()


def test_a_change_of_one_node_touches_no_other(runs: Runs) -> None:
    assert {host for host, _task in runs.behind(WRONG_TEMPLATE, PLAY).changed} == {"node1"}
