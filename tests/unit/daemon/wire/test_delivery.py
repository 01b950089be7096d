# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sequence numbers, gaps, acknowledgements and retransmission, rule by rule."""

from __future__ import annotations

from collections.abc import Iterable

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.envelope import Envelope
from module_utils.daemon.wire.errors import Reason
from module_utils.daemon.wire.inbox import MAX_REQUESTS, Delivery, Inbox
from module_utils.daemon.wire.outbox import Outbox

MS = 1_000_000


def make_envelope(kind: str, generation: int, seq: int | None) -> Envelope:
    return Envelope(kind, "n2", None, None, None, seq, generation, 1)


class Receiver:
    """An inbox with default arguments."""

    def __init__(self, residue: int = 0) -> None:
        self.inbox = Inbox(residue)
        self.now = 0

    def receive(self, seq: int, kind: str = "resource", generation: int = 7, *, dead: bool = False) -> Delivery:
        message = make_envelope(kind, generation, seq)
        return self.inbox.record_message(message, seq, dead=dead, now_ns=self.now, delay_ns=lambda: 50 * MS)


@pytest.fixture
def receiver() -> Receiver:
    """Has heard status 1 of generation 7."""
    receiver = Receiver()
    assert receiver.receive(1, "status").refused is None
    return receiver


# --- generations ------------------------------------------------------------------------------------------


def test_the_first_message_ever_heard_may_be_any() -> None:
    receiver = Receiver()
    first = receiver.receive(5, "reqnodes")
    assert (first.refused, first.restarted) == (None, False)
    assert receiver.receive(6, "status").restarted is False


def test_a_new_generation_is_a_restart_and_the_old_one_is_a_replay_from_then_on(receiver: Receiver) -> None:
    receiver.receive(300)
    assert receiver.receive(2, generation=8).refused is Reason.UNKNOWN_INCARNATION
    restarted = receiver.receive(1, "status", generation=8)
    assert (restarted.refused, restarted.restarted) == (None, True)
    for kind in ("status", "resource"):
        assert receiver.receive(301, kind).refused is Reason.REPLAY
    assert receiver.receive(2, generation=8).refused is None


def test_a_whole_recording_of_an_old_generation_changes_nothing() -> None:
    recording = [("status", 1), ("status", 2), ("starting", 3), ("resource", 4), ("shutdone", 5), ("status", 900)]
    receiver = Receiver()  # we have restarted and know no peer
    receiver.receive(40, "status", generation=9)
    before = dict(vars(receiver.inbox))
    for kind, seq in recording * 1000:
        assert receiver.receive(seq, kind, generation=8).refused is Reason.REPLAY
        assert receiver.receive(seq, kind, generation=8, dead=True).refused is Reason.REPLAY
    assert dict(vars(receiver.inbox)) == before


def test_messages_without_a_number_must_be_of_the_incarnation_we_know(receiver: Receiver) -> None:
    assert receiver.inbox.check_generation(make_envelope("NS_ackmsg", 7, None)) is None
    assert receiver.inbox.check_generation(make_envelope("NS_ackmsg", 6, None)) is Reason.REPLAY
    assert receiver.inbox.check_generation(make_envelope("NS_ackmsg", 8, None)) is Reason.UNKNOWN_INCARNATION
    assert Inbox(0).check_generation(make_envelope("NS_ackmsg", 0, None)) is Reason.UNKNOWN_INCARNATION


def test_only_a_new_status_revives_a_dead_peer(receiver: Receiver) -> None:
    receiver.receive(30)
    receiver.receive(31, "status")
    assert receiver.receive(1, "status", dead=True).refused is Reason.STALE_STATUS
    assert receiver.receive(31, "status", dead=True).refused is Reason.STALE_STATUS
    back = receiver.receive(40, "status", dead=True)
    assert (back.refused, back.after_partition, back.lost, back.given_up) == (None, True, 0, 28 + 8)
    assert receiver.inbox.missing == []  # messages from the partition are outdated, so they are not requested
    assert receiver.receive(39).refused is Reason.DUPLICATE


def test_no_generation_at_all_is_never_a_return_from_a_partition() -> None:
    receiver = Receiver()
    receiver.receive(1, "status", generation=0)
    assert not receiver.receive(2, "status", generation=0, dead=True).after_partition


# --- order ------------------------------------------------------------------------------------------------


def test_the_second_medium_brings_duplicates(receiver: Receiver) -> None:
    assert receiver.receive(2).refused is None
    assert receiver.receive(2).refused is Reason.DUPLICATE
    assert receiver.receive(1).refused is Reason.DUPLICATE


def test_the_next_number_may_overtake_without_being_asked_for(receiver: Receiver) -> None:
    overtaking = receiver.receive(3)
    assert (overtaking.refused, overtaking.lost, receiver.inbox.missing) == (None, 1, [2])
    assert receiver.inbox.take_due_requests(receiver.now, 250 * MS) == []
    late = receiver.receive(2)
    assert (late.refused, late.complete, receiver.inbox.missing) == (None, True, [])
    assert receiver.inbox.next_deadline() is None
    assert receiver.receive(2).refused is Reason.DUPLICATE


def test_a_gap_of_more_than_250_is_given_up(receiver: Receiver) -> None:
    assert receiver.receive(252).lost == 250
    assert receiver.receive(254).given_up == 251
    assert receiver.inbox.missing == []
    assert receiver.receive(100).refused is Reason.DUPLICATE


def test_numbers_far_behind_were_recorded_and_not_resent(receiver: Receiver) -> None:
    for seq in range(2, 400):
        receiver.receive(seq)
    assert receiver.receive(149).refused is Reason.DUPLICATE
    assert receiver.receive(148).refused is Reason.REPLAY


def test_an_overtaken_status_is_stale(receiver: Receiver) -> None:
    receiver.receive(5, "status")
    late = receiver.receive(3, "status")
    assert late.refused is Reason.STALE_STATUS
    assert receiver.receive(4).refused is None
    assert receiver.inbox.missing == [2]


def test_a_restart_forgets_what_was_missing(receiver: Receiver) -> None:
    receiver.receive(9)
    receiver.receive(1, "status", generation=8)
    assert receiver.inbox.missing == []


@given(st.permutations(list(range(2, 60))))
def test_in_whatever_order_they_come_each_message_counts_once(order: list[int]) -> None:
    receiver = Receiver()
    receiver.receive(1, "status")
    accepted = [seq for seq in order + order if receiver.receive(seq).refused is None]
    assert sorted(accepted) == list(range(2, 60))
    assert receiver.inbox.missing == []


# --- acknowledgements -------------------------------------------------------------------------------------


def test_every_tenth_message_is_acknowledged() -> None:
    receiver = Receiver(residue=4)
    acks = [receiver.receive(seq, "status").ack for seq in range(1, 40)]
    assert [ack for ack in acks if ack is not None] == [4, 14, 24, 34]
    assert acks[13] == 14


def test_nothing_above_a_gap_is_acknowledged_until_it_closes() -> None:
    receiver = Receiver(residue=0)
    receiver.receive(8, "status")
    assert receiver.receive(10).ack is None
    assert receiver.receive(11).ack is None
    assert receiver.receive(9).ack == 10
    assert receiver.receive(9).ack is None


def test_the_first_message_heard_does_not_acknowledge_what_was_not() -> None:
    receiver = Receiver(residue=0)
    assert receiver.receive(159, "status").ack is None
    assert receiver.receive(160).ack == 160


@given(st.permutations(list(range(2, 80))), st.integers(0, 9))
def test_an_acknowledgement_is_never_premature(order: list[int], residue: int) -> None:
    receiver = Receiver(residue)
    receiver.receive(1, "status")
    seen = {1}
    for seq in order:
        seen.add(seq)
        ack = receiver.receive(seq).ack
        assert ack is None or seen >= set(range(1, ack + 1))
    assert 79 - receiver.inbox._acked <= 10


# --- requests ---------------------------------------------------------------------------------------------


def test_missing_messages_are_asked_for_and_asked_for_again(receiver: Receiver) -> None:
    receiver.receive(4)
    assert receiver.inbox.next_deadline() == 50 * MS
    assert receiver.inbox.take_due_requests(49 * MS, 250 * MS) == []
    assert receiver.inbox.take_due_requests(50 * MS, 250 * MS) == [2, 3]
    assert receiver.inbox.take_due_requests(299 * MS, 250 * MS) == []
    assert receiver.receive(2).refused is None
    assert receiver.inbox.take_due_requests(300 * MS, 250 * MS) == [3]


def test_retransmission_requests_are_limited(receiver: Receiver) -> None:
    receiver.receive(3)
    rounds = sum(bool(receiver.inbox.take_due_requests(at * 1000 * MS, 250 * MS)) for at in range(1, 1000))
    assert rounds == MAX_REQUESTS
    assert receiver.inbox.missing == []


def test_a_negative_answer_and_a_dead_peer_end_it_too(receiver: Receiver) -> None:
    receiver.receive(4)
    assert receiver.inbox.give_up_message(2)
    assert not receiver.inbox.give_up_message(2)
    assert receiver.inbox.give_up_all() == 1
    assert receiver.inbox.next_deadline() is None


# --- the sender's side ------------------------------------------------------------------------------------


def make_outbox(count: int) -> Outbox:
    outbox = Outbox()
    for _ in range(count):
        seq = outbox.allocate_seq()
        outbox.keep(seq, Message.of(("seq", f"{seq:x}")))
    return outbox


def list_seqs(messages: Iterable[Message]) -> list[int]:
    return [int(message.get("seq"), 16) for message in messages]


def test_a_request_brings_back_what_was_sent() -> None:
    answer = make_outbox(60).resend("n2", 46, 46, 0, 240 * MS)
    assert (list_seqs(answer.messages), answer.nak, answer.beyond) == ([46], (), False)


def test_a_message_is_resent_at_most_once_per_interval() -> None:
    outbox = make_outbox(3)
    assert list_seqs(outbox.resend("n2", 1, 3, 0, 240 * MS).messages) == [1, 2, 3]
    assert outbox.resend("n2", 1, 3, 239 * MS, 240 * MS).messages == ()
    assert list_seqs(outbox.resend("n2", 2, 2, 240 * MS, 240 * MS).messages) == [2]


def test_at_most_fifty_come_back_at_once() -> None:
    assert list_seqs(make_outbox(200).resend("n2", 10, 10**15, 0, 0).messages) == list(range(10, 60))


def test_too_old_and_never_sent() -> None:
    outbox = make_outbox(600)
    answer = outbox.resend("n2", 99, 101, 0, 0)
    assert (answer.nak, list_seqs(answer.messages)) == (((99, "seqno too low"), (100, "seqno too low")), [101])
    answer = outbox.resend("n2", 600, 601, 0, 0)
    assert (list_seqs(answer.messages), answer.beyond) == ([600], True)
    assert outbox.resend("n2", 5, 4, 0, 0) == ((), (), False)


def test_what_was_acknowledged_is_not_sent_again() -> None:
    outbox = make_outbox(30)
    assert outbox.acknowledge("n2", 20, ["n2", "n3"])
    assert list_seqs(outbox.resend("n2", 18, 22, 0, 0).messages) == [21, 22]
    assert list_seqs(outbox.resend("n3", 18, 18, 0, 0).messages) == [18]


def test_the_slowest_live_peer_decides_what_is_kept() -> None:
    outbox = make_outbox(30)
    outbox.acknowledge("n2", 20, ["n2", "n3"])
    outbox.acknowledge("n3", 10, ["n2", "n3"])
    assert outbox.resend("n3", 10, 11, 0, 0).nak == ()
    assert outbox.count_unacknowledged(["n2", "n3"]) == 20
    assert outbox.count_unacknowledged(["n2"]) == 10
    assert outbox.count_unacknowledged([]) == 0
    outbox.reset_peer("n3")  # comes back, and asks for what its previous run had received
    assert outbox.resend("n3", 10, 11, 0, 0).nak == ((10, "seqno too low"),)


def test_numbers_that_begin_anywhere_were_not_all_sent() -> None:
    outbox = Outbox(155_000_000)
    assert outbox.count_unacknowledged(["n2"]) == 0
    outbox.allocate_seq()
    assert outbox.count_unacknowledged(["n2"]) == 1


def test_an_acknowledgement_of_the_future_is_refused() -> None:
    outbox = make_outbox(3)
    assert not outbox.acknowledge("n2", 4, ["n2"])
    assert outbox.count_unacknowledged(["n2"]) == 3
    assert outbox.acknowledge("n2", 3, ["n2"])
    assert outbox.acknowledge("n2", 1, ["n2"])
    assert outbox.count_unacknowledged(["n2"]) == 0


def test_a_restarted_peer_has_nothing_unacknowledged() -> None:
    outbox = make_outbox(400)
    outbox.reset_peer("n2")
    assert outbox.count_unacknowledged(["n2"]) == 0
    outbox.forget("n2")
    assert outbox.count_unacknowledged(["n2"]) == 400
