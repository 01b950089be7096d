# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_scopes: sort the hosts that run a role into their clusters. It runs once, so it never fails."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from typing import ClassVar

from ansible.utils.display import Display

from ..module_utils.pipeline.errors import format_list, group_by_message
from ..module_utils.pipeline.inventory.clusters import list_memberships
from ..module_utils.pipeline.inventory.scopes import Membership, Scope, find_scopes
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.runtime.inventory import open_inventory
from ..plugin_utils.runtime.output import NOTHING_CHANGED
from ..plugin_utils.steps.results import MEMBER, MemberResult, Pass, ScopesResult, Stage
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import load_options, to_builtin

#: Without ha_node, these must not go from one cluster to the next.
_VERBS_FOR_ONE = ("backup", "restore", "restore_drill", "uninstall")


class ActionModule(StepAction):
    _requires_connection = False

    options: ClassVar[Mapping[str, Option]] = {"entry": {"type": "str", "required": True}}

    def run_step(self) -> ScopesResult:
        results: dict[str, MemberResult] = to_builtin(MEMBER.collect(self.task_vars, self.hosts))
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
        stages = [stage for scope in scopes for stage in self._list_stages(scope, results, len(scopes) > 1)]
        passes: dict[Pass, dict[str, int]] = {"plan": {}, "verify": {}}
        for position, stage in enumerate(stages):
            if stage["may_change"]:
                passes["plan"].update(dict.fromkeys(stage["hosts"], position))
            elif stage["is_verifying"] and not stage["error"]:
                passes["verify"].update(dict.fromkeys(stage["hosts"], position))
        return {"stages": stages, "passes": passes, "salt": secrets.token_hex(16), "_ansible_no_log": self.is_hidden}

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

    def _list_stages(self, scope: Scope, members: Mapping[str, MemberResult], has_siblings: bool) -> list[Stage]:
        name = self.system.name
        entry = self.arguments["entry"]
        if entry == "main" and self.tags == ["verify"]:
            entry = "verify"
        lost = set(self.task_vars["ansible_play_hosts_all"]) - set(self.task_vars["ansible_play_hosts"])
        is_refused = self.is_own_playbook and not lost.isdisjoint(scope["others"])
        is_partial = entry == "main" and bool(scope["others"]) and not is_refused
        stage = Stage(
            id=f"{members[self.host]['task']} {scope['hosts'][0]}",
            system=name,
            title=f"{name} ({scope['name']})" if has_siblings else name,
            hosts=scope["hosts"],
            others=scope["others"] if is_partial else [],
            is_fatal=members[self.host]["is_fatal"],
            names=sorted({name for host in scope["hosts"] for name in members[host]["names"]}),
            error=format_list(NOTHING_CHANGED, scope["errors"]) if scope["errors"] else "",
            is_verifying=entry == "verify",
            may_change=not (scope["errors"] or is_partial or entry == "verify"),
            needs_lock=not (
                entry == "verify" or is_partial or self.is_check_mode or "__maintain_stage" in self.task_vars
            ),
            is_alone=not has_siblings,
        )
        if entry == "main" and self.tags == ["install", "verify"] and not (is_partial or scope["errors"]):
            return [stage, {**stage, "is_verifying": True, "may_change": False, "needs_lock": False}]
        return [stage]
