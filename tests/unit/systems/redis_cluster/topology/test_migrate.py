# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The move of one slot between masters, and which unreachable instances stop a run."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

import pytest
from module_utils.systems.redis_cluster.change.topology.migrate import (
    MIGRATE_SECONDS,
    MoveEndpoint,
    Pace,
    Progress,
    move_slot,
)
from module_utils.systems.redis_cluster.change.topology.reconcile import find_connection_errors
from module_utils.systems.redis_cluster.config.desired import DesiredTopology, Instance
from module_utils.systems.redis_cluster.read.resp import CommandError, Credentials
from module_utils.systems.redis_cluster.rules.model import View

SETSLOT_NODE = ("CLUSTER", "SETSLOT", 7, "NODE", "b")


class FakeMaster:
    """Answers like a master with some keys in the slot, and writes into a log that source and target share."""

    def __init__(self, name: str, log: list[tuple[Any, ...]], keys: Sequence[str] = (), error: str = "") -> None:
        self.name = name
        self.log = log
        self.keys = list(keys)
        self.error = error
        self.credentials = Credentials()
        self.address = "192.0.2.2:7000"

    def call(self, *command: Any, **_options: Any) -> Any:
        self.log.append((self.name, *command))
        if command[1] == "GETKEYSINSLOT":
            batch = self.keys[: command[3]]
            self.keys = self.keys[command[3] :]
            return batch
        if self.error and command == SETSLOT_NODE:
            raise CommandError(self.error)
        return "OK"

    def set_timeout(self, seconds: float) -> None:
        assert seconds > 2 * MIGRATE_SECONDS


def run_move(error: str = "", target_error: str = "") -> list[tuple[Any, ...]]:
    log: list[tuple[Any, ...]] = []
    source: Any = FakeMaster("a", log, ["k1", "k2", "k3"], error)
    target: Any = FakeMaster("b", log, error=target_error)
    progress = Progress()
    move_slot(7, MoveEndpoint("a", source), MoveEndpoint("b", target), Pace(batch_keys=2), progress, keep_dir="")
    assert progress.keys == 3
    return log


def test_a_slot_is_reassigned_when_it_is_empty_and_on_the_target_first() -> None:
    log = [command for command in run_move() if command[1] == "CLUSTER"]
    assert log[:2] == [
        ("b", "CLUSTER", "SETSLOT", 7, "IMPORTING", "a"),
        ("a", "CLUSTER", "SETSLOT", 7, "MIGRATING", "b"),
    ]
    assert {command[2] for command in log[2:-2]} == {"GETKEYSINSLOT"}
    assert log[-2:] == [("b", *SETSLOT_NODE), ("a", *SETSLOT_NODE)]


@pytest.mark.parametrize(
    "error", ["ERR Please use SETSLOT only with masters.", "UNBLOCKED force unblock from blocking"]
)
def test_a_source_that_has_become_a_replica_meanwhile_is_no_failure(error: str) -> None:
    assert run_move(error)[-1] == ("a", *SETSLOT_NODE)


def test_any_other_error_of_the_source_fails_the_move() -> None:
    for options in ({"error": "ERR Unknown node b"}, {"target_error": "UNBLOCKED force unblock from blocking"}):
        with pytest.raises(CommandError):
            run_move(**options)


def test_a_copy_that_an_interrupted_move_left_is_replaced() -> None:
    assert ["REPLACE" in command for command in run_move() if command[1] == "MIGRATE"] == [True, True]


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
    declare_topology: Any, is_down: bool, is_absent: bool, absent_is_fine: bool, stops: bool
) -> None:
    desired: DesiredTopology = declare_topology("aabbcc")
    first = desired.instances[0]
    instance = Instance(**{**vars(first), "is_down": is_down})

    def make_view(declared_instance: Optional[Instance]) -> View:
        return View(first.address, first.name, declared_instance, error="connection refused", is_absent=is_absent)

    assert find_connection_errors([make_view(instance)], absent_is_fine=absent_is_fine) == (
        ["connection refused"] if stops else []
    )
    assert find_connection_errors([make_view(None)], absent_is_fine=absent_is_fine) == []
