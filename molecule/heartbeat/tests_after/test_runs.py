# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbook changed during the side effects."""

from __future__ import annotations

import json
from pathlib import Path

from steadfast_runs import Runs

PLAY = "Heartbeat cluster"
WRONG_TEMPLATE = "Try a template that gives node2 another deadtime"


def test_a_change_goes_through_the_nodes_one_at_a_time(runs: Runs) -> None:
    changed = [host for host, _ in runs.behind("Start watching: change", PLAY).changed]
    assert set(changed) == {"node1", "node2"}
    turns = [host for number, host in enumerate(changed) if number == 0 or changed[number - 1] != host]
    assert len(turns) == 2, changed


def test_a_second_run_makes_only_the_requested_change(runs: Runs) -> None:
    tasks = ("Write ha.cf, haresources, authkeys and the unit", "Load the configuration into heartbeat")
    expected = [(node, f"steadfast.ha.heartbeat : {task}") for node in ("node1", "node2") for task in tasks]
    # Only a holder hands over. The node with the fewest groups comes first.
    hand_over = "steadfast.ha.heartbeat : Hand all groups to another node"
    assert sorted(
        change for change in runs.behind("Start watching: change", PLAY).changed if change[1] != hand_over
    ) == sorted(expected)


def test_a_reload_drains_no_node(runs: Runs) -> None:
    changed = runs.behind(WRONG_TEMPLATE, PLAY).changed
    tasks = ("Write ha.cf, haresources, authkeys and the unit", "Load the configuration into heartbeat")
    assert set(changed) == {(node, f"steadfast.ha.heartbeat : {task}") for node in ("node1", "node2") for task in tasks}


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    [play] = runs.side_effects(WRONG_TEMPLATE)
    assert play.changed == ()


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert runs.behind("Record the holders", PLAY).changed == ()


def test_a_run_after_failovers_moves_no_group_and_restarts_no_daemon(proof: Path) -> None:
    states = json.loads((proof / "rerun.record.json").read_text())
    assert len(states) == 2
    for before, after in states:
        assert after["holders"] == before["holders"]
        assert after["status"]["pid"] == before["status"]["pid"]
