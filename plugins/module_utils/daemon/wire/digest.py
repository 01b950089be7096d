# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Signing and verifying: crc, md5 and sha1 as the C daemon does, and our own sha256.

Which key verifies (documented in docs/daemon/differences.md): the id in the packet selects the method;
the digest may be made with that id's key or with our active key. The C daemon knows only the second
half of that rule, and lets any node that merely lists a ``crc`` key accept unsigned packets;
here crc counts only where crc is what the operator made active.
Source: Linux-HA heartbeat 3.0.6, as measured (authentication).
"""

from __future__ import annotations

import hashlib
import hmac
import re
import zlib
from functools import lru_cache
from typing import NamedTuple

from ..config.model import Key, KeyRing, Method
from .errors import Reason, WireError
from .limits import MAX_KEY_ID

_BIT_REVERSED = bytes(int(f"{byte:08b}"[::-1], 2) for byte in range(256))
_SIGNATURE = re.compile(rb"(0|[1-9][0-9]?) ([0-9a-f]{1,64})")


class Signature(NamedTuple):
    """The auth part of a datagram: the id of the key, and the digest in hex."""

    id: int
    digest: bytes


class Signer(NamedTuple):
    """The key with which a signature was verified."""

    id: int
    method: Method


class PreparedHmac:
    """An HMAC whose key is hashed only once (RFC 2104, section 4)."""

    def __init__(self, secret: bytes, algorithm: str) -> None:
        """Raises ValueError where the platform forbids the algorithm."""
        size = hashlib.new(algorithm).block_size
        key = (hashlib.new(algorithm, secret).digest() if len(secret) > size else secret).ljust(size, b"\0")
        self._inner = hashlib.new(algorithm, bytes(byte ^ 0x36 for byte in key))
        self._outer = hashlib.new(algorithm, bytes(byte ^ 0x5C for byte in key))

    def compute(self, data: bytes) -> bytes:
        """Return the raw digest."""
        inner = self._inner.copy()
        outer = self._outer.copy()
        inner.update(data)
        outer.update(inner.digest())
        return outer.digest()


prepare_hmac = lru_cache(maxsize=8)(PreparedHmac)


def crc32_msb(data: bytes) -> int:
    """CRC-32 of polynomial 0x04C11DB7, most significant bit first, initial value 0, inverted at the end.

    zlib computes the mirror image of it, which is why bytes and result are mirrored here.
    """
    mirrored = zlib.crc32(data.translate(_BIT_REVERSED), 0xFFFFFFFF)
    return int.from_bytes(mirrored.to_bytes(4, "little").translate(_BIT_REVERSED), "big")


def compute_digest(method: Method, secret: bytes, data: bytes) -> bytes:
    """Return the digest's text: lower-case hex (crc without leading zeros). Raises WireError where the platform
    forbids it.
    """
    if method is Method.CRC:
        return b"%x" % crc32_msb(data)
    try:
        return hmac.digest(secret, data, method.value).hex().encode("ascii")
    except ValueError as error:  # e.g. md5 on a system in FIPS mode
        raise WireError(Reason.DIGEST_UNAVAILABLE, f"{method.value} is not available on this system") from error


def sign(keyring: KeyRing, data: bytes) -> str:
    """Sign data with the active key, and return ``ID DIGEST``."""
    key = keyring.signing_key()
    return f"{key.id} {compute_digest(key.method, key.secret, data).decode('ascii')}"


def parse_signature(text: bytes) -> Signature:
    """Parse ``ID DIGEST``. Raises WireError."""
    match = _SIGNATURE.fullmatch(text)
    if match is None or int(match.group(1)) > MAX_KEY_ID:
        raise WireError(Reason.NO_AUTH, "no valid auth part")
    return Signature(int(match.group(1)), match.group(2))


def verify(keyring: KeyRing, signature: Signature, data: bytes) -> Signer:
    """Return the key that made this signature. Raises WireError if no known key did."""
    key = keyring.key(signature.id)
    if key is None:
        raise WireError(Reason.UNKNOWN_KEY, f"key id {signature.id} is not in authkeys")
    active = keyring.signing_key()
    if key.method is Method.CRC and active.method is not Method.CRC:
        raise WireError(Reason.CRC_NOT_ACTIVE, f"key id {signature.id} is crc, and crc is not active here")
    for secret in _list_candidate_secrets(key, active):
        if hmac.compare_digest(compute_digest(key.method, secret, data), signature.digest):
            return Signer(key.id, key.method)
    raise WireError(Reason.BAD_DIGEST, f"the digest does not match key id {signature.id}")


def _list_candidate_secrets(key: Key, active: Key) -> tuple[bytes, ...]:
    # Never try the empty secret of a crc key with another method: an attacker could sign with it.
    if key.method is Method.CRC or not active.secret or active.secret == key.secret:
        return (key.secret,)
    return (key.secret, active.secret)
