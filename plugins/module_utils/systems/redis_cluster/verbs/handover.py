# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs drain, undrain and move. Pure. The planner of the topology chooses the failovers."""

from __future__ import annotations

from dataclasses import replace

from ....pipeline.errors import ValidationError
from ....pipeline.plan import Plan, Step, Turn
from ....pipeline.refusal import require_acceptance
from ..change.plan import Details, build_expected
from ..change.refusals import NO_SUCCESSOR
from ..config.directives import NO_FAILOVER
from ..config.hosts import advise_undrain
from ..config.parser import parse_config
from ..config.targets import collect_running
from ..types import RedisCluster


def plan_drain(cluster: RedisCluster) -> Plan:
    """Hand the masters of a node over, and keep its replicas from being elected."""
    node = cluster.request.node
    instances = cluster.states[node]["instances"]
    ports = []
    losses = {}
    for instance in cluster.configs[node]["instances"]:
        config = parse_config(instance["config"]["text"])
        state = instances[str(instance["port"])]
        fate = "are lost when it stops" if config.is_volatile else "are not served while it is down"
        losses[str(instance["port"])] = f"its {state['key_count']} keys {fate}"
        if config.get(NO_FAILOVER) == "no" or config.renamed_commands.get("CONFIG") == "":
            raise ValidationError(
                f"{node}:{instance['port']}: a drain needs the command CONFIG, and a redis.conf without "
                f"'{NO_FAILOVER} no'. Change redis_cluster_config, and run steadfast.ha.redis_cluster first"
            )
        if state["id"] and not config.get(NO_FAILOVER) and not (state["is_drained"] and state["starts_drained"]):
            ports.append(str(instance["port"]))
    risks = [f"{node}:{port} stays a master: {losses[port]}" for port, state in instances.items() if state["slots"]]
    plan = _plan_failovers(cluster, is_needed=bool(risks), risk="; ".join(risks))
    kept = [port for port, state in instances.items() if state["slots"] and not plan.steps]
    steps = [Step(f"{node}:{port}", "stay a master", "no replica takes over", losses[port]) for port in kept]
    steps += [Step(f"{node}:{port}", "stay a replica", "drain") for port in ports if port not in kept]
    result = "keeps its masters" if kept else "is drained: it has only replicas, and they do not take over"
    return replace(
        plan,
        steps=[*plan.steps, *steps],
        turns=[Turn(node, {node: {"actions": dict.fromkeys(ports, "drain")}})] if ports else [],
        outcome=f"{node} {result}. {advise_undrain(node)}",
    )


def plan_undrain(cluster: RedisCluster) -> Plan:
    """Let the replicas of a node be elected again. It gets its share of masters, or another node keeps the majority."""
    node = cluster.request.node
    ports = [
        port
        for port, state in cluster.states[node]["instances"].items()
        if state["is_drained"] or state["starts_drained"]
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
        details={**plan.details, "changes_topology": True},
        turns=[Turn(node, {node: arguments})],
    )


def plan_move(cluster: RedisCluster) -> Plan:
    """Make instances of a node the masters of their shards."""
    node = cluster.request.node
    instances = collect_running(cluster, node)
    targets = cluster.values[node]["goal"]["targets"]
    plan = _plan_failovers(cluster, is_needed=not all(instances[name]["is_master"] for name in targets))
    # Also its other masters: a failback would move one of them away instead.
    kept = [name for name, state in instances.items() if (name in targets or state["slots"]) and not state["is_moved"]]
    actions = {name.rpartition(":")[2]: "mark_moved" for name in kept}
    return replace(
        plan,
        steps=[*(Step(name, "exempt from failback", "move") for name in kept), *plan.steps],
        turns=[Turn(node, {node: {"actions": actions}})] if kept else [],
        outcome=f"Master now: {', '.join(targets)}. To spread the masters, run steadfast.ha.redis_cluster_spread",
    )


def _plan_failovers(cluster: RedisCluster, *, is_needed: bool, risk: str = "") -> Plan:
    """``risk`` is what the operator may accept in place of the failovers."""
    coordinator = cluster.values[cluster.request.node]["coordinator"]
    preview = cluster.validations[coordinator]["preview"]
    if is_needed and not preview["steps"]:
        reasons = preview["errors"] or preview["cluster_problems"]
        findings = [
            NO_SUCCESSOR.refuse("", text, f"Otherwise {risk}")
            if risk
            else replace(NO_SUCCESSOR.refuse("", text, ""), refusal="always")
            for text in reasons
        ]
        require_acceptance(findings, cluster.request.acceptance)
    return Plan(
        steps=[Step("cluster", "fail over", description, "they reconnect") for description in preview["steps"]],
        warnings=preview["warnings"] if preview["steps"] and cluster.request.verb != "undrain" else [],
        details=Details(
            coordinator=coordinator,
            planned_losses=[],
            tolerates_failed_repair=False,
            changes_topology=bool(preview["steps"]),
        ),
        expected=build_expected(cluster),
    )
