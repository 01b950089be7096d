# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replaces the unit of an instance that was set up by hand with that of the role.

The data stays in its directory, and ``DATA_DIR/PORT`` becomes a link to that. The uninstall undoes this.
"""

from __future__ import annotations

import contextlib
import os
import pwd
import re
from collections.abc import Collection, Iterator
from dataclasses import replace
from pathlib import Path

from ....host import systemd
from ....host.files import write_atomically
from ....host.process import HostError, Run
from ....uninstall.record import read_record, write_record
from ..acl import index_users
from ..types import InstanceConfig, NodeConfig
from . import guard
from .change import InstanceChange
from .compare import OVERRIDDEN_DIRECTIVES, ServerSettings
from .found import FoundInstance
from .local import LocalInstance, load_rendered_files, read_settings
from .sandbox import run_test_server
from .validate import InstanceResult, describe_start

SECRET_DIRECTIVE = re.compile(r"(master|primary)auth|requirepass|.*-pass|rename-command|loadmodule")
#: With another value, the instance would not find its data or its peers.
_FIXED = ("appendonly", "dbfilename", "appendfilename", "appenddirname", "cluster-enabled", "tls-cluster")
_OF_LAYOUT = (*OVERRIDDEN_DIRECTIVES, "requirepass", "slaveof", "unixsocketperm")


def find_obstacles(
    former: FoundInstance, neighbours: Collection[FoundInstance], settings: ServerSettings
) -> Iterator[str]:
    """Yield why the role cannot take a running instance over, whatever the variables are."""
    directory, values = former.config.get("dir"), settings.values
    if not former.unit:
        yield "it has no systemd unit of its own, so nothing could start it again as it was. Give it one"
    if not values or not settings.users:
        yield "CONFIG or ACL is disabled, so its settings cannot be compared. Give them a name with rename-command"
    elif values["appendonly"] != former.config.get("appendonly", "no"):
        yield "appendonly differs from its file, which would load old data. Correct the file"
    if former.config.uses_tls:
        yield "it uses TLS, and the role takes over only instances without it"
    if values.get("cluster-port", "0") not in ("0", str(former.port + 10000)):
        yield f"the role needs cluster-port {former.port + 10000}"
    is_shared = any(
        f"{other.config.get('dir')}/".startswith(f"{directory}/") for other in neighbours if other is not former
    )
    if is_shared or re.fullmatch(r"/[^/]*|/(home|root|tmp)/.*", directory):
        yield f"its dir is {directory}. The role needs one for it alone, outside of /home, /root and /tmp"
    if os.path.dirname(former.nodes_path) != directory:
        yield f"{former.nodes_path} is not in its dir. Move it to {directory}"
    yield from (f"{path} is in the way. Move it away" for path in _list_renames(former) if os.path.lexists(path))


def validate_adoption(
    node: NodeConfig, instance: InstanceConfig, former: FoundInstance, neighbours: Collection[FoundInstance]
) -> InstanceResult:
    """Compare all running settings with those of a test start. Raises ConfigRejected, CommandError, OSError."""
    desired, server, link = load_rendered_files(instance), node["server"], instance["required"]["dir"]
    with former.connect() as client:
        current = read_settings(client)
    result = InstanceResult(describe_start(desired.config), list(find_obstacles(former, neighbours, current)))
    if (user := read_user(former)) != server["user"]:
        result.errors.append(f"it runs as {user}. Set redis_cluster_service_user to that")
    if client.credentials.password != node["passwords"][0]:
        result.errors.append("it has another password than redis_cluster_password. Rotate it in a later run")
    if former.config.renamed_commands != desired.config.renamed_commands:
        result.errors.append("rename-command differs. Change it in a later run")
    if os.path.lexists(link):
        result.errors.append(f"{link} has to become a link to its data, but exists. Set another redis_cluster_data_dir")
    if result.errors:
        return result
    tested = run_test_server(server["binary"], user, desired)
    if tested.info["redis_version"].split(".")[:2] != current.info["redis_version"].split(".")[:2]:
        result.errors.append(f"it runs another version than {server['binary']}. Upgrade in a later run")
    wanted = {name: value for name, value in tested.values.items() if name not in _OF_LAYOUT}
    wanted.update({name: desired.config.get(name) for name in ("bind", "logfile")})
    # The server lowers it to fit its limit of open files, and the test start has another limit.
    wanted["maxclients"] = desired.config.get("maxclients", current.values["maxclients"])
    changed = sorted(name for name, value in wanted.items() if value != current.values.get(name, value))
    result.errors += [f"{name} differs. Change it in a later run" for name in changed if name in _FIXED]
    result.warnings = [
        f"{name} changes"
        + ("" if SECRET_DIRECTIVE.fullmatch(name) else f" from {current.values[name]!r} to {wanted[name]!r}")
        for name in changed
    ]
    reasons = [f"take over from {former.unit}"]
    reasons += [
        f"{name} changes"
        for name in changed
        if not name.startswith(("cluster-announce-ip", "cluster-config", "cluster-allow-rep"))
    ]
    result.validation.update({"action": "restart", "reasons": reasons, "unsafe": list(_find_harm(current, tested))})
    return result


def read_user(former: FoundInstance) -> str:
    """Return the user of a running instance. Raises OSError."""
    return pwd.getpwuid(os.stat(f"/proc/{former.pid}").st_uid).pw_name


def _find_harm(current: ServerSettings, tested: ServerSettings) -> Iterator[str]:
    before, after = index_users(current.users), index_users(tested.users)
    for name, rules in before.items():
        if set(rules) - {"sanitize-payload", *after.get(name, ())}:
            yield f"the user {name} would lose a password or a right. See redis_cluster_users"
    if path := current.values["unixsocket"]:
        yield f"clients would lose the socket {path}"
    limit = tested.values["maxmemory"]
    if limit != current.values["maxmemory"] and 0 < int(limit) < int(current.info["used_memory"]):
        yield f"maxmemory {limit} is less than the instance uses now"


def _list_renames(former: FoundInstance) -> dict[str, str]:
    """Return new path -> present path. In the data directory, the role relies on the names of two files."""
    directory = former.config.get("dir")
    renames = {
        f"{directory}/redis.conf.former": f"{directory}/redis.conf",
        f"{directory}/nodes.conf": former.nodes_path,
    }
    return {new: old for new, old in renames.items() if new != old and os.path.lexists(old)}


def adopt_instance(run: Run, node: NodeConfig, instance: InstanceConfig, former: FoundInstance) -> None:
    """Stop the former unit, and start that of the role. If that fails, go back. Raises HostError, OSError."""
    link, renames = instance["required"]["dir"], _list_renames(former)
    unchanged_record, was_enabled = read_record(), systemd.starts_at_boot(run, former.unit)
    _record_adoption(former, link, was_enabled=was_enabled)
    with contextlib.ExitStack() as undo:
        undo.callback(write_record, unchanged_record)
        undo.callback(run, ["systemctl", "start", former.unit])
        undo.callback(run, ["systemctl", "daemon-reload"])
        systemd.systemctl(run, "stop", former.unit)
        if os.path.exists(f"/proc/{former.pid}/cwd"):
            raise HostError(f"{former.unit} has not stopped its server. Correct its ExecStop")
        for new, old in renames.items():
            os.rename(old, new)
            undo.callback(os.replace, new, old)
        os.symlink(former.config.get("dir"), link)
        for path in (link, f"{link}/redis.conf", f"{link}/{guard.RECORD}", former.drop_in, instance["unit"]["path"]):
            undo.callback(Path(path).unlink, missing_ok=True)
        os.makedirs(os.path.dirname(former.drop_in), exist_ok=True)
        unit = LocalInstance(node["layout"], former.port).unit
        write_atomically(
            former.drop_in, f"# {unit} runs this instance now.\n[Unit]\nConditionPathExists=!{link}\n".encode()
        )
        if was_enabled:
            systemd.systemctl(run, "disable", former.unit)
            undo.callback(run, ["systemctl", "enable", former.unit])
        undo.callback(run, ["systemctl", "disable", "--now", unit])
        InstanceChange(run, node, instance).start()
        undo.pop_all()


def _record_adoption(former: FoundInstance, link: str, *, was_enabled: bool) -> None:
    record, directory = read_record(), former.config.get("dir")
    entry = record.systems["redis_cluster"]
    entry.predecessors.setdefault(former.unit, was_enabled)
    entry.links.append(link)
    entry.renamed.update(_list_renames(former))
    paths = [*entry.footprint.paths, former.drop_in, f"{directory}/{guard.RECORD}", f"{directory}/{guard.COPIES}"]
    entry.footprint = replace(entry.footprint, paths=paths, backups=[*entry.footprint.backups, directory])
    record.new_directories.append(os.path.dirname(former.drop_in))
    write_record(record)
