# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a Redis Cluster for a drill. The holder is the node with the master of slot 0."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import partial
from typing import Optional

from ....drill.probe.spec import Address, ProbeOptions
from ....drill.profile import Bound, ClientFile, Effect, ModuleCall, Profile
from ....pipeline.errors import ValidationError
from ....pipeline.operations.drill import DrillQuery, format_timer
from ..config.facts import ClusterReport
from ..config.hosts import UNKNOWN_START
from ..read.client_files import extract_value, split_path
from ..types import InstanceState, State

#: A replica waits up to a second before it asks for votes (Redis Cluster specification); the rest is gossip.
_ELECTION_MS = 2000
#: A write that takes longer counts as lost. A client has to learn of a new master within this time.
_TIMEOUT_MS = 1000
_HANDOVER = Bound(500)
#: until the watcher of a master acts on a full disk
_DISK_CHECK_MS = 3000
_MAX_PROBED_SHARDS = 8
#: The instances of the packages log into files.
_PACKAGE_LOGS = ("/var/log/redis/*.log", "/var/log/valkey/*.log")


def describe_drill(query: DrillQuery[State]) -> Profile:
    """Return the drill profile: the node to break, the probes, and the longest outages. Raises ValidationError."""
    instances = {
        instance["id"]: (node, instance)
        for node, state in query.states.items()
        for instance in state["instances"].values()
    }
    holders = [(node, instance) for node, instance in instances.values() if instance["has_slot_0"]]
    cluster = query.states[holders[0][0]]["cluster"] if holders else None
    if cluster is None:
        raise ValidationError(
            "The drill found no Redis master that serves slot 0. Run the playbook redis_cluster first"
        )
    for node, instance in instances.values():
        if instance["is_foreign"] and not (instance["unit"] or instance["process"]):
            raise ValidationError(f"An instance on {node}: {UNKNOWN_START}")
    holder, master = holders[0]
    shard = next(shard for shard in cluster["shards"] if cluster["nodes"][shard["master"]]["id"] == master["id"])
    ids = [cluster["nodes"][name]["id"] for name in shard["replicas"]]
    replicas = dict(instances[replica] for replica in ids if replica in instances)
    timeout_ms = master["node_timeout_ms"]
    # A ping is sent after half of the timeout without an answer, and the timeout counts from that ping.
    loss = Bound(
        1.5 * timeout_ms + _ELECTION_MS,
        f"{format_timer('redis_cluster_node_timeout', timeout_ms)}, then a replica is elected",
    )
    probes = _list_probes(cluster, master)
    targets = dict([*instances.values(), *replicas.items(), (holder, master)])
    return Profile(
        summary=f"{holder} has the master of slot 0.",
        holder=holder,
        standbys=[node for node in replicas if node != holder],
        units={
            node: instance["process"]["unit"] if instance["process"] else instance["unit"]
            for node, instance in targets.items()
        },
        processes={node: instance["process"] for node, instance in targets.items() if instance["process"]},
        is_one_machine=list(query.states) == list(replicas) == [holder],
        restart_risk="instances share their data files, so a master that returns before a failover loads other keys"
        if any(instance["shares_files"] for instance in targets.values())
        else "",
        journals=["--unit=steadfast-redis*", "--unit=redis*", "--unit=valkey*"],
        log_files={node: _PACKAGE_LOGS for node, instance in instances.values() if instance["is_foreign"]},
        probes=probes,
        limits={probe["name"]: {"lost_protected_writes": 0} for probe in probes},
        bounds={node: compute_bounds(state, targets.get(node), loss) for node, state in query.states.items()},
        files={name: _describe_file(holder, path) for name, path in master["client_files"].items()},
        bystanders=[node for node in query.states if node not in (holder, *replicas)],
        warning="When a master is lost, so are its last writes that WAIT has not confirmed.",
        restore=_build_failback_call(cluster, query.states),
    )


def compute_bounds(state: State, target: Optional[InstanceState], loss: Bound) -> dict[Effect, Bound]:
    """Return what each fault of a node may cost. ``target`` is the instance that a fault of one unit hits."""
    bounds = {**dict.fromkeys(Effect, loss), Effect.RETURN: _HANDOVER, Effect.REJOIN: _HANDOVER}
    # The probes go on until the others have noticed the stop.
    planned = Bound(_HANDOVER.outage_ms, "the master hands over before it stops", delay_ms=loss.outage_ms)
    if target and not target["slots"]:
        bounds.update({Effect.STOP: _HANDOVER, Effect.CRASH: _HANDOVER})
    elif target and _can_hand_over(target, ()):
        bounds[Effect.STOP] = planned
    instances = state["instances"].values()
    ids = [instance["id"] for instance in instances]
    if all(_can_hand_over(instance, ids) for instance in instances if instance["slots"]):
        bounds[Effect.REBOOT] = planned
        bounds[Effect.FULL_DISK] = Bound(
            _DISK_CHECK_MS + loss.outage_ms, "a master that cannot save hands over, or ends"
        )
    return bounds


def _can_hand_over(master: InstanceState, lost_ids: Collection[str]) -> bool:
    return master["hands_over"] and any(
        not (member["is_master"] or member["is_failing"] or member["refuses_failover"] or member["id"] in lost_ids)
        for member in master["shard"]
    )


def _describe_file(node: str, path: str) -> ClientFile:
    file, directive = split_path(path)
    return ClientFile(node, file, extract=partial(extract_value, directive))


def _list_probes(cluster: ClusterReport, master: InstanceState) -> list[ProbeOptions]:
    """Return one write probe for each shard, because the other shards may go on serving while one is down."""
    first, *others = (Address(instance["host"], instance["port"]) for instance in cluster["nodes"].values())
    slots = sorted(
        int(shard["ranges"].replace("-", " ").replace(",", " ").split()[0])
        for shard in cluster["shards"]
        if shard["slots"]
    )
    common: ProbeOptions = {
        "kind": "redis",
        "target": first.host,
        "port": first.port,
        "seeds": list(map(str, others)),
        "interval_ms": 50,
        "timeout_ms": _TIMEOUT_MS,
        "workers": 24,
        "wait": 1,
        "tls": "ca_file" in master["client_files"] or "cert_file" in master["client_files"],
    }
    common.update({name: name for name in master["client_files"]})  # type: ignore[typeddict-item]
    return [
        {**common, "name": f"shard-{number}", "slot": slot} for number, slot in enumerate(slots[:_MAX_PROBED_SHARDS], 1)
    ]


def _build_failback_call(cluster: ClusterReport, states: Mapping[str, State]) -> ModuleCall:
    """Return the module call that makes the present masters the masters again after a drill.

    No watcher fails back during a drill. With two of three masters on one node, the next fault would stop the cluster.
    """
    node = next(node for node, state in states.items() if state["instances"])
    instances = list(states[node]["instances"].values())
    files = instances[0]["client_files"]
    # The password of this node goes only to the members that this node knows.
    cluster = states[node]["cluster"] or cluster
    tls = {name: path for name, path in files.items() if name != "password_file"}
    masters = sorted(shard["master"] for shard in cluster["shards"] if shard["slots"])
    return ModuleCall(
        node,
        "redis_cluster",
        {
            "state": "failover",
            "targets": masters,
            "target_role": "master",
            "nodes": [
                {"name": name, "host": instance["host"], "port": instance["port"]}
                for name, instance in sorted(cluster["nodes"].items())
            ],
            "masters": len(masters),
            "anti_affinity": "preferred",
            "password_file": files.get("password_file"),
            "tls": tls or None,
            "service_users": sorted({instance["user"] for instance in instances}),
        },
    )
