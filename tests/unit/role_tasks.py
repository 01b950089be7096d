# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells what a role would run for a plan: reads its task files, and evaluates their conditions with plain Jinja.

The result has the name of each included file without ``.yml``, and the name of each other task, if any host runs it.
A condition that needs the results of a node holds. On the way, this checks that

* what a task reads of its step is there,
* each step reaches a task on its host,
* and a task that changes a node runs only for a step that has a row in the printed plan.
"""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

import jinja2
import jinja2.meta
import yaml
from module_utils.pipeline.plan import Plan, Step, describe_steps
from module_utils.pipeline.planning.baseline import HEALTHY

ROLES = Path(__file__).resolve().parents[2] / "roles"
#: The condition "this host has a step of this phase".
OWN_STEP = re.compile(r"'(\w+)' in __cluster_steps")
_JINJA = jinja2.Environment(undefined=jinja2.StrictUndefined)
#: An argument of a step, unless the expression allows that it is missing.
_REFERENCE = re.compile(r"\b__cluster_steps\.\w+\.\w+\b(?! \| default| is (?:un|not )?defined)")
#: Modules that change no node. So does a task with ``changed_when: false``.
_READING = re.compile(
    r"ansible\.builtin\.(assert|debug|fail|meta|pause|set_fact|set_stats|setup|slurp|stat|wait_for|wait_for_connection)"
    r"|steadfast\.ha\.(\w+_info|\w+_member|node_step|keepalived_schedule"
    r"|cluster_(client|facts|health|judge|plan|read|render|report|result|scopes|state|stop|values|verdict)"
    r"|cluster_(wait|watch|way_back))"
    # The lock, and the record of what the steps are going to replace. No user asks for these, so they have no row.
    r"|steadfast\.ha\.cluster_(lock|record)"
)
_INCLUDES = ("ansible.builtin.include_tasks", "ansible.builtin.import_tasks")
#: files that only choose among others; the result has what they choose
_CHOOSING_FILES = ("change", "turn", "configure")
#: files that each change runs
_UNLISTED_FILES = ("check_lock", "close_firewall")
#: files that read the nodes or stop the run. They call each other, and change nothing.
_READING_FILES = ("fail", "health", "plan", "plan_node", "retest", "check_node", "next_round", "watch")
#: phases that the shared task files carry out, or that have no task
_SHARED_PHASES = ("next_round", "unchanged", "watch", "watch_first")
Variables = Mapping[str, Any]
#: host -> the variables of its tasks
_Hosts = Mapping[str, Variables]


@dataclasses.dataclass(frozen=True)
class Task:
    """A task, a block or an include."""

    name: str
    conditions: list[str]
    #: all keys but the conditions and the inner tasks
    keys: dict[str, Any]
    #: the included file, or ''
    file: str
    block: list[Task]
    rescue: list[Task]

    @property
    def changes_node(self) -> bool:
        """Whether it calls a module that may change something."""
        modules = [key for key in self.keys if key.count(".") == 2 and key not in _INCLUDES]
        # The checkpoint has no row either. Only a way back changes the node with it.
        if self.keys.get("steadfast.ha.cluster_checkpoint", {}).get("step", "restore") != "restore":
            return False
        return bool(modules) and not _READING.fullmatch(modules[0]) and self.keys.get("changed_when") is not False

    @property
    def turn_file(self) -> str:
        """The file that it runs for each turn, or ''."""
        return self.keys.get("vars", {}).get("cluster_turn_file", "")

    @property
    def together_file(self) -> str:
        """The file that it runs on several hosts, or ''."""
        return self.keys.get("vars", {}).get("cluster_together_file", "")


def make_relative(target: str) -> str:
    """Return the path of an include as seen from the task directory of a role."""
    return target.replace("{{ role_path }}", "..").replace("{{ role_path | dirname }}", "../..")


def _parse_task(task: dict[str, Any]) -> Task:
    conditions = task.get("when", [])
    included = next((task[key] for key in _INCLUDES if key in task), "")
    return Task(
        name=task["name"],
        conditions=[conditions] if isinstance(conditions, str) else conditions,
        keys={key: value for key, value in task.items() if key not in ("when", "block", "rescue", "always")},
        file=make_relative(included["file"] if isinstance(included, dict) else included),
        block=[_parse_task(inner) for inner in (*task.get("block", ()), *task.get("always", ()))],
        rescue=[_parse_task(inner) for inner in task.get("rescue", ())],
    )


@cache
def _load_tasks(role: str, file: str) -> list[Task]:
    text = (ROLES / role / "tasks" / file).read_text(encoding="utf-8")
    return [_parse_task(task) for task in yaml.load(text, yaml.CSafeLoader)]


def list_chains(role: str, file: str, outer: Sequence[Task] = ()) -> Iterator[Sequence[Task]]:
    """Yield each task that a file can reach, after the includes and blocks that lead to it."""
    yield from _list_chains(role, _load_tasks(role, file), outer)


def _list_chains(role: str, tasks: Sequence[Task], outer: Sequence[Task]) -> Iterator[Sequence[Task]]:
    for task in tasks:
        chain = [*outer, task]
        file = task.turn_file or task.together_file or task.file
        if not file:
            yield chain
            yield from _list_chains(role, [*task.block, *task.rescue], chain)
        elif role == "node" and file.endswith("/resume.yml"):
            continue  # Only a system has a change to finish.
        elif not any(task is earlier for earlier in outer):
            yield from list_chains(role, file, chain)


@cache
def _compile(expression: str) -> tuple[Callable[[Variables], Any], set[str]]:
    """Return the expression as a function, and the variables that it needs."""
    # Jinja alone does not know the filters and tests of Ansible. They are used on the results of nodes only.
    try:
        names = jinja2.meta.find_undeclared_variables(_JINJA.parse(f"{{{{ {expression} }}}}"))
        return _JINJA.compile_expression(expression, undefined_to_none=False), names
    except jinja2.TemplateAssertionError:
        return bool, {"a filter of Ansible"}


def _holds(condition: str, variables: Variables) -> bool:
    evaluate, names = _compile(condition)
    if not names <= variables.keys():
        return True
    result = evaluate(variables)
    assert isinstance(result, bool), f"Ansible refuses a condition that is not a boolean: {condition}"
    return result


@cache
def _find_references(text: str) -> set[str]:
    return set(_REFERENCE.findall(text))


class _Walk:
    """One pass of all hosts through the task files of a role."""

    def __init__(self, role: str, steps: Sequence[Step], **result: Any) -> None:
        self._role = role
        self._steps = steps
        # The last host has no step.
        hosts = [*dict.fromkeys(step.host for step in steps), "idle"]
        self._data = describe_steps(steps, hosts)
        result = {**self._data, "error": "", "has_steps": False, "hosts": hosts, "baseline": HEALTHY, **result}
        self._hosts = {
            host: {"__cluster_plan": result, "inventory_hostname": host, "__cluster_steps": own_steps}
            for host, own_steps in self._data["steps"].items()
        }
        self._turn_objects = list(dict.fromkeys(step.turn for step in steps if step.turn))
        self._turn: Any = None
        #: turn, host and phase of each step that has a row, and of each that has reached a task
        self._printed = {(step.turn, step.host, step.phase.key) for step in steps if step.action}
        self._reached: set[tuple[Any, str, str]] = set()
        #: the phases that watch.yml was included for
        self._watched: set[str] = set()
        #: what runs in each turn
        self.turns: list[list[str]] = []

    def run(self, file: str) -> list[str]:
        names = self._walk(_load_tasks(self._role, file), self._hosts, ())
        assert len(self.turns) == len(self._turn_objects), "each turn has to run once"
        lost = [
            step
            for step in self._steps
            if (step.turn, step.host, step.phase.key) not in self._reached and step.phase.key not in _SHARED_PHASES
            if step.phase.key not in self._watched
        ]
        assert not lost, f"no task carries out {lost}"
        return names

    def _walk(self, tasks: list[Task], hosts: _Hosts, outer_phases: Sequence[str]) -> list[str]:
        names = []
        for task in tasks:
            running = {
                host: variables
                for host, variables in hosts.items()
                if all(_holds(condition, variables) for condition in task.conditions)
            }
            if not running:
                continue
            phases = [*outer_phases, *(match[1] for match in map(OWN_STEP.fullmatch, task.conditions) if match)]
            self._check(task, running, phases)
            self._watched.add(task.keys.get("vars", {}).get("cluster_watched", ""))
            if task.turn_file:
                self._run_turns(task.turn_file)
                names.append("rolling")
            elif task.together_file:
                self._walk(_load_tasks(self._role, task.together_file), running, phases)
                names.append("together")
            elif task.file:
                names += self._include(task.file, running, phases)
            else:
                names += self._walk(task.block, running, phases) if task.block else [task.name]
        return names

    def _check(self, task: Task, hosts: _Hosts, phases: Sequence[str]) -> None:
        for host, variables in hosts.items():
            own_steps = {(self._turn, host, phase) for phase in phases}
            self._reached |= own_steps
            if task.changes_node:
                assert own_steps & self._printed, f"'{task.name}' changes {host}, and no row of the plan says so"
            if not (task.block or task.file):
                for reference in _find_references(str(task.keys)):
                    assert _holds(f"{reference} is defined", variables), f"'{task.name}' lacks {reference} on {host}"

    def _include(self, file: str, hosts: _Hosts, phases: Sequence[str]) -> list[str]:
        name = Path(file).stem
        if name in _READING_FILES:
            return [name]
        names = self._walk(_load_tasks(self._role, file), hosts, phases)
        if name in _UNLISTED_FILES or not names:
            return []
        return names if name in _CHOOSING_FILES else [name]

    def _run_turns(self, file: str) -> None:
        for self._turn, turn in zip(self._turn_objects, self._data["turns"]):  # noqa: B020
            hosts = {host: {**self._hosts[host], "__cluster_steps": steps} for host, steps in turn["steps"].items()}
            self.turns.append(list(dict.fromkeys(self._walk(_load_tasks(self._role, file), hosts, ()))))
        self._turn = None


def _walk_change(role: str, plan: Plan, verb: str) -> tuple[list[str], list[list[str]]]:
    if verb and not plan.changes:
        return [], []
    walk = _Walk(role, plan.config_steps, is_watched=True)
    # A run includes change.yml also if only the firewall changes.
    names = walk.run("operate.yml" if verb else "change.yml")
    assert plan.changes or not names, f"{names} would be lost: the plan says that nothing changes"
    return names, walk.turns


def list_tasks(role: str, plan: Plan, verb: str = "") -> list[str]:
    """Return what change.yml runs, or operate.yml for a verb."""
    return _walk_change(role, plan, verb)[0]


def list_turn_tasks(role: str, plan: Plan, verb: str = "") -> list[list[str]]:
    """Return what runs in each turn, on any of its hosts."""
    return _walk_change(role, plan, verb)[1]


def list_way_back_tasks(role: str, steps: Sequence[Step]) -> list[list[str]]:
    """Return what way_back.yml runs outside of turns, and then what it runs in each turn."""
    walk = _Walk(role, steps)
    return [walk.run("way_back.yml"), *walk.turns]


def list_install_tasks(role: str, plan: Plan) -> list[str]:
    """Return what install.yml runs."""
    walk = _Walk(role, plan.install_steps, retests_after_packages=bool(plan.package_steps))
    return walk.run("install.yml") if plan.install_steps else []


def list_node_tasks(plan: Plan) -> list[str]:
    """Return what the role node runs."""
    if not (plan.steps or plan.ends_with_health):
        return []
    walk = _Walk("node", plan.steps, prepares=True, checks_node=plan.ends_with_health, changes_facts=False)
    return walk.run("change.yml")
