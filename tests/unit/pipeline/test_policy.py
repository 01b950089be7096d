# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a finding does in a plan and in verify, and what ``ha_accept`` changes about that."""

from __future__ import annotations

import json
import shlex
from typing import Any

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.finding import Finding, NotChecked, Value
from module_utils.catalogue.output import format_findings, format_values
from module_utils.catalogue.rule import Gate, Results
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.phases import SharedPhase
from module_utils.pipeline.plan import Plan, Step
from module_utils.pipeline.planning.assessment import Decision
from module_utils.pipeline.planning.policy import judge_health, judge_plan, list_notes, list_warnings
from module_utils.pipeline.refusal import RefusalError, Verdict, format_refusal
from module_utils.pipeline.transaction.observation import observe
from module_utils.pipeline.variables.acceptance import (
    check_names,
    parse_names,
)

LOSS = Gate("loses-keys", "Keys are lost", "They are gone")


def build_finding(rule: str = "open-port", subject: str = "tcp/1", **fields: Any) -> Finding:
    defaults: Any = {"level": "high", "stake": "failover", "refusal": "new-high"}
    return Finding("n1", "it is so", subject=subject, rule=rule, **{**defaults, **fields})


def build_results(*findings: Finding) -> Results:
    return Results(list(findings), applied={"open-port"})


@pytest.mark.parametrize(
    ("before", "after", "is_refused"),
    [
        ([], build_finding(), True),
        ([build_finding()], build_finding(), False),
        ([build_finding()], build_finding(subject="tcp/2"), True),
        ([build_finding(level="medium")], build_finding(), True),
        ([], build_finding(level="medium"), False),
        ([], build_finding(level="medium", refusal="new"), True),
        ([], build_finding(refusal="never"), False),
        ([build_finding()], build_finding(refusal="always"), True),
    ],
)
def test_a_plan_refuses_what_it_adds(before: list[Finding], after: Finding, is_refused: bool) -> None:
    verdict = judge_plan(build_results(after), build_results(*before), [], Acceptance())
    assert (verdict.errors, verdict.warnings) == (([after], []) if is_refused else ([], [after]))


def test_a_plan_names_what_only_the_running_cluster_shows_and_not_what_it_corrects() -> None:
    stopped = build_finding("member-stopped")
    assert judge_plan(build_results(), build_results(build_finding(), stopped), [], Acceptance()).findings == [stopped]


@pytest.mark.parametrize(
    ("names", "is_accepted"),
    [(["open-port"], True), (["open-port:tcp/1"], True), (["open-port:tcp/2"], False), (["open"], False)],
)
def test_a_name_accepts_only_its_finding(names: list[str], is_accepted: bool) -> None:
    other = build_finding("no-fencing")
    results = build_results(build_finding(), other)
    for verdict in (judge_plan(results, Results(), [], Acceptance(names)), judge_health(results, Acceptance(names))):
        assert (len(verdict.accepted), other in verdict.errors) == (is_accepted, True)
        assert list_warnings(verdict) == []
        assert list_notes(verdict) == ["Accepted by ha_accept: n1: it is so [high: open-port:tcp/1]"] * is_accepted


@pytest.mark.parametrize("is_extra", [False, True])
def test_a_consent_counts_only_from_extra_variables(is_extra: bool) -> None:
    verdict = judge_plan(Results(), Results(), [LOSS.refuse("n1", "x", "")], Acceptance(["loses-keys"], is_extra))
    assert len(verdict.accepted) == is_extra != len(verdict.errors)


@pytest.mark.parametrize(
    ("fields", "fails"),
    [
        ({}, True),
        ({"stake": "service"}, True),
        ({"stake": "data"}, False),
        ({"stake": "access"}, False),
        ({"level": "medium"}, False),
        ({"is_intended": True}, False),
    ],
)
def test_verify_fails_on_a_high_finding_about_service_or_failover(fields: Any, fails: bool) -> None:
    verdict = judge_health(build_results(build_finding(**fields)), Acceptance())
    assert (len(verdict.errors), len(verdict.warnings)) == (fails, not fails)


@pytest.mark.parametrize(
    ("fields", "fails"),
    [
        ({}, True),
        ({"critical_hosts": ["n2"]}, True),
        ({"critical_hosts": ()}, False),
        ({"critical_hosts": (), "stake": "service"}, True),
        ({"level": "medium"}, False),
    ],
)
def test_only_verify_fails_for_a_drain_or_a_stop_that_leaves_no_reserve(fields: Any, fails: bool) -> None:
    results = build_results(build_finding(is_intended=True, **fields))
    assert bool(judge_health(results, Acceptance(), allows_intended=False).errors) == fails
    assert not judge_health(results, Acceptance(["open-port"]), allows_intended=False).errors
    assert not judge_health(results, Acceptance()).errors


def test_verify_warns_of_risks_and_notes_the_rest_with_its_reason() -> None:
    results = build_results(build_finding("a", "", level="advice"), build_finding("b", "", level="medium"))
    results.not_checked = [
        NotChecked("hidden", is_usual=True, rule="c"),
        NotChecked("no openssl", "n1", rule="d"),
        NotChecked("no port", hides_service=True, rule="e"),
    ]
    verdict = judge_health(results, Acceptance())
    assert list_warnings(verdict) == ["n1: it is so [medium: b]", "not checked: no port [e]"]
    assert list_notes(verdict) == [
        "n1: it is so [advice: a]",
        "not checked: hidden [c]",
        "n1: not checked: no openssl [d]",
    ]


@pytest.mark.parametrize("is_changing", [False, True])
def test_a_plan_warns_of_a_gap_only_if_it_concerns_the_change_or_the_clients(is_changing: bool) -> None:
    planned = Results(not_checked=[NotChecked("new file"), NotChecked("usual", is_usual=True)])
    running = Results(not_checked=[NotChecked("runtime"), NotChecked("clients", hides_service=True)])
    plan = Plan(steps=[Step(SharedPhase.LOAD, "n1", "reload", "a change")] * is_changing)
    decision = Decision(plan, judge_plan(planned, running, [], Acceptance()), Verdict(), observe({}, None, []))
    assert decision.list_warnings() == ["not checked: new file"] * is_changing + ["not checked: clients"]


@pytest.mark.parametrize("subject", ["db1:7000", "a b", "it's,here"])
def test_the_command_of_a_refusal_can_be_pasted_and_keeps_what_is_accepted(subject: str) -> None:
    finding = LOSS.refuse("n1", "x", "", subject=subject)
    # The consent of the inventory has no effect, so the command must not give it one.
    inventory = Acceptance(["single-link", "ends-service"])
    text = format_refusal("No.", RefusalError([finding], inventory, consents=["ends-service", LOSS.name]))
    option, value = shlex.split(text.splitlines()[-1].partition("use: ")[2])
    names = json.loads(value)["ha_accept"] if value.startswith("{") else parse_names(value.removeprefix("ha_accept="))
    assert (option, names) == ("-e", ["single-link", finding.name])
    assert Acceptance(names, is_extra=True).accepts(finding)


def test_a_lasting_risk_is_accepted_in_the_inventory() -> None:
    findings = [build_finding(), build_finding("config-invalid", refusal="always")]
    assert Acceptance(["single-link"]).format_advice(findings).endswith('ha_accept: ["single-link", "open-port:tcp/1"]')
    # Extra variables would override the inventory.
    assert "-e ha_accept=single-link,open" in Acceptance(["single-link"], is_extra=True).format_advice(findings)
    assert Acceptance().format_advice(findings[1:]) == ""


@pytest.mark.parametrize("value", [True, 3, {"rule": "x"}, [{"bus-open": "tcp/1"}]])
def test_a_list_in_another_form_is_refused(value: object) -> None:
    with pytest.raises(ValidationError, match=r"ha_accept: .* is no name. Write a list"):
        parse_names(value)


def test_a_misspelt_name_gets_the_nearest() -> None:
    [error] = check_names(["single-link:x", "singel-link"], ["single-link"])
    assert "did you mean 'single-link'" in error


def test_a_difference_is_told_with_its_values_and_lines() -> None:
    values = [Value(member=f"a:{port}", value="5000", location="redis.conf:7") for port in range(5)]
    values.append(Value(member="b:2", value="15000", location="b.conf:9"))
    assert format_values(values) == "b:2 has 15000 (b.conf:9), the 5 others have 5000"
    assert format_values(values[-2:]) == "a:4 has 5000 (redis.conf:7), b:2 has 15000 (b.conf:9)"


def test_equal_findings_of_several_hosts_are_one_message() -> None:
    findings = [Finding(host, "it is off", "f:1", rule="r", level="high", remedy="Start it") for host in "ab"]
    assert format_findings(findings) == ["a, b: f:1: it is off. Start it [high: r]"]


@pytest.mark.parametrize(("name", "has_hint"), [("open-port:tpc/1", True), ("single-link:tcp/1", False)])
def test_a_misspelt_subject_gets_a_hint(name: str, has_hint: bool) -> None:
    advice = Acceptance([name]).format_advice([build_finding()])
    assert advice.startswith(f"ha_accept has {name}. That is another subject") == has_hint
