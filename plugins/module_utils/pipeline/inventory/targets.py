# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which hosts a playbook of one system works on, so that the user names a group only once."""

from __future__ import annotations

from .clusters import ROLES, Inventory, list_clusters, list_memberships

#: matches no host, and gives no warning
NO_HOSTS = "all:!all"


def list_site_patterns(inventory: Inventory, system: str, layer: str) -> list[str]:
    """Return the patterns of a system, or of ``all``, in a playbook that works on every system.

    ``layer`` is ``any``; or ``front`` and ``back`` for a system that runs on a host of Tomcat or mod_jk, and does not.
    """
    clusters = list_clusters(inventory)
    if system == "all":
        systems = dict.fromkeys(cluster.system for cluster in clusters)
        return [pattern for name in systems for pattern in list_patterns(inventory, name)] or list(ROLES)
    nodes = {node for cluster in clusters if cluster.system == system for node in cluster.nodes}
    is_front = any(cluster.system == "tomcat" and nodes.intersection(cluster.nodes) for cluster in clusters)
    if nodes and layer in ("any", "front" if is_front else "back"):
        return list_patterns(inventory, system)
    return [NO_HOSTS]


def list_patterns(
    inventory: Inventory, system: str, target: str = "", balancers: str = "", node: str = ""
) -> list[str]:
    """Return ``target``, or a host pattern for each cluster of the inventory. With ``node``, only for its cluster."""
    if system != "tomcat":
        return [target] if target else _list_groups(inventory, system, node)
    patterns = [target] if target else _list_groups(inventory, system)
    if balancers:
        return [*patterns, balancers]
    hosts = set(inventory.groups.get(target, ()))
    clusters = [entry for entry in list_clusters(inventory) if entry.system == system and hosts & set(entry.nodes)]
    partners = [
        host for host in list_memberships(inventory, "mod_jk") if any(host in entry.nodes for entry in clusters)
    ]
    return [*patterns, *(partners or _list_groups(inventory, "mod_jk"))]


def _list_groups(inventory: Inventory, role: str, node: str = "") -> list[str]:
    memberships = list_memberships(inventory, role)
    patterns = {}
    for host, entry in memberships.items():
        is_group = set(entry["members"]) == set(inventory.groups.get(entry["group"], ()))
        patterns[host] = entry["group"] if is_group else ",".join(entry["members"])
    return [patterns[node]] if node in patterns else list(dict.fromkeys(patterns.values())) or [role]


def choose_group(inventory: Inventory, role: str, host: str, target: str) -> str:
    """Return ``ROLE_group`` of a host. It is ``target`` if nothing in the inventory says which the members are."""
    if declared := inventory.get_variable(host, f"{role}_group"):
        return str(declared)
    hosts = set(inventory.groups.get(target, ()))
    has_members = f"{role}_members" in inventory.list_variable_names(host)
    return target if hosts and hosts.isdisjoint(inventory.groups.get(role, ())) and not has_members else role
