# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The transition table: complete in what it says, silent in what it does not say."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daemon.core.ownership import TABLE, Ask, BrokenInvariant, Hold, Input, Ownership, State
from daemon.protocol.effects import AbandonGroup, ReleaseGroup, Silence, StopServices, TakeGroup
from daemon.protocol.events import Stage
from daemon.simulator.samples import VIP, WEB, sample_groups

#: How to bring a group into each state, by inputs alone.
PATHS: dict[State, tuple[Input, ...]] = {
    State.IDLE: (),
    State.FOUND: (Stage.FOUND,),
    State.CLAIMING: (Ask.CLAIM,),
    State.TAKING: (Ask.TAKE,),
    State.HELD: (Ask.TAKE, Stage.ADDRESSES_UP, Stage.STARTED),
    State.GIVING: (Ask.TAKE, Stage.STARTED, Ask.GIVE),
    State.RELEASING: (Ask.TAKE, Stage.STARTED, Ask.RELEASE),
    State.FAILING: (Ask.TAKE, Stage.STARTED, Ask.ABANDON),
    State.FAILED: (Ask.TAKE, Stage.START_FAILED),
    State.STUCK: (Ask.TAKE, Stage.STARTED, Ask.RELEASE, Stage.STOP_FAILED),
}
#: The two states that are possible with the addresses here and without, each by its other path.
OTHER_PATHS: dict[State, tuple[Input, ...]] = {
    State.TAKING: (Ask.TAKE, Stage.ADDRESSES_UP),
    State.RELEASING: (Ask.TAKE, Ask.RELEASE),
}
INPUTS: tuple[Input, ...] = (*Ask, *Stage)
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
failed     forgive           idle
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
RECLAIMED = (State.GIVING, Ask.TAKE)


def table_in(state: State, key: str = WEB, path: tuple[Input, ...] = ()) -> Ownership:
    table = Ownership(sample_groups(), 0)
    for what in path or PATHS[state]:
        assert table.apply(key, what, 1, "n1") is not None
    assert table[key].state is state
    return table


@pytest.mark.parametrize(("state", "path"), [*PATHS.items(), *OTHER_PATHS.items()], ids=str)
def test_every_input_does_what_is_expected_of_it_or_nothing(state: State, path: tuple[Input, ...]) -> None:
    for what in INPUTS:
        table = table_in(state, path=path)
        before = Hold(**vars(table[WEB]))
        order = table.apply(WEB, what, 7, "n1")
        found = table[WEB]
        if (state.value, what.value) not in ROWS or (what is Ask.GIVE and not before.address):
            assert order is None, what
            assert found == before, what
            continue
        expected, *orders = ROWS[state.value, what.value]
        assert found.state.value == expected, what
        assert order == tuple(ORDERS[name](WEB) for name in orders), what
        assert found.why, what
        assert found.since_ns == (before.since_ns if found.state is state else 7), what
        # the invariants say it for every other state
        if found.state in (State.TAKING, State.RELEASING):
            assert found.address is (
                what is Stage.ADDRESSES_UP or (before.address and what is not Stage.ADDRESSES_DOWN)
            ), what


def test_every_row_is_expected_and_has_a_reason_of_its_own() -> None:
    assert {(state.value, what.value) for state, what in TABLE.keys() - {RECLAIMED}} == ROWS.keys()
    assert all(row.why and not row.why.endswith(".") for row in TABLE.values())
    for state in State:
        reasons = [(row.why, row.next) for (origin, _), row in TABLE.items() if origin is state]
        assert len(set(reasons)) == len(reasons)


def test_a_group_without_services_is_offered_at_once() -> None:
    table = table_in(State.HELD, VIP)
    assert table.apply(VIP, Ask.GIVE, 2, "n2") == (Silence(VIP),)
    assert table[VIP].services_stopped
    assert table[VIP].to == "n2"
    assert table.apply(VIP, Ask.TAKE, 3) == (TakeGroup(VIP),)
    assert not table[VIP].services_stopped
    assert table[VIP].to is None


def test_a_group_with_services_is_offered_when_they_have_stopped() -> None:
    table = table_in(State.GIVING)
    assert table.apply(WEB, Ask.TAKE, 3) is None
    table.apply(WEB, Stage.SERVICES_STOPPED, 4)
    assert table[WEB].services_stopped
    assert table[WEB].to == "n1"
    assert table.apply(WEB, Ask.TAKE, 5) == (TakeGroup(WEB),)
    assert table[WEB].state is State.TAKING
    assert table[WEB].address


def test_unknown_groups_are_nobodys_business() -> None:
    table = Ownership(sample_groups(), 0)
    assert table.apply("10.9.9.9", Ask.TAKE, 1) is None
    assert "10.9.9.9" not in table


def test_vanished_groups_stay_until_they_are_down() -> None:
    table = table_in(State.HELD)
    assert table.reconfigure(sample_groups()[:1], 2) == (WEB,)
    assert table.configured() == (VIP,)
    assert table.present() == (WEB,)
    assert table.held() == (WEB,)
    table.apply(WEB, Ask.RELEASE, 3)
    table.apply(WEB, Stage.STOPPED, 4)
    assert WEB not in table


def test_a_vanished_group_with_nothing_here_is_forgotten_at_once() -> None:
    table = table_in(State.CLAIMING)
    assert table.reconfigure(sample_groups()[:1], 2) == ()
    assert WEB not in table


@pytest.mark.parametrize(
    "broken",
    [
        {"state": State.IDLE, "address": True},
        {"state": State.HELD, "address": False},
        {"state": State.HELD, "address": True, "to": "n2"},
        {"state": State.GIVING, "address": True},
        {"state": State.HELD, "address": True, "services_stopped": True},
    ],
)
def test_broken_invariants_are_noticed(broken: dict[str, Any]) -> None:
    table = Ownership(sample_groups(), 0)
    table.holds[VIP] = Hold(VIP, **broken)
    with pytest.raises(BrokenInvariant):
        table.check_invariants(VIP)


@given(st.lists(st.tuples(st.sampled_from([VIP, WEB]), st.sampled_from(INPUTS)), max_size=60))
def test_no_sequence_of_inputs_breaks_an_invariant(sequence: list[tuple[str, Input]]) -> None:
    table = Ownership(sample_groups(), 0)
    for now, (key, what) in enumerate(sequence):
        table.apply(key, what, now, "n2")  # checks the invariants itself
    assert set(table.held()) <= set(table.present())
