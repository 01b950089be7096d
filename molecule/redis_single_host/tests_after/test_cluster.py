# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the standalone instance and the built server after the side effects."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest
from steadfast_runs import Runs

if TYPE_CHECKING:
    from testinfra.host import Host

PORTS = range(7000, 7006)
CLI = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) $(command -v valkey-cli || command -v redis-cli)"


def test_a_run_after_failures_changes_nothing(runs: Runs) -> None:
    assert runs.side_effects("Redis cluster")[0].changed == ()


def test_the_standalone_instance_has_cluster_mode_off(node: Host) -> None:
    text = node.check_output(f"{CLI} -s /run/steadfast-redis/7100/socket info")
    assert "cluster_enabled:0" in text
    assert "role:master" in text


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    assert runs.side_effects("Refuse a wrong template")[0].changed == ()


def test_the_server_runs_with_the_template_of_the_user(node: Host) -> None:
    command = f"{CLI} -s /run/steadfast-redis/7100/socket config get"
    assert node.check_output(f"{command} hz").split() == ["hz", "17"]
    assert node.check_output(f"{command} slowlog-max-len").split() == ["slowlog-max-len", "77"]


@pytest.mark.full_list
@pytest.mark.parametrize("port", [*PORTS, 7100])
def test_all_instances_run_the_built_server(node: Host, port: int) -> None:
    text = node.check_output(f"{CLI} -s /run/steadfast-redis/{port}/socket info server")
    assert "redis_version:8.0.2" in text
    assert "executable:/opt/redis-8.0.2/bin/redis-server" in text
    assert not node.file("/opt/redis-other").exists
