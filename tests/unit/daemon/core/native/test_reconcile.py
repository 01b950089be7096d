# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Arbitration between nodes, and the decision about one group in specific situations."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.core.native.arbitration import (
    Candidate,
    choose_better_connected,
    choose_holder,
    choose_target,
    choose_winner,
    has_claim_priority,
    outranks,
)
from module_utils.daemon.core.native.gossip import Entry, WireState
from module_utils.daemon.core.native.reconcile import Conditions, decide
from module_utils.daemon.core.ownership import Action

N = WireState


def candidate(name: str, state: WireState = N.IDLE, claim: int = 0, **options: Any) -> Candidate:
    """A node; options of the entry (to, standby, asked, unable) and of the candidate may be mixed."""
    flags = {name: options.pop(name) for name in ("to", "standby", "asked", "cannot_serve") if name in options}
    options.setdefault("preferred", name == "n1")
    options.setdefault("held_ms", claim)
    return Candidate(name, int(name[1:]), Entry(state, claim, **flags), **options)


def decide_as_tuple(me: Candidate, *others: Candidate, **conditions: Any) -> tuple[Action, str, str | None]:
    decision = decide(me, others, Conditions(**conditions))
    return decision.action, decision.code, decision.peer


# --- who is next ------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("better", "worse"),
    [
        ({"cannot_hear_us": True, "standby": True}, {}),  # it will take whatever we think
        ({"standby": True}, {"cannot_serve": True}),
        ({}, {"standby": True, "asked": True}),
        ({"asked": True}, {"pings": 3}),
        ({"pings": 2}, {"pings": 1, "preferred": True}),
        ({"preferred": True}, {"preferred": False}),
    ],
)
def test_the_order_of_candidates(better: dict[str, Any], worse: dict[str, Any]) -> None:
    second = candidate("n3", **{"preferred": False, **better})
    first = candidate("n2", **{"preferred": False, **worse})
    assert choose_holder([first, second]) is second
    assert choose_holder([second, first]) is second


def test_the_configuration_breaks_ties() -> None:
    assert choose_holder([candidate("n3"), candidate("n2")]) == candidate("n2")


@pytest.mark.parametrize(
    "unfit",
    [{"leaving": True}, {"active": False}, {"state": N.FAILED}, {"state": N.STUCK}],
)
def test_ineligible_nodes_are_not_chosen(unfit: dict[str, Any]) -> None:
    assert choose_holder([candidate("n1", **unfit)]) is None
    assert choose_target([candidate("n1", **unfit)], skip_standby=False) is None


@pytest.mark.parametrize("unfit", [{"cannot_hear_us": True}, {"cannot_serve": True}, {"state": N.HELD}])
def test_unfit_peers_are_not_targets(unfit: dict[str, Any]) -> None:
    assert choose_target([candidate("n1", **unfit)], skip_standby=False) is None


def test_a_standby_node_is_the_last_choice() -> None:
    assert choose_target([candidate("n1", standby=True)], skip_standby=True) is None
    assert choose_target([candidate("n1", standby=True)], skip_standby=False) == candidate("n1", standby=True)


def test_ping_nodes_must_be_strictly_more() -> None:
    me = candidate("n1", N.HELD, 1, pings=1)
    assert choose_better_connected(me, [candidate("n2", pings=1)]) is None
    assert choose_better_connected(me, [candidate("n2", pings=2)]) == candidate("n2", pings=2)
    assert choose_better_connected(me, [candidate("n2", pings=2, standby=True)]) is None
    assert choose_better_connected(replace(me, pings=0), [candidate("n2", pings=2, standby=True)]) is not None


def test_the_longer_holder_stays_and_then_the_first_name() -> None:
    first = candidate("n1", N.HELD, preferred=False, held_ms=3)
    second = candidate("n2", N.HELD, preferred=True, held_ms=3)
    assert outranks(first, second)
    assert not outranks(second, first)
    assert outranks(replace(second, held_ms=4), first)
    assert outranks(replace(second, held_ms=1, cannot_hear_us=True), first)
    assert choose_winner([second, first]) is first


def test_no_holder_yields_before_both_hold_times_are_known() -> None:
    first = candidate("n1", N.HELD, held_ms=None)
    second = candidate("n2", N.HELD, held_ms=5)
    assert not outranks(first, second)
    assert not outranks(second, first)


@pytest.mark.parametrize("weak", [{"leaving": True}, {"links_stable": False}, {"state": N.STUCK}])
def test_a_weak_holder_yields_despite_its_hold_time(weak: dict[str, Any]) -> None:
    first = candidate("n1", **{"state": N.HELD, "held_ms": 9, **weak})
    second = candidate("n2", N.HELD, held_ms=None)
    assert outranks(second, first)
    assert not outranks(first, second)


def test_leftovers_go_before_claims() -> None:
    assert has_claim_priority(candidate("n2", N.LEFTOVER), candidate("n1", N.CLAIMING, 9))
    assert has_claim_priority(candidate("n1", N.CLAIMING, 1), candidate("n2", N.CLAIMING, 1))


# --- single decisions --------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("me", "others", "conditions", "expected"),
    [
        # no holder
        (candidate("n1"), (), {}, (Action.TAKE, "nobody-holds", None)),
        (candidate("n1"), (), {"code": "peer-silent", "origin": "n2"}, (Action.TAKE, "peer-silent", "n2")),
        (candidate("n1"), (candidate("n2"),), {}, (Action.CLAIM, "claimed", None)),
        (
            candidate("n1"),
            (candidate("n2", cannot_hear_us=True, active=False),),
            {},
            (Action.TAKE, "nobody-holds", None),
        ),
        (candidate("n2"), (candidate("n1"),), {}, (Action.NOTHING, "", None)),
        (candidate("n2"), (candidate("n1"),), {"claim_timeout": True}, (Action.CLAIM, "claimed", None)),
        (candidate("n2"), (candidate("n1", active=False),), {}, (Action.CLAIM, "claimed", None)),
        (candidate("n2"), (candidate("n1", active=False),), {"awaits_startup": True}, (Action.NOTHING, "", None)),
        (candidate("n1"), (candidate("n2", active=False),), {"awaits_startup": True}, (Action.CLAIM, "claimed", None)),
        (candidate("n1"), (candidate("n2", N.CLAIMING, 1),), {}, (Action.NOTHING, "", None)),
        (candidate("n1"), (candidate("n2", N.RELEASING),), {}, (Action.NOTHING, "", None)),
        (candidate("n1", active=False), (), {}, (Action.NOTHING, "", None)),
        # who cannot hear must not conclude anything from silence
        (candidate("n1"), (), {"cut_off": True}, (Action.NOTHING, "", None)),
        (candidate("n1", asked=True), (), {"cut_off": True}, (Action.TAKE, "nobody-holds", None)),
        (candidate("n1", N.CLAIMING, 1), (), {"cut_off": True}, (Action.NOTHING, "", None)),
        (candidate("n1"), (candidate("n2"),), {"relayed_holder": "n3"}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.CLAIMING, 1),
            (candidate("n2"),),
            {"relayed_holder": "n3"},
            (Action.WITHDRAW, "claim-withdrawn", "n3"),
        ),
        (candidate("n1", N.LEFTOVER), (candidate("n2"),), {"relayed_holder": "n3"}, (Action.RELEASE, "swept", "n3")),
        # a peer holds
        (candidate("n2"), (candidate("n1", N.HELD, 1),), {}, (Action.NOTHING, "", None)),
        (candidate("n2"), (candidate("n1", N.OFFERED, 1, to="n2"),), {}, (Action.TAKE, "handed", "n1")),
        (candidate("n2"), (candidate("n1", N.OFFERED, 1, to="n3"),), {}, (Action.NOTHING, "", None)),
        (
            candidate("n2"),
            (candidate("n1", N.OFFERED, 1, to="n2"), candidate("n3", N.HELD, 2)),
            {},
            (Action.NOTHING, "", None),
        ),
        # claimed
        (candidate("n1", N.CLAIMING, 1), (candidate("n2"),), {}, (Action.TAKE, "nobody-holds", None)),
        (
            candidate("n1", N.CLAIMING, 1),
            (candidate("n2"),),
            {"in_use": True},
            (Action.WITHDRAW, "address-in-use", None),
        ),
        (candidate("n1"), (candidate("n2"),), {"in_use": True}, (Action.NOTHING, "", None)),
        (candidate("n1"), (candidate("n2", N.OFFERED, 1, to="n1"),), {"in_use": True}, (Action.TAKE, "handed", "n2")),
        (
            candidate("n1", N.FAILED),
            (candidate("n2", N.HELD, 1),),
            {"interface_back": True},
            (Action.CLEAR_FAILURE, "interface-back", None),
        ),
        (candidate("n1", N.CLAIMING, 1, asked=True), (), {}, (Action.TAKE, "peer-asked", None)),
        (candidate("n1", N.CLAIMING, 1), (candidate("n2", echoed=False),), {}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.CLAIMING, 1),
            (candidate("n2", echoed=False, cannot_hear_us=True),),
            {},
            (Action.TAKE, "nobody-holds", None),
        ),
        (candidate("n1", N.CLAIMING, 1), (candidate("n2", N.RELEASING),), {}, (Action.NOTHING, "", None)),
        (candidate("n1", N.CLAIMING, 1), (candidate("n2", N.HELD, 1),), {}, (Action.WITHDRAW, "claim-withdrawn", "n2")),
        (
            candidate("n1", N.CLAIMING, 1),
            (candidate("n2", N.CLAIMING, 2),),
            {},
            (Action.WITHDRAW, "claim-withdrawn", "n2"),
        ),
        (candidate("n1", N.CLAIMING, 2), (candidate("n2", N.CLAIMING, 1),), {}, (Action.TAKE, "nobody-holds", None)),
        (
            candidate("n1", N.CLAIMING, 1, standby=True),
            (candidate("n2"),),
            {},
            (Action.WITHDRAW, "claim-withdrawn", "n2"),
        ),
        (candidate("n1", N.CLAIMING, 1, leaving=True), (), {}, (Action.WITHDRAW, "claim-withdrawn", "n1")),
        # leftovers
        (candidate("n1", N.LEFTOVER), (), {}, (Action.NOTHING, "", None)),
        (candidate("n1", N.LEFTOVER), (), {"adopt_due": True}, (Action.TAKE, "adopted", None)),
        (candidate("n1", N.LEFTOVER), (candidate("n2", N.HELD, 1),), {}, (Action.RELEASE, "swept", "n2")),
        (candidate("n2", N.LEFTOVER), (candidate("n1", N.LEFTOVER),), {"adopt_due": True}, (Action.NOTHING, "", None)),
        (candidate("n1", N.LEFTOVER), (candidate("n2", N.RELEASING),), {"adopt_due": True}, (Action.NOTHING, "", None)),
        (candidate("n1", N.LEFTOVER, leaving=True), (), {}, (Action.RELEASE, "shutdown-alone", None)),
        # coming up
        (candidate("n1", N.TAKING, 1), (candidate("n2", N.TAKING, 2),), {}, (Action.RELEASE, "conflict-lost", "n2")),
        (candidate("n1", N.ANNOUNCED, 1), (candidate("n2", N.TAKING, 2),), {}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.ANNOUNCED, 1),
            (candidate("n2", N.ANNOUNCED, 2),),
            {},
            (Action.RELEASE, "conflict-lost", "n2"),
        ),
        (candidate("n1", N.TAKING, 1, leaving=True), (candidate("n2"),), {}, (Action.NOTHING, "", None)),
        (candidate("n1", N.TAKING, 1, leaving=True), (), {}, (Action.RELEASE, "shutdown-alone", None)),
        (candidate("n1", N.ANNOUNCED, 1, leaving=True), (candidate("n2"),), {}, (Action.GIVE, "shutdown", "n2")),
        (
            candidate("n1", N.ANNOUNCED, 1, leaving=True),
            (candidate("n2", N.FAILED),),
            {},
            (Action.RELEASE, "shutdown-alone", None),
        ),
        (
            candidate("n1", N.TAKING, 1, leaving=True),
            (candidate("n2"),),
            {"shutdown_timeout": True},
            (Action.RELEASE, "shutdown-alone", None),
        ),
        # held
        (candidate("n1", N.HELD, 1), (candidate("n2"),), {}, (Action.NOTHING, "", None)),
        (candidate("n1", N.HELD, 1), (candidate("n2", N.HELD, 2),), {}, (Action.RELEASE, "conflict-lost", "n2")),
        (candidate("n1", N.HELD, 3), (candidate("n2", N.HELD, 2),), {}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.HELD, 3),
            (candidate("n2", N.HELD, 2, cannot_hear_us=True),),
            {},
            (Action.RELEASE, "deaf-peer", "n2"),
        ),
        (candidate("n1", N.HELD, 1, leaving=True), (candidate("n2"),), {}, (Action.GIVE, "shutdown", "n2")),
        (
            candidate("n1", N.HELD, 1, leaving=True),
            (candidate("n2", standby=True),),
            {},
            (Action.GIVE, "shutdown", "n2"),
        ),
        (
            candidate("n1", N.HELD, 1, leaving=True),
            (candidate("n2", N.FAILED),),
            {},
            (Action.RELEASE, "shutdown-alone", None),
        ),
        (candidate("n1", N.HELD, 1), (candidate("n2", asked=True),), {}, (Action.GIVE, "takeover-asked", "n2")),
        (candidate("n1", N.HELD, 1, standby=True), (candidate("n2"),), {}, (Action.GIVE, "standby", "n2")),
        (
            candidate("n1", N.HELD, 1, standby=True),
            (candidate("n2", standby=True),),
            {},
            (Action.GIVE, "standby", "n2"),
        ),
        (candidate("n1", N.HELD, 1, standby=True), (), {}, (Action.NOTHING, "", None)),
        (candidate("n1", N.HELD, 1, cannot_serve=True), (candidate("n2"),), {}, (Action.GIVE, "carrier-lost", "n2")),
        (
            candidate("n1", N.HELD, 1, cannot_serve=True),
            (candidate("n2"),),
            {"address_flapping": True},
            (Action.GIVE, "addresses-removed", "n2"),
        ),
        (
            candidate("n1", N.HELD, 1, cannot_serve=True),
            (candidate("n2", cannot_serve=True),),
            {},
            (Action.NOTHING, "", None),
        ),
        (
            candidate("n1", N.HELD, 1, cannot_serve=True),
            (candidate("n2", links_stable=False),),
            {},
            (Action.NOTHING, "", None),
        ),
        (
            candidate("n1", N.HELD, 1, cannot_serve=True),
            (candidate("n2", reachable=False),),
            {},
            (Action.NOTHING, "", None),
        ),
        (candidate("n1", N.HELD, 1), (candidate("n2", pings=1),), {}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.HELD, 1),
            (candidate("n2", pings=1),),
            {"ping_due": True},
            (Action.GIVE, "ping-better", "n2"),
        ),
        (
            candidate("n1", N.HELD, 1),
            (candidate("n2", pings=1),),
            {"ping_due": True, "stop_failed_recently": True},
            (Action.NOTHING, "", None),
        ),
        (candidate("n2", N.HELD, 1), (candidate("n1"),), {"failback": True}, (Action.GIVE, "failback", "n1")),
        (candidate("n2", N.HELD, 1), (candidate("n1"),), {}, (Action.NOTHING, "", None)),
        (
            candidate("n2", N.HELD, 1),
            (candidate("n1"),),
            {"failback": True, "stop_failed_recently": True},
            (Action.NOTHING, "", None),
        ),
        (
            candidate("n2", N.HELD, 1),
            (candidate("n1", failback_ready=False),),
            {"failback": True},
            (Action.NOTHING, "", None),
        ),
        (
            candidate("n2", N.HELD, 1),
            (candidate("n1", links_stable=False),),
            {"failback": True},
            (Action.NOTHING, "", None),
        ),
        (candidate("n2", N.HELD, 1, pings=1), (candidate("n1"),), {"failback": True}, (Action.NOTHING, "", None)),
        (candidate("n2", N.HELD, 1), (candidate("n1", standby=True),), {"failback": True}, (Action.NOTHING, "", None)),
        # giving
        (candidate("n1", N.OFFERED, 1, to="n2"), (candidate("n2"),), {}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.OFFERED, 1, to="n2"),
            (candidate("n2", N.TAKING, 2),),
            {"offer_timeout": True},
            (Action.NOTHING, "", None),
        ),
        (
            candidate("n1", N.OFFERED, 1, to="n2"),
            (candidate("n2", N.ANNOUNCED, 2),),
            {},
            (Action.RELEASE, "handed-over", "n2"),
        ),
        (candidate("n1", N.OFFERED, 1, to="n2"), (), {}, (Action.KEEP, "target-gone", "n2")),
        (candidate("n1", N.OFFERED, 1, to="n2"), (candidate("n2", N.FAILED),), {}, (Action.KEEP, "target-gone", "n2")),
        (
            candidate("n1", N.OFFERED, 1, to="n2"),
            (candidate("n2"),),
            {"offer_timeout": True},
            (Action.KEEP, "target-silent", "n2"),
        ),
        (candidate("n1", N.GIVING, 1, to="n2"), (), {}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.OFFERED, 1, to="n2", leaving=True),
            (candidate("n2"),),
            {"offer_timeout": True},
            (Action.RELEASE, "shutdown-unanswered", "n2"),
        ),
        (
            candidate("n1", N.OFFERED, 1, to="n2", leaving=True),
            (candidate("n2", N.TAKING, 2),),
            {"offer_timeout": True, "shutdown_timeout": True},
            (Action.RELEASE, "shutdown-unanswered", "n2"),
        ),
        # failed to stop, failed to start, on the way out
        (candidate("n1", N.STUCK, 1), (candidate("n2", N.HELD, 2),), {}, (Action.RELEASE, "stop-again", "n2")),
        (candidate("n1", N.STUCK, 1), (candidate("n2", N.HELD, 2),), {"addressless": True}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.STUCK, 1),
            (candidate("n2"),),
            {"addressless": True},
            (Action.KEEP, "stop-failed-kept", None),
        ),
        (
            candidate("n1", N.STUCK, 1),
            (candidate("n2", N.HELD, 2),),
            {"retry_stop_due": True},
            (Action.RELEASE, "stop-again", "n2"),
        ),
        (candidate("n1", N.STUCK, 1, leaving=True), (), {"retry_stop_due": True}, (Action.RELEASE, "stop-again", None)),
        (
            candidate("n1", N.STUCK, 1),
            (candidate("n2"),),
            {"retry_stop_due": True},
            (Action.KEEP, "stop-failed-kept", None),
        ),
        (candidate("n1", N.FAILED), (), {}, (Action.NOTHING, "", None)),
        (
            candidate("n1", N.FAILED),
            (candidate("n2", N.FAILED),),
            {"retry_start_due": True},
            (Action.CLEAR_FAILURE, "retry", None),
        ),
        (candidate("n1", N.FAILED), (candidate("n2"),), {"retry_start_due": True}, (Action.NOTHING, "", None)),
        (candidate("n1", N.RELEASING), (), {}, (Action.NOTHING, "", None)),
    ],
)
def test_decisions(me: Candidate, others: tuple[Candidate, ...], conditions: dict[str, Any], expected: Any) -> None:
    assert decide_as_tuple(me, *others, **conditions) == expected
