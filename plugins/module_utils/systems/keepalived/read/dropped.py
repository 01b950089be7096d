# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the checks that keepalived.conf has, and the running daemon has not.

keepalived drops a check whose program it cannot reach or does not trust. It logs one line, and goes on without it.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Collection, Iterable

from ..config.calls import Call, list_other_calls
from ..config.checks import list_tracked_calls
from ..config.parser import Document
from ..types import ScriptFailure


def find_dropped_scripts(document: Document, instances: Iterable[str], loaded: Collection[str]) -> list[ScriptFailure]:
    """Return the ``vrrp_script`` blocks that these instances track, unless their name is in ``loaded``."""
    calls = {call.section.value: call for name in instances for call in list_tracked_calls(document, name)}
    return [_describe(name, call) for name, call in calls.items() if name not in loaded]


def list_misc_checks(document: Document) -> list[Call]:
    """Return the scripts that decide about real servers."""
    return [call for call in list_other_calls(document, "") if call.line.keyword == "misc_path"]


def find_dropped_misc_checks(calls: Iterable[Call], loaded: Iterable[str]) -> list[ScriptFailure]:
    """Return one of ``calls`` for each program that is not in ``loaded``."""
    paths = {_resolve(program) for program in loaded}
    dropped = {call.command[0]: call for call in calls if _resolve(call.program) not in paths}
    return [_describe("MISC_CHECK", call) for call in dropped.values()]


def _resolve(program: str) -> str:
    """Keepalived searches the path, and follows links."""
    return os.path.realpath(shutil.which(program) or program)


def _describe(name: str, call: Call) -> ScriptFailure:
    return ScriptFailure(kind="dropped", name=name, program=call.command[0], user=call.user, error="", result_path="")
