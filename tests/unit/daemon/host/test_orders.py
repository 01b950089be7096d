# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from typing import TYPE_CHECKING, Any

from daemon.host.net.addresses import PORTION
from daemon.host.resources.work_queue import AT_LEAST, SLICE_NS, Orders
from daemon.protocol.clock import MS
from daemon.protocol.effects import ReleaseGroup, Silence, TakeGroup

if TYPE_CHECKING:
    from collections.abc import Iterator


class Machine:
    """Stands for loop, groups and announcer: each order takes a millisecond."""

    def __init__(self) -> None:
        self.turns = self.time = 0
        self.pace = MS
        self.calls: list[Any] = []
        self.done: list[tuple[int, str, str]] = []
        self.orders = Orders(self, self, self)  # type: ignore[arg-type]

    def now(self) -> int:
        return self.time

    def call_at(self, _due: int, call: Any) -> None:
        self.calls.append(call)

    def size(self, key: str) -> int:
        return PORTION + 1 if key == "large" else 1

    def take(self, key: str, _formerly: str) -> Iterator[None]:
        for _address in range(0, self.size(key), PORTION):
            self.__getattr__("take")(key)
            if key == "large":
                yield

    def turn(self) -> None:
        self.turns += 1
        calls, self.calls = self.calls, []
        for call in calls:
            call()

    def __getattr__(self, name: str) -> Any:
        def step(key: str, *_options: object) -> None:
            self.time += self.pace
            self.done.append((self.turns, name, key))

        return step


def test_what_is_ordered_is_done_at_once() -> None:
    machine = Machine()
    machine.orders.add(TakeGroup("a"))
    assert machine.done == [(0, "take", "a")]


def test_a_long_list_leaves_time_for_heartbeats_and_keeps_its_order() -> None:
    machine = Machine()
    orders = [kind(str(number)) for number in range(20) for kind in (TakeGroup, Silence, ReleaseGroup)]
    for order in orders:
        machine.orders.add(order)
    while machine.calls:
        machine.turn()
    names = {TakeGroup: "take", Silence: "silence", ReleaseGroup: "release"}
    assert [(name, key) for _turn, name, key in machine.done] == [(names[type(order)], order.key) for order in orders]
    turns = [turn for turn, _name, _key in machine.done]
    assert max(turns.count(turn) for turn in turns) == SLICE_NS // MS


def test_what_an_order_leads_to_comes_after_those_that_wait() -> None:
    machine = Machine()
    for number in range(7):
        machine.orders.add(TakeGroup(str(number)))
    machine.turns += 1
    machine.orders.add(ReleaseGroup("0"))  # there would be time in this turn, but others wait
    machine.turn()
    assert [key for _turn, _name, key in machine.done] == [*"0123456", "0"]


def test_a_large_group_is_taken_after_our_status_has_left() -> None:
    """Its giver waits for less than a second for somebody who has not said that it has begun."""
    machine = Machine()
    machine.orders.add(TakeGroup("large"))
    assert machine.done == []  # the effects that follow, our status among them, are carried out now
    machine.turn()
    assert machine.done == [(1, "take", "large")] * 2
    machine.orders.add(ReleaseGroup("large"))
    assert len(machine.done) == 3


def test_heartbeats_have_their_turn_between_two_portions_of_a_group() -> None:
    machine = Machine()
    machine.pace = SLICE_NS
    for key in ("large", "next"):
        machine.orders.add(TakeGroup(key))
    while machine.calls:
        machine.turn()
    assert machine.done == [(1, "take", "large"), (2, "take", "large"), (3, "take", "next")]


def test_a_turn_does_more_than_one_order_however_busy_the_machine_is() -> None:
    machine = Machine()
    machine.pace = SLICE_NS
    for number in range(3 * AT_LEAST):
        machine.orders.add(TakeGroup(str(number)))
    while machine.calls:
        machine.turn()
    assert [turn for turn, _name, _key in machine.done] == [turn for turn in range(3) for _ in range(AT_LEAST)]
