# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every reason that the program gives is in the catalogue, and everything in the catalogue is given by the program."""

from __future__ import annotations

import ast
import string
from pathlib import Path

import pytest
from module_utils import daemon
from module_utils.daemon.core.context import Context
from module_utils.daemon.core.ownership import BrokenInvariant, ensure
from module_utils.daemon.protocol.effects import Level
from module_utils.daemon.protocol.reasons import CATALOGUE, format_reason

from simulator.samples import build_sample

PACKAGE = Path(daemon.__file__).parent


def collect_strings(*packages: str) -> set[str]:
    """All string constants of some packages of the package; the catalogue itself and the kinds of its codes aside."""
    strings: set[str] = set()
    for package in packages:
        for path in sorted((PACKAGE / package).rglob("*.py")):
            if path.name in ("reasons.py", "public_events.py"):
                continue
            tree = ast.parse(path.read_text("utf-8"))
            strings |= {
                node.value for node in ast.walk(tree) if isinstance(node, ast.Constant) and isinstance(node.value, str)
            }
    return strings


def collect_logged_codes(*packages: str) -> set[str]:
    """The literal codes in calls of ``….log(Level.…, "code", …)``."""
    strings: set[str] = set()
    for package in packages:
        for path in sorted((PACKAGE / package).rglob("*.py")):
            for node in ast.walk(ast.parse(path.read_text("utf-8"))):
                if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr == "log":
                    strings |= {item.value for item in node.args[1:2] if isinstance(item, ast.Constant)}
    return strings


def test_every_code_that_is_logged_is_known() -> None:
    assert collect_logged_codes("core", "wire") - set(CATALOGUE) == set()


def test_every_known_code_is_used() -> None:
    assert set(CATALOGUE) - collect_strings(".") == set()


def test_message_templates_are_valid() -> None:
    for code, text in CATALOGUE.items():
        assert text.strip() == text, code
        assert not text.endswith("."), code
        assert all(name and name.isidentifier() for _, name, _, _ in string.Formatter().parse(text) if name is not None)


def test_format_reason_tolerates_missing_facts() -> None:
    assert (
        format_reason("peer-silent", {"group": "10.0.0.9"}) == "10.0.0.9: taken because ?, which held it, fell silent"
    )
    assert format_reason("unheard-of", {}) == "unheard-of"


def test_an_unknown_code_is_a_defect() -> None:
    with pytest.raises(BrokenInvariant):
        Context("n1", build_sample(), 0).log(Level.INFO, "unheard-of")


def test_ensure() -> None:
    ensure(True, "fine")
    with pytest.raises(AssertionError, match="not fine"):
        ensure(False, "not fine")
