# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is true on this node now. Reads only, and only for chores that are asked for or on record."""

from __future__ import annotations

import contextlib
import errno
import glob
import os
import platform
import re
import shutil
import time
from collections.abc import Collection, Iterable
from typing import Any

from ..common import network, systemd
from ..common.cluster import Told
from ..common.files import text_of
from ..common.network import Run
from . import apply, clock, disks, kernel, managers, members, networks, selinux, updates

#: scripts of a network change that is not confirmed yet
GUARD = "/var/lib/steadfast-network"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
#: in front of each command: English output, and an exit code for a program that is missing
ENV = ("env", f"PATH={PATH}", "LC_ALL=C")
_PROGRAMS = ("nft", "chronyc", "semanage", "iscsiadm", "multipath")
_DAEMONS = ("heartbeat", "keepalived", "corosync", "*redis*", "*elasticsearch*", "*tomcat*")
_TIMERS = [timer for timers in updates.TIMERS.values() for timer in timers]
#: chore -> its files, as patterns, and its units
_PARTS: dict[str, tuple[Iterable[str], Iterable[str]]] = {
    "always": ([members.HOSTNAME, members.HOSTS, *members.FIREWALL_FILES], [members.UNIT]),
    "ssh": ([members.KEY, members.HOST_KEY, members.AUTHORIZED, members.KNOWN_HOSTS], []),
    "network": ([one for some in managers.PATTERNS.values() for one in some], managers.UNITS.values()),
    "time": (dict(clock.CHRONY.values()).values(), [*dict(clock.CHRONY.values()), *clock.OTHERS]),
    "sysctl": ([kernel.SYSCTL], []),
    "watchdog": ([kernel.WATCHDOG], [kernel.WATCHDOG_UNIT]),
    "updates": ([updates.APT, *map(updates.DROP_IN.format, _TIMERS)], _TIMERS),
    "iscsi": ([disks.INITIATOR], []),
    "disks": ([disks.RULES, disks.MULTIPATH], [disks.MULTIPATHD]),
}


def read(run: Run, asked: Told) -> dict[str, Any]:
    """Return the state; see RETURN of the module node_info. ``asked``: chore -> the names to look up for it."""
    record = apply.record()
    names = {chore: set(some) for chore, some in asked.items()}
    for chore, entry in record.items():
        names.setdefault(chore, set()).update(entry["before"])
    for needs in record.get("needs", {}).get("wanted", {}).values():
        for chore, some in needs.items():
            names.setdefault(chore, set()).update(some)
    parts = [part for chore, part in _PARTS.items() if chore in ("always", *names)]
    files = {path: apply.read(path) for part in parts for pattern in part[0] for path in sorted(glob.glob(pattern))}
    units = _units(run, [*(unit for part in parts for unit in part[1]), *names.get("services", ())])
    found = {
        "record": record,
        "os_family": "Debian" if _is_debian() else "RedHat",
        "hostname": platform.node(),
        "is_container": os.path.exists("/run/systemd/container"),
        "has_selinux": os.path.exists("/sys/fs/selinux/enforce") and os.path.exists("/etc/selinux/config"),
        "programs": [name for name in _PROGRAMS if shutil.which(name, path=PATH)],
        "files": files,
        "connection": _connection(),
        **units,
        "daemons": _units(run, [f"{name}.service" for name in _DAEMONS])["active"],
        "firewall": _firewall(run) if members.TOOL in files else [],
        "missing_packages": [name for name in sorted(names.get("packages", ())) if not _is_installed(run, name)],
        "sysctl": _sysctl(run, names.get("sysctl", ())),
    }
    found["selinux"] = _selinux(run, names.get("selinux", ()) if found["has_selinux"] else ())
    if "network" in names:
        found.update(links=links(run), has_bonding=_has_module(run, "bonding"))
        texts = {unit: text_of(path) for unit, path in networks.CONFIGURATIONS.items() if unit in found["daemons"]}
        found["used_by"] = {unit: networks.named_in(text, found["links"]) for unit, text in texts.items()}
        found["is_guarded"] = any(os.path.exists(f"{GUARD}/{name}") for name in ("pending", "undoing"))
    if "time" in names:
        found["time"] = _time(run, clock.daemon(found))
    if "watchdog" in names:
        found["watchdog"] = {
            "has_device": os.path.exists("/dev/watchdog"),
            "available": [name for name in names["watchdog"] if _has_module(run, name)],
            "loaded": [name for name in names["watchdog"] if os.path.isdir(f"/sys/module/{name}")],
        }
    if "iscsi" in names or "disks" in names:
        found["iscsi"] = {"sessions": _iscsi(run, "session"), "records": _iscsi(run, "node")}
        found["disks"] = _disks(run, names.get("disks", ()))
        found["disk_names"] = [os.path.basename(path) for path in glob.glob(f"{disks.NAMES}/*") if os.path.exists(path)]
    return {**found, "now": time.time()}


def _connection() -> dict[str, Any]:
    """Source and port of the SSH session; empty without one. sudo removes the variable, but its parents have it."""
    pid = str(os.getpid())
    with contextlib.suppress(OSError, IndexError):
        while pid != "0":
            if match := re.search(
                r"\bSSH_CONNECTION=([0-9a-f.:]+)\S* \d+ \S+ (\d+)", apply.read(f"/proc/{pid}/environ")
            ):
                return {"source": match[1], "port": int(match[2])}
            pid = text_of(f"/proc/{pid}/stat").rpartition(")")[2].split()[1]
    return {}


def _units(run: Run, names: list[str]) -> dict[str, Any]:
    told = systemd.units(run(systemd.show(names, "ActiveState", "UnitFileState"))[1])
    return {
        "units": [name for name, unit in told.items() if unit.get("UnitFileState")],
        "active": [name for name, unit in told.items() if unit.get("ActiveState") in systemd.RUNS],
        # netplan enables networkd anew at each boot: enabled-runtime
        "enabled": [name for name, unit in told.items() if unit.get("UnitFileState", "").startswith("enabled")],
    }


def _is_installed(run: Run, package: str) -> bool:
    if _is_debian():
        return "installed" in run(["dpkg-query", "--show", "--showformat=${db:Status-Status} ", package])[1].split()
    return not run(["rpm", "--query", "--whatprovides", package])[0]


def _is_debian() -> bool:
    return os.path.exists("/etc/debian_version")


def _firewall(run: Run) -> list[str]:
    code, output, errors = run(["/usr/bin/python3", members.TOOL, "check"])
    return [f"firewall: {line}" for line in (output or errors).splitlines()[-1:]] if code else []


def _sysctl(run: Run, names: Collection[str]) -> dict[str, str]:
    lines = run(["sysctl", "--ignore", *sorted(names)])[1] if names else ""
    return {name: " ".join(value.split()) for name, value in re.findall(r"(?m)^(\S+) =(.*)$", lines)}


def _has_module(run: Run, name: str) -> bool:
    return os.path.isdir(f"/sys/module/{name}") or not run(["modprobe", "--dry-run", name])[0]


def links(run: Run) -> dict[str, dict[str, Any]]:
    """Return interface -> what it has. ``own``: its first fixed address of each IP version; others may be VIPs."""
    routes = list(network.default_routes(run))
    profiles = run(["nmcli", "--terse", "--fields", "DEVICE,STATE,CON-UUID", "device"])[1]
    profile = dict(re.findall(r"(?m)^([^:\n]+):connect(?!.*externally).*:(.+)$", profiles))
    found = {}
    for link in network.links(run):
        entries = [
            one for one in link.get("addr_info", ()) if one.get("scope") == "global" and not one.get("dadfailed")
        ]
        addresses = {f"{one['local']}/{one['prefixlen']}": one for one in entries}
        # the kernel lists the oldest IPv4 address first, and the oldest IPv6 address last
        fixed = [address for address, one in addresses.items() if not one.get("dynamic")]
        found[link["ifname"]] = {
            "addresses": list(addresses),
            "own": [one for one in fixed if ":" not in one][:1] + [one for one in fixed if ":" in one][-1:],
            "gateways": [one["gateway"] for one in routes if one.get("dev") == link["ifname"] and "gateway" in one],
            "mac": link.get("address", ""),
            "mtu": link["mtu"],
            "master": link.get("master", ""),
            "is_up": "UP" in link["flags"],
            "has_carrier": "LOWER_UP" in link["flags"],
            "profile": profile.get(link["ifname"], ""),
        }
    return found


def _time(run: Run, daemon: str) -> dict[str, Any]:
    """Source, empty unless the clock is synchronised, and the seconds by which the clock is ahead of it."""
    if daemon in clock.OTHERS:
        if run(["timedatectl", "show", "--value", "--property=NTPSynchronized"])[1].strip() != "yes":
            return {"source": "", "offset": None}
        told = run(["timedatectl", "timesync-status"])[1] if "timesyncd" in daemon else ""
        match = re.search(r"(?s)Server: (\S+).*Offset: ([-+0-9.]+)(us|ms|s)\n", told)
        if not match:
            return {"source": daemon, "offset": None}
        return {"source": match[1], "offset": -float(match[2]) / {"us": 1e6, "ms": 1e3, "s": 1}[match[3]]}
    # chronyc(1), tracking: reference ID, address, stratum, time, correction, ..., leap status
    fields = run(["chronyc", "-c", "tracking"])[1].strip().split(",")
    if len(fields) < 5 or fields[-1] == "Not synchronised":
        return {"source": "", "offset": None}
    # it stays "synchronised" without sources; the last octal digit of reach stands for the last three polls
    if fields[1] and all(line.split(",")[5][-1] == "0" for line in run(["chronyc", "-c", "sources"])[1].splitlines()):
        return {"source": "", "offset": None}
    return {"source": fields[1] or "its own clock", "offset": -float(fields[4])}


def _selinux(run: Run, settings: Collection[str]) -> dict[str, dict[str, str]]:
    """The values in force, and those of them that were set on this node."""
    now: dict[str, str] = {}
    local: dict[str, str] = {}
    for kind in {setting.split()[0] for setting in settings}:
        if kind == "boolean":
            told = re.findall(r"(\w+) --> (on|off)", run(["getsebool", "-a"])[1])
            local.update({f"boolean {name}": value for name, value in told})
            continue
        local.update(selinux.labels(run(["semanage", kind, "--list", "--locallist"])[1]))
        if any(setting.startswith(kind) and setting not in local for setting in settings):
            now.update(selinux.labels(run(["semanage", kind, "--list"])[1]))
    both = {"now": {**now, **local}, "local": local}
    return {key: {name: some[name] for name in settings if name in some} for key, some in both.items()}


def _iscsi(run: Run, mode: str) -> list[str]:
    told = re.findall(r"(\S+:[0-9]+),\S+ (\S+)", run(["iscsiadm", f"--mode={mode}"])[1])
    return [f"{target} {portal}" for portal, target in told]


def _disks(run: Run, named: Collection[str]) -> dict[str, dict[str, Any]]:
    """WWID -> its paths. Only disks that are ``named`` are read from."""
    found: dict[str, dict[str, Any]] = {}
    maps = {text_of(path).strip(): path.split("/")[3] for path in glob.glob("/sys/block/*/dm/uuid")}
    for name in sorted(set(os.listdir("/sys/block")) - set(maps.values())):
        number = text_of(f"/sys/block/{name}/dev").strip()
        udev = dict(re.findall(r"(?m)^E:(\w+)=(.*)$", text_of(f"/run/udev/data/b{number}")))
        if "ID_SERIAL" in udev:
            disk = found.setdefault(udev["ID_SERIAL"], {"paths": {}, "sessions": []})
            disk["paths"][name] = text_of(f"/sys/block/{name}/device/state").strip() or "running"
            ways = re.findall(r"ip-(.+)-iscsi-(.+)-lun", udev.get("ID_PATH", ""))
            disk["sessions"] += [f"{target} {portal}" for portal, target in ways]
    taken = apply.record().get("disks", {}).get("wanted", {}).get("names", {}).values()
    for wwid, disk in found.items():
        tops = [maps[f"mpath-{wwid}"]] if f"mpath-{wwid}" in maps else list(disk["paths"])
        disk.update(is_multipath=f"mpath-{wwid}" in maps, is_busy=any(map(_is_busy, tops)))
        disk["content"] = _content(run, f"/dev/{tops[0]}") if wwid in named and wwid not in taken else ""
    return found


def _is_busy(name: str) -> bool:
    """Whether a disk or a part of it is mounted or under LVM. An exclusive open could make a mount fail meanwhile."""
    folders = [f"/sys/block/{name}", *glob.glob(f"/sys/block/{name}/{name}*")]
    sources = [line.split()[0] for line in text_of("/proc/mounts").splitlines() if line.startswith("/dev/")]
    mounted = {os.path.basename(os.path.realpath(source)) for source in sources}
    return any(os.path.basename(folder) in mounted or os.listdir(f"{folder}/holders") for folder in folders)


def _content(run: Run, device: str) -> str:
    """What a disk holds, in words; empty for a blank one."""
    told = dict(re.findall(r"(?m)^(\w+)=(.*)$", run(["blkid", "--probe", "--output=export", device])[1]))
    if "TYPE" in told or "PTTYPE" in told:
        return " ".join(filter(None, [told.get("TYPE", "a partition table"), told.get("LABEL")]))
    if re.search(r"(?m)^ +0x", run(["sg_persist", "--in", "--read-keys", "--readonly", device])[1]):
        return "SCSI reservation keys"
    try:
        with open(device, "rb") as file:
            start = file.read(1 << 20)
    except OSError as error:
        return "a SCSI reservation" if error.errno == errno.EBADE else f"data that cannot be read ({error.strerror})"
    return "an SBD header" if start.startswith(b"SBD_SBD_") else "unknown data" if start.strip(b"\0") else ""
