# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the states that the side effects have recorded."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest


def read_record(proof: Path, name: str) -> Any:
    record = json.loads((proof / f"{name}.record.json").read_text())
    assert record, name
    return record


@pytest.mark.parametrize("rerun", ["drills_rerun", pytest.param("reload_rerun", marks=pytest.mark.full_list)])
def test_a_second_run_moves_nothing(proof: Path, rerun: str) -> None:
    for before, after in zip(read_record(proof, f"{rerun}_before"), read_record(proof, f"{rerun}_after")):
        assert after["resources"] == before["resources"]
        assert after["problems"] == []


@pytest.mark.full_list
def test_an_undeclared_resource_keeps_running(proof: Path) -> None:
    for state in read_record(proof, "undeclared_resource"):
        assert state["resources"]["by-hand"]["active"]


@pytest.mark.full_list
@pytest.mark.parametrize("record", ["resources_removed", "objects_removed"])
def test_the_full_scope_leaves_only_the_declared_resources(proof: Path, record: str) -> None:
    for state in read_record(proof, record):
        assert sorted(state["resources"]) == ["power", "steadfast-link-eth0", "web-server", "web-vip"]
        assert state["problems"] == []


@pytest.mark.full_list
def test_the_second_fence_level_is_used_when_the_first_fails(proof: Path) -> None:
    log = read_record(proof, "fence_levels")["log"]
    assert re.search("using power-first returned (?!0)", log)
    assert "using power returned 0" in log


@pytest.mark.full_list
def test_a_patch_is_retried_and_no_change_of_another_writer_is_lost(proof: Path) -> None:
    record = read_record(proof, "concurrent_writer")
    assert record["change"]["attempts"] > 1
    assert record["attributes"] == ["25", "1"]


@pytest.mark.full_list
def test_a_rotation_renews_key_tokens_and_password(proof: Path) -> None:
    hashes = read_record(proof, "rotation")
    for before, after in zip(hashes["before"], hashes["after"]):
        assert set(after).isdisjoint(before)
    assert len({key for key, _tokens, _password in hashes["after"]}) == 1


@pytest.mark.full_list
def test_resources_are_unmanaged_in_maintenance_mode(proof: Path) -> None:
    for state in read_record(proof, "maintenance"):
        assert state["maintenance_mode"]
        assert not state["resources"]["web-server"]["managed"]


@pytest.mark.full_list
def test_a_removed_node_is_no_longer_a_member(proof: Path) -> None:
    for state in read_record(proof, "node_removed"):
        assert sorted(state["nodes"]) == ["node1", "node2"]
        assert state["problems"] == []


@pytest.mark.full_list
def test_a_failed_service_restarts_in_place_and_stays_after_its_move(proof: Path) -> None:
    record = read_record(proof, "migration_threshold")
    nodes = {moment: resources["web-server"]["nodes"] for moment, resources in record.items()}
    assert nodes["once"] == nodes["before"]
    assert nodes["after_expiry"] == nodes["twice"]
    assert record["after_expiry"]["web-vip"]["nodes"] == nodes["twice"]
