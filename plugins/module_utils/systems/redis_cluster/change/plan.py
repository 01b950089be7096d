# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the change of the whole cluster. Pure.

Order: install, trial of live settings, snapshots, TLS switch, starts and reloads, topology, rolling restart, stop of
former members, spread. Slots move and members leave after the restarts, unless these need the new topology.
No gate stands before starts and repairs, so that a run can end an outage.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import cast

from ....catalogue.finding import Finding
from ....pipeline.endings import refuse_endings
from ....pipeline.errors import shorten_reasons
from ....pipeline.phases import RemoveSecrets, SharedPhase, Wait
from ....pipeline.plan import IF_NEEDED, BasePhase, Plan, Row, Step, Turn, add_packages
from ....pipeline.transaction.interface import PATIENCE_S, plan_watch
from ....pipeline.types import Arguments
from ..config.module_options import Connection
from ..config.passwords import ADVISE_REVOKE, NO_PASSWORD
from ..rules.spread import MAJORITY
from ..rules.views import list_cluster_findings
from ..types import Preview, RedisCluster, RedisNode, State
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
from .phases import Apply, Build, Failover, Instances, Phase, Restart, Spread, SupportFiles, SwitchTls, Topology
from .starts import TAKE_OVER, StartPlan
from .trial import SETTLE_S, list_tried, plan_trial

_REPAIR = Row("cluster", "repair", IF_NEEDED)


def plan_change(cluster: RedisCluster) -> Plan:
    """Return what the run does, with all that the gates object to."""
    params = cluster.shared_params
    instances = list_instances(cluster)
    preview = get_coordinator(cluster).validation["preview"]
    starts = check_starts(cluster, instances)
    findings = check_change(cluster, instances, preview, starts)

    # Replicas first: an old server cannot follow a new one.
    restarts = [instance for instance in instances if instance.action == "restart"]
    restarts.sort(key=lambda instance: instance.state["is_master"])
    is_healthy = not (preview["cluster_problems"] or _has_problems(cluster))
    restarts_first = bool(restarts) and _can_postpone_topology(cluster, instances, preview)
    is_risky = bool(restarts) and not (is_healthy or restarts_first)
    is_forced = is_risky and is_accepted(cluster, refusals.RESTART_WHILE_UNHEALTHY)
    if is_risky:
        findings.append(_describe_unhealthy_restart(is_forced=is_forced))
    if preview["majority"]:
        # A run leaves the masters where a failover or an operator has put them.
        findings.append(MAJORITY.complete(Finding("", preview["majority"], refusal="never")))

    # The preview takes an instance that does not listen on its wanted port for a new one.
    is_known = not any(instance.validation["tls_switch"] or instance.starts_with_data for instance in instances)
    topology = describe_topology(cluster, preview["losses"] if is_known else [], tolerates_failure=is_forced)
    snapshots, report = _plan_snapshots(cluster, instances)
    trial = list(plan_trial(instances)) if _has_time_for_trial(cluster, instances) else []
    applied = list(_plan_starts_and_reloads(cluster, instances, starts, topology, has_trial=bool(trial)))
    steps = [
        *trial,
        *snapshots,
        *_plan_password(cluster),
        *_plan_tls_switch(instances),
        *applied,
        *_plan_watch_of_reloads(instances, applied),
    ]
    retirements = list(_plan_retirements(cluster))
    changes = []
    if params["mode"] == "cluster":
        rows = _describe_preview(preview) if is_known else [_REPAIR]
        if not rows and (steps or retirements or preview["errors"] or not is_healthy):
            rows = [_REPAIR]
        for row in rows:
            step = make_step(Phase.TOPOLOGY, get_coordinator(cluster).host, row, topology)
            changes.append(replace(step, is_final=row.reason in preview["final_steps"]))
    turns = list(_plan_turns(cluster, restarts, is_forced=is_forced))
    if restarts_first:
        restart = Step(Phase.RESTART, changes[0].host, "restart", subject="all")
        steps += [*map(_wait_for_present_members, turns), plan_watch(restart, phase=Phase.WATCH_FIRST), *changes]
    else:
        steps += [*changes, *turns]
    steps += [*retirements, *_plan_spread(cluster, instances)]
    if steps:
        findings += ask_for_repairs(params)
    return Plan(
        steps=[*_plan_server(cluster), *_plan_support_files(cluster), *steps],
        findings=[*findings, *_check_endings(cluster), *_check_second_cluster(cluster, instances)],
        new_hosts=[host for host, node in cluster.nodes.items() if _is_new(node.state)],
        new_members=[instance.name for instance in instances if instance.is_new],
        warnings=_list_warnings(cluster, preview, is_healthy=is_healthy),
        possible_refusals=[f"The run stops if this is still so after the starts: {text}" for text in preview["errors"]],
        report=report,
        expected=build_expected(cluster),
    )


def _can_postpone_topology(cluster: RedisCluster, instances: Sequence[PlannedInstance], preview: Preview) -> bool:
    """Return whether the topology has steps that cannot be undone, and the restarts need none of its steps."""
    params = cluster.shared_params
    is_changed_first = any(
        instance.action == "start" or instance.validation["tls_switch"] or instance.starts_with_data
        for instance in instances
    )
    needs_topology = is_changed_first or _has_problems(cluster) or (has_failover(params) and preview["lacks_successor"])
    return params["mode"] == "cluster" and bool(preview["final_steps"]) and not needs_topology


def build_wait(connection: Arguments, **more: object) -> Wait:
    """Return the arguments of a wait. Without ``nodes``, each host compares the cluster with all declared instances."""
    return Wait(expected={**{key: value for key, value in connection.items() if key != "nodes"}, **more})


def _wait_for_present_members(step: Step) -> Step:
    """Until the topology changes, the cluster has other members than the inventory. No turn may wait for that."""
    if step.phase is not SharedPhase.WAIT:
        return step
    expected = cast("Arguments", step.arguments["expected"])
    return replace(step, arguments=build_wait(expected, nodes=[]))


def get_coordinator(cluster: RedisCluster) -> RedisNode:
    """Return the node that changes the topology."""
    return cluster.nodes[next(iter(cluster.nodes.values())).values["coordinator"]]


def make_step(phase: BasePhase, host: str, row: Row, arguments: Arguments, turn: Turn | None = None) -> Step:
    """Return a step whose row names an instance or the cluster, and not its host."""
    return Step(phase, host, row.action, row.reason, row.clients, row.node, arguments, turn)


def describe_topology(
    cluster: RedisCluster, losses: Sequence[str] = (), *, tolerates_failure: bool = False
) -> Topology:
    """Return the arguments of the phase topology."""
    params = get_coordinator(cluster).params
    return Topology(
        planned_losses=list(losses),
        tolerates_failure=tolerates_failure,
        batch_keys=params["move_batch"],
        pause_ms=params["move_pause"],
        progress_file=f"{params['layout']['runtime_dir']}/progress.json",
        keep_dir=f"{params['data_dir']}/discarded",
    )


def _check_endings(cluster: RedisCluster) -> list[Finding]:
    """No other instance takes the keys of a standalone one that leaves."""
    names = [
        f"{host}:{port}"
        for host, ports in _find_retired_ports(cluster).items()
        for port in ports
        if cluster.nodes[host].params["mode"] != "cluster"
        and cluster.nodes[host].state["other_instances"][str(port)]["running"]
    ]
    return refuse_endings("redis_cluster_leaving", names)


def _check_second_cluster(cluster: RedisCluster, instances: Sequence[PlannedInstance]) -> Iterator[Finding]:
    """Refuse other ports for all instances. No declared instance would know the running ones, or get their keys."""
    retired = _find_retired_ports(cluster)
    names = [
        f"{host}:{port}"
        for host, node in cluster.nodes.items()
        for port, instance in node.state["other_instances"].items()
        if instance["running"] and instance["id"] and int(port) not in retired[host]
    ]
    if names and instances and all(instance.is_new for instance in instances):
        yield refusals.SECOND_CLUSTER.refuse(
            "",
            f"the inventory names none of the running instances ({shorten_reasons(names)}), so it would form a second, "
            "empty cluster",
            "To change the ports, add the new instances first, and name the former ones in redis_cluster_leaving",
        )


def _has_time_for_trial(cluster: RedisCluster, instances: Sequence[PlannedInstance]) -> bool:
    """A repair comes first. During a switch of TLS, the members have to agree."""
    is_down = any(finding.rule == "cluster-down" for finding in list_cluster_findings(cluster.states))
    return not (is_down or any(entry.starts_with_data or entry.validation["tls_switch"] for entry in instances))


def _plan_watch_of_reloads(instances: Sequence[PlannedInstance], applied: Sequence[Step]) -> Iterator[Step]:
    """Yield a watch for what no trial has set. An instance that has just started may need the repair first."""
    if any(instance.action == "start" or instance.validation["tls_switch"] for instance in instances):
        return
    names = [instance.name for instance in instances if _list_untried(instance, has_trial=True)]
    if names and applied:
        step = replace(applied[0], subject=shorten_reasons(names))
        yield plan_watch(step, settle_s=SETTLE_S, phase=Phase.WATCH_APPLY)


def _list_untried(instance: PlannedInstance, *, has_trial: bool) -> list[str]:
    """Return what a running instance takes at once, and not in the trial."""
    validation = instance.validation
    names = [*validation["settings"], *(name for name in validation["changes"] if name in ("users", "masterauth"))]
    return [name for name in names if not (has_trial and name in list_tried(instance))]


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
    return {host: node.values["connection"] for host, node in cluster.nodes.items()}


def _plan_server(cluster: RedisCluster) -> Iterator[Step]:
    """Yield the steps that install the server, from packages or from its source."""
    for host, node in cluster.nodes.items():
        if node.validation["is_installed"]:
            continue
        action = f"install {node.validation['server']}"
        reason = add_packages("it is not installed", node.config["server"]["packages"])
        if source := node.params["source"]:
            name = f"{node.params['flavour']}-{source['version']}"
            build = Build(
                url=source["url"],
                checksum=source["checksum"],
                directory=f"/usr/local/src/steadfast-{name}",
                prefix=f"{node.params['source_prefix']}/{name}",
            )
            yield Step(Phase.BUILD, host, action, reason, arguments=build)
            continue
        yield Step(Phase.PACKAGES, host, action, reason)
        # A service that was enabled before a change of the version is not ours.
        if not node.validation["is_package_unit_enabled"]:
            yield Step(Phase.DISABLE_NEW_SERVICE, host, action, reason)


def _plan_support_files(cluster: RedisCluster) -> Iterator[Step]:
    for host, node in cluster.nodes.items():
        if paths := node.validation["support_files"]:
            arguments = SupportFiles(tmpfiles_path=node.params["tmpfiles_path"])
            step = Step(Phase.SUPPORT_FILES, host, "write support files", shorten_reasons(paths), arguments=arguments)
            yield step
            if any(path.endswith(".service") for path in paths):
                yield replace(step, phase=Phase.LOAD_UNITS, arguments={})
        if node.validation["disables_package_unit"]:
            unit = node.config["server"]["package_unit"]
            yield Step(Phase.DISABLE_SERVICE, host, f"disable {unit}", "it would start at boot")


def _plan_snapshots(cluster: RedisCluster, instances: Sequence[PlannedInstance]) -> tuple[list[Step], str]:
    """Return the snapshots before a change that is hard to undo, and the reason for the operator."""
    running = [instance for instance in instances if instance.state["server"]]
    upgraded = [
        instance
        for instance in running
        if identify_format(instance.state["server"]) != identify_format(instance.server)
    ]
    params = cluster.shared_params
    directory = cluster.nodes[params["host"]].values["rollback_dir"]
    if upgraded:
        reason = f"{upgraded[0].state['server']} may not read what {upgraded[0].server} writes"
        earlier = " If an earlier run started this change, use its directory." if len(upgraded) < len(running) else ""
        rollback = (
            f"To roll back, run \"systemctl stop '{params['layout']['service_name']}@*'\" on all members. Then run "
            f"this playbook with the former variables, redis_cluster_data_dir={directory} and "
            "redis_cluster_allowed_repairs: [start_stopped]. "
            f"Clients then see the data of the snapshots. Later writes stay only in {params['data_dir']}/PORT.{earlier}"
        )
    elif any(instance.validation["tls_switch"] for instance in running):
        reason = "TLS changes in all instances at once"
        rollback = (
            "To roll back, run this playbook with the former redis_cluster_tls_enabled and "
            f"redis_cluster_keep_clear_port. The snapshots are in {directory}."
        )
    else:
        return [], ""
    steps = []
    for instance in running:
        own_directory = cluster.nodes[instance.host].values["rollback_dir"]
        arguments = Instances(ports=[instance.port], directory=own_directory, rollback=rollback)
        steps.append(
            make_step(Phase.SNAPSHOT, instance.host, Row("all", "take snapshots", "for a rollback"), arguments)
        )
    return steps, f"Snapshots are taken first, because {reason}. After them, the run prints how to roll back."


def _plan_password(cluster: RedisCluster) -> Iterator[Step]:
    for host, node in cluster.nodes.items():
        if node.validation["writes_password"]:
            yield Step(Phase.PASSWORD, host, "write the password file", "it is missing, or differs")


def _plan_tls_switch(instances: Sequence[PlannedInstance]) -> Iterator[Step]:
    """Yield the step that switches TLS in all instances at once, if any instance needs it."""
    switches = {instance.name: switch for instance in instances if (switch := instance.validation["tls_switch"])}
    if not switches:
        return
    first = next(instance for instance in instances if instance.name in switches)
    closed = ", ".join(sorted({port for switch in switches.values() for port in switch["closed_ports"]}))
    notice = f"port {closed} stops accepting its present protocol" if closed else "nothing"
    row = Row("all", "switch TLS, all at once", "the cluster bus has one protocol", notice)
    step = make_step(Phase.SWITCH_TLS, first.host, row, SwitchTls(port=first.port, switches=switches))
    yield replace(step, is_final=True)


def _plan_starts_and_reloads(
    cluster: RedisCluster,
    instances: Sequence[PlannedInstance],
    starts: StartPlan,
    topology: Topology,
    *,
    has_trial: bool,
) -> Iterator[Step]:
    """Yield the data copies, starts, reloads and takeovers that come before the rolling restart."""
    by_name = {instance.name: instance for instance in instances}
    clones = find_clones(cluster, instances)

    def copy_data(instance: PlannedInstance, row: Row) -> Step:
        directory = f"{cluster.nodes[instance.host].values['rollback_dir']}-discarded"
        return make_step(Phase.COPY_DATA, instance.host, row, Instances(ports=[instance.port], directory=directory))

    def apply(instance: PlannedInstance, row: Row) -> Step:
        port = str(instance.port)
        arguments = Apply(actions={}, preparations={})
        if instance.action != "none":
            arguments["actions"][port] = "reset" if instance.name in clones else instance.action
            arguments["preparations"][port] = starts.preparations.get(instance.name, [])
        phase = Phase.APPLY_LATER if instance.name in starts.deferred else Phase.APPLY
        return replace(make_step(phase, instance.host, row, arguments), is_final=instance.validation["revokes"])

    directory = f"{cluster.nodes[cluster.shared_params['host']].values['rollback_dir']}-discarded"
    for name in sorted(starts.backed_up):
        yield copy_data(by_name[name], Row(name, "copy its data", f"to {directory}"))
    for instance in instances:
        if instance.action == "start" and needs_snapshot(cluster, instance):
            yield copy_data(instance, _describe_snapshot(instance, directory))
    for row in starts.rows:
        if row.node == "cluster":
            yield make_step(Phase.TOPOLOGY, get_coordinator(cluster).host, row, topology)
        elif row.action == TAKE_OVER:
            yield make_step(Phase.TAKE_OVER, by_name[row.node].host, row, Instances(ports=[by_name[row.node].port]))
        else:
            yield apply(by_name[row.node], row)
    for name, other in clones.items():
        yield apply(by_name[name], Row(name, "set its data aside", f"it is a copy of {other}"))
    for instance in instances:
        if instance.action not in ("none", "restart"):
            yield apply(instance, Row(instance.name, instance.action, instance.reason, _describe_effects(instance)))
    # An instance that restarts later gets its new settings now, such as the password for its master.
    # Without such a setting its files stay until its turn, so that a reboot does not bring them into force.
    for instance in instances:
        is_due = instance.validation["tls_switch"] or _list_untried(instance, has_trial=has_trial)
        if instance.action == "restart" and is_due:
            yield apply(instance, Row("cluster", "prepare the restarts", "some new settings are needed before them"))


def _describe_preview(preview: Preview) -> list[Row]:
    """Return a row of the plan for each expected change of the topology."""
    return [
        Row("cluster", "change", description, preview["effects"].get(description, "nothing"))
        for description in preview["steps"]
    ]


def _describe_effects(instance: PlannedInstance, *effects: str) -> str:
    """Return what clients notice of the change of one instance."""
    if instance.action == "start" and not instance.state["stopped"]:
        effects = ("its connections end",)
    return "; ".join([*effects, *describe_effects(instance.validation["changes"])]) or "nothing"


def _describe_snapshot(instance: PlannedInstance, directory: str) -> Row:
    action = f"take a snapshot of {instance.state['key_count']} keys, keep a copy"
    return Row(instance.name, action, f"in {directory}", "writes between the snapshot and the restart are lost")


def _describe_restart(cluster: RedisCluster, instance: PlannedInstance) -> Row:
    params = cluster.shared_params
    if not instance.state["is_master"]:
        return Row(instance.name, "restart", instance.reason, _describe_effects(instance))
    if not has_failover(params) or explain_missing_successor(cluster, instance):
        return Row(
            instance.name, "restart", instance.reason, _describe_effects(instance, "no answers until it is back")
        )
    return Row(
        instance.name, "fail over, restart, fail back", instance.reason, _describe_effects(instance, "they reconnect")
    )


def _plan_turns(cluster: RedisCluster, restarts: Sequence[PlannedInstance], *, is_forced: bool) -> Iterator[Step]:
    first_master = next((instance for instance in restarts if instance.state["is_master"]), None)
    for instance in restarts:
        is_trial = instance is first_master and bool(instance.validation["changes"])
        yield from _plan_turn(cluster, instance, is_forced=is_forced, is_trial=is_trial)


def _plan_turn(cluster: RedisCluster, instance: PlannedInstance, *, is_forced: bool, is_trial: bool) -> Iterator[Step]:
    """Yield the turn of one instance in the rolling restart: fail over, restart, wait, fail back.

    ``is_trial``: its replica is the first master with the change. That is watched while this one could take over again.
    """
    host = instance.host
    values = cluster.nodes[host].values
    turn = Turn(instance.name)
    row = _describe_restart(cluster, instance)
    restart = make_step(Phase.RESTART, host, row, Restart(name=instance.name, port=instance.port), turn)
    restart = replace(restart, is_final="program" in instance.validation["changes"])
    # Also a replica: it may have become a master since the plan.
    fails_over = has_failover(cluster.shared_params)
    is_required = not (is_forced or explain_missing_successor(cluster, instance))
    failover = Failover(name=instance.name, is_required=is_required)
    if is_trial and fails_over and is_required:
        trial = replace(restart, phase=Phase.FAIL_OVER, arguments=failover, turn=Turn(instance.name))
        yield from (trial, plan_watch(trial, settle_s=SETTLE_S))
    if needs_snapshot(cluster, instance):
        snapshot = Instances(ports=[instance.port], directory=f"{values['rollback_dir']}-restart")
        yield make_step(Phase.SAVE, host, _describe_snapshot(instance, snapshot["directory"]), snapshot, turn)
    if fails_over:
        yield replace(restart, phase=Phase.FAIL_OVER, arguments=failover)
    yield restart
    if is_forced or fails_over:
        wait = build_wait(values["connection"], ports=[instance.port], write_test=False)
        yield Step(Phase.SETTLE if is_forced else SharedPhase.WAIT, host, arguments=wait, turn=turn)
    if fails_over:
        yield replace(restart, phase=Phase.FAIL_BACK, arguments=failover)
    if not is_forced:
        # The members accept a master that has failed only after two node timeouts.
        patience_s = 0 if fails_over else PATIENCE_S + 2 * instance.state["node_timeout_ms"] / 1000
        yield plan_watch(restart, patience_s=patience_s)


def _plan_retirements(cluster: RedisCluster) -> Iterator[Step]:
    """Yield the steps that stop the instances that leave, and take the password from a node that has none left."""
    retired = _find_retired_ports(cluster)
    for host, ports in retired.items():
        for port in ports:
            row = Row(f"{host}:{port}", "stop", "it leaves", "its connections end")
            yield replace(make_step(Phase.RETIRE, host, row, Instances(ports=[port])), is_final=True)
    for host, node in cluster.nodes.items():
        if retired[host] and not node.config["instances"]:
            arguments = RemoveSecrets(hosts=[host])
            reason = "its last instance leaves"
            yield Step(SharedPhase.REMOVE_SECRETS, host, "remove the password", reason, arguments=arguments)


def _find_retired_ports(cluster: RedisCluster) -> dict[str, list[int]]:
    """Return the instances to stop once the cluster has forgotten them. Those of other clusters are left alone."""
    member_ids = {
        peer
        for state in cluster.states.values()
        for instance in state["instances"].values()
        for peer in instance["peers"]
    }
    shared = cluster.shared_params
    retired: dict[str, list[int]] = {host: [] for host in cluster.nodes}
    for host, node in cluster.nodes.items():
        for port, instance in node.state["other_instances"].items():
            # An interrupted run may have removed it from the cluster, and not stopped it.
            is_idle = bool(instance["running"] and instance["id"]) and not (
                instance["peers"] or instance["slots"] or instance["key_count"]
            )
            is_removed = instance["id"] in member_ids or (is_idle and node.values["goal"]["allow_data_move"])
            is_leaving = int(port) in node.params["leaving_ports"] or (shared["mode"] == "cluster" and is_removed)
            if is_leaving and not shared["state"]:
                retired[host].append(int(port))
    return retired


def _plan_spread(cluster: RedisCluster, instances: Sequence[PlannedInstance]) -> Iterator[Step]:
    """Yield the step that promotes new instances, so that a replaced machine gets its share of masters.

    No other replica is promoted: an operator may have chosen the present masters.
    """
    new = [instance.name for instance in instances if instance.action == "start" and not instance.starts_with_data]
    if has_failover(cluster.shared_params) and new and any(instance.state["slots"] for instance in instances):
        row = Row("cluster", "promote new instances", "if a machine has more than its share then", "they reconnect")
        yield make_step(Phase.SPREAD, get_coordinator(cluster).host, row, Spread(targets=new))


def _list_warnings(cluster: RedisCluster, preview: Preview, *, is_healthy: bool) -> list[str]:
    shared = cluster.shared_params
    warnings = [*shared["warnings"], *preview["unfinished"], *preview["warnings"]]
    is_pending = any(node.validation["is_pending"] for node in cluster.nodes.values())
    # Later, the rule no-login says whether a stranger reaches a port.
    if is_pending and not shared["password_enabled"]:
        warnings.append(NO_PASSWORD)
    if cluster.nodes[shared["host"]].values["rotation"] and not cluster.request.verb:
        warnings.append(f"The former password is still valid. {ADVISE_REVOKE}")
    if shared["allowed_repairs"] and is_healthy and not preview["steps"] and not is_pending:
        warnings.append(
            "redis_cluster_allowed_repairs is set, but this run does not need it. If it is in the inventory, remove "
            "it: a repair is allowed for one run"
        )
    leaving = [f"{host}:{port}" for host, node in cluster.nodes.items() for port in node.params["leaving_ports"]]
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
