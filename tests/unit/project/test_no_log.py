# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``no_log`` covers secrets only. ansible-core 2.22 hides each value of such an option in all later output."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

#: Each value in it is a secret.
ONLY_SECRETS = ["plugins/modules/pacemaker_cib.py: secrets"]


def list_options(value: Any) -> Iterator[tuple[str, dict[str, Any]]]:
    """Return each mapping in nested mappings, with its key."""
    if isinstance(value, dict):
        for name, entry in value.items():
            if isinstance(entry, dict):
                yield name, entry
                yield from list_options(entry)


def to_plain_data(node: ast.AST) -> Any:
    """Return the dictionaries and constants of an expression, and None for the rest."""
    if isinstance(node, ast.Dict):
        return {to_plain_data(key): to_plain_data(value) for key, value in zip(node.keys, node.values) if key}
    return node.value if isinstance(node, ast.Constant) else None


def test_no_option_hides_a_structure(project: Path) -> None:
    specs = [(path, yaml.safe_load(path.read_text())) for path in project.glob("roles/*/meta/argument_specs.yml")]
    for path in project.glob("plugins/**/*.py"):
        text = path.read_text()
        nodes = ast.walk(ast.parse(text)) if '"no_log"' in text else ()
        specs += [(path, to_plain_data(node)) for node in nodes if isinstance(node, ast.Dict)]
    structures = {
        f"{path.relative_to(project)}: {name}"
        for path, spec in specs
        for name, option in list_options(spec)
        if option.get("no_log") and option.get("type", "str") != "str"
    }
    assert sorted(structures) == ONLY_SECRETS
