# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which parts of the drill may import which, and that a client host needs only the standard library."""

from __future__ import annotations

import ast
import sys
from pathlib import Path

SIDE_EFFECTS = {
    "socket",
    "subprocess",
    "threading",
    "selectors",
    "signal",
    "random",
    "secrets",
    "asyncio",
    "ssl",
    "fcntl",
}


def list_sources(project: Path, package: str) -> list[Path]:
    paths = sorted((project / "plugins/module_utils/drill" / package).rglob("*.py"))
    assert paths
    return paths


def list_imports(path: Path) -> list[tuple[int, str]]:
    """(level of the relative import, module) of every import."""
    modules = []
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            modules += [(0, alias.name) for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            modules.append((node.level, node.module or ""))
    return modules


def test_the_analysis_uses_no_io_and_no_clock(project: Path) -> None:
    for path in list_sources(project, "analysis"):
        for level, module in list_imports(path):
            top = module.split(".")[0]
            if level == 0:
                assert top not in SIDE_EFFECTS | {"os", "time", "datetime"}, f"{path} imports {module}"
            elif level == 2:
                assert top == "model", f"{path} imports {module}"


def test_standard_library_only_and_nothing_of_ansible(project: Path) -> None:
    for path in list_sources(project, "."):
        for level, module in list_imports(path):
            if level == 0:
                assert module.split(".")[0] in sys.stdlib_module_names, f"{path} imports {module}"


def test_probes_import_only_the_model(project: Path) -> None:
    for path in list_sources(project, "probe"):
        for level, module in list_imports(path):
            if level == 2:
                assert module in ("model", ""), f"{path} knows {module}"
