# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepares the cluster for a node that stops, for a restart or for good. Each function tells whether it changed it."""

from __future__ import annotations

import secrets
import time
from collections.abc import Sequence

from ...pipeline.errors import ValidationError
from .api import Client

ALLOCATION = "cluster.routing.allocation.enable"
#: The server ignores the case. Capitals tell the role's limit from one that an operator has set.
LIMIT = "PRIMARIES"
#: names of nodes, with commas, that shards have to leave
EXCLUDED = "cluster.routing.allocation.exclude._name"
_VOTING_EXCLUSIONS = "/_cluster/voting_config_exclusions"


def read_settings(client: Client) -> dict[str, str]:
    """Return the cluster settings that are in force."""
    response = client.call("GET", "/_cluster/settings", query={"flat_settings": "true"})
    return {key: str(value) for key, value in {**response["persistent"], **response["transient"]}.items()}


def _set_cluster_setting(client: Client, key: str, value: str) -> bool:
    """Set a persistent cluster setting; an empty value removes it. Tell whether it has changed."""
    if read_settings(client).get(key, "") == value:
        return False
    client.call("PUT", "/_cluster/settings", {"persistent": {key: value or None}, "transient": {key: None}}, None, 30)
    return True


def _read_excluded_nodes(client: Client) -> set[str]:
    """Return the names of the nodes that are excluded from shard allocation."""
    return set(read_settings(client).get(EXCLUDED, "").split(",")) - {""}


def _read_excluded_voters(client: Client) -> list[str]:
    """Return the names of the nodes in the voting configuration exclusions."""
    response = client.call("GET", "/_cluster/state/metadata", query={"filter_path": "metadata.cluster_coordination"})
    coordination = response.get("metadata", {}).get("cluster_coordination", {})
    return [entry["node_name"] for entry in coordination.get("voting_config_exclusions", ())]


def limit_allocation(client: Client) -> bool:
    """Keep the cluster from copying the shards of a stopped node. New indices still get their primaries."""
    client.call("POST", "/_flush", query={"ignore_unavailable": "true"}, extra_timeout_s=120)
    return read_settings(client).get(ALLOCATION, "all").lower() == "all" and _set_cluster_setting(
        client, ALLOCATION, LIMIT
    )


def allow_allocation(client: Client) -> bool:
    """Enable shard allocation again if the role has limited it, and retry the shards that have failed.

    The change may have repaired them.
    """
    is_changed = read_settings(client).get(ALLOCATION) == LIMIT and _set_cluster_setting(client, ALLOCATION, "")
    client.call(
        "POST", "/_cluster/reroute", query={"retry_failed": "true", "filter_path": "acknowledged"}, extra_timeout_s=30
    )
    return is_changed


def drain_nodes(client: Client, names: Sequence[str], voters: Sequence[str], wait_s: float) -> bool:
    """Move all shards off these nodes, then take the votes of ``voters``. Raises ValidationError after ``wait_s``."""
    is_changed = _set_cluster_setting(client, EXCLUDED, ",".join(sorted(_read_excluded_nodes(client).union(names))))
    deadline = time.monotonic() + wait_s
    while True:
        rows = client.call("GET", "/_cat/shards", query={"format": "json", "h": "index,node"})
        # a shard that moves has "name -> ..."
        remaining_indices = [row["index"] for row in rows if (row["node"] or "").partition(" ")[0] in names]
        if not remaining_indices:
            break
        if time.monotonic() >= deadline:
            raise ValidationError(
                f"{len(remaining_indices)} shards are still on {', '.join(names)} after {wait_s:g} s, for example "
                f"of {remaining_indices[0]}. "
                "They go on moving, so run this again. If they do not, see GET /_cluster/allocation/explain"
            )
        time.sleep(0.5)
    if voters:
        client.call("POST", _VOTING_EXCLUSIONS, query={"node_names": ",".join(voters)}, extra_timeout_s=60)
    return is_changed or bool(voters)


def clear_exclusions(client: Client, names: Sequence[str], voters: Sequence[str]) -> bool:
    """Wait until drained nodes are gone, and end their exclusion: their names may come back as other nodes."""
    if voters:
        # The API can only clear the whole list, with the names that an operator has put there.
        others = [name for name in _read_excluded_voters(client) if name not in voters]
        client.call(
            "DELETE", _VOTING_EXCLUSIONS, query={"wait_for_removal": "false" if others else "true"}, extra_timeout_s=60
        )
        if others:
            client.call("POST", _VOTING_EXCLUSIONS, query={"node_names": ",".join(others)}, extra_timeout_s=60)
    return _set_cluster_setting(client, EXCLUDED, ",".join(sorted(_read_excluded_nodes(client).difference(names))))


def check_write(client: Client) -> bool:
    """Write a document into an index of its own, read it from every copy, and delete the index.

    Raises ApiError, and ValidationError if no index can be created.
    """
    if read_settings(client).get(ALLOCATION, "").lower() == "none":
        raise ValidationError(f"writes to new indices fail. Remove the cluster setting {ALLOCATION}: none")
    index = f"/steadfast-verify-{secrets.token_hex(4)}"
    try:
        client.call(
            "PUT", index, {"settings": {"number_of_shards": 1, "auto_expand_replicas": "0-1"}}, extra_timeout_s=30
        )
        client.call("PUT", f"{index}/_doc/1", {"number": 1}, extra_timeout_s=30)
        client.call(
            "GET", f"/_cluster/health{index}", query={"wait_for_no_initializing_shards": "true"}, extra_timeout_s=30
        )
        # reads go to the copies in turn, unless they name one
        for copy in client.call("GET", f"{index}/_search_shards")["shards"][0]:
            client.call("GET", f"{index}/_doc/1", query={"preference": f"_prefer_nodes:{copy['node']}"})
    finally:
        client.call("DELETE", index, query={"ignore_unavailable": "true"}, extra_timeout_s=30)
    return False
