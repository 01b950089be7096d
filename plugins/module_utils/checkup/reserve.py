# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verdict of a check-up: which machine of a cluster may fail now, and which may not."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Literal

from ..catalogue.facts import Facts
from ..catalogue.finding import Finding
from ..catalogue.rule import Results

_MOST_NAMES = 6
#: failing and unknown: it should serve, and its clients get no answer, or may get none
MemberState = Literal["serving", "failing", "unknown", "reserve", "stopped"]


@dataclass(frozen=True)
class Reserve:
    """What a cluster survives. It is about the loss of one machine at a time."""

    #: sound: any machine may fail. exposed: some may not. down: clients are not served.
    #: unknown: it is not known whether they are, or which machine may fail.
    state: Literal["sound", "exposed", "down", "unknown"]
    may_fail: Sequence[str]
    must_not_fail: Sequence[str]
    #: the same in sentences
    text: str


def judge_reserve(facts: Facts[Any, Any], results: Results) -> Reserve:
    """Return the verdict. A risk that is accepted counts too: a name in a list keeps no service up."""
    if outages := [finding for finding in results.findings if finding.is_outage_now]:
        text = f"Clients are not served now, or not all of them: see {_name_rules(outages)}. No machine may fail."
        return Reserve("down", [], facts.hosts, text)
    critical = {host for finding in results.findings for host in _list_critical_hosts(facts, finding)}
    domains = {facts.get_failure_domain(host) for host in critical if host in facts.hosts}
    must_not_fail = [host for host in facts.hosts if facts.get_failure_domain(host) in domains]
    may_fail = [host for host in facts.hosts if host not in must_not_fail]
    sentences = [f"{_join(must_not_fail, 'and')} must not fail now."] if must_not_fail else []
    if doubts := _list_doubts(facts, results):
        sentences.insert(0, f"Clients may get no answer now: see {_name_rules(doubts)}.")
        sentences += ["It is not known which machine may fail."] if may_fail else []
        return Reserve("unknown", [], must_not_fail, " ".join(sentences))
    if facts.is_partial or any(gap.hides_service for gap in results.not_checked):
        sentences.append("Not all could be read, so it is not known which machine may fail.")
        return Reserve("exposed" if must_not_fail else "unknown", [], must_not_fail, " ".join(sentences))
    if not any(member.is_serving for member in facts.members):
        return Reserve("unknown", [], must_not_fail, " ".join(["No member was seen to serve clients.", *sentences]))
    if may_fail:
        sentences.append(f"{_join(may_fail, 'or')} may fail." if must_not_fail else "Any one machine may fail now.")
    physical_ids = {facts.machines[host]["physical_id"] for host in facts.hosts}
    if len(facts.hosts) > 1 and len(physical_ids) == 1 and all(physical_ids):
        sentences.append("All are on one physical machine, which must not fail.")
    return Reserve("exposed" if must_not_fail else "sound", may_fail, must_not_fail, " ".join(sentences))


def judge_members(facts: Facts[Any, Any], results: Results) -> list[MemberState]:
    """Return what each member does for clients. To hold a VIP or a role is not enough to be called serving."""
    failing = {finding.member for finding in results.findings if finding.is_outage_now and finding.may_stop_clients}
    doubtful = {finding.member for finding in _list_doubts(facts, results)}
    doubtful.update(gap.host for gap in results.not_checked if gap.hides_service)
    # An outage that a standby reports may be that of any member.
    are_all_doubtful = "" in doubtful or (bool(failing) and failing.isdisjoint(_list_serving(facts)))
    states: list[MemberState] = []
    for member in facts.members:
        names = {member.host, member.label}
        if not member.pid:
            states.append("stopped")
        elif not member.is_serving:
            states.append("reserve")
        elif names & failing:
            states.append("failing")
        else:
            states.append("unknown" if are_all_doubtful or names & doubtful else "serving")
    return states


def _list_serving(facts: Facts[Any, Any]) -> set[str]:
    return {name for member in facts.members if member.is_serving for name in (member.host, member.label)}


def _list_doubts(facts: Facts[Any, Any], results: Results) -> list[Finding]:
    """Return the findings with which clients may get no answer now. Those of a standby concern no client yet."""
    places = {"", *_list_serving(facts)}
    findings = [finding for finding in results.findings if finding.may_stop_clients and finding.level != "advice"]
    return [finding for finding in findings if finding.member in places]


def _name_rules(findings: Sequence[Finding]) -> str:
    return _join(list(dict.fromkeys(finding.rule for finding in findings)), "and")


def _list_critical_hosts(facts: Facts[Any, Any], finding: Finding) -> Sequence[str]:
    if finding.critical_hosts is not None:
        return finding.critical_hosts
    return [member.host for member in facts.members if member.is_serving] if finding.is_outage else []


def _join(names: Sequence[str], word: str) -> str:
    if len(names) > _MOST_NAMES:
        return f"{', '.join(names[:_MOST_NAMES])} {word} {len(names) - _MOST_NAMES} more"
    return f"{', '.join(names[:-1])} {word} {names[-1]}" if len(names) > 1 else names[0]
