# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs restart and rotate. Pure. Both are the plan of the main playbook, for one kind of change."""

from __future__ import annotations

import base64
import copy
import re
from collections.abc import Collection
from dataclasses import replace

from ....pipeline.errors import ValidationError, raise_errors
from ....pipeline.phases import SharedPhase
from ....pipeline.plan import Plan, Step
from ....pipeline.refusal import require_acceptance
from ..change import refusals
from ..change.effects import describe_change
from ..change.gates import has_failover, list_instances
from ..change.phases import Phase, Rotation
from ..change.plan import plan_change
from ..config.acl import parse_acl
from ..config.hosts import require_cluster
from ..config.passwords import ADVISE_REVOKE, SWITCH, list_rotated
from ..types import RedisCluster

#: secret -> a pattern for the lines of the files, and for ``InstanceValidation.changes``, that its rotation changes
_CHANGES = {
    "password": r"(masterauth|user default|users|files)\b",
    "certificate": r"(tls-[\w-]*-file|certificate|files)\b",
}
_ADVICE = "Run steadfast.ha.redis_cluster first"


def plan_restart(cluster: RedisCluster) -> Plan:
    """Restart the running instances one at a time, replicas first."""
    require_cluster(cluster)
    if not has_failover(cluster.shared_params):
        finding = refusals.NO_SUCCESSOR.refuse(
            "",
            "No replica can take over, so clients would not be served during each restart",
            "Raise redis_cluster_replicas",
        )
        require_acceptance([finding], cluster.request.acceptance)
    _refuse_other_changes(cluster, ())
    cluster = cluster.add_results(
        validation={host: copy.deepcopy(node.validation) for host, node in cluster.nodes.items()}
    )
    names = []
    for instance in list_instances(cluster):
        if instance.state["running"] and instance.action == "none" and cluster.request.node in ("", instance.host):
            instance.validation.update({"action": "restart", "reasons": ["you asked for it"]})
            names.append(instance.name)
    return replace(_plan_without_removals(cluster), outcome=f"Restarted: {', '.join(names) or 'no instance'}.")


def plan_rotate(cluster: RedisCluster) -> Plan:
    """Load renewed certificates, bring a new password into use, or revoke the former one."""
    require_cluster(cluster, allows_standalone=True)
    names = list_rotated(cluster.request)
    if "certificate" in names and not cluster.shared_params["tls_enabled"]:
        raise ValidationError("ha_secrets: there is no certificate, because redis_cluster_tls_enabled is false")
    _refuse_other_changes(cluster, names)
    plan = _plan_without_removals(cluster)
    if "password" not in names:
        return replace(plan, outcome="The running instances use the certificate files that are on their nodes.")
    raise_errors(
        f"{host} is absent, and would keep its passwords. Bring it back, or remove it from the cluster"
        for host in cluster.members
        if host not in cluster.nodes
    )
    rotation = cluster.nodes[cluster.shared_params["host"]].values["rotation"]
    writers = [node for node in cluster.nodes.values() if node.params["stored_rotation"] != rotation]
    content = base64.b64encode("".join(f"{password}\n" for password in rotation).encode()).decode()
    steps = [
        Step(
            Phase.ROTATION,
            node.host,
            "save the valid passwords" if rotation else "delete the former password",
            "rotate",
            subject=", ".join(writer.host for writer in writers),
            arguments=Rotation(path=f"{node.params['config_dir']}/rotation", content=content),
        )
        for node in writers
    ]
    plan = replace(plan, steps=[*plan.install_steps, *steps, *plan.config_steps])
    return _plan_revoke(cluster, plan) if cluster.request.revoke else _plan_new_password(cluster, plan)


def _plan_new_password(cluster: RedisCluster, plan: Plan) -> Plan:
    params = cluster.shared_params
    values = cluster.nodes[params["host"]].values
    if not values["rotation"]:
        warning = "redis_cluster_password is in use already. Put a new value into the inventory, and run again"
        return replace(plan, warnings=[*plan.warnings, warning], outcome="The password was not changed.")
    acls = [
        parse_acl(instance["acl"]["text"]) for node in cluster.nodes.values() for instance in node.config["instances"]
    ]
    if not all(acl.accepts("default", password) for acl in acls for password in values["rotation"]):
        raise ValidationError(
            "redis_cluster_acl_template would lock clients out. Give the user default computed.other_passwords, too"
        )
    is_last = values["password"] == values["rotation"][-1]
    clients = "users other than default may reconnect"
    reason = "replicas log in with the new password" if is_last else "accept the new password, too"
    steps = [replace(step, reason=reason, clients=clients) if step.action == "reload" else step for step in plan.steps]
    if not is_last:
        steps.append(
            Step(
                SharedPhase.NEXT_ROUND,
                params["host"],
                "use the new password",
                "for replicas, and in the password file",
                clients,
                subject="all",
            )
        )
        return replace(plan, steps=steps, next_round=SWITCH, ends_with_health=False)
    if not plan.changes:
        warning = "An earlier run has rotated the password. To generate another one, revoke the former one first"
        plan = replace(plan, warnings=[*plan.warnings, warning])
    outcome = f"The new password is in {params['config_dir']}/password on each node. The former one is still valid."
    return replace(plan, steps=steps, outcome=f"{outcome} {ADVISE_REVOKE}")


def _plan_revoke(cluster: RedisCluster, plan: Plan) -> Plan:
    if any("masterauth" in instance.validation["changes"] for instance in list_instances(cluster)):
        raise ValidationError("ha_revoke: not all replicas use the new password yet. Run without ha_revoke first")
    if cluster.shared_params["former_passwords"]:
        raise ValidationError("ha_revoke: redis_cluster_former_passwords would stay valid. Remove that variable")
    return replace(plan, outcome="Only the present password is valid. Clients that are logged in stay connected.")


def _refuse_other_changes(cluster: RedisCluster, secrets: Collection[str]) -> None:
    """Raise ValidationError if the run would also apply the inventory. It may start what an interruption has left."""
    findings = []
    has_starts = any(instance.action == "start" for instance in list_instances(cluster))
    for host, node in cluster.nodes.items():
        validation = node.validation
        running = [instance for instance in validation["instances"].values() if instance["action"] != "start"]
        changes = [name for instance in running for name in instance["changes"] if not _is_rotated(name, secrets)]
        lines = re.findall(r"(?m)^[-+]([^-+#\s].*)", "\n".join(validation["diffs"]))
        if validation["support_files"] or not all(_is_rotated(line, secrets) for line in lines):
            changes.append("files")
        reasons = list(map(describe_change, changes))
        if not has_starts:
            reasons += validation["preview"]["steps"]
        if reasons:
            findings.append(refusals.CHANGE_PENDING.refuse(host, f"another change is pending: {reasons[0]}", _ADVICE))
    require_acceptance(findings, cluster.request.acceptance)


def _is_rotated(change: str, secrets: Collection[str]) -> bool:
    return any(re.match(_CHANGES[name], change) for name in secrets)


def _plan_without_removals(cluster: RedisCluster) -> Plan:
    plan = plan_change(cluster)
    if any(step.phase is Phase.RETIRE for step in plan.steps) or plan.package_steps:
        finding = refusals.CHANGE_PENDING.refuse(
            "", "the inventory has other instances or another server than the nodes", _ADVICE
        )
        require_acceptance([finding], cluster.request.acceptance)
    return plan
