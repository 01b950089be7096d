# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings on which both ends of AJP have to agree."""

from __future__ import annotations

import functools
import hashlib

from ....parsing.text import encode_text

DEFAULT_PACKET_SIZE = 8192
MAX_PACKET_SIZE = 65536


@functools.cache
def hash_secret(secret: str) -> str:
    """Return two bytes in hex by which nodes compare secrets, or '' for no secret. They are too few to reveal it."""
    return secret and hashlib.pbkdf2_hmac("sha256", encode_text(secret), b"steadfast ajp", 10_000).hex()[:4]


def round_packet_size(size: int) -> int:
    """Return the packet size that mod_jk uses for this setting: a multiple of 1024 within the limits of AJP."""
    return min(max(-(-size // 1024) * 1024, DEFAULT_PACKET_SIZE), MAX_PACKET_SIZE)
