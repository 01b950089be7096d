# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of six Redis instances on one machine. The playbooks have checks of their own."""

from __future__ import annotations

import pytest
from steadfast_lists import Cluster

pytestmark = pytest.mark.logged

CLI = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) redis-cli"


def test_an_instance_without_persistence_keeps_its_keys_over_a_planned_restart(cluster: Cluster) -> None:
    cluster.play("volatile.yml", accept=["no-persistence", "restart-loses-writes"])


@pytest.mark.spoils_cluster
def test_all_instances_change_to_a_server_built_from_source(cluster: Cluster) -> None:
    part = cluster.play("source.yml")
    assert list(part.drills) == ["From the package to a server built from its source"]
    node = cluster.hosts["node1"]
    for port in (*range(7000, 7006), 7100):
        server = node.check_output(f"{CLI} -s /run/steadfast-redis/{port}/socket info server")
        assert "redis_version:8.0.2" in server
        assert "executable:/opt/redis-8.0.2/bin/redis-server" in server
    # The version whose checksum was wrong.
    assert not node.file("/opt/redis-other").exists
    # The built server reads the user's template and the file that it includes.
    for name, value in (("hz", "17"), ("slowlog-max-len", "77"), ("cluster-enabled", "no")):
        assert node.check_output(f"{CLI} -s /run/steadfast-redis/7100/socket config get {name}").split() == [
            name,
            value,
        ]
    cluster.run_molecule("verify")
