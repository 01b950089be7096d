# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All systems go through the same steps, from the same task files."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from pipeline_run import ROOT

SYSTEMS = sorted(path.parent.name for path in ROOT.glob("plugins/module_utils/systems/*/system.py"))
CLUSTERS = [name for name in SYSTEMS if name != "node"]


def read_tasks(system: str, name: str) -> str:
    return (ROOT / "roles" / system / "tasks" / name).read_text(encoding="utf-8").replace(system, "SYSTEM")


def test_the_table_has_every_system() -> None:
    from ansible_collections.steadfast.ha.plugins.plugin_utils import systems  # needs pipeline_run

    assert {name: system.name for name, system in systems.SYSTEMS.items()} == {name: name for name in SYSTEMS}


@pytest.mark.parametrize("system", CLUSTERS)
def test_the_main_task_files_are_alike(system: str) -> None:
    assert read_tasks(system, "main.yml") == read_tasks("heartbeat", "main.yml")
    # A role may read something else first.
    first_step = "- name: Check the variables of "
    assert (
        read_tasks(system, "plan.yml").split(first_step)[1] == read_tasks("heartbeat", "plan.yml").split(first_step)[1]
    )


@pytest.mark.parametrize("system", SYSTEMS)
def test_no_system_imports_another(system: str) -> None:
    others = "|".join(name for name in SYSTEMS if name not in (system, "heartbeat"))
    directory = ROOT / "plugins/module_utils/systems" / system

    def imports_other(path: Path) -> bool:
        dots = "." * (len(path.relative_to(directory).parts) + 1)
        return bool(re.search(rf"(?m)^from ({re.escape(dots)}|\S*systems\.)({others})\b", path.read_text("utf-8")))

    assert list(filter(imports_other, directory.rglob("*.py"))) == []
