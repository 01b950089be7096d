# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes the Tomcats and the Apache of this node for the rules. What costs time is read only for the part files."""

from __future__ import annotations

import contextlib
import ipaddress
import os
import re
import socket
import zipfile
from collections.abc import Mapping
from dataclasses import replace

from ....catalogue.peers import limit_keys
from ....host.accounts import acting_as
from ....host.files import hash_file
from ....host.includes import describe_unsafe_config
from ....host.inspection import Inspector
from ....host.listeners import is_listening_at
from ....host.network import resolve_name
from ....host.process import read_environment
from ....host.process_table import read_program
from ....host.start_programs import read_start_programs
from ....trust.commands import describe_unsafe_command
from ..config.ajp_settings import hash_secret
from ..config.catalina.parser import ParseError
from ..config.catalina.types import Fault
from ..config.catalina.war import open_archive, to_context_path
from ..config.facts import Files, TomcatFiles
from ..config.ports import is_loopback
from ..types import Daemon
from . import files
from .apache import PACKAGED_WORKERS, FoundApache, list_host_addresses
from .tomcats import FoundTomcat

#: The role has the start of the checksum in the name of an archive. That also holds for one that it has converted.
_STORED_ARCHIVE = re.compile(r"-([0-9a-f]{16})\.war$")


def build_daemon(name: str, label: str, unit: str, pid: int = 0) -> Daemon:
    """Return a daemon of which nothing else is known."""
    return Daemon(
        name=name,
        label=label,
        pid=pid,
        unit=unit,
        files=None,
        keys=[],
        paths=[],
        version="",
        start_programs=[],
        reloaded_at=0.0,
        config_errors=[],
        not_checked=[],
    )


def _describe_surroundings(node: Inspector) -> files.Surroundings:
    def digest(secret: str) -> str:
        salted = node.hide(secret)
        # Without a salt, a long digest would let a reader of the result try out guesses.
        return salted if node.salt else hash_secret(secret)

    addresses = list_host_addresses(node)
    networks = {
        str(ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}").network)
        for entries in node.interfaces.values()
        for entry in entries
        if entry["address"] in addresses
    }
    return files.Surroundings(addresses, sorted(networks), _resolve, digest)


def _resolve(name: str) -> list[str]:
    """Without a name, Java takes the first address of the host's name."""
    try:
        return resolve_name(name or socket.gethostbyname(socket.gethostname()))
    except OSError:
        return []


def describe_tomcat(node: Inspector, tomcat: FoundTomcat, name: str, label: str, *, is_thorough: bool) -> Daemon:
    """Return a Tomcat as a daemon. ``is_thorough``: whether the part files is asked for. Raises OSError."""
    daemon = build_daemon(name, label, tomcat.unit, tomcat.pid)
    if not tomcat.base:
        daemon["not_checked"].append("its files, because its unit is masked or names no directory")
        return daemon
    daemon["paths"] = [tomcat.server_file]
    if tomcat.pid and tomcat.unit:
        daemon["start_programs"] = [read_start_programs(node.run, tomcat.unit)]
    surroundings = _describe_surroundings(node)
    with acting_as(tomcat.account):
        try:
            server = tomcat.server
        except ParseError as error:
            facts = None
            location = tomcat.locate(error.line)
            if error.is_malformed:
                daemon["config_errors"] = [Fault(rule="config-invalid", text=str(error), subject="", location=location)]
            else:
                daemon["not_checked"].append(f"its files, because of {location}: {error}")
        else:
            applications = {
                to_context_path(entry.name): "" if entry.is_distributable else entry.descriptor
                for entry in tomcat.applications
                if entry.has_sessions
            }
            facts = files.describe_tomcat(server, tomcat.locate, " ".join(tomcat.options), applications, surroundings)
            for entry in tomcat.applications:
                if entry.has_sessions and entry.needs:
                    facts["needs"][to_context_path(entry.name)] = entry.needs
            daemon["files"] = Files(tomcat=facts, balancer=None)
        if is_thorough:
            daemon["version"] = _read_version(tomcat.home)
        if is_thorough and facts:
            archives = {entry.name: entry.archive for entry in tomcat.applications if entry.archive}
            facts["archives"] = {application: _identify_archive(node, path) for application, path in archives.items()}
    if is_thorough:
        _add_sockets(node, tomcat, daemon)
    return daemon


def _identify_archive(node: Inspector, path: str) -> str:
    stored = _STORED_ARCHIVE.search(path)
    return node.digest(stored[1] if stored else hash_file(path)[:16])


def _read_version(home: str) -> str:
    with contextlib.suppress(OSError, KeyError, zipfile.BadZipFile), open_archive(f"{home}/lib/catalina.jar") as jar:
        text = jar.read("org/apache/catalina/util/ServerInfo.properties").decode(errors="replace")
        return "".join(re.findall(r"server\.number=(\S+)", text))
    return ""


def _add_sockets(node: Inspector, tomcat: FoundTomcat, daemon: Daemon) -> None:
    """Note the keys of a Tomcat, and the address at which its AJP connector really listens."""
    sockets = [entry for entry in node.listeners if tomcat.pid in entry["pids"]]
    keys = [f"{address}:{entry['port']}" for address in list_host_addresses(node) for entry in sockets]
    if daemon["files"] and (facts := daemon["files"]["tomcat"]):
        keys += _list_configured_keys(facts)
        # Before 2020, a connector without an address listened on all.
        bound = (entry["address"] for entry in sockets if entry["port"] == facts["port"])
        facts["ajp_address"] = next(bound, facts["ajp_address"])
    if not tomcat.is_started_by_root:
        keys = [*_list_proven_keys(node, tomcat), *limit_keys(keys, tomcat.account.name, is_proven=False)]
    daemon["keys"] = keys


def _list_configured_keys(facts: TomcatFiles) -> list[str]:
    ports = [port for port in (facts["port"], facts["receiver_port"]) if port]
    keys = [f"{address}:{port}" for address in facts["addresses"] for port in ports]
    for member in facts["static_members"] or ():
        keys += [f"{address}:{member['port']}" for address in member["addresses"] if not is_loopback(address)]
    for group in facts["multicast_groups"]:
        keys += [f"{group} in {network} {path}/" for network in facts["networks"] for path in facts["applications"]]
    return keys


def _list_proven_keys(node: Inspector, tomcat: FoundTomcat) -> list[str]:
    """Return where a balancer arrives at this Tomcat, and at no process of another user."""
    sockets = [entry for entry in node.listeners if entry["protocol"] == "tcp"]
    keys = []
    for entry in sockets:
        if tomcat.pid not in entry["pids"]:
            continue
        rivals = [other for other in sockets if other["port"] == entry["port"] and other["uid"] != entry["uid"]]
        for address in list_host_addresses(node):
            is_taken = any(is_listening_at(rival, address) for rival in rivals)
            if is_listening_at(entry, address) or (entry["address"] in ("127.0.0.1", "::1") and not is_taken):
                keys.append(f"{address}:{entry['port']}")
    return keys


def describe_apache(node: Inspector, apache: FoundApache, instances: Mapping[str, str], *, is_thorough: bool) -> Daemon:
    """Return an Apache as a daemon. ``instances``: worker -> the Tomcat behind it, as far as the role knows."""
    daemon = build_daemon("", "", apache.unit, apache.pid)
    parsed = apache.parsed
    undefined = set(PACKAGED_WORKERS) - set(parsed.workers.listed)
    sites = [
        replace(site, mounts=[mount for mount in site.mounts if mount.worker not in undefined]) for site in parsed.sites
    ]
    surroundings = _describe_surroundings(node)
    facts = files.describe_balancer(replace(parsed, sites=sites), apache.workers_file, instances, surroundings)
    daemon["files"] = Files(tomcat=None, balancer=facts)
    if apache.pid and apache.unit:
        daemon["start_programs"] = [read_start_programs(node.run, apache.unit)]
    if not is_thorough:
        return daemon
    daemon["keys"] = [
        f"{address}:{target['port']}"
        for target in facts["targets"].values()
        for address in target["addresses"] or [target["host"]]
    ]
    if not node.is_started_by_root(apache.subject):
        daemon["keys"] = limit_keys(daemon["keys"], apache.account.name, is_proven=False)
    paths = {apache.workers_file, *(directive.where.rpartition(":")[0] for directive in apache.list_directives())}
    daemon["paths"] = sorted(filter(os.path.isfile, paths))
    daemon["reloaded_at"] = _read_reload_time(apache)
    if apache.pid:
        _test_apache(node, apache, daemon)
    return daemon


def _read_reload_time(apache: FoundApache) -> float:
    """Apache writes its PID file at each reload, also at one that systemd does not know of."""
    path = apache.parsed.main.get("pidfile")
    return os.path.getmtime(path) if os.path.isabs(path) and os.path.isfile(path) else 0.0


def _explain_missing_test(apache: FoundApache) -> str:
    """Return why the test of a running Apache must not run, or ''. It runs the code that its files name."""
    if apache.account.uid != 0:
        return f"Apache's own test was not run for the user {apache.account.name}"
    reason = describe_unsafe_command([read_program(apache.pid)])
    reason = reason or describe_unsafe_config(apache.main_file, apache.root, read_environment(apache.pid))
    return reason and f"Apache tests its files as root, and {reason}"


def _test_apache(node: Inspector, apache: FoundApache, daemon: Daemon) -> None:
    """Note the version of a running Apache, and where its own test finds an error. Only its exit code tells that."""
    if reason := _explain_missing_test(apache):
        daemon["not_checked"].append(reason)
        return
    program = read_program(apache.pid)
    variables_file = os.path.join(os.path.dirname(apache.main_file), "envvars")
    script = '[ ! -e "$3" ] || . "$3"; "$0" -v; exec "$0" -t -f "$1" -d "$2"'
    code, output, error_output = node.run(["sh", "-c", script, program, apache.main_file, apache.root, variables_file])
    daemon["version"] = "".join(re.findall(r"Apache/(\S+)", output))
    if code:
        # The rest of the message may quote a secret.
        places = [
            f"{path}:{line}" for line, path in re.findall(r"Syntax error on line (\d+) of ([^\s:]+)", error_output)
        ]
        location = places[-1] if places else apache.main_file
        daemon["config_errors"] = [
            Fault(rule="config-invalid", text=f"'{program} -t' fails", subject="", location=location)
        ]
