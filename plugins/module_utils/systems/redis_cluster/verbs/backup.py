# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs backup and restore. Pure."""

from __future__ import annotations

from functools import partial
from typing import TypedDict

from ....pipeline.errors import ValidationError
from ....pipeline.plan import Plan, Step
from ..change.plan import build_expected
from ..config.hosts import require_cluster
from ..config.params import get_client_port
from ..config.slots import SLOTS
from ..config.spaces import list_spaces
from ..types import RedisCluster


class BackupShard(TypedDict):
    """An entry of shards.json."""

    master: str
    slots: int
    ranges: str


def plan_backup(cluster: RedisCluster) -> Plan:
    """Fetch a snapshot of each master. The cluster does not have to be healthy: then it needs its backup most."""
    directory = _get_directory(cluster)
    shards = _list_shards(cluster)
    snapshots = {
        host: [int(port) for port, instance in state["instances"].items() if instance["slots"]]
        for host, state in cluster.states.items()
    }
    files = [f"{host}-{port}.rdb" for host, ports in snapshots.items() for port in ports]
    return Plan(
        steps=[Step(shard["master"], "take a snapshot", f"backup to {directory}") for shard in shards],
        details={"directory": directory, "shards": shards, "snapshots": snapshots, "files": files},
        expected=build_expected(cluster),
        outcome=f"Backup complete. To restore it, run steadfast.ha.redis_cluster_restore -e ha_backup={directory}",
    )


def plan_restore(cluster: RedisCluster) -> Plan:
    """Copy the keys of a backup into the running cluster."""
    directory = _get_directory(cluster)
    shards = _list_shards(cluster)
    params = cluster.shared_params
    replaces = params["restore_replaces"]
    clients = "missing keys appear" + ("; keys get their former values" if replaces else "")
    values = cluster.values[params["host"]]
    coordinator = values["coordinator"]
    instances = cluster.states[coordinator]["instances"]
    port = max(instances, key=lambda port: instances[port]["running"])
    steps = [Step("cluster", "copy keys", f"from {path}", clients) for path in params["backup_files"]]
    passes = ["copy"]
    warnings = []
    if values["goal"]["check_memory"]:
        steps.insert(0, Step("cluster", "read all snapshots", "no key is copied unless all fit"))
        passes.insert(0, "check")
        if cluster.is_check_mode:
            warnings.append("not checked: whether the keys fit. A run without --check tests that before it copies any")
    return Plan(
        steps=steps,
        details={
            "coordinator": coordinator,
            "files": params["backup_files"],
            "passes": passes,
            "spaces": list_spaces(cluster, partial(_format_address, cluster)),
            "config_file": f"{cluster.params[coordinator]['config_dir']}/{port}.conf",
        },
        expected=build_expected(cluster),
        warnings=warnings,
        consent="Each key of the backup loses the value that it has in the cluster now" if replaces else "",
        outcome=f"The {len(shards)} shards have the keys of {directory}."
        + ("" if replaces else " Keys that were there have kept their values."),
    )


def _format_address(cluster: RedisCluster, host: str, port: str) -> str:
    params = cluster.params[host]
    return f"{params['address']}:{get_client_port(params, int(port))}"


def _get_directory(cluster: RedisCluster) -> str:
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
