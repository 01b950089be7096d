# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order in which heartbeat and keepalived go back. n1 is the holder."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.pipeline.plan import list_rows
from module_utils.pipeline.transaction.interface import Situation, WayBack
from module_utils.pipeline.transaction.vip_way_back import plan_way_back
from role_tasks import list_way_back_tasks

UNIT = "daemon.service"
RUNNING = {"is_active": True, "is_enabled": True}
STOPPED = {"is_active": False, "is_enabled": False}
RELOAD, RESTART, START = (f"restore files, and {action}" for action in ("reload", "restart", "start"))


def differ(action: str = "reload", *, before: Any = RUNNING, now: Any = RUNNING, **more: Any) -> Any:
    details = {"service_name": "daemon", "daemon_paths": ["/conf"], "action": action, "peer_wait_s": 30}
    details |= {key: more.pop(key, False) for key in ("must_agree", "is_upgrade", "changes_interface")}
    details["revoking_paths"] = more.pop("revoking_paths", [])
    units = {"former_units": {UNIT: before}, "units": {UNIT: now}}
    return {"details": details, "changed": ["/conf"], "kernel_settings": [], "is_undoing": False, **units, **more}


def plan(
    *, lost: Any = (), has_outage: bool = False, ready: Any = (), restarting: Any = (), **differences: Any
) -> WayBack:
    situation: Any = Situation(None, differences, lost, has_outage, "daemon")  # type: ignore[arg-type]
    way_back = plan_way_back(situation, {"n1": ["web"], "n2": [], "n3": []}, ready, restarting)
    for role in ("heartbeat", "keepalived"):
        list_way_back_tasks(role, way_back.steps)
    return way_back


def list_steps(way_back: WayBack) -> list[tuple[str, str]]:
    return [(row.node, row.action) for row in list_rows(way_back.steps)]


def test_a_node_that_the_run_has_not_reached_is_left_alone() -> None:
    assert list_steps(plan(n1=differ(changed=[]), n2=differ())) == [("n2", RELOAD)]


def test_a_file_that_the_daemon_does_not_load_needs_no_reload() -> None:
    assert list_steps(plan(n1=differ("restart", changed=["/script"]))) == [("n1", "restore files")]


@pytest.mark.parametrize("has_outage", [False, True])
def test_the_holder_restarts_last_and_waits_for_the_standby_only_while_it_serves(has_outage: bool) -> None:
    way_back = plan(n1=differ("restart"), n2=differ("restart"), has_outage=has_outage)
    assert list_steps(way_back) == [("n2", RESTART), ("n1", RESTART)]
    assert [step.host for step in way_back.steps if step.phase.key == "watch"] == ["n2"] * (not has_outage)


def test_the_last_node_that_serves_is_not_stopped() -> None:
    way_back = plan(n1=differ("restart"), lost=["n2"])
    assert (way_back.steps, list(way_back.left)) == ([], ["n1"])
    assert list_steps(plan(n1=differ(), lost=["n2"])) == [("n1", RELOAD)]
    assert list_steps(plan(n1=differ("restart"), lost=["n2"], ready=["n3"])) == [("n1", RESTART)]
    assert list_steps(plan(n1=differ(), lost=["n2"], has_outage=True, restarting=["n1"])) == [("n1", RESTART)]


def test_a_daemon_that_starts_without_its_peer_gets_the_time_that_it_waits_for_it() -> None:
    crashed = differ("restart", now=STOPPED)
    assert plan(n2=crashed, lost=["n1"], has_outage=True).wait_s == 30
    assert plan(n1=differ(changed=[]), n2=crashed).wait_s == 0
    assert plan(n1=differ("restart"), lost=["n2"]).wait_s == 0


def test_a_lone_node_cannot_show_that_its_new_interface_serves() -> None:
    holder = differ("restart", changes_interface=True)
    assert list_steps(plan(n1=holder, lost=["n2"])) == [("n1", RESTART)]
    # n2 could not take over, but it has been served as a client.
    assert list(plan(n1=holder, n2=differ(changed=[])).left) == ["n1"]


@pytest.mark.parametrize(("changed_on_n1", "restored"), [(["/conf", "/keys"], ["/conf"]), ([], ["/conf", "/keys"])])
def test_a_key_returns_only_while_a_node_still_has_it(changed_on_n1: list[str], restored: list[str]) -> None:
    way_back = plan(
        n1=differ(changed=changed_on_n1, revoking_paths=["/keys"]),
        n2=differ(changed=["/conf", "/keys"], revoking_paths=["/keys"]),
    )
    assert way_back.steps[0].arguments["paths"] == restored


def test_a_new_member_stops_and_a_crashed_one_starts() -> None:
    way_back = plan(n2=differ("restart", now=STOPPED), n3=differ("start", before=STOPPED))
    assert list_steps(way_back) == [("n2", START), ("n3", "stop, and restore files")]


def test_nodes_that_would_not_hear_each_other_never_run_side_by_side() -> None:
    way_back = plan(n1=differ(must_agree=True), n2=differ(must_agree=True))
    assert list_steps(way_back) == [("n2", "stop"), ("n1", RELOAD), ("n2", START)]


def test_they_keep_the_change_while_a_lost_node_may_come_back_with_it() -> None:
    way_back = plan(n1=differ(must_agree=True), n2=differ(must_agree=True), lost=["n3"], has_outage=True)
    assert (way_back.steps, set(way_back.left)) == ((), {"n1", "n2"})


def test_no_node_is_touched_after_harm_from_an_upgrade() -> None:
    way_back = plan(n1=differ("restart", changed=["/script"], is_upgrade=True), n2=differ("restart", is_upgrade=True))
    assert (way_back.steps, list(way_back.left)) == ((), ["n2"])
