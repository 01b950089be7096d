# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the clusters of an inventory, for playbooks that serve all systems."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass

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
VIP_SYSTEMS = ("pacemaker", "heartbeat", "keepalived")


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
            members = [list_members(inventory, host, role) for role in roles]
            if host in members[0]:
                clusters.append(
                    InventoryCluster(system, tuple(dict.fromkeys(node for hosts in members for node in hosts)))
                )
    return list(dict.fromkeys(clusters))


def list_memberships(inventory: Inventory, role: str) -> dict[str, Membership]:
    """Return host -> its cluster, for all members of a role. ``service_name`` is '' unless the inventory sets it."""
    memberships = {}
    for host in inventory.groups.get("all", ()):
        members = list_members(inventory, host, role)
        if host in members:
            memberships[host] = Membership(
                group=str(inventory.get_variable(host, f"{role}_group") or role),
                members=members,
                partners=members,
                absent=[],
                service_name=str(inventory.get_variable(host, f"{role}_service_name") or ""),
            )
    return memberships


def list_members(inventory: Inventory, host: str, role: str) -> list[str]:
    """Return the hosts of a role, as the variables of one host name them."""
    members = inventory.get_variable(host, f"{role}_members")
    if isinstance(members, list):
        return members
    return list(inventory.groups.get(str(inventory.get_variable(host, f"{role}_group") or role), ()))
