# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the members of this node for the check-up and for adopt. Changes nothing."""

from __future__ import annotations

import contextlib
import glob
import os
import re
import time
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import TypedDict

from ....catalogue.facts import Member
from ....checkup.grouping import limit_keys
from ....host import systemd
from ....host.accounts import Account, acting_as
from ....host.claims import check_plain_paths
from ....host.files import read_text
from ....host.inspection import Node
from ....host.memory import read_memory_limit
from ....host.mounts import is_in_memory
from ....host.process import HostError
from ....host.process_table import describe_stopped_unit
from ..change.instance.adoption import SECRET_DIRECTIVE, find_obstacles, read_former_settings
from ..change.instance.separate_dir import list_new_paths
from ..config.acl import index_users, parse_acl
from ..config.memory import parse_size
from ..config.parser import Config, FileError
from ..config.replies import NodeLine, parse_fields, parse_nodes
from ..config.requirements import SHARED_DEFAULTS, check_cluster_member, check_restart_delay
from ..config.unit import parse_service
from ..rules import risks
from ..rules.exposure import list_exposures, list_running_exposures
from .found import FoundInstance, list_instances, list_linked
from .local import read_saved_nodes
from .next_start import find_bad_lines, find_bad_paths, find_bad_state
from .resp import CommandError

#: the directives that the rules judge -> the server's default
DEFAULTS = {
    **SHARED_DEFAULTS,
    "save": "3600 1 300 100 60 10000",
    "maxmemory": "0",
    "min-replicas-to-write": "0",
    "cluster-replica-no-failover": "no",
}
_INFO = re.compile(r"master_(link_status|replid2?)|rdb_last_bgsave_status|aof_last_write_status|used_memory")
_UNIT_DIRS = {"RuntimeDirectory": "/run/", "LogsDirectory": "/var/log/", "StateDirectory": "/var/lib/"}
_JOB_FILES = (
    "/etc/crontab",
    "/etc/cron.*/*",
    "/var/spool/cron/*",
    "/var/spool/cron/crontabs/*",
    "/etc/systemd/system/*.timer",
)


class Details(TypedDict):
    """One instance."""

    #: the reply to CLUSTER NODES, or '' if it does not answer; and some fields of INFO and CLUSTER INFO
    nodes: str
    info: dict[str, str]
    #: ``DEFAULTS`` as they run; and ``FILE:LINE`` of each directive
    settings: dict[str, str]
    locations: dict[str, str]
    #: directive -> how the running value differs from the file
    unsaved: dict[str, str]
    #: [location, message] of what would end its next start; and what is not known of that start
    start_errors: list[list[str]]
    start_doubts: list[str]
    #: why it could not log in at a master with its own users, or ''
    login_error: str
    #: the setting of its unit that starts it before a replica has taken over, or ''
    early_start: str
    is_in_memory: bool
    #: the file that it loads at a start, if another instance writes it, too; or ''
    shared_file: str
    node_memory: int
    #: the cron jobs and timers that may copy its data
    backup_jobs: list[str]


class Export(TypedDict):
    """What adopt needs of one instance. Contains secrets."""

    obstacles: list[str]
    #: its files as one text, and the replies to CONFIG GET and ACL LIST
    config: str
    values: dict[str, str]
    users: list[str]
    password: str
    binary: str
    user: str
    unit: dict[str, str]
    #: the names of the settings in the files of its unit
    unit_settings: list[str]
    #: where its keys are copied to, or ''
    new_dir: str


def read_members(node: Node) -> list[Member[Details]]:
    """Return the instances that are in a cluster."""
    members = []
    for instance in list_instances(node):
        read = partial(_read_member, node, instance)
        members.append(node.examine(instance.running or describe_stopped_unit(instance.unit, instance.account), read))
    return [member for member in members if member]


def _read_member(node: Node, instance: FoundInstance) -> Member[Details] | None:
    config = instance.config
    for _user, password in instance.list_logins():
        node.hide(password)
    details = Details(
        nodes="",
        info={},
        settings={},
        locations={_get_name(line.name): f"{line.path}:{line.line}" for line in config.directives if line.path},
        unsaved={},
        start_errors=[],
        start_doubts=[],
        login_error="",
        early_start=_find_early_start(node, instance),
        is_in_memory=is_in_memory(config.get("dir")),
        shared_file=instance.data_path if instance.shares_files else "",
        node_memory=read_memory_limit(read_text).bytes,
        backup_jobs=_find_backup_jobs(config.get("dir")),
    )
    member = Member(
        details, [], instance=str(instance.port), pid=instance.pid, units=[instance.unit] if instance.unit else []
    )
    # The files tell of the bus, also if the instance cannot be asked for its users.
    with contextlib.suppress(ValueError):
        member.exposures = list_exposures(config, parse_acl(""))
    try:
        if instance.pid:
            _ask_instance(node, instance, member)
    except (CommandError, OSError) as error:
        member.not_checked.append(f"the instance cannot be asked: {error}")
    _add_path_errors(node, instance, details, find_bad_paths(instance.config, instance.pid) if instance.pid else ())
    lines = parse_nodes(details["nodes"]) or instance.read_nodes() or read_open_nodes(instance.pid, instance.account)
    if (details["nodes"] or not instance.is_proven) and not any(line.is_myself for line in lines):
        raise HostError("; ".join([*member.not_checked, "nothing shows that it is a member of a cluster"]))
    member.keys = _list_keys(instance, lines)
    member.peers = {
        line.host: instance.nodes_path for line in lines if line.host and not line.host.startswith(("127.", "::1"))
    }
    errors = list(config.errors)
    for myself in lines:
        if myself.is_myself:
            member.role = "replica" if myself.is_replica else f"master of {len(myself.slots)} slots"
            member.is_serving = bool(myself.slots) and details["info"].get("cluster_state") == "ok"
            member.ports = [f"tcp/{port}" for port in (myself.port, myself.bus_port) if port]
            errors += check_cluster_member(config, myself.host) if myself.host else ()
    member.config_errors = [
        f"{error.path}:{error.line}: {error.message}".replace("redis_cluster_", "") for error in errors
    ]
    names = [name for name in config.tls_file_directives if "cert" in name and config.uses_tls]
    member.certificates = list(filter(instance.can_read, (config.resolve(config.get(name)) for name in names)))
    # One that has left its cluster, or has never joined one, serves no client.
    return member if len(lines) > 1 or member.is_serving or member.not_checked else None


def _list_keys(instance: FoundInstance, lines: Sequence[NodeLine]) -> list[str]:
    """A user's process joins the members of another account only if these have a link to its bus port."""
    keys = limit_keys([line.id for line in lines], instance.account.name, is_proven=instance.is_proven)
    if instance.pid:
        for line in lines:
            for address in list_linked([line]):
                if instance.is_proven or (line.is_myself and address in instance.endpoints):
                    host = os.uname().nodename if address.startswith(("127.", "::1")) else ""
                    keys.append(f"{line.id} at {address} {host}")
    return keys


def read_open_nodes(pid: int, account: Account) -> Sequence[NodeLine]:
    """Return the members in the file that a server keeps locked. That needs neither its redis.conf nor a login."""
    for link in glob.glob(f"/proc/{pid}/fd/*"):
        with contextlib.suppress(OSError):
            path = os.readlink(link).removesuffix(" (deleted)")
            with acting_as(account):
                if path.endswith(".conf") and (lines := read_saved_nodes(*os.path.split(path))):
                    return lines
    return ()


def _read_unit_text(node: Node, instance: FoundInstance) -> str:
    return node.run(["systemctl", "cat", instance.unit])[1] if instance.unit else ""


def _locate(error: FileError) -> list[str]:
    return [f"{error.path}:{error.line}" if error.line else error.path, error.message]


def _add_path_errors(node: Node, instance: FoundInstance, details: Details, errors: Iterable[FileError]) -> None:
    for error in errors:
        unit = _read_unit_text(node, instance)
        is_made = any(f"\n{setting}=" in unit and parent in error.message for setting, parent in _UNIT_DIRS.items())
        if is_made or re.search(r"(?m)^ExecStartPre=(?!\S*sleep )|^SourcePath=", unit):
            details["start_doubts"].append(f"{error.message}, but {instance.unit} may repair that")
        else:
            details["start_errors"].append(_locate(error))


def _check_lines(instance: FoundInstance, details: Details, info: Mapping[str, str]) -> None:
    config = instance.config
    started_at = time.time() - int(info["uptime_in_seconds"]) + 1
    paths = {line.path for line in config.directives if line.path}
    changed = sorted(path for path in paths if os.stat(path).st_ctime > started_at)
    if changed and instance.is_foreign:
        details["start_doubts"].append(f"{changed[0]} has changed since the start, and only a start tests all values")
    # An older server does not tell all directives. A newer one tells the hidden ones only by name.
    if changed and int(info["redis_version"].partition(".")[0]) >= 7:
        with contextlib.suppress(CommandError), instance.connect() as client:
            pairs = client.call("CONFIG", "GET", *config.names)
            details["start_errors"] += map(_locate, find_bad_lines(config, changed, dict(zip(pairs[::2], pairs[1::2]))))


def describe_users(lines: Sequence[str], version: str) -> dict[str, str]:
    """Return what has to be equal on all members, from the reply to ACL LIST. Each version spells rights its way."""
    users = index_users(lines)
    return {
        "the names of the users in ACL LIST": " ".join(sorted(users)),
        **{
            f"the user {name} in ACL LIST of version {version}": " ".join(sorted(set(rules) - {"sanitize-payload"}))
            for name, rules in users.items()
        },
    }


def find_unsaved_users(config: Config, acl_text: str, lines: Sequence[str]) -> dict[str, str]:
    """Return the logins that the next start would change. ``lines`` is the reply to ACL LIST."""
    texts = ([*(f"user {line.value}" for line in config.find_all("user")), acl_text], lines)
    written, running = (
        {own.name: (own.is_on, own.needs_no_password, own.password_hashes) for own in parse_acl("\n".join(text)).users}
        for text in texts
    )
    changes = {name: "is in no file, and is gone" for name in running if name not in ("default", *written)}
    for name, login in written.items():
        if login != running.get(name):
            changes[name] = "has another login" if name in running else "exists only"
    return {f"user {name}": f"the user {name} {text} after a restart" for name, text in changes.items()}


def _ask_instance(node: Node, instance: FoundInstance, member: Member[Details]) -> None:
    details = member.details
    written = list_written(instance.config)
    with instance.connect() as client:
        info = parse_fields(client.call("INFO"))
        state = parse_fields(client.call("CLUSTER", "INFO"))["cluster_state"]
        details["nodes"] = client.call("CLUSTER", "NODES")
        pairs, users = client.pipeline([["CONFIG", "GET", "*"], ["ACL", "LIST"]])
    member.version = info.get("valkey_version") or info["redis_version"]
    details["info"] = {"cluster_state": state, **{name: value for name, value in info.items() if _INFO.fullmatch(name)}}
    values = dict(written)
    if isinstance(pairs, CommandError):
        member.not_checked.append("CONFIG GET is refused, so the files were judged in place of the running settings")
    else:
        values.update(zip(map(_get_name, pairs[::2]), pairs[1::2]))
    if instance.config_path:
        details["unsaved"] = find_unsaved(written, values)
    else:
        member.not_checked.append("its redis.conf was not found")
    details["settings"] = {name: str(values[name]) for name in DEFAULTS}
    member.shared = {name: node.digest(values[name]) for name in SHARED_DEFAULTS}
    member.shared["the password"] = node.hide(client.credentials.password)
    user = values.get("masteruser") or "default"
    password = values["masterauth"]
    if isinstance(users, CommandError):  # before version 6
        is_accepted = password == client.credentials.password
        users = [] if client.credentials.password else ["user default on nopass"]
    else:
        member.shared.update({name: node.digest(text) for name, text in describe_users(users, member.version).items()})
        if instance.config_path:
            acl_text = instance.read_acl(values.get("aclfile", ""))
            details["unsaved"].update(find_unsaved_users(instance.config, acl_text, users))
        is_accepted = parse_acl("\n".join(users)).accepts(user, password) or not (
            password or client.credentials.password
        )
    member.exposures = list_running_exposures(instance.config.extend(values), users, info["redis_version"])
    if not is_accepted:
        details["login_error"] = f"masterauth is {f'no password of the user {user}' if password else 'not set'}"
    _check_lines(instance, details, info)
    if nodes_path := instance.config.resolve(values.get("cluster-config-file", "")):
        _add_path_errors(node, instance, details, find_bad_state(nodes_path, instance.data_path, instance.pid))


def list_written(config: Config) -> dict[str, str]:
    """Return the settings that the next start would give, as far as they are in the files or in ``DEFAULTS``."""
    return {**DEFAULTS, "masterauth": "", **{_get_name(line.name): config.get(line.name) for line in config.directives}}


def find_unsaved(written: Mapping[str, str], running: Mapping[str, str]) -> dict[str, str]:
    """Return the differences. The server spells other values than switches and sizes in its own way."""
    differences = {}
    for name, value in written.items():
        current = running.get(name, value)
        if SECRET_DIRECTIVE.fullmatch(name):
            if current != value:
                differences[name] = f"{name} is not that of its file"
            continue
        is_choice = current in ("yes", "no") or name in ("appendfsync", "loglevel", "repl-diskless-load")
        is_different = (name in DEFAULTS or is_choice) and current != value.lower()
        with contextlib.suppress(ValueError):
            is_different = parse_size(current) != parse_size(value) and name not in ("maxclients", "databases")
        if bool(current) != bool(value) if name == "save" else is_different:
            differences[name] = f"{name} is {current!r}, and {value!r} after a restart"
    return differences


def _get_name(directive: str) -> str:
    return directive.replace("slave", "replica")


def _find_early_start(node: Node, instance: FoundInstance) -> str:
    if not instance.unit:
        return ""
    service = parse_service(_read_unit_text(node, instance), instance.port)
    if not any(risks.check_boot_delay(instance.config, service)):
        return ""
    if any(check_restart_delay(instance.config, service)):
        return f"has Restart={service.find('Restart').value}"
    return "starts at boot" if systemd.starts_at_boot(node.run, instance.unit) else ""


def _find_backup_jobs(directory: str) -> list[str]:
    hint = re.compile(rf"(?im)^[^#\n]*(redis|valkey|\.rdb|borg|restic|rsnapshot|duplicity|{re.escape(directory)}\b)")
    jobs = []
    for path in (path for pattern in _JOB_FILES for path in glob.glob(pattern)):
        with contextlib.suppress(OSError):  # A user's crontab can be too large to read.
            if hint.search(f"{path}\n{read_text(path)}"):
                jobs.append(path)
    return jobs


def read_export(node: Node, member: Member[Details]) -> Export:
    """Return the settings and the secrets of an instance. Raises HostError, OSError."""
    for instance in list_instances(node):
        if instance.running and instance.pid == member.pid:
            return node.examine_or_raise(instance.running, partial(_read_export, node, instance))
    raise HostError(f"the instance at port {member.instance} does not run. Start it")


def _read_export(node: Node, instance: FoundInstance) -> Export:
    if not instance.is_foreign:
        raise HostError("the role redis_cluster manages this instance already")
    check_plain_paths([instance.program])
    try:
        settings, password = read_former_settings(instance)
    except CommandError as error:
        raise HostError(f"the role needs a login with all rights: {error}") from None
    config = instance.config
    config = config.extend({name: config.resolve(config.get(name)) for name in config.tls_file_directives})
    return Export(
        obstacles=list(find_obstacles(node.run, instance, settings)),
        config="\n".join(directive.format() for directive in config.directives),
        values=dict(settings.values),
        users=list(settings.users),
        password=password,
        binary=instance.program,
        user=instance.account.name,
        unit=dict(systemd.read_unit(node.run, instance.unit, "LimitNOFILE", "MemoryMax")) if instance.unit else {},
        unit_settings=re.findall(r"(?m)^(\w+) *=", _read_unit_text(node, instance)),
        new_dir=list_new_paths(instance).get("dir", ""),
    )
