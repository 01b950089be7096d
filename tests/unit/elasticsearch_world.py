# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three Elasticsearch nodes as plain data, from their variables to the plan. The templates are rendered by Ansible."""

from __future__ import annotations

import dataclasses
from pathlib import Path
from typing import Any

import yaml
from checkup_world import build_machine, judge_states
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.planning.assessment import Decision
from module_utils.pipeline.refusal import Verdict
from module_utils.pipeline.types import Request
from module_utils.systems.elasticsearch.config.parser import parse_settings
from module_utils.systems.elasticsearch.read.view import NO_VIEW
from module_utils.systems.elasticsearch.rules.node import check_node
from module_utils.systems.elasticsearch.system import ELASTICSEARCH
from pipeline_run import NODE_OPTIONS, AnyCluster, PipelineRun, consent, decide, list_messages

ROLE = Path(__file__).resolve().parents[2] / "roles" / "elasticsearch"
DEFAULTS = {
    name.removeprefix("elasticsearch_"): value
    for name, value in yaml.safe_load((ROLE / "defaults" / "main.yml").read_text()).items()
}
HOSTS = ["es1", "es2", "es3"]
TLS = {"cert_file": "/etc/elasticsearch/c", "key_file": "/etc/elasticsearch/k"}
SECURED = {
    "security_enabled": True,
    "transport_tls": TLS,
    "password": "hunter2",
    "keystore": {"bootstrap.password": "hunter2"},
}
STOPPED = {**NO_VIEW, "running": False, "is_listening": False}
NO_SECRETS = {
    "path": "/secrets.json", "serial": 0, "revision": "", "has_password": False, "ca_count": 0, "is_ca_used": False,
    "is_password_used": False,
}  # fmt: skip
Data = dict[str, Any]
_RENDERED: dict[str, AnyCluster] = {}


def describe_address(address: str) -> Data:
    return {"address": address, "label": "", "prefix": 64 if ":" in address else 24, "scope": "global"}


def make_state(host: str = "es1", hosts: list[str] = HOSTS, **changes: Any) -> Data:
    devices = {"lo": ["127.0.0.1"], "eth0": [f"10.0.0.{host[-1]}", "fe80::1", f"fd00::{host[-1]}"]}
    devices["eth1"] = [f"198.51.100.{host[-1]}"]
    node_state = {
        **NO_VIEW, **dict.fromkeys(("members", "eligible", "voting"), hosts),
        "service_name": "elasticsearch", "process": None, "restart_error": "", "neighbours": [],
        "running": True, "is_listening": True, "is_foreign": False, "unreachable_members": {}, "log": "",
        "unit": "elasticsearch.service", "keys": ["u1"], "instance": "", "is_login_guessed": False, "is_leaving": False,
        "not_checked": [], "start_programs": [], "files": None, "slow": None, "write_error": "",
        "has_former_password": False,
        "endpoints": [{"address": f"10.0.0.{host[-1]}", "port": 9200}],
        "joined": "/joined", "version": "7.17.28",
        "name": host, "master": "es1", "cluster_name": "steadfast", "cluster_uuid": "u1", "status": "green",
        "settings": {"transport.port": "9300", "discovery.seed_hosts": [f"10.0.0.{item[-1]}:9300" for item in hosts]},
        "data": {}, "memory": {"bytes": 8 * 2**30, "source": "meminfo"}, "os_family": "Debian",
        "interfaces": {name: list(map(describe_address, ips)) for name, ips in devices.items()},
        "default_interface": "eth0", "manual_stop": "", "unwritable_repositories": {}, "unreplicated_patterns": [],
        "secrets": NO_SECRETS, "accounts": {"uid": 700, "used_uids": [], "repository_uids": []}, **changes,
    }  # fmt: skip
    return {**node_state, "pid": 7 if node_state["running"] else 0, "problems": check_node(node_state)}


def list_stops(plan: Plan) -> list[str]:
    """Return the hosts that stop one after the other."""
    return [step.host for step in plan.steps if step.phase.key == "limit_allocation"]


class FakeCluster:
    """A healthy cluster whose nodes all have to restart. Tests change ``variables``, ``states`` and ``validations``."""

    def __init__(
        self, hosts: list[str] = HOSTS, directory: Path = Path("/nonexistent"), accept: str = "", **variables: Any
    ) -> None:
        """The names of ``variables`` are without ``elasticsearch_``. ``directory`` has the user's templates."""
        self.hosts = hosts
        self.directory = directory
        #: ``-e ha_accept=...``
        self.accept = accept
        self.variables: dict[str, Data] = {
            host: {"members": hosts, "version": "7.17.28", "address": f"10.0.0.{host[-1]}", **variables}
            for host in hosts
        }
        self.states = {host: make_state(host, hosts) for host in hosts}
        validation: Data = {
            key: [] for key in ("install", "finish", "left_behind", "objects", "changed_settings", "removed_plugins")
        }
        validation.update(errors=[], findings=[], in_memory=[], downloads=[], needs_secrets=False)
        validation.update(is_installed=True, kept_directories=[])
        validation.update(action="restart", reasons=["a change"], is_different=True, has_other_ca=False)
        self.validations = {
            host: {**validation, "identity": {"node_id": f"id-{host}", "accepted": 7}} for host in hosts
        }

    def update_states(self, *hosts: str, **changes: Any) -> FakeCluster:
        for host in hosts or self.hosts:
            self.states[host] = make_state(host, **{**self.states[host], **changes})
        return self

    def update_validations(self, *hosts: str, **changes: Any) -> FakeCluster:
        for host in hosts or self.hosts:
            self.validations[host].update(changes)
        return self

    def start_run(self) -> PipelineRun:
        hosts = {
            host: {key if key in NODE_OPTIONS else f"elasticsearch_{key}": value for key, value in variables.items()}
            for host, variables in self.variables.items()
        }
        absent = {host: {"address": f"10.0.0.{host[-1]}"} for host in self.variables["es1"].get("absent_members", ())}
        return PipelineRun(ELASTICSEARCH, hosts, self.states, inventory=absent, playbook_dir=self.directory)

    def build_cluster(self) -> AnyCluster:
        """Return what the step plan gets. Rendering is slow, so equal input is rendered once."""
        keys = ("interfaces", "settings", "memory", "cluster_settings", "is_foreign", "secrets", "accounts")
        keys += ("joined", "version", "members")
        render_inputs = [[state[key] for key in keys] for state in self.states.values()]
        cache_key = repr((self.variables, render_inputs, self.directory))
        if cache_key not in _RENDERED or self.directory.exists():
            _RENDERED[cache_key] = self.start_run().render()
        machines = {
            host: {**build_machine(host, 1), "interfaces": state["interfaces"]} for host, state in self.states.items()
        }
        return dataclasses.replace(
            _RENDERED[cache_key].add_results(state=self.states, validation=self.validations),
            machines=machines,
            request=Request(consent(*filter(None, self.accept.split(",")))),
        )

    def check(self) -> AnyCluster:
        """Return the same, after all that can refuse it."""
        self.decide()
        return self.build_cluster()

    def decide(self) -> Decision:
        return decide(ELASTICSEARCH, self.build_cluster())

    def list_warnings(self) -> str:
        return "\n".join(list_messages(self.decide()))

    def verify(self) -> Verdict:
        return judge_states(ELASTICSEARCH, self.states)

    def render_file(self, name: str) -> str:
        return str(
            next(
                text for path, text in self.build_cluster().nodes["es1"].config["files"].items() if path.endswith(name)
            )
        )

    def render_settings(self) -> Data:
        assert (
            parse_settings(self.render_file("elasticsearch.yml"))
            == self.build_cluster().nodes["es1"].config["settings"]
        )
        return dict(yaml.safe_load(self.render_file("elasticsearch.yml")))

    def plan(self) -> Plan:
        return self.decide().plan
