# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the change of the whole cluster. Pure.

Order: install, snapshots, TLS switch, starts and reloads, topology, rolling restart, stop of former members, spread.
No gate stands before starts and repairs, so that a run can end an outage.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import TypedDict

from ....catalogue.finding import Finding
from ....pipeline.endings import refuse_endings
from ....pipeline.errors import shorten_reasons
from ....pipeline.plan import Plan, Step, Turn, add_packages
from ..config.module_options import Connection
from ..config.passwords import ADVISE_REVOKE, NO_PASSWORD
from ..rules.spread import MAJORITY
from ..rules.views import list_cluster_findings
from ..types import Preparation, Preview, RedisCluster, State, TlsSwitch
from . import refusals
from .effects import describe_effects
from .gates import (
    PlannedInstance,
    ask_for_repairs,
    check_change,
    check_starts,
    explain_missing_successor,
    find_clones,
    has_failover,
    is_accepted,
    list_instances,
    needs_snapshot,
)
from .instance.formats import identify_format
from .starts import StartPlan


class Details(TypedDict, total=False):
    """The values of the plan that the role's task files read."""

    coordinator: str
    #: host -> port -> start, reset, reload or restart
    actions: dict[str, dict[str, str]]
    #: the same, for the instances that wait until the replicas in ``promoted`` (host -> ports) have taken over
    deferred_actions: dict[str, dict[str, str]]
    promoted: dict[str, list[int]]
    #: host -> port -> what is done with its files before its start
    preparations: dict[str, dict[str, list[Preparation]]]
    #: host -> the ports whose data is copied before the starts
    backed_up: dict[str, list[int]]
    #: host -> the ports to take a snapshot of
    snapshots: dict[str, list[int]]
    #: host -> the ports to stop for good
    retired: dict[str, list[int]]
    #: HOST:PORT of the instances that start without data
    new: list[str]
    #: how to undo the change
    rollback: str
    tls_switches: dict[str, TlsSwitch]
    #: the host and the port from which TLS is switched
    tls_host: str
    tls_port: int
    #: whether the run goes on to the restarts if the topology cannot be repaired
    tolerates_failed_repair: bool
    #: the instances for which the plan shows a loss of keys. The change of the topology makes no other
    planned_losses: list[str]
    #: whether any host has such a step
    writes_support_files: bool
    writes_password: bool
    copies_data: bool
    applies: bool
    promotes: bool
    changes_topology: bool
    retires: bool
    spreads: bool


def plan_change(cluster: RedisCluster) -> Plan:
    """Return what the run does, with all that the gates object to."""
    params = cluster.shared_params
    coordinator = cluster.values[params["host"]]["coordinator"]
    instances = list_instances(cluster)
    preview = cluster.validations[coordinator]["preview"]
    starts = check_starts(cluster, instances)
    findings = check_change(cluster, instances, preview, starts)
    package_steps, support_steps = _plan_install(cluster)
    steps: list[Step] = []
    details = Details(coordinator=coordinator, writes_support_files=bool(support_steps), changes_topology=False)
    report = _plan_snapshots(cluster, instances, steps, details)
    writers = [host for host, validation in cluster.validations.items() if validation["writes_password"]]
    details["writes_password"] = bool(writers)
    steps += [Step(host, "write the password file", "it is missing, or differs") for host in writers]
    _plan_tls_switch(instances, steps, details)
    _plan_starts_and_reloads(cluster, instances, starts, steps, details)

    # Replicas first: an old server cannot follow a new one.
    restarts = [instance for instance in instances if instance.action == "restart"]
    restarts.sort(key=lambda instance: instance.state["is_master"])
    details["retired"] = _find_retired_ports(cluster)
    retired = [f"{host}:{port}" for host, ports in details["retired"].items() for port in ports]
    is_healthy = not (preview["cluster_problems"] or _has_problems(cluster))
    is_forced = bool(restarts) and not is_healthy and is_accepted(cluster, refusals.RESTART_WHILE_UNHEALTHY)
    details["tolerates_failed_repair"] = is_forced
    if restarts and not is_healthy:
        findings.append(_describe_unhealthy_restart(is_forced=is_forced))
    if preview["majority"]:
        # A run leaves the masters where a failover or an operator has put them.
        findings.append(MAJORITY.complete(Finding("", preview["majority"], refusal="never")))
    if params["mode"] == "cluster":
        # The preview takes an instance that does not listen on its wanted port for a new one.
        is_known = not any(instance.validation["tls_switch"] or instance.starts_with_data for instance in instances)
        details["planned_losses"] = preview["losses"] if is_known else []
        steps += _describe_preview(preview) if is_known else [Step("cluster", "repair", "if that is needed then")]
        details["changes_topology"] = bool(steps or restarts or retired or preview["errors"] or not is_healthy)
    steps += [step for instance in restarts for step in _describe_turn(cluster, instance)]
    steps += [Step(name, "stop", "it leaves", "its connections end") for name in retired]
    details["retires"] = bool(retired)
    details["new"] = [
        instance.name for instance in instances if instance.action == "start" and not instance.starts_with_data
    ]
    spread_steps = _plan_spread(cluster, instances, details["new"])
    steps += spread_steps
    details["spreads"] = bool(spread_steps)
    if steps or details["changes_topology"]:
        findings += ask_for_repairs(params)
    return Plan(
        install_steps=[*package_steps, *support_steps],
        package_steps=package_steps,
        steps=steps,
        has_unlisted_work=details["changes_topology"],
        turns=[_plan_turn(cluster, instance, is_forced=is_forced) for instance in restarts],
        details=details,
        findings=[*findings, *_check_endings(cluster)],
        new_hosts=[host for host, state in cluster.states.items() if _is_new(state)],
        warnings=_list_warnings(cluster, preview, is_healthy=is_healthy),
        possible_refusals=[f"The run stops if this is still so after the starts: {text}" for text in preview["errors"]],
        report=report,
        expected=build_expected(cluster),
    )


def _check_endings(cluster: RedisCluster) -> list[Finding]:
    """No other instance takes the keys of a standalone one that leaves."""
    names = [
        f"{host}:{port}"
        for host, ports in _find_retired_ports(cluster).items()
        for port in ports
        if cluster.params[host]["mode"] != "cluster" and cluster.states[host]["other_instances"][str(port)]["running"]
    ]
    return refuse_endings("redis_cluster_leaving", names)


def _is_new(state: State) -> bool:
    instances = state["instances"] or state["other_instances"]
    return all(entry["stopped"] and not (entry["id"] or entry["files"]) for entry in instances.values())


def _has_problems(cluster: RedisCluster) -> bool:
    """Return whether a node finds a fault, apart from members that were stopped by hand while the others serve."""
    has_local_problems = any(
        len(state["problems"]) > len(state["cluster"]["problems"] if state["cluster"] else ())
        for state in cluster.states.values()
    )
    return has_local_problems or bool(list_cluster_findings(cluster.states))


def _describe_unhealthy_restart(*, is_forced: bool) -> Finding:
    """Without the consent this is only a warning: the run repairs the cluster first, and stops if it cannot."""
    finding = refusals.RESTART_WHILE_UNHEALTHY.refuse(
        "",
        "instances have to restart, and the cluster is not healthy. The run stops unless it can repair that first",
        "If only the restarts can repair it, run once with -e ha_accept=restart-while-unhealthy",
    )
    return finding if is_forced else replace(finding, level="medium", refusal="never")


def build_expected(cluster: RedisCluster) -> dict[str, Connection]:
    """Return ``Plan.expected``."""
    return {host: values["connection"] for host, values in cluster.values.items()}


def _plan_install(cluster: RedisCluster) -> tuple[list[Step], list[Step]]:
    """Return the steps that install the server, and those that write the support files."""
    installs = []
    preparations = []
    for host, validation in cluster.validations.items():
        if not validation["is_installed"]:
            reason = add_packages("it is not installed", cluster.configs[host]["server"]["packages"])
            installs.append(Step(host, f"install {validation['server']}", reason))
        if validation["support_files"]:
            preparations.append(Step(host, "write support files", shorten_reasons(validation["support_files"])))
        if validation["disables_package_unit"]:
            unit = cluster.configs[host]["server"]["package_unit"]
            preparations.append(Step(host, f"disable {unit}", "it would start at boot"))
    return installs, preparations


def _plan_snapshots(
    cluster: RedisCluster, instances: Sequence[PlannedInstance], steps: list[Step], details: Details
) -> str:
    """Add snapshots before a change that is hard to undo. Return the reason for the operator, or ''."""
    running = [instance for instance in instances if instance.state["server"]]
    upgraded = [
        instance
        for instance in running
        if identify_format(instance.state["server"]) != identify_format(instance.server)
    ]
    params = cluster.shared_params
    directory = cluster.values[params["host"]]["rollback_dir"]
    if upgraded:
        reason = f"{upgraded[0].state['server']} may not read what {upgraded[0].server} writes"
        earlier = " If an earlier run started this change, use its directory." if len(upgraded) < len(running) else ""
        details["rollback"] = (
            f"To roll back, run \"systemctl stop '{params['layout']['service_name']}@*'\" on all members. Then run "
            f"this playbook with the former variables, redis_cluster_data_dir={directory} and "
            "redis_cluster_allowed_repairs: [start_stopped]. "
            f"Clients then see the data of the snapshots. Later writes stay only in {params['data_dir']}/PORT.{earlier}"
        )
    elif any(instance.validation["tls_switch"] for instance in running):
        reason = "TLS changes in all instances at once"
        details["rollback"] = (
            "To roll back, run this playbook with the former redis_cluster_tls_enabled and "
            f"redis_cluster_keep_clear_port. The snapshots are in {directory}."
        )
    else:
        return ""
    details["snapshots"] = {
        host: [instance.port for instance in running if instance.host == host] for host in cluster.params
    }
    steps.append(Step("all", "take snapshots", "for a rollback"))
    return f"Snapshots are taken first, because {reason}. After them, the run prints how to roll back."


def _plan_tls_switch(instances: Sequence[PlannedInstance], steps: list[Step], details: Details) -> None:
    """Add the step that switches TLS in all instances at once, if any instance needs it."""
    switches = {instance.name: switch for instance in instances if (switch := instance.validation["tls_switch"])}
    if not switches:
        return
    first = next(instance for instance in instances if instance.name in switches)
    details["tls_switches"] = switches
    details["tls_host"] = first.host
    details["tls_port"] = first.port
    closed = ", ".join(sorted({port for switch in switches.values() for port in switch["closed_ports"]}))
    notice = f"port {closed} stops accepting its present protocol" if closed else "nothing"
    steps.append(Step("all", "switch TLS, all at once", "the cluster bus has one protocol", notice))


def _plan_starts_and_reloads(
    cluster: RedisCluster, instances: Sequence[PlannedInstance], starts: StartPlan, steps: list[Step], details: Details
) -> None:
    """Add the data copies, starts, reloads and takeovers that come before the rolling restart."""

    def list_ports(names: Collection[str]) -> dict[str, list[int]]:
        return {
            host: [entry.port for entry in instances if entry.host == host and entry.name in names]
            for host in cluster.params
        }

    clones = find_clones(cluster, instances)
    changed = [instance for instance in instances if instance.action != "none"]
    details["actions"] = {host: {} for host in cluster.params}
    details["deferred_actions"] = {host: {} for host in cluster.params}
    details["preparations"] = {host: {} for host in cluster.params}
    volatile = [instance for instance in changed if instance.action == "start" and needs_snapshot(cluster, instance)]
    details["backed_up"] = list_ports(starts.backed_up | {instance.name for instance in volatile})
    details["promoted"] = list_ports(starts.promoted)
    for instance in changed:
        actions = details["deferred_actions"] if instance.name in starts.deferred else details["actions"]
        actions[instance.host][str(instance.port)] = "reset" if instance.name in clones else instance.action
        details["preparations"][instance.host][str(instance.port)] = starts.preparations.get(instance.name, [])
    directory = cluster.values[cluster.shared_params["host"]]["rollback_dir"]
    copy_steps = [Step(name, "copy its data", f"to {directory}-discarded") for name in sorted(starts.backed_up)]
    copy_steps += [_describe_snapshot(instance, f"{directory}-discarded") for instance in volatile]
    details["copies_data"] = bool(copy_steps)
    steps += copy_steps
    steps += starts.steps
    steps += [Step(name, "set its data aside", f"it is a copy of {other}") for name, other in clones.items()]
    steps += [
        Step(instance.name, instance.action, instance.reason, _describe_effects(instance))
        for instance in changed
        if instance.action != "restart"
    ]
    # An instance that restarts later gets its new settings now, such as the password for its master.
    details["applies"] = bool(changed)
    details["promotes"] = bool(starts.promoted)


def _describe_preview(preview: Preview) -> list[Step]:
    """Return a row of the plan for each expected change of the topology."""
    return [
        Step("cluster", "change", description, preview["effects"].get(description, "nothing"))
        for description in preview["steps"]
    ]


def _describe_effects(instance: PlannedInstance, *effects: str) -> str:
    """Return what clients notice of the change of one instance."""
    if instance.action == "start" and not instance.state["stopped"]:
        effects = ("its connections end",)
    return "; ".join([*effects, *describe_effects(instance.validation["changes"])]) or "nothing"


def _describe_snapshot(instance: PlannedInstance, directory: str) -> Step:
    action = f"take a snapshot of {instance.state['key_count']} keys, keep a copy"
    return Step(instance.name, action, f"in {directory}", "writes between the snapshot and the restart are lost")


def _describe_turn(cluster: RedisCluster, instance: PlannedInstance) -> list[Step]:
    """Return the rows of the plan for the restart of one instance, with its snapshot if it needs one."""
    directory = f"{cluster.values[instance.host]['rollback_dir']}-restart"
    snapshots = [_describe_snapshot(instance, directory)] if needs_snapshot(cluster, instance) else []
    return [*snapshots, _describe_restart(cluster, instance)]


def _describe_restart(cluster: RedisCluster, instance: PlannedInstance) -> Step:
    params = cluster.shared_params
    if not instance.state["is_master"]:
        return Step(instance.name, "restart", instance.reason, _describe_effects(instance))
    if not has_failover(params) or explain_missing_successor(cluster, instance):
        return Step(
            instance.name, "restart", instance.reason, _describe_effects(instance, "no answers until it is back")
        )
    return Step(
        instance.name, "fail over, restart, fail back", instance.reason, _describe_effects(instance, "they reconnect")
    )


def _plan_turn(cluster: RedisCluster, instance: PlannedInstance, *, is_forced: bool) -> Turn:
    """Return the turn of one instance in the rolling restart: fail over, restart, wait, fail back."""
    params = cluster.shared_params
    values = cluster.values[instance.host]
    expected = {**values["connection"], "ports": [instance.port], "write_test": False}
    arguments = {
        "name": instance.name,
        "port": instance.port,
        "expected": expected,
        # Also a replica: it may have become a master since the plan.
        "fails_over": has_failover(params),
        "needs_failover": not (is_forced or explain_missing_successor(cluster, instance)),
        "takes_snapshot": needs_snapshot(cluster, instance),
        "is_forced": is_forced,
    }
    return Turn(instance.name, {instance.host: arguments})


def _find_retired_ports(cluster: RedisCluster) -> dict[str, list[int]]:
    """Return the instances to stop once the cluster has forgotten them. Those of other clusters are left alone."""
    member_ids = {
        peer
        for state in cluster.states.values()
        for instance in state["instances"].values()
        for peer in instance["peers"]
    }
    shared = cluster.shared_params
    retired: dict[str, list[int]] = {host: [] for host in cluster.params}
    for host, params in cluster.params.items():
        for port, instance in cluster.states[host]["other_instances"].items():
            # An interrupted run may have removed it from the cluster, and not stopped it.
            is_idle = bool(instance["running"] and instance["id"]) and not (
                instance["peers"] or instance["slots"] or instance["key_count"]
            )
            is_removed = instance["id"] in member_ids or (is_idle and cluster.values[host]["goal"]["allow_data_move"])
            is_leaving = int(port) in params["leaving_ports"] or (shared["mode"] == "cluster" and is_removed)
            if is_leaving and not shared["state"]:
                retired[host].append(int(port))
    return retired


def _plan_spread(cluster: RedisCluster, instances: Sequence[PlannedInstance], new: Sequence[str]) -> list[Step]:
    """Return the step that promotes new instances, so that a replaced machine gets its share of masters.

    No other replica is promoted: an operator may have chosen the present masters.
    """
    if not (has_failover(cluster.shared_params) and new and any(instance.state["slots"] for instance in instances)):
        return []
    return [Step("cluster", "promote new instances", "if a machine has more than its share then", "they reconnect")]


def _list_warnings(cluster: RedisCluster, preview: Preview, *, is_healthy: bool) -> list[str]:
    shared = cluster.shared_params
    warnings = [*shared["warnings"], *preview["unfinished"], *preview["warnings"]]
    is_pending = any(validation["is_pending"] for validation in cluster.validations.values())
    # Later, the rule no-login says whether a stranger reaches a port.
    if is_pending and not shared["password_enabled"]:
        warnings.append(NO_PASSWORD)
    if cluster.values[shared["host"]]["rotation"] and not cluster.request.verb:
        warnings.append(f"The former password is still valid. {ADVISE_REVOKE}")
    if shared["allowed_repairs"] and is_healthy and not preview["steps"] and not is_pending:
        warnings.append(
            "redis_cluster_allowed_repairs is set, but this run does not need it. If it is in the inventory, remove "
            "it: a repair is allowed for one run"
        )
    leaving = [f"{host}:{port}" for host, params in cluster.params.items() for port in params["leaving_ports"]]
    warnings += [
        f"redis_cluster_leaving: {name} is not in this run" for name in shared["leaving"] if name not in leaving
    ]
    warnings += [
        f"{name} has left, and may still have the password. Replace it with steadfast.ha.redis_cluster_rotate"
        for name in (*shared["failed_nodes"], *(name for name in shared["leaving"] if name not in leaving))
        if preview["steps"]
    ]
    if preview["steps"] and not is_healthy and any(state["running"] for state in cluster.states.values()):
        warnings.append("The cluster is planned again after these steps. More steps may follow")
    return warnings
