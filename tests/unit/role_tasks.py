# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells what a role would run for a plan: reads its task files, and evaluates their conditions with plain Jinja.

The result has the name of each included file without ``.yml``, and the name of each other task. The included files
are checked, too: what a task reads of the plan must be there. A condition that needs the results of a node holds,
unless the test passes these.
"""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Callable, Mapping
from functools import cache
from pathlib import Path
from typing import Any
from unittest.mock import ANY

import jinja2
import jinja2.meta
import yaml
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.planning.baseline import HEALTHY

ROLES = Path(__file__).resolve().parents[2] / "roles"
_JINJA = jinja2.Environment(undefined=jinja2.StrictUndefined)
#: A name in the plan, unless the expression allows that it is missing.
_REFERENCE = re.compile(r"\b(?:__cluster_plan\.details|cluster_turn)\.\w+\b(?! \| default| is (?:un|not )?defined)")
#: files that only choose among others; the result has what they choose
_CHOOSING_FILES = ("change", "turn", "configure")
#: files that each change runs
_UNLISTED_FILES = ("check_lock", "close_firewall")
Variables = Mapping[str, Any]


@dataclasses.dataclass(frozen=True)
class _Task:
    name: str
    conditions: list[str]
    #: what it reads of the plan
    references: set[str]
    #: the included file, or ''
    file: str
    turn_file: str
    block: list[_Task]


def make_relative(target: str) -> str:
    """Return the path of an include as seen from the task directory of a role."""
    return target.replace("{{ role_path }}", "..").replace("{{ role_path | dirname }}", "../..")


def _parse_task(task: dict[str, Any]) -> _Task:
    conditions = task.get("when", [])
    included = task.get("ansible.builtin.include_tasks") or task.get("ansible.builtin.import_tasks") or ""
    own_keys = {key: value for key, value in task.items() if key not in ("when", "block", "rescue", "always")}
    return _Task(
        name=task["name"],
        conditions=[conditions] if isinstance(conditions, str) else conditions,
        references=set(_REFERENCE.findall(str(own_keys))),
        file=make_relative(included["file"] if isinstance(included, dict) else included),
        turn_file=task.get("vars", {}).get("cluster_turn_file", ""),
        block=[_parse_task(inner) for inner in (*task.get("block", ()), *task.get("always", ()))],
    )


@cache
def _load_tasks(role: str, file: str) -> list[_Task]:
    text = (ROLES / role / "tasks" / file).read_text(encoding="utf-8")
    return [_parse_task(task) for task in yaml.load(text, yaml.CSafeLoader)]


@cache
def _compile(expression: str) -> tuple[Callable[[Variables], Any], set[str]]:
    """Return the expression as a function, and the variables that it needs."""
    # Jinja alone does not know the filters and tests of Ansible. They are used on the results of nodes only.
    try:
        names = jinja2.meta.find_undeclared_variables(_JINJA.parse(f"{{{{ {expression} }}}}"))
        return _JINJA.compile_expression(expression, undefined_to_none=False), names
    except jinja2.TemplateAssertionError:
        assert not _REFERENCE.search(expression), f"needs Ansible: {expression}"
        return bool, {"a filter of Ansible"}


def _holds(condition: str, variables: Variables) -> bool:
    evaluate, names = _compile(condition)
    if not names <= variables.keys():
        return True
    result = evaluate(variables)
    assert isinstance(result, bool), f"Ansible refuses a condition that is not a boolean: {condition}"
    return result


class _Walk:
    """One pass through the task files of a role."""

    def __init__(self, role: str, plan: Plan, **variables: Any) -> None:
        self._role = role
        self._plan = plan
        result = {
            "details": plan.details,
            "turns": plan.turns,
            "error": "",
            "has_steps": False,
            "hosts": [ANY],
            "baseline": HEALTHY,
            "node": {"installs": False},
            "retests_after_packages": bool(plan.package_steps),
        }
        # Outside a turn, a task counts if any host runs it.
        self._variables = {"__cluster_plan": result, "inventory_hostname": ANY, **variables}
        #: what runs in each turn
        self.turns: list[list[str]] = []

    def run(self, file: str) -> list[str]:
        return self._walk(_load_tasks(self._role, file), self._variables)

    def _walk(self, tasks: list[_Task], variables: Variables) -> list[str]:
        names = []
        for task in tasks:
            if not all(_holds(condition, variables) for condition in task.conditions):
                continue
            for reference in task.references:
                assert _holds(f"{reference} is defined", variables), f"'{task.name}' reads the undefined {reference}"
            if task.turn_file:
                self._run_turns(task.turn_file)
                names.append("rolling")
            elif task.file:
                names += self._include(task.file, variables)
            else:
                names += self._walk(task.block, variables) if task.block else [task.name]
        return names

    def _include(self, file: str, variables: Variables) -> list[str]:
        name = Path(file).stem
        if "{{" in file or name in _UNLISTED_FILES:
            return []
        names = self._walk(_load_tasks(self._role, file), variables)
        return names if name in _CHOOSING_FILES else [name]

    def _run_turns(self, file: str) -> None:
        for turn in self._plan.turns:
            names = []
            for host, arguments in turn.hosts.items():
                variables = {"inventory_hostname": host, "cluster_turn": arguments, "cluster_turn_kind": turn.kind}
                own_names = self._walk(_load_tasks(self._role, file), {**self._variables, **variables})
                assert own_names, f"nothing runs on {host} in the turn of {turn.name}"
                names += own_names
            self.turns.append(list(dict.fromkeys(names)))


def _walk_change(role: str, plan: Plan, verb: str) -> tuple[list[str], list[list[str]]]:
    if verb and not plan.changes:
        return [], []
    walk = _Walk(role, plan, __cluster_verb=verb)
    # A run includes change.yml also if only the firewall changes.
    names = walk.run("operate.yml" if verb else "change.yml")
    assert plan.changes or not names, f"{names} would be lost: the plan says that nothing changes"
    assert len(walk.turns) == len(plan.turns), "each turn has to run once"
    return names, walk.turns


def list_tasks(role: str, plan: Plan, verb: str = "") -> list[str]:
    """Return what change.yml runs, or operate.yml for a verb."""
    return _walk_change(role, plan, verb)[0]


def list_turn_tasks(role: str, plan: Plan, verb: str = "") -> list[list[str]]:
    """Return what runs in each turn, on any of its hosts."""
    return _walk_change(role, plan, verb)[1]


def list_install_tasks(role: str, plan: Plan, **variables: Any) -> list[str]:
    """Return what install.yml runs. ``variables`` are the results of a node."""
    return _Walk(role, plan, **variables).run("install.yml") if plan.install_steps else []


def list_node_tasks(plan: Plan) -> list[str]:
    """Return what the role node runs, for a plan of ``node_plans``."""
    if not (plan.details["pending"] or plan.details["checks_health"]):
        return []
    result = {"error": "", "is_check_mode": False, "node": plan.details, "prepares": True}
    return _Walk("node", plan, __cluster_plan=result).run("change.yml")
