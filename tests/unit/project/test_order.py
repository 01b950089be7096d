# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible's set filters give a list in an order that changes from run to run; ours are in the inventory's order.

``difference`` and its like go through a Python set of strings, whose order changes at each start.
The order of nodes in a rolling change or in a file must be stable: ``reject('in', …)`` keeps the order.
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest

UNORDERED = re.compile(r"\|\s*(?:\w+(?:\.\w+)+\.)?(difference|intersect|union|symmetric_difference)\b")
DIRECTORIES = ("roles", "playbooks", "molecule", "inventories", "examples")
SUFFIXES = (".yml", ".j2")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("{{ a | difference(b) }}", ["difference"]),
        ("{{ a | ansible.builtin.union(b) }}", ["union"]),
        ("{{ a | reject('in', b) | list }}", []),
        ("the difference (of two)", []),
    ],
)
def test_a_set_filter_is_seen(text: str, expected: list[str]) -> None:
    assert UNORDERED.findall(text) == expected


def test_no_list_is_put_into_an_order_that_changes(project: Path, own_files: list[Path]) -> None:
    paths = [path for path in own_files if path.parts[0] in DIRECTORIES and path.suffix in SUFFIXES]
    assert paths
    violations = [
        f"{path}: {name}" for path in paths for name in UNORDERED.findall((project / path).read_text("utf-8"))
    ]
    assert violations == []
