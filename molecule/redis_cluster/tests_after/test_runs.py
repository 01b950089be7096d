# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbook changed during the side effects."""

from __future__ import annotations

import json
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from steadfast_runs import Runs

if TYPE_CHECKING:
    from testinfra.host import Host

PLAY = "Redis cluster"


def test_a_run_after_failovers_changes_nothing(runs: Runs) -> None:
    assert runs.behind("Read the shards after the failovers", PLAY).changed == ()


def test_a_run_after_failovers_moves_nothing(proof: Path) -> None:
    shards = json.loads((proof / "rerun.record.json").read_text())
    assert shards["after"] == shards["before"]


@pytest.mark.full_list
def test_instances_that_have_left_are_stopped_and_keep_their_data(hosts: dict[str, Host]) -> None:
    for host in (hosts["node1"], hosts["node2"]):
        assert not host.service("steadfast-redis@7002").is_running
        assert not host.file("/etc/systemd/system/steadfast-redis@7002.service").exists
        assert host.file("/var/lib/steadfast-redis/7002/nodes.conf").exists


@pytest.mark.full_list
def test_restarts_go_replicas_first_and_one_machine_at_a_time(runs: Runs) -> None:
    play = runs.behind("Start watching: restart", PLAY)
    order = [host for host, task in play.changed if ": Restart " in task]
    assert len(order) == 6
    assert len(set(order[:3])) == 3
    assert len(set(order[3:])) == 3
