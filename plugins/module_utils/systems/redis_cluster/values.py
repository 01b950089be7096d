# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the wanted files of every instance, and the declaration of the cluster, before any node is touched."""

from __future__ import annotations

import re
import secrets
import time
from typing import Any

from ..common.cluster import Cluster, Told
from ..common.refusal import Refused
from ..common.revision import revised
from .arguments import declaration_of
from .declare import DeclarationError
from .instance import acl, config, memory
from .instance.compare import SHARED_COMMANDS

#: what all members have to agree on
SHARED = ("mode", "is_tls_enabled", "keep_clear_port", "password", "replicas", "masters", "anti_affinity")
#: what the node has to know of the request
PASSED = ("address", "ports", "config_dir", "is_enabled", "allow_unsafe_change", "goal", "targets", "target_role")


def draft(cluster: Cluster) -> dict[str, dict[str, Any]]:
    """Return node -> the arguments of its modules. Raises Refused.

    ``instances`` is for redis_instance, ``connection`` for all modules that ask the cluster, ``expected`` for health.
    """
    refusals = [
        f"redis_cluster_{name} differs between the members. Set it for the whole group"
        for name in SHARED
        if len({str(request[name]) for request in cluster.requests.values()}) > 1
    ]
    if refusals:
        raise Refused(*refusals)
    password, date = _password(cluster), time.strftime("%Y%m%dT%H%M%S")
    nodes = [node for member in cluster.members for node in _nodes(cluster, member)]
    is_broken = any(not one["is_linked"] for state in cluster.states.values() for one in state["instances"].values())
    drafts: dict[str, dict[str, Any]] = {}
    for host, request in cluster.requests.items():
        state = cluster.states[host]
        texts = files(request, password, state["memory"]["bytes"])
        beside = {
            **_beside(request, state),
            "leaving": _leaving(cluster, request),
            "way_back": f"{request['data_dir']}/before-{date}",
            # The playbooks of day two leave the instances alone, unless a repair needs them.
            "compares": not request["goal"] or (request["goal"] == "present" and is_broken),
            "previews": host == next(iter(cluster.requests)) and request["mode"] == "cluster",
        }
        connection = _connection(request, nodes)
        expected = {**connection, "ports": request["ports"], "write_test": True}
        drafts[host] = {
            "instances": {"draft": beside, "secrets": texts},
            "connection": connection,
            # after a failover a run moves no master, so only verify fails for a machine with most of them
            "expected": {**expected, "minds_majority": request["goal"] == "verify"},
        }
    _check(cluster, drafts)
    return drafts


def _check(cluster: Cluster, drafts: Told) -> None:
    names, refusals = set(), []
    for host, request in cluster.requests.items():
        texts = [drafts[host]["instances"]["secrets"][f"{port}.conf"] for port in request["ports"]]
        commands = [drafts[host]["connection"]["renamed"], *map(config.renamed, texts)]
        names |= {tuple(map(one.get, SHARED_COMMANDS)) for one in commands}
        total, has = sum(memory.size(config.last(text, "maxmemory")) for text in texts), cluster.states[host]["memory"]
        short = memory.shortage(has["bytes"], has["source"], float(request["memory_percent"]), total)
        refusals += [f"{host}: {sentence}" for sentence in short if not request["goal"]]
        # here and not in the plan: the role node changes the firewall between the two
        refusals += [
            f"{host}: TLS runs on port {one['tls_port']}, which the firewall would close before the switch. Keep "
            "redis_cluster_tls_port_offset as it was. To move TLS to another port, keep this one open "
            "yourself and set redis_cluster_allow_unsafe_change=true"
            for port, one in cluster.states[host]["instances"].items()
            if one.get("tls_port", 0) not in (0, int(port), int(port) + request["open_offset"])
            and not request["allow_unsafe_change"]
        ]
    first = next(iter(drafts.values()))
    if first["connection"]["nodes"]:
        if len(names) > 1:
            refusals.append(f"rename-command: {', '.join(SHARED_COMMANDS)} need the same names on all instances")
        try:
            declaration_of({**first["connection"], **first["instances"]["draft"]})
        except DeclarationError as error:
            refusals += [f"redis_cluster_instances: {reason}" for reason in error.reasons]
    if refusals:
        raise Refused(*refusals)


def _password(cluster: Cluster) -> str:
    """The one that is given, else the one that the members have, else a new one."""
    request = next(iter(cluster.requests.values()))
    found = {text.rstrip("\n") for one in cluster.requests.values() for text in one["found"].values()} - {""}
    if len(found) > 1 and not request["password"]:
        raise Refused(
            f"The members have {len(found)} different passwords in {request['config_dir']}/password. "
            "Set redis_cluster_password, and put the others into redis_cluster_former_passwords"
        )
    return str(request["password"] or next(iter(found), "") or secrets.token_urlsafe(24))


def _nodes(cluster: Cluster, member: str) -> list[dict[str, Any]]:
    """The instances of a member as the module redis_cluster takes them. Of an absent one the inventory tells."""
    first = next(iter(cluster.requests.values()))
    if first["mode"] != "cluster":
        return []
    told = cluster.requests.get(member) or cluster.inventory.get(member, {})
    address = told.get("address") or told.get("ansible_host")
    if not address:
        raise Refused(f"Ansible cannot read the address of {member}, which is down. Set redis_cluster_address for it")
    return [
        {
            "name": f"{member}:{one['port']}",
            "host": address,
            "port": int(one["port"]) + cluster.requests.get(member, first)["tls_port_offset"],
            "machine": str(one.get("machine") or told.get("machine") or member),
            "is_down": member not in cluster.requests,
            **{key: one[key] for key in ("weight", "role") if one.get(key) is not None},
        }
        for one in told.get("instances", first["instances"])
    ]


def _leaving(cluster: Cluster, request: Told) -> list[str]:
    hosts = cluster.requests.values()
    retired = [f"{one['address']}:{port + one['tls_port_offset']}" for one in hosts for port in one["retired"]]
    return [*retired, *request["dead"]]


def _connection(request: Told, nodes: list[dict[str, Any]]) -> dict[str, Any]:
    tls = {f"{kind}_file": request[f"tls_{kind}_file"] for kind in ("ca", "cert", "key")}
    return {
        "nodes": nodes,
        "masters": int(request["masters"]) or None,
        "replicas": int(request["replicas"]),
        "anti_affinity": request["anti_affinity"],
        "password_file": f"{request['config_dir']}/password",
        "tls": tls if request["is_tls_enabled"] else None,
        "renamed": config.renamed(config.rendered(request["config"])),
        "timeout": float(request["settle_timeout"]),
    }


def _beside(request: Told, state: Told) -> dict[str, Any]:
    """The server and what else a node needs. The first of the request's files is the unit."""
    flavour, is_debian = request["flavour"], state["os_family"] == "Debian"
    usual = [f"{flavour}-server", f"{flavour}-tools"] if is_debian else [flavour]
    packages = [] if request["source"] else request["packages"] or usual
    version = str(request["source"].get("version") or request["version"])
    unit, *others = request["files"]
    return {
        **{name: request[name] for name in (*PASSED, "allow")},
        "user": flavour,
        "binary": re.findall(r"(?m)^ExecStart=(\S+)", unit["content"])[0],
        "version": version,
        "package": next(iter(packages), ""),
        "packages": [f"{name}{'=' if is_debian else '-'}{version}" if version else name for name in packages],
        "own_unit": f"{usual[0]}.service",
        "unit": revised(unit["content"]),
        "files": others,
    }


def files(request: Told, password: str, memory_bytes: int) -> dict[str, str]:
    """Return the texts with secrets: ``PORT.conf`` of each instance, ``acl``, and ``passwords``, the wanted first."""
    percent, limit = float(request["memory_percent"]), memory.unit_limit(str(request["memory_max"]), memory_bytes)
    each = memory.share(memory_bytes, percent, len(request["instances"]))
    each = min(each, memory.share(limit, percent, 1)) if limit else each
    found = {
        "acl": acl.rendered(password, request["former_passwords"], request["users"]),
        "passwords": "".join(f"{text}\n" for text in (password, *request["former_passwords"])),
    }
    for one in request["instances"]:
        own = {"masterauth": config.quoted(password), "maxmemory": one.get("maxmemory") or request["maxmemory"] or each}
        settings = {**_settings(request, one["port"]), **own, **request["config"], **(one.get("config") or {})}
        found[f"{one['port']}.conf"] = (
            f"# Ansible managed: role steadfast.ha.redis_cluster\n{config.rendered(settings)}"
        )
    return found


def _settings(request: Told, port: int) -> dict[str, Any]:
    is_tls, is_cluster = request["is_tls_enabled"], request["mode"] == "cluster"
    server = {
        "port": port if request["keep_clear_port"] or not is_tls else 0,
        "bind": " ".join(dict.fromkeys(request["bind"])),
        "protected-mode": request["is_protected"],
        "dir": f"{request['data_dir']}/{port}",
        "aclfile": f"{request['config_dir']}/{port}.acl",
        "unixsocket": f"{config.RUNTIME}/{port}/socket",
        "unixsocketperm": "700",
        "logfile": "",
        # without the first line, save points of a file that is read before would stay
        "save": ["", *request["save_points"]],
        "appendonly": request["is_append_only"],
        "appendfsync": request["append_fsync"],
        "maxmemory-policy": request["maxmemory_policy"],
    }
    tls = {
        "tls-port": port + request["tls_port_offset"],
        "tls-cert-file": config.quoted(request["tls_cert_file"]),
        "tls-key-file": config.quoted(request["tls_key_file"]),
        "tls-ca-cert-file": config.quoted(request["tls_ca_file"]),
        "tls-auth-clients": request["tls_client_auth"],
        "tls-replication": True,
        "tls-cluster": is_cluster or None,
    }
    member = {
        "cluster-enabled": True,
        "cluster-config-file": "nodes.conf",
        "cluster-port": port + config.BUS_OFFSET,
        "cluster-announce-ip": request["address"],
        "cluster-node-timeout": request["node_timeout"],
        "cluster-require-full-coverage": request["requires_full_coverage"],
        # a replica stays with the master that the role chose for it
        "cluster-allow-replica-migration": False,
    }
    return {**server, **(tls if is_tls else {}), **(member if is_cluster else {})}
