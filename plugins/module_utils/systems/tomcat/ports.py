# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the TCP sockets of this node, and checks whether a daemon can listen on a port. Source: proc_net_tcp(5)."""

from __future__ import annotations

import contextlib
import glob
import os
import socket
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass

from ...host import listeners as sockets
from ...host.process import Run
from ...pipeline.types import Unmet


@dataclass(frozen=True)
class Listener:
    """A port that a daemon is configured to open. ``kind`` is a word for messages, such as ajp."""

    kind: str
    address: str
    port: int


def is_wildcard(address: str) -> bool:
    """Return whether an address means all addresses of a host: *, 0.0.0.0, :: in any spelling, or ''."""
    return not address.strip("*0.:[]")


def is_loopback(address: str) -> bool:
    """Return whether only the host itself reaches an address."""
    return address.startswith("127.") or address.strip("[]") in ("localhost", "::1")


def is_overlapping(first: str, second: str) -> bool:
    """Return whether two listeners with these addresses cannot share a port."""
    return first == second or is_wildcard(first) or is_wildcard(second)


def to_local_address(address: str) -> str:
    """Return the address at which a node reaches its own listener."""
    return "127.0.0.1" if is_wildcard(address) else address


def format_endpoint(address: str, port: int) -> str:
    """Return ``ADDRESS:PORT`` as URLs and Apache write it, with an IPv6 address in brackets."""
    return f"[{address.strip('[]')}]:{port}" if ":" in address else f"{address}:{port}"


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
    listeners: Iterable[Listener], present: Iterable[sockets.Listener], own_pids: Collection[int]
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
    conflicts = find_conflicts(listeners, sockets.read_tcp_listeners(run), own_pids)
    unmet = [Unmet(prerequisites=["services"], message=message) for message in conflicts]
    for listener in listeners:
        try:
            find_free_port(to_local_address(listener.address))
        except OSError:
            message = f"the {listener.kind} address {listener.address} is not an address of this host"
            unmet.append(Unmet(prerequisites=["network", "hosts"], message=message))
    return unmet
