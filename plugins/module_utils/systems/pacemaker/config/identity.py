# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out which machine is which node of the cluster, and what a machine brings from another cluster.

A node is identified by its id. Its name and its addresses may change. When Pacemaker starts, the CIB with the highest
version replaces all others, whichever cluster it comes from.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ....pipeline.errors import raise_errors
from ..types import PacemakerCluster, Params, State
from .corosync.parser import CorosyncNode, Keys, index_nodes
from .layout import get_cib_path, get_config_path
from .nodes import list_own_addresses
from .status import CibSummary


@dataclass(frozen=True, eq=False)
class Machine:
    """A host of this run, and the cluster that its files describe."""

    host: str
    params: Params
    state: State

    @cached_property
    def keys(self) -> Keys:
        """The settings that corosync runs with, or would start with. Empty for the package's example file."""
        keys = self.state["corosync"]["loaded"] or self.state["corosync"]["file"]["keys"]
        addresses = [address for node in index_nodes(keys).values() for address in node.addresses.values()]
        return {} if all(address.startswith("127.") for address in addresses) else keys

    @property
    def cib(self) -> CibSummary:
        """The summary of this machine's CIB."""
        return self.state["cib"]

    @cached_property
    def nodes(self) -> dict[int, CorosyncNode]:
        """The nodes of this machine's cluster. Without corosync.conf, a CIB with resources still has their names."""
        names = self.cib["nodes"] if self.cib["resources"] else {}
        return index_nodes(self.keys) or {int(node_id): CorosyncNode(name, {}) for node_id, name in names.items()}

    @property
    def cluster_name(self) -> str:
        """The cluster name in this machine's corosync.conf or CIB."""
        return self.keys.get("totem.cluster_name") or self.cib["cluster_name"]

    @property
    def has_declared_name(self) -> bool:
        """Whether this machine's cluster has the name from the inventory."""
        return self.cluster_name == self.params["cluster_name"]

    @property
    def authkey(self) -> str:
        """The corosync key of this machine, in base64."""
        return self.params["current_authkey"]

    @property
    def may_be_reset(self) -> bool:
        """Whether this machine is in ``pacemaker_reset_members``, so that its cluster files may be removed."""
        return self.host in self.params["reset_members"]

    @property
    def has_matching_cib(self) -> bool:
        """Whether its CIB is empty, or belongs to the nodes of its corosync.conf."""
        return not self.cib["resources"] or any(node.name in self.cib["nodes"].values() for node in self.nodes.values())

    @property
    def is_quorate(self) -> bool:
        """Whether corosync runs and has quorum."""
        return self.state["corosync"]["quorate"]


@dataclass(frozen=True)
class Identity:
    """The cluster before this run."""

    #: the host that knows the cluster best
    coordinator: str
    #: host -> why its files are set aside
    resets: Mapping[str, str]
    nodes: Mapping[int, CorosyncNode] = field(default_factory=dict)
    authkey: str = ""
    #: member -> its node id, for the members that have one
    node_ids: Mapping[str, int] = field(default_factory=dict)
    #: the hosts that have a node id, but not the files of this cluster
    replacements: Sequence[str] = ()


def get_node_name(cluster: PacemakerCluster, host: str) -> str:
    """Return the name that a host of the inventory is to have in the cluster."""
    if host in cluster.nodes:
        return cluster.nodes[host].params["node_name"]
    return str(cluster.inventory.get(host, {}).get("node_name") or host)


def identify_cluster(cluster: PacemakerCluster) -> Identity:
    """Return the cluster that the machines know. Raises ValidationError for leftovers that may not be set aside."""
    machines = [
        Machine(host, cluster.nodes[host].params, cluster.nodes[host].state)
        for host in cluster.members
        if host in cluster.nodes
    ]
    cluster_machines = _select_cluster_machines(cluster, machines)
    node_ids = (
        _match_node_ids(cluster, cluster_machines[0].nodes, machines, cluster_machines) if cluster_machines else {}
    )
    resets = {}
    errors = []
    for machine in machines:
        host = machine.host
        leftovers = _describe_leftovers(machine, cluster_machines, is_member=host in node_ids)
        if leftovers and not machine.may_be_reset:
            errors.append(
                f"{host} has {leftovers}. To stop the cluster software on {host} and set its files aside, "
                "add it to pacemaker_reset_members; dated copies are kept"
            )
        elif leftovers:
            resets[host] = f"it has {leftovers}"
        elif machine in cluster_machines and host not in node_ids:
            resets[host] = "it has files of this cluster, but is not a member"
        elif machine not in cluster_machines and (machine.cib["exists"] or machine.state["corosync"]["loaded"]):
            resets[host] = "it has an empty cluster of its own"
    if errors and not cluster_machines:
        errors.append(
            "The cluster files on these hosts do not match the inventory. If they are your cluster, do not reset it: "
            "set pacemaker_cluster_name, and pacemaker_node_name of each host, to the old names for one run"
        )
        if any(
            machine.state["running"] and not machine.state["corosync"]["file"]["is_managed"] for machine in machines
        ):
            errors.append("If a cluster runs here that this role did not make, take it over with steadfast.ha.adopt")
    raise_errors(errors)
    if not cluster_machines:
        return Identity(machines[0].host, resets)
    return Identity(
        coordinator=cluster_machines[0].host,
        resets=resets,
        nodes=cluster_machines[0].nodes,
        authkey=next((machine.authkey for machine in cluster_machines if machine.authkey), ""),
        node_ids=node_ids,
        replacements=[
            machine.host for machine in machines if machine not in cluster_machines and machine.host in node_ids
        ],
    )


def _select_cluster_machines(cluster: PacemakerCluster, machines: Sequence[Machine]) -> list[Machine]:
    """Return the machines whose files belong to the cluster of the inventory, the most reliable one first."""
    peers = {machine: [other for other in machines if _is_same_cluster(machine, other)] for machine in machines}

    def is_candidate(machine: Machine) -> bool:
        """Return whether the files of a machine probably describe the cluster of the inventory."""
        node_ids = _match_node_ids(cluster, machine.nodes, machines, peers[machine])
        if machine.host not in node_ids:
            return False
        if machine.has_declared_name and machine.state["corosync"]["loaded"] and not machine.may_be_reset:
            return True
        has_most_nodes_in_inventory = len(node_ids) * 2 > len(machine.nodes)
        is_confirmed_by_peers = bool(machine.keys) and (len(peers[machine]) > 1 or len(machines) == 1)
        return sum([machine.has_declared_name, has_most_nodes_in_inventory, is_confirmed_by_peers]) >= 2

    def rank_machine(machine: Machine) -> tuple[object, ...]:
        """Return a sort key that is highest for the machine with the most reliable cluster files."""
        return (
            # which cluster
            not all(peer.may_be_reset for peer in peers[machine]),
            machine.has_declared_name,
            len(peers[machine]),
            bool(machine.keys),
            # which of its machines
            machine.is_quorate,
            machine.state["quorate"],
            machine.has_matching_cib,
            sum(peer.nodes.keys() == machine.nodes.keys() for peer in peers[machine]),
            machine.cib["version"],
            machine.state["running"],
        )

    best = max(filter(is_candidate, machines), key=rank_machine, default=None)
    return [best, *(peer for peer in peers[best] if peer is not best)] if best else []


def _is_same_node(left: CorosyncNode, right: CorosyncNode) -> bool:
    return left.name == right.name or not set(left.addresses.values()).isdisjoint(right.addresses.values())


def _list_known_addresses(machine: Machine) -> set[str]:
    in_nodelist = (address for node in machine.nodes.values() for address in node.addresses.values())
    return {*machine.params["addresses"], *in_nodelist}


def _is_same_cluster(left: Machine, right: Machine) -> bool:
    """Return whether two machines have files of the same cluster. One of them may have missed a change."""
    have_nodelists = bool(left.keys and right.keys)
    if have_nodelists and _list_known_addresses(left).isdisjoint(_list_known_addresses(right)):
        return False
    # an interrupted run may have given new names and a new key to only one of them
    if all(machine.cib["in_run_maintenance"] and machine.cib["resources"] for machine in (left, right)) and (
        left.cib["resources"],
        left.cib["version"],
    ) == (right.cib["resources"], right.cib["version"]):
        return True
    pairs = [(node, right.nodes[node_id]) for node_id, node in left.nodes.items() if node_id in right.nodes]
    have_same_name = left.cluster_name == right.cluster_name
    if left.authkey and left.authkey == right.authkey:
        common_nodes = sum(_is_same_node(*pair) for pair in pairs)
    elif not have_same_name:
        common_nodes = 0
    elif have_nodelists:
        common_nodes = sum(_get_node_settings(node) == _get_node_settings(other) for node, other in pairs)
    else:
        common_nodes = sum(node.name == other.name for node, other in pairs)
    if common_nodes == 1:
        return have_same_name and (left.authkey == right.authkey or left.nodes == right.nodes)
    return common_nodes > 1


def _get_node_settings(node: CorosyncNode) -> tuple[object, ...]:
    return node.name, node.addresses, node.votes


def _match_node_ids(
    cluster: PacemakerCluster, nodes: Mapping[int, CorosyncNode], machines: Sequence[Machine], peers: Sequence[Machine]
) -> dict[str, int]:
    """Return member -> its id among ``nodes``. ``peers`` are the machines that have files of that cluster."""
    # the most reliable evidence comes first
    claims: list[tuple[str, int]] = []
    for peer in sorted(peers, key=lambda peer: not peer.is_quorate):
        running_id = peer.state["corosync"]["id"]
        if (
            running_id in nodes
            and running_id in peer.nodes
            and _is_same_node(nodes[running_id], peer.nodes[running_id])
        ):
            claims.append((peer.host, running_id))
    for host in cluster.members:
        claims += [(host, node_id) for node_id, node in nodes.items() if node.name == get_node_name(cluster, host)]
    for machine in machines:
        declared = CorosyncNode(machine.state["host_name"], dict(enumerate(machine.params["addresses"])))
        claims += [(machine.host, node_id) for node_id, node in nodes.items() if _is_same_node(node, declared)]
    for peer in peers:
        in_own_file = [node_id for node_id, node in peer.nodes.items() if node.name == peer.params["node_name"]]
        claims += [(peer.host, node_id) for node_id in in_own_file if node_id in nodes]
    for peer in peers:
        addresses = set(list_own_addresses(peer.state))
        claims += [(peer.host, node_id) for node_id, node in nodes.items() if addresses & set(node.addresses.values())]
    node_ids: dict[str, int] = {}
    for host, node_id in claims:
        if node_id not in node_ids.values():
            node_ids.setdefault(host, node_id)
    return node_ids


def _format_version(cib: CibSummary) -> str:
    return ".".join(map(str, cib["version"]))


def _describe_leftovers(machine: Machine, cluster_machines: Sequence[Machine], *, is_member: bool) -> str:
    """Describe the old files of a machine that would disturb the cluster or replace its CIB; '' if it has none."""
    cib = machine.cib
    layout = machine.params["layout"]
    details = (
        f"{get_cib_path(layout)}: version {_format_version(cib)}, resources {', '.join(cib['resources']) or 'none'}"
    )
    if machine not in cluster_machines:
        leftovers = []
        if machine.keys:
            names = ", ".join(node.name for node in machine.nodes.values())
            leftovers.append(
                f"the corosync.conf of another cluster "
                f"({get_config_path(layout)}: '{machine.cluster_name}' with {names})"
            )
        if cib["resources"]:
            leftovers.append(f"an old CIB ({details})")
        return " and ".join(leftovers)
    if not cib["exists"] or machine.state["quorate"]:
        return ""
    if not machine.has_matching_cib:
        return f"an old CIB ({details})"
    best = cluster_machines[0]
    # While the cluster is down, the newest CIB of its members is the right one. A removed node is reset anyway while
    # the cluster runs.
    must_not_win = best.state["quorate"] if is_member else not best.state["quorate"]
    has_diverged = cib["version"] == best.cib["version"] and cib["checksum"] != best.cib["checksum"]
    if must_not_win and (cib["version"] > best.cib["version"] or has_diverged):
        return f"a CIB ({details}) that would replace that of the cluster (version {_format_version(best.cib)})"
    return ""
