# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemons of one contender in network namespaces, and what the kernel knows of them."""

from __future__ import annotations

import contextlib
import os
import signal
import socket
import struct
import subprocess
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from contenders import Contender, Setup
from netns import Cluster, Node, wait_for
from probing import SO_RCVBUFFORCE, socket_in

_ALL_PROTOCOLS = 3
_SO_TIMESTAMPNS = 35


@dataclass(frozen=True)
class Frame:
    """An Ethernet frame, with the kernel's time in seconds."""

    time: float
    is_outgoing: bool
    data: bytes

    @property
    def is_cluster_traffic(self) -> bool:
        """Whether it is UDP or VRRP."""
        return self.data[12:14] == b"\x08\x00" and self.data[23] in (17, 112)

    @property
    def is_heartbeat(self) -> bool:
        return self.is_cluster_traffic and (self.data[23] == 112 or b"t=status" in self.data)

    @property
    def announced_address(self) -> bytes:
        """The address of a gratuitous ARP; empty for other frames."""
        is_gratuitous = self.data[12:14] == b"\x08\x06" and self.data[28:32] == self.data[38:42]
        return self.data[28:32] if is_gratuitous else b""


class Trial(Cluster):
    """A cluster whose nodes run any contender."""

    def __init__(self, directory: Path, contender: Contender, setup: Setup) -> None:
        super().__init__(directory, setup.nodes)
        self.contender = contender
        self.setup = setup
        for number, node in enumerate(self.nodes, start=1):
            node.ip("address", "add", f"10.79.0.{number}/16", "dev", "eth0")

    def start_daemon(self, node: Node) -> None:
        with node.log_path.open("a") as log:
            node.process = node.popen(
                *self.contender(node, self.setup), stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )

    def start(self) -> None:
        """Start all daemons, and wait until n1 serves and the announcements of the start are over."""
        for node in self.nodes:
            self.start_daemon(node)
        wait_for(lambda: self.holders() == ["n1"], "n1 as the holder", 60, self.logs)
        time.sleep(6)  # The C heartbeat announces a longer dead time for five seconds.
        assert self.holders() == ["n1"], self.logs()

    def power_off(self, node: Node) -> None:
        self.cable(node, "down")
        signal_all(node, signal.SIGKILL)


@contextlib.contextmanager
def open_trial(contender: Contender, setup: Setup) -> Iterator[Trial]:
    with tempfile.TemporaryDirectory() as directory:
        trial = Trial(Path(directory), contender, setup)
        try:
            yield trial
        finally:
            for node in trial.nodes:
                signal_all(node, signal.SIGKILL)
            trial.close()


def list_processes(node: Node) -> list[int]:
    """Return the daemon and its descendants."""
    pids = [node.process.pid] if node.process and node.process.poll() is None else []
    for pid in pids:
        with contextlib.suppress(OSError):
            pids += map(int, Path(f"/proc/{pid}/task/{pid}/children").read_text().split())
    return pids


def signal_all(node: Node, number: int) -> None:
    for pid in list_processes(node):
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def read_cpu_seconds(node: Node) -> float:
    paths = [path for pid in list_processes(node) for path in Path(f"/proc/{pid}/task").glob("*/schedstat")]
    return sum(int(path.read_text().split()[0]) for path in paths) / 1e9


def read_pss_mib(node: Node) -> float:
    lines = [
        line for pid in list_processes(node) for line in Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines()
    ]
    return sum(int(line.split()[1]) for line in lines if line.startswith("Pss:")) / 1024


def open_tap(node: Node) -> socket.socket:
    """Return a socket that keeps all frames of a node. Nothing has to run while they come."""
    tap = socket_in(node.name, socket.AF_PACKET, socket.SOCK_RAW)
    tap.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 128 << 20)
    tap.setsockopt(socket.SOL_SOCKET, _SO_TIMESTAMPNS, 1)
    tap.bind(("eth0", _ALL_PROTOCOLS))
    return tap


def read_frames(tap: socket.socket, wait_s: float = 0) -> Iterator[Frame]:
    tap.settimeout(wait_s)
    with contextlib.suppress(BlockingIOError):
        while True:
            data, ancillary, _flags, source = tap.recvmsg(256, 64)
            seconds, nanoseconds = struct.unpack("qq", ancillary[0][2])
            yield Frame(seconds + nanoseconds / 1e9, source[2] == socket.PACKET_OUTGOING, data)
