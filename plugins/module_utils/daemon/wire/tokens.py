# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Protects against floods: each status begins with a token that only nodes with the key can predict.

A signature can be checked only after the datagram was read, and a flood brings more than can be read. So the
receiver computes the tokens of a peer's next statuses, and the kernel gives datagrams with these tokens their own
queue. A copied token is useless, because its status has already arrived.

The token is the first field, so its offset is fixed. The C daemon ignores it.
"""

from __future__ import annotations

import binascii
from collections.abc import Iterable

from ..config.model import Key
from ..protocol.message import STRING, Field, Message
from ..protocol.token import LENGTH, OFFSET
from .digest import prepare_hmac

FIELD = "sx"
PREFIX = b"###\n10:(0)sx="


def compute_token(key: Key, name: str, generation: int, seq: int) -> bytes:
    """Return the token of one status."""
    text = f"{name} {generation:x} {seq:x}".encode("utf-8", "surrogateescape")
    return binascii.b2a_base64(prepare_hmac(key.secret, "sha256").compute(text)[:3])[:LENGTH]


def add_token(message: Message, key: Key, name: str, generation: int, seq: int) -> Message:
    """Return the message with its token in front."""
    return Message((Field(FIELD, compute_token(key, name, generation, seq), STRING), *message))


def read_token(datagram: bytes) -> bytes:
    """Return the token of a datagram; empty if it has none at that place, for example because it is compressed."""
    return datagram[OFFSET : OFFSET + LENGTH] if datagram.startswith(PREFIX) else b""


def find_token_key(keys: Iterable[Key], token: bytes, name: str, generation: int, seq: int) -> Key | None:
    """Return the key that a token was made with: while a key is changed, nodes use different ones."""
    return next((key for key in keys if token and compute_token(key, name, generation, seq) == token), None)
