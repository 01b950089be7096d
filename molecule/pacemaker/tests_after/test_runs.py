# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What runs of the playbook changed among the side effects: one reload for a timer, nothing after failovers."""

from __future__ import annotations

import pytest
from steadfast_runs import Runs

PLAY = "Pacemaker cluster"


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert runs.side_effects(PLAY)[0].changed == ()


@pytest.mark.full_list
def test_what_was_stopped_by_hand_comes_back_and_nothing_else_changes(runs: Runs) -> None:
    ((_host, task),) = runs.behind("See that corosync runs with both", PLAY).changed
    assert task.endswith(" : Start corosync and Pacemaker")


@pytest.mark.full_list
def test_what_all_share_changes_while_resources_are_unmanaged(runs: Runs) -> None:
    done = [task.rsplit(" : ", 1)[-1] for _host, task in runs.behind("See that it is back", PLAY).changed]
    for task in ("Stop corosync", "Start corosync and Pacemaker"):
        assert done.count(task) == 3, task
    assert done[0] == "Enable maintenance mode"
    assert done[-1] == "Disable maintenance mode"


@pytest.mark.full_list
def test_a_timer_goes_out_by_one_reload_and_once(runs: Runs) -> None:
    reload, again = runs.side_effects(PLAY)[-2:]
    reloads = [host for host, task in reload.changed if "Reload corosync everywhere" in task]
    assert len(reloads) == 1
    # the delay before planning follows the timers, and one node speaks for all
    pushes = [host for host, task in reload.changed if "Push the changes of the CIB" in task]
    assert len(pushes) == 1
    assert {task.rsplit(" : ", 1)[-1] for _host, task in reload.changed} == {
        "Write corosync.conf and the key",
        "Reload corosync everywhere",
        "Push the changes of the CIB",
    }
    assert again.changed == ()
