# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect whether this node is isolated. If it is, a silent peer may still hold its groups.

Signs of isolation:

* No interface of the group has had carrier for the whole last dead time.
* No ping node answers.
* This machine has no address of its own to send from.

An isolated node takes no group unless an operator runs ``hbctl takeover``. Only the interfaces of group addresses
count, because a direct heartbeat cable also loses its carrier when the peer loses power.
"""

from __future__ import annotations

from typing import Callable

from ...config.model import Group
from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ..context import Context
from ..peers.membership import DEAD, PING

#: A node with a flapping interface gets no group back until the interface has been stable for a dead time. Each
#: interruption within the window doubles that wait.
WINDOW_NS = 600 * SECOND
MAX_STABLE_WAIT_NS = 30 * SECOND
_MAX_INTERRUPTIONS = 16


def get_group_devices(group: Group) -> frozenset[str]:
    """Return the interfaces of a group's addresses."""
    return frozenset(address.device for address in group.addresses() if address.device is not None)


class IsolationDetector:
    """Tracks interruptions of the local network. ``is_due(time_ns)`` checks a deadline, and schedules it if not due."""

    def __init__(self, context: Context, is_due: Callable[[int], bool]) -> None:
        self._context = context
        self._is_due = is_due
        self._carrier_lost_ns: dict[str, int] = {}  # interface -> since when it has no carrier
        self._carrier_back_ns: dict[str, int] = {}  # interface -> since when it has its carrier again
        self._silent: dict[str, frozenset[str]] = {}  # interface -> peers that were dead before it was lost
        self._interruptions: list[int] = []  # when an interruption ended, newest last
        self._resumed_ns = 0  # until then this process did not run
        self._mute = self._pings_lost = False
        self._device_cache: tuple[object, frozenset[str]] = (None, frozenset())

    # --- events -------------------------------------------------------------------------------------------

    def on_carrier_changed(self, device: str, up: bool) -> None:
        """Record when an interface lost or regained its carrier."""
        now = self._context.now
        if up:
            self._carrier_back_ns[device] = now
            if device in self._get_vip_devices():
                self._interruptions = [*self._interruptions, now][-_MAX_INTERRUPTIONS:]
            return
        if (
            now >= self._carrier_back_ns.get(device, 0) + self._get_deadtime_ns()
        ):  # otherwise peers had no time to be heard
            peers = self._context.membership.peers.values()
            self._silent[device] = frozenset(peer.name for peer in peers if peer.status == DEAD)
        self._carrier_lost_ns[device] = now

    def on_own_address_changed(self) -> None:
        """Treat the loss or return of this machine's own address like a carrier change."""
        if self._mute is not self._context.mute:
            self._mute = self._context.mute
            for device in sorted(self._get_vip_devices()):
                self.on_carrier_changed(device, not self._mute)

    def on_process_resumed(self) -> None:
        """Record a pause of this process, longer than a dead time, as an interruption."""
        self._resumed_ns = self._context.now
        self._interruptions = [*self._interruptions, self._context.now][-_MAX_INTERRUPTIONS:]

    # --- queries ------------------------------------------------------------------------------------------

    def check_cut_off(self, group: Group) -> bool:
        """Return the same as :meth:`is_cut_off`, and log when the ping nodes become the reason."""
        if not self._list_missing_peers():
            self._pings_lost = False
            return self._has_fault(group)
        if self._has_fault(group):
            return True
        before = self._pings_lost
        self._pings_lost = self.has_lost_pings_and_peers()
        if self._pings_lost and not before:
            self._context.log(Level.WARNING, "cut-off")
        return self._pings_lost

    def is_cut_off(self, group: Group) -> bool:
        """Return whether a fault of this node could be the reason why a peer is silent."""
        return self._has_fault(group) or (bool(self._list_missing_peers()) and self.has_lost_pings_and_peers())

    def _has_fault(self, group: Group) -> bool:
        """Return whether this node has a clone, lacks its own address or lacks carrier, so that it must not take
        over.
        """
        context = self._context
        if context.must_yield_to_clone():
            return True
        missing = self._list_missing_peers()
        if not missing:
            return context.mute
        if context.mute:
            return True
        used = get_group_devices(group)
        doubtful = {
            device
            for device in used
            if device in context.carrier_lost
            or (missing - self._list_dead_before_outage(device) and not self._has_stable_carrier(device))
        }
        # One working interface is enough, if the peers would be heard there: the other may be a cable to a dead peer.
        return bool(doubtful) and not any(self._would_hear(device, missing) for device in used - doubtful)

    def has_lost_pings_and_peers(self) -> bool:
        """Return whether all ping nodes fell silent together with the peers, as they do for an isolated node.

        If a peer was heard for longer, the ping nodes themselves have failed.
        """
        pings = self._context.membership.pings.values()
        peers = self._context.membership.peers.values()
        last_reply_ns = max((ping.silent_since_ns for ping in pings), default=self._context.now)
        if self._context.now <= last_reply_ns + self._get_deadtime_ns() // 2:
            return False
        if any((peer.last_status_ns or 0) > last_reply_ns + self._get_deadtime_ns() for peer in peers):
            return False
        if any(ping.status == PING for ping in pings):  # the next reply would not trigger a decision
            self._is_due(self._context.now + self._context.configuration.settings.keepalive_ms * MS)
        return True

    def is_firewalled(self) -> bool:
        """Return whether the local firewall drops all input. The node then serves no client, but peers still hear
        it.

        Dropped heartbeats alone do not prove this, because only their port may be closed on all nodes.
        """
        membership = self._context.membership
        if not membership.pings or membership.count_pings_up() or membership.list_alive():
            return False
        return bool(self._context.silent_peers.list_filtered()) and self.has_lost_pings_and_peers()

    def are_links_stable(self) -> bool:
        """Return whether the group interfaces and this process have worked long enough without interruption."""
        now = self._context.now
        if self._get_vip_devices() & self._context.carrier_lost:
            return False
        recent_count = sum(time_ns > now - WINDOW_NS for time_ns in self._interruptions)
        return not recent_count or self._is_due(
            self._interruptions[-1]
            + min(max(self._get_deadtime_ns(), SECOND) << (recent_count - 1), MAX_STABLE_WAIT_NS)
        )

    def has_carrier_timed_out(self, group: Group) -> bool:
        """Return whether all interfaces of the group have been without carrier for a dead time."""
        used = get_group_devices(group) if self._context.carrier_lost else frozenset()
        if not used or not used <= self._context.carrier_lost:
            return False
        return self._is_due(max(self._carrier_lost_ns.get(device, 0) for device in used) + self._get_deadtime_ns())

    def may_be_cable_to_peer(self, group: Group) -> bool:
        """Return whether one of several interfaces of the group has just lost its carrier.

        If it is a direct cable, the peer has lost its carrier too, and needs time to report that.
        """
        lost = get_group_devices(group) & self._context.carrier_lost if self._context.carrier_lost else frozenset()
        if not lost or lost == get_group_devices(group):
            return False
        keepalive_ns = self._context.configuration.settings.keepalive_ms * MS
        return not self._is_due(max(self._carrier_lost_ns.get(device, 0) for device in lost) + keepalive_ns)

    def list_linked(self, group: Group) -> list[str]:
        """Return the live peers that are heard on an interface of the group."""
        working = get_group_devices(group) - self._context.carrier_lost
        peers = self._context.membership.list_alive()
        return [peer.name for peer in peers if any(link.up and name in working for name, link in peer.links.items())]

    def is_unlinked(self, group: Group, list_running: Callable[[], set[str]]) -> bool:
        """Return whether a heartbeat interface of the group hears no peer, although several peers run.

        ``list_running`` returns the nodes that this node or a peer hears. With only one peer, the fault could be on
        either side.
        """
        peers = self._context.membership.list_alive()
        if len(peers) < 2 and (len(self._context.membership.peers) < 2 or len(list_running()) < 2):
            return False
        heard = {device for peer in peers for device, link in peer.links.items() if link.up}
        media = {medium.device for medium in self._context.configuration.settings.media}
        return bool((get_group_devices(group) & media) - heard)

    def list_warning_codes(self) -> tuple[str, ...]:
        """Return the reason codes for an isolation that the operator must fix."""
        if self._context.mute:
            return ("mute",)
        return () if self._context.membership.list_alive() or not self.has_lost_pings_and_peers() else ("cut-off",)

    def get_last_interruption_ns(self, group: Group) -> int:
        """Return when the last interruption of a group ended on this node, or 0 if there was none."""
        return max([self._resumed_ns, *(self._carrier_back_ns.get(device, 0) for device in get_group_devices(group))])

    # --- helpers ------------------------------------------------------------------------------------------

    def _list_missing_peers(self) -> set[str]:
        silent = (peer.name for peer in self._context.membership.peers.values() if not peer.is_alive())
        return {name for name in silent if not self._context.fencing.is_confirmed(name)}

    def _would_hear(self, device: str, names: set[str]) -> bool:
        peers = (self._context.membership.peers[name] for name in names)
        return all(device in peer.links or peer.last_status_ns is None for peer in peers)

    def _has_stable_carrier(self, device: str) -> bool:
        back = self._carrier_back_ns.get(device)
        return back is None or self._is_due(back + self._get_deadtime_ns())

    def _list_dead_before_outage(self, device: str) -> frozenset[str]:
        """Return the peers that were dead before the carrier was lost, if they had no time to start since."""
        outage_ns = self._carrier_back_ns.get(device, 0) - self._carrier_lost_ns.get(device, 0)
        short = outage_ns < self._context.configuration.settings.initdead_ms * MS
        return self._silent.get(device, frozenset()) if short else frozenset()

    def _get_vip_devices(self) -> frozenset[str]:
        configuration, interfaces = self._device_cache
        if configuration is not self._context.configuration:
            groups = self._context.configuration.groups
            interfaces = frozenset().union(*(get_group_devices(group) for group in groups))
            self._device_cache = (self._context.configuration, interfaces)
        return interfaces

    def _get_deadtime_ns(self) -> int:
        return self._context.configuration.settings.deadtime_ms * MS
