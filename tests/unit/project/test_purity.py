# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemon's core and wire format decide and translate; they touch nothing of the machine.

Only then does a recorded run replay to the same decisions. The rule is checked on syntax trees, through every module
of the package that these directories lead to at run time: a forbidden import one step away is still an import.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

PURE = ("protocol", "core", "wire")
FORBIDDEN_MODULES = frozenset(
    "asyncio concurrent ctypes datetime fcntl importlib logging multiprocessing os pathlib platform queue random sched "
    "secrets select selectors shutil signal socket socketserver ssl subprocess syslog tempfile threading time uuid "
    "urllib http _thread".split()
)
FORBIDDEN_CALLS = frozenset("open input print exec eval compile __import__ breakpoint".split())
#: io is fine for bytes in memory, not for files
FORBIDDEN_ATTRIBUTES = frozenset({("io", "open"), ("io", "open_code"), ("io", "FileIO")})


def walk_runtime_nodes(tree: ast.AST) -> Iterator[ast.AST]:
    """Return every node that can run: not what stands under ``if TYPE_CHECKING:``."""
    for node in ast.iter_child_nodes(tree):
        if isinstance(node, ast.If) and ast.unparse(node.test) in ("TYPE_CHECKING", "typing.TYPE_CHECKING"):
            for other in node.orelse:
                yield other
                yield from walk_runtime_nodes(other)
            continue
        yield node
        yield from walk_runtime_nodes(node)


def find_impurities(source: str) -> list[str]:
    """Return what a module does that a pure one must not, as ``line: what``."""
    impurities = []
    for node in walk_runtime_nodes(ast.parse(source)):
        if isinstance(node, ast.Import):
            modules = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom) and node.level == 0:
            modules = [node.module or ""]
            impurities += [
                f"{node.lineno}: from {node.module} import {alias.name}"
                for alias in node.names
                if (node.module, alias.name) in FORBIDDEN_ATTRIBUTES
            ]
        else:
            modules = []
        impurities += [f"{node.lineno}: import {name}" for name in modules if name.split(".")[0] in FORBIDDEN_MODULES]
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in FORBIDDEN_CALLS:
            impurities.append(f"{node.lineno}: {node.func.id}()")
        if isinstance(node, ast.Attribute) and (ast.unparse(node.value), node.attr) in FORBIDDEN_ATTRIBUTES:
            impurities.append(f"{node.lineno}: {ast.unparse(node)}")
    return impurities


def list_module_files(package: Path, dotted: tuple[str, ...]) -> list[Path]:
    """Return the files that importing ``package.dotted`` runs: each parent's ``__init__`` and the module itself."""
    files = [package.joinpath(*dotted[:depth], "__init__.py") for depth in range(len(dotted) + 1)]
    if dotted:
        files.append(package.joinpath(*dotted).with_suffix(".py"))
    return [path for path in files if path.is_file()]


def list_imported_files(package: Path, path: Path) -> Iterator[Path]:
    """Return the files of the package that a file's imports run."""
    parents = path.relative_to(package).parent.parts
    for node in walk_runtime_nodes(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.level > 0:
            base = parents[: len(parents) - (node.level - 1)] + tuple(
                (node.module or "").split(".") if node.module else ()
            )
        elif isinstance(node, ast.ImportFrom) and (node.module or "").split(".")[0] == package.name:
            base = tuple((node.module or "").split(".")[1:])
        elif isinstance(node, ast.Import):
            for alias in node.names:
                if alias.name.split(".")[0] == package.name:
                    yield from list_module_files(package, tuple(alias.name.split(".")[1:]))
            continue
        else:
            continue
        yield from list_module_files(package, base)
        for alias in node.names:  # `from . import clock` imports a module
            yield from list_module_files(package, (*base, alias.name))


def find_reachable_files(package: Path) -> dict[Path, Path]:
    """Return every file that the pure directories lead to, each with the file that led there."""
    seen: dict[Path, Path] = {}
    todo = [(path, path) for subpackage in PURE for path in sorted((package / subpackage).rglob("*.py"))]
    while todo:
        path, origin = todo.pop()
        if path not in seen:
            seen[path] = origin
            todo += [(target, path) for target in list_imported_files(package, path)]
    return seen


def check_purity(package: Path) -> list[str]:
    return [
        f"{path.relative_to(package)}:{impurity} (from {origin.relative_to(package)})"
        for path, origin in sorted(find_reachable_files(package).items())
        for impurity in find_impurities(path.read_text(encoding="utf-8"))
    ]


def test_what_decides_and_translates_is_pure(project: Path) -> None:
    package = project / "plugins" / "module_utils" / "daemon"
    assert all(any((package / subpackage).glob("*.py")) for subpackage in PURE)
    assert check_purity(package) == []


@pytest.mark.parametrize(
    "source",
    [
        "import time",
        "import os.path",
        "from datetime import datetime",
        "def f():\n    import socket",
        "try:\n    import random\nexcept ImportError:\n    pass",
        "open('x')",
        "from io import open",
        "import io\nio.open('x')",
        "from typing import TYPE_CHECKING\nif TYPE_CHECKING:\n    pass\nelse:\n    import uuid",
    ],
)
def test_an_impurity_is_found(source: str) -> None:
    assert len(find_impurities(source)) == 1


@pytest.mark.parametrize(
    "source",
    [
        "import hashlib, hmac, zlib, bz2, enum, dataclasses",
        "from ..settings import model",
        "from typing import TYPE_CHECKING\nif TYPE_CHECKING:\n    from pathlib import Path",
        "import io\nio.BytesIO(b'')",
        "channel.open()",
    ],
)
def test_a_pure_module_is_left_alone(source: str) -> None:
    assert find_impurities(source) == []


@pytest.mark.parametrize(
    "statement",
    [
        "from ..host import clock",
        "from ..host.clock import now",
        "from .. import host",
        "from heartbeat.host.clock import now",
        "import heartbeat.host.clock",
    ],
)
def test_an_impurity_one_step_away_is_found(tmp_path: Path, statement: str) -> None:
    package = tmp_path / "heartbeat"
    for subpackage in (*PURE, "host"):
        (package / subpackage).mkdir(parents=True)
        (package / subpackage / "__init__.py").write_text("")
    (package / "__init__.py").write_text("")
    (package / "host" / "__init__.py").write_text("from .clock import now\n")
    (package / "host" / "clock.py").write_text("import time\nnow = time.monotonic\n")
    (package / "core" / "node.py").write_text("pass\n")
    assert check_purity(package) == []
    (package / "core" / "node.py").write_text(statement + "\n")
    assert check_purity(package) == ["host/clock.py:1: import time (from host/__init__.py)"] or check_purity(
        package
    ) == ["host/clock.py:1: import time (from core/node.py)"]
