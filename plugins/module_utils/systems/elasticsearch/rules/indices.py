# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the indices: clients can use them, and would after the loss of one machine."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ....pipeline.errors import shorten_reasons
from ..config.addresses import is_data_node
from ..config.selection import TEMPORARY, get_stream_or_index, is_selected
from ..config.view import Placement, UnassignedShard
from ..types import ElasticsearchFacts, ElasticsearchRule, NodeState
from .layout import describe_node
from .node import WAITS_FOR_NODES, describe_unassigned
from .shards import BLOCKED, NO_PLACE, VERSION
from .views import is_down_on_purpose, list_best_view, list_hosts, list_joined

_BLOCKS = "GET _cluster/state/blocks"


def _check_recovery(facts: ElasticsearchFacts) -> Iterator[Finding]:
    if any(view["is_waiting_for_nodes"] for view in list_joined(facts)):
        yield Finding("", WAITS_FOR_NODES, _BLOCKS)


_RECOVERY_WAITS: ElasticsearchRule = Rule(
    "recovery-waits",
    "high",
    "service",
    needs=["runtime"],
    check=_check_recovery,
    title="The cluster waits for more nodes",
    consequence="It serves no index",
    remedy="Start them, or remove gateway.recover_after_* and gateway.expected_* from elasticsearch_config",
    source="Elasticsearch manual: Local gateway",
    is_transient=True,
)


def _check_unassigned(facts: ElasticsearchFacts) -> Iterator[Finding]:
    """Each view counts, because each node has waited for its own to be complete."""
    for view in list_joined(facts):
        groups: dict[tuple[str, int], list[UnassignedShard]] = {}
        for shard in view["unassigned"]:
            groups.setdefault((shard["kind"], min(len(shard["holders"]), 2)), []).append(shard)
        for (kind, copies), shards in groups.items():
            only_holders = [shard["holders"][0] for shard in shards if copies == 1]
            for text in describe_unassigned(shards):
                finding = Finding(
                    "",
                    text,
                    "GET _cluster/allocation/explain",
                    is_intended=bool(copies) and is_down_on_purpose(facts),
                    critical_hosts=list_hosts(facts, only_holders),
                )
                yield _weigh(finding, kind, copies, has_other_machine=_has_other_machine(facts))


_SHARDS_UNASSIGNED: ElasticsearchRule = Rule(
    "shards-unassigned",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_unassigned,
    title="A copy of a shard is on no node",
    consequence="There are fewer copies than planned, or none",
    remedy="Remove that cause",
    source="Elasticsearch manual: Red or yellow cluster status",
    is_transient=True,
)


def _weigh(finding: Finding, kind: str, copies: int, *, has_other_machine: bool) -> Finding:
    if not copies:
        return replace(finding, stake="service")
    if kind == BLOCKED:
        remedy = "Only one copy exists. Correct that setting, add a node that fits it, or set number_of_replicas: 0"
        return replace(finding, remedy=remedy)
    if kind in (NO_PLACE, VERSION):
        # No fault keeps the copy away, but the number of nodes, a drain or an upgrade.
        if copies > 1:
            return replace(finding, level="medium", stake="data")
        return _weigh_only_copy(finding, is_declared=not has_other_machine)
    return finding


def _weigh_only_copy(finding: Finding, *, is_declared: bool) -> Finding:
    """Somebody has set the cluster up so, and a run goes on. Verify fails, unless the inventory allows no more."""
    return replace(finding, stake="data" if is_declared else "failover", is_intended=True)


def _has_other_machine(facts: ElasticsearchFacts) -> bool:
    """Return whether more than one machine is meant to have shards, also one that is down."""
    hosts = {
        member.host
        for member in facts.members
        if not member.files or is_data_node(describe_node(member.host, member.files))
    }
    return len(hosts) + len(facts.absent) + len(facts.unread_hosts) > 1


def _check_replicas(facts: ElasticsearchFacts) -> Iterator[Finding]:
    patterns = [pattern for state in facts.runtimes.values() for pattern in state["unreplicated_patterns"]]
    for view in list_best_view(facts):
        for placement in _merge_placements(facts, view):
            if placement["has_replicas"] or not placement["holders"]:
                continue
            groups: dict[bool, list[str]] = {}
            for index in placement["indices"]:
                is_planned = index.startswith(TEMPORARY) or is_selected(get_stream_or_index(index), patterns)
                groups.setdefault(is_planned or not _has_other_machine(facts), []).append(index)
            for is_declared, indices in groups.items():
                text = f"the only copy of {shorten_reasons(indices)} is on {placement['holders'][0]}"
                finding = Finding("", text, "GET _cat/indices", critical_hosts=list_hosts(facts, placement["holders"]))
                yield _weigh_only_copy(finding, is_declared=is_declared)


_NO_REPLICA: ElasticsearchRule = Rule(
    "no-replica",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_replicas,
    title="An index has no replica",
    consequence="With one node, its data is lost",
    remedy="Set number_of_replicas to 1",
    source="Elasticsearch manual: Resilience",
)


def _check_placement(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for view in list_best_view(facts):
        machines = {name: address.rpartition(":")[0] for name, address in view["transports"].items()}
        for member in facts.members:
            if member.runtime:
                machines[member.runtime["name"]] = facts.get_failure_domain(member.host)
        for placement in _merge_placements(facts, view):
            places = [machines.get(name, name) for name in placement["holders"]]
            if len(places) > len(set(places)) == 1:
                text = f"all copies of a shard of {shorten_reasons(placement['indices'])} are on {places[0]}"
                finding = Finding("", text, "GET _cat/shards", critical_hosts=list_hosts(facts, placement["holders"]))
                yield _weigh_only_copy(finding, is_declared=not _has_other_machine(facts))


_COPIES_ON_ONE_MACHINE: ElasticsearchRule = Rule(
    "copies-on-one-machine",
    "high",
    "failover",
    needs=["runtime", "machine"],
    check=_check_placement,
    title="All copies of a shard are on one machine",
    consequence="With that machine, the data is lost",
    remedy="Set cluster.routing.allocation.same_shard.host, or allocation awareness",
    source="elastic/elasticsearch#31453",
)


def _merge_placements(facts: ElasticsearchFacts, view: NodeState) -> list[Placement]:
    """Return the placements that the nodes of one cluster report, each once."""
    reports = [other["placements"] for other in list_joined(facts) if other["master"] == view["master"]]
    return list({(*entry["holders"], entry["has_replicas"]): entry for report in reports for entry in report}.values())


def _check_write_blocks(facts: ElasticsearchFacts) -> Iterator[Finding]:
    """The colour of the cluster does not show them."""
    for view in list_best_view(facts):
        for name in view["read_only_settings"]:
            yield Finding("", "all writes are refused", _BLOCKS, name, remedy=f"Remove the cluster setting {name}")
        if flooded := shorten_reasons(view["flooded_indices"]):
            yield Finding("", f"writes to {flooded} are refused, because a disk is or was too full", _BLOCKS)


_WRITES_BLOCKED: ElasticsearchRule = Rule(
    "writes-blocked",
    "high",
    "service",
    needs=["runtime"],
    check=_check_write_blocks,
    title="The cluster or an index refuses writes",
    consequence="Clients get errors, although the cluster may be green",
    remedy="See GET _cat/allocation, and make room. If the block stays, remove index.blocks.read_only_allow_delete",
    source="Elasticsearch manual: Index blocks",
)


def _check_writes(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for member in facts.members:
        if member.runtime and member.runtime["write_error"]:
            yield Finding(member.host, f"a write fails: {member.runtime['write_error']}", subject=member.label)


_WRITE_FAILS: ElasticsearchRule = Rule(
    "write-fails",
    "high",
    "service",
    needs=["runtime"],
    check=_check_writes,
    title="A test write through a node fails",
    consequence="Its clients cannot write either",
    remedy="Read the answer, and the log of the node",
    source="a request on the node",
    is_transient=True,
)


def _check_read_blocks(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for view in list_best_view(facts):
        if closed := shorten_reasons(view["closed_indices"]):
            yield Finding("", f"clients cannot use the closed index {closed}", _BLOCKS, "closed")
        if unreadable := shorten_reasons(view["unreadable_indices"]):
            yield Finding("", f"clients cannot read {unreadable}", _BLOCKS, "index.blocks.read")


_INDEX_UNREADABLE: ElasticsearchRule = Rule(
    "index-unreadable",
    "medium",
    "service",
    needs=["runtime"],
    check=_check_read_blocks,
    title="An index is closed, or refuses reads",
    consequence="Its clients get errors",
    remedy="If you have not meant that, open the index, or remove index.blocks.read",
    source="Elasticsearch manual: Index blocks",
)


RULES: Sequence[ElasticsearchRule] = (
    _RECOVERY_WAITS,
    _WRITES_BLOCKED,
    _WRITE_FAILS,
    _SHARDS_UNASSIGNED,
    _NO_REPLICA,
    _COPIES_ON_ONE_MACHINE,
    _INDEX_UNREADABLE,
)
