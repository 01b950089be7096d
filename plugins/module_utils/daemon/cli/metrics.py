# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``metrics``: prints Prometheus metrics, writes them to a file for node_exporter, or serves them over HTTP.

This is always a separate process. The daemon only returns numbers on request.
"""

from __future__ import annotations

import argparse
import contextlib
import os
import time
from typing import TYPE_CHECKING, Any

from ..control.client import NotRunning, send_request
from ..control.metrics import render_down_page, render_metrics
from ..directories import RUNTIME_DIRECTORY
from ..host.paths import open_path
from .main import DEGRADED, NOT_RUNNING, OK
from .output import print_line

if TYPE_CHECKING:
    from collections.abc import Callable

FILE_NAME = "heartbeat.prom"


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "metrics",
        help="export metrics for Prometheus",
        description="Print metrics in Prometheus text format; hb_up is 0 when the daemon does not answer. Exit code 0:"
        " printed or written, 3: the daemon does not run (after the page with hb_up 0).",
    )
    output = parser.add_mutually_exclusive_group()
    output.add_argument(
        "--textfile", metavar="DIR", help=f"write DIR/{FILE_NAME}, for node_exporter's textfile collector"
    )
    output.add_argument(
        "--listen", type=_parse_listen_address, metavar="ADDRESS:PORT", help="serve /metrics over HTTP until ended"
    )
    parser.add_argument("--every", type=float, metavar="SECONDS", help="with --textfile: repeat at this interval")
    parser.add_argument("--runtime-dir", default=RUNTIME_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Export the metrics. Return 0, or 1 if they cannot be written, or 3 if the daemon does not run."""
    if args.listen is not None:
        from .metrics_http import serve  # noqa: PLC0415 - an HTTP server is slow to import

        return serve(args.listen, lambda: fetch_page(args.runtime_dir)[1])
    if args.textfile is None:
        running, text = fetch_page(args.runtime_dir)
        print_line(text.rstrip("\n"))
        return OK if running else NOT_RUNNING
    return _export_textfile(args.textfile, args.every, lambda: fetch_page(args.runtime_dir))


def fetch_page(runtime_directory: str) -> tuple[bool, str]:
    """Return whether the daemon answered, and the metrics page. A daemon that hangs counts as down."""
    try:
        return True, render_metrics(send_request({"command": "metrics"}, runtime_directory))
    except NotRunning:
        return False, render_down_page()
    except (OSError, KeyError, TypeError, ValueError) as error:
        print_line(f"cannot read the metrics from the daemon: {error!r}", ok=False)
        return False, render_down_page()


def write_textfile(directory: str, text: str) -> None:
    """Replace the file in one step, so that the collector never reads half of it. Raises OSError."""
    parent = open_path(directory, os.O_PATH | os.O_DIRECTORY)
    temporary = f".{FILE_NAME}.{os.urandom(4).hex()}"
    try:
        descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600, dir_fd=parent)
        with os.fdopen(descriptor, "w", encoding="utf-8", errors="replace") as stream:
            stream.write(text)
            os.fchmod(descriptor, 0o644)  # the collector runs as another user
        os.replace(temporary, FILE_NAME, src_dir_fd=parent, dst_dir_fd=parent)
    finally:
        with contextlib.suppress(OSError):
            os.unlink(temporary, dir_fd=parent)
        os.close(parent)


def _export_textfile(directory: str, every_s: float | None, get_page: Callable[[], tuple[bool, str]]) -> int:
    while True:
        start_s = time.monotonic()
        running, text = get_page()
        code = OK if running else NOT_RUNNING
        try:
            write_textfile(directory, text)
        except OSError as error:
            print_line(f"cannot write into {directory}: {error.strerror}", ok=False)
            code = DEGRADED
        if every_s is None:
            return code
        time.sleep(max(0.1, every_s - (time.monotonic() - start_s)))


def _parse_listen_address(text: str) -> tuple[str, int]:
    host, colon, port = text.rpartition(":")
    if not colon or not port.isdigit() or not 0 <= int(port) <= 65535:
        raise argparse.ArgumentTypeError(f"'{text}' is not ADDRESS:PORT, as in 127.0.0.1:9694 or [::1]:9694")
    return host.strip("[]"), int(port)
