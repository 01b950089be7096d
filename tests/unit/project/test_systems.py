# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All systems go through the same steps, from the same task files."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from import_graph import build_graph
from pipeline_run import ROOT

SYSTEMS = sorted(path.parent.name for path in ROOT.glob("plugins/module_utils/systems/*/system.py"))
#: imported inside a function, and only if ``ha_accept`` has a name that the system does not know
ALL_NAMES = Path("plugin_utils/variables/catalogue.py")


def read_tasks(system: str, name: str) -> str:
    return (ROOT / "roles" / system / "tasks" / name).read_text(encoding="utf-8").replace(system, "SYSTEM")


def test_the_table_has_every_system() -> None:
    from ansible_collections.steadfast.ha.plugins.plugin_utils import systems  # needs pipeline_run

    assert {name: system.name for name, system in systems.SYSTEMS.items()} == {name: name for name in SYSTEMS}


@pytest.mark.parametrize("system", SYSTEMS)
def test_the_main_task_files_are_alike(system: str) -> None:
    # Pacemaker's plan needs a file of a host outside of its cluster.
    main = re.sub(r"(?s)- name: Read what the plan needs of qnetd.*?\n\n", "", read_tasks(system, "main.yml"))
    assert main == read_tasks("heartbeat", "main.yml")
    # A role names its tasks in its own words.
    own_lines = r"(?m)^ *(- name:|#|module_defaults:|group/|block:).*\n"
    # Elasticsearch tests its files by a start, which the step validate must not make.
    own_lines += r"|^ *ansible.builtin.include_tasks: test_first.yml\n.*\n\n"
    tasks, heartbeat_tasks = (
        re.sub(own_lines, "", read_tasks(name, "cluster.yml") + read_tasks(name, "carry_out.yml"))
        .partition("tasks/lock_plan.yml")[2]
        .split()
        for name in (system, "heartbeat")
    )
    assert "change.yml" in tasks
    assert tasks == heartbeat_tasks


@pytest.mark.parametrize("system", SYSTEMS)
def test_a_run_loads_only_its_own_system(system: str) -> None:
    actions = [f"{system}_member.py", "node_step.py", *(path.name for path in ROOT.glob("plugins/action/cluster_*.py"))]
    graph = build_graph(ROOT / "plugins")
    importers = {Path("action", name): Path() for name in actions}
    loaded = list(importers)
    for path in loaded:
        for target in graph[path].difference(importers, [ALL_NAMES]):
            importers[target] = path
            loaded.append(target)
    others = "|".join(name for name in SYSTEMS if name != system)
    foreign = re.compile(rf"module_utils/(checkup|systems/({others}))/")
    imports = {str(path): str(importer) for path, importer in importers.items() if foreign.match(str(path))}
    assert {path: importer for path, importer in imports.items() if importer not in imports} == {}
    for path in (path for path in loaded if ALL_NAMES in graph[path]):
        assert not re.search(r"(?m)^from (\.|\S*variables\.)catalogue ", (ROOT / "plugins" / path).read_text("utf-8"))


@pytest.mark.parametrize("system", SYSTEMS)
def test_no_system_imports_another(system: str) -> None:
    others = "|".join(name for name in SYSTEMS if name not in (system, "heartbeat"))
    directory = ROOT / "plugins/module_utils/systems" / system

    def imports_other(path: Path) -> bool:
        dots = "." * (len(path.relative_to(directory).parts) + 1)
        return bool(re.search(rf"(?m)^from ({re.escape(dots)}|\S*systems\.)({others})\b", path.read_text("utf-8")))

    assert list(filter(imports_other, directory.rglob("*.py"))) == []
