# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A change of Tomcats breaks off after any action. Its way back has to serve users rightly after each of its own."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from typing import Any

import pytest
from module_utils.checkpoint.types import ABSENT
from module_utils.pipeline.plan import describe_steps
from module_utils.pipeline.transaction.interface import Situation, WayBack
from module_utils.systems.tomcat.config.catalina.types import UPGRADED
from module_utils.systems.tomcat.system import TOMCAT
from role_tasks import list_way_back_tasks
from tomcat_cluster import NEW_NODE, make_application
from tomcat_model import ClusterModel, Inventory, list_instances, make_inventory

CHANGES: dict[str, Inventory] = {
    "heap": {"java_options": "-Xmx1g"},
    "port": {"ports": {"ajp": 8109}},
    "packet size": {"ajp_options": {"packetSize": 16384}},
    "application": {"applications": [make_application("shop"), make_application("more")]},
}


class Change:
    """A model on which the first actions of a change have run."""

    def __init__(self, before: Inventory, after: Inventory, count: int | None = None) -> None:
        self.model = model = ClusterModel(before)
        self.hosts = list(after["hosts"])
        self.former = dict(model.running)
        self.former_files = model.files, model.balancer
        self.plan = model.plan(after, accept=["restart-without-spare"])
        for host, node in model.cluster.nodes.items():
            own = [instance for name, instance in list_instances(model.cluster).items() if name.startswith(f"{host}/")]
            node.validation["digests"] = {instance["environment"]["path"]: "new" for instance in own}
        self.actions = model.list_actions(self.plan)
        for action in self.actions[:count]:
            model.apply_action(*action)

    def _compare(self, host: str, scope: Any) -> Any:
        model = self.model
        changed = [
            instance["environment"]["path"]
            for name, instance in model.running.items()
            if name.startswith(f"{host}/") and instance is not self.former.get(name)
        ]
        if host == "lb" and model.files != self.former_files[0]:
            changed.append(model.files["workers"]["path"])
        units = {unit: {"is_active": True, "is_enabled": True} for unit in scope["units"]}
        saved = dict.fromkeys(scope["files"], ABSENT)
        return {
            "details": scope["details"],
            "changed": changed,
            "has_changes": bool(changed),
            "saved": saved,
            "units": units,
            "former_units": units,
        }

    def plan_way_back(self, lost: Sequence[str] = (), *, has_outage: bool = False, **state: Any) -> WayBack:
        cluster = self.model.cluster
        scopes = TOMCAT.transaction.describe_scopes(cluster, self.plan)
        assert scopes
        states = {host: {**NEW_NODE, **own, **state} for host, own in self.model.read_states(self.hosts).items()}
        stopped = [
            name for name, worker in self.model.balancer.workers.workers.items() if worker.activation == "stopped"
        ]
        faults = [{"rule": "worker-activation-wrong", "subject": name} for name in (*self.model.drained, *stopped)]
        states["lb"]["balancer"]["faults"] = faults
        nodes = {
            host: dataclasses.replace(node, state=states[host])
            for host, node in cluster.nodes.items()
            if host not in lost
        }
        differences = {host: self._compare(host, scopes[host]) for host in nodes}
        situation = Situation(dataclasses.replace(cluster, nodes=nodes), differences, lost, has_outage, "tomcat")
        way_back = TOMCAT.transaction.plan_way_back(situation)
        list_way_back_tasks("tomcat", way_back.steps)
        return way_back

    def go_back(self, way_back: WayBack, *, checks: bool = True) -> list[str]:
        """Carry it out, and return the instances in the order in which they stop."""
        model = self.model
        stops = []
        for turn in describe_steps(way_back.steps, [*self.hosts, "lb"])["turns"]:
            for host, steps in turn["steps"].items():
                model.drained += steps.get("drain", {}).get("names", [])
                if apache := steps.get("restore_apache"):
                    if apache["restore"]["paths"]:
                        model.files, model.balancer = self.former_files
                    model.drained = list(apache["stopped"])
                if instances := steps.get("restore_instances"):
                    for name in (f"{host}/{name}" for name in instances["bases"]):
                        assert not checks or name not in model.find_serving_state(), "it stops while it gets users"
                        del model.running[name]
                        model.sick.pop(name, None)
                        stops.append(name)
                    model.running.update(
                        {f"{host}/{name}": self.former[f"{host}/{name}"] for name in instances["start"]}
                    )
            if checks:
                model.check()
        return stops

    def is_back(self) -> bool:
        model = self.model
        return (model.running, model.files, model.drained) == (self.former, self.former_files[0], [])


@pytest.mark.parametrize("numbers", ["12", "1234"])
@pytest.mark.parametrize("name", CHANGES)
def test_users_are_served_rightly_on_the_way_back_from_any_action(name: str, numbers: str) -> None:
    before, after = make_inventory(numbers), make_inventory(numbers, **CHANGES[name])
    for count in range(len(Change(before, after).actions) + 1):
        change = Change(before, after, count)
        way_back = change.plan_way_back()
        change.go_back(way_back)
        assert change.is_back(), count
        assert not way_back.left


def test_at_least_half_of_the_tomcats_keep_their_users() -> None:
    way_back = Change(make_inventory("1234"), make_inventory("1234", **CHANGES["port"])).plan_way_back()
    stopped = [step.arguments["stopped"] for step in way_back.steps if step.phase.key == "restore_apache"]
    assert stopped == [["app3", "app4"], ["app4"], []]


def test_in_an_outage_the_changed_tomcats_lose_their_users_first() -> None:
    change = Change(make_inventory("123"), make_inventory("123", **CHANGES["heap"]), 7)
    first = change.plan_way_back(has_outage=True).steps[0]
    assert (first.phase.key, first.arguments["stopped"]) == ("restore_apache", ["app1", "app2"])


def test_the_tomcat_that_has_failed_goes_first_and_the_others_wait_for_copies() -> None:
    change = Change(make_inventory("123"), make_inventory("123", **CHANGES["heap"]))
    change.model.sick["app3/main"] = "down"
    way_back = change.plan_way_back()
    assert change.go_back(way_back) == ["app3/main", "app1/main", "app2/main"]
    waits = [step.subject for step in way_back.steps if step.phase.key == "wait_members"]
    assert list(dict.fromkeys(waits)) == ["app1/main", "app2/main"]


def test_sessions_that_the_change_keeps_from_their_copies_do_not_hold_the_way_back_up() -> None:
    change = Change(make_inventory("12"), make_inventory("12", **CHANGES["heap"]), 3)
    steps = change.plan_way_back(missing_peers={"main": {"app1/main": "no member"}}).steps
    assert "wait_members" not in [step.phase.key for step in steps]
    assert "sessions without a copy end" in [step.clients for step in steps]


def test_the_last_tomcat_that_serves_is_not_stopped() -> None:
    change = Change(make_inventory("12"), make_inventory("12", **CHANGES["port"]))
    way_back = change.plan_way_back(lost=["app2"])
    assert (sorted(way_back.left), change.go_back(way_back)) == (["app1", "lb"], [])


def test_the_only_tomcat_goes_back_if_it_fails() -> None:
    change = Change(make_inventory("1"), make_inventory("1", **CHANGES["port"]))
    change.model.sick["app1/main"] = "fails"
    change.go_back(change.plan_way_back(has_outage=True), checks=False)
    assert change.is_back()


def test_a_lost_tomcat_gets_no_users_because_it_may_come_back_with_the_change() -> None:
    change = Change(make_inventory("123"), make_inventory("123", **CHANGES["packet size"]), 7)
    change.go_back(change.plan_way_back(lost=["app1"]))
    assert change.model.drained == ["app1"]


def test_a_new_tomcat_is_stopped() -> None:
    change = Change(make_inventory("12"), make_inventory("123"))
    assert change.go_back(change.plan_way_back())[0] == "app3/main"
    assert change.is_back()


def test_a_revoked_secret_does_not_return() -> None:
    before, after = make_inventory("12", ajp_secret="old"), make_inventory("12", ajp_secret="new")
    complete = Change(before, after)
    assert complete.plan.rows[-1].action == "revoke the former AJP secret (cannot be undone)"
    way_back = complete.plan_way_back(has_outage=True)
    assert (way_back.steps, sorted(way_back.left)) == ((), ["app1", "app2", "lb"])
    half = Change(before, after, 5)
    assert half.go_back(half.plan_way_back()) == ["app1/main"]
    assert half.is_back()


def test_after_harm_from_an_upgrade_no_node_is_touched() -> None:
    change = Change(make_inventory("12"), make_inventory("12", **CHANGES["heap"]), 3)
    change.model.cluster.nodes["app1"].validation["instances"]["main"].append(UPGRADED)
    way_back = change.plan_way_back()
    assert (way_back.steps, way_back.left) == ((), {"app1": "a package is not taken back"})


def test_a_watch_asks_only_for_what_old_and_new_tomcats_both_have() -> None:
    plan = Change(make_inventory("12"), make_inventory("12", **CHANGES["application"])).plan
    watches = [step.arguments["expected"] for step in plan.steps if step.phase.key == "watch" and step.host == "lb"]
    paths = [{page["path"].split("/")[1] for page in watch["expected"]["balancer"]["pages"]} for watch in watches]
    assert paths == [{"shop"}, {"shop", "more"}]
