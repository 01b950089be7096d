# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step values: works out the node names, the links and the key, which depend on several hosts."""

from __future__ import annotations

import secrets

from ....pipeline.errors import ValidationError, group_by_message, raise_errors
from ..types import AuthkeysValues, HaCfValues, HeartbeatCluster, Values
from . import links, zipapp
from .status import LINUX_HA_RUNS, list_addresses

_KEY_BYTES = 32


def compute_values(cluster: HeartbeatCluster) -> dict[str, Values]:
    """Return the values of each host. Raises ValidationError if the C daemon runs and this is no migration.

    If links or key cannot be worked out, that is an error only for a template that uses them.
    """
    if not cluster.shared_params["migration"]:
        linux_ha = {host: [LINUX_HA_RUNS] for host, state in cluster.states.items() if state["is_linux_ha"]}
        raise_errors(group_by_message(linux_ha))
    zipapp_sha256 = zipapp.build_zipapp(zipapp.find_sources()).sha256
    shared_key, key_errors = _find_shared_key(cluster)
    other_hosts = {_get_node_name(cluster, host): host for host in cluster.inventory}
    salt = secrets.token_hex(16)
    values: dict[str, Values] = {}
    for host, node in cluster.nodes.items():
        ha_cf, ha_cf_errors = _compute_ha_cf(cluster, host)
        key = node.params["key"] or shared_key
        authkeys: AuthkeysValues = {"key": key} if key else {}
        values[host] = {
            "ha_cf": ha_cf,
            "ha_cf_errors": ha_cf_errors,
            "authkeys": authkeys,
            "authkeys_errors": [] if key else key_errors,
            "zipapp_sha256": zipapp_sha256,
            "salt": salt,
            "other_hosts": {name: other for name, other in other_hosts.items() if name != other},
        }
    return values


def describe_member(cluster: HeartbeatCluster, host: str) -> links.LinkedMember:
    """Return what is known about a member. For one that is down, that is only what the inventory says."""
    if host in cluster.nodes:
        params = cluster.nodes[host].params
        state = cluster.nodes[host].state
        return links.LinkedMember(
            host, state["interfaces"], state["default_interface"], params["link_addresses"], params["cluster_address"]
        )
    variables = cluster.inventory.get(host, {})
    cluster_address = str(variables.get("node_cluster_address") or "").partition("/")[0]
    return links.LinkedMember(
        host, link_addresses=variables.get("link_addresses") or {}, cluster_address=cluster_address
    )


def _get_node_name(cluster: HeartbeatCluster, host: str) -> str:
    if host in cluster.nodes:
        return cluster.nodes[host].params["node_name"]
    return str(cluster.inventory.get(host, {}).get("node_name") or host).lower()


def _compute_ha_cf(cluster: HeartbeatCluster, host: str) -> tuple[HaCfValues, list[str]]:
    """Return ``computed`` of ha.cf, and the errors because of which it has no links."""
    params = cluster.nodes[host].params
    node_names = [_get_node_name(cluster, member) for member in cluster.members]
    local_member = describe_member(cluster, host)
    peers = [describe_member(cluster, member) for member in cluster.members if member != host]
    # The running daemons also know the VIPs of a user's template.
    groups = [group for state in cluster.states.values() if state["running"] for group in state["status"]["groups"]]
    vips = [*params["vips"], *(address for group in groups for address in list_addresses(group))]
    try:
        computed = links.compute_links(params["links"], local_member, peers, vips)
        cluster_link = (
            links.compute_cluster_link(computed, local_member, peers) if params["cluster_network_enabled"] else None
        )
    except ValidationError as error:
        return {"node_names": node_names}, error.messages
    return {"node_names": node_names, "links": computed, "cluster_link": cluster_link}, []


def _find_shared_key(cluster: HeartbeatCluster) -> tuple[str, list[str]]:
    """Return the key that the members have, or a new one. If they have different keys, return '' and an error."""
    if cluster.request.verb == "rotate":
        return secrets.token_hex(_KEY_BYTES), []
    hosts_by_key: dict[str, list[str]] = {}
    for host, node in cluster.nodes.items():
        if node.params["present_key"] and not node.params["key"]:
            hosts_by_key.setdefault(node.params["present_key"], []).append(host)
    if len(hosts_by_key) > 1:
        groups = " / ".join(", ".join(hosts) for hosts in hosts_by_key.values())
        return "", [
            f"The members have {len(hosts_by_key)} different keys in authkeys, so they are not one cluster: {groups}. "
            "Set heartbeat_key, or remove the wrong file. If steadfast.ha.heartbeat_rotate has stopped, run it again"
        ]
    return next(iter(hosts_by_key), "") or secrets.token_hex(_KEY_BYTES), []
