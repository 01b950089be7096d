# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's background process.

It runs the package proxy and the power service on the addresses of the bridges. It ends faults at their deadline,
and restarts machines that reboot. It exits when the lab is removed.
"""

from __future__ import annotations

import errno
import json
import os
import select
import signal
import socket
import sys
import threading
import time
from types import FrameType

from . import netns, other_images, process, state
from .agent_process import get_pid_file, hash_source, read_pid_file
from .cache import CacheServer, PackageCache
from .errors import LabError, log_progress
from .inventory import POWER_PORT
from .lab import Lab
from .nodes import PACKAGE_PORT
from .power_service import PowerServer

POLL_SECONDS = 0.25


def serve(lab: Lab) -> None:
    """Run until SIGTERM or until the lab is gone."""
    identity = lab.identity
    plan = lab.state.plan
    stopping = threading.Event()

    def handle_signal(number: int, frame: FrameType | None) -> None:
        stopping.set()

    signal.signal(signal.SIGTERM, handle_signal)
    signal.signal(signal.SIGINT, handle_signal)

    def open_listeners() -> list[tuple[socket.socket, socket.socket]]:
        return [
            (_open_listener(network.router, PACKAGE_PORT), _open_listener(network.router, POWER_PORT))
            for network in plan.networks
        ]

    if plan.is_twin:
        cache = PackageCache(hosts=frozenset(plan.package_sources), tunnels=frozenset(plan.package_sources))
    else:
        cache = PackageCache(is_open=lab.state.image.startswith(other_images.PREFIX))
    for packages, power in netns.call_inside(netns.get_path(identity.netns), open_listeners):
        power_server = PowerServer(power, lab.state.power_token, lambda: Lab.open(identity.lab, identity.root))
        for server in (CacheServer(packages, cache), power_server):
            threading.Thread(target=server.serve_forever, daemon=True).start()

    agent_info = {"pid": os.getpid(), "started": process.read_start_time(os.getpid()), "code": hash_source()}
    state.write_private(get_pid_file(identity), json.dumps(agent_info) + "\n")
    log_progress(f"agent {os.getpid()} serves lab {identity.lab}")
    cache.trim()
    watched: dict[tuple[int, int], int] = {}
    try:
        while not stopping.is_set():
            _wait_for_exit(stopping, watched)
            if not netns.exists(identity.netns) or read_pid_file(identity).get("pid") != os.getpid():
                log_progress("the lab is gone, or has another agent")
                return
            try:
                _supervise_lab(Lab.open(identity.lab, identity.root), watched)
            except (LabError, OSError) as error:
                log_progress(f"{type(error).__name__}: {error}")
    finally:
        if read_pid_file(identity).get("pid") == os.getpid():
            get_pid_file(identity).unlink(missing_ok=True)


def _open_listener(address: str, port: int) -> socket.socket:
    """Return a listening socket. Retry for 5 s, because the agent of a removed lab may still have the port."""
    deadline = time.monotonic() + 5
    while True:
        try:
            return socket.create_server((address, port))
        except OSError as error:
            if error.errno != errno.EADDRINUSE or time.monotonic() > deadline:
                raise
            time.sleep(POLL_SECONDS)


def _wait_for_exit(stopping: threading.Event, watched: dict[tuple[int, int], int]) -> None:
    """Sleep for one round, or until a watched machine's init ends."""
    if not watched:
        stopping.wait(POLL_SECONDS)
        return
    select.select(list(watched.values()), [], [], POLL_SECONDS)


def _supervise_lab(lab: Lab, watched: dict[tuple[int, int], int]) -> None:
    """Update the pidfds in `watched`, end overdue faults, and handle machines whose init has exited."""
    powered_inits = {
        (node_state.pid, node_state.started) for node_state in lab.state.nodes.values() if node_state.power != "off"
    }
    for stale_key in [key for key in watched if key not in powered_inits or not process.is_alive(*key)]:
        os.close(watched.pop(stale_key))
    for key in powered_inits - set(watched):
        try:
            descriptor = process.open_pidfd(key[0])
        except OSError:
            continue
        if process.is_alive(*key):
            watched[key] = descriptor
        else:
            os.close(descriptor)
    now = time.monotonic()
    for fault_key in [fault_key for fault_key, deadline in lab.state.deadlines.items() if deadline <= now]:
        log_progress(f"ending the fault {fault_key}: its deadline has passed")
        lab.end_fault(fault_key)
    for name, node_state in lab.state.nodes.items():
        if node_state.power == "on" and not process.is_alive(node_state.pid, node_state.started):
            lab.handle_exit(name)


if __name__ == "__main__":
    serve(Lab.open(sys.argv[1]))
