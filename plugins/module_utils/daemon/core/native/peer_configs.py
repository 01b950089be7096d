# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The outlines of all nodes, and which groups of a peer concern which of ours."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from ...config.identity import identity
from ...config.model import Configuration
from .. import gossip
from ..gossip_more import More
from .config_differences import Difference, differences
from .config_summary import Outline, outline, read

#: Told instead of an outline that is too long. Then groups are compared by their names.
TOO_LONG = "-"
#: Outlines that are remembered: a peer may go on with what was in force here before a reload.
_REMEMBERED = 16


@dataclass(frozen=True)
class _Likeness:
    """How the groups of a peer fit ours. ``theirs``: key -> its short ids; ``ours``: short id -> keys; ``disputed``: of
    these groups of ours its file says something else."""

    theirs: Mapping[str, tuple[str, ...]]
    ours: Mapping[str, Sequence[str]]
    disputed: frozenset[str] = frozenset()


class Outlines:
    """Outlines by digest. ``own`` is that of the configuration in force."""

    def __init__(self) -> None:
        self.own = Outline("", (), {})
        self._known: dict[str, Outline] = {}
        self._likeness: dict[str, _Likeness] = {}

    def configure(self, configuration: Configuration) -> None:
        """A new configuration is in force. What was in force before is remembered, because peers may still run it."""
        self.own = outline(configuration)
        self._keep(self.own.digest, self.own)
        self._likeness.clear()

    def learn(self, more: More) -> bool:
        """A peer told this. An outline that cannot be understood counts as one without groups. True: it is new."""
        if not more.outline or more.digest in self._known:
            return False
        self._keep(more.digest, read(more.digest, more.outline))
        return True

    def alike(self, digest: str, key: str) -> tuple[str, ...]:
        """The short ids under which a node with this outline tells of what one of our groups is about."""
        return self._like(digest).theirs.get(key, ())

    def concerned(self, digest: str, gid: str) -> Sequence[str]:
        """The other way round: our groups that share an address with what such a node calls by this short id."""
        return self._like(digest).ours.get(gid, ())

    def understood(self, more: More) -> bool:
        """Do a peer and this node know each other's groups?"""
        same = more.digest in ("", self.own.digest)
        return same or (more.digest in self._known and self.own.digest in more.known)

    def agrees(self, digest: str, key: str) -> bool:
        """Does the file behind an outline have the same addresses in one group, and the same preferred node for it?"""
        return key not in self._like(digest).disputed

    def differences(self, peer: str, more: More) -> tuple[Difference, ...]:
        """What the file of a peer says differently."""
        theirs = self._known.get(more.digest)
        return () if theirs is None or more.digest == self.own.digest else differences(peer, self.own, theirs)

    def told(
        self,
        peers: Iterable[More],
        *,
        unasked: bool,
        unsteady: bool,
        tenures: dict[str, int],
        witnessed: dict[str, str],
    ) -> More:
        """Our share of our own status. The outline goes with it as long as a peer needs it, or ``unasked``."""
        others = [more for more in peers if more.digest not in ("", self.own.digest)]
        needed = unasked or any(self.own.digest not in more.known for more in others)
        return More(
            digest=self.own.digest,
            outline=(self.own.packed or TOO_LONG) if needed else "",
            known=frozenset(more.digest for more in others if more.digest in self._known),
            unsteady=unsteady,
            tenures=tenures,
            witnessed=witnessed,
        )

    def _keep(self, digest: str, found: Outline) -> None:
        self._known.pop(digest, None)
        self._known[digest] = found
        self._likeness.pop(digest, None)
        if len(self._known) > _REMEMBERED:
            del self._known[next(name for name in self._known if name != self.own.digest)]

    def _like(self, digest: str) -> _Likeness:
        if digest not in self._likeness:
            self._likeness[digest] = self._compare(digest)
        return self._likeness[digest]

    def _compare(self, digest: str) -> _Likeness:
        theirs = self._known.get(digest)
        if digest == self.own.digest or theirs is None or not theirs.groups:
            ours = gossip.group_ids(group.key for group in self.own.groups)
            return _Likeness({key: (gid,) for key, gid in ours.items()}, {gid: [key] for key, gid in ours.items()})
        ids = gossip.group_ids(group.key for group in theirs.groups)
        places: dict[str, list[str]] = {}
        for group in theirs.groups:
            for token in identity(group):
                places.setdefault(token, []).append(ids[group.key])
        alike = {
            group.key: tuple(dict.fromkeys(gid for token in identity(group) for gid in places.get(token, ())))
            for group in self.own.groups
        }
        concerned: dict[str, list[str]] = {}
        for key, gids in alike.items():
            for gid in gids:
                concerned.setdefault(gid, []).append(key)
        same = {(identity(group), group.preferred) for group in theirs.groups}
        disputed = {group.key for group in self.own.groups if (identity(group), group.preferred) not in same}
        return _Likeness(alike, concerned, frozenset(disputed))
