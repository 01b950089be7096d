# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step values: the nodelist, the secrets and the coordinator, worked out once for all hosts."""

from __future__ import annotations

import base64
import itertools
import secrets
from collections.abc import Iterator

from ....pipeline.errors import ValidationError, raise_errors
from ..types import KnownNode, NodeValues, PacemakerCluster, Values
from .identity import Identity, get_node_name, identify_cluster
from .keys import choose_keys
from .nodes import get_own_name
from .template_record import find_newest

#: variables that must be equal on all hosts
_SHARED_VARIABLES = (
    "cluster_name transport links link_mode crypto_cipher crypto_hash totem quorum qdevice corosync_logging "
    "authkey remote_key fence_xvm_key hacluster_password"
).split()


def compute_values(cluster: PacemakerCluster) -> dict[str, Values]:
    """Return the values of each host. Raises ValidationError."""
    identity = identify_cluster(cluster)
    raise_errors(_check_shared_variables(cluster, identity.coordinator))
    params = cluster.nodes[identity.coordinator].params
    known_nodes = _list_known_nodes(cluster, identity)
    nodes = [_describe_node(cluster, identity, host) for host in cluster.members]
    _assign_free_ids(nodes, known_nodes)
    authkey = params["authkey"] or ("" if "key" in params["rotates"] else identity.authkey)
    authkey = authkey or base64.b64encode(secrets.token_bytes(256)).decode()
    password = params["hacluster_password"] or secrets.token_urlsafe(24)
    keys = choose_keys(cluster, identity)
    # A machine that is set aside joins as a new one.
    stopped = [host for host, state in cluster.states.items() if state["manual_stop"] and host not in identity.resets]
    records = [state["template_record"] for state in cluster.states.values()]
    present = [node for node in nodes if node["host"] in cluster.nodes.keys() - stopped]
    return {
        host: Values(
            nodes=nodes,
            known_nodes=known_nodes,
            coordinator=identity.coordinator,
            is_cluster_quorate=cluster.nodes[identity.coordinator].state["corosync"]["quorate"],
            is_key_loaded=is_key_loaded(cluster, host),
            present_nodes=[node["name"] for node in present],
            is_pcsd_stopped="pcsd" in cluster.nodes[host].state["stopped_helpers"],
            pcs_nodes=[
                node["name"] for node in present if "pcsd" not in cluster.nodes[node["host"]].state["stopped_helpers"]
            ],
            pcsd_nodes=[node["name"] for node in present if cluster.nodes[node["host"]].state["units"]["pcsd"]["pid"]],
            authkey=authkey,
            hacluster_password=password,
            keys=keys,
            template_record=find_newest(records),
            reset_reason=identity.resets.get(host, ""),
            is_replacement=host in identity.replacements,
            stays_stopped=host in stopped,
        )
        for host in cluster.members
        if host in cluster.nodes
    }


def is_key_loaded(cluster: PacemakerCluster, host: str) -> bool:
    """A file that is newer than corosync has its key if a node that has loaded the same bytes hears this one."""
    name = get_own_name(cluster.nodes[host].state)
    key = cluster.nodes[host].params["current_authkey"]
    return any(
        other == host or (name in node.state["nodes"] and node.state["nodes"][name]["online"])
        for other, node in cluster.nodes.items()
        if node.state["corosync"]["is_key_loaded"] and node.params["current_authkey"] == key
    )


def _check_shared_variables(cluster: PacemakerCluster, coordinator: str) -> Iterator[str]:
    for name in _SHARED_VARIABLES:
        for host, node in cluster.nodes.items():
            if node.params.get(name) != cluster.nodes[coordinator].params.get(name):
                yield f"pacemaker_{name}: differs between {coordinator} and {host}. Set it once, in group_vars"


def _list_known_nodes(cluster: PacemakerCluster, identity: Identity) -> list[KnownNode]:
    """Return the nodes of corosync, and those that only the CIB still has after an interrupted removal."""
    names = {node_id: node.name for node_id, node in identity.nodes.items()}
    if names:
        in_cib = cluster.nodes[identity.coordinator].state["cib"]["nodes"]
        names = {**{int(node_id): name for node_id, name in in_cib.items()}, **names}
    members = {node_id: host for host, node_id in identity.node_ids.items()}
    other_hosts = {get_node_name(cluster, host): host for host in cluster.inventory if host not in cluster.members}
    return [
        KnownNode(
            id=node_id, name=name, host=members.get(node_id) or other_hosts.get(name, ""), is_member=node_id in members
        )
        for node_id, name in names.items()
    ]


def _describe_node(cluster: PacemakerCluster, identity: Identity, host: str) -> NodeValues:
    """Return name, id, addresses and votes of a member for the nodelist. Raises ValidationError.

    The id of a new node is 0, unless it is declared. The rules refuse a declared id that cannot work.
    """
    name = get_node_name(cluster, host)
    known_id = max(0, identity.node_ids.get(host, 0))
    if host in cluster.nodes:
        params = cluster.nodes[host].params
        node_id = params["node_id"] or known_id
        return NodeValues(host=host, name=name, id=node_id, addresses=params["addresses"], votes=params["votes"])
    if not identity.nodes:
        raise ValidationError(
            f"{host} is absent, and no other member knows the cluster. Bring {host} back first. Without it in the "
            "group, a new cluster starts all resources: do that only if it is switched off for certain"
        )
    if host not in identity.node_ids:
        raise ValidationError(f"{host} is absent, and the cluster does not know it. Add it to the group when it is up")
    known = identity.nodes[identity.node_ids[host]]
    return NodeValues(host=host, name=name, id=known_id, addresses=list(known.addresses.values()), votes=known.votes)


def _assign_free_ids(nodes: list[NodeValues], known_nodes: list[KnownNode]) -> None:
    """Give each node without an id the lowest free one.

    A new node never gets the id of a node that leaves in this run.
    """
    used = {node["id"] for node in nodes} | {node["id"] for node in known_nodes}
    free_ids = (node_id for node_id in itertools.count(1) if node_id not in used)
    for node in nodes:
        node["id"] = node["id"] or next(free_ids)
