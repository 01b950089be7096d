# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges what a run has changed on a machine. Pure functions of the snapshots that ``inside/read_machine.py`` prints.

A first run may change what its plan names, and add what is the role's own. An uninstall has to undo all of it.
The exceptions are ``LOGS_AND_CACHES`` and, in a first run, what packages bring: all that changes while dpkg runs.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import PurePosixPath
from typing import Optional, TypedDict

#: kind -> name -> value
Snapshot = dict[str, dict[str, str]]

#: The one list of exceptions, as "KIND NAME".
LOGS_AND_CACHES = (
    r"file /var/log/(apt|dpkg|journal|alternatives|[bw]tmp|lastlog|faillog|nginx/|apache2/)",
    r"file /var/cache/(apt|debconf|ldconfig|steadfast-lab)|file /etc/ld.so.cache$|file .*/__pycache__",
    r"file /var/lib/nginx/(body|fastcgi|proxy|scgi|uwsgi)",
    # what apt, systemd, useradd and Ansible keep for themselves
    r"file /var/lib/(apt|dpkg|systemd|ucf)\b|file /etc/(passwd|group|g?shadow|sub[ug]id)-$",
    r"file (/var)?/tmp/|file /(root|home/admin)/\.ansible|mount /run/credentials/",
    # These start when they are asked, and end by themselves.
    r"(unit|process) systemd-(hostnamed|timedated|initctl)\.service",
    # A timer starts it, and it writes its result.
    r"(unit|process) steadfast-health\.service|file /run/steadfast-health/",
)
#: What ``examples/in_use.yml`` brings. No plan, package or exception excuses a change of it.
OF_OTHERS = re.compile(r"colleague|\brsync\b|/etc/rsyncd.conf|:873$")
#: kind -> something that each machine in use has. A snapshot without it has not looked.
LANDMARKS = {
    "file": "/srv/colleague/photo",
    "hosts line": "2001:db8::20 backup",
    "account": "colleague in passwd",
    "package": "rsync",
    "unit": "rsync.service",
    "port": "tcp 0.0.0.0:873",
    "mount": "/srv/colleague",
    "firewall": "table inet colleague",
    "address": "127.0.0.1/8",
    "kernel setting": "/proc/sys/net/ipv4/ip_nonlocal_bind",
    "process": "colleague.service",
}
#: The own files of the settings and chores, which have no footprint. The last one has the record for the uninstall.
_SHARED_PATHS = (
    "/etc/steadfast",
    "/etc/sysctl.d/zz-steadfast-node.conf",
    "/etc/systemd/system/nftables.service.d/steadfast-firewall.conf",
    "/etc/systemd/system/steadfast-health.*",
    "/run/steadfast-health",
    "/usr/local/bin/steadfast-health",
    "/usr/local/lib/steadfast",
    "/var/lib/steadfast-health",
    "/var/lib/steadfast-uninstall",
)
_RULE_OF_NO_OPENING = re.compile(
    r'\b(drop|reject|(?<!policy )(?<!"lo" )accept)\b(?!( with tcp reset)? comment "steadfast: )'
)
#: systemd 256 and later start it at the first boot with sshd, which the lab installs on a running machine.
_SSH_SOCKET = "sshd-unix-local.socket"
_BOOT_LINK = re.compile(r"/etc/(?:systemd/system/[^/]+\.(?:wants|requires)/|rc.\.d/[SK]\d\d)([^/]+)")
#: name and value of the link for a unit's Alias=, which comes and goes with those
_ALIAS = re.compile(r"/etc/systemd/system/[^/]+ l .*/lib/systemd/system/([^/]+)")


class FirstRun(TypedDict):
    """The first run of a system's playbook, on one node."""

    node: str
    nodes: Sequence[str]
    #: all that the run has printed
    output: str
    #: what the role calls its own: the ``Footprint`` that it has recorded for the uninstall
    footprint: Mapping[str, Sequence[str]]
    before: Snapshot
    #: before and after the first run of dpkg, before and after the second, and so on
    around_dpkg: Sequence[Snapshot]
    after: Snapshot


@dataclass(frozen=True)
class Change:
    """One difference between two snapshots. A value is None where the thing does not exist."""

    kind: str
    name: str
    old: Optional[str]
    new: Optional[str]

    def __str__(self) -> str:
        return f"{self.kind} {self.name}: {self.old} -> {self.new}"

    @property
    def is_of_others(self) -> bool:
        """Whether it touches what the machine is used for."""
        return bool(OF_OTHERS.search(self.name))

    @property
    def is_upgrade(self) -> bool:
        """Whether only the version of a package differs."""
        return self.kind == "package" and (self.old or "").split()[:2] == (self.new or "").split()[:2]

    @property
    def is_restart_or_rewrite(self) -> bool:
        """Whether only the id of a process differs, or the time at which a file was written."""
        if self.old is None or self.new is None:
            return False
        return self.kind == "process" or self.old.partition(" written ")[0] == self.new.partition(" written ")[0]

    @property
    def unit(self) -> str:
        """The unit that starts, stops, listens, or is enabled or disabled. Empty for other changes."""
        if self.kind in ("unit", "process"):
            return self.name
        if self.kind == "port":
            return self.old or self.new or ""
        link = _BOOT_LINK.fullmatch(self.name) or _ALIAS.fullmatch(f"{self.name} {self.new or self.old}")
        return _add_suffix(link[1]) if link else ""


def list_changes(before: Snapshot, after: Snapshot) -> list[Change]:
    """Return all differences but logs and caches. Raises ValueError if ``before`` does not show a machine in use."""
    changes = []
    for kind, landmark in LANDMARKS.items():
        if landmark not in before[kind]:
            raise ValueError(f"the snapshot lacks the {kind} {landmark}")
        for name in sorted({name for name, _value in before[kind].items() ^ after[kind].items()}):
            change = Change(kind, name, before[kind].get(name), after[kind].get(name))
            if change.is_of_others or not re.match("|".join(LOGS_AND_CACHES), f"{kind} {name}"):
                changes.append(change)
    return changes


def read_plan(output: str, node: str) -> str:
    """Return the rows of all printed plans for a node, without their first column. Raises ValueError if none."""
    rows = []
    for header, table in re.findall(r"(?m)^(node +step +clients will notice +reason)\n((?:.+\n)+)", output):
        starts = [header.index(title) for title in ("node", "step", "clients", "reason")]
        steps: list[list[str]] = []
        for line in table.splitlines():
            cells = [line[start:end].strip() for start, end in zip(starts, [*starts[1:], len(line)])]
            is_continued = bool(steps) and (not cells[0] or steps[-1][0].endswith(","))
            if is_continued:
                steps[-1] = [" ".join(parts).strip() for parts in zip(steps[-1], cells)]
            else:
                steps.append(cells)
        rows += ["  ".join(cells) for nodes, *cells in steps if node in nodes.split(", ")]
    if not rows:
        raise ValueError(f"the run has printed no plan for {node}")
    return "\n".join(rows)


def find_unplanned(run: FirstRun) -> list[Change]:
    """Return the changes that are neither in the plan nor the role's own. Raises ValueError."""
    plan = read_plan(run["output"], run["node"])
    changes = list_changes(_add_what_packages_bring(run), run["after"])
    allowed = {
        change
        for change in changes
        if not change.is_of_others and (_is_planned(change, plan, run["nodes"]) or _is_own(change, run))
    }
    parents = {parent for change in allowed if change.kind == "file" for parent in _list_parents(change.name)}
    new_parents = {change for change in changes if change.old is None and change.name in parents}
    unplanned = [change for change in changes if change not in allowed and change not in new_parents]
    return unplanned + _list_new_dependencies(run["before"], run["after"])


def find_leftovers(before: Snapshot, after: Snapshot, stopped_units: Collection[str] = ()) -> list[Change]:
    """Return what an uninstall has not undone. ``stopped_units`` are those that it says stay off. Raises ValueError."""
    leftovers = _list_new_dependencies(before, after)
    for change in list_changes(before, after):
        starts_at_boot = change.kind == "process" or change.name == _SSH_SOCKET
        if starts_at_boot and change.new and before["boot"] != after["boot"]:
            # A drill or a verb has rebooted the machine.
            continue
        # Upgrades rewrite files, and drills restart services.
        is_usual = change.is_upgrade or change.is_restart_or_rewrite or change.unit in stopped_units
        if change.is_of_others or not is_usual:
            leftovers.append(change)
    return leftovers


def _list_new_dependencies(before: Snapshot, after: Snapshot) -> list[Change]:
    """Return the packages that somebody had asked for, and that ``apt autoremove`` may now remove."""
    names = (before["package"].keys() - before["dependency"].keys()) & after["dependency"].keys()
    return [Change("package", name, "manual", "auto") for name in sorted(names)]


def _add_what_packages_bring(run: FirstRun) -> Snapshot:
    """Return the machine as it would be if only dpkg had run, but without the packages that the plan has to name."""
    machine = {kind: dict(values) for kind, values in run["before"].items()}
    for start, end in zip(run["around_dpkg"][::2], run["around_dpkg"][1::2]):
        installs = bool(end["package"].keys() - start["package"].keys() - run["after"]["dependency"].keys())
        if installs:
            for change in list_changes(start, end):
                is_dependency = change.old is None and change.name in run["after"]["dependency"]
                if change.kind == "package" and not (is_dependency or change.is_upgrade):
                    continue
                if change.is_of_others or machine[change.kind].get(change.name) != change.old:
                    continue
                if change.new is None:
                    del machine[change.kind][change.name]
                else:
                    machine[change.kind][change.name] = change.new
    return machine


def _is_planned(change: Change, plan: str, nodes: Sequence[str]) -> bool:
    words = re.split(r"[\s,;:()]+", plan)
    if change.unit:
        return change.unit in [_add_suffix(word.removeprefix("/etc/systemd/system/")) for word in words]
    if change.kind == "hosts line":
        names = set(change.name.split()[1:])
        is_of_members = change.name.startswith("#") or bool(names and names <= set(nodes))
        return change.old is None and is_of_members and "/etc/hosts" in words
    if change.kind == "firewall":
        is_own_table = change.name == "table inet steadfast" and not _RULE_OF_NO_OPENING.search(change.new or "")
        return is_own_table and bool(re.search("firewall openings|close the ports", plan))
    if change.kind == "package":
        lists = re.findall(r"(?:install|packages:) ((?:\S+, )*[^\s;]+)", plan)
        return change.old is None and change.name in ", ".join(lists).split(", ")
    if change.kind == "kernel setting":
        return change.name.removeprefix("/proc/sys/").replace("/", ".") in words
    if change.kind == "account":
        return bool(re.search(rf"\b(user|group) {re.escape(change.name.split()[0])}\b", plan))
    return change.name in words


def _is_own(change: Change, run: FirstRun) -> bool:
    footprint = run["footprint"]
    if change.kind == "kernel setting":
        return _matches(change.name, footprint["kernel_settings"])
    if change.name in run["before"][change.kind]:
        # What the machine had is not the role's, whatever it declares.
        return False
    if change.is_restart_or_rewrite:
        # A package has brought it.
        return True
    if change.kind == "address":
        return change.name.split("/")[0] in footprint["addresses"]
    units = [_add_suffix(unit) for key in ("units", "last_units", "package_units") for unit in footprint[key]]
    if change.unit:
        return _matches(change.unit, units)
    if change.kind != "file":
        return False
    patterns = [path for key in ("paths", "secrets", "package_paths", "data") for path in footprint[key]]
    new_paths = [path for path in (change.name, *_list_parents(change.name)) if path not in run["before"]["file"]]
    return change.name in footprint["directories"] or any(
        _matches(path, [*patterns, *_SHARED_PATHS]) for path in new_paths
    )


def _matches(name: str, patterns: Iterable[str]) -> bool:
    return any(fnmatchcase(name, pattern) for pattern in patterns)


def _list_parents(path: str) -> list[str]:
    return [str(parent) for parent in PurePosixPath(path).parents]


def _add_suffix(unit: str) -> str:
    return unit if "." in unit else f"{unit}.service"
