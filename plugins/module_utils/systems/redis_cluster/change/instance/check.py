# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what the role itself relies on in the files of an instance. Pure. It holds for the user's templates, too."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator, Mapping
from typing import Optional

from ...config import memory
from ...config.acl import Acl, parse_acl
from ...config.directives import SHARED_COMMANDS
from ...config.parser import Config, FileError, IncludeReader, parse_config, quote_word
from ...config.unit import Service, parse_service
from ...rules.files import check_boot_delay, check_restart_delay
from ...types import InstanceConfig, NodeConfig
from ..planned import locate_rendered

#: Instances send these commands to each other, or every client library does.
PROTOCOL_COMMANDS = "AUTH PING SELECT MULTI EXEC SET GET DEL CLUSTER ASKING PSYNC REPLCONF RESTORE-ASKING".split()
#: Directive -> the server's default. Unless the role requires another value, it relies on this one.
_RELIED_ON_DEFAULTS = {
    "cluster-enabled": "no",
    "cluster-config-file": "nodes.conf",
    "tls-port": "0",
    "tls-cluster": "no",
    "tls-replication": "no",
    "masteruser": "",
    "requirepass": "",
}
#: Directive -> the server's default. The plan depends on these, and it sees only the template, not included files.
_NOT_FROM_INCLUDES = {
    "bind": "* -::*",
    "maxmemory": "0",
    "appendonly": "no",
    "dbfilename": "dump.rdb",
    "appendfilename": "appendonly.aof",
    "appenddirname": "appendonlydir",
    "cluster-announce-port": "0",
    "cluster-announce-tls-port": "0",
    "cluster-announce-bus-port": "0",
}
_PATH_DIRECTIVES = ("dir", "aclfile", "unixsocket")
#: Options of ExecStart that may follow the files. Any other would override redis.conf without being checked.
_START_OPTIONS = ("--supervised", "--daemonize")


def check_instance(
    node: NodeConfig, instance: InstanceConfig, read_include: Optional[IncludeReader] = None
) -> list[str]:
    """Return the errors in the files of one instance, each with file and line."""
    config = parse_config(instance["config"]["text"], instance["config"]["path"], read_include)
    acl = parse_acl(instance["acl"]["text"], instance["acl"]["path"])
    service = parse_service(instance["unit"]["text"], instance["port"], instance["unit"]["path"])
    if config.errors or acl.errors:
        # The rule config-invalid reports them. What a line that cannot be read has set is not known.
        return []
    errors = [
        *check_required_directives(config, instance["required"]),
        *check_includes(config, instance["required"]),
        *check_renamed_commands(config),
        *check_acl(acl, node["passwords"][0]),
        *check_service(service, node, instance),
        *check_start_guard(config, service),
        *check_logfile(config, service),
        *check_memory_limit(config, service),
    ]
    # The role's wait at boot depends on nodes.conf, so it needs both delays. See the rule restarts-without-data.
    if not any(check_boot_delay(config, service)):
        errors += check_restart_delay(config, service)
    return format_errors(instance, errors)


def format_errors(instance: InstanceConfig, errors: Iterable[FileError]) -> list[str]:
    """Return messages that start with file and line."""
    return [f"{locate_rendered(instance, error.path, error.line)}: {error.message}" for error in errors]


def check_required_directives(config: Config, required: Mapping[str, str]) -> Iterator[FileError]:
    """Yield an error for each directive that does not have the value on which the role relies."""
    for name, required_value in required.items():
        value = config.get(name)
        if (posixpath.normpath(value) if name in _PATH_DIRECTIVES else value) == required_value:
            continue
        problem = "has another value than the role relies on" if config.find(name) else "is missing"
        argument = (
            "{{ computed.password | to_json(ensure_ascii=false) }}"
            if name == "masterauth"
            else quote_word(required_value)
        )
        yield config.make_error(name, f"{name} {problem}. Write '{name} {argument}'")
    for name, default in _RELIED_ON_DEFAULTS.items():
        if name not in required and config.get(name, default) != default:
            yield config.make_error(name, f"{name} does not fit the role's variables. Remove it")
    for directive in config.find_all("user"):
        yield directive.make_error("users belong into the ACL file. Move this line there")


def check_includes(config: Config, required: Mapping[str, str]) -> Iterator[FileError]:
    """Yield an error for each included directive that decides where an instance or its data is found."""
    for name in (*required, *_NOT_FROM_INCLUDES):
        directive = config.find(name)
        if directive and directive.path != config.path and config.get(name) != _NOT_FROM_INCLUDES.get(name):
            yield directive.make_error(f"{name} must not come from an included file. Set it below the include")
    for directive in config.find_all("rename-command"):
        if directive.path != config.path:
            yield directive.make_error("rename-command must not come from an included file. Move it into the template")


def check_renamed_commands(config: Config) -> Iterator[FileError]:
    """Yield an error for each command that is needed, and renamed or disabled."""
    for command, name in config.renamed_commands.items():
        advice = f"To keep it from an application, add -{command.lower()} to its rules in redis_cluster_users"
        if command in PROTOCOL_COMMANDS:
            problem = "instances and client libraries need this command under its own name"
        elif command in SHARED_COMMANDS and not name:
            problem = "the role needs this command. It may be renamed, but not disabled"
        else:
            continue
        yield make_rename_error(config, command, f"rename-command {command}: {problem}. {advice}")


def check_acl(acl: Acl, password: str) -> Iterator[FileError]:
    """Yield an error if the role and the replicas cannot log in as ``default``, or if a user needs no password."""
    default = acl.find("default")
    if default is None or not acl.accepts("default", password):
        yield FileError(
            acl.path,
            default.line if default else 0,
            "the user default must accept the password of the cluster. "
            "Write 'user default on #{{ computed.password | hash(\"sha256\") }} ~* &* +@all'",
        )
    elif not (default.has_all_commands and default.has_all_keys):
        yield FileError(
            acl.path, default.line, "the role and the replicas log in as default. End its rules with ~* &* +@all"
        )
    for user in acl.users:
        if user.is_on and user.needs_no_password and (password or user is not default):
            yield FileError(acl.path, user.line, f"the user {user.name} needs no password. Replace nopass with one")


def check_service(service: Service, node: NodeConfig, instance: InstanceConfig) -> Iterator[FileError]:
    """Yield an error for each setting of the unit that differs from what the role relies on."""
    start = service.find("ExecStart")
    user = service.find("User")
    own_file = f"{instance['required']['dir']}/redis.conf"
    command = [node["server"]["binary"], own_file, "--include", instance["config"]["path"]]
    options = [word for word in start.words[len(command) :] if word.startswith("--")]
    if start.words[: len(command)] != command or not set(options) <= set(_START_OPTIONS):
        yield FileError(
            service.path,
            start.line,
            f"ExecStart must be '{' '.join(command)}', with no other options than {' and '.join(_START_OPTIONS)}. "
            "For another program, set redis_cluster_binary",
        )
    if user.value != node["server"]["user"]:
        message = f"User must be {node['server']['user']}. For another user, set redis_cluster_service_user"
        yield FileError(service.path, user.line, message)
    runtime_dir = posixpath.dirname(instance["required"]["unixsocket"])
    if runtime_dir not in [
        f"/run/{word}" for setting in service.find_all("RuntimeDirectory") for word in setting.words
    ]:
        yield FileError(service.path, 0, f"RuntimeDirectory={runtime_dir.removeprefix('/run/')} is missing. Add it")
    commands = " ".join(setting.value for setting in service.find_all("ExecStartPre"))
    for copy in (f"{runtime_dir}/known.{kind}" for kind in ("conf", "acl", "service")):
        if copy not in commands:
            message = (
                f"no ExecStartPre writes {copy}, so the role cannot see what runs. Copy it from the role's template"
            )
            yield FileError(service.path, 0, message)


def check_logfile(config: Config, service: Service) -> Iterator[FileError]:
    """Yield an error if the unit does not let the server write its log. The server would not start."""
    if not config.get("logfile") or service.find("ProtectSystem").value != "strict":
        return
    path = posixpath.normpath(posixpath.join(config.get("dir"), config.get("logfile")))
    writable = [
        posixpath.join(base, word.lstrip("-+")).rstrip("/") + "/"
        for name, base in (("ReadWritePaths", "/"), ("LogsDirectory", "/var/log"), ("RuntimeDirectory", "/run"))
        for setting in service.find_all(name)
        for word in setting.words
    ]
    if not path.startswith((*writable, "/dev/null")):
        yield config.make_error(
            "logfile",
            f'the unit does not let the server write {path}. Write logfile "" to log to the journal, or add '
            "LogsDirectory= to redis_cluster_unit_extra",
        )


def check_memory_limit(config: Config, service: Service) -> Iterator[FileError]:
    """Yield an error if ``maxmemory`` is not below an absolute ``MemoryMax``."""
    maxmemory = config.get("maxmemory", "0")
    memory_max = service.find("MemoryMax")
    try:
        size = memory.parse_size(maxmemory)
    except ValueError:  # config-invalid reports it
        return
    try:
        limit = memory.parse_unit_limit(memory_max.value, 0)
    except ValueError as error:
        yield FileError(service.path, memory_max.line, f"MemoryMax: {error}")
        return
    if size >= limit > 0:
        message = f"maxmemory {maxmemory} does not fit into redis_cluster_memory_max, which also has to hold buffers"
        yield config.make_error("maxmemory", message)


def check_start_guard(config: Config, service: Service) -> Iterator[FileError]:
    """Yield an error if systemd would start a member whose data is gone. Its replica would copy that."""
    for name, event in (("ExecStartPre", "start"), ("ExecStopPost", "stop")):
        is_guarded = any(f"/guard.py {event} " in setting.value for setting in service.find_all(name))
        if config.get("cluster-enabled") == "yes" and not is_guarded:
            message = f"no {name} runs guard.py, so a start at boot can lose keys. Copy it from the role's template"
            yield FileError(service.path, 0, message)


def make_rename_error(config: Config, command: str, message: str) -> FileError:
    """Return an error at the ``rename-command`` line of a command."""
    lines = [line for line in config.find_all("rename-command") if line.value.upper().startswith(f"{command} ")]
    return lines[0].make_error(message) if lines else FileError(config.path, 0, message)
