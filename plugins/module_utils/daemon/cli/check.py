# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``check``: validates the configuration with the daemon's own parser.

It works on any machine. Without ``--live``, an unknown interface or node name is only a warning.
"""

from __future__ import annotations

import argparse
import json
import os
import sys
from typing import Any

from ..config.fingerprint import hash_cluster_settings, hash_configuration
from ..config.live import check_directory
from ..config.load import LoadResult
from ..config.this_machine import ThisMachine
from ..directories import CONFIG_DIRECTORY

#: exit codes; 6 as the C daemon's
OK = 0
BAD_CONFIGURATION = 6
SCHEMA_VERSION = 1


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "check",
        help="check ha.cf, authkeys and haresources",
        description="Check the three configuration files. Every error is on standard error, as file:line:column. "
        "Exit code 0 if they are valid, 6 if not.",
    )
    parser.add_argument(
        "--config-dir", default=CONFIG_DIRECTORY, metavar="DIR", help="where the files are (default: %(default)s)"
    )
    parser.add_argument(
        "--node-name",
        metavar="NAME",
        help="check for the node of this name, which must be in ha.cf (default: this machine's name, which may be "
        "missing there unless --live is given)",
    )
    parser.add_argument(
        "--live",
        action="store_true",
        help="the files are for this machine: its name, interfaces, services and addresses must fit",
    )
    parser.add_argument("--json", action="store_true", help="print the result as one JSON object")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Check the configuration and print the result. Return 0 if it is valid, else 6."""
    result = check_directory(args.config_dir, args.node_name, live=args.live, machine=ThisMachine(args.config_dir))
    for diagnostic in result.diagnostics:
        _write_line(sys.stderr, str(diagnostic))
    if args.json:
        _write_line(sys.stdout, json.dumps(as_dict(result, args.config_dir), ensure_ascii=True))
    else:
        valid = result.configuration is not None
        _write_line(sys.stdout if valid else sys.stderr, format_summary(result, args.config_dir))
    return OK if result.configuration is not None else BAD_CONFIGURATION


def format_summary(result: LoadResult, directory: str) -> str:
    """Return the last line of the output: whether the configuration is valid, with counts."""
    errors = len(result.errors())
    warnings = len(result.warnings())
    warning_count = _format_count(warnings, "warning")
    if result.configuration is None:
        return f"{directory}: {_format_count(errors, 'error')}, {warning_count}; the configuration is not valid"
    settings = result.configuration.settings
    nodes = _format_count(len(settings.nodes), "node")
    groups = _format_count(len(result.configuration.groups), "group")
    return f"{directory}: the configuration is valid ({nodes}, {groups}; {warning_count})"


def as_dict(result: LoadResult, directory: str) -> dict[str, Any]:
    """Return the result as JSON values, schema version 1. The hashes are null when the configuration is not valid."""
    configuration = result.configuration
    return {
        "schema_version": SCHEMA_VERSION,
        "config_dir": os.path.abspath(directory),
        "ok": configuration is not None,
        "errors": len(result.errors()),
        "warnings": len(result.warnings()),
        "diagnostics": [item.as_dict() for item in result.diagnostics],
        "configuration_hash": hash_configuration(configuration) if configuration is not None else None,
        "cluster_hash": hash_cluster_settings(configuration) if configuration is not None else None,
    }


def _format_count(number: int, noun: str) -> str:
    return f"{number} {noun}" if number == 1 else f"{number} {noun}s"


def _write_line(stream: Any, line: str) -> None:
    # a terminal without UTF-8 must not turn a finding about Chinese text into a traceback
    encoding = getattr(stream, "encoding", None) or "utf-8"
    stream.write(line.encode(encoding, "backslashreplace").decode(encoding) + "\n")
