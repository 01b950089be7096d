# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the script or unit for a service of haresources.

The order is ``resource.d``, the systemd unit, ``init.d``. Linux-HA knows no units, but its init scripts pass the
call on to systemd. ``ocf:PROVIDER:TYPE``, ``systemd:UNIT`` and ``lsb:SCRIPT`` are our own forms. Last, the name of a
script of the C package means its OCF agent.
"""

from __future__ import annotations

import enum
import os
import re
from dataclasses import dataclass

from .classic_scripts import REMEDIES, SCRIPTS
from .diagnostics import find_nearest
from .machine import Machine
from .model import Service

RESOURCE_D = "resource.d"
INIT_D = "/etc/init.d"
OCF_ROOT = "/usr/lib/ocf/resource.d"
#: An init script passes a call on to systemd only if systemd is not its parent process. This gives it another parent.
_AS_CHILD = ("setsid", "--fork", "--wait")
#: A unit that only groups others, such as Debian's postgresql.service. Its stop ends before theirs.
_EMPTY_UNIT = re.compile(rb"^ExecStart=(/usr)?/bin/true\s*$", re.MULTILINE)
#: While the unit of its name is masked, such a script does nothing and exits with 0, also for ``status``.
#: See Debian's /lib/lsb/init-functions.d/40-systemd.
_OBEYS_MASK = re.compile(rb"/lsb/init-functions|/init/init-d-script")

#: Services that distributions name differently; each row is one service, with the names of Red Hat and Debian first.
ALIASES = (
    ("httpd", "apache2", "apache"),
    ("mysqld", "mariadb", "mysql"),
    ("named", "bind9"),
    ("sshd", "ssh"),
    ("crond", "cron"),
    ("smb", "smbd", "samba"),
    ("nmb", "nmbd"),
    ("nfs", "nfs-server", "nfs-kernel-server"),
    ("dhcpd", "isc-dhcp-server"),
    ("ntpd", "chrony", "ntpsec", "ntp", "chronyd"),
    ("redis", "redis-server"),
    ("postgres", "postgresql"),
    ("slapd", "ldap", "openldap"),
    ("iscsi-target", "tgt", "tgtd"),
    ("tomcat", "tomcat10", "tomcat9", "tomcat6"),
    ("squid", "squid3"),
    ("syslog", "rsyslog"),
    ("munin", "munin-node"),
)


class Kind(enum.Enum):
    """What a service resource is run by."""

    RESOURCE_D = "resource.d"
    INIT_D = "init.d"
    SYSTEMD = "systemd"
    OCF = "ocf"


@dataclass(frozen=True)
class Resolution:
    """``target``: the script's path, or the unit's name. ``launcher``: the command that goes before a script's
    ``start`` and ``stop``, but not before ``status``."""

    kind: Kind
    target: str
    launcher: tuple[str, ...] = ()


def to_unit_name(name: str) -> str:
    """``nginx`` -> ``nginx.service``."""
    return name if name.endswith(".service") else name + ".service"


def resolve_service(
    name: str, machine: Machine, config_directory: str = "/etc/ha.d", arguments: tuple[str, ...] = ()
) -> Resolution | None:
    """Return the script or unit that runs this service, or None.

    The result can change when the service stops, so do not cache it.
    """
    form, _colon, rest = name.partition(":")
    if form == "ocf":
        provider, _colon, agent = rest.partition(":")
        return _resolve_script(Kind.OCF, f"{OCF_ROOT}/{provider}/{agent}", machine)
    if form == "systemd" and rest:
        return _resolve_unit(rest, machine)
    if form == "lsb" and rest:
        return _resolve_script(Kind.INIT_D, f"{INIT_D}/{rest}", machine)
    return (
        _resolve_script(Kind.RESOURCE_D, f"{config_directory}/{RESOURCE_D}/{name}", machine)
        or _resolve_init_script(name, arguments, machine)
        or _resolve_unit(name, machine)
        or (_resolve_script(Kind.OCF, f"{OCF_ROOT}/heartbeat/{name}", machine) if name in SCRIPTS else None)
    )


def suggest_service(name: str, machine: Machine, config_directory: str = "/etc/ha.d") -> tuple[str | None, str]:
    """Return a similar name and a hint for a service that was not found.

    The name that another distribution uses is preferred, also if it is not installed.
    """
    base = name.rsplit(":", 1)[-1]
    if machine.is_masked(unit := to_unit_name(base)):
        return None, f"{unit} is masked. Run: systemctl unmask {unit} && systemctl disable {unit}"
    row: tuple[str, ...] = next((row for row in ALIASES if base in row), ())
    others = [other for other in row if other != base]
    for other in others:
        if resolve_service(other, machine, config_directory) is not None:
            return other, f"here the service is called '{other}'"
    agent = f"ocf:heartbeat:{base}"
    if name != agent and resolve_service(agent, machine, config_directory) is not None:
        return agent, "there is an OCF agent of that name"
    if others:
        phrase = "Debian calls it" if base == row[0] else "elsewhere it is called"
        return others[0], f"is it installed? {phrase} '{others[0]}'"
    if name in REMEDIES:
        return None, REMEDIES[name]
    if base in machine.list_service_names():
        return None, "a file of that name is there: make the script executable"
    similar = find_nearest(name, machine.list_service_names())
    return similar, "" if similar else "is its package installed?"


def find_boot_unit(service: Service, machine: Machine, config_directory: str) -> str | None:
    """Return the unit through which systemd could start this service at boot; None if it has none."""
    resolution = resolve_service(service.name, machine, config_directory, service.arguments)
    if resolution is None or resolution.kind not in (Kind.SYSTEMD, Kind.INIT_D):
        return None
    if resolution.kind is Kind.SYSTEMD:
        return resolution.target
    # With arguments, the script runs one instance. The unit may be needed for others.
    unit = to_unit_name(os.path.basename(resolution.target))
    return unit if not service.arguments and machine.has_unit(unit) else None


def _resolve_init_script(name: str, arguments: tuple[str, ...], machine: Machine) -> Resolution | None:
    """Choose between an init script and the unit of the same name. None if there is no such script."""
    path = f"{INIT_D}/{name}"
    if not _can_run(path, machine):
        return None
    unit_file = machine.find_unit_file(to_unit_name(name)) if machine.runs_systemd() else ""
    # A unit takes no arguments. And it can neither see nor stop what an earlier daemon started through the script.
    if (
        not unit_file
        or arguments
        or machine.runs_outside_unit(path)
        or _EMPTY_UNIT.search(machine.read_file_start(unit_file))
    ):
        return Resolution(Kind.INIT_D, path)
    # A unit that systemd has generated from the script stays active when the service dies. Only the script can tell.
    if unit_file.startswith("/run/systemd/generator.late/"):
        return Resolution(Kind.INIT_D, path, _AS_CHILD)
    return Resolution(Kind.SYSTEMD, to_unit_name(name))


def _resolve_script(kind: Kind, path: str, machine: Machine) -> Resolution | None:
    return Resolution(kind, path) if _can_run(path, machine) else None


def _can_run(script: str, machine: Machine) -> bool:
    if not machine.is_executable(script):
        return False
    is_masked = machine.is_masked(to_unit_name(os.path.basename(script).removesuffix(".sh")))
    return not (is_masked and _OBEYS_MASK.search(machine.read_file_start(script)))


def _resolve_unit(name: str, machine: Machine) -> Resolution | None:
    unit = to_unit_name(name)
    return Resolution(Kind.SYSTEMD, unit) if machine.has_unit(unit) else None


USE_FENCING = (
    "To protect DRBD's data, add a fence device (stonith in ha.cf, "
    "see docs/daemon/fencing.md) or use DRBD's quorum, and "
    "remove drbd-peer-outdater from DRBD's configuration"
)
USE_PACEMAKER = "It belongs to pacemaker: use the role steadfast.ha.pacemaker"
USE_HBCTL = "Use 'hbctl status --json', 'hbctl events --follow' or a hook in notify.d"
_REPLACEMENTS = {
    "dopd": USE_FENCING,
    "pingd": "Use 'ping' lines with 'respawn hacluster /usr/lib/heartbeat/ipfail'",
    "hbagent": "Use 'hbctl metrics'",
    **dict.fromkeys(("attrd", "ccm", "cib", "crmd", "mgmtd", "stonithd"), USE_PACEMAKER),
}
#: the C library, and the Python module
_API_MARKERS = (b"libhbclient.so", b"import hb_api", b"from hb_api import")


def suggest_replacement(program: str, machine: Machine) -> str:
    """Return advice on what to use instead of this program; empty if it does not use the C daemon's API."""
    advice = _REPLACEMENTS.get(program.rpartition("/")[2])
    if advice:
        return advice
    content = machine.read_file_start(program)
    return USE_HBCTL if any(marker in content for marker in _API_MARKERS) else ""
