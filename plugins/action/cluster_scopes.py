# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_scopes: sort the hosts that run a role into their clusters. It runs once, so it never fails."""

from __future__ import annotations

from collections.abc import Mapping
from typing import ClassVar, TypedDict

from ansible.utils.display import Display

from ..module_utils.pipeline.errors import format_list, group_by_message
from ..module_utils.pipeline.inventory.clusters import list_memberships
from ..module_utils.pipeline.inventory.scopes import Membership, Scope, find_scopes
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.runtime.inventory import open_inventory
from ..plugin_utils.runtime.output import NOTHING_CHANGED
from ..plugin_utils.steps.prerequisites import is_dry_run
from ..plugin_utils.steps.results import list_role_hosts, read_results
from ..plugin_utils.steps.step import Stage, StepAction
from ..plugin_utils.variables.resolve import load_options

#: Without ha_node, these must not go from one cluster to the next.
_VERBS_FOR_ONE = ("backup", "restore", "restore_drill", "uninstall")


class TaskResult(TypedDict):
    """The task files to run, each with its hosts."""

    stages: list[Stage]


class ActionModule(StepAction):
    _requires_connection = False

    options: ClassVar[Mapping[str, Option]] = {"entry": {"type": "str", "required": True}}

    def run_step(self) -> TaskResult:
        results = read_results(self, f"__{self.system.name}_membership", list_role_hosts(self))
        running: dict[str, Membership] = {host: result["membership"] for host, result in results.items()}
        scopes = find_scopes(self.system.name, running, self._list_outside(running))
        members = {host for scope in scopes for host in scope["hosts"]}
        strangers = [host for host in running if host not in members]
        if self.is_own_playbook or not (scopes or self._may_have_members_elsewhere(running)):
            # The step params says what is wrong with them. Only verify and backup take them as a cluster.
            doubtful = strangers
        else:
            doubtful = [host for host in strangers if results[host]["errors"]]
        if doubtful:
            scopes.append(Scope(name=", ".join(doubtful), hosts=doubtful, others=[], errors=[]))
        elif strangers:
            Display().display(f"Not in a {self.system.name} cluster, and left alone: {', '.join(strangers)}")
        for scope in scopes:
            scope["errors"] += group_by_message({host: results[host]["errors"] for host in scope["hosts"]})
        if self.arguments["entry"] == "verb":
            scopes = self._select_for_verb(scopes)
        return {"stages": [stage for scope in scopes for stage in self._list_stages(scope, len(scopes) > 1)]}

    def _list_outside(self, running: Mapping[str, Membership]) -> list[Membership]:
        """Return the clusters of the other hosts. If the play overrides the inventory, they are not known."""
        name = self.system.name
        declared = list_memberships(open_inventory(self.task_vars), name)
        if any(host in declared and declared[host]["members"] != entry["members"] for host, entry in running.items()):
            return []
        others = [entry for host, entry in declared.items() if host not in running]
        default = str(load_options([name]).get(f"{name}_service_name", {}).get("default", "")) if others else ""
        return [{**entry, "service_name": entry["service_name"] or default} for entry in others]

    def _may_have_members_elsewhere(self, running: Mapping[str, Membership]) -> bool:
        """Return whether --limit, serial, a condition or a failure may have left only hosts that are no members."""
        members = {member for entry in running.values() for member in entry["members"]}
        members.update(list_memberships(open_inventory(self.task_vars), self.system.name))
        if self.task_vars.get("ansible_limit"):
            return bool(members)
        return not members.isdisjoint(set(self.task_vars["ansible_play_hosts_all"]) - set(running))

    def _select_for_verb(self, scopes: list[Scope]) -> list[Scope]:
        node = self._templar.template(self.task_vars.get("ha_node"))
        verb = self._templar.template(self.task_vars.get("ha_verb"))
        scopes = [scope for scope in scopes if node in (*scope["hosts"], *scope["others"])] or scopes
        if len(scopes) < 2 or verb not in _VERBS_FOR_ONE:
            return scopes
        names = "; ".join(scope["name"] for scope in scopes)
        error = f"{verb} works on one cluster, and this play has {len(scopes)}: {names}. Name one: -e target=GROUP"
        hosts = [host for scope in scopes for host in scope["hosts"]]
        return [Scope(name=names, hosts=hosts, others=[], errors=[error])]

    def _list_stages(self, scope: Scope, has_siblings: bool) -> list[Stage]:
        name = self.system.name
        entry = self.arguments["entry"]
        if entry == "main" and not self.may_change:
            entry = "verify"
        lost = set(self.task_vars["ansible_play_hosts_all"]) - set(self.task_vars["ansible_play_hosts"])
        is_refused = self.is_own_playbook and not lost.isdisjoint(scope["others"])
        is_partial = entry == "main" and bool(scope["others"]) and not is_refused
        if scope["errors"]:
            files = ["cluster/tasks/refuse.yml"]
        elif entry == "verify":
            files = [f"{name}/tasks/check_cluster.yml"]
        else:
            files = [f"cluster/tasks/run_{entry}.yml"]
            if is_partial:
                files.insert(0, "cluster/tasks/read_others.yml")
            elif not self._task.check_mode and "__maintain_stage" not in self.task_vars:
                files.insert(0, "cluster/tasks/lock_cluster.yml")
            if (
                entry == "main"
                and self.selected_tags == ["install", "verify"]
                and not (is_partial or is_dry_run(self.task_vars))
            ):
                files.append(f"{name}/tasks/check_cluster.yml")
        membership = self.task_vars[f"__{name}_membership"]
        return [
            Stage(
                id=f"{membership['task']} {scope['hosts'][0]}",
                system=name,
                title=f"{name} ({scope['name']})" if has_siblings else name,
                hosts=scope["hosts"],
                others=[host for host in scope["others"] if is_partial],
                tags=self.selected_tags,
                is_fatal=membership["is_fatal"],
                error=format_list(NOTHING_CHANGED, scope["errors"]) if scope["errors"] else "",
                file=file,
            )
            for file in files
        ]
