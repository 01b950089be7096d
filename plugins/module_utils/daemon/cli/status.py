# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``status``: shows groups, peers and problems as a table or as JSON, once or repeatedly."""

from __future__ import annotations

import json
import sys
import time
from typing import TYPE_CHECKING, Any

from ..control.client import NotRunning, send_request
from ..directories import RUNTIME_DIRECTORY
from .main import CONFLICT, DEGRADED, NOT_RUNNING, OK
from .output import print_line

if TYPE_CHECKING:
    import argparse
    from collections.abc import Sequence

_GROUP_HEADERS = ("GROUP", "HOLDER", "STATE HERE", "SINCE", "PREFERRED", "ADDRESSES")


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "status",
        help="show groups, peers and problems",
        description="Exit code 0: every group is served by one node and could move; 1: not so, and a line that"
        " begins with 'problem:' says why; 3: not running; 4: two machines have one address or one service.",
    )
    parser.add_argument("--json", action="store_true", help="print the reply as it is (schema_version 1), one object")
    parser.add_argument("--watch", nargs="?", type=float, const=1.0, metavar="SECONDS", help="repeat, every second")
    parser.add_argument("--runtime-dir", default=RUNTIME_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Print once, or until interrupted; returns the last exit code."""
    while True:
        code = _print_status(args)
        if args.watch is None:
            return code
        time.sleep(max(0.1, args.watch))


def _print_status(args: argparse.Namespace) -> int:
    clear = "\x1b[H\x1b[J" if args.watch is not None and not args.json and sys.stdout.isatty() else ""
    try:
        report = send_request({"command": "status"}, args.runtime_dir)
    except NotRunning as error:
        if args.json:
            print_line(json.dumps({"schema_version": 1, "state": "stopped"}))
        else:
            print_line(f"{clear}{error}", ok=False)
        return NOT_RUNNING
    except OSError as error:
        print_line(str(error), ok=False)
        return DEGRADED
    print_line(json.dumps(report) if args.json else clear + format_report(report))
    return compute_exit_code(report)


def compute_exit_code(report: dict[str, Any]) -> int:
    """Return the exit code for a status report: healthy, degraded or conflict."""
    problems = report["problems"]
    if any(problem["conflict"] for problem in problems):
        return CONFLICT
    return DEGRADED if problems else OK


def format_report(report: dict[str, Any]) -> str:
    """Format the status report as text: tables of groups and peers, then problems and warnings."""
    head = (
        f"{report['node']}: {report['state']}, up {_format_duration(report['uptime_ms'])}, "
        f"generation {report['generation']},"
        f" dialect {report['dialect']}, resources {report['rscstatus']}, version {report['version']}"
    )
    groups = [
        (
            group["key"],
            group["holder"] or "none",
            group["state"],
            _format_duration(group["since_ms"]),
            group["preferred"],
            ", ".join(group["addresses"]),
            ", ".join(f"{service['name']} {service['state']}" for service in group.get("services", ())),
        )
        for group in report["groups"]
    ]
    peers = [
        (
            peer["name"],
            peer["state"],
            _format_last_heard(peer["last_heard_ms"]),
            f"{peer['dead_ms']} ms",
            " ".join(f"{link['name']}:{link['state']}" for link in peer["links"]) or "-",
            peer["dialect"],
        )
        for peer in report["peers"]
    ]
    peers += [(ping["name"], ping["state"], "-", "-", "ping node", "-") for ping in report["pings"]]
    parts = [
        head,
        _format_columns((*_GROUP_HEADERS, "SERVICES HERE" if any(row[-1] for row in groups) else ""), groups),
        _format_columns(("PEER", "STATE", "HEARD", "DEAD AFTER", "LINKS", "DIALECT"), peers),
    ]
    checks = [
        (check["name"], group["key"], check["state"], check["error"])
        for group in report["groups"]
        for check in group.get("checks", ())
    ]
    if checks:
        parts.append(_format_columns(("HEALTH CHECK", "GROUP", "STATE HERE", "LAST ERROR"), checks))
    if report.get("network_answers_arp"):
        parts.append("network_answers_arp is on: a silent peer counts as off unless it answers a ping")
    move = report.get("last_move")
    if move:
        parts.append(f"last move, {_format_duration(move['ago_ms'])} ago: {move['why']} [{move['code']}]")
    for group in report["groups"]:
        if wait_ms := group.get("failback_in_ms"):
            parts.append(f"failback: {group['key']} may return to {group['preferred']} in {_format_duration(wait_ms)}")
    parts += [f"fencing: {item['why']}" for item in report.get("fencing", [])]
    parts += [f"duplicate address: {item['why']}" for item in report.get("duplicates", [])]
    parts += [f"files differ: {item['why']}" for item in report.get("differences", [])]
    printed = {item["why"] for item in (*report.get("duplicates", ()), *report.get("differences", ()))}
    parts += [f"problem: {item['why']}" for item in report.get("problems", []) if item["why"] not in printed]
    for node in report.get("drained", []):
        parts.append(f"warning: {node} is drained, and takes no group. To end that, run there: hbctl undrain")
    if report.get("monitoring_paused"):
        parts.append("warning: monitoring is paused, so a dead service is not restarted. To go on: hbctl resume")
    for failure in report.get("failed_scripts", []):
        parts.append(f"warning: {failure['script']} (user {failure['user']}) has failed: {failure['detail']}")
    parts += [f"warning: {text}" for text in report.get("warnings", [])]
    return "\n\n".join(parts)


def _format_columns(headers: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    lines: list[Sequence[str]] = [headers, *rows]
    widths = [max(len(line[column]) for line in lines) for column in range(len(headers))]
    return "\n".join("  ".join(text.ljust(width) for text, width in zip(line, widths)).rstrip() for line in lines)


def _format_last_heard(last_heard_ms: Any) -> str:
    return "never" if last_heard_ms is None else f"{last_heard_ms} ms ago"


def _format_duration(milliseconds: int) -> str:
    seconds = milliseconds // 1000
    if seconds < 60:
        return f"{milliseconds / 1000:.1f} s"
    if seconds < 3600:
        return f"{seconds // 60} min {seconds % 60} s"
    if seconds < 86400:
        return f"{seconds // 3600} h {seconds % 3600 // 60} min"
    return f"{seconds // 86400} d {seconds % 86400 // 3600} h"
