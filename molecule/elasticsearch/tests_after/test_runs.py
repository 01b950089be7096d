# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What runs of the playbook changed among the side effects: nothing after elections, one node at a time."""

from __future__ import annotations

import pytest
from steadfast_runs import Runs

PLAY = "Elasticsearch cluster"


def test_a_run_after_elections_changes_nothing(runs: Runs) -> None:
    assert runs.side_effects(PLAY)[0].changed == ()


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    assert runs.side_effects("Try a template that could form a second cluster")[0].changed == ()


def test_a_change_of_one_node_touches_no_other(runs: Runs) -> None:
    assert {host for host, _task in runs.side_effects(PLAY)[1].changed} == {"node1"}


@pytest.mark.full_list
def test_a_rolling_restart_takes_every_node_once(runs: Runs) -> None:
    rolled = runs.side_effects(PLAY)[2].changed
    steps = [
        (host, task.split(" : ")[1]) for host, task in rolled if task.endswith((": Stop the node", ": Start the node"))
    ]
    hosts = [host for host, _task in steps[::2]]
    assert sorted(hosts) == ["node1", "node2", "node3"]
    assert steps == [(host, task) for host in hosts for task in ("Stop the node", "Start the node")]
