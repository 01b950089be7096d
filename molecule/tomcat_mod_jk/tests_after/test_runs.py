# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbooks changed during the side effects."""

from __future__ import annotations

import pytest
from steadfast_runs import Runs

PLAYS = ("Tomcats and balancers", pytest.param("Keepalived group", marks=pytest.mark.full_list))


@pytest.mark.parametrize("name", PLAYS)
def test_a_run_after_failures_changes_nothing(runs: Runs, name: str, is_full: bool) -> None:
    plays = runs.side_effects(name)
    # after the drills of the core, and after the game day where that is the end
    assert plays[0].changed == ()
    assert not is_full or plays[-1].changed == ()


@pytest.mark.full_list
def test_a_new_version_goes_through_the_workers_in_turn(runs: Runs) -> None:
    play = runs.behind("Drain a worker", "Tomcats and balancers")
    assert [host for host, task in play.changed if "Start Tomcat" in task] == ["app1", "app2", "app3"]
