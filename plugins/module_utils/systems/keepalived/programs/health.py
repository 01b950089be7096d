# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One try of a health check. keepalived counts fall and rise."""

from __future__ import annotations

import contextlib
import os
import time

from ....programs.user_commands import run_user_command
from .peers import NOTICE, NOTICE_SECONDS, find_dead_peers, list_addresses, open_listeners, receive, send_notice
from .records import RESULTS_DIR, load_record, report_result
from .words import decode_word


def check_health(options: dict[str, str], words: list[str]) -> int:
    """Return 1 if keepalived has to count a failure, or 0."""
    command = list(map(decode_word, words))
    title = f"health check {command[0]}, user {options['user']}"
    is_for_all_nodes = options["primary_only"] == "false"
    listeners = open_listeners(options)
    started = time.monotonic()
    error = run_user_command(command, options["user"], float(options["timeout"]), environment=os.environ)
    # A busy replica must not pass for the primary.
    if is_for_all_nodes and _is_served(options["id"], command, error):
        error = ""
    if not error:
        report_result(
            options["id"],
            title,
            {"error": "", "daemon": os.getppid(), "started": started, "counts_from": 0, "may_stay": True},
        )
        if is_for_all_nodes and os.path.exists(decode_word(options.get("drain", ""))):
            _tell_peers(options, started)
        return 0
    last = load_record(options["id"])
    if last.get("daemon") != os.getppid():
        last = {"counts_from": started + float(options["start_period"]), "may_stay": False, "has_passed": False}
    send_notice(options)
    router_id = bytes([int(options["router_id"])])
    packets = receive(listeners, options, started + 4 * NOTICE_SECONDS)
    successors = list_addresses(options["peers"])
    successors -= {sender for sender, packet in packets if packet == NOTICE + router_id}
    # A former primary that is cut off cannot know whether there is a new one.
    if is_for_all_nodes:
        successors -= find_dead_peers(successors)
    is_starting = started < last["counts_from"]
    # A former primary may keep the address until there is a new one. A replica never gets it.
    stays = not successors and (last["may_stay"] or is_for_all_nodes)
    if is_starting or stays:
        packets |= receive(listeners, options, started + float(options["listen"]))
    # While another node is master, this one must not take the address.
    has_other_master = any(packet[1:2] == router_id for _sender, packet in packets)
    is_excused = (is_starting or stays) and not has_other_master
    report_result(
        options["id"],
        title,
        {
            "error": error,
            "daemon": os.getppid(),
            "started": started,
            "counts_from": last["counts_from"] if is_starting and is_excused else 0,
            "may_stay": last["may_stay"] and not has_other_master,
            "is_excused": is_excused,
            "has_passed": last.get("has_passed", True),
        },
    )
    _tell_peers(options, started)
    # Without a record, the start period would never end.
    return int(not (is_excused and load_record(options["id"]).get("daemon") == os.getppid()))


def _is_served(name: str, command: list[str], error: str) -> bool:
    """Return whether the try has passed, or the service is only busy."""
    path = f"{RESULTS_DIR}/{name}.busy"
    if not error:
        with contextlib.suppress(OSError):
            os.unlink(path)
        return True
    from ....programs.busy_service import is_check_excused  # noqa: PLC0415 - a try that passes does not load it

    return is_check_excused(command, error, path)


def _tell_peers(options: dict[str, str], started: float) -> None:
    """Repeat the notice in the background, until the next try has a result."""
    if os.fork():
        return
    deadline = time.monotonic() + float(options["period"]) + float(options["timeout"]) + float(options["listen"])
    while time.monotonic() < deadline and load_record(options["id"]).get("started") == started:
        send_notice(options)
        time.sleep(NOTICE_SECONDS)
    os._exit(0)
