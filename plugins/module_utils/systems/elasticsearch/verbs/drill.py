# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes an Elasticsearch cluster for a drill. The holder is the elected master."""

from __future__ import annotations

import glob

from ....drill.probe.spec import Address, ProbeOptions
from ....drill.profile import Bound, ClientFile, Effect, Profile
from ....pipeline.errors import ValidationError, raise_errors
from ....pipeline.operations.drill import DrillQuery, format_timer
from ..config.generated import extract_password
from ..config.settings import ALLOCATION, HTTP_TLS, SECURITY, compute_full_disk_ms, get_http_port
from ..types import State

#: Milliseconds for an election, and to promote replicas. No setting limits them.
_ELECTION_MS = 3000
_PROMOTION_MS = 1500
#: A timer of the kernel can be late by an eighth.
_TIMER_SLACK = 1.125
#: A write that takes longer counts as lost.
_TIMEOUT_MS = 2000


def describe_drill(query: DrillQuery[State]) -> Profile:
    """Return the drill profile: the node to break, the probe, and the longest outages. Raises ValidationError."""
    names = {state["name"] for state in query.states.values()}
    raise_errors(
        f"{node} has several nodes, and a drill knows one on each host. Move the others to hosts of their own"
        for node, state in query.states.items()
        if not names.issuperset(state["neighbours"])
    )
    holder = next((node for node, state in query.states.items() if state["name"] == state["master"]), None)
    if holder is None:
        raise ValidationError(
            "The elected master is not among these nodes. Run the drill on all hosts of the Elasticsearch cluster"
        )
    raise_errors(
        f"{node}: {node_state['restart_error']}"
        for node, node_state in query.states.items()
        if node_state["restart_error"]
    )
    processes = {node: process for node, node_state in query.states.items() if (process := node_state["process"])}
    state = query.states[holder]
    limit = state["cluster_settings"].get(ALLOCATION, "all")
    if limit.lower() != "all":
        raise ValidationError(
            "Shard allocation is limited, so a node would not get its shards back after the drill. "
            f"Remove the cluster setting {ALLOCATION}: {limit}"
        )
    eligible = [node for node, node_state in query.states.items() if node_state["name"] in state["eligible"]]
    keepalive_ms = max(node_state["keepalive_ms"] for node_state in query.states.values())
    disk_ms = compute_full_disk_ms(state["settings"])
    disk_checks = format_timer("monitor.fs.health.refresh_interval + cluster.info.update.interval", disk_ms)
    promotion = Bound(_PROMOTION_MS, "replicas become primary shards")
    recovery = Bound(_PROMOTION_MS, "shards may be copied to the node that has returned")
    election = Bound(_ELECTION_MS + _PROMOTION_MS, "a new master is elected")
    files = {"ca_file": ClientFile(holder, state["ca_file"])} if state["ca_file"] else {}
    password = query.get_variable(holder, "elasticsearch_password")
    if password and state["settings"].get(SECURITY) != "false":
        files["password_file"] = ClientFile(text=password)
    elif state["secrets"]["is_password_used"] and state["settings"].get(SECURITY) != "false":
        files["password_file"] = ClientFile(holder, state["secrets"]["path"], extract=extract_password)
    first, *others = (
        Address(_find_address(node_state), get_http_port(node_state["settings"]))
        for node_state in query.states.values()
    )
    probe: ProbeOptions = {
        "name": "documents",
        "kind": "elasticsearch",
        "target": first.host,
        "port": first.port,
        "seeds": list(map(str, others)),
        "interval_ms": 200,
        "timeout_ms": _TIMEOUT_MS,
        "shards": min(len(query.states), 5),
        "tls": state["settings"].get(HTTP_TLS) == "true",
        "username": query.get_variable(holder, "elasticsearch_user") or "elastic",
    }
    probe.update({name: name for name in files})  # type: ignore[typeddict-item]
    warnings = []
    if any(state["only_copies"].values()):
        warnings.append("Indices without a replica cannot be used while their node is down.")
    if "password_file" in files and not probe["tls"]:
        warnings.append("Without TLS, a local user who takes the port of the stopped node gets the probe's password.")
    log_dir = query.get_variable(holder, "elasticsearch_log_dir") or "/var/log/elasticsearch"
    log_file = glob.escape(f"{log_dir}/{state['cluster_name'].replace('/', '')}.log")
    return Profile(
        summary=f"{holder} is the elected master.",
        holder=holder,
        standbys=[node for node in eligible if node != holder],
        units={
            node: processes[node]["unit"] if node in processes else f"{node_state['service_name']}.service"
            for node, node_state in query.states.items()
        },
        processes=processes,
        # The vendor's unit logs only into a file.
        log_files={node: [log_file] for node, node_state in query.states.items() if node_state["is_foreign"]},
        probes=[probe],
        limits={"documents": {"lost_writes": 0, "lost_protected_writes": 0}},
        # Each node has shards, so none is idle.
        bounds={
            node: {
                **dict.fromkeys((Effect.STOP, Effect.CRASH), election if node == holder else promotion),
                **compute_silence_bounds(state, keepalive_ms, is_master=node == holder),
                Effect.FULL_DISK: Bound(disk_ms + _PROMOTION_MS, f"indices are read-only meanwhile; {disk_checks}"),
                Effect.RETURN: recovery,
                Effect.REJOIN: recovery,
            }
            for node in query.states
        },
        files=files,
        bystanders=[node for node in query.states if node not in eligible],
        warning=" ".join(warnings),
    )


def compute_silence_bounds(master: State, keepalive_ms: int, *, is_master: bool) -> dict[Effect, Bound]:
    """Return what a frozen node and a silent machine may cost. TCP notices only the latter."""
    checks_ms = master["fault_detection_ms"]
    checks = format_timer("elasticsearch_fault_retries * (_fault_interval_ms + _fault_timeout_ms)", checks_ms)
    keepalive = format_timer("transport.tcp.keep_idle + keep_interval * keep_count", keepalive_ms)
    hang = Bound(checks_ms + _PROMOTION_MS, checks)
    closed = Bound(_TIMER_SLACK * keepalive_ms + _PROMOTION_MS, keepalive)
    if is_master:
        # Writes wait until the lost node is removed. For that, the checks of the new master have to fail, too.
        hang = Bound(
            master["longest_election_ms"] + hang.outage_ms,
            f"{checks}; a new master checks as long again, and may wait for elasticsearch_publish_timeout_ms",
        )
        closed = Bound(closed.outage_ms + _ELECTION_MS, f"{keepalive}, then a new master is elected")
    return {Effect.HANG: hang, Effect.SILENCE: min(hang, closed, key=lambda bound: bound.outage_ms)}


def _find_address(state: State) -> str:
    """Return an address at which the node listens for clients; if possible, one of its default interface."""
    listening = [endpoint["address"] for endpoint in state["endpoints"]]
    interfaces = [state["interfaces"].get(state["default_interface"], ()), *state["interfaces"].values()]
    addresses = [entry["address"] for entries in interfaces for entry in entries if entry["scope"] == "global"]
    return min(addresses, key=lambda address: address not in listening, default="")
