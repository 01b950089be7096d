# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out the variables with which the role runs a Redis Cluster that exists. Pure."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping

from ....catalogue.facts import Member
from ....pipeline.adoption import Adoption, Value
from ....pipeline.errors import group_by_message, raise_errors
from ..change.instance.adoption import SECRET_DIRECTIVE, list_unit_settings
from ..change.validate import check_version
from ..config.acl import index_users, parse_acl
from ..config.params import MANAGED_DIRECTIVES, check_password_strength
from ..config.parser import parse_config
from ..config.passwords import NO_PASSWORD
from ..config.requirements import check_acl
from ..config.slots import SLOTS
from ..read.reader import DEFAULTS, Details, Export
from ..rules.catalogue import Cluster, merge_views
from ..rules.model import Topology

#: CONFIG REWRITE may have written unixsocketperm, which would open the role's socket.
_MANAGED = {*" ".join(MANAGED_DIRECTIVES.values()).split(), "unixsocketperm", "user"}
_CONSENT = "redis_cluster_allow_unsafe_change=true"
#: settings of a unit that are declared, or that need no word
_PLAIN_SETTINGS = "User LimitNOFILE MemoryMax Description Documentation WantedBy Type ExecStart PIDFile".split()
#: Each line of these counts, not only the last.
_REPEATED = ("rename-command", "loadmodule", "client-output-buffer-limit")


def adopt_cluster(cluster: Cluster, exports: Mapping[str, Export]) -> Adoption:
    """Return the variables. Running values win over those of the files. Raises ValidationError."""
    topology = merge_views(cluster)
    adoption = Adoption("redis_cluster")
    errors = group_by_message(
        {member.label: list(_check_instance(member, exports[member.label])) for member in cluster.members}
    )
    errors += [
        f"{own.name} was not read. Start it, add its host, or let the cluster forget it"
        for own in topology.list_joined()
        if not own.is_alive
    ]
    password, *others = {export["password"] for export in exports.values()}
    raise_errors([*errors, *(["The instances have different passwords. Make them equal"] if others else [])])

    variables = {member.label: _declare_host(adoption, member, exports[member.label]) for member in cluster.members}
    for own in topology.members.values():
        variables[own.name]["address"] = own.view.myself.host
    first = {host: next(member.label for member in cluster.members if member.host == host) for host in cluster.hosts}
    raise_errors(
        f"{member.label} and {first[member.host]} need one redis_cluster_{name}, "
        f"and run with {value!r} and {variables[first[member.host]][name]!r}. Make them equal"
        for member in cluster.members
        for name, value in variables[member.label].items()
        if value != variables[first[member.host]][name]
    )
    shared: dict[str, Value] = {
        "members": cluster.hosts,
        "replace_config": True,
        **({"password": adoption.add_secret("password", password)} if password else {"password_enabled": False}),
        **_declare_topology(topology),
        "memory_percent": 100,
        "sysctl": {},
        "transparent_hugepages": "unmanaged",
    }
    adoption.variables.update({f"redis_cluster_{name}": value for name, value in shared.items()})
    for name in variables[cluster.members[0].label]:
        adoption.set_by_host(f"redis_cluster_{name}", {host: variables[label][name] for host, label in first.items()})
    _declare_instances(adoption, cluster, topology, exports)
    adoption.notes += (
        [
            f"{text} later, with steadfast.ha.redis_cluster_rotate"
            for text in check_password_strength("The password", password)
        ]
        if password
        else [NO_PASSWORD]
    )
    adoption.notes += group_by_message(
        {member.label: list(_list_notes(member, exports[member.label])) for member in cluster.members}
    )
    return adoption


def _check_instance(member: Member[Details], export: Export) -> Iterator[str]:
    yield from export["obstacles"]
    for location, text in member.details["start_errors"]:
        yield f"it would not start with its own files, so there is no way back. Correct {location}: {text}"
    if check_version(f"version {member.version}"):
        yield f"it has version {member.version}, and the role needs 7.0. Upgrade one at a time, the replicas first"
    if any(check_acl(parse_acl("\n".join(export["users"])), export["password"])):
        yield "the role needs all rights for the user default, and a password for each other user. Use ACL SETUSER"


def _declare_topology(topology: Topology) -> dict[str, Value]:
    shards = [topology.list_shard_members(master) for master in topology.list_serving_masters()]
    is_separate = all(len({own.name.rpartition(":")[0] for own in shard}) == len(shard) for shard in shards)
    return {
        "masters": len(shards),
        "replicas": min(map(len, shards), default=1) - 1,
        "anti_affinity": "required" if is_separate else "preferred",
    }


def _declare_host(adoption: Adoption, member: Member[Details], export: Export) -> dict[str, Value]:
    """Return the variables that all instances of a host share, without their prefix."""
    values = export["values"]
    unit = export["unit"]
    save = values["save"].split()
    config = parse_config(export["config"])
    names = ("tls_cert_file", "tls_key_file", "tls_ca_file")
    files = {name: config.resolve(values[MANAGED_DIRECTIVES[name]]) for name in names if config.uses_tls}
    tls: dict[str, Value] = {"tls_enabled": True, **files, "tls_client_auth": values.get("tls-auth-clients", "yes")}
    return {
        **(tls if files else {}),
        "unit_extra": "\n".join(list_unit_settings([values["dir"], export["binary"], *files.values()])),
        "flavour": os.path.basename(export["binary"]).removesuffix("-server"),
        "binary": export["binary"],
        "service_user": export["user"],
        "bind": values["bind"].split(),
        "protected_mode": values["protected-mode"] == "yes",
        "node_timeout": int(member.details["settings"]["cluster-node-timeout"]),
        "require_full_coverage": values["cluster-require-full-coverage"] == "yes",
        "appendonly": values["appendonly"] == "yes",
        "append_fsync": values["appendfsync"],
        "save_points": [" ".join(pair) for pair in zip(save[::2], save[1::2])],
        "maxmemory_policy": values["maxmemory-policy"],
        "limit_nofile": int(unit.get("LimitNOFILE", "65536").replace("infinity", "1048576")),
        "memory_max": unit.get("MemoryMax", "").replace("infinity", ""),
        "users": [
            {
                "name": name,
                "enabled": "on" in rules,
                "password_hashes": [adoption.add_secret("hash", rule[1:]) for rule in rules if rule.startswith("#")],
                "rules": " ".join(rule for rule in rules if rule not in ("on", "off", "nopass") and rule[0] != "#"),
            }
            for name, rules in index_users(export["users"]).items()
            if name != "default"
        ],
    }


def _declare_instances(adoption: Adoption, cluster: Cluster, topology: Topology, exports: Mapping[str, Export]) -> None:
    configs = {member.label: _declare_directives(adoption, member, exports[member.label]) for member in cluster.members}
    common = {
        name: value
        for name, value in configs[cluster.members[0].label].items()
        if all(own.get(name) == value for own in configs.values())
    }
    masters = topology.list_serving_masters()
    weights = {
        own.name: len(master.slots) * len(masters) / SLOTS
        for master in masters
        for own in topology.list_shard_members(master)
    }
    instances: dict[str, list[Value]] = {host: [] for host in cluster.hosts}
    for member in cluster.members:
        entry: dict[str, Value] = {
            "port": int(member.instance),
            "maxmemory": exports[member.label]["values"]["maxmemory"],
        }
        if round(weights.get(member.label, 1), 2) != 1:
            entry["weight"] = round(weights[member.label], 5)
        if config := {name: value for name, value in configs[member.label].items() if name not in common}:
            entry["config"] = config
        instances[member.host].append(entry)
    adoption.variables["redis_cluster_config"] = common
    adoption.set_by_host("redis_cluster_instances", instances)


def _declare_directives(adoption: Adoption, member: Member[Details], export: Export) -> dict[str, Value]:
    """Return the directives that have no variable of their own."""
    config = parse_config(export["config"])
    directives = dict[str, Value]()
    for name in config.names:
        if name not in _MANAGED:
            lines = [line.format().partition(" ")[2] for line in config.find_all(name)]
            lines = [
                adoption.add_secret("directive", line) if SECRET_DIRECTIVE.fullmatch(name) else line for line in lines
            ]
            if name.replace("slave", "replica") not in member.details["unsaved"]:
                directives[name] = lines if name in _REPEATED else lines[-1]
    for name in member.details["unsaved"]:
        if name.split()[0] not in _MANAGED:
            value = export["values"][name]
            directives[name] = adoption.add_secret("directive", value) if SECRET_DIRECTIVE.fullmatch(name) else value
    # A drain sets it, and a line in the role's file would override that.
    if directives.get("cluster-replica-no-failover") == DEFAULTS["cluster-replica-no-failover"]:
        del directives["cluster-replica-no-failover"]
    if _is_volatile(export):
        directives["shutdown-on-sigterm"] = "save"
    return directives


def _is_volatile(export: Export) -> bool:
    return export["values"]["appendonly"] == "no" and not export["values"]["save"]


def _list_notes(member: Member[Details], export: Export) -> Iterator[str]:
    values = export["values"]
    unit = f"steadfast-redis@{member.instance}.service"
    if member.units:
        yield (
            f"{unit} replaces {member.units[0]}, and starts at boot. Of that, "
            "only User, LimitNOFILE and MemoryMax are declared"
        )
        if lost := sorted(set(export["unit_settings"]).difference(_PLAIN_SETTINGS)):
            yield f"not copied from its unit: {', '.join(lost)}. Put what you need into redis_cluster_unit_extra"
    else:
        yield (
            "it was started by hand, and gets a unit that starts at boot. Remove it from your start scripts. "
            "A redis.conf of its own gets the suffix .former"
        )
        if export["user"] != "root":
            yield f"it runs as {export['user']}. Any user can start a Redis: make sure that this one is yours"
    if export["new_dir"]:
        yield f"its keys are copied to {export['new_dir']}. That becomes the dir in your file, also after an uninstall"
    else:
        yield f"the data stays in {values['dir']}"
    for name, instead in (
        ("logfile", "it logs to the journal"),
        ("pidfile", "systemd knows the process"),
        ("unixsocket", f"move its clients to TCP. Then add -e {_CONSENT} to the first run, and to its --check"),
        ("masteruser", "replicas log in as default"),
    ):
        if values[name]:
            yield f"{name} {values[name]} is not kept: {instead}"
    yield from (f"{text}. The running value is declared" for text in member.details["unsaved"].values())
    if _is_volatile(export):
        yield "shutdown-on-sigterm save is added, so that its keys outlast an uninstall"
