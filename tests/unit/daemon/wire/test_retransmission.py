# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Acknowledgement and retransmission between endpoints."""

from __future__ import annotations

import random
from dataclasses import replace

from module_utils.daemon.config.model import Key, KeyRing, Method
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.codec import decode
from module_utils.daemon.wire.endpoint import Endpoint
from module_utils.daemon.wire.envelope import Identity

from .endpoints import CONFIGURATION, MS, RING, SETTINGS, STATUS, WALL, list_messages, make_endpoint, send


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
