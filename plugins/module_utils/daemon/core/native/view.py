# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What our own nodes have last told us, and how far we may believe it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from ...protocol.clock import MS
from ...protocol.effects import Level
from ...protocol.message import Message
from ...protocol.reasons import sentence
from .. import gossip
from ..context import Desk
from ..gossip import IDLE_ENTRY, Entry, Gossip
from ..gossip_more import More
from ..membership import Peer
from .config_differences import Difference
from .peer_configs import Outlines

#: The outline goes with one in so many keepalives, for peers that this node does not hear, and that hear it.
OUTLINE_KEEPALIVES = 4


class Views:
    """The latest gossip of each peer, by name. ``ids``: short ids of the configured groups by key."""

    def __init__(self, desk: Desk) -> None:
        self._desk = desk
        self._views: dict[str, Gossip] = {}
        self._left: dict[str, int] = {}  # peer -> the life of it that said goodbye
        self._seen: dict[str, int] = {}  # key -> the greatest claim ever heard of
        self.ids: dict[str, str] = {}
        self._outlines = Outlines()
        self._differences: dict[str, tuple[Difference, ...]] = {}
        self.renumber()

    def __contains__(self, peer: str) -> bool:
        return peer in self._views

    def __getitem__(self, peer: str) -> Gossip:
        return self._views[peer]

    def get(self, peer: str) -> Gossip | None:
        """What a peer told last, or None."""
        return self._views.get(peer)

    def renumber(self) -> None:
        """The configured groups have changed."""
        self.ids = gossip.group_ids(self._desk.table.configured())
        self._outlines.configure(self._desk.configuration)
        self._seen = {key: claim for key, claim in self._seen.items() if key in self.ids}
        self._compare_all()

    def take_in(self, peer: str, message: Message) -> tuple[Gossip, Iterable[str]] | None:
        """A status came: its gossip and the groups of which that says something new. None when it is older than what we
        know, belongs to a life that has ended, or says nothing new."""
        told = gossip.decode(message)
        if told is None or self._left.get(peer) == told.stamp[0]:
            return None
        known, learned = self._views.get(peer), self._outlines.learn(told.more)
        if known is not None and known.stamp[0] == told.stamp[0] and known.stamp[1] > told.stamp[1]:
            return None  # overtaken on the way
        if known == told and not learned:
            self._desk.still = True  # the keepalive of a peer to which nothing has happened
            return None
        self._views[peer] = told
        services = self._desk.services
        if told.more.pause_count is None:
            services.peers.pop(peer, None)
        else:
            services.peers[peer] = told.more.services
            services.pause_count = max(services.pause_count, told.more.pause_count)
        if learned or known is None or known.more.digest != told.more.digest:
            self._compare_all()
        concerned = self.ids if learned else self._changed(known, told)
        for key in concerned:
            self.saw_claim(key, self.entry(told, key).claim)
        return told, concerned

    def _changed(self, before: Gossip | None, after: Gossip) -> Iterable[str]:
        """The configured groups of which two views of a peer say different things. All of them, when it says something
        else about itself: whom it hears, how well it is connected, what its groups are."""
        if before is None or _general(before) != _general(after):
            return self.ids
        pairs: tuple[tuple[Mapping[str, object], Mapping[str, object]], ...] = (
            (before.entries, after.entries),
            (before.more.tenures, after.more.tenures),
            (before.more.witnessed, after.more.witnessed),
        )
        gids = [gid for old, new in pairs if old is not new for gid in _unlike(old, new)]
        return [key for gid in gids for key in self._outlines.concerned(after.more.digest, gid)]

    def differences(self) -> list[dict[str, str]]:
        """What the files of live peers say differently, for the status report."""
        found = [item.facts() for peer, _view in self.company() for item in self._differences.get(peer.name, ())]
        return [{**facts, "why": sentence("files-differ", facts)} for facts in found]

    def _compare_all(self) -> None:
        """Which groups are meant may have changed: look at all that was told once more. Each difference of the files is
        logged once, until it is gone."""
        for peer, view in self._views.items():
            for key in self.ids:
                self.saw_claim(key, self.entry(view, key).claim)
            before, now = self._differences.get(peer, ()), self._outlines.differences(peer, view.more)
            self._differences[peer] = now
            for item in now:
                if item not in before:
                    self._desk.log(Level.WARNING, "files-differ", **item.facts())

    def goodbye(self, peer: str) -> Gossip | None:
        """A peer has left: nothing of this life of it counts any more. Returns what it told last."""
        view = self._views.pop(peer, None)
        self._desk.services.peers.pop(peer, None)
        if view is not None:
            self._left[peer] = view.stamp[0]
        return view

    def forget(self, peer: str) -> Gossip | None:
        """What a peer told is void. Returns what that was."""
        return self._views.pop(peer, None)

    def entry(self, view: Gossip, key: str) -> Entry:
        """What a view says about a group: about every group there that shares an address with it."""
        found = self._outlines.alike(view.more.digest, key)
        if len(found) == 1:
            return view.entries.get(found[0], IDLE_ENTRY)
        return gossip.joined(view.entries.get(gid, IDLE_ENTRY) for gid in found)

    def concerned(self, view: Gossip, key: str) -> bool:
        """Does its teller have a group that shares an address with this one?"""
        return bool(self._outlines.alike(view.more.digest, key))

    def held_ms(self, view: Gossip, key: str) -> int | None:
        """For how long its teller had held a group when it noticed another holder, if it has said so."""
        told = view.more.tenures
        return max((told[gid] for gid in self._outlines.alike(view.more.digest, key) if gid in told), default=None)

    def understood(self, view: Gossip) -> bool:
        """Does its teller know which groups are meant, and do we?"""
        return self._outlines.understood(view.more)

    def agrees(self, view: Gossip, key: str) -> bool:
        """Does its teller's file have the same addresses in one group, and the same preferred node for it?"""
        return self._outlines.agrees(view.more.digest, key)

    def is_isolated(self, view: Gossip) -> bool:
        """Does its teller hear no node at all, while another peer hears us?"""
        return not view.echoes and any(self._desk.name in other.echoes for _peer, other in self.company())

    def list_running(self) -> set[str]:
        """The other nodes that this node hears, or that one of those hears."""
        heard = {name for peer, view in self.company() for name in (peer.name, *view.echoes)}
        return heard & self._desk.membership.peers.keys()

    def witness(self, key: str) -> str | None:
        """A node that holds a group, by the word of a peer that hears it, or its machine, while we do not."""
        company = {peer.name for peer, _view in self.company()} | {self._desk.name}
        for _peer, view in self.company():
            told = view.more.witnessed
            for gid in self._outlines.alike(view.more.digest, key) if told else ():
                if gid in told and told[gid] not in company and not self._knows_better(told[gid], key):
                    return told[gid]
        return None

    def _knows_better(self, node: str, key: str) -> bool:
        desk = self._desk
        return desk.fencing.is_confirmed(node) or desk.silent_peers.find_runner(desk.table.groups[key]) == node

    def more(self, *, steady: bool, tenures: dict[str, int]) -> More:
        """What we have to tell beside our groups."""
        company, keepalive = self.company(), self._desk.configuration.settings.keepalive_ms * MS
        heard = [(peer.name, view.echoes) for peer, view in company]
        unheard = [
            (peer.name, view) for peer, view in company if any(peer.name not in (n, *echoes) for n, echoes in heard)
        ]
        holders = {key: name for name, view in unheard for key in self.held_in(view)}
        more = self._outlines.told(
            [view.more for _peer, view in company],
            unasked=self._desk.now // keepalive % OUTLINE_KEEPALIVES == 0,
            unsteady=not steady,
            tenures={self.ids[key]: tenure for key, tenure in tenures.items()},
            witnessed={
                self.ids[key]: name for key, name in {**self._desk.silent_peers.list_runners(), **holders}.items()
            },
        )
        services = self._desk.services
        return replace(more, pause_count=services.pause_count, services=services.encode()) if services.here else more

    def held_in(self, view: Gossip) -> Iterable[str]:
        """The groups that the teller of this view held."""
        return [key for key in self.ids if self.entry(view, key).letter in gossip.HOLDERS]

    def company(self) -> tuple[tuple[Peer, Gossip], ...]:
        """Live peers whose gossip we have, in configuration order."""
        return tuple(
            (peer, self._views[peer.name]) for peer in self._desk.membership.alive() if peer.name in self._views
        )

    def saw_claim(self, key: str, claim: int) -> None:
        """Somebody, perhaps we, made this claim."""
        if claim > self._seen.get(key, 0):
            self._seen[key] = claim

    def greatest_claim(self, key: str) -> int:
        """The greatest claim on a group that we have heard of; 0 when there never was one."""
        return self._seen.get(key, 0)


def _general(view: Gossip) -> tuple[object, ...]:
    """What a view says that concerns every group."""
    more = view.more
    return view.pings, view.leaving, view.echoes.keys(), more.digest, more.known, more.unsteady, more.services


def _unlike(before: Mapping[str, object], after: Mapping[str, object]) -> list[str]:
    """The names whose values differ. Most are the very same objects, because what was read is remembered."""
    pairs = ((name, before.get(name), value) for name, value in after.items())
    return [name for name, old, new in pairs if old is not new and old != new] + [n for n in before if n not in after]
