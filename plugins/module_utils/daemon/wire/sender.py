# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns messages into datagrams: adds number, header fields and signature, and keeps them for retransmission."""

from __future__ import annotations

from functools import partial

from ..config.model import Method, Settings
from ..protocol.message import Message
from .codec import encode
from .compression import Compression
from .envelope import HeaderFields, Identity, add_header
from .keys import FIELD as NEW_KEY
from .keys import Keys
from .outbox import Outbox
from .peers import Peers
from .replay_guard import NATIVE
from .status_template import StatusTemplate
from .tokens import add_token, read_token

#: by how many bytes number and load of a repeated status may grow
_GROWTH = 64


class Sender:
    """Encodes with one configuration. All methods raise WireError for a message that cannot travel."""

    def __init__(self, identity: Identity, settings: Settings, keys: Keys, peers: Peers, outbox: Outbox) -> None:
        self._identity = identity
        self._settings = settings
        self._keys = keys
        self._peers = peers
        self._outbox = outbox
        self._compression = Compression.of(settings)
        self._last_status: Message | None = None
        self._template: StatusTemplate | None = None

    def encode_repeat(self, message: Message, wall_s: int, load: str) -> bytes:
        """Return the next datagram of a status that the core sends again and again. Empty for all other messages."""
        template = self._template
        if template is None or message is not template.status:
            return b""
        seq = self._outbox.allocate_seq()
        self._outbox.keep(seq, partial(template.build_message, seq, wall_s, load))
        return template.encode(seq, wall_s, load)

    def encode_numbered(self, message: Message, wall_s: int, load: str) -> bytes:
        """Return the datagram with the next number."""
        seq = self._outbox.allocate_seq()
        sent = message
        if message.kind == "status" and message.has(NATIVE):
            new_key = self._keys.get_pending_fingerprint()
            sent = sent.plus((NEW_KEY, new_key)) if new_key else sent
            sent = add_token(
                sent, self._keys.signing.signing_key(), self._identity.name, self._identity.generation, seq
            )
        sent = self._add_header(sent, seq, wall_s, load)
        datagram = self.encode(sent)
        self._outbox.keep(seq, sent)
        if message.kind == "status":
            self._template = self._build_template(message, datagram) if message is self._last_status else None
            self._last_status = message
        return datagram

    def encode_unnumbered(self, message: Message, wall_s: int) -> bytes:
        """Return the datagram of an ``NS_*`` message."""
        return self.encode(self._add_header(message, None, wall_s, ""))

    def encode(self, message: Message) -> bytes:
        """Return the datagram of a message that has its header."""
        return encode(message, self._keys.signing, msgfmt=self._settings.msgfmt, compression=self._compression)

    def _build_template(self, status: Message, datagram: bytes) -> StatusTemplate | None:
        key = self._keys.get_settled_key()
        is_plain = read_token(datagram) and not self._compression.should_compress(len(datagram) + _GROWTH)
        if key is None or key.method is Method.CRC or not is_plain or status.has("dest"):
            return None
        return StatusTemplate(status, self._identity, key, self._settings)

    def _add_header(self, message: Message, seq: int | None, wall_s: int, load: str) -> Message:
        destuuid = self._peers.get_uuid(message.get("dest")) if message.has("dest") else None
        return add_header(message, self._identity, HeaderFields(destuuid, seq, wall_s, load, self._settings.ttl()))
