# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the programs that start a unit. A running service no longer needs them, so a loss shows at its next start."""

from __future__ import annotations

import ast
import os
import re
from collections.abc import Iterable, Iterator
from typing import TypedDict

from .files import read_bytes
from .process import Run
from .unit_commands import describe_unsafe_commands

#: A command of ``systemctl show`` whose failure ends the start: its program, and its words.
_COMMAND = re.compile(r"(?m)^Exec\w+=\{ path=(/.*?) ; argv\[\]=(.*) ; ignore_errors=no ;")
_PYTHON_SCRIPT = re.compile(r"\S*/python[\d.]*(?: -[A-Z]+)* (/[^\s$]+\.py)(?: |$)")
_UNIT_NAME = re.compile(r"\w[\w@.:\\-]*")
_COMPILE = "import sys; compile(open(sys.argv[1], 'rb').read(), 'script', 'exec')"
#: With one of these, the unit sees other files than we do. Source: systemd.exec(5), "Paths".
_OTHER_VIEWS = ("RootDirectory", "RootImage", "BindPaths", "BindReadOnlyPaths")


class StartPrograms(TypedDict):
    """Whether a unit could start again."""

    unit: str
    #: the programs and Python scripts of its start that are missing, empty or cannot run
    damaged: list[str]
    #: why root must not run commands of the unit
    unsafe: list[str]
    #: why the files cannot be seen from here, or ''
    not_checked: str


def read_start_programs(run: Run, unit: str) -> StartPrograms:
    """Return what is wrong with the programs that start a unit."""
    properties = ",".join(("ExecStartPre", "ExecStart", *_OTHER_VIEWS))
    code, output, _error = run(["systemctl", "show", unit, f"--property={properties}"])
    if code:
        return {"unit": unit, "damaged": [], "unsafe": [], "not_checked": f"this command failed: systemctl show {unit}"}
    for name in _OTHER_VIEWS:
        if re.search(rf"(?m)^{name}=.", output):
            return {"unit": unit, "damaged": [], "unsafe": [], "not_checked": f"{name} gives the unit other files"}
    damaged = list(dict.fromkeys(_find_damaged_files(run, output)))
    return {"unit": unit, "damaged": damaged, "unsafe": read_unsafe_commands(run, unit), "not_checked": ""}


def read_unsafe_commands(run: Run, unit: str) -> list[str]:
    """Return why root must not run commands of an installed unit. ``systemctl show`` would lose their quotes."""
    return describe_unsafe_commands(run(["systemctl", "cat", unit])[1])


def read_unsafe_services(run: Run, names: Iterable[str]) -> dict[str, list[str]]:
    """Return unit -> why root should not run its commands. A name that is no unit has no reasons."""
    reasons = {}
    for name in filter(_UNIT_NAME.fullmatch, sorted(names)):
        try:
            reasons[name] = read_start_programs(run, name)["unsafe"]
        except OSError as error:
            reasons[name] = [f"its files cannot be checked: {error.strerror}"]
    return reasons


def _find_damaged_files(run: Run, output: str) -> Iterator[str]:
    for program, words in _COMMAND.findall(output):
        if not (os.access(program, os.X_OK) and os.path.getsize(program)):
            yield program
        script = _PYTHON_SCRIPT.match(words)
        if script and not _has_python_code(run, script[1], program):
            yield script[1]


def _has_python_code(run: Run, path: str, interpreter: str) -> bool:
    try:
        return bool(ast.parse(read_bytes(path)).body)
    except OSError:
        return False
    except (SyntaxError, ValueError):
        # Another version of Python has another grammar.
        return os.access(interpreter, os.X_OK) and run([interpreter, "-ISc", _COMPILE, path])[0] == 0
