# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first half of a plan: the repairs after which there is one cluster that serves every key. Pure.

A step that can cost data needs its word in ``allow``. docs/redis-cluster-repair.md lists these gates.
"""

from __future__ import annotations

import itertools

from .builder import Builder, Refused
from .checks import copy_text, knows
from .declare import BUS_OFFSET
from .model import Member
from .slots import shares, slots_text
from .steps import Announce, Close, Merge, Reset


def repair(builder: Builder) -> bool:
    """Add the steps. False: the rest cannot be planned before they are done. Raises Refused with all reasons."""
    now = builder.now
    reasons = _check_members(builder) + _reset_copies(builder)
    if not now.copies:
        living = now.living()
        lost = [member for member in living if not all(knows(other.view, member.view) for other in living)]
        reasons += _check_rivals(builder)
        builder.meet(lost)
        if lost:
            builder.unfinished.append(f"not all members know the address of {', '.join(one.name for one in lost)}")
    # Roles and slots may change as soon as the members hear each other again.
    is_connected = not builder.steps
    if is_connected:
        reasons += _replace_dead(builder)
        builder.read_again()
        reasons += _serve_all_keys(builder)
        _redirect_replicas(builder)
    if reasons:
        raise Refused(reasons)
    return is_connected


def _gate(builder: Builder, problem: str, **ways: str) -> list[str]:
    """A refusal that names the ways out, unless one is allowed. ``ways``: what each word of ``allow`` does."""
    if builder.declared.allow & set(ways):
        return []
    return [". ".join([problem, *(f"redis_cluster_allow: [{word}] {effect}" for word, effect in ways.items())])]


def _check_members(builder: Builder) -> list[str]:
    found = []
    for member in builder.now.members.values():
        if member.instance is not None:
            if not member.is_alive and not member.is_down:
                found.append(f"{member.name} does not answer: start it, or list it in redis_cluster_absent_members")
        elif member.is_met and member.is_alive and not _is_leaving(builder, member):
            problem = f"{member.name} is a member but is not declared. Add it to the inventory to keep it"
            found += _gate(builder, problem, remove="moves its slots away and removes it")
        elif not member.is_met:
            ids = {line.id for line in member.view.nodes}
            found += [
                f"{one.name} belongs to another cluster, with {member.name}, which is not declared. "
                "Remove it from that cluster first"
                for one in builder.now.outside()
                if one.instance and one.id in ids
            ]
    return found


def _check_rivals(builder: Builder) -> list[str]:
    """A master that the cluster has forgotten may come back with its slots. The loser of a slot deletes its keys."""
    found = []
    for one, other in itertools.permutations(builder.now.living(), 2):
        slots = one.view.myself.slots & other.view.myself.slots
        loser = min(one, other, key=lambda member: member.view.myself.epoch)
        if slots and loser.view.keys and all(line.id != one.id for line in other.view.nodes):
            problem = (
                f"{one.name} claims {slots_text(slots)} of {other.name}, which does not know it. To keep all keys, "
                f"stop {one.name} and its replicas, delete their nodes.conf, and allow merge_keys"
            )
            found += _gate(builder, problem, lose_data=f"deletes the keys of {loser.name} in these slots")
    return found


def _is_leaving(builder: Builder, member: Member) -> bool:
    # Its address has the port that it announces. The operator names the port that it listens on.
    port = member.view.info.get("tcp_port") or member.bus_port - BUS_OFFSET
    return bool({member.address, f"{member.address.rpartition(':')[0]}:{port}"} & builder.declared.leaving)


def _reset_copies(builder: Builder) -> list[str]:
    found = []
    for copy in builder.now.copies:
        found += _gate(builder, copy_text(builder.now, copy), reset_copy=f"empties {copy.name} and gives it a new id")
        if copy.keys and not copy.myself.is_replica:
            problem = (
                f"{copy.name} runs as a master with {copy.keys} keys, and clients may have written to it. "
                "If it is the original, stop the other instance and empty that one's data folder"
            )
            found += _gate(builder, problem, lose_data=f"deletes the keys of {copy.name}")
        # Its id would mean the original, so the step has its address.
        builder.names[copy.address] = copy.name
        builder.steps.append(Reset(copy.address, flush=True, is_hard=True))
    return found


def _replace_dead(builder: Builder) -> list[str]:
    """Promote the replicas of dead masters, and forget dead members that are not declared."""
    now, found = builder.now, []
    for member in [member for member in now.met() if not member.is_alive]:
        if member.instance is not None and not (member.is_down and member.leads):
            continue
        if not member.is_failed:
            found.append(
                f"{member.name} does not answer here, but other members still hear it. "
                f"Open {member.address} for this host, or stop the instance"
            )
        elif member.leads:
            found += _replace_master(builder, member)
        if member.is_failed and not (member.instance or member.is_replaced or _is_leaving(builder, member)):
            found += _gate(builder, f"{member.name} is a dead member that is not declared", remove="forgets it")
    found += _rescue_replicas(builder)
    for member in now.met():
        if not member.is_alive and (member.leads or not member.instance) and not now.replicas_of(member.id):
            builder.forget(member)
    return found


def _redirect_replicas(builder: Builder) -> None:
    """A replica that learns its master's new address from a third member goes on using the old one."""
    for master in (member for member in builder.now.living() if not member.master):
        for member in builder.now.replicas_of(master.id):
            info = member.view.info
            for line in member.view.nodes:
                if line.id == master.id == member.view.myself.master and "master_host" in info:
                    # A link that works may use the master's second port, with or without TLS.
                    is_same_port = member.link_up or info["master_port"] == str(line.port)
                    if info["master_host"] != line.host or not is_same_port:
                        builder.replicate(member.id, master.id)


def _has_copy(replica: Member) -> bool:
    """False for an empty replica that has not been connected to its master since it started."""
    return bool(replica.view.keys) or replica.view.info.get("master_link_down_since_seconds") != "-1"


def _replace_master(builder: Builder, dead: Member) -> list[str]:
    now, slots = builder.now, dead.slots
    if replicas := now.replicas_of(dead.id):
        newest = max(replicas, key=lambda one: (_has_copy(one), one.offset, one.view.keys, one.may_lead))
        builder.promote(newest.id, is_forced=True)
        if _has_copy(newest):
            problem = f"{dead.name} is dead, and {newest.name} was not elected to serve its {slots_text(slots)}"
            return _gate(
                builder, problem, takeover="promotes it without a vote. Make sure first that the master is off"
            )
    problem = f"{dead.name} is dead, and no replica has a copy of its {slots_text(slots)}. Start it again if you can"
    ways = {"lose_data": "goes on without its keys"}
    if holders := [one.name for one in now.outside() if one.view.keys and one.slots & slots]:
        ways = {"merge_keys": f"serves the keys that are on {', '.join(holders)}", **ways}
    return _gate(builder, problem, **ways)


def _rescue_replicas(builder: Builder) -> list[str]:
    """Promote replicas that have the last copy of keys although their master serves no slot."""
    now, found = builder.now, []
    for member in now.living():
        master, slots = now.members.get(member.master), member.view.misplaced
        if master is None or master.slots or not slots or (master.view.misplaced and not master.master):
            continue
        # One slot: its master was new, and died while it received its first slot.
        if slots & now.uncovered() or (master.is_failed and len(slots) == 1):
            problem = f"only the replica {member.name} holds some keys of {slots_text(slots)}"
            found += _gate(builder, problem, takeover="promotes it without a vote")
            builder.promote(member.id, is_forced=True)
    return found


def _serve_all_keys(builder: Builder) -> list[str]:
    """Bring all instances into the cluster, and all keys to the master of their slot."""
    now, found = builder.now, []
    for member in now.living():
        if not member.master and member.view.misplaced:
            slots = member.view.misplaced & now.uncovered()
            builder.assign(member.id, slots)
            if others := sorted({other.name for slot in slots for other in now.holders(slot)}):
                problem = f"both {member.name} and {', '.join(others)} hold keys in slots that have no master"
                found += _gate(builder, problem, merge_keys=f"keeps all keys; the values of {member.name} win")
    adopted = _adopt(builder)
    outside = [member for member in now.outside() if member.instance]
    merged = []
    for member in (member for member in outside if member.view.keys):
        twins = [one.name for one in adopted if one.slots & member.slots]
        problem = f"{member.name} holds {member.view.keys} keys but does not belong to the cluster"
        merge = f"copies the keys that the cluster lacks; the values of {', '.join(twins) or 'the cluster'} win"
        if not twins:
            found += _gate(builder, problem, merge_keys=merge, lose_data="deletes them")
        elif "lose_data" not in builder.declared.allow:
            found += _gate(builder, f"{problem}: its nodes.conf was lost", merge_keys=merge)
        if twins or "merge_keys" in builder.declared.allow:
            if not member.master:
                merged.append(member)
            elif member.master not in {one.id for one in outside}:
                problem += ", and is a replica. Send it CLUSTER FAILOVER TAKEOVER, so that its keys can be read"
                found += _gate(builder, problem, lose_data="deletes them")
    if merged or now.open_slots:
        # Keys can be written only while all slots are served.
        masters = [one.id for one in now.leaders() or now.living() if not one.master]
        builder.cover(dict(zip(masters, shares([1] * len(masters), {}))))
        _finish_moves(builder)
        builder.steps += [Merge(member.id, node) for member in merged for node in masters[:1]]
    is_repair = bool(builder.steps)
    for member in sorted(outside, key=lambda member: not member.master):
        if member.view.keys or member.slots or len(member.view.nodes) > 1:
            builder.reset(member, flush=member.view.keys > 0)
    builder.meet(outside)
    if is_repair:
        builder.read_again()
    return found


def _adopt(builder: Builder) -> list[Member]:
    """Join instances that have lost nodes.conf with their keys, if the slots of these keys have no master.

    Such an instance claims the slots of its keys when it starts. Of two with the same slots only one may join:
    the loser of a slot deletes its keys.
    """
    now = builder.now
    alone = [one for one in now.members.values() if one.instance and one.view.keys and len(one.view.nodes) == 1]
    while able := [one for one in alone if not one.is_met and one.slots and one.slots <= now.uncovered()]:
        held = now.masters_by_machine()
        ranks = [(one.view.keys, one.offset, one.may_lead, -held.get(one.machine, 0)) for one in able]
        builder.meet([able[ranks.index(max(ranks))]])
    return [one for one in alone if one.is_met]


def _finish_moves(builder: Builder) -> None:
    """Move each open slot to every master that may hold keys of it, in turn. Marks do not survive a failover."""
    now = builder.now
    masters = [member for member in now.living() if not member.master]
    routes: dict[tuple[str, ...], list[int]] = {}
    for owner in masters:
        if slots := owner.slots & now.open_slots:
            builder.steps.append(Announce(owner.id, slots))
        sent = dict(owner.view.myself.migrating)
        for slot in sorted(slots):
            # The master to which the owner sends clients comes first: it has the newest writes.
            route = [owner.id, *(one.id for one in masters if one.id == sent.get(slot))]
            route += [one.id for one in now.holders(slot)]
            routes.setdefault(tuple(dict.fromkeys(route)), []).append(slot)
    for nodes, moved in routes.items():
        for source, target in zip(nodes, nodes[1:]):
            builder.move(source, target, moved, is_resumed=True)
    if now.open_slots:
        builder.steps.append(Close(now.open_slots))
