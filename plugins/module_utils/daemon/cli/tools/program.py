# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``heartbeat`` with the C daemon's options."""

from __future__ import annotations

import contextlib
import getopt
import os
import signal
import subprocess
import time

from ...config.directives import DIRECTIVES
from ...config.load import read_node_name
from ...control.client import find_daemon_pid, send_request
from ...directories import RUNTIME_DIRECTORY
from .call import VERSION, Call, Result

_USAGE = (
    "Usage: heartbeat [-s status | -k stop | -r reload | -V version | -D defaults]. Without an option it starts the "
    "service. To run the daemon in the foreground, use 'hbctl run'. For -d and -l, set debug and realtime in ha.cf"
)


def run(call: Call) -> Result:
    """Run the action of the first option: start, status, stop, reload, version or defaults."""
    try:
        options, rest = getopt.gnu_getopt(call.arguments, "skrRVD")
    except getopt.GetoptError:
        return Result(2, message=_USAGE)
    if rest:
        return Result(2, message=_USAGE)
    option = options[0][0] if options else ""
    if option == "-V":
        return Result(0, (VERSION,))
    if option == "-D":
        rows = (f"{name:24} {item.default}" for name, item in DIRECTIVES.items() if item.default)
        return Result(0, (f"{'Directive':24} Default", "-" * 80, *rows))
    action = {"": _start_daemon, "-s": _report_status, "-k": _stop_daemon, "-r": _reload_daemon, "-R": _reload_daemon}[
        option
    ]
    return action(call, find_daemon_pid(call.runtime_directory))


def _report_status(call: Call, pid: int | None) -> Result:
    if pid is None:
        return Result(3, ("heartbeat is stopped. No process",))
    names = f"{os.uname().nodename} [{read_node_name(call.config_directory)}]"
    return Result(0, (f"heartbeat OK [pid {pid} et al] is running on {names}...",))


def _start_daemon(call: Call, pid: int | None) -> Result:
    if pid is not None:
        return Result(0, message=f"heartbeat: already running [pid {pid}].")
    if not _is_service(call):
        return Result(1, message="heartbeat is not running, and it is not a systemd service here. Use 'hbctl run'")
    return Result(_run_systemctl("start"))


def _stop_daemon(call: Call, pid: int | None) -> Result:
    message = "INFO: Heartbeat already stopped." if pid is None else ""
    if _is_service(call):  # after a signal, systemd would start it again
        code = _run_systemctl("stop")
        if code:
            return Result(code)
        pid = find_daemon_pid(call.runtime_directory)  # one that was started by hand
    if pid is not None:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGTERM)
        while _is_running(pid):
            time.sleep(0.05)
    return Result(0, message=message)


def _is_running(pid: int) -> bool:
    """Return whether a process runs. One that has ended stays in /proc as a zombie until its parent notices."""
    try:
        with open(f"/proc/{pid}/stat", "rb") as status:
            return status.read().rpartition(b")")[2].split()[0] != b"Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def _reload_daemon(call: Call, pid: int | None) -> Result:
    if pid is None:
        return _start_daemon(call, pid)  # as the C daemon does
    reply = send_request({"command": "reload"}, call.runtime_directory, 30.0)
    return Result(0 if reply["ok"] else 6, message="\n".join([*reply["diagnostics"], reply["text"]]))


def _is_service(call: Call) -> bool:
    return call.runtime_directory == RUNTIME_DIRECTORY and os.path.isdir("/run/systemd/system")


def _run_systemctl(verb: str) -> int:
    return subprocess.run(["systemctl", verb, "heartbeat.service"], check=False).returncode  # noqa: S603, S607 - from the caller's PATH
