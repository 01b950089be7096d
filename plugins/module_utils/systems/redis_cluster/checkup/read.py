# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the members of this node for the check-up and for adopt. Changes nothing."""

from __future__ import annotations

import contextlib
import glob
import os
import re
from collections.abc import Mapping
from typing import TypedDict

from ....checkup.node import Node
from ....checkup.types import Member
from ....host import systemd
from ....host.files import read_text
from ....host.memory import read_memory_limit
from ....host.mounts import is_in_memory
from ....host.process import HostError
from .. import risks
from ..acl import parse_acl
from ..instance.adoption import SECRET_DIRECTIVE, find_obstacles, read_former_settings, read_user
from ..instance.found import FoundInstance, find_instances
from ..instance.own_dir import list_new_paths
from ..memory import parse_size
from ..parser import Config
from ..replies import parse_fields, parse_nodes
from ..resp import CommandError
from ..rules import SHARED_DEFAULTS, check_cluster_member, check_restart_delay
from ..unit import parse_service

#: the directives that the rules judge -> the server's default
DEFAULTS = {
    **SHARED_DEFAULTS,
    "save": "3600 1 300 100 60 10000",
    "maxmemory": "0",
    "min-replicas-to-write": "0",
    "cluster-replica-no-failover": "no",
}
_INFO = re.compile(r"master_(link_status|replid2?)|rdb_last_bgsave_status|aof_last_write_status|used_memory")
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
    #: where its keys are copied to, or ''
    new_dir: str


def read_members(node: Node) -> list[Member[Details]]:
    """Return the instances that are in a cluster."""
    members = [_read_member(node, instance) for instance in find_instances(node).values()]
    # One that has left its cluster, or has never joined one, serves no client.
    return [member for member in members if len(member.keys) > 1 or member.is_serving or member.not_checked]


def _read_member(node: Node, instance: FoundInstance) -> Member[Details]:
    config = instance.config
    for _user, password in instance.list_logins():
        node.hide(password)
    details = Details(
        nodes="",
        info={},
        settings={},
        locations={_get_name(line.name): f"{line.path}:{line.line}" for line in config.directives if line.path},
        unsaved={},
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
    try:
        if instance.pid:
            _ask_instance(node, instance, member)
    except (CommandError, OSError) as error:
        member.not_checked.append(f"the instance cannot be asked: {error}")
    lines = parse_nodes(details["nodes"]) or instance.read_nodes()
    member.keys = [line.id for line in lines]
    member.peers = {
        line.host: instance.nodes_path for line in lines if line.host and not line.host.startswith(("127.", "::1"))
    }
    errors = list(config.errors)
    for myself in (line for line in lines if line.is_myself):
        member.role = "replica" if myself.is_replica else f"master of {len(myself.slots)} slots"
        member.is_serving = bool(myself.slots) and details["info"].get("cluster_state") == "ok"
        member.ports = [f"tcp/{port}" for port in (myself.port, myself.bus_port) if port]
        errors += check_cluster_member(config, myself.host) if myself.host else ()
    member.config_errors = [
        f"{error.path}:{error.line}: {error.message}".replace("redis_cluster_", "") for error in errors
    ]
    names = [name for name in config.tls_file_directives if "cert" in name and config.uses_tls]
    member.certificates = [os.path.join(config.get("dir"), config.get(name)) for name in names]
    return member


def _ask_instance(node: Node, instance: FoundInstance, member: Member[Details]) -> None:
    details, written = member.details, list_written(instance.config)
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
    details["settings"] = {name: values[name] for name in DEFAULTS}
    member.shared = {name: node.digest(values[name]) for name in SHARED_DEFAULTS}
    member.shared["the password"] = node.hide(client.credentials.password)
    user, password = values.get("masteruser") or "default", values["masterauth"]
    if isinstance(users, CommandError):  # before version 6
        is_accepted = password == client.credentials.password
    else:
        is_accepted = parse_acl("\n".join(users)).accepts(user, password) or not (
            password or client.credentials.password
        )
    if not is_accepted:
        details["login_error"] = f"masterauth is {f'no password of the user {user}' if password else 'not set'}"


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
        is_different = (name in DEFAULTS or {value, current} == {"yes", "no"}) and current != value.lower()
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
    service = parse_service(node.run(["systemctl", "cat", instance.unit])[1], instance.port)
    if not any(risks.check_boot_delay(instance.config, service)):
        return ""
    if any(check_restart_delay(instance.config, service)):
        return f"has Restart={service.find('Restart').value}"
    return "starts at boot" if systemd.starts_at_boot(node.run, instance.unit) else ""


def _find_backup_jobs(directory: str) -> list[str]:
    hint = re.compile(rf"(?im)^[^#\n]*(redis|valkey|\.rdb|borg|restic|rsnapshot|duplicity|{re.escape(directory)}\b)")
    return [path for pattern in _JOB_FILES for path in glob.glob(pattern) if hint.search(f"{path}\n{read_text(path)}")]


def read_export(node: Node, member: Member[Details]) -> Export:
    """Return the settings and the secrets of an instance. Raises HostError, OSError."""
    instance = find_instances(node)[int(member.instance)]
    if not instance.is_foreign:
        raise HostError("the role redis_cluster manages this instance already")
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
        user=read_user(instance),
        unit=dict(systemd.read_unit(node.run, instance.unit, "LimitNOFILE", "MemoryMax")) if instance.unit else {},
        new_dir=list_new_paths(instance).get("dir", ""),
    )
