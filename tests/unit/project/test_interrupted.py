# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The next run completes the work of an interrupted one, and roles do not hide their errors."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml


def walk_tasks(tasks: Any) -> Iterator[dict[str, Any]]:
    """Return all tasks of a file, those in blocks behind their block."""
    for task in tasks or ():
        yield task
        for block in ("block", "rescue", "always"):
            yield from walk_tasks(task.get(block))


def can_miss_reload(tasks: Any) -> bool:
    """Return whether daemon-reload depends only on a change in the same run, and not on NeedDaemonReload."""
    for task in walk_tasks(tasks):
        reload = (task.get("ansible.builtin.systemd_service") or {}).get("daemon_reload")
        conditions = f"{reload} {task.get('when', '')}"
        if reload and "changed" in conditions:
            return "NeedDaemonReload" not in yaml.dump(tasks)
    return False


def load_task_files(project: Path) -> dict[str, Any]:
    """Return the tasks of each file, by its path below roles/."""
    return {
        str(path.relative_to(project / "roles")): yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader)
        for path in sorted((project / "roles").glob("*/*/**/*.yml"))
        if path.relative_to(project / "roles").parts[1] in ("tasks", "handlers")
    }


def test_a_unit_that_an_interrupted_run_has_written_is_read_by_the_next(project: Path) -> None:
    # Pacemaker's drop-in acts only at boot, and then systemd reads all units.
    assert {name for name, tasks in load_task_files(project).items() if can_miss_reload(tasks)} == {
        "pacemaker/tasks/agents.yml"
    }


def test_no_failure_is_censored(project: Path) -> None:
    """``no_log`` hides the error with the result. An action hides its result on success only."""
    task_files = load_task_files(project)
    assert task_files
    violations = {name for name, tasks in task_files.items() for task in walk_tasks(tasks) if "no_log" in task}
    assert violations == set()


@pytest.mark.parametrize(
    ("reload", "when", "is_forgotten"),
    [
        ("{{ unit is changed }}", "", True),
        (True, "unit is changed", True),
        (True, "", False),
        (False, "x is changed", False),
    ],
)
def test_a_task_that_forgets_units_is_found(reload: Any, when: str, is_forgotten: bool) -> None:
    task = {"ansible.builtin.systemd_service": {"name": "x", "daemon_reload": reload}, "when": when}
    assert can_miss_reload([{"block": [task]}]) is is_forgotten
    assert not can_miss_reload([task, {"name": "x", "when": "x.status.NeedDaemonReload == 'yes'"}])


def test_an_unreachable_former_member_does_not_end_a_run_with_success(project: Path) -> None:
    """Steps of a plan run with ``any_errors_fatal``, which ends the play for an ignored unreachable host, too."""
    violations = [
        f"{name}: {task['name']}"
        for name, tasks in load_task_files(project).items()
        if name.startswith(("cluster/", "pacemaker/")) and not name.endswith("/main.yml")
        for task in walk_tasks(tasks)
        if task.get("ignore_unreachable") and task.get("any_errors_fatal") is not False
    ]
    assert violations == []
