# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the standalone instance after the side effects."""

from __future__ import annotations

from typing import TYPE_CHECKING

from steadfast_runs import Runs

if TYPE_CHECKING:
    from testinfra.host import Host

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
