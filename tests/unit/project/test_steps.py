# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The printed plan is the plan that runs: in the main run and in each verb, only a step lets a task change a node.

These tests read the task files. ``role_tasks`` checks the same for each plan that any unit test makes.
"""

from __future__ import annotations

import importlib
import re
from collections.abc import Iterator, Sequence
from functools import cache

import pytest
import yaml
from module_utils.node.plan import Phase as NodePhase
from module_utils.node.way_back import Phase as SettingsPhase
from module_utils.pipeline.phases import SharedPhase
from module_utils.pipeline.plan import Plan
from role_tasks import OWN_STEP, ROLES, Task, list_chains, list_tasks

SYSTEMS = ("elasticsearch", "heartbeat", "keepalived", "pacemaker", "redis_cluster", "tomcat")
#: What the plan has read. A task that read it again could do what no row has shown.
INPUTS_OF_THE_PLAN = r"__cluster_(values|host|verb)\b|\.validation\b"
ANY_PHASE = re.compile(r"'(\w+)' (?:not )?in __cluster_(?:steps|plan\.phases)|__cluster_steps\.(\w+)")


@cache
def load_variables(role: str, directory: str) -> dict[str, object]:
    path = ROLES / role / directory / "main.yml"
    return (yaml.safe_load(path.read_text()) or {}) if path.exists() else {}


@cache
def list_user_variables() -> set[str]:
    return {name for role in ROLES.iterdir() for name in load_variables(role.name, "defaults")}


def list_all_chains(role: str) -> Iterator[Sequence[Task]]:
    files = ["change.yml"] if role == "node" else ["cluster.yml", "../../cluster/tasks/verb.yml"]
    for file in files:
        yield from list_chains(role, file)


def list_changing(role: str) -> list[Sequence[Task]]:
    chains = [chain for chain in list_all_chains(role) if chain[-1].changes_node]
    assert len(chains) > 5
    return chains


def expand(role: str, chain: Sequence[Task], text: str) -> str:
    """Return the expressions in a text, with those of the internal variables that they name."""
    variables = dict(load_variables(role, "vars"))
    for task in chain:
        variables.update(task.keys.get("vars", {}))
    variables.pop("__cluster_steps", None)
    expressions = re.findall(r"\{[{%].*?[}%]\}(?!\})", text)
    for expression in expressions:
        for name in re.findall(r"(?<![\w.'])\w+", expression):
            expressions += re.findall(r"\{[{%].*?[}%]\}(?!\})", str([variables.pop(name, "")]))
    return " ".join(expressions)


def find_inputs(expressions: str) -> list[str]:
    # A message may name a variable.
    expressions = re.sub(r"'\w+ or \w+\\?'", "", expressions)
    names = [
        name
        for name in re.findall(r"(?<![\w.'])\w+", expressions)
        if name.startswith("ha_") or name in list_user_variables()
    ]
    return names + [match[0] for match in re.finditer(INPUTS_OF_THE_PLAN, expressions)]


@pytest.mark.parametrize("role", [*SYSTEMS, "node"])
def test_each_task_that_changes_a_node_needs_a_step_of_its_host(role: str) -> None:
    without_step = {
        chain[-1].name
        for chain in list_changing(role)
        if not any(OWN_STEP.fullmatch(condition) for task in chain for condition in task.conditions)
    }
    assert without_step == set()


@pytest.mark.parametrize("role", [*SYSTEMS, "node"])
def test_no_other_condition_chooses_such_a_task(role: str) -> None:
    """Only the result of an earlier task, and the family of the distribution, may still decide."""
    others = set()
    for chain in list_changing(role):
        for condition in (condition for task in chain for condition in task.conditions):
            expressions = expand(role, chain, f"{{{{ {condition} }}}}")
            if find_inputs(expressions) or re.search(r"__cluster_files|__cluster_steps[.\[]", expressions):
                others.add((chain[-1].name, condition))
    assert others == set()


@pytest.mark.parametrize("role", [*SYSTEMS, "node"])
def test_it_takes_its_values_from_the_step_or_the_rendered_files(role: str) -> None:
    inputs = set()
    for chain in list_changing(role):
        used = [{key: value for key, value in task.keys.items() if key not in ("name", "vars")} for task in chain]
        inputs |= {(chain[-1].name, name) for name in find_inputs(expand(role, chain, str(used)))}
    assert inputs == set()


@pytest.mark.parametrize("system", SYSTEMS)
def test_the_task_files_name_each_phase_and_no_other(system: str) -> None:
    own = importlib.import_module(f"module_utils.systems.{system}.change.phases").Phase
    texts = {
        str([task.conditions, task.keys]).replace("\\'", "'") for chain in list_all_chains(system) for task in chain
    }
    named = {first or second for text in texts for first, second in ANY_PHASE.findall(text)}
    assert named - {phase.key for phase in (*SharedPhase, *NodePhase, *SettingsPhase)} == {phase.key for phase in own}


@pytest.mark.parametrize("system", SYSTEMS)
def test_an_empty_plan_runs_no_task(system: str) -> None:
    assert list_tasks(system, Plan()) == []
