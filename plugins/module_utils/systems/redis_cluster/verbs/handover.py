# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs drain, undrain and move. Pure. The planner of the topology chooses the failovers."""

from __future__ import annotations

from dataclasses import replace

from ....pipeline.errors import ValidationError
from ....pipeline.phases import SharedPhase
from ....pipeline.plan import Plan, Row, Step, Turn
from ....pipeline.refusal import require_acceptance
from ..change.phases import Apply, Phase
from ..change.plan import build_expected, build_wait, describe_topology, get_coordinator, make_step
from ..change.refusals import NO_SUCCESSOR
from ..config.directives import NO_FAILOVER
from ..config.hosts import advise_undrain
from ..config.parser import parse_config
from ..config.targets import collect_running
from ..types import RedisCluster


def plan_drain(cluster: RedisCluster) -> Plan:
    """Hand the masters of a node over, and keep its replicas from being elected."""
    node = cluster.request.node
    instances = cluster.nodes[node].state["instances"]
    ports = []
    losses = {}
    for instance in cluster.nodes[node].config["instances"]:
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
    rows = {port: Row(f"{node}:{port}", "stay a master", "no replica takes over", losses[port]) for port in kept}
    rows |= {port: Row(f"{node}:{port}", "stay a replica", "drain") for port in ports if port not in kept}
    turn = Turn(node)
    steps = [
        make_step(Phase.MARK_AFTER, node, row, Apply(actions={port: "drain"}), turn)
        if port in ports
        else make_step(SharedPhase.UNCHANGED, node, row, {})
        for port, row in rows.items()
    ]
    result = "keeps its masters" if kept else "is drained: it has only replicas, and they do not take over"
    return replace(
        plan,
        steps=[*plan.steps, *steps],
        outcome=f"{node} {result}. {advise_undrain(node)}",
    )


def plan_undrain(cluster: RedisCluster) -> Plan:
    """Let the replicas of a node be elected again. It gets its share of masters, or another node keeps the majority."""
    node = cluster.request.node
    ports = [
        port
        for port, state in cluster.nodes[node].state["instances"].items()
        if state["is_drained"] or state["starts_drained"]
    ]
    # No refusal: in an outage, the end of a drain may be what lets a replica take over.
    plan = replace(_plan_failovers(cluster, is_needed=False), outcome=f"{node} is not drained.")
    if not ports:
        return plan
    turn = Turn(node)
    steps = [
        make_step(
            Phase.MARK_BEFORE,
            node,
            Row(f"{node}:{port}", "allow a takeover", "undrain"),
            Apply(actions={port: "undrain"}),
            turn,
        )
        for port in ports
    ]
    steps.append(Step(SharedPhase.WAIT, node, arguments=build_wait(plan.expected[node]), turn=turn))
    row = Row(node, "take masters back", "if another machine has more than its share", "they reconnect")
    steps.append(make_step(Phase.TOPOLOGY, get_coordinator(cluster).host, row, describe_topology(cluster)))
    return replace(plan, steps=steps)


def plan_move(cluster: RedisCluster) -> Plan:
    """Make instances of a node the masters of their shards."""
    node = cluster.request.node
    instances = collect_running(cluster, node)
    targets = cluster.nodes[node].values["goal"]["targets"]
    plan = _plan_failovers(cluster, is_needed=not all(instances[name]["is_master"] for name in targets))
    # Also its other masters: a failback would move one of them away instead.
    kept = [name for name, state in instances.items() if (name in targets or state["slots"]) and not state["is_moved"]]
    turn = Turn(node)
    marks = [
        make_step(
            Phase.MARK_BEFORE,
            node,
            Row(name, "exempt from failback", "move"),
            Apply(actions={name.rpartition(":")[2]: "mark_moved"}),
            turn,
        )
        for name in kept
    ]
    return replace(
        plan,
        steps=[*marks, *plan.steps],
        outcome=f"Master now: {', '.join(targets)}. To spread the masters, run steadfast.ha.redis_cluster_spread",
    )


def _plan_failovers(cluster: RedisCluster, *, is_needed: bool, risk: str = "") -> Plan:
    """``risk`` is what the operator may accept in place of the failovers."""
    coordinator = get_coordinator(cluster)
    preview = coordinator.validation["preview"]
    if is_needed and not preview["steps"]:
        reasons = preview["errors"] or preview["cluster_problems"]
        findings = [
            NO_SUCCESSOR.refuse("", text, f"Otherwise {risk}")
            if risk
            else replace(NO_SUCCESSOR.refuse("", text, ""), refusal="always")
            for text in reasons
        ]
        require_acceptance(findings, cluster.request.acceptance)
    rows = [Row("cluster", "fail over", description, "they reconnect") for description in preview["steps"]]
    return Plan(
        steps=[make_step(Phase.TOPOLOGY, coordinator.host, row, describe_topology(cluster)) for row in rows],
        warnings=preview["warnings"] if preview["steps"] and cluster.request.verb != "undrain" else [],
        expected=build_expected(cluster),
    )
