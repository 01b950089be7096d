# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is harm, how long a watch lasts, and what the last message says."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from module_utils.catalogue.facts import Clients
from module_utils.catalogue.finding import Finding
from module_utils.pipeline.phases import SharedPhase
from module_utils.pipeline.plan import Plan, Step
from module_utils.pipeline.transaction.harm import Judgement, Limits, Round, judge_round, select_problems
from module_utils.pipeline.transaction.notes import is_judged_first, is_return
from module_utils.pipeline.transaction.observation import leave_out_ending, observe
from module_utils.pipeline.transaction.report import choose_last_step, format_report

WEB: Any = {"address": "192.0.2.10", "port": 80}
ADMIN: Any = {"address": "192.0.2.10", "port": 81}
OFFER: Any = {"addresses": ["192.0.2.10"], "listeners": {"nginx.service": [{"port": 80}]}}
STATES: Any = {"n1": {"running": True, "problems": []}, "n2": {"running": True, "problems": ["an old one"]}}
DOWN = Finding("", "no master", rule="not-one-master", level="high", stake="service")
NO_STANDBY = Finding("", "none", rule="no-standby", level="high", stake="failover")
LIMITS = Limits(seconds=8, patience_s=5, settle_s=60)


def answer(endpoint: Any, error: str = "") -> Any:
    return {**endpoint, "error": error, "is_local": False}


BEFORE = observe(STATES, Clients(answers={"n2": [answer(WEB)]}, offers={"n1": [OFFER]}), [])


def look(ended: float, failing_since: Any = None, *, moves: bool = False, **fields: Any) -> Round:
    sight: Any = {
        "answers": [answer(WEB, "" if failing_since is None else "refused")],
        "failing_since": failing_since,
        "released": ["192.0.2.10"] * moves,
        "acquired": [],
    }
    return Round(ended - 1, ended, {"n2": sight}, **fields)


def watch(*rounds: Round, before: Any = BEFORE) -> Judgement:
    """The watch begins at the time 0."""
    judgement = judge_round(before, LIMITS, look(1))
    for seen in rounds:
        assert judgement.verdict == "again"
        judgement = judge_round(before, LIMITS, seen, judgement.progress)
    return judgement


def test_a_watch_lasts_as_long_as_the_checks_need_and_no_longer() -> None:
    assert [watch(look(time)).verdict for time in (7.9, 8)] == ["again", "good"]
    assert watch().progress["round_ends"] == 8


def test_a_hand_over_is_no_harm_and_a_longer_outage_is() -> None:
    assert watch(look(6, 2), look(8)).verdict == "good"
    harm = watch(look(7, 2))
    assert (harm.verdict, harm.has_outage) == ("harm", True)
    assert harm.reasons == ["on n2: a request to 192.0.2.10:80 fails: refused"]


@pytest.mark.parametrize(
    ("error", "verdict"),
    [
        ("connection refused", "again"),
        ("HTTP status 503 for GET /", "again"),
        ("HTTP status 500 for GET /", "harm"),
        ("no answer within 3 s", "harm"),
    ],
)
def test_a_service_that_the_step_has_started_again_gets_its_time_while_its_address_answers(
    error: str, verdict: str
) -> None:
    limits = replace(LIMITS, start_s=60)
    sight: Any = {"answers": [answer(WEB, error)], "failing_since": 0, "released": [], "acquired": []}
    assert [judge_round(BEFORE, limits, Round(0, time, {"n2": sight})).verdict for time in (59, 60)] == [
        verdict,
        "harm",
    ]


def test_a_service_that_the_cluster_has_given_up_is_not_starting() -> None:
    assert judge_round(BEFORE, replace(LIMITS, start_s=60), look(6, 0, is_hopeless=True)).verdict == "harm"


@pytest.mark.parametrize(
    ("earlier", "may_cure", "expected"), [([], False, ["new"]), (["old"], True, ["new"]), (["old"], False, [])]
)
def test_a_node_with_earlier_problems_has_to_be_healthy_only_after_a_step_that_may_cure_it(
    earlier: list[str], may_cure: bool, expected: list[str]
) -> None:
    assert select_problems(["down", "new"], earlier=earlier, inherited=["down"], may_cure=may_cure) == expected


def test_a_rule_that_says_that_clients_are_not_served_has_the_same_patience() -> None:
    assert watch(look(3, errors=[DOWN]), look(6, errors=[DOWN])).verdict == "again"
    assert watch(look(3, errors=[DOWN]), look(7, errors=[DOWN])).verdict == "harm"


def test_a_member_that_the_run_adds_need_not_run_yet() -> None:
    stopped = replace(NO_STANDBY, host="n1", instance="7002")
    befores = [observe(STATES, None, [], names) for names in (["n1:7002"], ["n1:7003"])]
    assert [watch(look(60, errors=[stopped]), before=before).verdict for before in befores] == ["good", "harm"]


def test_a_move_gives_the_checks_their_time_again_and_the_third_one_is_flapping() -> None:
    assert watch(look(7, moves=True), look(14)).verdict == "again"
    assert watch(look(7, moves=True), look(9, moves=True), look(17)).verdict == "good"
    assert watch(*(look(time, moves=True) for time in (7, 14, 21))).reasons == ["192.0.2.10 has moved 3 times"]


@pytest.mark.parametrize("fields", [{"errors": [NO_STANDBY]}, {"problems": {"n1": ["in state fault"]}}])
def test_a_standby_that_cannot_take_over_is_harm_when_it_has_had_its_time(fields: Any) -> None:
    assert watch(look(59, **fields)).verdict == "again"
    harm = watch(look(60, **fields))
    assert (harm.verdict, harm.has_outage) == ("harm", False)


def test_the_run_does_not_wait_for_a_node_that_has_given_up() -> None:
    assert watch(look(2, problems={"n1": ["the group has failed"]}, is_hopeless=True)).verdict == "harm"


def test_a_long_wait_has_few_rounds() -> None:
    """Each round is one more nested include."""
    limits = replace(LIMITS, settle_s=3600)
    judgement = judge_round(BEFORE, limits, look(1, errors=[NO_STANDBY]))
    for _round in range(20):
        seen = look(judgement.progress["round_ends"], errors=[NO_STANDBY])
        judgement = judge_round(BEFORE, limits, seen, judgement.progress)
    assert judgement.verdict == "harm"


def test_what_was_wrong_before_is_no_harm() -> None:
    assert watch(look(8, errors=[NO_STANDBY]), before=observe(STATES, None, [NO_STANDBY])).verdict == "good"
    assert watch(look(60, problems={"n2": ["another one"]})).verdict == "unsettled"


def test_a_lost_node_stops_the_change_at_once() -> None:
    assert watch(look(2, lost=["n1"])).verdict == "harm"


def test_a_port_that_one_node_does_not_reach_is_not_watched() -> None:
    answers = {"n1": [answer(WEB), answer(ADMIN)], "n2": [answer(WEB), answer(ADMIN, "no answer")]}
    requests = observe(STATES, Clients(answers=answers), [])["requests"]
    assert [(request["client"], request["endpoint"]) for request in requests] == [("n1", WEB), ("n2", WEB)]


def test_a_cluster_is_down_only_if_nothing_is_served() -> None:
    assert observe(STATES, None, [DOWN])["is_down"]
    assert not observe(STATES, None, [NO_STANDBY])["is_down"]
    assert not observe(STATES, None, [DOWN], has_holder=True)["is_down"]
    assert observe(STATES, None, [replace(DOWN, rule="clients-not-served")], has_holder=True)["is_down"]
    assert not observe(STATES, Clients(answers={"n2": [answer(WEB)]}), [DOWN])["is_down"]


@pytest.mark.parametrize("name", ["nginx", "systemd:nginx", "192.0.2.10", "192.0.2.10/24", "192.0.2.10:80", ":80"])
def test_what_the_inventory_has_removed_is_not_watched(name: str) -> None:
    assert leave_out_ending(BEFORE, [name])["requests"] == []
    assert leave_out_ending(BEFORE, ["apache2", "192.0.2.1", ":8"]) == BEFORE


@pytest.mark.parametrize(
    ("n2", "changing", "is_undoing", "expected"),
    [
        ({"running": False, "problems": ["stopped"]}, ["n2", "n1"], False, False),
        ({"running": True, "problems": ["fault"]}, ["n2", "n1"], False, False),
        ({"running": True, "problems": ["fault"]}, ["n1"], False, True),
        ({"running": True, "problems": []}, ["n1"], False, True),
        ({"running": False, "problems": ["stopped"]}, ["n2"], True, True),
    ],
    ids=["within a restart", "before the reload", "harmed standby", "within the watch", "within the way back"],
)
def test_the_next_run_judges_first_unless_it_repeats_the_interrupted_step(
    n2: Any, changing: list[str], is_undoing: bool, expected: bool
) -> None:
    plan = Plan([Step(SharedPhase.LOAD, host, "reload") for host in changing])
    differences: Any = {host: {"is_undoing": is_undoing} for host in STATES}
    assert is_judged_first(differences, {**STATES, "n2": n2}, plan) == expected


def test_a_return_gives_each_changed_file_its_saved_content() -> None:
    differences: Any = {"n1": {"changed": ["/a", "/b"], "saved": {"/a": "1", "/b": "2"}}}
    assert is_return(differences, {"n1": {"files": {"/a": ["1"], "/b": ["2"]}}})
    assert not is_return(differences, {"n1": {"files": {"/a": ["1"], "/b": ["3"]}}})
    assert not is_return(differences, {})


FAILURE: Any = {
    "decision": "back", "headline": "the step 'n2: reload' did harm.", "reasons": ["on n2: fault"], "stays": [],
    "logs": {"n2": ["check failed"]}, "left": {}, "lost": [], "is_complete": False, "is_harm": True,
    "is_resumed": False, "repeats_outage": False,
}  # fmt: skip
ENDING: Any = {"error": "", "harms": [], "doubts": [], "summary": "n1 holds web.", "differences": {}}
CHANGED = {"has_changes": True, "is_undoing": False, "changed": ["/a"], "foreign": [], "entries": []}


@pytest.mark.parametrize(
    ("failure", "ending", "words", "last_steps"),
    [
        ({}, {}, ["TAKEN BACK: the step 'n2", "    check failed", "serves again. n1 holds web."], "drop drop"),
        ({}, {"harms": ["no answer"]}, ["may not be the cause.\n- no answer."], "drop drop"),
        ({}, {"doubts": ["n1 cannot be read"]}, ["not known whether it serves.\n- n1 cannot"], "drop drop"),
        ({"is_resumed": True}, {}, ["holds web.\nThis run now goes on"], "drop drop"),
        ({"stays": ["n1: /b"]}, {}, ["not taken back:\n- n1: /b."], "drop drop"),
        ({"lost": ["n3"]}, {}, ["n3 may still have the change", "run: COMMAND"], "undone undone"),
        (
            {"lost": ["n3"]},
            {"harms": ["n3 no longer answers Ansible"]},
            ["back on the nodes that answer. This is wrong now:\n- n3 no longer", "n3 may still have the change"],
            "undone undone",
        ),
        (
            {"left": {"n1": "it is the last"}},
            {"differences": {"n1": CHANGED, "n2": {"has_changes": False}}},
            ["NOT TAKEN BACK", "n1: the change, because it is the last", "n2: the former state", "run: COMMAND"],
            "compare undone",
        ),
        (
            {},
            {"error": "the disk is full", "differences": {"n1": CHANGED, "n2": None}},
            ["has failed: the disk is full", "n1: the change (/a)", "n2: not known", "run: COMMAND"],
            "failed failed",
        ),
        ({"left": {"n1": "it cannot be read"}}, {}, ["NOT TAKEN BACK", "n1: not known"], "compare undone"),
        ({"decision": "kept"}, {}, ["KEPT", "ha_keep_failed_change is true"], "keep keep"),
    ],
    ids=[
        "back",
        "harm stays",
        "unknown",
        "resumed",
        "foreign file",
        "lost node",
        "the lost node is all that is wrong",
        "last member",
        "failed",
        "unreadable",
        "kept",
    ],
)
def test_the_last_message_says_what_is_in_force(failure: Any, ending: Any, words: list[str], last_steps: str) -> None:
    failure, ending = {**FAILURE, **failure}, {**ENDING, **ending}
    message = format_report(failure, ending, "COMMAND")
    assert [word for word in words if word not in message] == []
    assert [choose_last_step(failure, host, ending["error"]) for host in ("n1", "n2")] == last_steps.split()
