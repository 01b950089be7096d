# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_membership: read which cluster one host is in. No other variable of the role is evaluated."""

from __future__ import annotations

from typing import Any, TypedDict

from ansible.errors import AnsibleError

from ..module_utils.pipeline.inventory.scopes import Membership, check_overlap
from ..plugin_utils.runtime.ansible_internals import get_play_id, get_strategy, get_task_id
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin

#: With these strategies, hosts do not reach a task together.
_FREE_STRATEGIES = ("free", "host_pinned")


class TaskResult(TypedDict, total=False):
    """What the role registers as ``__SYSTEM_membership``."""

    skipped: bool
    #: equal on the hosts that run the role together
    task: str
    play: str
    #: those of install, config and verify that the run includes
    tags: list[str]
    #: whether the user has asked for any_errors_fatal
    is_fatal: bool
    #: the next task file, below the directory of all roles
    file: str
    membership: Membership
    errors: list[str]


class ActionModule(StepAction):
    def run_step(self) -> TaskResult:
        if not self.selected_tags:
            return {"skipped": True}
        result = TaskResult(
            task=get_task_id(self),
            play=get_play_id(self),
            tags=self.selected_tags,
            is_fatal=bool(self._task.any_errors_fatal),
            file="node/tasks/run.yml" if self.system.name == "node" else "cluster/tasks/each_cluster.yml",
            errors=[],
        )
        if errors := self._check_keywords():
            return {**result, "file": "cluster/tasks/refuse_keyword.yml", "errors": errors}
        if self.system.name == "node":
            return result
        try:
            membership = self._read_membership()
        except ValueError as error:
            unknown = Membership(group="", members=[], partners=[], absent=[], service_name="")
            return {**result, "membership": unknown, "errors": [str(error)]}
        if self.host in membership["absent"]:
            # With a fact cache, no task has noticed yet that it is down.
            self._low_level_execute_command("true", sudoable=False)
        return {**result, "membership": membership, "errors": self._compare_with_earlier(membership)}

    def _check_keywords(self) -> list[str]:
        """All our tasks inherit them. With run_once or delegate_to, the state of one host would count for all."""
        errors = [
            f"{keyword}: remove it from this role, and from the blocks around it. The role has to run on each member."
            for keyword in ("run_once", "delegate_to")
            if getattr(self._task, keyword)
        ]
        if (strategy := get_strategy(self)) in _FREE_STRATEGIES:
            errors.append(
                f"strategy: with {strategy}, the hosts cannot be planned together. Give this role a play of its own, "
                "with the strategy linear."
            )
        return errors

    def _read_membership(self) -> Membership:
        """Raises ValueError."""
        name = self.system.name
        group = self._read(f"{name}_group")
        if isinstance(group, (list, dict)):
            raise ValueError(f"{name}_group: must be a single value, the name of an inventory group")
        members = self._read_hosts(f"{name}_members")
        partners = list(members) if self.host in members else []
        absent = self._read_hosts(f"{name}_absent_members")
        if name == "tomcat":
            balancers = self._read_hosts("mod_jk_members")
            absent += self._read_hosts("mod_jk_absent_members")
            if self.host in members:
                partners += balancers if self.host in balancers else self._read_hosts("tomcat_balancers")
            elif self.host in balancers:
                partners = self._read_hosts("mod_jk_tomcats") + balancers
                group = self._read("mod_jk_group")
                members = []
        service_name = str(self._read(f"{name}_service_name") or "")
        return Membership(
            group=str(group), members=members, partners=partners, absent=absent, service_name=service_name
        )

    def _compare_with_earlier(self, membership: Membership) -> list[str]:
        """A play can list the role twice, with two groups that the inventory does not show as clusters."""
        earlier = to_builtin(self.get_result("membership"))
        if earlier.get("play") != get_play_id(self) or earlier["membership"]["group"] == membership["group"]:
            return []
        error = check_overlap(self.system.name, earlier["membership"], membership)
        return [error] if error and membership["partners"] else []

    def _read(self, variable: str) -> Any:
        try:
            return to_builtin(self._templar.template(self.task_vars.get(variable)))
        except AnsibleError as error:
            raise ValueError(f"{variable}: {error}") from None

    def _read_hosts(self, variable: str) -> list[str]:
        value = self._read(variable) or []
        hosts = value.split(",") if isinstance(value, str) else value
        if not isinstance(hosts, list) or not all(isinstance(host, str) for host in hosts):
            raise ValueError(f"{variable}: write a list of hosts of the inventory, such as [web1, web2]")
        return hosts
