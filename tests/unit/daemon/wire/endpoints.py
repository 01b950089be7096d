# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Endpoints of a cluster of three, for the tests of the whole pipeline."""

from __future__ import annotations

import random

from module_utils.daemon.config.model import Configuration, Key, KeyRing, Method, PingNode, Settings
from module_utils.daemon.protocol.events import MessageReceived
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.endpoint import Endpoint, ReceiveResult
from module_utils.daemon.wire.envelope import Identity
from module_utils.daemon.wire.outbox import Outbox

MS = 1_000_000
WALL = 0x6B002F0D
RING = KeyRing(1, (Key(1, Method.SHA1, b"SpecSecretOne"),))
SETTINGS = Settings(nodes=("n1", "n2", "n3"), media=(), pings=(PingNode("grp1", ("10.0.0.1",), "ping_group"),))
CONFIGURATION = Configuration(SETTINGS, RING, ())
STATUS = Message.of(("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1"))


def make_endpoint(name: str, generation: int = 100, configuration: Configuration = CONFIGURATION) -> Endpoint:
    identity = Identity(name, name.encode().ljust(16, b"-"), generation)
    endpoint = Endpoint(identity, configuration, random.Random(name).randint)
    endpoint._outbox = endpoint._sender._outbox = Outbox()  # tests count from one
    for peer in configuration.settings.nodes:
        endpoint.set_peer_status(peer, "active")
    return endpoint


def send(endpoint: Endpoint, message: Message = STATUS, now: int = 0) -> bytes:
    (datagram,) = endpoint.send(message, now, WALL, "0.1 0.2 0.3 1/99 5")
    return datagram


def list_messages(result: ReceiveResult) -> list[MessageReceived]:
    return [result.event] if isinstance(result.event, MessageReceived) else []
