# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A message arrives once per link. Copies are not verified again, unless the keys have changed."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import Configuration, Key, KeyRing, Method, Settings
from module_utils.daemon.protocol.events import LinkAlive, MessageReceived
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.codec import decode
from module_utils.daemon.wire.endpoint import Endpoint
from module_utils.daemon.wire.envelope import Identity
from module_utils.daemon.wire.errors import Reason

CONFIGURATION = Configuration(
    Settings(nodes=("n1", "n2"), media=(), pings=()), KeyRing(1, (Key(1, Method.SHA1, b"SpecSecretOne"),)), ()
)


def make_endpoint(name: str) -> Endpoint:
    return Endpoint(Identity(name, name.encode().ljust(16, b"-"), 100), CONFIGURATION, lambda low, high: low)


def test_a_copy_from_another_link_is_not_verified_again_unless_the_keys_have_changed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    verified: list[bytes] = []

    def record_decode(datagram: bytes, keyring: KeyRing) -> Any:
        verified.append(datagram)
        return decode(datagram, keyring)

    monkeypatch.setattr("module_utils.daemon.wire.keys.decode", record_decode)
    n1 = make_endpoint("n1")
    n2 = make_endpoint("n2")
    status = Message.of(("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1"))
    (datagram,) = n1.send(status, 0, 0x6B002F0D, "0.1")
    assert isinstance(n2.receive(datagram, "eth1", 0).event, MessageReceived)
    assert n2.receive(datagram, "eth2", 0).event == LinkAlive("n1", "eth2")
    assert verified == [datagram]
    n2.reconfigure(replace(CONFIGURATION, keyring=KeyRing(1, (Key(1, Method.SHA1, b"another"),))))
    result = n2.receive(datagram, "eth2", 0)
    assert result.rejected is not None
    assert result.rejected.reason is Reason.BAD_DIGEST
    assert result.event is None
