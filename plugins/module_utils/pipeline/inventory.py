# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the clusters of an inventory, for playbooks that serve all systems."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass

from .errors import ValidationError
from .scopes import Membership

#: system -> its roles. By default, the hosts of a role are in the group of its name.
ROLES = {
    "heartbeat": ("heartbeat",),
    "keepalived": ("keepalived",),
    "pacemaker": ("pacemaker",),
    "redis_cluster": ("redis_cluster",),
    "elasticsearch": ("elasticsearch",),
    "tomcat": ("tomcat", "mod_jk"),
}


@dataclass(frozen=True)
class Inventory:
    """What is needed of an inventory."""

    groups: Mapping[str, Sequence[str]]
    #: Returns a variable of a host, or None: ``get_variable(host, name)``.
    get_variable: Callable[[str, str], object]
    list_variable_names: Callable[[str], Collection[str]]


@dataclass(frozen=True)
class InventoryCluster:
    """One cluster."""

    system: str
    nodes: tuple[str, ...]


def list_clusters(inventory: Inventory) -> list[InventoryCluster]:
    """Return the clusters whose members are in the group of a role, or are named by its variables."""
    clusters = []
    for system, roles in ROLES.items():
        for host in inventory.groups.get("all", ()):
            members = [_list_members(inventory, host, role) for role in roles]
            if host in members[0]:
                clusters.append(
                    InventoryCluster(system, tuple(dict.fromkeys(node for hosts in members for node in hosts)))
                )
    return list(dict.fromkeys(clusters))


def choose_cluster(inventory: Inventory, system: str, hosts: Sequence[str]) -> InventoryCluster:
    """Return the one cluster of a system that has some of these hosts. Both may be empty. Raises ValidationError."""
    clusters = [
        cluster
        for cluster in list_clusters(inventory)
        if system in ("", cluster.system) and (not hosts or not set(hosts).isdisjoint(cluster.nodes))
    ]
    clusters = [cluster for cluster in clusters if set(cluster.nodes) == set(hosts)] or clusters
    if not clusters and hosts:
        # The group has another name, which was passed on the command line.
        names = inventory.list_variable_names(hosts[0])
        systems = [name for name in ROLES if any(variable.startswith(f"{name}_") for variable in names)]
        clusters = [InventoryCluster(name, tuple(hosts)) for name in ([system] if system else systems)]
    if not hosts and [cluster.system for cluster in clusters] == ["keepalived", "tomcat"]:
        # Its only task is the address of the balancers, so both are one service.
        vip, tomcats = clusters
        if set(vip.nodes) == set(_list_members(inventory, tomcats.nodes[0], "mod_jk")):
            return tomcats
    if len(clusters) == 1:
        return clusters[0]
    if not clusters:
        raise ValidationError(
            f"The inventory has no cluster in a group named {system or ', '.join(ROLES)}. "
            "Name yours: -e target=GROUP -e ha_system=SYSTEM"
        )
    choices = [f"{_format_choice(cluster, clusters)} ({', '.join(cluster.nodes)})" for cluster in clusters]
    raise ValidationError(f"The inventory has {len(clusters)} clusters. Name one: {'; or '.join(choices)}")


def list_memberships(inventory: Inventory, role: str) -> dict[str, Membership]:
    """Return host -> its cluster, for all members of a role. ``service_name`` is '' unless the inventory sets it."""
    memberships = {}
    for host in inventory.groups.get("all", ()):
        members = _list_members(inventory, host, role)
        if host in members:
            memberships[host] = Membership(
                group=str(inventory.get_variable(host, f"{role}_group") or role),
                members=members,
                partners=members,
                absent=[],
                service_name=str(inventory.get_variable(host, f"{role}_service_name") or ""),
            )
    return memberships


def _list_members(inventory: Inventory, host: str, role: str) -> list[str]:
    members = inventory.get_variable(host, f"{role}_members")
    if isinstance(members, list):
        return members
    return list(inventory.groups.get(str(inventory.get_variable(host, f"{role}_group") or role), ()))


def _format_choice(cluster: InventoryCluster, clusters: Sequence[InventoryCluster]) -> str:
    has_sibling = any(other.system == cluster.system and other != cluster for other in clusters)
    return f"-e ha_system={cluster.system}" + (f" -e target={cluster.nodes[0]}" if has_sibling else "")
