# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides how instances can be started, so that none copies another one and loses keys by that. Pure.

A replica replaces its data with that of whatever answers at its master's address. A master whose slots have gone to
another one deletes its keys. So the keys of both sides are compared first.
"""

from __future__ import annotations

import functools
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import Optional

from ....pipeline.plan import Row
from ..config.keys import SlotKeys, count_unique_keys, parse_keys
from ..config.slots import parse_ranges
from ..types import InstanceData, Preparation
from .instance.data import MISSING_SNAPSHOT
from .topology.losses import advise_merge, check_consent

TAKE_OVER = "take over without a vote"


@dataclass(frozen=True)
class DataHolder:
    """An instance of this run with its data."""

    name: str
    #: HOST:PORT at which replicas will find it
    address: str
    data: InstanceData
    #: It runs, and the run changes it. That may repair its link to its master.
    is_changed: bool = False
    #: It is stopped, and starts from a snapshot or empty. Its values may be older than those of its replica.
    lacks_aof: bool = False

    @property
    def is_stopped(self) -> bool:
        """Whether the instance is stopped, so that the run starts it."""
        return self.data["is_stopped"]

    @functools.cached_property
    def keys_by_slot(self) -> dict[int, SlotKeys]:
        """Hash slot -> the Redis keys that the instance has in it."""
        return parse_keys(self.data["keys"])

    @property
    def keys(self) -> int:
        """The number of Redis keys of the instance."""
        return sum(keys.count for keys in self.keys_by_slot.values())

    @property
    def readable_part(self) -> DataHolder:
        """The same instance, with the keys that can still be read from its damaged files."""
        return replace(self, data={**self.data, "keys": self.data["readable_keys"]})


@dataclass
class StartPlan:
    """The steps before and between the starts of instances. Instances are given by name.

    Order: ``backed_up``, the starts of all but ``deferred``, ``promoted``, the starts of ``deferred``.
    """

    errors: list[str] = field(default_factory=list)
    #: what the plan shows of this. ``change/plan.py`` makes them steps.
    rows: list[Row] = field(default_factory=list)
    #: A copy of their data is kept.
    backed_up: set[str] = field(default_factory=set)
    #: those of ``backed_up`` that lose no key, but may have newer values than the instance that they copy
    overwritten: set[str] = field(default_factory=set)
    #: replicas that take their master's place without a vote
    promoted: list[str] = field(default_factory=list)
    deferred: set[str] = field(default_factory=set)
    preparations: dict[str, list[Preparation]] = field(default_factory=dict)

    def add_preparation(self, holder: DataHolder, preparation: Preparation, action: str, reason: str) -> None:
        """Plan a change to the files of a stopped instance before its start. Files that it removes are backed up."""
        self.preparations.setdefault(holder.name, []).append(preparation)
        self.rows.append(Row(holder.name, action, reason))
        if preparation != "remove_master_address":
            self.backed_up.add(holder.name)

    def add_key_loss(self, holder: DataHolder, key_count: str, reason: str) -> None:
        """Add a row that shows the loss of an instance's keys in the plan, and have its data backed up."""
        self.backed_up.add(holder.name)
        self.rows.append(Row(holder.name, f"discard {key_count} keys, keep a copy", reason, "these keys are gone"))


def plan_starts(holders: Sequence[DataHolder], allowed: Collection[str]) -> StartPlan:
    """Return the backups, takeovers and errors that keep the starts of instances from losing keys.

    ``allowed`` is ``redis_cluster_allowed_repairs``.
    """
    starts = StartPlan()
    refused_ids = set()
    current = [_isolate_former_master(starts, holders, holder) for holder in holders]
    for name in [holder.name for holder in sorted(holders, key=lambda holder: (-holder.keys, holder.is_stopped))]:
        replica = next(holder for holder in current if holder.name == name)
        errors = len(starts.errors)
        current = _plan_takeover(starts, current, replica, allowed)
        if len(starts.errors) > errors:
            refused_ids |= {replica.data["id"], *replica.data["shard_ids"]}
    for holder in current:
        if holder.data["id"] not in refused_ids:
            _plan_instance_start(starts, current, holder, allowed)
    return starts


def _isolate_former_master(starts: StartPlan, holders: Sequence[DataHolder], holder: DataHolder) -> DataHolder:
    """Start a former master outside the cluster, if it would win its slots back from the replica that has them now.

    A takeover by hand does not always get the higher epoch. Return the holder after that.
    """
    data = holder.data
    if holder.is_stopped and not data["master_id"]:
        for other in holders:
            is_successor = other.data["id"] in data["shard_ids"] and data["id"] not in other.data["shard_ids"]
            is_rival = not other.data["master_id"] and parse_ranges(other.data["ranges"]) & parse_ranges(data["ranges"])
            if is_successor and is_rival and other.data["epoch"] <= data["epoch"]:
                reason = f"it would take its slots back from {other.name}, and delete later writes"
                starts.add_preparation(holder, "remove_nodes_conf", "start outside the cluster", reason)
                return replace(holder, data={**data, "id": "", "shard_ids": [], "ranges": ""})
    return holder


def _find_slot_owners(holders: Sequence[DataHolder]) -> dict[int, DataHolder]:
    """Return slot -> its master after the starts. Of two claims the higher epoch wins."""
    masters = sorted(
        (holder for holder in holders if not holder.data["master_id"]), key=lambda master: master.data["epoch"]
    )
    return {slot: master for master in masters for slot in parse_ranges(master.data["ranges"])}


def _find_wrong_master(holders: Sequence[DataHolder], replica: DataHolder) -> Optional[DataHolder]:
    """Return the instance at the address of a replica's master, unless it is that master."""
    data = replica.data
    others = [holder for holder in holders if holder.data["id"] not in (data["master_id"], data["id"])]
    return next((holder for holder in others if holder.address == data["master_address"]), None)


def _find_sync_source(holders: Sequence[DataHolder], holder: DataHolder) -> tuple[Optional[DataHolder], int]:
    """Return the instance whose data will replace that of ``holder``, and the number of keys that are lost by that."""
    slots = parse_ranges(holder.data["ranges"])
    owners = _find_slot_owners(holders)
    owner_by_slot = {slot: owners[slot].name for slot in slots if slot in owners and owners[slot].name != holder.name}
    wrong_master = _find_wrong_master(holders, holder)
    if owner_by_slot:
        name = Counter(owner_by_slot.values()).most_common(1)[0][0]
        source = next(other for other in holders if other.name == name)
        masters = {owner.name: owner for owner in owners.values() if owner.name != holder.name}.values()
    elif wrong_master and wrong_master.is_stopped and not holder.is_stopped:
        source = wrong_master
        masters = {wrong_master.name: wrong_master}.values()
        owner_by_slot = dict.fromkeys(slots, wrong_master.name)
    else:
        return None, 0
    if not (holder.is_stopped or holder.is_changed or source.is_stopped):
        return None, 0
    # Any master may have a key: it may be in the middle of a move.
    return source, _count_unique_in_slots(holder, masters, owner_by_slot)


def _count_unique_in_slots(holder: DataHolder, others: Iterable[DataHolder], slots: Collection[int]) -> int:
    """Return the number of keys in ``slots`` that only ``holder`` has."""
    by_slot = [other.keys_by_slot for other in others]
    return sum(
        count_unique_keys(keys, [other[slot] for other in by_slot if slot in other])
        for slot, keys in holder.keys_by_slot.items()
        if slot in slots
    )


def _format_key_count(unique_keys: int, *holders: DataHolder) -> str:
    """Return a number of keys for a message; with "up to" if a slot has too many keys to compare one by one."""
    is_exact = all(keys.has_key_checksums for holder in holders for keys in holder.keys_by_slot.values())
    return str(unique_keys) if is_exact else f"up to {unique_keys}"


def _has_later_history(holder: DataHolder, source: DataHolder) -> bool:
    """Return whether ``source`` has run in this shard since before the last write of ``holder``.

    Then all keys of a replica came from it, and what it lacks was deleted since. A former master may also have keys
    that never reached it.
    """
    is_older = source.data["uptime"] > holder.data["age"] >= 0
    has_data = bool(holder.data["error"] or holder.keys_by_slot.keys() & source.keys_by_slot.keys())
    return is_older and has_data and source.data["id"] in holder.data["shard_ids"]


def _is_rollback(replica: DataHolder, source: DataHolder) -> bool:
    """Return whether a replica and its master both start from their snapshots for a rollback.

    These differ by what clients wrote between them. A rollback goes back to the snapshot of the master.
    """
    is_master = source.data["id"] == replica.data["master_id"]
    return is_master and source.data["is_rollback_snapshot"] and replica.data["is_rollback_snapshot"]


def _plan_takeover(
    starts: StartPlan, holders: list[DataHolder], replica: DataHolder, allowed: Collection[str]
) -> list[DataHolder]:
    """Offer to promote a replica that has better data than what it would copy. Return the holders after that."""
    source, unique_keys = _find_sync_source(holders, replica) if replica.data["master_id"] else (None, 0)
    if source is None or (replica.is_stopped and not source.is_stopped) or _has_later_history(replica, source):
        return holders
    is_master = source.data["id"] == replica.data["master_id"]
    if _is_rollback(replica, source) or (not is_master and source is not _find_wrong_master(holders, replica)):
        return holders
    slots = parse_ranges(replica.data["ranges"])
    key_count = _format_key_count(unique_keys, replica, source)
    missing = _count_unique_in_slots(source, [replica], slots)
    is_behind = (source.lacks_aof and not replica.is_stopped) or source.data["has_lost_writes"]
    is_outdated = is_master and is_behind and bool(slots & replica.keys_by_slot.keys())
    if not is_outdated and (not unique_keys or unique_keys < missing):
        return holders

    if source.data["error"]:
        problem = f"{source.name} cannot load its data ({source.data['error']}). Do not repair or start it by hand"
    else:
        problem = f"{source.name} {'would start with' if source.is_stopped else 'has'} {source.keys} keys"
        if source.lacks_aof or source.data["has_lost_writes"]:
            problem += " from a snapshot or none" if source.lacks_aof else " from an AOF that has lost writes"
        if not is_master:
            problem += " at the address of another master"
    problem += f": the replica {replica.name} would copy it, and lose {key_count} of its {replica.keys} keys"
    if is_outdated:
        problem += ", and its newer values"
    if readable := _count_unique_in_slots(source.readable_part, [replica], slots):
        problem += f". The damaged files have {readable} keys that {replica.name} lacks: add merge_keys to keep them"
    effect = f"makes {replica.name} the master first, and its values win"
    if not is_master:
        effect += ". Make sure first that its own master is off"
    repairs = {"takeover": effect, "lose_data": "deletes these keys, and keeps a copy"}
    starts.errors += check_consent(allowed, problem, repairs)
    if "takeover" not in allowed:
        if is_outdated and not unique_keys and "lose_data" in allowed:
            starts.add_key_loss(replica, f"the values of {replica.keys}", f"{source.name} has older values")
        return holders

    starts.promoted.append(replica.name)
    reason = f"it has {key_count} keys that {source.name} {'cannot load' if source.data['error'] else 'lacks'}"
    clients = f"older values of up to {replica.keys} keys, if it lacks the last writes of {source.name}"
    starts.rows.append(Row(replica.name, TAKE_OVER, reason, clients))
    starts.deferred |= {holder.name for holder in (source, _find_wrong_master(holders, replica)) if holder}
    if not replica.is_stopped:
        starts.deferred.add(replica.name)
    if is_master and source.keys:
        starts.backed_up.add(source.name)
    epoch = max(holder.data["epoch"] for holder in holders) + 1
    # Its uptime says nothing about what it has seen of its master.
    data: InstanceData = {**replica.data, "master_id": "", "master_address": "", "epoch": epoch, "uptime": 0}
    return [replace(holder, data=data, is_changed=True) if holder is replica else holder for holder in holders]


def _plan_instance_start(
    starts: StartPlan, holders: Sequence[DataHolder], holder: DataHolder, allowed: Collection[str]
) -> None:
    """Add to ``starts`` what one instance needs: repairs of its files, a backup, or consent to lose keys."""
    source, unique_keys = _find_sync_source(holders, holder)
    if holder.data["has_damaged_nodes_conf"]:
        reason = "it is damaged" + (f". Its {holder.keys} keys need merge_keys or lose_data" if holder.keys else "")
        starts.add_preparation(holder, "remove_nodes_conf", "set nodes.conf aside", reason)
    if holder.is_stopped and (wrong_master := _find_wrong_master(holders, holder)):
        reason = f"{wrong_master.name} has it now, and must not be copied"
        starts.add_preparation(holder, "remove_master_address", "forget the address of its master", reason)
        if holder.data["is_rollback_snapshot"] and source is None and not wrong_master.data["id"]:
            _plan_rollback_without_master(starts, wrong_master, allowed)
    if holder.data["is_damaged"]:
        _plan_start_with_damaged_data(starts, holders, holder, allowed)
    elif source is None:
        _check_truncated_aof(starts, holders, holder, allowed)
    elif holder.data["master_id"] and _has_later_history(holder, source):
        return
    elif holder.data["error"]:
        problem = f"{holder.name} would copy {source.name}, and its own keys cannot be read ({holder.data['error']})"
        starts.errors += check_consent(allowed, problem, {"lose_data": "starts it all the same, and keeps a copy"})
        starts.add_key_loss(holder, "an unknown number of", f"{source.name} may lack them")
    elif unique_keys and _is_rollback(holder, source):
        reason = f"the rollback goes back to the snapshot of {source.name}"
        starts.add_key_loss(holder, _format_key_count(unique_keys, holder, source), reason)
    elif unique_keys:
        _plan_merge_or_discard(starts, holder, source, _format_key_count(unique_keys, holder, source), allowed)
    elif holder.keys and holder.name not in starts.backed_up:
        _plan_backup_of_values(starts, holder, source)


def _plan_rollback_without_master(starts: StartPlan, master: DataHolder, allowed: Collection[str]) -> None:
    """Require consent to roll back to the snapshot of a replica. The repair of the topology chooses and promotes it."""
    problem = f"the master {master.name} has no snapshot with a nodes.conf for the rollback"
    row = Row("cluster", "promote a replica without a vote", problem, "the data of the replica's snapshot")
    if row not in starts.rows:
        starts.rows.append(row)
        starts.errors += check_consent(allowed, problem, {"takeover": "goes back to the snapshot of its replica"})


def _plan_backup_of_values(starts: StartPlan, holder: DataHolder, source: DataHolder) -> None:
    """Plan a backup of an instance whose values will be overwritten when it replicates ``source``.

    An AOF has no replication offset, so it is unknown whose values are newer. Mostly those of ``source`` are.
    """
    starts.backed_up.add(holder.name)
    starts.overwritten.add(holder.name)
    action = f"replace the values of {holder.keys} keys, keep a copy"  # noqa: S608 - a message, not SQL
    reason = f"it copies {source.name}, and it is unknown whose values are newer"
    if _is_rollback(holder, source):
        reason = f"the rollback goes back to the snapshot of {source.name}"
    starts.rows.append(Row(holder.name, action, reason, f"older values, if {source.name} lacks the last writes"))


def _plan_merge_or_discard(
    starts: StartPlan, holder: DataHolder, source: DataHolder, key_count: str, allowed: Collection[str]
) -> None:
    """Plan to merge or discard the keys that only ``holder`` has. Add an error unless one of the two is allowed."""
    problem = f"{holder.name} has {key_count} keys that {source.name} lacks, and would lose them when they connect"
    if _has_later_history(holder, source):
        problem += f". They never reached {source.name}, or were deleted since it took over"
    repairs = {"lose_data": "deletes them, and keeps a copy"}
    if holder.is_stopped:
        repairs = {"merge_keys": f"copies them into the cluster; the values of {source.name} win", **repairs}
    else:
        problem += f". {advise_merge(holder.name)}"
    starts.errors += check_consent(allowed, problem, repairs)
    if holder.is_stopped and "merge_keys" in allowed:
        starts.add_preparation(holder, "remove_nodes_conf", "start outside the cluster", f"to merge {key_count} keys")
    else:
        starts.add_key_loss(holder, key_count, f"{source.name} lacks them")


def _check_truncated_aof(
    starts: StartPlan, holders: Sequence[DataHolder], holder: DataHolder, allowed: Collection[str]
) -> None:
    """Require consent to start a master whose AOF has lost writes, while a replica that may have them is absent."""
    absent = set(holder.data["shard_ids"]) - {other.data["id"] for other in holders}
    # A replica that has lost its nodes.conf has another id. The repair of the topology offers to merge its keys.
    slots = parse_ranges(holder.data["ranges"])
    has_shard_copy = any(other.keys_by_slot.keys() & slots for other in holders if not other.data["ranges"])
    if holder.data["has_lost_writes"] and not holder.data["master_id"] and absent and not has_shard_copy:
        problem = (
            f"the AOF of {holder.name} is gone or has lost writes, and it would start with {holder.keys} keys. Its "
            "replica is not in this run, and would copy that when it is back. Bring the replica back first"
        )
        starts.errors += check_consent(allowed, problem, {"lose_data": f"starts {holder.name} all the same"})
        starts.rows.append(
            Row(holder.name, f"go on with {holder.keys} keys", "its AOF has lost writes", "keys are gone")
        )


def _plan_start_with_damaged_data(
    starts: StartPlan, holders: Sequence[DataHolder], holder: DataHolder, allowed: Collection[str]
) -> None:
    """Plan to repair or set aside the data files that an instance cannot load. A loss of keys needs consent."""
    readable = holder.readable_part
    source, unique_keys = _find_sync_source(holders, readable)
    if source is None or source.data["error"]:
        problem = f"{holder.name} cannot load its data ({holder.data['error']}), and no instance in this run has a copy"
        problem += ". If a member of its shard is absent, bring it back first. If not, " + (
            "cancel the rollback: set flavour, version and redis_cluster_data_dir back. That directory keeps its keys"
            if holder.data["error"] == MISSING_SNAPSHOT
            else "copy the data directory, and then repair it with redis-check-aof or valkey-check-aof, which deletes "
            "all writes behind the damage"
        )
        starts.errors += check_consent(allowed, problem, {"lose_data": "sets its files aside, and starts it empty"})
        if readable.keys:
            starts.add_key_loss(holder, str(readable.keys), "they are in damaged files")
    elif unique_keys and not (holder.data["master_id"] and _has_later_history(holder, source)):
        _plan_merge_or_discard(starts, holder, source, _format_key_count(unique_keys, readable, source), allowed)
        if "merge_keys" in allowed:
            repair: Preparation = "repair_aof" if holder.data["has_readable_base"] else "repair_aof_without_base"
            starts.add_preparation(
                holder, repair, "drop the damaged part of its AOF, keep a copy", holder.data["error"]
            )
            return
    starts.add_preparation(holder, "remove_data", "set its data aside", f"it cannot be loaded: {holder.data['error']}")
