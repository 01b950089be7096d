# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What runs of the playbook changed among the side effects: the master last, and nothing after a failover."""

from __future__ import annotations

import pytest
from steadfast_runs import Play, Runs

PLAY = "Keepalived group"


def hosts_in_turn(play: Play) -> list[str]:
    changed = [host for host, _ in play.changed]
    return [host for number, host in enumerate(changed) if number == 0 or changed[number - 1] != host]


def test_a_change_goes_through_the_nodes_one_at_a_time_and_the_masters_last(runs: Runs) -> None:
    """node3 is the only one that is master of nothing at first."""
    turns = hosts_in_turn(runs.side_effects(PLAY)[0])
    assert sorted(turns) == ["node1", "node2", "node3"]
    assert turns[0] == "node3"


def test_a_second_run_changes_what_was_asked_for_and_nothing_that_the_first_has_left_undone(runs: Runs) -> None:
    tasks = ("Write keepalived.conf and the drop-in of the unit", "Load the configuration into keepalived")
    wanted = [(f"node{number}", f"steadfast.ha.cluster : {task}") for number in (1, 2, 3) for task in tasks]
    assert sorted(runs.side_effects(PLAY)[0].changed) == sorted(wanted)


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    [play] = runs.side_effects("Try a template that gives all nodes the same priority")
    assert play.changed == ()


def test_a_run_after_failovers_changes_nothing(runs: Runs, is_full: bool) -> None:
    plays = runs.side_effects(PLAY)
    assert plays[1].changed == plays[-1].changed == ()
    # A reload and one after drills; in the full list a restart, its way back, one beside a drained node, two about
    # weights, two for a node that was set up by hand, two about firewalls, one more address, its way back, and one
    # after the game day.
    assert len(plays) == (14 if is_full else 2)


@pytest.mark.full_list
def test_a_drained_node_does_not_make_a_run_change_anything(runs: Runs) -> None:
    plays = runs.side_effects(PLAY)
    assert plays[4].changed == ()
