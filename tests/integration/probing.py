# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a client sees: echo requests from a network namespace at a fixed pace."""

from __future__ import annotations

import ctypes
import itertools
import os
import socket
import struct
import threading
import time
from dataclasses import dataclass, field

CLONE_NEWNET = 0x40000000
SO_RCVBUFFORCE = 33
_IDENTIFIERS = itertools.count(os.getpid())
#: How long a probe that is stopped waits for answers to its last requests.
ANSWER_S = 2.0


def socket_in(namespace: str, *arguments: int) -> socket.socket:
    """A socket that lives in a namespace (name or path), made in a thread of its own (setns(2) is per thread)."""
    results: list[socket.socket | BaseException] = []

    def create_socket() -> None:
        try:
            with open(os.path.join("/run/netns", namespace), "rb") as handle:
                if ctypes.CDLL(None, use_errno=True).setns(handle.fileno(), CLONE_NEWNET) != 0:
                    raise OSError(ctypes.get_errno(), "setns")
            results.append(socket.socket(*arguments))
        except OSError as error:
            results.append(error)

    thread = threading.Thread(target=create_socket)
    thread.start()
    thread.join()
    if isinstance(results[0], BaseException):
        raise results[0]
    return results[0]


@dataclass
class Probe:
    """ICMP echo requests at a fixed pace from a namespace; what came back, and how long nothing did."""

    namespace: str
    target: str
    interval_s: float = 0.005
    sent: dict[int, float] = field(default_factory=dict)
    answered: dict[int, float] = field(default_factory=dict)

    def __enter__(self) -> Probe:
        six = ":" in self.target
        family, protocol = (socket.AF_INET6, socket.IPPROTO_ICMPV6) if six else (socket.AF_INET, socket.IPPROTO_ICMP)
        self._six = six
        self._socket = socket_in(self.namespace, family, socket.SOCK_RAW, protocol)
        self._socket.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 16 << 20)  # answers wait while we do not run
        self._socket.settimeout(0.05)
        self._id = next(_IDENTIFIERS) & 0xFFFF  # each probe's own: raw sockets hear the answers to all of them
        self._stop = threading.Event()
        self._end = threading.Event()
        self._sender = threading.Thread(target=self._send)
        self._receiver = threading.Thread(target=self._receive)
        self._sender.start()
        self._receiver.start()
        return self

    def __exit__(self, *_exception: object) -> None:
        self._stop.set()
        self._sender.join()
        while self._is_reply_pending():
            time.sleep(0.01)
        self._end.set()
        self._receiver.join()
        self._socket.close()

    def _is_reply_pending(self) -> bool:
        """May an answer still come? The last requests get the time that a busy machine took for all before them."""
        since = time.monotonic() - ANSWER_S
        return any(at > since for number, at in self.sent.items() if number not in self.answered)

    def _send(self) -> None:
        due = time.monotonic()
        number = 0
        while not self._stop.is_set():
            number += 1
            packet = self._request(number & 0xFFFF)
            self.sent[number & 0xFFFF] = time.monotonic()
            try:
                self._socket.sendto(packet, (self.target, 0))
            except OSError:
                pass  # no route or no neighbour at the moment: a lost probe
            due += self.interval_s
            time.sleep(max(0.0, due - time.monotonic()))

    def _receive(self) -> None:
        last_s = float("inf")
        # what has come by the end is read; answers to other probes may come for ever
        while time.monotonic() < last_s:
            ending = self._end.is_set()
            last_s = min(last_s, time.monotonic() + 0.5) if ending else last_s
            try:
                data = self._socket.recv(2048)
            except (TimeoutError, OSError):
                if ending:
                    return
                continue
            offset, reply = (0, 129) if self._six else ((data[0] & 15) * 4, 0)
            if data[offset] == reply and struct.unpack_from("!H", data, offset + 4)[0] == self._id:
                self.answered[struct.unpack_from("!H", data, offset + 6)[0]] = time.monotonic()

    def _request(self, number: int) -> bytes:
        kind = 128 if self._six else 8
        rest = struct.pack("!HH", self._id, number)
        total = (kind << 8) + self._id + number
        total = (total & 0xFFFF) + (total >> 16)
        return struct.pack("!BBH", kind, 0, ~total & 0xFFFF) + rest

    def lost(self) -> list[int]:
        """Numbers of the probes without an answer."""
        return [number for number in self.sent if number not in self.answered]

    def outage_s(self) -> float:
        """The longest time between two sent probes that were both answered, with none answered between."""
        times = [self.sent[number] for number in sorted(self.answered)]
        return max((times[index] - times[index - 1] for index in range(1, len(times))), default=float("inf"))
