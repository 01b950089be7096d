# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs drain and undrain.

The workers of a drained host are stopped in workers.properties, so that no restart of Apache ends the drain.
Its Tomcats keep running, and keep their copies of the sessions.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ....pipeline.plan import Plan, Row, Turn
from ....pipeline.refusal import require_acceptance
from ..change.effects import join_effects
from ..change.phases import Phase, SaveDrained
from ..change.plan import build_expected, plan_record
from ..change.rolling import RollingChange
from ..config.rollout import ANY_PATH
from ..config.states import advise_undrain, list_peers_lacking_writes, list_vips
from ..types import TomcatCluster
from .plans import list_down_balancers, refuse_other_changes, require_setup

WITHOUT_SPARE = Gate(
    "drain-without-spare", "No other Tomcat can take the users of a host", "Clients are not served", "always"
)
NOT_DRAINABLE = Gate("worker-not-drainable", "A worker cannot be drained", "Its Tomcat still gets users", "always")
NOT_READY = Gate("undrain-not-ready", "A drained Tomcat cannot take users", "Its users get errors", "always")
GATES = (WITHOUT_SPARE, NOT_DRAINABLE, NOT_READY)


def plan_drain(cluster: TomcatCluster) -> Plan:
    """Send the users of a host's Tomcats to the others. Say what that cannot do for a balancer."""
    require_setup(cluster)
    node = cluster.request.node
    plan = Plan(expected=build_expected(cluster))
    if cluster.nodes[node].params["tomcat"]:
        plan = _WorkerChange(cluster).plan_drain()
    if not cluster.nodes[node].params["balancer"]:
        return plan
    states = cluster.states
    others = [
        host
        for host, state in states.items()
        if host != node and state["balancer"] and not state["balancer"]["problems"] and state["balancer"]["running"]
    ]
    if vips := list_vips(states[node]):
        advice = f"It has {vips[0]}. To move that, drain {node} in keepalived, heartbeat or Pacemaker, too."
    elif any(list_vips(states[host]) for host in others):
        advice = "Another balancer has the VIP."
    else:
        advice = f"No VIP was found. Take {node} out of DNS or of the load balancer in front before you stop it."
    alone = "" if others else f"No other balancer is healthy. Clients are not served while {node} is down"
    warnings = list(plan.warnings)
    if not any(list_vips(state) for state in states.values()):
        warnings.append(advice)
    return replace(
        plan,
        report=f"{node} is a balancer. A drain checks that another one serves. It stops no Apache, and moves no VIP.",
        warnings=warnings,
        consent=". ".join(filter(None, [plan.consent, alone])),
        outcome=f"Apache on {node} still serves each client that reaches it. {advice} {plan.outcome}".strip(),
    )


def plan_undrain(cluster: TomcatCluster) -> Plan:
    """Let the Tomcats of a host get users again."""
    require_setup(cluster)
    node = cluster.request.node
    if cluster.nodes[node].params["tomcat"]:
        return _WorkerChange(cluster).plan_undrain()
    outcome = f"{node} is a balancer, so a drain has changed nothing here. Undrain it in the system of its VIP."
    return Plan(expected=build_expected(cluster), outcome=outcome)


class _WorkerChange(RollingChange):
    """A change of the workers of one host. No Tomcat restarts."""

    def __init__(self, cluster: TomcatCluster) -> None:
        refuse_other_changes(cluster, restarts=False)
        super().__init__(cluster)
        self.rollout.batches.clear()
        self._node = cluster.request.node
        self._ids = cluster.nodes[self._node].values["switched_instances"]
        self._is_pending = any(node.validation["apache_action"] != "none" for node in cluster.nodes.values())

    def plan_drain(self) -> Plan:
        """Return the plan. Raises ValidationError."""
        require_acceptance(self._check_drain(), self._cluster.request.acceptance)
        states = self._cluster.states
        consent = ""
        if self._is_pending:
            losses = self._check_copies(self._ids)
            require_acceptance(self.findings, self._cluster.request.acceptance)
            is_serving = bool(self.rollout.list_served_paths(self._ids))
            self._plan_membership_wait(self._node, self._ids, needs_members=is_serving)
            drains = {
                host: self._build_drain_arguments(
                    list(self.rollout.find_workers(host, self._ids)), balancer["status_url"], needs_spare=True
                )
                for host, state in states.items()
                if (balancer := state["balancer"]) and balancer["running"]
            }
            clients = join_effects([*losses, self._describe_session_loss(self._ids)])
            row = Row(", ".join(self._ids), "send its users to the others", "drain", clients)
            self._add_steps(Phase.DRAIN, row, Turn(self._node), drains)
            if peers := {peer for name in self._ids for peer in list_peers_lacking_writes(states, name)} - {*self._ids}:
                consent = f"Users lose the session writes that did not reach {', '.join(sorted(peers))} during a cut"
        outcome = f"{self._node} is drained: its Tomcats get no requests. {advise_undrain(self._node)}"
        return replace(self._finish_plan(), consent=consent, outcome=outcome)

    def plan_undrain(self) -> Plan:
        """Return the plan. Raises ValidationError."""
        if self._is_pending:
            remedy = "Wait for its start, or run steadfast.ha.tomcat"
            findings = [
                NOT_READY.refuse("", f"{self._node}/{name} cannot take users: {instance['problems'][0]}", remedy)
                for name, instance in self._cluster.nodes[self._node].state["instances"].items()
                if instance["problems"] and not instance["is_stopped_by_hand"]
            ]
            require_acceptance(findings, self._cluster.request.acceptance)
            self._plan_membership_wait(self._node)
        return replace(self._finish_plan(), outcome=f"{self._node} is not drained.")

    def _check_drain(self) -> Iterator[Finding]:
        if not self._balancers:
            yield NOT_DRAINABLE.refuse(
                "", "A Tomcat is drained at its balancers, but none runs", "See the group mod_jk"
            )
        for path in sorted({ANY_PATH, *self.rollout.list_served_paths(self._ids)}):
            if not self.rollout.list_spare_instances(self._ids, path):
                what = "its users" if path == ANY_PATH else f"{path}/"
                text = f"{self._node} cannot be drained: no other Tomcat can take {what}"
                yield WITHOUT_SPARE.refuse("", text, "Undrain, repair or add one first", subject=self._node)
        for host in self._balancers:
            for name, use in self.rollout.find_workers(host, self._ids).items():
                if use["is_direct"]:
                    text = f"worker {name} cannot be drained"
                    yield NOT_DRAINABLE.refuse(host, text, "Mount a balancer in its place", subject=name)
                if use["activation"] != "stopped":
                    remedy = "In the template of workers.properties, take its activation from computed.tomcat_workers"
                    yield NOT_DRAINABLE.refuse(
                        host, f"worker {name} would stay {use['activation']}", remedy, subject=name
                    )

    def _finish_plan(self) -> Plan:
        """Add the turns that make the change last. A check that fails before them leaves nothing behind."""
        cluster = self._cluster
        saves = {
            host: SaveDrained(hosts=node.values["drained"])
            for host, node in cluster.nodes.items()
            if node.state["drained"] != node.values["drained"]
        }
        row = Row("all", "save which hosts are drained", "for later runs")
        self._add_steps(Phase.SAVE_DRAINED, row, Turn(self._node), saves)
        self._plan_apache_loads(is_forced=self._is_pending)
        return Plan(
            steps=[*self.steps, *plan_record(cluster, list(self._balancers))],
            warnings=[f"{host}: not changed. Run this again when it is back" for host in list_down_balancers(cluster)],
            expected=build_expected(cluster),
        )
