# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The whole pipeline: control fields, addressing, delivery between endpoints, refusals and their counters."""

from __future__ import annotations

import random
from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import Key, KeyRing, Method, PingNode
from module_utils.daemon.protocol.events import LinkAlive, PingAnswered
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.codec import decode, encode
from module_utils.daemon.wire.endpoint import Endpoint
from module_utils.daemon.wire.envelope import Identity, parse_envelope

from .endpoints import CONFIGURATION, RING, SETTINGS, STATUS, list_messages, make_endpoint, send

CONTROL = ("destuuid", "src", "srcuuid", "seq", "hg", "ts", "ld", "ttl", "auth")


# --- what is sent -----------------------------------------------------------------------------------------


def test_control_fields_are_those_of_the_c_daemon(recorded: Any) -> None:
    """Every recorded message, stripped of its control fields, comes out of an endpoint as it was recorded."""
    compared = 0
    for packet in recorded.packets:
        configuration = recorded.configuration(packet.run)
        message = decode(packet.datagram, configuration.keyring).message
        if packet.kind in ("NS_st", "compressed"):
            continue
        original = parse_envelope(message)
        assert original.srcuuid is not None
        sender = Endpoint(Identity(original.src, original.srcuuid, original.generation), configuration, lambda a, b: a)
        if original.destuuid is not None and original.dest != original.src:
            hello = Message.of(
                ("t", "status"), ("src", message.get("dest")), ("srcuuid", original.destuuid), ("seq", "1"), ("ts", "1")
            )
            sender.receive(encode(hello, configuration.keyring), "eth0", 0)
        sender._outbox.highest = (original.seq or 1) - 1
        early_src = [item.name for item in message].index("src") < len(message.fields) - len(CONTROL) + 1
        specific = message.without([name for name in CONTROL if name != "src" or not early_src])
        assert sender.send(specific, 0, original.ts, message.get("ld")) == (packet.datagram,), packet.file
        compared += 1
    assert compared == 340


def test_ping_payloads_are_those_of_the_c_daemon(recorded: Any) -> None:
    for packet in recorded.packets:
        if packet.kind == "NS_st":
            configuration = recorded.configuration(packet.run)
            pings = (PingNode("grp1", ("10.99.81.16", "10.99.81.13"), "ping_group"),)
            configuration = replace(configuration, settings=replace(configuration.settings, pings=pings))
            sender = make_endpoint("n7", configuration=configuration)
            payload = sender.build_ping_payload("grp1", int(packet.get("ts"), 16))
            assert payload == packet.datagram
            result = sender.receive_ping(payload, "grp1")
            assert result.event == PingAnswered("grp1")


def test_numbers_rise_by_one_whatever_is_sent() -> None:
    n1 = make_endpoint("n1")
    messages = [decode(send(n1, m), RING).message for m in (STATUS, Message.of(("t", "starting")), STATUS)]
    assert [m.get("seq") for m in messages] == ["1", "2", "3"]
    assert messages[0].get("ttl") == "5"
    assert messages[0].get("hg") == "64"


# --- what is taken ----------------------------------------------------------------------------------------


def test_a_broadcast_is_for_us(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    (event,) = list_messages(n2.receive(send(n1, Message.of(("t", "starting"))), "eth1", 0))
    assert (event.peer, event.link, event.for_us, event.message.kind) == ("n1", "eth1", True, "starting")
    assert not event.message.has("auth")


def test_a_message_for_another_node_counts_only_in_the_sequence(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    (event,) = list_messages(n2.receive(send(n1, Message.of(("t", "reqnodes"), ("dest", "n3"))), "eth1", 0))
    assert not event.for_us
    assert n2.receive(send(n1), "eth1", 0).logs == ()


def test_the_uuid_decides_the_recipient(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    directed = Message.of(("t", "reqnodes"), ("dest", "n2"))
    assert list_messages(n2.receive(send(n1, directed), "eth1", 0))[0].for_us
    elsewhere = Message.of(("t", "reqnodes"), ("dest", "n2"), ("destuuid", b"x" * 16))
    assert not list_messages(n2.receive(send(n1, elsewhere), "eth1", 0))[0].for_us


def test_duplicates_keep_the_other_link_alive(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    datagram = send(n1)
    n2.receive(datagram, "eth1", 0)
    second = n2.receive(datagram, "eth2", 0)
    assert second.event == LinkAlive("n1", "eth2")
    assert n2.counters()["duplicate"] == 1


def test_a_restart_is_reported(pair: tuple[Endpoint, Endpoint]) -> None:
    _, n2 = pair
    (event,) = list_messages(n2.receive(send(make_endpoint("n1", 101)), "eth1", 0))
    assert (event.restarted, event.after_partition) == (True, False)


def test_a_return_from_a_partition_is_reported(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    n2.set_peer_status("n1", "dead")
    (event,) = list_messages(n2.receive(send(n1), "eth1", 0))
    assert (event.restarted, event.after_partition) == (False, True)


# --- what is refused --------------------------------------------------------------------------------------


def receive_rejected(endpoint: Endpoint, datagram: bytes) -> str:
    before = endpoint.counters()
    result = endpoint.receive(datagram, "eth1", 0)
    assert result.event is None
    assert result.datagrams == ()
    (name,) = [
        k
        for k, count in endpoint.counters().items()
        if count > before.get(k, 0) and k not in ("received", "unacknowledged")
    ]
    assert result.rejected is None or result.rejected.reason.value == name
    return name


def test_own_messages_come_back_unnoticed() -> None:
    n1 = make_endpoint("n1")
    assert receive_rejected(n1, send(n1)) == "loopback"


def test_another_host_with_our_name_is_rejected() -> None:
    n1 = make_endpoint("n1")
    impostor = Endpoint(Identity("n1", b"i" * 16, 100), CONFIGURATION, lambda a, b: a)
    assert receive_rejected(n1, send(impostor)) == "name-in-use"


def test_unknown_nodes_and_unsigned_datagrams(pair: tuple[Endpoint, Endpoint]) -> None:
    _, n2 = pair
    assert receive_rejected(n2, send(make_endpoint("n9"))) == "unknown-node"
    other = KeyRing(1, (Key(1, Method.SHA1, b"other"),))
    assert (
        receive_rejected(n2, send(make_endpoint("n1", configuration=replace(CONFIGURATION, keyring=other))))
        == "bad-digest"
    )
    assert receive_rejected(n2, b"") == "empty"
    assert receive_rejected(n2, b"hello") == "bad-frame"


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"src": "n1", "ts": "1", "seq": "9"}, "missing-field"),
        ({"t": "status", "ts": "1", "seq": "9"}, "missing-field"),
        ({"t": "status", "src": "n1", "seq": "9"}, "missing-field"),
        ({"t": "status", "src": "n1", "ts": "0", "seq": "9"}, "bad-number"),
        ({"t": "status", "src": "n1", "ts": "1"}, "missing-field"),
        ({"t": "status", "src": "n1", "ts": "1", "seq": "xyz"}, "bad-number"),
        ({"t": "status", "src": "n1", "ts": "1", "seq": "1" * 17}, "bad-number"),
        ({"t": "status", "src": "n1", "ts": "1", "seq": "9", "hg": "-1"}, "bad-number"),
        ({"t": "status", "src": "n" * 100, "ts": "1", "seq": "9"}, "bad-field"),
        ({"t": "status", "st": "x" * 32, "src": "n1", "ts": "1", "seq": "9"}, "bad-field"),
        ({"t": "NS_st", "st": "ping", "src": "n1", "ts": "1"}, "not-for-this-link"),
        (
            {"t": "NS_rexmit", "dest": "n2", "firstseq": "x", "lastseq": "1", "src": "n1", "ts": "1", "hg": "64"},
            "bad-number",
        ),
        ({"t": "NS_ackmsg", "dest": "n2", "ackseq": "ffff", "src": "n1", "ts": "1", "hg": "64"}, "ack-beyond"),
        ({"t": "NS_ackmsg", "dest": "n2", "ackseq": "1", "src": "n1", "ts": "1", "hg": "63"}, "replay"),
        ({"t": "NS_ackmsg", "dest": "n2", "ackseq": "1", "src": "n1", "ts": "1"}, "replay"),
        ({"t": "resource", "src": "n1", "ts": "1", "seq": "1", "hg": "65"}, "unknown-incarnation"),
    ],
)
def test_bad_control_fields(pair: tuple[Endpoint, Endpoint], fields: dict[str, str], reason: Any) -> None:
    _, n2 = pair
    assert receive_rejected(n2, encode(Message.of(*fields.items()), RING)) == reason


def test_a_bad_uuid_is_refused(pair: tuple[Endpoint, Endpoint]) -> None:
    _, n2 = pair
    message = Message.of(("t", "status"), ("src", "n1"), ("srcuuid", b"short"), ("seq", "9"), ("ts", "1"))
    assert receive_rejected(n2, encode(message, RING)) == "bad-field"


def test_messages_without_optional_fields_are_accepted() -> None:
    """No srcuuid, no hg, upper-case name: a C daemon takes them."""
    n2 = make_endpoint("n2")
    message = Message.of(("t", "status"), ("st", "up"), ("src", "N1"), ("seq", "1"), ("ts", "1"))
    assert list_messages(n2.receive(encode(message, RING), "eth1", 0))[0].peer == "n1"


def test_a_changed_uuid_is_logged_and_accepted(pair: tuple[Endpoint, Endpoint]) -> None:
    _, n2 = pair
    reinstalled = Endpoint(Identity("n1", b"r" * 16, 101), CONFIGURATION, lambda a, b: a)
    result = n2.receive(send(reinstalled), "eth1", 0)
    assert list_messages(result)
    assert [log.code for log in result.logs] == ["wire-uuid-changed"]


def test_a_replayed_recording_changes_nothing_and_is_counted() -> None:
    """Our own restart makes us forget; what we have heard since is enough to refuse an earlier run of the peer."""
    old = make_endpoint("n1", 100)
    recording = [send(old) for _ in range(50)]
    n2 = make_endpoint("n2")
    current = make_endpoint("n1", 101)
    n2.receive(send(current), "eth1", 0)
    n2.set_peer_status("n1", "dead")
    for datagram in recording * 20:
        result = n2.receive(datagram, "eth1", 0)
        assert result.event is None
    assert n2.counters()["replay"] == 1000
    assert list_messages(n2.receive(send(current), "eth1", 0))


def test_noise_never_raises() -> None:
    n2 = make_endpoint("n2")
    generator = random.Random(1)
    good = send(make_endpoint("n1"))
    for _ in range(2000):
        broken = bytearray(good)
        for _ in range(generator.randint(1, 4)):
            broken[generator.randrange(len(broken))] = generator.randrange(256)
        assert n2.receive(bytes(broken[: generator.randint(0, len(broken))]), "eth1", 0).event is None


def test_reconfiguration_forgets_only_removed_peers(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    settings = replace(SETTINGS, nodes=("n1", "n2", "n4"))
    n1.reconfigure(replace(CONFIGURATION, settings=settings))
    assert list_messages(n1.receive(send(n2), "eth1", 0))[0].restarted is False
    assert receive_rejected(n1, send(make_endpoint("n3"))) == "unknown-node"


def test_invalid_ping_replies_are_rejected(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    assert n1.receive_ping(b"", "grp1").rejected is not None
    assert n1.receive_ping(send(n2), "grp1").rejected is not None
    assert n1.counters()["not-for-this-link"] == 1
