# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The way back: its order, and what it leaves alone."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

import pytest
from module_utils.catalogue.finding import Finding
from module_utils.pipeline.transaction.interface import Situation, WayBack
from module_utils.pipeline.types import Cluster, build_nodes
from module_utils.systems.redis_cluster.change.details import merge_details
from module_utils.systems.redis_cluster.change.way_back import plan_way_back
from module_utils.systems.redis_cluster.read.instance import create_stopped_instance
from module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from redis_world import HOSTS, make_state
from role_tasks import list_way_back_tasks

#: master and replica
SHARDS = (("n1:7000", "n2:7001"), ("n2:7000", "n3:7001"), ("n3:7000", "n1:7001"))
PARAMS = {"layout": {}, "settle_timeout": 60}
DOWN = {"running": False, "stopped": True, "run_id": "", "is_linked": False}
GUARD = "/etc/guard.py"


class World:
    """Three shards, before any step of a change."""

    def __init__(self) -> None:
        self.states: dict[str, Any] = {}
        self.details: dict[str, Any] = {}
        self.entries: dict[str, list[str]] = defaultdict(list)
        self.changed: dict[str, list[str]] = defaultdict(list)
        self.findings: list[Any] = []
        for shard in SHARDS:
            for name in shard:
                self.add(name, shard)

    def add(self, name: str, shard: tuple[str, ...], **details: Any) -> None:
        self.states[name] = {
            **create_stopped_instance(),
            "running": True,
            "stopped": False,
            "is_linked": True,
            "run_id": "first",
            "addresses": [name],
            "id": name,
            "shard": [{"id": member, "slots": member == shard[0] and len(shard) > 1} for member in shard],
        }
        self.details[name] = {
            **dict.fromkeys(("is_new", "restarts", "replaces_server", "switches_tls", "changes_password"), False),
            "unit": f"{name}.service",
            "paths": [f"{name}.conf"],
            "support_paths": [f"{name}.json"],
            "run_id": "first",
            "was_master": name == shard[0],
            "revokes": False,
            **details,
        }

    def save(self, name: str, *entries: str) -> None:
        host, port = name.split(":")
        self.entries[host] += [f"{port}.{entry}" for entry in entries]

    def restart(self, *names: str, **state: Any) -> None:
        for name in names:
            self.save(name, "restart")
            self.changed[name[:2]].append(f"{name}.conf")
            self.details[name]["restarts"] = True
            self.states[name].update({"run_id": "second", **state})

    def refuse_writes(self, name: str) -> None:
        self.findings.append(Finding("", "", subject=name, rule="write-fails").to_data())

    def plan(self, lost: str = "") -> WayBack:
        def select(values: dict[str, Any], host: str) -> dict[str, Any]:
            return {name[3:]: value for name, value in values.items() if name.startswith(host)}

        hosts = [host for host in HOSTS if host != lost]
        states = {
            host: make_state(instances=select(self.states, host), cluster={"created": True}, findings=self.findings)
            for host in hosts
        }
        differences: Any = {
            host: {
                "details": {"instances": select(self.details, host), "tmpfiles_path": "/etc/tmpfiles"},
                "entries": self.entries[host],
                "changed": self.changed[host],
                "has_changes": bool(self.entries[host] or self.changed[host]),
            }
            for host in hosts
        }
        cluster = Cluster(HOSTS, build_nodes(dict.fromkeys(hosts, PARAMS), states))
        way_back = plan_way_back(Situation(cluster, differences, [lost] if lost else [], False, "redis_cluster"))
        list_way_back_tasks("redis_cluster", way_back.steps)
        return way_back


@pytest.fixture
def world() -> World:
    return World()


def list_rows(way_back: WayBack) -> list[str]:
    return [f"{step.action} {step.subject}" for step in way_back.steps if step.subject]


def collect_restored(way_back: WayBack, key: str = "paths") -> list[str]:
    return [entry for step in way_back.steps for entry in step.arguments.get(key, ())]


def test_live_settings_come_back_before_the_files_and_without_a_restart(world: World) -> None:
    world.save("n1:7000", "settings")
    world.changed["n1"] = ["n1:7000.conf"]
    assert [step.phase.key for step in world.plan().steps] == ["restore_settings", "restore"]


def test_an_instance_that_does_not_start_gets_its_files_and_is_started(world: World) -> None:
    world.restart("n1:7001", **DOWN)
    assert (list_rows(world.plan()), collect_restored(world.plan())) == (["start n1:7001"], ["n1:7001.conf"])


def test_an_instance_that_was_stopped_by_hand_is_not_started(world: World) -> None:
    world.restart("n1:7001", **DOWN, is_stopped_by_hand=True)
    assert (list_rows(world.plan()), collect_restored(world.plan())) == ([], ["n1:7001.conf"])


def test_an_instance_that_has_only_got_its_files_is_not_restarted(world: World) -> None:
    world.restart("n1:7001", run_id="first")
    assert list_rows(world.plan()) == []


def test_the_shard_that_fails_comes_first_and_its_master_hands_over_before_its_restart(world: World) -> None:
    world.restart("n1:7001", "n2:7000", "n3:7001")
    world.refuse_writes("n2:7000")
    assert list_rows(world.plan()) == [
        *("restart n3:7001", "take over n3:7001", "restart n2:7000"),
        *("restart n1:7001", "take over n2:7000"),
    ]


@pytest.mark.parametrize(("name", "lost"), [("n1:7000", "n2"), ("n2:7001", "n1")], ids=["master", "replica"])
def test_the_last_copy_of_a_shard_is_not_restarted(world: World, name: str, lost: str) -> None:
    world.restart(name)
    way_back = world.plan(lost)
    assert (list_rows(way_back), list(way_back.left)) == ([], [name[:2]])


def test_a_drained_replica_does_not_take_over(world: World) -> None:
    world.restart("n1:7000")
    world.states["n2:7001"]["is_drained"] = True
    assert (list_rows(world.plan()), list(world.plan().left)) == ([], ["n1"])


def test_a_last_copy_that_serves_no_client_is_restarted(world: World) -> None:
    world.restart("n1:7000")
    world.refuse_writes("n1:7000")
    assert [step.arguments["is_last_copy"] for step in world.plan("n2").steps if step.turn] == [True]


def test_a_master_that_no_longer_answers_is_replaced_and_restarted(world: World) -> None:
    world.save("n1:7000", "settings")
    world.states["n1:7000"].update(running=False, run_id="")
    assert list_rows(world.plan()) == ["take over n2:7001", "restart n1:7000", "take over n1:7000"]


def test_the_replica_of_a_master_that_no_longer_answers_restarts_after_it(world: World) -> None:
    world.restart("n2:7001")
    world.restart("n1:7000", running=False, run_id="")
    assert list_rows(world.plan()) == [
        *("take over n2:7001", "restart n1:7000"),
        *("take over n1:7000", "restart n2:7001", "take over n1:7000"),
    ]
    assert not world.plan().left


def test_after_an_upgrade_no_node_is_touched(world: World) -> None:
    world.restart("n1:7001", **DOWN)
    world.changed["n2"] = [GUARD]
    for details in world.details.values():
        details["replaces_server"] = True
    assert (world.plan().steps, list(world.plan().left)) == ((), ["n1"])


@pytest.mark.parametrize(
    ("details", "entry"),
    [({"switches_tls": True}, ""), ({"changes_password": True, "revokes": True}, "users"), ({}, "aof")],
    ids=["tls", "password", "aof"],
)
def test_files_that_would_do_harm_do_not_come_back(world: World, details: Any, entry: str) -> None:
    world.restart("n1:7001", **DOWN)
    world.save("n1:7001", entry)
    world.details["n1:7001"].update(details)
    way_back = world.plan()
    assert (list_rows(way_back), collect_restored(way_back), list(way_back.left)) == ([], [], ["n1"])


def test_the_last_message_says_that_new_passwords_stay(world: World) -> None:
    world.save("n1:7000", "users")
    assert ["passwords" in sentence for sentence in world.plan().stays] == [True]


@pytest.mark.parametrize("has_joined", [False, True])
def test_a_new_instance_is_removed_unless_it_has_joined(world: World, has_joined: bool) -> None:
    world.add("n1:7002", ("n1:7002",), is_new=True, run_id="")
    world.restart("n1:7002", peers=["n1:7000"] * has_joined)
    world.changed["n1"] += ["n1:7002.json", GUARD]
    way_back = world.plan()
    assert collect_restored(way_back, "stops") == ([] if has_joined else ["n1:7002.service"])
    assert collect_restored(way_back) == ([] if has_joined else ["n1:7002.conf", "n1:7002.json", GUARD])
    assert (len(way_back.stays), list_rows(way_back)) == (has_joined, [])


def test_a_later_plan_keeps_the_state_before_the_first_and_adds_what_it_does(world: World) -> None:
    first = world.details["n1:7000"]
    second = {**first, "run_id": "second", "was_master": False, "revokes": True}
    earlier, later = ({"instances": {"7000": details}, "tmpfiles_path": ""} for details in (first, second))
    assert merge_details(earlier, later)["instances"] == {"7000": {**first, "revokes": True}}


@pytest.mark.parametrize(("failing", "is_serving"), [("n2:7000", True), ("n1:7000", False)])
def test_a_change_is_watched_while_one_shard_takes_writes(world: World, failing: str, is_serving: bool) -> None:
    world.refuse_writes(failing)
    master = {**world.states["n1:7000"], "slots": 1, "is_cluster_ok": True}
    state: Any = make_state(instances={"7000": master}, findings=world.findings)
    assert REDIS_CLUSTER.transaction.is_serving(state) == is_serving
