# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health check and the checks between steps, with recorded responses of a cluster of 7.17."""

from __future__ import annotations

import itertools
import json
from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import HOSTS, STOPPED, FakeCluster, list_stops, make_state
from fake_http import HttpRequest, serve_http
from module_utils.systems.elasticsearch.read.api import Client, Credentials
from module_utils.systems.elasticsearch.read.cluster import describe_cluster
from module_utils.systems.elasticsearch.read.local import find_cause
from module_utils.systems.elasticsearch.read.view import read_view
from module_utils.systems.elasticsearch.rules import node as health
from module_utils.systems.elasticsearch.rules.shards import (
    BLOCKED,
    MOVING,
    NO_PLACE,
    STUCK,
    VERSION,
    classify_unassigned,
    summarize_shards,
)

RECORDED = Path(__file__).parent / "recorded"
YELLOW = json.loads((RECORDED / "yellow.json").read_text())


def read_recorded_view(answers: dict[str, Any]) -> dict[str, Any]:
    def answer(request: HttpRequest) -> tuple[int, Any]:
        if request.body:
            return 200, YELLOW["explained"][{"pinned": "filter", "late": "limited"}[request.body["index"]]]
        return 200, answers[request.path]

    with serve_http(answer) as port:
        return read_view(Client("127.0.0.1", port, Credentials()))


@pytest.mark.parametrize(
    ("case", "kind", "message"),
    [
        ("too many replicas", NO_PLACE, "more replicas"),
        ("filter", BLOCKED, "index.routing.allocation.require"),
        ("limited", STUCK, "cluster.routing.allocation.enable"),
        ("upgrade", VERSION, "not upgraded yet"),
        ("disk", STUCK, "low watermark"),
    ],
)
def test_each_unassigned_shard_has_its_reason(case: str, kind: str, message: str) -> None:
    actual_kind, reason = classify_unassigned(YELLOW["explained"][case])
    assert (actual_kind, message in reason) == (kind, True)


def test_a_view_names_shards_and_reasons() -> None:
    state = make_state(**read_recorded_view(YELLOW["answers"]))
    kinds = {item["shard"]: item["kind"] for item in state["unassigned"]}
    assert kinds == {"big[0]": NO_PLACE, "pinned[0]": BLOCKED, "late[0]": MOVING}
    assert (state["status"], state["voting"]) == ("yellow", ["node1", "node2", "node3"])
    assert "pinned" in state["only_copies"]["node1"]
    assert [problem.partition(":")[0] for problem in state["problems"]] == ["shard late[0]", "shard pinned[0]"]
    assert "shard big[0]" in describe_cluster({"node1": state})


def test_a_node_that_waits_for_a_cluster_has_no_master() -> None:
    recorded = json.loads((RECORDED / "waiting.json").read_text())
    assert (
        read_recorded_view({"/_nodes/_local/os": recorded["main"], "/_cluster/state": recorded["state"]})["master"]
        == ""
    )


def test_a_step_is_blocked_only_if_it_makes_something_worse() -> None:
    for kind, count, size in itertools.product((MOVING, NO_PLACE, STUCK, VERSION), range(4), (3, 4)):
        state = make_state(unassigned=[{"shard": "a[0]", "holders": HOSTS[:count], "kind": kind, "why": ""}])
        # the last copy stays up, unless a complete cluster has no second one either
        protected = ["es1"] if count == 1 and (kind, size) != (NO_PLACE, 3) else []
        assert [host for host in HOSTS if health.check_stop(state, host, size)] == protected
        assert bool(health.check_no_worse(state, ["a[0]"])) == (kind == MOVING)
        assert bool(health.check_no_worse(state, [])) == (kind in (MOVING, STUCK))


@pytest.mark.parametrize(
    ("state", "rule"),
    [
        ({"master": "es3"}, "two-clusters"),
        ({"cluster_uuid": "u2"}, "two-clusters"),
        ({"voting": ["es1", "es2", "AbC"]}, "votes-missing"),
        ({"voting": ["es1"]}, "votes-missing"),
        (STOPPED, "member-stopped"),
        ({"certificate_error": "expired"}, "certificate-untrusted"),
    ],
)
def test_cluster_problems_are_reported(state: dict[str, Any], rule: str) -> None:
    assert FakeCluster().verify().errors == []
    assert [error.rule for error in FakeCluster().update_states("es3", **state).verify().errors] == [rule]


def test_the_cause_is_found_between_stack_traces() -> None:
    log = (
        "[2026-12-25T03:55:58,224][INFO ][o.e.n.Node ] [es1] JVM arguments [-XX:ErrorFile=x]\n"
        "org.elasticsearch.bootstrap.StartupException: java.lang.IllegalArgumentException: unknown setting [a]\n"
        "\tat org.elasticsearch.cli.Command.mainWithoutErrorHandling(Command.java:112)\n"
        "Caused by: java.lang.IllegalArgumentException: unknown setting [a]\n"
        "elasticsearch.service: Failed with result 'exit-code'.\n"
    )
    assert find_cause(log) == "unknown setting [a]"


def test_a_node_that_was_stopped_by_hand_is_a_warning_while_clients_are_served() -> None:
    shard = {"shard": "a[0]", "holders": ["es1"], "kind": STUCK, "why": ""}
    cluster = FakeCluster().update_states(members=HOSTS[:2], unassigned=[shard])
    cluster.update_states("es3", **STOPPED, manual_stop="by hand")
    assert cluster.verify().errors, "in a drill, the node reports that it does not run"
    cluster.states["es3"]["problems"] = []
    verdict = cluster.verify()
    assert verdict.errors == []
    assert ("es3", "by hand") in [(warning.host, warning.text) for warning in verdict.warnings]
    cluster.update_states("es1", unassigned=[{**shard, "holders": []}])
    assert [(error.rule, error.stake) for error in cluster.verify().errors] == [("shards-unassigned", "service")]
    cluster.states = {"es3": cluster.states["es3"]}
    assert [(error.rule, error.stake) for error in cluster.verify().errors] == [("member-stopped", "service")]


def test_a_voting_exclusion_of_an_operator_is_a_warning() -> None:
    verdict = FakeCluster().update_states(voting=["es1"], excluded_voters=["es3"]).verify()
    assert (verdict.errors, "es3 may not vote" in str(verdict.warnings)) == ([], True)


DRAINED = {"filter": 'node matches cluster setting [cluster.routing.allocation.exclude] filters [_name:"es3"]'}


@pytest.mark.parametrize(
    ("es2", "es3", "copies", "is_failure"),
    [
        *(({name: "no"}, {name: "no"}, 1, True) for name in ("filter", "awareness", "data_tier", "shards_limit")),
        ({"data_tier": "no"}, {"data_tier": "no", **DRAINED}, 1, True),
        ({"awareness": "no"}, DRAINED, 1, False),
        ({"same_shard": "same host"}, {"same_shard": "same host"}, 1, False),
        ({"same_shard": "has a copy"}, {"awareness": "no"}, 2, False),
    ],
)
def test_a_rule_that_leaves_one_copy_fails_verify_and_a_change_needs_consent(
    es2: dict[str, str], es3: dict[str, str], copies: int, is_failure: bool
) -> None:
    decisions = [
        {"deciders": [{"decider": name, "decision": "NO", "explanation": text} for name, text in denials.items()]}
        for denials in ({"same_shard": "has a copy"}, es2, es3)
    ]
    table = [*({"node": host, "state": "STARTED"} for host in HOSTS[:copies]), {"state": "UNASSIGNED"}]
    cluster_state = {
        "metadata": {},
        "nodes": {host: {"name": host} for host in HOSTS},
        "routing_table": {"indices": {"logs": {"shards": {"0": table}}}},
    }
    explanation = {"can_allocate": "no", "node_allocation_decisions": decisions}
    cluster = FakeCluster().update_states(**summarize_shards(cluster_state, lambda _shard: explanation, {}))
    problems = [error.text for error in cluster.verify().errors]
    assert ["logs[0]" in problem for problem in problems] == [True] * is_failure
    assert health.check_node(cluster.states["es1"], has_absent=True) == []
    assert health.check_stop(cluster.states["es1"], "es1", 3) == health.check_no_worse(cluster.states["es1"], []) == []
    cluster.accept = "stops-last-copy" if is_failure else ""
    assert len(list_stops(cluster.plan())) == 3


def test_the_summary_has_a_node_that_has_joined_after_the_others_were_read() -> None:
    states: Any = {host: make_state(host) for host in HOSTS}
    states[HOSTS[0]]["members"] = list(HOSTS[:2])
    assert f"Nodes: {', '.join(HOSTS)}." in describe_cluster(states)
