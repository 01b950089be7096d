# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules over a topology. Each returns one message per problem."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ..config.desired import DesiredTopology, find_design_warnings
from ..config.placement import compute_fair_limit
from ..config.slots import describe_slots, format_ranges
from ..types import Shard
from .model import Member, Topology, View

SPREAD_ADVICE = " (run steadfast.ha.redis_cluster_spread)"
RUN_FIX = "Run the playbook redis_cluster_fix"
MACHINES_FOR_MAJORITY = 3
"""With fewer machines some machine always has half of the masters."""


def find_problems(desired: DesiredTopology, topology: Topology, views: Sequence[View]) -> list[str]:
    """Return all problems, causes before their symptoms. The spread of masters is a rule of its own."""
    errors = [view.error for view in views if view.error and not (view.instance and view.instance.is_down)]
    errors += [describe_clone(topology, view) for view in topology.copies]
    errors += [
        _describe_unreachable_master(topology, master)
        for master in topology.list_serving_masters()
        if not master.is_alive
    ]
    errors += _find_shared_addresses(topology) + find_bus_problems(topology) + find_unfinished_changes(topology)
    errors += [f"{member.name} is not in the cluster" for member in topology.list_not_joined()]
    errors += _check_members(desired, topology)
    return errors + find_disagreements(topology) + find_down_members(topology)


def _describe_unreachable_master(topology: Topology, master: Member) -> str:
    """Return the problem of a master that does not answer: it is down, or only this host cannot reach it."""
    lines = [line for member in topology.list_running() for line in member.view.nodes if line.id == master.id]
    if lines and all(line.is_connected and not line.is_failing for line in lines):
        return (
            f"{master.name} does not answer at {master.address}, but its peers reach it on the cluster bus. "
            f"Check the firewall of {master.machine}, and the password"
        )
    return f"{master.name} is down, and no replica has taken over its {describe_slots(master.slots)}"


def _find_shared_addresses(topology: Topology) -> list[str]:
    """Report running members that announce the same address."""
    names_by_address: dict[str, list[str]] = {}
    for member in topology.list_running():
        if member.view.myself.host and not member.view.myself.address.endswith(":0"):
            names_by_address.setdefault(member.view.myself.address, []).append(member.name)
    return [
        f"{' and '.join(names)} announce the same address {address}; clients reach one. Check cluster-announce-port"
        for address, names in names_by_address.items()
        if len(names) > 1
    ]


def describe_clone(topology: Topology, copy: View) -> str:
    """Describe an instance that has the id of another one."""
    original = topology.members[copy.myself.id]
    return f"{copy.name} has the same id as {original.name} ({original.id[:8]}): nodes.conf was copied"


def describe_bus_problem(sources: Sequence[Member], target: Member) -> str:
    """Describe a bus port that cannot be reached."""
    return (
        f"{', '.join(source.name for source in sources)} cannot reach {target.name} on port {target.bus_port} of "
        f"{target.address.rpartition(':')[0]} (the cluster bus). Check the firewall of {target.machine}"
    )


def knows_address(view: View, other: View) -> bool:
    """Return whether an instance knows another one by the address that it announces now."""
    own = other.myself
    hosts = (own.host, other.address.rpartition(":")[0])
    line = view.lines_by_id.get(own.id)
    if line is None or line.bus_port != own.bus_port:
        return False
    # Behind address translation neither host fits. Then a link that works is the proof.
    return line.host in hosts or (line.is_connected and not line.is_failing)


def find_bus_problems(topology: Topology) -> list[str]:
    """Report running members that other members do not know or cannot reach."""
    errors = []
    running = topology.list_running()
    for member in running:
        unaware_names = [other.name for other in running if not knows_address(other.view, member.view)]
        cut_off_members = [
            other for other in running if (line := other.view.lines_by_id.get(member.id)) and line.is_failing
        ]
        if unaware_names:
            errors.append(f"{member.name} is not known at {member.address} to {', '.join(unaware_names)}. {RUN_FIX}")
        elif cut_off_members:
            errors.append(describe_bus_problem(cut_off_members, member))
    return errors


def find_unfinished_changes(topology: Topology) -> list[str]:
    """Report what an interrupted change has left in the cluster."""
    stale = {member.id for member in topology.list_stale_masters()}
    views = [member.view for member in topology.list_running() if not member.master and member.id not in stale]
    moving = topology.open_slots & frozenset().union(*(view.myself.open_slots | view.misplaced for view in views))
    messages = [f"the move of {describe_slots(moving)} is half done"] if moving else []
    for member in topology.list_running():
        if not member.master and member.view.misplaced:
            messages.append(
                f"{member.name} holds keys of {describe_slots(member.view.misplaced)}, which it does not serve"
            )
        elif not member.master and not member.slots and topology.list_serving_masters():
            messages.append(f"{member.name} has joined, but has neither slots nor a master")
    if missing := topology.find_uncovered_slots():
        messages.append(f"no master serves {describe_slots(missing)}")
    return messages


def find_disagreements(topology: Topology) -> list[str]:
    """Report members with outdated slots or role of another member. Gossip ends that, except for open slots."""
    running = {member.id: member for member in topology.list_running()}
    return [
        f"{member.name} and {other.name} disagree about the role or the slots of {other.name}"
        for member in running.values()
        for line in member.view.nodes
        if (other := running.get(line.id))
        and (
            line.master != other.master
            or (line.slots != other.slots and not line.slots ^ other.slots <= topology.open_slots)
        )
    ]


def find_down_members(topology: Topology) -> list[str]:
    """Report members that refuse commands."""
    names = [member.name for member in topology.list_running() if member.view.cluster.get("cluster_state") != "ok"]
    return [f"the cluster is down (cluster_state:fail) on {', '.join(sorted(names))}"] if names else []


def find_unsynced_replicas(topology: Topology, nodes: Collection[str]) -> list[str]:
    """Report those of ``nodes`` that have no link to their running master, with the cause."""
    return [
        f"{member.name} is not in sync with its master {master.name}: {member.view.link_error}".rstrip(": ")
        for master in topology.list_running()
        for member in topology.list_replicas(master.id)
        if not member.link_up and member.id in nodes
    ]


def find_majority_risk(desired: DesiredTopology, topology: Topology) -> list[str]:
    """Report a machine with so many masters that the others could not replace them by a vote."""
    machine = find_majority_machine(desired, topology)
    if not machine:
        return []
    count = topology.count_masters_by_machine()[machine]
    return [
        f"{machine} holds {count} of {len(topology.list_serving_masters())} masters: its loss would stop the cluster"
        + SPREAD_ADVICE
    ]


def _check_members(desired: DesiredTopology, topology: Topology) -> list[str]:
    """Report undeclared members, replicas out of sync, missing functions, and wrong numbers of masters or replicas."""
    errors = [
        f"{member.name} is a member but is not declared" for member in topology.list_joined() if member.instance is None
    ]
    errors += find_unsynced_replicas(topology, topology.members)
    masters = [master for master in topology.list_serving_masters() if master.is_alive]
    libraries = {name for master in masters for name in master.view.libraries}
    for master in masters:
        if missing := sorted(libraries - set(master.view.libraries)):
            errors.append(f"{master.name} lacks the function library {', '.join(missing)} of other masters. {RUN_FIX}")
    if not any(instance.is_down for instance in desired.instances):
        if masters and len(topology.list_serving_masters()) != desired.masters:
            errors.append(f"{len(topology.list_serving_masters())} masters serve slots, {desired.masters} are declared")
        errors += [
            text
            for master in masters
            for text in _check_replica_count(desired, master, topology.list_replicas(master.id))
        ]
    else:
        errors += _check_missing_replicas(desired, topology, masters)
    return errors


def _check_missing_replicas(desired: DesiredTopology, topology: Topology, masters: Sequence[Member]) -> list[str]:
    """Return an error if more replicas are missing than instances are declared as down.

    An instance that is declared as down explains one missing replica. After a failover, its shard is not known.
    """
    counts = {master.name: len(topology.list_replicas(master.id)) for master in masters}
    missing = {name: desired.replicas - count for name, count in counts.items() if count < desired.replicas}
    down = [instance.name for instance in desired.instances if instance.is_down]
    if sum(missing.values()) <= len(down):
        return []
    return [
        f"{', '.join(missing)} lack more replicas than the absence of {', '.join(down)} explains. "
        f"Bring these instances back. {RUN_FIX} then"
    ]


def _check_replica_count(desired: DesiredTopology, master: Member, replicas: Sequence[Member]) -> list[str]:
    synced_replicas = [member for member in replicas if member.link_up]
    if desired.needs_anti_affinity:
        other_machines = {member.machine for member in synced_replicas} - {master.machine}
        if len(other_machines) < desired.replicas:
            return [
                f"{master.name} has {len(other_machines)} replica(s) on other machines, {desired.replicas} are declared"
            ]
    elif len(synced_replicas) < desired.replicas:
        return [f"{master.name} has {len(synced_replicas)} replica(s), {desired.replicas} are declared"]
    return []


def find_warnings(desired: DesiredTopology, topology: Topology) -> list[str]:
    """Return the warnings for a healthy cluster, such as a master that no replica would replace."""
    messages = find_design_warnings(desired)
    messages += [f"{instance.name} is declared as down" for instance in desired.instances if instance.is_down]
    for master in topology.list_serving_masters():
        if master.instance is not None and not master.instance.may_be_master:
            messages.append(f"{master.name} is a master, although it is declared as a replica")
        replicas = topology.list_replicas(master.id)
        if replicas and all(member.refuses_failover for member in replicas):
            names = ", ".join(member.name for member in replicas)
            messages.append(f"no replica would take over from {master.name}: {names} has cluster-replica-no-failover")
    return messages


def find_majority_machine(desired: DesiredTopology, topology: Topology) -> str:
    """Return the machine that has half of the masters or more, or an empty string. Its loss would stop the cluster.

    Half is enough, because more than half of all masters have to agree on a failover. A machine with no more than its
    fair share is not returned: four masters on three machines cannot be spread better.
    """
    if len(desired.machines) < MACHINES_FOR_MAJORITY:
        return ""
    master_counts = topology.count_masters_by_machine()
    total = sum(master_counts.values())
    share = compute_fair_limit(total, len(desired.machines))
    return next(
        (machine for machine, count in sorted(master_counts.items()) if count * 2 >= total and count > share), ""
    )


def order_restarts(topology: Topology) -> list[str]:
    """Return the names of the instances in the order for a rolling restart: replicas first."""
    return [
        member.name for member in sorted(topology.list_running(), key=lambda member: (not member.master, member.name))
    ]


def list_shards(topology: Topology) -> list[Shard]:
    """Return the shards in the order of their slots."""
    masters = sorted(topology.list_serving_masters(), key=lambda master: min(master.slots))
    return [
        {
            "master": master.name,
            "replicas": sorted(member.name for member in topology.list_joined() if member.master == master.id),
            "slots": len(master.slots),
            "ranges": format_ranges(master.slots),
        }
        for master in masters
    ]
