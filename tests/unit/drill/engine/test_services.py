# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The standard series breaks the user's service, and says what it has not tried."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

import pytest
from drill_world import PROFILE, VIP, World
from module_utils.drill.engine.controller import find_failure
from module_utils.drill.engine.series import group_steps
from module_utils.drill.engine.types import Reply, Request
from module_utils.drill.profile import Bound, Effect, Profile
from module_utils.drill.report.formatting import describe_not_tried

OTHER = "192.0.2.20"
PING: Any = {"name": "ping", "kind": "icmp", "target": VIP}
PAGE: Any = {"name": "page", "kind": "http", "target": VIP, "port": 80}
BOUNDS = {**PROFILE.bounds["n1"], Effect.SERVICE: Bound(8000, "the check")}
WEB = replace(PROFILE, probes=[PING, PAGE], files={}, vip=VIP, watched=[], bounds={"n1": BOUNDS})
SECOND = replace(WEB, holder="n2", vip=OTHER, probes=[{**PAGE, "target": OTHER}], bounds={"n2": BOUNDS})
ACTIVE = "ha.service\nnginx.service\nshop.service\ndocker.service\n"


@dataclass
class Site(World):
    profile: Profile = WEB
    #: address, port and unit
    sockets: Sequence[tuple[str, int, str]] = (("*", 80, "nginx"),)
    #: the number of the measurement after which the client is not served, and what the nodes show then
    unserved: int = 0
    inspection: Mapping[str, tuple[list[str], str]] = field(default_factory=dict)
    latencies_ms: Mapping[str, float] = field(default_factory=dict)

    def answer(self, host: str, request: Request) -> Reply:
        reply = super().answer(host, request)
        commands = (request.node or {}).get("commands", {})
        if "units" in commands:
            reply.node["outputs"]["units"] = {"code": 0, "text": ACTIVE}
            reply.node["sockets"] = [{"address": at, "port": port, "units": [unit]} for at, port, unit in self.sockets]
        if "state" in commands:
            addresses, state = self.inspection.get(host, ([], "active"))
            reply.node = {"addresses": addresses, "outputs": {"state": {"code": 0, "text": state}}}
        if request.probe and request.probe["state"] == "tried":
            reply.probe["latencies_ms"] = dict(self.latencies_ms)
        if request.probe and request.probe["state"] == "collected" and request.probe["run_id"] == f"t-{self.unserved}":
            reply.probe["problems"] = {"page": "connection refused"}
            self.verdicts = ["fail"]
        return reply

    def list_service_faults(self) -> list[tuple[str, str, str]]:
        faults = [(fault["kind"], fault["target"], fault["options"].get("unit")) for fault in self.list_faults()]
        return [fault for fault in faults if fault[2] not in (None, "ha.service")]

    def describe_gaps(self) -> str:
        return " ".join(describe_not_tried([report["not_tried"] for report in self.list_reports()]))

    def list_probes(self, state: str) -> list[Any]:
        return [
            request.probe["probes"] for _host, request in self.requests if (request.probe or {}).get("state") == state
        ]


def test_the_service_is_stopped_and_frozen_before_the_node_is_lost() -> None:
    site = Site()
    assert not find_failure(site.play())
    assert [report["fault"]["kind"] for report in site.list_reports()][3:6] == ["service_stop", "freeze", "isolate"]
    assert site.list_service_faults() == [("service_stop", "n1", "nginx.service"), ("freeze", "n1", "nginx.service")]
    assert site.list_reports()[4]["budgets"]["page"]["outage_ms"] == 8000
    assert not site.faults
    assert "health check" not in site.describe_gaps()
    assert "a frozen daemon, a power loss" in site.describe_gaps()


def test_the_plan_names_the_unit_and_needs_no_consent_for_its_freeze() -> None:
    site = Site(replace(WEB, data_risk="two nodes write"))
    failure = find_failure(site.play(may_break=False))
    assert f"The service at {VIP} is nginx.service, which has port 80." in site.screen
    assert ("drill-destroys-data:isolate" in failure, "freeze" in failure, site.list_faults()) == (True, False, [])


@pytest.mark.parametrize(
    ("sockets", "watched", "named", "unit"),
    [
        pytest.param([("*", 80, "nginx")], ["shop"], "", "nginx", id="the port goes first"),
        pytest.param([("*", 80, "nginx"), (VIP, 80, "shop")], [], "", "shop", id="bound to the VIP"),
        pytest.param([("127.0.0.1", 80, "nginx")], ["systemd:shop"], "", "shop", id="not at the VIP"),
        pytest.param([("*", 80, "docker")], ["nginx", "shop.service", "curl"], "", "shop", id="behind Docker"),
        pytest.param([("*", 80, "nginx")], None, "shop", "shop", id="named"),
    ],
)
def test_the_unit_is_found(sockets: Any, watched: Any, named: str, unit: str) -> None:
    site = Site(replace(WEB, watched=watched), sockets=sockets)
    site.play(vip_unit=named)
    assert {fault[2] for fault in site.list_service_faults()} == {f"{unit}.service"}
    # Only the port shows that clients need this unit.
    assert bool(site.list_reports()[3]["doubt_without_outage"]) == ("which has port 80" not in site.screen)


@pytest.mark.parametrize(
    ("profile", "unit", "advice"),
    [
        pytest.param(WEB, "ha", "drill_vip_unit=UNIT", id="a child of the cluster"),
        pytest.param(WEB, "docker", "drill_vip_unit=UNIT", id="Docker"),
        pytest.param(replace(WEB, watched=None), "nginx", "If nginx.service ends", id="no check"),
        pytest.param(replace(WEB, watched=["nginx"], probes=[PING]), "nginx", "ha_client_ports", id="only ping"),
    ],
)
def test_a_check_that_cannot_be_tried_is_named_in_plan_and_report(profile: Profile, unit: str, advice: str) -> None:
    site = Site(profile, sockets=[("*", 80, unit)])
    assert not find_failure(site.play())
    assert site.list_service_faults() == []
    for text in (site.screen, site.describe_gaps()):
        assert text.count("the health check was not tried") == 1
        assert advice in text


def test_a_connection_proves_nothing_about_a_frozen_service() -> None:
    profile = replace(WEB, probes=[{**PAGE, "kind": "tcp"}])
    site = Site(profile)
    site.play()
    assert [fault[0] for fault in site.list_service_faults()] == ["service_stop"]
    assert "not tried with nginx.service frozen" in site.describe_gaps()
    site = Site(profile)
    site.play(drills=group_steps([{"fault": "freeze", "target": "holder", "options": {"unit": "nginx"}}]))
    assert list(site.list_reports()[0]["unasked"]) == ["nginx"]


def test_the_series_of_a_user_gets_no_step_and_counts_for_what_it_plays() -> None:
    site = Site()
    site.play(drills=group_steps([{"fault": "service_stop", "target": "holder", "options": {"unit": "nginx"}}]))
    assert len(site.list_faults()) == 1
    assert ("stopped" in site.describe_gaps(), "nginx.service frozen" in site.describe_gaps()) == (False, True)
    assert "a clean stop" in site.describe_gaps()


def test_each_vip_is_asked_while_its_own_holder_is_broken() -> None:
    site = Site(replace(WEB, other_vips=[OTHER]), other_profiles={OTHER: SECOND})
    assert not find_failure(site.play())
    assert [fault[1] for fault in site.list_service_faults()] == ["n1", "n1", "n2", "n2"]
    assert [probes[-1]["target"] for probes in site.list_probes("started")][4:8] == [VIP, OTHER, OTHER, VIP]
    assert "health check" not in site.describe_gaps()


def test_a_vip_that_the_client_does_not_reach_is_left_out() -> None:
    unanswered = {"localhost": {f"page-at-{OTHER}": "no route"}}
    site = Site(replace(WEB, other_vips=[OTHER]), other_profiles={OTHER: SECOND}, unanswered=unanswered)
    assert site.play().client == "localhost"
    assert [fault[1] for fault in site.list_service_faults()] == ["n1", "n1"]
    assert f"At {OTHER}, the health check was not tried: no route" in site.describe_gaps()


@pytest.mark.parametrize(
    ("watched", "step", "inspection", "cause"),
    [
        ([], 4, {"n1": ([VIP], "inactive")}, "Repair the check: it has to ask nginx.service"),
        (["shop"], 4, {"n1": ([VIP], "inactive")}, "watches shop.service, but clients use nginx.service at port 80"),
        (["nginx"], 5, {"n1": ([VIP], "active")}, "Add a health check that waits for an answer"),
        ([], 2, {"n2": ([], "failed")}, "nginx.service does not start on n2"),
        ([], 4, {"n2": ([VIP], "active")}, "has moved to n2, but nginx.service does not serve it there"),
    ],
)
def test_the_failure_names_its_cause(watched: Any, step: int, inspection: Any, cause: str) -> None:
    site = Site(replace(WEB, watched=watched), unserved=step, inspection=inspection)
    failure = find_failure(site.play())
    assert cause in failure
    assert cause in site.list_reports()[step - 1]["failure"]
    assert ("accept" in failure, site.faults) == (False, {})
    assert ("nginx.service frozen" in site.describe_gaps()) == (step == 4)


def test_a_game_day_has_these_drills_and_goes_on_with_them() -> None:
    first = Site(verdicts=["pass", "fail"])
    progress = first.play(is_gameday=True, seed="7").progress
    assert progress
    order = list(progress["order"])
    finished = Site().play(id="u", is_gameday=True, progress=progress).progress
    assert finished
    assert (len(order), finished["done"], finished["order"]) == (5, order, order)


def test_a_slow_page_is_asked_seldom_and_its_budget_allows_for_that() -> None:
    site = Site(latencies_ms={"page": 300, "ping": 300})
    site.play()
    assert site.list_probes("tried")[0][1]["interval_ms"] == 1000
    assert [probe.get("interval_ms") for probe in site.list_probes("started")[0]] == [None, 600]
    assert [budget["outage_ms"] for budget in site.list_reports()[0]["budgets"].values()] == [200, 800]


@pytest.mark.parametrize(("own", "interval"), [({}, 400), ({"interval_ms": 50}, 50)])
def test_a_command_is_timed_only_in_a_confirmed_drill_and_may_lose_no_write(own: Any, interval: int) -> None:
    probe = {"name": "rows", "kind": "command", "command": ["write"], "read_command": ["read"], **own}
    site = Site(latencies_ms={"rows": 80})
    site.play(probes=[probe], client="n3", may_break=False)
    assert site.list_probes("tried") == []
    site.play(probes=[probe], client="n3")
    assert site.list_probes("started")[0][0]["interval_ms"] == interval
    assert site.list_reports()[0]["budgets"]["rows"]["lost_writes"] == 0


def test_with_a_generous_budget_the_auto_heal_timer_does_not_pass_for_a_check() -> None:
    site = Site()
    site.play(budgets={"*": 90_000})
    [stop] = [fault for fault in site.list_faults() if fault["id"] == "t-4"]
    [collect] = [entry.probe for _host, entry in site.requests if entry.probe and entry.probe["run_id"] == "t-4"][1:]
    assert 90 < collect["timeout"] < stop["max_seconds"] - 15


def test_a_failed_start_is_named_also_if_the_auto_heal_timer_has_ended_the_outage() -> None:
    whole = Site()
    whole.play()
    settling = [number for number, (_host, entry) in enumerate(whole.requests) if entry.state and entry.state.absent]
    site = Site(failing=settling[2], inspection={"n2": ([], "failed")})
    assert "nginx.service does not start on n2" in find_failure(site.play())
