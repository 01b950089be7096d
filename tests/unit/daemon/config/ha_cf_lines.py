# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses a smallest ha.cf with one more line."""

from __future__ import annotations

from module_utils.daemon.config.diagnostics import Diagnostic, Severity
from module_utils.daemon.config.ha_cf import HaCf, parse_ha_cf
from module_utils.daemon.config.model import (
    Settings,
)

BASE = "node a b\nbcast eth0\nauto_failback on\n"


def parse(text: str, **options: object) -> HaCf:
    return parse_ha_cf(text, **options)  # type: ignore[arg-type]


def parse_valid(line: str) -> Settings:
    result = parse(BASE + line + "\n")
    assert result.settings is not None, [str(item) for item in result.diagnostics]
    return result.settings


def list_errors(text: str) -> list[Diagnostic]:
    return [item for item in parse(text).diagnostics if item.severity is Severity.ERROR]


def list_warnings(text: str) -> list[Diagnostic]:
    return [item for item in parse(text).diagnostics if item.severity is Severity.WARNING]


def get_only_error(line: str) -> Diagnostic:
    result = parse(BASE + line + "\n")
    diagnostics = [item for item in result.diagnostics if item.severity is Severity.ERROR]
    assert len(diagnostics) == 1, [str(item) for item in result.diagnostics]
    assert result.settings is None
    assert diagnostics[0].line == 4
    return diagnostics[0]
