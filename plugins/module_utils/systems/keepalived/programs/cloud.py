# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a cloud address routed to the master."""

from __future__ import annotations

import contextlib
import fcntl
import os
import subprocess
import sys
import time

from ....programs.cloud_calls import DEFAULT_INTERVAL_S, CallSchedule
from ....programs.user_commands import ROUTED_ELSEWHERE, ask_status_command, run_user_command
from ....trust.commands import describe_unsafe_command
from .ip import run_ip
from .records import RESULTS_DIR, load_record, report_result, save_record
from .words import decode_word

POLL_SECONDS = 0.5
# After so long without a run of "cloud", keepalived hangs or has other commands.
STALE_SECONDS = 4


def start_assigning(options: dict[str, str], words: list[str]) -> int:
    """On the master, start "assign" in a unit outside of keepalived and its sandbox. This runs each second."""
    name = options["id"]
    # The lock is taken while "assign" runs. Verify reports any other error as a missing result.
    with contextlib.suppress(OSError, subprocess.TimeoutExpired):
        _remove_stale_route(options["table"])
        save_record(f"{name}.job", {"options": options, "words": words, "time": time.monotonic()})
        with open(f"{RESULTS_DIR}/{name}.lock", "wb") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            save_record(name, {})
        if _is_master(options):
            unit = [
                f"--unit=steadfast-cloud-{name}",
                "--description=Route the cloud address of keepalived to this node",
            ]
            command = [sys.executable, "-IS", sys.argv[0], "assign", f"id={name}", "--"]
            if reason := describe_unsafe_command(command):
                report_result(name, "cloud address", {"error": f"steadfast-run is not started: {reason}"})
                return 0
            command = ["systemd-run", "--quiet", "--collect", "--no-block", *unit, *command]
            subprocess.run(command, timeout=3, check=False)  # noqa: S603 - the rule was asked above
    return 0


def keep_assigned(arguments: dict[str, str], _words: list[str]) -> int:
    """Call the provider as long as this node is master."""
    name = arguments["id"]
    options, assign, status = _load_job(name)
    timeout_s = float(options["timeout"])
    interval_s = float(options.get("repeat", DEFAULT_INTERVAL_S))

    def is_wanted() -> bool:
        is_fresh = time.monotonic() - load_record(f"{name}.job").get("time", 0) < STALE_SECONDS
        return is_fresh and _load_job(name) == (options, assign, status) and _is_master(options)

    with open(f"{RESULTS_DIR}/{name}.lock", "wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        schedule = CallSchedule(interval_s, time.monotonic(), has_status=bool(status))
        while is_wanted():
            kind, due = schedule.get_next_call()
            if time.monotonic() < due:
                time.sleep(POLL_SECONDS)
            elif kind == "assign":
                error = run_user_command(assign, "root", timeout_s, is_wanted=is_wanted)
                report_result(name, "cloud address", {"error": error and f"assign_command fails: {error}"})
                schedule.note_assignment(time.monotonic(), has_succeeded=not error)
            else:
                error = ask_status_command(status, timeout_s, is_wanted)
                report_result(name, "cloud address", {"error": error})
                if error in ("", ROUTED_ELSEWHERE):
                    schedule.note_route(time.monotonic(), is_here=not error)
                else:
                    schedule.note_unknown_route(time.monotonic())
    return 0


def _load_job(name: str) -> tuple[dict[str, str], list[str], list[str]]:
    """Return the options, the assign command and the status command."""
    job = load_record(f"{name}.job")
    separator = job["words"].index("+")
    words = list(map(decode_word, job["words"]))
    return job["options"], words[:separator], words[separator + 1 :]


def _is_master(options: dict[str, str]) -> bool:
    # keepalived has a route in this table while it is master. No rule leads to the table.
    return bool(run_ip("route", "show", "table", options["table"]))


def _remove_stale_route(table: str) -> None:
    # keepalived may leave the route of a crashed daemon. A new one cannot be master before this script has run once.
    former = load_record(table).get("daemon")
    if former != os.getppid():
        save_record(table, {"daemon": os.getppid()})
        if former and load_record(table).get("daemon") != former:
            run_ip("route", "flush", "table", table)
