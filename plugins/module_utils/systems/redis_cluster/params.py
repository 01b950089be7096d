# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the variables of one host: what can be found wrong with them without knowing any other host."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping
from typing import Any

from ..common.cluster import Told, membership
from ..common.refusal import Refused, twice
from .instance import acl, config, memory
from .instance.compare import SHARED_COMMANDS

#: variable without ``redis_cluster_`` -> the directives that it sets; the empty name has those without a variable
RESERVED = {
    "instances": "port cluster-port",
    "is_tls_enabled": "tls-port tls-cluster tls-replication",
    "tls_cert_file": "tls-cert-file",
    "tls_key_file": "tls-key-file",
    "tls_ca_file": "tls-ca-cert-file",
    "tls_client_auth": "tls-auth-clients",
    "requires_full_coverage": "cluster-require-full-coverage",
    "bind": "bind",
    "is_protected": "protected-mode",
    "data_dir": "dir cluster-config-file",
    "users": "aclfile user",
    "password": "requirepass masterauth masteruser primaryauth primaryuser",
    "mode": "cluster-enabled",
    "node_timeout": "cluster-node-timeout",
    "address": "cluster-announce-ip",
    "is_append_only": "appendonly",
    "append_fsync": "appendfsync",
    "save_points": "save",
    "maxmemory": "maxmemory",
    "maxmemory_policy": "maxmemory-policy",
    "": "unixsocket daemonize supervised pidfile logfile include",
}
#: instances send these to each other, or every client library does
PROTOCOL = "AUTH PING SELECT MULTI EXEC SET GET DEL CLUSTER ASKING PSYNC REPLCONF RESTORE-ASKING"
#: The command line makes text of a list, which Ansible's own check accepts.
LISTS = ("members", "absent_members", "leaving", "dead", "allow", "bind", "packages", "save_points", "targets")
LAST_PORT = 65535


def request(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the request of one host: the role's variables without ``redis_cluster_``. Raises Refused.

    ``instances`` and ``ports`` have the instances that stay, ``retired`` the ports of those that leave.
    """
    wanted = {"goal": "", "targets": [], "target_role": "master", **variables}
    for name in LISTS:
        entries = wanted[name] if isinstance(wanted[name], list) else str(wanted[name] or "").split(",")
        wanted[name] = [str(entry) for entry in entries if entry]
    wanted.update({name: str(wanted[name]).rstrip("/") for name in ("config_dir", "data_dir")})
    wanted["password"], wanted["former_passwords"] = wanted["password"] or "", _listed(wanted["former_passwords"])
    wanted["users"] = [{**user, "passwords": _listed(user.get("passwords"))} for user in wanted["users"]]
    wanted["instances"] = [{**one, "port": int(one["port"])} for one in wanted["instances"]]
    wanted["open_offset"] = int(wanted["tls_port_offset"])
    wanted["tls_port_offset"] = wanted["open_offset"] if wanted["is_tls_enabled"] else 0
    refusals = membership("redis_cluster", wanted)
    refusals += [sentence for check in (_network, _directives, _memory, _secrets, _parts) for sentence in check(wanted)]
    if refusals:
        raise Refused(*dict.fromkeys(refusals))
    kept = [one for one in wanted["instances"] if f"{wanted['host']}:{one['port']}" not in wanted["leaving"]]
    return {
        **wanted,
        "instances": kept,
        "ports": [one["port"] for one in kept],
        "retired": [one["port"] for one in wanted["instances"] if one not in kept],
        "warnings": [
            f"{where} is a number, and its digits are used. Put it in quotes: YAML changes a number that begins with 0"
            for where, password in _passwords(wanted)
            if isinstance(password, int)
        ],
    }


def _listed(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value] if value else []


def _network(wanted: Told) -> Iterator[str]:
    offsets = {0, wanted["tls_port_offset"]}
    bus = [config.BUS_OFFSET] if wanted["mode"] == "cluster" else []
    ports = [one["port"] + offset for one in wanted["instances"] for offset in (*offsets, *bus)]
    where = f"redis_cluster_instances, with TLS ports and bus ports (port + {config.BUS_OFFSET})"
    yield from twice(where, ports)
    yield from (f"{where}: {port} is not a port" for port in ports if not 0 < port <= LAST_PORT)
    if not ports:
        yield "redis_cluster_instances is empty"
    try:
        ipaddress.ip_address(str(wanted["address"]))
    except ValueError:
        yield f"redis_cluster_address must be an IP address, not {wanted['address']!r}"
    if all(address.lstrip("-").startswith(("127.", "::1")) for address in wanted["bind"]) and (
        bus and wanted["address"] not in wanted["bind"]
    ):
        yield f"redis_cluster_bind: the other instances cannot reach this one. Add {wanted['address']}"
    for name in wanted["leaving"]:
        host, _colon, port = str(name).rpartition(":")
        if host not in wanted["members"] or not port.isdigit():
            yield f"redis_cluster_leaving: {name} is not HOST:PORT of a member"
    for name in wanted["dead"]:
        if not re.fullmatch(r"([\d.]+|[\da-f:]*:[\da-f]*):\d+", name):
            yield f"redis_cluster_dead: {name} is not ADDRESS:PORT"


def _directives(wanted: Told) -> Iterator[str]:
    for free in (wanted["config"], *(one.get("config") or {} for one in wanted["instances"])):
        for variable, keys in RESERVED.items():
            instead = f"Use redis_cluster_{variable}" if variable else "Remove it"
            for key in sorted(set(keys.split()) & set(free)):
                yield f"redis_cluster_config: {key} is set by the role. {instead}"
        if wanted["mode"] == "cluster" and {"replicaof", "slaveof"} & set(free):
            yield "redis_cluster_config: an instance of a cluster does not start with replicaof. Remove it"
        try:
            commands = config.renamed(config.rendered(free))
        except Refused as error:
            yield f"redis_cluster_config: {error}"
            continue
        for command, name in commands.items():
            where = f"redis_cluster_config: rename-command {command}"
            instead = f"To keep it from an application, add -{command.lower()} to its rules in redis_cluster_users"
            if command in PROTOCOL.split():
                yield f"{where}: instances and client libraries need this command under its own name. {instead}"
            elif command in SHARED_COMMANDS and not name:
                yield f"{where}: the role needs this command. It may have another name, but not none. {instead}"


def _memory(wanted: Told) -> Iterator[str]:
    where = "redis_cluster_memory_max"
    try:
        limit = memory.unit_limit(str(wanted["memory_max"]), 0)
        for one in wanted["instances"]:
            where, text = f"maxmemory of port {one['port']}", str(one.get("maxmemory") or wanted["maxmemory"] or 0)
            if memory.size(text) >= limit > 0:
                yield f"{where}: {text} does not fit into redis_cluster_memory_max, which also has to hold buffers"
    except ValueError as error:
        yield f"{where}: {error}"


def _passwords(wanted: Told) -> list[tuple[str, Any]]:
    found = [("redis_cluster_password", wanted["password"])] if wanted["password"] else []
    return found + [
        (f"the password of user {one['name']}", text) for one in wanted["users"] for text in one["passwords"]
    ]


def _secrets(wanted: Told) -> Iterator[str]:
    for where, password in _passwords(wanted):
        if isinstance(password, (str, int)):
            yield from acl.weakness(where, str(password))
        else:
            yield f"{where} is not text. Put it in quotes"
    try:
        acl.rendered("-", [], wanted["users"])
    except Refused as error:
        yield f"redis_cluster_users: {error}"


def _parts(wanted: Told) -> Iterator[str]:
    """Variables that need other variables."""
    if wanted["is_tls_enabled"]:
        empty = [kind for kind in ("cert", "key", "ca") if not wanted[f"tls_{kind}_file"]]
        yield from (f"redis_cluster_tls_{kind}_file is empty, but TLS needs it" for kind in empty)
        if wanted["keep_clear_port"] and not wanted["tls_port_offset"]:
            yield "redis_cluster_keep_clear_port: TLS needs a port of its own then. Set redis_cluster_tls_port_offset"
    if wanted["source"] and not all(wanted["source"].get(key) for key in ("url", "checksum", "version")):
        yield "redis_cluster_source needs url, checksum and version"
    if wanted["goal"] == "failover" and not wanted["targets"]:
        yield "Name the instance: -e instance=HOST:PORT"
    if wanted["goal"] not in ("", "verify") and wanted["mode"] != "cluster":
        yield "redis_cluster_mode is standalone, but this playbook is for a cluster"
