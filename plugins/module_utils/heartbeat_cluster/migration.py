# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the migration of a pair from Linux-HA heartbeat to our daemon, or back.

The plan follows from which daemon runs where, so a run that was interrupted goes on, in either direction.
"""

from __future__ import annotations

from collections.abc import Mapping

from ..common.change import collected
from ..common.cluster import Cluster, Plan, Step, Told, aligned, who_holds
from ..common.refusal import Refused
from .health import served
from .migrant import LINUX_HA, OURS

#: host -> ``migration`` of its trial
Nodes = Mapping[str, Told]
_RELOAD = {LINUX_HA: "systemctl restart heartbeat", OURS: "hbctl reload"}


def is_due(cluster: Cluster) -> bool:
    """Tell whether this run is a migration. Once both nodes run our daemon, "forward" is a usual run of the role."""
    direction = next(iter(cluster.requests.values()))["migration"]
    if direction == "forward":
        return not all(trial["migration"].get("is_done") for trial in cluster.trials.values())
    return bool(direction)


def plan(cluster: Cluster) -> Plan:
    """Return what the migration does. Raises Refused.

    ``details`` also has each node's ``peer``, and keys of the groups that are ``held``.
    """
    request = next(iter(cluster.requests.values()))
    is_back = request["migration"] == "back"
    nodes = {host: trial["migration"] for host, trial in cluster.trials.items()}
    pending = [host for host, node in nodes.items() if not node.get("is_done")]
    # what only our daemon objects to must not block the way back
    refusals = [
        f"{host}: {said}"
        for host, node in nodes.items()
        for said in ([] if is_back and node else cluster.trials[host]["objections"]) + node.get("objections", [])
    ]
    refusals = refusals or _no_pair(nodes) or _unwell(nodes, is_rescue=is_back and len(pending) == 1)
    if not refusals and pending and not request["allow_unsafe_change"]:
        refusals = _edited(nodes)
    if refusals:
        raise Refused(*refusals)
    now = _now(nodes)
    cleaning = [
        Step(host, f"remove {OURS} heartbeat", "migration") for host, node in nodes.items() if node["leftovers"]
    ]
    if not pending and not cleaning:
        return Plan(report=f"Nothing to do. {now}")
    # A node without a daemon comes first: the other one needs it to hand over.
    order = sorted(pending, key=lambda host: (bool(nodes[host]["daemon"]), len(nodes[host]["held"])))
    peers = dict(zip(nodes, reversed(list(nodes))))
    hooks = {
        "drain": "migrate_drain.yml",
        "gate": "migrate_gate.yml",
        **({"act": "migrate_back.yml"} if is_back else {}),
    }
    keys = sorted({key for node in nodes.values() for key in node["held"]})
    details = {"order": order, "hooks": hooks, "starts_in_order": False, "peer": peers, "held": keys}
    if is_back:
        return Plan(
            _steps(nodes, order, peers, LINUX_HA) + cleaning, ["in_turn", "migrate_clean"], details=details, report=now
        )
    tasks = ["in_turn", *(["metrics"] if collected(cluster, "metrics") else []), "health"]
    warnings = collected(cluster, "warnings_found")
    return Plan(_steps(nodes, order, peers, OURS), tasks, warnings, details, f"{_report(nodes)}\n\n{now}")


def _now(nodes: Nodes) -> str:
    runs = ", ".join(f"{host} runs {node['daemon'] or 'no'} heartbeat" for host, node in nodes.items())
    held = {host: _served(node, node["held"]) for host, node in nodes.items() if node["daemon"]}
    return f"{runs}. {who_holds(held)}"


def _no_pair(nodes: Nodes) -> list[str]:
    """Why these hosts are not the two nodes of one cluster."""
    names = sorted(node["node"] for node in nodes.values())
    found = [
        f"{host}: ha.cf has the nodes {', '.join(node['nodes'])}, and this play has {', '.join(names)}. "
        "A migration needs a cluster of two nodes, and both have to be up. Put exactly these into the inventory group, "
        "and run without --limit and heartbeat_absent_members"
        for host, node in nodes.items()
        if sorted(node["nodes"]) != names or len(names) != 2
    ]
    if found:
        return found
    first, second = (node["file_hashes"] for node in nodes.values())
    return [
        f"{file} differs between {' and '.join(nodes)}. Compare the two files with diff, and make them equal"
        + (". Only links, logging, respawn lines, fence devices and the watchdog may differ" if file == "ha.cf" else "")
        for file in first
        if first[file] != second[file]
    ]


def _unwell(nodes: Nodes, is_rescue: bool) -> list[str]:
    """Why the pair cannot spare a node now. ``is_rescue``: a migration that got stuck half-way is undone."""
    running = {host: node for host, node in nodes.items() if node["daemon"]}
    if not running:
        return ["heartbeat runs on neither node. Start it first: systemctl start heartbeat"]
    if is_rescue:
        return []
    found = [f"{host}: {said}" for host, node in running.items() for said in node["problems"]]
    if len(running) > 1:
        found += [f"{host} does not see its peer as active" for host, node in nodes.items() if not node["sees_peer"]]
        first, second = (node["held"] for node in nodes.values())
        found += [f"both nodes hold group {key}" for key in first if key in second]
    return [
        f"{said}. See 'cl_status rscstatus' and the log, and run this again when the pair is well" for said in found
    ]


def _edited(nodes: Nodes) -> list[str]:
    """With another key or port than the running daemon has, the new one would be deaf, and take the addresses."""
    return [
        f"{host}: {', '.join(node['edited'])} changed after heartbeat had read it, so the two daemons might not hear "
        f"each other. Run '{_RELOAD[node['daemon']]}' there. If keys, ports, links and timers are still the same, you "
        "can set heartbeat_allow_unsafe_change=true instead"
        for host, node in nodes.items()
        if node["edited"]
    ]


def _served(node: Told, keys: list[str]) -> list[str]:
    return [name for group in node["groups"] if group["key"] in keys for name in served(group)]


def _moves(node: Told, keys: list[str], target: str) -> str:
    """What clients notice when these groups go to the target."""
    if not keys:
        return "nothing"
    services = [name for group in node["groups"] if group["key"] in keys for name in group["services"]]
    restarts = f"; restart of {', '.join(services)}" if services else ""
    return f"{', '.join(_served(node, keys))} handed over to {target}{restarts}"


def _steps(nodes: Nodes, order: list[str], peers: Mapping[str, str], daemon: str) -> list[Step]:
    holders = {key: host for host, node in nodes.items() for key in node["held"]}
    steps = []
    for host in order:
        node, peer = nodes[host], peers[host]
        given = [key for key, holder in holders.items() if holder == host]
        own = [group["key"] for group in node["groups"] if node["fails_back"] and group["preferred"] == node["node"]]
        if node["daemon"]:
            steps.append(Step(host, f"stop {node['daemon']} heartbeat", "migration", _moves(node, given, peer)))
        why = "migration; auto_failback" if own else "migration"
        steps.append(Step(host, f"start {daemon} heartbeat", why, _moves(node, own, host)))
        holders = {key: host if key in own else peer for key in holders}
    return steps


def _report(nodes: Nodes) -> str:
    """Each line of the files as kept, mapped or dropped. What both nodes have is shown once."""
    hosts: dict[tuple[str, int, str, str, str], list[str]] = {}
    for host, node in nodes.items():
        for fate in node["fates"]:
            row = (fate["file"], fate["line"], fate["text"], fate["verdict"], fate["reason"])
            hosts.setdefault(row, []).append(host)
    rows = [
        ("both" if len(set(hosts[row])) > 1 else hosts[row][0], f"{row[0]}:{row[1]}", *row[2:])
        for row in sorted(hosts, key=lambda row: row[:2])
    ]
    return aligned([("node", "line", "directive", "result", "reason"), *rows])
