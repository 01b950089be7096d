# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs backup, restore and restore_drill."""

from __future__ import annotations

import re
import time
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import NamedTuple

from ....pipeline.errors import ValidationError, raise_errors, shorten_reasons, suggest
from ....pipeline.plan import Plan, Row, Step
from ..change.gates import select_checks, warn_of_unchecked_room
from ..change.phases import Phase, SnapshotTask
from ..change.steps import build_login
from ..config.selection import (
    describe_left_out,
    format_names,
    get_stream_or_index,
    is_selected,
    list_missing,
    select_saved,
)
from ..config.view import Contents, Snapshot
from ..read.repositories import choose_snapshot
from ..types import ElasticsearchCluster
from .plans import find_master

_OTHERS_SHOWN = 3


class _Location(NamedTuple):
    """What ``ha_backup`` names. ``master`` is the host of the elected master, and ``name`` may be empty."""

    master: str
    contents: Contents
    repository: str
    name: str

    @property
    def snapshots(self) -> list[Snapshot]:
        return self.contents["snapshots"][self.repository]


def plan_backup(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that takes a snapshot. Raises ValidationError."""
    location = _locate_backup(cluster)
    repository = location.repository
    name = location.name
    if not re.fullmatch(r"([a-z0-9][a-z0-9._-]*)?", name):
        raise ValidationError(f"ha_backup: invalid snapshot name {name!r}. Use small letters, digits, '.', '_' and '-'")
    if name in (snapshot["snapshot"] for snapshot in location.snapshots):
        raise ValidationError(f"ha_backup: {repository}/{name} exists. Use another name, or only {repository}")
    raise_errors(_list_unwritable(cluster, repository))
    patterns = cluster.shared_params["snapshot_indices"]
    reason = f"of the indices and data streams {', '.join(patterns)}"
    row = Row("cluster", f"take a snapshot into {repository}", reason)
    return Plan(
        steps=_build_steps(cluster, location, [row], state="taken", name=name, indices=patterns),
        ends_with_health=False,
        outcome=f"{describe_left_out(location.contents['indices'], patterns)}\n"
        f"To test this backup: steadfast.ha.elasticsearch_restore_drill -e ha_backup={repository}",
    )


def plan_restore_drill(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that restores a snapshot under other names, and removes it again. Raises ValidationError."""
    location = _locate_backup(cluster)
    snapshot = _find_snapshot(location)
    label = f"{location.repository}/{snapshot['snapshot']}"
    patterns = cluster.shared_params["snapshot_indices"]
    row = Row("cluster", f"restore {label} under other names, and remove it", "a test")
    return Plan(
        report=_describe_snapshot(location, snapshot),
        steps=_build_steps(cluster, location, [row], state="proven", name=snapshot["snapshot"], indices=patterns),
        ends_with_health=False,
        warnings=_warn_of_newer(location, snapshot) + warn_of_unchecked_room(cluster),
        outcome=f"{label} can be restored. {describe_left_out(location.contents['indices'], patterns)}",
    )


def plan_restore(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that restores what is missing or closed. What is open stays. Raises ValidationError."""
    location = _locate_backup(cluster)
    snapshot = _find_snapshot(location)
    label = f"{location.repository}/{snapshot['snapshot']}"
    patterns = cluster.shared_params["snapshot_indices"]
    live = location.contents["indices"]
    saved = select_saved(snapshot, live, patterns)
    if not saved:
        text = _describe_snapshot(location, snapshot)
        raise ValidationError(f"{label} has no index that elasticsearch_snapshot_indices matches. {text}".rstrip("."))
    existing = {*live, *(index["stream"] for index in live.values())}
    # A backing index that a data stream no longer has was deleted for its age. It would not be a part of it again.
    gone = [name for name in saved if name not in live and get_stream_or_index(name) not in existing]
    closed = [name for name in saved if name in live and live[name]["is_closed"]]
    streams = set(snapshot.get("data_streams", ()))
    restored = sorted({stream if (stream := get_stream_or_index(name)) in streams else name for name in gone})
    kept = {get_stream_or_index(name) for name in set(saved).difference(gone, closed)}
    warnings = _warn_of_newer(location, snapshot) + (warn_of_unchecked_room(cluster) if gone or closed else [])
    warnings += _warn_of_templates(location, snapshot, streams.intersection(restored))
    if kept:
        warnings.append(
            f"not restored, because it is in use: {format_names(kept)}. To replace an index, close it first. "
            "To replace a data stream, delete it first"
        )
    if missing := list_missing(snapshot, live, patterns):
        warnings.append(f"{label} lacks {format_names(missing)}, which existed when it was taken")
    loss = "documents written after the snapshot are lost"
    rows = [Row("cluster", f"restore {name}", "it does not exist") for name in restored]
    rows += [Row("cluster", f"REPLACE {name}", "it is closed", loss) for name in closed]
    return Plan(
        report=_describe_snapshot(location, snapshot),
        steps=_build_steps(
            cluster, location, rows, state="restored", name=snapshot["snapshot"], indices=[*restored, *closed]
        ),
        warnings=warnings,
        consent=f"The snapshot replaces the present data of {shorten_reasons(closed)}" if closed else "",
        outcome=f"Restored from {label}: {format_names([*restored, *closed]) or 'nothing'}.",
    )


def _build_steps(
    cluster: ElasticsearchCluster,
    location: _Location,
    rows: Sequence[Row],
    *,
    state: str,
    name: str,
    indices: list[str],
) -> list[Step]:
    """Return the steps that run the module elasticsearch_snapshot once, on the elected master, for all these rows."""
    master = cluster.nodes[location.master]
    arguments = SnapshotTask(
        state=state,
        repository=location.repository,
        name=name,
        indices=indices,
        check_disks=select_checks(cluster)["check_disks"],
        wait=master.params["snapshot_timeout"],
        login=build_login(master),
    )
    if not rows:
        return []
    first, *others = [Step(Phase.SNAPSHOT, master.host, row.action, row.reason, row.clients, row.node) for row in rows]
    # One step is enough to bring the indices, of which there may be thousands.
    return [replace(first, arguments=arguments), *others]


def _locate_backup(cluster: ElasticsearchCluster) -> _Location:
    """Raises ValidationError unless ``ha_backup`` leads to a repository that the server can read."""
    master = find_master(cluster)
    location = cluster.request.backup
    contents = cluster.nodes[master].state["contents"]
    if not (contents and contents["snapshots"]):
        raise ValidationError(
            "the cluster has no snapshot repository. Declare one in elasticsearch_snapshot_repositories, and run "
            "steadfast.ha.elasticsearch"
        )
    repositories = list(contents["snapshots"])
    repository, _slash, name = (location or (repositories[0] if len(repositories) == 1 else "")).partition("/")
    if repository not in repositories:
        raise ValidationError(f"ha_backup has to name a snapshot repository, not {suggest(location, repositories)}")
    if contents["error"]:
        raise ValidationError(*_list_unwritable(cluster, repository), contents["error"])
    return _Location(master, contents, repository, name)


def _list_unwritable(cluster: ElasticsearchCluster, repository: str) -> list[str]:
    """Return an error for each node that cannot write to a repository."""
    return [
        f"{host} cannot use the repository {repository}: {reason}"
        for host, state in cluster.states.items()
        if (reason := state["unwritable_repositories"].get(repository))
    ]


def _find_snapshot(location: _Location) -> Snapshot:
    """Return the named or the newest snapshot, if it is complete. Raises ValidationError."""
    if snapshot := choose_snapshot(location.snapshots, location.name):
        return snapshot
    complete = [snapshot["snapshot"] for snapshot in location.snapshots if snapshot.get("state") == "SUCCESS"]
    advice = ". Take one with steadfast.ha.elasticsearch_backup"
    if location.name:
        advice = f" {suggest(location.name, complete)}"
    raise ValidationError(f"ha_backup: {location.repository} has no complete snapshot{advice}")


def _describe_snapshot(location: _Location, snapshot: Snapshot) -> str:
    """Return the name and the date of the chosen snapshot, and how to take an older one."""
    started = snapshot["start_time_in_millis"]
    date = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(started // 1000))
    text = f"Snapshot: {location.repository}/{snapshot['snapshot']}, of {date}."
    older = [row for row in location.snapshots if row["state"] == "SUCCESS" and row["start_time_in_millis"] < started]
    older.sort(key=lambda row: -row["start_time_in_millis"])
    if not older:
        return text
    names = ", ".join(row["snapshot"] for row in older[:_OTHERS_SHOWN])
    return f"{text}\nThose before it: {names}. To take one of them, add -e ha_backup={location.repository}/NAME."


def _warn_of_newer(location: _Location, snapshot: Snapshot) -> list[str]:
    """Return a warning if the newest snapshot was asked for, and newer ones are not complete."""
    newer = [
        f"{row['snapshot']} ({row['state']})"
        for row in location.snapshots
        if row.get("start_time_in_millis", 0) > snapshot["start_time_in_millis"]
    ]
    if location.name or not newer:
        return []
    return [f"newer snapshots are not complete, and are not used: {shorten_reasons(newer)}"]


def _warn_of_templates(location: _Location, snapshot: Snapshot, streams: Collection[str]) -> list[str]:
    """Return a warning for data streams without a template. The server can only restore all templates, or none."""
    lacking = [name for name in streams if not is_selected(name, location.contents["stream_patterns"])]
    if not lacking:
        return []
    text = (
        f"no index template matches {format_names(lacking)}. Such a data stream takes writes, but does not roll over. "
        "Declare its template in elasticsearch_index_templates, or let its writer install it"
    )
    if snapshot.get("include_global_state"):
        text += (
            ". Or replace ALL templates, pipelines, policies and persistent settings with those of the snapshot: "
            f"POST _snapshot/{location.repository}/{snapshot['snapshot']}/_restore "
            '{"indices": "-*", "include_global_state": true, "feature_states": ["none"]}'
        )
    return [text]
