# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect group addresses that are on the wrong machine.

Three fields of ``status`` carry facts that only the sender knows. The C daemon ignores them.

* ``sh=MAC,...``: the sender's hardware addresses.
* ``sa=IP,...``: group addresses on the sender that the daemon did not add.
* ``so=IP,...``: those of them that are the sender's own addresses. No other machine may have them.

For a peer that does not send ``sh``, the host's observations are used. Any other machine that answers for a group
address is a foreign host.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from ...config.model import Group
from ...protocol.events import AddressReport, ForeignDaemon
from ...protocol.message import Message
from ..dialect import Dialect, Pairs
from .foreign_daemons import ForeignDaemons
from .membership import Membership

#: The reason code for a finding that is resolved.
RESOLVED_CODE = "address-over"


@dataclass(frozen=True)
class _PeerAddresses:
    """The addresses that a peer last reported. They are kept after its death, because its machine may have them."""

    macs: frozenset[str] = frozenset()
    copies: frozenset[str] = frozenset()
    own_addresses: frozenset[str] = frozenset()


@dataclass(frozen=True)
class AddressFinding:
    """An address on the wrong machine.

    ``at``: a node, or the hardware address of a foreign host. ``place``: the arguments for ``ip address del``.
    ``conflict``: two machines have the address now.
    """

    code: str
    group: str
    address: str
    at: str
    conflict: bool
    place: str = ""

    def to_facts(self) -> dict[str, str]:
        """Return the values for the placeholders of the message."""
        return {"group": self.group, "address": self.address, "at": self.at, "place": self.place}


class AddressConflicts:
    """Tracks which machines have the group addresses."""

    def __init__(self, name: str, foreign_daemons: ForeignDaemons) -> None:
        self._name = name
        self._foreign_daemons = foreign_daemons
        self._local_report = AddressReport()
        self._peers: dict[str, _PeerAddresses] = {}
        self._observed_macs: dict[str, frozenset[str]] = {}  # peer -> hardware addresses; kept after its death
        self._cluster_macs: frozenset[str] = frozenset()  # hardware addresses of the cluster, also former ones
        #: Peer -> hardware addresses of its machine.
        self.machines: dict[str, frozenset[str]] = {}
        self._answered: dict[str, frozenset[str]] = {}  # peer -> addresses for which its machine answers
        self._suspects: frozenset[str] = frozenset()  # addresses that may be on the wrong machine
        self._findings: tuple[AddressFinding, ...] = ()

    def restore_macs(self, machines: Mapping[str, frozenset[str]]) -> None:
        """Restore the saved hardware addresses of peers. A peer that has died since may still have group addresses."""
        self._observed_macs.update(machines)
        self._rebuild_indexes()

    def on_address_report(self, event: AddressReport) -> None:
        """Store the result of the host's address audit."""
        self._local_report = event
        for peer in {peer for peer, _mac in event.peers}:
            self._observed_macs[peer] = frozenset(mac for name, mac in event.peers if name == peer)
        self._rebuild_indexes()

    def on_peer_status(self, peer: str, message: Message) -> bool:
        """Store the address fields of a peer's status. Return True if they have changed."""
        reported = _PeerAddresses(*(frozenset(message.get(name).split(",")) - {""} for name in ("sh", "sa", "so")))
        if reported == self._peers.get(peer, _PeerAddresses()):
            return False
        self._peers[peer] = reported
        self._rebuild_indexes()
        return True

    def discard_answers(self, peer: str) -> frozenset[str]:
        """Discard the probe replies of a dead peer, which may have lost power. Return its hardware addresses."""
        macs = self._get_macs(peer)
        self._local_report = replace(
            self._local_report, answers=frozenset(item for item in self._local_report.answers if item[1] not in macs)
        )
        self._rebuild_indexes()
        return macs

    def build_status_fields(self) -> Pairs:
        """Return the address fields of our status."""
        here = self._local_report
        fields = (
            ("sh", here.macs),
            ("sa", {item.ip for item in here.unmanaged}),
            ("so", {item.ip for item in here.unmanaged if item.is_own}),
        )
        return tuple((name, ",".join(sorted(values))) for name, values in fields if values)

    def list_flushed(self) -> list[str]:
        """Return the local interfaces that have lost their own addresses."""
        return sorted(self._local_report.flushed)

    def get_peer_owned_addresses(self) -> frozenset[str]:
        """Return the group addresses that peers report as their own addresses."""
        return frozenset().union(*(reported.own_addresses for reported in self._peers.values()))

    def list_foreign_hosts(self, ip: str, membership: Membership) -> tuple[str, ...]:
        """Return the hardware addresses outside the cluster that answer for ``ip``.

        The result is empty while a peer is awaited or a live peer's hardware address is unknown. A peer that was
        never heard counts as foreign while heartbeats with another key arrive.
        """
        unheard = [peer for peer in membership.peers.values() if peer.last_status_ns is None]
        outside = unheard if ForeignDaemon.OTHER_KEY in self._foreign_daemons else []
        if not (outside or ip in self._suspects) or any(peer.is_awaited() for peer in unheard):
            return ()
        if not all(self._get_macs(peer.name) for peer in membership.list_alive()):
            return ()
        members = self._cluster_macs.difference(*(self._get_macs(peer.name) for peer in outside))
        return tuple(sorted(mac for address, mac in self._local_report.answers if address == ip and mac not in members))

    def is_at_unheard_peer(self, ip: str, membership: Membership) -> bool:
        """Return whether ``ip`` is on the machine of a peer that this daemon has never heard."""
        unheard = (peer.name for peer in membership.peers.values() if peer.last_status_ns is None)
        return any(ip in self._answered.get(name, ()) for name in unheard)

    def update_findings(
        self, groups: Iterable[Group], dialect: Dialect, membership: Membership
    ) -> tuple[tuple[AddressFinding, ...], tuple[AddressFinding, ...]]:
        """Check all groups. Return the findings that are new and those that are resolved since the last call."""
        left = [
            (peer.name, self._answered[peer.name]) for peer in membership.list_dead() if self._answered.get(peer.name)
        ]
        if not self._findings and not self._suspects and not left:
            return (), ()
        before = self._findings
        self._findings = tuple(
            finding
            for group in groups
            for finding in (*self._check_group(group, dialect, membership), *_find_left_addresses(group, dialect, left))
        )
        return (
            tuple(finding for finding in self._findings if finding not in before),
            tuple(finding for finding in before if finding not in self._findings),
        )

    def list_findings(self) -> tuple[AddressFinding, ...]:
        """Return the current findings."""
        return self._findings

    def _check_group(self, group: Group, dialect: Dialect, membership: Membership) -> Iterable[AddressFinding]:
        suspects = [address.ip for address in group.addresses() if address.ip in self._suspects]
        key = group.key
        holder = dialect.find_holder(group.key) if suspects else None
        for ip in suspects:
            for item in self._local_report.unmanaged:
                if item.ip == ip and item.is_own:
                    yield AddressFinding("address-own", key, ip, self._name, False)
                elif item.ip == ip and holder == self._name:
                    yield AddressFinding("address-stays", key, ip, self._name, False, item.place)
                elif item.ip == ip and holder is not None:
                    yield AddressFinding("address-by-hand", key, ip, self._name, True, item.place)
            for peer in membership.list_alive():
                reported = self._peers.get(peer.name, _PeerAddresses())
                if ip in reported.own_addresses:
                    yield AddressFinding("address-own", key, ip, peer.name, False)
                elif ip in reported.copies and holder not in (None, peer.name):
                    yield AddressFinding("address-at-peer", key, ip, peer.name, True)
            for mac in self.list_foreign_hosts(ip, membership):
                yield AddressFinding("address-stranger", key, ip, mac, True)

    def _get_macs(self, peer: str) -> frozenset[str]:
        return self._peers.get(peer, _PeerAddresses()).macs or self._observed_macs.get(peer, frozenset())

    def _rebuild_indexes(self) -> None:
        here = self._local_report
        known = {name: self._get_macs(name) for name in (*self._peers, *self._observed_macs)}
        self.machines = known
        # those of an interface that was replaced may have answered a moment ago
        self._cluster_macs = self._cluster_macs.union(here.macs, *known.values())
        self._answered = {
            name: frozenset(ip for ip, mac in here.answers if mac in macs) for name, macs in known.items()
        }
        foreign_ips = {ip for ip, mac in here.answers if mac not in self._cluster_macs}
        self._suspects = frozenset(item.ip for item in here.unmanaged).union(
            foreign_ips, *(reported.copies for reported in self._peers.values())
        )


def _find_left_addresses(
    group: Group, dialect: Dialect, left: Sequence[tuple[str, frozenset[str]]]
) -> Iterable[AddressFinding]:
    """Yield the group's addresses on machines whose daemon is dead, unless its services still run there."""
    if not group.services() or dialect.find_holder(group.key) is not None:
        for peer, ips in left:
            for address in group.addresses():
                if address.ip in ips:
                    yield AddressFinding(
                        "address-left", group.key, address.ip, peer, dialect.find_holder(group.key) is not None
                    )
