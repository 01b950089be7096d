# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides what a running instance needs in order to run the wanted files, and what speaks against it. Pure.

The wanted values are read back from a test start, so that "64mb" and "67108864" are equal. Only directives that the
role sets, or has set, are compared. What ``CONFIG GET`` does not return is compared with the file of the last start.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Optional

from .....host.systemd import REVISION, compare_units
from ...config.acl import find_user_changes, index_users, parse_acl, sort_commands
from ...config.directives import SECRET_DIRECTIVE, SHARED_COMMANDS
from ...config.instance import InstanceFiles, RunningInstance, ServerSettings
from ...config.parser import Config
from ...config.unit import parse_service

#: A test start has other values for these. They need a restart: CONFIG SET does not move the cluster bus.
OVERRIDDEN_DIRECTIVES = (
    "port tls-port cluster-port bind dir aclfile unixsocket replicaof include daemonize supervised pidfile logfile"
).split()
#: CONFIG_MIN_RESERVED_FDS in src/server.h
_RESERVED_FILES = 32
#: Directive -> its value without TLS. All instances of a cluster have to change these at the same moment.
TRANSPORT = {"port": "0", "tls-port": "0", "tls-cluster": "no", "tls-replication": "no"}
#: Directive -> its default in all versions. Operators switch these while an instance runs.
_SWITCHES = {"cluster-replica-no-failover": "no", "cluster-allow-reads-when-down": "no", "min-replicas-to-write": "0"}
#: Directive -> its default, and its name for the user. With another value, an instance loses its data or its identity.
STORAGE = {
    "dir": ("", "redis_cluster_data_dir"),
    "aclfile": ("", "redis_cluster_config_dir"),
    "cluster-enabled": ("no", "redis_cluster_mode"),
    "dbfilename": ("dump.rdb", "dbfilename"),
    "appendfilename": ("appendonly.aof", "appendfilename"),
    "appenddirname": ("appendonlydir", "appenddirname"),
}


@dataclass
class Difference:
    """The changes that a running instance needs."""

    #: for CONFIG SET
    settings: dict[str, str] = field(default_factory=dict)
    #: what needs a restart; see ``InstanceValidation.changes``
    restart_changes: list[str] = field(default_factory=list)
    loads_users: bool = False
    #: It gets another program or user, so its files must stay as they are until it is stopped.
    replaces_server: bool = False
    switches_tls: bool = False
    #: What an operator has changed: user -> the command that repeats it, and directive -> value.
    users_by_hand: dict[str, list[str]] = field(default_factory=dict)
    settings_by_hand: dict[str, str] = field(default_factory=dict)


def compare_instance(desired: InstanceFiles, tested: Optional[ServerSettings], running: RunningInstance) -> Difference:
    """Return the settings to change in a running instance, and the reasons for a restart.

    ``tested`` has the settings of a test start. It is None while the new server is not installed.
    """
    current = running.settings
    started = running.started
    difference = Difference()
    difference.switches_tls = current.info.get("cluster_enabled") == "1" and any(
        current.values.get(name, started.config.get(name, default)) != desired.config.get(name, default)
        for name, default in TRANSPORT.items()
    )
    is_same_build = tested is not None and tested.info["redis_build_id"] == current.info["redis_build_id"]
    if not is_same_build or get_program_and_user(desired) != get_program_and_user(started):
        difference.replaces_server = True
        difference.restart_changes.append("program")
    if compare_units(started.unit_text, desired.unit_text):
        difference.restart_changes += _list_unit_changes(desired, started)
    if running.has_new_include:
        difference.restart_changes.append("included-file")

    _compare_directives(desired.config, tested, running, difference)
    if running.has_new_certificate and desired.config.uses_tls and not difference.replaces_server:
        if tested and tested.values and current.values:
            # Setting the same path makes the server load certificate, key and CA again.
            difference.settings["tls-cert-file"] = tested.values["tls-cert-file"]
        else:
            difference.restart_changes.append("certificate")
    if difference.switches_tls and not difference.restart_changes:
        difference.restart_changes.append("TLS")
    if current.users:
        _compare_users(desired, tested, running, difference)
    elif desired.acl_text != started.acl_text:
        difference.restart_changes.append("users")
    is_comparable = not (difference.replaces_server or running.has_new_include)
    difference.settings_by_hand = _find_settings_by_hand(desired.config, tested if is_comparable else None, running)
    return difference


def can_be_tried(name: str) -> bool:
    """Return whether a live setting may come before its file, and differ between the members for a while."""
    is_shared = name.startswith("tls-") or SECRET_DIRECTIVE.fullmatch(name)
    return not (is_shared or name in ("appendonly", "cluster-announce-ip"))


def _list_unit_changes(desired: InstanceFiles, started: InstanceFiles) -> list[str]:
    """Name the settings of the unit that change, so that the plan can tell their effect."""
    after, before = (
        {(setting.name, setting.value) for setting in parse_service(files.unit_text, port=0).settings}
        for files in (desired, started)
    )
    names = {name for name, value in after ^ before if not value.startswith(f"{REVISION}=")} if before else set()
    return sorted(names) or ["unit"]


def _is_same_version(tested: ServerSettings, current: ServerSettings) -> bool:
    """Return whether two servers have the same major and minor version.

    Other versions spell the rights of users differently.
    """
    first, second = (
        (settings.info.get("valkey_version") or settings.info["redis_version"]).split(".")[:2]
        for settings in (tested, current)
    )
    return first == second


def _compare_users(
    desired: InstanceFiles, tested: Optional[ServerSettings], running: RunningInstance, difference: Difference
) -> None:
    """Record in ``difference`` whether the ACL file has to be loaded, and which users were changed by hand."""
    current = running.settings
    loaded_text = running.started.acl_text
    expected = tested.users if tested and _is_same_version(tested, current) else ()
    difference.users_by_hand = find_user_changes(loaded_text, desired.acl_text, current.users, expected)
    default_rules = sort_commands(index_users(current.users)["default"])
    has_other_default = default_rules != sort_commands(index_users(expected or current.users)["default"])
    difference.loads_users = loaded_text != desired.acl_text or has_other_default


def _find_settings_by_hand(
    desired: Config, tested: Optional[ServerSettings], running: RunningInstance
) -> dict[str, str]:
    """Return the directives that the role does not write, and that have another value than a start would give."""
    current = running.settings.values
    managed = {*desired.names, *running.started.config.names, *running.set_since_start, *OVERRIDDEN_DIRECTIVES}
    if tested is None or not tested.values:
        return {
            name: current[name]
            for name, default in _SWITCHES.items()
            if name not in managed and current.get(name, default) != default
        }
    return {
        name: value
        for name, value in current.items()
        if value != tested.values.get(name, value) and name not in managed and name not in tested.immutable
        # The server lowers maxclients by itself, to fit LimitNOFILE.
        if not name.startswith(("tls-", "maxclients", "requirepass"))
    }


def find_storage_changes(desired: Config, before: Config, *, can_enable_aof: bool) -> list[str]:
    """Return the names of the settings whose change makes an instance start without its data.

    A running instance writes its AOF when that is switched on (``can_enable_aof``). A start finds no AOF, and loads
    nothing.
    """
    storage = STORAGE if can_enable_aof else {**STORAGE, "appendonly": ("no", "redis_cluster_appendonly")}
    return [
        label
        for name, (default, label) in storage.items()
        if desired.get(name, default).rstrip("/") != before.get(name, default).rstrip("/")
    ]


def find_obstacles(desired: InstanceFiles, running: RunningInstance, difference: Difference) -> Iterator[str]:
    """Yield why a running instance cannot take a change."""
    current = running.settings
    started = running.started
    before = started.config.renamed_commands
    after = desired.config.renamed_commands
    can_enable_aof = "appendonly" in current.values and after.get("CONFIG") != ""
    for label in find_storage_changes(desired.config, started.config, can_enable_aof=can_enable_aof):
        yield (
            f"{label} cannot change while the instance runs: it would not find its files. "
            "Stop the instances of one machine, move the files, and run again with the new value for that machine "
            "and redis_cluster_allowed_repairs: [start_stopped]"
        )
    used = [int(key[2:]) for key in current.info if re.fullmatch(r"db\d+", key)]
    databases = desired.config.get("databases", "16")
    if used and databases.isdigit() and max(used) >= int(databases):
        yield f"database {max(used)} has keys. Raise databases in redis_cluster_config"
    if current.info.get("cluster_enabled") != "1":
        return
    for command in SHARED_COMMANDS:
        if before.get(command) != after.get(command):
            yield (
                f"{command} needs one name on all instances. To rename it, stop all instances, and run again with "
                "redis_cluster_allowed_repairs: [start_stopped]"
            )
    if difference.switches_tls and not current.values:
        yield "a change of TLS needs CONFIG, which is disabled. Give it a name with rename-command in a run before"
    if difference.switches_tls and difference.replaces_server:
        yield "TLS and the server program cannot change in the same run. Change the program first"
    if not current.users and not parse_acl(started.acl_text).accepts("default", desired.config.get("masterauth")):
        yield (
            "ACL is disabled, so masters learn a new password only at their restart. "
            "Add it to redis_cluster_former_passwords in a run before"
        )


def find_exceeded_limits(
    desired: InstanceFiles, tested: Optional[ServerSettings], running: RunningInstance
) -> Iterator[tuple[str, str]]:
    """Yield the name and a message for each new limit that is below what the instance uses."""
    current = running.settings
    files, files_before = (
        parse_service(unit.unit_text, 0).find("LimitNOFILE").value for unit in (desired, running.started)
    )
    clients = int(current.info["connected_clients"])
    if files.isdigit() and files != files_before and int(files) < clients + _RESERVED_FILES:
        yield "LimitNOFILE", f"LimitNOFILE {files} is too low for the {clients} clients that the instance has now"
    for name, usage in (("maxmemory", "used_memory"), ("maxclients", "connected_clients")):
        limit = int(tested.values.get(name, 0)) if tested else 0
        current_limit = int(current.info.get(name, 0))
        if 0 < limit < int(current.info[usage]) and not 0 < current_limit <= limit:
            yield name, f"{name} {limit} is less than the instance uses now ({current.info[usage]})"


def get_program_and_user(files: InstanceFiles) -> tuple[list[str], str]:
    """Return the program that the unit starts, and the user that runs it."""
    service = parse_service(files.unit_text, port=0)
    return service.find("ExecStart").words[:1], service.find("User").value


def _compare_directives(
    desired: Config, tested: Optional[ServerSettings], running: RunningInstance, difference: Difference
) -> None:
    """Record each changed directive in ``difference``, either for CONFIG SET or as a reason to restart."""
    current = running.settings.values
    started = running.started.config
    values, immutable = (_fit_maxclients(tested.values, running), tested.immutable) if tested else ({}, ())
    for name in dict.fromkeys([*desired.names, *started.names, *running.set_since_start]):
        # The certificate is in use until the restart, also when TLS is switched off.
        is_old_tls_setting = name.startswith("tls-") and not desired.uses_tls
        if (
            name in (*OVERRIDDEN_DIRECTIVES, *TRANSPORT)
            or is_old_tls_setting
            or name not in values
            or name not in current
        ):
            if _list_arguments(desired, name) != _list_arguments(started, name):
                difference.restart_changes.append(name)
        elif values[name] != current[name]:
            if name in immutable:
                difference.restart_changes.append(name)
            elif not difference.replaces_server or name in ("masterauth", "appendonly"):
                difference.settings[name] = values[name]


def _fit_maxclients(values: Mapping[str, str], running: RunningInstance) -> Mapping[str, str]:
    """A start lowers maxclients to fit LimitNOFILE, but CONFIG SET fails. The test start has had another limit."""
    files = parse_service(running.started.unit_text, port=0).find("LimitNOFILE").value
    if not (files.isdigit() and "maxclients" in values):
        return values
    return {**values, "maxclients": str(min(int(values["maxclients"]), int(files) - _RESERVED_FILES))}


def _list_arguments(config: Config, name: str) -> list[tuple[str, ...]]:
    return [directive.arguments for directive in config.find_all(name)]
