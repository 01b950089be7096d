# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``hbctl migrate``: prints the configuration as variables of the role pacemaker. Changes nothing."""

from __future__ import annotations

import argparse
import glob
import json
import os
import sys
from typing import Any

from ...parsing.text import decode_text
from ..config.load import HA_CF, HARESOURCES
from ..config.resolve import RESOURCE_D
from ..directories import CONFIG_DIRECTORY
from ..migrate.conversion import Conversion
from ..migrate.pacemaker import convert_files
from ..migrate.yaml_text import format_document

OK = 0
BAD_CONFIGURATION = 6
TARGETS = {"pacemaker": convert_files}
SCHEMA_VERSION = 1


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "migrate",
        help="turn ha.cf and haresources into variables of another role",
        description="Print the configuration as variables of the role pacemaker, with the result for each line: kept, "
        "mapped or dropped, and why. Reads two files and changes nothing. Exit code 6 if they are not valid.",
    )
    parser.add_argument("--to", required=True, choices=sorted(TARGETS), help="the role to convert for")
    parser.add_argument(
        "--config-dir", default=CONFIG_DIRECTORY, metavar="DIR", help="where the files are (default: %(default)s)"
    )
    parser.add_argument("--json", action="store_true", help="print variables and results as one JSON object")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Convert the files and print the result. Return the exit code: 0, or 6 if the files are invalid."""
    texts = []
    for name in (HA_CF, HARESOURCES):
        path = os.path.join(args.config_dir, name)
        try:
            with open(path, "rb") as file:
                texts.append(decode_text(file.read()))
        except OSError as error:
            sys.stderr.write(f"{path}: error: {error.strerror}\n")
            return BAD_CONFIGURATION
    paths = glob.glob(os.path.join(glob.escape(args.config_dir), RESOURCE_D, "*"))
    scripts = [os.path.basename(path) for path in paths if os.access(path, os.X_OK)]
    conversion = TARGETS[args.to](texts[0], texts[1], scripts)
    for diagnostic in conversion.diagnostics:
        sys.stderr.write(f"{os.path.join(args.config_dir, '')}{diagnostic}\n")
    if not conversion.variables:
        return BAD_CONFIGURATION
    sys.stdout.write(format_json(conversion) if args.json else format_yaml(conversion, args.to))
    return OK


def format_json(conversion: Conversion) -> str:
    """Return the conversion as JSON, schema version 1."""
    report = {
        "schema_version": SCHEMA_VERSION,
        "variables": conversion.variables,
        "fates": [result.to_json() for result in conversion.lines],
    }
    return json.dumps(report, ensure_ascii=True) + "\n"


def format_yaml(conversion: Conversion, target: str) -> str:
    """Return the variables as a YAML file, with the result for each line in comments above them."""
    comments = [
        f"Variables of the role {target}, made from ha.cf and haresources: to be reviewed before they are used.",
        "",
        "Heartbeat ran without fencing. A cluster that can't fence loses data when a node fails badly, so the role",
        "refuses to start without it: declare pacemaker_fence_devices (or say pacemaker_without_fencing, in words).",
        "",
    ]
    manual_steps = [result for result in conversion.lines if result.needs_action]
    if manual_steps:
        comments += ["Left to do:", *(f"  {result.format_line()}" for result in manual_steps), ""]
    comments += ["What became of every line:", *(f"  {result.format_line()}" for result in conversion.lines)]
    return format_document(conversion.variables, comments)
