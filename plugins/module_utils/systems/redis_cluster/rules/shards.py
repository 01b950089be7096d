# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who holds which copy of the keys, from what each instance knows of its shard. Its cost is linear."""

from __future__ import annotations

import functools
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Optional

from ....catalogue.facts import Facts, Member
from ..config.facts import Files, KnownMember, Place
from ..types import InstanceState, State


@dataclass(frozen=True)
class Runtime:
    """``Member.runtime``."""

    instance: InstanceState
    node: State


RedisFacts = Facts[Files, Runtime]
RedisMember = Member[Files, Runtime]


@dataclass(frozen=True)
class Copy:
    """A master or a replica."""

    name: str
    #: its failure domain
    machine: str
    #: It runs. A replica also follows its master.
    is_working: bool
    may_be_master: bool
    refuses_failover: bool
    #: None if its host was not read
    member: Optional[RedisMember]

    @property
    def host(self) -> str:
        """Its name in the inventory, or ''."""
        return self.member.host if self.member else ""


@dataclass(frozen=True)
class Shard:
    """A master that serves slots, with all its replicas."""

    master: Copy
    slots: int
    replicas: Sequence[Copy]

    @property
    def working_replicas(self) -> list[Copy]:
        """The replicas that are in sync."""
        return [replica for replica in self.replicas if replica.is_working]


def list_instances(facts: RedisFacts) -> list[tuple[RedisMember, InstanceState]]:
    """Return each member with its state; none for rendered files."""
    return [(member, member.runtime.instance) for member in facts.members if member.runtime]


def format_config_set(member: RedisMember, directive: str, value: object) -> str:
    """Return the command that changes a running member; '' if it does not answer."""
    client = member.files["client"] if member.files else ""
    return f"{client} config set {directive} {value}" if client else ""


def list_files(facts: RedisFacts) -> list[tuple[RedisMember, Files]]:
    """Return each member whose files are known, with them."""
    return [(member, member.files) for member in facts.members if member.files]


def has_intended_gaps(facts: RedisFacts) -> bool:
    """Return whether a member is absent, or was stopped by hand."""
    return bool(facts.absent) or any(member.manual_stop for member in facts.members)


@functools.lru_cache(maxsize=1)
def list_shards(facts: RedisFacts) -> list[Shard]:
    """Return the shards whose master runs. All rules share the result."""
    by_id = {instance["id"]: member for member, instance in list_instances(facts) if instance["id"]}
    lines_by_shard: dict[str, list[KnownMember]] = {}
    for _member, instance in list_instances(facts):
        # What a master says of its shard counts.
        if instance["running"] and (instance["is_master"] or instance["shard_id"] not in lines_by_shard):
            lines_by_shard[instance["shard_id"]] = instance["shard"]
    shards = []
    for shard_id, lines in lines_by_shard.items():
        copies = {line["id"]: _describe_copy(facts, line, by_id.get(line["id"])) for line in lines}
        slots = sum(line["slots"] for line in lines if line["id"] == shard_id)
        if slots and copies[shard_id].is_working:
            shards.append(Shard(copies.pop(shard_id), slots, list(copies.values())))
    return shards


def list_places(facts: RedisFacts) -> list[Place]:
    """Return the failure domain of each member that is known, whether it runs or not."""
    by_id = {instance["id"]: member for member, instance in list_instances(facts)}
    lines = {
        line["id"]: line
        for _member, instance in list_instances(facts)
        for line in (*instance["shard"], *instance["failed"])
    }
    copies = [_describe_copy(facts, line, by_id.get(node_id)) for node_id, line in lines.items()]
    return [Place(machine=copy.machine, may_be_master=copy.may_be_master) for copy in copies]


def _describe_copy(facts: RedisFacts, line: KnownMember, member: Optional[RedisMember]) -> Copy:
    if member is None or member.runtime is None:
        is_local = line["host"].startswith(("127.", "::1"))
        host = facts.hosts[0] if is_local else facts.peer_hosts.get(line["host"])
        return Copy(
            name=f"{line['host']}:{line['port']}",
            machine=facts.get_failure_domain(host) if host else line["host"],
            is_working=not line["is_failing"],
            may_be_master=True,
            refuses_failover=line["refuses_failover"],
            member=None,
        )
    instance = member.runtime.instance
    if instance["running"]:
        line = next((entry for entry in instance["shard"] if entry["id"] == line["id"]), line)
    return Copy(
        name=member.label,
        machine=instance["place"]["machine"] or facts.get_failure_domain(member.host),
        is_working=instance["is_linked"] if instance["running"] else bool(member.pid) and not line["is_failing"],
        may_be_master=instance["place"]["may_be_master"],
        refuses_failover=line["refuses_failover"],
        member=member,
    )
