# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock against a second daemon for the same node. No other account can hold it."""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import os
import socket
import struct
from typing import TYPE_CHECKING

from .net import rtnl

if TYPE_CHECKING:
    from collections.abc import Iterator

#: In the runtime directory.
LOCK_NAME = "daemon.lock"
# Source: sock_diag(7), include/uapi/linux/unix_diag.h
_NETLINK_SOCK_DIAG = 4
_SOCK_DIAG_BY_FAMILY = 20
_ALL_STATES = 0xFFFFFFFF
_UDIAG_SHOW_NAME = 0x01
_UDIAG_SHOW_UID = 0x40
_UNIX_DIAG_NAME = 0
_UNIX_DIAG_UID = 7
_UNIX_DIAG_MSG_BYTES = 16


class AlreadyRunning(RuntimeError):
    """Another daemon holds the lock. The message names it."""


class Lock:
    """Prevents a second daemon for the same node. The kernel frees the lock when the process ends.

    The first lock is on a file that holds our pid. That file may be removed, or a second daemon may use other
    directories. So each daemon also binds an abstract socket name (unix(7)), and looks for that of another. Any user
    can bind such a name. So ours has a random end, and only a socket of root or of our own account counts.
    """

    def __init__(self, directory: str, node: str) -> None:
        """Take the lock. Raises AlreadyRunning, or OSError if the file cannot be opened."""
        self._descriptor = open_lock_file(os.path.join(directory, LOCK_NAME))
        try:
            fcntl.flock(self._descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            holder = os.read(self._descriptor, 32)
            os.close(self._descriptor)
            raise AlreadyRunning(_describe_holder(holder)) from None
        prefix = b"\0heartbeat " + hashlib.sha256(os.fsencode(node)).digest()
        own_name = prefix + f" {os.getpid()} {os.urandom(16).hex()}".encode()
        self._name_socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC)
        self._name_socket.shutdown(socket.SHUT_RD)
        # Before the search: of two daemons that start together, at least one sees the other.
        self._name_socket.bind(own_name)
        for name, uid in _list_unix_sockets():
            if name.startswith(prefix) and name != own_name and uid in (0, os.geteuid()):
                self.release()
                raise AlreadyRunning(
                    f"{_describe_holder(name[len(prefix) :])}. It has another runtime directory than {directory}, "
                    "or this one was removed. Stop that daemon first"
                )
        os.ftruncate(self._descriptor, 0)
        os.pwrite(self._descriptor, f"{os.getpid()}\n".encode(), 0)

    def release(self) -> None:
        """Release the lock."""
        self._name_socket.close()
        os.close(self._descriptor)


def open_lock_file(path: str) -> int:
    """Open or create a file that only its owner can read, because each reader could lock it. Raises OSError."""
    return os.open(path, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)


def _describe_holder(text: bytes) -> str:
    """``text`` begins with the pid, or is empty."""
    words = text.decode("ascii", "replace").split()
    return f"heartbeat is already running here, as process {words[0] if words else 'unknown'}"


def _list_unix_sockets() -> Iterator[tuple[bytes, int]]:
    """Yield the name and the owner of each Unix socket in this network namespace.

    A kernel before 5.3, or without the module unix_diag, tells none. The daemon must start there, too.
    """
    request = struct.pack("=B3xI4xI8x", socket.AF_UNIX, _ALL_STATES, _UDIAG_SHOW_NAME | _UDIAG_SHOW_UID)
    with contextlib.suppress(OSError), socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _NETLINK_SOCK_DIAG) as kernel:
        kernel.send(rtnl.pack_message(_SOCK_DIAG_BY_FAMILY, rtnl.NLM_F_REQUEST | rtnl.NLM_F_DUMP, request))
        while True:
            for kind, _flags, _seq, body in rtnl.split_messages(kernel.recv(1 << 16)):
                if kind in (rtnl.NLMSG_DONE, rtnl.NLMSG_ERROR):
                    return
                attributes = rtnl.read_attributes(body, _UNIX_DIAG_MSG_BYTES)
                if _UNIX_DIAG_NAME in attributes and _UNIX_DIAG_UID in attributes:
                    yield attributes[_UNIX_DIAG_NAME], struct.unpack("=I", attributes[_UNIX_DIAG_UID])[0]
