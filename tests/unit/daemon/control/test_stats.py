# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Durations and counts, worked out from the order of events as the daemon logs them."""

from __future__ import annotations

from typing import Any

from module_utils.daemon.control.stats import BOUNDS_S, Histogram, Stats
from module_utils.daemon.protocol.public_events import KINDS, PublicEvent

SECOND = 1_000_000_000


class Recorder:
    """Records events in the statistics at given times (seconds)."""

    def __init__(self) -> None:
        self.stats = Stats()

    def record_at(self, second: float, code: str, **facts: str) -> None:
        event = PublicEvent(1, 0, "n1", "notice", code, KINDS[code], "", facts)
        self.stats.record(event, round(second * SECOND))

    def snapshot(self, second: float) -> dict[str, Any]:
        return self.stats.snapshot(round(second * SECOND))

    def takeover(self, phase: str) -> tuple[int, float]:
        buckets = self.snapshot(0)["takeover_s"][phase]
        return buckets["count"], round(buckets["sum"], 9)


def test_a_histogram_counts_each_value_once_and_cumulates() -> None:
    histogram = Histogram()
    for seconds in (0.0001, 0.3, 61):
        histogram.observe(seconds)
    buckets = histogram.as_dict()
    assert list(buckets["le"].values()) == [1] * 11 + [2] * 7 + [3]
    assert list(buckets["le"]) == [*(repr(bound) for bound in BOUNDS_S), "inf"]
    assert (buckets["count"], round(buckets["sum"], 6)) == (3, 61.3001)


def test_a_death_gives_detection_and_total() -> None:
    """IPv4: the addresses are up before the log says why."""
    recorder = Recorder()
    recorder.record_at(1, "addresses-up", group="g", add_us="70", ready_us="10", garp_us="20")
    recorder.record_at(1, "peer-dead", peer="n2", silent_ms="512", dead_ms="500")
    recorder.record_at(1, "peer-silent", group="g", peer="n2")
    assert recorder.takeover("detect") == (1, 0.512)
    assert recorder.takeover("add") == (1, 0.00008)
    assert recorder.takeover("garp") == (1, 0.00002)
    assert recorder.takeover("total") == (1, 0.5121)


def test_the_addresses_may_come_later_than_the_reason() -> None:
    """IPv6: the kernel takes its time."""
    recorder = Recorder()
    recorder.record_at(1, "peer-dead", peer="n2", silent_ms="512")
    recorder.record_at(1, "peer-silent", group="g", peer="n2")
    assert recorder.takeover("total") == (0, 0.0)
    recorder.record_at(1.2, "addresses-up", group="g", add_us="70", ready_us="200000", garp_us="20")
    assert recorder.takeover("total") == (1, 0.71209)


def test_a_planned_move_has_no_detection() -> None:
    recorder = Recorder()
    recorder.record_at(1, "addresses-up", group="g", add_us="70", garp_us="20")
    recorder.record_at(1, "handed", group="g", peer="n2")
    assert recorder.takeover("add") == (1, 0.00007)
    assert recorder.takeover("detect") == (0, 0.0)
    assert recorder.takeover("total") == (0, 0.0)


def test_unrelated_events_are_not_a_takeover() -> None:
    recorder = Recorder()
    recorder.record_at(1, "addresses-up", group="g", add_us="70", garp_us="20")  # put back after a removal
    recorder.record_at(60, "peer-dead", peer="n2", silent_ms="512")
    recorder.record_at(60, "peer-silent", group="g", peer="n2")
    assert recorder.takeover("add") == (0, 0.0)
    recorder.record_at(60.1, "addresses-up", group="g", add_us="90", garp_us="20")
    assert recorder.takeover("add") == (1, 0.00009)


def test_a_group_that_did_not_come_up_leaves_no_open_takeover() -> None:
    recorder = Recorder()
    recorder.record_at(1, "nobody-holds", group="g")
    recorder.record_at(2, "group-start-failed", group="g", detail="no such device")
    recorder.record_at(3, "addresses-up", group="g", add_us="70", garp_us="20")
    assert recorder.takeover("add") == (0, 0.0)


def test_a_conflict_lasts_until_the_loser_has_released() -> None:
    recorder = Recorder()
    recorder.record_at(1, "conflict-won", group="g", peer="n2")
    recorder.record_at(1.5, "conflict-won", group="g", peer="n2")
    assert recorder.snapshot(2)["conflict_s"] == 1.0
    recorder.record_at(3, "conflict-over", group="g", peer="n2")
    assert recorder.snapshot(9)["conflict_s"] == 2.0


def test_a_lost_conflict_lasts_until_everything_is_down() -> None:
    recorder = Recorder()
    recorder.record_at(1, "conflict-lost", group="g", peer="n2")
    recorder.record_at(1.25, "group-stopped", group="g")
    recorder.record_at(9, "group-stopped", group="g")
    assert recorder.snapshot(10)["conflict_s"] == 0.25


def test_a_conflict_ends_with_the_group() -> None:
    """A reload calls it by another name: no event will report that the conflict is over."""
    recorder = Recorder()
    recorder.record_at(1, "conflict-won", group="g", peer="n2")
    recorder.record_at(1, "conflict-won", group="h", peer="n2")
    recorder.stats.set_groups({"h", "i"}, 2 * SECOND)
    assert recorder.snapshot(3)["conflict_s"] == 1.0 + 2.0


def test_a_conflict_ends_with_the_other_holder() -> None:
    recorder = Recorder()
    recorder.record_at(1, "conflict-won", group="g", peer="n2")
    recorder.record_at(1, "conflict-won", group="h", peer="n3")
    recorder.record_at(2, "peer-dead", peer="n2", silent_ms="500")
    assert recorder.snapshot(3)["conflict_s"] == 1.0 + 2.0


def test_counts() -> None:
    recorder = Recorder()
    recorder.record_at(1, "late-heartbeat", peer="n2", silence_ms="700")
    recorder.record_at(2, "late-heartbeat", peer="n2", silence_ms="800")
    recorder.record_at(3, "woke", gap_ms="812")
    numbers = recorder.snapshot(4)
    assert numbers["late_heartbeats"] == {"n2": 2}
    assert numbers["stalls"] == 1
    assert numbers["events"] == {"late-heartbeat": 2, "woke": 1}


def test_invalid_numbers_count_as_zero() -> None:
    recorder = Recorder()
    recorder.record_at(1, "addresses-up", group="g", add_us="?")
    recorder.record_at(1, "nobody-holds", group="g")
    assert recorder.takeover("add") == (1, 0.0)
