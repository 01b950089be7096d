# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``tool``: a command of Linux-HA heartbeat. The scripts at the original paths call this."""

from __future__ import annotations

import argparse
import importlib
from typing import Any

from ..directories import RUNTIME_DIRECTORY
from . import tools
from .output import print_line
from .tools.call import Call, Result

#: tool -> module of the package tools. Only one is imported: monitoring calls cl_status often.
_MODULES = {
    "cl_status": "cl_status",
    "hb_standby": "moves",
    "hb_takeover": "moves",
    "hb_addnode": "nodes",
    "hb_delnode": "nodes",
    "heartbeat": "program",
    "ResourceManager": "resource_manager",
}


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser("tool", help="run a command of Linux-HA heartbeat, such as cl_status")
    for name, directory in (("config", "/etc/ha.d"), ("runtime", RUNTIME_DIRECTORY), ("state", "/var/lib/heartbeat")):
        parser.add_argument(f"--{name}-dir", default=directory, metavar="DIR", help="default: %(default)s")
    parser.add_argument("--relayed", action="store_true", help="hb_addnode, hb_delnode: do not notify other nodes")
    parser.add_argument("name", metavar="NAME", help=", ".join(_MODULES))
    parser.add_argument("arguments", nargs=argparse.REMAINDER, metavar="ARGUMENT")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Run a Linux-HA tool, print its output and return its exit code."""
    call = Call(args.name, args.arguments, args.config_dir, args.runtime_dir, args.state_dir, args.relayed)
    module = importlib.import_module(f".{_MODULES.get(call.name, 'retired')}", tools.__name__)
    try:
        result: Result = module.run(call)
    except OSError as error:
        result = Result(1, message=f"{call.name}: {error}")
    if result.lines:
        print_line("\n".join(result.lines))
    if result.message:
        print_line(result.message, ok=False)
    return result.code
