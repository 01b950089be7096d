# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only ``plugin_utils/runtime/ansible_internals.py`` uses what Ansible does not offer to plugins."""

from __future__ import annotations

import ast
from pathlib import Path

import pytest

#: What ActionBase gives to each action, although the names begin with an underscore.
ORDINARY = {
    "_connection", "_execute_module", "_find_needle", "_loader", "_low_level_execute_command", "_play_context",
    "_shared_loader_obj", "_task", "_templar",
}  # fmt: skip
#: Private, although the names do not show it.
PRIVATE = {
    "CLIARGS", "evaluate_conditional", "extra_vars", "get_ds", "get_play", "get_variable_manager", "no_log",
    "omit_exception_key", "raw_get",
}  # fmt: skip
PRIVATE_MODULES = ("ansible._internal", "ansible.context", "ansible.utils.unsafe_proxy", "ansible.vars")


def is_private(node: ast.AST) -> bool:
    if isinstance(node, ast.ImportFrom):
        return any(f"{node.module}.{alias.name}".startswith(PRIVATE_MODULES) for alias in node.names)
    if isinstance(node, ast.Import):
        return any(alias.name.startswith(PRIVATE_MODULES) for alias in node.names)
    if not isinstance(node, ast.Attribute) or node.attr in ORDINARY or node.attr.startswith("__"):
        return False
    return node.attr in PRIVATE or (node.attr.startswith("_") and ast.unparse(node.value) not in ("self", "os"))


def find_private_uses(source: str) -> list[str]:
    return [ast.unparse(node) for node in ast.walk(ast.parse(source)) if is_private(node)]


def test_the_plugins_use_no_private_interface(project: Path) -> None:
    uses = []
    for path in sorted(project.glob("plugins/*/**/*.py")):
        if (
            path.relative_to(project).parts[1] not in ("modules", "module_utils")
            and path.name != "ansible_internals.py"
        ):
            uses += [f"{path.relative_to(project)}: {use}" for use in find_private_uses(path.read_text())]
    assert uses == []


@pytest.mark.parametrize(
    ("source", "is_found"),
    [
        ("self._loader._vault", True),
        ("hostvars.raw_get(host)", True),
        ("action._task.no_log = True", True),
        ("from ansible import constants, context", True),
        ("action._task.check_mode", False),
        ("self._secrets", False),
    ],
)
def test_a_private_interface_is_found(source: str, is_found: bool) -> None:
    assert bool(find_private_uses(source)) == is_found
