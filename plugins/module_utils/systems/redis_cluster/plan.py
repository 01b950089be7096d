# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the change of the whole cluster from the requests, states and trials of its nodes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from ..common.change import brief
from ..common.cluster import Cluster, Plan, Step, Told
from ..common.refusal import Refused
from . import health
from .instance.formats import format_of, reads
from .slots import SLOTS

#: HOST:PORT -> state and trial of that instance, with ``host``, ``port`` and the ``target`` server
Instances = Mapping[str, Told]


def plan(cluster: Cluster) -> Plan:
    """Return what the run does. Raises Refused with every reason against it."""
    request, preview = next(iter(cluster.requests.values())), next(iter(cluster.trials.values()))["preview"]
    if request["goal"] == "restore":
        return Plan([Step("cluster", "restore", request["backup_dir"])], ["load", "health"])
    if request["goal"] == "backup":
        return _backup(cluster, request["backup_dir"])
    every = _instances(cluster)
    changed = {name: one for name, one in every.items() if one["action"] != "none"}
    # replicas first: an old server can't follow a new one
    turns = sorted((name for name in every if every[name]["action"] == "restart"), key=lambda n: every[n]["is_master"])
    switched = {name: one for name, one in every.items() if "switch" in one}
    copies = _copies(cluster, every)
    _refuse(cluster, every, copies)

    way_back, is_cluster = _way_back(cluster, every), request["mode"] == "cluster"
    retired = {
        host: [port for port in one["retired"] if port in cluster.states[host]["ports"] and not one["goal"]]
        for host, one in cluster.requests.items()
    }
    steps = [Step("all", "take snapshots", "for the way back")] if way_back else []
    for host, trial in cluster.trials.items():
        steps += [Step(host, "install", f"{trial['server']} is not installed")] if not trial["is_installed"] else []
        steps += [Step(host, "prepare", brief(trial["prepare"]))] if trial["prepare"] else []
    if switched:
        closed = ", ".join(sorted({port for one in switched.values() for port in one["closed"]}))
        notice = f"no new connections as before on port {closed}" if closed else "nothing"
        steps.append(Step("all", "switch TLS, all at once", "the cluster bus speaks one protocol", notice))
    steps += [Step(name, "set its data aside", f"it is a copy of {other}") for name, other in copies.items()]
    steps += [Step(name, one["action"], brief(one["reasons"])) for name, one in changed.items() if name not in turns]
    # the preview takes an instance that does not listen on its wanted port for a new one
    if switched or any(one["action"] == "start" and (one["id"] or one.get("format")) for one in every.values()):
        steps += [Step("cluster", "repair", "if that is needed then")] if is_cluster else []
    else:
        steps += [Step("cluster", "change", sentence) for sentence in preview["steps"]]
    steps += [_restart(request, name, every[name]) for name in turns]
    steps += [Step(f"{host}:{port}", "stop", "it leaves") for host, ports in retired.items() for port in ports]

    is_well = not preview["problems"] and not health.complaints(cluster.states, list(cluster.requests))
    installs = not all(trial["is_installed"] for trial in cluster.trials.values())
    tasks = {
        "snapshot": way_back,
        "install": installs,
        "prepare": any(trial["prepare"] for trial in cluster.trials.values()),
        "switch": switched,
        "apply": changed,
        "form": is_cluster and request["goal"] != "verify" and (steps or preview["refusals"] or not is_well),
        "restart": turns,
        "retire": any(retired.values()),
        "health": steps or not is_well or not is_cluster,
    }
    details = {
        "turns": [{"name": name, "host": every[name]["host"], "port": every[name]["port"]} for name in turns],
        "hands_over": is_cluster and int(request["replicas"]) > 0,
        "switch": [
            {"name": name, "node": one["host"], "port": one["port"], **one["switch"]} for name, one in switched.items()
        ],
        "actions": {
            host: {
                one["port"]: "reset" if name in copies else one["action"]
                for name, one in changed.items()
                if one["host"] == host
            }
            for host in cluster.requests
        },
        "retired": retired,
    }
    warnings = [*request["warnings"], *preview["unfinished"], *preview["concerns"]]
    warnings += [f"The run stops if this is still so at its turn: {sentence}" for sentence in preview["refusals"]]
    known = [f"{host}:{port}" for host, one in cluster.requests.items() for port in one["retired"]]
    warnings += [
        f"redis_cluster_leaving: {name} is not in this run" for name in request["leaving"] if name not in known
    ]
    if preview["steps"] and not is_well and any(state["running"] for state in cluster.states.values()):
        warnings.append("The cluster is planned again after these steps. More steps may follow, such as moves of slots")
        warnings += ["lose_data is allowed: keys without a running copy are lost"] * ("lose_data" in request["allow"])
    report = health.summary(cluster.states) if request["goal"] == "verify" and is_well else way_back
    return Plan(steps, [name for name, is_needed in tasks.items() if is_needed], warnings, details, report)


def _backup(cluster: Cluster, folder: str) -> Plan:
    """A cluster that is not healthy needs its backup most, so only all slots are asked for."""
    every = {
        f"{host}:{port}": one for host, state in cluster.states.items() for port, one in state["instances"].items()
    }
    shards = [
        {"master": name, "slots": one["slots"], "ranges": one["ranges"]} for name, one in every.items() if one["slots"]
    ]
    served = sum(shard["slots"] for shard in shards)
    if served != SLOTS:
        raise Refused(f"The running masters have {served} slots, not {SLOTS}. Run the playbook redis_cluster_fix first")
    steps = [Step(shard["master"], "take a snapshot", f"backup to {folder}") for shard in shards]
    return Plan(steps, ["fetch", "health"], details={"shards": shards})


def _instances(cluster: Cluster) -> Instances:
    return {
        f"{host}:{port}": {
            # it may have started since its state was read
            "is_master": False,
            "server": "",
            **cluster.states[host]["instances"][port],
            **one,
            "host": host,
            "port": port,
            "target": trial["server"],
        }
        for host, trial in cluster.trials.items()
        for port, one in trial["instances"].items()
    }


def _copies(cluster: Cluster, every: Instances) -> dict[str, str]:
    """Instances that would start with the identity of another one -> that one. A running copy is the repair's."""
    first: dict[str, str] = {}
    at_home = {name for name, one in every.items() if one["known_at"] == cluster.requests[one["host"]]["address"]}
    for name in sorted(every, key=lambda name: (name not in at_home, every[name]["action"] == "start")):
        first.setdefault(every[name]["id"], name)
    starting = {name: one["id"] for name, one in every.items() if one["id"] and one["action"] == "start"}
    return {name: first[identity] for name, identity in starting.items() if first[identity] != name}


def _refuse(cluster: Cluster, every: Instances, copies: Mapping[str, str]) -> None:
    request, preview = next(iter(cluster.requests.values())), next(iter(cluster.trials.values()))["preview"]
    found: dict[str, list[str]] = {}
    for name, one in every.items():
        unsafe = [] if request["allow_unsafe_change"] else [*one["unsafe"], *_unsafe(request, one)]
        accept = [f"{sentence}. To accept this, set redis_cluster_allow_unsafe_change=true" for sentence in unsafe]
        for sentence in [*one["refusals"], *_impossible(request, one, copies.get(name, ""))] or accept:
            found.setdefault(sentence, []).append(name)
    refusals = [f"{', '.join(names)}: {sentence}" for sentence, names in found.items()]
    refusals += [
        f"{name} would start empty or with an old snapshot, and its replica would copy that and lose its keys. First "
        f"run redis_cluster_fix on the other members, with {one['host']} in redis_cluster_absent_members and "
        "redis_cluster_allow: [takeover]. Or send CLUSTER FAILOVER TAKEOVER to the replica"
        for name, one in every.items()
        if name in preview.get("awaited", ()) and one["action"] == "start" and "lose_data" not in request["allow"]
        if name in copies or not one.get("has_log")
    ]
    refusals += [
        f"{host}: {cluster.drafts[host]['instances']['draft']['own_unit']} runs here, with data that this role does "
        "not manage. Stop and disable it, or run the cluster on another machine"
        for host, trial in cluster.trials.items()
        if trial["is_foreign"]
    ]
    seen = [sum(one["reachable"] for one in state.get("nodes", {}).values()) for state in cluster.states.values()]
    switches = any("switch" in one for one in every.values())
    if switches and max(seen) > sum(bool(one["server"]) for one in every.values()):
        refusals.append(
            "A change of TLS would cut off running members of the cluster that are not in this run, or that are to "
            "leave. Remove them in a run before, or declare them"
        )
    # In an outage the cluster may look different after the starts, so the repair decides then.
    if not switches and not any(state["cluster_problems"] for state in cluster.states.values()):
        refusals += preview["refusals"] if any(state["running"] for state in cluster.states.values()) else []
    if refusals:
        raise Refused(*refusals)


def _impossible(request: Told, one: Told, original: str) -> Iterator[str]:
    number = one.get("format") or format_of(one["server"])
    if one["action"] in ("start", "restart") and not reads(one["target"], number):
        yield (
            f"{one['target']} can neither load nor replicate the data of {one['server'] or 'this instance'} (RDB "
            f"format {number}). Set redis_cluster_flavour and the version back. To undo an upgrade, see "
            "'Go back' in docs/roles/redis_cluster.md"
        )
    if original and "reset_copy" not in request["allow"]:
        yield (
            f"its nodes.conf is a copy of that of {original}, so both would have one identity. "
            "To set its data aside and start it empty, add reset_copy to redis_cluster_allow"
        )
    if request["goal"] and (one["action"] == "restart" or "switch" in one):
        yield f"the variables ask for a restart ({brief(one['reasons'])}). Run the playbook redis_cluster instead"


def _unsafe(request: Told, one: Told) -> Iterator[str]:
    if one.get("locked_out"):
        yield (
            f"the change of TLS would lock out the clients at {', '.join(one['locked_out'])}. To give them time to "
            "move, offer both: set redis_cluster_tls_port_offset and redis_cluster_keep_clear_port=true"
        )
    if one["action"] in ("start", "restart") and one["is_master"]:
        hands_over = one["action"] == "restart" and not _is_alone(request)
        if not hands_over and one["is_volatile"]:
            yield "it has to restart without a failover, and loses its keys: it has no log of writes and no save points"
        elif hands_over and one["slots"] and not one["replicas"] and request["absent_members"]:
            yield "it has to restart, but no replica can take over. Bring the absent members back first"


def _is_alone(request: Told) -> bool:
    return bool(request["mode"] != "cluster" or not int(request["replicas"]))


def _restart(request: Told, name: str, one: Told) -> Step:
    if not one["is_master"]:
        return Step(name, "restart", brief(one["reasons"]))
    if _is_alone(request) or (request["absent_members"] and not one["replicas"]):
        return Step(name, "restart", brief(one["reasons"]), "no answers until it is back")
    return Step(name, "fail over, restart", brief(one["reasons"]), "they reconnect")


def _way_back(cluster: Cluster, every: Instances) -> str:
    """What to do if the change has to be undone; empty for a change that needs no snapshot."""
    running = [one for one in every.values() if one["server"]]
    kinds = {text: (text.split()[0], format_of(text)) for one in running for text in (one["server"], one["target"])}
    old = [one for one in running if kinds[one["server"]] != kinds[one["target"]]]
    folder = next(iter(cluster.drafts.values()))["instances"]["draft"]["way_back"]
    if old:
        earlier = " If an earlier run began this change, use its folder." if len(old) < len(running) else ""
        return (
            f"The way back: {old[0]['server']} may not read what {old[0]['target']} writes, so snapshots are taken "
            "first.\nRun \"systemctl stop 'steadfast-redis@*'\" on all members. Then run this playbook with the former "
            f"variables and\nredis_cluster_data_dir={folder}. Later writes are lost.{earlier}"
        )
    if any("switch" in one for one in running):
        return (
            "The way back: run this playbook with the former redis_cluster_is_tls_enabled and "
            f"redis_cluster_keep_clear_port.\nSnapshots are taken first, in {folder}."
        )
    return ""
