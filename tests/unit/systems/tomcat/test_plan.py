# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays plans through on a model of the nodes, from any inventory to any other, also after an interrupted run."""

from __future__ import annotations

import dataclasses
import functools
import itertools
from pathlib import Path
from typing import Any, Optional

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan, Turn
from module_utils.systems.tomcat.ajp import mark_secret
from module_utils.systems.tomcat.catalina.parser import parse_server
from module_utils.systems.tomcat.catalina.state import describe_server
from module_utils.systems.tomcat.mod_jk.mounts import find_worker
from module_utils.systems.tomcat.mod_jk.parser import parse_rendered
from module_utils.systems.tomcat.mod_jk.workers_parser import Worker
from module_utils.systems.tomcat.plan import plan_change
from tomcat_cluster import application, make_run

Inventory = dict[str, Any]
parse_server_once = functools.cache(parse_server)


def inventory(numbers: str, **variables: Any) -> Inventory:
    return {"hosts": {f"app{number}": {"address": f"192.0.2.{number}"} for number in numbers}, **variables}


def list_instances(cluster: Any) -> dict[str, Any]:
    tomcats = {host: config["tomcat"] for host, config in cluster.configs.items() if config["tomcat"]}
    return {f"{host}/{name}": config for host in tomcats for name, config in tomcats[host]["instances"].items()}


class World:
    """Running instances, and a balancer. ``sick``: HOST/NAME -> down, hangs or fails."""

    def __init__(self, variables: Inventory, sick: Optional[dict[str, str]] = None) -> None:
        self.cluster = make_run(**variables).check()
        self.running, self.sick = list_instances(self.cluster), sick or {}
        self.recorded = self.cluster.configs["lb"]["expected"]["tomcats"]
        self.load(0)

    def load(self, step: int) -> None:
        self.files = self.cluster.configs["lb"]["balancer"]["steps"][step]
        self.balancer, self.drained = parse_rendered(self.files), []

    def server(self, name: str) -> Any:
        return parse_server_once(self.running[name]["server_xml"]["text"])

    def read_instance(self, name: str) -> dict[str, Any]:
        state, fault = describe_server(self.server(name), sorted(self.running[name]["pages"])), self.sick.get(name)
        if not fault:
            return dict(state)
        failing = {"/shop/": 500} if fault == "fails" else {}
        return {
            **state,
            "running": fault != "down",
            "answers": fault == "fails",
            "serves": [],
            "problems": [fault],
            "failing": failing,
        }

    def read_states(self, hosts: list[str]) -> dict[str, Any]:
        states: dict[str, Any] = {host: {"tomcats": self.recorded, "instances": {}} for host in (*hosts, "lb")}
        for name in self.running:
            host, _slash, own_name = name.partition("/")
            if host in states:
                states[host]["instances"][own_name] = self.read_instance(name)
        by_route = {known["route"]: name for name, known in self.recorded.items()}
        workers = {
            name: {
                "instance": by_route.get(worker.route, ""),
                "address": worker.endpoint[0],
                "port": worker.endpoint[1],
                "secret_mark": mark_secret(worker.directives["secret"]),
                "answers": bool(self.find_behind(worker)),
            }
            for name, worker in self.balancer.workers.workers.items()
            if worker.type == "ajp13"
        }
        states["lb"]["balancer"] = {"running": True, "workers": workers, "problems": []}
        return states

    def plan(self, variables: Inventory) -> Plan:
        live = {"lb": {self.files["workers"]["path"]: self.files["workers"]["content"].encode()}}
        cluster = make_run(**variables, states=self.read_states(list(variables["hosts"])), node_files=live).check()
        validations = {}
        for host, config in cluster.configs.items():
            changing = [
                name.partition("/")[2]
                for name, instance in list_instances(cluster).items()
                if name.startswith(f"{host}/")
                if self.running.get(name, {}).get("revision") != instance["revision"] or self.sick.get(name) == "down"
            ]
            differs = config["balancer"] and (self.drained or self.files != config["balancer"]["steps"][0])
            validations[host] = {
                "instances": {name: ["differs"] for name in changing},
                "missing": [],
                "needs_second_test": False,
                "not_replicated": [],
                "is_recorded": self.recorded == config["expected"]["tomcats"],
                "apache_action": "reload" if differs else "none",
                "apache_reasons": [],
            }
        self.cluster = dataclasses.replace(cluster, validations=validations)
        return plan_change(self.cluster)

    def find_behind(self, worker: Worker) -> str:
        up = [name for name in self.running if self.sick.get(name) in (None, "fails")]
        return next((name for name in up if (self.server(name).address, self.server(name).port) == worker.endpoint), "")

    def find_serving(self, path: str = "/shop") -> dict[str, Worker]:
        """Return instance -> its worker, for those that get the users of a path."""
        file = self.balancer.workers
        names = file.list_members(find_worker(self.balancer.sites[0].rules, f"{path}/"))
        workers = [file.workers[name] for name in names if name not in self.drained]
        behind = {self.find_behind(worker): worker for worker in workers if worker.activation != "stopped"}
        return {name: worker for name, worker in behind.items() if name}

    def list_actions(self, plan: Plan) -> list[tuple[str, Any]]:
        """Return what the task files do, one action at a time, so that a run can break off after each."""
        actions: list[tuple[str, Any]] = []
        for turn in plan.turns:
            hosts = list(turn.hosts.values())
            actions += [("drain", entry["names"]) for entry in hosts if turn.tasks == ["drain"]]
            actions += [
                ("stop", (entry["host"], entry["names"], [])) for entry in hosts if turn.tasks == ["remove_instances"]
            ]
            restarts = [(entry["restart"]["host"], entry["restart"]) for entry in hosts if "restart" in entry]
            actions += [("stop", (host, entry["start"] + entry["remove"], entry["start"])) for host, entry in restarts]
            actions += [("load", entry[key]) for entry in hosts for key in ("step", "step_on_success") if key in entry]
        return actions

    def do(self, action: str, argument: Any) -> None:
        if action == "load":
            self.load(argument)
        elif action == "drain":
            self.drained += argument
        else:
            host, stopped, started = argument
            for name in (f"{host}/{name}" for name in stopped):
                assert name not in self.find_serving(), "it is stopped while it gets users"
                self.running.pop(name, None)
                self.sick.pop(name, None)
            self.running.update({f"{host}/{name}": list_instances(self.cluster)[f"{host}/{name}"] for name in started})

    def check(self) -> None:
        assert self.find_serving()
        for path in {path for instance in self.running.values() for path in instance["pages"]}:
            having = [path in self.running[name]["pages"] for name in self.find_serving(path)]
            assert all(having) or not any(having)
        for name, worker in self.find_serving().items():
            server = self.server(name)
            assert (server.secret, server.route) == (worker.directives["secret"], worker.route)
            assert server.packet_size == worker.packet_size
        servers = [self.server(name) for name in self.running]
        ports = [(server.address, listener.port) for server in servers for listener, _line in server.listeners]
        assert len(ports) == len(set(ports))


def list_restarts(turns: list[Turn]) -> list[dict[str, Any]]:
    return [arguments["restart"] for turn in turns for arguments in turn.hosts.values() if "restart" in arguments]


inventories = st.builds(
    inventory,
    numbers=st.sampled_from(["12", "123", "124"]),
    ajp_secret=st.sampled_from(["old", "new"]),
    ports=st.sampled_from([{}, {"ajp": 8010}]),
    ajp_options=st.sampled_from([{}, {"packetSize": 16384}]),
    applications=st.sampled_from([[application("shop")], [application("shop"), application("cart")]]),
    instances=st.sampled_from(["a", "b", "ab", "ba"]).map(lambda names: [{"name": name} for name in names]),
)


@settings(max_examples=settings().max_examples // 2, phases=[Phase.generate], report_multiple_bugs=False)
@given(inventories, inventories, st.integers(0, 9), st.booleans())
def test_users_are_served_rightly_after_every_action(old: Any, new: Any, done: int, goes_back: bool) -> None:
    world = World(old)
    for variables, count in ((new, done), (old if goes_back else new, None)):
        for action in world.list_actions(world.plan(variables))[:count]:
            world.do(*action)
            world.check()
        # Apache may be reloaded between two runs, which ends a drain.
        world.drained = []
        assert all(
            world.server(name).secret == worker.directives["secret"] for name, worker in world.find_serving().items()
        )
    assert set(world.find_serving()) == set(list_instances(world.cluster))
    assert world.files == world.cluster.configs["lb"]["balancer"]["steps"][0]
    assert world.running.items() >= list_instances(world.cluster).items()


@pytest.mark.parametrize("faults", list(itertools.product(["", "down", "hangs", "fails"], repeat=2)), ids=str)
def test_no_sick_tomcat_stops_the_change_and_each_goes_first(faults: tuple[str, ...]) -> None:
    sick = {f"app{number}/main": fault for number, fault in enumerate(faults, 1) if fault}
    plan = World(inventory("12"), sick).plan(inventory("12", java_options="-Xmx1g"))
    assert {step.node for step in plan.steps[: len(sick)]} == set(sick)
    assert len(plan.steps) == 2
    restarts = list_restarts(plan.turns)
    assert restarts[0]["peers"] == [] or sick.get(restarts[0]["peers"][0]["id"]) in (None, "fails")
    assert any(restart["failing"] for restart in restarts) == ("fails" in faults and "" not in faults)


def test_a_tomcat_that_left_is_stopped_before_any_other_changes() -> None:
    turns = World(inventory("123")).plan(inventory("23")).turns
    assert [task for turn in turns for task in turn.tasks] == [
        "load_apache",
        "remove_instances",
        *["drain", "restart"] * 2,
    ]
    assert turns[1].hosts["app2"]["host"] == "app1"


def test_a_host_with_a_new_name_is_not_stopped() -> None:
    renamed = {"hosts": {"web1": {"address": "192.0.2.1"}, "app2": {"address": "192.0.2.2"}}}
    assert ["remove_instances"] not in [turn.tasks for turn in World(inventory("12")).plan(renamed).turns]


def test_two_instances_of_one_host_take_turns() -> None:
    two = [{"name": "a"}, {"name": "b"}]
    steps = World(inventory("1", instances=two)).plan(inventory("1", instances=two, java_options="-Xmx1g")).steps
    assert [(step.node, step.clients) for step in steps] == [("app1/a", "nothing"), ("app1/b", "nothing")]


def test_the_only_tomcat_of_an_application_waits_until_another_has_it() -> None:
    both = [application("shop"), application("cart")]
    before = inventory("12")
    before["hosts"]["app1"]["applications"] = both
    steps = World(before).plan(inventory("12", applications=both, java_options="-Xmx1g")).steps
    assert [step.node for step in steps] == ["lb", "app2/main", "app1/main"]


def test_a_tomcat_that_is_down_keeps_its_secret_at_the_balancer() -> None:
    world = World(inventory("123"))
    for action in world.list_actions(world.plan(inventory("123", ajp_secret="new", absent_members=["app3"]))):
        world.do(*action)
    assert [world.balancer.workers.get_secret(name) for name in ("app1", "app2", "app3")] == ["new", "new", "kept"]


def test_after_a_failed_restart_the_balancer_goes_back_to_the_old_secret() -> None:
    world = World(inventory("12"))
    turn = next(turn for turn in world.plan(inventory("12", ajp_secret="new")).turns if turn.tasks == ["restart"])
    assert list(turn.hosts) == ["app1", "app2", "lb"]
    world.load(turn.hosts["lb"]["step_on_failure"])
    assert list(world.find_serving()) == ["app1/main", "app2/main"]
    world.check()


def test_nothing_is_done_and_one_step_is_rendered_when_all_is_well() -> None:
    world = World(inventory("12"))
    assert world.plan(inventory("12")).tasks == []
    assert len(world.cluster.configs["lb"]["balancer"]["steps"]) == 1


def test_a_plain_workers_file_allows_a_restart_but_no_new_secret(tmp_path: Path) -> None:
    def with_plain_file(secret: str, **variables: Any) -> Inventory:
        text = World(inventory("12", ajp_secret=secret)).files["workers"]["text"]
        (tmp_path / secret).write_text(text)
        return inventory("12", ajp_secret=secret, mod_jk_workers_template=str(tmp_path / secret), **variables)

    world = World(with_plain_file("old"))
    more = [application("shop"), application("cart")]
    assert len(list_restarts(world.plan(with_plain_file("old", applications=more)).turns)) == 2
    with pytest.raises(
        ValidationError, match=r"lb: workers.properties:\d+ .*app1 would get its new secret before app1/main"
    ):
        world.plan(with_plain_file("new"))
    assert world.plan(with_plain_file("new", allow_unsafe_change=True)).steps


@pytest.mark.parametrize(
    ("before", "after", "variables", "message"),
    [
        ("1", "1", {}, "no other Tomcat can take"),
        ("12", "12", {"mod_jk_worker_overrides": {"app2": {"activation": "stopped"}}}, "app1/main has to restart"),
        ("12", "12", {"mod_jk_worker_options": {"activation": "stopped"}}, "no active worker"),
        ("12", "34", {}, "no Tomcat that stays"),
        ("12", "12", {"mod_jk_worker_overrides": {"app1": {"route": "app2"}, "app2": {"route": "app1"}}}, "has now"),
    ],
)
def test_each_refusal_names_the_variable_that_opens_it(
    before: str, after: str, variables: dict[str, Any], message: str
) -> None:
    with pytest.raises(ValidationError, match=f"{message}.*tomcat_allow_unsafe_change=true"):
        World(inventory(before)).plan(inventory(after, ajp_secret="new", **variables))
    assert (
        World(inventory(before)).plan(inventory(after, ajp_secret="new", allow_unsafe_change=True, **variables)).steps
    )
