# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which server on this node may get a secret.

One that could read the secret anyway needs no test here: read the file inside ``acting_as(process.account)``.
"""

from __future__ import annotations

import ipaddress
import re
import socket
import struct
from collections.abc import Collection

from . import systemd
from .accounts import find_account
from .process import Run
from .process_table import Process

#: These start programs for others.
_SHARED_UNIT = re.compile(
    r"(sshd?|dropbear|\w*cron[\w-]*|atd|rc-local|[\w-]*getty|cloud-final|supervisord?|runit|monit|jenkins)[.@]"
)
_LISTEN = "0A"
_DISCARD_PORT = 9


class UntrustedPeerError(OSError):
    """A port belongs to an account that must not get the secret."""


def is_unit_process(run: Run, process: Process) -> bool:
    """Return whether a process is its system unit's own, and not one that the unit has started for a user.

    The caller checks that the unit is one of the expected program: a web application can start processes, too.
    """
    if not process.unit or process.is_setuid or _SHARED_UNIT.match(process.unit):
        return False
    unit = systemd.read_unit(run, process.unit, "MainPID", "UID", "ActiveState")
    main_pid = systemd.get_main_pid(unit)
    if process.is_root or main_pid == process.pid or unit.get("UID") == str(process.account.uid):
        return True
    # An init script changes the user by itself, and has ended.
    return main_pid == 0 and unit.get("ActiveState") == "active"


def check_local_peer(connection: socket.socket, uids: Collection[int]) -> None:
    """Raise UntrustedPeerError if a new TCP connection ends on this node, at a user beside root and ``uids``.

    Any user can take the port of a server that has stopped. Who listens on another machine cannot be seen from here.
    """
    address, port = connection.getpeername()[:2]
    address = address.removeprefix("::ffff:")
    if not is_local_address(address):
        return
    listening = list_listening_uids(address, port)
    if not listening:
        raise UntrustedPeerError(f"the server on port {port} has just ended, so it gets no password. Run again")
    if strangers := listening - {0, *uids}:
        raise UntrustedPeerError(
            f"port {port} belongs to the user {find_account(min(strangers)).name}, so it gets no password. "
            f"To see the process: ss -ltnp sport = :{port}"
        )


def is_local_address(address: str) -> bool:
    """Return whether packets to an IP address stay on this node. Sends nothing."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            # IPv4 would answer from the primary address. It routes from no foreign one, even with ip_nonlocal_bind.
            if ":" not in address:
                probe.bind((address, 0))
            probe.connect((address, _DISCARD_PORT))
            return bool(probe.getsockname()[0] == address)
    except OSError:
        return False


def list_listening_uids(address: str, port: int) -> set[int]:
    """Return the users whose sockets can get a TCP connection to an address of this node. Source: proc_net(5)."""
    sockets = [*_read_listening("/proc/net/tcp"), *_read_listening("/proc/net/tcp6")]
    # In the order in which the kernel chooses. So a user's socket for IPv6 does not lock a server on IPv4 out.
    for bound in (address, "::") if ":" in address else (address, "0.0.0.0", "::"):  # noqa: S104 - compared, not bound
        if uids := {uid for host, number, uid in sockets if (host, number) == (bound, port)}:
            return uids
    return set()


def _read_listening(table: str) -> list[tuple[str, int, int]]:
    sockets = []
    try:
        with open(table, encoding="ascii") as lines:
            next(lines)
            for fields in map(str.split, lines):
                if fields[3] != _LISTEN:
                    break  # The kernel lists those that listen first.
                words, _colon, port = fields[1].partition(":")
                packed = b"".join(struct.pack("=I", int(word, 16)) for word in re.findall(".{8}", words))
                host = ipaddress.ip_address(packed)
                sockets.append((str(getattr(host, "ipv4_mapped", None) or host), int(port, 16), int(fields[7])))
    except FileNotFoundError:
        pass  # IPv6 is switched off.
    return sockets
