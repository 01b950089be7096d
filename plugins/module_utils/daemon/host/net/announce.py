# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Announcing held addresses: at once, repeated while caches settle, then kept fresh.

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
from .frames import frames
from .rtnl import ARPHRD_ETHER, Device

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..loop import Loop, Timer

#: When an announcement is repeated, counted from the first. The dense beginning is for hand-overs: while the giver
#: still has the address, its kernel answers requests too, and a client may have learnt the old place once more.
SCHEDULE_NS = (1 * MS, 3 * MS, 10 * MS, 30 * MS, 100 * MS, 1 * SECOND)
REFRESH_NS = 60 * SECOND
BURST = 128

Opener = Callable[[str], socket.socket]
Frame = tuple[str, bytes]  # device, bytes


def open_packet_socket(device: str) -> socket.socket:
    """A send-only packet socket on a device (protocol 0: it never receives)."""
    packet = socket.socket(socket.AF_PACKET, socket.SOCK_RAW | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK, 0)
    try:
        packet.bind((device, 0))
    except OSError:
        packet.close()
        raise
    return packet


def is_ipv6_router(device: str) -> bool:
    """Tell whether an interface forwards IPv6. The kernel then sets the router flag in its own advertisements."""
    try:
        with open(f"/proc/sys/net/ipv6/conf/{device}/forwarding", "rb", buffering=0) as file:
            return file.read(1) != b"0"
    except OSError:
        return False


@dataclass
class _Campaign:
    places: tuple[tuple[str, str], ...]  # (ip, device name)
    frames: list[Frame] = field(default_factory=list)
    #: each device with an IPv6 address -> whether the frames have the router flag
    routers: dict[str, bool] = field(default_factory=dict)
    began_ns: int = 0
    step: int = 0
    timer: Timer | None = None
    sent: int = 0  # how many of the frames have left in the present round
    queued: bool = False

    def rest(self) -> int:
        """How many frames still have to leave."""
        return max(0, len(self.frames) - self.sent)


class Announcer:
    """Sends and repeats announcements per group, from ``announce`` to ``silence``."""

    def __init__(
        self,
        loop: Loop,
        on_error: Callable[[str, str], None],
        opener: Opener = open_packet_socket,
    ) -> None:
        """``on_error(device, text)`` hears of failed sends."""
        self._loop, self._on_error, self._opener = loop, on_error, opener
        self._sockets: dict[str, socket.socket] = {}
        self._devices: dict[str, Device] = {}
        self._campaigns: dict[str, _Campaign] = {}
        self._queue: deque[_Campaign] = deque()  # those of which something still has to go out
        self._pacer: Timer | None = None
        #: Interfaces that had no carrier: somebody else may have taken what was held there.
        self._quiet: set[str] = set()
        self.sent = 0
        self.failed = 0

    def prepare(self, groups: Mapping[str, Sequence[tuple[str, str]]], devices: Mapping[str, Device]) -> None:
        """Build frames for each group's (ip, device name) and open sockets. Running campaigns go on."""
        self._devices = dict(devices)
        wanted = {device for places in groups.values() for _ip, device in places}
        for gone in set(self._sockets) - wanted:
            self._sockets.pop(gone).close()
        for name in sorted(wanted):
            if name not in self._sockets:
                self._open(name)
        for key in set(self._campaigns) - set(groups):
            self.silence(key)
            del self._campaigns[key]
        for key, places in groups.items():
            campaign = self._campaigns.setdefault(key, _Campaign(()))
            campaign.places = tuple(places)
            self._rebuild(campaign)

    def device_changed(self, device: Device, gone: bool) -> None:
        """A device got another index, hardware address or carrier: rebuild, reopen, announce again.

        After a lost carrier nothing is said there until :meth:`announce` is called: the peers have to be heard
        first."""
        before = self._devices.get(device.name)
        if gone or not device.carrier or not (before is None or before.carrier):
            self._quiet.add(device.name)
        if gone:
            self._devices.pop(device.name, None)
            return
        self._devices[device.name] = device
        if device == before or all(name != device.name for c in self._campaigns.values() for _ip, name in c.places):
            return
        if before is None or before.index != device.index:
            if device.name in self._sockets:
                self._sockets.pop(device.name).close()
            self._open(device.name)
        for key, campaign in self._campaigns.items():
            if any(name == device.name for _ip, name in campaign.places):
                self._rebuild(campaign)
                if campaign.timer is not None and device.name not in self._quiet:
                    self.announce(key)

    def announce(self, key: str) -> None:
        """Send the first announcement before returning (of a large set its beginning), then start the schedule over.
        A group that has vanished has nothing to announce."""
        campaign = self._campaigns.get(key)
        if campaign is None:
            return
        self.silence(key)
        self._quiet -= {name for _ip, name in campaign.places if name in self._devices and self._devices[name].carrier}
        campaign.began_ns, campaign.step = self._loop.now(), 0
        self._send(campaign)
        self._arm(key, campaign)

    def announce_for(self, key: str, ip: str, name: str, holder: bytes) -> None:
        """Announce once that another machine has an address, unless its group is announced as ours.

        The frames come from our own hardware address: switches must not learn the holder's on our port."""
        campaign, device = self._campaigns.get(key), self._devices.get(name)
        if campaign is not None and campaign.timer is None and device is not None:
            for frame in frames(ip, holder, is_router=":" in ip and is_ipv6_router(name)):
                self._send_one(name, frame[:6] + device.mac + frame[12:])

    def announced(self, key: str) -> bool:
        """Has everything left that had to go out for this group?"""
        return key not in self._campaigns or self._campaigns[key].rest() == 0

    def silence(self, key: str) -> None:
        """Stop repeating, and drop what still waits to go out: only the taker announces a group that is given away."""
        campaign = self._campaigns.get(key)
        if campaign is None:
            return
        campaign.sent = len(campaign.frames)
        if campaign.timer is not None:
            campaign.timer.cancel()
            campaign.timer = None

    def close(self) -> None:
        """Stop everything."""
        for key in list(self._campaigns):
            self.silence(key)
        for packet in self._sockets.values():
            packet.close()
        self._sockets.clear()

    def _rebuild(self, campaign: _Campaign) -> None:
        done = campaign.rest() == 0
        ipv6_devices = {name for ip, name in campaign.places if ":" in ip}
        campaign.routers = {name: is_ipv6_router(name) for name in ipv6_devices}
        campaign.frames = self._frames(campaign)
        if done:
            campaign.sent = len(campaign.frames)

    def _frames(self, campaign: _Campaign) -> list[Frame]:
        first: list[Frame] = []
        second: list[Frame] = []
        for ip, name in campaign.places:
            device = self._devices.get(name)
            if device is not None and device.kind == ARPHRD_ETHER and len(device.mac) == 6:
                one, *other = frames(ip, device.mac, is_router=campaign.routers.get(name, False))
                first.append((name, one))
                second += [(name, frame) for frame in other]
        return first + second

    def _open(self, name: str) -> None:
        try:
            self._sockets[name] = self._opener(name)
        except OSError as error:
            self._on_error(name, str(error))

    def _arm(self, key: str, campaign: _Campaign) -> None:
        now = self._loop.now()
        while True:  # steps that a frozen process slept through are skipped, not made up for in a burst
            if campaign.step < len(SCHEDULE_NS):
                due = campaign.began_ns + SCHEDULE_NS[campaign.step]
            else:
                due = campaign.began_ns + SCHEDULE_NS[-1] + REFRESH_NS * (campaign.step - len(SCHEDULE_NS) + 1)
            if due > now:
                break
            campaign.step += 1
        campaign.timer = self._loop.call_at(due, lambda: self._repeat(key))

    def _repeat(self, key: str) -> None:
        campaign = self._campaigns[key]
        campaign.step += 1
        if campaign.rest() == 0:  # else the former round is still going out
            self._send(campaign)
        self._arm(key, campaign)

    def _send(self, campaign: _Campaign) -> None:
        if any(is_ipv6_router(name) != is_router for name, is_router in campaign.routers.items()):
            self._rebuild(campaign)
        campaign.sent = 0
        if not campaign.queued:
            campaign.queued = True
            self._queue.append(campaign)
        if self._pacer is None:  # else an earlier large set is still going out: keep the order and the pace
            self._drain()

    def _drain(self) -> None:
        self._pacer = None
        slots = BURST
        while self._queue and slots:
            campaign = self._queue[0]
            batch = campaign.frames[campaign.sent : campaign.sent + slots]
            campaign.sent += len(batch)
            slots -= len(batch)
            for device, frame in batch:
                if device not in self._quiet:
                    self._send_one(device, frame)
            if campaign.rest() == 0:
                campaign.queued = False
                self._queue.popleft()
        if self._queue:
            self._pacer = self._loop.call_at(self._loop.now() + MS, self._drain)

    def _send_one(self, device: str, frame: bytes) -> None:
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
