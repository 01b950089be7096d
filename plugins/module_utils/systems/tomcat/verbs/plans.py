# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs restart and rotate. Both are the plan of the main playbook, for one kind of change."""

from __future__ import annotations

import copy
from collections.abc import Collection
from dataclasses import replace

from ....catalogue.rule import Gate
from ....pipeline.errors import ValidationError
from ....pipeline.plan import Plan, Step, Turn, list_rows
from ....pipeline.refusal import require_acceptance
from ..change.effects import NOTHING, join_effects
from ..change.gates import REPLICATION_CHANGES
from ..change.phases import Phase
from ..change.plan import build_expected, plan_change
from ..change.watches import plan_node_watch
from ..config.states import list_vips
from ..config.values import list_rotated
from ..types import TomcatCluster

_SECRETS = {"ajp": "the AJP secret", "replication": "the key for replication", "certificate": "a certificate"}
_REASON = "you asked for it"
_RUN_FIRST = "Run steadfast.ha.tomcat first"
NOT_SET_UP = Gate("not-set-up", "A verb needs hosts that the role has set up", "The verb cannot work", "always")
CHANGE_PENDING = Gate(
    "change-pending", "A verb would also apply a change of the inventory", "The verb does more than it says", "always"
)
MEMBER_DOWN = Gate(
    "rotate-with-member-down", "A member is down during a rotation", "It keeps the former secret", "always"
)
GATES = (NOT_SET_UP, CHANGE_PENDING, MEMBER_DOWN)


def plan_restart(cluster: TomcatCluster) -> Plan:
    """Drain and restart one instance at a time. Then restart each Apache gracefully."""
    refuse_other_changes(cluster)
    states = {host: state for host, state in cluster.states.items() if cluster.request.node in ("", host)}
    validations = {host: copy.deepcopy(node.validation) for host, node in cluster.nodes.items()}
    for host, validation in validations.items():
        for name, instance in cluster.nodes[host].state["instances"].items():
            if instance["running"] and host in states:
                validation["instances"].setdefault(name, [_REASON])
            elif instance["running"]:
                validation["instances"].pop(name, None)
    plan = _plan_with_consent(cluster.add_results(validation=validations))
    balancers = [host for host, state in states.items() if state["balancer"] and state["balancer"]["running"]]
    balancers.sort(key=lambda host: bool(list_vips(states[host])))
    reloads = []
    for host in balancers:
        step = Step(Phase.RELOAD_APACHE, host, "restart Apache gracefully", _REASON, turn=Turn(host))
        reloads += [step, plan_node_watch(step, host, build_expected(cluster)[host])]
    records = [step for step in plan.steps if step.phase is Phase.RECORD]
    steps = [*(step for step in plan.steps if step.phase is not Phase.RECORD), *reloads, *records]
    restarted = [f"{host}/{name}" for host, validation in validations.items() for name in validation["instances"]]
    return replace(
        plan,
        steps=steps,
        outcome=f"Restarted: {', '.join([*restarted, *balancers]) or 'nothing'}.",
    )


def plan_rotate(cluster: TomcatCluster) -> Plan:
    """Give one Tomcat at a time its new secrets. The balancers follow each one."""
    names = list_rotated(cluster.request)
    if cluster.request.revoke:
        raise ValidationError(
            "ha_revoke: no former secret of Tomcat stays valid, so one run is enough. Remove ha_revoke"
        )
    refuse_other_changes(cluster, names)
    changes = {
        name
        for node in cluster.nodes.values()
        for name in (*node.validation["tomcat_changes"], *node.validation["apache_changes"])
    }
    absent = [host for host in cluster.members if host not in cluster.nodes]
    if changes & {"ajp", "replication"}:
        text = "it is down, and would keep the former secret"
        findings = [
            MEMBER_DOWN.refuse(host, text, "Bring it back, or remove it from the inventory", subject=host)
            for host in dict.fromkeys([*absent, *list_down_balancers(cluster)])
        ]
        require_acceptance(findings, cluster.request.acceptance)
    plan = _plan_with_consent(cluster)
    if "replication" in changes:
        cause = "Tomcat accepts only one encryptionKey, so a restarted instance cannot copy the sessions of the others"
        # One consent is enough.
        others = [finding for finding in plan.findings if finding.rule != REPLICATION_CHANGES.name]
        plan = replace(plan, findings=others, consent=f"{cause}. The present sessions end")
    if not plan.is_rolling:
        warning = f"{', '.join(names)}: the inventory has no new value. Put one there, and run again"
        return replace(plan, warnings=[*plan.warnings, warning], outcome="No secret was changed.")
    rotated = [_SECRETS[name] for name in names if name in changes]
    return replace(plan, outcome=f"Rotated: {', '.join(rotated)}." if rotated else "All files are loaded.")


def list_down_balancers(cluster: TomcatCluster) -> list[str]:
    """Return the balancers that a run does not change: absent, or stopped by hand."""
    configs = {host: node.config["balancer"] for host, node in cluster.nodes.items() if node.config["balancer"]}
    return [
        host
        for host in cluster.shared_params["balancers"]
        if host not in configs or configs[host]["is_stopped_by_hand"]
    ]


def require_setup(cluster: TomcatCluster) -> None:
    """Raise ValidationError if there is a host on which no run has finished."""
    if bare := [host for host, state in cluster.states.items() if not (state["tomcats"] or state["balancers"])]:
        finding = NOT_SET_UP.refuse("", f"Tomcat or mod_jk is not set up on {', '.join(bare)}", _RUN_FIRST)
        require_acceptance([finding], cluster.request.acceptance)


def refuse_other_changes(cluster: TomcatCluster, secrets: Collection[str] = (), *, restarts: bool = True) -> None:
    """Raise ValidationError if a verb would also apply the inventory. Without ``restarts``, only Apache gets files."""
    require_setup(cluster)
    findings = []
    for host, node in cluster.nodes.items():
        state = node.state
        expected = node.config["expected"]
        changes = [*node.validation["apache_changes"], *(node.validation["tomcat_changes"] if restarts else ())]
        if state["tomcats"].keys() != expected["tomcats"].keys():
            changes.append("the list of Tomcats")
        # An interrupted run may have left a worker stopped.
        others = [_SECRETS.get(change, change) for change in changes if change not in ("activation", *secrets)]
        if others:
            text = f"another change is pending: {others[0]} differs from the inventory"
            findings.append(CHANGE_PENDING.refuse(host, text, _RUN_FIRST))
    require_acceptance(findings, cluster.request.acceptance)


def _plan_with_consent(cluster: TomcatCluster) -> Plan:
    plan = plan_change(cluster)
    findings = [
        CHANGE_PENDING.refuse(row.node, f"a run has to {row.action}", _RUN_FIRST)
        for row in list_rows(plan.package_steps)
    ]
    require_acceptance(findings, cluster.request.acceptance)
    effects = join_effects([step.clients for step in plan.steps])
    return replace(plan, consent="" if effects == NOTHING else f"Clients will notice this: {effects}")
