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
* No heartbeat link has carrier, and the machine answers for the VIP: only a cable is out, and the group stays there.

With ``network_answers_arp``, a machine answers only by a ping of its own address. Nothing is then known about its VIPs.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Protocol

from ...protocol.clock import MS, find_earliest
from ...protocol.effects import Effect, ProbeMachines
from ...protocol.events import HeartbeatsDropped, MachineAnswered, ServiceState
from ..service_table import OWNED, ServiceTable

if TYPE_CHECKING:
    from ...config.model import Address, Configuration, Group
    from ..ownership import Ownership
    from .address_conflicts import AddressConflicts
    from .fencing import Fencing
    from .membership import Membership, Peer

PROBES_PER_DEADTIME = 8
#: The VIPs of so many groups are asked for in a probe; groups with services come first.
PROBED_GROUPS = 20


@dataclass(frozen=True)
class Obstacle:
    """Why a group must not be taken from ``peer``. ``code``: a key of the reason catalogue."""

    code: str
    peer: str


class ProbeContext(Protocol):
    """The part of the node's context that :class:`SilentPeers` uses."""

    now: int
    configuration: Configuration
    membership: Membership
    carrier_lost: frozenset[str]
    table: Ownership
    services: ServiceTable
    fencing: Fencing
    address_conflicts: AddressConflicts

    def add_effect(self, effect: Effect) -> None:
        """Queue an action for the host, such as sending a datagram."""


class SilentPeers:
    """Probes the machines of silent peers. A sign of life is valid for one dead time."""

    def __init__(self, context: ProbeContext) -> None:
        self._context = context
        self._answers: dict[tuple[str, str], int] = {}  # (peer, address) -> when its machine answered for it
        self._dropped: dict[str, int] = {}  # peer -> when the firewall dropped a heartbeat of it
        # An address that stops answering does not prove that its service has stopped. So entries stay while the machine
        # is alive.
        self._seen_addresses: set[tuple[str, str]] = set()
        # (peer, our interface) -> when its machine answered there first and last, without a gap
        self._networks: dict[tuple[str, str], tuple[int, int]] = {}
        self._missed: set[str] = set()  # peers that have sent heartbeats which this daemon did not receive
        #: Silent peers that are known to have a service or its address. Kept across a restart of this daemon.
        self.unstopped: set[str] = set()
        #: Silent peers that are known to run no service. Kept in the same way.
        self.stopped: set[str] = set()
        #: Those of them that had time to start a service while this daemon was down.
        self.doubted: set[str] = set()
        self._next_probe = 0
        self._probed: tuple[str, ...] = ()

    def record_sign_of_life(self, event: MachineAnswered | HeartbeatsDropped) -> bool:
        """Record a probe reply or a dropped heartbeat. Return True if it is new information."""
        context = self._context
        machines = context.address_conflicts.machines
        sender = event.peer if isinstance(event, MachineAnswered) else ""
        peer = next(
            (name for name in self._list_silent() if name == sender or event.mac in machines.get(name, ())), None
        )
        if peer is None:
            return False
        if isinstance(event, MachineAnswered):
            is_new = (peer, event.ip) not in self._answers
            was_visible = self._is_visible(peer, event.device)
            first, last = self._networks.get((peer, event.device), (context.now, context.now))
            has_gap = context.now - last > context.membership.get_deadtime_ns() // 2
            self._networks[peer, event.device] = context.now if has_gap else first, context.now
            self._answers[peer, event.ip] = context.now
            self._seen_addresses.add((peer, event.ip))
            return is_new or was_visible != self._is_visible(peer, event.device)
        is_new = peer not in self._dropped
        self._dropped[peer] = context.now
        self._missed.add(peer)
        self.stopped.discard(peer)
        return is_new

    def on_peer_status(self, peer: str) -> None:
        """Discard the probe results of a peer whose heartbeats arrive again."""
        self._missed.discard(peer)
        self.unstopped.discard(peer)
        self.stopped.discard(peer)
        self.doubted.discard(peer)
        if self._answers or self._dropped:
            self._answers = {key: time_ns for key, time_ns in self._answers.items() if key[0] != peer}
            self._networks = {key: time_ns for key, time_ns in self._networks.items() if key[0] != peer}
            self._dropped.pop(peer, None)
            self._forget_addresses()

    def restart_clocks(self) -> None:
        """Restart the expiry of all signs of life after this process was paused."""
        self._answers = dict.fromkeys(self._answers, self._context.now)
        self._networks.clear()
        self._dropped = dict.fromkeys(self._dropped, self._context.now)

    def next_deadline(self) -> int | None:
        """Return when the next probe is due (ns)."""
        start_ns = find_earliest(self._compute_probe_start(peer) for peer in self._context.membership.peers.values())
        return None if start_ns is None else max(start_ns, self._next_probe)

    def probe_if_due(self) -> bool:
        """Send a probe if one is due. Return True if a sign of life has expired."""
        context = self._context
        deadline = self.next_deadline()
        if deadline is None or context.now < deadline:
            return False
        deadtime_ns = context.membership.get_deadtime_ns()
        self._next_probe = context.now + max(deadtime_ns // PROBES_PER_DEADTIME, 10 * MS)
        groups = sorted(context.table.groups.values(), key=lambda group: not group.services())
        self._probed = tuple(group.key for group in groups[:PROBED_GROUPS] if self._list_visible_vips(group))
        context.add_effect(ProbeMachines(self._list_silent(), self._probed))
        count = len(self._answers) + len(self._networks) + len(self._dropped)
        self._networks = {
            key: time_ns for key, time_ns in self._networks.items() if time_ns[1] > context.now - deadtime_ns
        }
        self._answers = {key: time_ns for key, time_ns in self._answers.items() if time_ns > context.now - deadtime_ns}
        self._dropped = {
            peer: time_ns for peer, time_ns in self._dropped.items() if time_ns > context.now - deadtime_ns
        }
        self._forget_addresses()
        self._update_stopped_peers()
        return count != len(self._answers) + len(self._networks) + len(self._dropped)

    def list_filtered(self) -> list[str]:
        """Return the dead peers whose heartbeats the firewall of this node drops."""
        return [peer.name for peer in self._context.membership.list_dead() if peer.name in self._dropped]

    def find_obstacle(self, group: Group) -> Obstacle | None:
        """Return why this node must not take a group that has no live holder, or None if it may."""
        if not self._answers and not self._dropped:
            return None
        for peer in self.list_filtered():
            is_held = group.key not in self._probed or self.has_address(peer, group)
            if (is_held or self._context.services.list_exclusive(group)) and not self._context.fencing.is_confirmed(
                peer
            ):
                return Obstacle("heartbeats-dropped", peer)
        runner = None if self._context.configuration.settings.fences else self.find_service_host(group)
        return self._find_unlinked_holder(group) if runner is None else Obstacle("machine-alive", runner)

    def find_service_host(self, group: Group, *, known_only: bool = False) -> str | None:
        """Return a dead peer whose machine is alive and may still run a service of the group.

        ``known_only``: ignore peers whose service state is unknown.
        """
        alive = self._list_alive()
        if alive and self._context.services.list_exclusive(group):
            for peer in self._context.membership.list_dead():
                if peer.name not in alive or self._context.fencing.is_confirmed(peer.name):
                    continue
                if self._had_service(peer.name, group) or (
                    not known_only and self._is_service_state_unknown(peer, group)
                ):
                    return peer.name
        return None

    def map_service_hosts(self) -> dict[str, str]:
        """Return group key -> the silent peer that runs its services. Peers that cannot reach it need this."""
        context = self._context
        keys = [key for keys in context.services.groups.values() for key in keys] if self._answers else []
        runners = ((key, self.find_service_host(context.table.groups[key], known_only=True)) for key in keys)
        return {} if context.configuration.settings.fences else {key: peer for key, peer in runners if peer is not None}

    def _had_service(self, peer: str, group: Group) -> bool:
        services = self._context.services
        states = {services.get_peer_state(peer, label) for label in services.list_exclusive(group)}
        had_address = any((peer, address.ip) in self._seen_addresses for address in group.addresses())
        return bool(states & (OWNED | {ServiceState.WAITING})) or (bool(states) and had_address)

    def _is_service_state_unknown(self, peer: Peer, group: Group) -> bool:
        if peer.has_left or (peer.name in self._context.services.peers and peer.name not in self._missed):
            return False
        probed = min(self._list_visible_vips(group), key=lambda address: ":" in address.ip, default=None)
        if peer.name in self.unstopped or (probed is not None and not self._is_visible(peer.name, probed.device or "")):
            return True
        if probed is None:
            return peer.name not in self.stopped - self.doubted
        is_unproven = ":" in probed.ip or self._had_any_vip(peer.name)
        return is_unproven and peer.name not in self.stopped

    def _list_visible_vips(self, group: Group) -> tuple[Address, ...]:
        return () if self._context.configuration.settings.network_answers_arp else group.addresses()

    def _find_unlinked_holder(self, group: Group) -> Obstacle | None:
        context = self._context
        devices = {medium.device for medium in context.configuration.settings.media}
        for peer in context.membership.list_dead():
            is_unlinked = bool(devices) and devices.union(peer.links) <= context.carrier_lost
            may_hold = (
                self.has_address(peer.name, group) if group.key in self._probed else peer.name in self._list_alive()
            )
            if is_unlinked and may_hold and not context.fencing.is_confirmed(peer.name):
                return Obstacle("machine-unlinked", peer.name)
        return None

    def _had_any_vip(self, peer: str) -> bool:
        addresses = (address for group in self._context.table.groups.values() for address in group.addresses())
        return any((peer, address.ip) in self._seen_addresses for address in addresses)

    def _is_visible(self, peer: str, device: str) -> bool:
        """Return whether the machine has answered on this interface long enough to have answered for a VIP too."""
        first, last = self._networks.get((peer, device), (0, 0))
        return last - first >= self._context.membership.get_deadtime_ns() // 2

    def _update_stopped_peers(self) -> None:
        """Update which dead peers may still run a service.

        A machine counts as stopped once it was dead and another node has taken its services. After a reboot it may
        answer long before its daemon starts.
        """
        context = self._context
        alive = self._list_alive()
        groups = [context.table.groups[keys[0]] for keys in context.services.groups.values()]
        if groups:
            for peer in context.membership.list_dead():
                is_off = context.fencing.is_confirmed(peer.name)
                if is_off or peer.name not in alive:
                    live_peers = [other.name for other in context.membership.list_alive()]
                    is_stopped = context.services.forget_replaced(peer.name, live_peers) or is_off
                elif any(self._had_service(peer.name, group) for group in groups):
                    self.unstopped.add(peer.name)
                    self.stopped.discard(peer.name)
                    continue
                else:
                    is_stopped = peer.name in context.services.peers and peer.name not in self._missed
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
        """Return whether the machine of a silent peer answers for an address of the group."""
        return any((peer, address.ip) in self._answers for address in group.addresses())

    def _list_silent(self) -> tuple[str, ...]:
        start_times = ((peer.name, self._compute_probe_start(peer)) for peer in self._context.membership.peers.values())
        return tuple(name for name, start_ns in start_times if start_ns is not None and start_ns <= self._context.now)

    def _compute_probe_start(self, peer: Peer) -> int | None:
        """Return when probing of a peer starts (ns), or None if it has shut down cleanly."""
        if peer.has_left:
            return None
        return peer.get_probe_start() if peer.is_alive() else 0
