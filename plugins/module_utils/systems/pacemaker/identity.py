# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out which machine is which node of the cluster, and what a machine brings from another cluster.

A node is its number. Its name and its addresses may change. When pacemaker starts, the CIB with the highest version
replaces all others, whichever cluster it comes from.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ..common.cluster import Cluster, Told
from ..common.refusal import Refused
from .corosync_syntax import Node, keys_of, nodes_in
from .tools import CONF, KEY, LAST_KNOWN


@dataclass(frozen=True)
class Machine:
    """A host of this run, and the cluster that it remembers."""

    host: str
    request: Told
    state: Told

    @cached_property
    def keys(self) -> Mapping[str, str]:
        """What corosync runs with, or would start with. The example of the package, on loopback, is nothing."""
        keys = self.state["corosync"]["loaded"] or keys_of(self.state["corosync"]["conf"])
        addresses = [address for node in nodes_in(keys).values() for address in node.addresses.values()]
        return {} if all(address.startswith("127.") for address in addresses) else keys

    @cached_property
    def nodes(self) -> dict[int, Node]:
        """The nodes of that cluster. Without corosync.conf, a CIB with resources still knows their names."""
        named = self.state["cib"]["nodes"] if self.state["cib"].get("resources") else {}
        return nodes_in(self.keys) or {int(number): Node(name, {}) for number, name in named.items()}

    @property
    def cluster_name(self) -> str:
        """The name of that cluster."""
        return str(self.keys.get("totem.cluster_name") or self.state["cib"].get("cluster_name", ""))

    @property
    def key(self) -> str:
        """The key of corosync in base64."""
        return str(self.request["found"].get(KEY, ""))

    @property
    def version(self) -> list[int]:
        """admin_epoch and epoch of the CIB."""
        return list(self.state["cib"].get("version", ()))

    @property
    def has_own_cib(self) -> bool:
        """Whether the CIB is empty, or about the nodes of corosync.conf."""
        cib = self.state["cib"]
        return not cib.get("resources") or any(node.name in cib["nodes"].values() for node in self.nodes.values())

    @property
    def is_quorate(self) -> bool:
        """Whether corosync runs and has quorum."""
        return bool(self.state["corosync"]["quorate"])


@dataclass(frozen=True)
class Identity:
    """Who is who. ``speaker`` knows the cluster best; ``nodes`` and ``key`` are the cluster's before this run."""

    speaker: str
    nodes: Mapping[int, Node] = field(default_factory=dict)
    key: str = ""
    #: member -> its number, for those that have one
    numbers: Mapping[str, int] = field(default_factory=dict)
    #: host -> why its files are set aside
    resets: Mapping[str, str] = field(default_factory=dict)


def name_of(cluster: Cluster, host: str) -> str:
    """Return the name that a host of the inventory is to have in the cluster."""
    return str((cluster.requests.get(host) or cluster.inventory.get(host, {})).get("node_name") or host)


def identity(cluster: Cluster) -> Identity:
    """Return who is who. Raises Refused for leftovers on a host that pacemaker_reset_members does not name."""
    machines = [
        Machine(host, cluster.requests[host], cluster.states[host])
        for host in cluster.members
        if host in cluster.states
    ]
    ours = _ours(cluster, machines)
    numbers = _numbers(cluster, ours[0].nodes, machines, ours) if ours else {}
    resets, refusals = {}, []
    for machine in machines:
        leftover = _leftover(machine, ours, machine.host in numbers)
        if leftover and machine.host not in machine.request["reset_members"]:
            refusals.append(
                f"{machine.host} has {leftover}. To stop the cluster software on {machine.host} and set its files "
                f"aside, add it to pacemaker_reset_members; dated copies are kept"
            )
        elif leftover:
            resets[machine.host] = f"it has {leftover}"
        elif machine in ours and machine.host not in numbers:
            resets[machine.host] = "it has files of this cluster, but is not a member"
        elif machine not in ours and (machine.state["cib"] or machine.state["corosync"]["loaded"]):
            resets[machine.host] = "it has an empty cluster of its own"
    if refusals and not ours:
        refusals.append(
            "These files do not match the inventory. If they are your cluster, do not reset it: "
            "set pacemaker_cluster_name, and pacemaker_node_name of each host, to the old names for one run"
        )
    if refusals:
        raise Refused(*refusals)
    if not ours:
        return Identity(machines[0].host, resets=resets)
    return Identity(ours[0].host, ours[0].nodes, next((one.key for one in ours if one.key), ""), numbers, resets)


def _ours(cluster: Cluster, machines: Sequence[Machine]) -> list[Machine]:
    """The machines that remember the cluster of the inventory. The first one knows it best."""
    kin = {one.host: [other for other in machines if _are_kin(one, other)] for one in machines}

    def is_candidate(one: Machine) -> bool:
        numbers = _numbers(cluster, one.nodes, machines, kin[one.host])
        is_named = one.cluster_name == one.request["cluster_name"]
        is_most = len(numbers) * 2 > len(one.nodes)
        is_spread = len(kin[one.host]) > 1 or len(machines) == 1
        runs = bool(one.state["corosync"]["loaded"]) and one.host not in one.request["reset_members"]
        return one.host in numbers and (is_named + is_most + (is_spread and bool(one.keys)) > 1 or (is_named and runs))

    def rank(one: Machine) -> tuple[object, ...]:
        is_kept = any(other.host not in other.request["reset_members"] for other in kin[one.host])
        of_cluster = (is_kept, one.cluster_name == one.request["cluster_name"], len(kin[one.host]), bool(one.keys))
        agreeing = sum(other.nodes.keys() == one.nodes.keys() for other in kin[one.host])
        of_quorum = (one.is_quorate, one.state["quorate"])
        return (*of_cluster, *of_quorum, one.has_own_cib, agreeing, one.version, one.state["running"])

    best = max(filter(is_candidate, machines), key=rank, default=None)
    return [best, *(one for one in kin[best.host] if one is not best)] if best else []


def _is_same(one: Node, other: Node) -> bool:
    return one.name == other.name or not set(one.addresses.values()).isdisjoint(other.addresses.values())


def _addresses(one: Machine) -> set[str]:
    return {*one.request["addresses"], *(address for node in one.nodes.values() for address in node.addresses.values())}


def _are_kin(one: Machine, other: Machine) -> bool:
    """Whether two machines remember the same cluster. One of them may have missed a change."""
    if one.keys and other.keys and _addresses(one).isdisjoint(_addresses(other)):
        return False
    # an interrupted run may have given only one of them new names and a new key
    marks = [[each.state["cib"].get(name) for name in ("is_held", "resources", "version")] for each in (one, other)]
    if marks[0] == marks[1] and all(marks[0]):
        return True
    pairs = [(node, other.nodes[number]) for number, node in one.nodes.items() if number in other.nodes]
    is_named = one.cluster_name == other.cluster_name
    if one.key and one.key == other.key:
        shared = sum(_is_same(*pair) for pair in pairs)
    else:
        shared = is_named * sum(a == b if one.keys and other.keys else a.name == b.name for a, b in pairs)
    return shared > 1 or (shared == 1 and is_named and (one.key == other.key or one.nodes == other.nodes))


def _numbers(
    cluster: Cluster, nodes: Mapping[int, Node], machines: Sequence[Machine], kin: Sequence[Machine]
) -> dict[str, int]:
    """Member -> its number: by what its corosync says, else by its name, else by its addresses or its own file."""
    running = [(one, one.state["corosync"]["id"]) for one in sorted(kin, key=lambda one: not one.is_quorate)]
    claims = [
        (one.host, own)
        for one, own in running
        if own in nodes and own in one.nodes and _is_same(nodes[own], one.nodes[own])
    ]
    claims += [
        (host, own) for host in cluster.members for own, node in nodes.items() if node.name == name_of(cluster, host)
    ]
    for one in machines:
        wanted = Node(one.state["host_name"], dict(enumerate(one.request["addresses"])))
        claims += [(one.host, own) for own, node in nodes.items() if _is_same(node, wanted)]
    claims += [
        (one.host, own)
        for one in kin
        for own, node in one.nodes.items()
        if own in nodes and node.name == name_of(cluster, one.host)
    ]
    for one in kin:
        there = {entry["address"] for entries in one.state["interfaces"].values() for entry in entries}
        claims += [(one.host, own) for own, node in nodes.items() if there & set(node.addresses.values())]
    numbers: dict[str, int] = {}
    for host, number in claims:
        if number not in numbers.values():
            numbers.setdefault(host, number)
    return numbers


def _leftover(machine: Machine, ours: Sequence[Machine], is_member: bool) -> str:
    """What a machine has that would disturb the cluster or replace its configuration."""
    cib = machine.state["cib"]
    told = (
        f"{LAST_KNOWN}: version {'.'.join(map(str, machine.version))}, "
        f"resources {', '.join(cib.get('resources', ())) or 'none'}"
    )
    if machine not in ours:
        names = ", ".join(node.name for node in machine.nodes.values())
        found = (
            [f"the corosync.conf of another cluster ({CONF}: '{machine.cluster_name}' with {names})"]
            if machine.keys
            else []
        )
        return " and ".join(found + ([f"an old CIB ({told})"] if cib.get("resources") else []))
    best = ours[0]
    if not cib or machine.state["quorate"]:
        return ""
    if not machine.has_own_cib:
        return f"an old CIB ({told})"
    # While the cluster is down, the newest CIB of its members is the right one. A running one wins over a removed node.
    is_judged = best.state["quorate"] if is_member else not best.state["quorate"]
    is_other = machine.version == best.version and cib["checksum"] != best.state["cib"]["checksum"]
    if is_judged and (machine.version > best.version or is_other):
        return f"a CIB ({told}) that would replace that of the cluster (version {'.'.join(map(str, best.version))})"
    return ""
