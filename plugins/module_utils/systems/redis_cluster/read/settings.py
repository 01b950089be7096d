# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the part files of an instance, and compares its files with the settings that it runs."""

from __future__ import annotations

import contextlib
import glob
import os
import re
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Optional

from ....catalogue.finding import Finding
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.memory import read_memory_limit
from ....host.mounts import is_in_memory
from ..config.acl import parse_acl
from ..config.directives import DEFAULTS, NO_FAILOVER, SECRET_DIRECTIVE
from ..config.hold import omit_hold
from ..config.memory import parse_size
from ..config.parser import Config, FileError, normalize_name
from ..config.unit import parse_service
from ..rules.exposure import list_exposures, list_running_exposures
from ..rules.files import convert_error, describe_files, describe_users, judge_files
from ..types import InstanceState
from .aof import has_damaged_aof
from .local import LocalInstance, has_acl
from .next_start import find_bad_lines, find_bad_paths, find_bad_state
from .resp import Client, CommandError

#: the settings by which a unit makes directories -> their parent, without /var
_UNIT_DIRS = {"RuntimeDirectory": "/run/", "LogsDirectory": "/log/", "StateDirectory": "/lib/"}
_JOB_FILES = (
    "/etc/crontab",
    "/etc/cron.*/*",
    "/var/spool/cron/*",
    "/var/spool/cron/crontabs/*",
    "/etc/systemd/system/*.timer",
)


@dataclass
class RunningSettings:
    """What an instance has answered. Contains secrets."""

    info: Mapping[str, str]
    password: str
    #: the replies to CONFIG GET and ACL LIST; empty if they are refused
    values: dict[str, str] = field(default_factory=dict)
    users: Sequence[str] = ()
    #: of its files: those that have changed since its start, and the lines in them that would end the next one
    changed_files: Sequence[str] = ()
    bad_lines: Sequence[FileError] = ()
    has_damaged_aof: bool = False


def ask_settings(client: Client, local: LocalInstance, info: Mapping[str, str]) -> RunningSettings:
    """Ask an instance for what is compared with its files. Raises CommandError, OSError."""
    config = local.config
    settings = RunningSettings(info, client.credentials.password)
    started_at = time.time() - int(info["uptime_in_seconds"]) + 1
    paths = {line.path for line in config.directives if line.path}
    settings.changed_files = sorted(path for path in paths if os.stat(path).st_ctime > started_at)
    if client.credentials.renamed.get("CONFIG") != "":
        with contextlib.suppress(CommandError):
            pairs = client.call("CONFIG", "GET", "*")
            settings.values = omit_hold(dict(zip(map(normalize_name, pairs[::2]), pairs[1::2])))
            # An older server does not tell all directives. A newer one tells the hidden ones only by name.
            if settings.changed_files and int(info["redis_version"].partition(".")[0]) >= 7:
                pairs = client.call("CONFIG", "GET", *config.names)
                named = dict(zip(pairs[::2], pairs[1::2]))
                settings.bad_lines = list(find_bad_lines(config, settings.changed_files, named))
    if has_acl(client, info):
        with contextlib.suppress(CommandError):
            settings.users = client.call("ACL", "LIST")
    settings.has_damaged_aof = has_damaged_aof(client, local.started.config.get("dir"))
    return settings


def add_files(node: Inspector, local: LocalInstance, state: InstanceState, running: Optional[RunningSettings]) -> None:
    """Add the part files to the state of an instance, with its findings. Raises OSError."""
    config = local.config
    values = {**list_written(config), **running.values} if running else {}
    unsaved = find_unsaved(list_written(config), values)
    files = describe_files(config, _locate, {name: values[name] for name in unsaved})
    files["node_memory"] = read_memory_limit(read_text).bytes
    files["certificates"] = list(filter(local.can_read, files["certificates"]))
    acl_text = local.read_acl(values.get("aclfile", config.get("aclfile")))
    # The files tell of the bus, also if the instance cannot be asked for its users.
    with contextlib.suppress(ValueError):
        files["exposures"] = list_exposures(config, parse_acl("" if local.is_foreign else acl_text))
    if not local.is_foreign:
        # What an operator has switched in one instance stays so, and is reported as such.
        files["logins"] = describe_users(acl_text.splitlines(), node.digest)
    has_aof = config.get("appendonly") == "yes"
    service = parse_service("" if has_aof else local.read_unit_text(node.run), local.port, local.unit)
    address = next((line["host"] for line in state["shard"] if line["id"] == state["id"]), "")
    starts_at_boot = not has_aof and local.starts_at_boot(node.run)
    judged = judge_files(config, service, _locate, address, starts_at_boot=starts_at_boot)
    files["findings"] = [finding.to_data() for finding in judged]
    state["files"] = files
    findings = list(_check_data_files(local, files["locations"].get("dir", "")))
    if running:
        files["client"] = _format_client(local, running)
        users = running.users or _guess_users(local, running, acl_text)
        files["exposures"] = list_running_exposures(config.extend(values), users, running.info["redis_version"])
        if local.is_foreign:
            files["logins"] = {"password": node.hide(running.password)}
        if local.is_foreign and running.users:
            files["logins"].update(describe_users(users, node.digest, state["server"].partition(" ")[2]))
        if state["starts_drained"]:
            unsaved.pop(NO_FAILOVER, None)
        findings += _judge_running(local, running, users, files["locations"].get("masterauth", "CONFIG GET masterauth"))
        findings += _judge_unsaved(local, running, unsaved, acl_text)
        state["not_checked"] += _list_gaps(local, running)
    if state["pid"]:
        findings += _judge_next_start(node, local, state, running)
    state["findings"] += [finding.to_data() for finding in findings]


def _locate(path: str, line: int) -> str:
    return f"{path}:{line}" if line else path


def _guess_users(local: LocalInstance, running: RunningSettings, acl_text: str) -> list[str]:
    """The server has no ACL before version 6, and the command can be disabled."""
    if not local.is_foreign:
        return acl_text.splitlines()
    return [] if running.password else ["user default on nopass"]


def _format_client(local: LocalInstance, running: RunningSettings) -> str:
    """Return a command that takes one of Redis, and also works after sudo. The packages of Valkey have no redis-cli."""
    program = "valkey-cli" if running.info.get("server_name") == "valkey" else "redis-cli"
    if local.is_foreign:
        return f"{program} -p {local.port}{' --askpass' if running.password else ''}"
    socket = local.config.get("unixsocket")
    # The file that it runs with is a copy in its data directory.
    password = f"$(cat {os.path.dirname(local.config.get('aclfile'))}/password)"
    return f"""sh -c 'REDISCLI_AUTH={password} {program} -s {socket} "$@"' -"""


def _list_gaps(local: LocalInstance, running: RunningSettings) -> Iterator[str]:
    if not running.values:
        yield "CONFIG GET is refused, so the files were judged in place of the running settings"
    if not local.config_path:
        yield "its redis.conf was not found"
    if running.changed_files and local.is_foreign:
        yield f"{running.changed_files[0]} has changed since the start, and only a start tests all values"


def _check_data_files(local: LocalInstance, location: str) -> Iterator[Finding]:
    port = str(local.port)
    if is_in_memory(local.config.get("dir")):
        yield Finding("", "its dir is in RAM", location, port, rule="no-persistence", remedy="Keep dir on a disk")
    if local.shares_files:
        yield Finding("", f"another instance writes {local.data_path}, too", location, port, rule="data-files-shared")


def _judge_running(
    local: LocalInstance, running: RunningSettings, users: Sequence[str], location: str
) -> Iterator[Finding]:
    port = str(local.port)
    user = running.values.get("masteruser", local.config.get("masteruser")) or "default"
    password = running.values.get("masterauth", local.config.get("masterauth"))
    is_accepted = parse_acl("\n".join(users)).accepts(user, password) if users else password == running.password
    if not is_accepted and (password or running.password):
        text = f"masterauth is no password of the user {user}" if password else "masterauth is not set"
        yield Finding("", text, location, port, critical_hosts=(), rule="masterauth-wrong")
    if running.has_damaged_aof:
        command = f"{_format_client(local, running)} bgrewriteaof"
        yield Finding("", "its AOF was damaged while the disk was full", "", port, command=command, rule="aof-damaged")
    if running.users:
        yield from check_logins(local.started.acl_text, running.users)


def check_logins(loaded_text: str, current: Sequence[str]) -> Iterator[Finding]:
    """Yield the users of the ACL file that cannot log in. An operator may lock one out as a whole on purpose."""
    running = parse_acl("\n".join(current))
    for user in parse_acl(loaded_text).users:
        if not user.is_on:
            continue
        actual = running.find(user.name)
        if actual is None or not actual.is_on:
            text = f"clients cannot log in as {user.name}: it was {'switched off' if actual else 'deleted'} by hand"
            remedy = "To undo it, send ACL LOAD"
            yield Finding("", text, "ACL LIST", user.name, rule="user-locked-out", level="medium", remedy=remedy)
        elif not actual.needs_no_password and user.password_hashes - actual.password_hashes:
            text = f"clients cannot log in as {user.name} with a declared password: it was removed by hand"
            yield Finding("", text, "ACL LIST", user.name, rule="user-locked-out")


def _judge_unsaved(
    local: LocalInstance, running: RunningSettings, unsaved: Mapping[str, str], acl_text: str
) -> Iterator[Finding]:
    if not local.config_path:
        return
    for name, text in unsaved.items():
        line = local.config.find(name)
        location = _locate(line.path, line.line) if line and line.path else f"CONFIG GET {name}"
        finding = Finding("", text, location, name, rule="settings-not-saved")
        if name == "appendonly" and running.values[name] == "no":
            remedy = (
                "After a restart it would load an old AOF, and a replica would copy that. Do not restart it. Send "
                "CONFIG SET appendonly yes, or run the playbook redis_cluster"
            )
            finding = replace(finding, level="high", stake="failover", critical_hosts=(), remedy=remedy)
        yield finding
    if running.users:
        for subject, text in find_unsaved_users(local.config, acl_text, running.users).items():
            yield Finding("", text, "ACL LIST", subject, rule="settings-not-saved")


def _judge_next_start(
    node: Inspector, local: LocalInstance, state: InstanceState, running: Optional[RunningSettings]
) -> list[Finding]:
    """What the unit may repair before a start is added to what was not checked."""
    errors = list(running.bad_lines) if running else []
    path_errors = list(find_bad_paths(local.config, state["pid"]))
    if running and state["id"] and (nodes_path := local.config.resolve(running.values.get("cluster-config-file", ""))):
        path_errors += find_bad_state(nodes_path, local.data_path, state["pid"])
    unit = local.read_unit_text(node.run) if path_errors else ""
    made_dirs = tuple(parent for setting, parent in _UNIT_DIRS.items() if f"\n{setting}=" in unit)
    for error in path_errors:
        if error.target.removeprefix("/var").startswith(made_dirs) or re.search(
            r"(?m)^ExecStartPre=(?!\S*sleep )|^SourcePath=", unit
        ):
            state["not_checked"].append(f"{error.message}, but {local.unit} may repair that")
        else:
            errors.append(error)
    return [convert_error("next-start-fails", error, _locate) for error in errors]


def list_written(config: Config) -> dict[str, str]:
    """Return the settings that the next start would give, as far as they are in the files or in ``DEFAULTS``."""
    return {**DEFAULTS, "masterauth": "", **{line.name: config.get(line.name) for line in config.directives}}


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


def find_unsaved_users(config: Config, acl_text: str, lines: Sequence[str]) -> dict[str, str]:
    """Return the logins that the next start would change. ``lines`` is the reply to ACL LIST."""
    texts = ([*(f"user {line.value}" for line in config.find_all("user")), acl_text], lines)
    written, running = (
        {
            user.name: (user.is_on, user.needs_no_password, user.password_hashes)
            for user in parse_acl("\n".join(text)).users
        }
        for text in texts
    )
    changes = {name: "is in no file, and is gone" for name in running if name not in ("default", *written)}
    for name, login in written.items():
        if login != running.get(name):
            changes[name] = "has another login" if name in running else "exists only"
    return {f"user:{name}": f"the user {name} {text} after a restart" for name, text in changes.items()}


def find_backup_jobs(directory: str) -> list[str]:
    """Return the cron jobs and timers that may copy the data in a directory."""
    hint = re.compile(rf"(?im)^[^#\n]*(redis|valkey|\.rdb|borg|restic|rsnapshot|duplicity|{re.escape(directory)}\b)")
    jobs = []
    for path in (path for pattern in _JOB_FILES for path in glob.glob(pattern)):
        with contextlib.suppress(OSError):  # A user's crontab can be too large to read.
            if hint.search(f"{path}\n{read_text(path)}"):
                jobs.append(path)
    return jobs
