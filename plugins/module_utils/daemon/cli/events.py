# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``events``: prints the recent events, and optionally follows new ones."""

from __future__ import annotations

import json
from datetime import datetime, timezone
from typing import TYPE_CHECKING, Any

from ..control.client import NotRunning, follow_events, send_request
from ..directories import RUNTIME_DIRECTORY
from .main import DEGRADED, NOT_RUNNING, OK
from .output import print_line

if TYPE_CHECKING:
    import argparse
    from collections.abc import Iterator


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "events",
        help="show recent events and their reasons",
        description="Print the last events (at most 256) that the running daemon remembers, oldest first.",
    )
    parser.add_argument("--follow", action="store_true", help="print new events until interrupted")
    parser.add_argument("--json", action="store_true", help="one JSON object per line (schema_version 1)")
    parser.add_argument("--runtime-dir", default=RUNTIME_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Print the events. Return 0, or 3 if the daemon does not run or exits during ``--follow``, or 1 for other
    errors.
    """
    try:
        for event in _fetch_events(args):
            print_line(json.dumps(event) if args.json else format_event(event))
    except NotRunning as error:
        print_line(str(error), ok=False)
        return NOT_RUNNING
    except (OSError, ValueError) as error:
        print_line(str(error), ok=False)
        return DEGRADED
    return NOT_RUNNING if args.follow else OK


def format_event(event: dict[str, Any]) -> str:
    """Format an event as one line, in local time."""
    local_time = datetime.fromtimestamp(event["unix_ms"] / 1000, tz=timezone.utc).astimezone()
    stamp = local_time.strftime("%Y-%m-%d %H:%M:%S.") + f"{event['unix_ms'] % 1000:03d}"
    return f"{stamp}  {event['number']:>5}  {event['kind']:<9}  {event['why']} [{event['event']}]"


def _fetch_events(args: argparse.Namespace) -> Iterator[dict[str, Any]]:
    if not args.follow:
        yield from send_request({"command": "events"}, args.runtime_dir)["events"]
        return
    stream = follow_events(args.runtime_dir)
    for reply in stream:
        yield from reply["events"]
        break
    yield from stream
