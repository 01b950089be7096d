# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs backup, restore and restore_drill."""

from __future__ import annotations

import re

from ....pipeline.errors import ValidationError, shorten_reasons, suggest
from ....pipeline.plan import Plan, Step
from ..change.gates import select_checks, warn_of_unchecked_room
from ..read.repositories import choose_snapshot
from ..types import ElasticsearchCluster, Snapshot
from .plans import find_master
from .snapshots import get_stream_or_index, is_selected


def plan_backup(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that takes a snapshot. Raises ValidationError."""
    master, repository, name = _locate_backup(cluster)
    if name in (snapshot["snapshot"] for snapshot in cluster.states[master]["snapshots"][repository]):
        raise ValidationError(f"ha_backup: {repository}/{name} exists. Use another name, or only {repository}")
    indices = cluster.shared_params["snapshot_indices"]
    return Plan(
        steps=[Step("cluster", f"take a snapshot into {repository}", f"of the indices {', '.join(indices)}")],
        details={
            **select_checks(cluster),
            "first": master,
            "state": "taken",
            "repository": repository,
            "name": name,
            "indices": indices,
        },
        ends_with_health=False,
        outcome=f"To test this backup: steadfast.ha.elasticsearch_restore_drill -e ha_backup={repository}",
    )


def plan_restore_drill(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that restores a snapshot under other names, and removes it again. Raises ValidationError."""
    master, repository, snapshot = _find_snapshot(cluster)
    name = snapshot["snapshot"]
    indices = cluster.shared_params["snapshot_indices"]
    return Plan(
        steps=[Step("cluster", f"restore {repository}/{name} under other names, and remove it", "a test")],
        details={
            **select_checks(cluster),
            "first": master,
            "state": "proven",
            "repository": repository,
            "name": name,
            "indices": indices,
        },
        ends_with_health=False,
        warnings=warn_of_unchecked_room(cluster),
        outcome=f"{repository}/{name} can be restored.",
    )


def plan_restore(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that restores missing and closed indices. Open ones stay. Raises ValidationError."""
    master, repository, snapshot = _find_snapshot(cluster)
    view = cluster.states[master]
    name = snapshot["snapshot"]
    saved = [index for index in snapshot["indices"] if not index.startswith(".ds-")] + snapshot.get("data_streams", [])
    wanted = sorted(index for index in saved if is_selected(index, cluster.shared_params["snapshot_indices"]))
    if not wanted:
        raise ValidationError(f"{repository}/{name} has no index that elasticsearch_snapshot_indices matches")
    existing = set(map(get_stream_or_index, view["index_versions"]))
    closed = [index for index in wanted if index in view["closed_indices"]]
    indices = [index for index in wanted if index not in existing or index in closed]
    kept = [index for index in wanted if index not in indices]
    warnings = warn_of_unchecked_room(cluster) if indices else []
    if kept:
        warnings.append(
            f"not restored, because it is in use: {shorten_reasons(kept)}. To replace an index, close it first"
        )
    return Plan(
        report=f"Snapshot: {repository}/{name}",
        steps=[
            Step("cluster", f"REPLACE {index}", "it is closed", "documents written after the snapshot are lost")
            if index in closed
            else Step("cluster", f"restore {index}", "it does not exist")
            for index in indices
        ],
        details={
            **select_checks(cluster),
            "first": master,
            "state": "restored",
            "repository": repository,
            "name": name,
            "indices": indices,
        },
        warnings=warnings,
        consent=f"The snapshot replaces the present data of {shorten_reasons(closed)}" if closed else "",
        outcome=f"Restored: {shorten_reasons(indices) or 'nothing'}.",
    )


def _locate_backup(cluster: ElasticsearchCluster) -> tuple[str, str, str]:
    """Return the host of the master, and repository and name from ``ha_backup``. Raises ValidationError."""
    master = find_master(cluster)
    location = cluster.request.backup
    repositories = list(cluster.states[master]["snapshots"])
    if not repositories:
        raise ValidationError(
            "the cluster has no snapshot repository. Declare one in elasticsearch_snapshot_repositories, and run "
            "steadfast.ha.elasticsearch"
        )
    repository, _slash, name = (location or (repositories[0] if len(repositories) == 1 else "")).partition("/")
    if repository not in repositories:
        raise ValidationError(f"ha_backup has to name a snapshot repository, not {suggest(location, repositories)}")
    if not re.fullmatch(r"([a-z0-9][a-z0-9._-]*)?", name):
        raise ValidationError(f"ha_backup: invalid snapshot name {name!r}. Use small letters, digits, '.', '_' and '-'")
    return master, repository, name


def _find_snapshot(cluster: ElasticsearchCluster) -> tuple[str, str, Snapshot]:
    """Return the host of the master, the repository, and the named or newest snapshot. Raises ValidationError."""
    master, repository, name = _locate_backup(cluster)
    snapshots = cluster.states[master]["snapshots"][repository]
    if snapshot := choose_snapshot(snapshots, name):
        return master, repository, snapshot
    complete = [snapshot["snapshot"] for snapshot in snapshots if snapshot.get("state") == "SUCCESS"]
    advice = f" {suggest(name, complete)}" if name else ". Take one with steadfast.ha.elasticsearch_backup"
    raise ValidationError(f"ha_backup: {repository} has no complete snapshot{advice}")
