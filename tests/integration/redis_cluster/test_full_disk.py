# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A full disk is found and named. Real servers."""

from __future__ import annotations

import re
import resource
from typing import Any
from unittest import mock

import pytest
from module_utils.host.inspection import Inspector
from module_utils.systems.redis_cluster.change.topology.execute import ExecutionError
from module_utils.systems.redis_cluster.change.topology.planner import plan_failover
from module_utils.systems.redis_cluster.read import state
from module_utils.systems.redis_cluster.read.aof import has_damaged_aof
from module_utils.systems.redis_cluster.read.report import find_key_in_slots
from module_utils.systems.redis_cluster.read.resp import Client

from .filled_cluster import Cluster


@pytest.fixture
def cluster(servers: Any) -> Cluster:
    return Cluster(servers)


def test_a_full_disk_is_named_beside_other_problems_and_in_a_failover(servers: Any, cluster: Cluster) -> None:
    def fail_over(name: str, *, to_master: bool) -> None:
        servers.operate(cluster.desired, lambda desired, now: plan_failover(desired, now, [name], to_master=to_master))

    fail_over(cluster.replicas[1].name, to_master=True)
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    servers.wait_until(lambda: len(servers.problems(cluster.desired)) == 1)
    (aof,) = servers.get_data_dir(master.address).glob("*/*.incr.aof")
    resource.prlimit(servers.processes[master.address].pid, resource.RLIMIT_FSIZE, (aof.stat().st_size,) * 2)
    cluster.send("SET", find_key_in_slots(master.slots, "full"), "x")
    arguments: Any = {
        "service_users": [],
        "nodes": servers.rows("aabbcc"), "masters": None, "replicas": 1, "anti_affinity": "required",
        "password": servers.credentials.password, "write_test": True, "check_majority": True, "ports": [],
        "service_name": "none", "unit_dir": "/nonexistent", "runtime_dir": "/nonexistent",
    }  # fmt: skip
    pattern = f"holds 2 of 3 masters.*{master.name} does not take a write: MISCONF"
    servers.wait_until(lambda: re.search(pattern, str(state.read_state(Inspector(mock.Mock()), arguments)["problems"])))

    # As a replica it ends at the first write that it cannot save.
    call = Client.call

    def write_after_failover(client: Client, *words: Any) -> Any:
        reply = call(client, *words)
        if words == ("CLUSTER", "FAILOVER"):
            servers.wait_until(lambda: servers.ask(replica.address, "ROLE")[0] == "master")
            key = find_key_in_slots(master.slots, "next")
            process = servers.processes[master.address]
            servers.wait_until(
                lambda: servers.route_when_up(replica.address, "SET", key, "x") and process.poll() is not None
            )
        return reply

    with (
        mock.patch.object(Client, "call", write_after_failover),
        pytest.raises(ExecutionError, match=f"the failover is done, but an instance is down now: {master.name}"),
    ):
        fail_over(master.name, to_master=False)


def test_an_aof_that_a_full_disk_has_damaged_is_found(servers: Any, cluster: Cluster) -> None:
    master = cluster.masters[0]
    directory = servers.get_data_dir(master.address)
    pid = servers.processes[master.address].pid
    host, _colon, port = master.address.partition(":")

    def wait_for(field: str) -> None:
        servers.wait_until(lambda: field in servers.ask(master.address, "INFO", "persistence"))

    def is_damaged_after_rewrite() -> bool:
        servers.ask(master.address, "BGREWRITEAOF")
        wait_for("aof_rewrite_in_progress:0")
        return has_damaged_aof(client, str(directory))

    with Client(host, int(port), servers.credentials) as client:
        assert not has_damaged_aof(client, str(directory))
        assert not is_damaged_after_rewrite()
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (5, resource.RLIM_INFINITY))
        cluster.send("SET", find_key_in_slots(master.slots, "full"), "x")
        wait_for("aof_last_write_status:err")
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY,) * 2)
        wait_for("aof_last_write_status:ok")
        (aof,) = directory.glob("*/*.incr.aof")
        assert has_damaged_aof(client, str(directory)) == (b"\0" in aof.read_bytes())
        assert not is_damaged_after_rewrite()
