# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the tutorial's six instances with the tutorial's own commands."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from testinfra.host import Host

PORTS = range(7000, 7006)
CLI = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) $(command -v valkey-cli || command -v redis-cli)"


@pytest.mark.parametrize("port", PORTS)
def test_six_instances_run(node: Host, port: int) -> None:
    assert node.service(f"steadfast-redis@{port}").is_running
    assert "cluster_state:ok" in node.check_output(f"{CLI} -s /run/steadfast-redis/{port}/socket cluster info")


def test_three_are_masters_and_each_has_a_replica(node: Host) -> None:
    rows = [row.split() for row in node.check_output(f"{CLI} -p 7000 cluster nodes").splitlines()]
    masters = sorted(row[0] for row in rows if "master" in row[2])
    assert len(masters) == 3
    assert sorted(row[3] for row in rows if "slave" in row[2]) == masters


def test_the_tutorials_check_agrees(node: Host) -> None:
    assert "[OK] All 16384 slots covered." in node.check_output(f"{CLI} --cluster check 127.0.0.1:7000")


def test_the_tutorials_password_is_refused(node: Host) -> None:
    answer = node.run("REDISCLI_AUTH=jijiji $(command -v valkey-cli || command -v redis-cli) -p 7000 ping")
    assert "PONG" not in answer.stdout
