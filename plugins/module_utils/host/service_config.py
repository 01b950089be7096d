# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a well-known service test its configuration."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterable, Mapping, Sequence

from ..trust.commands import describe_unsafe_command
from .includes import describe_unsafe_config
from .process import Run

#: the unit of a distribution's package -> the command that tests the files of that unit
TEST_COMMANDS: Mapping[str, Sequence[str]] = {
    "nginx": ("nginx", "-t", "-q"),
    "haproxy": ("haproxy", "-c", "-f", "/etc/haproxy/haproxy.cfg"),
    "apache2": ("apache2ctl", "-t"),
    "httpd": ("httpd", "-t"),
}
_MAIN_FILES = {
    "nginx": "/etc/nginx/nginx.conf",
    "haproxy": "/etc/haproxy/haproxy.cfg",
    "apache2": "/etc/apache2/apache2.conf",
    "httpd": "/etc/httpd/conf/httpd.conf",
}
_TIMEOUT_S = 10
NO_RESULT = "the test gave no result"


def run_config_tests(run: Run, units: Iterable[str]) -> dict[str, str]:
    """Return unit -> the error of its test, or ''. A unit that runs has ''; one that is not installed is left out."""
    errors = {}
    for unit in units:
        if program := shutil.which(TEST_COMMANDS[unit][0]):
            errors[unit] = "" if _is_active(run, unit) else _run_config_test(run, unit, program)
    return errors


def find_restart_errors(run: Run, units: Iterable[str]) -> dict[str, str]:
    """Return unit -> why it would not start again, for those that run.

    The test of nginx is left out. It changes the owner of directories that the running workers write to.
    """
    errors = {}
    for unit in units:
        program = shutil.which(TEST_COMMANDS[unit][0])
        if program and unit != "nginx" and _is_active(run, unit):
            errors[unit] = _run_config_test(run, unit, program)
    return {unit: error for unit, error in errors.items() if error and not error.startswith(NO_RESULT)}


def _is_active(run: Run, unit: str) -> bool:
    return run(["systemctl", "is-active", "--quiet", unit])[0] == 0


def _run_config_test(run: Run, unit: str, program: str) -> str:
    root = os.path.dirname(_MAIN_FILES[unit]).removesuffix("/conf")
    if reason := describe_unsafe_command([program]) or describe_unsafe_config(_MAIN_FILES[unit], root, {}):
        return f"{NO_RESULT}: it runs as root, and {reason}"
    code, output, error_output = run(["timeout", str(_TIMEOUT_S), *TEST_COMMANDS[unit]])
    return (" ".join((error_output or output).split())[-400:] or NO_RESULT) if code else ""
