# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Allows real-time scheduling on client machines, which share the processors with the cluster that they measure.

Probes ask for real-time scheduling. A kernel with real-time group scheduling (control groups v1) refuses that to every
group that was given no share, and engines give none. Elsewhere nothing has to be granted.
"""

from __future__ import annotations

from pathlib import Path

ROOT = Path("/sys/fs/cgroup")
RUNTIME_FILE = "cpu.rt_runtime_us"
CLIENTS = "steadfast-clients"
"""The group of all clients, whatever lab they are of: one that uses little leaves the rest to the others."""
CLIENTS_US = 900_000
"""Real-time budget per second and processor. A group that has used it up stops until the next second, and its probes
measure nothing. The probes of a Redis cluster take up to 600 ms."""
CLIENTS_SHARES = 8192
"""Eight times a node's weight, for the threads of a probe that are not real-time."""
PARENT_US = 900_017
"""An unusual value, so that the lab recognises its own setting when it undoes it."""


def find_cpu_group(cgroup_text: str, root: Path = ROOT) -> Path | None:
    """Return the cpu group of a process whose /proc/PID/cgroup is `cgroup_text`; None on control groups v2."""
    for line in cgroup_text.splitlines():
        _number, controllers, path = line.split(":", 2)
        if "cpu" in controllers.split(","):
            mount_point = next((root / name for name in (controllers, "cpu") if (root / name).is_dir()), None)
            return mount_point / path.lstrip("/") if mount_point else None
    return None


def allow_realtime(pid: int, root: Path = ROOT, proc: Path = Path("/proc")) -> bool:
    """Move `pid` to the clients' group. Return whether real-time scheduling is allowed. Probes also work without it."""
    group = find_cpu_group((proc / str(pid) / "cgroup").read_text(encoding="ascii"), root)
    if group is None or not (group / RUNTIME_FILE).exists():
        return True
    clients = group.parent / CLIENTS
    try:
        # From the top down: a group cannot have more than its parent.
        for ancestor in reversed(
            [path for path in group.parents if (path / RUNTIME_FILE).exists() and path.parent != root]
        ):
            if int((ancestor / RUNTIME_FILE).read_text(encoding="ascii")) < CLIENTS_US:
                (ancestor / RUNTIME_FILE).write_text(str(PARENT_US), encoding="ascii")
        clients.mkdir(exist_ok=True)
        (clients / RUNTIME_FILE).write_text(str(CLIENTS_US), encoding="ascii")
        (clients / "cpu.shares").write_text(str(CLIENTS_SHARES), encoding="ascii")
        (clients / "cgroup.procs").write_text(str(pid), encoding="ascii")
    except OSError:
        return False
    return True


def revoke_realtime(root: Path = ROOT) -> None:
    """Remove the clients' group and reset its parent's real-time budget, unless a client still runs there."""
    for clients in root.glob(f"cpu*/*/{CLIENTS}"):
        try:
            clients.rmdir()
            if int((clients.parent / RUNTIME_FILE).read_text(encoding="ascii")) == PARENT_US:
                (clients.parent / RUNTIME_FILE).write_text("0", encoding="ascii")
        except OSError:
            # The kernel refuses while the group has processes.
            continue
