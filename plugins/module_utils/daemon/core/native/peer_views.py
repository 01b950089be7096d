# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last state that each native peer has reported."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from ...protocol.clock import MS, NEVER
from ...protocol.effects import Level
from ...protocol.message import Message
from ...protocol.reasons import format_reason
from ..context import Context
from ..health import NO_CHECKS, GroupHealth
from ..peers.membership import Peer
from . import gossip
from .config_differences import Difference
from .gossip import IDLE_ENTRY, Entry, Gossip, GossipExtensions
from .peer_configs import PeerConfigs

#: The summary is sent with every nth keepalive, for peers that hear this node but are not heard by it.
OUTLINE_KEEPALIVES = 4
#: A summary of up to this length is in each status. Then all statuses are equal, which costs less than its bytes do.
_SHORT_SUMMARY = 400


class PeerViews:
    """The latest gossip of each peer, by name. ``ids``: short ids of the configured groups by key."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._views: dict[str, Gossip] = {}
        self._left: dict[str, int] = {}  # peer -> the incarnation that sent shutdone
        self._greatest_claims: dict[str, int] = {}  # key -> the greatest claim ever heard of
        self.ids: dict[str, str] = {}
        self._configs = PeerConfigs()
        self._differences: dict[str, tuple[Difference, ...]] = {}
        self.reconfigure()

    def __contains__(self, peer: str) -> bool:
        return peer in self._views

    def __getitem__(self, peer: str) -> Gossip:
        return self._views[peer]

    def get(self, peer: str) -> Gossip | None:
        """Return the last state of a peer, or None."""
        return self._views.get(peer)

    def reconfigure(self) -> None:
        """Recompute the group ids and the differences after the configuration has changed."""
        self.ids = gossip.compute_group_ids(self._context.table.list_configured())
        self._configs.configure(self._context.configuration)
        self._greatest_claims = {key: claim for key, claim in self._greatest_claims.items() if key in self.ids}
        self._compare_configs()

    def record_status(self, peer: str, message: Message) -> tuple[Gossip, Iterable[str]] | None:
        """Store a peer's status. Return its state and the keys of the affected groups.

        Return None if the status is outdated or unchanged, or comes from a daemon that has shut down.
        """
        view = gossip.decode(message)
        if view is None or self._left.get(peer) == view.stamp[0]:
            return None
        previous = self._views.get(peer)
        has_new_summary = self._configs.add_peer_summary(view.extensions)
        if previous is not None and previous.stamp[0] == view.stamp[0] and previous.stamp[1] > view.stamp[1]:
            return None  # a newer status has already arrived
        if previous == view and not has_new_summary:
            self._context.is_unchanged = True  # the keepalive of a peer to which nothing has happened
            return None
        self._views[peer] = view
        services = self._context.services
        if view.extensions.pause_count is None:
            services.peers.pop(peer, None)
        else:
            services.peers[peer] = view.extensions.services
            services.pause_count = max(services.pause_count, view.extensions.pause_count)
        if has_new_summary or previous is None or previous.extensions.digest != view.extensions.digest:
            self._compare_configs()
        affected_keys = self.ids if has_new_summary else self._list_affected_groups(previous, view)
        for key in affected_keys:
            self.record_claim(key, self.get_entry(view, key).claim)
        return view, affected_keys

    def _list_affected_groups(self, before: Gossip | None, after: Gossip) -> Iterable[str]:
        """Return the groups that differ between two states of a peer. A node-wide change affects all groups."""
        if before is None or _get_node_state(before) != _get_node_state(after):
            return self.ids
        pairs: tuple[tuple[Mapping[str, object], Mapping[str, object]], ...] = (
            (before.entries, after.entries),
            (before.extensions.health, after.extensions.health),
            (before.extensions.hold_times, after.extensions.hold_times),
            (before.extensions.relayed_holders, after.extensions.relayed_holders),
        )
        group_ids = [group_id for old, new in pairs if old is not new for group_id in _list_changed_keys(old, new)]
        return [
            key for group_id in group_ids for key in self._configs.find_local_keys(after.extensions.digest, group_id)
        ]

    def list_differences(self) -> list[dict[str, str]]:
        """Return the configuration differences to live peers, for the status report."""
        all_facts = [
            item.to_facts() for peer, _view in self.list_live_peers() for item in self._differences.get(peer.name, ())
        ]
        return [{**facts, "why": format_reason("files-differ", facts)} for facts in all_facts]

    def _compare_configs(self) -> None:
        """Match the claims of all peers to our groups again, and log new configuration differences."""
        for peer, view in self._views.items():
            for key in self.ids:
                self.record_claim(key, self.get_entry(view, key).claim)
            before = self._differences.get(peer, ())
            current = self._configs.list_differences(peer, view.extensions)
            self._differences[peer] = current
            for item in current:
                if item not in before:
                    self._context.log(Level.WARNING, "files-differ", **item.to_facts())

    def record_shutdown(self, peer: str) -> Gossip | None:
        """Remove and return the state of a peer that has shut down. Ignore late statuses of that run."""
        view = self._views.pop(peer, None)
        self._context.services.peers.pop(peer, None)
        if view is not None:
            self._left[peer] = view.stamp[0]
        return view

    def forget(self, peer: str) -> Gossip | None:
        """Remove and return the last state of a peer."""
        return self._views.pop(peer, None)

    def get_entry(self, view: Gossip, key: str) -> Entry:
        """Return a peer's state of our group, merged from all its groups that share an address with it."""
        peer_ids = self._configs.find_peer_ids(view.extensions.digest, key)
        if len(peer_ids) == 1:
            return view.entries.get(peer_ids[0], IDLE_ENTRY)
        return gossip.merge_entries(view.entries.get(group_id, IDLE_ENTRY) for group_id in peer_ids)

    def has_group(self, view: Gossip, key: str) -> bool:
        """Return whether the peer has a group that shares an address with ours."""
        return bool(self._configs.find_peer_ids(view.extensions.digest, key))

    def get_health(self, view: Gossip, key: str) -> GroupHealth:
        """Return what the peer's health checks say about our group."""
        health = view.extensions.health
        peer_ids = self._configs.find_peer_ids(view.extensions.digest, key) if health else ()
        return health.get(peer_ids[0], NO_CHECKS) if peer_ids else NO_CHECKS

    def get_held_ms(self, view: Gossip, key: str) -> int | None:
        """Return the hold time that the peer has reported in a conflict, or None."""
        hold_times = view.extensions.hold_times
        return max(
            (
                hold_times[group_id]
                for group_id in self._configs.find_peer_ids(view.extensions.digest, key)
                if group_id in hold_times
            ),
            default=None,
        )

    def is_config_exchanged(self, view: Gossip) -> bool:
        """Return whether the peer and this node know each other's groups."""
        return self._configs.is_exchanged(view.extensions)

    def has_same_group(self, view: Gossip, key: str) -> bool:
        """Return whether the peer defines the group with the same addresses and preferred node."""
        return self._configs.has_same_group(view.extensions.digest, key)

    def is_isolated(self, view: Gossip) -> bool:
        """Return whether the peer hears no node, while another peer hears us."""
        return not view.echoes and any(self._context.name in other.echoes for _peer, other in self.list_live_peers())

    def list_running(self) -> set[str]:
        """Return the other nodes that this node or one of its live peers hears."""
        heard = {name for peer, view in self.list_live_peers() for name in (peer.name, *view.echoes)}
        return heard & self._context.membership.peers.keys()

    def find_relayed_holder(self, key: str) -> str | None:
        """Return a holder of the group that a peer reports and this node does not hear."""
        live_peers = {peer.name for peer, _view in self.list_live_peers()} | {self._context.name}
        for _peer, view in self.list_live_peers():
            holders = view.extensions.relayed_holders
            if holders:
                for group_id in self._configs.find_peer_ids(view.extensions.digest, key):
                    if (
                        group_id in holders
                        and holders[group_id] not in live_peers
                        and not self._has_direct_evidence(holders[group_id], key)
                    ):
                        return holders[group_id]
        return None

    def _has_direct_evidence(self, node: str, key: str) -> bool:
        """Return whether this node knows itself that ``node`` is off, or that it still runs the services."""
        context = self._context
        return (
            context.fencing.is_confirmed(node)
            or context.silent_peers.find_service_host(context.table.groups[key]) == node
        )

    def build_extensions(self, *, links_stable: bool, hold_times: dict[str, int]) -> GossipExtensions:
        """Build the extension fields of our status."""
        live_peers = self.list_live_peers()
        keepalive = self._context.configuration.settings.keepalive_ms * MS
        heard = [(peer.name, view.echoes) for peer, view in live_peers]
        unheard = [
            (peer.name, view) for peer, view in live_peers if any(peer.name not in (n, *echoes) for n, echoes in heard)
        ]
        holders = {key: name for name, view in unheard for key in self.list_held_groups(view)}
        extensions = self._configs.build_extensions(
            [view.extensions for _peer, view in live_peers],
            include_summary=self._is_summary_cheap() or self._context.now // keepalive % OUTLINE_KEEPALIVES == 0,
            unsteady=not links_stable,
            hold_times={self.ids[key]: held_ms for key, held_ms in hold_times.items()},
            relayed_holders={
                self.ids[key]: name
                for key, name in {**self._context.silent_peers.map_service_hosts(), **holders}.items()
            },
        )
        if self._context.is_drained:
            extensions = replace(extensions, drained=True)
        services = self._context.services
        health = {self.ids[key]: item for key, item in self._context.health.groups.items() if key in self.ids}
        if not services.here and not health:
            return extensions
        return replace(extensions, pause_count=services.pause_count, services=services.encode(), health=health)

    def find_summary_change(self) -> int:
        """Return when the periodic summary next comes into our status, or leaves it (ns)."""
        if self._is_summary_cheap():
            return NEVER
        keepalive = self._context.configuration.settings.keepalive_ms * MS
        number = self._context.now // keepalive
        return (number + (-number % OUTLINE_KEEPALIVES or 1)) * keepalive

    def _is_summary_cheap(self) -> bool:
        return len(self._configs.local.packed) <= _SHORT_SUMMARY and not self._context.configuration.settings.serials

    def list_held_groups(self, view: Gossip) -> Iterable[str]:
        """Return the keys of the groups that the peer holds in this state."""
        return [key for key in self.ids if self.get_entry(view, key).state in gossip.HOLDERS]

    def list_live_peers(self) -> tuple[tuple[Peer, Gossip], ...]:
        """Return each live peer with its last state, in configuration order."""
        return tuple(
            (peer, self._views[peer.name]) for peer in self._context.membership.list_alive() if peer.name in self._views
        )

    def record_claim(self, key: str, claim: int) -> None:
        """Record a claim number of any node, including this one."""
        if claim > self._greatest_claims.get(key, 0):
            self._greatest_claims[key] = claim

    def get_greatest_claim(self, key: str) -> int:
        """Return the greatest known claim on a group, or 0 if there was none."""
        return self._greatest_claims.get(key, 0)


def _get_node_state(view: Gossip) -> tuple[object, ...]:
    """Return the parts of a peer's state that affect every group."""
    extensions = view.extensions
    return (
        view.pings,
        view.leaving,
        view.echoes.keys(),
        extensions.digest,
        extensions.known_digests,
        extensions.unsteady,
        extensions.drained,
        extensions.pause_count,
        extensions.services,
    )


def _list_changed_keys(before: Mapping[str, object], after: Mapping[str, object]) -> list[str]:
    """Return the keys whose values differ. Identity is checked first, because parsed entries are cached."""
    pairs = ((name, before.get(name), value) for name, value in after.items())
    return [name for name, old, new in pairs if old is not new and old != new] + [n for n in before if n not in after]
