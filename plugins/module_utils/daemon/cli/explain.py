# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``explain``: shows why a group came to this node or left it, with the events around the decision."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..control.client import NotRunning, send_request
from ..directories import RUNTIME_DIRECTORY
from .events import format_event
from .main import DEGRADED, NOT_RUNNING, OK
from .output import print_line

if TYPE_CHECKING:
    import argparse
    from collections.abc import Sequence

#: Kinds that are the decision about a group itself.
MOVES = ("taken", "given", "released", "kept", "conflict")
#: Decisions of the kind ``failed``.
RECOVERIES = ("check-restart", "service-gave-up")
#: Events within this time of the decision are shown with it (ms).
BEFORE_MS = 10_000
AFTER_MS = 5_000


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "explain",
        help="show why the last move happened",
        description="Explain the last decision about a group, or the event of a number that 'events' shows.",
    )
    parser.add_argument("group", nargs="?", metavar="GROUP", help="only decisions about this group")
    parser.add_argument("--event", type=int, metavar="N", help="explain this event instead")
    parser.add_argument("--runtime-dir", default=RUNTIME_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Print the explanation. Return 0, or 1 if there is nothing to explain, or 3 if the daemon does not run."""
    try:
        events = send_request({"command": "events"}, args.runtime_dir)["events"]
    except NotRunning as error:
        print_line(str(error), ok=False)
        return NOT_RUNNING
    except OSError as error:
        print_line(str(error), ok=False)
        return DEGRADED
    index = find_event(events, args.group, args.event)
    if index is None:
        print_line("there is no such event in the daemon's memory; the journal reaches further back", ok=False)
        return DEGRADED
    print_line(format_explanation(events, index))
    return OK


def find_event(events: Sequence[dict[str, Any]], group: str | None, number: int | None) -> int | None:
    """Return the index of the event with this number. Without a number, find the last decision (about the group)."""
    for index in range(len(events) - 1, -1, -1):
        event = events[index]
        if number is not None:
            if event["number"] == number:
                return index
        elif (event["kind"] in MOVES or event["event"] in RECOVERIES) and (group is None or _is_about(event, group)):
            return index
    return None


def _is_about(event: dict[str, Any], group: str) -> bool:
    """Return whether an event is about a group, given by its key or by its first address."""
    key = event["group"] or ""
    first = key.partition("/")[0]
    return group in (key, first) or first.endswith(f"::{group}")


def format_explanation(events: Sequence[dict[str, Any]], index: int) -> str:
    """Return the decision as a sentence, its facts, and the events around it."""
    event = events[index]
    facts = ", ".join(f"{name}={value}" for name, value in sorted(event["facts"].items()) if value)
    context_lines = [
        f"{'>' if other is event else ' '} {format_event(other)}"
        for other in events
        if -BEFORE_MS <= other["unix_ms"] - event["unix_ms"] <= AFTER_MS
    ]
    return "\n".join([f"{event['why']} [{event['event']}]", f"decided by {event['node']}; {facts}", "", *context_lines])
