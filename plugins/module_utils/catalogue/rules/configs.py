# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule for errors that the readers of all systems find in a configuration."""

from __future__ import annotations

from typing import Any

from ..rule import Rule

CONFIG_INVALID: Rule[Any, Any] = Rule(
    "config-invalid",
    "medium",
    "upkeep",
    needs=["files"],
    check=None,
    title="A configuration has errors",
    consequence="The next start fails, or ignores these lines",
    remedy="Correct that line",
    source="the program's own test",
    refusal="always",
)
