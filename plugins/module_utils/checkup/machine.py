# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what the common rules need of a host. Changes nothing."""

from __future__ import annotations

import contextlib
import glob
import os
import re
import time
from collections.abc import Collection, Sequence
from concurrent.futures import ThreadPoolExecutor

from ..host import systemd
from ..host.certificates import check_expiry
from ..host.files import read_text
from ..host.machine import list_update_timers, read_machine_id
from ..host.network import read_links
from ..host.process import Run
from .exposure import judge_exposures
from .firewall import judge_port
from .node import Node, resolve_name
from .types import DetailsT, Machine, Member

_SYSCTL = (
    "vm/overcommit_memory",
    "net/ipv4/ip_nonlocal_bind",
    "net/ipv4/conf/*/promote_secondaries",
    "net/ipv4/conf/*/arp_ignore",
)
#: the rules that a unit loads at boot -> that unit
_BOOT_RULES = {
    "/etc/nftables.conf": "nftables.service",
    "/etc/sysconfig/nftables.conf": "nftables.service",
    "/etc/iptables/rules.v4": "netfilter-persistent.service",
    "/etc/sysconfig/iptables": "iptables.service",
}
#: A daemon reads its files some time after its process has started. In seconds.
_READING_S = 1.0
#: for the names of all peers, and again for all certificates
_LIST_LIMIT_S = 45


def read_machine(node: Node, members: Sequence[Member[DetailsT]], started_at: float) -> Machine:
    """Return this host. ``started_at``: when the reading began, in seconds since 1970."""
    run = node.run
    closed_ports, unknown_ports = _read_firewall(run, sorted({port for member in members for port in member.ports}))
    hypervisor = run(["systemd-detect-virt", "--vm"])[1].strip()
    return {
        "hostname": os.uname().nodename,
        "physical_id": read_machine_id(),
        "machine_id": node.digest(read_text("/etc/machine-id").strip()),
        "hypervisor": "" if hypervisor == "none" else hypervisor,
        "interfaces": node.interfaces,
        "mtus": {link["ifname"]: link["mtu"] for link in read_links(run) if "mtu" in link},
        "addresses": _resolve_peers(members),
        "sysctl": {
            path.removeprefix("/proc/sys/").replace("/", "."): read_text(path).strip()
            for pattern in _SYSCTL
            for path in glob.glob(f"/proc/sys/{pattern}")
        },
        "update_time": _read_update_time(run),
        "starts_at_boot": {unit: systemd.starts_at_boot(run, unit) for member in members for unit in member.units},
        "changed_files": {str(member.pid): _list_changed_files(run, member) for member in members if member.pid},
        "certificates": _check_certificates(run, members),
        "closed_ports": closed_ports,
        "unknown_ports": unknown_ports,
        "exposures": judge_exposures(node, members),
        "clock": [started_at, time.time()],
    }


def _resolve_peers(members: Sequence[Member[DetailsT]]) -> dict[str, list[str]]:
    """Members with few names come first, so that a user's process with thousands uses up only its own time."""
    deadline = time.monotonic() + _LIST_LIMIT_S
    peers = dict.fromkeys(peer for peers in sorted((member.peers for member in members), key=len) for peer in peers)
    with ThreadPoolExecutor(16) as pool:
        return dict(zip(peers, pool.map(lambda peer: resolve_name(peer) if time.monotonic() < deadline else [], peers)))


def _check_certificates(run: Run, members: Sequence[Member[DetailsT]]) -> dict[str, str]:
    deadline = time.monotonic() + _LIST_LIMIT_S
    messages = {}
    for paths in sorted((member.certificates for member in members), key=len):
        for path in paths:
            if time.monotonic() > deadline:
                messages[path] = f"not checked when {path} expires: there are too many certificates"
            elif warnings := check_expiry(run, [path], "/"):
                messages[path] = warnings[0]
    return messages


def _read_firewall(run: Run, ports: Collection[str]) -> tuple[dict[str, str], list[str]]:
    """Return the ports that are closed now or after the next boot, and those that cannot be judged."""
    if not ports:
        return {}, []
    rules = {
        path: text
        for path, unit in _BOOT_RULES.items()
        if (text := read_text(path)) and systemd.starts_at_boot(run, unit)
    }
    rules.update({command: run(command.split())[1] for command in ("nft list ruleset", "iptables-save -t filter")})
    verdicts = {(port, source): judge_port(text, port) for port in ports for source, text in rules.items()}
    closed = {port: source for (port, source), verdict in verdicts.items() if verdict == "closed"}
    return closed, sorted({port for (port, _source), verdict in verdicts.items() if verdict == "unknown"} - set(closed))


def _read_update_time(run: Run) -> str:
    timers = systemd.read_units(run, list_update_timers(run), "TimersCalendar").values()
    return ", ".join(
        when for timer in timers for when in re.findall(r"OnCalendar=(.*?) ;", timer.get("TimersCalendar", ""))
    )


def _list_changed_files(run: Run, member: Member[DetailsT]) -> list[str]:
    changed = []
    with contextlib.suppress(OSError, IndexError):  # The process has ended.
        # proc(5): field 22 is the start of the process, in ticks since the boot.
        ticks = int(read_text(f"/proc/{member.pid}/stat").rpartition(")")[2].split()[19])
        started_at = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME) + ticks / os.sysconf("SC_CLK_TCK")
        units = systemd.read_units(run, member.units, "StateChangeTimestamp").values()
        reloads = [systemd.parse_timestamp(unit, "StateChangeTimestamp") for unit in units]
        read_at = max(started_at, member.reloaded_at, *(at for at in reloads if at < time.time())) + _READING_S
        changed = [
            path for path in member.files if os.path.exists(path) and read_at < os.path.getmtime(path) <= time.time()
        ]
        program = os.readlink(f"/proc/{member.pid}/exe")
        changed += [program.removesuffix(" (deleted)")] if program.endswith(" (deleted)") else []
    return changed
