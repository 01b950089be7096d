# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses of groups that are where they should not be: what is true, beside what was decided.

Three fields of our own ``status`` tell peers what only this machine can know. The C daemon ignores them:

* ``sh=MAC,...``: its hardware addresses. Whoever else answers for an address of a group is a stranger. Peers that do
  not tell theirs are known by what the host has seen of them;
* ``sa=IP,...``: addresses of groups that it has and that the daemon did not add;
* ``so=IP,...``: those among them that are its own, so that no other machine may ever have them.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from ..config.model import Group
from ..protocol.events import AddressesSeen, Outsider
from ..protocol.message import Message
from .dialect import Dialect, Pairs
from .foreign_daemons import Outsiders
from .membership import Membership

#: The code that tells of the end of a finding.
OVER = "address-over"


@dataclass(frozen=True)
class _Told:
    """What a peer said last; kept after its death, because its machine may still have the addresses."""

    macs: frozenset[str] = frozenset()
    copies: frozenset[str] = frozenset()
    own: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Finding:
    """One address that is where it should not be. ``at``: a node, or the hardware address of a stranger. ``place``: as
    ``ip address del`` wants it. ``conflict``: two machines have it now."""

    code: str
    group: str
    address: str
    at: str
    conflict: bool
    place: str = ""

    def facts(self) -> dict[str, str]:
        """For its sentence."""
        return {"group": self.group, "address": self.address, "at": self.at, "place": self.place}


class Sightings:
    """What this machine and its peers have seen."""

    def __init__(self, name: str, outsiders: Outsiders) -> None:
        self._name, self._outsiders = name, outsiders
        self._here = AddressesSeen()
        self._peers: dict[str, _Told] = {}
        self._found: dict[str, frozenset[str]] = {}  # peer -> hardware addresses; kept like what it told
        self._members: frozenset[str] = frozenset()  # hardware addresses of the cluster, also former ones
        #: Peer -> hardware addresses of its machine.
        self.machines: dict[str, frozenset[str]] = {}
        self._answered: dict[str, frozenset[str]] = {}  # peer -> addresses for which its machine answers
        self._suspects: frozenset[str] = frozenset()  # addresses that need a closer look
        self._known: tuple[Finding, ...] = ()

    def remember(self, machines: Mapping[str, frozenset[str]]) -> None:
        """What an earlier run of this daemon knew: a peer that has died since may have left its addresses."""
        self._found.update(machines)
        self._sum_up()

    def seen(self, event: AddressesSeen) -> None:
        """The host has looked."""
        self._here = event
        for peer in {peer for peer, _mac in event.peers}:
            self._found[peer] = frozenset(mac for name, mac in event.peers if name == peer)
        self._sum_up()

    def heard(self, peer: str, message: Message) -> bool:
        """A peer's status came. True: it tells something new."""
        told = _Told(*(frozenset(message.get(name).split(",")) - {""} for name in ("sh", "sa", "so")))
        if told == self._peers.get(peer, _Told()):
            return False
        self._peers[peer] = told
        self._sum_up()
        return True

    def fell_silent(self, peer: str) -> frozenset[str]:
        """A peer is dead. What its machine answered before is no longer true after a power loss: to be asked again, by
        these hardware addresses."""
        macs = self._macs(peer)
        self._here = replace(self._here, answers=frozenset(item for item in self._here.answers if item[1] not in macs))
        self._sum_up()
        return macs

    def fields(self) -> Pairs:
        """Our share of our own status."""
        here = self._here
        told = (
            ("sh", here.macs),
            ("sa", {item.ip for item in here.unmanaged}),
            ("so", {item.ip for item in here.unmanaged if item.own}),
        )
        return tuple((name, ",".join(sorted(values))) for name, values in told if values)

    def list_flushed(self) -> list[str]:
        """The interfaces of this machine that have lost their own addresses."""
        return sorted(self._here.flushed)

    def others_own(self) -> frozenset[str]:
        """Addresses that belong to peers, whatever the configuration says."""
        return frozenset().union(*(told.own for told in self._peers.values()))

    def strangers(self, ip: str, membership: Membership) -> tuple[str, ...]:
        """Hardware addresses outside of the cluster that answer for an address. Nobody is called a stranger while a
        peer may have it of which no hardware address is known: one that is awaited, or that cannot be asked. A peer
        that was never heard is outside of the cluster while heartbeats with another key come."""
        unheard = [peer for peer in membership.peers.values() if peer.last_status_ns is None]
        outside = unheard if Outsider.OTHER_KEY in self._outsiders else []
        if not (outside or ip in self._suspects) or any(peer.pending() for peer in unheard):
            return ()
        if not all(self._macs(peer.name) for peer in membership.alive()):
            return ()
        members = self._members.difference(*(self._macs(peer.name) for peer in outside))
        return tuple(sorted(mac for address, mac in self._here.answers if address == ip and mac not in members))

    def at_unheard_peer(self, ip: str, membership: Membership) -> bool:
        """Does the machine of a peer answer for an address, although this daemon has never heard that peer?"""
        unheard = (peer.name for peer in membership.peers.values() if peer.last_status_ns is None)
        return any(ip in self._answered.get(name, ()) for name in unheard)

    def news(
        self, groups: Iterable[Group], dialect: Dialect, membership: Membership
    ) -> tuple[tuple[Finding, ...], tuple[Finding, ...]]:
        """What has come to light since the last call, and what is over."""
        left = [(peer.name, self._answered[peer.name]) for peer in membership.dead() if self._answered.get(peer.name)]
        if not self._known and not self._suspects and not left:
            return (), ()
        before = self._known
        self._known = tuple(
            finding
            for group in groups
            for finding in (*self._about(group, dialect, membership), *_left_behind(group, dialect, left))
        )
        return (
            tuple(finding for finding in self._known if finding not in before),
            tuple(finding for finding in before if finding not in self._known),
        )

    def findings(self) -> tuple[Finding, ...]:
        """Everything that is not as it should be now."""
        return self._known

    def _about(self, group: Group, dialect: Dialect, membership: Membership) -> Iterable[Finding]:
        suspects = [address.ip for address in group.addresses() if address.ip in self._suspects]
        key, holder = group.key, dialect.holder(group.key) if suspects else None
        for ip in suspects:
            for item in self._here.unmanaged:
                if item.ip == ip and item.own:
                    yield Finding("address-own", key, ip, self._name, False)
                elif item.ip == ip and holder == self._name:
                    yield Finding("address-stays", key, ip, self._name, False, item.place)
                elif item.ip == ip and holder is not None:
                    yield Finding("address-by-hand", key, ip, self._name, True, item.place)
            for peer in membership.alive():
                told = self._peers.get(peer.name, _Told())
                if ip in told.own:
                    yield Finding("address-own", key, ip, peer.name, False)
                elif ip in told.copies and holder not in (None, peer.name):
                    yield Finding("address-at-peer", key, ip, peer.name, True)
            for mac in self.strangers(ip, membership):
                yield Finding("address-stranger", key, ip, mac, True)

    def _macs(self, peer: str) -> frozenset[str]:
        return self._peers.get(peer, _Told()).macs or self._found.get(peer, frozenset())

    def _sum_up(self) -> None:
        here, known = self._here, {name: self._macs(name) for name in (*self._peers, *self._found)}
        self.machines = known
        # those of an interface that was replaced may have answered a moment ago
        self._members = self._members.union(here.macs, *known.values())
        self._answered = {
            name: frozenset(ip for ip, mac in here.answers if mac in macs) for name, macs in known.items()
        }
        strange = {ip for ip, mac in here.answers if mac not in self._members}
        self._suspects = frozenset(item.ip for item in here.unmanaged).union(
            strange, *(told.copies for told in self._peers.values())
        )


def _left_behind(group: Group, dialect: Dialect, left: Sequence[tuple[str, frozenset[str]]]) -> Iterable[Finding]:
    """Addresses on machines whose daemon is dead. Those of a service that stays there are where they belong."""
    for peer, ips in left if not group.services() or dialect.holder(group.key) is not None else ():
        for address in group.addresses():
            if address.ip in ips:
                yield Finding("address-left", group.key, address.ip, peer, dialect.holder(group.key) is not None)
