# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the instances that the verbs drain, undrain and move work on. Pure."""

from __future__ import annotations

from ....pipeline.errors import ValidationError, suggest
from ..types import InstanceState, RedisCluster
from .hosts import advise_undrain, require_cluster


def select_failovers(cluster: RedisCluster) -> tuple[str, list[str]]:
    """Return ``state`` and ``targets`` for the module redis_cluster; empty in other runs. Raises ValidationError."""
    verb = cluster.request.verb
    if verb not in ("drain", "undrain", "move"):
        return "", []
    require_cluster(cluster)
    instances = collect_running(cluster, cluster.request.node)
    if not instances and verb != "drain":
        raise ValidationError(f"No instance runs on {cluster.request.node}. Run steadfast.ha.redis_cluster_fix first")
    if verb == "move":
        return "failover", _select_new_masters(cluster, instances)
    return "failover" if verb == "drain" else "spread", list(instances)


def collect_running(cluster: RedisCluster, *hosts: str) -> dict[str, InstanceState]:
    """Return HOST:PORT -> state of the instances that run on these hosts."""
    return {
        f"{host}:{port}": instance
        for host in hosts
        for port, instance in cluster.nodes[host].state["instances"].items()
        if instance["running"]
    }


def _select_new_masters(cluster: RedisCluster, on_node: dict[str, InstanceState]) -> list[str]:
    """Return one instance of the node for each shard to move. ``ha_resource`` is any instance of a shard."""
    node = cluster.request.node
    resource = cluster.request.resource
    # Of several in one shard, the last one counts: the named one, or else the master.
    ranked = sorted(on_node, key=lambda name: (name == resource, on_node[name]["is_master"]))
    by_shard = {on_node[name]["shard_id"]: name for name in ranked}
    targets = sorted(by_shard.values())
    if resource:
        instances = collect_running(cluster, *cluster.states)
        if resource not in instances:
            raise ValidationError(f"ha_resource: there is no running instance {suggest(resource, list(instances))}")
        shard_id = instances[resource]["shard_id"]
        if shard_id not in by_shard:
            names = ", ".join(name for name, instance in instances.items() if instance["shard_id"] == shard_id)
            raise ValidationError(f"ha_node: {node} has no copy of this shard. Name the node of one of these: {names}")
        targets = [by_shard[shard_id]]
    if any(on_node[name]["is_drained"] for name in targets):
        raise ValidationError(f"{node} is drained. {advise_undrain(node)}")
    return targets
