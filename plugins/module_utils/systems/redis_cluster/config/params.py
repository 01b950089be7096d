# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the variables of one host. What can be seen in the rendered files is checked by the rules."""

from __future__ import annotations

import ipaddress
import posixpath
import re
from collections.abc import Iterator
from typing import TypedDict

from ....pipeline.errors import ErrorMessage, check_unique, name_character, raise_errors
from ....pipeline.inventory.members import check_members
from ....pipeline.types import HostInput, select_keys
from ....pipeline.variables.controller import check_lasting, check_writable
from ..types import Distribution, Layout, Params, Source
from . import memory
from .arguments import has_open_quotes
from .backups import list_backups
from .desired import BUS_OFFSET, MAX_PORT

#: variable without ``redis_cluster_`` -> the directives that it sets. The empty name has those without a variable.
MANAGED_DIRECTIVES = {
    "instances": "port cluster-port",
    "tls_enabled": "tls-port tls-cluster tls-replication",
    "tls_cert_file": "tls-cert-file",
    "tls_key_file": "tls-key-file",
    "tls_ca_file": "tls-ca-cert-file",
    "tls_client_auth": "tls-auth-clients",
    "require_full_coverage": "cluster-require-full-coverage",
    "bind": "bind",
    "protected_mode": "protected-mode",
    "data_dir": "dir cluster-config-file",
    "users": "aclfile user",
    "password": "requirepass masterauth masteruser primaryauth primaryuser",
    "mode": "cluster-enabled",
    "node_timeout": "cluster-node-timeout",
    "address": "cluster-announce-ip",
    "appendonly": "appendonly",
    "append_fsync": "appendfsync",
    "save_points": "save",
    "maxmemory": "maxmemory",
    "maxmemory_policy": "maxmemory-policy",
    "": "unixsocket daemonize supervised pidfile logfile include",
}
#: The server does not slow down guessing, and answers about a hundred thousand attempts a second.
MIN_PASSWORD_LENGTH = 16
MIN_DISTINCT_CHARACTERS = 8

_LISTS = "members absent_members leaving failed_nodes allowed_repairs packages former_passwords".split()
_DIRECTORIES = ("config_dir", "data_dir", "runtime_dir", "unit_dir")


class _Instance(TypedDict, total=False):
    port: int
    maxmemory: str
    config: dict[str, object]


class _User(TypedDict, total=False):
    name: str
    #: as YAML has read them, so possibly numbers
    passwords: list[object]
    password_hashes: list[str]
    rules: str
    enabled: bool


class _Variables(TypedDict):
    """The variables that this module checks."""

    state: str
    members: list[str]
    mode: str
    instances: list[_Instance]
    leaving: list[str]
    failed_nodes: list[str]
    address: str
    source: Source
    config: dict[str, object]
    maxmemory: str
    memory_max: str
    password: object
    users: list[_User]
    tls_enabled: bool
    tls_cert_file: str
    tls_key_file: str
    tls_ca_file: str
    tls_port_offset: int
    keep_clear_port: bool
    runtime_dir: str
    service_name: str


def parse_params(host_input: HostInput) -> Params:
    """Return the checked variables of one host. Raises ValidationError with all errors."""
    variables = {"state": "", "restore_replaces": False, **host_input.variables}
    variables.update({name: [entry for entry in variables[name] or () if entry] for name in _LISTS})
    variables.update({name: posixpath.normpath(variables[name]) for name in _DIRECTORIES})
    distribution = variables["distribution"] = variables["__redis_cluster_distribution"]
    variables["packages"] = variables["packages"] or distribution["packages"][variables["flavour"]]

    errors = check_members("redis_cluster", host_input)
    if not (variables["packages"] or variables["source"]):
        errors.append(_describe_missing_server(variables["flavour"], distribution))
    checked = select_keys(_Variables, variables)
    for check in (
        _check_network,
        _check_directives,
        _check_sizes,
        _check_passwords,
        _check_users,
        _check_related_variables,
    ):
        errors += check(checked)
    password = str(variables["password"] or "")
    # Whether a weak password is refused depends on the other members. See ``choose_passwords``.
    weak = []
    if password and password.isprintable():
        weak = check_password_strength("redis_cluster_password", password)
    errors = [error for error in errors if error not in weak]
    raise_errors(errors)

    ports = [instance["port"] for instance in variables["instances"]]
    leaving_ports = [port for port in ports if f"{variables['host']}:{port}" in variables["leaving"]]
    request = host_input.request
    # Ansible would take a relative path as one in the collection.
    backup_dir = request.backup and posixpath.abspath(posixpath.expanduser(request.backup))
    if backup_dir and request.verb == "backup":
        raise_errors(check_lasting("ha_backup", backup_dir) or check_writable("ha_backup", backup_dir))
    is_restore = bool(backup_dir) and request.verb == "restore"
    derived = {
        "backup_dir": backup_dir,
        "backups": list_backups(backup_dir, host_input.read_local_file) if is_restore else [],
        "stored_rotation": host_input.read_node_file(f"{variables['config_dir']}/rotation").decode().split("\n")[:-1],
        "instances": [instance for instance in variables["instances"] if instance["port"] not in leaving_ports],
        "leaving_ports": leaving_ports,
        "layout": select_keys(Layout, variables),
        "password": password,
        "password_errors": weak,
        "is_existing": bool(variables["replace_config"] or variables.get("is_verifying") or request.verb == "backup"),
        "sysctl": {name: str(value) for name, value in variables["sysctl"].items()},
        "user_passwords": [str(password) for user in variables["users"] for password in user.get("passwords", ())],
        "stored_password": host_input.read_node_file(f"{variables['config_dir']}/password").decode().rstrip("\n"),
        "warnings": weak,
    }
    return select_keys(Params, {**variables, **derived})


def get_client_port(params: Params, port: int) -> int:
    """Return the port on which the role and the other members reach an instance."""
    return port + params["tls_port_offset"] if params["tls_enabled"] else port


def check_password_strength(password_name: str, password: str) -> list[str]:
    """Return an error if a password is easy to guess. The message does not show the password."""
    if len(password) < MIN_PASSWORD_LENGTH:
        return [
            f"{password_name} has {len(password)} characters, it needs {MIN_PASSWORD_LENGTH}. Choose a longer password"
        ]
    if len(set(password)) < MIN_DISTINCT_CHARACTERS:
        return [
            f"{password_name} has only {len(set(password))} different characters, it needs "
            f"{MIN_DISTINCT_CHARACTERS}. Choose a random password"
        ]
    if re.search(r"[\x00-\x1f\x7f]", password):
        return [f"{password_name} has a line break or a control character. Remove it"]
    return []


def _check_network(variables: _Variables) -> Iterator[str]:
    """Yield the errors in ports and addresses."""
    offsets = [*{0, variables["tls_port_offset"] if variables["tls_enabled"] else 0}]
    if variables["mode"] == "cluster":
        offsets.append(BUS_OFFSET)
    ports = [instance["port"] + offset for instance in variables["instances"] for offset in offsets]
    where = f"redis_cluster_instances, with TLS ports and bus ports (port + {BUS_OFFSET})"
    yield from check_unique(where, ports)
    yield from (f"{where}: {port} is not a port. Use 1 to {MAX_PORT}" for port in ports if not 0 < port <= MAX_PORT)
    if not ports:
        yield ErrorMessage("redis_cluster_instances is empty. List at least one port", "missing")
    try:
        ipaddress.ip_address(variables["address"])
    except ValueError:
        yield ErrorMessage(f"redis_cluster_address must be an IP address, not {variables['address']!r}", "wrong-format")
    for name in variables["leaving"]:
        host, _colon, port = name.rpartition(":")
        if host not in variables["members"] or not port.isdigit():
            yield ErrorMessage(f"redis_cluster_leaving: {name} is not HOST:PORT of a member", "wrong-format")
    for name in variables["failed_nodes"]:
        if not re.fullmatch(r"([\d.]+|[\da-f:]*:[\da-f]*):\d+", name):
            yield ErrorMessage(f"redis_cluster_failed_nodes: {name} is not ADDRESS:PORT", "wrong-format")


def _check_directives(variables: _Variables) -> Iterator[str]:
    """Yield an error for each extra directive that the role sets itself, or whose name is invalid."""
    for directives in (variables["config"], *(instance.get("config", {}) for instance in variables["instances"])):
        for variable, names in MANAGED_DIRECTIVES.items():
            advice = f"Use redis_cluster_{variable}" if variable else "Remove it"
            for name in sorted(set(names.split()) & set(directives)):
                yield ErrorMessage(f"redis_cluster_config: {name} is set by the role. {advice}", "conflict")
        for name, value in directives.items():
            if any(has_open_quotes(name, entry) for entry in (value if isinstance(value, list) else [value])):
                yield (
                    ErrorMessage(
                        f"redis_cluster_config: {name} contains a ' or \" that encloses no argument. "
                        "Put that argument into the other kind of quotes",
                        "wrong-format",
                    )
                )
            if not re.fullmatch(r"[a-z][a-z0-9_.-]*", name):
                yield ErrorMessage(
                    f"redis_cluster_config: invalid directive name {name!r}: use lower-case letters, digits and '-'",
                    "wrong-format",
                )


def _check_sizes(variables: _Variables) -> Iterator[str]:
    try:
        memory.parse_unit_limit(variables["memory_max"], 0)
    except ValueError as error:
        yield ErrorMessage(f"redis_cluster_memory_max: {error}", "wrong-format")
    for instance in variables["instances"]:
        try:
            memory.parse_size(instance.get("maxmemory") or variables["maxmemory"] or "0")
        except ValueError as error:
            yield f"invalid maxmemory of port {instance['port']}: {error}"


def _list_passwords(variables: _Variables) -> Iterator[tuple[str, object]]:
    """Yield (name for a message, password as YAML has read it)."""
    if variables["password"]:
        yield "redis_cluster_password", variables["password"]
    for user in variables["users"]:
        yield from ((f"the password of user {user['name']}", password) for password in user.get("passwords", ()))


def _check_passwords(variables: _Variables) -> Iterator[str]:
    for password_name, password in _list_passwords(variables):
        if isinstance(password, (str, int)):
            yield from check_password_strength(password_name, str(password))
        else:
            yield ErrorMessage(f"{password_name} is not text. Put it in quotes", "wrong-type")


def _check_users(variables: _Variables) -> Iterator[str]:
    for user in variables["users"]:
        where = f"redis_cluster_users: user {user['name']}"
        hashes = user.get("password_hashes", ())
        if user["name"] == "default":
            yield ErrorMessage(f"{where} is set by redis_cluster_password. Choose another name", "conflict")
        if not re.fullmatch(r"[A-Za-z0-9_.@-]+", user["name"]):
            character = name_character("[^A-Za-z0-9_.@-]", user["name"])
            yield ErrorMessage(
                f"redis_cluster_users: invalid name {user['name']!r}{character}: use letters, digits and _ . @ -",
                "wrong-format",
            )
        if re.search(r"(?i)(^|\s)([><#!]|(nopass|resetpass|on|off)(\s|$))", user.get("rules", "")):
            yield ErrorMessage(
                f"{where}: rules must not set passwords, on or off. Use the keys passwords and enabled", "conflict"
            )
        if not all(re.fullmatch(r"[0-9a-f]{64}", password_hash) for password_hash in hashes):
            yield ErrorMessage(
                f"{where}: invalid password hash. Write the SHA-256 as 64 hexadecimal digits", "wrong-format"
            )
        if user.get("enabled", True) and not hashes and not user.get("passwords"):
            yield ErrorMessage(f"{where} has no password. Set passwords or password_hashes", "missing")


def _check_related_variables(variables: _Variables) -> Iterator[str]:
    """Yield the errors in the variables for TLS, source build, unit and operation, such as one that needs another."""
    if variables["tls_enabled"]:
        files = {"cert": variables["tls_cert_file"], "key": variables["tls_key_file"], "ca": variables["tls_ca_file"]}
        missing = [kind for kind, path in files.items() if not path]
        yield from (f"redis_cluster_tls_{kind}_file is empty, but TLS needs it. Set it" for kind in missing)
        if variables["keep_clear_port"] and not variables["tls_port_offset"]:
            yield ErrorMessage(
                "redis_cluster_keep_clear_port: TLS needs a port of its own then. Set redis_cluster_tls_port_offset",
                "conflict",
            )
    if variables["source"] and not all(variables["source"].get(key) for key in ("url", "checksum", "version")):
        yield ErrorMessage("redis_cluster_source needs url, checksum and version", "missing")
    if not variables["runtime_dir"].startswith("/run/"):
        yield ErrorMessage(
            "redis_cluster_runtime_dir must be below /run, because systemd creates it there", "wrong-format"
        )
    if not re.fullmatch(r"[A-Za-z0-9_.-]+", variables["service_name"]):
        yield ErrorMessage(
            "redis_cluster_service_name: invalid unit name: use letters, digits and _ . -", "wrong-format"
        )
    if variables["state"] and variables["mode"] != "cluster":
        yield ErrorMessage("redis_cluster_mode is standalone, but this playbook is for a cluster", "conflict")


def _describe_missing_server(flavour: str, distribution: Distribution) -> str:
    others = [f"Set redis_cluster_flavour: {name}. Or " for name, names in distribution["packages"].items() if names]
    return (
        f"redis_cluster_flavour: this distribution has no package of {flavour} 7.0 or newer. {''.join(others)}"
        f"{'set' if others else 'Set'} redis_cluster_source, or add a repository that has it "
        "and set redis_cluster_packages"
    )
