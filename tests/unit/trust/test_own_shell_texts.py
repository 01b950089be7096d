# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""With sudo, a module works in the home of a user. Our own texts for ``sh -c`` have to pass the rule there."""

from __future__ import annotations

import ast
import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from module_utils.trust.commands import describe_unsafe_command

PLUGINS = Path(__file__).parents[3] / "plugins"


def list_shell_texts(path: Path) -> Iterator[str]:
    """Yield each text that follows "-c" in a command, if it is written there or has a name in that file."""
    nodes = list(ast.walk(ast.parse(path.read_text(encoding="utf-8"))))
    named = {ast.unparse(node.targets[0]): node.value for node in nodes if isinstance(node, ast.Assign)}
    for node in nodes:
        words = node.args if isinstance(node, ast.Call) else getattr(node, "elts", [])
        for shell, option, text in zip(words, words[1:], words[2:]):
            if ast.unparse(shell).endswith("sh'") and ast.unparse(option) == "'-c'":
                value = named.get(ast.unparse(text), text)
                if isinstance(value, ast.Constant):
                    yield str(value.value)


@pytest.mark.needs_root
def test_our_shell_texts_may_run_in_the_home_of_a_user(tmp_path: Path) -> None:
    os.chown(tmp_path, 1234, 1234)
    texts = [text for path in PLUGINS.rglob("*.py") for text in list_shell_texts(path)]
    assert len(texts) > 8
    parameters = ["/usr/bin/true"] * 5
    refused = [
        text
        for text in texts
        if describe_unsafe_command(["sh", "-c", text, *parameters], str(tmp_path), search_path="")
    ]
    assert refused == []
