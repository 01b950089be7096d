# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbook changed during the side effects."""

from __future__ import annotations

from steadfast_runs import Play, Runs

PLAY = "Keepalived group"


def list_hosts_in_change_order(play: Play) -> list[str]:
    changed = [host for host, _ in play.changed]
    return [host for number, host in enumerate(changed) if number == 0 or changed[number - 1] != host]


def test_a_change_goes_through_the_nodes_one_at_a_time_and_the_masters_last(runs: Runs) -> None:
    """At the start, node3 is the only node that is not a master."""
    order = list_hosts_in_change_order(runs.behind("Start watching: reload", PLAY))
    assert sorted(order) == ["node1", "node2", "node3"]
    assert order[0] == "node3"


def test_a_second_run_makes_only_the_requested_change(runs: Runs) -> None:
    tasks = ("Write keepalived.conf and the drop-in of the unit", "Load the configuration into keepalived")
    expected = [(f"node{number}", f"steadfast.ha.keepalived : {task}") for number in (1, 2, 3) for task in tasks]
    assert sorted(runs.behind("Start watching: reload", PLAY).changed) == sorted(expected)


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    [play] = runs.side_effects("Try a template that gives all nodes the same priority")
    assert play.changed == ()


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert runs.behind("Record the state: drills_rerun_before", PLAY).changed == ()
