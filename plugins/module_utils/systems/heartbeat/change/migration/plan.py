# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the migration of a pair.

The plan follows from which daemon runs where. So an interrupted run goes on, in either direction.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from .....catalogue.finding import Finding
from .....catalogue.rule import Gate
from .....pipeline.errors import raise_errors
from .....pipeline.plan import Plan, Step, Turn, format_table
from .....pipeline.planning.vips import describe_holders
from ...types import HeartbeatCluster, MigrationNode
from ..node_steps import plan_files, plan_metrics, plan_support_files
from ..phases import Migrate, MigrateBack, MigrateClean, Phase
from .node import LINUX_HA, OURS

Nodes = Mapping[str, MigrationNode]
FILES_NOT_LOADED = Gate(
    "files-not-loaded",
    "In a migration, a daemon has not loaded its files",
    "If keys, ports, links or timers have changed, both nodes take the VIPs",
)
_RELOAD_COMMANDS = {LINUX_HA: "systemctl restart heartbeat", OURS: "hbctl reload"}


def is_migration(cluster: HeartbeatCluster) -> bool:
    """Return whether this run is a migration. Once both nodes run our daemon, "forward" is an ordinary run."""
    direction = cluster.shared_params["migration"]
    if direction == "forward":
        return not all(node["is_done"] for node in _get_nodes(cluster).values())
    return bool(direction)


def plan_migration(cluster: HeartbeatCluster) -> Plan:
    """Return what the migration does. Raises ValidationError."""
    is_back = cluster.shared_params["migration"] == "back"
    nodes = _get_nodes(cluster)
    pending = [host for host, node in nodes.items() if not node["is_done"]]
    raise_errors(_check_pair(nodes))
    raise_errors(_check_health(nodes, is_rollback=is_back and len(pending) == 1))
    findings = _check_edited_files(nodes) if pending else []
    summary = _summarize(nodes)
    if not pending and not any(node["leftovers"] for node in nodes.values()):
        return Plan(report=f"Nothing to do. {summary}", ends_with_health=False)
    # A node without a daemon comes first, because the other one needs it in order to hand over.
    order = sorted(pending, key=lambda host: (bool(nodes[host]["daemon"]), len(nodes[host]["held"])))
    steps = list(_plan_turns(cluster, order, LINUX_HA if is_back else OURS))
    if is_back:
        return Plan(steps=[*steps, *_plan_cleanup(nodes)], report=summary, ends_with_health=False, findings=findings)
    for node in cluster.nodes.values():
        steps += plan_metrics(node)
    return Plan(steps=steps, report=f"{_format_conversion(nodes)}\n\n{summary}", findings=findings)


def _get_nodes(cluster: HeartbeatCluster) -> Nodes:
    """Return the migration state of each host. It is missing only after errors, which stop the run before the plan."""
    return {host: node for host, member in cluster.nodes.items() if (node := member.validation["migration"])}


def _summarize(nodes: Nodes) -> str:
    daemons = ", ".join(f"{host} runs {node['daemon'] or 'no'} heartbeat" for host, node in nodes.items())
    held = {host: _list_addresses(node, node["held"]) for host, node in nodes.items() if node["daemon"]}
    return f"{daemons}. {describe_holders(held)}"


def _check_pair(nodes: Nodes) -> list[str]:
    """Return why these hosts are not the two nodes of one cluster."""
    names = sorted(node["node"] for node in nodes.values())
    errors = [
        f"{host}: ha.cf has the nodes {', '.join(node['nodes'])}, and this play has {', '.join(names)}. "
        "A migration needs a cluster of two nodes, and both have to be up. Put exactly these into the inventory group, "
        "and run without --limit and heartbeat_absent_members"
        for host, node in nodes.items()
        if sorted(node["nodes"]) != names or len(names) != 2
    ]
    if errors:
        return errors
    first, second = (node["file_hashes"] for node in nodes.values())
    return [
        f"{file} differs between {' and '.join(nodes)}. Compare the two files with diff, and make them equal"
        + (". Only links, logging, respawn lines, fence devices and the watchdog may differ" if file == "ha.cf" else "")
        for file in first
        if first[file] != second[file]
    ]


def _check_health(nodes: Nodes, is_rollback: bool) -> list[str]:
    """Return why the pair cannot spare a node now. ``is_rollback``: a migration that is stuck half-way is undone."""
    running = {host: node for host, node in nodes.items() if node["daemon"]}
    if not running:
        return ["heartbeat runs on neither node. Start it first: systemctl start heartbeat"]
    if is_rollback:
        return []
    problems = [f"{host}: {problem}" for host, node in running.items() for problem in node["problems"]]
    if len(running) > 1:
        problems += [f"{host} does not see its peer as active" for host, node in nodes.items() if not node["sees_peer"]]
        first, second = (node["held"] for node in nodes.values())
        problems += [f"both nodes hold group {key}" for key in first if key in second]
    advice = "See 'cl_status rscstatus' and the log, and run this again when the pair is healthy"
    return [f"{problem}. {advice}" for problem in problems]


def _check_edited_files(nodes: Nodes) -> list[Finding]:
    """Return the files that a daemon has not loaded. With another key or port, both nodes take the VIPs."""
    return [
        FILES_NOT_LOADED.refuse(
            host,
            f"{', '.join(node['edited'])} changed after heartbeat had read it, so the two daemons might not hear each "
            "other",
            f"Run '{_RELOAD_COMMANDS[node['daemon']]}' there. Accept this only if keys, ports, links and timers are "
            "still the same",
            subject=host,
        )
        for host, node in nodes.items()
        if node["edited"]
    ]


def _list_addresses(node: MigrationNode, keys: Sequence[str]) -> list[str]:
    """Return the addresses of these groups, or the key of a group that has none."""
    return [name for group in node["groups"] if group["key"] in keys for name in group["addresses"] or [group["key"]]]


def _describe_move(node: MigrationNode, keys: Sequence[str], target: str) -> str:
    """Return what clients notice when these groups go to the target."""
    if not keys:
        return "nothing"
    services = [name for group in node["groups"] if group["key"] in keys for name in group["services"]]
    restarts = f"; restart of {', '.join(services)}" if services else ""
    return f"{', '.join(_list_addresses(node, keys))} handed over to {target}{restarts}"


def _plan_turns(cluster: HeartbeatCluster, order: Sequence[str], new_daemon: str) -> Iterator[Step]:
    """Yield the steps that replace the daemon of each of these hosts. The groups move with each turn."""
    nodes = _get_nodes(cluster)
    holders = {key: host for host, node in nodes.items() for key in node["held"]}
    for host in order:
        node = nodes[host]
        (peer,) = nodes.keys() - {host}
        turn = Turn(host)
        leaving = [key for key, holder in holders.items() if holder == host]
        returning = [
            group["key"] for group in node["groups"] if node["fails_back"] and group["preferred"] == node["node"]
        ]
        reason = "migration; auto_failback" if returning else "migration"
        clients = _describe_move(node, returning, host)
        start = Step(Phase.WRITE, host, f"start {new_daemon} heartbeat", reason, clients, turn=turn)
        if new_daemon == OURS:
            replacement = [*plan_support_files(cluster.nodes[host], turn), *plan_files(cluster.nodes[host], start)]
        else:
            units = MigrateBack(units=node["units"], unit_files=node["unit_files"])
            replacement = [replace(start, phase=Phase.MIGRATE_BACK, arguments=units)]

        arguments = Migrate(peer=peer, held=sorted(holders), timeout=cluster.nodes[host].params["settle_timeout"])
        # Without a daemon there is no row for a stop. The node still has to wait until its peer has settled.
        drain = replace(replacement[0], phase=Phase.MIGRATE_DRAIN, arguments=arguments)
        if node["daemon"]:
            action = f"stop {node['daemon']} heartbeat"
            drain = replace(drain, action=action, reason="migration", clients=_describe_move(node, leaving, peer))
        yield drain
        yield from replacement
        yield replace(start, phase=Phase.MIGRATE_WAIT, arguments=arguments)
        holders = {key: host if key in returning else peer for key in holders}


def _plan_cleanup(nodes: Nodes) -> Iterator[Step]:
    """Yield the steps that end the way back."""
    for host, node in nodes.items():
        if node["leftovers"]:
            arguments = MigrateClean(leftovers=node["leftovers"])
            yield Step(Phase.MIGRATE_CLEAN, host, f"remove {OURS} heartbeat", "migration", arguments=arguments)


def _format_conversion(nodes: Nodes) -> str:
    """Return a table with each line of the files as kept, mapped or dropped. A line of both nodes is shown once."""
    hosts_by_row: dict[tuple[str, int, str, str, str], list[str]] = {}
    for host, node in nodes.items():
        for entry in node["conversion"]:
            row = (entry["file"], entry["line"], entry["text"], entry["result"], entry["reason"])
            hosts_by_row.setdefault(row, []).append(host)
    rows = [
        ("both" if len(set(hosts)) > 1 else hosts[0], f"{file}:{line}", *rest)
        for (file, line, *rest), hosts in sorted(hosts_by_row.items(), key=lambda item: item[0][:2])
    ]
    return format_table([("node", "line", "directive", "result", "reason"), *rows])
