# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the Apache of this node, and reads its files as Apache does: from the main file, through each Include."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Optional

from ....checkup.node import Node, resolve_name
from ....host.files import read_text
from ....host.process import read_environment
from ..lines import Line, read_lines
from ..mod_jk import status
from ..mod_jk.apache_parser import Directive, Scope, parse_apache
from ..mod_jk.parser import ParsedBalancer, parse_balancer
from ..ports import format_endpoint, is_loopback, to_local_address

#: unit -> the main file of the distribution's package
MAIN_FILES = {"apache2.service": "/etc/apache2/apache2.conf", "httpd.service": "/etc/httpd/conf/httpd.conf"}
#: Debian mounts these, whether they are defined or not.
PACKAGED_WORKERS = ("jk-status", "jk-manager")
_FOLLOWED = re.compile(r"""(?i)\s*(Include|IncludeOptional|ServerRoot|Define)\s+["']?([^\s"']+)["']?\s*"?([^"]*)""")
_MAX_DEPTH = 10


@dataclass(frozen=True)
class FoundApache:
    """An Apache that sends requests to Tomcat."""

    unit: str
    pid: int
    main_file: str
    workers_file: str
    #: ``sites`` has all of them
    parsed: ParsedBalancer

    def list_directives(self) -> list[Directive]:
        """Return the directives of mod_jk in all files."""
        scopes = [self.parsed.main, *(site.host.scope for site in self.parsed.sites)]
        return [directive for scope in scopes for directive in scope.directives if directive.name.startswith("jk")]

    def read_members(self) -> tuple[str, list[status.Member]]:
        """Return the URL of a status worker and its answer. Without one: '', and what workers.properties says."""
        file = self.parsed.workers
        for site in self.parsed.sites if self.pid else ():
            for pattern, name, _where in site.mounts:
                if name in file.workers and file.workers[name].type == "status" and pattern.startswith("/"):
                    endpoint = format_endpoint(to_local_address(site.host.address), site.host.port)
                    url = f"http://{endpoint}{pattern.rstrip('*')}"
                    if (members := status.try_read_members(url)) is not None:
                        return url, members
        return "", [
            status.Member(name, balancer.name, "N/A", file.workers[name].activation, 0, 0, 0, 0)
            for balancer in file.workers.values()
            if balancer.type == "lb" and balancer.name in file.listed
            for name in file.list_members(balancer.name)
        ]


def find_apache(node: Node) -> Optional[FoundApache]:
    """Return the first Apache that runs with mod_jk, or else the stopped one of the distribution if it has mod_jk."""
    candidates = []
    for process in node.find_processes("apache2", "httpd"):
        options = dict(zip(process.arguments, process.arguments[1:]))
        built_in = dict(re.findall(r'-D (\w+)="(.*)"', _read_build_settings(node, process.pid)))
        usual = MAIN_FILES[f"{process.name}.service"]
        root = options.get("-d") or built_in.get("HTTPD_ROOT") or os.path.dirname(usual)
        main_file = os.path.join(root, options.get("-f") or built_in.get("SERVER_CONFIG_FILE") or usual)
        candidates.append((process.unit, process.pid, main_file, root))
    candidates += [(unit, 0, path, os.path.dirname(path)) for unit, path in MAIN_FILES.items()]
    return next(filter(None, (read_apache(*candidate) for candidate in candidates)), None)


def get_trusted_program(pid: int) -> str:
    """Return the program of a process of root, or ''. Any user can give a process the name of Apache."""
    is_root = re.search(r"(?m)^Uid:\s+0\s", read_text(f"/proc/{pid}/status"))
    return os.path.realpath(f"/proc/{pid}/exe").removesuffix(" (deleted)") if is_root else ""


def _read_build_settings(node: Node, pid: int) -> str:
    program = get_trusted_program(pid)
    return program and node.run([program, "-V"])[1]


def read_apache(unit: str, pid: int, main_file: str, root: str) -> Optional[FoundApache]:
    """Return the Apache with this main file, or None if it mounts nothing but status workers."""
    defines = {**read_environment(pid), "ServerRoot": root}
    lines = list(_read_with_includes(main_file, defines, 0))
    file = parse_apache(lines, {})
    if not any(directive.arguments[0] == "jk_module" for directive in file.main.find("loadmodule")):
        return None
    for port in _list_ports(file.main) - {host.port for host in file.virtual_hosts}:
        # The main server answers there.
        lines += [Line(main_file, text) for text in (f"<VirtualHost *:{port}>", "JkMountCopy On", "</VirtualHost>")]
    names = {scope.get("jkmountfile") for scope in (file.main, *(host.scope for host in file.virtual_hosts))} - {""}
    mount_files = {name: read_lines(os.path.join(defines["ServerRoot"], name)) for name in names}
    workers_file = os.path.join(defines["ServerRoot"], file.main.get("jkworkersfile"))
    parsed = parse_balancer([], read_lines(workers_file), {main_file: lines}, mount_files)
    unused = {*PACKAGED_WORKERS, *(name for name, worker in parsed.workers.workers.items() if worker.type == "status")}
    mounted = {mount.worker for site in parsed.sites for mount in site.mounts}
    mounted.update(directive.arguments[-1] for directive in file.main.find("jkmount"))
    return FoundApache(unit, pid, main_file, workers_file, parsed) if mounted - unused else None


def _list_ports(main: Scope) -> set[int]:
    """Return the ports for plain HTTP. Debian has a Listen for 443 that counts only with mod_ssl."""
    ports = (directive.arguments[0].rpartition(":")[2] for directive in main.find("listen"))
    return {int(port) for port in ports if port.isdecimal()} - {443}


def _read_with_includes(path: str, defines: dict[str, str], depth: int) -> Iterator[Line]:
    for where, raw_text in read_lines(os.path.realpath(path)):
        text = re.sub(r"\$\{(\w+)\}", lambda match: defines.get(match[1], match[0]), raw_text)
        match = _FOLLOWED.match(text)
        if match is None or depth > _MAX_DEPTH:
            yield Line(where, text)
        elif match[1].lower() == "serverroot":
            defines["ServerRoot"] = match[2]
        elif match[1].lower() == "define":
            defines[match[2]] = match[3].strip()
        else:
            pattern = os.path.join(defines["ServerRoot"], match[2])
            for included in sorted(glob.glob(f"{pattern}/**" if os.path.isdir(pattern) else pattern, recursive=True)):
                yield from _read_with_includes(included, defines, depth + 1)


def list_host_addresses(node: Node) -> list[str]:
    """Return the addresses of this node, without those of bridges for containers, which many hosts have."""
    return [
        entry["address"]
        for name, entries in node.interfaces.items()
        for entry in entries
        if entry["scope"] == "global" and not name.startswith(("docker", "virbr", "br-", "cni", "podman", "lxcbr"))
    ]


def resolve_worker_host(node: Node, host: str) -> list[str]:
    """Return the addresses of the machine that a worker connects to."""
    addresses = resolve_name(host)
    return list_host_addresses(node) if any(map(is_loopback, addresses)) else addresses
