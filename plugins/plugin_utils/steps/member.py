# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first task of a role: reads which clusters a host is in."""

from __future__ import annotations

import contextlib
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.node.prerequisites.hosts import list_needed_names
from ...module_utils.pipeline.inventory.clusters import ROLES, Inventory, list_members
from ...module_utils.pipeline.inventory.scopes import Membership, check_overlap
from ...module_utils.pipeline.system import AnySystem
from ...module_utils.pipeline.variables.ranges import find_range
from ..runtime.ansible_internals import get_play_id, get_strategy, get_task_id
from ..runtime.workers import prepare_workers
from ..variables.resolve import load_options, to_builtin
from .results import MEMBER, MemberResult
from .step import StepAction, select_tags

#: With these strategies, hosts do not reach a task together.
_FREE_STRATEGIES = ("free", "host_pinned")


def enter_role(action: StepAction) -> MemberResult:
    """Return what is the same for the role of a system and the role node."""
    tags = select_tags(action._task.tags, action.task_vars["ansible_run_tags"], action.task_vars["ansible_skip_tags"])
    if not tags:
        return {"skipped": True}
    last = MEMBER.get(action.task_vars)
    clusters = _list_own_clusters(action)
    return MemberResult(
        task=get_task_id(action),
        play=get_play_id(action),
        tags=tags,
        is_fatal=bool(action._task.any_errors_fatal),
        keyword_error=" ".join(_check_keywords(action)),
        earlier=to_builtin(last["earlier"]) if last.get("play") == get_play_id(action) else {},
        clusters=clusters,
        node_members=list(dict.fromkeys(host for members in clusters.values() for host in members)) or [action.host],
    )


def _check_keywords(action: StepAction) -> list[str]:
    """All our tasks inherit them. With run_once or delegate_to, the state of one host would count for all."""
    errors = [
        f"{keyword}: remove it from this role, and from the blocks around it. The role has to run on each member."
        for keyword in ("run_once", "delegate_to")
        if getattr(action._task, keyword)
    ]
    if (strategy := get_strategy(action)) in _FREE_STRATEGIES:
        errors.append(
            f"strategy: with {strategy}, the hosts cannot be planned together. Give this role a play of its own, "
            "with the strategy linear."
        )
    return errors


def _list_own_clusters(action: StepAction) -> dict[str, list[str]]:
    """Return system -> the members of this host's cluster. A balancer does not trust the Tomcats behind it."""

    def get_variable(_host: str, name: str) -> object:
        try:
            value = action.read_variable(name) if name in action.task_vars else None
        except AnsibleError:
            return None
        return value.split(",") if isinstance(value, str) and name.endswith("_members") else value

    inventory = Inventory(action.task_vars["groups"], get_variable, lambda _host: ())
    clusters = {}
    for system, roles in ROLES.items():
        members = {role: list(map(str, list_members(inventory, action.host, role))) for role in roles}
        if role := next((role for role in roles if action.host in members[role]), ""):
            clusters[system] = members[role]
        if role == "tomcat":
            balancers = get_variable(action.host, "tomcat_balancers")
            clusters[system] += map(str, balancers) if isinstance(balancers, list) else members["mod_jk"]
    return clusters


class MemberAction(StepAction):
    """The action SYSTEM_member.

    Each system has its own, which imports it. Ansible loads an action before it starts the workers of its task, so the
    system is compiled once for a run.
    """

    def __init_subclass__(cls) -> None:
        """Load what the steps need for each host, in the same way."""
        system: AnySystem = vars(cls)["system"]
        load_options([system.name, *system.other_roles, "node"])
        find_range("")  # It compiles the patterns.
        prepare_workers()

    def run_step(self) -> MemberResult:
        """Evaluate no variable of the role that could fail on a host which is no member."""
        result = enter_role(self)
        if result.get("skipped"):
            return result
        result.update({"system": self.system.name, "names": [], "errors": []})
        if result["keyword_error"]:
            return result
        try:
            membership = self.read_membership()
        except ValueError as error:
            unknown = Membership(group="", members=[], partners=[], absent=[], service_name="")
            return {**result, "membership": unknown, "errors": [str(error)]}
        if self.host in membership["absent"]:
            # With a fact cache, no task has noticed yet that it is down.
            self._low_level_execute_command("true", sudoable=False)
        # A play can list the role twice, with two groups that the inventory does not show as clusters.
        earlier = result["earlier"].get(self.system.name, membership)
        if earlier["group"] != membership["group"] and membership["partners"]:
            result["errors"] += filter(None, [check_overlap(self.system.name, earlier, membership)])
        result["earlier"][self.system.name] = membership
        return {**result, "membership": membership, "names": self._list_names() if membership["partners"] else []}

    def read_membership(self) -> Membership:
        """Raises ValueError."""
        name = self.system.name
        group = self.read_value(f"{name}_group")
        if isinstance(group, (list, dict)):
            raise ValueError(f"{name}_group: must be a single value, the name of an inventory group")
        members = self.read_hosts(f"{name}_members")
        return Membership(
            group=str(group),
            members=members,
            partners=list(members) if self.host in members else [],
            absent=self.read_hosts(f"{name}_absent_members"),
            service_name=str(self.read_value(f"{name}_service_name") or ""),
        )

    def read_value(self, variable: str) -> Any:
        """Raises ValueError."""
        try:
            return self.read_variable(variable)
        except AnsibleError as error:
            raise ValueError(f"{variable}: {error}") from None

    def read_hosts(self, variable: str) -> list[str]:
        """Raises ValueError."""
        value = self.read_value(variable) or []
        hosts = value.split(",") if isinstance(value, str) else value
        if not isinstance(hosts, list) or not all(isinstance(host, str) for host in hosts):
            raise ValueError(f"{variable}: write a list of hosts of the inventory, such as [web1, web2]")
        return hosts

    def _list_names(self) -> list[str]:
        """Each member has to look them up, so they are needed before any is read."""
        # A template can raise anything. The step params reports it.
        with contextlib.suppress(Exception):
            return list_needed_names(
                {self.system.name: {"names": self.read_variable(f"__{self.system.name}_names", [])}}
            )
        return []
