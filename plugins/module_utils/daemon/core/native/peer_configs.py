# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Store the configuration summaries of all nodes, and match the groups of a peer to ours."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from ...config.identity import identify_group
from ...config.model import Configuration
from . import gossip
from .config_differences import Difference, find_differences
from .config_summary import ConfigSummary, parse_summary, summarize_config
from .gossip import GossipExtensions

#: Sent instead of a summary that is too long. Groups are then matched by their keys.
TOO_LONG = "-"
#: The number of cached summaries. A peer may still use the configuration that this node had before a reload.
_MAX_SUMMARIES = 16


@dataclass(frozen=True)
class _GroupMapping:
    """Maps our groups to those of a peer.

    ``theirs``: our key -> the peer's ids. ``ours``: the peer's id -> our keys. ``mismatched``: our groups that the
    peer defines differently.
    """

    theirs: Mapping[str, tuple[str, ...]]
    ours: Mapping[str, Sequence[str]]
    mismatched: frozenset[str] = frozenset()


class PeerConfigs:
    """Configuration summaries by digest. ``local`` summarizes the current local configuration."""

    def __init__(self) -> None:
        self.local = ConfigSummary("", (), {})
        self._summaries: dict[str, ConfigSummary] = {}
        self._mappings: dict[str, _GroupMapping] = {}

    def configure(self, configuration: Configuration) -> None:
        """Summarize a new local configuration. Keep the previous summary, because peers may still use it."""
        self.local = summarize_config(configuration)
        self._store_summary(self.local.digest, self.local)
        self._mappings.clear()

    def add_peer_summary(self, extensions: GossipExtensions) -> bool:
        """Store the summary from a peer's status. Return True if it is new. An invalid summary has no groups."""
        if not extensions.summary or extensions.digest in self._summaries:
            return False
        self._store_summary(extensions.digest, parse_summary(extensions.digest, extensions.summary))
        return True

    def find_peer_ids(self, digest: str, key: str) -> tuple[str, ...]:
        """Return the ids of the peer's groups that overlap our group ``key``."""
        return self._get_mapping(digest).theirs.get(key, ())

    def find_local_keys(self, digest: str, group_id: str) -> Sequence[str]:
        """Return the keys of our groups that overlap the peer's group ``group_id``."""
        return self._get_mapping(digest).ours.get(group_id, ())

    def is_exchanged(self, extensions: GossipExtensions) -> bool:
        """Return whether a peer and this node know each other's groups."""
        same = extensions.digest in ("", self.local.digest)
        return same or (extensions.digest in self._summaries and self.local.digest in extensions.known_digests)

    def has_same_group(self, digest: str, key: str) -> bool:
        """Return whether the peer defines the group with the same addresses and preferred node."""
        return key not in self._get_mapping(digest).mismatched

    def list_differences(self, peer: str, extensions: GossipExtensions) -> tuple[Difference, ...]:
        """Return the differences between a peer's configuration and ours."""
        theirs = self._summaries.get(extensions.digest)
        return (
            ()
            if theirs is None or extensions.digest == self.local.digest
            else find_differences(peer, self.local, theirs)
        )

    def build_extensions(
        self,
        peers: Iterable[GossipExtensions],
        *,
        include_summary: bool,
        unsteady: bool,
        hold_times: dict[str, int],
        relayed_holders: dict[str, str],
    ) -> GossipExtensions:
        """Build the extensions of our status. Add the summary if a peer needs it or ``include_summary`` is set."""
        others = [extensions for extensions in peers if extensions.digest not in ("", self.local.digest)]
        needed = include_summary or any(self.local.digest not in extensions.known_digests for extensions in others)
        return GossipExtensions(
            digest=self.local.digest,
            summary=(self.local.packed or TOO_LONG) if needed else "",
            known_digests=frozenset(extensions.digest for extensions in others if extensions.digest in self._summaries),
            unsteady=unsteady,
            hold_times=hold_times,
            relayed_holders=relayed_holders,
        )

    def _store_summary(self, digest: str, summary: ConfigSummary) -> None:
        self._summaries.pop(digest, None)
        self._summaries[digest] = summary
        self._mappings.pop(digest, None)
        if len(self._summaries) > _MAX_SUMMARIES:
            del self._summaries[next(name for name in self._summaries if name != self.local.digest)]

    def _get_mapping(self, digest: str) -> _GroupMapping:
        if digest not in self._mappings:
            self._mappings[digest] = self._build_mapping(digest)
        return self._mappings[digest]

    def _build_mapping(self, digest: str) -> _GroupMapping:
        theirs = self._summaries.get(digest)
        if digest == self.local.digest or theirs is None or not theirs.groups:
            ours = gossip.compute_group_ids(group.key for group in self.local.groups)
            return _GroupMapping(
                {key: (group_id,) for key, group_id in ours.items()},
                {group_id: [key] for key, group_id in ours.items()},
            )
        ids = gossip.compute_group_ids(group.key for group in theirs.groups)
        ids_by_token: dict[str, list[str]] = {}
        for group in theirs.groups:
            for token in identify_group(group):
                ids_by_token.setdefault(token, []).append(ids[group.key])
        peer_ids = {
            group.key: tuple(
                dict.fromkeys(group_id for token in identify_group(group) for group_id in ids_by_token.get(token, ()))
            )
            for group in self.local.groups
        }
        local_keys: dict[str, list[str]] = {}
        for key, group_ids in peer_ids.items():
            for group_id in group_ids:
                local_keys.setdefault(group_id, []).append(key)
        same = {(identify_group(group), group.preferred) for group in theirs.groups}
        mismatched = {group.key for group in self.local.groups if (identify_group(group), group.preferred) not in same}
        return _GroupMapping(peer_ids, local_keys, frozenset(mismatched))
