# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of ``tests/harm`` that need no machine."""

from __future__ import annotations

import importlib
from pathlib import Path
from typing import Any

import pytest
import yaml
from steadfast_examples import EXAMPLES, HERE, read_example
from steadfast_matrix.cells import SYSTEMS

from tests.harm.inventory import change_inventory
from tests.harm.model import ABSENT
from tests.harm.output import Outcome, Run, Task, list_tasks

INVENTORY = {
    "all": {
        "children": {
            "tomcat": {"hosts": {"app1": None}, "vars": {"ports": [{"number": 1}]}},
            "mod_jk": {"hosts": {"lb1": {}}, "vars": {}},
        }
    }
}
TAKEN_BACK = 'fatal: [a]: FAILED! => {"msg": "TAKEN BACK: harm\\nThe former state serves again."}'


def change(**variables: object) -> Any:
    return change_inventory(INVENTORY, "tomcat", variables)["all"]["children"]


def test_a_path_sets_adds_and_removes_a_value() -> None:
    assert change(**{"ports/0/number": 2, "ports/1/number": 3})["tomcat"]["vars"] == {
        "ports": [{"number": 2}, {"number": 3}]
    }
    assert change(**{"ports/0": ABSENT})["tomcat"]["vars"] == {"ports": []}
    assert change(**{"mod_jk_options/a.b": 1})["mod_jk"]["vars"] == {"mod_jk_options": {"a.b": 1}}


def test_a_host_gets_a_changed_copy_of_the_value_of_its_group() -> None:
    group = change(**{"app1:ports/0/name": "x"})["tomcat"]
    assert group == {"hosts": {"app1": {"ports": [{"number": 1, "name": "x"}]}}, "vars": {"ports": [{"number": 1}]}}


@pytest.mark.parametrize(
    ("code", "tasks", "changed", "outcome"),
    [
        (0, ["ok: [a]"], 1, Outcome.HARMLESS),
        (2, ["fatal: [a]: FAILED! => {}"], 0, Outcome.REFUSED),
        (2, ["fatal: [a]: FAILED! => {}"], 1, Outcome.FAILED),
        (2, ["fatal: [a]: FAILED! => {}", TAKEN_BACK], 1, Outcome.TAKEN_BACK),
        (2, [TAKEN_BACK, "fatal: [a]: FAILED! => {}"], 1, Outcome.FAILED),
        (2, [TAKEN_BACK.replace("TAKEN", "NOT TAKEN")], 1, Outcome.FAILED),
    ],
)
def test_the_last_message_tells_the_outcome(code: int, tasks: list[str], changed: int, outcome: Outcome) -> None:
    output = "".join(f"TASK [x] ***\n{text}\n\n" for text in tasks) + f"PLAY RECAP ***\na : ok=1 changed={changed}\n"
    assert Run(code, output, Path()).outcome is outcome


def test_a_task_is_known_by_its_name_and_its_count() -> None:
    results = ["skipping: [a]", "changed: [a]\nok: [b]\nchanged: [b -> c(192.0.2.1)] => (item=1)"]
    output = "".join(f"TASK [role : Write [x]] ***\n{text}\n\n" for text in results)
    assert list_tasks(output) == [Task("role : Write [x]", 2, ("a", "c"))]


@pytest.mark.parametrize("system", SYSTEMS)
def test_each_case_changes_the_first_example(system: str) -> None:
    cases = importlib.import_module(f"tests.harm.cases.{system}")
    inventory = yaml.safe_load(read_example(system))
    if "all" not in inventory:
        hosts = dict.fromkeys(EXAMPLES[system][2][system])
        inventory = {"all": {"children": {system: {"hosts": hosts, "vars": inventory}}}}
    for replacements in (HERE / "examples").glob(f"{system}.yml"):
        inventory["all"]["children"][system]["vars"].update(yaml.safe_load(replacements.read_bytes()))
    pairs = [(case.former, case.variables) for case in (*cases.HARMFUL, *cases.RIGHT)]
    pairs += [({}, {path: value}) for path, values in cases.WRONG_VALUES.items() for value in values]
    for former, variables in pairs:
        before = change_inventory(inventory, system, former)
        assert change_inventory(before, system, variables) != before, variables
