# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A keepalived group on plain data, from its variables to the plan. The templates are rendered by Ansible."""

from __future__ import annotations

import dataclasses
import fnmatch
from pathlib import Path
from typing import Any

import pytest
from checkup_world import build_machine
from module_utils.catalogue.finding import Finding
from module_utils.host.inspection import Inspector
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.types import Request
from module_utils.systems.keepalived.change import changes
from module_utils.systems.keepalived.config import checks, header, parser, routers
from module_utils.systems.keepalived.read.files import describe_files
from module_utils.systems.keepalived.system import KEEPALIVED
from pipeline_run import PipelineRun, consent, decide, list_messages

PATH = "/etc/keepalived/keepalived.conf"
VIP = "192.0.2.100"
WEB: dict[str, Any] = {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": VIP, "prefix": 24}]}


def parse(text: str) -> parser.Document:
    """Parse a text that includes nothing."""
    return parser.parse_config(text, PATH)


def to_lines(statements: Any) -> list[Any]:
    """Return statements as strings, and blocks as pairs of a string and a list."""
    lines = [(" ".join(statement.words), to_lines(statement.block)) for statement in statements]
    return [line if line[1] else line[0] for line in lines]


def find_block(text: str, title: str) -> list[Any]:
    """Return the lines of a block at the top level."""
    return list(dict(line for line in to_lines(parse(text).statements) if isinstance(line, tuple))[title])


def make_idle(name: str, network: str = "192.0.2", interface: str = "eth0") -> dict[str, Any]:
    """Return the state of a node where keepalived does not run."""
    addresses = [(f"fe80::{name[1:]}", 64, "link"), (f"{network}.1{name[1:]}", 24, "global")]
    addresses.append((f"2001:db8::1{name[1:]}", 64, "global"))
    return {
        "running": False, "pid": 0, "is_enabled": False, "config_file": PATH, "is_foreign": False, "is_edited": False,
        "shared_hash": "", "maintenance_file": "", "is_in_maintenance": False,
        "script_failures": [], "not_primary": [], "virtual_services": [], "fault_causes": {}, "cloud_addresses": {},
        "drop_rules": {}, "failed_scripts": [], "start_programs": [], "instances": {}, "neighbours": {},
        "interfaces": {"lo": [], interface: [dict(zip(("address", "prefix", "scope"), entry)) for entry in addresses]},
        "default_interface": interface, "macs": [name], "vips": [], "held_here": [], "members": [], "not_checked": [],
        "os_family": "Debian", "has_selinux": False,
        "problems": ["keepalived.service does not run"], "offers": [], "manual_stop": "",
        "standby_offers": [], "is_drained_by_move": False, "preempting": [], "unit": "keepalived.service",
        "instance": "", "error": "", "holds": [], "checked_names": [], "config_id": name,
        "binary": "/usr/sbin/keepalived", "version": "2.2.7", "files": None, "lost_interfaces": {}, "arp_checks": {},
    }  # fmt: skip


class Group:
    """Nodes n1, n2, ... on which keepalived does not run until ``start``."""

    def __init__(self, size: int = 3, directory: Path = Path("/nonexistent"), **variables: Any) -> None:
        """``directory`` has the user's templates. The variables have no prefix."""
        self.members = [f"n{number}" for number in range(1, size + 1)]
        self.states = {name: make_idle(name) for name in self.members}
        #: host -> the file that its daemon runs
        self.running: dict[str, str] = {}
        #: path -> text, on all nodes
        self.files: dict[str, str] = {}
        self.restart_reasons: dict[str, list[str]] = {}
        #: host -> keys that replace those of its validation
        self.validations: dict[str, dict[str, Any]] = {}
        #: host -> what the node finds wrong with the present and with the new file
        self.node_findings: dict[str, list[Finding]] = {}
        self.inventory: dict[str, dict[str, Any]] = {}
        self.directory = directory
        self.set_variables(**variables)

    def set_variables(self, *, by_host: dict[str, dict[str, Any]] | None = None, **variables: Any) -> None:
        """Replace all variables."""
        self.variables = {"instances": [WEB], **variables}
        self.by_host = by_host or {}

    def make_run(self) -> PipelineRun:
        """Return the pipeline for the present variables."""
        present = [name for name in self.members if name not in self.variables.get("absent_members", ())]
        merged = {name: {**self.variables, **self.by_host.get(name, {})} for name in present}
        hosts = {name: {f"keepalived_{key}": value for key, value in merged[name].items()} for name in present}
        states = {name: self.states.setdefault(name, make_idle(name)) for name in present}
        groups = {"keepalived": self.members}
        return PipelineRun(KEEPALIVED, hosts, states, groups, inventory=self.inventory, playbook_dir=self.directory)

    def render(self, host: str = "n2") -> str:
        """Return the keepalived.conf of a host."""
        return str(self.make_run().render().nodes[host].config["conf"]["content"])

    def start(self) -> Group:
        """Let all nodes run what the variables say. The first member is master."""
        for name, node in self.make_run().render().nodes.items():
            self.run_file(name, node.config["conf"]["content"])
        return self

    def run_file(self, name: str, content: str) -> None:
        """Let a node run this keepalived.conf."""
        self.running[name] = content
        is_master = name == self.members[0]
        shared_hash = header.parse_header(content).shared_hash
        running_routers = routers.read_routers(self._parse(name, content))[0]
        vips = routers.list_vips(running_routers)
        instances = {
            router["name"]: {
                "state": "master" if is_master else "backup",
                "virtual_router_id": router["virtual_router_id"],
                "version": router["version"],
                "advert_interval": router["advert_int"],
                "priority": router["priority"],
                "effective_priority": router["priority"],
                "addresses": routers.list_vips([router]),
                "drops_packets": router["drops_packets"],
            }
            for router in running_routers
        }
        self.states[name]["maintenance_file"] = checks.find_maintenance_file(self._parse(name, content))
        self.states[name]["preempting"] = [router["name"] for router in running_routers if router["preempts"]]
        self.states[name].update(
            running=True, pid=7, shared_hash=shared_hash, is_foreign=not shared_hash, instances=instances, vips=vips,
            problems=[], held_here=list(instances) if is_master else [], members=header.parse_header(content).members,
        )  # fmt: skip
        state = self.states[name]
        state["files"] = self._describe_files(name, self._parse(name, content), content, "salt")
        state["arp_checks"] = {key: checks.has_arp_check(self._parse(name, content), key) for key in instances}
        state["parts"] = ["files", "runtime"]
        for entries in state["interfaces"].values():
            entries[:] = [entry for entry in entries if not entry.get("is_vip")]
        entries = [{"address": vip, "prefix": 24, "scope": "global", "is_vip": True} for vip in vips if is_master]
        state["interfaces"][state["default_interface"]] += entries

    def _describe_files(self, host: str, document: parser.Document, content: str, salt: str) -> Any:
        node = Inspector(lambda _command: (1, "", ""), salt)
        return describe_files(node, document, header.parse_header(content), self.node_findings.get(host, ()))

    def read_states(self) -> dict[str, Any]:
        """Return the states of the present nodes, each with its machine."""
        states = {}
        for host, state in self.make_run().states.items():
            machine = {**build_machine(host, int(host[1:])), "interfaces": state["interfaces"]}
            machine["exposures"] = {"vrrp-open vrrp": "closed"}
            states[host] = {**state, "parts": ["files", "runtime", "machine"], "machine": machine}
        return states

    def _parse(self, host: str, text: str, template: str = "") -> parser.Document:
        def read_files(pattern: str) -> list[tuple[str, str]]:
            return [(path, self.files[path]) for path in sorted(fnmatch.filter(self.files, pattern))]

        return parser.parse_config(text, PATH, host, read_files, template)

    def _validate(self, host: str, config: Any) -> dict[str, Any]:
        wanted = self._parse(host, config["conf"]["text"], config["conf"]["template"])
        running = None
        if host in self.running:
            reload_reasons = [] if self.running[host] == config["conf"]["content"] else ["another text"]
            old_document = self._parse(host, self.running[host])
            running = changes.RunningConfig(old_document, self.restart_reasons.get(host, []), reload_reasons)
        return {
            **changes.decide_change(running, wanted),
            **self._describe_files(host, wanted, config["conf"]["content"], config["salt"]),
            "findings": [],
            "is_installed": True,
            "missing": [],
            "check_packages": [],
            "new_addresses": [],
            "unit_file_state": "enabled",
            "is_unit_current": True,
            "has_disabled_units": False,
            "obsolete_units": [],
            "leftovers": [],
            "needs_backup": False,
            **self.validations.get(host, {}),
        }

    def build_cluster(self, **request: Any) -> Any:
        """Return the cluster as the step plan gets it."""
        cluster = self.make_run().render()
        validations = {host: self._validate(host, node.config) for host, node in cluster.nodes.items()}
        return dataclasses.replace(
            cluster.add_results(state=self.read_states(), validation=validations),
            request=Request(**request),
            variables={host: {"node_rollback_seconds": 45} for host in cluster.nodes},
        )

    def plan(self, *accepted: str, **request: Any) -> Plan:
        """Return what the next run, or a verb, would do. It also sets ``warnings`` and ``rules``."""
        decision = decide(KEEPALIVED, self.build_cluster(acceptance=consent(*accepted), **request))
        self.warnings = list_messages(decision)
        self.variable_warnings = list(decision.warnings)
        self.rules = [finding.rule for finding in decision.verdict.findings]
        return decision.plan

    def list_steps(self) -> list[tuple[str, str]]:
        """Return node and action of each step."""
        return [(step.node, step.action) for step in self.plan().rows if not step.action.startswith("watch ")]

    def get_error(self, **request: Any) -> str:
        """Return the refusal of the next run."""
        with pytest.raises(ValidationError) as error:
            self.plan(**request)
        return str(error.value)
