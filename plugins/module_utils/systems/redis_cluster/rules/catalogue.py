# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What will hurt a Redis Cluster on a bad day. Pure."""

from __future__ import annotations

import functools
from collections.abc import Callable, Iterable, Iterator, Sequence

from ....catalogue.facts import Member
from ....catalogue.rule import Evidence, FoundCluster, NotChecked, Outcome, Rule
from ..config.desired import Instance
from ..config.memory import parse_size
from ..config.parser import Config, Directive
from ..config.replies import NodeLine, parse_nodes
from ..read.discovery import build_topology
from ..read.reader import Details
from . import checks, risks
from .model import Topology, View

Cluster = FoundCluster[Details]
_Check = Callable[[Cluster], Iterable[Outcome]]
_NODES = "CLUSTER NODES"
#: A snapshot forks the server, and needs the rest.
_USABLE_MEMORY = 0.8


@functools.lru_cache(maxsize=1)
def merge_views(cluster: Cluster) -> Topology:
    """Return the topology. Members that have answered are named by their labels. All rules share the result."""
    views = []
    parsed: dict[str, NodeLine] = {}
    for member in _list_answering(cluster):
        lines = parse_nodes(member.details["nodes"], parsed)
        info = member.details["info"]
        own = next(line for line in lines if line.is_myself)
        instance = Instance(member.label, own.host, own.port, cluster.get_failure_domain(member.host))
        views.append(View(own.address, member.label, instance, info=info, cluster=info, nodes=lines))
    topology = build_topology(views)
    for silent in topology.members.values():
        if silent.is_alive:
            continue
        if host := cluster.peer_hosts.get(silent.machine):
            silent.machine = cluster.get_failure_domain(host)
    return topology


def _list_answering(cluster: Cluster) -> list[Member[Details]]:
    return [member for member in cluster.members if member.details["nodes"]]


def _cite(member: Member[Details], text: str, directive: str) -> Evidence:
    """Return evidence at the line of a directive, unless the running value comes from elsewhere."""
    location = "" if directive in member.details["unsaved"] else member.details["locations"].get(directive)
    return Evidence(member.host, f"port {member.instance}: {text}", location or f"CONFIG GET {directive}")


def _to_config(member: Member[Details]) -> Config:
    settings = {**member.details["settings"], "cluster-enabled": "yes"}
    return Config("", tuple(Directive(name, (value,), "", 0) for name, value in settings.items()))


def _for_each(check: Callable[[Member[Details]], Iterable[Outcome]]) -> _Check:
    def check_all(cluster: Cluster) -> Iterator[Outcome]:
        for member in cluster.running:
            yield from check(member) if member.details["nodes"] else [NotChecked(f"{member.label} cannot be asked")]

    return check_all


def _for_topology(check: Callable[[Topology], Iterable[str]]) -> _Check:
    def check_all(cluster: Cluster) -> Sequence[Outcome]:
        if not _list_answering(cluster):
            return [NotChecked("no instance can be asked")]
        return [Evidence("", text.removesuffix(f". {checks.RUN_FIX}"), _NODES) for text in check(merge_views(cluster))]

    return check_all


def _check_shared_file(member: Member[Details]) -> Iterator[Evidence]:
    if path := member.details["shared_file"]:
        yield _cite(member, f"another instance writes {path}, too", "dir")


def _find_majority(topology: Topology) -> Iterator[str]:
    counts = topology.count_masters_by_machine()
    for machine, count in counts.items():
        if 2 * count >= sum(counts.values()):
            yield f"{count} of {sum(counts.values())} masters are on {machine}"


def _list_replica_machines(topology: Topology, master_id: str) -> set[str]:
    return {member.machine for member in topology.list_joined() if member.master == master_id and not member.is_failed}


def _find_replicas_beside(topology: Topology) -> Iterator[str]:
    for master in topology.list_serving_masters():
        if _list_replica_machines(topology, master.id) == {master.machine}:
            yield f"{master.name} and all its replicas are on {master.machine}"


def _find_lone_masters(topology: Topology) -> Iterator[str]:
    for master in topology.list_serving_masters():
        if not _list_replica_machines(topology, master.id):
            yield f"{master.name} has {len(master.slots)} slots, and no replica that runs"


def _find_slot_problems(topology: Topology) -> list[str]:
    rules = (
        checks.find_unfinished_changes,
        checks.find_bus_problems,
        checks.find_disagreements,
        checks.find_down_members,
    )
    return [
        *(text for rule in rules for text in rule(topology)),
        *(checks.describe_clone(topology, view) for view in topology.copies),
    ]


def _find_failed(topology: Topology) -> list[str]:
    return [f"{member.name} is flagged as failed" for member in topology.list_joined() if member.is_failed]


def _check_failover(cluster: Cluster) -> Iterator[Outcome]:
    topology = merge_views(cluster)
    members = {member.label: member for member in cluster.members}
    for master in topology.list_serving_masters():
        replicas = [member for member in topology.list_joined() if member.master == master.id and not member.is_failed]
        if not all(replica.is_alive for replica in replicas):
            yield NotChecked(f"a replica of {master.name} cannot be asked")
        elif all(replica.refuses_failover for replica in replicas):
            for replica in replicas:
                yield _cite(members[replica.name], f"it may not replace {master.name}", "cluster-replica-no-failover")


def _check_persistence(member: Member[Details]) -> Iterator[Outcome]:
    if any(risks.find_missing_persistence(_to_config(member))):
        yield _cite(member, "it writes neither an AOF nor snapshots", "appendonly")
    elif member.details["is_in_memory"]:
        yield _cite(member, "its dir is in RAM", "dir")


def _check_early_start(member: Member[Details]) -> Iterator[Outcome]:
    if reason := member.details["early_start"]:
        yield _cite(member, f"it loads no AOF, and {member.units[0]} {reason}", "appendonly")


def _check_login(member: Member[Details]) -> Iterator[Outcome]:
    if error := member.details["login_error"]:
        yield _cite(member, error, "masterauth")


def _check_saves(member: Member[Details]) -> Iterator[Outcome]:
    for name in (name for name, value in member.details["info"].items() if value == "err"):
        yield Evidence(member.host, f"port {member.instance}: {name} is err", "INFO persistence")


def _check_unsaved(member: Member[Details]) -> Iterator[Outcome]:
    for name, text in member.details["unsaved"].items():
        command = "ACL LIST" if name.startswith("user ") else f"CONFIG GET {name}"
        yield Evidence(member.host, f"port {member.instance}: {text}", member.details["locations"].get(name, command))


def _check_next_start(member: Member[Details]) -> Iterator[Outcome]:
    for location, text in member.details["start_errors"]:
        yield Evidence(member.host, f"port {member.instance}: {text}", location)
    yield from (NotChecked(f"on {member.label}, {text}") for text in member.details["start_doubts"])


def _check_lone_writes(member: Member[Details]) -> Iterator[Outcome]:
    if member.is_serving and member.details["settings"]["min-replicas-to-write"] == "0":
        yield _cite(member, "min-replicas-to-write is 0", "min-replicas-to-write")


def _check_blocked_writes(cluster: Cluster) -> Iterator[Outcome]:
    joined = merge_views(cluster).list_joined()
    members = {member.label: member for member in cluster.members}
    for own in joined:
        if not own.is_alive:
            continue
        count = sum(other.master == (own.master or own.id) for other in joined)
        if any(risks.find_blocked_writes(_to_config(members[own.name]), count)):
            yield _cite(
                members[own.name], f"its shard has {count} replica(s), and none may be missing", "min-replicas-to-write"
            )


def _check_memory(cluster: Cluster) -> Iterator[Outcome]:
    for member in _list_answering(cluster):
        neighbours = [other for other in _list_answering(cluster) if other.host == member.host]
        total = sum(parse_size(other.details["settings"]["maxmemory"]) for other in neighbours)
        memory = member.details["node_memory"]
        if any(risks.find_missing_memory_limit(_to_config(member))):
            yield _cite(member, "maxmemory is 0, which is no limit", "maxmemory")
        elif total > _USABLE_MEMORY * memory:
            yield _cite(
                member, f"the instances of this host may use {total >> 20} of its {memory >> 20} MB", "maxmemory"
            )


def _check_shard_memory(cluster: Cluster) -> Iterator[Outcome]:
    topology = merge_views(cluster)
    members = {member.label: member for member in _list_answering(cluster)}
    limits = {label: parse_size(member.details["settings"]["maxmemory"]) for label, member in members.items()}
    for master in topology.list_serving_masters():
        for replica in topology.list_replicas(master.id):
            if 0 < limits[replica.name] < limits.get(master.name, 0):
                text = f"maxmemory is {limits[replica.name] >> 20} MB, and {limits[master.name] >> 20} MB on its master"
                yield _cite(members[replica.name], text, "maxmemory")


def _check_overcommit(cluster: Cluster) -> Iterator[Outcome]:
    for host in cluster.hosts:
        value = cluster.machines[host]["sysctl"].get("vm.overcommit_memory")
        if not value:
            yield NotChecked(f"vm.overcommit_memory cannot be read on {host}")
        elif value != "1":
            yield Evidence(host, f"it is {value}", "sysctl vm.overcommit_memory")


def _check_backup(cluster: Cluster) -> Iterator[Outcome]:
    if jobs := [f"{path} on {member.host}" for member in cluster.members for path in member.details["backup_jobs"]]:
        yield NotChecked(f"it is unknown whether {jobs[0]} copies the data to another place")
    else:
        yield Evidence(
            "", "no cron job or timer of the members names Redis or its data. Jobs elsewhere are not visible"
        )


RULES: Sequence[Rule[Details]] = (
    Rule(
        "masters-on-one-machine",
        "high",
        "One machine has half of the masters, or more",
        "Without that machine no majority can elect a replica, and the whole cluster stops",
        "Spread the masters over three machines: send CLUSTER FAILOVER to a replica elsewhere",
        "redis/redis#6736",
        _for_topology(_find_majority),
        is_transient=True,
    ),
    Rule(
        "replica-beside-master",
        "high",
        "A master and its replicas are on one machine",
        "With that machine, all copies of these slots are lost",
        "Send CLUSTER REPLICATE to a replica on another machine",
        "redis/redis#2528",
        _for_topology(_find_replicas_beside),
        is_transient=True,
    ),
    Rule(
        "no-replica",
        "high",
        "A master has no replica",
        "If it fails, its slots are not served",
        "Start its replica, or add one on another machine",
        "Redis Cluster specification",
        _for_topology(_find_lone_masters),
        is_transient=True,
    ),
    Rule(
        "replica-link-down",
        "high",
        "A replica does not follow its master",
        "A failover loses the writes since then, or does not happen",
        "Read the log of the replica",
        "Redis replication manual",
        _for_topology(lambda topology: checks.find_unsynced_replicas(topology, topology.members)),
        is_transient=True,
    ),
    Rule(
        "failover-off",
        "high",
        "No replica of a master may take over",
        "If the master fails, its slots are not served",
        "Set cluster-replica-no-failover no, or end the drain",
        "redis.conf",
        _check_failover,
    ),
    Rule(
        "cluster-inconsistent",
        "high",
        "Slots are open or not served, or members disagree",
        "Clients get errors for some keys, now or after the next failover",
        "See redis-cli --cluster check. Take a backup before you let it fix anything",
        "Redis Cluster tutorial",
        _for_topology(_find_slot_problems),
        is_transient=True,
    ),
    Rule(
        "failed-member",
        "medium",
        "The cluster has a member that has failed",
        "There are fewer copies than planned, and clients may wait for its address",
        "Start it, or send CLUSTER FORGET to all other members",
        "Redis Cluster tutorial",
        _for_topology(_find_failed),
        is_transient=True,
    ),
    Rule(
        "no-persistence",
        "high",
        "An instance keeps no data on a disk",
        "A power cut of its shard loses all its keys",
        "Send CONFIG SET appendonly yes, and then write that into the file. Keep dir on a disk",
        "Redis persistence manual",
        _for_each(_check_persistence),
    ),
    Rule(
        "data-files-shared",
        "high",
        "Instances overwrite each other's data files",
        "After a restart, an instance has the keys of another one. If a whole shard restarts, its keys are lost",
        "Give each instance a dir of its own, one replica at a time. The adoption does that",
        "Redis Cluster tutorial",
        _for_each(_check_shared_file),
    ),
    Rule(
        "restarts-without-data",
        "high",
        "An instance without an AOF restarts by itself",
        "As a master it is back before a failover, empty or with an old snapshot, and its replicas copy that",
        "Switch appendonly on, or let the unit wait for twice cluster-node-timeout",
        "redis/redis#2087",
        _for_each(_check_early_start),
    ),
    Rule(
        "masterauth-wrong",
        "high",
        "An instance cannot log in at a master",
        "As a replica it gets no data, so the shard has one copy after a failover",
        "Set masterauth on all instances, also on the masters",
        "redis/redis#9009",
        _for_each(_check_login),
    ),
    Rule(
        "next-start-fails",
        "high",
        "An instance would not start again",
        "After a crash or a reboot it stays down, or outside the cluster",
        "Correct the line, or restore the path with its owner",
        "Redis configuration manual",
        _for_each(_check_next_start),
    ),
    Rule(
        "saves-fail",
        "high",
        "An instance cannot write its data",
        "It refuses writes, or loses them at its next start",
        "Read its log. Check free space, and the owner of its dir",
        "Redis persistence manual",
        _for_each(_check_saves),
    ),
    Rule(
        "memory-unlimited",
        "high",
        "The instances may outgrow their host",
        "The kernel kills one, often during the full copy after a failover",
        "Set maxmemory, and leave room for snapshots",
        "Redis administration manual",
        _check_memory,
    ),
    Rule(
        "no-backup",
        "high",
        "No backup job is visible",
        "A deletion reaches all replicas at once",
        "Run steadfast.ha.redis_cluster_backup regularly. If another machine takes backups, accept this finding",
        "Redis persistence manual",
        _check_backup,
    ),
    Rule(
        "settings-not-saved",
        "medium",
        "A running setting differs from the file",
        "The next restart changes it, and that was never tested",
        "Correct the file, or the running value with CONFIG SET or ACL SETUSER",
        "Redis configuration manual",
        _for_each(_check_unsaved),
    ),
    Rule(
        "replica-smaller",
        "medium",
        "A replica may use less memory than its master",
        "After a failover it evicts keys, or refuses writes",
        "Give all instances of a shard the same maxmemory",
        "Redis replication manual",
        _check_shard_memory,
    ),
    Rule(
        "overcommit-off",
        "medium",
        "vm.overcommit_memory is not 1",
        "Snapshots and full copies to a replica fail when memory is short",
        "Set vm.overcommit_memory = 1",
        "Redis administration manual",
        _check_overcommit,
    ),
    Rule(
        "writes-without-replica",
        "medium",
        "A master that is cut off would still take writes",
        "When it is cut off, it confirms writes until cluster-node-timeout, and they are lost",
        "With two replicas, set min-replicas-to-write 1. With one, let clients use WAIT, and accept this finding",
        "Redis replication manual",
        _for_each(_check_lone_writes),
    ),
    Rule(
        "writes-need-all-replicas",
        "medium",
        "A master needs all its replicas for a write",
        "Writes fail after a failover, and during each restart",
        "Lower min-replicas-to-write, or add a replica",
        "Redis replication manual",
        _check_blocked_writes,
    ),
)
