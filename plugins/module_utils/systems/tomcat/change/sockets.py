# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks whether a daemon can listen on a port of this node. Source: proc_net_tcp(5)."""

from __future__ import annotations

import contextlib
import glob
import os
import socket
from collections.abc import Collection, Iterable, Sequence

from ....host import listeners as host_listeners
from ....host.process import Run
from ....pipeline.types import Unmet
from ..config.ports import Listener, is_overlapping, to_local_address


def list_open_files(pid: int) -> list[str]:
    """Return the paths of the files that a process has open."""
    targets = []
    for path in glob.glob(f"/proc/{pid}/fd/*"):
        # The process may close the file meanwhile.
        with contextlib.suppress(OSError):
            targets.append(os.readlink(path))
    return targets


def find_free_port(address: str = "127.0.0.1") -> int:
    """Return a port that is free now. Raises OSError if this node cannot listen on the address."""
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as sock:
        sock.bind((address, 0))
        return int(sock.getsockname()[1])


_LISTEN_ADVICE = (
    ". 'ss -ltnp' names the program. If none of your sites has this port, remove its Listen line from Apache's own "
    "ports.conf or httpd.conf"
)


def find_conflicts(
    listeners: Iterable[Listener], present: Iterable[host_listeners.Listener], own_pids: Collection[int]
) -> list[str]:
    """Return one error for each port that another program has. The sockets of ``own_pids`` will be closed."""
    foreign = [sock for sock in present if set(sock["pids"]).isdisjoint(own_pids)]
    return [
        f"the {listener.kind} port {listener.port} is used by another program. Stop it, or choose another port"
        + (_LISTEN_ADVICE if listener.kind == "Listen" else "")
        for listener in listeners
        if any(sock["port"] == listener.port and is_overlapping(listener.address, sock["address"]) for sock in foreign)
    ]


def check_listeners(run: Run, listeners: Sequence[Listener], own_pids: Collection[int]) -> list[Unmet]:
    """Return why this node cannot open these ports after the processes ``own_pids`` have closed theirs."""
    conflicts = find_conflicts(listeners, host_listeners.read_tcp_listeners(run), own_pids)
    unmet = [Unmet(prerequisites=["services"], message=message) for message in conflicts]
    for listener in listeners:
        try:
            find_free_port(to_local_address(listener.address))
        except OSError:
            message = f"the {listener.kind} address {listener.address} is not an address of this host"
            unmet.append(Unmet(prerequisites=["network", "hosts"], message=message))
    return unmet
