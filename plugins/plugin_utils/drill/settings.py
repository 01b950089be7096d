# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the variables of the role drill into the settings of its state machine."""

from __future__ import annotations

import dataclasses
import ipaddress
import os
import time
from collections.abc import Collection, Sequence
from typing import Any

from ansible.errors import AnsibleError
from ansible.template import Templar

from ...module_utils.catalogue.acceptance import Acceptance, merge_acceptances
from ...module_utils.drill.engine.series import group_steps
from ...module_utils.drill.engine.types import CONTROLLER, Commands, Drill, Layer, Settings
from ...module_utils.pipeline.errors import ValidationError, raise_errors, suggest
from ...module_utils.pipeline.inventory.clusters import ROLES, InventoryCluster
from ...module_utils.pipeline.inventory.stacks import ALL, Stack, choose_stacks, list_stacks
from ...module_utils.pipeline.variables.controller import check_writable
from ..runtime.ansible_internals import get_raw_variables
from ..runtime.inventory import open_inventory
from ..variables.acceptance import check_accepted_names, read_acceptance
from ..variables.names import check_names, check_selectors
from ..variables.resolve import load_options, resolve_variables, to_builtin
from .rejoin import find_playbook
from .store import load_progress

_COMMANDS = tuple(f"drill_{field.name}_command" for field in dataclasses.fields(Commands))
#: With one of these, the user judges the cluster, and no system is looked for.
_OWN_JUDGEMENT = ("drill_holder_command", "drill_healthy_command", "drill_settled_command")
_SHARED = {"ha_system": "str", "target": "str"}


class DrillVariables:
    """The variables of the task on the controller, and those of the inventory."""

    def __init__(self, templar: Templar, task_vars: Any, extra_names: Collection[str]) -> None:
        self._extra_names = extra_names
        self._templar = templar
        self._task_vars = task_vars
        self._hostvars = task_vars["hostvars"]
        self._options = load_options(["drill"])
        self._groups = to_builtin(task_vars["groups"])
        self._inventory = open_inventory(task_vars)

    def get_host_variable(self, host: str, name: str) -> Any:
        """Return a variable of the inventory, or None. One that needs the defaults of a role counts as not set."""
        try:
            return to_builtin(self._hostvars[host].get(name)) if host in self._hostvars else None
        except AnsibleError:
            return None

    def read_settings(self, *, is_gameday: bool, is_check_mode: bool) -> list[Settings]:
        """Return the settings of each cluster to drill. Raises ValidationError."""
        stacks = self.find_stacks()
        clusters = [self._read_stack(stack, is_gameday, is_check_mode) for stack in stacks]
        if len(clusters) == 1:
            return clusters
        if is_gameday:
            raise ValidationError("A game day works on one cluster. Name one: -e ha_system=SYSTEM -e target=GROUP")
        systems = [settings.system for settings in clusters]
        return [
            dataclasses.replace(
                settings,
                id=f"{clusters[0].id}-{number}",
                label=settings.system if systems.count(settings.system) == 1 else stack.title,
                may_break=all(other.may_break for other in clusters),
                enforce=any(other.enforce for other in clusters),
                report_dir=clusters[0].report_dir,
            )
            for number, (stack, settings) in enumerate(zip(stacks, clusters), 1)
        ]

    def describe_left_out(self) -> str:
        """Return which clusters a drill leaves out, although the user has named none; or ''."""
        if any(self._task_vars.get(name) for name in (*_SHARED, "drill_nodes")):
            return ""
        chosen = self.find_stacks()
        titles = "; ".join(stack.title for stack in list_stacks(self._inventory) if stack not in chosen)
        return titles and f"Not drilled: {titles}. To drill them, too, add -e ha_system={ALL}."

    def _read_stack(self, stack: Stack, is_gameday: bool, is_check_mode: bool) -> Settings:
        nodes = stack.nodes
        self._check_names(nodes[0])
        values = self._resolve(nodes[0], [name for name in self._options if name not in _COMMANDS])
        if values["target"] != "holder" and not values["fault"]:
            raise ValidationError("drill_target has no effect without drill_fault. Add -e drill_fault=service_stop")
        plain = {field.name: values[field.name] for field in dataclasses.fields(Settings) if field.name in values}
        report_dir = os.path.abspath(values["report_dir"] or f"build/{'gameday' if is_gameday else 'drill'}")
        if values["confirm"]:
            raise_errors(check_writable("drill_report_dir", report_dir))
        budgets = {} if values["budget_ms"] is None else {"*": values["budget_ms"]}
        return dataclasses.replace(
            Settings(id=f"{time.strftime('%Y%m%dT%H%M%S', time.gmtime())}-{os.getpid()}", **plain),
            acceptance=self._collect_acceptance(nodes),
            nodes=nodes,
            system=stack.cluster.system,
            layers=[
                Layer(entry.system, entry.nodes, self._collect_acceptance(entry.nodes)) for entry in stack.clusters
            ],
            may_break=values["confirm"] and not is_check_mode,
            client=self._find_host("drill_client", values["client"]),
            power_host=self._find_host("drill_power_host", values["power_host"]),
            vip=_parse_address(values["vip"]),
            drills=_list_drills(values, is_gameday),
            budgets={**budgets, **values["budgets"]},
            commands={node: self._read_commands(node) for node in nodes},
            rejoin_playbook=find_playbook(values["rejoin_playbook"]),
            report_dir=report_dir,
            is_gameday=is_gameday,
            progress=load_progress(report_dir) if is_gameday and values["resume_enabled"] else None,
        )

    def _collect_acceptance(self, nodes: Sequence[str]) -> Acceptance:
        return merge_acceptances([self._read_acceptance(node) for node in nodes])

    def _read_acceptance(self, node: str) -> Acceptance:
        """The list of the cluster's group counts, unless the controller has one."""
        variables = {**get_raw_variables(self._hostvars, node), **self._task_vars}
        template = self._templar.copy_with_new_env(available_variables=variables).template
        acceptance = read_acceptance(variables, template, self._extra_names)
        raise_errors(check_accepted_names(acceptance.names))
        return acceptance

    def find_stacks(self) -> list[Stack]:
        """Return what is drilled. The system is empty if the collection does not know it. Raises ValidationError."""
        system, target, nodes = (
            to_builtin(self._templar.template(self._task_vars.get(name) or "")) for name in (*_SHARED, "drill_nodes")
        )
        if system and system not in (*ROLES, ALL):
            raise ValidationError(f"ha_system: unknown system {suggest(system, [*ROLES, ALL])}")
        if system == ALL and nodes:
            raise ValidationError(f"drill_nodes names one cluster, and ha_system={ALL} asks for all. Remove one")
        hosts = [
            host
            for name in (nodes if isinstance(nodes, list) else (nodes or target).replace(":", ",").split(","))
            for host in (
                self._groups.get(name) or filter(None, [self._find_host("drill_nodes" if nodes else "target", name)])
            )
        ]
        if nodes and (system or any(self._task_vars.get(name) for name in _OWN_JUDGEMENT)):
            return [Stack(InventoryCluster(system, tuple(hosts)))]
        try:
            stacks = choose_stacks(self._inventory, system, hosts)
        except ValidationError:
            if nodes and self._task_vars.get("drill_vip"):
                return [Stack(InventoryCluster("", tuple(hosts)))]
            raise
        return [Stack(InventoryCluster(stacks[0].cluster.system, tuple(hosts)))] if nodes else stacks

    def _find_host(self, variable: str, name: str) -> str:
        """Of a group, the first host is taken."""
        if name in ("", CONTROLLER, *self._groups["all"]):
            return name
        if self._groups.get(name):
            return str(self._groups[name][0])
        known = [*self._groups["all"], *(group for group, hosts in self._groups.items() if hosts)]
        raise ValidationError(
            f"{variable}: add the host to the inventory. It has no host or group {suggest(name, known)}"
        )

    def _resolve(self, node: str, names: Sequence[str]) -> Any:
        """Return variables without their prefix. The group of the cluster counts where the controller has a default."""
        of_node = get_raw_variables(self._hostvars, node)
        of_controller = get_raw_variables(self._hostvars, CONTROLLER)
        variables = {**of_node, **self._task_vars, "node": node}
        for name in self._options:
            if not (name in of_node and name not in of_controller):
                continue
            if self._task_vars[name] == self._options[name].get("default"):
                variables[name] = of_node[name]
        templar = self._templar.copy_with_new_env(available_variables=variables)
        values = resolve_variables({name: self._options[name] for name in names}, variables, templar.template)
        return {name.removeprefix("drill_"): value for name, value in values.items()}

    def _check_names(self, node: str) -> None:
        """Raises ValidationError. A slip in the name of drill_fault would widen one drill to the whole series."""
        check_selectors(self._extra_names, ["ha_node", "ha_resource"], "a drill")
        variables = {**get_raw_variables(self._hostvars, node), **self._task_vars}
        accepted = read_acceptance(variables, self._templar.template).names
        check_names(variables, self._options, self._extra_names, accepted)

    def _read_commands(self, node: str) -> Commands:
        commands = {name.removesuffix("_command"): value for name, value in self._resolve(node, _COMMANDS).items()}
        for name in ("power_off", "power_on"):
            if commands[name] and isinstance(commands[name], str):
                # The auto-heal timer runs it later, from another directory.
                script = f'export NODE="$1"; cd "$0" 2>/dev/null; {commands[name]}'
                commands[name] = ["/bin/sh", "-c", script, os.getcwd(), node]
        return Commands(**commands)


def _parse_address(text: str) -> str:
    try:
        return text and str(ipaddress.ip_interface(text).ip)
    except ValueError:
        raise ValidationError(f"drill_vip: '{text}' is not an IP address") from None


def _list_drills(values: Any, is_gameday: bool) -> list[Drill]:
    if is_gameday and values["gameday"]:
        return list(values["gameday"])
    if values["fault"]:
        return group_steps([{"fault": values["fault"], "target": values["target"]}])
    return group_steps(values["series"])
