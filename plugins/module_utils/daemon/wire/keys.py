# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys in use. Who has read a new key signs with the former one until all peers have read the new one, too.

So the moment between two reloads, or a key that is wrong in one file, does not make nodes deaf to each other, after
which both would hold everything. While a node waits, it tells a fingerprint of the new key in its statuses (``sy``). A
peer has the key if it tells the same, or signs with it. C daemons and version 0.1 tell nothing: nobody waits for them.
"""

from __future__ import annotations

import hmac
from collections.abc import Collection

from ..config.model import Key, KeyRing
from .codec import Decoded, decode
from .errors import WireError

FIELD = "sy"


def fingerprint(key: Key) -> str:
    """Tells keys apart without telling them."""
    return hmac.digest(key.secret, key.method.value.encode(), "sha256").hex()[:12]


class Keys:
    """``peers`` are always those that live and tell which key they have."""

    def __init__(self, ring: KeyRing) -> None:
        self._ring = ring
        self._former: KeyRing | None = None  # still understood
        self._waiting = False  # ... and still used
        self._signs: dict[str, str] = {}  # peer -> fingerprint of the key that it signs with
        self._waits: dict[str, str] = {}  # peer -> fingerprint of the key that it has read and does not use yet

    @property
    def signing(self) -> KeyRing:
        """Signs what we send."""
        return self._former if self._former is not None and self._waiting else self._ring

    def known(self) -> tuple[Key, ...]:
        """Every key that a peer may use."""
        return (*self._ring.keys, *(self._former.keys if self._former is not None else ()))

    def configure(self, ring: KeyRing, peers: Collection[str]) -> None:
        """The file was read anew."""
        if ring != self._ring:
            self._ring, self._former, self._waiting = ring, self.signing, True
            self.settle(peers)

    def decode(self, datagram: bytes) -> Decoded:
        """As :func:`~.codec.decode`."""
        try:
            return decode(datagram, self._ring)
        except WireError:
            if self._former is None:
                raise
            return decode(datagram, self._former)

    def announcement(self) -> str:
        """What our own status says in ``sy``."""
        return self._own() if self._waiting else ""

    def heard(self, peer: str, announced: str, used: Key | None) -> None:
        """A status of a peer came, with this in ``sy``, and signed with this key. None: it does not tell."""
        if used is None:
            self._waits.pop(peer, None)
            self._signs.pop(peer, None)
        else:
            self._waits[peer], self._signs[peer] = announced, fingerprint(used)

    def tells(self, peer: str) -> bool:
        """Does it tell which key it has?"""
        return peer in self._signs

    def settle(self, peers: Collection[str]) -> None:
        """Use the new key when all peers have it, and forget the former one when all use the new one."""
        own = self._own()
        self._waiting &= any(own not in (self._waits.get(peer), self._signs.get(peer)) for peer in peers)
        if not self._waiting and all(self._signs.get(peer) == own for peer in peers):
            self._former = None

    def differing(self, peers: Collection[str]) -> list[str]:
        """The peers that have read another key than this node, so that one of the two waits."""
        own = self._own()
        return sorted(
            peer
            for peer in peers
            if self._waits.get(peer, "") not in ("", own)
            or (self._waiting and own not in (self._waits.get(peer), self._signs.get(peer)))
        )

    def _own(self) -> str:
        return fingerprint(self._ring.signing_key())
