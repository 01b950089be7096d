# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of an uninstall on one node, in their order. Each can be repeated, and raises HostError and OSError."""

from __future__ import annotations

import contextlib
import grp
import os
import pwd
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

from ..host import network, systemd
from ..host.accounts import has_account
from ..host.copies import clone_file, rename_path
from ..host.deletion import remove_file, remove_if_empty, remove_tree
from ..host.files import read_text
from ..host.mounts import list_mount_points
from ..host.ownership import set_owner
from ..host.process import HostError, Run, run_checked
from . import packages
from .data import read_data_directories
from .record import (
    Entry,
    expand,
    get_copy_path,
    is_directory,
    is_inside,
    list_children,
    list_enabled,
    list_running,
    walk_files,
    write_record,
)
from .removal import DATED_SUFFIXES, Uninstall
from .types import Footprint, Removal

#: Longer than the roles' own units wait for a clean stop. Pacemaker would wait for half an hour.
_STOP_TIMEOUT_S = 330
#: For most units, systemd reports a start before the program has read its files.
_SETTLE_S = 3


def prepare_stop(uninstall: Uninstall) -> None:
    """Note what has to run again afterwards, and make sure that a reboot starts nothing."""
    run = uninstall.run
    entry = uninstall.entry
    if not entry.is_stopping:
        entry.running = uninstall.list_resumed()
        entry.enabled = list_enabled(run, entry.enabled)
        entry.enabled += [unit for unit, was_enabled in entry.predecessors.items() if was_enabled]
        entry.is_stopping = True
        write_record(uninstall.record)
    for unit in uninstall.list_units([*entry.footprint.units, *entry.footprint.last_units]):
        run(["systemctl", "disable", unit])


def stop_system(uninstall: Uninstall) -> None:
    """Stop the units, and remove the VIPs that they have left."""
    _stop_units(uninstall, uninstall.entry.footprint.units)
    for vip in uninstall.list_vips():
        for interface, entries in network.read_interfaces(uninstall.run).items():
            for prefix in (entry["prefix"] for entry in entries if entry["address"] == vip):
                run_checked(uninstall.run, ["ip", "address", "delete", f"{vip}/{prefix}", "dev", interface])


def _stop_units(uninstall: Uninstall, patterns: Sequence[str]) -> None:
    run = uninstall.run
    for unit in uninstall.list_units(patterns):
        systemd.mark_stop(unit)
        run(["timeout", str(_STOP_TIMEOUT_S), "systemctl", "stop", unit])
        if list_running(run, [unit]):
            if watchdogs := list_running(run, uninstall.entry.footprint.watchdog_units):
                raise HostError(
                    f"{unit} does not stop, and {watchdogs[0]} would reset this node if it were killed. "
                    f"See what it waits for in 'journalctl -u {unit}', end that, and run again"
                )
            run(["systemctl", "kill", "--signal=KILL", unit])
            systemd.systemctl(run, "stop", unit)
    for pattern in patterns:
        run(["systemctl", "reset-failed", pattern])


def remove_system(uninstall: Uninstall) -> None:
    """Remove what the system has brought, and restore what it has replaced."""
    run = uninstall.run
    entry = uninstall.entry
    _stop_units(uninstall, entry.footprint.last_units)
    removal = uninstall.find_removal()
    if removal["errors"]:
        raise HostError("; ".join(removal["errors"]))
    if removal["packages"]:
        _remove_packages(uninstall, removal["packages"])
    for path in removal["paths"]:
        remove_tree(path)
    for path in uninstall.list_replaced():
        clone_file(get_copy_path(uninstall.system, path), path)
    _restore_layout(entry)
    _remove_data(uninstall, removal["kept_data"])
    for path, value in entry.kernel_settings.items():
        if read_text(path) == value:
            continue
        with contextlib.suppress(OSError):  # Read-only in a container, and so never changed.
            Path(path).write_text(value, encoding="utf-8")
        if path.startswith("/proc/sys/"):
            # Another file may ask for a value by now.
            run(["/lib/systemd/systemd-sysctl", f"--prefix={path}"])
    _restore_accounts(run, entry, removal)


def _restore_layout(entry: Entry) -> None:
    # The links go first. Through them, a second attempt would take a former file for one of the role.
    for link in filter(os.path.islink, entry.links):
        remove_file(link)
    for path in filter(os.path.lexists, entry.renamed):
        rename_path(path, entry.renamed[path])
    for path in filter(is_directory, entry.owners):
        user_id, group_id, mode = entry.owners[path]
        set_owner(path, user_id, group_id, mode)


def _restore_accounts(run: Run, entry: Entry, removal: Removal) -> None:
    for user, options in entry.users.items():
        run(["usermod", *options, user])  # It refuses a user who is gone, or has processes.
    for user, password_hash in entry.passwords.items():
        _set_password_hash(run, user, password_hash)
    for user in removal["users"]:
        run_checked(run, ["userdel", user])
    for group in removal["groups"]:
        if has_account(grp.getgrnam, group):
            run_checked(run, ["groupdel", group])


def _remove_data(uninstall: Uninstall, kept: Sequence[str]) -> None:
    """Without ``ha_delete_data``, only empty directories of the system go."""
    for directory in read_data_directories(uninstall.entry, uninstall.others):
        if directory.path in kept:
            continue
        for path in directory.entries:
            if uninstall.deletes_data or not (list_mount_points(path) or any(walk_files([path]))):
                remove_tree(path)
        if directory.path not in uninstall.entry.paths:
            remove_if_empty(directory.path)


def _remove_packages(uninstall: Uninstall, names: Sequence[str]) -> None:
    """Remove packages. Some delete their user, who may still own data or serve another system: add it again."""
    run = uninstall.run
    record = uninstall.record
    footprint = uninstall.entry.footprint
    # Without the package that has pulled them in, the next run would not find the others.
    brought = packages.find_brought(packages.read_packages(run), record.requested_packages, record.foreign_packages)
    record.requested_packages = sorted(brought)
    write_record(record)
    users = [user for user in pwd.getpwall() if user.pw_name in footprint.users]
    groups = [group for group in grp.getgrall() if group.gr_name in footprint.groups]
    try:
        packages.remove_packages(run, names)
    finally:
        for group in groups:
            if not has_account(grp.getgrnam, group.gr_name):
                run_checked(run, ["groupadd", "--system", f"--gid={group.gr_gid}", group.gr_name])
        for user in users:
            if not has_account(pwd.getpwnam, user.pw_name):
                ids = [f"--uid={user.pw_uid}", f"--gid={user.pw_gid}"]
                run_checked(run, ["useradd", "--system", *ids, "-d", user.pw_dir, "-s", user.pw_shell, user.pw_name])
    record.requested_packages = sorted(brought.difference(names))


def _resume_units(run: Run, entry: Entry) -> None:
    """A unit that fails keeps no other one from its start."""
    errors = []
    for verb, units in (("enable", entry.enabled), ("reload-or-restart", entry.running)):
        for unit in units:
            if systemd.read_unit(run, unit, "LoadState").get("LoadState") == "loaded":
                try:
                    systemd.systemctl(run, verb, unit)
                except HostError as error:
                    errors.append(str(error))
    if entry.predecessors:
        time.sleep(_SETTLE_S)
        errors += [
            f"{name} does not stay up with its former files. See 'journalctl -u {name}', correct them, and run again"
            for name, state in systemd.read_units(run, list(entry.predecessors), "SubState").items()
            if state.get("SubState") in ("failed", "auto-restart")
        ]
    if errors:
        raise HostError("; ".join(errors))


def finish_uninstall(uninstall: Uninstall) -> None:
    """Run what ran before, and take the system out of the record."""
    run = uninstall.run
    record = uninstall.record
    entry = uninstall.entry
    footprint = entry.footprint
    in_use = [path for other in uninstall.others for path in (*other.paths, *other.secrets, *other.directories)]
    for directory in reversed(expand(record.new_directories)):
        is_unused = not any(is_inside(path, directory) for path in in_use) and not list_children(directory)
        # A package that stays needs its directories.
        if is_unused and not packages.is_as_delivered(run, directory):
            remove_if_empty(directory)
    systemd.systemctl(run, "daemon-reload")
    _resume_units(run, entry)
    has_data = bool(uninstall.find_removal()["kept_data"])
    record.systems.pop(uninstall.system, None)
    record.leftovers.pop(uninstall.system, None)
    if has_data:
        staying = sorted(packages.find_installed(packages.read_packages(run), footprint.packages))
        rest = Footprint(
            data=footprint.data,
            data_entries=footprint.data_entries,
            package_data=footprint.package_data,
            backups=footprint.backups,
            users=footprint.users,
            groups=footprint.groups,
            packages=staying,
            package_paths=expand(footprint.package_paths),
        )
        remaining = expand([*rest.data, *rest.package_paths])
        record.leftovers[uninstall.system] = Entry(rest, [path for path in entry.paths if path in remaining])
    record.new_users = [name for name in record.new_users if has_account(pwd.getpwnam, name)]
    record.new_groups = [name for name in record.new_groups if has_account(grp.getgrnam, name)]
    write_record(record)
    remove_tree(get_copy_path(uninstall.system))


def remove_secrets(run: Run, system: str, footprint: Footprint, more_files: Sequence[str] = ()) -> list[str]:
    """Remove the secrets from a node that has left its cluster, and return their paths.

    Their copies go, too: a cluster that the role has taken over still has its former key.
    """
    if running := list_running(run, footprint.units):
        raise HostError(f"{running[0]} still runs there")
    secrets = [*footprint.secrets, *more_files]
    patterns = [pattern + suffix for pattern in secrets for suffix in ("", *DATED_SUFFIXES)]
    paths = expand([*patterns, *(get_copy_path(system, pattern) for pattern in secrets)])
    for path in paths:
        remove_tree(path)
    for user in footprint.passwords:
        _set_password_hash(run, user, "!")
    if foreign := [path for path in expand(footprint.foreign_secrets) if any(walk_files([path]))]:
        raise HostError(f"the role removes only its own files, and did not write {', '.join(foreign)}")
    return paths


def _set_password_hash(run: Run, user: str, password_hash: str) -> None:
    if has_account(pwd.getpwnam, user):
        with tempfile.NamedTemporaryFile(buffering=0) as file:
            file.write(f"{user}:{password_hash}\n".encode())
            run_checked(run, ["sh", "-c", 'cat "$0" | chpasswd --encrypted', file.name])
