# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What runs of the playbook changed among the side effects: nothing after failovers, replicas first."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest
from steadfast_runs import Runs

if TYPE_CHECKING:
    from testinfra.host import Host

PLAY = "Redis cluster"


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert runs.side_effects(PLAY)[0].changed == ()


@pytest.mark.full_list
def test_instances_that_have_left_are_stopped_and_keep_their_data(hosts: dict[str, Host]) -> None:
    for host in (hosts["node1"], hosts["node2"]):
        assert not host.service("steadfast-redis@7002").is_running
        assert not host.file("/etc/systemd/system/steadfast-redis@7002.service").exists
        assert host.file("/var/lib/steadfast-redis/7002/nodes.conf").exists


@pytest.mark.full_list
def test_restarts_go_replicas_first_and_one_machine_at_a_time(runs: Runs) -> None:
    plays = runs.side_effects(PLAY)
    restarts = [[host for host, task in play.changed if ": Restart " in task] for play in plays]
    rolled = next(hosts for hosts in restarts if len(hosts) == 6)
    assert len(set(rolled[:3])) == 3
    assert len(set(rolled[3:])) == 3
