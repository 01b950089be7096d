# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for whether the sessions have arrived at the peers.

The gate before the stop of a Tomcat refuses by the same names. So one consent also holds for the run's health check.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..config.catalina.types import Copies, Gap, InstanceState
from ..config.states import is_from_cut
from .cluster import (
    CLUSTER_HOW_TO,
    TomcatFacts,
    TomcatMember,
    TomcatRule,
    collect_states,
    list_asynchronous_clusters,
    list_tomcats,
)

_COMPARISON = "the sessions that each Tomcat reports"


def describe_gap(instance: str, gap: Gap) -> Finding:
    """Return the finding for what an instance has reported."""
    sessions = f"{gap['count']} session{'s' if gap['count'] > 1 else ''} of {gap['path']}"
    texts = {
        "lacks": f"{instance} lacks {sessions} that {gap['source']} has",
        "differs": f"{instance} lacks attributes in {sessions} that {gap['source']} serves",
        "broken": f"{instance} cannot copy {sessions}: {gap['source']} is not serializable. A peer that restarts may "
        f"then get no session of {gap['path']} at all",
    }
    rule = SESSIONS_NOT_COPIED if gap["kind"] == "lacks" else ATTRIBUTES_NOT_COPIED
    return rule.complete(Finding("", texts[gap["kind"]], subject=gap["path"]))


def _is_from_delay(gap: Gap, asynchronous_peers: Collection[str]) -> bool:
    """Asynchronous copies miss changes also without a crash, as the rule asynchronous-replication warns."""
    return gap["kind"] == "differs" and gap["source"] in asynchronous_peers


def leave_out_delays(copies: Copies, asynchronous_peers: Collection[str]) -> Copies:
    """Return a report without the attributes that asynchronous peers have not copied."""
    return {**copies, "gaps": [gap for gap in copies["gaps"] if not _is_from_delay(gap, asynchronous_peers)]}


def refuse_gaps(instance: str, copies: Copies, ignored: Collection[str]) -> list[Finding]:
    """Return why no Tomcat may stop, by the report of one instance. What it lacks of ``ignored`` peers is not lost."""
    gaps = [gap for gap in copies["gaps"] if gap["source"] not in ignored]
    return [replace(describe_gap(instance, gap), refusal="consent") for gap in gaps]


def refuse_unknown(instance: str, reason: str) -> Finding:
    """Return the refusal for an instance that cannot show that the sessions have copies."""
    return replace(_describe_unknown(instance, reason), refusal="consent")


def _describe_unknown(instance: str, reason: str) -> Finding:
    text = f"it is not known whether {instance} and its peers have the same sessions: {reason}"
    return SESSIONS_NOT_COPIED.complete(Finding("", text, subject="unknown", remedy="Read its log"))


def _list_reports(facts: TomcatFacts) -> Iterator[tuple[TomcatMember, Copies]]:
    for member in facts.members:
        if member.runtime and member.runtime.instance and (copies := member.runtime.instance["copies"]):
            yield member, copies


def _list_findings(facts: TomcatFacts, kinds: Collection[str]) -> Iterator[Finding]:
    states = collect_states(facts)
    asynchronous = {tomcat.id for tomcat in list_tomcats(facts.members) if any(list_asynchronous_clusters(tomcat))}
    for member, copies in _list_reports(facts):
        name = f"{member.host}/{member.instance}"
        for gap in copies["gaps"]:
            if gap["kind"] in kinds:
                finding = describe_gap(name, gap)
                # After a cut, sessions-out-of-date fails for the same sessions.
                is_expected = _is_from_delay(gap, asynchronous) or is_from_cut(states, name, gap)
                yield replace(finding, stake="data") if is_expected else finding


def _check_sessions(facts: TomcatFacts) -> Iterator[Outcome]:
    yield from _list_findings(facts, ["lacks"])
    for member in facts.members:
        instance = member.runtime.instance if member.runtime else None
        if instance and instance["answers"] and instance["replication"]:
            yield from _check_comparison(member, instance)


SESSIONS_NOT_COPIED: TomcatRule = Rule(
    "sessions-not-copied",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_sessions,
    title="A Tomcat lacks sessions that a peer has",
    consequence="Their users are logged out when that peer stops",
    remedy="Correct the error in its log, and restart it with steadfast.ha.tomcat_restart. Or wait until they end",
    source=_COMPARISON,
    is_transient=True,
)


def _check_comparison(member: TomcatMember, instance: InstanceState) -> Iterator[Outcome]:
    """A comparison that fails may hide a loss. A Tomcat that has none is judged by its log, as at the gate."""
    question = "whether it has the sessions of its peers"
    copies = instance["copies"]
    if copies is None:
        if instance["membership"] is None:
            yield NotChecked(f"{question}: it runs without /.steadfast of the role", member.label, is_usual=True)
        return
    reasons = list(copies["errors"])
    if copies["is_partial"]:
        reasons += [fault["text"] for fault in instance["faults"] if fault["rule"] == "replication-errors"]
        yield NotChecked(
            f"{question}: a Tomcat compares them only after steadfast.ha.tomcat has restarted it", member.label
        )
    for reason in reasons:
        yield _describe_unknown(f"{member.host}/{member.instance}", reason)


def _check_attributes(facts: TomcatFacts) -> Iterator[Finding]:
    return _list_findings(facts, ["differs", "broken"])


ATTRIBUTES_NOT_COPIED: TomcatRule = Rule(
    "session-attributes-not-copied",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_attributes,
    title="Attributes of sessions do not reach the peers",
    consequence="A failover loses them. A Tomcat that restarts may get none of the other sessions either",
    remedy="Make each attribute serializable, or leave it out by sessionAttributeNameFilter in tomcat_manager_options. "
    "Keep tomcat_send_options at 6",
    source=_COMPARISON,
    is_transient=True,
)


_REPLICATION_ERRORS: TomcatRule = Rule(
    "replication-errors",
    "high",
    "data",
    needs=["runtime"],
    check=None,
    title="A Tomcat has logged errors of session replication",
    consequence="Sessions or their changes have not reached a peer",
    remedy="Make each attribute of a session serializable, and readable for all versions of the application",
    source=CLUSTER_HOW_TO,
)

RULES: Sequence[TomcatRule] = (
    SESSIONS_NOT_COPIED,
    ATTRIBUTES_NOT_COPIED,
    _REPLICATION_ERRORS,
)
