# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the TCP sockets of this node, and checks whether a daemon can listen on a port. Source: proc_net_tcp(5)."""

from __future__ import annotations

import contextlib
import glob
import ipaddress
import os
import socket
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from ...host.files import read_text
from ...pipeline.types import Unmet

LISTEN, ESTABLISHED = "0A", "01"


@dataclass(frozen=True)
class Socket:
    """The local end of a socket. ``address`` is '' for all addresses."""

    address: str
    port: int
    inode: str


@dataclass(frozen=True)
class Listener:
    """A port that a daemon is configured to open. ``kind`` is a word for messages, such as ajp."""

    kind: str
    address: str
    port: int


def _parse_address(digits: str) -> str:
    """The kernel prints an address as words of four bytes, each in little-endian order."""
    raw = b"".join(bytes.fromhex(digits[start : start + 8])[::-1] for start in range(0, len(digits), 8))
    address = ipaddress.ip_address(raw)
    if isinstance(address, ipaddress.IPv6Address) and address.ipv4_mapped is not None:
        address = address.ipv4_mapped
    return "" if int(address) == 0 else str(address)


def parse_sockets(*tables: str, state: str = LISTEN) -> list[Socket]:
    """Return the sockets in a state, from the contents of /proc/net/tcp and /proc/net/tcp6."""
    sockets = []
    for table in tables:
        for row in table.splitlines()[1:]:
            fields = row.split()
            if len(fields) > 9 and fields[3] == state:
                digits, _colon, port = fields[1].partition(":")
                sockets.append(Socket(_parse_address(digits), int(port, 16), fields[9]))
    return sockets


def read_sockets(state: str = LISTEN) -> list[Socket]:
    """Return the TCP sockets of this node that are in a state."""
    return parse_sockets(read_text("/proc/net/tcp"), read_text("/proc/net/tcp6"), state=state)


def is_wildcard(address: str) -> bool:
    """Tell whether an address means all addresses of a host: *, 0.0.0.0, :: in any spelling, or ''."""
    return not address.strip("*0.:[]")


def is_loopback(address: str) -> bool:
    """Tell whether only the host itself reaches an address."""
    return address.startswith("127.") or address.strip("[]") in ("localhost", "::1")


def overlaps(first: str, second: str) -> bool:
    """Tell whether two listeners with these addresses cannot share a port."""
    return first == second or is_wildcard(first) or is_wildcard(second)


def to_local(address: str) -> str:
    """Return the address at which a node reaches its own listener."""
    return "127.0.0.1" if is_wildcard(address) else address


def format_endpoint(address: str, port: int) -> str:
    """Return ``ADDRESS:PORT`` as URLs and Apache write it, with an IPv6 address in brackets."""
    return f"[{address.strip('[]')}]:{port}" if ":" in address else f"{address}:{port}"


def list_open_files(pid: int) -> list[str]:
    """Return what a process has open: the paths of files, and the inodes of sockets."""
    targets = []
    for path in glob.glob(f"/proc/{pid}/fd/*"):
        # The process may close the file meanwhile.
        with contextlib.suppress(OSError):
            targets.append(os.readlink(path).removeprefix("socket:[").removesuffix("]"))
    return targets


def find_free_port(address: str = "127.0.0.1") -> int:
    """Return a port that is free now. Raises OSError if this node cannot listen on the address."""
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as sock:
        sock.bind((address, 0))
        return int(sock.getsockname()[1])


def find_conflicts(listeners: Iterable[Listener], sockets: Iterable[Socket], own_inodes: Sequence[str]) -> list[str]:
    """Return one error for each port that another program has. The sockets of ``own_inodes`` will be closed."""
    foreign = [sock for sock in sockets if sock.inode not in own_inodes]
    return [
        f"the {listener.kind} port {listener.port} is used by another program. Stop it, or choose another port"
        for listener in listeners
        if any(sock.port == listener.port and overlaps(listener.address, sock.address) for sock in foreign)
    ]


def check_listeners(listeners: Sequence[Listener], own_pids: Iterable[int]) -> list[Unmet]:
    """Return why this node cannot open these ports after the processes ``own_pids`` have closed theirs."""
    own_inodes = [inode for pid in own_pids for inode in list_open_files(pid)]
    conflicts = find_conflicts(listeners, read_sockets(), own_inodes)
    unmet = [Unmet(prerequisites=["services"], message=message) for message in conflicts]
    for listener in listeners:
        try:
            find_free_port(to_local(listener.address))
        except OSError:
            message = f"the {listener.kind} address {listener.address} is not an address of this host"
            unmet.append(Unmet(prerequisites=["network", "hosts"], message=message))
    return unmet
