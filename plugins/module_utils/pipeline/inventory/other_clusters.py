# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells a host that has left a cluster from one that the inventory has in another cluster of the same system."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from ..types import OtherCluster
from .clusters import ROLES, Inventory, list_memberships


def find_other_clusters(
    inventory: Inventory, system: str, own_groups: Sequence[str], members: Collection[str], former: Collection[str]
) -> dict[str, OtherCluster]:
    """Return those of the ``former`` members that are in another cluster. ``inventory`` is without what -e says."""
    declared = [pair for role in ROLES[system] for pair in list_memberships(inventory, role).items()]
    names = {}
    if not any(host in members and entry["group"] in own_groups for host, entry in declared):
        for group in _guess_groups(inventory, system, set(members), set(former)):
            names.update(dict.fromkeys(inventory.groups[group], _format_cluster(group, inventory.groups[group])))
    for host, entry in declared:
        # A play may shorten SYSTEM_members to remove a host that is still in the group.
        if entry["group"] not in own_groups or set(members).isdisjoint(entry["members"]):
            names[host] = _format_cluster(entry["group"], entry["members"])
    own_name = _format_cluster(own_groups[0], members)
    return {host: OtherCluster(names[host], own_name) for host in former if host in names}


def _guess_groups(inventory: Inventory, system: str, members: set[str], former: set[str]) -> Iterator[str]:
    """Yield the groups that look like clusters, for an inventory that leaves their names to -e or to the plays."""

    def has_variables(host: str) -> bool:
        return any(name.startswith(f"{system}_") for name in inventory.list_variable_names(host))

    for group, entries in inventory.groups.items():
        hosts = set(entries)
        if group == "ungrouped" or len(hosts) < 2 or hosts >= members or hosts.isdisjoint(former):
            continue
        is_old_cluster = former <= hosts <= former | members
        if is_old_cluster or (hosts.isdisjoint(members) and all(map(has_variables, hosts))):
            yield group


def _format_cluster(group: str, hosts: Collection[str]) -> str:
    return f"'{group}' ({', '.join(hosts)})"
