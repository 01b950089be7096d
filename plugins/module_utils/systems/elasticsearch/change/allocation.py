# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepares the cluster for a node that stops, for a restart or for good. Each function tells whether it changed it."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence

from ....pipeline.errors import ValidationError
from ..config.schema import to_list
from ..config.settings import ALLOCATION, EXCLUDED, LIMIT
from ..read.api import ApiError, Client
from ..read.view import read_settings
from ..rules.node import OR_STOP_LAST_COPY
from .room import list_leaving_copies, require_room

_VOTING_EXCLUSIONS = "/_cluster/voting_config_exclusions"
_ELECTION_TIMEOUT_S = 60
#: rows of _cat/shards
_Shards = Sequence[Mapping[str, str]]


def _set_cluster_setting(client: Client, key: str, value: str) -> bool:
    """Set a persistent cluster setting; an empty value removes it. Tell whether it has changed."""
    if read_settings(client).get(key, "") == value:
        return False
    client.call("PUT", "/_cluster/settings", {"persistent": {key: value or None}, "transient": {key: None}}, None, 30)
    return True


def _read_excluded_nodes(client: Client) -> set[str]:
    """Return the names of the nodes that are excluded from shard allocation."""
    return set(to_list(read_settings(client).get(EXCLUDED)))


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


def check_drain(client: Client, names: Sequence[str]) -> None:
    """Raise ValidationError if a drain would begin, and the other nodes lack the disk space for it."""
    if not _read_excluded_nodes(client).issuperset(names):
        require_room(client, list_leaving_copies(client, names), names)


def drain_nodes(
    client: Client,
    names: Sequence[str],
    voters: Sequence[str],
    wait_s: float,
    *,
    is_leaving: bool = True,
    needs_copy: bool = True,
) -> bool:
    """Move the shards off these nodes, then take the votes of ``voters``. Raises ValidationError after ``wait_s``.

    On a node that is not leaving, a shard may stay if no other node can take it, and another node has a copy.
    Without ``needs_copy``, any shard may stay on such a node.
    """
    is_changed = _set_cluster_setting(client, EXCLUDED, ",".join(sorted(_read_excluded_nodes(client).union(names))))
    deadline = time.monotonic() + wait_s
    while True:
        rows = client.call("GET", "/_cat/shards", query={"format": "json", "h": "index,shard,prirep,state,node"})
        # a shard that moves has "name -> ..."
        remaining = [row for row in rows if (row["node"] or "").partition(" ")[0] in names]
        if not remaining or (not is_leaving and _may_shards_stay(client, remaining, rows, names, needs_copy)):
            break
        if time.monotonic() >= deadline:
            if not (is_leaving or needs_copy):
                break
            raise ValidationError(
                f"{len(remaining)} shards are still on {', '.join(names)} after {wait_s:g} s, for example "
                f"of {remaining[0]['index']}. "
                "They go on moving, so run this again. If they do not, see GET /_cluster/allocation/explain"
                + ("" if is_leaving else f". {OR_STOP_LAST_COPY}")
            )
        time.sleep(0.5)
    if voters:
        is_changed = is_changed or not set(voters) <= set(_read_excluded_voters(client))
        _exclude_voters(client, voters)
    return is_changed


def _may_shards_stay(client: Client, remaining: _Shards, rows: _Shards, names: Sequence[str], needs_copy: bool) -> bool:
    """Return whether no remaining shard can move. Raises ValidationError if such a shard has no other copy."""
    if any(row["state"] in ("RELOCATING", "INITIALIZING") for row in rows):
        return False
    copies = {(row["index"], row["shard"]) for row in rows if row["state"] == "STARTED" and row["node"] not in names}
    for row in remaining:
        shard = {"index": row["index"], "shard": int(row["shard"]), "primary": row["prirep"] == "p"}
        try:
            explanation = client.call("POST", "/_cluster/allocation/explain", {**shard, "current_node": row["node"]})
        except ApiError:
            return False  # It has just moved.
        if explanation.get("can_move_to_other_node") != "no":
            return False
        if needs_copy and (row["index"], row["shard"]) not in copies:
            raise ValidationError(
                f"{row['node']} has the only copy of {row['index']}, and no other node may take it. See GET "
                "/_cluster/allocation/explain. Then run this again, or steadfast.ha.elasticsearch_undrain. "
                f"{OR_STOP_LAST_COPY}"
            )
    return True


def _exclude_voters(client: Client, voters: Sequence[str]) -> None:
    """Wait until these nodes have no vote. If one is the master, it hands that over."""
    client.call("POST", _VOTING_EXCLUSIONS, query={"node_names": ",".join(voters)}, extra_timeout_s=60)


def _include_voters(client: Client, voters: Sequence[str], *, is_leaving: bool) -> None:
    # The API can only clear the whole list, with the names that an operator has put there.
    others = [name for name in _read_excluded_voters(client) if name not in voters]
    waits = "true" if is_leaving and not others else "false"
    client.call("DELETE", _VOTING_EXCLUSIONS, query={"wait_for_removal": waits}, extra_timeout_s=60)
    if others:
        _exclude_voters(client, others)


def clear_exclusions(client: Client, names: Sequence[str], voters: Sequence[str], *, is_leaving: bool = True) -> bool:
    """End the exclusion of drained nodes. Wait until leaving ones are gone: their names may come back as others."""
    if voters:
        _include_voters(client, voters, is_leaving=is_leaving)
    remaining = ",".join(sorted(_read_excluded_nodes(client).difference(names)))
    return _set_cluster_setting(client, EXCLUDED, remaining) or bool(voters)


def elect_master(client: Client, name: str, other_voters: Sequence[str]) -> bool:
    """Leave only one node its vote, until it is the master. Raises ValidationError if that does not happen."""
    deadline = time.monotonic() + _ELECTION_TIMEOUT_S
    try:
        _exclude_voters(client, other_voters)
        while _read_master(client) != name:
            if time.monotonic() >= deadline:
                raise ValidationError(f"{name} was not elected within {_ELECTION_TIMEOUT_S} s. See its log")
            time.sleep(0.2)
    finally:
        _include_voters(client, other_voters, is_leaving=False)
    return True


def _read_master(client: Client) -> str:
    """Return the name of the master. During an election, version 9 answers with an error of the server."""
    try:
        return str(client.call("GET", "/_cat/master", query={"format": "json"}, extra_timeout_s=30)[0]["node"])
    except ApiError as error:
        if error.status < 500:
            raise
        return ""
