# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Our Python has none of the short forms that need a second reading."""

from __future__ import annotations

import ast
from collections.abc import Callable
from pathlib import Path

import pytest

Check = Callable[[ast.AST], bool]


def is_double_assignment(node: ast.AST) -> bool:
    """Write one assignment on a line. A swap may stay, and so may the unpacking of a result."""
    if not isinstance(node, ast.Assign) or not isinstance(node.value, (ast.Tuple, ast.List)):
        return False
    if any(isinstance(value, ast.Starred) for value in node.value.elts):
        return False
    values = sorted(map(ast.unparse, node.value.elts))
    tuples = [target for target in node.targets if isinstance(target, (ast.Tuple, ast.List))]
    return any(sorted(map(ast.unparse, target.elts)) != values for target in tuples)


def is_conditional_loop(node: ast.AST) -> bool:
    """Write an ``if`` around the loop."""
    if not isinstance(node, ast.For) or not isinstance(node.iter, ast.IfExp):
        return False
    return any(ast.unparse(branch) in ("()", "[]", "{}") for branch in (node.iter.body, node.iter.orelse))


def is_named_own(node: ast.AST) -> bool:
    """Name it for its content: ``own`` says only whose it is."""
    return any(getattr(node, field, None) == "own" for field in ("id", "arg", "attr", "name", "asname"))


CHECKS = (is_double_assignment, is_conditional_loop, is_named_own)


def test_no_file_has_a_short_form(project: Path, own_files: list[Path]) -> None:
    uses = []
    for path in own_files:
        if path.suffix == ".py":
            for node in ast.walk(ast.parse((project / path).read_text(encoding="utf-8"))):
                uses += [f"{path}:{node.lineno}: {check.__doc__}" for check in CHECKS if check(node)]
    assert not uses, "\n".join(uses)


@pytest.mark.parametrize(
    ("check", "source", "is_found"),
    [
        (is_double_assignment, "a, b = 1, 2", True),
        (is_double_assignment, "a, b = b, a + b", True),
        (is_double_assignment, "a.x, b = b, a.x", False),
        (is_double_assignment, "a, b = split()", False),
        (is_conditional_loop, "for x in xs if c else (): pass", True),
        (is_conditional_loop, "for x in [] if c else xs: pass", True),
        (is_conditional_loop, "for x in xs if c else ys: pass", False),
        (is_named_own, "own = 1", True),
        (is_named_own, "def f(own): pass", True),
        (is_named_own, "self.own", True),
        (is_named_own, "own_name = 'own'", False),
    ],
)
def test_a_short_form_is_found(check: Check, source: str, is_found: bool) -> None:
    assert any(map(check, ast.walk(ast.parse(source)))) == is_found
