# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is wrong with a cluster, as sentences; none when it is as it was declared and well."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from .declare import Declaration, reservations
from .model import Member, Picture, View
from .placement import fair_limit
from .slots import ranges_text, slots_text

FIX = "Run the playbook redis_cluster_fix"
MACHINES_FOR_MAJORITY = 3
"""With fewer machines some machine always has half of the masters."""


def problems(declared: Declaration, picture: Picture, views: Sequence[View]) -> list[str]:
    """Everything that is wrong, causes before their symptoms. The spread of masters is judged by ``uneven``."""
    found = [view.error for view in views if view.error and not (view.declared and view.declared.is_down)]
    found += [copy_text(picture, view) for view in picture.copies]
    found += [
        f"{leader.name} is down, and no replica has taken over its {slots_text(leader.slots)}"
        for leader in picture.leaders()
        if not leader.is_alive
    ]
    found += bus_problems(picture) + half_done(picture)
    found += [f"{member.name} is not in the cluster" for member in picture.outside()]
    found += _members(declared, picture)
    return found + disagreements(picture) + not_serving(picture)


def copy_text(picture: Picture, copy: View) -> str:
    """Name an instance that has the id of another one."""
    original = picture.members[copy.myself.id]
    return f"{copy.name} has the same id as {original.name} ({original.id[:8]}): nodes.conf was copied"


def bus_text(sources: Sequence[Member], target: Member) -> str:
    """Name a bus port that cannot be reached."""
    return (
        f"{', '.join(source.name for source in sources)} cannot reach {target.name} on port {target.bus_port} of "
        f"{target.address.rpartition(':')[0]} (the cluster bus). Check the firewall of {target.machine}"
    )


def knows(view: View, other: View) -> bool:
    """Whether an instance has the id of another one, with the address that this one announces now."""
    own = other.myself
    hosts = (own.host, other.address.rpartition(":")[0])
    return any(
        # Behind address translation neither host fits. Then a link that works is the proof.
        line.bus_port == own.bus_port and (line.host in hosts or (line.is_connected and not line.is_failing))
        for line in view.nodes
        if line.id == own.id
    )


def bus_problems(picture: Picture) -> list[str]:
    """Running members that other members do not know or cannot reach."""
    found, living = [], picture.living()
    for member in living:
        lost = [other.name for other in living if not knows(other.view, member.view)]
        cut = [other for other in living for line in other.view.nodes if line.id == member.id and line.is_failing]
        if lost:
            found.append(f"{member.name} is not known at {member.address} to {', '.join(lost)}. {FIX}")
        elif cut:
            found.append(bus_text(cut, member))
    return found


def half_done(picture: Picture) -> list[str]:
    """What an interrupted change has left in the cluster."""
    found = [f"the move of {slots_text(picture.open_slots)} is half done"] if picture.open_slots else []
    for member in picture.living():
        if not member.master and member.view.misplaced:
            found.append(f"{member.name} holds keys of {slots_text(member.view.misplaced)}, which it does not serve")
        elif not member.master and not member.slots and picture.leaders():
            found.append(f"{member.name} has joined, but has neither slots nor a master")
    if missing := picture.uncovered():
        found.append(f"no master serves {slots_text(missing)}")
    return found


def disagreements(picture: Picture) -> list[str]:
    """Members that have old news of another member's slots or role. Gossip ends that, except for open slots."""
    living = {member.id: member for member in picture.living()}
    return [
        f"{member.name} and {other.name} disagree about the role or the slots of {other.name}"
        for member in living.values()
        for line in member.view.nodes
        if (other := living.get(line.id))
        and (
            line.master != other.master
            or (line.slots != other.slots and not line.slots ^ other.slots <= picture.open_slots)
        )
    ]


def not_serving(picture: Picture) -> list[str]:
    """Members that refuse commands."""
    names = [member.name for member in picture.living() if member.view.cluster.get("cluster_state") != "ok"]
    return [f"the cluster is down (cluster_state:fail) on {', '.join(names)}"] if names else []


def not_in_sync(picture: Picture, nodes: Collection[str]) -> list[str]:
    """Those of ``nodes`` that have no link to their running master, with the cause."""
    return [
        f"{member.name} is not in sync with its master {master.name}: {member.view.link_error}".rstrip(": ")
        for master in picture.living()
        for member in picture.replicas_of(master.id)
        if not member.link_up and member.id in nodes
    ]


def uneven(declared: Declaration, picture: Picture) -> list[str]:
    """Whether a machine leads so many shards that the others could not outvote its loss."""
    machine = majority_machine(declared, picture)
    if not machine:
        return []
    count = picture.masters_by_machine()[machine]
    return [
        f"{machine} holds {count} of {len(picture.leaders())} masters: its loss would stop the cluster "
        "(run the playbook redis_cluster_spread)"
    ]


def _members(declared: Declaration, picture: Picture) -> list[str]:
    found = [f"{member.name} is a member but is not declared" for member in picture.met() if member.instance is None]
    found += not_in_sync(picture, picture.members)
    leaders = [leader for leader in picture.leaders() if leader.is_alive]
    libraries = {name for leader in leaders for name in leader.view.libraries}
    for leader in leaders:
        if missing := sorted(libraries - set(leader.view.libraries)):
            found.append(f"{leader.name} lacks the function library {', '.join(missing)} of other masters. {FIX}")
    if not any(instance.is_down for instance in declared.instances):
        if leaders and len(picture.leaders()) != declared.masters:
            found.append(f"{len(picture.leaders())} masters serve slots, {declared.masters} are declared")
        found += [text for leader in leaders for text in _too_few(declared, leader, picture.replicas_of(leader.id))]
    return found


def _too_few(declared: Declaration, leader: Member, replicas: Sequence[Member]) -> list[str]:
    good = [member for member in replicas if member.link_up]
    if declared.needs_anti_affinity:
        apart = {member.machine for member in good} - {leader.machine}
        if len(apart) < declared.replicas:
            return [f"{leader.name} has {len(apart)} replica(s) on other machines, {declared.replicas} are declared"]
    elif len(good) < declared.replicas:
        return [f"{leader.name} has {len(good)} replica(s), {declared.replicas} are declared"]
    return []


def concerns(declared: Declaration, picture: Picture) -> list[str]:
    """What is worth knowing, though nothing is wrong."""
    found = reservations(declared)
    found += [f"{instance.name} is declared as down" for instance in declared.instances if instance.is_down]
    for leader in picture.leaders():
        if leader.instance is not None and not leader.instance.may_lead:
            found.append(f"{leader.name} leads, although it is declared as a replica")
    return found


def majority_machine(declared: Declaration, picture: Picture) -> str:
    """The machine whose loss would stop the cluster, since it leads half of the masters or more; empty without one.

    Half is enough: more than half of all masters have to agree that one is lost. A machine that leads no more than its
    share is not meant. Four masters on three machines cannot be spread better, which ``reservations`` tells.
    """
    if len(declared.machines) < MACHINES_FOR_MAJORITY:
        return ""
    held = picture.masters_by_machine()
    total = sum(held.values())
    share = fair_limit(total, len(declared.machines))
    return next((machine for machine, count in sorted(held.items()) if count * 2 >= total and count > share), "")


def restart_order(picture: Picture) -> list[str]:
    """Names in the order in which instances may be restarted one by one: replicas first."""
    return [member.name for member in sorted(picture.living(), key=lambda member: (not member.master, member.name))]


def shards(picture: Picture) -> list[dict[str, object]]:
    """Shards as data, in the order of their slots."""
    leaders = sorted(picture.leaders(), key=lambda leader: min(leader.slots))
    return [
        {
            "master": leader.name,
            "replicas": sorted(member.name for member in picture.met() if member.master == leader.id),
            "slots": len(leader.slots),
            "ranges": ranges_text(leader.slots),
        }
        for leader in leaders
    ]
