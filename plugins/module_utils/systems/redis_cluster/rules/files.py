# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes the files of one instance for the rules, whether it runs them or a run has rendered them. Pure."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence

from ....catalogue.finding import Finding
from ..config import memory
from ..config.acl import index_users
from ..config.desired import BUS_OFFSET
from ..config.directives import DEFAULTS, SHARED_DEFAULTS
from ..config.facts import Announcement, Files
from ..config.parser import Config, FileError
from ..config.unit import Service, parse_milliseconds

#: Returns the location of a line for a message, from its path and its number. Line 0 means the whole file.
Locate = Callable[[str, int], str]


def describe_files(config: Config, locate: Locate, changed: Mapping[str, str]) -> Files:
    """Return what a redis.conf says. ``changed`` has the running values that differ from it."""
    current = config.extend(changed)
    is_member = current.get("cluster-enabled") == "yes"
    announcements = list(_list_announcements(current)) if is_member else []
    locations = {name: locate(config.path, 0) for name in DEFAULTS}
    locations.update({line.name: locate(line.path, line.line) for line in config.directives if line.path})
    locations.update({name: f"CONFIG GET {name}" for name in changed})
    try:
        maxmemory = memory.parse_size(current.get("maxmemory", "0"))
    except ValueError:  # config-invalid reports it
        maxmemory = 0
    certificates = [name for name in config.tls_file_directives if "cert" in name and config.uses_tls]
    judged = {*DEFAULTS, "dir", "masterauth", *(entry["directive"] for entry in announcements)}
    return Files(
        is_member=is_member,
        settings={name: current.get(name, default).lower() for name, default in DEFAULTS.items()},
        locations={name: location for name, location in locations.items() if name in judged},
        maxmemory=maxmemory,
        announcements=announcements,
        ports=[f"tcp/{entry['port']}" for entry in announcements],
        certificates=list(dict.fromkeys(config.resolve(config.get(name)) for name in certificates)),
        exposures=[],
        logins={},
        client="",
        findings=[],
        node_memory=0,
        design=None,
    )


def judge_files(
    config: Config, service: Service, locate: Locate, address: str, *, starts_at_boot: bool
) -> list[Finding]:
    """Return the findings that need whole files. ``address`` is the one that the instance announces, or ''."""
    errors = [*config.errors, *check_cluster_member(config, address)] if address else list(config.errors)
    try:
        memory.parse_size(config.get("maxmemory", "0"))
    except ValueError as error:
        errors.append(config.make_error("maxmemory", f"maxmemory: {error}"))
    findings = [convert_error("config-invalid", error, locate) for error in errors]
    findings += [convert_error("save-points-ignored", error, locate) for error in _check_save_points(config)]
    # A unit that waits at boot also waits at a restart.
    for too_early in check_boot_delay(config, service):
        for too_fast in check_restart_delay(config, service):
            reason = f"has Restart={service.find('Restart').value}"
            findings.append(_describe_early_start(config, service, locate, reason, too_fast))
        if starts_at_boot:
            findings.append(_describe_early_start(config, service, locate, "starts at boot", too_early))
    return findings


def convert_error(rule: str, error: FileError, locate: Locate) -> Finding:
    """Return an error in a file as a finding."""
    return Finding("", error.message, locate(error.path, error.line), rule=rule)


def describe_users(lines: Sequence[str], digest: Callable[[str], str], version: str = "") -> dict[str, str]:
    """Return what has to be equal on all members. In the reply to ACL LIST, each ``version`` spells rights its way."""
    users = index_users(lines)
    logins = {"users": digest(" ".join(sorted(users)))}
    for name, rules in users.items():
        subject = f"user:{name}@{version}" if version else f"user:{name}"
        logins[subject] = digest(" ".join(sorted(set(rules) - {"sanitize-payload"})))
    return logins


def check_cluster_member(config: Config, address: str) -> Iterator[FileError]:
    """Yield an error for each directive that keeps an instance from working in a cluster."""
    if config.get("cluster-enabled") != "yes":
        return
    if config.find("replicaof"):
        yield config.make_error("replicaof", "an instance of a cluster does not start with replicaof. Remove it")
    addresses = config.bind_addresses
    if address not in addresses and all(bound.startswith(("127.", "::1")) for bound in addresses):
        yield config.make_error(
            "bind",
            f"the other instances cannot reach this one. Add {address} to bind (with the role: redis_cluster_bind)",
        )


def check_restart_delay(config: Config, service: Service) -> Iterator[FileError]:
    """Yield an error if a crashed master without an AOF would be back before its replica has taken over.

    It would start with old data, and its replica would copy that.
    """
    if config.get("cluster-enabled") != "yes" or config.get("appendonly") == "yes":
        return
    node_timeout = config.get("cluster-node-timeout", SHARED_DEFAULTS["cluster-node-timeout"])
    delay = service.find("RestartSec")
    if service.find("Restart").value in ("", "no") or not node_timeout.isdigit():
        return
    needed = 2 * int(node_timeout) + 2000
    if (parse_milliseconds(delay.value) or 0) < needed:
        yield FileError(
            service.path,
            delay.line,
            "Without appendonly, a crashed master must stay down until its replica has taken over. Write "
            f"RestartSec={needed}ms, or let redis_cluster_appendonly and redis_cluster_node_timeout match redis.conf",
        )


def check_boot_delay(config: Config, service: Service) -> Iterator[FileError]:
    """Yield an error if a master without an AOF would be back from a reboot before its replica has taken over.

    It would start with old data, and its replica would copy that. The service has to start at boot.
    """
    node_timeout = config.get("cluster-node-timeout", SHARED_DEFAULTS["cluster-node-timeout"])
    if config.get("cluster-enabled") != "yes" or config.get("appendonly") == "yes" or not node_timeout.isdigit():
        return
    needed = 2 * int(node_timeout) // 1000 + 2
    commands = " ".join(setting.value for setting in service.find_all("ExecStartPre"))
    if not any(int(seconds) >= needed for seconds in re.findall(r"\bsleep (\d+)", commands)):
        yield FileError(
            service.path,
            0,
            f"Without appendonly, a master must wait {needed} s at boot, until its replica has taken over. Copy the "
            "ExecStartPre with sleep from the role's template, or let redis_cluster_appendonly match redis.conf",
        )


def _describe_early_start(config: Config, service: Service, locate: Locate, reason: str, error: FileError) -> Finding:
    line = config.find("appendonly")
    location = locate(line.path, line.line) if line and line.path else locate(config.path, 0)
    text = f"it loads no AOF, and {service.path.rpartition('/')[2]} {reason}"
    return Finding("", text, location, rule="restarts-without-data", remedy=error.message)


def _check_save_points(config: Config) -> Iterator[FileError]:
    for include in config.find_all("include")[:1]:
        saves = [save for save in config.find_all("save") if save.value and save.path == include.path]
        if sum(save.line > include.line for save in saves) > 1:
            yield saves[-1].make_error("below an include, Redis 7.0 keeps only the last save line")


def _list_announcements(config: Config) -> Iterator[Announcement]:
    plain = config.get("port", "6379")
    tls = config.get("tls-port", "0")
    bus = config.get("cluster-port", "0")
    base = tls if config.get("tls-cluster") == "yes" else plain
    if bus == "0" and base.isdecimal():
        bus = str(int(base) + BUS_OFFSET)
    for kind, port in (("port", plain), ("tls-port", tls), ("bus-port", bus)):
        directive = f"cluster-announce-{kind}"
        announced = config.get(directive, "0")
        if port.isdecimal() and port != "0":
            yield Announcement(directive=directive, port=port, announced=port if announced == "0" else announced)
