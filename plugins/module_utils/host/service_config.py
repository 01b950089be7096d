# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a well-known service test its configuration on a node where it is stopped."""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Mapping, Sequence

from .process import Run

#: the unit of a distribution's package -> the command that tests the files of that unit
TEST_COMMANDS: Mapping[str, Sequence[str]] = {
    "nginx": ("nginx", "-t", "-q"),
    "haproxy": ("haproxy", "-c", "-f", "/etc/haproxy/haproxy.cfg"),
    "apache2": ("apache2ctl", "-t"),
    "httpd": ("httpd", "-t"),
}
_TIMEOUT_S = 10
NO_RESULT = "the test gave no result"


def run_config_tests(run: Run, units: Iterable[str]) -> dict[str, str]:
    """Return unit -> the error of its test, or ''. A unit that runs has ''; one that is not installed is left out."""
    errors = {}
    for unit in (unit for unit in units if shutil.which(TEST_COMMANDS[unit][0])):
        errors[unit] = ""
        if run(["systemctl", "is-active", "--quiet", unit])[0]:
            code, output, error_output = run(["timeout", str(_TIMEOUT_S), *TEST_COMMANDS[unit]])
            if code:
                errors[unit] = " ".join((error_output or output).split())[-400:] or NO_RESULT
    return errors
