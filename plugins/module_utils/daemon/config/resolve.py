# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which script or unit a resource of haresources stands for on a machine.

The order is ``resource.d``, the systemd unit, ``init.d``. Linux-HA knows no units, but the init scripts that it calls
pass the call on to systemd. The forms ``ocf:PROVIDER:TYPE``, ``systemd:UNIT`` and ``lsb:SCRIPT`` are our own. Last, the
name of a script of the C package stands for its OCF agent.
"""

from __future__ import annotations

import enum
import os
import re
from dataclasses import dataclass

from .classic_scripts import REMEDIES, SCRIPTS
from .diagnostics import nearest
from .machine import Machine
from .model import Service

RESOURCE_D = "resource.d"
INIT_D = "/etc/init.d"
OCF_ROOT = "/usr/lib/ocf/resource.d"
#: An init script passes a call on to systemd only if systemd is not its parent process. This gives it another parent.
_AS_CHILD = ("setsid", "--fork", "--wait")
#: A unit that only groups others, such as Debian's postgresql.service. Its stop ends before theirs.
_EMPTY_UNIT = re.compile(rb"^ExecStart=(/usr)?/bin/true\s*$", re.MULTILINE)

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


def unit_name(name: str) -> str:
    """``nginx`` -> ``nginx.service``."""
    return name if name.endswith(".service") else name + ".service"


def resolve_service(
    name: str, machine: Machine, config_directory: str = "/etc/ha.d", arguments: tuple[str, ...] = ()
) -> Resolution | None:
    """What ``name`` stands for, or None when this machine has nothing by that name. The answer can change when the
    service stops, so ask again for each call."""
    form, _colon, rest = name.partition(":")
    if form == "ocf":
        provider, _colon, agent = rest.partition(":")
        return _script(Kind.OCF, f"{OCF_ROOT}/{provider}/{agent}", machine)
    if form == "systemd" and rest:
        return _unit(rest, machine)
    if form == "lsb" and rest:
        return _script(Kind.INIT_D, f"{INIT_D}/{rest}", machine)
    return (
        _script(Kind.RESOURCE_D, f"{config_directory}/{RESOURCE_D}/{name}", machine)
        or _resolve_init_script(name, arguments, machine)
        or _unit(name, machine)
        or (_script(Kind.OCF, f"{OCF_ROOT}/heartbeat/{name}", machine) if name in SCRIPTS else None)
    )


def suggest(name: str, machine: Machine, config_directory: str = "/etc/ha.d") -> tuple[str | None, str]:
    """``(nearest name, remark)`` for a service that does not resolve. The name that another distribution uses comes
    first, whether it is installed or not: then the remark says which."""
    base = name.rsplit(":", 1)[-1]
    row: tuple[str, ...] = next((row for row in ALIASES if base in row), ())
    others = [other for other in row if other != base]
    for other in others:
        if resolve_service(other, machine, config_directory) is not None:
            return other, f"here the service is called '{other}'"
    agent = f"ocf:heartbeat:{base}"
    if name != agent and resolve_service(agent, machine, config_directory) is not None:
        return agent, "there is an OCF agent of that name"
    if others:
        who = "Debian calls it" if base == row[0] else "elsewhere it is called"
        return others[0], f"is it installed? {who} '{others[0]}'"
    if name in REMEDIES:
        return None, REMEDIES[name]
    if base in machine.service_names():
        return None, "a file of that name is there: make the script executable, or unmask the unit"
    close = nearest(name, machine.service_names())
    return close, "" if close else "is its package installed?"


def find_boot_unit(service: Service, machine: Machine, config_directory: str) -> str | None:
    """Return the unit through which systemd could start this service at boot; None if it has none."""
    resolution = resolve_service(service.name, machine, config_directory, service.arguments)
    if resolution is None or resolution.kind not in (Kind.SYSTEMD, Kind.INIT_D):
        return None
    if resolution.kind is Kind.SYSTEMD:
        return resolution.target
    # With arguments, the script runs one instance. The unit may be needed for others.
    unit = unit_name(os.path.basename(resolution.target))
    return unit if not service.arguments and machine.has_unit(unit) else None


def _resolve_init_script(name: str, arguments: tuple[str, ...], machine: Machine) -> Resolution | None:
    """Choose between an init script and the unit of the same name. None if there is no such script."""
    path = f"{INIT_D}/{name}"
    if not machine.is_executable(path):
        return None
    unit_file = machine.find_unit_file(unit_name(name)) if machine.runs_systemd() else ""
    # A unit takes no arguments. And it can neither see nor stop what an earlier daemon started through the script.
    if not unit_file or arguments or machine.runs_outside_unit(path) or _EMPTY_UNIT.search(machine.head(unit_file)):
        return Resolution(Kind.INIT_D, path)
    # A unit that systemd has generated from the script stays active when the service dies. Only the script can tell.
    if unit_file.startswith("/run/systemd/generator.late/"):
        return Resolution(Kind.INIT_D, path, _AS_CHILD)
    return Resolution(Kind.SYSTEMD, unit_name(name))


def _script(kind: Kind, path: str, machine: Machine) -> Resolution | None:
    return Resolution(kind, path) if machine.is_executable(path) else None


def _unit(name: str, machine: Machine) -> Resolution | None:
    unit = unit_name(name)
    return Resolution(Kind.SYSTEMD, unit) if machine.has_unit(unit) else None
