# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules over the parsed files of the instances. Pure. They hold for the role's templates and for the user's."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator, Mapping
from typing import Optional

from ....pipeline.errors import group_by_message
from ....pipeline.templates import format_location
from ....pipeline.types import Findings
from ..rules import risks
from ..types import InstanceConfig, NodeConfig, RedisCluster
from . import memory
from .acl import Acl, parse_acl
from .desired import BUS_OFFSET
from .hosts import check_foreign
from .parser import Config, FileError, IncludeReader, parse_config, quote_word
from .unit import Service, parse_milliseconds, parse_service

#: The role sends these commands to all instances under one name.
SHARED_COMMANDS = ("INFO", "DBSIZE", "MIGRATE", "FUNCTION")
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
#: Directive -> the server's default. If members differ in these, a failover changes how the cluster behaves.
SHARED_DEFAULTS = {
    "cluster-node-timeout": "15000",
    "cluster-require-full-coverage": "yes",
    "cluster-allow-reads-when-down": "no",
    "cluster-replica-validity-factor": "10",
    "cluster-preferred-endpoint-type": "ip",
    "appendonly": "no",
    "maxmemory-policy": "noeviction",
}
#: Options of ExecStart that may follow the files. Any other would override redis.conf without being checked.
_START_OPTIONS = ("--supervised", "--daemonize")


def check_configs(cluster: RedisCluster) -> Findings:
    """Apply all rules to the rendered files of all hosts. Included files are checked on the node, by validate."""
    if refusals := check_foreign(cluster):
        return Findings(refusals)
    errors: dict[str, list[str]] = {}
    warnings: dict[str, list[str]] = {}
    configs: dict[str, Config] = {}
    for host, node in cluster.configs.items():
        errors[host] = []
        warnings[host] = []
        by_port = {
            entry["port"]: parse_config(entry["config"]["text"], entry["config"]["path"]) for entry in node["instances"]
        }
        for instance in node["instances"]:
            config = configs[f"{host}:{instance['port']}"] = by_port[instance["port"]]
            errors[host] += check_instance(node, instance) or format_errors(
                instance, check_announcements(config, by_port)
            )
            warnings[host] += format_errors(
                instance, [*find_config_warnings(config), *find_unchecked_announcements(config)]
            )
            warnings[host] += format_errors(
                instance, risks.find_blocked_writes(config, cluster.params[host]["replicas"])
            )
        if not errors[host] and not cluster.params[host]["state"]:
            errors[host] += _check_node_memory(cluster, host)
    if cluster.shared_params["mode"] == "cluster":
        for host, node in cluster.configs.items():
            for instance in node["instances"]:
                config = configs[f"{host}:{instance['port']}"]
                warnings[host] += format_errors(instance, _find_differences(config, *next(iter(configs.items()))))
    messages = group_by_message(errors)
    if not messages and cluster.shared_params["mode"] == "cluster":
        messages += _check_shared_commands(cluster, configs)
        messages += risks.check_loopback_addresses({host: node["address"] for host, node in cluster.configs.items()})
    return Findings(messages, group_by_message(warnings))


def check_instance(
    node: NodeConfig, instance: InstanceConfig, read_include: Optional[IncludeReader] = None
) -> list[str]:
    """Return the errors in the files of one instance, each with file and line."""
    config = parse_config(instance["config"]["text"], instance["config"]["path"], read_include)
    acl = parse_acl(instance["acl"]["text"], instance["acl"]["path"])
    service = parse_service(instance["unit"]["text"], instance["port"], instance["unit"]["path"])
    if config.errors or acl.errors:
        return format_errors(instance, [*config.errors, *acl.errors])
    errors = [
        *check_required_directives(config, instance["required"]),
        *check_includes(config, instance["required"]),
        *check_cluster_member(config, node["address"]),
        *check_renamed_commands(config),
        *check_acl(acl, node["passwords"][0]),
        *check_service(service, node, instance),
        *check_restart_delay(config, service),
        *(risks.check_boot_delay(config, service) if node["enabled"] else ()),
        *risks.check_start_guard(config, service),
        *check_logfile(config, service),
        *check_memory_limit(config, service),
    ]
    return format_errors(instance, errors)


def format_errors(instance: InstanceConfig, errors: Iterable[FileError]) -> list[str]:
    """Return messages that start with file and line. A file that is not rendered is one that the template includes."""
    files = {file["path"]: file for file in (instance["config"], instance["acl"], instance["unit"])}
    return [
        f"{format_location(files[error.path], error.line)}: {error.message}"
        if error.path in files
        else f"{error.path}:{error.line} (included by {instance['config']['template']}): {error.message}"
        for error in errors
    ]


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


def check_cluster_member(config: Config, address: str) -> Iterator[FileError]:
    """Yield an error for each directive that keeps an instance from working in a cluster."""
    if config.get("cluster-enabled") != "yes":
        return
    if config.find("replicaof"):
        yield config.make_error("replicaof", "an instance of a cluster does not start with replicaof. Remove it")
    addresses = config.bind_addresses
    if address not in addresses and all(bound.startswith(("127.", "::1")) for bound in addresses):
        yield config.make_error(
            "bind", f"the other instances cannot reach this one. Add {address} to redis_cluster_bind"
        )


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
        yield _make_rename_error(config, command, f"rename-command {command}: {problem}. {advice}")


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
            "without appendonly, a crashed master must stay down until its replica has taken over. Write "
            f"RestartSec={needed}ms, or let redis_cluster_appendonly and redis_cluster_node_timeout match redis.conf",
        )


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
    except ValueError as error:
        yield config.make_error("maxmemory", f"maxmemory: {error}")
        return
    try:
        limit = memory.parse_unit_limit(memory_max.value, 0)
    except ValueError as error:
        yield FileError(service.path, memory_max.line, f"MemoryMax: {error}")
        return
    if size >= limit > 0:
        message = f"maxmemory {maxmemory} does not fit into redis_cluster_memory_max, which also has to hold buffers"
        yield config.make_error("maxmemory", message)


def find_config_warnings(config: Config) -> Iterator[FileError]:
    """Yield a warning for each setting of redis.conf that risks keys or a failover."""
    includes = config.find_all("include")
    if includes and sum(bool(save.value) and save.line > includes[0].line for save in config.find_all("save")) > 1:
        message = "below an include, Redis 7.0 keeps only the last save line. Write all save points on one line"
        yield config.make_error("save", message)
    if config.get("cluster-enabled") == "yes" and config.get("cluster-allow-replica-migration") != "no":
        yield config.make_error(
            "cluster-allow-replica-migration",
            "a replica may move to a master on its own machine. Write 'cluster-allow-replica-migration no'",
        )
    yield from risks.find_missing_persistence(config)
    yield from risks.find_missing_memory_limit(config)
    yield from risks.find_disabled_failover(config)


def _find_differences(config: Config, first_name: str, first: Config) -> Iterator[FileError]:
    """Yield a warning for each cluster-wide directive that has another value than on the first instance."""
    for name, default in SHARED_DEFAULTS.items():
        value = config.get(name, default)
        first_value = first.get(name, default)
        if value != first_value:
            yield config.make_error(name, f"{name} is {value}, but {first_value} on {first_name}. Make it equal on all")


def _make_rename_error(config: Config, command: str, message: str) -> FileError:
    """Return an error at the ``rename-command`` line of a command."""
    lines = [line for line in config.find_all("rename-command") if line.value.upper().startswith(f"{command} ")]
    return lines[0].make_error(message) if lines else FileError(config.path, 0, message)


def _check_node_memory(cluster: RedisCluster, host: str) -> list[str]:
    """Return an error if the maxmemory of all instances of a host does not fit into its memory."""
    files = [instance["config"] for instance in cluster.configs[host]["instances"]]
    configs = [parse_config(file["text"]) for file in files]
    needed_bytes = sum(memory.parse_size(config.get("maxmemory", "0")) for config in configs)
    available = cluster.states[host]["memory"]
    percent = cluster.params[host]["memory_percent"]
    return [
        f"{format_location(files[0], configs[0].make_error('maxmemory', error).line)}: {error}"
        for error in memory.check_total_memory(available["bytes"], available["source"], percent, needed_bytes)
    ]


def _check_shared_commands(cluster: RedisCluster, configs: Mapping[str, Config]) -> list[str]:
    """Return an error for each command that the role sends to all instances, and that they rename differently."""
    first_name, first = next(iter(configs.items()))
    errors = []
    for host, node in cluster.configs.items():
        for instance in node["instances"]:
            config = configs[f"{host}:{instance['port']}"]
            differing = [
                _make_rename_error(
                    config,
                    command,
                    f"rename-command: {command} has another name than on {first_name}. "
                    f"{', '.join(SHARED_COMMANDS)} need the same names on all instances",
                )
                for command in SHARED_COMMANDS
                if config.renamed_commands.get(command) != first.renamed_commands.get(command)
            ]
            errors += [f"{host}: {message}" for message in format_errors(instance, differing)]
    return errors


def _list_announced_ports(config: Config) -> Iterator[tuple[str, str, str]]:
    """Yield the directive that announces a port, the port on which the instance listens, and the announced one."""
    plain, tls, bus = (config.get(name, "0") for name in ("port", "tls-port", "cluster-port"))
    base = tls if config.get("tls-cluster") == "yes" else plain
    bus = str(int(base) + BUS_OFFSET) if bus == "0" and base.isdigit() else bus
    for kind, port in (("port", plain), ("tls-port", tls), ("bus-port", bus)):
        announced = config.get(f"cluster-announce-{kind}", "0")
        if config.get("cluster-enabled") == "yes" and port != "0":
            yield f"cluster-announce-{kind}", port, port if announced == "0" else announced


def check_announcements(config: Config, by_port: Mapping[int, Config]) -> Iterator[FileError]:
    """Yield an error for each cluster-announce directive that would send clients to the wrong place.

    ``by_port`` has the configurations of all instances of the node.
    """
    for name, port, announced in _list_announced_ports(config):
        others = [
            other_port
            for other_port, other in by_port.items()
            for other_name, *ports in _list_announced_ports(other)
            if announced in ports and (other is not config or other_name != name)
        ]
        if announced != port and others:
            yield config.make_error(
                name, f"{name} {announced} leads to the instance {others[0]}, or to its bus. Remove it, or write {port}"
            )
    if config.get("cluster-preferred-endpoint-type") == "hostname" and not config.get("cluster-announce-hostname"):
        message = "clients would be sent to the host '?'. Set cluster-announce-hostname"
        yield config.make_error("cluster-preferred-endpoint-type", message)


def find_unchecked_announcements(config: Config) -> Iterator[FileError]:
    """Yield a warning for each announcement that depends on the network or on DNS."""
    for name, port, announced in _list_announced_ports(config):
        if announced != port:
            message = f"not checked: {name} works only if the network forwards port {announced} to port {port}"
            yield config.make_error(name, message)
    if config.get("cluster-preferred-endpoint-type") == "hostname":
        message = "not checked: clients must resolve cluster-announce-hostname to the address of this node"
        yield config.make_error("cluster-announce-hostname", message)
