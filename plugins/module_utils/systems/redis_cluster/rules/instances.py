# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for single instances: their data, their memory, their logins and their next start."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..config.facts import Files
from .shards import RedisFacts, RedisMember, Runtime, format_config_set, list_files, list_instances

#: A snapshot forks the server, and needs the rest.
_USABLE_MEMORY = 0.8


def _cite(member: RedisMember, files: Files, directive: str, text: str, value: str = "") -> Finding:
    """Return a finding at the line of a directive. ``value`` would correct it in the running server."""
    command = format_config_set(member, directive, value) if value and member.pid else ""
    location = files["locations"].get(directive, "")
    return Finding(member.host, text, location, member.instance, member.instance, command=command)


def _check_persistence(facts: RedisFacts) -> Iterator[Finding]:
    for member, files in list_files(facts):
        if files["settings"]["appendonly"] != "yes" and not files["settings"]["save"]:
            yield _cite(member, files, "appendonly", "it writes neither an AOF nor snapshots", "yes")


_NO_PERSISTENCE: Rule[Files, Runtime] = Rule(
    "no-persistence",
    "high",
    "data",
    needs=["files"],
    check=_check_persistence,
    title="An instance keeps no data on a disk",
    consequence="A power cut of its shard loses all its keys",
    remedy="Switch appendonly on: first in the running server, then in its file",
    source="Redis persistence manual",
)


def _check_memory(facts: RedisFacts) -> Iterator[Finding]:
    totals = Counter[str]()
    for member, files in list_files(facts):
        totals[member.host] += files["maxmemory"]
    for member, files in list_files(facts):
        total = totals[member.host]
        memory = files["node_memory"]
        if files["settings"]["maxmemory"] == "0":
            yield _cite(member, files, "maxmemory", "maxmemory is 0, which is no limit")
        if memory and total > _USABLE_MEMORY * memory:
            text = f"the instances of this host may use {total >> 20} of its {memory >> 20} MB"
            yield _cite(member, files, "maxmemory", text)


_MEMORY_UNLIMITED: Rule[Files, Runtime] = Rule(
    "memory-unlimited",
    "medium",
    "failover",
    needs=["files"],
    check=_check_memory,
    title="The instances may outgrow their host",
    consequence="The kernel kills one, often during the full copy after a failover",
    remedy="Set maxmemory, and leave room for snapshots",
    source="Redis administration manual",
)


def _check_announcements(facts: RedisFacts) -> Iterator[Outcome]:
    users: dict[tuple[str, str], list[tuple[str, str]]] = {}
    for member, files in list_files(facts):
        for entry in files["announcements"]:
            for port in dict.fromkeys((entry["port"], entry["announced"])):
                users.setdefault((member.host, port), []).append((member.instance, entry["directive"]))
    for member, files in list_files(facts):
        for entry in files["announcements"]:
            name = entry["directive"]
            announced = entry["announced"]
            others = [user[0] for user in users[member.host, announced] if user != (member.instance, name)]
            if announced != entry["port"] and others:
                text = f"{name} {announced} leads to the instance {others[0]}, or to its bus"
                yield _cite(member, files, name, text, "0")
            elif announced != entry["port"]:
                reason = f"{name} works only if the network forwards port {announced} to port {entry['port']}"
                yield NotChecked(reason, member.label)
        if files["settings"]["cluster-preferred-endpoint-type"] != "hostname":
            continue
        if files["settings"]["cluster-announce-hostname"]:
            yield NotChecked("clients must resolve cluster-announce-hostname to the address of this node", member.label)
        else:
            text = "without cluster-announce-hostname, clients are sent to the host '?'"
            yield _cite(member, files, "cluster-preferred-endpoint-type", text, "ip")


_ANNOUNCEMENT_WRONG: Rule[Files, Runtime] = Rule(
    "announcement-wrong",
    "high",
    "service",
    needs=["files"],
    check=_check_announcements,
    title="An instance sends clients to the wrong place",
    consequence="Redirected clients reach another instance, or none",
    remedy="Correct that line, or remove it",
    source="redis.conf",
    refusal="always",
)


def _check_migration(facts: RedisFacts) -> Iterator[Finding]:
    name = "cluster-allow-replica-migration"
    for member, files in list_files(facts):
        if files["is_member"] and files["settings"][name] != "no":
            yield _cite(member, files, name, f"{name} is on", "no")


_REPLICA_MIGRATION_ON: Rule[Files, Runtime] = Rule(
    "replica-migration-on",
    "advice",
    "failover",
    needs=["files"],
    check=_check_migration,
    title="Replicas may choose another master",
    consequence="A replica may move to a master on its own machine",
    remedy="Write 'cluster-allow-replica-migration no'",
    source="Redis Cluster specification",
)


def _check_lone_writes(facts: RedisFacts) -> Iterator[Finding]:
    for member, files in list_files(facts):
        may_serve = member.is_serving or member.runtime is None
        if files["is_member"] and may_serve and files["settings"]["min-replicas-to-write"] == "0":
            yield _cite(member, files, "min-replicas-to-write", "min-replicas-to-write is 0")


_WRITES_WITHOUT_REPLICA: Rule[Files, Runtime] = Rule(
    "writes-without-replica",
    "advice",
    "data",
    needs=["files"],
    check=_check_lone_writes,
    title="A master that is cut off would still take writes",
    consequence="When it is cut off, it confirms writes until cluster-node-timeout, and they are lost",
    remedy="With two replicas, set min-replicas-to-write 1. With one, let clients use WAIT",
    source="Redis replication manual",
)


def _check_overcommit(facts: RedisFacts) -> Iterator[Outcome]:
    for host in facts.hosts:
        value = facts.machines[host]["sysctl"].get("vm.overcommit_memory")
        if not value:
            yield NotChecked("vm.overcommit_memory is not known", host, is_usual=True)
        elif value != "1":
            yield Finding(host, f"vm.overcommit_memory is {value}", command="sysctl -w vm.overcommit_memory=1")


_OVERCOMMIT_OFF: Rule[Files, Runtime] = Rule(
    "overcommit-off",
    "medium",
    "failover",
    needs=["files", "machine"],
    check=_check_overcommit,
    title="vm.overcommit_memory is not 1",
    consequence="Snapshots and full copies to a replica fail when memory is short",
    remedy="Set vm.overcommit_memory = 1, also for the next boot",
    source="Redis administration manual",
)


def _check_backup(facts: RedisFacts) -> Iterator[Outcome]:
    jobs = [
        f"{path} on {member.host}" for member, instance in list_instances(facts) for path in instance["backup_jobs"]
    ]
    if jobs:
        yield NotChecked(f"it is unknown whether {jobs[0]} copies the data to another place", is_usual=True)
    else:
        yield Finding("", "no cron job or timer of the members names Redis or its data. Jobs elsewhere are not visible")


_NO_BACKUP: Rule[Files, Runtime] = Rule(
    "no-backup",
    "advice",
    "data",
    needs=["runtime", "slow"],
    check=_check_backup,
    title="No backup job is visible",
    consequence="A deletion reaches all replicas at once",
    remedy="Run steadfast.ha.redis_cluster_backup regularly, unless another machine takes backups",
    source="Redis persistence manual",
)


_USER_LOCKED_OUT: Rule[Files, Runtime] = Rule(
    "user-locked-out",
    "high",
    "service",
    needs=["files", "runtime"],
    check=None,
    title="A declared user cannot log in",
    consequence="Its clients are not served by this instance",
    remedy="Correct redis_cluster_users, or send ACL LOAD",
    source="Redis ACL manual",
)


_MASTERAUTH_WRONG: Rule[Files, Runtime] = Rule(
    "masterauth-wrong",
    "high",
    "failover",
    needs=["files", "runtime"],
    check=None,
    title="An instance cannot log in at a master",
    consequence="As a replica it gets no data, so the shard has one copy after a failover",
    remedy="Set masterauth on all instances, also on the masters. The playbook redis_cluster does that",
    source="github.com/redis/redis/issues/9009",
)


_DATA_FILES_SHARED: Rule[Files, Runtime] = Rule(
    "data-files-shared",
    "high",
    "data",
    needs=["files", "runtime"],
    check=None,
    title="Instances overwrite each other's data files",
    consequence="After a restart, an instance has the keys of another one, and a whole shard can lose its keys",
    remedy="Give each instance a dir of its own, one replica at a time. The adoption does that",
    source="Redis Cluster tutorial",
)


_RESTARTS_WITHOUT_DATA: Rule[Files, Runtime] = Rule(
    "restarts-without-data",
    "high",
    "data",
    needs=["files"],
    check=None,
    title="An instance without an AOF restarts by itself",
    consequence="As a master it is back before a failover, with old data or none, and its replicas copy that",
    remedy="Switch appendonly on, or let the unit wait for twice cluster-node-timeout",
    source="github.com/redis/redis/issues/2087",
    refusal="always",
)


_SAVES_FAIL: Rule[Files, Runtime] = Rule(
    "saves-fail",
    "high",
    "data",
    needs=["runtime"],
    check=None,
    title="An instance cannot write its data",
    consequence="It refuses writes, or loses them at its next start",
    remedy="Read its log. Check free space, and the owner of its dir",
    source="Redis persistence manual",
    may_stop_clients=True,
)


_WATCHER_STOPPED: Rule[Files, Runtime] = Rule(
    "watcher-stopped",
    "medium",
    "failover",
    needs=["files", "runtime"],
    check=None,
    title="The watcher of an instance does not run",
    consequence="No master of the cluster fails back, and this instance does not hand over on a full disk",
    remedy="Read its journal, and start it",
    source="the role's units",
)


_AOF_DAMAGED: Rule[Files, Runtime] = Rule(
    "aof-damaged",
    "high",
    "data",
    needs=["files", "runtime"],
    check=None,
    title="A full disk has damaged an AOF",
    consequence="The next start fails. No key is lost yet",
    remedy="When the disk has room, send BGREWRITEAOF to this instance",
    source="seen with Redis 7.0.15",
)


_NEXT_START_FAILS: Rule[Files, Runtime] = Rule(
    "next-start-fails",
    "high",
    "upkeep",
    needs=["files", "runtime"],
    check=None,
    title="An instance would not start again",
    consequence="After a crash or a reboot it stays down, or outside the cluster",
    remedy="Correct the line, or restore the path with its owner",
    source="Redis configuration manual",
)


_SETTINGS_NOT_SAVED: Rule[Files, Runtime] = Rule(
    "settings-not-saved",
    "medium",
    "upkeep",
    needs=["files", "runtime"],
    check=None,
    title="A running setting differs from the file",
    consequence="The next restart changes it, and that was never tested",
    remedy="Correct the file, or the running value with CONFIG SET or ACL SETUSER",
    source="Redis configuration manual",
)


_SAVE_POINTS_IGNORED: Rule[Files, Runtime] = Rule(
    "save-points-ignored",
    "medium",
    "data",
    needs=["files"],
    check=None,
    title="Save points below an include are ignored",
    consequence="There are fewer snapshots than the file says",
    remedy="Write all save points on one line",
    source="seen with Redis 7.0.15",
)

RULES: Sequence[Rule[Files, Runtime]] = (
    _ANNOUNCEMENT_WRONG,
    _USER_LOCKED_OUT,
    _MASTERAUTH_WRONG,
    _NO_PERSISTENCE,
    _DATA_FILES_SHARED,
    _RESTARTS_WITHOUT_DATA,
    _SAVES_FAIL,
    _WATCHER_STOPPED,
    _AOF_DAMAGED,
    _NEXT_START_FAILS,
    _SETTINGS_NOT_SAVED,
    _SAVE_POINTS_IGNORED,
    _MEMORY_UNLIMITED,
    _OVERCOMMIT_OFF,
    _REPLICA_MIGRATION_ON,
    _WRITES_WITHOUT_REPLICA,
    _NO_BACKUP,
)
