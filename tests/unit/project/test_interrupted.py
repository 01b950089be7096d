# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a role would leave undone for good when a run ends in the middle, and what it would not say when it fails."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml


def each(tasks: Any) -> Iterator[dict[str, Any]]:
    """All tasks of a file, those in blocks behind their block."""
    for task in tasks or ():
        yield task
        for block in ("block", "rescue", "always"):
            yield from each(task.get(block))


def forgets_units(tasks: Any) -> bool:
    """Whether systemd reads units only when a task of the same run has changed one, and nobody asks systemd itself."""
    for task in each(tasks):
        reload = (task.get("ansible.builtin.systemd_service") or {}).get("daemon_reload")
        conditions = f"{reload} {task.get('when', '')}"
        if reload and "changed" in conditions:
            return "NeedDaemonReload" not in yaml.dump(tasks)
    return False


def files(project: Path) -> dict[str, Any]:
    """Path below roles/ -> tasks."""
    return {
        str(path.relative_to(project / "roles")): yaml.safe_load(path.read_text(encoding="utf-8"))
        for path in sorted((project / "roles").glob("*/*/**/*.yml"))
        if path.relative_to(project / "roles").parts[1] in ("tasks", "handlers")
    }


def test_a_unit_that_an_interrupted_run_has_written_is_read_by_the_next(project: Path) -> None:
    # Pacemaker's drop-in acts only at boot, and then systemd reads all units.
    assert {name for name, tasks in files(project).items() if forgets_units(tasks)} == {"pacemaker/tasks/prepare.yml"}


def test_no_failure_is_censored(project: Path) -> None:
    """``no_log`` hides the error with the result. An action hides its result on success only."""
    every = files(project)
    assert every
    found = {name for name, tasks in every.items() for task in each(tasks) if "no_log" in task}
    assert found == set()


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
    assert forgets_units([{"block": [task]}]) is is_forgotten
    assert not forgets_units([task, {"name": "x", "when": "x.status.NeedDaemonReload == 'yes'"}])


def test_an_unreachable_former_member_does_not_end_a_run_with_success(project: Path) -> None:
    """Steps of a plan run with ``any_errors_fatal``, which ends the play for an ignored unreachable host, too."""
    found = [
        f"{name}: {task['name']}"
        for name, tasks in files(project).items()
        if name.startswith(("cluster/", "pacemaker/")) and not name.endswith("/main.yml")
        for task in each(tasks)
        if task.get("ignore_unreachable") and task.get("any_errors_fatal") is not False
    ]
    assert found == []
