# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The README of each role shows all its task files in their order, and when each runs."""

from __future__ import annotations

from pathlib import Path

import pytest
import role_docs
import task_docs

each_role = pytest.mark.parametrize("role", role_docs.list_roles(), ids=lambda role: role.name)


@each_role
def test_the_order_has_each_task_file_and_no_other(role: Path) -> None:
    rows = [row for table in task_docs.read_order(role).values() for row in table]
    listed = {role.parent / row.role / "tasks" / row.file for row in rows}
    assert set(role.glob("tasks/*.yml")) - listed == set(), "add these to tasks/order.txt"
    assert [path for path in listed if not path.exists()] == [], "remove these from tasks/order.txt"


@each_role
def test_the_readme_is_up_to_date(role: Path) -> None:
    assert (role / "README.md").read_text(encoding="utf-8") == task_docs.render_readme(role), "run make docs"


@pytest.mark.parametrize("text", ["main: Always.", "[A run]\nmain"])
def test_a_file_without_a_place_or_a_condition_is_refused(tmp_path: Path, text: str) -> None:
    (tmp_path / "tasks").mkdir()
    (tmp_path / "tasks" / "order.txt").write_text(text)
    with pytest.raises(ValueError, match="FILE: WHEN"):
        task_docs.read_order(tmp_path)
