# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the part machine of the facts, on a node. Changes nothing."""

from __future__ import annotations

import contextlib
import glob
import os
import re
import time
from collections.abc import Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, TypedDict

from ..checkpoint.store import read_summaries
from ..host import systemd
from ..host.certificates import Expiry, read_expiry
from ..host.cloud_init import rewrites_hosts_file
from ..host.files import is_written_since, read_text
from ..host.firewall_text import judge_port
from ..host.inspection import Inspector
from ..host.machine import list_update_timers, read_machine_id
from ..host.network import read_links, resolve_name
from ..host.packet_filter import Verdict, choose_worst, judge_stranger, read_tables
from ..host.process import Run
from ..host.restarts import read_restarts
from ..host.service_config import TEST_COMMANDS, find_restart_errors, run_config_tests
from ..host.start_programs import read_unsafe_services
from .exposure import QNETD, Exposure
from .facts import ClosedPort, Machine, Member, Part
from .peers import is_loopback
from .reader import StateParts

_SYSCTL = (
    "vm/overcommit_memory",
    "net/ipv4/ip_nonlocal_bind",
    "net/ipv4/conf/*/promote_secondaries",
    "net/ipv4/conf/*/arp_ignore",
    "net/ipv4/conf/*/forwarding",
    "net/ipv6/conf/all/forwarding",
)
#: the rules that a unit loads at boot -> that unit
_BOOT_RULES = {
    "/etc/nftables.conf": "nftables.service",
    "/etc/sysconfig/nftables.conf": "nftables.service",
    "/etc/iptables/rules.v4": "netfilter-persistent.service",
    "/etc/sysconfig/iptables": "iptables.service",
}
#: After those, this unit of the role node opens the ports of the members again.
_OPENINGS_UNIT = "steadfast-firewall.service"
#: A daemon reads its files some time after its process has started. In seconds.
_READING_S = 1.0
#: for the names of all peers, and again for all certificates
_LIST_LIMIT_S = 45


class MemberQuery(TypedDict):
    """The fields of a ``Member`` that say what to read of its machine."""

    peers: list[str]
    ports: list[str]
    exposures: list[Exposure]
    paths: list[str]
    certificates: list[str]
    services: list[str]
    pid: int
    units: list[str]
    reloaded_at: float


def build_query(members: Sequence[Member[Any, Any]]) -> list[MemberQuery]:
    """Return the argument of ``read_machine``, as plain data."""
    return [
        {
            "peers": list(member.peers),
            "ports": member.ports,
            "exposures": member.exposures,
            "paths": member.paths,
            "certificates": member.certificates,
            "services": member.services,
            "pid": member.pid,
            "units": member.units,
            "reloaded_at": member.reloaded_at,
        }
        for member in members
    ]


def read_machine(node: Inspector, members: Sequence[MemberQuery], *, has_slow_part: bool = False) -> Machine:
    """Return this host. Raises HostError, OSError."""
    run = node.run
    ports = sorted({port for member in members for port in member["ports"]})
    closed_ports, unknown_ports = _read_firewall(run, ports)
    hypervisor = run(["systemd-detect-virt", "--vm"])[1].strip()
    running = [member for member in members if member["pid"]]
    services = {name for member in running for name in member["services"]}
    testable = sorted(services.intersection(TEST_COMMANDS))
    restarts = read_restarts(run, {str(member["pid"]): (member["units"], member["services"]) for member in running})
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
        "needrestart_units": restarts.needrestart_units,
        "updated_packages": restarts.updated_packages,
        "units_by_pid": restarts.units_by_pid,
        "lost_names": _list_lost_names(members),
        "starts_at_boot": {unit: systemd.starts_at_boot(run, unit) for member in members for unit in member["units"]},
        "changed_files": {str(member["pid"]): _list_changed_files(run, member) for member in running},
        "certificates": _read_certificates(run, members),
        "closed_ports": closed_ports,
        "unknown_ports": unknown_ports,
        "exposures": _judge_exposures(node, members),
        "config_tests": run_config_tests(run, testable),
        "restart_errors": find_restart_errors(run, testable) if has_slow_part else {},
        "unsafe_services": read_unsafe_services(run, services) if has_slow_part else {},
        "sockets": [listener for listener in node.listeners if services and listener["protocol"] == "tcp"],
        "checkpoints": read_summaries(),
        "clock": [node.started_at, time.time()],
    }


def subtract_clock(machine: Machine, asked_at: float, answered_at: float) -> None:
    """On the controller: make ``Machine.clock`` relative to its own, which it has read before and after the module."""
    began_at, ended_at = machine["clock"]
    machine["clock"] = [began_at - asked_at, ended_at - answered_at]


def _resolve_peers(members: Sequence[MemberQuery]) -> dict[str, list[str]]:
    """Members with few names come first, so that a user's process with thousands uses up only its own time."""
    deadline = time.monotonic() + _LIST_LIMIT_S
    lists = sorted((member["peers"] for member in members), key=len)
    peers = dict.fromkeys(peer for names in lists for peer in names)
    with ThreadPoolExecutor(16) as pool:
        answers = pool.map(lambda peer: resolve_name(peer) if time.monotonic() < deadline else [], peers)
    # Each host would list the addresses of all others, and the controller would have to keep these lists.
    return {peer: addresses for peer, addresses in zip(peers, answers) if addresses != [peer] or is_loopback(peer)}


def _read_certificates(run: Run, members: Sequence[MemberQuery]) -> dict[str, Expiry]:
    """The daemon's own test reports a file that is missing."""
    deadline = time.monotonic() + _LIST_LIMIT_S
    expiries: dict[str, Expiry] = {}
    for paths in sorted((member["certificates"] for member in members), key=len):
        for path in paths:
            if path not in expiries and os.path.exists(path):
                expiries[path] = read_expiry(run, path) if time.monotonic() < deadline else "unknown"
    return expiries


def _judge_exposures(node: Inspector, members: Sequence[MemberQuery]) -> dict[str, Verdict]:
    exposures = [exposure for member in members for exposure in member["exposures"]]
    for listener in node.listeners:
        if "corosync-qnetd" in listener["owners"]:
            exposures += QNETD.expose(f"tcp/{listener['port']}", [listener["address"]])
    tables = read_tables(node.run) if exposures else []
    verdicts: dict[str, list[Verdict]] = {}
    for exposure in exposures:
        verdicts.setdefault(f"{exposure['rule']} {exposure['port']}", []).extend(
            judge_stranger(tables, exposure["port"], version) for version in exposure["versions"]
        )
    return {key: choose_worst(entries) for key, entries in verdicts.items()}


def _read_firewall(run: Run, ports: Collection[str]) -> tuple[dict[str, ClosedPort], list[str]]:
    """Return the ports that are closed now or after the next boot, and those that cannot be judged."""
    if not ports:
        return {}, []
    files = {path: text for path in _BOOT_RULES if (text := read_text(path))}
    rules = {path: text for path, text in files.items() if systemd.starts_at_boot(run, _BOOT_RULES[path])}
    if rules and systemd.starts_at_boot(run, _OPENINGS_UNIT):
        rules = {}
    rules["nft list ruleset"] = run(["nft", "list", "ruleset"])[1]
    # With the option -t, the legacy program would load a kernel module.
    rules["iptables-save -t filter"] = run(["iptables-save"])[1].partition("*filter\n")[2].partition("\nCOMMIT")[0]
    verdicts = {(port, source): judge_port(text, port) for port in ports for source, text in rules.items()}
    closed = {
        port: ClosedPort(source=source, is_at_boot=source in files)
        for (port, source), verdict in verdicts.items()
        if verdict == "closed"
    }
    return closed, sorted({port for (port, _source), verdict in verdicts.items() if verdict == "unknown"} - set(closed))


def _read_update_time(run: Run) -> str:
    timers = systemd.read_units(run, list_update_timers(run), "TimersCalendar").values()
    return ", ".join(
        when for timer in timers for when in re.findall(r"OnCalendar=(.*?) ;", timer.get("TimersCalendar", ""))
    )


def _list_lost_names(members: Sequence[MemberQuery]) -> list[str]:
    """Return the names in our block of /etc/hosts and those of peers, unless a template of cloud-init has them."""
    if not rewrites_hosts_file():
        return []
    text = read_text("/etc/hosts")
    block = "".join(re.findall(r"(?ms)^# BEGIN [^\n]*steadfast.*?^# END", text))
    peers = {peer for member in members for peer in member["peers"]}.intersection(
        re.sub(r"(?m)#.*|^\S+", "", text).split()
    )
    templates = " ".join(map(read_text, glob.glob("/etc/cloud/templates/hosts.*"))).split()
    return sorted({*peers, *re.findall(r"(?m)^[\da-f.:]+\s+(\S+)", block)} - {*templates, os.uname().nodename})


def _list_changed_files(run: Run, member: MemberQuery) -> list[str]:
    changed = []
    with contextlib.suppress(OSError, IndexError):  # The process has ended.
        # proc(5): field 22 is the start of the process, in ticks since the boot.
        ticks = int(read_text(f"/proc/{member['pid']}/stat").rpartition(")")[2].split()[19])
        started_at = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME) + ticks / os.sysconf("SC_CLK_TCK")
        units = systemd.read_units(run, member["units"], "StateChangeTimestamp").values()
        reloads = [systemd.parse_timestamp(unit, "StateChangeTimestamp") for unit in units]
        read_at = max(started_at, member["reloaded_at"], *(at for at in reloads if at < time.time())) + _READING_S
        changed = [path for path in member["paths"] if is_written_since(path, read_at)]
    changed += _list_replaced_code(member["pid"])
    # Our exceptions for needrestart are also for these.
    services = [f"{name}.service" for name in member["services"] if re.fullmatch(r"[\w@.-]+", name)]
    for name, unit in systemd.read_units(run, services, "MainPID").items():
        changed += [f"{path} of {name}" for path in _list_replaced_code(systemd.get_main_pid(unit))]
    return changed


def _list_replaced_code(pid: int) -> list[str]:
    """Return the program or one library of a process, if it was replaced. One is enough to ask for the restart."""
    try:
        program = os.readlink(f"/proc/{pid}/exe")
        libraries = re.findall(r"(?m) (/usr/lib\S+\.so\S* \(deleted\))$", read_text(f"/proc/{pid}/maps"))
    except OSError:  # The process has ended.
        return []
    replaced = [path for path in (program, *sorted(libraries)) if path.endswith(" (deleted)")]
    return [path.removesuffix(" (deleted)") for path in replaced[:1]]


def add_parts(state: StateParts, node: Inspector, parts: Collection[Part], members: Sequence[Member[Any, Any]]) -> None:
    """For the module SYSTEM_info: note in a state which parts it has, and add the machine if that is one of them."""
    state["parts"] = sorted({"runtime", *parts})
    if "machine" in parts:
        state["machine"] = read_machine(node, build_query(members), has_slow_part="slow" in parts)
