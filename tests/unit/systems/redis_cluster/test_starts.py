# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts that need consent: keys are compared by name, and none is discarded without a step in the plan."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from module_utils.systems.redis_cluster.change.instance import data
from module_utils.systems.redis_cluster.change.instance.data import describe_member
from module_utils.systems.redis_cluster.change.instance.snapshot import LoadError
from module_utils.systems.redis_cluster.change.starts import DataHolder, plan_starts
from module_utils.systems.redis_cluster.config.keys import MAX_LISTED_KEYS, format_keys

LONG_RUNNING = {"is_stopped": False, "uptime": 900}


def make_holder(name: str, numbers: Iterable[int], **changes: Any) -> DataHolder:
    """Return a stopped member of the shard of m and r. All its keys are in one slot."""
    data: Any = {
        **describe_member(()), "id": name, "ranges": "0-16383", "epoch": 1, "age": 60,
        "master_id": "m" if name == "r" else "", "shard_ids": ["m" if name == "r" else "r"],
        "keys": format_keys(f"{{tag}}{number}" for number in numbers), **changes,
    }  # fmt: skip
    return DataHolder(name, f"{name}:7000", data)


def test_keys_are_compared_by_name_and_not_by_count() -> None:
    holders = [make_holder("m", [1, 2, 5, 6]), make_holder("r", [1, 2, 3])]
    assert "r has 1 keys that m lacks" in plan_starts(holders, []).errors[0]
    starts = plan_starts(holders, ["lose_data"])
    assert ([step.action for step in starts.rows], starts.backed_up) == (["discard 1 keys, keep a copy"], {"r"})
    assert plan_starts([holders[0], make_holder("r", [1, 2, 5])], []).errors == []


def test_a_slot_with_too_many_keys_is_compared_as_a_whole() -> None:
    numbers = range(MAX_LISTED_KEYS + 2)
    assert len(format_keys(f"{{tag}}{number}" for number in numbers)) < 30
    assert plan_starts([make_holder("m", numbers), make_holder("r", reversed(numbers))], []).errors == []
    (error,) = plan_starts([make_holder("m", [*numbers[1:], -1, -2]), make_holder("r", numbers)], []).errors
    assert f"r has up to {len(numbers)} keys that m lacks" in error
    assert plan_starts([make_holder("m", numbers[1:], **LONG_RUNNING), make_holder("r", numbers)], []).errors == []


def test_a_former_master_gives_up_keys_only_with_consent() -> None:
    holders = [make_holder("m", [1, 2]), make_holder("r", [1], master_id="", epoch=2, **LONG_RUNNING)]
    assert "m has 1 keys that r lacks" in plan_starts(holders, []).errors[0]
    assert plan_starts(holders, ["lose_data"]).backed_up == {"m"}


def test_keys_that_cannot_be_read_need_consent() -> None:
    unreadable_replica = make_holder("r", [], error="No space left on device")
    assert "its own keys cannot be read" in plan_starts([make_holder("m", [1]), unreadable_replica], []).errors[0]
    assert plan_starts([make_holder("m", [1], **LONG_RUNNING), unreadable_replica], []).errors == []


@pytest.mark.parametrize(
    ("replicas", "refusal"),
    [([make_holder("r", [1])], "and its newer values"), ([], "Bring the replica back first")],
)
def test_a_master_that_has_lost_writes_does_not_start_before_its_replica(
    replicas: list[DataHolder], refusal: str
) -> None:
    assert refusal in plan_starts([make_holder("m", [1], has_lost_writes=True), *replicas], []).errors[0]
    assert plan_starts([make_holder("m", [1]), *replicas], []).errors == []


def test_a_replica_without_its_nodes_conf_does_not_count_as_absent() -> None:
    replica = make_holder("r", [1], id="", master_id="", shard_ids=[], ranges="", has_damaged_nodes_conf=True)
    starts = plan_starts([make_holder("m", [], has_lost_writes=True), replica], [])
    assert (starts.errors, starts.rows[0].reason) == ([], "it is damaged. Its 1 keys need merge_keys or lose_data")


@pytest.mark.parametrize(
    ("master", "replica", "backed_up"),
    [({}, LONG_RUNNING, {"r"}), ({}, {}, {"r"}), (LONG_RUNNING, {}, set()), ({}, {"master_id": "", "epoch": 2}, {"m"})],
)
def test_values_that_may_be_newer_are_copied(master: Any, replica: Any, backed_up: set[str]) -> None:
    starts = plan_starts([make_holder("m", [1, 2], **master), make_holder("r", [1, 2], **replica)], [])
    assert (starts.errors, starts.backed_up, {step.node for step in starts.rows}) == ([], backed_up, backed_up)


@pytest.mark.parametrize("error", [OSError("No space left on device"), LoadError("Out Of Memory")])
def test_a_takeover_needs_consent_if_the_readable_keys_could_not_be_counted(tmp_path: Path, error: Exception) -> None:
    (tmp_path / "appendonly.aof").touch()
    config = mock.Mock(get={"dir": str(tmp_path), "appendonly": "yes"}.get, find_all=lambda _name: [])
    with mock.patch.object(data, "serve_files", side_effect=[LoadError("Bad file format"), error, error]):
        master = data.read_stopped_data("redis-server", "redis", config)
    replica = data.describe_member(())
    master.update({"id": "m", "ranges": "0-16383"})
    replica.update({"id": "r", "ranges": "0-16383", "master_id": "m", "keys": format_keys(["key"])})
    (refusal,) = plan_starts([DataHolder("m", "a:1", master), DataHolder("r", "b:1", replica)], ["takeover"]).errors
    assert str(error) in refusal


@pytest.mark.parametrize("replica_keys", [[1], [1, 2, 3, 4], [1, 4], range(MAX_LISTED_KEYS + 2)])
def test_a_rollback_starts_from_snapshots_between_which_clients_wrote(replica_keys: Iterable[int]) -> None:
    master = make_holder("m", [1, 2, 3], is_rollback_snapshot=True)
    starts = plan_starts([master, make_holder("r", replica_keys, is_rollback_snapshot=True)], [])
    assert (starts.errors, starts.backed_up, starts.promoted) == ([], {"r"}, [])


@pytest.mark.parametrize(("master", "replica"), [(True, False), (False, True)])
def test_one_snapshot_alone_is_no_rollback(master: bool, replica: bool) -> None:
    holders = [
        make_holder("m", [1], is_rollback_snapshot=master),
        make_holder("r", [1, 2], is_rollback_snapshot=replica),
    ]
    assert "the replica r would copy it" in plan_starts(holders, []).errors[0]


@pytest.mark.parametrize("empty_files", [[], ["appendonly.aof"]])
def test_a_rollback_without_a_snapshot_needs_consent(tmp_path: Path, empty_files: list[str]) -> None:
    for name in [*empty_files, data.ROLLBACK_MARK]:
        (tmp_path / name).touch()
    config = mock.Mock(get={"dir": str(tmp_path)}.get, find_all=lambda _name: [])
    found = data.read_stopped_data("redis-server", "root", config)
    master, replica = (make_holder(name, [], error=found["error"], is_damaged=found["is_damaged"]) for name in "mr")
    refusal = plan_starts([master, replica], []).errors[0]
    assert "its snapshot for the rollback is missing or empty" in refusal
    assert "If not, cancel the rollback" in refusal
    assert plan_starts([master, replica], ["lose_data"]).errors == []
    assert plan_starts([make_holder("m", [1]), replica], []).errors == []

    data.prepare_files(config, ["remove_data"])
    assert not data.read_stopped_data("redis-server", "root", config)["error"], "a start ends the rollback"


@pytest.mark.parametrize("replicas", ["r", "rs"])
def test_a_rollback_without_the_directory_of_a_master_needs_consent_before_any_start(replicas: str) -> None:
    holders = [DataHolder("m", "m:7000", describe_member(()))]
    holders += [
        make_holder(name, [1], master_id="m", master_address="m:7000", is_rollback_snapshot=True) for name in replicas
    ]
    (refusal,) = plan_starts(holders, []).errors
    assert "[takeover] goes back to the snapshot of its replica" in refusal
    starts = plan_starts(holders, ["takeover"])
    assert (starts.errors, [step.action for step in starts.rows].count("promote a replica without a vote")) == ([], 1)


def test_advice_keeps_the_repairs_that_are_allowed_already() -> None:
    holders = [make_holder("m", []), make_holder("r", [1])]
    assert (
        plan_starts(holders, ["start_stopped"]).errors[0].endswith("repair-loses-data. Keep start_stopped in the list")
    )
    assert plan_starts(holders, []).errors[0].endswith("-e ha_accept=repair-loses-data")
