# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action maintain_step: the decisions of the role maintain. Changes nothing on a node.

Errors are returned, because most steps run once. The next task fails on every host.
"""

from __future__ import annotations

import dataclasses
import os
from typing import Optional, TypedDict

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.pipeline.errors import ValidationError, format_list, raise_errors
from ..module_utils.pipeline.operations import maintenance
from ..module_utils.pipeline.operations.verbs import VerbResult
from ..module_utils.pipeline.plan import format_rows
from ..module_utils.pipeline.types import Variables
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.runtime.ansible_internals import list_extra_names
from ..plugin_utils.runtime.ansible_version import refuse_old_ansible
from ..plugin_utils.runtime.locks import release_locks
from ..plugin_utils.runtime.output import print_section
from ..plugin_utils.runtime.workers import prepare_workers
from ..plugin_utils.steps.results import STATE
from ..plugin_utils.systems import SYSTEMS
from ..plugin_utils.variables.acceptance import read_acceptance
from ..plugin_utils.variables.names import check_names, check_selectors
from ..plugin_utils.variables.resolve import load_options, resolve_variables, to_builtin

_SHARED_OPTIONS: dict[str, Option] = {"ha_node": {"type": "str"}, "ha_confirm": {"type": "bool"}}
_ROLES = (*maintenance.DRAIN_ORDER, "mod_jk")
_MEMBER_VARIABLES = ("group", "members", "absent_members", "leaving", "balancers", "balancer_group")


class TaskResult(TypedDict, total=False):
    """What the steps return."""

    error: str
    changed: bool
    stages: list[maintenance.Stage]
    # settings
    clusters: list[maintenance.Members]
    nodes: list[str]
    tasks_file: str
    work: str
    # status
    systems: dict[str, maintenance.Status]
    # plan
    result: VerbResult


prepare_workers()


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: Optional[Variables] = None) -> TaskResult:
        """Run the step that the argument ``step`` names."""
        super().run(tmp, task_vars)
        refuse_old_ansible(self)
        self._variables = task_vars or {}
        steps = {
            "settings": self._read_settings,
            "status": self._read_status,
            "plan": self._plan_turns,
            "result": self._print_result,
        }
        spec = {"step": {"type": "str", "required": True, "choices": list(steps)}}
        try:
            return {"error": "", **steps[self.validate_argument_spec(argument_spec=spec)[1]["step"]]()}
        except ValidationError as error:
            return {"error": format_list("Nothing was changed.", error.messages)}

    def _read_settings(self) -> TaskResult:
        """Return the clusters, and what each node has to do. Raises ValidationError."""
        hostvars = self._variables["hostvars"]
        play_hosts = to_builtin(self._variables["ansible_play_batch"])
        options = load_options(["maintain"])
        check_selectors(list_extra_names(self), ["ha_resource"], "maintain")
        accepted = read_acceptance(self._variables, self._templar.template).names
        check_names(self._variables, options, list_extra_names(self), accepted)
        names = [f"{role}_{name}" for role in _ROLES for name in _MEMBER_VARIABLES]
        inventory = {
            host: {name: to_builtin(variables[name]) for name in names if name in variables}
            for host, variables in ((host, hostvars[host]) for host in play_hosts)
        }
        settings = resolve_variables({**options, **_SHARED_OPTIONS}, self._variables, self._templar.template)
        node = settings.get("ha_node") or ""
        if "ha_node" in settings and not node:
            raise ValidationError("ha_node is empty. Name a node, or leave the variable out")
        clusters = maintenance.find_clusters(inventory, to_builtin(self._variables["groups"]))
        clusters = maintenance.select_clusters(clusters, play_hosts, node)
        nodes = [
            host for host in play_hosts if node in ("", host) and any(host in cluster["hosts"] for cluster in clusters)
        ]
        raise_errors(
            f"{name} differs between {host} and {play_hosts[0]}. Set it with -e, or in group_vars/all"
            for host in nodes
            for name in options
            if hostvars[host].get(name) != hostvars[play_hosts[0]].get(name)
        )
        if not settings.get("ha_confirm"):
            raise_errors(maintenance.check_none_absent([inventory[host] for host in nodes]))
        path = self._find_tasks(settings["maintain_tasks"]) if settings["maintain_tasks"] else ""
        work = [f"run {os.path.basename(path)}"] if path else []
        if settings["maintain_reboot"]:
            work.append("reboot")
        if not work:
            raise ValidationError(
                "Say what to do on each node: -e maintain_tasks=FILE, -e maintain_reboot=yes, or both"
            )
        checks = maintenance.list_first_checks(clusters)
        return {"clusters": clusters, "nodes": nodes, "tasks_file": path, "work": ", ".join(work), "stages": checks}

    def _find_tasks(self, name: str) -> str:
        """Return the absolute path of the user's task file. Raises ValidationError unless it is a list of tasks."""
        directories = dict.fromkeys([os.getcwd(), str(self._variables.get("inventory_dir") or os.getcwd())])
        paths = [os.path.join(directory, os.path.expanduser(name)) for directory in directories]
        path = next(filter(os.path.isfile, paths), "")
        if not path:
            raise ValidationError(f"maintain_tasks: there is no file {' or '.join(dict.fromkeys(paths))}")
        try:
            tasks = self._loader.load_from_file(path)
        except AnsibleError as error:
            raise ValidationError(f"maintain_tasks: {path} is not valid YAML: {error}") from None
        if not isinstance(tasks, list) or not all(isinstance(task, dict) and "hosts" not in task for task in tasks):
            raise ValidationError(f"maintain_tasks: {path} has to be a list of tasks, without 'hosts:' and 'tasks:'")
        return path

    def _read_status(self) -> TaskResult:
        """Return what the systems do on this host, after the health check of one more cluster."""
        stage = to_builtin(self._variables["__maintain_stage"])
        host = self._variables["inventory_hostname"]
        system = SYSTEMS[stage["system"]]
        states = to_builtin(STATE.collect(self._variables, stage["hosts"]))
        status: maintenance.Status = {
            "served": system.count_served(states[host])
            if system.count_served
            else len(system.list_served(states[host])),
            "is_drained": host in system.list_drained(states),
            "disabled_units": list(system.list_disabled_units(states[host])),
        }
        # verify only warns about such a node. But it has not come back, or a reboot would start it.
        stopped = ", ".join(name for name, state in states.items() if not state["running"])
        stopped = stopped or ", ".join(system.list_stopped(states) if system.list_stopped else ())
        return {
            "systems": {**self._variables.get("__maintain_status", {}).get("systems", {}), system.name: status},
            "error": f"{system.name} does not run on {stopped}. Start it there first." if stopped else "",
        }

    def _plan_turns(self) -> TaskResult:
        """Print the plan, and return its stages. Check mode only tries whether each node could be drained."""
        settings = to_builtin(self._variables["__maintain_settings"])
        hostvars = self._variables["hostvars"]
        statuses = {host: to_builtin(hostvars[host]["__maintain_status"]["systems"]) for host in settings["nodes"]}
        marks = {host: str(hostvars[host]["__maintain_mark"].get("stdout", "")).split() for host in statuses}
        steps, stages = maintenance.plan_maintenance(settings["clusters"], statuses, marks, settings["work"])
        print_section("Plan: maintain", format_rows(steps))
        is_check = bool(self._task.check_mode)
        outcome = f"Done: {', '.join(step.node for step in steps)}. All clusters are healthy."
        if is_check:
            # A node that an earlier run has left drained would be back before the next one is drained.
            tried = [stage for stage in stages if stage["name"] == "drain" and not any(marks.values())]
            stages = [{**stage, "advice": "Nothing was changed."} for stage in tried]
            outcome = "Nothing was changed, and your tasks did not run. To carry out this plan, run without --check."
        rows = [dataclasses.asdict(step) for step in steps]
        result: VerbResult = {"verb": "maintain", "check_mode": is_check, "steps": rows, "outcome": outcome}
        return {"changed": is_check, "stages": stages, "result": result}

    def _print_result(self) -> TaskResult:
        release_locks()
        print_section("Result: maintain", str(self._variables["__maintain_plan"]["result"]["outcome"]))
        return {}
