# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the keys of running instances by name, before one of them has to give up its own.

SCAN and CLUSTER GETKEYSINSLOT also work on a replica, and while the cluster is down.
"""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Sequence
from dataclasses import replace

from .....pipeline.errors import ValidationError
from ...read.keys import call_all, connect, count_keys_by_slot, scan_keys
from ...read.resp import Client, CommandError, Credentials, Unreachable
from ...rules.merge import build_topology, shares_history
from ...rules.model import Topology, TopologyMember, View

SLOTS_AT_ONCE = 32
ALL_KEYS = 2**31 - 1


def compare_keys(views: Sequence[View], credentials: Credentials) -> list[View]:
    """Return the views, with ``key_slots``, ``unique_keys`` and ``missing_keys`` where keys are at risk.

    Raises ValidationError if an instance stops answering.
    """
    topology = build_topology(views)
    compared = {}
    stale = {member.id for member in topology.list_stale_masters()}
    for member in topology.list_running():
        if member.view.keys and (member.id in stale or _may_lose_keys(topology, member)):
            try:
                compared[member.address] = _compare_member(topology, member, credentials)
            except (CommandError, Unreachable) as error:
                raise ValidationError(f"cannot compare the keys of {member.name}: {error}. Run it again") from None
    return [compared.get(view.address, view) for view in views]


def follows_address(replica: TopologyMember, master: TopologyMember) -> bool:
    """Return whether a replica connects to the address that its master has now."""
    info = replica.view.info
    myself = master.view.myself
    hosts = (myself.host, master.address.rpartition(":")[0])
    return info.get("master_host") in hosts and (replica.link_up or info.get("master_port") == str(myself.port))


def _may_lose_keys(topology: Topology, member: TopologyMember) -> bool:
    """Return whether a member may lose keys: a master that has lost slots, or a replica cut off from its master."""
    if not member.master:
        return bool(member.view.myself.slots - member.slots)
    master = topology.members.get(member.master)
    if master is None or not master.is_alive:
        return True
    is_copying = member.view.info.get("master_sync_in_progress") == "1" and follows_address(member, master)
    return not is_copying and not shares_history(member.view, master.view)


def _compare_member(topology: Topology, member: TopologyMember, credentials: Credentials) -> View:
    """Return the view of a member, with the number of keys that only it has, and that only its master has."""
    with contextlib.ExitStack() as stack:
        client = stack.enter_context(connect(member.address, credentials))
        slots = frozenset(count_keys_by_slot(client))
        # Any master may have a key: it may be in the middle of a move.
        masters = {
            other.id: stack.enter_context(connect(other.address, credentials))
            for other in topology.list_running()
            if not other.master and other.id != member.id and (other.slots or other.id == member.master)
        }
        served = {slot for node in masters for slot in topology.members[node].slots}
        others = list(masters.values())
        # A master's keys in the slots of a dead one are unique, unless a replica of that one has them.
        if not member.master:
            for dead in topology.list_serving_masters():
                if not dead.is_alive:
                    served |= dead.slots
                    replicas = topology.list_replicas(dead.id)
                    others += [stack.enter_context(connect(replica.address, credentials)) for replica in replicas]
        unique = _count_unique_keys(client, others, slots & served)
        missing = 0
        if unique and member.master in masters:
            missing = _count_unique_keys(masters[member.master], [client], count_keys_by_slot(masters[member.master]))
    return replace(member.view, key_slots=slots, unique_keys=unique, missing_keys=missing)


def _count_unique_keys(client: Client, others: Sequence[Client], slots: Collection[int]) -> int:
    """Return how many Redis keys in these slots the instance has that none of the ``others`` has."""
    ordered = sorted(slots)
    unique = set()
    for start in range(0, len(ordered), SLOTS_AT_ONCE):
        commands = [("CLUSTER", "GETKEYSINSLOT", slot, ALL_KEYS) for slot in ordered[start : start + SLOTS_AT_ONCE]]
        names = {name for keys in call_all(client, commands) for name in keys}
        unique |= names.difference(*(keys for other in others for keys in call_all(other, commands)))
    # A replica keeps expired keys until its master deletes them. SCAN leaves them out.
    return len({name for keys in scan_keys(client) for name in keys if name in unique}) if unique else 0
