# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_plan: what has to be seen for the whole cluster at once. Computes, and changes nothing on a node.

It runs once, and so it never fails: after a failure that is rescued, Ansible would go on without all other hosts and
say nothing. It names the task file ``refused`` instead, in which every host fails.
"""

from __future__ import annotations

import dataclasses
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.steadfast.ha.plugins.module_utils.common.cluster import Cluster, table
from ansible_collections.steadfast.ha.plugins.module_utils.common.refusal import Refused
from ansible_collections.steadfast.ha.plugins.plugin_utils.cluster import cluster, door, inventory, listed, plain
from ansible_collections.steadfast.ha.plugins.plugin_utils.node import ends_after_draft, prepared, unmet_needs

#: step -> what the hosts have to have registered for it
STEPS = {"draft": ("request", "state"), "plan": ("request", "state", "trial")}
UNCHANGED = "No configuration was changed on any node."


def _end_of_check(system: str, variables: dict[str, Any]) -> str:
    """What the nodes have objected to while only the variables were checked; empty if these are valid."""
    trials = {
        host: variables["hostvars"][host].get(f"__{system}_trial") or {} for host in variables["ansible_play_hosts"]
    }
    objections = [f"{host}: {said}" for host, trial in trials.items() for said in trial.get("objections", ())]
    if not objections and not variables.get("__node_is_checking"):
        Display().display(f"The variables of {system} are valid. Its plan needs the chores above first.")
    return listed(UNCHANGED, objections) if objections else ""


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        _validated, given = self.validate_argument_spec(
            argument_spec={
                "system": {"type": "str", "required": True},
                "step": {"type": "str", "choices": list(STEPS), "default": "plan"},
            }
        )
        variables = task_vars or {}
        drafted = variables.get(f"__{given['system']}_draft") or {}
        if given["step"] == "plan" and drafted.get("tasks"):
            refusal = drafted["msg"] or _end_of_check(given["system"], variables)
            return {**result, "tasks": ["refused"] if refusal else [], "msg": refusal}
        registers = {kind: f"__{given['system']}_{kind}" for kind in STEPS[given["step"]]}
        try:
            known = cluster(given["system"], variables, str(self._task.get_play().strategy), registers)
            if ends_after_draft(variables, self._task.check_mode):
                return {**result, **self._check(given, variables, prepared(known, variables))}
            return {**result, **getattr(self, f"_{given['step']}")(given, variables, known)}
        except Refused as error:
            return {**result, "tasks": ["refused"], "msg": listed(UNCHANGED, error.args)}

    def _draft(self, given: dict[str, Any], variables: dict[str, Any], known: Cluster) -> dict[str, Any]:
        """Each node's files, which may have secrets."""
        seen = dataclasses.replace(known, inventory=inventory(given["system"], variables, known))
        return {"drafts": door(given["system"], "draft").draft(seen), "tasks": [], "_ansible_no_log": True}

    def _check(self, given: dict[str, Any], variables: dict[str, Any], known: Cluster) -> dict[str, Any]:
        """A draft that only checks the variables. Its task makes the role skip or shorten the trial."""
        drafted, room = self._draft(given, variables, known), door(given["system"], "draft")
        if hasattr(room, "check"):
            room.check(drafted["drafts"])
        return {**drafted, "tasks": ["checked"], "msg": ""}

    def _unmet(self, system: str, variables: dict[str, Any], known: Cluster) -> list[str]:
        """Only when the whole role is about to start a node: not in a repair or a backup."""
        entry = getattr(self._task._role, "_from_files", {}).get("tasks", "main")
        if entry not in ("main", "main.yml") or all(state.get("running") for state in known.states.values()):
            return []
        needs = plain(self._templar.template(variables.get(f"__{system}_needs", {})))
        return unmet_needs(system, needs, self._task.get_play(), variables)

    def _plan(self, given: dict[str, Any], variables: dict[str, Any], known: Cluster) -> dict[str, Any]:
        """The steps, shown before anything is touched."""
        drafts = plain(variables[f"__{given['system']}_draft"]["drafts"])
        plan = door(given["system"], "plan").plan(dataclasses.replace(known, drafts=drafts))
        for sentence in [*plan.warnings, *self._unmet(given["system"], variables, known)]:
            Display().warning(sentence)
        if self._task.diff and not self._task.check_mode:
            # in check mode the nodes have shown them already, as what would change
            for trial in known.trials.values():
                Display().display("".join(entry["prepared"] for entry in trial["diff"]).rstrip())
        health = door(given["system"], "health")
        complaints = health.complaints(known.states, list(known.requests))
        if plan.report:
            Display().display(plan.report)
        elif complaints and any(state["running"] for state in known.states.values()):
            Display().display(listed(f"Before this run, the {given['system']} cluster is not healthy.", complaints))
        if plan.steps:
            Display().display(table(plan.steps))
        elif not plan.tasks and not plan.report:
            Display().display(f"Nothing to do. {health.summary(known.states)}")
        return {
            "steps": [dataclasses.asdict(step) for step in plan.steps],
            "tasks": [] if self._task.check_mode else plan.tasks,
            **plan.details,
        }
