# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command in a machine by entering its namespaces and control groups.

This is twenty times faster than `podman exec`. It needs root.
"""

from __future__ import annotations

import os
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

CGROUPS = Path("/sys/fs/cgroup")
SCRIPTS = "/usr/local/lib/steadfast-lab"  # the lab's directory `inside`, on every machine
LIBRARIES = "/usr/local/lib/steadfast-ansible"  # has the controller's package `ansible`
BYTECODE = "/var/cache/steadfast-lab"  # one directory for all machines of a checkout
ENVIRONMENT = {
    "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    "HOME": "/root",
    "LANG": "C.UTF-8",
    # These two enable the bytecode cache of inside/sitecustomize.py.
    "PYTHONPATH": SCRIPTS,
    "LAB_BYTECODE": BYTECODE,
}
#: Prefix of every command in a machine. Containers share the clock of their host, so none of them may set it.
WITHOUT_CLOCK = ("/usr/bin/setpriv", "--bounding-set=-sys_time", "--inh-caps=-sys_time", "--")


def list_cgroup_files(pid: int) -> list[Path]:
    """Return the files by which a process joins the control groups of `pid`, whatever their layout."""
    files = []
    for line in Path(f"/proc/{pid}/cgroup").read_text(encoding="ascii").splitlines():
        _number, controllers, path = line.split(":", 2)
        if path == "/":
            continue
        name = controllers.removeprefix("name=")
        for hierarchy in [name, *name.split(",")] if name else ["unified", "."]:
            group = CGROUPS / hierarchy / path.lstrip("/") / "cgroup.procs"
            if group.exists():
                files.append(group)
                break
    return files


def run_in(pid: int, command: Sequence[str], data: bytes | None = None, **streams: Any) -> tuple[int, bytes, bytes]:
    """Run `command` in the machine whose init is `pid`; return its code, output and errors."""
    groups = list_cgroup_files(pid)

    def join_cgroups() -> None:
        for group in groups:
            group.write_text(str(os.getpid()), encoding="ascii")

    with subprocess.Popen(  # noqa: S603 - it runs in the machine
        ["nsenter", "--target", str(pid), "--all", "--", *WITHOUT_CLOCK, *command],  # noqa: S607 - the PATH is our own
        stdout=streams.pop("stdout", subprocess.PIPE),
        stderr=subprocess.PIPE,
        stdin=streams.pop("stdin", subprocess.PIPE),
        env=ENVIRONMENT,
        preexec_fn=join_cgroups,  # noqa: PLW1509 - Ansible's workers and a scenario's tests have no threads of their own
    ) as process:
        out, err = process.communicate(data)
    return process.returncode, out or b"", err
