# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the packages that came with a system, and removes exactly these.

'apt autoremove' and 'dnf remove' would also take packages that the node had before, or that depend on ours.
"""

from __future__ import annotations

import glob
import hashlib
import os
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import PurePath
from typing import NamedTuple

from ..host.files import read_bytes
from ..host.packages import detect_os_family
from ..host.process import HostError, Run, poll, run_checked

_DPKG_FORMAT = "${Package}\t${Provides}\t${Pre-Depends},${Depends}\t\t${db:Status-Want} ${db:Status-Status}\n"
_RPM_FORMAT = "%{NAME}\t[%{PROVIDENAME},][%{FILENAMES},]\t[%{REQUIRENAME},]\t[%{RECOMMENDNAME},]\tinstall installed\n"
_LOCK_TIMEOUT_S = 120.0


class Package(NamedTuple):
    """A package that is installed, at least in part."""

    #: its own name, and the virtual ones
    names: set[str]
    #: for each dependency, the installed packages that fulfil it
    needs: list[set[str]]
    #: what dnf installs along with it
    recommends: set[str]
    is_held: bool


Packages = Mapping[str, Package]


def read_packages(run: Run) -> Packages:
    """Return the packages of this node. Raises HostError."""
    if detect_os_family() == "RedHat":
        return parse_packages(run_checked(run, ["rpm", "--query", "--all", f"--queryformat={_RPM_FORMAT}"]))
    output = run_checked(run, ["dpkg-query", "--show", f"--showformat={_DPKG_FORMAT}"])
    return parse_packages(re.sub(r" \([^)]*\)|:\w+", "", output))


def parse_packages(output: str) -> Packages:
    """Parse lines with name, provided names, dependencies, recommendations and status."""
    rows = [line.split("\t") for line in output.splitlines() if line.count("\t") == 4]
    rows = [row for row in rows if not row[4].endswith("not-installed")]
    names = {row[0]: {row[0], *row[1].replace(",", " ").split()} for row in rows}
    providers: dict[str, set[str]] = {}
    for package, provided in names.items():
        for name in provided:
            providers.setdefault(name, set()).add(package)

    def resolve(dependency: str) -> set[str]:
        # rpm writes alternatives as "(a or b)"
        words = (dependency[1:-1] if dependency.startswith("(") else dependency).split()
        return {package for word in words for package in providers.get(word, ())}

    return {
        name: Package(
            names[name],
            [resolve(dependency) for dependency in needs.split(",")],
            {package for dependency in recommends.split(",") for package in resolve(dependency)},
            status.startswith("hold"),
        )
        for name, _provides, needs, recommends, status in rows
    }


def find_installed(packages: Packages, requested: Iterable[str]) -> set[str]:
    """Return the packages for names that may be virtual, have a version, or be a module stream of dnf."""
    names = {name for entry in requested for name in (entry, re.sub(r"^@|[=:].*|-\d+[.:*].*", "", entry))}
    return {name for name, package in packages.items() if not package.names.isdisjoint(names)}


def find_brought(packages: Packages, requested: Iterable[str], foreign: Collection[str]) -> set[str]:
    """Return the requested packages with their dependencies, as far as they are not ``foreign``."""
    brought: set[str] = set()
    pending = find_installed(packages, requested)
    while pending := pending.difference(foreign, brought):
        brought |= pending
        pending = {other for name in pending for other in packages[name].recommends.union(*packages[name].needs)}
    return brought


def find_unneeded(packages: Packages, candidates: Collection[str]) -> list[str]:
    """Return the candidates that are not on hold, and that no staying package depends on."""
    going = {name for name in candidates if not packages[name].is_held}
    pending = set(packages) - going
    while pending:
        pending = {other for name in pending for need in packages[name].needs if need <= going for other in need}
        going -= pending
    return sorted(going)


def list_files(run: Run, names: Collection[str]) -> dict[str, list[str]]:
    """Return package -> the paths that it has installed."""
    command = ["dpkg-query", "--show", "--showformat=${Package}\n${db-fsys:Files}\n"]
    if detect_os_family() == "RedHat":
        command = ["rpm", "--query", "--queryformat=%{NAME}\n[ %{FILENAMES}\n]"]
    output = run_checked(run, [*command, *names]) if names else ""
    files: dict[str, list[str]] = {name: [] for name in names}
    for name, lines in re.findall(r"(?m)^(\S+)\n((?: .*\n?)*)", output):
        files.setdefault(name, []).extend(line.strip() for line in lines.splitlines())
    return files


def list_edited(run: Run, names: Collection[str]) -> list[str]:
    """Return the changed configuration files that go with these packages. rpm keeps a copy of each."""
    if not names or detect_os_family() == "RedHat":
        return []
    output = run(["dpkg-query", "--show", "--showformat=${Conffiles}\n", *names])[1]
    return [
        path
        for path, checksum in re.findall(r"(?m)^ (/.*) ([0-9a-f]{32})\b", output)
        if os.path.isfile(path) and hashlib.md5(read_bytes(path), usedforsecurity=False).hexdigest() != checksum
    ]


def is_as_delivered(run: Run, path: str) -> bool:
    """Return whether a file belongs to a package, and ``list_edited`` does not have it."""
    if detect_os_family() == "RedHat":
        return run(["rpm", "--query", "--file", path])[0] == 0
    names = re.findall(r"(?m)^([^\s:,]+)[:,]", run(["dpkg-query", "--search", glob.escape(path)])[1])
    return bool(names) and path not in list_edited(run, names)


def read_removal_script(run: Run, package: str) -> str:
    """Return what a package runs when it is removed."""
    if detect_os_family() == "RedHat":
        return run(["rpm", "--query", "--scripts", package])[1]
    return run(["dpkg-query", "--control-show", package, "postrm"])[1]


def may_delete(script: str, directory: str) -> bool:
    """Return whether a removal script names this directory, or one that contains it."""
    # /var/lib has three parts, and is in many scripts.
    parents = [str(path) for path in PurePath(directory).parents if len(path.parts) > 3]
    return any(path in script for path in (directory, *parents))


def list_deleted_trees(script: str) -> list[str]:
    """Return the patterns that a removal script deletes recursively, as far as it spells them out."""
    lines = re.findall(r"\brm((?: +-\w+)* +-\w*[rR][^\n;&|>]*)", script.replace("\\\n", " "))
    words = [word.strip("\"'") for line in lines for word in line.split()]
    return [word for word in words if word.startswith("/") and "$" not in word]


def remove_packages(run: Run, names: Sequence[str]) -> None:
    """Remove packages with their configuration. Both programs refuse to break another package. Raises HostError."""
    by_dpkg = ["env", "DEBIAN_FRONTEND=noninteractive", "dpkg", "--purge"]
    command = [*(by_dpkg if detect_os_family() == "Debian" else ["rpm", "--erase"]), *names]
    code, _output, errors = poll(
        lambda: run(command), lambda result: "locked by" not in result[2], _LOCK_TIMEOUT_S, 2.0
    )
    if code:
        raise HostError(f"cannot remove the packages: {errors.strip()[-1000:]}")
