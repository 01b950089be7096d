# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes one instance on this node. Every function may be interrupted and run again.

All of them raise HostError, CommandError or OSError.
"""

from __future__ import annotations

import contextlib
import grp
import os
import pwd
import time
from collections.abc import Collection, Mapping, Sequence
from typing import Optional

from .....host.accounts import acting_as
from .....host.copies import copy_content, rename_path
from .....host.deletion import remove_file
from .....host.directories import list_foreign
from .....host.files import read_text, replacing_file, write_atomically
from .....host.ownership import give_tree, set_owner
from .....host.paths import make_directories, open_parent
from .....host.process import HostError, Run, poll
from .....host.systemd import mark_stop, read_journal, systemctl
from .....parsing.text import encode_text
from .....uninstall.record import forbid_return
from ...config.directives import LOAD_MODULE
from ...config.entries import list_instance_entries
from ...config.instance import ServerSettings
from ...config.parser import Config, parse_config
from ...config.replies import parse_fields, parse_nodes
from ...config.unit import BOOT_MARKS
from ...programs.guard import RECORD
from ...read.aof import has_damaged_aof
from ...read.keys import call_all
from ...read.local import LocalInstance, load_rendered_files
from ...read.resp import Client, CommandError
from ...types import InstanceConfig, NodeConfig, Preparation
from ..topology.takeover import take_over
from .compare import can_be_tried, compare_instance, get_program_and_user
from .data import ROLLBACK_MARK, back_up_data_files, make_new_dir, prepare_files
from .saved import SavedInstance

#: How long a snapshot or the rewrite of an AOF may take.
SAVE_SECONDS = 3600
#: ends the name of a second link to a snapshot that exists only because a run has taken it
_RUN_MARK = ".of-run"
#: The test start has loaded the module, but outside of the unit.
_MODULE_ADVICE = (
    " If a module is the cause: the unit hides /home and /tmp, and forbids other writable directories and generated"
    " code. Allow what the module needs in redis_cluster_unit_extra, such as ReadWritePaths=DIRECTORY or"
    " MemoryDenyWriteExecute=false."
)
_BACKGROUND_JOBS = ("loading", "rdb_bgsave_in_progress", "aof_rewrite_in_progress", "aof_rewrite_scheduled")


class InstanceChange:
    """Starts, reloads or restarts one instance with its rendered files. ``checkpoint`` gets what a way back needs."""

    def __init__(self, run: Run, node: NodeConfig, instance: InstanceConfig, checkpoint: str = "") -> None:
        self._saved = SavedInstance(checkpoint, instance["port"])
        self._run = run
        self._node = node
        self._instance = instance
        self._local = LocalInstance(node["layout"], instance["port"], node["passwords"])
        self._desired = load_rendered_files(instance)

    def start(self, preparations: Collection[Preparation] = ()) -> None:
        """Stop the instance if it runs, write its files, and start it."""
        if self._local.written.unit_text:
            mark_stop(self._local.unit)
            systemctl(self._run, "stop", self._local.unit)
        prepare_files(self._desired.config, preparations)
        self.write_files()
        start_unit(self._run, self._local.unit, self._desired.config)
        remove_loaded_snapshot(self._desired.config)

    def copy_data(self, directory: str) -> None:
        """Copy the data of the instance to ``directory/PORT``. A unit that keeps failing is stopped for that."""
        running = self._local.read_if_running()
        if running and running.settings.info["loading"] == "0":
            save_snapshot(self._local, directory)
        else:
            mark_stop(self._local.unit)
            self._run(["systemctl", "stop", self._local.unit])
            back_up_data_files(self._desired.config, f"{directory}/{self._local.port}")

    def take_over(self) -> None:
        """Let a replica take its master's place without a vote, unless it was elected meanwhile."""
        with self._local.connect() as client:
            take_over(client)

    def restart(self, tested: Optional[ServerSettings]) -> None:
        """Restart an instance that answers. What an operator has changed in it is set again."""
        with self._local.connect() as client:
            prepare_aof(client, self._local, self._desired.config)
            difference = compare_instance(self._desired, tested, self._local.read_running_state(client))
        if os.path.islink(self._instance["required"]["dir"]) and get_program_and_user(
            self._desired
        ) != get_program_and_user(self._local.started):
            forbid_return("redis_cluster")
        settings = [["CONFIG", "SET", *pair] for pair in difference.settings_by_hand.items()]
        commands = [*difference.users_by_hand.values(), *settings]
        self._saved.note_restart(commands)
        self.start()
        repeat_commands(LocalInstance(self._node["layout"], self._local.port, self._node["passwords"]), commands)

    def try_settings(self, tested: Optional[ServerSettings]) -> None:
        """Apply the settings that a trial may set. No file changes, so a restart would end them."""
        with self._local.connect() as client:
            running = self._local.read_running_state(client)
            settings = compare_instance(self._desired, tested, running).settings
            if tried := {name: value for name, value in settings.items() if can_be_tried(name)}:
                self._saved.add_settings(running.settings.values, tried)
                set_settings(client, self._local, tried)

    def reload(self, tested: Optional[ServerSettings]) -> None:
        """Apply the settings and users that need no restart, then write the files.

        Files come last: with ``appendonly yes`` and no AOF, the instance would start empty.
        """
        local = self._local
        with local.connect() as client:
            running = local.read_running_state(client)
            difference = compare_instance(self._desired, tested, running)
            if "appendonly" in difference.settings and os.path.islink(self._instance["required"]["dir"]):
                forbid_return("redis_cluster")
            if difference.loads_users:
                self._saved.note_users()
                # The group of the server that runs now. It may not be the wanted one yet.
                self._write_acl(grp.getgrgid(os.stat(local.runtime_dir).st_gid).gr_name)
            if difference.settings:
                self._saved.add_settings(running.settings.values, difference.settings)
                set_settings(client, local, difference.settings)
            if difference.loads_users:
                # One transaction, so that a user that was switched off by hand is never on.
                replies = call_all(client, [["MULTI"], ["ACL", "LOAD"], *difference.users_by_hand.values(), ["EXEC"]])
                for error in replies[-1]:
                    if isinstance(error, CommandError):
                        raise error
                write_atomically(f"{local.runtime_dir}/known.acl", encode_text(self._desired.acl_text), 0o600)
        if not difference.replaces_server:
            self.write_files()

    def reset(self) -> None:
        """Rename the data directory of the instance, and start it empty and with a new node id."""
        mark_stop(self._local.unit)
        self._run(["systemctl", "stop", self._local.unit])
        data_dir = self._instance["required"]["dir"]
        rename_path(data_dir, f"{data_dir}.copy-{time.strftime('%Y%m%dT%H%M%S')}")
        self.start()

    def _write_acl(self, group: str) -> None:
        write_atomically(self._instance["acl"]["path"], encode_text(self._desired.acl_text), 0o640, group=group)

    def write_files(self) -> None:
        """Write redis.conf, ACL file and unit, and make the user of the server the owner of the data."""
        account = pwd.getpwnam(self._node["server"]["user"])
        group = grp.getgrgid(account.pw_gid).gr_name
        data_dir = self._instance["required"]["dir"]
        make_directories(data_dir, 0o750)
        foreign = list_foreign(data_dir, list_instance_entries(self._desired.config_text))
        give_tree(data_dir, account.pw_uid, account.pw_gid, foreign)
        own_file = f"{data_dir}/redis.conf"
        write_atomically(own_file, encode_text(self._remove_managed_lines(own_file)), 0o600, account.pw_name, group)
        self._write_acl(group)
        write_atomically(self._instance["config"]["path"], self._desired.config_text.encode(), 0o640, group=group)
        unit_path = self._instance["unit"]["path"]
        is_enabled = self._node["enabled"]
        if self._local.needs_boot_change(is_enabled):
            # Without the mark, so that the next run finishes this if it is interrupted.
            write_atomically(unit_path, self._desired.unit_text.removesuffix(BOOT_MARKS[is_enabled]).encode())
            systemctl(self._run, "enable" if is_enabled else "disable", self._local.unit, "--no-reload")
        write_atomically(unit_path, self._desired.unit_text.encode())
        systemctl(self._run, "daemon-reload")

    def _remove_managed_lines(self, own_file: str) -> str:
        """Return the text of the server's own redis.conf without the directives that the role manages.

        CONFIG REWRITE copies the role's directives into the server's own file. There they would stay for ever.
        """
        text = "" if os.path.islink(own_file) else read_text(own_file)
        managed = self._local.written.config.names
        numbers = {directive.line for directive in parse_config(text).directives if directive.name in managed}
        return "\n".join(line for number, line in enumerate(text.split("\n"), 1) if number not in numbers)


def start_unit(run: Run, unit: str, config: Config) -> None:
    """Start an instance. If that fails, the error has the end of its log."""
    try:
        systemctl(run, "start", unit)
    except HostError as error:
        log = read_journal(run, unit)
        if "redis-check-aof" in log or "valkey-check-aof" in log:
            log += " Do not follow this advice yet: it deletes keys. Run the playbook redis_cluster_fix first."
        if "matching module" in log:
            log += f" {LOAD_MODULE}."
        elif config.find("loadmodule"):
            log += _MODULE_ADVICE
        raise HostError(f"The instance did not start: {error} End of its log: {log}") from None


def set_settings(client: Client, local: LocalInstance, settings: Mapping[str, str]) -> None:
    """Change directives of a running instance, and note that for later runs."""
    names = {*read_text(f"{local.runtime_dir}/set").split(), *settings}
    write_atomically(f"{local.runtime_dir}/set", "\n".join(sorted(names)).encode(), 0o600)
    # One command, because a certificate and its key have to change together.
    client.call("CONFIG", "SET", *(word for pair in settings.items() for word in pair))
    if "tls-cert-file" in settings:
        write_atomically(f"{local.runtime_dir}/certificate", b"", 0o600)
    if settings.keys() & {"appendonly", "cluster-announce-ip"}:
        remove_file(f"{local.config.get('dir')}/{RECORD}")
    if "appendonly" in settings:
        _wait_until_idle(client)


def prepare_aof(client: Client, local: LocalInstance, config: Config) -> None:
    """Make sure that a start with ``config`` can load the AOF of a running instance."""
    # An AOF that has a command under its former name cannot be loaded.
    renamed = client.credentials.renamed
    has_aof = _wait_until_idle(client)["aof_enabled"] == "1"
    needs_rewrite = renamed != config.renamed_commands
    needs_rewrite |= has_damaged_aof(client, local.started.config.get("dir"))
    if has_aof and needs_rewrite and renamed.get("BGREWRITEAOF") != "":
        client.call("BGREWRITEAOF")
        _wait_until_idle(client)


def repeat_commands(local: LocalInstance, commands: Sequence[Sequence[str]]) -> None:
    """Set again what an operator has changed before a restart."""
    with local.connect() as client:
        # The new files may have disabled these commands.
        call_all(client, [command for command in commands if client.credentials.renamed.get(command[0]) != ""])


def retire_instance(run: Run, local: LocalInstance) -> None:
    """Stop an instance that has left its cluster, and remove its configuration. Its data stays."""
    running = local.read_if_running()
    if running and running.settings.info["cluster_enabled"] == "1":
        with local.connect() as client:
            lines = parse_nodes(client.call("CLUSTER", "NODES"))
        if len(lines) > 1 or lines[0].slots:
            raise HostError(
                "the instance is still a member of the cluster, so it was not stopped. Run the playbook again"
            )
    systemctl(run, "stop", local.unit)
    systemctl(run, "disable", local.unit)
    # Not the aclfile that the file names: the server's account may be able to change an included file.
    stem = f"{os.path.dirname(local.config_path)}/{local.port}"
    paths = [local.config_path, f"{stem}.acl", f"{stem}.json"] if local.config_path else []
    for path in (*paths, f"{local.layout['unit_dir']}/{local.watch_unit}", local.unit_path):
        remove_file(path)


def save_snapshot(local: LocalInstance, rollback_dir: str = "") -> str:
    """Let an instance write a snapshot, and return its path for ``open_file``. ``rollback_dir`` gets a copy."""
    config = local.started.config
    snapshot = _get_snapshot_path(config)
    is_new = not os.path.exists(snapshot)
    with local.connect() as client:
        _wait_until_idle(client)
        client.call("BGSAVE")
        if _wait_until_idle(client)["rdb_last_bgsave_status"] != "ok":
            raise HostError(f"the snapshot failed. See 'journalctl -u {local.unit}'")
    if rollback_dir:
        _copy_for_rollback(local, snapshot, rollback_dir)
        if is_new and config.is_volatile:
            with contextlib.suppress(OSError), acting_as(local.account), open_parent(snapshot) as (parent, name):
                os.link(name, name + _RUN_MARK, src_dir_fd=parent, dst_dir_fd=parent, follow_symlinks=False)
    return snapshot


def _get_snapshot_path(config: Config) -> str:
    return os.path.join(config.get("dir"), os.path.basename(config.get("dbfilename", "dump.rdb")))


def remove_loaded_snapshot(config: Config) -> None:
    """Delete the snapshot that the run took for the restart of an instance without persistence.

    A server that never saves would load the run's snapshot at each later start, and deleted keys would return.
    """
    snapshot = _get_snapshot_path(config)
    with contextlib.suppress(FileNotFoundError):
        if config.is_volatile and not config.has_save_points and os.path.samefile(snapshot, snapshot + _RUN_MARK):
            remove_file(snapshot)
    remove_file(snapshot + _RUN_MARK)


def _wait_until_idle(client: Client) -> Mapping[str, str]:
    """Wait until the server writes neither a snapshot nor a new AOF. Return INFO persistence."""

    def is_idle(info: Mapping[str, str]) -> bool:
        return all(info[job] != "1" for job in _BACKGROUND_JOBS)

    info = poll(lambda: parse_fields(client.call("INFO", "persistence")), is_idle, SAVE_SECONDS, 0.1)
    if not is_idle(info):
        raise HostError(
            f"the instance still writes its snapshot or AOF after {SAVE_SECONDS} s. Check its disk, and run again"
        )
    return info


def _copy_for_rollback(local: LocalInstance, snapshot: str, rollback_dir: str) -> None:
    """Make a directory from which the instance can start, with its place in the cluster."""
    make_directories(rollback_dir)
    set_owner(rollback_dir, mode=0o755)
    directory = f"{rollback_dir}/{local.port}"
    config = local.written.config
    make_new_dir(directory)
    # A server with appendonly reads only its AOF, and accepts a snapshot as the start of one.
    has_aof = config.get("appendonly") == "yes"
    name = config.get("appendfilename", "appendonly.aof") if has_aof else os.path.basename(snapshot)
    _copy_file(local, snapshot, f"{directory}/{os.path.basename(name)}")
    with contextlib.suppress(FileNotFoundError):
        _copy_file(local, f"{os.path.dirname(snapshot)}/nodes.conf", f"{directory}/nodes.conf")
    write_atomically(f"{directory}/{ROLLBACK_MARK}", b"")


def _copy_file(local: LocalInstance, source: str, target: str) -> None:
    with local.open_file(source) as file, replacing_file(target, 0o600) as copy:
        copy_content(file, copy)
