# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that use up a resource of the node: processor time or disk space."""

from __future__ import annotations

from collections.abc import Mapping

from .model import (
    FactQuery,
    FaultPlan,
    FaultRefusedError,
    Kind,
    build_alive_check,
    build_fill_step,
    build_kill_step,
    build_remove_step,
    build_run_step,
    build_spawn_step,
)
from .types import Arguments, Facts

MAX_WORKERS_PER_CPU = 64
DEFAULT_WORKERS_PER_CPU = 8

MIB = 1024 * 1024
DEFAULT_RESERVE_MB = 64


def _list_cpu_queries(arguments: Arguments) -> Mapping[str, FactQuery]:
    return {"cpus": ("cpus",), "state_dir": ("state_dir",)}


def plan_cpu_load(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Keep ``workers`` processes busy. They end after ``max_seconds``, even without the auto-heal timer."""
    cpus = int(facts["cpus"])
    state_dir = facts["state_dir"]
    workers = int(arguments.get("workers") or DEFAULT_WORKERS_PER_CPU * cpus)
    if not 1 <= workers <= MAX_WORKERS_PER_CPU * cpus:
        raise FaultRefusedError(
            f"workers must be between 1 and {MAX_WORKERS_PER_CPU * cpus} on this node, not {workers}."
        )
    seconds = f"{float(arguments['max_seconds']):g}"
    command = [state_dir["python"], "-I", state_dir["program"], "busy", str(workers), seconds]
    description = f"keeps {workers} processes busy on {cpus} processor{'s' if cpus != 1 else ''}"
    unit = f"steadfast-fault-{arguments['id']}-busy.service"
    if state_dir["manager"] == "systemd":
        options = [f"--unit={unit}", "--collect", "--quiet", f"--property=RuntimeMaxSec={seconds}"]
        # With the default weight, the service would still get half of the processor time.
        options += ["--property=CPUWeight=10000", f"--description=Fault {arguments['id']}: {description}"]
        return FaultPlan(
            description=description,
            start=(build_run_step(["systemd-run", *options, *command]),),
            heal=(build_run_step(["systemctl", "stop", unit], ok=(0, 5)),),
            check=(build_run_step(["systemctl", "is-active", "--quiet", unit]),),
        )
    pid_file = f"{state_dir['directory']}/{arguments['id']}.busy"
    return FaultPlan(
        description=description,
        start=(build_spawn_step(command, pid_file),),
        heal=(build_kill_step(pid_file),),
        check=(build_alive_check(pid_file),),
    )


CPU = Kind("cpu", ("workers",), plan_cpu_load, _list_cpu_queries)


def _list_disk_queries(arguments: Arguments) -> Mapping[str, FactQuery]:
    return {"space": ("space", arguments["path"]), "state_dir": ("state_dir",)}


def plan_disk_full(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Fill the filesystem of ``path`` with one file. Leave ``reserve_mb`` free, and use at most ``size_mb``."""
    space = facts["space"]
    path = str(arguments["path"]).rstrip("/") or "/"
    requested_reserve = arguments.get("reserve_mb")
    reserve = DEFAULT_RESERVE_MB if requested_reserve is None else int(requested_reserve)
    if not space["directory"]:
        raise FaultRefusedError(f"{path} is not a directory on this node.")
    if space["holds_state"]:
        raise FaultRefusedError(
            f"{path} is on the filesystem that has the files of the auto-heal timer. Choose another path."
        )
    if reserve < 0:
        raise FaultRefusedError("reserve_mb cannot be negative.")
    if reserve == 0 and space["is_root"]:
        raise FaultRefusedError(
            f"{path} is on the root filesystem, which must not be filled completely. Set reserve_mb to at least 1."
        )
    free = int(space["free"])
    usable = free - reserve * MIB
    if usable <= 0:
        raise FaultRefusedError(f"{free // MIB} MiB are free at {path}, no more than the reserve of {reserve} MiB.")
    size = min(usable, int(arguments["size_mb"]) * MIB) if arguments.get("size_mb") else usable
    file = f"{path.rstrip('/')}/.steadfast-fault-{arguments['id']}"
    return FaultPlan(
        description=f"takes {size // MIB} of {free // MIB} MiB free at {path}",
        start=(build_fill_step(file, size, reserve * MIB),),
        heal=(build_remove_step(file),),
        check=(build_run_step(["test", "-e", file]),),
        is_instant=False,
    )


DISK_FULL = Kind(
    "disk_full", ("path", "size_mb", "reserve_mb"), plan_disk_full, _list_disk_queries, required_options=("path",)
)
