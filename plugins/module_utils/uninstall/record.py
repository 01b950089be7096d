# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records what a node has before a system changes it. Each path, unit and account is looked at only the first time."""

from __future__ import annotations

import dataclasses
import glob
import grp
import os
import pwd
import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Union

from ..host import network, systemd
from ..host.accounts import has_account
from ..host.copies import clone_file
from ..host.deletion import remove_tree
from ..host.directories import check_directory, list_foreign
from ..host.files import read_text, write_atomically
from ..host.paths import open_regular_file
from ..host.process import HostError, Run
from ..programs.stored import NewerFormatError, format_stored, parse_stored
from . import packages
from .types import Footprint

#: Has record.json, and a directory for each system with the files that it may replace. Only root can read it.
RECORD_DIR = "/var/lib/steadfast-uninstall"
_FORMAT = 1
_MARK = b"role steadfast.ha."


@dataclass
class Entry:
    """One system on this node."""

    #: of all runs so far
    footprint: Footprint = field(default_factory=Footprint)
    #: What the node had before: paths, addresses, units that ran, and units that started at boot.
    paths: list[str] = field(default_factory=list)
    addresses: list[str] = field(default_factory=list)
    running: list[str] = field(default_factory=list)
    enabled: list[str] = field(default_factory=list)
    #: path -> value, and user -> hash
    kernel_settings: dict[str, str] = field(default_factory=dict)
    passwords: dict[str, str] = field(default_factory=dict)
    #: each user that existed -> the options of usermod that bring back its group, home and shell
    users: dict[str, list[str]] = field(default_factory=dict)
    #: whether the role had set the system up before there was a record, or the record was removed
    is_late: bool = False
    #: see ``Footprint.cluster_paths``
    is_foreign: bool = False
    #: whether an uninstall has begun
    is_stopping: bool = False
    #: Of an adoption: each unit that the role has stopped for one of its own -> whether it started at boot.
    predecessors: dict[str, bool] = field(default_factory=dict)
    #: the role's links to data that was there before, and present path -> former path of the files that it has renamed
    links: list[str] = field(default_factory=list)
    renamed: dict[str, str] = field(default_factory=dict)
    #: directory -> its former user id, group id and mode
    owners: dict[str, list[int]] = field(default_factory=dict)


@dataclass
class Record:
    """All systems on this node. What they can share belongs to none of them, and goes with the last that uses it."""

    systems: dict[str, Entry] = field(default_factory=dict)
    #: each uninstalled system that has left data -> what goes with that data
    leftovers: dict[str, Entry] = field(default_factory=dict)
    new_users: list[str] = field(default_factory=list)
    new_groups: list[str] = field(default_factory=list)
    new_directories: list[str] = field(default_factory=list)
    #: see ``find_brought``
    requested_packages: list[str] = field(default_factory=list)
    foreign_packages: list[str] = field(default_factory=list)


def read_record() -> Record:
    """Return the record of this node. Raises HostError and OSError."""
    return parse_record(read_text(f"{RECORD_DIR}/record.json"))


def parse_record(text: Union[str, bytes]) -> Record:
    """Return the content of record.json; for an empty text, an empty record. Raises HostError and NewerFormatError."""
    try:
        content = parse_stored(text or "{}", f"{RECORD_DIR}/record.json", _FORMAT)
        for entries in (content.get("systems", {}), content.get("leftovers", {})):
            for name, entry in entries.items():
                # Up to 3.0.0, Pacemaker had its commands here.
                entry["footprint"].pop("before_stop", None)
                entries[name] = Entry(**{**entry, "footprint": Footprint(**entry["footprint"])})
        record = Record(**content)
    except (ValueError, TypeError, KeyError, AttributeError) as error:
        raise HostError(f"{RECORD_DIR}/record.json is damaged ({error}). Restore it, or remove it") from None
    for entry in record.leftovers.values():
        # The uninstall of 1.0.0 has left it. It claims whole directories, where the operator may have files, too.
        if not entry.footprint.data_entries:
            entry.footprint = dataclasses.replace(entry.footprint, package_paths=[])
    return record


def check_version(system: str) -> list[str]:
    """Return why a role must not change this node. The role node has the system ''."""
    try:
        entries = read_record().systems
    except NewerFormatError as error:
        return [str(error)]
    except (HostError, OSError):
        # The step that needs the record reports this.
        return []
    # All versions record qnetd in the same way.
    names = entries.keys() - {"qnetd"}
    old_names = {name for name in names if _is_from_1_0_0(entries[name].footprint)}
    # A node keeps the entry of a cluster that it has left. That does not stop the systems that 2.0.0 has upgraded.
    if old_names and (system in old_names or old_names == names):
        return [
            f"steadfast.ha 1.0.0 has set up {', '.join(sorted(old_names))} on this node, and this version cannot "
            "take that over. Uninstall it with its own version first, or upgrade it with 2.0.0"
        ]
    return []


def _is_from_1_0_0(footprint: Footprint) -> bool:
    """Since 2.0.0, each run fills one of two new keys. Only an adopted Pacemaker does not, and it has no units.

    That the keys are there proves nothing: a run for one system adds them, empty, to the entries of all others.
    """
    return bool(footprint.units) and not (footprint.needs or footprint.idle_units)


def write_record(record: Record) -> None:
    """Write the record, or remove it if it has no system."""
    if record.systems or record.leftovers:
        os.makedirs(RECORD_DIR, mode=0o700, exist_ok=True)
        text = format_stored(dataclasses.asdict(record), _FORMAT, indent=1)
        write_atomically(f"{RECORD_DIR}/record.json", text.encode(), 0o600)
    else:
        remove_tree(RECORD_DIR)


def record_predecessors(run: Run, system: str, units: Iterable[str]) -> None:
    """Let an uninstall start these units again. Raises HostError and OSError."""
    enabled = {unit: systemd.starts_at_boot(run, unit) for unit in units}
    if enabled and (entry := (record := read_record()).systems.get(system)):
        entry.predecessors = {**enabled, **entry.predecessors}
        write_record(record)


def forbid_return(system: str) -> None:
    """Let the uninstall refuse an adopted node whose former files no longer fit its data. Raises HostError, OSError."""
    record = read_record()
    if (entry := record.systems.get(system)) and (entry.running or entry.predecessors):
        entry.is_foreign = True
        write_record(record)


def get_copy_path(system: str, path: str = "") -> str:
    """Return where the former content of a file is kept."""
    return f"{RECORD_DIR}/{system}{path}"


def expand(patterns: Iterable[str]) -> list[str]:
    """Return the paths that exist."""
    return sorted({os.path.normpath(path) for pattern in patterns for path in glob.glob(pattern)})


def is_inside(path: str, directory: str) -> bool:
    """Return whether a path is this directory, or in it."""
    return f"{path}/".startswith(f"{directory}/")


def walk_files(paths: Iterable[str], ignored: Collection[str] = ()) -> Iterator[str]:
    """Yield all but the directories at these paths and below them, outside of the ``ignored`` paths."""
    pending = list(paths)
    while pending:
        path = pending.pop()
        if path in ignored:
            continue
        if is_directory(path):
            pending += list_children(path)
        else:
            yield path


def list_children(directory: str) -> list[str]:
    """Return the paths in a directory, without lost+found."""
    return [f"{directory}/{name}" for name in list_foreign(directory, ())]


def list_filled(patterns: Iterable[str]) -> list[str]:
    """Return the directories that have a file."""
    return [path for path in expand(patterns) if any(walk_files(list_children(path)))]


def is_directory(path: str) -> bool:
    """Return whether a path is a directory, and not a link to one."""
    return os.path.isdir(path) and not os.path.islink(path)


def list_addresses(run: Run) -> list[str]:
    """Return the addresses of this node."""
    return [entry["address"] for entries in network.read_interfaces(run).values() for entry in entries]


def list_running(run: Run, patterns: Iterable[str]) -> list[str]:
    """Return the units that run, start or stop, in the order of the patterns."""
    units = systemd.read_units(run, list(patterns), "ActiveState")
    return [name for name, unit in units.items() if unit.get("ActiveState") not in ("inactive", "failed")]


def list_enabled(run: Run, patterns: Iterable[str]) -> list[str]:
    """Return the units that start at boot. systemd itself finds only loaded instances by a pattern."""
    names = []
    for pattern in patterns:
        links = [os.path.basename(path) for path in expand([f"{systemd.ADMIN_DIR}/*.wants/{pattern}"])]
        names += links or ([pattern] if "*" not in pattern and systemd.starts_at_boot(run, pattern) else [])
    return names


def has_role_files(footprint: Footprint) -> bool:
    """Return whether a file has the header of a role."""
    return any(map(_has_mark, expand([*footprint.paths, *footprint.secrets])))


def _has_mark(path: str) -> bool:
    if not os.path.isfile(path):
        return False
    with open_regular_file(path) as file:
        return _MARK in file.read(500)


def check_needs(system: str, footprint: Footprint) -> list[str]:
    """Return why a system cannot use its directories. Changes nothing. Raises HostError and OSError."""
    record = read_record()
    if entry := record.systems.get(system) or record.leftovers.get(system):
        used = expand(_list_patterns(entry.footprint))
    else:
        used = expand(_list_patterns(footprint)) if has_role_files(footprint) else []
    errors = []
    for need in footprint.needs:
        is_used = any(is_inside(os.path.normpath(need["path"]), path) for path in used)
        errors += check_directory({**need, "entries": need.get("entries", ["*"] if is_used else [])})
    return errors


def record_system(run: Run, system: str, footprint: Footprint) -> None:
    """Add a system to the record of this node, and copy the files that it may replace. Raises HostError, OSError."""
    record = read_record()
    for path in add_system(run, record, system, footprint):
        os.makedirs(RECORD_DIR, mode=0o700, exist_ok=True)
        clone_file(path, get_copy_path(system, path))
    write_record(record)


def add_system(run: Run, record: Record, system: str, footprint: Footprint) -> list[str]:
    """Add what is new in a footprint to ``record``, and return the files that need a copy. Changes nothing else."""
    if system not in record.systems:
        record.systems[system] = record.leftovers.pop(system, Entry())
        _read_first_state(run, record.systems[system], footprint)
    entry = record.systems[system]
    known = dataclasses.asdict(entry.footprint)
    declared = dataclasses.asdict(footprint)
    added = {key: [value for value in values if value not in known[key]] for key, values in declared.items()}
    new = Footprint(**added)
    patterns = _list_patterns(new)
    recorded = expand(_list_patterns(entry.footprint))
    existing = [path for path in expand(patterns) if path not in recorded and not _is_ours(path, entry.is_late)]
    trees = [path for path in expand(entry.footprint.paths) if path not in entry.paths]
    existing = [path for path in existing if not any(is_inside(path, tree) for tree in trees)]
    entry.paths += existing
    for path in filter(is_directory, new.owned_directories):
        status = os.stat(path)
        entry.owners[path] = [status.st_uid, status.st_gid, status.st_mode]
    # A directory such as /srv or /var/log is not ours alone.
    added["backups"] += [path for path in list_filled(new.data) if path in existing]
    entry.is_stopping = False
    # A former VIP may be an address of the machine by now.
    current = {key: declared[key] for key in ("addresses", "members", "needs", "notes")}
    entry.footprint = Footprint(**{**{key: [*known[key], *added[key]] for key in known}, **current})
    if not entry.is_late:
        for path in expand(new.kernel_settings):
            # A file in /sys lists all values: always [madvise] never
            entry.kernel_settings[path] = re.sub(r".*\[(\w+)\].*", r"\1", read_text(path))
    for user in new.passwords:
        shadow = re.search(rf"(?m)^{re.escape(user)}:([^:]*)", read_text("/etc/shadow"))
        entry.passwords[user] = shadow[1] if shadow and not entry.is_late else "!"
    for account in pwd.getpwall():
        if account.pw_name in new.users:
            entry.users[account.pw_name] = ["-g", str(account.pw_gid), "-d", account.pw_dir, "-s", account.pw_shell]
    record.new_users += [name for name in new.users if not has_account(pwd.getpwnam, name)]
    record.new_groups += [name for name in new.groups if not has_account(grp.getgrnam, name)]
    parents = {str(parent) for pattern in (*patterns, *new.directories) for parent in Path(pattern).parents}
    parents.update(new.directories)
    # For its SELinux label, the role node may have made a directory already.
    record.new_directories += sorted(path for path in parents if not glob.glob(path) or "/steadfast" in path)
    if new.packages:
        installed = packages.read_packages(run)
        brought = packages.find_brought(installed, record.requested_packages, record.foreign_packages)
        record.foreign_packages = sorted(set(installed) - brought)
        record.requested_packages += new.packages
    return [path for path in existing if not is_directory(path) and path not in expand(new.data)]


def _list_patterns(footprint: Footprint) -> list[str]:
    return [*footprint.paths, *footprint.secrets, *footprint.package_paths, *footprint.data]


def _is_ours(path: str, is_late: bool) -> bool:
    """Return whether the role has brought a path before it was recorded."""
    return _has_mark(path) or (is_late and "steadfast" in path)


def _read_first_state(run: Run, entry: Entry, footprint: Footprint) -> None:
    entry.is_late = has_role_files(footprint)
    units = footprint.shared_units if entry.is_late else [*footprint.units, *footprint.last_units]
    entry.running = list_running(run, units)
    entry.enabled = list_enabled(run, units)
    entry.is_foreign = bool((entry.running or entry.enabled) and expand(footprint.cluster_paths))
    entry.addresses = [] if entry.is_late or entry.running else list_addresses(run)
