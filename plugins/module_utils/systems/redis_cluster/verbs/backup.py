# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs backup and restore. Pure."""

from __future__ import annotations

import json
import shlex
from collections.abc import Collection, Sequence
from functools import partial
from typing import TypedDict

from ....pipeline.errors import ValidationError, format_list
from ....pipeline.plan import Plan, Row
from ..change.phases import Backup, Phase, Restore
from ..change.plan import build_expected, make_step
from ..config.backups import FORMAT
from ..config.hosts import require_cluster
from ..config.params import get_client_port
from ..config.slots import SLOTS
from ..config.spaces import list_spaces
from ..types import RedisCluster, StoredBackup

#: A plan names so many backups beside the one that it takes.
_MAX_OTHERS = 5


class BackupShard(TypedDict):
    """An entry of shards.json."""

    master: str
    slots: int
    ranges: str


def plan_backup(cluster: RedisCluster) -> Plan:
    """Fetch a snapshot of each master. The cluster does not have to be healthy: then it needs its backup most."""
    parent = _require_directory(cluster)
    shards = _list_shards(cluster)
    # Several clusters may share the parent. Only one run at a time has the lock of this one.
    first_host = min(cluster.nodes)
    date = cluster.nodes[first_host].values["backup_date"]
    directory = f"{parent}/{date}-{first_host}"
    masters = [shard["master"].rpartition(":") for shard in shards]
    backup = Backup(
        ports=[],
        hosts=list(dict.fromkeys(host for host, _colon, _port in masters)),
        draft=f"{parent}/.steadfast-incomplete-{first_host}",
        directory=directory,
        index={"format": FORMAT, "date": date, "shards": shards},
    )
    steps = [
        make_step(
            Phase.BACKUP,
            host,
            Row(f"{host}:{port}", "take a snapshot", f"backup to {directory}"),
            {**backup, "ports": [int(port)]},
        )
        for host, _colon, port in masters
    ]
    return Plan(
        steps=steps,
        expected=build_expected(cluster),
        outcome="Backup complete. It has the keys and the functions, but not the users and the settings. "
        f"To restore it, run steadfast.ha.redis_cluster_restore {_format_option(directory)}",
    )


def plan_restore(cluster: RedisCluster) -> Plan:
    """Copy the keys of a backup into the running cluster."""
    _require_directory(cluster)
    shards = _list_shards(cluster)
    params = cluster.shared_params
    backup = choose_backup(params["backups"], cluster.members)
    replaces = params["restore_replaces"]
    clients = "missing keys appear" + ("; keys get their former values" if replaces else "")
    values = cluster.nodes[params["host"]].values
    coordinator = values["coordinator"]
    instances = cluster.nodes[coordinator].state["instances"]
    port = max(instances, key=lambda port: instances[port]["running"])
    rows = [Row("cluster", "copy keys", f"from {path}", clients) for path in backup["files"]]
    passes = ["copy"]
    warnings = []
    if values["goal"]["check_memory"]:
        rows.insert(0, Row("cluster", "read all snapshots", "no key is copied unless all fit"))
        passes.insert(0, "check")
        if cluster.is_check_mode:
            warnings.append("not checked: whether the keys fit. A run without --check tests that before it copies any")
    restore = Restore(
        passes=passes,
        files=backup["files"],
        checksums=backup["checksums"],
        replaces=replaces,
        spaces=list_spaces(cluster, partial(_format_address, cluster)),
        config_file=f"{cluster.nodes[coordinator].params['config_dir']}/{port}.conf",
    )
    return Plan(
        steps=[make_step(Phase.COPY_KEYS, coordinator, row, restore) for row in rows],
        expected=build_expected(cluster),
        warnings=warnings,
        report=f"The restore takes {_describe_backup(backup)}.{_describe_others(params['backups'], backup)}",
        consent="Each key of the backup loses the value that it has in the cluster now" if replaces else "",
        outcome=f"The {len(shards)} shards have the keys of {backup['name']}."
        + ("" if replaces else " Keys that were there have kept their values."),
    )


def choose_backup(backups: Sequence[StoredBackup], members: Collection[str]) -> StoredBackup:
    """Return the newest backup of this cluster, or else of the only cluster that has any. Raises ValidationError.

    A backup that cannot be restored is never passed over: an older one would lack keys, and look like a success.
    """
    of_cluster = [backup for backup in backups if not set(backup["hosts"]).isdisjoint(members)]
    newest = [backup for backup in backups if not of_cluster or backup in of_cluster or not backup["hosts"]][-1]
    if newest["errors"]:
        raise ValidationError(*newest["errors"], *filter(None, [_describe_others(backups, newest).strip()]))
    if not of_cluster and any(
        backup["hosts"] and set(backup["hosts"]).isdisjoint(newest["hosts"]) for backup in backups
    ):
        headline = "ha_backup has backups of several clusters, and none of this one. Name one of them."
        raise ValidationError(format_list(headline, [_describe_backup(backup) for backup in reversed(backups)]))
    return newest


def _describe_backup(backup: StoredBackup) -> str:
    return f"{backup['name']} (from {', '.join(backup['hosts'])})"


def _describe_others(backups: Sequence[StoredBackup], chosen: StoredBackup) -> str:
    """Return the lines that say how to take another backup, or ''."""
    others = [backup for backup in reversed(backups) if backup is not chosen and not backup["errors"]]
    if not others:
        return ""
    lines = [_format_option(backup["name"]) for backup in others[:_MAX_OTHERS]]
    if len(others) > _MAX_OTHERS:
        lines.append(f"and {len(others) - _MAX_OTHERS} older ones")
    return "\n    ".join(["\nTo take another backup, name it:", *lines])


def _format_option(location: str) -> str:
    """Return the option that names a backup. Ansible splits NAME=VALUE at spaces."""
    if shlex.quote(location) == location:
        return f"-e ha_backup={location}"
    return f"-e {shlex.quote(json.dumps({'ha_backup': location}))}"


def _format_address(cluster: RedisCluster, host: str, port: str) -> str:
    params = cluster.nodes[host].params
    return f"{params['address']}:{get_client_port(params, int(port))}"


def _require_directory(cluster: RedisCluster) -> str:
    if not cluster.shared_params["backup_dir"]:
        raise ValidationError("ha_backup is missing. Name a directory on the controller: -e ha_backup=DIRECTORY")
    return cluster.shared_params["backup_dir"]


def _list_shards(cluster: RedisCluster) -> list[BackupShard]:
    """Raises ValidationError unless all slots are served."""
    require_cluster(cluster)
    shards = [
        BackupShard(master=f"{host}:{port}", slots=instance["slots"], ranges=instance["ranges"])
        for host, state in cluster.states.items()
        for port, instance in state["instances"].items()
        if instance["slots"]
    ]
    served = sum(shard["slots"] for shard in shards)
    if served != SLOTS:
        raise ValidationError(
            f"The running masters have {served} slots, not {SLOTS}. Run the playbook redis_cluster_fix first"
        )
    return shards
