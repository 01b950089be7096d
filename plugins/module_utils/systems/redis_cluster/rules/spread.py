# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the places of masters and replicas: whether the cluster survives the loss of a machine."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Optional

from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ..config.directives import NO_FAILOVER
from ..config.facts import Design, Files
from ..config.hosts import advise_undrain
from ..config.memory import format_size
from .checks import RUN_SPREAD
from .shards import (
    Copy,
    RedisFacts,
    Runtime,
    format_config_set,
    has_intended_gaps,
    list_files,
    list_instances,
    list_places,
    list_shards,
)


def _get_design(facts: RedisFacts) -> Optional[Design]:
    return next((files["design"] for _member, files in list_files(facts) if files["design"]), None)


def _count_declared(facts: RedisFacts, design: Design, *, only_candidates: bool = False) -> Counter[str]:
    """Return the number of declared instances on each machine."""
    return Counter(
        place["machine"] or facts.get_failure_domain(name.rpartition(":")[0])
        for name, place in design["places"].items()
        if place["may_be_master"] or not only_candidates
    )


def _count_masters(facts: RedisFacts) -> int:
    if design := _get_design(facts):
        return design["masters"]
    return max((instance["masters"] for _member, instance in list_instances(facts)), default=0)


def _list_hosts(copies: Iterable[Copy]) -> list[str]:
    return list(dict.fromkeys(copy.host for copy in copies if copy.host))


def _name_host(copy: Copy) -> str:
    """A host that was not read is known by its address."""
    return copy.host or copy.machine


def _compute_least_share(masters: int, candidates: Counter[str]) -> int:
    """Return the most masters on one machine, when they are spread as well as the instances allow."""
    shares = range(1, masters)
    return next(
        (share for share in shares if sum(min(count, share) for count in candidates.values()) >= masters), masters
    )


def _judge_design(masters: int, candidates: Counter[str], machines: int) -> Iterator[Finding]:
    share = _compute_least_share(masters, candidates)
    if machines == 1:
        remedy = "That is enough for tests. To survive the loss of a machine, use three"
        yield Finding("", f"all {masters} masters are on one machine", subject="all", level="medium", remedy=remedy)
    elif 2 * share >= masters:
        yield Finding(
            "",
            f"{masters} masters on {len(candidates)} machine(s): one has {share} or more, and must not fail",
            subject=f"{masters}-masters",
            remedy="Add a machine, or choose a number of masters of which each machine has less than half",
        )


def _check_majority(facts: RedisFacts) -> Iterator[Finding]:
    total = _count_masters(facts)
    if design := _get_design(facts):
        candidates = _count_declared(facts, design, only_candidates=True)
        yield from _judge_design(total, candidates, len(_count_declared(facts, design)))
        return
    masters: dict[str, list[Copy]] = {}
    for shard in list_shards(facts):
        masters.setdefault(shard.master.machine, []).append(shard.master)
    crowded = {machine: copies for machine, copies in masters.items() if 2 * len(copies) >= total}
    is_reduced = has_intended_gaps(facts) or any(member.is_drained for member in facts.members)
    places = list_places(facts)
    share = 0
    # An instance on a host that was not read may have a place for a master.
    if total and all(len(instance["peers"]) < len(places) for _member, instance in list_instances(facts)):
        candidates = Counter(place["machine"] for place in places if place["may_be_master"])
        share = _compute_least_share(total, candidates)
        critical_hosts = _list_hosts(copy for copies in crowded.values() for copy in copies)
        for finding in _judge_design(total, candidates, len({place["machine"] for place in places})):
            yield replace(finding, critical_hosts=critical_hosts)
    is_checked = all(runtime.node["checks_majority"] for runtime in facts.runtimes.values())
    for machine, copies in crowded.items():
        if len(copies) > share:
            hosts = _list_hosts(copies)
            yield Finding(
                next(iter(hosts), ""),
                f"{machine} holds {len(copies)} of {total} masters: its loss would stop the cluster",
                subject=next(iter(hosts), machine),
                is_intended=is_reduced or not is_checked,
                critical_hosts=hosts,
                remedy="Spread the masters when all members are back" if is_reduced else _advise_spread(facts, machine),
            )


MAJORITY: Rule[Files, Runtime] = Rule(
    "masters-on-one-machine",
    "high",
    "failover",
    needs=["files"],
    check=_check_majority,
    title="One machine has half of the masters, or more",
    consequence="Without that machine no majority can elect a replica, and the whole cluster stops",
    remedy=RUN_SPREAD,
    source="github.com/redis/redis/issues/6736",
    is_transient=True,
)


def _advise_spread(facts: RedisFacts, machine: str) -> str:
    shards = list_shards(facts)
    counts = Counter(shard.master.machine for shard in shards)
    replicas = [replica for shard in shards if shard.master.machine == machine for replica in shard.working_replicas]
    best = min(replicas, key=lambda replica: counts[replica.machine], default=None)
    return f"{RUN_SPREAD}, or send CLUSTER FAILOVER to {best.name}" if best and best.machine != machine else RUN_SPREAD


def _check_odd_number(facts: RedisFacts) -> Iterator[Finding]:
    masters = _count_masters(facts)
    if masters and masters % 2 == 0:
        yield Finding("", f"there are {masters} masters")


_MASTERS_EVEN: Rule[Files, Runtime] = Rule(
    "masters-even",
    "advice",
    "failover",
    needs=["files"],
    check=_check_odd_number,
    title="The number of masters is even",
    consequence="They tolerate no more failures than one master less",
    remedy="Use an odd number",
    source="Redis Cluster specification",
)


def _check_replicas_beside(facts: RedisFacts) -> Iterator[Finding]:
    """With only one machine, that is the declared limit."""
    if design := _get_design(facts):
        counts = _count_declared(facts, design)
        apart = sum(min(count, design["masters"]) for count in counts.values())
        if design["replicas"] and apart < 2 * design["masters"]:
            text = "masters and their replicas cannot be kept on different machines: they fail together"
            yield Finding("", text, level="medium" if len(counts) == 1 else None, remedy="Add machines")
        return
    has_one_machine = len({place["machine"] for place in list_places(facts)}) == 1 and not facts.unread_hosts
    for shard in list_shards(facts):
        master = shard.master
        if {replica.machine for replica in shard.working_replicas} == {master.machine}:
            yield Finding(
                master.host,
                f"{master.name} and all its replicas are on {master.machine}",
                instance=master.member.instance if master.member else "",
                is_intended=has_intended_gaps(facts),
                critical_hosts=[_name_host(master)],
                level="medium" if has_one_machine else None,
            )


REPLICA_BESIDE: Rule[Files, Runtime] = Rule(
    "replica-beside-master",
    "high",
    "failover",
    needs=["files"],
    check=_check_replicas_beside,
    title="A master and its replicas are on one machine",
    consequence="With that machine, all copies of these slots are lost",
    remedy="Send CLUSTER REPLICATE to a replica on another machine",
    source="github.com/redis/redis/issues/2528",
    is_transient=True,
)


def _check_lone_masters(facts: RedisFacts) -> Iterator[Finding]:
    """A cluster without any replica is a declared limit."""
    if design := _get_design(facts):
        spare = len(design["places"]) - design["masters"]
        if spare < design["masters"]:
            text = f"{design['masters'] - spare} of {design['masters']} masters have no replica"
            yield Finding("", text, level=None if spare else "medium", remedy="Raise redis_cluster_replicas")
        return
    shards = list_shards(facts)
    has_replicas = any(shard.replicas for shard in shards)
    has_failed = any(instance["failed"] for _member, instance in list_instances(facts))
    for shard in shards:
        master = shard.master
        if not shard.working_replicas:
            yield Finding(
                master.host,
                f"{master.name} has {shard.slots} slots, and no replica in sync",
                instance=master.member.instance if master.member else "",
                is_intended=has_intended_gaps(facts),
                critical_hosts=[_name_host(master)],
                level=None if has_replicas or has_failed else "medium",
            )


NO_REPLICA: Rule[Files, Runtime] = Rule(
    "no-replica",
    "high",
    "failover",
    needs=["files"],
    check=_check_lone_masters,
    title="A master has no replica",
    consequence="If it fails, its slots are not served",
    remedy="Start its replica, or add one on another machine",
    source="Redis Cluster specification",
    is_transient=True,
)


def _check_failover(facts: RedisFacts) -> Iterator[Finding]:
    blocked = {
        replica.name: shard.master
        for shard in list_shards(facts)
        if all(replica.refuses_failover for replica in shard.working_replicas)
        for replica in shard.working_replicas
    }
    members = [(member, files) for member, files in list_files(facts) if files["is_member"]]
    is_everywhere = all(files["settings"][NO_FAILOVER] == "yes" for _member, files in members)
    for member, files in members:
        master = blocked.get(member.label)
        if master or (files["settings"][NO_FAILOVER] == "yes" and not member.is_drained):
            yield Finding(
                member.host,
                f"it may not replace {master.name}" if master else "it does not replace a dead master",
                files["locations"][NO_FAILOVER],
                member.instance,
                member.instance,
                command="" if member.is_drained else format_config_set(member, NO_FAILOVER, "no"),
                is_intended=member.is_drained,
                critical_hosts=[_name_host(master)] if master else (),
                level=None if master or is_everywhere else "medium",
                remedy=f"It is drained. {advise_undrain(member.host)}" if member.is_drained else "",
            )


_FAILOVER_OFF: Rule[Files, Runtime] = Rule(
    "failover-off",
    "high",
    "failover",
    needs=["files"],
    check=_check_failover,
    title="No replica of a master may take over",
    consequence="If the master fails, its slots are not served",
    remedy="Set cluster-replica-no-failover no",
    source="redis.conf",
)


def _check_blocked_writes(facts: RedisFacts) -> Iterator[Finding]:
    design = _get_design(facts)
    counts = {
        copy.name: len(shard.replicas) for shard in list_shards(facts) for copy in (shard.master, *shard.replicas)
    }
    in_sync = {shard.master.name: len(shard.working_replicas) for shard in list_shards(facts)}
    for member, files in list_files(facts):
        needed = files["settings"]["min-replicas-to-write"]
        count = design["replicas"] if design else counts.get(member.label)
        if count is not None and needed.isdecimal() and int(needed) >= max(1, count):
            is_never_met = bool(design) and files["is_member"] and int(needed) > count
            effect = "each write fails" if is_never_met else "writes fail after a failover"
            text = f"with min-replicas-to-write {needed} and {count} replica(s), {effect}"
            location = files["locations"]["min-replicas-to-write"]
            finding = Finding(member.host, text, location, member.instance, member.instance)
            if is_never_met:
                finding = replace(finding, refusal="new")
            is_short = int(needed) > in_sync.get(member.label, count)
            yield replace(finding, critical_hosts=[member.host], may_stop_clients=is_short)


_WRITES_NEED_ALL_REPLICAS: Rule[Files, Runtime] = Rule(
    "writes-need-all-replicas",
    "medium",
    "failover",
    needs=["files"],
    check=_check_blocked_writes,
    title="A master needs all its replicas for a write",
    consequence="Writes fail after a failover, and during each restart",
    remedy="Lower min-replicas-to-write, or add a replica",
    source="Redis replication manual",
)


def _check_shard_memory(facts: RedisFacts) -> Iterator[Finding]:
    for shard in list_shards(facts):
        master_files = facts.files.get(shard.master.name)
        for replica in shard.replicas:
            files = facts.files.get(replica.name)
            if replica.member and files and master_files and 0 < files["maxmemory"] < master_files["maxmemory"]:
                limit = format_size(master_files["maxmemory"])
                yield Finding(
                    replica.host,
                    f"maxmemory is {format_size(files['maxmemory'])}, and {limit} on its master",
                    files["locations"]["maxmemory"],
                    replica.name,
                    replica.member.instance,
                    command=format_config_set(replica.member, "maxmemory", limit),
                )


_REPLICA_SMALLER: Rule[Files, Runtime] = Rule(
    "replica-smaller",
    "medium",
    "failover",
    needs=["files", "runtime"],
    check=_check_shard_memory,
    title="A replica may use less memory than its master",
    consequence="After a failover it evicts keys, or refuses writes",
    remedy="Give all instances of a shard the same maxmemory",
    source="Redis replication manual",
)


def _check_roles(facts: RedisFacts) -> Iterator[Finding]:
    for member, instance in list_instances(facts):
        if instance["slots"] and not instance["place"]["may_be_master"]:
            text = "it is a master, although it is declared as a replica"
            yield Finding(member.host, text, subject=member.label, instance=member.instance)


_MASTER_DECLARED_AS_REPLICA: Rule[Files, Runtime] = Rule(
    "master-declared-as-replica",
    "medium",
    "upkeep",
    needs=["runtime"],
    check=_check_roles,
    title="An instance with role: replica is a master",
    consequence="It serves the clients that you wanted to keep from it",
    remedy="Run steadfast.ha.redis_cluster_move for another node of its shard",
    source="the inventory",
)


RULES: Sequence[Rule[Files, Runtime]] = (
    MAJORITY,
    REPLICA_BESIDE,
    NO_REPLICA,
    _FAILOVER_OFF,
    _WRITES_NEED_ALL_REPLICAS,
    _REPLICA_SMALLER,
    _MASTER_DECLARED_AS_REPLICA,
    _MASTERS_EVEN,
)
