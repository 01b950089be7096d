# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which file imports which. Imports inside functions and under TYPE_CHECKING count too."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from functools import cache
from pathlib import Path

#: file -> the files that it imports, all relative to one package
Graph = dict[Path, set[Path]]


def list_imports(package: Path, path: Path) -> Iterator[Path]:
    """Yield the files of the package that this file imports."""
    parents = (package.name, *path.relative_to(package).parent.parts)
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            base = parents[: len(parents) + 1 - node.level] if node.level else ()
            names = [".".join((*base, *filter(None, [node.module]), alias.name)) for alias in node.names]
        else:
            continue
        for name in names:
            top, *parts = name.removeprefix("ansible_collections.steadfast.ha.").split(".")
            # The last part is a module, or a name in a module.
            candidates = [Path("/".join(parts) + ".py"), Path("/".join(parts[:-1]) + ".py")]
            yield from (file for file in candidates if top == package.name and (package / file).is_file())


@cache
def build_graph(package: Path) -> Graph:
    return {path.relative_to(package): set(list_imports(package, path)) for path in package.rglob("*.py")}
