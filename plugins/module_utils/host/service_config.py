# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a well-known service test its configuration."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterable, Mapping, Sequence

from ..trust.commands import describe_unsafe_command
from . import systemd
from .includes import describe_unsafe_config, list_config_paths
from .nginx import run_nginx_test
from .process import TIMED_OUT, HostError, Run, read_arguments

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
            errors[unit] = "" if _is_active(run, unit) else _run_config_test(run, unit, program, [], is_running=False)
    return errors


def find_restart_errors(run: Run, units: Iterable[str]) -> dict[str, str]:
    """Return unit -> why it would not start again, or why that is not known. Only for those that run."""
    errors = {}
    for unit in units:
        program = shutil.which(TEST_COMMANDS[unit][0])
        if program and _is_active(run, unit):
            errors[unit] = _run_config_test(run, unit, program, _read_files_in_use(run, unit), is_running=True)
    return {unit: error for unit, error in errors.items() if error}


def _is_active(run: Run, unit: str) -> bool:
    return run(["systemctl", "is-active", "--quiet", unit])[0] == 0


def _read_files_in_use(run: Run, unit: str) -> list[str]:
    """Return the files that the command line of a running unit names. nginx joins its arguments to one."""
    pid = systemd.get_main_pid(systemd.read_unit(run, unit, "MainPID"))
    words = " ".join(read_arguments(pid)).split()
    return [path for option, path in zip(words, words[1:]) if option == _get_file_option(unit)]


def _get_file_option(unit: str) -> str:
    return "-c" if unit == "nginx" else "-f"


def _run_config_test(run: Run, unit: str, program: str, files: Sequence[str], *, is_running: bool) -> str:
    """Return the error of the test, or ''. Without ``files``, it tests the main file of the package."""
    if not all(map(os.path.isabs, files)):
        return f"{NO_RESULT}: {unit} was started with a relative path"
    command = list(TEST_COMMANDS[unit])
    if files:
        command = [word for word in command if word not in ("-f", _MAIN_FILES[unit])]
        command += [word for path in files for word in (_get_file_option(unit), path)]
    main_files = files or [_MAIN_FILES[unit]]
    root = os.path.dirname(main_files[0] if unit == "nginx" else _MAIN_FILES[unit].replace("/conf/", "/"))
    reasons = [describe_unsafe_command([program]), *(describe_unsafe_config(path, root, {}) for path in main_files)]
    if reason := next(filter(None, reasons), ""):
        return f"{NO_RESULT}: it runs as root, and {reason}"
    if unit == "nginx":
        try:
            paths = list_config_paths(main_files[0], root)
            return _describe_result(*run_nginx_test([program, *command[1:]], paths, _TIMEOUT_S))
        except TimeoutError as error:
            return f"{NO_RESULT}: {error}"
        except HostError as error:
            # A stopped nginx has no workers that the plain test could harm.
            if is_running:
                return f"{NO_RESULT}: {error}"
    return _describe_result(*run(["timeout", str(_TIMEOUT_S), *command]))


def _describe_result(code: int, output: str, error_output: str) -> str:
    if code == TIMED_OUT:
        return f"{NO_RESULT}: it took more than {_TIMEOUT_S} s"
    return (" ".join((error_output or output).split())[-400:] or NO_RESULT) if code else ""
