# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Key rotation. A node that has read a new key signs with the old one until all peers have read the new one too.

Otherwise nodes would reject each other between two reloads, and both would take all groups. A waiting node sends a
fingerprint of the new key in its status (``sy``). A peer has the key if it sends the same fingerprint, or signs with
the key. C daemons report no key, and are not waited for.
"""

from __future__ import annotations

import hmac
from collections.abc import Collection

from ..config.model import Key, KeyRing
from .codec import Decoded, decode
from .errors import WireError

FIELD = "sy"


def fingerprint_key(key: Key) -> str:
    """Return a short identifier of a key that does not reveal the secret."""
    return hmac.digest(key.secret, key.method.value.encode(), "sha256").hex()[:12]


class Keys:
    """The current and the previous keys. In all methods, ``peers`` are the live peers that report their key."""

    def __init__(self, ring: KeyRing) -> None:
        self._ring = ring
        self._former: KeyRing | None = None  # still understood
        self._waiting = False  # ... and still used
        self._used_by_peer: dict[str, str] = {}  # peer -> fingerprint of the key that it signs with
        self._pending_by_peer: dict[
            str, str
        ] = {}  # peer -> fingerprint of the key that it has read and does not use yet

    @property
    def signing(self) -> KeyRing:
        """The keyring that signs outgoing messages."""
        return self._former if self._former is not None and self._waiting else self._ring

    def get_settled_key(self) -> Key | None:
        """Return the signing key, or None during a rotation."""
        return self._ring.signing_key() if self._former is None else None

    def list_accepted_keys(self) -> tuple[Key, ...]:
        """Return every key that a peer may use."""
        return (*self._ring.keys, *(self._former.keys if self._former is not None else ()))

    def configure(self, ring: KeyRing, peers: Collection[str]) -> None:
        """Start a rotation if authkeys has changed."""
        if ring != self._ring:
            self._former = self.signing
            self._ring = ring
            self._waiting = True
            self.advance_rotation(peers)

    def decode(self, datagram: bytes) -> Decoded:
        """Decode a datagram with the current keys, else with the previous ones. Raises WireError."""
        try:
            return decode(datagram, self._ring)
        except WireError:
            if self._former is None:
                raise
            return decode(datagram, self._former)

    def get_pending_fingerprint(self) -> str:
        """Return the value of ``sy`` for our status: the fingerprint of a key that is not in use yet."""
        return self._get_own_fingerprint() if self._waiting else ""

    def record_peer_key(self, peer: str, announced: str, used: Key | None) -> None:
        """Record which key a peer announces in ``sy``, and which one it signs with (None: unknown)."""
        if used is None:
            self._pending_by_peer.pop(peer, None)
            self._used_by_peer.pop(peer, None)
        else:
            self._pending_by_peer[peer] = announced
            self._used_by_peer[peer] = fingerprint_key(used)

    def reports_key(self, peer: str) -> bool:
        """Return whether this peer reports its key."""
        return peer in self._used_by_peer

    def advance_rotation(self, peers: Collection[str]) -> None:
        """Use the new key when all peers have it, and forget the former one when all use the new one."""
        fingerprint = self._get_own_fingerprint()
        self._waiting &= any(
            fingerprint not in (self._pending_by_peer.get(peer), self._used_by_peer.get(peer)) for peer in peers
        )
        if not self._waiting and all(self._used_by_peer.get(peer) == fingerprint for peer in peers):
            self._former = None

    def list_differing_peers(self, peers: Collection[str]) -> list[str]:
        """Return the peers that have read another key than this node, so that one of the two waits."""
        fingerprint = self._get_own_fingerprint()
        return sorted(
            peer
            for peer in peers
            if self._pending_by_peer.get(peer, "") not in ("", fingerprint)
            or (self._waiting and fingerprint not in (self._pending_by_peer.get(peer), self._used_by_peer.get(peer)))
        )

    def _get_own_fingerprint(self) -> str:
        return fingerprint_key(self._ring.signing_key())
