# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``-e role_does_it=true`` gives a string, which ansible-core 2.19 refuses as a condition: switches pass ``bool``."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import jinja2
import pytest
import yaml

CONDITIONS = ("when", "that", "failed_when", "changed_when", "until")


def list_conditions(content: Any) -> Iterator[str]:
    """Return every condition in a list of tasks, however deep."""
    if isinstance(content, list):
        for item in content:
            yield from list_conditions(item)
    elif isinstance(content, dict):
        for key, value in content.items():
            if key in CONDITIONS:
                yield from (str(item) for item in (value if isinstance(value, list) else [value]))
            else:
                yield from list_conditions(value)


def list_booleans(role: Path) -> set[str]:
    """Return the variables of a role that are true or false."""
    specs = yaml.safe_load((role / "meta" / "argument_specs.yml").read_text(encoding="utf-8"))["argument_specs"]
    options = [option for entry in specs.values() for option in (entry.get("options") or {}).items()]
    return {name for name, option in options if option.get("type") == "bool"}


def find_unfiltered(condition: str, names: set[str]) -> list[str]:
    """Return the boolean variables that a condition uses without the filter ``bool``."""
    return [name for name in sorted(names) if re.search(rf"(?<![\w.]){name}(?!\w)(?!\s*\|\s*bool)", condition)]


@pytest.mark.parametrize(
    ("condition", "expected"), [("a_b or x", ["a_b"]), ("a_b | bool or x", []), ("not a_b|bool", []), ("__a_b", [])]
)
def test_a_boolean_without_the_filter_is_found(condition: str, expected: list[str]) -> None:
    assert find_unfiltered(condition, {"a_b"}) == expected


def test_all_booleans_in_conditions_pass_the_bool_filter(project: Path) -> None:
    violations = []
    roles = {
        spec.parents[1]: list_booleans(spec.parents[1]) for spec in project.glob("roles/*/meta/argument_specs.yml")
    }
    assert any(roles.values())
    for role, names in sorted(roles.items()):
        for path in sorted((role / "tasks").rglob("*.yml")):
            for condition in list_conditions(yaml.safe_load(path.read_text(encoding="utf-8"))):
                violations += [f"{path.relative_to(project)}: {name}" for name in find_unfiltered(condition, names)]
    assert violations == []


# Ansible doubles backslashes before Jinja sees them
@pytest.mark.filterwarnings("ignore:.*invalid escape sequence")
def test_the_conditions_of_scenarios_can_be_parsed(project: Path) -> None:
    """Ansible parses a condition only when it gets there, and the long lists run seldom."""
    for path in sorted(project.glob("molecule/**/*.yml")):
        for condition in list_conditions(yaml.safe_load(path.read_text(encoding="utf-8"))):
            jinja2.Environment(autoescape=True).parse(f"{{{{ {condition} }}}}", filename=str(path))
