# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module, the pages and the drills that are shipped name the same faults, with the same options."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import yaml
from module_utils.drill.analysis.events import LINE_PARSERS
from module_utils.drill.engine.series import group_steps, list_drills
from module_utils.drill.engine.types import Commands, Settings
from module_utils.drill.fault.kinds import KINDS
from module_utils.drill.fault.types import FaultOptions


def load(path: Path) -> Any:
    return yaml.safe_load(path.read_text(encoding="utf-8"))


def test_the_module_has_every_kind_and_every_option(project: Path) -> None:
    text = (project / "plugins/modules/drill_fault.py").read_text(encoding="utf-8")
    options = yaml.safe_load(text.split('DOCUMENTATION = r"""')[1].split('"""')[0])["options"]
    assert options["kind"]["choices"] == list(KINDS)
    used = {"delay_ms", *(option for kind in KINDS.values() for option in kind.options)}
    assert used == set(options["options"]["suboptions"]) == set(FaultOptions.__annotations__)


def test_the_role_knows_every_way_of_logging(project: Path) -> None:
    options = load(project / "roles/drill/meta/argument_specs.yml")["argument_specs"]["main"]["options"]
    assert set(options["drill_log_reader"]["choices"]) == {"", *LINE_PARSERS}


def test_the_page_has_every_kind(project: Path) -> None:
    text = (project / "docs/drills/faults.md").read_text(encoding="utf-8")
    assert re.findall(r"^\| `(\w+)` \|", text, re.M) == list(KINDS)


def test_no_shipped_drill_sets_a_private_variable_of_a_role(project: Path) -> None:
    """The demos pass these files as extra variables, which win over what a task registers."""
    tasks = "".join(path.read_text(encoding="utf-8") for path in project.glob("roles/**/*.yml"))
    shipped = {name for path in project.glob("molecule/lab/drills/*/*.yml") for name in load(path)}
    assert shipped & set(re.findall(r"\b__\w+", tasks)) == set()


def test_every_shipped_drill_passes_the_checks_of_the_role(project: Path) -> None:
    nodes = ["app1", "app2", "app3"]
    commands = dict.fromkeys(nodes, Commands(power_off=["off"], power_on=["on"]))
    paths = [*project.glob("molecule/lab/drills/*/*.yml"), *project.glob("inventories/*/group_vars/all/drills.yml")]
    assert len(paths) > 12
    for variables in map(load, paths):
        drills = variables.get("drill_gameday") or group_steps(variables["drill_series"])
        for step in (step for drill in drills for step in drill["steps"]):
            # Ansible fills in defaults and templates.
            step.update(target=step.get("target", "holder"), budgets={})
            step.update({"from": [step["from"]]} if isinstance(step.get("from"), str) else {})
        list_drills(Settings("t", nodes, drills=drills, commands=commands))
