# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Properties that the decision about a group must have in any situation."""

from __future__ import annotations

from dataclasses import replace

from hypothesis import assume, given, settings
from hypothesis import strategies as st
from module_utils.daemon.core.native.arbitration import (
    Candidate,
)
from module_utils.daemon.core.native.gossip import ADDRESSED, HOLDERS, Entry, WireState
from module_utils.daemon.core.native.reconcile import NOTHING, Conditions, decide
from module_utils.daemon.core.ownership import TABLE, Action, State
from module_utils.daemon.protocol.reasons import CATALOGUE

N = WireState


NAMES = ("n1", "n2", "n3")


@st.composite
def entries(draw: st.DrawFn) -> Entry:
    state = draw(st.sampled_from(WireState))
    giving = state in (N.GIVING, N.OFFERED)
    return Entry(
        state,
        draw(st.integers(0, 3)),
        draw(st.sampled_from(NAMES)) if giving else None,
        draw(st.booleans()),
        draw(st.booleans()),
        draw(st.booleans()),
    )


@st.composite
def worlds(draw: st.DrawFn, hearing: bool = False) -> tuple[Candidate, ...]:
    flags = st.booleans()
    return tuple(
        Candidate(
            name,
            index,
            draw(entries()),
            active=draw(flags),
            leaving=draw(flags),
            preferred=name == "n1",
            pings=draw(st.integers(0, 2)),
            cannot_hear_us=False if hearing else draw(flags),
            echoed=draw(flags),
            failback_ready=draw(flags),
            links_stable=draw(flags),
            held_ms=draw(st.integers(0, 2)),
        )
        for index, name in enumerate(NAMES[: draw(st.integers(1, 3))])
    )


ANY_CONDITIONS = st.builds(
    Conditions,
    **dict.fromkeys(
        (
            *("adopt_due", "offer_timeout", "shutdown_timeout", "ping_due", "retry_start_due", "retry_stop_due"),
            *("awaits_startup", "stop_failed_recently", "failback", "claim_timeout", "cut_off"),
        ),
        st.booleans(),
    ),
)

TABLE_INPUTS = {
    Action.CLAIM: Action.CLAIM,
    Action.WITHDRAW: Action.WITHDRAW,
    Action.TAKE: Action.TAKE,
    Action.GIVE: Action.GIVE,
    Action.KEEP: Action.TAKE,
    Action.RELEASE: Action.RELEASE,
    Action.CLEAR_FAILURE: Action.CLEAR_FAILURE,
}
STATES = {
    N.IDLE: State.IDLE,
    N.LEFTOVER: State.LEFTOVER,
    N.CLAIMING: State.CLAIMING,
    N.TAKING: State.TAKING,
    N.ANNOUNCED: State.TAKING,
    N.HELD: State.HELD,
    N.GIVING: State.GIVING,
    N.OFFERED: State.GIVING,
    N.RELEASING: State.RELEASING,
    N.FAILED: State.FAILED,
    N.STUCK: State.STUCK,
}


@settings(max_examples=200)
@given(worlds(), ANY_CONDITIONS)
def test_every_decision_is_allowed_and_has_a_reason(world: tuple[Candidate, ...], conditions: Conditions) -> None:
    me = world[0]
    others = world[1:]
    decision = decide(me, others, conditions)
    if decision.action is Action.NOTHING:
        assert decision == NOTHING
        return
    assert decision.code in CATALOGUE
    assert (STATES[me.entry.state], TABLE_INPUTS[decision.action]) in TABLE
    assert decision.peer is None or decision.peer in NAMES


def test_no_take_from_a_live_holder_without_an_offer() -> None:
    peer_states = set()

    @settings(max_examples=200)
    @given(worlds(), ANY_CONDITIONS)
    def check(world: tuple[Candidate, ...], conditions: Conditions) -> None:
        # A node that is drawn at random hardly ever takes anything beside a peer. So try each state, and a sound node.
        others = tuple(replace(peer, echoed=True) for peer in world[1:])
        for state in set(WireState) - set(HOLDERS):
            me = replace(world[0], entry=Entry(state, 4), active=True, leaving=False)
            if decide(me, others, conditions).action is Action.TAKE:
                for peer in others:
                    peer_states.add(peer.entry.state)
                    assert peer.entry.state not in HOLDERS or (peer.entry.state, peer.entry.to) == (N.OFFERED, me.name)

    check()
    assert len(peer_states) > 1


@settings(max_examples=200)
@given(worlds(), ANY_CONDITIONS)
def test_no_take_before_the_claim_is_acknowledged(world: tuple[Candidate, ...], conditions: Conditions) -> None:
    me = world[0]
    others = world[1:]
    assume(me.entry.state in (N.IDLE, N.CLAIMING))
    decision = decide(me, others, conditions)
    if decision.action is Action.TAKE and decision.code != "handed":
        assert all(peer.cannot_hear_us or (me.entry.state is N.CLAIMING and peer.echoed) for peer in others)


@settings(max_examples=200)
@given(worlds(hearing=True), ANY_CONDITIONS)
def test_a_conflict_between_nodes_that_hear_each_other_leaves_exactly_one(
    world: tuple[Candidate, ...], conditions: Conditions
) -> None:
    """All nodes hold the group and none is leaving or giving: all but one release it, in any order."""
    world = tuple(
        replace(candidate, entry=Entry(N.HELD, candidate.entry.claim), active=True, leaving=False, pings=0)
        for candidate in world
    )
    decisions = [
        decide(me, tuple(other for other in world if other is not me), replace(conditions, failback=False))
        for me in world
    ]
    assert [decision.action for decision in decisions].count(Action.RELEASE) == len(world) - 1


@settings(max_examples=200)
@given(worlds(hearing=True), ANY_CONDITIONS)
def test_of_several_claims_exactly_one_goes_on(world: tuple[Candidate, ...], conditions: Conditions) -> None:
    world = tuple(
        replace(candidate, entry=Entry(N.CLAIMING, candidate.entry.claim), active=True, leaving=False, echoed=True)
        for candidate in world
    )
    conditions = replace(conditions, cut_off=False)
    decisions = [decide(me, tuple(other for other in world if other is not me), conditions).action for me in world]
    assert decisions.count(Action.TAKE) == 1
    assert decisions.count(Action.WITHDRAW) == len(world) - 1


@settings(max_examples=200)
@given(worlds(), ANY_CONDITIONS)
def test_a_holder_with_addresses_lets_go_only_to_addresses_or_to_leave(
    world: tuple[Candidate, ...], conditions: Conditions
) -> None:
    me = world[0]
    others = world[1:]
    assume(me.entry.state in ADDRESSED)
    decision = decide(me, others, conditions)
    if decision.action is Action.RELEASE and not me.leaving:
        assert any(peer.entry.state in ADDRESSED for peer in others)


@settings(max_examples=200)
@given(worlds(), ANY_CONDITIONS)
def test_what_would_not_stop_is_never_given(world: tuple[Candidate, ...], conditions: Conditions) -> None:
    me = replace(world[0], entry=Entry(N.STUCK, 1))
    assert decide(me, world[1:], conditions).action in (Action.NOTHING, Action.RELEASE, Action.KEEP)
