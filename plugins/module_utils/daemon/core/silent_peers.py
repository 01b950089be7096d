# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Signs of life of machines whose daemon is silent, and the groups that must not be taken because of them.

A silent daemon is not a dead node. Probes begin after half of the dead time, so the answers are there when it is over:
they cost the failover after a power loss nothing.

* The machine answers, and a service may still run there (its daemon crashed, hangs, or ended after a failed stop):
  the group stays there. With fence devices the machine is reset instead.
* The machine answers, and it is not known what runs there, because this daemon has not heard it lately. A service
  stops before its address is removed. So the service counts as stopped only if the machine answers on the network of
  the group, and not for the group's address. The kernel drops IPv6 addresses when a link goes down, so for a group
  without an IPv4 address the peer must also have been without services when it fell silent. For a group without any
  address, it must not have had the time to start one since. A machine that still has the VIP of any group has not
  been shut down in order, and its files may have the service in that group: it must have been without services, too.
* Its heartbeats arrive, but the firewall of this node drops them: this node is the broken one, and takes nothing
  that the peer serves. It cannot know where a service runs, so it takes no group with one.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..protocol.clock import MS, earliest
from ..protocol.effects import ProbeMachines
from ..protocol.events import HeartbeatsDropped, MachineAnswered, ServiceState
from .services import OWNED

if TYPE_CHECKING:
    from ..config.model import Group
    from .context import Desk
    from .membership import Peer

PROBES_PER_DEADTIME = 8
#: The VIPs of so many groups are asked for in a probe; groups with services come first.
PROBED_GROUPS = 20


@dataclass(frozen=True)
class Obstacle:
    """Why a group must not be taken from ``peer``. ``code``: a key of the reason catalogue."""

    code: str
    peer: str


class SilentPeers:
    """One per run of the daemon. A sign of life counts for one dead time."""

    def __init__(self, desk: Desk) -> None:
        self._desk = desk
        self._answers: dict[tuple[str, str], int] = {}  # (peer, address) -> when its machine answered for it
        self._dropped: dict[str, int] = {}  # peer -> when the firewall dropped a heartbeat of it
        # An address that stops answering proves no stop: these are kept as long as the machine gives any sign of life.
        self._seen_addresses: set[tuple[str, str]] = set()
        # (peer, our interface) -> when its machine answered there first and last, without a gap
        self._networks: dict[tuple[str, str], tuple[int, int]] = {}
        self._missed: set[str] = set()  # peers that have spoken since we last heard them
        #: Silent peers that are known to have a service or its address. Kept across a restart of this daemon.
        self.unstopped: set[str] = set()
        #: Silent peers that are known to run no service. Kept in the same way.
        self.stopped: set[str] = set()
        #: Those of them that had time to start a service while this daemon was down.
        self.doubted: set[str] = set()
        self._next_probe = 0
        self._probed: tuple[str, ...] = ()

    def note_sign(self, event: MachineAnswered | HeartbeatsDropped) -> bool:
        """Take in a sign of life. True: it is new."""
        desk = self._desk
        peer = next((name for name in self._list_silent() if event.mac in desk.sightings.machines.get(name, ())), None)
        if peer is None:
            return False
        if isinstance(event, MachineAnswered):
            is_new, was_visible = (peer, event.ip) not in self._answers, self._is_visible(peer, event.device)
            first, last = self._networks.get((peer, event.device), (desk.now, desk.now))
            has_gap = desk.now - last > desk.membership.deadtime_ns() // 2
            self._networks[peer, event.device] = desk.now if has_gap else first, desk.now
            self._answers[peer, event.ip] = desk.now
            self._seen_addresses.add((peer, event.ip))
            return is_new or was_visible != self._is_visible(peer, event.device)
        is_new = peer not in self._dropped
        self._dropped[peer] = desk.now
        self._missed.add(peer)
        self.stopped.discard(peer)
        return is_new

    def note_heard(self, peer: str) -> None:
        """The daemon of a peer speaks again."""
        self._missed.discard(peer)
        self.unstopped.discard(peer)
        self.stopped.discard(peer)
        self.doubted.discard(peer)
        if self._answers or self._dropped:
            self._answers = {sign: at for sign, at in self._answers.items() if sign[0] != peer}
            self._networks = {sign: at for sign, at in self._networks.items() if sign[0] != peer}
            self._dropped.pop(peer, None)
            self._forget_addresses()

    def restart_clocks(self) -> None:
        """This process was not run, so it could not ask: every sign counts from now."""
        self._answers = dict.fromkeys(self._answers, self._desk.now)
        self._networks.clear()
        self._dropped = dict.fromkeys(self._dropped, self._desk.now)

    def next_deadline(self) -> int | None:
        """When the next probe is due (ns)."""
        late = earliest(self._find_late_moment(peer) for peer in self._desk.membership.peers.values())
        return None if late is None else max(late, self._next_probe)

    def probe(self) -> bool:
        """Send a probe if one is due. True: a sign of life has become too old."""
        desk = self._desk
        deadline = self.next_deadline()
        if deadline is None or desk.now < deadline:
            return False
        deadtime_ns = desk.membership.deadtime_ns()
        self._next_probe = desk.now + max(deadtime_ns // PROBES_PER_DEADTIME, 10 * MS)
        groups = sorted(desk.table.groups.values(), key=lambda group: not group.services())
        self._probed = tuple(group.key for group in groups[:PROBED_GROUPS] if group.addresses())
        desk.effect(ProbeMachines(self._list_silent(), self._probed))
        count = len(self._answers) + len(self._networks) + len(self._dropped)
        self._networks = {sign: at for sign, at in self._networks.items() if at[1] > desk.now - deadtime_ns}
        self._answers = {sign: at for sign, at in self._answers.items() if at > desk.now - deadtime_ns}
        self._dropped = {peer: at for peer, at in self._dropped.items() if at > desk.now - deadtime_ns}
        self._forget_addresses()
        self._update_memory()
        return count != len(self._answers) + len(self._networks) + len(self._dropped)

    def list_filtered(self) -> list[str]:
        """The dead peers whose heartbeats the firewall of this node drops."""
        return [peer.name for peer in self._desk.membership.dead() if peer.name in self._dropped]

    def find_obstacle(self, group: Group) -> Obstacle | None:
        """Why this node must not take a group that no live node holds; None if it may."""
        if not self._answers and not self._dropped:
            return None
        for peer in self.list_filtered():
            is_held = group.key not in self._probed or self.has_address(peer, group)
            if (is_held or self._desk.services.list_exclusive(group)) and not self._desk.fencing.is_confirmed(peer):
                return Obstacle("heartbeats-dropped", peer)
        runner = None if self._desk.configuration.settings.fences else self.find_runner(group)
        return None if runner is None else Obstacle("machine-alive", runner)

    def find_runner(self, group: Group, *, known_only: bool = False) -> str | None:
        """A dead peer whose machine is alive, and may still run a service of the group.

        ``known_only``: leave out the peers about which nothing is known."""
        alive = self._list_alive()
        for peer in self._desk.membership.dead() if alive and self._desk.services.list_exclusive(group) else ():
            if peer.name not in alive or self._desk.fencing.is_confirmed(peer.name):
                continue
            if self._had_service(peer.name, group) or (not known_only and self._is_unknown(peer, group)):
                return peer.name
        return None

    def list_runners(self) -> dict[str, str]:
        """Group key -> the silent peer that is known to have its services, for peers that may not reach it."""
        desk = self._desk
        keys = [key for keys in desk.services.groups.values() for key in keys] if self._answers else []
        runners = ((key, self.find_runner(desk.table.groups[key], known_only=True)) for key in keys)
        return {} if desk.configuration.settings.fences else {key: peer for key, peer in runners if peer is not None}

    def _had_service(self, peer: str, group: Group) -> bool:
        services = self._desk.services
        states = {services.get_peer_state(peer, label) for label in services.list_exclusive(group)}
        had_address = any((peer, address.ip) in self._seen_addresses for address in group.addresses())
        return bool(states & (OWNED | {ServiceState.WAITING})) or (bool(states) and had_address)

    def _is_unknown(self, peer: Peer, group: Group) -> bool:
        if peer.goodbye or (peer.name in self._desk.services.peers and peer.name not in self._missed):
            return False
        probed = min(group.addresses(), key=lambda address: ":" in address.ip, default=None)
        if peer.name in self.unstopped or (probed is not None and not self._is_visible(peer.name, probed.device or "")):
            return True
        if probed is None:
            return peer.name not in self.stopped - self.doubted
        is_unproven = ":" in probed.ip or self._had_any_vip(peer.name)
        return is_unproven and peer.name not in self.stopped

    def _had_any_vip(self, peer: str) -> bool:
        addresses = (address for group in self._desk.table.groups.values() for address in group.addresses())
        return any((peer, address.ip) in self._seen_addresses for address in addresses)

    def _is_visible(self, peer: str, device: str) -> bool:
        """Has the machine answered there for so long that it would have answered for a VIP, too?"""
        first, last = self._networks.get((peer, device), (0, 0))
        return last - first >= self._desk.membership.deadtime_ns() // 2

    def _update_memory(self) -> None:
        """A machine that was dead, and whose services another node has taken, has lost them: it may boot again, and
        answer long before its daemon starts."""
        desk, alive = self._desk, self._list_alive()
        groups = [desk.table.groups[keys[0]] for keys in desk.services.groups.values()]
        for peer in desk.membership.dead() if groups else ():
            is_off = desk.fencing.is_confirmed(peer.name)
            if is_off or peer.name not in alive:
                live_peers = [other.name for other in desk.membership.alive()]
                is_stopped = desk.services.forget_replaced(peer.name, live_peers) or is_off
            elif any(self._had_service(peer.name, group) for group in groups):
                self.unstopped.add(peer.name)
                self.stopped.discard(peer.name)
                continue
            else:
                is_stopped = peer.name in desk.services.peers and peer.name not in self._missed
            if is_stopped:
                self.unstopped.discard(peer.name)
                self.doubted.discard(peer.name)
                self.stopped.add(peer.name)

    def _list_alive(self) -> set[str]:
        return {peer for peer, _ip in self._answers}.union(self._dropped)

    def _forget_addresses(self) -> None:
        alive = self._list_alive()
        self._seen_addresses = {(peer, ip) for peer, ip in self._seen_addresses if peer in alive}

    def has_address(self, peer: str, group: Group) -> bool:
        """Does the machine of a silent peer answer for an address of the group?"""
        return any((peer, address.ip) in self._answers for address in group.addresses())

    def _list_silent(self) -> tuple[str, ...]:
        moments = ((peer.name, self._find_late_moment(peer)) for peer in self._desk.membership.peers.values())
        return tuple(name for name, moment in moments if moment is not None and moment <= self._desk.now)

    def _find_late_moment(self, peer: Peer) -> int | None:
        """From when a peer is probed (ns); None for one that has released everything and left."""
        if peer.goodbye:
            return None
        return peer.base_ns + peer.dt_ns // 2 if peer.alive() else 0
