# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``version``: prints the version of this program, or with ``--daemon`` that of the running daemon."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .. import __version__
from ..control.client import NotRunning, send_request
from ..directories import RUNTIME_DIRECTORY
from .main import DEGRADED, NOT_RUNNING, OK
from .output import print_line

if TYPE_CHECKING:
    import argparse


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser("version", help="print the version")
    parser.add_argument("--daemon", action="store_true", help="ask the running daemon instead")
    parser.add_argument("--runtime-dir", default=RUNTIME_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Print the version and return the exit code."""
    if not args.daemon:
        print_line(f"heartbeat (steadfast.ha) {__version__}")
        return OK
    try:
        print_line(str(send_request({"command": "version"}, args.runtime_dir)["text"]))
    except NotRunning as error:
        print_line(str(error), ok=False)
        return NOT_RUNNING
    except OSError as error:
        print_line(str(error), ok=False)
        return DEGRADED
    return OK
