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


@dataclass(frozen=True)
class Reserve:
    """What a cluster survives. It is about the loss of one machine at a time."""

    #: sound: any machine may fail. exposed: some may not. down: clients are not served.
    state: Literal["sound", "exposed", "down", "unknown"]
    may_fail: Sequence[str]
    must_not_fail: Sequence[str]
    #: the same in sentences
    text: str


def judge_reserve(facts: Facts[Any, Any], results: Results) -> Reserve:
    """Return the verdict. A risk that is accepted counts too: a name in a list keeps no service up."""
    if any(finding.is_outage and finding.stake == "service" for finding in results.findings):
        return Reserve("down", [], facts.hosts, "Clients are not served now, or not all of them. No machine may fail.")
    critical = {host for finding in results.findings for host in _list_critical_hosts(facts, finding)}
    domains = {facts.get_failure_domain(host) for host in critical if host in facts.hosts}
    must_not_fail = [host for host in facts.hosts if facts.get_failure_domain(host) in domains]
    may_fail = [host for host in facts.hosts if host not in must_not_fail]
    sentences = [f"{_join(must_not_fail, 'and')} must not fail now."] if must_not_fail else []
    if facts.is_partial or any(gap.hides_service for gap in results.not_checked):
        sentences.append("Not all could be read, so it is not known which machine may fail.")
        return Reserve("exposed" if must_not_fail else "unknown", [], must_not_fail, " ".join(sentences))
    if may_fail:
        sentences.append(f"{_join(may_fail, 'or')} may fail." if must_not_fail else "Any one machine may fail now.")
    physical_ids = {facts.machines[host]["physical_id"] for host in facts.hosts}
    if len(facts.hosts) > 1 and len(physical_ids) == 1 and all(physical_ids):
        sentences.append("All are on one physical machine, which must not fail.")
    return Reserve("exposed" if must_not_fail else "sound", may_fail, must_not_fail, " ".join(sentences))


def _list_critical_hosts(facts: Facts[Any, Any], finding: Finding) -> Sequence[str]:
    if finding.critical_hosts is not None:
        return finding.critical_hosts
    return [member.host for member in facts.members if member.is_serving] if finding.is_outage else []


def _join(hosts: Sequence[str], word: str) -> str:
    if len(hosts) > _MOST_NAMES:
        return f"{', '.join(hosts[:_MOST_NAMES])} {word} {len(hosts) - _MOST_NAMES} more"
    return f"{', '.join(hosts[:-1])} {word} {hosts[-1]}" if len(hosts) > 1 else hosts[0]
