# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the states that record.yml saved during the side effects."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest

NODES = ("node1", "node2", "node3")


def read_record(proof: Path, name: str) -> Any:
    return json.loads((proof / f"{name}.record.json").read_text())


@pytest.mark.parametrize("name", NODES)
@pytest.mark.parametrize("rerun", ["drills_rerun", pytest.param("gameday_rerun", marks=pytest.mark.full_list)])
def test_a_run_after_failovers_moves_and_restarts_nothing(proof: Path, rerun: str, name: str) -> None:
    before = read_record(proof, f"{rerun}_before")[name]
    after = read_record(proof, f"{rerun}_after")[name]
    assert after["held_here"] == before["held_here"]
    assert after["pid"] == before["pid"]


@pytest.mark.full_list
@pytest.mark.parametrize("name", NODES)
def test_refusals_do_not_affect_the_daemon(proof: Path, name: str) -> None:
    before = read_record(proof, "refusals_before")[name]
    after = read_record(proof, "refusals_after")[name]
    assert after["held_here"] == before["held_here"]
    assert after["pid"] == before["pid"]
    assert after["instances"]["web"]["last_transition"] == before["instances"]["web"]["last_transition"]


@pytest.mark.full_list
def test_keepalived_accepts_the_lvs_configuration_except_for_the_wrong_keyword(proof: Path) -> None:
    errors = [line for line in read_record(proof, "lvs_error").splitlines() if line.startswith("- ")]
    assert errors
    for error in errors:
        assert re.search(r"does not accept this. Unknown keyword 'no_such_keyword'.$", error)


@pytest.mark.full_list
def test_a_drained_master_holds_nothing_and_is_healthy(proof: Path) -> None:
    [master] = [name for name, state in read_record(proof, "before_drain").items() if "web" in state["held_here"]]
    state = read_record(proof, "drained")[master]
    assert state["running"]
    assert state["is_in_maintenance"]
    assert state["held_here"] == []
    assert state["problems"] == []


@pytest.mark.full_list
def test_the_daemon_uses_the_file_that_replaced_a_hand_written_one(proof: Path) -> None:
    state = read_record(proof, "replaced")["node3"]
    assert state["config_file"] == "/etc/keepalived/keepalived.conf"
    assert state["held_here"] == ["VI_1"]


@pytest.mark.full_list
@pytest.mark.parametrize("name", NODES)
@pytest.mark.parametrize(("record", "vip_count"), [("vip_added", 2), ("vip_removed", 1)])
def test_a_synchronized_reload_changes_only_the_vips(proof: Path, record: str, vip_count: int, name: str) -> None:
    before = read_record(proof, "before_new_vip")[name]
    after = read_record(proof, record)[name]
    assert len(after["instances"]["balancer"]["addresses"]) == vip_count
    assert after["problems"] == []
    assert after["pid"] == before["pid"]
    assert after["held_here"] == before["held_here"]
    # A reload resets last_transition, so that value cannot be compared.
    assert after["instances"]["balancer"]["became_master"] == before["instances"]["balancer"]["became_master"]
