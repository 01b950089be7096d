# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every deliberately broken core is caught by the schedules that the real one survives."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import Failback
from module_utils.daemon.core.native import dialect as native_dialect
from module_utils.daemon.core.native import reconcile
from module_utils.daemon.core.native.arbitration import Candidate
from module_utils.daemon.core.native.peer_configs import PeerConfigs
from module_utils.daemon.core.native.reconcile import Conditions, Decision, decide
from module_utils.daemon.core.ownership import Action

from simulator.campaign import Outcome, plan_random_faults, plan_random_moves, run_plan, shrink
from simulator.samples import build_sample

Others = tuple[Candidate, ...]


def find_fault_violation(limit: int = 40) -> Outcome | None:
    """The first schedule that fails."""
    for seed in range(limit):
        outcome = run_plan(plan_random_faults(build_sample(failback=Failback.ON if seed % 2 else Failback.OFF), seed))
        if outcome.violation:
            return outcome
    return None


def find_move_violation(limit: int = 10) -> Outcome | None:
    for seed in range(limit):
        outcome = run_plan(plan_random_moves(build_sample(), seed))
        if outcome.violation:
            return outcome
    return None


def replace_decide(monkeypatch: pytest.MonkeyPatch, verdict: Any) -> None:
    monkeypatch.setattr(native_dialect, "decide", verdict)


def test_a_core_that_ignores_its_peers_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    replace_decide(monkeypatch, lambda me, others, conditions: decide(me, (), conditions))
    outcome = find_fault_violation()
    assert outcome is not None
    assert "hold the group" in (outcome.violation or "")


def test_a_core_that_never_yields_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reconcile, "outranks", lambda peer, me: False)
    outcome = find_fault_violation()
    assert outcome is not None
    assert "hold the group" in (outcome.violation or "")


def test_a_core_that_knows_groups_by_their_spelling_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    compare = PeerConfigs._build_mapping
    monkeypatch.setattr(PeerConfigs, "_build_mapping", lambda self, _digest: compare(self, self.local.digest))
    outcome = find_fault_violation()
    assert outcome is not None
    assert "hold the group" in (outcome.violation or "")


def test_a_core_that_always_yields_is_caught(monkeypatch: pytest.MonkeyPatch, cluster: Any) -> None:
    """Both ends of a split let go when it heals; the real core heals without a hole."""
    monkeypatch.setattr(reconcile, "outranks", lambda peer, me: True)
    holes = []
    for seed in range(10):  # the first statuses after the heal have to cross
        c = cluster(failback=Failback.OFF, seed=seed).up()
        c.do("isolate", "n1").run(5000).watch_outages().do("heal").do("delay", value=150).run(5000)
        holes.append(c.longest_outage())
    assert max(holes) > 0


def test_a_core_that_takes_without_asking_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    def take_without_claim(me: Candidate, others: Others, conditions: Conditions) -> Decision:
        verdict = decide(me, others, conditions)
        return replace(verdict, action=Action.TAKE, code="nobody-holds") if verdict.action is Action.CLAIM else verdict

    def choose_ignoring_rank(candidates: Any) -> Any:
        return next((candidate for candidate in candidates if candidate.is_eligible()), None)

    replace_decide(monkeypatch, take_without_claim)
    monkeypatch.setattr(reconcile, "choose_holder", choose_ignoring_rank)
    monkeypatch.setattr(reconcile, "outranks", lambda peer, me: False)
    assert find_fault_violation() is not None


def test_a_core_that_breaks_before_it_makes_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    def release_before_handover(me: Candidate, others: Others, conditions: Conditions) -> Decision:
        verdict = decide(me, others, conditions)
        return replace(verdict, action=Action.RELEASE) if verdict.action is Action.GIVE else verdict

    replace_decide(monkeypatch, release_before_handover)
    outcome = find_move_violation()
    assert outcome is not None
    assert "without an address" in (outcome.violation or "")


def test_a_core_that_does_not_take_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    def never_take(me: Candidate, others: Others, conditions: Conditions) -> Decision:
        verdict = decide(me, others, conditions)
        return Decision() if verdict.action is Action.TAKE else verdict

    replace_decide(monkeypatch, never_take)
    outcome = find_fault_violation(2)
    assert outcome is not None
    assert "holders" in (outcome.violation or "")


def test_an_announcement_by_the_giver_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    context_give = native_dialect.Context.give

    def give_and_announce(context: Any, key: str, to: str, code: str, **facts: str) -> bool:
        given = context_give(context, key, to, code, **facts)
        context.announce(key)
        return given

    monkeypatch.setattr(native_dialect.Context, "give", give_and_announce)
    outcome = find_move_violation()
    assert outcome is not None
    assert "announces" in (outcome.violation or "")


def test_a_command_without_an_answer_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(native_dialect.Context, "answer", lambda *_: None)
    outcome = find_move_violation(1)
    assert outcome is not None
    assert "never answered" in (outcome.violation or "")


def test_an_exception_in_the_core_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    def raise_error(me: Candidate, others: Others, conditions: Conditions) -> Decision:
        raise KeyError("a defect")

    replace_decide(monkeypatch, raise_error)
    outcome = find_fault_violation(1)
    assert outcome is not None
    assert "KeyError" in (outcome.violation or "")


def test_a_failing_schedule_shrinks_to_what_matters(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reconcile, "outranks", lambda peer, me: False)
    outcome = find_fault_violation()
    assert outcome is not None
    smallest = shrink(outcome)
    assert smallest.violation is not None
    assert len(smallest.plan.schedule) < len(outcome.plan.schedule)
    for index in range(len(smallest.plan.schedule)):
        rest = smallest.plan.schedule[:index] + smallest.plan.schedule[index + 1 :]
        assert run_plan(replace(smallest.plan, schedule=rest)).violation is None
