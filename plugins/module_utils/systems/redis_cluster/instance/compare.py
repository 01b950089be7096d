# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides what an instance needs to become what is wanted, and what speaks against it. Pure.

Wanted values are read back from a trial start, so that "64mb" and "67108864" are the same. Only directives that the
role sets, or has set, are compared. What ``CONFIG GET`` does not tell is compared with the file of the last start.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ...common.revision import revision_of
from .config import directives, last, renamed

#: A trial start has other values for these, and they need a restart: CONFIG SET does not move the cluster bus.
OVERRIDDEN = ("port", "tls-port", "cluster-port", "bind", "dir", "aclfile", "unixsocket", "replicaof", "slaveof")
#: all instances of a cluster have to change these at the same moment; with their values in a server without TLS
TRANSPORT = {"port": "0", "tls-port": "0", "tls-cluster": "no", "tls-replication": "no"}
#: Directive -> its default, its variable. With another value an instance starts without its data or its identity.
STORAGE = {
    "dir": ("", "redis_cluster_data_dir"),
    "aclfile": ("", "redis_cluster_config_dir"),
    "cluster-enabled": ("no", "redis_cluster_mode"),
    "dbfilename": ("dump.rdb", "dbfilename"),
    "appendfilename": ("appendonly.aof", "appendfilename"),
    "appenddirname": ("appendonlydir", "appenddirname"),
}
#: the role sends these to all instances by one name
SHARED_COMMANDS = ("INFO", "DBSIZE", "MIGRATE", "FUNCTION")


@dataclass(frozen=True)
class Files:
    """The texts of the files of one instance."""

    config: str = ""
    acl: str = ""
    unit: str = ""


@dataclass
class Answers:
    """What a server says to INFO, CONFIG GET and ACL LIST. The last two are empty if the command is disabled."""

    info: Mapping[str, str]
    values: Mapping[str, str]
    acl: Sequence[str]
    #: of a trial start: what CONFIG SET does not take
    immutable: Sequence[str] = ()
    #: of a real instance: the files of its last start, and the directives that the role has set since
    started: Files = field(default_factory=Files)
    set_since: Sequence[str] = ()
    #: a file of TLS is newer than what the instance has loaded
    is_renewed: bool = False


@dataclass
class Verdict:
    """What a running instance needs. ``settings`` are for CONFIG SET, ``restart`` has the reasons for a restart."""

    settings: dict[str, str] = field(default_factory=dict)
    restart: list[str] = field(default_factory=list)
    loads_users: bool = False
    #: it gets another program or user, so its files must stay as they are until it is stopped
    is_replaced: bool = False
    #: it takes part in a switch of TLS
    switches: bool = False


def verdict(wanted: Files, tested: Answers | None, running: Answers) -> Verdict:
    """Compare. ``tested`` is None while the wanted server is not installed."""
    found, written, started = Verdict(), directives(wanted.config), directives(running.started.config)
    found.switches = running.info.get("cluster_enabled") == "1" and any(
        running.values.get(key, last(running.started.config, key, off)) != last(wanted.config, key, off)
        for key, off in TRANSPORT.items()
    )
    programs = [re.findall(r"(?m)^(?:ExecStart|User)=\S+", files.unit) for files in (wanted, running.started)]
    if tested is None or tested.info["redis_build_id"] != running.info["redis_build_id"] or programs[0] != programs[1]:
        found.is_replaced = True
        found.restart.append("another server program")
    if revision_of(wanted.unit) != revision_of(running.started.unit) and not found.is_replaced:
        found.restart.append("the unit changes")
    values, immutable = (tested.values, tested.immutable) if tested else ({}, ())
    for key in dict.fromkeys([*written, *started, *running.set_since]):
        # the certificate is in use until the restart, also when TLS is switched off
        is_kept = key.startswith("tls-") and "tls-port" not in written
        if key in (*OVERRIDDEN, *TRANSPORT) or is_kept or key not in values or key not in running.values:
            found.restart += [f"{key} changes"] if written.get(key) != started.get(key) else []
        elif values[key] != running.values[key] and key in immutable:
            found.restart.append(f"{key} changes")
        elif values[key] != running.values[key] and (not found.is_replaced or key in ("masterauth", "appendonly")):
            found.settings[key] = values[key]
    if running.is_renewed and "tls-port" in written and not found.is_replaced:
        if values and running.values:
            # the same path makes it load certificate, key and CA again
            found.settings["tls-cert-file"] = values["tls-cert-file"]
        else:
            found.restart.append("the certificate changes")
    if found.switches and not found.restart:
        found.restart.append("TLS changes")
    if running.acl:
        found.loads_users = sorted(running.acl) != sorted(tested.acl if tested else ())
    elif wanted.acl != running.started.acl:
        found.restart.append("users change")
    return found


def moved(wanted: str, before: str, settings: Mapping[str, str]) -> list[str]:
    """Return the variables whose change makes an instance start without its data. Arguments: configurations."""
    # a running instance writes its log of writes when that is switched on; a start finds none, and loads nothing
    keys = STORAGE if "appendonly" in settings else {**STORAGE, "appendonly": ("no", "redis_cluster_is_append_only")}
    return [name for key, (usual, name) in keys.items() if last(wanted, key, usual) != last(before, key, usual)]


def impossible(wanted: Files, running: Answers, found: Verdict) -> Iterator[str]:
    """Yield why a running instance can't take a change."""
    before, after = renamed(running.started.config), renamed(wanted.config)
    for name in moved(wanted.config, running.started.config, {} if after.get("CONFIG") == "" else running.values):
        yield (
            f"{name} cannot change while the instance runs: it would not find its files. "
            "Stop the instances of one machine, move the files, and run again with the new value for that machine"
        )
    used = [int(key[2:]) for key in running.info if re.fullmatch(r"db\d+", key)]
    if used and max(used) >= int(last(wanted.config, "databases", "16")):
        yield f"database {max(used)} has keys. Raise databases in redis_cluster_config"
    if running.info.get("cluster_enabled") != "1":
        return
    for command in SHARED_COMMANDS:
        if before.get(command) != after.get(command):
            yield f"{command} needs one name on all instances. To rename it, stop all instances and run again"
    if found.switches and not running.values:
        yield "a change of TLS needs CONFIG, which is disabled. Give it a name with rename-command in a run before"
    if found.switches and found.is_replaced:
        yield "TLS and the server program cannot change in the same run. Change the program first"
    if not running.acl and wanted.acl.split()[3] not in running.started.acl:
        yield (
            "ACL is disabled, so masters learn a new password only at their restart. "
            "Add it to redis_cluster_former_passwords in a run before"
        )


def harmful(tested: Answers | None, running: Answers) -> Iterator[str]:
    """Yield which new limits are below what the instance uses."""
    for key, used in (("maxmemory", "used_memory"), ("maxclients", "connected_clients")):
        limit, now = int(tested.values.get(key, 0)) if tested else 0, int(running.info.get(key, 0))
        if 0 < limit < int(running.info[used]) and not 0 < now <= limit:
            yield f"{key} {limit} is less than the instance uses now ({running.info[used]})"
