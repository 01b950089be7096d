# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replaces the unit of an instance that was set up by hand with that of the role.

The data stays in its directory, and ``DATA_DIR/PORT`` becomes a link to that. The uninstall undoes this.
"""

from __future__ import annotations

import contextlib
import copy
import os
import re
from collections.abc import Collection, Iterator
from dataclasses import replace

from .....host import systemd
from .....host.accounts import ROOT, Account, acting_as
from .....host.copies import make_link, rename_path
from .....host.deletion import remove_file
from .....host.files import write_atomically
from .....host.process import HostError, Run
from .....host.process_unit import attach_process, find_supervisor
from .....host.trust import describe_unsafe_files
from .....uninstall.record import read_record, write_record
from ...config import guard
from ...config.acl import index_users
from ...config.hosts import UNKNOWN_START
from ...read.found import START_OPTIONS, FoundInstance, format_options
from ...read.from_files import complete_settings
from ...read.local import LocalInstance, load_rendered_files, read_settings
from ...types import InstanceConfig, NodeConfig
from . import separate_dir
from .change import InstanceChange
from .compare import OVERRIDDEN_DIRECTIVES, ServerSettings
from .sandbox import run_test_server
from .validate import InstanceResult, describe_start

SECRET_DIRECTIVE = re.compile(r"(master|primary)auth|requirepass|.*-pass|rename-command|loadmodule")
#: With another value, the instance would not find its data or its peers.
_FIXED = ("appendonly", "dbfilename", "appendfilename", "appenddirname", "cluster-enabled", "tls-cluster")
_NEEDS_REPLICA = "it needs a dir for it alone, and a master would lose writes on the way. Give each master a replica"
_OF_LAYOUT = (*OVERRIDDEN_DIRECTIVES, "requirepass", "slaveof", "unixsocketperm")


def read_former_settings(former: FoundInstance) -> tuple[ServerSettings, str]:
    """Return the settings and the password of a running instance. Raises CommandError, OSError."""
    with former.connect() as client:
        settings = read_settings(client)
        config = former.config
    acl_text = "" if settings.users else former.read_acl(config.get("aclfile"))
    return complete_settings(settings, config, acl_text), client.credentials.password


def find_obstacles(run: Run, former: FoundInstance, settings: ServerSettings) -> Iterator[str]:
    """Yield why the role cannot take a running instance over, whatever the variables are."""
    config = former.config
    values = settings.values
    yield from _find_unsafe_paths(former)
    if not (former.unit or former.process):
        yield UNKNOWN_START
    if former.process and (supervisor := find_supervisor(run, former.pid)):
        yield f"{supervisor} would react to its stop. Start it by hand, or with a systemd unit of its own"
    for name, default in START_OPTIONS.items():
        if name in _FIXED and values.get(name, config.get(name, default)) != config.get(name, default):
            yield f"{name} differs from its file, which would load old data. Correct the file"
    if config.uses_tls and (values.get("port") != "0" or not values.get("tls-ca-cert-file")):
        yield "with TLS, the role needs tls-ca-cert-file and port 0. Set them when all clients and members use TLS"
    if values.get("cluster-port", "0") not in ("0", str(former.port + 10000)):
        yield f"the role needs cluster-port {former.port + 10000}. Restart it with that"
    if len({os.stat(path).st_dev for path in (former.nodes_path, config.get("dir")) if os.path.exists(path)}) > 1:
        yield f"{former.nodes_path} is on another file system than its dir. Move it to {config.get('dir')}"
    in_the_way = list(_list_renames(former))
    if paths := separate_dir.list_new_paths(former):
        # The last directive is the dir that the reader has added.
        has_options = any(line.name in paths and not line.path for line in config.directives[:-1])
        if former.unit and (has_options or not former.has_own_file):
            yield "it needs a dir for it alone. Move the options of its unit into a redis.conf of its own"
        if settings.info.get("role") == "master" and settings.info["connected_slaves"] == "0":
            yield _NEEDS_REPLICA
        in_the_way = [path for path in in_the_way if path == f"{config.path}.former"]
        in_the_way.append(f"{paths['dir']}/{config.get('appenddirname', START_OPTIONS['appenddirname'])}")
        in_the_way += filter(os.path.islink, [paths["dir"]])
    yield from (f"{path} is in the way. Move it away" for path in in_the_way if os.path.lexists(path))


def _find_unsafe_paths(former: FoundInstance) -> Iterator[str]:
    """Yield how a user would gain rights by the adoption. The server itself has named these paths."""
    directory = former.config.get("dir")
    # The role's unit reads a redis.conf in that directory.
    if former.account.uid == 0 and (reason := former.describe_root_risk() or describe_unsafe_files([directory])):
        yield f"it runs as root, but {reason}. Change its owner or mode"
    with acting_as(former.account):
        paths = dict.fromkeys([directory, os.path.dirname(former.nodes_path)])
        closed = [path for path in paths if not os.access(path, os.W_OK, effective_ids=True)]
    yield from (f"the user {former.account.name} may not write to {path}. Correct its owner" for path in closed)


def list_unit_settings(paths: Collection[str]) -> list[str]:
    """Return the lines without which the role's unit would hide one of these paths from the server."""
    hidden = {"ProtectHome=false": ("/home/", "/root/"), "PrivateTmp=false": ("/tmp/", "/var/tmp/")}  # noqa: S108 - only compared
    return [line for line, parents in hidden.items() if any(f"{path}/".startswith(parents) for path in paths)]


def validate_adoption(run: Run, node: NodeConfig, instance: InstanceConfig, former: FoundInstance) -> InstanceResult:
    """Compare all running settings with those of a test start. Raises ConfigRejected, CommandError, OSError."""
    desired = load_rendered_files(instance)
    server = node["server"]
    link = instance["required"]["dir"]
    current, password = read_former_settings(former)
    result = InstanceResult(describe_start(desired.config), list(find_obstacles(run, former, current)))
    new_dir = separate_dir.list_new_paths(former).get("dir")
    if new_dir and not node["connection"]["replicas"]:
        result.errors.append(_NEEDS_REPLICA)
    result.errors += [
        f"its unit would hide its files. Add {line} to redis_cluster_unit_extra"
        for line in list_unit_settings([former.config.get("dir"), server["binary"]])
        if line not in desired.unit_text
    ]
    if (user := former.account.name) != server["user"]:
        result.errors.append(f"it runs as {user}. Set redis_cluster_service_user to that")
    if password != node["passwords"][0]:
        result.errors.append("it has another password than redis_cluster_password. Rotate it in a later run")
    if former.config.renamed_commands != desired.config.renamed_commands:
        result.errors.append("rename-command differs. Change it in a later run")
    if os.path.lexists(link):
        result.errors.append(f"{link} has to become a link to its data, but exists. Set another redis_cluster_data_dir")
    if result.errors:
        return result
    tested = complete_settings(run_test_server(server["binary"], user, desired), desired.config, desired.acl_text)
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
    result.warnings += [f"the socket {path} is not kept"] if (path := current.values["unixsocket"]) else []
    reasons = [f"take over from {former.unit or 'a start by hand'}"]
    result.warnings += [f"its keys are copied to {new_dir}, which becomes its dir"] if new_dir else []
    reasons += [
        f"{name} changes"
        for name in changed
        if not name.startswith(("cluster-announce-ip", "cluster-config", "cluster-allow-rep"))
    ]
    result.validation.update({"action": "restart", "reasons": reasons, "unsafe": list(_find_harm(current, tested))})
    return result


def _find_harm(current: ServerSettings, tested: ServerSettings) -> Iterator[str]:
    before = index_users(current.users)
    after = index_users(tested.users)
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
    if former.process and former.has_own_file:
        # No drop-in keeps a script from starting it a second time.
        path = separate_dir.resolve_config_path(former)
        renames[f"{path}.former"] = path
    return {new: old for new, old in renames.items() if new != old and os.path.lexists(old)}


def adopt_instance(run: Run, node: NodeConfig, instance: InstanceConfig, former: FoundInstance) -> None:
    """Stop the former unit, and start that of the role. If that fails, go back. Raises HostError, OSError."""
    # The process may have been replaced since the validation.
    if former.account.name != node["server"]["user"]:
        raise HostError(f"it runs as {former.account.name} now. Run again")
    for reason in _find_unsafe_paths(former):
        raise HostError(reason)
    link = instance["required"]["dir"]
    paths = separate_dir.list_new_paths(former)
    process = former.process
    if paths:
        separate_dir.fill_dir(former, paths["dir"])
    if process:
        # This unit is the way back, so it has to outlast a reboot.
        attach_process(run, {**process, "command": [*process["command"], *format_options(paths)]}, systemd.ADMIN_DIR)
    original = former
    former = copy.copy(former)
    former.config = former.config.extend(paths)
    former.unit = process["unit"] if process else former.unit
    unchanged_record = read_record()
    was_enabled = systemd.starts_at_boot(run, former.unit)
    with contextlib.ExitStack() as undo:
        undo.callback(write_record, unchanged_record)
        undo.callback(run, ["systemctl", "start", former.unit])
        undo.callback(run, ["systemctl", "daemon-reload"])
        systemd.systemctl(run, "stop", former.unit)
        if os.path.exists(f"/proc/{former.pid}/cwd"):
            raise HostError(f"{former.unit} has not stopped its server. Correct its ExecStop")
        if paths:
            separate_dir.switch_dir(original, former)
        _record_adoption(former, link, was_enabled=was_enabled)
        for new, old in _list_renames(former).items():
            # Its redis.conf may be in a directory of root, and stays in that.
            account = ROOT if new == f"{old}.former" else former.account
            _rename_as(account, old, new)
            undo.callback(_rename_as, account, new, old)
        make_link(former.config.get("dir"), link)
        for path in (link, f"{link}/redis.conf", f"{link}/{guard.RECORD}", former.drop_in, instance["unit"]["path"]):
            undo.callback(remove_file, path)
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


def _rename_as(account: Account, source: str, target: str) -> None:
    with acting_as(account):
        rename_path(source, target)


def _record_adoption(former: FoundInstance, link: str, *, was_enabled: bool) -> None:
    record = read_record()
    directory = former.config.get("dir")
    entry = record.systems["redis_cluster"]
    entry.predecessors.setdefault(former.unit, was_enabled)
    entry.links.append(link)
    entry.renamed.update(_list_renames(former))
    paths = [*entry.footprint.paths, former.drop_in, f"{directory}/{guard.RECORD}", f"{directory}/{guard.COPIES}"]
    entry.footprint = replace(entry.footprint, paths=paths, backups=[*entry.footprint.backups, directory])
    record.new_directories.append(os.path.dirname(former.drop_in))
    write_record(record)
