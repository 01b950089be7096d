# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints a snapshot of this machine as one line of JSON: kind -> name -> value. ``steadfast_changes.py`` judges it."""

from __future__ import annotations

import contextlib
import glob
import hashlib
import json
import re
import subprocess
from pathlib import Path

#: Files are compared by type, mode, owner and target. Also by their content, or else by when they were written.
TREES_WITH_CONTENT = ("/etc", "/home", "/root", "/srv", "/srv/colleague", "/tmp", "/usr/local", "/var/www")
OTHER_TREES = ("/opt", "/usr", "/var")
#: These are compared line by line.
ACCOUNT_FILES = ("passwd", "shadow", "group", "gshadow", "subuid", "subgid")


def run(*command: str) -> list[str]:
    """Return the lines that a command prints. Raises CalledProcessError."""
    return subprocess.check_output(command, text=True, errors="replace").splitlines()


def read_files() -> dict[str, str]:
    """Return path -> type, mode, owner, group, and the target, the checksum or the time of the last write."""
    by_line = {f"/etc/{name}" for name in ACCOUNT_FILES}
    with_content = tuple(f"{tree}/" for tree in TREES_WITH_CONTENT)
    # A running service may remove a directory while find is in it, which ends with the code 1.
    command = ["find", *TREES_WITH_CONTENT, *OTHER_TREES, "-xdev", "-printf", r"%p\t%T@\t%y %m %u %g %l\n"]
    output = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False).stdout
    files = {}
    for line in output.splitlines():
        path, written, value = line.split("\t")
        if value.startswith("f") and path.startswith(with_content) and path not in by_line:
            try:
                value += hashlib.sha256(Path(path).read_bytes()).hexdigest()[:16]
            except FileNotFoundError:
                continue
        elif value.startswith("f") and path not in by_line:
            value += f"written {written}"
        files[path] = value.strip()
    return files


def read_hosts() -> dict[str, str]:
    """Return each line of /etc/hosts -> how often it is there."""
    lines = Path("/etc/hosts").read_text(encoding="utf-8").splitlines()
    return {line: str(lines.count(line)) for line in lines}


def read_accounts() -> dict[str, str]:
    """Return "NAME in FILE" -> the rest of its line."""
    accounts = {}
    for file in ACCOUNT_FILES:
        for line in Path("/etc", file).read_text(encoding="utf-8").splitlines():
            name, rest = line.split(":", 1)
            accounts[f"{name} in {file}"] = rest
    return accounts


def read_packages() -> dict[str, str]:
    """Return package -> its selection, its state and its version."""
    lines = run("dpkg-query", "--show", r"--showformat=${Package}\t${db:Status-Want} ${db:Status-Status} ${Version}\n")
    return dict(line.split("\t") for line in lines if " not-installed" not in line)


def read_dependencies() -> dict[str, str]:
    """Return the packages that apt has installed only because others need them."""
    text = Path("/var/lib/apt/extended_states").read_text(encoding="utf-8")
    return dict.fromkeys(re.findall(r"Package: (\S+)\nArchitecture: \S+\nAuto-Installed: 1", text), "")


def read_units() -> dict[str, str]:
    """Return each unit that runs, waits or has failed -> that state, and whether it is masked.

    What starts at boot shows in the links in /etc.
    """
    options = ("--type=service,path,socket,timer", "--state=running,waiting,listening,failed")
    rows = [line.split() for line in run("systemctl", "list-units", "--plain", "--no-legend", "--full", *options)]
    return {row[0]: f"{row[1]} {row[2]}" for row in rows}


def find_unit(pid: str) -> str:
    """Return the service of a process, or an empty text."""
    try:
        units = re.findall(r"[^/\n]+\.service", Path("/proc", pid, "cgroup").read_text(encoding="utf-8"))
    except (FileNotFoundError, ProcessLookupError):
        return ""
    return units[-1] if units else ""


def read_ports() -> dict[str, str]:
    """Return "PROTOCOL ADDRESS:PORT" -> the service that listens there."""
    ports = {}
    for line in run("ss", "--no-header", "--listening", "--numeric", "--processes", "--tcp", "--udp"):
        columns = line.split()
        ports[f"{columns[0]} {columns[4]}"] = max(map(find_unit, re.findall(r"pid=(\d+)", line)), default="")
    return ports


def read_mounts() -> dict[str, str]:
    """Return mount point -> its type, options such as ro, and its size."""
    return dict(
        line.split(" ", 1) for line in run("findmnt", "--raw", "--noheadings", "-o", "TARGET,FSTYPE,VFS-OPTIONS,SIZE")
    )


def read_firewall() -> dict[str, str]:
    """Return each table of nftables -> its rules. iptables keeps its rules there, too."""
    return {table: "\n".join(run("nft", "--stateless", f"list {table}")) for table in run("nft", "list tables")}


def read_addresses() -> dict[str, str]:
    """Return address with prefix -> its interface."""
    rows = [line.split() for line in run("ip", "-oneline", "address")]
    return {row[3]: row[1] for row in rows}


def read_kernel_settings() -> dict[str, str]:
    """Return path -> value, of the settings for VIPs. Most others are shared with the host."""
    paths = [
        *glob.glob("/proc/sys/net/ipv?/ip_nonlocal_bind"),
        *glob.glob("/proc/sys/net/ipv4/conf/*/promote_secondaries"),
    ]
    return {path: Path(path).read_text(encoding="ascii").strip() for path in paths}


def read_processes() -> dict[str, str]:
    """Return each running service -> the id of its main process. One that a signal has stopped does not run."""
    output = "\n".join(run("systemctl", "show", "--state=running", "--property=Id,MainPID", "*.service"))
    processes = {}
    for block in output.split("\n\n"):
        unit = dict(line.split("=", 1) for line in block.splitlines())
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if "(stopped)" not in Path("/proc", unit["MainPID"], "status").read_text(encoding="utf-8"):
                processes[unit["Id"]] = unit["MainPID"]
    return processes


def main() -> None:
    """Print the snapshot."""
    snapshot = {
        "boot": {"id": Path("/proc/sys/kernel/random/boot_id").read_text(encoding="ascii").strip()},
        "file": read_files(),
        "hosts line": read_hosts(),
        "account": read_accounts(),
        "package": read_packages(),
        "dependency": read_dependencies(),
        "unit": read_units(),
        "port": read_ports(),
        "mount": read_mounts(),
        "firewall": read_firewall(),
        "address": read_addresses(),
        "kernel setting": read_kernel_settings(),
        "process": read_processes(),
    }
    print(json.dumps(snapshot))


if __name__ == "__main__":
    main()
