# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Announces held addresses: at once, several times in the first second, and then every minute.

Sockets are opened at start, per device, so that the first announcement of a takeover is one ``send``.
Switches and hosts drop bursts, so large sets go out in slices of ``BURST`` frames a millisecond apart.
All addresses are announced in one form before the first is in the other: a client needs only one of them.
"""

from __future__ import annotations

import socket
from collections import deque
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Callable

from ...protocol.clock import MS, SECOND
from .frames import build_announcement
from .rtnl import ARPHRD_ETHER, Device

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..loop import Loop, Timer

#: When an announcement is repeated, counted from the first. The early repeats are for hand-overs: while the old holder
#: still has the address, its kernel answers requests too, and a client may learn the old MAC address again.
SCHEDULE_NS = (1 * MS, 3 * MS, 10 * MS, 30 * MS, 100 * MS, 1 * SECOND)
REFRESH_NS = 60 * SECOND
BURST = 128

Opener = Callable[[str], socket.socket]
Frame = tuple[str, bytes]  # device, bytes


def open_packet_socket(device: str) -> socket.socket:
    """Open a send-only packet socket on a device (protocol 0: it never receives)."""
    packet = socket.socket(socket.AF_PACKET, socket.SOCK_RAW | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK, 0)
    try:
        packet.bind((device, 0))
    except OSError:
        packet.close()
        raise
    return packet


def is_ipv6_router(device: str) -> bool:
    """Return whether an interface forwards IPv6. The kernel then sets the router flag in its own advertisements."""
    try:
        with open(f"/proc/sys/net/ipv6/conf/{device}/forwarding", "rb", buffering=0) as file:
            return file.read(1) != b"0"
    except OSError:
        return False


@dataclass
class _Announcement:
    targets: tuple[tuple[str, str], ...]  # (ip, device name)
    frames: list[Frame] = field(default_factory=list)
    #: each device with an IPv6 address -> whether the frames have the router flag
    routers: dict[str, bool] = field(default_factory=dict)
    began_ns: int = 0
    step: int = 0
    timer: Timer | None = None
    sent: int = 0  # how many of the frames have left in the present round
    queued: bool = False

    def count_unsent(self) -> int:
        """Return how many frames of the current round are not sent yet."""
        return max(0, len(self.frames) - self.sent)


class Announcer:
    """Sends and repeats announcements per group, from ``announce`` to ``silence``."""

    def __init__(
        self,
        loop: Loop,
        on_error: Callable[[str, str], None],
        opener: Opener = open_packet_socket,
    ) -> None:
        """Store the callbacks. ``on_error(device, text)`` is called for each failed send."""
        self._loop = loop
        self._on_error = on_error
        self._opener = opener
        self._sockets: dict[str, socket.socket] = {}
        self._devices: dict[str, Device] = {}
        self._announcements: dict[str, _Announcement] = {}
        self._queue: deque[_Announcement] = deque()  # announcements with unsent frames
        self._burst_timer: Timer | None = None
        #: Interfaces that had no carrier: another node may have taken their VIPs.
        self._suppressed_devices: set[str] = set()
        #: Called with the key and True for ``announce``, and with False for ``silence``.
        self.on_change: Callable[[str, bool], None] = lambda _key, _is_announced: None
        self.sent = 0
        self.failed = 0

    def prepare(self, groups: Mapping[str, Sequence[tuple[str, str]]], devices: Mapping[str, Device]) -> None:
        """Build frames for each group's (ip, device name) and open sockets. Running announcements continue."""
        self._devices = dict(devices)
        wanted = {device for targets in groups.values() for _ip, device in targets}
        for removed in set(self._sockets) - wanted:
            self._sockets.pop(removed).close()
        for name in sorted(wanted):
            if name not in self._sockets:
                self._open_socket(name)
        for key in set(self._announcements) - set(groups):
            self.silence(key)
            del self._announcements[key]
        for key, targets in groups.items():
            announcement = self._announcements.setdefault(key, _Announcement(()))
            announcement.targets = tuple(targets)
            self._rebuild_frames(announcement)

    def on_device_change(self, device: Device, removed: bool) -> None:
        """Rebuild the frames, reopen the socket and announce again after a change of index, MAC address or carrier.

        After a loss of carrier, nothing is sent there until :meth:`announce` is called: the peers must be heard
        first.
        """
        before = self._devices.get(device.name)
        if removed or not device.carrier or not (before is None or before.carrier):
            self._suppressed_devices.add(device.name)
        if removed:
            self._devices.pop(device.name, None)
            return
        self._devices[device.name] = device
        if device == before or all(
            name != device.name for entry in self._announcements.values() for _ip, name in entry.targets
        ):
            return
        if before is None or before.index != device.index:
            if device.name in self._sockets:
                self._sockets.pop(device.name).close()
            self._open_socket(device.name)
        for key, announcement in self._announcements.items():
            if any(name == device.name for _ip, name in announcement.targets):
                self._rebuild_frames(announcement)
                if announcement.timer is not None and device.name not in self._suppressed_devices:
                    self.announce(key)

    def announce(self, key: str) -> None:
        """Announce the addresses of a group now, and restart the schedule of repeats. Unknown groups are ignored.

        Of a large group, only the first burst is sent before this returns.
        """
        announcement = self._announcements.get(key)
        if announcement is None:
            return
        self.silence(key)
        self.on_change(key, True)
        self._suppressed_devices -= {
            name for _ip, name in announcement.targets if name in self._devices and self._devices[name].carrier
        }
        announcement.began_ns = self._loop.now()
        announcement.step = 0
        self._start_round(announcement)
        self._schedule_repeat(key, announcement)

    def announce_for(self, key: str, ip: str, name: str, holder: bytes) -> None:
        """Announce once that another machine has an address, unless its group is announced as ours.

        The frames come from our own hardware address: switches must not learn the holder's on our port."""
        announcement = self._announcements.get(key)
        device = self._devices.get(name)
        if announcement is not None and announcement.timer is None and device is not None:
            for frame in build_announcement(ip, holder, is_router=":" in ip and is_ipv6_router(name)):
                self._send_frame(name, frame[:6] + device.mac + frame[12:])

    def is_announced(self, key: str) -> bool:
        """Return whether all frames of the group's current round were sent."""
        return key not in self._announcements or self._announcements[key].count_unsent() == 0

    def silence(self, key: str) -> None:
        """Stop announcing a group and drop its unsent frames. In a hand-over, only the new holder announces it."""
        self.on_change(key, False)
        announcement = self._announcements.get(key)
        if announcement is None:
            return
        announcement.sent = len(announcement.frames)
        if announcement.timer is not None:
            announcement.timer.cancel()
            announcement.timer = None

    def close(self) -> None:
        """Stop all announcements and close the sockets."""
        for key in list(self._announcements):
            self.silence(key)
        for packet in self._sockets.values():
            packet.close()
        self._sockets.clear()

    def _rebuild_frames(self, announcement: _Announcement) -> None:
        done = announcement.count_unsent() == 0
        ipv6_devices = {name for ip, name in announcement.targets if ":" in ip}
        announcement.routers = {name: is_ipv6_router(name) for name in ipv6_devices}
        announcement.frames = self._build_frames(announcement)
        if done:
            announcement.sent = len(announcement.frames)

    def _build_frames(self, announcement: _Announcement) -> list[Frame]:
        first: list[Frame] = []
        second: list[Frame] = []
        for ip, name in announcement.targets:
            device = self._devices.get(name)
            if device is not None and device.kind == ARPHRD_ETHER and len(device.mac) == 6:
                first_frame, *other_frames = build_announcement(
                    ip, device.mac, is_router=announcement.routers.get(name, False)
                )
                first.append((name, first_frame))
                second += [(name, frame) for frame in other_frames]
        return first + second

    def _open_socket(self, name: str) -> None:
        try:
            self._sockets[name] = self._opener(name)
        except OSError as error:
            self._on_error(name, str(error))

    def _schedule_repeat(self, key: str, announcement: _Announcement) -> None:
        now = self._loop.now()
        while True:  # steps that a frozen process slept through are skipped, not made up for in a burst
            if announcement.step < len(SCHEDULE_NS):
                due = announcement.began_ns + SCHEDULE_NS[announcement.step]
            else:
                due = announcement.began_ns + SCHEDULE_NS[-1] + REFRESH_NS * (announcement.step - len(SCHEDULE_NS) + 1)
            if due > now:
                break
            announcement.step += 1
        announcement.timer = self._loop.call_at(due, lambda: self._repeat_announcement(key))

    def _repeat_announcement(self, key: str) -> None:
        announcement = self._announcements[key]
        announcement.step += 1
        if announcement.count_unsent() == 0:  # else the former round is still going out
            self._start_round(announcement)
        self._schedule_repeat(key, announcement)

    def _start_round(self, announcement: _Announcement) -> None:
        if any(is_ipv6_router(name) != is_router for name, is_router in announcement.routers.items()):
            self._rebuild_frames(announcement)
        announcement.sent = 0
        if not announcement.queued:
            announcement.queued = True
            self._queue.append(announcement)
        if self._burst_timer is None:  # else an earlier large set is still going out: keep the order and the pace
            self._send_burst()

    def _send_burst(self) -> None:
        """Send up to ``BURST`` queued frames, and schedule the next burst if frames remain."""
        self._burst_timer = None
        slots = BURST
        while self._queue and slots:
            announcement = self._queue[0]
            batch = announcement.frames[announcement.sent : announcement.sent + slots]
            announcement.sent += len(batch)
            slots -= len(batch)
            for device, frame in batch:
                if device not in self._suppressed_devices:
                    self._send_frame(device, frame)
            if announcement.count_unsent() == 0:
                announcement.queued = False
                self._queue.popleft()
        if self._queue:
            self._burst_timer = self._loop.call_at(self._loop.now() + MS, self._send_burst)

    def _send_frame(self, device: str, frame: bytes) -> None:
        packet = self._sockets.get(device)
        if packet is None:
            self.failed += 1
            return
        try:
            packet.send(frame)
            self.sent += 1
        except OSError as error:
            self.failed += 1
            self._on_error(device, str(error))
