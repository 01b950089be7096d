# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which clusters of an inventory belong together, and which of them a drill takes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Optional

from ..errors import ValidationError
from .clusters import ROLES, VIP_SYSTEMS, Inventory, InventoryCluster, list_clusters, list_members

#: the value of ``ha_system`` that asks for every cluster
ALL = "all"


@dataclass(frozen=True)
class Stack:
    """A cluster. For Tomcats, also the cluster that gives their balancers a VIP."""

    cluster: InventoryCluster
    front: Optional[InventoryCluster] = None

    @property
    def clusters(self) -> list[InventoryCluster]:
        """One, or both."""
        return [self.cluster, self.front] if self.front else [self.cluster]

    @property
    def nodes(self) -> list[str]:
        """The members of its clusters."""
        return list(dict.fromkeys(node for cluster in self.clusters for node in cluster.nodes))

    @property
    def title(self) -> str:
        """Its systems and nodes, for messages."""
        return f"{' behind '.join(cluster.system for cluster in self.clusters)} ({', '.join(self.nodes)})"


def list_stacks(inventory: Inventory) -> list[Stack]:
    """Return all clusters of the inventory, with those that belong together as one."""
    return _join_clusters(inventory, list_clusters(inventory))


def choose_stacks(inventory: Inventory, system: str, hosts: Sequence[str]) -> list[Stack]:
    """Return what ``ha_system`` and ``target`` name: one, unless all are asked for. Raises ValidationError."""
    clusters = [
        cluster
        for cluster in list_clusters(inventory)
        if system in ("", ALL, cluster.system) and (not hosts or not set(hosts).isdisjoint(cluster.nodes))
    ]
    stacks = _join_clusters(inventory, clusters)
    if system == ALL and stacks:
        # The drill of a database may end with a node that needs a rebuild. No further fault may follow.
        return sorted(stacks, key=lambda stack: stack.cluster.system == "pacemaker")
    system = "" if system == ALL else system
    if hosts:
        stacks = (
            [stack for stack in stacks if set(stack.nodes) == set(hosts)]
            or [Stack(cluster) for cluster in clusters if set(cluster.nodes) == set(hosts)]
            or stacks
            or _guess_stacks(inventory, system, hosts)
        )
    preferred = [stack for stack in stacks if stack.front] or stacks
    if len(preferred) == 1:
        return preferred
    if not stacks:
        raise ValidationError(
            f"The inventory has no cluster in a group named {system or ', '.join(ROLES)}. "
            "Name yours: -e target=GROUP -e ha_system=SYSTEM"
        )
    choices = "; or ".join(_format_choice(stack, stacks) for stack in stacks)
    raise ValidationError(
        f"The inventory has {len(stacks)} clusters. Name one: {choices}. For one after the other: -e ha_system={ALL}"
    )


def _join_clusters(inventory: Inventory, clusters: Sequence[InventoryCluster]) -> list[Stack]:
    fronts = {cluster: _find_front(inventory, cluster, clusters) for cluster in clusters}
    return [Stack(cluster, front) for cluster, front in fronts.items() if cluster not in fronts.values()]


def _find_front(
    inventory: Inventory, cluster: InventoryCluster, clusters: Sequence[InventoryCluster]
) -> Optional[InventoryCluster]:
    if cluster.system != "tomcat":
        return None
    balancers = set(list_members(inventory, cluster.nodes[0], "mod_jk"))
    fronts = [other for other in clusters if other.system in VIP_SYSTEMS and len(balancers & set(other.nodes)) > 1]
    return fronts[0] if len(fronts) == 1 else None


def _guess_stacks(inventory: Inventory, system: str, hosts: Sequence[str]) -> list[Stack]:
    """The group has another name, which was passed on the command line."""
    names = inventory.list_variable_names(hosts[0])
    systems = [name for name in ROLES if any(variable.startswith(f"{name}_") for variable in names)]
    return [Stack(InventoryCluster(name, tuple(hosts))) for name in ([system] if system else systems)]


def _format_choice(stack: Stack, stacks: Sequence[Stack]) -> str:
    if stack.front:
        return f"-e target={','.join(stack.nodes)}"
    system = stack.cluster.system
    has_sibling = any(cluster.system == system for other in stacks if other != stack for cluster in other.clusters)
    target = f" -e target={stack.nodes[0]}" if has_sibling else ""
    return f"-e ha_system={system}{target} ({', '.join(stack.nodes)})"
