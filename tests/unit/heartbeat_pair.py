# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A heartbeat cluster on plain data, from its variables to the plan. The templates are rendered by Ansible."""

from __future__ import annotations

import dataclasses
import tempfile
from pathlib import Path
from typing import Any

import pytest
from checkup_world import build_machine
from module_utils.daemon.config.load import load_directory
from module_utils.host.inspection import Inspector
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.planning.assessment import Decision
from module_utils.pipeline.types import AnyCluster, Request
from module_utils.systems.heartbeat.read import state
from module_utils.systems.heartbeat.read.files import Places, describe_files
from module_utils.systems.heartbeat.rules.node import Expected
from module_utils.systems.heartbeat.system import HEARTBEAT
from pipeline_run import NODE_OPTIONS, PipelineRun, decide

VIP = "192.0.2.100"
KEY = "IPaddr::192.0.2.100"
GROUP = {"node": "n1", "addresses": [{"ip": VIP}]}
NODE = Inspector(lambda _command: (1, "", ""), "salt")
_LISTS = (
    "errors", "findings", "reasons", "other_reasons", "missing", "boot_units", "metrics_reasons", "split_brain_risks",
    "removed_addresses", "foreign_files", "new_addresses", "ending_services", "starting_services",
    "restarted_services", "new_targets", "stale_metrics",
)  # fmt: skip
UNCHANGED = {
    **{name: [] for name in _LISTS},
    "action": "none", "former_members": {}, "configuration_hash": "2", "migration": None, "is_new": False,
    "moving_addresses": {}, "trial_s": 0, "revokes_key": False, "changes_interface": False,
}  # fmt: skip


def read_files(config: Any, *, is_planned: bool) -> Any:
    """Return what a node makes of its rendered files: in the step validate, or after it has got them."""
    with tempfile.TemporaryDirectory() as directory:
        for name, file in config["rendered"].items():
            Path(directory, name).touch(0o600)
            Path(directory, name).write_text(file["text"])
        places = Places(config["config_dir"], config["rendered"] if is_planned else None)
        return describe_files(NODE, load_directory(directory), directory, places, config["node_name"])


class Pair:
    """Nodes n1, n2, ... that run heartbeat as the role has left them. n1 is the holder."""

    def __init__(self, size: int = 2, directory: Path = Path("/nonexistent"), **variables: Any) -> None:
        """``directory`` has the user's templates/ and files/."""
        self.members = [f"n{number}" for number in range(1, size + 1)]
        self.states = {name: self.make_running(name) for name in self.members}
        #: host -> how its validation differs from that of an unchanged node
        self.validations: dict[str, dict[str, Any]] = {name: {} for name in self.members}
        self.inventory: dict[str, dict[str, Any]] = {}
        self.node_files: dict[str, dict[str, bytes]] = {}
        self.directory = directory
        self.set_variables(**variables)

    @staticmethod
    def make_idle(name: str) -> dict[str, Any]:
        """Return the state of a node where heartbeat does not run."""
        address = {"address": f"192.0.2.1{name[1:]}", "prefix": 24, "scope": "global", "label": "eth0"}
        network = {"interfaces": {"lo": [], "eth0": [address]}, "default_interface": "eth0", "offers": []}
        problem = "heartbeat is not running here"
        return {
            **network, "running": False, "held_here": [], "problems": [problem], "error": problem, "manual_stop": "",
            "timers_ms": {}, "pid": 0, "unit": "heartbeat.service", "version": "", "is_linux_ha": False,
            "is_asked": False, "files": None, "expected": {"absent": [], "groups": None, "configuration_hash": ""},
        }  # fmt: skip

    def make_running(self, name: str, holder: str = "n1") -> dict[str, Any]:
        """Return the state of a member, as the module heartbeat_info reports it."""
        group = {
            "key": KEY,
            "state": "held" if name == holder else "idle",
            "holder": holder,
            "addresses": [f"{VIP}/24"],
        }
        status = {
            "schema_version": 1, "node": name, "state": "active", "cluster_hash": "1", "configuration_hash": "2",
            "peers": [{"name": peer, "state": "active"} for peer in self.members if peer != name], "groups": [group],
            "drained": [], "standby": [],
        }  # fmt: skip
        return {**self.make_idle(name), **state.ask_daemon(lambda _request: status, Expected()), "pid": 7}

    def set_variables(self, *, by_host: dict[str, dict[str, Any]] | None = None, **variables: Any) -> None:
        """Replace all variables. Their names are without ``heartbeat_``."""
        self.variables = {}
        for name in self.members:
            if name not in variables.get("absent_members", ()):
                host_variables = {"vip_groups": [GROUP], **variables, **(by_host or {}).get(name, {})}
                self.variables[name] = {
                    key if key in NODE_OPTIONS else f"heartbeat_{key}": value for key, value in host_variables.items()
                }

    def start_run(self) -> PipelineRun:
        """Return a new run of the role."""
        states = {name: self.states[name] for name in self.variables}
        groups = {"heartbeat": self.members}
        return PipelineRun(HEARTBEAT, self.variables, states, groups, self.node_files, self.inventory, self.directory)

    def render(self, host: str = "n1", file: str = "ha.cf") -> str:
        """Return the text of one file."""
        return str(self.start_run().render().nodes[host].config["rendered"][file]["text"])

    def build_cluster(self, **request: Any) -> AnyCluster:
        """Return what the step plan gets."""
        run = self.start_run()
        run.request = Request(**request)
        cluster = run.render()
        validations = {
            host: {
                **UNCHANGED,
                "is_running": self.states[host]["running"],
                "files": read_files(node.config, is_planned=True),
                **self.validations[host],
            }
            for host, node in cluster.nodes.items()
        }
        machines = {
            host: {**build_machine(host, int(host[1:])), "interfaces": self.states[host]["interfaces"]}
            for host in cluster.nodes
        }
        return dataclasses.replace(cluster.add_results(validation=validations), machines=machines)

    def decide(self, **request: Any) -> Decision:
        """Return what the next run, or a verb, would do and print."""
        return decide(HEARTBEAT, self.build_cluster(**request))

    def plan(self, **request: Any) -> Plan:
        """Return only the plan of that."""
        return self.decide(**request).plan

    def list_steps(self, **request: Any) -> list[tuple[str, str, str]]:
        """Return node, step and what clients will notice."""
        plan = self.plan(**request)
        return [(step.node, step.action, step.clients) for step in (*plan.install_rows, *plan.rows)]

    def get_refusal(self, **request: Any) -> str:
        """Return why the next run is refused."""
        with pytest.raises(ValidationError) as caught:
            self.plan(**request)
        return str(caught.value)
