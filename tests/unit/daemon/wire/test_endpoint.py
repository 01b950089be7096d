# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The whole pipeline: control fields, addressing, delivery between endpoints, refusals and their counters."""

from __future__ import annotations

import random
from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import Configuration, Key, KeyRing, Method, PingNode, Settings
from module_utils.daemon.protocol.events import LinkAlive, MessageReceived, PingAnswered
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.codec import decode, encode
from module_utils.daemon.wire.endpoint import Endpoint, ReceiveResult
from module_utils.daemon.wire.envelope import Identity, parse_envelope
from module_utils.daemon.wire.outbox import Outbox

MS = 1_000_000
WALL = 0x6B002F0D
RING = KeyRing(1, (Key(1, Method.SHA1, b"SpecSecretOne"),))
SETTINGS = Settings(nodes=("n1", "n2", "n3"), media=(), pings=(PingNode("grp1", ("10.0.0.1",), "ping_group"),))
CONFIGURATION = Configuration(SETTINGS, RING, ())
STATUS = Message.of(("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1"))
CONTROL = ("destuuid", "src", "srcuuid", "seq", "hg", "ts", "ld", "ttl", "auth")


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


@pytest.fixture
def pair() -> tuple[Endpoint, Endpoint]:
    """n1 and n2, which know each other."""
    n1 = make_endpoint("n1")
    n2 = make_endpoint("n2")
    for sender, receiver in ((n1, n2), (n2, n1)):
        assert list_messages(receiver.receive(send(sender), "eth1", 0))
    return n1, n2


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


# --- acknowledgement and retransmission between two endpoints ----------------------------------------------


def test_acknowledgements_free_the_history(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    acks = 0
    for _ in range(40):
        for answer in n2.receive(send(n1), "eth1", 0).datagrams:
            message = decode(answer, RING).message
            assert (message.kind, message.get("dest"), message.get("destuuid")) == (
                "NS_ackmsg",
                "n1",
                "n1--------------",
            )
            assert not message.has("seq")
            assert n1.receive(answer, "eth1", 0).rejected is None
            acks += 1
    assert acks == 4
    n1.set_peer_status("n3", "dead")
    assert n1.counters()["unacknowledged"] < 10


def test_a_lost_message_is_asked_for_and_resent(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    lost = send(n1, Message.of(("t", "starting")))
    gap = n2.receive(send(n1), "eth1", 0)
    assert [log.code for log in gap.logs] == ["wire-lost"]
    deadline = n2.next_deadline()
    assert deadline is not None
    assert 50 * MS <= deadline <= 250 * MS
    assert n2.build_due_requests(deadline - 1, WALL) == ()
    (request,) = n2.build_due_requests(deadline, WALL)
    fields = decode(request, RING).message
    assert [fields.get(n) for n in ("t", "dest", "firstseq", "lastseq")] == ["NS_rexmit", "n1", "2", "2"]
    answer = n1.receive(request, "eth1", 300 * MS)
    assert answer.datagrams == (lost,)
    assert n1.receive(request, "eth1", 300 * MS).datagrams == ()
    late = n2.receive(lost, "eth1", 301 * MS)
    assert list_messages(late)[0].message.kind == "starting"
    assert [log.code for log in late.logs] == ["wire-complete"]
    assert n2.next_deadline() is None


def test_sequence_numbers_in_requests_are_decimal(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    for _ in range(44):
        n2.receive(send(n1), "eth1", 0)
    send(n1)  # 46 = 0x2e
    n2.receive(send(n1), "eth1", 0)
    (request,) = n2.build_due_requests(250 * MS, WALL)
    assert decode(request, RING).message.get("firstseq") == "46"


def test_a_resend_is_signed_with_the_key_in_force(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    send(n1)
    n2.receive(send(n1), "eth1", 0)
    (request,) = n2.build_due_requests(250 * MS, WALL)
    ring = KeyRing(2, (*RING.keys, Key(2, Method.SHA256, b"the new one")))
    n1.reconfigure(replace(CONFIGURATION, keyring=ring))
    (resent,) = n1.receive(request, "eth1", 0).datagrams
    assert decode(resent, ring).signer.id == 2


def test_a_request_for_a_dropped_message_gets_a_nak(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    for _ in range(502):
        send(n1)
    n2.receive(send(n1), "eth1", 0)
    request = Message.of(("t", "NS_rexmit"), ("dest", "n1"), ("firstseq", "2"), ("lastseq", "2"))
    (nak,) = n1.receive(n2.send(request, 0, WALL, "")[0], "eth1", 0).datagrams
    fields = decode(nak, RING).message
    assert [item.name for item in fields][:4] == ["t", "firstseq", "dest", "info"]
    assert (fields.get("firstseq"), fields.get("info")) == ("2", "seqno too low")


def test_a_negative_answer_ends_the_asking(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    send(n1)
    n2.receive(send(n1), "eth1", 0)
    nak = Message.of(("t", "NS_nak_rexmit"), ("firstseq", "2"), ("dest", "n2"), ("info", "seqno not found"))
    result = n2.receive(n1.send(nak, 0, WALL, "")[0], "eth1", 0)
    assert [log.code for log in result.logs] == ["wire-irretrievable"]
    assert n2.counters()["irretrievable"] == 1
    assert n2.next_deadline() is None


def test_requests_for_others_and_beyond_are_ignored(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    elsewhere = Message.of(("t", "NS_rexmit"), ("dest", "n3"), ("firstseq", "1"), ("lastseq", "1"))
    assert n1.receive(n2.send(elsewhere, 0, WALL, "")[0], "eth1", 0).datagrams == ()
    beyond = Message.of(("t", "NS_rexmit"), ("dest", "n1"), ("firstseq", "99"), ("lastseq", "99"))
    result = n1.receive(n2.send(beyond, 0, WALL, "")[0], "eth1", 0)
    assert (result.datagrams, [log.code for log in result.logs]) == ((), ["wire-rexmit-beyond"])


def test_a_peer_that_is_not_up_is_not_asked(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    send(n1)
    n2.receive(send(n1), "eth1", 0)
    n2.set_peer_status("n1", "dead")
    assert n2.build_due_requests(300 * MS, WALL) == ()
    assert n2.next_deadline() is None
    assert n2.counters()["abandoned"] == 1


def test_a_filling_history_is_logged_three_times(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    log_codes = []
    n1.set_peer_status("n3", "dead")
    for _ in range(600):
        send(n1)
        reply = n2.send(Message.of(("t", "NS_ackmsg"), ("dest", "n1"), ("ackseq", "1")), 0, WALL, "")
        log_codes += [log.code for log in n1.receive(reply[0], "eth1", 0).logs]
    assert log_codes == ["wire-history-filling"] * 3


def test_reconfiguration_forgets_only_removed_peers(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    settings = replace(SETTINGS, nodes=("n1", "n2", "n4"))
    n1.reconfigure(replace(CONFIGURATION, settings=settings))
    assert list_messages(n1.receive(send(n2), "eth1", 0))[0].restarted is False
    assert receive_rejected(n1, send(make_endpoint("n3"))) == "unknown-node"


def test_short_rexmit_delays_wait_from_zero() -> None:
    settings = replace(SETTINGS, max_rexmit_delay_ms=80)
    ranges = []

    def choose(low: int, high: int) -> int:
        ranges.append((low, high))
        return high

    n2 = Endpoint(Identity("n2", b"2" * 16, 1), replace(CONFIGURATION, settings=settings), choose)
    n1 = make_endpoint("n1")
    n2.receive(send(n1), "eth1", 0)
    send(n1)
    n2.receive(send(n1), "eth1", 0)
    assert ranges[-1] == (0, 80)
    assert n2.next_deadline() == 80 * MS


def test_invalid_ping_replies_are_rejected(pair: tuple[Endpoint, Endpoint]) -> None:
    n1, n2 = pair
    assert n1.receive_ping(b"", "grp1").rejected is not None
    assert n1.receive_ping(send(n2), "grp1").rejected is not None
    assert n1.counters()["not-for-this-link"] == 1


def test_three_endpoints_lose_a_third_of_everything_and_still_get_all_of_it() -> None:
    generator = random.Random(7)
    endpoints = {name: make_endpoint(name) for name in ("n1", "n2", "n3")}
    received_seqs: dict[tuple[str, str], set[str]] = {}
    now = 0

    def deliver(sender: str, datagram: bytes) -> None:
        for name, receiver in endpoints.items():
            if name == sender or generator.random() < 0.33:
                continue
            result = receiver.receive(datagram, "eth1", now)
            for event in list_messages(result):
                received_seqs.setdefault((event.peer, name), set()).add(event.message.get("seq"))
            for answer in result.datagrams:
                pending.append((name, answer))

    pending: list[tuple[str, bytes]] = []
    for step in range(400):
        now = step * 20 * MS
        for name, endpoint in endpoints.items():
            if step % 5 == 0 and step < 300:
                pending.append((name, send(endpoint, Message.of(("t", "resource")) if step else STATUS, now)))
            pending += [(name, request) for request in endpoint.build_due_requests(now, WALL)]
        generator.shuffle(pending)
        batch = pending
        pending = []
        for sender, datagram in batch:
            deliver(sender, datagram)
        if step == 4:  # each node has a status of all others from here on
            for sender, endpoint in endpoints.items():
                for name, receiver in endpoints.items():
                    if name != sender:
                        receiver.receive(send(endpoint), "eth1", now)
    complete = {f"{n:x}" for n in range(10, 61)}
    assert all(received_seqs[sender, name] >= complete for sender in endpoints for name in endpoints if name != sender)
