# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``run``: the daemon, in the foreground."""

from __future__ import annotations

import argparse
import gc
from typing import Any

from ...programs.bytecode import enable_cache
from ..directories import CONFIG_DIRECTORY, RUNTIME_DIRECTORY, STATE_DIRECTORY


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "run",
        help="run the daemon in the foreground",
        description="SIGTERM hands over and ends, SIGHUP reads the configuration again, SIGUSR1 and SIGUSR2 change"
        " the debug level.",
    )
    parser.add_argument("--config-dir", default=CONFIG_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.add_argument("--state-dir", default=STATE_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.add_argument("--runtime-dir", default=RUNTIME_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.add_argument("--node-name", metavar="NAME", help="default: nodeinfo in the config directory, or uname -n")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Load the daemon, and return the exit code of :func:`.start.start_daemon`."""
    gc.disable()  # until all modules are loaded, because they leave no garbage
    enable_cache(args.state_dir)
    from .start import start_daemon  # noqa: PLC0415  # from the cache

    return start_daemon(args)
