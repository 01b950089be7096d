# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbook changed during the side effects."""

from __future__ import annotations

import pytest
from steadfast_runs import Runs

PLAY = "Pacemaker cluster"


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert runs.behind("Record the state: drills_rerun_before", PLAY).changed == ()


@pytest.mark.full_list
def test_a_node_that_was_stopped_by_hand_stays_stopped(runs: Runs) -> None:
    assert runs.behind("Check the new name and transport, and stop a node", PLAY).changed == ()


@pytest.mark.full_list
def test_shared_settings_change_in_maintenance_mode(runs: Runs) -> None:
    tasks = [
        task.rsplit(" : ", 1)[-1] for _host, task in runs.behind("Check that the node has joined again", PLAY).changed
    ]
    for task in ("Stop corosync", "Start corosync and Pacemaker"):
        assert tasks.count(task) == 3, task
    # The role node comes first, and records the new addresses.
    assert next(task for task in tasks if task != "Configure the node") == "Enable maintenance mode"
    assert tasks[-1] == "Disable maintenance mode"


@pytest.mark.full_list
def test_a_timer_change_takes_one_reload_and_is_idempotent(runs: Runs) -> None:
    reload = runs.behind("Start watching: reload", PLAY)
    reloads = [host for host, task in reload.changed if "Reload corosync everywhere" in task]
    assert len(reloads) == 1
    # The transition delay follows from the timers. One node pushes the CIB for all.
    pushes = [host for host, task in reload.changed if "Push the changes of the CIB" in task]
    assert len(pushes) == 1
    assert {task.rsplit(" : ", 1)[-1] for _host, task in reload.changed} == {
        "Write corosync.conf and the key",
        "Reload corosync everywhere",
        "Push the changes of the CIB",
    }
    assert runs.behind("Record the state: reload_rerun_before", PLAY).changed == ()
