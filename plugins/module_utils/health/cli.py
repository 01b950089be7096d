# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of the command, and its output."""

from __future__ import annotations

import os
import sys
import time

from ..host.process import HostError
from ..trust.commands import PATH
from . import layout
from .node import check_node, write_check
from .result import EXIT_CODES, Result, build_unknown, format_result, read_last_result
from .text import format_text

_USAGE = f"""\
usage: steadfast-health [--json] [--last | --write]

Says whether this node serves, whether it could take over, and what is wrong.

  --json   print JSON
  --last   print the last result of {layout.TIMER}. That is the default without root
  --write  write the result and the metrics, and print nothing. The timer does that

Exit codes: 0 ok, 1 warning, 2 critical, 3 unknown
"""
_OPTIONS = ("--json", "--last", "--write")


def run_command_line(arguments: list[str]) -> int:
    """Return the exit code. For a wrong option and for --help it is 3, as Nagios plugins have it."""
    if error := _check_arguments(arguments):
        is_help = not {"-h", "--help"}.isdisjoint(arguments)
        _print(_USAGE if is_help else format_text(build_unknown(time.time(), error)) + _USAGE)
        return EXIT_CODES["unknown"]
    # The caller's environment has no say in what root runs, or in what it finds.
    os.environ.clear()
    os.environ["PATH"] = PATH
    os.chdir("/")
    if "--write" in arguments:
        return _write_result()
    is_last = "--last" in arguments or os.geteuid() != 0
    result = _find_result(is_last=is_last)
    _print(format_result(result) if "--json" in arguments else format_text(result))
    if is_last and "--json" not in arguments and not result["error"]:
        _print(f"This is the result of the timer, {time.time() - result['time']:.0f} s ago. For a new one, use sudo.\n")
    return EXIT_CODES[result["status"]]


def _check_arguments(arguments: list[str]) -> str:
    if unknown := [argument for argument in arguments if argument not in _OPTIONS]:
        return f"unknown option {unknown[0]}"
    if "--write" in arguments and len(arguments) > 1:
        return "--write takes no other option"
    return "--write needs root" if "--write" in arguments and os.geteuid() != 0 else ""


def _find_result(*, is_last: bool) -> Result:
    try:
        return read_last_result(time.time()) if is_last else check_node().result
    except (HostError, OSError) as error:
        return build_unknown(time.time(), str(error))


def _write_result() -> int:
    """The unit fails only if a file is not written. What is wrong with the cluster is in the files."""
    try:
        errors = write_check(check_node())
    except OSError as error:
        errors = [str(error)]
    sys.stderr.writelines(f"{message}\n" for message in errors)
    return EXIT_CODES["unknown" if errors else "ok"]


def _print(text: str) -> None:
    """A monitoring agent may have any locale."""
    sys.stdout.buffer.write(text.encode(errors="replace"))
    sys.stdout.buffer.flush()
