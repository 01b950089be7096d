# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out the variables with which the role runs a Redis Cluster that exists. Pure."""

from __future__ import annotations

import os
import re
from collections import Counter
from collections.abc import Iterator, Mapping

from ....catalogue.rule import apply_rules
from ....pipeline.errors import group_by_message, raise_errors
from ....pipeline.operations.adoption import Adoption
from ....pipeline.types import Value
from ..change.instance.check import check_acl
from ..change.validate import check_version
from ..config.acl import index_users, parse_acl
from ..config.params import MANAGED_DIRECTIVES, check_password_strength
from ..config.parser import parse_config
from ..config.passwords import NO_PASSWORD
from ..config.slots import SLOTS
from ..read.former import list_unit_settings
from ..read.reader import Export
from ..rules.model import Topology
from ..rules.shards import RedisFacts, RedisMember
from ..rules.spread import MAJORITY, NO_REPLICA, REPLICA_BESIDE
from ..rules.views import merge_views
from .directives import declare_directives, get_maxmemory, is_volatile, list_unsaved

#: settings of a unit that are declared, or that the role's unit has in its own way
_PLAIN_SETTINGS = (
    "User Group LimitNOFILE MemoryMax Description Documentation WantedBy Wants After Type ExecStart PIDFile Restart "
    "RuntimeDirectory"
).split()
#: variable, the value that switches a protection off, and the comment on it
_COMMENTS: tuple[tuple[str, Value, str], ...] = (
    ("password_enabled", False, "Whoever reaches a port has all rights"),
    ("protected_mode", False, "Without a password, Redis also answers other hosts"),
    ("appendonly", False, "Without an AOF, a crash of a whole shard loses the writes since the last snapshot"),
    ("append_fsync", "no", "A power cut loses the writes that the kernel has not written yet"),
    ("maxmemory", "0", "No limit: an instance can grow until the kernel kills it"),
    ("replicas", 0, "If a master without a replica fails, its slots are not served"),
    ("anti_affinity", "preferred", "A master and its replica may be on one machine, and then fail together"),
    ("memory_percent", 100, "The limits of the instances may add up to all memory. Snapshots need room, too"),
    ("sysctl", {}, "The kernel settings stay as they are. Remove this to get vm.overcommit_memory = 1"),
    ("transparent_hugepages", "unmanaged", "Huge pages stay as they are. They make snapshots slow"),
)


def adopt_cluster(facts: RedisFacts, exports: Mapping[str, Export]) -> Adoption:
    """Return the variables. Running values win over those of the files. Raises ValidationError."""
    topology = merge_views(facts)
    adoption = Adoption("redis_cluster", first_run={"redis_cluster_replace_config": "true"})
    errors = group_by_message(
        {member.label: list(_check_instance(member, exports[member.label])) for member in facts.members}
    )
    errors += [
        f"{member.name} was not read. Start it, add its host, or let the cluster forget it"
        for member in topology.list_joined()
        if not member.is_alive
    ]
    password, *others = {export["password"] for export in exports.values()}
    if others:
        errors.append("The instances have different passwords. Make them equal")
    raise_errors(errors)
    shared: dict[str, Value] = {"members": facts.hosts}
    if password:
        shared["password"] = adoption.add_secret("password", password)
        adoption.notes += [
            f"{text} later, with steadfast.ha.redis_cluster_rotate"
            for text in check_password_strength("The password", password)
        ]
    else:
        shared["password_enabled"] = False
        adoption.notes.append(NO_PASSWORD)
    shared.update(_declare_topology(topology))
    shared.update({"memory_percent": 100, "sysctl": {}, "transparent_hugepages": "unmanaged"})
    adoption.variables.update({f"redis_cluster_{name}": value for name, value in shared.items()})
    _declare_hosts(adoption, facts, topology, exports)
    _declare_instances(adoption, facts, topology, exports)
    adoption.notes += group_by_message(
        {member.label: list(_list_notes(member, exports[member.label])) for member in facts.members}
    )
    adoption.notes.append(
        "A machine with too many masters will give them back. To keep them, set redis_cluster_failback_enabled: false"
    )
    _add_comments(adoption)
    _accept_topology(adoption, facts)
    return adoption


def _check_instance(member: RedisMember, export: Export) -> Iterator[str]:
    yield from export["obstacles"]
    for finding in member.findings:
        if finding.rule == "next-start-fails":
            place = f"{finding.location}: {finding.text}"
            yield f"it would not start with its own files, so there is no way back. Correct {place}"
    if check_version(f"version {member.version}"):
        yield f"it has version {member.version}, and the role needs 7.0. Upgrade one at a time, the replicas first"
    if any(check_acl(parse_acl("\n".join(export["users"])), export["password"])):
        yield "the role needs all rights for the user default, and a password for each other user. Use ACL SETUSER"


def _declare_topology(topology: Topology) -> dict[str, Value]:
    shards = [topology.list_shard_members(master) for master in topology.list_serving_masters()]
    is_separate = all(len({member.name.rpartition(":")[0] for member in shard}) == len(shard) for shard in shards)
    replicas = min(map(len, shards), default=1) - 1
    variables: dict[str, Value] = {"replicas": replicas, "anti_affinity": "required" if is_separate else "preferred"}
    if len(shards) != len(topology.members) // (replicas + 1):
        variables["masters"] = len(shards)
    return variables


def _declare_hosts(adoption: Adoption, facts: RedisFacts, topology: Topology, exports: Mapping[str, Export]) -> None:
    """Declare the variables that all instances of a host share. Raises ValidationError if they cannot."""
    variables = {member.label: _declare_host(adoption, exports[member.label]) for member in facts.members}
    for member in topology.members.values():
        variables[member.name]["address"] = member.view.myself.host
    # These can be made equal without harm.
    timeouts = Counter(int(export["values"]["cluster-node-timeout"]) for export in exports.values())
    timeout = timeouts.most_common(1)[0][0]
    if len(timeouts) > 1:
        adoption.notes.append(f"cluster-node-timeout differs between the instances. All get the usual one, {timeout}")
    limits = [export["unit"].get("LimitNOFILE", "65536").replace("infinity", "1048576") for export in exports.values()]
    first = {member.host: member.label for member in reversed(facts.members)}
    raise_errors(
        f"{member.label} and {first[member.host]} need one redis_cluster_{name}, "
        f"and run with {value!r} and {variables[first[member.host]].get(name)!r}. Make them equal"
        for member in facts.members
        for name, value in variables[member.label].items()
        if value != variables[first[member.host]].get(name)
    )
    for name in variables[facts.members[0].label]:
        by_host = {host: variables[first[host]][name] for host in facts.hosts}
        if not all(by_host[host] == _derive_default(name, variables[first[host]]) for host in facts.hosts):
            adoption.set_by_host(f"redis_cluster_{name}", by_host)
    adoption.variables["redis_cluster_node_timeout"] = timeout
    adoption.variables["redis_cluster_limit_nofile"] = max(map(int, limits))


def _derive_default(name: str, variables: Mapping[str, Value]) -> Value:
    """Return the default of a variable that follows from others; None for the rest."""
    defaults: dict[str, Value] = {
        "binary": f"/usr/bin/{variables['flavour']}-server",
        "service_user": variables["flavour"],
        "bind": [variables["address"], "127.0.0.1"],
    }
    return defaults.get(name)


def _declare_host(adoption: Adoption, export: Export) -> dict[str, Value]:
    """Return the variables of a host as one instance needs them, without their prefix."""
    values = export["values"]
    save = values["save"].split()
    config = parse_config(export["config"])
    names = ("tls_cert_file", "tls_key_file", "tls_ca_file")
    files = {name: config.resolve(values[MANAGED_DIRECTIVES[name]]) for name in names if config.uses_tls}
    variables: dict[str, Value] = {
        "flavour": os.path.basename(export["binary"]).removesuffix("-server"),
        "binary": export["binary"],
        "service_user": export["user"],
        "bind": values["bind"].split(),
        "protected_mode": values["protected-mode"] == "yes",
        "require_full_coverage": values["cluster-require-full-coverage"] == "yes",
        "appendonly": values["appendonly"] == "yes",
        "append_fsync": values["appendfsync"],
        "save_points": [" ".join(pair) for pair in zip(save[::2], save[1::2])],
        "maxmemory_policy": values["maxmemory-policy"],
        "memory_max": export["unit"].get("MemoryMax", "").replace("infinity", ""),
        "unit_extra": "\n".join(list_unit_settings([values["dir"], export["binary"], *files.values()])),
        "users": [
            _declare_user(adoption, name, rules)
            for name, rules in index_users(export["users"]).items()
            if name != "default"
        ],
    }
    if files:
        variables.update({"tls_enabled": True, **files, "tls_client_auth": values.get("tls-auth-clients", "yes")})
    return variables


def _declare_user(adoption: Adoption, name: str, rules: list[str]) -> Value:
    noun = f"{re.sub(r'[^a-z0-9]', '_', name.lower())}_password_hash"
    return {
        "name": name,
        "enabled": "on" in rules,
        "password_hashes": [adoption.add_secret(noun, rule[1:]) for rule in rules if rule.startswith("#")],
        "rules": " ".join(rule for rule in rules if rule not in ("on", "off", "nopass") and rule[0] != "#"),
    }


def _declare_instances(
    adoption: Adoption, facts: RedisFacts, topology: Topology, exports: Mapping[str, Export]
) -> None:
    configs = {member.label: declare_directives(adoption, exports[member.label]) for member in facts.members}
    common = {
        name: value
        for name, value in configs[facts.members[0].label].items()
        if all(config.get(name) == value for config in configs.values())
    }
    masters = topology.list_serving_masters()
    weights = {
        member.name: len(master.slots) * len(masters) / SLOTS
        for master in masters
        for member in topology.list_shard_members(master)
    }
    limits = {label: get_maxmemory(export) for label, export in exports.items()}
    usual_limit = Counter(limits.values()).most_common(1)[0][0]
    instances: dict[str, list[Value]] = {host: [] for host in facts.hosts}
    for member in facts.members:
        entry: dict[str, Value] = {"port": int(member.instance)}
        if limits[member.label] != usual_limit:
            entry["maxmemory"] = limits[member.label]
        if round(weights.get(member.label, 1), 2) != 1:
            entry["weight"] = round(weights[member.label], 5)
        if config := {name: value for name, value in configs[member.label].items() if name not in common}:
            entry["config"] = config
        instances[member.host].append(entry)
    adoption.variables["redis_cluster_maxmemory"] = usual_limit
    adoption.variables["redis_cluster_config"] = common
    adoption.set_by_host("redis_cluster_instances", instances)


def _add_comments(adoption: Adoption) -> None:
    for variables in (adoption.variables, *adoption.host_variables.values()):
        for name, value, comment in _COMMENTS:
            if variables.get(f"redis_cluster_{name}") == value:
                adoption.comments[f"redis_cluster_{name}"] = comment
        if variables.get("redis_cluster_unit_extra"):
            adoption.comments["redis_cluster_unit_extra"] = "The unit has to let the server see the place of its files"


def _accept_topology(adoption: Adoption, facts: RedisFacts) -> None:
    """The variables declare the shape that the cluster has, so no run repairs what follows from it."""
    rules = {rule.name: rule for rule in (MAJORITY, REPLICA_BESIDE, NO_REPLICA)}
    # The unit of the role waits before such a start, and the running settings are declared.
    adoption.corrected += [*rules, "restarts-without-data", "settings-not-saved", "masterauth-wrong"]
    for finding in apply_rules(list(rules.values()), facts).findings:
        if finding.is_outage and finding.rule == MAJORITY.name and finding.host:
            adoption.notes.append(f"{finding.text}. {finding.remedy}")
        elif finding.is_outage:
            adoption.accepted[finding.name] = f"{rules[finding.rule].title}. {finding.remedy}"


def _list_notes(member: RedisMember, export: Export) -> Iterator[str]:
    values = export["values"]
    if member.units:
        yield f"steadfast-redis@{member.instance}.service replaces {member.units[0]}, and starts at boot"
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
        ("unixsocket", "move its clients to TCP. The first run then asks for your consent (socket-removed)"),
        ("masteruser", "replicas log in as default"),
    ):
        if values[name]:
            yield f"{name} {values[name]} is not kept: {instead}"
    yield from (f"{text}. The running value is declared" for text in list_unsaved(export).values())
    if is_volatile(export):
        yield "shutdown-on-sigterm save is added, so that its keys outlast an uninstall"
