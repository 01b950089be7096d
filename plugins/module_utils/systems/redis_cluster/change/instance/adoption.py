# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replaces the unit of an instance that was set up by hand with that of the role.

The data stays in its directory, and ``DATA_DIR/PORT`` becomes a link to that. The uninstall undoes this.
"""

from __future__ import annotations

import contextlib
import copy
import os
from collections.abc import Iterator
from dataclasses import replace

from .....catalogue.finding import FindingData
from .....host import systemd
from .....host.accounts import ROOT, Account, acting_as
from .....host.copies import make_link, rename_path
from .....host.deletion import remove_file
from .....host.files import write_atomically
from .....host.process import HostError, Run
from .....host.process_unit import attach_process
from .....uninstall.record import read_record, write_record
from ...config.acl import index_users
from ...config.directives import SECRET_DIRECTIVE
from ...config.instance import ServerSettings
from ...programs import guard
from ...read.former import (
    FIXED,
    NEEDS_REPLICA,
    find_obstacles,
    find_unsafe_paths,
    list_new_paths,
    list_renames,
    list_unit_settings,
    read_former_settings,
)
from ...read.found import FoundInstance, format_options
from ...read.from_files import complete_settings
from ...read.local import LocalInstance, load_rendered_files
from ...types import InstanceConfig, NodeConfig
from .. import refusals
from ..effects import describe_change
from . import separate_dir
from .change import InstanceChange
from .compare import OVERRIDDEN_DIRECTIVES
from .sandbox import run_test_server
from .validate import InstanceResult, describe_start, object_to

_WITHOUT_EFFECT = ("cluster-announce-ip", "cluster-config-file", "cluster-allow-replica-migration")
_OF_LAYOUT = (*OVERRIDDEN_DIRECTIVES, "requirepass", "unixsocketperm")


def validate_adoption(run: Run, node: NodeConfig, instance: InstanceConfig, former: FoundInstance) -> InstanceResult:
    """Compare all running settings with those of a test start. Raises ConfigRejected, CommandError, OSError."""
    desired = load_rendered_files(instance)
    server = node["server"]
    link = instance["required"]["dir"]
    current, password = read_former_settings(former)
    result = InstanceResult(describe_start(desired.config), list(find_obstacles(run, former, current)))
    new_dir = list_new_paths(former).get("dir")
    if new_dir and not node["connection"]["replicas"]:
        result.errors.append(NEEDS_REPLICA)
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
    wanted = {name: value for name, value in tested.values.items() if name not in _OF_LAYOUT and "slave" not in name}
    wanted.update({name: desired.config.get(name) for name in ("bind", "logfile")})
    # The server lowers it to fit its limit of open files, and the test start has another limit.
    wanted["maxclients"] = desired.config.get("maxclients", current.values["maxclients"])
    changed = sorted(name for name, value in wanted.items() if value != current.values.get(name, value))
    result.errors += [f"{name} differs. Change it in a later run" for name in changed if name in FIXED]
    result.warnings = [
        f"{name} changes"
        + ("" if SECRET_DIRECTIVE.fullmatch(name) else f" from {current.values[name]!r} to {wanted[name]!r}")
        for name in changed
    ]
    if path := current.values["unixsocket"]:
        result.warnings.append(f"the socket {path} is not kept")
    if new_dir:
        result.warnings.append(f"its keys are copied to {new_dir}, which becomes its dir")
    changes = [name for name in changed if name not in _WITHOUT_EFFECT]
    result.validation["action"] = "restart"
    result.validation["changes"] = changes
    result.validation["reasons"] = [
        f"take over from {former.unit or 'a start by hand'}",
        *map(describe_change, changes),
    ]
    result.validation["unsafe"] = list(_find_harm(current, tested))
    return result


def _find_harm(current: ServerSettings, tested: ServerSettings) -> Iterator[FindingData]:
    before = index_users(current.users)
    after = index_users(tested.users)
    for name, rules in before.items():
        if set(rules) - {"sanitize-payload", *after.get(name, ())}:
            text = f"the user {name} would lose a password or a right"
            yield object_to(refusals.USER_LOSES_RIGHTS, text, "See redis_cluster_users", name)
    if path := current.values["unixsocket"]:
        yield object_to(refusals.SOCKET_REMOVED, f"clients would lose the socket {path}", "Move them to TCP")
    limit = tested.values["maxmemory"]
    if limit != current.values["maxmemory"] and 0 < int(limit) < int(current.info["used_memory"]):
        text = f"maxmemory {limit} is less than the instance uses now"
        yield object_to(refusals.LIMIT_TOO_LOW, text, "Raise it", "maxmemory")


def adopt_instance(run: Run, node: NodeConfig, instance: InstanceConfig, former: FoundInstance) -> None:
    """Stop the former unit, and start that of the role. If that fails, go back. Raises HostError, OSError."""
    # The process may have been replaced since the validation.
    if former.account.name != node["server"]["user"]:
        raise HostError(f"it runs as {former.account.name} now. Run again")
    for reason in find_unsafe_paths(former):
        raise HostError(reason)
    link = instance["required"]["dir"]
    paths = list_new_paths(former)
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
        for new, old in list_renames(former).items():
            # Its redis.conf may be in a directory of root, and stays in that.
            account = ROOT if new == f"{old}.former" else former.account
            _rename_as(account, old, new)
            undo.callback(_rename_as, account, new, old)
        make_link(former.config.get("dir"), link)
        own_files = [f"{link}/{name}" for name in ("redis.conf", guard.RECORD, guard.CLEAN_STOP)]
        for path in (link, *own_files, former.drop_in, instance["unit"]["path"]):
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
    entry.renamed.update(list_renames(former))
    guard_files = [f"{directory}/{name}" for name in (guard.RECORD, guard.CLEAN_STOP, guard.COPIES)]
    paths = [*entry.footprint.paths, former.drop_in, *guard_files]
    entry.footprint = replace(entry.footprint, paths=paths, backups=[*entry.footprint.backups, directory])
    record.new_directories.append(os.path.dirname(former.drop_in))
    write_record(record)
