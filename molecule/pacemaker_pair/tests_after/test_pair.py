# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the playbook runs and the drills of the side effects."""

from __future__ import annotations

from steadfast_runs import Drills, Runs

#: the plays of the playbook
PLAYS = ("Set up qnetd", "Pacemaker cluster", "Let the members reach qnetd")


def test_a_run_after_a_failover_changes_nothing(runs: Runs) -> None:
    assert [play.changed for play in runs.side_effects(*PLAYS)[: len(PLAYS)]] == [(), (), ()]


def test_every_kind_of_failure_was_measured(drills: Drills) -> None:
    expected = {
        "Clean stop of the serving node",
        "Start of the stopped node",
        "Power loss of the serving node",
        "Return of the lost node",
        "Partition, the serving node alone",
        "Return of the fenced node",
    }
    assert {drill["verdict"] for drill in drills.values()} == {"pass"}
    assert drills.keys() == expected
