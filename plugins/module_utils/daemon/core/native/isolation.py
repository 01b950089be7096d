# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Can this node hear the others? Silence only means that a group is free if it can.

What speaks against it: no interface of the group has had carrier for the last dead time; no
ping node answers; or this machine has no address of its own to speak from. Whoever cannot hear takes nothing, however
long that lasts: an operator may know better (``hbctl takeover``). Only the interfaces of the groups' addresses count:
between two nodes with a direct cable for the heartbeat, the power loss of one takes the carrier of that cable along.
"""

from __future__ import annotations

from typing import Callable

from ...config.model import Group
from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ..context import Desk
from ..membership import DEAD, PING

#: A node whose interface comes and goes gets nothing back until that has been quiet for a while: a dead time, doubled
#: by each interruption within the window.
WINDOW_NS = 600 * SECOND
CALM_MAX_NS = 30 * SECOND
_MAX_BREAKS = 16


def devices(group: Group) -> frozenset[str]:
    """The interfaces of a group's addresses."""
    return frozenset(address.device for address in group.addresses() if address.device is not None)


class Earshot:
    """One per native dialect. ``due(moment)``: has it come? If not, it is to be asked again then."""

    def __init__(self, desk: Desk, due: Callable[[int], bool]) -> None:
        self._desk, self._due = desk, due
        self._lost: dict[str, int] = {}  # interface -> since when it has no carrier
        self._back: dict[str, int] = {}  # interface -> since when it has its carrier again
        self._silent: dict[str, frozenset[str]] = {}  # interface -> peers that were dead before it was lost
        self._breaks: list[int] = []  # when an interruption ended, newest last
        self._slept = 0  # until then this process did not run
        self._mute = self._dark = False
        self._used: tuple[object, frozenset[str]] = (None, frozenset())

    # --- what happens -------------------------------------------------------------------------------------

    def carrier_changed(self, device: str, up: bool) -> None:
        """An interface lost its carrier, or has it again."""
        now = self._desk.now
        if up:
            self._back[device] = now
            if device in self._interfaces():
                self._breaks = [*self._breaks, now][-_MAX_BREAKS:]
            return
        if now >= self._back.get(device, 0) + self._deadtime():  # else nobody was given the time to be heard
            peers = self._desk.membership.peers.values()
            self._silent[device] = frozenset(peer.name for peer in peers if peer.status == DEAD)
        self._lost[device] = now

    def voice_changed(self) -> None:
        """``desk.mute`` may have changed: to be without an own address is like being without carrier."""
        if self._mute is not self._desk.mute:
            self._mute = self._desk.mute
            for device in sorted(self._interfaces()):
                self.carrier_changed(device, not self._mute)

    def woke(self) -> None:
        """This process was not run for longer than a dead time."""
        self._slept = self._desk.now
        self._breaks = [*self._breaks, self._desk.now][-_MAX_BREAKS:]

    # --- questions ----------------------------------------------------------------------------------------

    def cut_off(self, group: Group) -> bool:
        """The same as :meth:`is_cut_off`, for a decision: it also logs when the ping nodes become the reason."""
        if not self._list_missing():
            self._dark = False
            return self._has_fault(group)
        if self._has_fault(group):
            return True
        before, self._dark = self._dark, self.in_the_dark()
        if self._dark and not before:
            self._desk.log(Level.WARNING, "cut-off")
        return self._dark

    def is_cut_off(self, group: Group) -> bool:
        """Is a peer silent that this node may only be unable to hear?"""
        return self._has_fault(group) or (bool(self._list_missing()) and self.in_the_dark())

    def _has_fault(self, group: Group) -> bool:
        """All reasons but the ping nodes."""
        desk = self._desk
        if desk.stands_back():
            return True
        missing = self._list_missing()
        if not missing:
            return desk.mute
        if desk.mute:
            return True
        used = devices(group)
        doubtful = {
            device
            for device in used
            if device in desk.carrier_lost or (missing - self._known_silent(device) and not self._returned(device))
        }
        # One working interface is enough, if the peers would be heard there: the other may be a cable to a dead peer.
        return bool(doubtful) and not any(self._would_hear(device, missing) for device in used - doubtful)

    def in_the_dark(self) -> bool:
        """Does no ping node answer? Whoever is cut off loses them and the peers at the same moment. If a peer was heard
        for longer than them, it is the ping nodes that are gone."""
        pings, peers = self._desk.membership.pings.values(), self._desk.membership.peers.values()
        answered = max((ping.base_ns for ping in pings), default=self._desk.now)
        if self._desk.now <= answered + self._deadtime() // 2:
            return False
        if any((peer.last_status_ns or 0) > answered + self._deadtime() for peer in peers):
            return False
        if any(ping.status == PING for ping in pings):  # the next answer is no event yet
            self._due(self._desk.now + self._desk.configuration.settings.keepalive_ms * MS)
        return True

    def is_firewalled(self) -> bool:
        """Does the firewall of this node drop all input? Then it serves no client, although its peers still hear it.

        Dropped heartbeats alone do not show that: only their port may be closed, on all nodes."""
        membership = self._desk.membership
        if not membership.pings or membership.pings_up() or membership.alive():
            return False
        return bool(self._desk.silent_peers.list_filtered()) and self.in_the_dark()

    def steady(self) -> bool:
        """Have the interfaces of the groups, and this process, worked for a while without an interruption?"""
        now = self._desk.now
        if self._interfaces() & self._desk.carrier_lost:
            return False
        lately = sum(at > now - WINDOW_NS for at in self._breaks)
        return not lately or self._due(
            self._breaks[-1] + min(max(self._deadtime(), SECOND) << (lately - 1), CALM_MAX_NS)
        )

    def stranded(self, group: Group) -> bool:
        """Have all interfaces of the group been without carrier for a dead time?"""
        used = devices(group) if self._desk.carrier_lost else frozenset()
        if not used or not used <= self._desk.carrier_lost:
            return False
        return self._due(max(self._lost.get(device, 0) for device in used) + self._deadtime())

    def may_be_cable_to_peer(self, group: Group) -> bool:
        """Has one of several interfaces of the group just lost its carrier? If that is a direct cable, the peer has
        lost it too, and needs a moment to say so."""
        lost = devices(group) & self._desk.carrier_lost if self._desk.carrier_lost else frozenset()
        if not lost or lost == devices(group):
            return False
        keepalive_ns = self._desk.configuration.settings.keepalive_ms * MS
        return not self._due(max(self._lost.get(device, 0) for device in lost) + keepalive_ns)

    def list_linked(self, group: Group) -> list[str]:
        """The live peers that are heard on an interface of the group."""
        working = devices(group) - self._desk.carrier_lost
        peers = self._desk.membership.alive()
        return [peer.name for peer in peers if any(link.up and name in working for name, link in peer.links.items())]

    def is_unlinked(self, group: Group, list_running: Callable[[], set[str]]) -> bool:
        """Are several running nodes not heard on a heartbeat interface of the group? Then this node is cut off.

        ``list_running``: the other nodes that this one or a peer hears. With a single one, neither node can tell."""
        peers = self._desk.membership.alive()
        if len(peers) < 2 and (len(self._desk.membership.peers) < 2 or len(list_running()) < 2):
            return False
        heard = {device for peer in peers for device, link in peer.links.items() if link.up}
        media = {medium.device for medium in self._desk.configuration.settings.media}
        return bool((devices(group) & media) - heard)

    def doubts(self) -> tuple[str, ...]:
        """The reason, where an operator has to mend something."""
        if self._desk.mute:
            return ("mute",)
        return () if self._desk.membership.alive() or not self.in_the_dark() else ("cut-off",)

    def whole_since(self, group: Group) -> int:
        """When the last interruption ended that a group felt here (ns); 0: there was none."""
        return max([self._slept, *(self._back.get(device, 0) for device in devices(group))])

    # --- inside -------------------------------------------------------------------------------------------

    def _list_missing(self) -> set[str]:
        silent = (peer.name for peer in self._desk.membership.peers.values() if not peer.alive())
        return {name for name in silent if not self._desk.fencing.is_confirmed(name)}

    def _would_hear(self, device: str, names: set[str]) -> bool:
        peers = (self._desk.membership.peers[name] for name in names)
        return all(device in peer.links or peer.last_status_ns is None for peer in peers)

    def _returned(self, device: str) -> bool:
        back = self._back.get(device)
        return back is None or self._due(back + self._deadtime())

    def _known_silent(self, device: str) -> frozenset[str]:
        """Peers that were dead before the interface was lost, if it was away for too short a time for them to start and
        to take anything."""
        away = self._back.get(device, 0) - self._lost.get(device, 0)
        short = away < self._desk.configuration.settings.initdead_ms * MS
        return self._silent.get(device, frozenset()) if short else frozenset()

    def _interfaces(self) -> frozenset[str]:
        configuration, found = self._used
        if configuration is not self._desk.configuration:
            groups = self._desk.configuration.groups
            found = frozenset().union(*(devices(group) for group in groups))
            self._used = (self._desk.configuration, found)
        return found

    def _deadtime(self) -> int:
        return self._desk.configuration.settings.deadtime_ms * MS
