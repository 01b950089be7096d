# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""build_repositories.py DESCRIPTION TARGET: makes the RPMs of ``packages.toml``, while the machine still has apt."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import tomllib

Package = Mapping[str, Any]

#: for each package. Debian's scripts and libraries for Python stay with Debian's Python.
MOVES = {
    "/lib": "/usr/lib",
    "/etc/default": "/etc/sysconfig",
    "/etc/init.d": "",
    "/usr/share/doc": "",
    "/usr/share/man": "",
}
#: Packages of Debian that EL has nothing like, and that no program needs.
LEFT_OUT = ("cluster-glue", "ucf", "ca-certificates-java")
MACROS = {
    "__os_install_post": "%{nil}",
    "__spec_install_pre": "%{nil}",
    "_binary_payload": "w1.gzdio",
    "_build_id_links": "none",
}


def run(*command: str | Path, cwd: Path | None = None) -> str:
    """Return the output of a command."""
    return subprocess.run(command, cwd=cwd, check=True, stdout=subprocess.PIPE, text=True).stdout


def unpack(names: Sequence[str], root: Path) -> str:
    """Put the files of Debian packages below ``root``. Return the version of the first."""
    with tempfile.TemporaryDirectory() as directory:
        run("apt-get", "download", "--quiet", "-oAPT::Sandbox::User=root", *names, cwd=Path(directory))
        for file in Path(directory).iterdir():
            run("sh", "-c", 'dpkg-deb --fsys-tarfile "$0" | tar -x --keep-directory-symlink -C "$1"', file, root)
        [first] = Path(directory).glob(f"{names[0].partition('/')[0]}_*")
        return re.findall(r"\d+(?:\.\d+)+", run("dpkg-deb", "--field", first, "Version"))[0]


def unpack_libraries(wanted: Sequence[str]) -> None:
    """Give the machine what these Debian packages depend on."""
    output = run("apt-get", "install", "--simulate", "--no-install-recommends", *wanted)
    names = set(re.findall(r"(?m)^Inst (\S+) \(", output)) - {name.partition("/")[0] for name in wanted}
    unpack(sorted(names.difference(LEFT_OUT)), Path("/"))


def move(root: Path, old: str, new: str) -> None:
    """Move a file or a directory below ``root``, if it is there. Without a new path, remove it."""
    source = root / old[1:]
    if source.exists() and new:
        (root / new[1:]).parent.mkdir(parents=True, exist_ok=True)
        run("cp", "--archive", "--no-target-directory", source, root / new[1:])
    run("rm", "-rf", source)


def replace_in_program(path: Path, old: bytes, new: bytes) -> None:
    """Replace a text in each string of a program by a shorter one. The strings keep their places."""
    padding = bytes(len(old) - len(new))
    path.write_bytes(re.sub(re.escape(old) + rb"([^\0]*)", lambda match: new + match[1] + padding, path.read_bytes()))


def arrange_files(root: Path, package: Package, added: Path) -> None:
    """Give the unpacked files the places of EL."""
    lacking = {f"/usr/lib/ocf/resource.d/heartbeat/{name}": "" for name in package.get("lacks_agents", ())}
    for old, new in {**MOVES, **lacking, **package.get("move", {})}.items():
        move(root, old, new)
    for path in root.rglob("*"):
        if path.is_file() and not path.is_symlink() and b"\0" not in (text := path.read_bytes()):
            text = re.sub(rb"\A#! ?/usr/bin/(env )?python3", b"#!/usr/libexec/platform-python", text)
            path.write_bytes(text.replace(b"/etc/default/", b"/etc/sysconfig/"))
    for name, (old, new) in package.get("replace", {}).items():
        replace_in_program(root / name[1:], old.encode(), new.encode())
    if added.exists():
        shutil.copytree(added, root, dirs_exist_ok=True)
    for name in package.get("owned", ()):
        (root / name[1:]).mkdir(parents=True, exist_ok=True)
    for name, target in package.get("links", {}).items():
        (root / name[1:]).parent.mkdir(parents=True, exist_ok=True)
        (root / name[1:]).symlink_to(target)


def list_files(root: Path, package: Package) -> list[str]:
    """Return the lines of the section %files. A package owns the directories that the machine does not have."""
    lines = []
    for path in sorted(root.rglob("*")):
        name = f"/{path.relative_to(root)}"
        if name in package.get("owned", ()):
            lines.append(f'%dir %attr({package["owned"][name].replace(" ", ",")}) "{name}"')
        elif path.is_symlink() or path.is_file():
            lines.append(f'%config(noreplace) "{name}"' if name.startswith("/etc/") else f'"{name}"')
        elif not os.path.exists(name):
            lines.append(f'%dir "{name}"')
    return lines


def format_spec(name: str, version: str, package: Package, files: Sequence[str]) -> str:
    """Return the spec file. As on EL, a package neither enables nor starts its unit."""
    lines = [f"Name: {name}", f"Version: {version}", "Release: 1.el9", "Summary: stand-in", "License: Debian's"]
    lines += ["AutoReqProv: no", *(f"Requires: {other}" for other in package.get("requires", ()))]
    lines += [f"Provides: {other}" for other in package.get("provides", ())]
    lines += ["%description", "Made of Debian's packages."]
    if "account" in package:
        user, group, number = package["account"]
        lines += ["%pre", f"getent group {group} >/dev/null || groupadd --system --gid {number} {group}"]
        lines += [f"getent passwd {user} >/dev/null || useradd -r -u {number} -g {group} -s /sbin/nologin {user}"]
    lines += ["%post"]
    lines += [f"systemd-tmpfiles --create {file} || :" for file in files if re.search(r"tmpfiles\.d/", file)]
    lines += ["systemctl daemon-reload || :"]
    if "restarts" in package:
        lines += ["%postun", f'[ "$1" = 0 ] || systemctl try-restart {package["restarts"]} || :']
    return "\n".join([*lines, "%files", *files, ""])


def build_rpm(name: str, package: Package, description: Path, repository: Path) -> None:
    """Add one RPM to a repository."""
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory, "root")
        root.mkdir()
        version = unpack(package["debian"], root) if "debian" in package else "1"
        arrange_files(root, package, description / "files" / name)
        spec = Path(directory, "spec")
        spec.write_text(format_spec(name, version, package, list_files(root, package)), encoding="utf-8")
        macros = [f"--define={key} {value}" for key, value in {**MACROS, "_topdir": directory}.items()]
        run("rpmbuild", "-bb", "--quiet", f"--buildroot={root}", f"--define=_rpmdir {repository}", *macros, spec)


def main(description: Path, target: Path) -> None:
    """Build all repositories, and install the empty RPMs."""
    repositories = tomllib.loads((description / "packages.toml").read_text(encoding="utf-8"))
    for name in repositories.pop("installed"):
        build_rpm(name, {"provides": ["/bin/sh"] if name == "bash" else []}, description, target / "baseos")
    run("rpm", "--install", "--noscripts", *(target / "baseos").glob("*/*.rpm"))
    packages = [package for repository in repositories.values() for package in repository.values()]
    unpack_libraries([name for package in packages for name in package.get("debian", ())])
    for repository, entries in repositories.items():
        for name, package in entries.items():
            build_rpm(name, package, description, target / repository)
        run("createrepo_c", "--quiet", target / repository)
    run("modifyrepo_c", "--mdtype=modules", description / "modules.yaml", target / "appstream" / "repodata")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
