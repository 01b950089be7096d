# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Machines with corosync and Pacemaker as plain data. They carry out real plans, and assert the daemons' rules.

Property tests plan thousands of runs. So the role's templates are compiled once with Jinja here; test_templates.py
renders them through Ansible.
"""

from __future__ import annotations

import base64
import copy
import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Any, Optional

import jinja2
from checkup_world import judge_states
from module_utils.catalogue.output import format_findings
from module_utils.pipeline.plan import Plan, list_rows
from module_utils.pipeline.planning.policy import list_warnings
from module_utils.pipeline.render.quoting import quote_environment_value
from module_utils.pipeline.rendered_files import add_header, format_mark
from module_utils.pipeline.types import Cluster, Host, HostInput, Request, build_nodes
from module_utils.systems.pacemaker.config.corosync.file import summarize_file
from module_utils.systems.pacemaker.config.corosync.parser import index_nodes, parse_config
from module_utils.systems.pacemaker.read.summary import summarize_cib
from module_utils.systems.pacemaker.rules.gate import check_node
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_variables import NOTHING_PENDING, check_files, make_bare_state, make_run
from pipeline_run import ROOT, decide


@cache
def _load_defaults() -> dict[str, Any]:
    run = make_run(1)
    run.parse_params("node1")
    return {name.removeprefix("pacemaker_"): value for name, value in run._variables["node1"].items()}


@cache
def _compile(name: str) -> jinja2.Template:
    environment = jinja2.Environment(trim_blocks=True, lstrip_blocks=True, keep_trailing_newline=True)
    environment.loader = jinja2.FileSystemLoader(ROOT / "roles/pacemaker/templates")
    environment.filters.update(ternary=lambda value, yes, no: yes if value else no, combine=lambda a, b: {**a, **b})
    environment.filters["steadfast.ha.environment_value"] = lambda value, **keywords: quote_environment_value(
        str(value), **keywords
    )
    source = (ROOT / "roles/pacemaker/templates" / name).read_text()
    return environment.from_string(source.removeprefix("#jinja2: lstrip_blocks: True\n"))


@dataclass
class Machine:
    """One node. ``loaded`` is empty while its daemons are stopped. ``cib`` is empty while it has no CIB."""

    name: str
    addresses: list[str]
    conf: str = ""
    key: str = ""
    loaded: dict[str, str] = field(default_factory=dict)
    node_id: int = 0
    #: addresses that corosync does not use
    other_addresses: list[str] = field(default_factory=list)
    cib: dict[str, Any] = field(default_factory=dict)
    manual_stop: str = ""
    files: dict[str, bytes] = field(default_factory=dict)


class Simulator:
    """A running cluster that the role has built."""

    def __init__(self, count: int = 3, prefix: str = "db", net: int = 0, **variables: Any) -> None:
        self.machines = [Machine(f"{prefix}{n}", [f"10.{net}.0.{n}", f"10.{net}.1.{n}"]) for n in range(1, count + 1)]
        self.variables = {"cluster_name": "lab", "absent_members": [], **variables}
        #: edits the rendered corosync.conf, as a user's template would
        self.edit_text = lambda text: text
        self.request = Request()
        self.run()
        for machine in self.machines:
            machine.cib.update(resources=[f"web{net}"], version=[0, 10])

    def list_peers(self, machine: Machine) -> list[Machine]:
        """Return the machines in the same membership."""
        settings = machine.loaded, machine.key
        return [other for other in self.machines if machine.loaded and (other.loaded, other.key) == settings]

    def read_state(self, machine: Machine) -> dict[str, Any]:
        """Return the state of a machine, as pacemaker_info reads it."""
        nodes = index_nodes(machine.loaded)
        online = [peer.node_id for peer in self.list_peers(machine)]
        is_quorate = len(online) * 2 + ("quorum.two_node" in machine.loaded) > len(nodes)
        flags = dict.fromkeys(("standby", "maintenance", "pending", "unclean"), False)
        state = make_bare_state()
        state["corosync"].update(
            file=summarize_file(machine.conf, hashlib.sha256(machine.conf.encode()).hexdigest()),
            loaded=dict(machine.loaded),
            id=machine.node_id if machine.loaded else 0,
            quorate=is_quorate,
        )
        state["cib"].update(copy.deepcopy(machine.cib))
        for service in ("corosync", "pacemaker", "pcsd"):
            state["units"][service] = {"pid": int(bool(machine.loaded)), "is_enabled": True}
        return {
            **state,
            "running": bool(machine.loaded),
            "pid": int(bool(machine.loaded)),
            "manual_stop": machine.manual_stop,
            "quorate": is_quorate,
            "dc": nodes[min(online)].name if online else "",
            "maintenance_mode": state["cib"]["in_run_maintenance"],
            "nodes": {node.name: {**flags, "online": node_id in online} for node_id, node in nodes.items()},
            "interfaces": {"eth0": [{"address": address} for address in machine.addresses + machine.other_addresses]},
        }

    def check(self, overrides: Optional[dict[str, Any]] = None) -> Any:
        """Return the input of the plan. ``overrides``: path with '/' -> the value to put there in all states."""
        members = self.variables.get("members") or [machine.name for machine in self.machines]
        params = {}
        states = {}
        variables = {}
        for machine in self.machines:
            host = machine.name
            if host not in members or host in self.variables["absent_members"]:
                continue
            host_variables = {"host": host, "node_name": host, "addresses": machine.addresses, "members": members}
            variables[host] = {**_load_defaults(), **host_variables, **self.variables}
            files = {**machine.files, "/etc/corosync/authkey": base64.b64decode(machine.key)}
            params[host] = PACEMAKER.parse_params(
                HostInput(variables[host], [], lambda path, files=files: files.get(path, b""), bytes, self.request)
            )
            state = self.read_state(machine)
            for path, value in (overrides or {}).items():
                *parents, last = path.split("/")
                parent = state
                for name in parents:
                    parent = parent[name]
                parent[last] = value
            state["expectation"]["absent"] = self.variables["absent_members"]
            states[host] = check_node(state)
        cluster = Cluster(
            members, build_nodes(params, states), inventory=self.variables.get("inventory", {}), request=self.request
        )
        values = PACEMAKER.compute_values(cluster)
        configs = {
            host: PACEMAKER.render_config(
                Host(params[host], states[host], values[host]), self._make_renderer(variables[host])
            )
            for host in params
        }
        cluster = cluster.add_results(values=values, config=configs, validation=dict.fromkeys(params, NOTHING_PENDING))
        check_files(cluster)
        return cluster

    def _make_renderer(self, variables: dict[str, Any]) -> Any:
        def render(template: Any, computed: Any, path: str) -> Any:
            prefixed = {f"pacemaker_{name}": value for name, value in variables.items()}
            text = _compile(template.name).render(prefixed, computed=computed)
            text = variables.get("cib_xml", text) if path == "cib.xml" else self.edit_text(text)
            content = add_header(text, [format_mark("pacemaker")], template.comment_style)
            return {"path": path, "template": template.name, "text": text, "content": content}

        return render

    def plan(self, overrides: Optional[dict[str, Any]] = None) -> Plan:
        """Return the plan of a run."""
        return self._plan(self.check(overrides))

    def _plan(self, cluster: Any) -> Plan:
        return decide(PACEMAKER, cluster).plan

    def run(self, steps: Optional[int] = None) -> Plan:
        """Carry out a run, or only its first steps."""
        cluster = self.check()
        plan = self._plan(cluster)
        # A turn restarts daemons with the files that they have, which changes nothing in this model.
        changing = [step for step in plan.config_steps if step.action and not step.turn]
        rows = list_rows(changing)[:steps]
        for step in (step for step in changing if step.row in rows):
            machine = next(machine for machine in self.machines if machine.name == step.host)
            self._apply(step.phase.key, machine, cluster.nodes[step.host].config)
        return plan

    def _apply(self, phase: str, machine: Machine, config: Any) -> None:
        if phase == "stop":
            assert machine.cib["in_run_maintenance"], "its resources would stop"
        if phase in ("stop", "reset"):
            machine.loaded = {}
        if phase == "reset" and config["values"]["reset_reason"]:
            machine.conf = ""
            machine.key = ""
            machine.cib = {}
        if phase == "write":
            assert not machine.loaded or machine.key == config["values"]["authkey"]
            machine.conf = config["corosync_conf"]["content"]
            machine.key = config["values"]["authkey"]
            for node_id, name in config["node_names"].items():
                if not machine.loaded and node_id in machine.cib.get("nodes", ()):
                    machine.cib["nodes"][node_id] = name
        if phase.startswith("maintenance"):
            for peer in self.list_peers(machine):
                peer.cib.update(in_run_maintenance=phase == "maintenance_on", version=[0, peer.cib["version"][1] + 1])
        if phase == "reload":
            for peer in self.list_peers(machine):
                self._reload(peer)
        if phase == "start":
            self._start(machine)

    def _reload(self, machine: Machine) -> None:
        keys = parse_config(machine.conf).keys
        before = index_nodes(machine.loaded)
        after = index_nodes(keys)
        assert machine.node_id in after, "the node would be fenced"
        for node_id in before.keys() & after.keys():
            assert before[node_id].name == after[node_id].name, "the node would be fenced"
            pairs = zip(before[node_id].addresses.values(), after[node_id].addresses.values())
            assert all(old == new for old, new in pairs), "CS_ERR_INVALID_PARAM"
        assert machine.loaded["totem.cluster_name"] == keys["totem.cluster_name"]
        machine.loaded = keys

    def _start(self, machine: Machine) -> None:
        """Start the daemons of a machine. The CIB with the highest version wins."""
        machine.loaded = parse_config(machine.conf).keys
        nodes = index_nodes(machine.loaded)
        (machine.node_id,) = [node_id for node_id, node in nodes.items() if node.addresses[0] == machine.addresses[0]]
        machine.cib = machine.cib or {**summarize_cib(None), "exists": True, "version": [0, 0]}
        newest = max((peer.cib for peer in self.list_peers(machine)), key=lambda cib: cib["version"])
        for peer in self.list_peers(machine):
            names = {str(node_id): node.name for node_id, node in nodes.items()}
            peer.cib = {**newest, "nodes": names, "cluster_name": machine.loaded["totem.cluster_name"]}


def judge(states: Mapping[str, Any]) -> tuple[list[str], list[str]]:
    """Return the errors and the warnings of verify."""
    verdict = judge_states(PACEMAKER, states)
    return format_findings(verdict.errors), list_warnings(verdict)
