# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a drill calls a service steady, and what it says if it is not."""

from __future__ import annotations

import json
import time
from collections.abc import Iterable
from pathlib import Path

from module_utils.drill.probe.follow import Follower, Timeouts


def write(path: Path, *rows: object) -> None:
    with path.open("a") as stream:
        stream.writelines(json.dumps(row) + "\n" for row in rows)


def follow(tmp_path: Path, *rows: object, timeout_ms: int = 100) -> Follower:
    """Two probes, ``a`` and ``b``, with an attempt every 10 ms."""
    common = {"kind": "http", "target": "192.0.2.10", "interval_ms": 10, "timeout_ms": timeout_ms}
    header = {"t": "header", "mono_ns": time.monotonic_ns(), "probes": [{**common, "name": name} for name in "ab"]}
    write(tmp_path / "samples", header, *rows)
    return Follower(str(tmp_path / "samples"))


def attempts(probe: int, numbers: Iterable[int], outcome: str = "ok") -> list[list[object]]:
    return [[probe, seq, seq * 10_000, 0, outcome, 5] for seq in numbers]


def list_unsteady(follower: Follower, steady_us: int, since_us: int = 0) -> list[str]:
    follower.update()
    return [streak.probe["name"] for streak in follower.list_unsteady(steady_us, since_us)]


def test_steady_is_a_row_of_good_answers_since_the_request(tmp_path: Path) -> None:
    follower = follow(tmp_path, *attempts(0, range(61)), *attempts(1, range(40)))
    assert list_unsteady(follower, 500_000) == ["b"]
    assert list_unsteady(follower, 500_000, since_us=200_000) == ["a", "b"]


def test_a_loss_begins_the_row_again_also_when_it_is_known_late(tmp_path: Path) -> None:
    good = [*attempts(0, range(50)), *attempts(0, range(51, 91)), *attempts(1, range(91))]
    follower = follow(tmp_path, *good, *attempts(0, [50], "timeout"))
    assert list_unsteady(follower, 500_000) == ["a"]
    write(tmp_path / "samples", *attempts(0, range(91, 101)))
    assert list_unsteady(follower, 500_000) == []


def test_an_attempt_that_is_under_way_may_still_be_lost(tmp_path: Path) -> None:
    rows = [*attempts(0, range(20)), *attempts(0, range(21, 61)), *attempts(1, range(61))]
    follower = follow(tmp_path, *rows, timeout_ms=30_000)
    assert (list_unsteady(follower, 500_000), list_unsteady(follower, 400_000)) == (["a"], [])
    write(tmp_path / "samples", *attempts(0, [20]))
    assert list_unsteady(follower, 500_000) == []


def test_attempts_that_a_busy_client_leaves_out_are_no_loss(tmp_path: Path) -> None:
    rows = [*attempts(0, (seq for seq in range(100) if seq % 5)), *attempts(1, range(95)), *attempts(1, [95], "local")]
    follower = follow(tmp_path, *rows)
    assert (list_unsteady(follower, 500_000), follower.find_overloaded_probes()) == ([], {})


def test_a_client_that_leaves_out_most_attempts_is_named_as_the_cause(tmp_path: Path) -> None:
    follower = follow(tmp_path, *attempts(0, range(0, 200, 4)), *attempts(1, range(200)))
    follower.update()
    assert follower.find_overloaded_probes() == {"a": "the client is too busy for one probe every 10 ms"}


def test_a_closed_port_is_reported_before_the_timeout(tmp_path: Path) -> None:
    follower = follow(tmp_path, *attempts(0, range(9000)), *attempts(1, range(60), "refused"))
    problems = follower.wait_until_steady(500_000, Timeouts(3600, first_answer_s=0), lambda: True)
    assert problems == {"b": "connection refused at 192.0.2.10:80"}


def test_half_a_line_waits_for_its_other_half(tmp_path: Path) -> None:
    follower = follow(tmp_path, *attempts(0, range(60)))
    for part, unsteady in (('[0,60,600000,0,"o', ["a", "b"]), ('k",5]\n', ["b"])):
        with (tmp_path / "samples").open("a") as stream:
            stream.write(part)
        assert list_unsteady(follower, 600_000) == unsteady


def test_waiting_ends_when_the_run_does(tmp_path: Path) -> None:
    assert list(follow(tmp_path).wait_until_steady(500_000, Timeouts(3600), lambda: False)) == ["a", "b"]


def test_a_server_that_is_slow_at_first_gets_more_time_than_a_closed_port(tmp_path: Path) -> None:
    follower = follow(tmp_path, *attempts(0, range(3), "timeout"), *attempts(1, range(3), "refused"), timeout_ms=60_000)
    assert list(follower.wait_until_steady(500_000, Timeouts(5, first_answer_s=0), lambda: True)) == ["b"]
