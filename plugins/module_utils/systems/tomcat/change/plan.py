# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the change of Tomcats and balancers together."""

from __future__ import annotations

from collections.abc import Sequence

from ....host.availability import PackageRequest, build_request
from ....pipeline.phases import SharedPhase
from ....pipeline.plan import Plan, Step
from ..config.catalina.encryption import is_encrypted
from ..config.replication_key import get_switch
from ..config.states import collect_instances, list_stopped_by_hand
from ..types import Config, InfoArguments, Params, TomcatCluster, Validation
from .effects import list_ending_ports
from .installation import plan_programs, plan_support
from .phases import Phase
from .rolling import RollingChange


def plan_change(cluster: TomcatCluster) -> Plan:
    """Return what the run does, and what the gates object to."""
    change = RollingChange(cluster)
    change.plan()
    if obstacles := change.obstacles:
        change = RollingChange(cluster)
        change.plan_all_at_once()
    nodes = list(cluster.nodes.values())
    steps = [step for node in nodes for step in plan_programs(node)]
    steps += [step for node in nodes for step in plan_support(node)]
    return Plan(
        steps=[
            *steps,
            *change.steps,
            *_mark_revoked_secret(cluster, change),
            *plan_record(cluster, list(cluster.nodes)),
        ],
        findings=list({repr(finding): finding for finding in (*obstacles, *change.findings)}.values()),
        new_hosts=[host for host, state in cluster.states.items() if not state["daemons"]],
        warnings=_list_warnings(cluster, change),
        expected=build_expected(cluster),
        ending=list_ending_ports(cluster),
    )


def _mark_revoked_secret(cluster: TomcatCluster, change: RollingChange) -> list[Step]:
    """Return the row that says from when on a change with a new AJP secret is not taken back."""
    targets = change.rollout.targets
    serving = {name: state for name, state in collect_instances(cluster.states).items() if state["answers"]}
    kept = {target["secret_mark"] for target in targets.values()}
    if cluster.request.verb or all(state["secret_mark"] in ("", *kept) for state in serving.values()):
        return []
    action, reason = "revoke the former AJP secret", "no Tomcat accepts it after the last restart"
    return [Step(SharedPhase.UNCHANGED, next(iter(cluster.nodes)), action, reason, subject="all", is_final=True)]


def build_expected(cluster: TomcatCluster) -> dict[str, InfoArguments]:
    """Return ``Plan.expected``."""
    return {
        host: {"expected": node.config["expected"], "absent": node.values["absent"]}
        for host, node in cluster.nodes.items()
    }


def plan_record(cluster: TomcatCluster, hosts: Sequence[str]) -> list[Step]:
    """Return the steps that save what health checks expect, on those of these hosts that have something else."""
    outdated = [host for host in hosts if not cluster.nodes[host].validation["is_recorded"]]
    subject = "all" if len(outdated) == len(cluster.members) else ", ".join(outdated)
    action = "save what health checks expect"
    return [Step(Phase.RECORD, host, action, "for later runs", subject=subject) for host in outdated]


def _warn_of_clear_text(cluster: TomcatCluster, change: RollingChange) -> list[str]:
    """Return a warning if sessions cross the network in clear text, and the inventory has not asked for that."""
    targets = change.rollout.targets.values()
    is_clear = any(target["replication"] and not is_encrypted(target["replication"]) for target in targets)
    if not is_clear or len(cluster.shared_params["tomcats"]) < 2 or get_switch(cluster) is not None:
        return []
    return [
        "the Tomcats send their sessions to each other in clear text. To encrypt them, set tomcat_encryption_enabled: "
        "true, and run once with -e ha_accept=replication-changes. That ends all sessions. To keep it so, set false"
    ]


def _list_warnings(cluster: TomcatCluster, change: RollingChange) -> list[str]:
    warnings = _warn_of_clear_text(cluster, change)
    if change.unchecked_members:
        warnings.append(
            f"not checked: whether {', '.join(change.unchecked_members)} list all peers. They report it after a restart"
        )
    recorded = {host for state in cluster.states.values() for host in state["balancers"]}
    for host in sorted(recorded - set(cluster.shared_params["balancers"])):
        warnings.append(
            f"{host} is no longer a balancer. Move its VIP away, then stop its Apache. "
            "It keeps the AJP secret: replace that with steadfast.ha.tomcat_rotate"
        )
    warnings += [f"{name} was stopped by hand, and stays stopped" for name in list_stopped_by_hand(cluster.states)]
    for host, node in cluster.nodes.items():
        balancer = node.config["balancer"]
        switched = balancer["switched"] if balancer else {}
        warnings += [
            f"{host}: worker {name} was set to {value} by hand, and stays so" for name, value in switched.items()
        ]
        if balancer and balancer["is_stopped_by_hand"]:
            warnings.append(
                f"{host}: the files of Apache are not changed. Run this again as soon as you have started it"
            )
    absent = [host for host in cluster.members if host not in cluster.nodes]
    if absent and change.steps:
        warnings.append(f"{', '.join(absent)}: not changed. Run this again as soon as it is back")
    return warnings


def list_packages(params: Params, config: Config, validation: Validation) -> list[PackageRequest]:
    """Return what the run installs on a node."""
    tomcat = params["tomcat"]
    balancer = params["balancer"]
    of_apache = config["balancer"]["packages"] if config["balancer"] else []
    variables = "tomcat_packages" if tomcat and tomcat["archive"] else "tomcat_packages or tomcat_version"
    return [
        build_request(
            ([name for name in validation["packages"] if name not in of_apache], variables),
            ([name for name in validation["packages"] if name in of_apache], "mod_jk_packages or mod_jk_source"),
            repositories=tomcat["distribution"]["repositories"]
            if tomcat
            else balancer["repositories"]
            if balancer
            else [],
        )
    ]
