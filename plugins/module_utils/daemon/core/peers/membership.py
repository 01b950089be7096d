# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Track which peers, links and ping nodes are alive.

Invariant: a peer is dead exactly when its deadline passed without a processed ``status`` and none came since.
The dead time of a peer is the ``dt`` of its own status messages; before the first of them it is initdead, counted
from our start. Silence is measured from the last processed status; any authentic packet keeps a link up.
Source: Linux-HA heartbeat 3.0.6, node status (behaviour, as measured). Difference: deadlines instead of a 250 ms poll.
"""

from __future__ import annotations

import re
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, field

from ...config.model import Settings
from ...protocol.clock import MS, NEVER, find_earliest
from ..dialect import PeerDialect

INIT = "init"
UP = "up"
ACTIVE = "active"
DEAD = "dead"
PING = "ping"

#: The statuses that a peer may announce. ``dead`` follows only from a timeout or from ``shutdone``.
ANNOUNCED = frozenset({INIT, UP, ACTIVE})


_DEADTIME = re.compile("[0-9a-fA-F]{1,10}")


def parse_deadtime(text: str) -> int | None:
    """Parse the ``dt`` field of a status (ms). Return None if it is missing, invalid or too large."""
    return int(text, 16) if _DEADTIME.fullmatch(text) else None


@dataclass
class Link:
    """One (peer, device) pair."""

    up: bool = False
    last_ns: int = 0


@dataclass
class Peer:
    """What we know about a configured node other than ourselves."""

    name: str
    dead_time_ns: int
    silent_since_ns: int  # silence counts from here: our start, the last status, or our own waking up
    status: str = INIT
    dialect: PeerDialect = PeerDialect.UNKNOWN
    last_status_ns: int | None = None
    alive_since_ns: int = 0
    active_since_ns: int = 0
    deaths: list[int] = field(default_factory=list)  # when it fell silent, newest last; bounded
    has_left: bool = False  # it has sent shutdone, so its silence is expected
    links: dict[str, Link] = field(default_factory=dict)

    def is_alive(self) -> bool:
        """Return whether the peer has been heard and has not timed out since."""
        return self.last_status_ns is not None and self.status != DEAD

    def is_reachable(self, excluded_devices: AbstractSet[str]) -> bool:
        """Return whether the peer has a live link on any device that is not excluded."""
        return any(link.up and device not in excluded_devices for device, link in self.links.items())

    def is_awaited(self) -> bool:
        """Return whether the start-up still waits for the first status of the peer."""
        return self.last_status_ns is None and self.status != DEAD

    def get_probe_start(self) -> int:
        """Return when the machine of a live peer is probed, if it stays silent (ns)."""
        return self.silent_since_ns + self.dead_time_ns // 2

    def get_deadline(self) -> int | None:
        """Return when the peer times out (ns), or None if it is dead."""
        return None if self.status == DEAD else self.silent_since_ns + self.dead_time_ns


@dataclass
class Ping:
    """A ping node or ping group."""

    name: str
    silent_since_ns: int
    limit_ns: int
    status: str = INIT

    def get_deadline(self) -> int | None:
        """Return when the ping node times out (ns), or None if it is dead."""
        return None if self.status == DEAD else self.silent_since_ns + self.limit_ns


@dataclass(frozen=True)
class Timeouts:
    """The peers, (peer, link) pairs and ping nodes that have just timed out."""

    peers: tuple[str, ...] = ()
    links: tuple[tuple[str, str], ...] = ()
    pings: tuple[str, ...] = ()


MAX_DEATHS = 16


class Membership:
    """The state of all peers and ping nodes."""

    def __init__(self, name: str, settings: Settings, now: int) -> None:
        self.name = name
        self.settings = settings
        self.started_ns = now
        self.peers: dict[str, Peer] = {}
        self.pings: dict[str, Ping] = {}
        self._member_of: dict[str, str] = {}
        self.reconfigure(settings, now)

    def reconfigure(self, settings: Settings, now: int) -> None:
        """Apply a new ha.cf. Existing nodes keep their state. New nodes must be heard within initdead."""
        removed = {medium.device for medium in self.settings.media} - {medium.device for medium in settings.media}
        for peer in self.peers.values():
            peer.links = {device: link for device, link in peer.links.items() if device not in removed}
        self.settings = settings
        self.peers = {
            node: self.peers.get(node) or Peer(node, settings.initdead_ms * MS, now)
            for node in settings.nodes
            if node != self.name
        }
        self.pings = {
            ping.name: self.pings.get(ping.name) or Ping(ping.name, now, settings.initdead_ms * MS)
            for ping in settings.pings
        }
        self._member_of = {member: ping.name for ping in settings.pings for member in (ping.name, *ping.members)}

    # --- queries ------------------------------------------------------------------------------------------

    def list_alive(self) -> tuple[Peer, ...]:
        """Return the live peers in configuration order."""
        return tuple(peer for peer in self.peers.values() if peer.is_alive())

    def list_dead(self) -> tuple[Peer, ...]:
        """Return the dead peers in configuration order."""
        return tuple(peer for peer in self.peers.values() if peer.status == DEAD)

    def is_complete(self) -> bool:
        """Return whether every peer and ping node has been heard or declared dead."""
        return not any(peer.is_awaited() for peer in self.peers.values()) and all(
            ping.status != INIT for ping in self.pings.values()
        )

    def count_pings_up(self) -> int:
        """Return how many ping nodes answer."""
        return sum(ping.status == PING for ping in self.pings.values())

    def get_rank(self, node: str) -> int:
        """Return the position of a node in the ``node`` lines. Unknown nodes come last."""
        nodes = self.settings.nodes
        return nodes.index(node) if node in nodes else len(nodes)

    def next_deadline(self) -> int | None:
        """Return when the next peer, link or ping node times out (ns)."""
        deadlines: list[int | None] = [ping.get_deadline() for ping in self.pings.values()]
        for peer in self.peers.values():
            deadlines.append(peer.get_deadline())
            deadlines.extend(link.last_ns + peer.dead_time_ns for link in peer.links.values() if link.up)
        return find_earliest(deadlines)

    def find_next_doubt(self) -> int:
        """Return when a peer is probed, or a link or ping node times out (ns). Only while all peers are alive."""
        times = [NEVER]
        for peer in self.peers.values():
            times.append(peer.get_probe_start())
            for link in peer.links.values():
                times.append(link.last_ns + peer.dead_time_ns if link.up else NEVER)
        for ping in self.pings.values():
            times.append(ping.get_deadline() or NEVER)
        return min(times)

    def get_deadtime_ns(self) -> int:
        """Return the shortest dead time of this node and its live peers (ns)."""
        configured_ns = self.settings.deadtime_ms * MS
        return min([configured_ns] + [peer.dead_time_ns for peer in self.list_alive()])

    def may_be_declared_dead(self, gap_ms: int) -> bool:
        """Return whether peers may consider this node dead after a pause of ``gap_ms``.

        They count from its last status, which may have been sent one keepalive before the pause.
        """
        return (gap_ms + self.settings.keepalive_ms) * MS >= self.get_deadtime_ns()

    # --- events -------------------------------------------------------------------------------------------

    def record_packet(self, name: str, link: str, now: int) -> bool:
        """Record an authentic packet on ``link``. Return True if the link has just come up."""
        peer = self.peers.get(name)
        if peer is None:
            return False
        link_state = peer.links.setdefault(link, Link())
        came_up = not link_state.up
        link_state.up = True
        link_state.last_ns = now
        return came_up

    def record_status(
        self, name: str, record_status: str, dt_ms: int | None, now: int, restarted: bool
    ) -> tuple[str, int]:
        """Record a peer's status. Return its previous status and its silence (ns; 0 if it has just come up)."""
        peer = self.peers[name]
        before = peer.status
        silence = now - peer.silent_since_ns
        if restarted or not peer.is_alive():
            peer.alive_since_ns = now
            peer.has_left = False
            silence = 0
        if record_status == ACTIVE and (restarted or before != ACTIVE):
            peer.active_since_ns = now
        peer.status = record_status
        peer.last_status_ns = now
        peer.silent_since_ns = now
        peer.dead_time_ns = (self.settings.deadtime_ms if dt_ms is None else dt_ms) * MS
        return before, silence

    def record_ping_reply(self, name: str, now: int) -> bool:
        """Record a reply from a ping node or a member of a ping group. Return True if it has just come up."""
        ping = self.pings.get(self._member_of.get(name, name))
        if ping is None:
            return False
        before = ping.status
        ping.status = PING
        ping.silent_since_ns = now
        ping.limit_ns = self.settings.deadping_ms * MS
        return before != PING

    def apply_timeouts(self, now: int) -> Timeouts:
        """Mark the peers, links and ping nodes whose deadline has passed as dead, and return them."""
        peers = []
        links = []
        pings = []
        for peer in self.peers.values():
            for device, link in peer.links.items():
                if link.up and link.last_ns + peer.dead_time_ns <= now:
                    link.up = False
                    links.append((peer.name, device))
            deadline = peer.get_deadline()
            if deadline is not None and deadline <= now:
                peer.status = DEAD
                if peer.last_status_ns is not None and not peer.has_left:
                    peer.deaths = [*peer.deaths, now][-MAX_DEATHS:]
                peers.append(peer.name)
        for ping in self.pings.values():
            deadline = ping.get_deadline()
            if deadline is not None and deadline <= now:
                ping.status = DEAD
                pings.append(ping.name)
        return Timeouts(tuple(peers), tuple(links), tuple(pings))

    def restart_clocks(self, now: int) -> None:
        """Restart all timeouts after a pause of this process, during which it could not receive."""
        for peer in self.peers.values():
            peer.silent_since_ns = peer.alive_since_ns = now
            for link in peer.links.values():
                link.last_ns = now
        for ping in self.pings.values():
            ping.silent_since_ns = now
