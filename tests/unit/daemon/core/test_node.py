# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The node as a function: start-up, dialect selection, deaths and returns."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.daemon.config.model import DialectChoice
from module_utils.daemon.core import dialect_selection
from module_utils.daemon.core.context import Context
from module_utils.daemon.core.node import CoreNode
from module_utils.daemon.core.ownership import State
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.effects import BecameActive, Exit, PeerStatusChanged, TakeGroup
from module_utils.daemon.protocol.events import Command, Tick, Verb
from module_utils.daemon.protocol.message import Message

from simulator.samples import VIP, WEB, build_sample, build_sample_groups

# --- start-up ---------------------------------------------------------------------------------------------


def test_the_first_statuses_are_init_and_up(kit: Any) -> None:
    effects = CoreNode("n1", build_sample(), now=0).start(0)
    assert [message.get("st") for message in kit.list_sent(effects)] == ["init", "up"]
    first = kit.list_sent(effects)[0]
    assert [field.name for field in first] == ["t", "st", "dt", "protocol", "sf", "sv", "sd", "sm"]
    assert first.get("dt") == "3e8"


def test_a_classic_status_has_no_native_fields(kit: Any) -> None:
    effects = CoreNode("n1", build_sample(dialect=DialectChoice.CLASSIC), now=0).start(0)
    assert {field.name for message in kit.list_sent(effects) for field in message} == {"t", "st", "dt", "protocol"}


def test_lone_start_becomes_active_after_initdead_and_takes(kit: Any) -> None:
    node = kit.start_node()
    effects = kit.drive(node, 1999 * MS)
    assert {message.get("st") for message in kit.list_sent(effects)} == {"up"}
    effects = node.handle(Tick(), 2000 * MS)
    assert effects[:2] == (TakeGroup(VIP), TakeGroup(WEB))
    assert BecameActive() in effects
    assert PeerStatusChanged("n2", "dead") in effects
    assert "peer-never-heard" in kit.list_codes(effects)


def test_a_native_peer_is_not_asked_for_its_node_list(kit: Any) -> None:
    node = kit.start_node()
    effects = node.handle(kit.build_event("n2", kit.build_status("up")), MS)
    assert BecameActive() in effects
    assert kit.list_sent(effects, "reqnodes") == []


def test_reqnodes_is_always_answered(kit: Any) -> None:
    node = kit.start_node()
    effects = node.handle(kit.build_event("n2", Message.of(("t", "reqnodes"), ("dest", "n1"))), MS)
    (answer,) = kit.list_sent(effects, "repnodes")
    assert [(field.name, field.text()) for field in answer] == [
        ("dest", "n2"),
        ("t", "repnodes"),
        ("nodelist", "n1 n2 "),
        ("delnodelist", " "),
    ]


@pytest.mark.usefixtures("classic_stub")
def test_a_classic_peer_is_asked_each_keepalive_but_not_for_ever(kit: Any) -> None:
    node = kit.start_node()
    plain = kit.build_status("up", ("protocol", "1"))
    effects = node.handle(kit.build_event("n2", plain), MS)
    assert [message.get("dest") for message in kit.list_sent(effects, "reqnodes")] == ["n2"]
    effects = ()
    for ms in range(100, 2101, 100):
        assert kit.get_peer_state(node, "n1") == "up"
        effects += (*node.handle(kit.build_event("n2", plain), ms * MS), *node.handle(Tick(), ms * MS))
    assert len(kit.list_sent(effects, "reqnodes")) == 9
    assert "nodelist-unanswered" in kit.list_codes(effects)
    assert kit.get_peer_state(node, "n1") == "active"


@pytest.mark.usefixtures("classic_stub")
def test_repnodes_ends_the_waiting(kit: Any) -> None:
    node = kit.start_node()
    node.handle(kit.build_event("n2", kit.build_status("up", ("protocol", "1"))), MS)
    effects = node.handle(kit.build_event("n2", Message.of(("t", "repnodes"), ("dest", "n1"))), 2 * MS)
    assert BecameActive() in effects


# --- dialect selection -------------------------------------------------------------------------------------------


def test_the_dialect_follows_the_peer_and_a_shutdown_goes_on(kit: Any, classic_stub: list[Any]) -> None:
    node = kit.start_pair("n1")
    assert node.snapshot(MS)["dialect"] == "native"
    node.handle(Command(Verb.SHUTDOWN, request=1), 2 * MS)
    effects = node.handle(kit.build_event("n2", kit.build_status("init", ("protocol", "1")), restarted=True), 3 * MS)
    assert node.snapshot(3 * MS)["dialect"] == "classic"
    assert [call.verb for call in classic_stub] == [Verb.SHUTDOWN]
    assert Exit() in effects


@pytest.mark.usefixtures("classic_stub")
def test_a_dialect_change_cancels_moves(kit: Any) -> None:
    node = kit.start_alone()
    context = node._context
    node.handle(kit.build_event("n2", kit.build_status()), 2100 * MS)
    node.handle(Command(Verb.STANDBY, request=1), 2101 * MS)
    assert [node.get_group_state(key) for key in (VIP, WEB)] == [State.GIVING, State.GIVING]
    context.table.reconfigure(build_sample_groups(), context.now)
    effects = node.handle(kit.build_event("n2", kit.build_status("init", ("protocol", "1")), restarted=True), 2102 * MS)
    assert node.get_group_state(VIP) is State.TAKING
    assert node.get_group_state(WEB) is State.RELEASING  # its services were still stopping
    assert any(effect.request == 1 and not effect.ok for effect in effects if hasattr(effect, "request"))


@pytest.mark.usefixtures("classic_stub")
def test_a_dialect_change_withdraws_claims(kit: Any) -> None:
    node = kit.start_node()
    node.handle(kit.build_event("n2", kit.build_status("active")), MS)
    node._dialect.on_timer("look")
    assert node.get_group_state(VIP) is State.CLAIMING
    assert node.snapshot(MS)["groups"][0]["state"] == "wanting"  # type: ignore[index]  # the word of the status document
    node.handle(kit.build_event("n2", kit.build_status("init", ("protocol", "1")), restarted=True), 2 * MS)
    assert node._dialect.name == "classic"


def test_by_configuration_everybody_is_classic(kit: Any) -> None:
    context = Context("n1", build_sample(dialect=DialectChoice.CLASSIC), 0)
    assert dialect_selection.select_dialect_name(context) == "classic"
    assert dialect_selection.detect_peer_dialect(context, "n2", kit.build_status())
    assert context.membership.peers["n2"].dialect.value == "classic"


# --- deaths and returns -----------------------------------------------------------------------------------


def test_on_the_death_of_the_only_peer_the_start_comes_first(kit: Any) -> None:
    node = kit.start_pair("n1")
    kit.drive(node, 1000 * MS)
    effects = node.handle(Tick(), 1001 * MS)
    assert isinstance(effects[0], TakeGroup)
    assert isinstance(effects[1], TakeGroup)
    assert "peer-dead" in kit.list_codes(effects)
    assert node.snapshot(1001 * MS)["last_move"]["code"] == "peer-silent"  # type: ignore[index]


def test_late_heartbeats_are_logged(kit: Any) -> None:
    node = kit.start_pair("n1")
    kit.drive(node, 700 * MS)
    assert "late-heartbeat" in kit.list_codes(
        node.handle(kit.build_event("n2", kit.build_holder_status(node)), 700 * MS)
    )


def test_a_peer_that_said_goodbye_is_not_missed(kit: Any) -> None:
    node = kit.start_pair("n1")
    effects = node.handle(kit.build_event("n2", Message.of(("t", "shutdone"), ("st", "dead"))), 2 * MS)
    assert "peer-left" in kit.list_codes(effects)
    assert effects[:2] == (TakeGroup(VIP), TakeGroup(WEB))
    effects = node.handle(
        kit.build_event("n2", kit.build_holder_status(node, version=9)), 3 * MS
    )  # a status that was overtaken
    assert node.snapshot(3 * MS)["groups"][0]["holder"] == "n1"  # type: ignore[index]
    kit.drive(node, 900 * MS)
    assert "peer-gone" in kit.list_codes(kit.drive(node, 1200 * MS))


def test_shutdone_of_an_unknown_node_is_harmless(kit: Any) -> None:
    node = kit.start_node()
    node.handle(kit.build_event("n2", Message.of(("t", "shutdone"), ("st", "dead"))), MS)
    assert node.handle(kit.build_event("unknown", kit.build_status()), 2 * MS) is not None
    assert (kit.get_peer_state(node, "n1"), kit.get_peer_state(node, "n2")) == ("up", "init")


def test_overtaken_gossip_is_ignored(kit: Any) -> None:
    node = kit.start_pair("n2")
    node.handle(kit.build_event("n1", kit.build_holder_status(node, version=5)), 2 * MS)
    node.handle(kit.build_event("n1", kit.build_holder_status(node, "i", 0, version=4)), 3 * MS)
    assert node.snapshot(3 * MS)["groups"][0]["holder"] == "n1"  # type: ignore[index]


def test_a_restarted_peer_holds_nothing(kit: Any) -> None:
    node = kit.start_pair("n2")
    effects = node.handle(
        kit.build_event("n1", kit.build_status("init", ("sf", "1"), ("sv", "2.1")), restarted=True), 2 * MS
    )
    assert "peer-restarted" in kit.list_codes(effects)
    assert node.get_group_state(VIP) is State.CLAIMING
    assert kit.list_sent(effects)


def test_invalid_statuses_are_ignored(kit: Any) -> None:
    node = kit.start_node()
    node.handle(kit.build_event("n2", kit.build_status("dead")), MS)
    node.handle(kit.build_event("n2", Message.of(("t", "resource"), ("rsc_hold", "all"))), 2 * MS)
    node.handle(kit.build_event("n2", Message.of(("t", "reqnodes"), ("dest", "n9")), for_us=False), 3 * MS)
    assert kit.get_peer_state(node, "n2") == "init"


@pytest.mark.parametrize("dt", ["", "zz", "-5"])
def test_without_a_sane_dead_time_our_own_counts(kit: Any, dt: str) -> None:
    node = kit.start_node()
    node.handle(kit.build_event("n2", kit.build_status("active", dt=dt)), MS)
    assert node.snapshot(MS)["peers"][0]["dead_ms"] == 1000  # type: ignore[index]


@pytest.mark.parametrize("end", ["shutdown", "peer dead"])
def test_a_question_that_is_given_up_is_not_due_for_ever(kit: Any, end: str) -> None:
    """A deadline in the past keeps the daemon from sleeping. The request for the node list is never answered."""
    node = kit.start_node()
    effects = node.handle(kit.build_event("n2", kit.build_status("up", ("x", "y"), dt="1f4")), MS)
    assert kit.list_sent(effects, "reqnodes")
    if end == "shutdown":
        node.handle(Command(Verb.SHUTDOWN), 2 * MS)
    for now in range(10 * MS, 4000 * MS, 10 * MS):
        node.handle(Tick(), now)
        deadline = node.next_deadline()
        assert deadline is None or deadline > now
