# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state: what is true on this node. Reads only, and only for prerequisites that are requested or recorded."""

from __future__ import annotations

import contextlib
import errno
import glob
import hashlib
import os
import platform
import re
import shutil
import socket
import time
from collections.abc import Collection, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor

from ..host import listeners, network, packet_filter, systemd
from ..host.cloud_init import rewrites_hosts_file
from ..host.files import read_text
from ..host.machine import list_update_timers, read_machine_id
from ..host.packages import detect_os_family, find_missing
from ..host.process import Run
from ..host.restarts import has_needrestart
from ..host.selinux import has_selinux, read_path_aliases
from ..trust.commands import PATH
from . import apply, host_firewall, layout
from .state_types import Clock, Connection, Disk, Link, Needs, Reading, Selinux
from .stored import parse_openings

#: has the scripts of a network change that is not confirmed yet
GUARD_DIR = "/var/lib/steadfast-network"
#: It exists until the timer fires, or is stopped.
GUARD_PENDING = f"{GUARD_DIR}/pending"
_PROGRAMS = ("nft", "chronyc", "semanage", "iscsiadm", "multipath")
_DAEMONS = ("heartbeat", "keepalived", "corosync", "*redis*", "*elasticsearch*", "*tomcat*")
#: systemd.unit(5), "Unit File Load Path"
_UNIT_DIRS = ("/etc/systemd/*", "/run/systemd/*", "/usr/local/lib/systemd/*", "/usr/lib/systemd/*", "/lib/systemd/*")
_LOOPBACK = re.compile(r"(::ffff:)?127\.|::1$")
_TIMERS = [timer for timers in layout.TIMERS.values() for timer in timers]
#: prerequisite -> the patterns of its files, and its units
_FILES_AND_UNITS: dict[str, tuple[Iterable[str], Iterable[str]]] = {
    "always": ([layout.HOSTNAME, layout.HOSTS, layout.NEEDRESTART, *layout.FIREWALL_FILES], [layout.FIREWALL_UNIT]),
    "ssh": ([layout.KEY, layout.HOST_KEY, layout.AUTHORIZED, layout.KNOWN_HOSTS], []),
    "network": ([pattern for patterns in layout.PATTERNS.values() for pattern in patterns], layout.UNITS.values()),
    "time": (dict(layout.CHRONY.values()).values(), [*dict(layout.CHRONY.values()), *layout.OTHER_DAEMONS]),
    "sysctl": ([layout.SYSCTL, layout.FORMER_SYSCTL], []),
    "watchdog": ([layout.WATCHDOG, layout.WATCHDOG_BLOCKLIST], [layout.WATCHDOG_UNIT]),
    "updates": ([layout.APT, *map(layout.DROP_IN.format, _TIMERS)], _TIMERS),
    "iscsi": ([layout.INITIATOR], []),
    "disks": ([layout.RULES, layout.MULTIPATH], [layout.MULTIPATHD]),
}


def list_needed_names(all_needs: Iterable[Needs]) -> dict[str, list[str]]:
    """Return prerequisite -> the settings, programs or drivers that these needs name."""
    names: dict[str, list[str]] = {}
    for needs in all_needs:
        lists = {
            "sysctl": list(needs.get("sysctl", {})),
            "selinux": list(needs.get("selinux", {})),
            "time": needs.get("time", []),
            "watchdog": needs.get("watchdog", []),
        }
        names.update({name: [*names.get(name, []), *entries] for name, entries in lists.items() if entries})
    return names


def read_state(run: Run, requested: Mapping[str, Sequence[str]]) -> Reading:
    """Return the state of this node. Raises HostError if its record is damaged."""
    record = apply.read_record()
    names = {name: set(entries) for name, entries in requested.items()}
    recorded_needs = list_needed_names(record.get("needs", {}).get("wanted", {}).values())
    for name, entries in [*((name, entry["before"]) for name, entry in record.items()), *recorded_needs.items()]:
        names.setdefault(name, set()).update(entries)
    parts = [part for name, part in _FILES_AND_UNITS.items() if name in ("always", *names)]
    paths = [path for patterns, _units in parts for pattern in patterns for path in sorted(glob.glob(pattern))]
    unit_names = [*(unit for _patterns, units in parts for unit in units), *names.get("services", ())]
    units = systemd.read_units(run, unit_names, "ActiveState", "UnitFileState")
    state: Reading = {
        "running": False,
        "problems": [],
        "record": record,
        "os_family": detect_os_family(),
        "hostname": platform.node(),
        "is_container": os.path.exists("/run/systemd/container"),
        "machine_id": read_machine_id(),
        "has_automatic_updates": bool(list_update_timers(run)),
        "has_needrestart": has_needrestart(),
        "is_hosts_file_rewritten": rewrites_hosts_file(),
        "has_selinux": has_selinux(),
        "programs": [program for program in _PROGRAMS if shutil.which(program, path=PATH)],
        "files": {path: apply.read_file(path) for path in paths},
        "connection": _read_connection(),
        "units": [name for name, unit in units.items() if unit.get("UnitFileState")],
        "active": _list_active(units),
        # netplan enables networkd again at each boot, as enabled-runtime.
        "enabled": [name for name, unit in units.items() if unit.get("UnitFileState", "").startswith("enabled")],
        "daemons": _list_active(systemd.read_units(run, [f"{name}.service" for name in _DAEMONS], "ActiveState")),
        "firewall": _check_firewall(run) if layout.FIREWALL_TOOL in paths else [],
        "host_firewall": host_firewall.read_firewall(run),
        "filter_tables": packet_filter.read_tables(run),
        "member_files": sorted(filter(glob.glob, names.get("member_files", ()))),
        "listening_ports": [],
        "is_nft_refused": False,
        "missing_packages": find_missing(run, sorted(names.get("packages", ())), detect_os_family()),
        "sysctl": _read_sysctl(run, names.get("sysctl", ())),
        "selinux": _read_selinux(run, names.get("selinux", ()) if has_selinux() else ()),
        "now": 0.0,
    }
    _add_requested(run, state, names)
    state["now"] = time.time()
    return state


def _add_requested(run: Run, state: Reading, names: Mapping[str, Collection[str]]) -> None:
    wanted = {name: entry["wanted"] for name, entry in state["record"].items() if entry.get("wanted")}
    if text := state["files"].get(layout.OPENINGS):
        state["names_without_unit"] = list_names_without_unit(text)
    if "host_names" in names:
        with ThreadPoolExecutor() as pool:
            state["resolved_names"] = dict(
                zip(names["host_names"], pool.map(network.resolve_name, names["host_names"]))
            )
        entries = [entry for link in network.read_links(run) for entry in link.get("addr_info", ())]
        state["local_addresses"] = [entry["local"] for entry in entries if entry.get("scope") != "host"]
    if "member_files" in names or state["daemons"]:
        sockets = listeners.read_tcp_listeners(run)
        state["listening_ports"] = sorted({entry["port"] for entry in sockets if not _LOOPBACK.match(entry["address"])})
    if "member_files" in names:
        state["is_nft_refused"] = "nft" in state["programs"] and bool(run(["nft", "list", "tables"])[0])
    if "network" in names:
        state["links"] = read_links(run)
        state["has_bonding"] = _has_module(run, "bonding")
        state["used_by"] = {
            unit: find_named_links(read_text(path), state["links"])
            for unit, path in layout.CONFIG_FILES.items()
            if unit in state["daemons"]
        }
        state["is_guarded"] = any(os.path.exists(f"{GUARD_DIR}/{name}") for name in ("pending", "undoing"))
    if "time" in names:
        state["time"] = _read_clock(run, find_daemon(state))
        recorded = wanted.get("time", {}).get("servers", [])
        # A lookup can take long, so those that are in use are looked up only if the clock has no source.
        servers = set(names.get("time_servers", ()))
        servers = servers.difference(recorded) if state["time"]["source"] else servers.union(recorded)
        state["unknown_names"] = sorted(filter(_is_unknown_name, servers))
    if "watchdog" in names:
        state["watchdog"] = {
            "has_device": os.path.exists("/dev/watchdog"),
            "available": [name for name in names["watchdog"] if _has_module(run, name)],
            "loaded": [name for name in names["watchdog"] if os.path.isdir(f"/sys/module/{name}")],
        }
    if "iscsi" in names or "disks" in names:
        taken = wanted.get("disks", {}).get("names", {}).values()
        state["iscsi"] = {"sessions": _read_iscsi(run, "session"), "records": _read_iscsi(run, "node")}
        state["disks"] = _read_disks(run, set(names.get("disks", ())) - set(taken))
        state["disk_names"] = [
            os.path.basename(path) for path in glob.glob(f"{layout.NAMES}/*") if os.path.exists(path)
        ]


def list_names_without_unit(openings_text: str) -> list[str]:
    """Return the clusters in the file of the openings that no unit is named after. A stopped one has its unit."""
    openings = parse_openings(openings_text).get("openings", ())
    names = sorted({opening["cluster"] for opening in openings if "cluster" in opening})
    files = [os.path.basename(path) for directory in _UNIT_DIRS for path in glob.glob(f"{directory}/*.service")]
    return [name for name in names if not any(file.startswith((f"{name}.", f"{name}@")) for file in files)]


def _is_unknown_name(name: str) -> bool:
    try:
        socket.getaddrinfo(name, "123")
    except (OSError, UnicodeError):
        return True
    return False


def _read_connection() -> Connection:
    """Return source and port of the SSH session. Sudo removes SSH_CONNECTION, so parent processes are searched."""
    pid = str(os.getpid())
    with contextlib.suppress(OSError, IndexError):
        while pid != "0":
            environment = apply.read_file(f"/proc/{pid}/environ")
            if match := re.search(r"\bSSH_CONNECTION=([0-9a-f.:]+)\S* \d+ \S+ (\d+)", environment):
                return {"source": match[1], "port": int(match[2])}
            pid = read_text(f"/proc/{pid}/stat").rpartition(")")[2].split()[1]
    return {}


def _list_active(units: Mapping[str, systemd.Unit]) -> list[str]:
    return [name for name, unit in units.items() if unit.get("ActiveState") in ("active", "reloading")]


def _check_firewall(run: Run) -> list[str]:
    code, output, error_output = run([*layout.FIREWALL_COMMAND, "check"])
    return [f"firewall: {line}" for line in (output or error_output).splitlines()[-1:]] if code else []


def _read_sysctl(run: Run, names: Collection[str]) -> dict[str, str]:
    output = run(["sysctl", "--ignore", *sorted(names)])[1] if names else ""
    return {name: " ".join(value.split()) for name, value in re.findall(r"(?m)^(\S+) =(.*)$", output)}


def _has_module(run: Run, name: str) -> bool:
    return os.path.isdir(f"/sys/module/{name}") or not run(["modprobe", "--dry-run", name])[0]


def read_links(run: Run) -> dict[str, Link]:
    """Return the interfaces by name."""
    routes = list(network.read_default_routes(run))
    output = run(["nmcli", "--terse", "--fields", "DEVICE,STATE,CON-UUID", "device"])[1]
    profiles = dict(re.findall(r"(?m)^([^:\n]+):connect(?!.*externally).*:(.+)$", output))
    links: dict[str, Link] = {}
    for link in network.read_links(run):
        name = link["ifname"]
        addresses = {
            f"{entry['local']}/{entry['prefixlen']}": entry
            for entry in link.get("addr_info", ())
            if entry.get("scope") == "global" and not entry.get("dadfailed")
        }
        static = [address for address, entry in addresses.items() if not entry.get("dynamic")]
        links[name] = {
            "addresses": list(addresses),
            # The kernel lists the oldest IPv4 address first, and the oldest IPv6 address last.
            "primary_addresses": [ip for ip in static if ":" not in ip][:1] + [ip for ip in static if ":" in ip][-1:],
            "gateways": [route["gateway"] for route in routes if route.get("dev") == name and "gateway" in route],
            "mac": link.get("address", ""),
            "mtu": link["mtu"],
            "master": link.get("master", ""),
            "is_up": "UP" in link["flags"],
            "has_carrier": "LOWER_UP" in link["flags"],
            "profile": profiles.get(name, ""),
        }
    return links


def _read_clock(run: Run, daemon: str) -> Clock:
    if daemon in layout.OTHER_DAEMONS:
        if run(["timedatectl", "show", "--value", "--property=NTPSynchronized"])[1].strip() != "yes":
            return {"source": "", "offset": None}
        output = run(["timedatectl", "timesync-status"])[1] if "timesyncd" in daemon else ""
        match = re.search(r"(?s)Server: (\S+).*Offset: ([-+0-9.]+)(us|ms|s)\n", output)
        if not match:
            return {"source": daemon, "offset": None}
        return {"source": match[1], "offset": -float(match[2]) / {"us": 1e6, "ms": 1e3, "s": 1}[match[3]]}
    # chronyc(1), tracking: reference ID, address, stratum, time, correction, ..., leap status
    fields = run(["chronyc", "-c", "tracking"])[1].strip().split(",")
    if len(fields) < 5 or fields[-1] == "Not synchronised":
        return {"source": "", "offset": None}
    # chrony stays "synchronised" without sources. The last octal digit of reach stands for the last three polls.
    if fields[1] and all(line.split(",")[5][-1] == "0" for line in run(["chronyc", "-c", "sources"])[1].splitlines()):
        return {"source": "", "offset": None}
    return {"source": fields[1] or "its own clock", "offset": -float(fields[4])}


def _read_selinux(run: Run, settings: Collection[str]) -> Selinux:
    policy: dict[str, str] = {}
    local: dict[str, str] = {}
    aliases = read_path_aliases() if settings else {}
    names = {setting: resolve_alias(setting, aliases) for setting in settings}
    for kind in {setting.split()[0] for setting in settings}:
        if kind == "boolean":
            booleans = re.findall(r"(\w+) --> (on|off)", run(["getsebool", "-a"])[1])
            local.update({f"boolean {name}": value for name, value in booleans})
            continue
        if kind == "rule":
            modules = run(["semodule", "--list-modules"])[1].split()
            local.update({setting: "on" for setting in settings if name_module(setting) in modules})
            continue
        local.update(parse_labels(run(["semanage", kind, "--list", "--locallist"])[1]))
        if any(setting.startswith(kind) and setting not in local for setting in names.values()):
            policy.update(parse_labels(run(["semanage", kind, "--list"])[1]))
    in_force = {**policy, **local}
    return {
        "now": {setting: in_force[name] for setting, name in names.items() if name in in_force},
        "local": {setting: local[name] for setting, name in names.items() if name in local},
        "aliases": aliases,
    }


def _read_iscsi(run: Run, mode: str) -> list[str]:
    pairs = re.findall(r"(\S+:[0-9]+),\S+ (\S+)", run(["iscsiadm", f"--mode={mode}"])[1])
    return [f"{target} {portal}" for portal, target in pairs]


def _read_disks(run: Run, new_wwids: Collection[str]) -> dict[str, Disk]:
    """Return the disks by WWID. Only those in ``new_wwids`` are read from."""
    by_wwid: dict[str, Disk] = {}
    maps = {read_text(path).strip(): path.split("/")[3] for path in glob.glob("/sys/block/*/dm/uuid")}
    for name in sorted(set(os.listdir("/sys/block")) - set(maps.values())):
        number = read_text(f"/sys/block/{name}/dev").strip()
        udev = dict(re.findall(r"(?m)^E:(\w+)=(.*)$", read_text(f"/run/udev/data/b{number}")))
        if "ID_SERIAL" in udev:
            blank: Disk = {"paths": {}, "sessions": [], "is_multipath": False, "is_busy": False, "content": ""}
            disk = by_wwid.setdefault(udev["ID_SERIAL"], blank)
            disk["paths"][name] = read_text(f"/sys/block/{name}/device/state").strip() or "running"
            sessions = re.findall(r"ip-(.+)-iscsi-(.+)-lun", udev.get("ID_PATH", ""))
            disk["sessions"] += [f"{target} {portal}" for portal, target in sessions]
    for wwid, disk in by_wwid.items():
        disk["is_multipath"] = f"mpath-{wwid}" in maps
        devices = [maps[f"mpath-{wwid}"]] if disk["is_multipath"] else list(disk["paths"])
        disk["is_busy"] = any(map(_is_busy, devices))
        disk["content"] = _describe_content(run, f"/dev/{devices[0]}") if wwid in new_wwids else ""
    return by_wwid


def _is_busy(name: str) -> bool:
    """Return whether a disk or a partition is mounted or under LVM. An exclusive open could make a mount fail."""
    directories = [f"/sys/block/{name}", *glob.glob(f"/sys/block/{name}/{name}*")]
    sources = [line.split()[0] for line in read_text("/proc/mounts").splitlines() if line.startswith("/dev/")]
    mounted = {os.path.basename(os.path.realpath(source)) for source in sources}
    return any(os.path.basename(path) in mounted or os.listdir(f"{path}/holders") for path in directories)


def _describe_content(run: Run, device: str) -> str:
    """Return what a disk holds, in words; '' for a blank one."""
    probed = dict(re.findall(r"(?m)^(\w+)=(.*)$", run(["blkid", "--probe", "--output=export", device])[1]))
    if "TYPE" in probed or "PTTYPE" in probed:
        return " ".join(filter(None, [probed.get("TYPE", "a partition table"), probed.get("LABEL")]))
    if re.search(r"(?m)^ +0x", run(["sg_persist", "--in", "--read-keys", "--readonly", device])[1]):
        return "SCSI reservation keys"
    try:
        with open(device, "rb") as file:
            start = file.read(1 << 20)
    except OSError as error:
        return "a SCSI reservation" if error.errno == errno.EBADE else f"data that cannot be read ({error.strerror})"
    return "an SBD header" if start.startswith(b"SBD_SBD_") else "unknown data" if start.strip(b"\0") else ""


def find_daemon(state: Reading) -> str:
    """Return the unit that keeps the time; empty if there is none."""
    return next(
        (unit for unit in (layout.CHRONY[state["os_family"]][0], *layout.OTHER_DAEMONS) if unit in state["active"]), ""
    )


def find_named_links(text: str, links: Mapping[str, Link]) -> list[str]:
    """Return the interfaces that a configuration names, itself or by an address. If it names none, it may use any."""
    words = set(re.split(r"[\s,]+", re.sub(r"#.*", "", text)))
    words_by_link = {
        name: {name, *(address.partition("/")[0] for address in link["addresses"])} for name, link in links.items()
    }
    return [name for name in links if words_by_link[name] & words] or list(links)


def parse_labels(output: str) -> dict[str, str]:
    """Return setting -> type, from the output of ``semanage port --list`` and ``semanage fcontext --list``."""
    labels = {}
    for kind, protocol, numbers in re.findall(r"(?m)^(\w+) +(tcp|udp) +(.*)$", output):
        labels.update({f"port {protocol}/{number.strip()}": kind for number in numbers.split(",")})
    for pattern, kind in re.findall(
        rf"(?m)^(/\S+){re.escape(layout.SUBTREE_PATTERN)} +all files +\w+:\w+:(\w+)", output
    ):
        labels["fcontext " + pattern.replace("\\", "")] = kind
    return labels


def resolve_alias(setting: str, aliases: Mapping[str, str]) -> str:
    """Return a setting as semanage takes it. It refuses a directory that the policy knows under another name."""
    kind, name = setting.split()
    matching = [alias for alias in aliases if kind == "fcontext" and f"{name}/".startswith(f"{alias}/")]
    if not matching:
        return setting
    alias = max(matching, key=len)
    return f"{kind} {aliases[alias]}{name.removeprefix(alias)}"


def name_module(setting: str) -> str:
    """Return the name of the policy module for a setting 'rule …'. Another rule gets another name."""
    source = setting.split()[1].partition(":")[0]
    return f"steadfast_{source}_{hashlib.sha256(setting.encode()).hexdigest()[:8]}"
