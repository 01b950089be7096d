# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides from nodes and data directories whether a cluster exists. In doubt, no new cluster is formed."""

from __future__ import annotations

from collections.abc import Mapping

from ....pipeline.errors import ValidationError, suggest
from ..config.schema import WIPE
from ..read.identity import UNKNOWN
from ..types import ElasticsearchCluster, Identity, State


def find_wiped_host(cluster: ElasticsearchCluster, consent: str) -> str:
    """Return the host whose data is to be removed, or ''. Raises ValidationError.

    The consent names the node id, so it fits only once. A node that is in the cluster of the others keeps its data.
    """
    match = WIPE.fullmatch(consent)
    if not match:
        return ""
    host, node_id = match.groups()
    if host not in cluster.nodes:
        raise ValidationError(f"elasticsearch_wipe_data: this run has no member {suggest(host, cluster.states)}")
    others = [state["cluster_uuid"] for other, state in cluster.states.items() if other != host and state["master"]]
    identity = cluster.nodes[host].validation["identity"]
    wiped_state = cluster.nodes[host].state
    # the copy of a cluster's only voter elects itself, with the same UUID
    is_seen = any(wiped_state["name"] in state["members"] for other, state in cluster.states.items() if other != host)
    if not identity or (is_seen and wiped_state["cluster_uuid"] == max(others, key=others.count, default=None)):
        return ""
    if node_id is None:
        raise ValidationError(
            "elasticsearch_wipe_data lacks the node id. To confirm, add the id: "
            f"'lose the data of {host}, {identity['node_id']}'"
        )
    if node_id == identity["node_id"] and not others and len(cluster.members) > 1:
        raise ValidationError(
            f"elasticsearch_wipe_data: no other node has a master, so the data of {host} may be needed. "
            "Start the other nodes first"
        )
    return host if node_id == identity["node_id"] else ""


def is_new_cluster(cluster: ElasticsearchCluster, wipe: str, voters: Mapping[str, str]) -> bool:
    """Return whether a cluster has to be formed. ``voters``: host -> node name. Raises ValidationError."""
    states = {host: state for host, state in cluster.states.items() if host != wipe}
    data = {
        host: cluster.nodes[host].validation["identity"]
        for host in states
        if cluster.nodes[host].validation["identity"]
    }
    exists = any(state["master"] for state in states.values()) or any(item["accepted"] for item in data.values())
    errors = _check_one_cluster(states, data) + ([] if exists else _check_no_earlier_cluster(states))
    missing = [host for host in voters if host not in cluster.nodes]
    if missing and not exists:
        errors.append(f"{', '.join(missing)}: absent. A new cluster needs all its master-eligible nodes")
    if errors:
        raise ValidationError(*errors)
    return not exists


def _check_no_earlier_cluster(states: Mapping[str, State]) -> list[str]:
    """Return an error for each node that has been in a cluster before. Then no new cluster may be formed."""
    errors = []
    for host, state in states.items():
        elsewhere = [directory for directory, identity in state["data"].items() if identity["accepted"]]
        if elsewhere:
            errors.append(
                f"{host} has the data of a cluster in {', '.join(elsewhere)}, so no second cluster is formed. "
                "Set elasticsearch_data_dir to that directory for one run. The next run can move it"
            )
        elif state["joined"]:
            errors.append(
                f"{host} has been in a cluster, but no node has data now. Mount the data disk, or correct "
                f"elasticsearch_data_dir. To form a new, empty cluster, remove {state['joined']} on this node"
            )
    return errors


def _check_one_cluster(states: Mapping[str, State], data: Mapping[str, Identity]) -> list[str]:
    """Return errors for copied machines, and for nodes of different clusters."""
    ids = {host: identity["node_id"] for host, identity in data.items()}
    errors = [
        f"{' and '.join(hosts)} have the same node id: one is a copy of the other machine, and cannot join. "
        f"For the copy, set elasticsearch_wipe_data: 'lose the data of NODE, {node_id}'"
        for node_id in sorted(set(ids.values()) - {UNKNOWN})
        if len(hosts := [host for host in ids if ids[host] == node_id]) > 1
    ]
    uuids = {host: state["cluster_uuid"] for host, state in states.items() if state["master"]}
    if len(set(uuids.values())) > 1:
        listing = "; ".join(f"{host} (id {ids.get(host, UNKNOWN)}) in {uuid}" for host, uuid in uuids.items())
        errors.append(
            f"The members are in different clusters: {listing}. Clusters cannot be merged. Take a snapshot, stop the "
            "nodes of the wrong cluster, and for each set elasticsearch_wipe_data: 'lose the data of NODE, ID'"
        )
    return errors
