# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Code, a task or a template reads each variable of a role."""

from __future__ import annotations

import dataclasses
import re
from functools import cache
from pathlib import Path

import pytest
import yaml
from module_utils.drill.engine.types import Commands

ROOT = Path(__file__).resolve().parents[3]
SOURCES = ("plugins/**/*.py", "roles/*/templates/*.j2", "roles/*/*/*.yml", "playbooks/**/*.yml")
SYSTEMS = {path.parent.name for path in ROOT.glob("plugins/module_utils/systems/*/system.py")}
ROLES = sorted(path.parts[-3] for path in ROOT.glob("roles/*/meta/argument_specs.yml"))


@cache
def list_words(path: Path) -> frozenset[str]:
    """Python names a variable in quotes, or as a key of a TypedDict. Its definition in YAML does not count."""
    text = path.read_text(encoding="utf-8")
    if path.suffix == ".py":
        return frozenset(re.findall(r"""(?<=["'])\w+(?=["'])|(?<=\n    )\w+(?=: )""", text))
    return frozenset(re.findall(r"\w+", re.sub(r"(?m)^\w+:|^ *#.*", "", text)))


@cache
def list_sources() -> list[Path]:
    return [path for pattern in SOURCES for path in ROOT.glob(pattern) if path.parent.name != "meta"]


@pytest.mark.parametrize("role", ROLES)
def test_each_variable_is_read(role: str) -> None:
    other_systems = SYSTEMS - {"tomcat" if role == "mod_jk" else role}
    words: set[str] = set()
    # Only the Python of a role's own system, and shared code, leave out the prefix.
    short_names: set[str] = set()
    for path in list_sources():
        words |= list_words(path)
        if path.suffix == ".py" and other_systems.isdisjoint(path.relative_to(ROOT).parts):
            short_names |= list_words(path)
    specs = yaml.load((ROOT / "roles" / role / "meta/argument_specs.yml").read_text("utf-8"), yaml.CBaseLoader)
    names = {name for entry in specs["argument_specs"].values() for name in entry.get("options") or ()}
    if role == "drill":
        words |= {f"drill_{field.name}_command" for field in dataclasses.fields(Commands)}
    assert {name for name in names - words if name.removeprefix(f"{role}_") not in short_names} == set()
