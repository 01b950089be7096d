# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the role: its order, its gates, and the check of health at its end."""

from __future__ import annotations

import itertools
from typing import Any

import pytest
from module_utils.common.cluster import Cluster, Plan
from module_utils.common.refusal import Refused
from module_utils.redis_cluster.plan import plan
from module_utils.redis_cluster.request import request

HOSTS = ["n1", "n2", "n3"]
RESTART = {"action": "restart"}
UNSAFE = {"allow_unsafe_change": True}


@pytest.fixture
def planned(variables: Any) -> Any:
    """Three machines with a master at 7000. ``each``: about every instance; ``seen``: the preview."""

    def found(each: Any = (), target: str = "redis 7.0.15", seen: Any = (), sick: Any = (), **changes: Any) -> Plan:
        preview = {"steps": [], "refusals": [], "unfinished": [], "concerns": [], "problems": [], **dict(seen)}
        nodes = {}
        for host in HOSTS:
            usual = {"action": "none", "reasons": [], "refusals": [], "unsafe": [], "server": "redis 7.0.15"}
            more = {**usual, "known_at": "", "is_volatile": False, "replicas": 1, "slots": 1, **dict(each)}
            nodes[host] = {
                "instances": {at: {"id": host + at, "is_master": at == "7000", **more} for at in ("7000", "7001")},
                "problems": list(sick), "cluster_problems": list(sick), "running": True, "preview": preview,
                "server": target, "is_installed": True, "is_foreign": False, "prepare": [],
            }  # fmt: skip
        requests = {host: {**request(variables(host)), **changes} for host in HOSTS}
        return plan(Cluster(HOSTS, requests, nodes, nodes, drafts={"n1": {"instances": {"draft": {"way_back": "/b"}}}}))

    return found


def test_only_a_healthy_cluster_without_a_step_ends_without_the_check_of_health(planned: Any) -> None:
    previews = [{}, {"problems": ["x"]}, {"steps": ["x"]}]
    for action, seen, sick in itertools.product(("none", "start", "reload", "restart"), previews, ([], ["x"])):
        tasks = planned({"action": action}, seen=seen, sick=sick).tasks
        assert tasks[-1:] == (["health"] if action != "none" or seen or sick else [])


def test_no_gate_stands_before_starts_and_repairs_in_an_outage(planned: Any) -> None:
    assert planned({"action": "start"}, seen={"refusals": ["x"]}, sick=["down"]).tasks == ["apply", "form", "health"]
    with pytest.raises(Refused, match="not declared"):
        planned({"action": "start"}, seen={"refusals": ["not declared"]})


def test_another_flavour_begins_with_a_snapshot_and_the_replicas(planned: Any) -> None:
    found = planned(RESTART, "valkey")
    assert found.tasks[0] == "snapshot"
    assert "redis_cluster_data_dir=/b" in found.report
    assert [turn["port"] for turn in found.details["turns"]] == ["7001"] * 3 + ["7000"] * 3
    assert "snapshot" not in planned(RESTART, "redis 7.0.16").tasks


@pytest.mark.parametrize(
    ("server", "target"),
    [
        ("redis 8.0.2", "valkey 8.1.1"),
        ("redis 7.4.0", "valkey"),
        ("redis 8.0.2", "valkey 9.0.0"),
        ("redis 8.0.2", "redis 7.0.15"),
        ("valkey 8.0.1", "redis 7.0.15"),
        ("valkey 9.0.0", "redis 8.0.2"),
    ],
)
def test_a_server_that_cannot_read_the_data_is_refused(planned: Any, server: str, target: str) -> None:
    with pytest.raises(Refused, match="neither load nor replicate"):
        planned({**RESTART, "server": server}, target, **UNSAFE)


@pytest.mark.parametrize(
    ("each", "changes", "key"),
    [
        ({"unsafe": ["x"]}, {}, UNSAFE),
        ({"locked_out": ["192.0.2.9"]}, {}, UNSAFE),
        ({**RESTART, "is_volatile": True}, {"replicas": 0}, UNSAFE),
        ({**RESTART, "replicas": 0}, {"absent_members": ["n4"]}, UNSAFE),
        ({"action": "start", "id": "same"}, {}, {"allow": ["reset_copy"]}),
    ],
)
def test_a_gate_names_the_variable_that_opens_it(planned: Any, each: Any, changes: Any, key: Any) -> None:
    with pytest.raises(Refused, match=f"redis_cluster_{next(iter(key))}"):
        planned(each, **changes)
    planned(each, **changes, **key)


@pytest.mark.parametrize("empty", [{"id": ""}, {"format": 0}, {"format": 10}])
def test_no_master_starts_empty_while_its_replica_waits_for_it(planned: Any, empty: Any) -> None:
    stopped, seen = {"action": "start", "is_master": False}, {"awaited": ["n2:7000"]}
    with pytest.raises(Refused, match="n2:7000 would start empty"):
        planned({**stopped, **empty}, seen=seen, sick=["down"])
    planned({**stopped, **empty}, seen=seen, sick=["down"], allow=["lose_data"])
    planned({**stopped, "has_log": True}, seen=seen, sick=["down"])
