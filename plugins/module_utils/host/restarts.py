# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads which units an update would restart without a question. Their cluster would take that for a failure."""

from __future__ import annotations

import fnmatch
import glob
import os
import re
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from . import systemd
from .files import read_text
from .machine import list_update_timers
from .packages import detect_os_family
from .process import Run

NEEDRESTART_CONFIG = "/etc/needrestart/needrestart.conf"
#: Prints the mode of needrestart, and those of its arguments that it would restart. Its configuration is a program.
_ASK_NEEDRESTART = r"""
our %nrconf;
do(shift @ARGV);
die $@ if $@;
print $nrconf{restart} // "default", "\n";
for my $unit (@ARGV) {
    next if grep { $unit =~ $_ } @{$nrconf{blacklist_rc}};
    my ($pattern) = grep { $unit =~ $_ } keys %{$nrconf{override_rc}};
    print "$unit\n" if $pattern ? $nrconf{override_rc}{$pattern} : !$nrconf{defno};
}
"""
_DNF_FILES = ("/etc/dnf/dnf.conf", "/etc/dnf/automatic.conf")


def has_needrestart() -> bool:
    """Return whether needrestart is installed."""
    return os.path.exists("/usr/sbin/needrestart") and os.path.exists(NEEDRESTART_CONFIG)


def list_cluster_units(run: Run, units: Collection[str], services: Collection[str]) -> list[str]:
    """Return the units of members, what those require, and the ``services`` that only the cluster starts."""
    required = [
        name
        for unit in systemd.read_units(run, sorted(units), "Requires").values()
        for name in unit.get("Requires", "").split()
        if name.endswith(".service") and not name.startswith("systemd-")
    ]
    others = systemd.read_units(run, [f"{name}.service" for name in sorted(services)], "UnitFileState", "ActiveState")
    # On a standby they do not run, and so nothing restarts them.
    started = [
        name
        for name, unit in others.items()
        if (unit.get("UnitFileState"), unit.get("ActiveState")) == ("disabled", "active")
    ]
    return sorted({*units, *required, *started})


def list_needrestart_units(run: Run, units: Sequence[str], config: str = NEEDRESTART_CONFIG) -> list[str]:
    """Return those of ``units`` that needrestart restarts after each run of apt."""
    mode, *restarted = run(["perl", "-e", _ASK_NEEDRESTART, config, *units])[1].split() or [""]
    # Ubuntu's hook for apt has this option from 24.04 on.
    is_ubuntu_mode = any(
        "apt-pinvoke -m u" in read_text(path) for path in glob.glob("/etc/apt/apt.conf.d/*needrestart")
    )
    return restarted if mode == "a" or (mode == "default" and is_ubuntu_mode) else []


def find_updated_packages(run: Run, units: Sequence[str]) -> dict[str, str]:
    """Return unit -> its package, if automatic updates may replace that. Its scripts then restart the unit."""
    packages = {}
    for name, unit in systemd.read_units(run, units, "FragmentPath").items():
        package = _find_package(run, unit.get("FragmentPath", ""))
        if package and not _is_excluded(run, package):
            packages[name] = package
    return packages


class Restarts(NamedTuple):
    """See the fields of the same names in ``Machine``."""

    needrestart_units: list[str]
    updated_packages: dict[str, str]
    units_by_pid: dict[str, list[str]]


def read_restarts(run: Run, members: Mapping[str, tuple[Collection[str], Collection[str]]]) -> Restarts:
    """Return what restarts the members of this machine. ``members`` is pid -> its units and its services."""
    has_updates = bool(list_update_timers(run))
    if not any(units for units, _services in members.values()) or not (has_needrestart() or has_updates):
        return Restarts([], {}, {})
    units_by_pid = {pid: list_cluster_units(run, *member) for pid, member in members.items()}
    all_units = sorted({unit for units in units_by_pid.values() for unit in units})
    return Restarts(
        list_needrestart_units(run, all_units) if has_needrestart() else [],
        find_updated_packages(run, all_units) if has_updates else {},
        units_by_pid,
    )


def _find_package(run: Run, unit_file: str) -> str:
    if not unit_file.startswith(("/lib/", "/usr/lib/")):
        return ""
    if detect_os_family() == "RedHat":
        code, output, _error_output = run(["rpm", "--query", "--queryformat=%{NAME}", "--file", unit_file])
        return "" if code else output
    # dpkg knows the file under /lib or under /usr/lib.
    return run(["dpkg-query", "--search", f"*{glob.escape(unit_file.removeprefix('/usr'))}"])[1].partition(":")[0]


def _is_excluded(run: Run, package: str) -> bool:
    if detect_os_family() == "RedHat":
        lists = re.findall(r"(?m)^exclude(?:pkgs)?\s*=(.*)$", "\n".join(map(read_text, _DNF_FILES)))
        locked = re.findall(r"(?m)^([^#!\s]\S*)-\d+:", read_text("/etc/dnf/plugins/versionlock.list"))
        return any(fnmatch.fnmatch(package, pattern) for pattern in [*re.split(r"[\s,]+", " ".join(lists)), *locked])
    patterns = run(["apt-config", "dump", "--no-empty", "--format=%v%n", "Unattended-Upgrade::Package-Blacklist"])[1]
    try:
        is_listed = any(re.match(pattern, package) for pattern in patterns.split())
    except re.error:
        is_listed = False
    is_pinned = f"Package: {package}\nPin: version" in "".join(map(read_text, glob.glob("/etc/apt/preferences.d/*")))
    return is_listed or is_pinned or package in run(["apt-mark", "showhold", package])[1].split()
