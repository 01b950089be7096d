# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules over what all members know of each other. ``checks.py`` compares that.

In a run, each node asks all members and compares their answers. In a check-up no node asks another, so the controller
does it.
"""

from __future__ import annotations

import functools
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.rule import Rule
from ....catalogue.rules.members import MEMBER_STOPPED, check_stopped
from ..config.desired import Instance
from ..config.facts import Files
from ..config.hosts import find_stopped_members
from ..config.replies import NodeLine, parse_nodes
from ..types import State
from . import checks
from .merge import build_topology
from .model import Topology, View
from .shards import RedisFacts, Runtime, list_instances

#: The rule no-replica says whose loss these make critical.
_OF_ONE_MEMBER = (
    "member-unreachable",
    "member-not-joined",
    "replica-link-down",
    "topology-not-as-declared",
    checks.REPLICAS_MISSING,
)


def list_cluster_findings(states: Mapping[str, State]) -> list[Finding]:
    """Return what the nodes find wrong with the cluster, apart from the members that were stopped by hand."""
    return _collect_findings(states.values(), set(find_stopped_members(states).values()))


def _collect_findings(states: Collection[State], stopped_ids: set[str]) -> list[Finding]:
    has_cluster = any(state["cluster"] and state["cluster"]["created"] for state in states)
    findings = []
    for state in states:
        report = state["cluster"]
        silent = {node.get("id") for node in report["nodes"].values() if not node["reachable"]} if report else set()
        if report and has_cluster and not report["created"] and report["reachable_count"] == 1 and not silent:
            # An instance that knows no other one finds all slots without a master.
            names = [name for instance in state["instances"].values() for name in instance["addresses"][:1]]
            findings += [
                Finding("", "it is not in the cluster", subject=name, rule="member-not-joined") for name in names[:1]
            ]
        else:
            entries = state["findings_of_reachable"] if silent and silent <= stopped_ids else state["findings"]
            findings += [Finding(**data) for data in entries]
    return list({repr(finding): finding for finding in findings}.values())


@functools.lru_cache(maxsize=1)
def merge_views(facts: RedisFacts) -> Topology:
    """Return the topology in a check-up. Members that have answered are named by their labels."""
    views = []
    parsed: dict[str, NodeLine] = {}
    for member, instance in list_instances(facts):
        if gossip := instance["gossip"]:
            lines = parse_nodes(gossip["nodes"], parsed)
            myself = next(line for line in lines if line.is_myself)
            declared = Instance(member.label, myself.host, myself.port, facts.get_failure_domain(member.host))
            info = gossip["info"]
            views.append(View(myself.address, member.label, declared, info=info, cluster=info, nodes=lines))
    return build_topology(views)


@functools.lru_cache(maxsize=1)
def _list_located(facts: RedisFacts) -> list[Finding]:
    """Return the findings of all rules of this file, each with the host of its member."""
    instances = list_instances(facts)
    states = {id(runtime.node): runtime.node for runtime in facts.runtimes.values()}
    stopped_ids = {instance["id"] for member, instance in instances if member.manual_stop}
    findings = _collect_findings(states.values(), stopped_ids)
    if any(instance["gossip"] for _member, instance in instances):
        findings += checks.list_faults(merge_views(facts))
    members = {name: member for member, instance in instances for name in (*instance["addresses"], member.label)}
    located = []
    for finding in findings:
        entry = replace(finding, critical_hosts=()) if finding.rule in _OF_ONE_MEMBER else finding
        if member := members.get(finding.subject):
            entry = replace(entry, host=member.host, instance=member.instance, subject=member.label)
        located.append(entry)
    return located


def _select(name: str, facts: RedisFacts) -> Iterator[Finding]:
    return (finding for finding in _list_located(facts) if finding.rule == name)


_CLUSTER_DOWN: Rule[Files, Runtime] = Rule(
    "cluster-down",
    "high",
    "service",
    needs=["runtime"],
    check=functools.partial(_select, "cluster-down"),
    title="Slots are not served",
    consequence="Clients get errors for these keys, or for all",
    remedy="Run steadfast.ha.redis_cluster_fix",
    source="Redis Cluster specification",
    is_transient=True,
)


_WRITE_FAILS: Rule[Files, Runtime] = Rule(
    "write-fails",
    "high",
    "service",
    needs=["runtime"],
    check=functools.partial(_select, "write-fails"),
    title="A master does not take a write from another node",
    consequence="Clients cannot write these keys",
    remedy="Read the log of the master",
    source="a test write",
    is_transient=True,
)


_ADDRESS_SHARED: Rule[Files, Runtime] = Rule(
    "address-shared",
    "high",
    "service",
    needs=["runtime"],
    check=functools.partial(_select, "address-shared"),
    title="Two members announce the same address",
    consequence="Clients reach only one of them",
    remedy="Check cluster-announce-port",
    source="redis.conf",
)


_BUS_UNREACHABLE: Rule[Files, Runtime] = Rule(
    "bus-unreachable",
    "high",
    "failover",
    needs=["runtime"],
    check=functools.partial(_select, "bus-unreachable"),
    title="Members cannot reach each other on the cluster bus",
    consequence="Votes are missing, and a member that restarts cannot join",
    remedy="Check the firewall",
    source="Redis Cluster specification",
    is_transient=True,
)


_CLUSTER_INCONSISTENT: Rule[Files, Runtime] = Rule(
    "cluster-inconsistent",
    "high",
    "failover",
    needs=["runtime"],
    check=functools.partial(_select, "cluster-inconsistent"),
    title="Slots are open, or members disagree",
    consequence="Clients get errors for some keys, now or after the next failover",
    remedy="Run redis-cli or valkey-cli with --cluster check ADDRESS:PORT. Take a backup before any repair",
    source="Redis Cluster tutorial",
    is_transient=True,
    may_stop_clients=True,
)


_NODE_ID_COPIED: Rule[Files, Runtime] = Rule(
    "node-id-copied",
    "high",
    "failover",
    needs=["runtime"],
    check=functools.partial(_select, "node-id-copied"),
    title="Two instances have the same node id",
    consequence="The others take them for one member",
    remedy="Run steadfast.ha.redis_cluster_fix with the repair reset_copy",
    source="Redis Cluster specification",
)


_MEMBER_NOT_JOINED: Rule[Files, Runtime] = Rule(
    "member-not-joined",
    "high",
    "failover",
    needs=["runtime"],
    check=functools.partial(_select, "member-not-joined"),
    title="An instance has no place in the cluster",
    consequence="It holds no copy, and cannot take over",
    remedy="Run steadfast.ha.redis_cluster_fix",
    source="Redis Cluster tutorial",
    is_transient=True,
)


_REPLICA_LINK_DOWN: Rule[Files, Runtime] = Rule(
    "replica-link-down",
    "high",
    "failover",
    needs=["runtime"],
    check=functools.partial(_select, "replica-link-down"),
    title="A replica does not follow its master",
    consequence="A failover loses the writes since then, or does not happen",
    remedy="Read the log of the replica",
    source="Redis replication manual",
    is_transient=True,
)


_REPLICAS_MISSING: Rule[Files, Runtime] = Rule(
    "replicas-missing",
    "high",
    "failover",
    needs=["runtime"],
    check=functools.partial(_select, "replicas-missing"),
    title="A master has fewer replicas than are declared",
    consequence="Its shard survives fewer losses than planned",
    remedy="Run steadfast.ha.redis_cluster_fix",
    source="the inventory",
    is_transient=True,
)


_TOPOLOGY_NOT_AS_DECLARED: Rule[Files, Runtime] = Rule(
    "topology-not-as-declared",
    "high",
    "failover",
    needs=["runtime"],
    check=functools.partial(_select, "topology-not-as-declared"),
    title="The cluster has other members than the inventory",
    consequence="The role does not look after the instances that it does not know",
    remedy="Correct the inventory, or run steadfast.ha.redis_cluster",
    source="the inventory",
)


_FUNCTIONS_MISSING: Rule[Files, Runtime] = Rule(
    "functions-missing",
    "high",
    "service",
    needs=["runtime"],
    check=functools.partial(_select, "functions-missing"),
    title="A master lacks a function library of the others",
    consequence="FCALL fails for its keys",
    remedy="Load the library there",
    source="Redis functions manual",
)


def _check_answers(facts: RedisFacts) -> Iterator[Outcome]:
    yield from _select("member-unreachable", facts)
    for member, instance in list_instances(facts):
        if member.pid and not instance["running"]:
            yield NotChecked(f"{member.label} cannot be asked", hides_service=True)


_MEMBER_UNREACHABLE: Rule[Files, Runtime] = Rule(
    "member-unreachable",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_answers,
    title="An instance does not answer",
    consequence="Clients cannot use it, now or after a failover",
    remedy="Check its log, its password and the firewall",
    source="a request from another node",
    is_transient=True,
    may_stop_clients=True,
)


def _check_stopped(facts: RedisFacts) -> Iterator[Finding]:
    reasons = {member.label: instance["stop_reason"] for member, instance in list_instances(facts)}
    for finding in check_stopped(facts):
        if reason := reasons.get(finding.member):
            yield replace(finding, text=reason, remedy="Until then it serves no client, and cannot take over")
        else:
            yield finding


def _check_failed(facts: RedisFacts) -> Iterator[Finding]:
    """A member that was read is reported by other rules."""
    instances = [instance for _member, instance in list_instances(facts)]
    known = {instance["id"] for instance in instances}
    failed = {line["id"]: line for instance in instances for line in instance["failed"] if line["id"] not in known}
    for line in failed.values():
        address = f"{line['host']}:{line['port']}"
        yield Finding(
            "",
            f"{address} is flagged as failed",
            "CLUSTER NODES",
            address,
            is_intended=bool(facts.absent),
            remedy=f"Start it, or send CLUSTER FORGET {line['id']} to all other members",
        )


_FAILED_MEMBER: Rule[Files, Runtime] = Rule(
    "failed-member",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_failed,
    title="The cluster has a member that has failed",
    consequence="There are fewer copies than planned, and clients may wait for its address",
    remedy="Start it, or send CLUSTER FORGET to all other members",
    source="Redis Cluster tutorial",
    is_transient=True,
)


#: A start by hand can lose keys, so this one says how to start each instance.
STOPPED: Rule[Files, Runtime] = replace(MEMBER_STOPPED, check=_check_stopped)
RULES: Sequence[Rule[Files, Runtime]] = (
    _CLUSTER_DOWN,
    _WRITE_FAILS,
    _ADDRESS_SHARED,
    _MEMBER_UNREACHABLE,
    _BUS_UNREACHABLE,
    _CLUSTER_INCONSISTENT,
    _NODE_ID_COPIED,
    _MEMBER_NOT_JOINED,
    _REPLICA_LINK_DOWN,
    _REPLICAS_MISSING,
    _TOPOLOGY_NOT_AS_DECLARED,
    _FUNCTIONS_MISSING,
    _FAILED_MEMBER,
)
