# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: decides which node does what, and in which order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Optional

from ....catalogue.finding import Finding
from ....catalogue.new_checks import NEW_CHECK_FAILS
from ....catalogue.rule import Gate
from ....host.availability import PackageRequest, build_request
from ....pipeline import endings
from ....pipeline.errors import shorten_reasons
from ....pipeline.phases import FormerMember
from ....pipeline.plan import Plan, Step, Turn, add_packages
from ....pipeline.planning import vips
from ....pipeline.planning.vip_steps import plan_load, plan_removal
from ....pipeline.refusal import RefusalError
from ....pipeline.transaction.interface import plan_watch
from ....pipeline.types import Arguments
from ..config.render import CONF
from ..config.routers import list_vips
from ..config.timing import compute_bounds
from ..rules.runtime import list_ready_nodes, list_replicas
from ..types import Config, KeepalivedCluster, KeepalivedNode, Params, Validation
from .check import NOT_UNDERSTOOD, check_new_drops, check_understood
from .phases import Leftovers, Packages, Phase, ReloadTogether, SupportFiles
from .timer import add_timers
from .transaction import compute_patience_s, is_upgrade

RESTARTS_ALL = Gate(
    "restarts-all-at-once",
    "A change needs both a common reload and restarts",
    "All nodes restart at once, and clients are interrupted",
    is_for_availability=True,
)
GATES = (*vips.GATES, RESTARTS_ALL, NOT_UNDERSTOOD)
#: the time that a busy node may need to start a check
_CHECK_START_S = 5
_KEEP_VALUES = (
    "To replace a running configuration one node at a time, write its values into keepalived_instances: "
    "virtual_router_id, addresses, version, advert_interval, auth, and 'mode: multicast' if it has no unicast_peer. "
    "Or use your file as it is, with keepalived_config_template"
)


def plan_change(cluster: KeepalivedCluster) -> Plan:
    """Return the plan. Raises ValidationError with every reason against it."""
    nodes = cluster.nodes.values()
    new_addresses = vips.check_new_addresses(
        _describe_vip_source(cluster),
        [probe for node in nodes for probe in node.validation["new_addresses"]],
        [node.state["interfaces"] for node in nodes],
    )
    interruptions = _check_order(cluster)
    if any(node.state["is_foreign"] for node in nodes):
        interruptions = [replace(finding, remedy=f"{finding.remedy}. {_KEEP_VALUES}") for finding in interruptions]
    former_members, findings = _find_former_members(cluster)
    findings += [*check_understood(cluster), *new_addresses, *interruptions, *_check_endings(cluster)]
    findings += check_new_drops(cluster)
    is_synchronized = any(node.validation["synchronized_changes"] for node in nodes)
    is_new = not any(node.state["pid"] for node in nodes)
    is_all_at_once = is_new or is_synchronized or any(_is_for_all_nodes(finding) for finding in interruptions)
    actions = {node.host: node.validation["action"] for node in nodes}
    order = vips.order_nodes(cluster.members, actions, _get_held_instances(cluster))
    findings += _check_new_checks(cluster, [] if is_all_at_once else order)
    if errors := [*_check_foreign_files(cluster), *_check_drained(cluster)]:
        raise RefusalError(findings, cluster.request.acceptance, errors)

    steps = [_plan_packages(node) for node in nodes if not node.validation["is_installed"]]
    for node in nodes:
        steps += _plan_support_files(node)
    for name in former_members:
        member = FormerMember(name=name, host=name, state="unknown")
        steps += plan_removal(cluster, "keepalived", member, _describe_removal(cluster))
    changing = [cluster.nodes[host] for host in order]
    loads = _plan_all_at_once(cluster, changing) if is_all_at_once else _plan_turns(cluster, changing)
    steps += add_timers(cluster, changing, list(loads))
    return Plan(
        steps=steps,
        findings=findings,
        new_hosts=[node.host for node in nodes if not (node.state["shared_hash"] or node.state["is_foreign"])],
    )


def _plan_packages(node: KeepalivedNode) -> Step:
    """Return the step that installs keepalived. Only then can it test the configuration."""
    packages = node.config["packages"] + node.validation["check_packages"]
    reason = add_packages("it is not installed", packages)
    return Step(Phase.PACKAGES, node.host, "install keepalived", reason, arguments=Packages(packages=packages))


def _plan_support_files(node: KeepalivedNode) -> Iterator[Step]:
    """Yield the steps that install what a running daemon does not notice."""
    validation = node.validation
    if not validation["missing"]:
        return
    step = Step(Phase.SUPPORT_FILES, node.host, "install support files", shorten_reasons(validation["missing"]))
    if validation["check_packages"]:
        yield replace(step, phase=Phase.CHECK_PACKAGES, arguments=Packages(packages=validation["check_packages"]))
    if node.config["user"] != "root":
        yield replace(step, phase=Phase.USER)
    arguments = SupportFiles(
        group=node.params["script_user"].split()[-1],
        sysctl_path=node.params["sysctl_path"],
        tmpfiles_path=node.params["tmpfiles_path"],
        has_disabled_units=validation["has_disabled_units"],
        obsolete_units=validation["obsolete_units"],
    )
    yield replace(step, arguments=arguments)
    # It also reloads systemd, unless the task for the units that restart a service does.
    wanted_state = "enabled" if node.config["enabled"] else "disabled"
    if validation["unit_file_state"] != wanted_state or not node.config["restart_units"]:
        yield replace(step, phase=Phase.START_AT_BOOT)
    if validation["leftovers"]:
        leftovers = Leftovers(paths=validation["leftovers"], wait_s=validation["longest_check_s"] + _CHECK_START_S)
        yield replace(step, phase=Phase.LEFTOVERS, arguments=leftovers)


def _plan_all_at_once(cluster: KeepalivedCluster, changing: Sequence[KeepalivedNode]) -> Iterator[Step]:
    """Yield the steps of nodes that do not take turns. Those that reload do it at the same moment."""
    reloading = [node.host for node in changing if node.validation["action"] == "reload"]
    for node in changing:
        write = _build_write_step(cluster, node, turn=None)
        if node.host in reloading:
            arguments = ReloadTogether(hosts=reloading, needs_backup=node.validation["needs_backup"])
            yield replace(write, phase=Phase.RELOAD_TOGETHER, arguments=arguments)
        else:
            yield from _plan_files(node, write)
    # A first run has no clients to watch.
    for node in changing if any(node.state["pid"] for node in changing) else ():
        yield _plan_node_watch(cluster, node, _build_write_step(cluster, node, turn=None))


def _plan_turns(cluster: KeepalivedCluster, changing: Sequence[KeepalivedNode]) -> Iterator[Step]:
    """Yield the steps of a rolling change. No turn waits for a daemon that was stopped by hand."""
    for node in changing:
        write = _build_write_step(cluster, node, Turn(node.host))
        yield from _plan_files(node, write)
        if node.validation["action"] != "write":
            yield _plan_node_watch(cluster, node, write)


def _plan_node_watch(cluster: KeepalivedCluster, node: KeepalivedNode, write: Step) -> Step:
    """Return the step that judges a changed node."""
    seconds = node.validation["trial_s"]
    patience_s = compute_patience_s(node.state, is_handed_over=bool(write.turn and _list_ready_peers(cluster, node)))
    # A check that has failed for its whole time will not pass later.
    settle_s = seconds + 2 * patience_s if seconds and node.validation["action"] == "reload" else 0
    expected: Optional[Arguments] = None if node.validation["action"] == "write" else {}
    return plan_watch(
        write,
        seconds,
        patience_s=patience_s,
        restarts_service=node.validation["keeps_notify"],
        settle_s=settle_s,
        expected=expected,
    )


def _plan_files(node: KeepalivedNode, write: Step) -> Iterator[Step]:
    """Yield the steps that write and load the configuration of one node. All have the words of ``write``."""
    if node.config["version"]:
        yield replace(write, phase=Phase.VERSION)
    if node.validation["needs_backup"]:
        yield replace(write, phase=Phase.DATED_COPY)
    yield write
    yield plan_load(
        write,
        node.validation["action"],
        node.config["service_name"],
        enabled=node.config["enabled"],
        is_unit_current=node.validation["is_unit_current"],
        # So the first member becomes master, and not the fastest.
        starts_in_order=True,
    )


def _describe_vip_source(cluster: KeepalivedCluster) -> str:
    """Return where the user has written the VIPs."""
    template = next(iter(cluster.nodes.values())).config["conf"]["template"]
    return "keepalived_instances" if template == CONF.name else f"keepalived.conf (rendered from {template})"


def _get_held_instances(cluster: KeepalivedCluster) -> vips.Held:
    return {host: state["held_here"] for host, state in cluster.states.items()}


def _check_foreign_files(cluster: KeepalivedCluster) -> list[str]:
    return [
        f"{host} runs with {node.state['config_file']}, which this role did not write"
        + (f". It moves {', '.join(node.state['vips'])}" if node.state["vips"] else "")
        + ". To replace it, set keepalived_replace_config=true; a dated copy is kept. To keep its settings, run "
        "steadfast.ha.adopt"
        for host, node in cluster.nodes.items()
        if node.state["is_foreign"] and not node.params["replace_config"]
    ]


def _check_drained(cluster: KeepalivedCluster) -> list[str]:
    """Return an error for each drained node that the new configuration would put back into service."""
    return [
        f"{host} is drained by {node.state['maintenance_file']}, which its new configuration does not track. End that "
        f"first (keepalived_undrain -e ha_node={host}), or keep keepalived_maintenance_file as it is"
        for host, node in cluster.nodes.items()
        if node.state["is_in_maintenance"] and node.validation["maintenance_file"] != node.state["maintenance_file"]
    ]


def _is_for_all_nodes(finding: Finding) -> bool:
    """Return whether all nodes are changed at once if the operator accepts a finding."""
    return finding.rule in (vips.SPLIT_DURING_CHANGE.name, RESTARTS_ALL.name)


def _find_former_members(cluster: KeepalivedCluster) -> tuple[list[str], list[Finding]]:
    """Return the hosts to stop, and the findings about those that are in another cluster."""
    known = dict.fromkeys(name for state in cluster.states.values() for name in state["members"])
    former = [name for name in known if name not in cluster.members]
    others = cluster.find_other_clusters(former)
    # A host that has left its old cluster in order is stopped, and may still have the file.
    in_use = {name for state in cluster.states.values() if state["pid"] for name in state["members"]}
    findings = [endings.refuse_other_member(host, other) for host, other in others.items() if host in in_use]
    return [host for host in former if host not in others], findings


def _list_ending_vips(cluster: KeepalivedCluster) -> list[str]:
    """Return the VIPs that are up, and that no running node will have. An instance without one counts by its name."""
    running = [node.validation for node in cluster.nodes.values() if not node.state["manual_stop"]]
    routers = [router for validation in running for router in validation["routers"]]
    ending = []
    for node in cluster.nodes.values():
        for name, instance in node.state["instances"].items():
            # A backup hears a master, which may be outside of this run.
            if instance["state"] not in ("master", "backup") or node.validation["action"] == "none":
                continue
            ending += vips.list_missing_vips(instance["addresses"], list_vips(routers))
            if not instance["addresses"] and not any(
                router["name"] == name or router["virtual_router_id"] == instance["virtual_router_id"]
                for router in routers
            ):
                ending.append(name)
    return ending


def _check_endings(cluster: KeepalivedCluster) -> list[Finding]:
    servers = [
        ":".join(entry.split()[1:])
        for node in cluster.nodes.values()
        if node.state["held_here"] or not node.state["instances"]
        for entry in node.validation["removed"]
        # The addresses of a group have entries of their own.
        if entry.startswith("virtual_server ") and not entry.startswith("virtual_server group ")
    ]
    source = _describe_vip_source(cluster)
    return [
        *endings.refuse_endings(source, _list_ending_vips(cluster)),
        *endings.refuse_endings(source.replace("keepalived_instances", "keepalived_virtual_servers"), servers),
    ]


def _check_new_checks(cluster: KeepalivedCluster, turns: Sequence[str]) -> Iterator[Finding]:
    """Refuse to give the last master a check that no peer can try, or with which one has failed in an earlier run.

    A peer with an earlier turn may not have loaded its file yet. If it still fails in that turn, the run stops there.
    """
    working = {host for host, state in cluster.states.items() if state["pid"] and not state["is_in_maintenance"]}
    for host, node in cluster.nodes.items():
        if set(list_ready_nodes(cluster.states)) - {host}:
            continue
        earlier = turns[: turns.index(host)] if host in turns else []
        peers = [peer for peer in cluster.states if peer not in earlier]
        for name in sorted(set(_list_remaining_instances(node)).intersection(node.validation["newly_checked"])):
            if not working - {host}:
                text = f"{name} gets a new check, and no standby can try it first. If it fails, no node has the VIP"
                yield NEW_CHECK_FAILS.refuse("", text, "Bring a standby back, or try the check by hand", subject=name)
            elif failed := [peer for peer in peers if _fails_with_new_checks(cluster.nodes[peer], name)]:
                text = f"{name} is in state fault on {', '.join(failed)} with the new checks, and would end on {host}"
                yield NEW_CHECK_FAILS.refuse("", text, "Correct the check, or repair its service first", subject=name)


def _fails_with_new_checks(node: KeepalivedNode, name: str) -> bool:
    """Return whether an instance is in state fault with the new checks. A drained node and a replica are on purpose."""
    state = node.state
    is_in_fault = name in state["instances"] and state["instances"][name]["state"] == "fault"
    is_intended = state["is_in_maintenance"] or bool(state["not_primary"])
    return is_in_fault and not is_intended and name not in node.validation["newly_checked"]


def _check_order(cluster: KeepalivedCluster) -> list[Finding]:
    """Return why the nodes cannot be changed one at a time, or together by a reload."""
    nodes = cluster.nodes.values()
    running = [node for node in nodes if node.state["pid"]]
    risks = dict.fromkeys(risk for node in nodes for risk in node.validation["split_brain_risks"])
    if risks and len(running) > 1:
        text = (
            "While this change goes through the nodes one at a time, they do not hear each other, and two take the "
            f"same address: {'; '.join(risks)}"
        )
        remedy = "If you accept this, all nodes change at once, with a short interruption"
        return [vips.SPLIT_DURING_CHANGE.refuse("", text, remedy)]
    restarts = {node.host: node.validation["reasons"] for node in nodes if node.validation["action"] == "restart"}
    synchronized = dict.fromkeys(change for node in nodes for change in node.validation["synchronized_changes"])
    if synchronized and restarts:
        text = (
            f"All nodes have to load at once, because {'; '.join(synchronized)}. Another part of this change needs "
            "restarts, one node at a time"
        )
        return [RESTARTS_ALL.refuse("", text, "Make them in two runs. If you accept this, all nodes restart at once")]
    ready = [*list_ready_nodes(cluster.states), *_list_repaired_standbys(cluster)]
    return vips.check_takeover(restarts, _get_held_instances(cluster), ready, list_replicas(cluster.states))


def _list_repaired_standbys(cluster: KeepalivedCluster) -> list[str]:
    """Return the nodes that get a lost interface back before a master restarts. The run stops unless they are ready."""
    return [
        host
        for host, state in cluster.states.items()
        if state["lost_interfaces"] and not state["held_here"] and not state["is_in_maintenance"]
    ]


def _list_remaining_instances(node: KeepalivedNode) -> list[str]:
    """Return the instances that a node is master of, and that its new configuration still has."""
    names = [router["name"] for router in node.validation["routers"]]
    return [name for name in node.state["held_here"] if name in names]


def _list_ready_peers(cluster: KeepalivedCluster, node: KeepalivedNode) -> list[KeepalivedNode]:
    """Return the other nodes that could take over."""
    return [cluster.nodes[host] for host in list_ready_nodes(cluster.states) if host != node.host]


def _list_preempted_instances(cluster: KeepalivedCluster, node: KeepalivedNode) -> list[str]:
    """Return the instances that a node is master of, and that another node takes when all run the new files."""
    priorities: dict[str, dict[str, int]] = {}
    for member in cluster.nodes.values():
        for router in member.validation["routers"]:
            instance = member.state["instances"].get(router["name"])
            if instance and instance["state"] != "fault" and (member.host == node.host or router["preempts"]):
                check_weights = instance["effective_priority"] - instance["priority"]
                priorities.setdefault(router["name"], {})[member.host] = router["priority"] + check_weights
    return [
        name for name in _list_remaining_instances(node) if priorities[name][node.host] < max(priorities[name].values())
    ]


def _list_briefly_preempted_instances(cluster: KeepalivedCluster, node: KeepalivedNode) -> list[str]:
    """Return the instances of a master that a backup takes with its new priority, before the master has its own."""
    instances = node.state["instances"]
    return [
        name
        for name in _list_remaining_instances(node)
        if any(
            router["name"] == name
            and router["preempts"]
            and router["priority"] > instances[name]["priority"] >= old["priority"]
            for peer in _list_ready_peers(cluster, node)
            if (old := peer.state["instances"].get(name))
            for router in peer.validation["routers"]
        )
    ]


def _list_instances_taken_at_start(cluster: KeepalivedCluster, node: KeepalivedNode) -> list[str]:
    """Return the instances that a starting node takes from their masters."""
    if node.state["is_in_maintenance"]:
        return []
    masters = {
        router["name"]: router["priority"]
        for member in cluster.nodes.values()
        for router in member.validation["routers"]
        if router["name"] in member.state["held_here"]
    }
    return [
        router["name"]
        for router in node.validation["routers"]
        if router["preempts"] and router["priority"] > masters.get(router["name"], 255)
    ]


def _list_returning_instances(cluster: KeepalivedCluster, node: KeepalivedNode, names: Sequence[str]) -> list[str]:
    """Return those of these instances that a node takes back when it has restarted."""
    preempted = _list_preempted_instances(cluster, node)
    routers = [router for router in node.validation["routers"] if router["name"] in names]
    return [
        router["name"]
        for router in routers
        if router["preempts"]
        and router["name"] not in preempted
        and all(
            other["priority"] < router["priority"]
            for peer in _list_ready_peers(cluster, node)
            for other in peer.validation["routers"]
            if other["name"] == router["name"]
        )
    ]


def _describe_removal(cluster: KeepalivedCluster) -> str:
    """Return what clients notice when former members stop: it concerns the instances that no member holds."""
    held = {name for names in _get_held_instances(cluster).values() for name in names}
    instances = {name: entry for state in cluster.states.values() for name, entry in state["instances"].items()}
    ending = set(_list_ending_vips(cluster))
    effects: dict[str, list[str]] = {}
    for name in sorted(instances.keys() - held):
        effect = "ends" if ending.issuperset(instances[name]["addresses"] or [name]) else "moves"
        effects.setdefault(effect, []).append(name)
    return "; ".join(f"{', '.join(names)} {effect}" for effect, names in effects.items()) or "nothing"


def _build_write_step(cluster: KeepalivedCluster, node: KeepalivedNode, turn: Optional[Turn]) -> Step:
    """Return the step that has the row of a changing node. Without a turn, all nodes change at once."""
    action = node.validation["action"]
    is_all_at_once = turn is None
    title = f"{action}, all at once" if is_all_at_once and action in ("reload", "restart") else action
    clients = _describe_effect(cluster, node, is_all_at_once)
    return Step(
        Phase.WRITE,
        node.host,
        title,
        shorten_reasons(node.validation["reasons"]),
        clients,
        turn=turn,
        is_final=is_upgrade(node),
    )


def _describe_effect(cluster: KeepalivedCluster, node: KeepalivedNode, is_all_at_once: bool) -> str:
    """Return what clients will notice."""
    state = node.state
    validation = node.validation
    held = state["held_here"]
    remaining_instances = _list_remaining_instances(node)
    new_vips = set(list_vips(validation["routers"]))
    ending = [
        name
        for name in held
        if name not in remaining_instances and new_vips.isdisjoint(state["instances"][name]["addresses"])
    ]
    addresses = [address for name in held if name not in ending for address in state["instances"][name]["addresses"]]
    lost = [
        *ending,
        *(address for address in addresses if address not in new_vips),
        *(validation["removed"] if held else []),
    ]
    effects = [vips.describe_effect(lost, "end")] if lost else []
    released = held if validation["action"] == "restart" else validation["regrouped"]
    moving = [name for name in held if name in released and name not in ending]
    if moving:
        is_interrupted = is_all_at_once or not _list_ready_peers(cluster, node)
        bounds = [
            compute_bounds(router["advert_int"], router["version"], router["priority"])
            for member in cluster.nodes.values()
            for router in member.validation["routers"]
            if router["name"] in remaining_instances
        ]
        longest_ms = max(
            (bound["silent_loss"] if is_interrupted else bound["clean_stop"] for bound in bounds), default=0
        )
        duration = f", up to {longest_ms / 1000:.1f} s" if longest_ms else ""
        effect = f"{', '.join(moving)} interrupted" if is_interrupted else vips.describe_effect(moving, "move")
        effects.append(effect + duration)
        if not is_interrupted and (returning := _list_returning_instances(cluster, node, moving)):
            effects[-1] += f", then {vips.describe_effect(returning, 'move')} back"
    elif preempted := _list_preempted_instances(cluster, node):
        effects.append(vips.describe_effect(preempted, "move"))
    elif not is_all_at_once and (overtaken := _list_briefly_preempted_instances(cluster, node)):
        effects.append(f"{vips.describe_effect(overtaken, 'move')}, and may come back")
    elif validation["action"] == "start" and (taken := _list_instances_taken_at_start(cluster, node)):
        effects.append(vips.describe_effect(taken, "move"))
    if checked := [name for name in remaining_instances if name in validation["newly_checked"]]:
        weighted = {check["instance"] for check in validation["weighted_checks"]}
        if overtakable := [name for name in checked if name in weighted and len(cluster.nodes) > 1]:
            effects.append(f"{', '.join(overtakable)} may move and come back, because a check has a weight")
        # A node that is ready has passed the new check in its turn, which comes first.
        has_standby = _list_ready_peers(cluster, node) and not is_all_at_once
        effect = vips.describe_effect(checked, "move" if has_standby else "end")
        effects.append(f"{effect} if {'its' if len(checked) == 1 else 'their'} new check fails")
    return "; ".join(effects) or "nothing"


def list_packages(_params: Params, config: Config, validation: Validation) -> list[PackageRequest]:
    """Return what the run installs on a node."""
    for_checks = [(validation["check_packages"], "health_checks")] if validation["check_packages"] else []
    if validation["is_installed"]:
        return [build_request(*for_checks)] if for_checks else []
    variables = "keepalived_packages or keepalived_version" if config["version"] else "keepalived_packages"
    return [build_request((config["packages"], variables), *for_checks)]
