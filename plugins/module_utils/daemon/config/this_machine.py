# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inspects the local machine without starting any program."""

from __future__ import annotations

import array
import fcntl
import glob
import ipaddress
import os
import pwd
import re
import socket
import stat
import struct

from ...parsing.text import decode_text
from . import staticnet
from .machine import LocalAddress, LocalNetwork, Machine, NetworkFile
from .resolve import INIT_D, RESOURCE_D

_UNIT_DIRECTORIES = (
    "/etc/systemd/system",
    "/run/systemd/system",
    "/run/systemd/generator",
    "/usr/local/lib/systemd/system",
    "/usr/lib/systemd/system",
    "/lib/systemd/system",
    "/run/systemd/generator.late",
)
_AGENT_UNITS = "/run/systemd/transient/heartbeat-agent-*.service"
_CONTROL_SOCKET = "/run/heartbeat/control.sock"
# linux/sockios.h
_SIOCGIFCONF = 0x8912
_SIOCGIFFLAGS = 0x8913
_IFF_LOOPBACK = 0x8
_IFF_NOARP = 0x80
_IFREQ = struct.Struct("16s16s8x") if struct.calcsize("P") == 8 else struct.Struct("16s16s")  # struct ifreq, net/if.h
_MAX_ADDRESSES = 4096
_MAX_FILE_BYTES = 1 << 20


class ThisMachine(Machine):
    """Answers from /proc, /etc and ioctls of the network namespace that the process is in.

    Addresses and networks are read once, with the first question: make a new one for each check."""

    def __init__(self, config_directory: str = "/etc/ha.d", runs_daemon: bool | None = None) -> None:
        """``runs_daemon``: None to find out."""
        self._config_directory = config_directory
        self._addresses: tuple[LocalAddress, ...] | None = None
        self._labels: dict[str, tuple[str, ...]] = {}
        self._networks: tuple[LocalNetwork, ...] | None = None
        self._runs_daemon = runs_daemon

    def list_interfaces(self) -> tuple[str, ...]:
        """Return interfaces in the order of their index."""
        try:
            return tuple(name for _index, name in sorted(socket.if_nameindex()))
        except OSError:
            return ()

    def get_primary_name(self, interface: str) -> str:
        """Return the primary name of an interface, given any of its names."""
        return lookup_primary_name(interface)

    def list_addresses(self) -> tuple[LocalAddress, ...]:
        """IPv4 with alias labels (SIOCGIFCONF), then IPv6 (/proc/net/if_inet6)."""
        if self._addresses is None:
            local_addresses = [LocalAddress(ip, label) for label, ip in _read_ipv4_addresses()]
            for fields in _read_table("/proc/net/if_inet6"):
                local_addresses.append(LocalAddress(str(ipaddress.IPv6Address(int(fields[0], 16))), fields[5]))
            self._addresses = tuple(local_addresses)
            for address in local_addresses:
                self._labels[address.ip] = (*self._labels.get(address.ip, ()), address.label)
        return self._addresses

    def list_labels(self, ip: str) -> tuple[str, ...]:
        """Return the interfaces or aliases that have this address."""
        self.list_addresses()
        return self._labels.get(ip, ())

    def is_hidden(self, interface: str) -> bool:
        """Return whether the interface has the flag LOOPBACK or NOARP."""
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
            try:
                answer = fcntl.ioctl(probe.fileno(), _SIOCGIFFLAGS, _IFREQ.pack(os.fsencode(interface), b""))
            except OSError:
                return False
        return bool(struct.unpack_from("H", answer, 16)[0] & (_IFF_LOOPBACK | _IFF_NOARP))

    def answers_arp_for_all(self, interface: str) -> bool:
        """Read ``arp_ignore``. The kernel uses the greater one of the values for ``all`` and the interface."""
        rows = [row for name in ("all", interface) for row in _read_table(f"/proc/sys/net/ipv4/conf/{name}/arp_ignore")]
        return max((int(row[0]) for row in rows), default=0) not in (1, 2, 8)

    def list_networks(self) -> tuple[LocalNetwork, ...]:
        """Return routes without a gateway, except default routes."""
        if self._networks is None:
            self._networks = _read_connected_networks()
        return self._networks

    def read_network_files(self) -> tuple[NetworkFile, ...]:
        """Readable files among ``staticnet.PATTERNS``, without backups of editors."""
        files = []
        for path in (path for pattern in staticnet.PATTERNS for path in sorted(glob.glob(pattern))):
            if path.endswith(("~", ".bak", ".orig", ".rpmsave", ".rpmnew", ".dpkg-old", ".dpkg-dist")):
                continue
            try:
                with open(path, "rb") as file:
                    files.append(NetworkFile(path, decode_text(file.read(_MAX_FILE_BYTES))))
            except OSError:
                continue
        return tuple(files)

    def user_exists(self, name: str) -> bool:
        """Look the user up in the name service."""
        try:
            pwd.getpwnam(name)
        except KeyError:
            return False
        return True

    def is_executable(self, path: str) -> bool:
        """Any execute bit counts, as for the C daemon: scripts run as root."""
        try:
            mode = os.stat(path).st_mode
        except (OSError, ValueError):
            return False
        return stat.S_ISREG(mode) and bool(mode & 0o111)

    def read_file_start(self, program: str) -> bytes:
        """Return the first MiB. Only regular files are opened."""
        if not os.path.isfile(program):
            return b""
        try:
            with open(program, "rb") as file:
                return file.read(_MAX_FILE_BYTES)
        except OSError:
            return b""

    def exists(self, path: str) -> bool:
        """Return whether the path exists. It is not opened, because that would start a watchdog."""
        return os.path.exists(path)

    def find_unit_file(self, unit: str) -> str:
        """Return the file of a unit, unless it is masked."""
        path = _find_unit_path(unit)
        return "" if _is_masked(path) else path

    def is_masked(self, unit: str) -> bool:
        """Return whether the file of a unit is a link to /dev/null."""
        return self.runs_systemd() and _is_masked(_find_unit_path(unit))

    def runs_systemd(self) -> bool:
        """See sd_booted(3)."""
        return os.path.isdir("/run/systemd/system")

    def runs_outside_unit(self, script: str) -> bool:
        """The daemon calls a script in a transient unit. systemd keeps its file while it has processes."""
        call = re.compile(rb'^ExecStart="?%s"? "?start"?$' % re.escape(os.fsencode(script)), re.MULTILINE)
        return any(call.search(self.read_file_start(path)) for path in glob.glob(_AGENT_UNITS))

    def list_service_names(self) -> tuple[str, ...]:
        """Return everything that a word of haresources could name here."""
        names = dict.fromkeys(_list_directory(os.path.join(self._config_directory, RESOURCE_D)))
        names.update(dict.fromkeys(_list_directory(INIT_D)))
        for directory in _UNIT_DIRECTORIES:
            units = (name for name in _list_directory(directory) if name.endswith(".service"))
            names.update(dict.fromkeys(name[: -len(".service")] for name in units))
        return tuple(names)

    def runs_daemon(self) -> bool:
        """Return whether the control socket accepts connections, or the C daemon's process exists."""
        if self._runs_daemon is None:
            self._runs_daemon = _runs_daemon()
        return self._runs_daemon


def lookup_primary_name(interface: str) -> str:
    """Return the primary name of an interface, given any of its names. Empty if it does not exist."""
    try:
        return socket.if_indextoname(socket.if_nametoindex(interface))
    except OSError:
        return ""


def _runs_daemon() -> bool:
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as control:
        control.settimeout(1)
        try:
            control.connect(_CONTROL_SOCKET)
        except OSError:
            pass
        else:
            return True
    try:
        with open("/run/heartbeat.pid", encoding="ascii") as file:
            return os.path.exists(f"/proc/{int(file.read(20))}")
    except (OSError, ValueError):
        return False


def _read_connected_networks() -> tuple[LocalNetwork, ...]:
    networks = []
    for fields in _read_table("/proc/net/route")[1:]:
        target, gateway, mask = (int(fields[index], 16) for index in (1, 2, 7))
        if gateway == 0 and mask != 0:
            bits = bin(mask).count("1")
            # the kernel prints the network byte order as a native integer
            address = ipaddress.IPv4Address(struct.pack("=I", target))
            networks.append(LocalNetwork(f"{address}/{bits}", fields[0]))
    for fields in _read_table("/proc/net/ipv6_route"):
        bits = int(fields[1], 16)
        flags = int(fields[8], 16)
        if int(fields[4], 16) == 0 and 0 < bits < 128 and not flags & 0x80000000:  # RTF_LOCAL
            address6 = ipaddress.IPv6Address(int(fields[0], 16))
            networks.append(LocalNetwork(f"{address6}/{bits}", fields[9]))
    return tuple(networks)


def _find_unit_path(unit: str) -> str:
    """The first file in systemd's directories counts; an instance (``a@b.service``) may use its template."""
    names = [unit, unit.partition("@")[0] + "@.service"] if "@" in unit else [unit]
    paths = (os.path.join(directory, name) for name in names for directory in _UNIT_DIRECTORIES)
    return next(filter(os.path.exists, paths), "")


def _is_masked(path: str) -> bool:
    return bool(path) and os.path.realpath(path) == "/dev/null"


def _list_directory(directory: str) -> list[str]:
    try:
        return sorted(os.listdir(directory))
    except OSError:
        return []


def _read_table(path: str) -> list[list[str]]:
    try:
        with open(path, encoding="ascii", errors="replace") as file:
            return [line.split() for line in file]
    except OSError:
        return []


def _read_ipv4_addresses() -> list[tuple[str, str]]:
    """``(label, address)`` of every IPv4 address; the label is the alias where there is one."""
    buffer = array.array("B", bytes(_IFREQ.size * _MAX_ADDRESSES))
    request = struct.pack("iL", len(buffer), buffer.buffer_info()[0])
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        try:
            answer = fcntl.ioctl(probe.fileno(), _SIOCGIFCONF, request)
        except OSError:
            return []
    used = struct.unpack("iL", answer)[0]
    addresses = []
    for offset in range(0, used, _IFREQ.size):
        label, address = _IFREQ.unpack_from(buffer, offset)
        addresses.append((label.split(b"\0", 1)[0].decode("ascii", "replace"), socket.inet_ntoa(address[4:8])))
    return addresses
