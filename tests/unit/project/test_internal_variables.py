# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A task that runs seldom must not use an internal variable that has been renamed or removed."""

from __future__ import annotations

import re
from pathlib import Path

RESULTS = "plugins/plugin_utils/steps/results.py"


def test_each_internal_variable_is_set_somewhere(project: Path) -> None:
    paths = [path for name in ("roles", "playbooks") for path in (project / name).rglob("*")]
    text = "".join(path.read_text(encoding="utf-8") for path in paths if path.suffix in (".yml", ".j2"))
    defined = re.findall(r"""\b(__\w+)['"]?:""", text) + re.findall(r"(?:register|_var): (__\w+)", text)
    assert set(re.findall(r"\b__[a-z]\w+", text)).difference(defined, ("__future__", "__name__")) == set()


def list_registered(project: Path) -> set[str]:
    """Return the variables under which the tasks of the roles register a result."""
    text = "".join(path.read_text(encoding="utf-8") for path in project.glob("roles/*/tasks/*.yml"))
    return set(re.findall(r"register: (\w+)", text))


def test_each_result_of_a_step_is_registered(project: Path) -> None:
    names = set(re.findall(r'Registered\[.*\]\("(\w+)"\)', (project / RESULTS).read_text(encoding="utf-8")))
    assert "__cluster_plan" in names
    assert names - list_registered(project) == set()


def test_one_file_knows_where_the_steps_register_their_results(project: Path) -> None:
    registered = {name for name in list_registered(project) if name.startswith("__cluster_")}
    uses = [
        f"{path.relative_to(project)}: {name}"
        for path in project.glob("plugins/**/*.py")
        # A filter cannot import that file: it would bring all steps into each template.
        if path != project / RESULTS and path.parent.name != "filter"
        for name in re.findall(r"""['"](__cluster_\w+)['"]""", path.read_text(encoding="utf-8"))
        if name in registered
    ]
    assert uses == []
