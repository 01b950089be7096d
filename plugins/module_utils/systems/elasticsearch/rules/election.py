# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the running nodes: they answer, form one cluster, and could elect another master."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding, NotChecked, Outcome, Value
from ....catalogue.rule import Rule
from ..types import ElasticsearchFacts, ElasticsearchMember, ElasticsearchRule, NodeState
from .node import RENEW_CERTIFICATE, check_joined, check_votes, is_needed_for_quorum
from .views import is_down_on_purpose, list_best_view, list_hosts, list_joined


def _list_running(facts: ElasticsearchFacts) -> list[tuple[ElasticsearchMember, NodeState]]:
    return [(member, member.runtime) for member in facts.running if member.runtime]


def _describe(member: ElasticsearchMember, state: NodeState, text: str, location: str = "") -> Finding:
    log = f". Its log says: {state['log']}" if state["log"] else ""
    return Finding(member.host, text + log, location, member.label, member.instance)


def _check_answers(facts: ElasticsearchFacts) -> Iterator[Outcome]:
    asked = {state["name"] for state in facts.runtimes.values()}
    for member, state in _list_running(facts):
        if state["error"] and state["is_listening"] and state["is_login_guessed"]:
            yield NotChecked(f"its API cannot be read: {state['error']}", member.label, hides_service=True)
        elif state["error"]:
            yield _describe(member, state, check_joined(state)[0])
        for name in set(state["neighbours"]) - asked:
            yield NotChecked(f"{name} shares a host with another node, and was not asked itself", member.host)


_MEMBER_NOT_READY: ElasticsearchRule = Rule(
    "member-not-ready",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_answers,
    title="A member could not serve now",
    consequence="Its clients get no answer",
    remedy="Read its log",
    source="Elasticsearch manual: Nodes info API",
    is_transient=True,
)


def _check_joined(facts: ElasticsearchFacts) -> Iterator[Finding]:
    is_served = bool(list_joined(facts))
    for member, state in _list_running(facts):
        if not state["error"] and not state["master"]:
            finding = _describe(member, state, "it runs, and has no master", "GET _cat/master")
            yield finding if is_served else replace(finding, stake="service")


_NO_MASTER: ElasticsearchRule = Rule(
    "no-master",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_joined,
    title="A node is in no cluster",
    consequence="It serves no client, and has no vote",
    remedy="Read its log. Check its seed hosts, cluster.name and the firewall",
    source="Elasticsearch manual: Troubleshooting discovery",
    is_transient=True,
)


def _check_split(facts: ElasticsearchFacts) -> Iterator[Finding]:
    joined = {label: state for label, state in facts.runtimes.items() if state["master"]}
    uuids = [Value(member=label, value=state["cluster_uuid"], location="") for label, state in joined.items()]
    masters = [Value(member=label, value=state["master"], location="") for label, state in joined.items()]
    if len({entry["value"] for entry in uuids}) > 1:
        yield Finding("", "the nodes are in different clusters", "GET /", "cluster_uuid", values=uuids)
    if len({entry["value"] for entry in masters}) > 1:
        remedy = "If this lasts, check the network between them"
        yield Finding(
            "", "the nodes follow different masters", "GET _cat/master", "master", values=masters, remedy=remedy
        )


_TWO_CLUSTERS: ElasticsearchRule = Rule(
    "two-clusters",
    "high",
    "service",
    needs=["runtime"],
    check=_check_split,
    title="The nodes have formed several clusters",
    consequence="Clients write to both, and the data cannot be merged",
    remedy="Export the data of the smaller one, empty its nodes, and let them join",
    source="elastic/elasticsearch#26301",
    is_transient=True,
)


def _check_connections(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for member, state in _list_running(facts):
        for name, error in state["unreachable_members"].items():
            yield Finding(member.host, f"cannot open a new connection to {name} ({error})", "", name, member.instance)


_MEMBER_UNREACHABLE: ElasticsearchRule = Rule(
    "member-unreachable",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_connections,
    title="A node cannot open a new connection to another one",
    consequence="A restart or an election would fail",
    remedy="If that node runs, open its transport port in the firewall",
    source="Elasticsearch manual: Long-lived idle connections",
    is_transient=True,
)


def _check_certificates(facts: ElasticsearchFacts) -> Iterator[Outcome]:
    for member, state in _list_running(facts):
        if state["certificate_error"] and state["is_login_guessed"]:
            yield NotChecked(f"the CA of its clients is not known: {state['certificate_error']}", member.label)
        elif state["certificate_error"]:
            yield _describe(member, state, f"clients cannot trust its certificate: {state['certificate_error']}")


_CERTIFICATE_UNTRUSTED: ElasticsearchRule = Rule(
    "certificate-untrusted",
    "high",
    "service",
    needs=["runtime"],
    check=_check_certificates,
    title="Clients cannot trust the certificate of a node",
    consequence="Clients that check it are not served there",
    remedy=f"It has to be valid now, for the name or address that clients use. {RENEW_CERTIFICATE}",
    source="RFC 5280",
)


def _check_votes(facts: ElasticsearchFacts) -> Iterator[Finding]:
    is_intended = is_down_on_purpose(facts)
    for view in list_joined(facts):
        for text in check_votes(view):
            yield Finding("", text, "GET _cluster/state/metadata", is_intended=is_intended, critical_hosts=())


_VOTES_MISSING: ElasticsearchRule = Rule(
    "votes-missing",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_votes,
    title="The cluster has fewer votes than it should have",
    consequence="It survives fewer losses",
    remedy="Start the missing node, or add another one. If all run, see the log of the master",
    source="Elasticsearch manual: Voting configurations",
    is_transient=True,
)


def _check_quorum(facts: ElasticsearchFacts) -> Iterator[Finding]:
    """With fewer than three master-eligible nodes, this is a limit that the user has declared."""
    for view in list_best_view(facts):
        needed = [name for name in view["members"] if is_needed_for_quorum(view, name)]
        if not needed:
            continue
        stopped = [member for member in facts.members if not member.pid]
        count = max(len({*view["eligible"], *view["excluded_voters"]}) + len(stopped), len(view["voting"]))
        is_drain = bool(view["excluded_voters"])
        yield Finding(
            "",
            f"master-eligible: {', '.join(view['eligible'])}. No master is elected without {' or '.join(needed)}",
            "GET _cluster/state/metadata",
            is_intended=is_drain or is_down_on_purpose(facts),
            critical_hosts=list_hosts(facts, needed),
            level="medium" if count < 3 else None,
            remedy="This lasts as long as the drain" if is_drain and count >= 3 else "",
        )


_NO_SPARE_VOTE: ElasticsearchRule = Rule(
    "no-spare-vote",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_quorum,
    title="One node is needed for every election",
    consequence="Without it the cluster has no master, and takes no writes",
    remedy="Run three master-eligible nodes that may vote",
    source="elastic/elasticsearch#102509",
    is_transient=True,
)


def _check_exclusions(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for view in list_best_view(facts):
        for name in view["excluded_voters"]:
            hosts = list_hosts(facts, [name])
            remedy = f"To end that, run steadfast.ha.elasticsearch_undrain -e ha_node={hosts[0]}" if hosts else ""
            yield Finding("", f"{name} may not vote", "GET _cluster/state/metadata", name, remedy=remedy)


_VOTING_EXCLUSIONS: ElasticsearchRule = Rule(
    "voting-exclusions",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_exclusions,
    title="A node is excluded from elections",
    consequence="The cluster has fewer votes than it seems",
    remedy="Send DELETE _cluster/voting_config_exclusions?wait_for_removal=false",
    source="Elasticsearch manual: Voting configurations",
)


RULES: Sequence[ElasticsearchRule] = (
    _TWO_CLUSTERS,
    _NO_MASTER,
    _MEMBER_NOT_READY,
    _CERTIFICATE_UNTRUSTED,
    _MEMBER_UNREACHABLE,
    _VOTES_MISSING,
    _NO_SPARE_VOTE,
    _VOTING_EXCLUSIONS,
)
