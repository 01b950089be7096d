# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action node_step: the steps of the role node, and the check of the prerequisites for all roles."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Mapping
from functools import partial
from typing import ClassVar

from ansible.errors import AnsibleError

from ..module_utils.host.process import HostError
from ..module_utils.node import scope
from ..module_utils.node.layout import RECORD
from ..module_utils.node.stored import parse_record
from ..module_utils.node.values import compute_values
from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.inventory.clusters import ROLES, list_members
from ..module_utils.pipeline.refusal import list_messages
from ..module_utils.pipeline.types import Arguments
from ..module_utils.pipeline.variables.options import Option
from ..module_utils.programs.stored import NewerFormatError
from ..plugin_utils.runtime.inventory import open_inventory
from ..plugin_utils.runtime.node_files import read_node_file
from ..plugin_utils.runtime.workers import prepare_workers
from ..plugin_utils.steps import node_health, node_plan, prerequisites
from ..plugin_utils.steps.checks import NodeChecker
from ..plugin_utils.steps.cluster import raise_host_errors
from ..plugin_utils.steps.member import enter_role
from ..plugin_utils.steps.passes import run_for_each_stage
from ..plugin_utils.steps.results import (
    HOST,
    MEMBER,
    VALUES,
    FilesResult,
    HostResult,
    MemberResult,
    TaskResult,
    ValuesResult,
)
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.acceptance import read_acceptance


class Chores(TaskResult):
    """Whether a playbook of the collection has to run the role node on a host."""

    has_chores: bool


prepare_workers()


class ActionModule(StepAction):
    options: ClassVar[Mapping[str, Option]] = {
        "step": {
            "type": "str",
            "required": True,
            "choices": ["chores", "member", "read", "values", "render", "plan", "wait", "health"],
        },
        "strict": {"type": "bool", "default": False},
    }

    def run_step(self) -> Arguments:
        steps: dict[str, Callable[[], Arguments]] = {
            "chores": self._find_chores,
            "member": self._find_members,
            "read": self._read_host,
            "values": self._compute_values,
            "render": self._render_changes,
            "plan": lambda: node_plan.plan_chores(self),
            "wait": lambda: node_health.wait_for_node(self, is_strict=self.arguments["strict"]),
            "health": lambda: run_for_each_stage(
                self, partial(node_health.judge_nodes, is_strict=self.arguments["strict"])
            ),
        }
        return steps[self.arguments["step"]]()

    def _find_chores(self) -> Chores:
        """A chore in the record that no variable asks for has to be taken back."""
        names = ["node_cluster_address", *(name for chore in scope.CHORES for name in scope.VARIABLES[chore])]
        try:
            if any(scope.is_on(self.read_variable(name)) for name in names if name in self.task_vars):
                return {"has_chores": True}
        except AnsibleError:
            return {"has_chores": True}  # The role says what is wrong.
        recorded: list[str] = []
        with contextlib.suppress(HostError, NewerFormatError):  # The role of the system reports these.
            recorded += parse_record(read_node_file(self, RECORD))
        return {"has_chores": any(name in scope.CHORES for name in recorded)}

    def _find_members(self) -> MemberResult:
        """If no host of the play is in a cluster, they are the members of each other. Otherwise a stranger is alone."""
        result = enter_role(self)
        if result.get("skipped") or result["clusters"]:
            return result
        hosts = list(map(str, self.task_vars["ansible_play_hosts_all"]))
        inventory = open_inventory(self.task_vars)
        roles = [role for roles in ROLES.values() for role in roles]
        if any(host in list_members(inventory, host, role) for host in hosts for role in roles):
            return result
        return {**result, "node_members": hosts}

    def _read_host(self) -> HostResult:
        facts = self.gather_missing_facts(prerequisites.FACTS)
        prerequisites.add_node_defaults(self)
        try:
            # The chores come first, so a typo in a variable of a system has to stop them, too.
            systems = MEMBER.get(self.task_vars)["clusters"]
            self.check_names(["node", *(role for system in systems for role in ROLES[system])])
            variables = prerequisites.resolve_node_variables(self)
            if "__cluster_node_scope" in self.task_vars:
                names = list(scope.CHORES if self.task_vars["__cluster_node_scope"] == "chores" else scope.SETTINGS)
            elif MEMBER.get(self.task_vars)["clusters"] and not self.is_own_playbook:
                names = scope.choose_member_scope(variables)
            else:
                names = [*scope.CHORES, *scope.SETTINGS]
            node = prerequisites.read_node(self, variables, prerequisites.describe_play(self, names))
            accepted = list(read_acceptance(self.task_vars, self._templar.template).names)
        except ValidationError as error:
            return {**facts, "errors": list_messages(error)}
        return {**facts, "node": node, "accepted": accepted, "errors": [], "_ansible_no_log": self.is_hidden}

    def _compute_values(self) -> ValuesResult:
        try:
            raise_host_errors(HOST.collect(self.task_vars, self.hosts))
            values = compute_values(prerequisites.collect_nodes(self))
        except ValidationError as error:
            return {"errors": list_messages(error)}
        return {"node": values, "errors": [], "_ansible_no_log": self.is_hidden}

    def _render_changes(self) -> FilesResult:
        if self.host not in VALUES.get(self.task_vars).get("node", {}):
            return {"skipped": True}
        checker = NodeChecker(self)
        try:
            node = prerequisites.render_node(self, checker)
        except ValidationError as error:
            return {"errors": list_messages(error)}
        checker.check_chores(node)
        return {"node": node, "available_packages": checker.granted, "errors": [], "_ansible_no_log": self.is_hidden}
