# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The transition table: complete in what it says, silent in what it does not say."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.core.ownership import TABLE, Action, BrokenInvariant, GroupState, Input, Ownership, State
from module_utils.daemon.protocol.effects import AbandonGroup, ReleaseGroup, StopAnnouncing, StopServices, TakeGroup
from module_utils.daemon.protocol.events import Stage

from simulator.samples import VIP, WEB, build_sample_groups

#: How to bring a group into each state, by inputs alone.
PATHS: dict[State, tuple[Input, ...]] = {
    State.IDLE: (),
    State.LEFTOVER: (Stage.LEFTOVER,),
    State.CLAIMING: (Action.CLAIM,),
    State.TAKING: (Action.TAKE,),
    State.HELD: (Action.TAKE, Stage.ADDRESSES_UP, Stage.STARTED),
    State.GIVING: (Action.TAKE, Stage.STARTED, Action.GIVE),
    State.RELEASING: (Action.TAKE, Stage.STARTED, Action.RELEASE),
    State.FAILING: (Action.TAKE, Stage.STARTED, Action.ABANDON),
    State.FAILED: (Action.TAKE, Stage.START_FAILED),
    State.STUCK: (Action.TAKE, Stage.STARTED, Action.RELEASE, Stage.STOP_FAILED),
}
#: The two states that are possible with the addresses here and without, each by its other path.
OTHER_PATHS: dict[State, tuple[Input, ...]] = {
    State.TAKING: (Action.TAKE, Stage.ADDRESSES_UP),
    State.RELEASING: (Action.TAKE, Action.RELEASE),
}
INPUTS: tuple[Input, ...] = (*Action, *Stage)
#: What has to happen, written down a second time: a test that asked TABLE would accept whatever stands there.
#: state, input, next state, order. What is not here changes nothing.
EXPECTED = """
idle       found             found
idle       claim             claiming
idle       take              taking      take
idle       addresses-up      releasing   release
found      take              taking      take
found      release           releasing   release
claiming   take              taking      take
claiming   withdraw          idle
taking     addresses-up      taking
taking     started           held
taking     start-failed      failed
taking     stop-failed       stuck
taking     address-lost      taking      take
taking     take              taking      take
taking     give              giving      stop-services
taking     release           releasing   release
taking     service-failed    held
taking     abandon           failing     abandon
held       abandon           failing     abandon
held       give              giving      stop-services
held       take              taking      take
held       release           releasing   release
held       address-lost      taking      take
held       start-failed      failed
held       stop-failed       stuck
giving     services-stopped  giving
giving     release           releasing   release
giving     stop-failed       stuck
giving     stopped           idle
giving     start-failed      failed
releasing  stopped           idle
releasing  stop-failed       stuck
releasing  addresses-down    releasing
failing    start-failed      failed
failing    stop-failed       stuck
failed     take              taking      take
failed     clear-failure     idle
failed     addresses-up      releasing   release
stuck      release           releasing   release
stuck      take              taking      take
stuck      stopped           idle
"""
ROWS: dict[tuple[str, str], list[str]] = {
    (row[0], row[1]): row[2:] for row in map(str.split, EXPECTED.split("\n")[1:-1])
}
ORDERS = {"take": TakeGroup, "release": ReleaseGroup, "stop-services": StopServices, "abandon": AbandonGroup}
#: The one row that waits for another: services that stop must have stopped before they start again.
RECLAIMED = (State.GIVING, Action.TAKE)


def build_table(state: State, key: str = WEB, path: tuple[Input, ...] = ()) -> Ownership:
    table = Ownership(build_sample_groups(), 0)
    for trigger in path or PATHS[state]:
        assert table.apply(key, trigger, 1, "n1") is not None
    assert table[key].state is state
    return table


@pytest.mark.parametrize(("state", "path"), [*PATHS.items(), *OTHER_PATHS.items()], ids=str)
def test_every_input_does_what_is_expected_of_it_or_nothing(state: State, path: tuple[Input, ...]) -> None:
    for trigger in INPUTS:
        table = build_table(state, path=path)
        before = GroupState(**vars(table[WEB]))
        order = table.apply(WEB, trigger, 7, "n1")
        group = table[WEB]
        if (state.value, trigger.value) not in ROWS or (trigger is Action.GIVE and not before.has_addresses):
            assert order is None, trigger
            assert group == before, trigger
            continue
        expected, *orders = ROWS[state.value, trigger.value]
        assert group.state.value == expected, trigger
        assert order == tuple(ORDERS[name](WEB) for name in orders), trigger
        assert group.why, trigger
        assert group.since_ns == (before.since_ns if group.state is state else 7), trigger
        # the invariants say it for every other state
        if group.state in (State.TAKING, State.RELEASING):
            assert group.has_addresses is (
                trigger is Stage.ADDRESSES_UP or (before.has_addresses and trigger is not Stage.ADDRESSES_DOWN)
            ), trigger


def test_every_row_is_expected_and_has_a_reason_of_its_own() -> None:
    assert {(state.value, trigger.value) for state, trigger in TABLE.keys() - {RECLAIMED}} == ROWS.keys()
    assert all(row.why and not row.why.endswith(".") for row in TABLE.values())
    for state in State:
        reasons = [(row.why, row.next) for (origin, _), row in TABLE.items() if origin is state]
        assert len(set(reasons)) == len(reasons)


def test_a_group_without_services_is_offered_at_once() -> None:
    table = build_table(State.HELD, VIP)
    assert table.apply(VIP, Action.GIVE, 2, "n2") == (StopAnnouncing(VIP),)
    assert table[VIP].services_stopped
    assert table[VIP].to == "n2"
    assert table.apply(VIP, Action.TAKE, 3) == (TakeGroup(VIP),)
    assert not table[VIP].services_stopped
    assert table[VIP].to is None


def test_a_group_with_services_is_offered_when_they_have_stopped() -> None:
    table = build_table(State.GIVING)
    assert table.apply(WEB, Action.TAKE, 3) is None
    table.apply(WEB, Stage.SERVICES_STOPPED, 4)
    assert table[WEB].services_stopped
    assert table[WEB].to == "n1"
    assert table.apply(WEB, Action.TAKE, 5) == (TakeGroup(WEB),)
    assert table[WEB].state is State.TAKING
    assert table[WEB].has_addresses


def test_unknown_groups_are_ignored() -> None:
    table = Ownership(build_sample_groups(), 0)
    assert table.apply("10.9.9.9", Action.TAKE, 1) is None
    assert "10.9.9.9" not in table


def test_vanished_groups_stay_until_they_are_down() -> None:
    table = build_table(State.HELD)
    assert table.reconfigure(build_sample_groups()[:1], 2) == (WEB,)
    assert table.list_configured() == (VIP,)
    assert table.list_present() == (WEB,)
    assert table.list_held() == (WEB,)
    table.apply(WEB, Action.RELEASE, 3)
    table.apply(WEB, Stage.STOPPED, 4)
    assert WEB not in table


def test_a_vanished_group_with_nothing_here_is_forgotten_at_once() -> None:
    table = build_table(State.CLAIMING)
    assert table.reconfigure(build_sample_groups()[:1], 2) == ()
    assert WEB not in table


@pytest.mark.parametrize(
    "broken",
    [
        {"state": State.IDLE, "has_addresses": True},
        {"state": State.HELD, "has_addresses": False},
        {"state": State.HELD, "has_addresses": True, "to": "n2"},
        {"state": State.GIVING, "has_addresses": True},
        {"state": State.HELD, "has_addresses": True, "services_stopped": True},
    ],
)
def test_broken_invariants_are_noticed(broken: dict[str, Any]) -> None:
    table = Ownership(build_sample_groups(), 0)
    table.states[VIP] = GroupState(VIP, **broken)
    with pytest.raises(BrokenInvariant):
        table.check_invariants(VIP)


@given(st.lists(st.tuples(st.sampled_from([VIP, WEB]), st.sampled_from(INPUTS)), max_size=60))
def test_no_sequence_of_inputs_breaks_an_invariant(sequence: list[tuple[str, Input]]) -> None:
    table = Ownership(build_sample_groups(), 0)
    for now, (key, trigger) in enumerate(sequence):
        table.apply(key, trigger, now, "n2")  # checks the invariants itself
    assert set(table.list_held()) <= set(table.list_present())
