# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the Apache of this node, and reads its files as Apache does: from the main file, through each Include."""

from __future__ import annotations

import functools
import glob
import os
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Optional

from ....host import systemd
from ....host.accounts import ROOT, Account, acting_as
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.network import resolve_name
from ....host.process import HostError, read_environment
from ....host.process_table import Process, read_program
from ....parsing.budget import Budget, check_pattern
from ....parsing.text import TextError
from ....trust.commands import describe_unsafe_command
from ..config.lines import Line, read_lines, split_text
from ..config.mod_jk.apache_parser import (
    Directive,
    Scope,
    join_continued,
    parse_apache,
    replace_defines,
    split_arguments,
)
from ..config.mod_jk.layout import get_workers_file
from ..config.mod_jk.parser import ParsedBalancer, parse_balancer, parse_live_files
from ..config.mod_jk.types import Layout
from ..config.ports import format_endpoint, is_loopback, to_local_address
from . import status

#: unit -> the main file of the distribution's package
MAIN_FILES = {"apache2.service": "/etc/apache2/apache2.conf", "httpd.service": "/etc/httpd/conf/httpd.conf"}
#: Debian mounts these, whether they are defined or not.
PACKAGED_WORKERS = ("jk-status", "jk-manager")
_FOLLOWED = re.compile(r"(?ai)(Include|IncludeOptional|ServerRoot|Define)\s+\S")


@dataclass(frozen=True)
class FoundApache:
    """An Apache that sends requests to Tomcat."""

    unit: str
    pid: int
    main_file: str
    workers_file: str
    #: ``sites`` has all of them
    parsed: ParsedBalancer
    #: where relative paths begin, until a ServerRoot
    root: str
    #: with whose rights its files are read
    account: Account = ROOT

    @property
    def subject(self) -> Process:
        """What ``Inspector.examine`` takes."""
        return Process(self.pid, 0, "apache", [], self.unit, is_in_container=False, account=self.account)

    def list_directives(self) -> list[Directive]:
        """Return the directives of mod_jk in all files."""
        scopes = [self.parsed.main, *(site.host.scope for site in self.parsed.sites)]
        return [directive for scope in scopes for directive in scope.directives if directive.name.startswith("jk")]

    def read_members(self) -> tuple[str, list[status.BalancerMember]]:
        """Return the URL of a status worker and its answer. Without one: '', and what workers.properties says."""
        file = self.parsed.workers
        if self.pid:
            for site in self.parsed.sites:
                for pattern, name, _where in site.mounts:
                    if name in file.workers and file.workers[name].type == "status" and pattern.startswith("/"):
                        endpoint = format_endpoint(to_local_address(site.host.address), site.host.port)
                        url = f"http://{endpoint}{pattern.rstrip('*')}"
                        if (members := status.try_read_members(url)) is not None:
                            return url, members
        return "", [
            status.BalancerMember(name, balancer.name, "N/A", file.workers[name].activation, 0, 0, 0, 0)
            for balancer in file.workers.values()
            if balancer.type == "lb" and balancer.name in file.listed
            for name in file.list_members(balancer.name)
        ]


def find_apache(node: Inspector) -> Optional[FoundApache]:
    """Return the first Apache with mod_jk: one that root has started, the stopped one of the distribution, a user's."""
    processes = node.find_processes("apache2", "httpd")
    of_users = [process for process in processes if not node.is_started_by_root(process)]
    apache = _find_running(node, [process for process in processes if process not in of_users])
    for unit, path in MAIN_FILES.items():
        apache = apache or read_apache(unit, 0, path, os.path.dirname(path))
    if apache is None:
        return _find_running(node, [replace(process, unit="") for process in of_users])
    for process in of_users:
        node.leave_out(process, "a user has started it beside the Apache of this host")
    return apache


def _find_running(node: Inspector, processes: Sequence[Process]) -> Optional[FoundApache]:
    for process in processes:
        if apache := node.examine(process, functools.partial(_inspect_process, node, process)):
            return apache
    return None


def _inspect_process(node: Inspector, process: Process) -> Optional[FoundApache]:
    options = dict(zip(process.arguments, process.arguments[1:]))
    program = read_program(process.pid)
    may_run = process.is_root and not describe_unsafe_command([program])
    built_in = dict(re.findall(r'-D (\w+)="(.*)"', node.run([program, "-V"])[1])) if may_run else {}
    usual = MAIN_FILES[f"{process.name}.service"]
    root = options.get("-d") or built_in.get("HTTPD_ROOT") or os.path.dirname(usual)
    main_file = os.path.join(root, options.get("-f") or built_in.get("SERVER_CONFIG_FILE") or usual)
    with acting_as(process.account):
        apache = read_apache(process.unit, process.pid, main_file, root)
    return apache and replace(apache, account=process.account)


def read_apache(unit: str, pid: int, main_file: str, root: str) -> Optional[FoundApache]:
    """Return the Apache with this main file, or None if it mounts nothing but status workers. Raises HostError."""
    defines = {**read_environment(pid), "ServerRoot": root}
    lines = read_with_includes(main_file, defines)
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
    return FoundApache(unit, pid, main_file, workers_file, parsed, root) if mounted - unused else None


def _list_ports(main: Scope) -> set[int]:
    """Return the ports for plain HTTP. Debian has a Listen for 443 that counts only with mod_ssl."""
    ports = (directive.arguments[0].rpartition(":")[2] for directive in main.find("listen"))
    return {int(port) for port in ports if port.isdecimal()} - {443}


def read_with_includes(path: str, defines: dict[str, str]) -> list[Line]:
    """Return the directives of a file and of all that it includes. Raises HostError past a limit, and in a loop.

    ``defines`` has the variables and ServerRoot, and gets those of the files.
    """
    reader = _IncludeReader(defines)
    reader.add_path(path)
    return reader.lines


class _IncludeReader:
    def __init__(self, defines: dict[str, str]) -> None:
        self.lines: list[Line] = []
        self._defines = defines
        self._budget = Budget()
        self._find_paths = functools.cache(glob.glob)
        self._resolve = functools.cache(os.path.realpath)
        self._read_text = functools.cache(read_text)

    def add_path(self, path: str) -> None:
        """Add a file, or all files below a directory. Raises TextError if that path is open already."""
        real_path = self._resolve(path)
        with self._budget.opening(real_path):
            if os.path.isdir(path):
                self._add_paths([os.path.join(path, name) for name in os.listdir(path)])
            else:
                self._add_file(real_path, self._read_text(path))

    def _add_paths(self, paths: Sequence[str]) -> None:
        self._budget.add_includes(len(paths))
        for path in sorted(paths):
            self.add_path(path)

    def _add_file(self, path: str, text: str) -> None:
        try:
            self._budget.add_text(text)
        except TextError as error:
            raise HostError(f"{path}:{error.line}: {error}") from None
        for line in join_continued(split_text(text, f"{path}:")):
            try:
                if line.text and not line.text.startswith("#"):
                    self._add_line(line)
            except TextError as error:
                raise HostError(f"{line.where}: {error}") from None

    def _add_line(self, line: Line) -> None:
        text = replace_defines(line.text, self._defines, self._budget)
        if not _FOLLOWED.match(text):
            self.lines.append(Line(line.where, text))
            return
        name, argument, *others = split_arguments(text)
        if name.lower() == "serverroot":
            self._defines["ServerRoot"] = argument
        elif name.lower() == "define":
            self._defines[argument] = "".join(others[:1])
        else:
            self._add_paths(self._find_paths(os.path.join(self._defines["ServerRoot"], check_pattern(argument))))


def list_host_addresses(node: Inspector) -> list[str]:
    """Return the addresses of this node, without those of bridges for containers, which many hosts have."""
    return [
        entry["address"]
        for name, entries in node.interfaces.items()
        for entry in entries
        if entry["scope"] == "global" and not name.startswith(("docker", "virbr", "br-", "cni", "podman", "lxcbr"))
    ]


def resolve_worker_host(node: Inspector, host: str) -> list[str]:
    """Return the addresses of the machine that a worker connects to."""
    addresses = resolve_name(host)
    return list_host_addresses(node) if any(map(is_loopback, addresses)) else addresses


def read_role_apache(node: Inspector, layout: Layout, *, has_sites: bool) -> FoundApache:
    """Return the Apache that the role has set up. Without ``has_sites``, only jk.conf and the workers are read."""
    unit = f"{layout['service_name'].removesuffix('.service')}.service"
    properties = systemd.read_unit(node.run, unit, "ActiveState", "MainPID")
    pid = systemd.get_main_pid(properties) if systemd.is_running(properties) else 0
    parsed = parse_live_files(layout)
    if has_sites and (whole := read_apache(unit, pid, layout["main_file"], layout["config_dir"])):
        other = whole.parsed
        parsed = replace(parsed, main=other.main, sites=other.sites, status_site=None, remarks=other.remarks)
    return FoundApache(unit, pid, layout["main_file"], get_workers_file(layout), parsed, layout["config_dir"])
