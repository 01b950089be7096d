# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reader can follow a run through the task files: each is named where it is included."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml
from role_tasks import make_relative

ROOT = Path(__file__).resolve().parents[3]
SYSTEMS = [path.parent.name for path in ROOT.glob("plugins/module_utils/systems/*/system.py")]
#: A shared task file includes the file that one of these names.
VARIABLES = ("cluster_file", "cluster_turn_file", "cluster_together_file")


@cache
def load_yaml(path: Path) -> Any:
    return yaml.load(path.read_text(encoding="utf-8"), yaml.CBaseLoader)


def walk(data: Any) -> Iterator[tuple[str, Any]]:
    """Yield each key, without its collection, and its value."""
    if isinstance(data, dict):
        for key, value in data.items():
            yield key.removeprefix("ansible.builtin."), value
            yield from walk(value)
    elif isinstance(data, list):
        for entry in data:
            yield from walk(entry)


def list_names(target: str) -> list[str]:
    """Return the file that an include names, if its caller does not. Raises ValueError if an expression hides it."""
    if target in (f"{{{{ {variable} }}}}" for variable in VARIABLES):
        return []
    if "{{" in make_relative(target):
        raise ValueError(f"{target} is not the name of a file")
    return [make_relative(target)]


def list_included(path: Path) -> Iterator[Path]:
    """Yield the task files of roles that a playbook or a task file names."""
    for key, value in walk(load_yaml(path)):
        if key in ("include_role", "import_role") and "tasks_from" in value:
            role = value["name"].removeprefix("steadfast.ha.")
            for name in SYSTEMS if "{{" in role else [role]:
                yield ROOT / "roles" / name / "tasks" / f"{value['tasks_from']}.yml"
        elif key in ("include_tasks", "import_tasks", *VARIABLES) and path.is_relative_to(ROOT / "roles"):
            target = value["file"] if isinstance(value, dict) else value
            # The role maintain runs the user's own file.
            if "__maintain_settings.tasks_file" in target:
                continue
            # The shared files run as a part of a system's role.
            roles = SYSTEMS if path.parts[-3] == "cluster" else [path.parts[-3]]
            yield from (
                (ROOT / "roles" / role / "tasks" / name).resolve() for role in roles for name in list_names(target)
            )


def find_included() -> dict[Path, Path]:
    """Return each included file -> one that includes it."""
    paths = [*ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
    return {included: path for path in paths for included in list_included(path)}


def test_each_include_names_a_file_that_exists() -> None:
    assert {included: path for included, path in find_included().items() if not included.is_file()} == {}


def list_inner_files() -> set[Path]:
    """Return the task files with which no role begins."""
    entry_points = {
        path.parents[1] / "tasks" / f"{name}.yml"
        for path in ROOT.glob("roles/*/meta/argument_specs.yml")
        for name in load_yaml(path)["argument_specs"]
    }
    return set(ROOT.glob("roles/*/tasks/*.yml")) - entry_points


def test_each_task_file_is_included_or_an_entry_point() -> None:
    assert list_inner_files() - set(find_included()) == set()


def test_no_file_of_the_user_can_take_the_place_of_an_imported_one() -> None:
    """In an included file, Ansible looks for a relative import below the working directory first."""
    imports = [
        (path, value) for path in list_inner_files() for key, value in walk(load_yaml(path)) if key == "import_tasks"
    ]
    assert imports
    assert [entry for entry in imports if not entry[1].startswith("{{ role_path ")] == []


@pytest.mark.parametrize("target", ["{{ item }}", "x/{{ 'a.yml' if y else 'b.yml' }}"])
def test_no_expression_may_name_a_file(target: str) -> None:
    with pytest.raises(ValueError, match="not the name of a file"):
        list_names(target)
