# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares a node with its record, and finds what an uninstall has to do. Changes nothing."""

from __future__ import annotations

import contextlib
import fnmatch
import glob
import grp
import ipaddress
import os
import pwd
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ..host.files import hash_file, read_text
from ..host.process import Run
from . import packages
from .record import (
    Entry,
    Record,
    expand,
    get_copy_path,
    has_account,
    list_addresses,
    list_enabled,
    list_filled,
    list_running,
)
from .types import Footprint, Removal

#: what the roles append to the name of a file that they did not write
DATED_SUFFIXES = (".2???-??-??@*~", ".2???????T??????")
_VIP_UNITS = ("heartbeat.service", "keepalived.service", "pacemaker.service")


@dataclass(frozen=True)
class Uninstall:
    """The uninstall of one system on this node."""

    run: Run
    record: Record
    system: str
    deletes_data: bool = False
    #: ``node_packages``
    kept_packages: Collection[str] = ()

    @property
    def entry(self) -> Entry:
        """What is recorded of the system; empty if it is not here."""
        return self.record.systems.get(self.system) or self.record.leftovers.get(self.system) or Entry()

    @property
    def others(self) -> list[Footprint]:
        """The other systems, also those of which only data is left."""
        entries = {**self.record.leftovers, **self.record.systems}
        return [entry.footprint for name, entry in entries.items() if name != self.system]

    def list_units(self, patterns: Sequence[str]) -> list[str]:
        """Return the units to stop and to disable."""
        staying = set(self.entry.footprint.shared_units).intersection(self.entry.running)
        patterns = [pattern for pattern in patterns if pattern not in staying]
        return list(dict.fromkeys([*list_running(self.run, patterns), *list_enabled(self.run, patterns)]))

    def list_resumed(self) -> list[str]:
        """Return the units that ran before. One that was stopped since stays so: it may have a successor."""
        if self.entry.is_stopping:
            return self.entry.running
        return [*list_running(self.run, self.entry.running), *self.entry.predecessors]

    def list_vips(self) -> list[str]:
        """Return the VIPs on this node that no other system may hold."""
        known_units = [unit for footprint in (self.entry.footprint, *self.others) for unit in footprint.units]
        if list_running(self.run, [unit for unit in _VIP_UNITS if unit not in known_units]):
            return []
        foreign = [*self.entry.addresses, *(address for other in self.others for address in other.addresses)]
        own = _normalize(self.entry.footprint.addresses) - _normalize(foreign)
        return sorted(own.intersection(list_addresses(self.run)))

    def list_paths(self, patterns: Sequence[str]) -> list[str]:
        """Return the paths that the node did not have, and dated copies that only repeat a file that comes back."""
        paths = [
            dated
            for path in self.entry.paths
            for dated in expand(glob.escape(path) + suffix for suffix in DATED_SUFFIXES)
            if os.path.isfile(copy := get_copy_path(self.system, path)) and hash_file(dated) == hash_file(copy)
        ]
        footprints = (self.entry.footprint, *self.others)
        staying = [*self.entry.paths, *expand(path for own in footprints for path in (*own.data, *own.backups))]
        paths += [path for path in expand(patterns) if not any(is_inside(kept, path) for kept in staying)]
        return sorted({path for path in paths if not any(path.startswith(f"{other}/") for other in paths)})

    def list_replaced(self) -> list[str]:
        """Return the files that differ from their copies. A late record has no copies of the former files."""
        copies = {path: get_copy_path(self.system, path) for path in self.entry.paths if not self.entry.is_late}
        return [path for path, copy in copies.items() if _describe_file(copy) not in ((), _describe_file(path))]

    def find_removal(self) -> Removal:
        """Return all that is left to do. Raises HostError and OSError."""
        footprint, record = self.entry.footprint, self.record
        units = [*footprint.units, *footprint.last_units]
        backups = list_filled(footprint.backups)
        # The directory of a Tomcat instance also has files of the role, which are no data.
        own_paths = self.list_paths([*footprint.paths, *footprint.secrets])
        data = [path for path in list_filled(footprint.data, own_paths) if path not in (*backups, *self.entry.links)]
        kept_data = [] if self.deletes_data else data
        programs, user_ids = _read_processes([*units, *footprint.package_units])
        going, staying, in_use = self._split_packages([*kept_data, *backups], programs)
        keeps_accounts = bool(kept_data or backups or staying)
        users = set() if keeps_accounts else set(footprint.users).intersection(record.new_users)
        users -= {name for other in self.others for name in other.users}
        users = {
            name for name in users if has_account(pwd.getpwnam, name) and pwd.getpwnam(name).pw_uid not in user_ids
        }
        groups = set() if keeps_accounts else set(footprint.groups).intersection(record.new_groups)
        groups -= {name for other in self.others for name in other.groups}
        used_ids = {user.pw_gid for user in pwd.getpwall() if user.pw_name not in users}
        notes = [f"{path} stays with its owner: it has backups, or had files before" for path in backups]
        notes += [f"the package {name} stays: it is in use, on hold, or would delete data" for name in staying]
        notes += [f"the package {name} stays with all that it needs: a program of it runs" for name in in_use]
        if self.entry.is_late:
            unknown = [path for path in self.entry.paths if path not in data and os.path.lexists(path)]
            notes.append(
                f"{self.system} was set up without a record of what the node had before. So its packages and users "
                f"stay, no file is restored, and these stay, too: {' '.join(unknown) or 'no files'}"
            )
        return Removal(
            units=self.list_units(units),
            addresses=self.list_vips(),
            packages=going,
            paths=self.list_paths(
                [*footprint.paths, *footprint.secrets, *(() if staying else footprint.package_paths)]
            ),
            restored=self.list_replaced(),
            resumed=self.list_resumed(),
            users=sorted(users),
            groups=[own.gr_name for own in grp.getgrall() if own.gr_name in groups and own.gr_gid not in used_ids],
            deleted_data=data if self.deletes_data else [],
            kept_data=kept_data,
            notes=[*footprint.notes, *notes],
        )

    def _split_packages(self, data: Sequence[str], programs: Collection[str]) -> tuple[list[str], ...]:
        """Return the packages that go; those of the system that stay; and its dependencies whose programs run."""
        if not self.entry.footprint.packages:
            return [], [], []
        installed = packages.read_packages(self.run)
        brought = packages.find_brought(installed, self.record.requested_packages, self.record.foreign_packages)
        shared = [*self.kept_packages, *(name for other in self.others for name in other.packages)]
        own = brought - packages.find_installed(installed, shared)
        unused = own - packages.find_owners(self.run, programs)
        going = packages.find_unneeded(
            installed, [name for name in unused if not packages.may_delete(self.run, name, data)]
        )
        asked = packages.find_installed(installed, self.entry.footprint.packages)
        return going, sorted(asked.intersection(own).difference(going)), sorted(own - unused - asked)


def is_inside(path: str, directory: str) -> bool:
    """Return whether a path is this directory, or in it."""
    return f"{path}/".startswith(f"{directory}/")


def _normalize(addresses: Sequence[str]) -> set[str]:
    normalized = set()
    for address in addresses:
        with contextlib.suppress(ValueError):  # a host name
            normalized.add(str(ipaddress.ip_address(address.partition("/")[0])))
    return normalized


def _describe_file(path: str) -> tuple[object, ...]:
    if not (os.path.isfile(path) or os.path.islink(path)):
        return ()
    status = os.lstat(path)
    return os.readlink(path) if os.path.islink(path) else hash_file(path), status.st_mode, status.st_uid, status.st_gid


def _read_processes(units: Sequence[str]) -> tuple[set[str], set[int]]:
    """Return the programs and the users of the processes outside of these units."""
    programs, user_ids = set(), set()
    for process in glob.glob("/proc/[0-9]*"):
        with contextlib.suppress(OSError):
            groups = read_text(f"{process}/cgroup").replace("\n", "/").split("/")
            if not any(fnmatch.filter(groups, unit) for unit in units):
                programs.add(os.readlink(f"{process}/exe").removesuffix(" (deleted)"))
                user_ids.add(os.stat(process).st_uid)
    return programs, user_ids
