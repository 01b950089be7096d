# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What runs of the playbook changed among the side effects: one node at a time, and nothing after a failover."""

from __future__ import annotations

import pytest
from steadfast_runs import Play, Runs

PLAY = "Heartbeat cluster"


def changes(runs: Runs, playbook: str = "side_effect") -> list[Play]:
    return [play for play in runs.first(playbook) if play.name == PLAY]


def test_a_change_goes_through_the_nodes_one_at_a_time(runs: Runs) -> None:
    changed = [host for host, _ in changes(runs)[0].changed]
    assert set(changed) == {"node1", "node2"}
    turns = [host for number, host in enumerate(changed) if number == 0 or changed[number - 1] != host]
    assert len(turns) == 2, changed


def test_a_second_run_changes_what_was_asked_for_and_nothing_that_the_first_has_left_undone(runs: Runs) -> None:
    tasks = ("Write ha.cf, haresources, authkeys and the unit", "Load the configuration into heartbeat")
    wanted = [(node, f"steadfast.ha.cluster : {task}") for node in ("node1", "node2") for task in tasks]
    # only a node that holds something hands it over, and the node that holds least comes first
    handed = "steadfast.ha.cluster : Hand all groups to another node"
    assert sorted(change for change in changes(runs)[0].changed if change[1] != handed) == sorted(wanted)


def test_a_change_that_a_reload_brings_drains_nobody(runs: Runs) -> None:
    changed = changes(runs)[1].changed
    tasks = ("Write ha.cf, haresources, authkeys and the unit", "Load the configuration into heartbeat")
    assert set(changed) == {(node, f"steadfast.ha.cluster : {task}") for node in ("node1", "node2") for task in tasks}


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    [play] = [play for play in runs.first("side_effect") if play.name.startswith("Try a template")]
    assert play.changed == ()


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert changes(runs)[-1].changed == ()
    assert len(changes(runs)) == 3


@pytest.mark.full_list
def test_nor_does_one_after_all_that_members_share_was_changed(runs: Runs) -> None:
    assert changes(runs, "full")[-1].changed == ()
