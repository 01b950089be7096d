# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From health checks, cloud addresses and notify scripts to keepalived.conf, and from their results to findings."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from checkup_world import build_clients
from keepalived_group import WEB, Group, parse
from module_utils.catalogue.rule import apply_rules
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.planning.vips import check_takeover, qualify_summary
from module_utils.systems.keepalived.config import calls, checks, timing
from module_utils.systems.keepalived.config.script_blocks import needs_homes
from module_utils.systems.keepalived.read.results import add_results, describe_unwatched
from module_utils.systems.keepalived.rules import results, runtime
from module_utils.systems.keepalived.rules.node import list_problems
from module_utils.systems.keepalived.system import KEEPALIVED

CLOUD = {"assign_command": "/bin/assign 'a + b'"}
URL = "http://127.0.0.1/a%20b?c=d"


@pytest.fixture(autouse=True)
def _results_dir(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(calls, "RESULTS_DIR", str(tmp_path))


def start(**keys: Any) -> Group:
    return Group(2, instances=[{**WEB, **keys}]).start()


def read(group: Group, host: str, failed: str = "", **result: object) -> Any:
    """Return the state of a node whose only script has this result."""
    document = parse(group.running[host])
    (call,) = (call for call in calls.list_calls(document) if call.section.value != "arp_check_web")
    if result:
        Path(call.result_path).write_text(json.dumps(result))
    state: Any = group.states[host]
    add_results(state, document, {failed: "keepalived_script"} if failed else {})
    state["problems"] = list_problems(state)
    return state


def judge(group: Group, *parts: str) -> Any:
    states = {host: {**state, "parts": ["runtime", *parts]} for host, state in group.states.items()}
    return apply_rules(results.RULES, collect_facts(KEEPALIVED, states))


def test_checks_reach_the_reader_as_they_were_written_and_have_no_privileges() -> None:
    instances = [{**WEB, "health_checks": [{"url": URL}, {"tcp": "5432"}, {"command": """/bin/x '"$a" #' ''"""}]}]
    document = parse(Group(2, instances=instances, script_user="root").render())
    assert checks.list_pages(document, "web") == [URL]
    assert checks.list_checked_ports(document, "web") == [80, 5432]
    call = calls.list_calls(document)[-1]
    assert (call.command, call.user, call.options["peers"]) == (["/bin/x", '"$a" #', ""], "nobody", "192.0.2.11")
    assert call.options["drain"] == checks.find_maintenance_file(document) != ""
    bounds = timing.compute_failover_bounds({"keepalived_instances": instances}, ["n1", "n2"])["web"]
    assert (
        bounds["check_fault"] - bounds["clean_stop"] == 1000 * checks.compute_delays(document, "web")["check"] == 7500
    )


def test_a_node_is_not_ready_until_its_check_has_passed() -> None:
    group = start(health_checks=[{"tcp": "80"}])
    assert "has not passed yet" in read(group, "n2")["problems"][0]
    assert read(group, "n2", error="exit code 1", counts_from=30)["problems"]
    assert not read(group, "n2", error="", counts_from=0)["problems"]
    # Beside a master it has no start period, and keepalived counts the first failures.
    assert read(group, "n2", error="exit code 1", counts_from=0, has_passed=False)["problems"]
    assert not read(group, "n2", error="exit code 1", counts_from=0, has_passed=True)["problems"]


@pytest.mark.parametrize("role", ["backup", "fault"])
@pytest.mark.parametrize("failed", ["", "health_check_web_1"])
@pytest.mark.parametrize("is_excused", [False, True])
@pytest.mark.parametrize("counts_from", [0, 30])
def test_a_backup_whose_check_has_never_passed_is_ready_at_no_moment(
    role: str, failed: str, is_excused: bool, counts_from: int
) -> None:
    """State, failed checks and record are read one after the other. A try that misses an advert is excused."""
    group = start(health_checks=[{"tcp": "80"}])
    group.states["n2"]["instances"]["web"]["state"] = role
    record = {"error": "exit code 1", "counts_from": counts_from, "is_excused": is_excused, "has_passed": False}
    assert read(group, "n2", failed, **record)["problems"]


def test_a_master_keeps_the_vip_for_a_service_that_has_not_started_yet() -> None:
    group = start(health_checks=[{"tcp": "80"}])
    assert not read(group, "n1", error="exit code 1", counts_from=0, is_excused=True, has_passed=False)["problems"]


def test_a_replica_is_healthy_but_no_successor() -> None:
    group = start(health_checks=[{"tcp": "80", "primary_only": True}])
    group.states["n2"]["instances"]["web"]["state"] = "fault"
    assert not read(group, "n2", "primary_check_web_1", error="exit code 1", counts_from=0)["problems"]
    assert runtime.list_ready_nodes(group.states) == ["n1"]
    (refusal,) = check_takeover(
        {"n1": ["a change"]}, {"n1": ["web"]}, ["n1", "n2"], runtime.list_replicas(group.states)
    )
    assert "primary_only" in refusal.remedy
    assert not judge(group, "slow").findings
    read(group, "n1", error="exit code 1", counts_from=0, is_excused=True)
    assert any(finding.is_outage for finding in judge(group, "slow").findings)


def test_a_weighted_check_that_fails_everywhere_warns_in_a_run_and_fails_verify() -> None:
    scripts = [{"name": "chk", "command": "/usr/bin/killall -0 haproxy", "weight": 20}]
    group = Group(2, instances=[{**WEB, "track_scripts": ["chk"]}], scripts=scripts).start()
    for host in group.members:
        assert not read(group, host, "chk")["problems"]
    assert [finding.is_outage for finding in judge(group).findings] == [False, False]
    (error,) = [finding for finding in judge(group, "slow").findings if finding.is_outage]
    assert "chk (/usr/bin/killall, user keepalived_script)" in error.text


@pytest.mark.parametrize(("error", "fails"), [("", True), ("connection refused", False), (None, False)])
def test_a_check_that_fails_everywhere_fails_a_run_if_its_service_answers(error: str | None, fails: bool) -> None:
    group = start(health_checks=[{"tcp": "81"}])
    for host in group.members:
        read(group, host, error="exit code 1", counts_from=0, is_excused=True)
    states = {host: {**state, "parts": ["runtime"]} for host, state in group.states.items()}
    findings = apply_rules(results.RULES, collect_facts(KEEPALIVED, states, clients=build_clients(error))).findings
    assert [finding.rule for finding in findings if finding.is_outage] == ["check-fails-everywhere"] * fails


@pytest.mark.parametrize("host", ["n1", "n2"])
def test_a_weighted_check_that_fails_on_one_node_fails_verify(host: str) -> None:
    scripts = [{"name": "chk", "command": "/usr/local/bin/check.sh", "weight": 20}]
    group = Group(2, instances=[{**WEB, "track_scripts": ["chk"]}], scripts=scripts).start()
    read(group, host, "chk")
    assert [finding.is_outage for finding in judge(group).findings] == [False]
    assert [finding.is_outage for finding in judge(group, "slow").findings] == [False, True]


def test_no_node_is_called_ready_beside_an_accepted_outage() -> None:
    group = start(health_checks=[{"tcp": "80"}])
    read(group, "n2", "health_check_web_1", error="exit code 1", counts_from=0, has_passed=True)
    summary = KEEPALIVED.describe_cluster(group.states)
    assert "n2 is ready" in qualify_summary(summary, judge(group).findings)
    assert "n2 is running. Clients may not be served" in qualify_summary(summary, judge(group, "slow").findings)


@pytest.mark.parametrize("has_address", [True, False])
def test_an_unknown_result_hides_the_service_if_only_that_script_moves_it(has_address: bool) -> None:
    group = start(extra="notify_master /bin/take")
    if not has_address:
        group.states["n1"]["instances"]["web"]["addresses"] = []
    read(group, "n1")
    assert any(gap.hides_service for gap in judge(group, "slow").not_checked) != has_address


def test_a_failed_notify_script_is_an_error_only_on_the_master() -> None:
    group = start(addresses=[], notify={"master": "/root/bin/take --token=secret"})
    assert needs_homes(parse(group.running["n1"]))
    for host in group.members:
        read(group, host, error="exit code 127")
    findings = judge(group).findings
    assert [finding.is_outage for finding in findings] == [True, False]
    assert "(/root/bin/take, user keepalived_script, exit code 127)" in findings[0].text


def test_a_notify_line_without_a_result_is_not_checked() -> None:
    group = start(notify={"master": "/bin/take"}, extra="notify_fault /bin/mail postmaster")
    (message,) = describe_unwatched(parse(group.running["n1"]))
    assert "/bin/mail (user postmaster)" in message


def test_a_cloud_address_is_a_problem_of_the_master_until_it_is_assigned() -> None:
    group = start(addresses=[], cloud_address=CLOUD)
    assert read(group, "n1")["problems"]
    assert not read(group, "n2")["problems"]
    assert not read(group, "n1", error="")["problems"]
    assert "status_command" in judge(group).not_checked[0].reason


@pytest.mark.parametrize(
    ("keys", "message"),
    [
        ({"addresses": []}, "or cloud_address, or a notify script"),
        ({"addresses": [], "cloud_address": CLOUD, "version": 3}, "set version to 2"),
        ({"cloud_address": CLOUD, "arp_check": True}, "Remove arp_check"),
        ({"health_checks": [{"command": "/bin/true", "user": "a --"}]}, "user: contains a blank"),
    ],
)
def test_what_cannot_work_is_refused(keys: dict[str, Any], message: str) -> None:
    assert message in Group(1, instances=[{**WEB, **keys}]).get_error()
