# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What one node says of itself. ``catalogue/test_same_answer.py`` compares its findings with those of verify."""

from __future__ import annotations

from pathlib import Path

import pytest
from health_nodes import judge_nodes, list_rules
from module_utils.health.reading import load_monitor

from tests.unit.catalogue.test_same_answer import EXAMPLES, NAMES, SYSTEMS, build_scene


@pytest.mark.parametrize("name", NAMES)
def test_it_has_the_rules_of_verify_and_names_no_other(name: str) -> None:
    monitor = load_monitor(name)
    assert monitor.rules is SYSTEMS[name].rules
    assert monitor.list_members is SYSTEMS[name].list_members
    assert {*monitor.verify_only, *monitor.blocking_rules} <= {rule.name for rule in monitor.rules}


@pytest.mark.parametrize("name", NAMES)
def test_in_a_sound_cluster_each_node_is_ready(name: str, tmp_path: Path) -> None:
    judgements = judge_nodes(name, EXAMPLES[name].build_sound(tmp_path)).values()
    assert {judgement.status for judgement in judgements} <= {"ok", "warning"}
    assert {judgement.verdict["is_ready"] for judgement in judgements} == {True}


@pytest.mark.parametrize("name", NAMES)
def test_a_stopped_member_is_critical_unless_a_run_is_at_work(name: str, tmp_path: Path) -> None:
    scene = build_scene(name, "member-stopped", tmp_path)
    lost = [judgement for judgement in judge_nodes(name, scene).values() if not judgement.verdict["is_ready"]]
    assert {judgement.status for judgement in lost} == {"critical"}
    assert "critical" not in {judgement.status for judgement in judge_nodes(name, scene, is_changing=True).values()}


@pytest.mark.parametrize("name", NAMES)
def test_a_drained_node_says_so(name: str, tmp_path: Path) -> None:
    judgements = judge_nodes(name, build_scene(name, "member-drained", tmp_path)).values()
    assert any(judgement.verdict["is_drained"] and not judgement.verdict["is_ready"] for judgement in judgements)


@pytest.mark.parametrize(
    ("name", "rule"),
    [("pacemaker", "no-takeover"), ("redis_cluster", "replica-link-down"), ("elasticsearch", "no-replica")],
)
def test_a_node_that_sees_the_whole_cluster_knows_that_it_has_no_standby(name: str, rule: str, tmp_path: Path) -> None:
    judgements = judge_nodes(name, build_scene(name, rule, tmp_path)).values()
    assert any(finding["means_no_standby"] for judgement in judgements for finding in judgement.verdict["findings"])


def test_a_standby_that_lacks_a_service_is_not_ready(tmp_path: Path) -> None:
    judgements = judge_nodes("heartbeat", build_scene("heartbeat", "service-cannot-start", tmp_path)).values()
    assert any(not judgement.verdict["is_ready"] for judgement in judgements)


def test_what_is_accepted_is_no_finding_and_asks_for_no_standby(tmp_path: Path) -> None:
    scene = build_scene("keepalived", "firewall-closed", tmp_path)
    plain, accepting = (
        judge_nodes("keepalived", scene, accepted=names) for names in ([], ["firewall-closed", "no-standby"])
    )
    assert list_rules(plain) - list_rules(accepting) == {"firewall-closed"}
    for judgements, expected in ((plain, True), (accepting, False)):
        assert {judgement.verdict["services"][0]["needs_standby"] for judgement in judgements.values()} == {expected}
        assert ("critical" in {judgement.status for judgement in judgements.values()}) is expected


def test_a_change_is_unfinished_only_when_no_run_is_at_work(tmp_path: Path) -> None:
    scene = build_scene("keepalived", "unfinished-change", tmp_path)
    for is_changing in (False, True):
        judgements = judge_nodes("keepalived", scene, is_changing=is_changing).values()
        assert any(judgement.verdict["has_unfinished_change"] for judgement in judgements) is not is_changing


def test_what_hides_whether_clients_are_served_is_unknown(tmp_path: Path) -> None:
    scene = EXAMPLES["tomcat"].build_sound(tmp_path)
    for state in scene.cluster.states.values():
        state["unverified"].append("no page was asked")
    judgements = judge_nodes("tomcat", scene).values()
    assert {(judgement.status, "no page was asked" in judgement.error) for judgement in judgements} == {
        ("unknown", True)
    }


@pytest.mark.parametrize(("ban_id", "expected"), [("cli-ban-web", [False]), ("never-here", [])])
def test_a_banned_node_of_pacemaker_could_not_take_over(ban_id: str, expected: list[bool], tmp_path: Path) -> None:
    scene = EXAMPLES["pacemaker"].build_sound(tmp_path)
    state = scene.cluster.states["node2"]
    names = [name for name, local in state["local"].items() if local["address"]]
    state["bans"] = [{"id": ban_id, "resource": name, "node": "node2", "promoted_only": False} for name in names]
    state["cib"]["moves"] = {"cli-ban-web": names[0]}
    services = judge_nodes("pacemaker", scene)["node2"].verdict["services"]
    assert [service["is_ready"] for service in services] == expected
