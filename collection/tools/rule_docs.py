# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists the rules of the check-up for its reference page."""

from __future__ import annotations

import importlib
import sys

from template_docs import COLLECTIONS

_PACKAGE = "ansible_collections.steadfast.ha.plugins.module_utils.checkup"


def format_section() -> list[str]:
    """Return the lines of the section."""
    if COLLECTIONS not in sys.path:
        sys.path.append(COLLECTIONS)
    rules = {"All systems": importlib.import_module(f"{_PACKAGE}.report").list_rules({})}
    rules.update(
        {name: checkup.rules for name, checkup in importlib.import_module(f"{_PACKAGE}.systems").CHECKUPS.items()}
    )
    lines = ["## Rules", ""]
    for title, entries in rules.items():
        rows = [
            f"| `{rule.name}` | {rule.severity} | {rule.title} | {rule.consequence} | {rule.source} |"
            for rule in entries
        ]
        lines += [f"### {title}", "", "| rule | severity | finding | on a bad day | source |", "| --- " * 5 + "|"]
        lines += [*(row.replace("<", "&lt;") for row in rows), ""]
    return lines
