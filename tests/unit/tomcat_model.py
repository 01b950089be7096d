# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A model of running Tomcats and their balancer, on which a plan can be played through."""

from __future__ import annotations

import dataclasses
import functools
from collections.abc import Sequence
from typing import Any, Optional

from module_utils.pipeline.plan import Plan, describe_steps
from module_utils.pipeline.types import Request
from module_utils.systems.tomcat.change.changes import compare_texts
from module_utils.systems.tomcat.config.attributes import list_refused_attributes
from module_utils.systems.tomcat.config.catalina.encryption import format_key_file
from module_utils.systems.tomcat.config.catalina.parser import parse_server
from module_utils.systems.tomcat.config.mod_jk.parser import find_worker, parse_rendered
from module_utils.systems.tomcat.config.mod_jk.workers_parser import Worker
from module_utils.systems.tomcat.read.instances import describe_server
from module_utils.systems.tomcat.system import TOMCAT
from pipeline_run import consent, decide
from tomcat_cluster import KEY_PATH, UNCHANGED, make_run

Inventory = dict[str, Any]
parse_server_once = functools.cache(parse_server)


def make_inventory(numbers: str, **variables: Any) -> Inventory:
    return {"hosts": {f"app{number}": {"address": f"192.0.2.{number}"} for number in numbers}, **variables}


def list_instances(cluster: Any) -> dict[str, Any]:
    tomcats = {host: node.config["tomcat"] for host, node in cluster.nodes.items() if node.config["tomcat"]}
    return {f"{host}/{name}": config for host in tomcats for name, config in tomcats[host]["instances"].items()}


def collect_turns(plan: Plan, phase: str) -> list[dict[str, Any]]:
    """Return host -> its arguments, for each turn that has steps of this phase."""
    turns = describe_steps(plan.steps, {step.host for step in plan.steps})["turns"]
    by_turn = [{host: steps[phase] for host, steps in turn["steps"].items() if phase in steps} for turn in turns]
    return [arguments for arguments in by_turn if arguments]


class ClusterModel:
    """Running instances, and a balancer. ``sick``: HOST/NAME -> down, hangs or fails."""

    def __init__(self, variables: Inventory, sick: Optional[dict[str, str]] = None) -> None:
        self.cluster = make_run(**variables).render()
        self.running = list_instances(self.cluster)
        #: host -> the key in its file, or ''
        self.keys = {name.partition("/")[0]: self.get_key(name) for name in self.running}
        self.sick = sick or {}
        self.expected = {host: node.config["expected"] for host, node in self.cluster.nodes.items()}
        self.recorded = self.expected["lb"]["tomcats"]
        #: worker -> the activation that an operator has given it
        self.switched: dict[str, str] = {}
        self.drained_hosts: list[str] = []
        #: the hosts outside of the run
        self.inventory: dict[str, Any] = {}
        self.load(0)

    def load(self, step: int) -> None:
        self.files = self.cluster.nodes["lb"].config["balancer"]["steps"][step]
        self.balancer = parse_rendered(self.files)
        self.drained = []

    def get_key(self, name: str) -> str:
        return str(self.cluster.nodes[name.partition("/")[0]].config["tomcat"]["replication_key"])

    def server(self, name: str) -> Any:
        return parse_server_once(self.running[name]["server_xml"]["text"])

    def read_instance(self, name: str) -> dict[str, Any]:
        state = describe_server(self.server(name), list(self.running[name]["contexts"]))
        fault = self.sick.get(name)
        state["membership"] = {"members": [], "missed": [], "dropped": []}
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
        states: dict[str, Any] = {
            host: {"tomcats": self.recorded, "instances": {}, "drained": self.drained_hosts} for host in (*hosts, "lb")
        }
        for host in states.keys() & self.expected.keys():
            states[host]["fixed_variables"] = self.expected[host]["fixed_variables"]
        for name in self.running:
            host, _slash, own_name = name.partition("/")
            if host in states:
                states[host]["instances"][own_name] = self.read_instance(name)
        by_route = {record["route"]: name for name, record in self.recorded.items()}
        workers = {
            name: {
                "instance": by_route.get(worker.route, ""),
                "address": worker.endpoint[0],
                "port": worker.endpoint[1],
                "route": worker.route,
                "answers": bool(self.find_instance(worker)),
            }
            for name, worker in self.balancer.workers.workers.items()
            if worker.type == "ajp13"
        }
        states["lb"]["balancer"] = {
            "running": True,
            "status_url": self.balancer.status_url,
            "workers": workers,
            "switched": {name: {"activation": value, "configured": "active"} for name, value in self.switched.items()},
            "is_stopped_by_hand": False,
            "pages": self.expected["lb"]["balancer"]["pages"],
            "session_cookies": {},
            "endpoints": [],
            "problems": [],
            "faults": [],
            "unverified": [],
        }
        return states

    def plan(self, variables: Inventory, request: Optional[Request] = None, accept: Sequence[str] = ()) -> Plan:
        """Return the plan, as the rules and the gates pass it. Raises ValidationError."""
        live = {"lb": {self.files["workers"]["path"]: self.files["workers"]["content"].encode()}}
        live.update({host: {KEY_PATH: format_key_file(key).encode()} for host, key in self.keys.items() if key})
        for name, instance in self.running.items():
            file = instance["server_xml"]
            live.setdefault(name.partition("/")[0], {})[file["path"]] = file["content"].encode()
        run = make_run(**variables, states=self.read_states(list(variables["hosts"])), node_files=live)
        cluster = dataclasses.replace(
            run,
            inventory={**run.inventory, **self.inventory},
            request=dataclasses.replace(request or Request(), acceptance=consent(*accept)),
        ).render()
        validations = {}
        for host, node in cluster.nodes.items():
            config = node.config
            changing = [
                name.partition("/")[2]
                for name, instance in list_instances(cluster).items()
                if name.startswith(f"{host}/")
                if self.running.get(name, {}).get("revision") != instance["revision"] or self.sick.get(name) == "down"
            ]
            differs = config["balancer"] and (self.drained or self.files != config["balancer"]["steps"][0])
            validations[host] = {
                **UNCHANGED,
                "instances": {name: ["differs"] for name in changing},
                "is_recorded": self.recorded == config["expected"]["tomcats"],
                "apache_action": "reload" if differs else "none",
                "tomcat_changes": [change for name in changing for change in self.compare(cluster, f"{host}/{name}")],
                "apache_changes": compare_texts(
                    "workers", self.files["workers"]["content"], config["balancer"]["steps"][0]["workers"]["content"]
                )
                if differs
                else [],
            }
        self.cluster = cluster.add_results(validation=validations)
        return decide(TOMCAT, self.cluster).plan

    def compare(self, cluster: Any, name: str) -> list[str]:
        old = self.running.get(name)
        new = list_instances(cluster)[name]
        return [
            change
            for key in ("server_xml", "environment")
            for change in compare_texts(key, old[key]["content"] if old else "", new[key]["content"])
        ]

    def find_instance(self, worker: Worker) -> str:
        up = [name for name in self.running if self.sick.get(name) in (None, "fails")]
        return next((name for name in up if (self.server(name).address, self.server(name).port) == worker.endpoint), "")

    def find_serving_state(self, path: str = "/shop") -> dict[str, Worker]:
        """Return instance -> its worker, for those that get the users of a path."""
        file = self.balancer.workers
        names = file.list_members(find_worker(self.balancer.sites[0].rules, f"{path}/"))
        workers = [file.workers[name] for name in names if name not in self.drained]
        behind = {self.find_instance(worker): worker for worker in workers if worker.activation != "stopped"}
        return {name: worker for name, worker in behind.items() if name}

    def list_actions(self, plan: Plan) -> list[tuple[str, Any]]:
        """Return what the task files do, one action at a time, so that a run can break off after each."""
        actions: list[tuple[str, Any]] = []
        for turn in describe_steps(plan.steps, {step.host for step in plan.steps})["turns"]:
            hosts = list(turn["steps"].values())
            actions += [("drain", steps["drain"]["names"]) for steps in hosts if "drain" in steps]
            removals = [steps["remove"] for steps in hosts if "remove" in steps]
            actions += [("stop", (entry["host"], entry["names"], [])) for entry in removals]
            restarts = [steps["restart"]["instances"] for steps in hosts if "restart" in steps]
            actions += [
                ("stop", (entry["host"], entry["start"] + entry["remove"], entry["start"])) for entry in restarts
            ]
            actions += [("load", steps["load_apache"]["files_index"]) for steps in hosts if "load_apache" in steps]
            actions += [("load", steps["activate"]["index_on_success"]) for steps in hosts if "activate" in steps]
        return actions

    def apply_action(self, action: str, argument: Any) -> None:
        if action == "load":
            self.load(argument)
        elif action == "drain":
            self.drained += argument
        else:
            host, stopped, started = argument
            for name in (f"{host}/{name}" for name in stopped):
                assert name not in self.find_serving_state(), "it is stopped while it gets users"
                self.running.pop(name, None)
                self.sick.pop(name, None)
            self.running.update({f"{host}/{name}": list_instances(self.cluster)[f"{host}/{name}"] for name in started})
            if started:
                self.keys = {**self.keys, host: self.get_key(host)}

    def check(self) -> None:
        assert self.find_serving_state()
        for path in {path for instance in self.running.values() for path in instance["pages"]}:
            has_page = [path in self.running[name]["pages"] for name in self.find_serving_state(path)]
            assert all(has_page) or not any(has_page)
        for name, worker in self.find_serving_state().items():
            server = self.server(name)
            assert (server.secret, server.route) == (worker.directives["secret"], worker.route)
            assert server.packet_size == worker.packet_size
            assert list_refused_attributes(server.attribute_pattern, self.balancer.request_attributes) == []
        servers = [self.server(name) for name in self.running]
        ports = [(server.address, listener.port) for server in servers for listener, _line in server.listeners]
        assert len(ports) == len(set(ports))
