# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the fault matrix, its records, and its page."""

from __future__ import annotations

import json
import os
from dataclasses import replace
from pathlib import Path

import pytest
from steadfast_matrix.cells import IDLE, SYSTEMS, list_cells, list_loaded_cells
from steadfast_matrix.cluster import SharedCluster, make_example
from steadfast_matrix.judge import list_failures
from steadfast_matrix.limits import LIMITS, Limit, find_limit, list_all_cells
from steadfast_matrix.page import PAGE, README, format_range, format_result, render_page, render_readme
from steadfast_matrix.play import _list_arguments
from steadfast_matrix.records import RECORDS, Record, Step, load_records, save_record
from steadfast_matrix.watch import read_holdings

CELLS = {cell.name: cell for cell in list_cells(SYSTEMS["keepalived"])}
POWER = CELLS["power/serving"]
LIMITED = CELLS["partition/serving"]
GOOD: Step = {
    "verdict": "pass",
    "outage_ms": 3400,
    "budget_ms": 3800,
    "has_recovered": True,
    "reasons": [],
    "lost_writes": 0,
}
LASTING: Step = {**GOOD, "verdict": "fail", "has_recovered": False, "reasons": ["page: had not come back"]}
LOAD = {"answers": 9, "failures": 0, "gap_ms": 100, "slowest_ms": 100, "lost": 0}
RED = {"is_green": False, "message": "web1 does not answer at port 80. Check its firewall"}


def make_record(**changes: object) -> Record:
    record = {"date": "", "machine": "", "target": "web1", "steps": [GOOD], "error": "", "twice_ms": {}}
    return {**record, "verify_during": None, "verify_after": {"is_green": True, "message": ""}, **changes}


def test_a_cell_within_its_budget_holds_also_with_a_hand_over() -> None:
    record = make_record(twice_ms={"192.0.2.10": 120})
    assert list_failures(POWER, record) == []
    assert format_result(POWER, record) == "3.4 s (3.8)"


@pytest.mark.parametrize(
    ("changes", "failure"),
    [
        ({"steps": [{**GOOD, "verdict": "fail", "reasons": ["over the budget"]}]}, "over the budget"),
        ({"steps": [GOOD, {**GOOD, "verdict": "inconclusive", "reasons": ["too busy"]}]}, "at its end: too busy"),
        ({"steps": [{**GOOD, "verdict": "measured"}]}, "no budget"),
        ({"steps": [], "error": "no client"}, "nothing was measured: no client"),
        ({"error": "could not be healed"}, "could not be healed"),
        ({"error": "The cluster did not settle"}, "did not settle"),
        ({"twice_ms": {"192.0.2.10": 900}}, "two nodes had 192.0.2.10"),
        ({"twice_ms": {"nginx.service": 100}}, "two nodes had nginx.service"),
        ({"verify_after": RED}, "red after the heal"),
    ],
)
def test_each_rule_fails_a_cell(changes: dict[str, object], failure: str) -> None:
    record = make_record(**changes)
    assert failure in "".join(list_failures(POWER, record))
    assert "FAILED" in format_result(POWER, record)


def test_a_limit_excuses_the_outage_but_not_a_green_verify_and_not_the_remedy(monkeypatch: pytest.MonkeyPatch) -> None:
    limit = Limit("keepalived", [LIMITED.name], "why", "remedy", "advice")
    monkeypatch.setattr("steadfast_matrix.limits.LIMITS", [limit])
    record = make_record(steps=[LASTING], verify_during=RED)
    assert list_failures(LIMITED, record) == []
    assert list_failures(replace(LIMITED, remedy=find_limit(LIMITED).remedy), record)
    assert list_failures(LIMITED, {**record, "verify_during": {"is_green": True, "message": ""}})
    assert list_failures(LIMITED, {**record, "verify_during": {**RED, "message": "something is wrong"}})
    assert list_failures(LIMITED, {**record, "verify_during": {**RED, "message": "something is wrong on web1"}})


def test_a_hiccup_holds_only_if_nothing_has_moved() -> None:
    cell = CELLS["router/serving"]
    assert format_result(cell, make_record(steps=[], moves=[])) == "nothing moves"
    assert "FAILED" in format_result(cell, make_record(steps=[], moves=["web2 has taken or lost 192.0.2.10"]))


@pytest.mark.parametrize(
    ("system", "changes", "failure"),
    [
        ("keepalived", {"gap_ms": 3900}, "over the budget"),
        ("tomcat", {"slowest_ms": 3900}, "over the budget"),
        ("elasticsearch", {"lost": 1}, "has lost 1"),
        ("redis_cluster", {"lost": 1}, "has lost 1"),
    ],
)
def test_what_the_load_has_seen_fails_a_cell(system: str, changes: dict[str, int], failure: str) -> None:
    stop = list_loaded_cells(SYSTEMS[system])[0]
    assert list_failures(stop, make_record(load=LOAD)) == []
    assert failure in "".join(list_failures(stop, make_record(load={**LOAD, **changes})))


def test_a_range_needs_all_its_runs_and_has_the_worse_of_drill_and_load() -> None:
    power = list_loaded_cells(SYSTEMS["keepalived"])[1]
    gaps = zip(power.list_runs(), (3000, 3700, 3500))
    records = {run.name: make_record(load={**LOAD, "gap_ms": gap_ms}) for run, gap_ms in gaps}
    assert format_range(power, records) == "3.4 to 3.7 s (3.8)"
    assert format_range(power, dict(list(records.items())[1:])) == "not run"


def test_each_limit_names_cells_that_exist() -> None:
    for limit in LIMITS:
        assert set(limit.cells) <= {cell.name for cell in list_cells(SYSTEMS[limit.system])}


def test_a_run_adds_to_the_records_of_the_one_before(tmp_path: Path) -> None:
    save_record(tmp_path, POWER, make_record())
    save_record(tmp_path, replace(POWER, node=IDLE), make_record(target="web2"))
    assert {name: record["target"] for name, record in load_records(tmp_path, "keepalived").items()} == {
        "power/serving": "web1",
        "power/idle": "web2",
    }


def test_loopback_is_no_holding() -> None:
    assert not read_holdings(os.getpid(), "") & {"127.0.0.1", "::1"}


@pytest.mark.parametrize("system", SYSTEMS)
def test_each_record_belongs_to_a_cell(system: str) -> None:
    assert set(load_records(RECORDS, system)) <= {cell.name for cell in list_all_cells(SYSTEMS[system])}


def test_the_page_is_what_the_records_say() -> None:
    assert PAGE.read_text(encoding="utf-8") == render_page(), "run make docs"
    assert README.read_text(encoding="utf-8") == render_readme(), "run make docs"


def test_the_matrix_only_names_its_faults_and_tunes_no_drill(tmp_path: Path) -> None:
    names = set()
    for system in SYSTEMS.values():
        for cell in list_all_cells(system):
            variables = json.loads(_list_arguments(make_example(cell), cell, tmp_path)[2])
            names.update(variables, *variables["drill_series"])
    assert names == {
        *("ha_system", "drill_confirm", "ha_accept", "drill_report_dir"),
        *("drill_power_off_command", "drill_power_on_command"),
        *("drill_series", "title", "fault", "target", "options", "from"),
    }


def test_a_cluster_is_shared_only_while_it_is_healthy(monkeypatch: pytest.MonkeyPatch) -> None:
    built = []
    monkeypatch.setattr("steadfast_matrix.cluster.build_cluster", built.append)
    monkeypatch.setattr("steadfast_examples.Example.remove", lambda _example: None)
    shared = SharedCluster()
    shared.take(POWER)
    shared.is_healthy = True
    shared.take(POWER)
    shared.take(LIMITED)
    assert built == [make_example(POWER), make_example(LIMITED)]


def test_a_cell_that_needs_a_repair_still_has_to_keep_its_budget_and_one_holder() -> None:
    cell = CELLS["service-kill/serving"]
    step: Step = {**GOOD, "verdict": "fail", "reasons": ["cluster: no node can take over"]}
    assert list_failures(cell, make_record(steps=[step], error="The reason is above.")) == []
    assert list_failures(cell, make_record(steps=[{**step, "reasons": [*step["reasons"], "page: too long"]}]))
    assert list_failures(cell, make_record(steps=[{**step, "outage_ms": 3900}]))
    assert list_failures(cell, make_record(steps=[step], twice_ms={"192.0.2.10": 600}))
