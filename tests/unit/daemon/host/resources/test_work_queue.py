# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from typing import TYPE_CHECKING, Any

from module_utils.daemon.host.net.addresses import BATCH_SIZE
from module_utils.daemon.host.resources.work_queue import MIN_REQUESTS, SLICE_NS, WorkQueue
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.effects import ReleaseGroup, StopAnnouncing, TakeGroup

if TYPE_CHECKING:
    from collections.abc import Iterator


class Machine:
    """Stands for loop, groups and announcer: each request takes a millisecond."""

    def __init__(self) -> None:
        self.iterations = self.time = 0
        self.pace = MS
        self.calls: list[Any] = []
        self.done: list[tuple[int, str, str]] = []
        self.queue = WorkQueue(self, self, self)  # type: ignore[arg-type]

    def now(self) -> int:
        return self.time

    def call_at(self, _due: int, call: Any) -> None:
        self.calls.append(call)

    def count_addresses(self, key: str) -> int:
        return BATCH_SIZE + 1 if key == "large" else 1

    def take(self, key: str, _formerly: str) -> Iterator[None]:
        for _address in range(0, self.count_addresses(key), BATCH_SIZE):
            self.__getattr__("take")(key)
            if key == "large":
                yield

    def run_once(self) -> None:
        self.iterations += 1
        calls = self.calls
        self.calls = []
        for call in calls:
            call()

    def __getattr__(self, name: str) -> Any:
        def step(key: str, *_options: object) -> None:
            self.time += self.pace
            self.done.append((self.iterations, name, key))

        return step


def test_a_request_runs_at_once() -> None:
    machine = Machine()
    machine.queue.add(TakeGroup("a"))
    assert machine.done == [(0, "take", "a")]


def test_a_long_list_leaves_time_for_heartbeats_and_keeps_its_order() -> None:
    machine = Machine()
    queue = [kind(str(number)) for number in range(20) for kind in (TakeGroup, StopAnnouncing, ReleaseGroup)]
    for order in queue:
        machine.queue.add(order)
    while machine.calls:
        machine.run_once()
    names = {TakeGroup: "take", StopAnnouncing: "silence", ReleaseGroup: "release"}
    assert [(name, key) for _turn, name, key in machine.done] == [(names[type(order)], order.key) for order in queue]
    turns = [turn for turn, _name, _key in machine.done]
    assert max(turns.count(turn) for turn in turns) == SLICE_NS // MS


def test_follow_up_requests_go_to_the_end_of_the_queue() -> None:
    machine = Machine()
    for number in range(7):
        machine.queue.add(TakeGroup(str(number)))
    machine.iterations += 1
    machine.queue.add(ReleaseGroup("0"))  # there would be time in this turn, but others wait
    machine.run_once()
    assert [key for _turn, _name, key in machine.done] == [*"0123456", "0"]


def test_a_large_group_is_taken_after_our_status_has_left() -> None:
    """The old holder waits less than a second for a node that has not reported its start."""
    machine = Machine()
    machine.queue.add(TakeGroup("large"))
    assert machine.done == []  # the effects that follow, our status among them, are carried out now
    machine.run_once()
    assert machine.done == [(1, "take", "large")] * 2
    machine.queue.add(ReleaseGroup("large"))
    assert len(machine.done) == 3


def test_heartbeats_have_their_turn_between_two_batches_of_a_group() -> None:
    machine = Machine()
    machine.pace = SLICE_NS
    for key in ("large", "next"):
        machine.queue.add(TakeGroup(key))
    while machine.calls:
        machine.run_once()
    assert machine.done == [(1, "take", "large"), (2, "take", "large"), (3, "take", "next")]


def test_an_iteration_runs_several_requests_however_busy_the_machine_is() -> None:
    machine = Machine()
    machine.pace = SLICE_NS
    for number in range(3 * MIN_REQUESTS):
        machine.queue.add(TakeGroup(str(number)))
    while machine.calls:
        machine.run_once()
    assert [turn for turn, _name, _key in machine.done] == [turn for turn in range(3) for _ in range(MIN_REQUESTS)]
