# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what the members know of each other, and that with the declaration. ``views.py`` has the rules.

The subject of a finding is the name of a member, or empty.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Optional

from ....catalogue.finding import Finding
from ..config.desired import DesiredTopology, find_design_warnings
from ..config.facts import Shard
from ..config.placement import compute_fair_limit
from ..config.slots import describe_slots, format_ranges
from .model import Topology, TopologyMember, View

REPLICAS_MISSING = "replicas-missing"
RUN_SPREAD = "Run steadfast.ha.redis_cluster_spread"
RUN_FIX = "Run the playbook redis_cluster_fix"
MACHINES_FOR_MAJORITY = 3
"""With fewer machines some machine always has half of the masters."""


def list_findings(desired: DesiredTopology, topology: Topology, views: Sequence[View]) -> list[Finding]:
    """Return all faults, causes before their symptoms. The spread of masters is a rule of its myself."""
    findings = [
        _find("member-unreachable", view.error, view.name)
        for view in views
        if view.error and not (view.instance and view.instance.is_down)
    ]
    return findings + list_faults(topology, desired)


def list_faults(topology: Topology, desired: Optional[DesiredTopology] = None) -> list[Finding]:
    """Return the faults in what the members know. Without ``desired``, not all of them were asked."""
    findings = [_find("node-id-copied", describe_clone(topology, view), view.name) for view in topology.copies]
    findings += [
        _judge_silent_master(topology, master)
        for master in topology.list_serving_masters()
        if not master.is_alive and (desired or master.is_failed)
    ]
    findings += _find_shared_addresses(topology) + find_bus_problems(topology) + find_unfinished_changes(topology)
    if desired:
        findings += _find_strangers(topology)
    findings += find_unsynced_replicas(topology, topology.members)
    findings += _find_missing_functions(topology)
    if desired:
        findings += _check_counts(desired, topology)
    return findings + find_disagreements(topology) + find_down_members(topology)


def find_problems(desired: DesiredTopology, topology: Topology, views: Sequence[View]) -> list[str]:
    """Return ``list_findings`` as sentences."""
    return describe(list_findings(desired, topology, views))


def describe(findings: Iterable[Finding]) -> list[str]:
    """Return the sentences that the public modules print."""
    return [f"{finding.text}. {finding.remedy}" if finding.remedy else finding.text for finding in findings]


def _find(rule: str, text: str, name: str = "", remedy: str = "") -> Finding:
    return Finding("", text, subject=name, rule=rule, remedy=remedy)


def _judge_silent_master(topology: Topology, master: TopologyMember) -> Finding:
    """A master that does not answer is down, or only this host cannot reach it."""
    lines = [line for member in topology.list_running() for line in member.view.nodes if line.id == master.id]
    if lines and all(line.is_connected and not line.is_failing for line in lines):
        text = f"{master.name} does not answer at {master.address}, but its peers reach it on the cluster bus"
        return _find("write-fails", text, master.name, f"Check the firewall of {master.machine}, and the password")
    text = f"{master.name} is down, and no replica has taken over its {describe_slots(master.slots)}"
    return _find("cluster-down", text, master.name)


def _find_shared_addresses(topology: Topology) -> list[Finding]:
    """Report running members that announce the same address."""
    names_by_address: dict[str, list[str]] = {}
    for member in topology.list_running():
        if member.view.myself.host and member.view.myself.port:
            names_by_address.setdefault(member.view.myself.address, []).append(member.name)
    return [
        _find(
            "address-shared",
            f"{' and '.join(names)} announce the same address {address}; clients reach one",
            names[-1],
            "Check cluster-announce-port",
        )
        for address, names in names_by_address.items()
        if len(names) > 1
    ]


def describe_clone(topology: Topology, copy: View) -> str:
    """Describe an instance that has the id of another one."""
    original = topology.members[copy.myself.id]
    return f"{copy.name} has the same id as {original.name} ({original.id[:8]}): nodes.conf was copied"


def judge_closed_bus(sources: Sequence[TopologyMember], target: TopologyMember) -> Finding:
    """Return the finding for a bus port that cannot be reached."""
    text = (
        f"{', '.join(source.name for source in sources)} cannot reach {target.name} on port {target.bus_port} of "
        f"{target.address.rpartition(':')[0]} (the cluster bus)"
    )
    return _find("bus-unreachable", text, target.name, f"Check the firewall of {target.machine}")


def knows_address(view: View, other: View) -> bool:
    """Return whether an instance knows another one by the address that it announces now."""
    myself = other.myself
    hosts = (myself.host, other.address.rpartition(":")[0])
    line = view.lines_by_id.get(myself.id)
    if line is None or line.bus_port != myself.bus_port:
        return False
    # Behind address translation neither host fits. Then a link that works is the proof.
    return line.host in hosts or (line.is_connected and not line.is_failing)


def find_bus_problems(topology: Topology) -> list[Finding]:
    """Report running members that other members do not know or cannot reach."""
    findings = []
    running = topology.list_running()
    for member in running:
        unaware_names = [other.name for other in running if not knows_address(other.view, member.view)]
        cut_off_members = [
            other for other in running if (line := other.view.lines_by_id.get(member.id)) and line.is_failing
        ]
        if unaware_names:
            text = f"{member.name} is not known at {member.address} to {', '.join(unaware_names)}"
            findings.append(_find("cluster-inconsistent", text, member.name, RUN_FIX))
        elif cut_off_members:
            findings.append(judge_closed_bus(cut_off_members, member))
    return findings


def find_unfinished_changes(topology: Topology) -> list[Finding]:
    """Report what an interrupted change has left in the cluster."""
    stale = {member.id for member in topology.list_stale_masters()}
    masters = [member for member in topology.list_running() if not member.master]
    views = [member.view for member in masters if member.id not in stale]
    moving = topology.open_slots & frozenset().union(*(view.myself.open_slots | view.misplaced for view in views))
    findings = []
    if moving:
        findings.append(_find("cluster-inconsistent", f"the move of {describe_slots(moving)} is half done"))
    for member in masters:
        if member.view.misplaced:
            text = f"{member.name} holds keys of {describe_slots(member.view.misplaced)}, which it does not serve"
            findings.append(_find("cluster-inconsistent", text, member.name))
        elif not member.slots and topology.list_serving_masters():
            text = f"{member.name} has joined, but has neither slots nor a master"
            findings.append(_find("member-not-joined", text, member.name))
    if missing := topology.find_uncovered_slots():
        findings.append(_find("cluster-down", f"no master serves {describe_slots(missing)}"))
    return findings


def find_disagreements(topology: Topology) -> list[Finding]:
    """Report members with outdated slots or role of another member. Gossip ends that, except for open slots."""
    running = {member.id: member for member in topology.list_running()}
    return [
        _find(
            "cluster-inconsistent",
            f"{member.name} and {other.name} disagree about the role or the slots of {other.name}",
            member.name,
        )
        for member in running.values()
        for line in member.view.nodes
        if (other := running.get(line.id))
        and (
            line.master != other.master
            or (line.slots != other.slots and not line.slots ^ other.slots <= topology.open_slots)
        )
    ]


def find_down_members(topology: Topology) -> list[Finding]:
    """Report members that refuse commands."""
    names = [member.name for member in topology.list_running() if member.view.cluster.get("cluster_state") != "ok"]
    if not names:
        return []
    return [_find("cluster-down", f"the cluster is down (cluster_state:fail) on {', '.join(sorted(names))}")]


def find_unsynced_replicas(topology: Topology, nodes: Collection[str]) -> list[Finding]:
    """Report those of ``nodes`` that have no link to their running master, with the cause."""
    findings = []
    for master in topology.list_running():
        for member in topology.list_replicas(master.id):
            if not member.link_up and member.id in nodes:
                text = f"{member.name} is not in sync with its master {master.name}"
                if member.view.link_error:
                    text += f": {member.view.link_error}"
                findings.append(_find("replica-link-down", text, member.name))
    return findings


def describe_majority(desired: DesiredTopology, topology: Topology) -> str:
    """Return a sentence if a machine has so many masters that the others could not replace them by a vote; or ''."""
    machine = find_majority_machine(desired, topology)
    if not machine:
        return ""
    count = topology.count_masters_by_machine()[machine]
    return f"{machine} holds {count} of {len(topology.list_serving_masters())} masters: its loss would stop the cluster"


def _find_strangers(topology: Topology) -> Iterator[Finding]:
    """Yield the instances that are declared and outside the cluster, or the other way round."""
    for member in topology.list_not_joined():
        yield _find("member-not-joined", f"{member.name} is not in the cluster", member.name)
    for member in topology.list_joined():
        if member.instance is None:
            yield _find("topology-not-as-declared", f"{member.name} is a member but is not declared", member.name)


def _find_missing_functions(topology: Topology) -> Iterator[Finding]:
    masters = [master for master in topology.list_serving_masters() if master.is_alive]
    libraries = {name for master in masters for name in master.view.libraries}
    for master in masters:
        if missing := sorted(libraries - set(master.view.libraries)):
            text = f"{master.name} lacks the function library {', '.join(missing)} of other masters"
            yield _find("functions-missing", text, master.name, RUN_FIX)


def _check_counts(desired: DesiredTopology, topology: Topology) -> Iterator[Finding]:
    """Yield wrong numbers of masters or replicas."""
    serving = topology.list_serving_masters()
    masters = [master for master in serving if master.is_alive]
    if any(instance.is_down for instance in desired.instances):
        yield from _check_missing_replicas(desired, topology, masters)
        return
    if masters and len(serving) != desired.masters:
        yield _find("topology-not-as-declared", f"{len(serving)} masters serve slots, {desired.masters} are declared")
    for master in masters:
        synced = [member for member in topology.list_replicas(master.id) if member.link_up]
        count = len(synced)
        noun = "replica(s)"
        if desired.needs_anti_affinity:
            count = len({member.machine for member in synced} - {master.machine})
            noun = "replica(s) on other machines"
        if count < desired.replicas:
            yield _find(
                REPLICAS_MISSING, f"{master.name} has {count} {noun}, {desired.replicas} are declared", master.name
            )


def _check_missing_replicas(
    desired: DesiredTopology, topology: Topology, masters: Sequence[TopologyMember]
) -> Iterator[Finding]:
    """Yield a finding if more replicas are missing than instances are declared as down.

    An instance that is declared as down explains one missing replica. After a failover, its shard is not known.
    """
    counts = {master.name: len(topology.list_replicas(master.id)) for master in masters}
    missing = {name: desired.replicas - count for name, count in counts.items() if count < desired.replicas}
    down = [instance.name for instance in desired.instances if instance.is_down]
    if sum(missing.values()) > len(down):
        text = f"{', '.join(missing)} lack more replicas than the absence of {', '.join(down)} explains"
        yield _find(REPLICAS_MISSING, text, remedy=f"Bring these instances back. {RUN_FIX} then")


def find_warnings(desired: DesiredTopology, topology: Topology) -> list[str]:
    """Return the warnings of the module redis_cluster_info, such as a master that no replica would replace."""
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
