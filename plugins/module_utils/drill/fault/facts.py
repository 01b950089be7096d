# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the facts that the planners of faults need. Changes nothing."""

from __future__ import annotations

import glob
import os
import re
import shutil
import subprocess
import time
from collections.abc import Mapping
from typing import Any, Callable

from . import procfs
from .model import FactQuery
from .state_directory import StateDirectory
from .types import ClockFacts, Facts, InterfaceFacts, Process, SpaceFacts, UnitFacts

TIMEOUT_SECONDS = 20.0
CAP_SYS_TIME = 25
EGRESS_TEST = (
    "table netdev steadfast_trial {\n  chain c {\n    type filter hook egress devices = { %s } priority 0\n  }\n}\n"
)


def gather_facts(queries: Mapping[str, FactQuery], state_dir: StateDirectory, fault_id: str) -> Facts:
    """Run the queries of a planner, and return the results under the same names."""
    facts = Facts()
    for name, (query, *parameters) in queries.items():
        fact = state_dir.get_facts(fault_id) if query == "state_dir" else _READERS[query](state_dir, *parameters)
        facts[name] = fact  # type: ignore[literal-required]
    return facts


def _run_command(*argv: str, stdin: str = "") -> tuple[int, str]:
    """Return exit code and output. Return 127 and '' if the program cannot be run or times out."""
    try:
        result = subprocess.run(argv, input=stdin, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)  # noqa: S603 - no shell
    except (FileNotFoundError, PermissionError, subprocess.TimeoutExpired):
        return 127, ""
    return result.returncode, result.stdout


def _read_file(path: str) -> str:
    try:
        with open(path, encoding="utf-8", errors="replace") as stream:
            return stream.read()
    except OSError:
        return ""


def _read_unit(_state_dir: StateDirectory, unit: str) -> UnitFacts:
    names = "LoadState,ActiveState,MainPID,ControlGroup"
    _code, text = _run_command("systemctl", "show", f"--property={names}", "--", unit)
    properties = dict(line.split("=", 1) for line in text.splitlines() if "=" in line)
    group = properties.get("ControlGroup", "")
    pids: list[str] = []
    freeze_file = ""
    if group:
        # cgroup v2 alone, beside v1, and systemd's own v1 hierarchy.
        for root in ("/sys/fs/cgroup", "/sys/fs/cgroup/unified", "/sys/fs/cgroup/systemd"):
            for path in glob.glob(f"{glob.escape(root + group)}/**/cgroup.procs", recursive=True):
                pids += _read_file(path).split()
            if pids:
                candidate = f"{root}{group}/cgroup.freeze"
                freeze_file = candidate if os.access(candidate, os.W_OK) else ""
                break
    main = int(properties.get("MainPID") or 0)
    return {
        "load": properties.get("LoadState", ""),
        "active": properties.get("ActiveState", ""),
        "main": procfs.read_process(main) if main else None,
        "all": [process for pid in dict.fromkeys(pids) if (process := procfs.read_process(int(pid)))],
        "freeze_file": freeze_file,
    }


def _read_faketime_environment(state_dir: StateDirectory, unit: str) -> dict[str, str]:
    main = _read_unit(state_dir, unit)["main"]
    name = "FAKETIME_TIMESTAMP_FILE"
    value = procfs.read_variable(main["pid"], name) if main else ""
    return {name: value} if value else {}


def _find_processes(_state_dir: StateDirectory, pattern: str) -> list[Process]:
    """Return the processes whose command line matches, except this process and its ancestors."""
    own_pids = set(procfs.list_ancestors(os.getpid()))
    expression = re.compile(pattern)
    matches = []
    for pid in procfs.list_pids():
        if pid in own_pids or not expression.search(procfs.read_command_line(pid)):
            continue
        process = procfs.read_process(pid)
        # A thread of the kernel has no command line, and cannot be killed.
        if process and process["command"]:
            matches.append(process)
    return sorted(matches, key=lambda process: int(process["pid"]))


def _list_active_interfaces(_state_dir: StateDirectory) -> list[str]:
    _code, text = _run_command("ip", "-o", "link", "show", "up")
    return [line.split(":")[1].split("@")[0].strip() for line in text.splitlines() if line.count(":") > 1]


def _read_interface(_state_dir: StateDirectory, name: str) -> InterfaceFacts:
    _code, text = _run_command("ip", "-o", "link", "show")
    names = [line.split(":")[1].split("@")[0].strip() for line in text.splitlines() if line.count(":") > 1]
    if name not in names:
        return {"exists": False, "others": names}
    _code, addresses = _run_command("ip", "-o", "address", "show", "dev", name)
    return {
        "exists": True,
        "others": names,
        "up": name in _list_active_interfaces(_state_dir),
        "keep": _read_file(f"/proc/sys/net/ipv6/conf/{name}/keep_addr_on_down").strip(),
        "addresses": [line.split()[3].split("/")[0] for line in addresses.splitlines() if len(line.split()) > 3],
        "routes": _run_command("ip", "-4", "route", "show", "table", "all", "dev", name)[1],
        "routes6": _run_command("ip", "-6", "route", "show", "table", "all", "dev", name)[1],
    }


def _read_links(state_dir: StateDirectory) -> dict[str, InterfaceFacts]:
    links = {name: _read_interface(state_dir, name) for name in _list_active_interfaces(state_dir) if name != "lo"}
    return {name: link for name, link in links.items() if link.get("addresses")}


def _read_ssh_connection(_state_dir: StateDirectory) -> dict[str, str]:
    # Under sudo the variable is gone from our own environment, but not from that of the parents.
    for pid in procfs.list_ancestors(os.getpid()):
        words = procfs.read_variable(pid, "SSH_CONNECTION").split()
        if len(words) == 4:
            return {"client": words[0], "server": words[2], "port": words[3]}
    return {}


def _has_egress_hook(state_dir: StateDirectory) -> bool:
    """Return whether nftables can drop outgoing frames at the device (Linux 5.16)."""
    devices = ", ".join(name for name in _list_active_interfaces(state_dir) if name != "lo")
    return bool(devices) and _run_command("nft", "--check", "-f", "-", stdin=EGRESS_TEST % devices)[0] == 0


def _read_disk_space(state_dir: StateDirectory, path: str) -> SpaceFacts:
    if not os.path.isdir(path):
        return {"directory": False, "holds_state": False, "is_root": False, "free": 0}
    device = os.stat(path).st_dev
    free = os.statvfs(path)
    state_path = state_dir.path
    while not os.path.exists(state_path):
        state_path = os.path.dirname(state_path)
    return {
        "directory": True,
        "holds_state": os.stat(state_path).st_dev == device,
        "is_root": os.stat("/").st_dev == device,
        "free": (free.f_bfree if os.geteuid() == 0 else free.f_bavail) * free.f_frsize,
    }


def _read_clock(_state_dir: StateDirectory) -> ClockFacts:
    masks = [line.split()[1] for line in _read_file("/proc/self/status").splitlines() if line.startswith("CapEff:")]
    is_container = os.path.exists("/run/.containerenv") or os.path.exists("/.dockerenv")
    return {
        "container": is_container or _run_command("systemd-detect-virt", "--container", "--quiet")[0] == 0,
        "may_set": bool(masks) and bool(int(masks[0], 16) >> CAP_SYS_TIME & 1),
        "wall_ns": time.time_ns(),
        "boot_ns": time.clock_gettime_ns(time.CLOCK_BOOTTIME),
    }


def _list_running_units(_state_dir: StateDirectory, *units: str) -> list[str]:
    _code, text = _run_command("systemctl", "is-active", "--", *units)
    states = text.split()
    # Without systemd there is no line per unit, and nothing to stop.
    return [unit for unit, state in zip(units, states) if state == "active"]


def _find_libfaketime(_state_dir: StateDirectory) -> str:
    matches = glob.glob("/usr/lib/*/faketime/libfaketime.so.1") + glob.glob("/usr/lib*/faketime/libfaketime.so.1")
    return matches[0] if matches else ""


_READERS: Mapping[str, Callable[..., Any]] = {
    "unit": _read_unit,
    "unit_environment": _read_faketime_environment,
    "processes": _find_processes,
    "devices": _list_active_interfaces,
    "interface": _read_interface,
    "links": _read_links,
    "connection": _read_ssh_connection,
    "egress": _has_egress_hook,
    "program": lambda _state_dir, name: bool(shutil.which(name)),
    "cpus": lambda _state_dir: len(os.sched_getaffinity(0)),
    "space": _read_disk_space,
    "clock": _read_clock,
    "running_units": _list_running_units,
    "faketime": _find_libfaketime,
}
