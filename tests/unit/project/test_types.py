# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data between the steps has types, so that mypy finds a misspelt key. Only foreign JSON comes in without them."""

from __future__ import annotations

import ast
import re
from collections import Counter
from collections.abc import Iterable
from pathlib import Path

LIMIT = 120
DRILL_LIMIT = 10
#: The drill and the daemon are counted by themselves.
ELSEWHERE = ("module_utils/drill/", "module_utils/daemon/", "/drill_")
UNTYPED = re.compile(r"\b(?:dict|Mapping|MutableMapping)(?:\[str, (?:Any|object)\]|\b(?![\[(]))")


def count_untyped(sources: Iterable[tuple[str, str]]) -> Counter[str]:
    """Return path -> untyped dictionaries in its annotations, each use of an alias for one, and each cast."""
    trees = {path: list(ast.walk(ast.parse(text))) for path, text in sources}
    aliases = [
        ast.unparse(node.targets[0])
        for nodes in trees.values()
        for node in nodes
        if isinstance(node, ast.Assign)
        and isinstance(node.value, (ast.Subscript, ast.Name))
        and (UNTYPED.fullmatch(ast.unparse(node.value)) or ast.unparse(node.value) == "Any")
    ]
    pattern = re.compile("|".join([UNTYPED.pattern, *(rf"\b{alias}\b" for alias in aliases)]))
    counts: Counter[str] = Counter()
    for path, nodes in trees.items():
        for node in nodes:
            annotation = getattr(node, "annotation", None) or getattr(node, "returns", None)
            counts[path] += len(pattern.findall(ast.unparse(annotation))) if annotation else 0
            counts[path] += isinstance(node, ast.Call) and ast.unparse(node.func) == "cast"
    return counts


def test_few_dictionaries_have_no_type(project: Path) -> None:
    paths = [path for path in project.glob("plugins/**/*.py") if not any(part in str(path) for part in ELSEWHERE)]
    counts = count_untyped((str(path.relative_to(project)), path.read_text("utf-8")) for path in paths)
    assert sum(counts.values()) <= LIMIT, counts.most_common(40)


def test_few_dictionaries_of_the_drill_have_no_type(project: Path) -> None:
    paths = [*project.glob("plugins/module_utils/drill/**/*.py"), *project.glob("plugins/*/drill_*.py")]
    counts = count_untyped((str(path.relative_to(project)), path.read_text("utf-8")) for path in paths)
    assert sum(counts.values()) <= DRILL_LIMIT, counts.most_common(40)


def test_each_disguise_is_counted() -> None:
    text = "Data = Any\ndef f(a: dict, b: Data, c: dict[str, int]) -> list[Mapping[str, object]]:\n    cast(int, a)"
    assert count_untyped([("a.py", text)]) == {"a.py": 4}
