# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Is it the peer that speaks, or a recording of it? Whoever answers us lives now.

A recording is signed like the original. What it cannot do is answer what we say after it was made:

* our own nodes repeat in every status which run of our daemon they hear (field ``se``, see ``core/gossip``);
* every peer acknowledges our numbered messages, C daemons too. Each run of our daemon begins with another number, so
  an acknowledgement that was recorded in an earlier one is for a number that is far away.

A *life* is one run of a peer's daemon: uuid and generation. Time stamps only count where nothing was answered.

Two lives that speak at the same time are two machines with one name, for example a node and its clone. To follow both
in turn would look like a node that starts anew again and again, and its groups would be taken while it holds them. So
the first one counts until it is silent.
"""

from __future__ import annotations

from dataclasses import dataclass

from ..protocol.message import Message
from .envelope import Envelope

#: The time stamp of a peer that does not answer may be so old (seconds). Clocks that are further apart do no harm
#: between nodes that hear each other.
OLD_S = 10
#: Acknowledgements come every ten messages; one for an older message than this is none for what we say now.
_RECENT = 25
#: Lives remembered for each peer.
_LIVES = 8
_RUN, _HEARD = "sv", "se"
#: The field that our own nodes have in each status.
NATIVE = "sf"


@dataclass
class Life:
    """What one run of a peer's daemon has shown of itself. ``mark``: our highest number when it was first heard."""

    since_ns: int
    mark: int
    native: bool = False
    #: the run of our daemon that it says it hears
    hears: str | None = None
    heard_us_ns: int | None = None
    acknowledged: bool = False
    #: when it last said something new
    spoke_ns: int = 0

    def acknowledge(self, seq: int, highest: int) -> None:
        """It has acknowledged our message ``seq``."""
        if self.mark < seq <= highest <= seq + _RECENT:
            self.acknowledged = True

    def answers(self) -> bool:
        """Is it certain that it was made after we first heard it?"""
        return self.acknowledged

    def credible(self, age_s: int, now_ns: int, patience_ns: int) -> bool:
        """May it be taken for the peer? ``age_s``: what its time stamp says."""
        if self.heard_us_ns is not None or self.acknowledged:
            return True
        if now_ns - self.since_ns < patience_ns:
            return True
        return self.hears is None and age_s <= OLD_S  # alive, but nothing of ours reaches it

    def deaf(self, now_ns: int, patience_ns: int) -> bool:
        """Has it not heard us for so long that something must be in the way?"""
        heard_ns = self.since_ns if self.heard_us_ns is None else self.heard_us_ns
        return self.native and now_ns - heard_ns >= patience_ns

    def gone(self, now_ns: int, patience_ns: int) -> bool:
        """Has it been silent for so long that another life may be the same machine, started anew?"""
        return now_ns - self.spoke_ns >= patience_ns

    def is_namesake_of(self, present: Life, patience_ns: int) -> bool:
        """Did the present life speak on, long after this one began? Then they are two machines."""
        return present.spoke_ns - self.since_ns >= patience_ns


class Hearing:
    """Who hears us. ``name``: our own."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._run = ""
        self._lives: dict[str, dict[tuple[bytes | None, int], Life]] = {}
        self._present: dict[str, Life] = {}

    def said(self, status: Message) -> None:
        """We are sending this status."""
        self._run = status.get(_RUN).partition(".")[0]

    def life(self, envelope: Envelope, highest: int, now_ns: int) -> Life:
        """The life that a message belongs to."""
        lives = self._lives.setdefault(envelope.src, {})
        key = (envelope.srcuuid, envelope.generation)
        life = lives.pop(key, None) or Life(now_ns, highest)
        lives[key] = life  # the latest is the last
        if len(lives) > _LIVES:
            del lives[next(iter(lives))]
        return life

    def present(self, peer: str) -> Life | None:
        """The life that counts as the peer."""
        return self._present.get(peer)

    def spoke(self, peer: str, life: Life, now_ns: int) -> None:
        """This life has said something new, and was believed."""
        life.spoke_ns = now_ns
        self._present[peer] = life

    def deaf(self, now_ns: int, patience_ns: int) -> list[str]:
        """The peers that do not hear us."""
        return [name for name, life in sorted(self._present.items()) if life.deaf(now_ns, patience_ns)]

    def forget(self, peer: str) -> None:
        """The peer is no longer configured."""
        self._lives.pop(peer, None)
        self._present.pop(peer, None)

    def accept(self, envelope: Envelope) -> None:
        """This life is the peer's present one: what others have shown so far is void."""
        key = (envelope.srcuuid, envelope.generation)
        self._lives[envelope.src] = {key: self._lives[envelope.src][key]}

    def listen(self, life: Life, status: Message, now_ns: int) -> None:
        """Take in whom a peer's status says that it hears."""
        life.native = status.has(NATIVE)
        life.hears = None
        for item in status.get(_HEARD).split(","):
            node, _colon, stamp = item.rpartition(":")
            if node == self._name:
                life.hears = stamp.partition(".")[0]
        if self._run and life.hears == self._run:
            life.heard_us_ns = now_ns
