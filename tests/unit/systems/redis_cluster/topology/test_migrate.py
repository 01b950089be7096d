# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The move of one slot between masters, and which unreachable instances stop a run."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

import pytest
from module_utils.systems.redis_cluster.resp import CommandError, Credentials
from module_utils.systems.redis_cluster.topology.desired import DesiredTopology, Instance
from module_utils.systems.redis_cluster.topology.migrate import MIGRATE_SECONDS, MoveEndpoint, Pace, Progress, move_slot
from module_utils.systems.redis_cluster.topology.model import View
from module_utils.systems.redis_cluster.topology.reconcile import find_connection_errors

NODE = ("CLUSTER", "SETSLOT", 7, "NODE", "b")


class Master:
    """Answers like a master with some keys in the slot, and writes into a log that both ends share."""

    def __init__(self, name: str, log: list[tuple[Any, ...]], keys: Sequence[str] = (), error: str = "") -> None:
        self.name, self.log, self.keys, self.error = name, log, list(keys), error
        self.credentials, self.address = Credentials(), "192.0.2.2:7000"

    def call(self, *words: Any, **_more: Any) -> Any:
        self.log.append((self.name, *words))
        if words[1] == "GETKEYSINSLOT":
            batch, self.keys = self.keys[: words[3]], self.keys[words[3] :]
            return batch
        if self.error and words == NODE:
            raise CommandError(self.error)
        return "OK"

    def set_timeout(self, seconds: float) -> None:
        assert seconds > 2 * MIGRATE_SECONDS


def move(error: str = "", target_error: str = "") -> list[tuple[Any, ...]]:
    log: list[tuple[Any, ...]] = []
    source: Any = Master("a", log, ["k1", "k2", "k3"], error)
    target: Any = Master("b", log, error=target_error)
    progress = Progress()
    move_slot(7, MoveEndpoint("a", source), MoveEndpoint("b", target), Pace(batch_keys=2), progress, keep_dir="")
    assert progress.keys == 3
    return log


def test_a_slot_is_reassigned_when_it_is_empty_and_on_the_target_first() -> None:
    log = [entry for entry in move() if entry[1] == "CLUSTER"]
    assert log[:2] == [
        ("b", "CLUSTER", "SETSLOT", 7, "IMPORTING", "a"),
        ("a", "CLUSTER", "SETSLOT", 7, "MIGRATING", "b"),
    ]
    assert {entry[2] for entry in log[2:-2]} == {"GETKEYSINSLOT"}
    assert log[-2:] == [("b", *NODE), ("a", *NODE)]


@pytest.mark.parametrize(
    "error", ["ERR Please use SETSLOT only with masters.", "UNBLOCKED force unblock from blocking"]
)
def test_a_source_that_has_become_a_replica_meanwhile_is_no_failure(error: str) -> None:
    assert move(error)[-1] == ("a", *NODE)


def test_any_other_error_of_the_source_fails_the_move() -> None:
    for more in ({"error": "ERR Unknown node b"}, {"target_error": "UNBLOCKED force unblock from blocking"}):
        with pytest.raises(CommandError):
            move(**more)


def test_a_copy_that_an_interrupted_move_left_is_replaced() -> None:
    assert ["REPLACE" in words for words in move() if words[1] == "MIGRATE"] == [True, True]


@pytest.mark.parametrize(
    ("is_down", "is_absent", "absent_is_fine", "stops"),
    [
        (False, False, False, True),
        (False, True, False, True),
        (False, True, True, False),
        (False, False, True, True),
        (True, False, False, False),
    ],
)
def test_an_unreachable_instance_stops_a_run_unless_that_is_expected(
    desired: Any, is_down: bool, is_absent: bool, absent_is_fine: bool, stops: bool
) -> None:
    desired_topology: DesiredTopology = desired("aabbcc")
    first = desired_topology.instances[0]
    instance = Instance(**{**vars(first), "is_down": is_down})

    def view(of: Optional[Instance]) -> View:
        return View(first.address, first.name, of, error="connection refused", is_absent=is_absent)

    assert find_connection_errors([view(instance)], absent_is_fine=absent_is_fine) == (
        ["connection refused"] if stops else []
    )
    assert find_connection_errors([view(None)], absent_is_fine=absent_is_fine) == []
