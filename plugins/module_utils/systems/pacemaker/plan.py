# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the change of the whole cluster from the drafts, states and trials of its nodes: who does what, and when."""

from __future__ import annotations

from collections.abc import Iterator

from ..common.change import brief
from ..common.cluster import Cluster, Plan, Step
from ..common.refusal import Refused
from . import health
from .corosync_syntax import keys_of
from .gates import GATES, Change

#: steps in their order, and the task files of those that have none of their own
ORDER = (
    "prepare",
    "certificate",
    "leave",
    "reset",
    "hold",
    "stop",
    "write",
    "reload",
    "start",
    "in_turn",
    "release",
    "cib",
    "pcs",
)
_FILES = dict.fromkeys(("stop", "write", "reload"), "corosync")
#: a step, and its row in the printed plan
Row = tuple[str, Step]


def plan(cluster: Cluster) -> Plan:
    """Return what the run does. Raises Refused with every reason against it."""
    speaker = next(iter(cluster.drafts.values()))["speaker"]
    is_together = any(draft["action"] == "together" for draft in cluster.drafts.values())
    turns = _turns(cluster, is_together)
    is_restart = is_together or any("corosync" in units for units in turns.values())
    change = Change(cluster, cluster.drafts[speaker], cluster.states[speaker], is_restart)
    refusals = [f"{host}: {said}" for host, trial in cluster.trials.items() for said in trial["objections"]]
    refusals += [sentence for gate in GATES for sentence in gate(change)]
    if refusals:
        raise Refused(*refusals)
    rows = [row for host in cluster.drafts for row in _of_node(cluster, host, is_together)]
    for host, units in turns.items():
        why = brief(cluster.trials[host]["upgrades"] + cluster.trials[host]["restart"]) or "its settings change"
        rows.append(("in_turn", Step(host, f"restart {', '.join(units)}", why)))
    rows += _of_cluster(change, is_together or bool(turns))
    rows.sort(key=lambda row: ORDER.index(row[0]))
    hosts = {task: [step.node for name, step in rows if name == task] for task in ORDER}
    # a node that has joined gets its attributes, and an agent that was just installed recommends operations
    implied = {"start": hosts["reload"] or hosts["release"], "cib": hosts["start"] or hosts["prepare"]}
    tasks = list(dict.fromkeys(_FILES.get(task, task) for task in ORDER if hosts[task] or implied.get(task)))
    tasks += ["health"] if tasks or health.complaints(cluster.states, list(cluster.requests)) else []
    joined = {"expected_nodes": list(change.draft["present"]), "tolerates": list(health.KINDS)}
    details = {
        "hosts": hosts,
        "joined": joined,
        "turns": turns,
        "order": list(turns),
        "hooks": {"act": "restart.yml"},
        "gates": dict.fromkeys(turns, joined),
    }
    report = ""
    if cluster.trials[speaker]["undeclared"]:
        report = "" if tasks else f"Nothing to do. {health.summary(cluster.states)}\n"
        report += f"Not declared, and left alone: {', '.join(cluster.trials[speaker]['undeclared'])}."
    return Plan([step for _task, step in rows], tasks, list(_warnings(change, is_together)), details, report)


def _turns(cluster: Cluster, is_together: bool) -> dict[str, list[str]]:
    """Host -> the units that restart in its turn. The coordinator comes last, so that it is elected once."""
    turns = {}
    for host in sorted(
        cluster.drafts, key=lambda host: cluster.states[host]["dc"] == cluster.requests[host]["node_name"]
    ):
        draft, trial = cluster.drafts[host], cluster.trials[host]
        if trial["upgrades"]:
            turns[host] = draft["units"]
        elif not is_together and draft["action"] != "start":
            is_outdated = draft["restarts_device"] or (
                trial["certificate"] and cluster.states[host]["units"]["corosync-qdevice"]["pid"]
            )
            turns[host] = (["corosync-qdevice"] if is_outdated else []) + (["pacemaker"] if trial["restart"] else [])
    return {host: units for host, units in turns.items() if units}


def _of_node(cluster: Cluster, host: str, is_together: bool) -> Iterator[Row]:
    draft, trial, state = cluster.drafts[host], cluster.trials[host], cluster.states[host]
    why = brief(draft["reasons"])
    if trial["missing"]:
        yield "prepare", Step(host, "install", ", ".join(trial["missing"]))
    if trial["certificate"]:
        yield "certificate", Step(host, "get a certificate from qnetd", trial["certificate"])
    if draft["is_stopped"]:
        does = "stop, and set its files aside" if draft["reset"] else "stop"
        held = ", ".join(health.held_by(state, state["host_name"]))
        yield (
            "reset",
            Step(host, does, draft["reset"] or "it has missed a change", f"{held} stops" if held else "nothing"),
        )
    if is_together and draft["action"] != "start":
        yield "stop", Step(host, "stop corosync, all at once", "a reload cannot make this change")
    if draft["action"] != "none":
        yield "write", Step(host, "write corosync.conf", why)
    if is_together or draft["action"] == "start":
        yield "start", Step(host, "start", "corosync is stopped")
    elif draft["services"] or (trial["environment"] and not trial["restart"]):
        yield "start", Step(host, "set up the services", brief(draft["services"] + trial["environment"]))
    if trial["pcs"]:
        yield "pcs", Step(host, "set up pcs", trial["pcs"])


def _of_cluster(change: Change, restarts: bool) -> Iterator[Row]:
    cluster, speaker = change.cluster, change.draft["speaker"]
    for name, host in change.draft["departed"].items():
        held = ", ".join(health.held_by(change.state, name))
        if change.state["nodes"].get(name, {}).get("online") or (
            host and host == cluster.requests[speaker]["removed_member"]
        ):
            yield (
                "leave",
                Step(
                    host,
                    "stop, and set its files aside",
                    "it is no member any more",
                    f"{held} moves" if held else "nothing",
                ),
            )
        yield "cib", Step(speaker, f"remove {name} from the CIB", "it is no member any more")
    actions = {host: draft["action"] for host, draft in cluster.drafts.items()}
    reloads = [host for host, action in actions.items() if action == "reload" and "together" not in actions.values()]
    # one reload reaches a whole partition
    for host in reloads[:1] if change.state["corosync"]["quorate"] else reloads:
        yield "reload", Step(host, "reload corosync on all nodes", "corosync.conf changes")
    is_short = reloads and not change.has_quorum(keys_of(change.draft["content"]), change.ids(only_running=True))
    kept = [host for host in actions if not cluster.drafts[host]["reset"]]
    running = [host for host in kept if cluster.states[host]["running"] and actions[host] != "start"]
    # one node of each partition
    holders = {cluster.states[host]["dc"] or host: host for host in sorted(running, key=lambda host: host == speaker)}
    is_held = bool(holders and (restarts or is_short))
    for host in holders.values() if is_held else ():
        yield "hold", Step(host, "enable maintenance mode", "resources run on, without failover")
    if is_held or any(cluster.states[host]["cib"].get("is_held") for host in kept):
        yield (
            "release",
            Step(
                speaker,
                "disable maintenance mode",
                "all nodes are back" if is_held else "an interrupted run has left it on",
            ),
        )
    trial = cluster.trials[speaker]
    for sentence in trial["changes"]:
        yield "cib", Step(speaker, "change the CIB", sentence, "see below" if trial["moves"] else "nothing")
    for sentence in trial["moves"]:
        yield "cib", Step(speaker, "wait for the cluster", "the CIB changes", sentence)


def _warnings(change: Change, is_together: bool) -> Iterator[str]:
    for host, request in change.cluster.requests.items():
        name, host_name = request["node_name"], change.cluster.states[host]["host_name"]
        former = change.state["cib"].get("nodes", {}).get(str(change.cluster.drafts[host]["id"]), name)
        if former != name and not change.draft["reset"]:
            yield f"{former} is renamed to {name}. Check that your fence devices and agents know the new name"
        if host_name != name:
            yield (
                f"{host}: the node name is {name}, but the host name is {host_name}. Some agents need both equal. "
                "Set pacemaker_node_name, or node_manage_hostname=true"
            )
    for host in change.cluster.members:
        if is_together and host not in change.cluster.requests:
            yield f"{host} is absent. The restarted cluster will fence it. Run this again when it is back"
