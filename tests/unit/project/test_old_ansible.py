# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first task of each playbook, and of each entry point of a role, refuses an ansible-core that is too old."""

from __future__ import annotations

import importlib
import sys
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
import yaml
from ansible.plugins.action import ActionBase
from role_tasks import make_relative

ROOT = Path(__file__).resolve().parents[3]


def load_yaml(path: Path) -> Any:
    return yaml.load(path.read_text(encoding="utf-8"), yaml.CBaseLoader)


def list_entry_points() -> list[Path]:
    """The role cluster is only for the other roles."""
    specs = [path for path in ROOT.glob("roles/*/meta/argument_specs.yml") if path.parts[-3] != "cluster"]
    paths = [path.parents[1] / "tasks" / f"{name}.yml" for path in specs for name in load_yaml(path)["argument_specs"]]
    return sorted([*ROOT.glob("playbooks/*.yml"), *filter(Path.exists, paths)])


def find_first_action(path: Path) -> str:
    """Return the action of the first task that is more than a check of the arguments."""
    task = next(entry for entry in load_yaml(path) if "steadfast.ha.cluster_stop" not in entry)
    task = task["tasks"][0] if "hosts" in task and "pre_tasks" not in task else task
    name = next(key for key in task if "." in key)
    if name.endswith(("import_playbook", "import_tasks")):
        return find_first_action(path.parent / make_relative(task[name]))
    if name.endswith("include_role"):
        role = task[name]["name"].rpartition(".")[2]
        return find_first_action(ROOT / "roles" / role / "tasks" / f"{task[name].get('tasks_from', 'main')}.yml")
    return str(name)


@pytest.mark.parametrize("name", sorted({find_first_action(path) for path in list_entry_points()}))
def test_a_first_task_refuses(monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    assert name.startswith("steadfast.ha."), [path for path in list_entry_points() if find_first_action(path) == name]
    action = importlib.import_module(f"plugins.action.{name.rpartition('.')[2]}").ActionModule
    version = sys.modules["plugins.plugin_utils.runtime.ansible_version"]
    monkeypatch.setattr(version, "ANSIBLE_VERSION", (2, 15))
    monkeypatch.setattr(version, "stop_with_reason", lambda _action, reason: pytest.fail(reason))
    monkeypatch.setattr(ActionBase, "run", lambda *_: {})
    with pytest.raises(pytest.fail.Exception, match=r"(?s)2\.15 is too old.*pipx.*python3\.12"):
        action(*[Mock()] * 6).run(task_vars={})
    assert load_yaml(ROOT / "meta/runtime.yml")["requires_ansible"] == ">={}.{}.0".format(*version.OLDEST)
