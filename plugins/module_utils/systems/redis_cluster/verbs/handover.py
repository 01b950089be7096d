# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs drain, undrain and move. Pure. The planner of the topology chooses the failovers."""

from __future__ import annotations

from dataclasses import replace

from ....pipeline.errors import ValidationError, raise_errors, suggest
from ....pipeline.plan import Plan, Step, Turn
from ..change.gates import require_cluster
from ..change.instance.drain import DIRECTIVE
from ..change.plan import Details, build_expected
from ..config.hosts import advise_undrain
from ..config.parser import parse_config
from ..types import InstanceState, RedisCluster


def select_failovers(cluster: RedisCluster) -> tuple[str, list[str]]:
    """Return ``state`` and ``targets`` for the module redis_cluster; empty in other runs. Raises ValidationError."""
    verb = cluster.request.verb
    if verb not in ("drain", "undrain", "move"):
        return "", []
    require_cluster(cluster)
    instances = _collect_running(cluster, cluster.request.node)
    if not instances and verb != "drain":
        raise ValidationError(f"No instance runs on {cluster.request.node}. Run steadfast.ha.redis_cluster_fix first")
    if verb == "move":
        return "failover", _select_new_masters(cluster, instances)
    return "failover" if verb == "drain" else "spread", list(instances)


def plan_drain(cluster: RedisCluster) -> Plan:
    """Hand the masters of a node over, and keep its replicas from being elected."""
    node = cluster.request.node
    instances = cluster.states[node]["instances"]
    ports = []
    for instance in cluster.configs[node]["instances"]:
        config = parse_config(instance["config"]["text"])
        state = instances[str(instance["port"])]
        if config.get(DIRECTIVE) == "no" or config.renamed_commands.get("CONFIG") == "":
            raise ValidationError(
                f"{node}:{instance['port']}: a drain needs the command CONFIG, and a redis.conf without "
                f"'{DIRECTIVE} no'. Change redis_cluster_config, and run steadfast.ha.redis_cluster first"
            )
        if state["id"] and not config.get(DIRECTIVE) and not (state["is_drained"] and state["starts_drained"]):
            ports.append(str(instance["port"]))
    plan = _plan_failovers(cluster, is_needed=any(instance["slots"] for instance in instances.values()))
    return replace(
        plan,
        steps=[*plan.steps, *(Step(f"{node}:{port}", "stay a replica", "drain") for port in ports)],
        tasks=[*plan.tasks, *(["rolling"] if ports else [])],
        turns=[Turn(node, {node: {"actions": dict.fromkeys(ports, "drain")}}, ["set_drain"])],
        outcome=f"{node} is drained: it has only replicas, and they do not take over. {advise_undrain(node)}",
    )


def plan_undrain(cluster: RedisCluster) -> Plan:
    """Let the replicas of a node be elected again. It gets its share of masters, or another node keeps the majority."""
    node = cluster.request.node
    ports = [
        port for port, own in cluster.states[node]["instances"].items() if own["is_drained"] or own["starts_drained"]
    ]
    # No refusal: in an outage, the end of a drain may be what lets a replica take over.
    plan = replace(_plan_failovers(cluster, is_needed=False), outcome=f"{node} is not drained.")
    if not ports:
        return plan
    arguments = {"actions": dict.fromkeys(ports, "undrain"), "expected": plan.expected[node]}
    return replace(
        plan,
        steps=[
            *(Step(f"{node}:{port}", "allow a takeover", "undrain") for port in ports),
            Step(node, "take masters back", "if another machine has more than its share", "they reconnect"),
        ],
        tasks=["rolling", "change_topology"],
        turns=[Turn(node, {node: arguments}, ["set_drain", "wait_healthy"])],
    )


def plan_move(cluster: RedisCluster) -> Plan:
    """Make instances of a node the masters of their shards."""
    node = cluster.request.node
    instances = _collect_running(cluster, node)
    targets = cluster.values[node]["goal"]["targets"]
    return replace(
        _plan_failovers(cluster, is_needed=not all(instances[name]["is_master"] for name in targets)),
        outcome=f"Master now: {', '.join(targets)}. To spread the masters, run steadfast.ha.redis_cluster_spread",
    )


def _plan_failovers(cluster: RedisCluster, *, is_needed: bool) -> Plan:
    coordinator = cluster.values[cluster.request.node]["coordinator"]
    preview = cluster.validations[coordinator]["preview"]
    if is_needed and not preview["steps"]:
        raise_errors(preview["errors"] or preview["cluster_problems"])
    return Plan(
        steps=[Step("cluster", "fail over", description, "they reconnect") for description in preview["steps"]],
        tasks=["change_topology"] if preview["steps"] else [],
        warnings=preview["warnings"] if preview["steps"] and cluster.request.verb != "undrain" else [],
        details=Details(coordinator=coordinator, planned_losses=[], tolerates_failed_repair=False),
        expected=build_expected(cluster),
    )


def _collect_running(cluster: RedisCluster, *hosts: str) -> dict[str, InstanceState]:
    return {
        f"{host}:{port}": instance
        for host in hosts
        for port, instance in cluster.states[host]["instances"].items()
        if instance["running"]
    }


def _select_new_masters(cluster: RedisCluster, own: dict[str, InstanceState]) -> list[str]:
    """Return one instance of the node for each shard to move. ``ha_resource`` is any instance of a shard."""
    node = cluster.request.node
    resource = cluster.request.resource
    # Of several in one shard, the last one counts: the named one, or else the master.
    ranked = sorted(own, key=lambda name: (name == resource, own[name]["is_master"]))
    by_shard = {own[name]["shard_id"]: name for name in ranked}
    targets = sorted(by_shard.values())
    if resource:
        instances = _collect_running(cluster, *cluster.states)
        if resource not in instances:
            raise ValidationError(f"ha_resource: there is no running instance {suggest(resource, list(instances))}")
        shard_id = instances[resource]["shard_id"]
        if shard_id not in by_shard:
            names = ", ".join(name for name, instance in instances.items() if instance["shard_id"] == shard_id)
            raise ValidationError(f"ha_node: {node} has no copy of this shard. Name the node of one of these: {names}")
        targets = [by_shard[shard_id]]
    if any(own[name]["is_drained"] for name in targets):
        raise ValidationError(f"{node} is drained. {advise_undrain(node)}")
    return targets
