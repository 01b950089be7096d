# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares a node with its record, and finds what an uninstall has to do. Changes nothing."""

from __future__ import annotations

import contextlib
import glob
import grp
import ipaddress
import os
import pwd
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ..host.accounts import has_account
from ..host.deletion import check_mount_points, describe_mount_point
from ..host.directories import format_names
from ..host.files import hash_file
from ..host.mounts import list_mount_points
from ..host.process import Run
from . import packages
from .data import read_data_directories
from .record import (
    Entry,
    Record,
    expand,
    get_copy_path,
    is_inside,
    list_addresses,
    list_children,
    list_enabled,
    list_filled,
    list_running,
    walk_files,
)
from .types import Footprint, Removal
from .usage import Usage, read_usage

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
    #: They run the tools of the system to look at it. That keeps no package.
    monitoring_units: Sequence[str] = ()

    @property
    def entry(self) -> Entry:
        """What is recorded of the system; empty if it is not here."""
        return self.record.systems.get(self.system) or self.record.leftovers.get(self.system) or Entry()

    @property
    def others(self) -> list[Footprint]:
        """The other systems, also those of which only data is left."""
        entries = {**self.record.leftovers, **self.record.systems}
        return [entry.footprint for name, entry in entries.items() if name != self.system]

    def list_staying_units(self) -> list[str]:
        """Return the shared units that ran before, or that serve others by now."""
        footprint = self.entry.footprint
        of_role = expand(footprint.paths)
        foreign = {os.path.realpath(path) for path in expand(footprint.shared_paths) if path not in of_role}
        foreign = {path for path in foreign if not packages.is_as_delivered(self.run, path)}
        return [unit for unit in footprint.shared_units if foreign or unit in self.entry.running]

    def list_units(self, patterns: Sequence[str]) -> list[str]:
        """Return the units to stop and to disable."""
        staying = self.list_staying_units()
        patterns = [pattern for pattern in patterns if pattern not in staying]
        return list(dict.fromkeys([*list_running(self.run, patterns), *list_enabled(self.run, patterns)]))

    def check_other_clusters(self, declared: Footprint) -> list[str]:
        """Return an error if the record has units in use with another service name. It has one entry for a system."""
        footprint = self.entry.footprint
        names = {unit.partition("@")[0] for unit in (*declared.units, *footprint.shared_units)}
        patterns = [unit for unit in footprint.units if unit.partition("@")[0] not in names]
        if not (declared.units and patterns and (units := " ".join(self.list_units(patterns)))):
            return []
        return [
            f"this node has a second {self.system} cluster, and an uninstall would remove both. If you want that, "
            f"first run there: systemctl disable --now {units}. To keep that one, remove this one by hand"
        ]

    def list_resumed(self) -> list[str]:
        """Return the units that ran before. One that was stopped since stays so: it may have a successor."""
        if self.entry.is_stopping:
            return self.entry.running
        units = dict.fromkeys([*self.entry.running, *self.list_staying_units()])
        return [*list_running(self.run, units), *self.entry.predecessors]

    def list_vips(self) -> list[str]:
        """Return the VIPs on this node that no other system may hold."""
        known_units = [unit for footprint in (self.entry.footprint, *self.others) for unit in footprint.units]
        if list_running(self.run, [unit for unit in _VIP_UNITS if unit not in known_units]):
            return []
        foreign = [*self.entry.addresses, *(address for other in self.others for address in other.addresses)]
        vips = _normalize(self.entry.footprint.addresses) - _normalize(foreign)
        return sorted(vips.intersection(list_addresses(self.run)))

    def list_paths(self, patterns: Sequence[str]) -> list[str]:
        """Return the paths that the node did not have, and dated copies that only repeat a file that comes back."""
        paths = [
            dated
            for path in self.entry.paths
            for dated in expand(glob.escape(path) + suffix for suffix in DATED_SUFFIXES)
            if os.path.isfile(copy := get_copy_path(self.system, path)) and hash_file(dated) == hash_file(copy)
        ]
        footprints = (self.entry.footprint, *self.others)
        staying = [
            *self.entry.paths,
            *expand(path for footprint in footprints for path in (*footprint.data, *footprint.backups)),
        ]
        paths += [path for path in expand(patterns) if not any(is_inside(kept, path) for kept in staying)]
        return sorted({path for path in paths if not any(path.startswith(f"{other}/") for other in paths)})

    def list_replaced(self) -> list[str]:
        """Return the files that differ from their copies. A late record has no copies of the former files."""
        copies = {path: get_copy_path(self.system, path) for path in self.entry.paths if not self.entry.is_late}
        return [path for path, copy in copies.items() if _describe_file(copy) not in ((), _describe_file(path))]

    def find_removal(self) -> Removal:
        """Return all that is left to do. Raises HostError and OSError."""
        footprint = self.entry.footprint
        record = self.record
        units = [*footprint.units, *footprint.last_units]
        backups = list_filled(footprint.backups)
        # The directory of a Tomcat instance also has files of the role, which are no data.
        own_paths = self.list_paths([*footprint.paths, *footprint.secrets])
        directories = read_data_directories(self.entry, self.others)
        data = sorted(directory.path for directory in directories if any(walk_files(directory.entries, own_paths)))
        kept_data = [] if self.deletes_data else data
        shared = {directory.path: directory.foreign for directory in directories if directory.foreign}
        usage = Usage()
        if footprint.packages or footprint.users:
            own_units = [*units, *footprint.package_units, *self.monitoring_units]
            usage = read_usage(self.run, own_units, self.list_staying_units(), footprint.idle_units)
        going, staying, reasons = self._split_packages([*kept_data, *backups, *shared], usage)
        keeps_accounts = bool(kept_data or backups or shared or staying or self._list_used_package_data())
        users = set() if keeps_accounts else set(footprint.users).intersection(record.new_users)
        users -= {name for other in self.others for name in other.users}
        users = {name for name in users - usage.users if has_account(pwd.getpwnam, name)}
        users = {name for name in users if pwd.getpwnam(name).pw_uid not in usage.user_ids}
        groups = set() if keeps_accounts else set(footprint.groups).intersection(record.new_groups)
        groups -= {name for other in self.others for name in other.groups}
        used_ids = {user.pw_gid for user in pwd.getpwall() if user.pw_name not in users}
        notes = [f"{path} stays with its owner: it has backups, or had files before" for path in backups]
        notes += [
            f"{path} stays: {self.system} has not written {format_names(names)}" for path, names in shared.items()
        ]
        notes += [f"the package {name} stays with all that it needs: {reason}" for name, reason in reasons.items()]
        if self.entry.is_late:
            unknown = [path for path in self.entry.paths if path not in data and os.path.lexists(path)]
            notes.append(
                f"{self.system} was set up without a record of what the node had before. So its packages and users "
                f"stay, no file is restored, and these stay, too: {' '.join(unknown) or 'no files'}"
            )
        paths = self.list_paths([*footprint.paths, *footprint.secrets, *(() if staying else footprint.package_paths)])
        restored = self.list_replaced()
        errors = check_mount_points([*paths, *restored])
        if self.deletes_data:
            for directory in directories:
                errors += [describe_mount_point(directory.path, point) for point in directory.mount_points]
        return Removal(
            units=self.list_units(units),
            addresses=self.list_vips(),
            packages=going,
            paths=paths,
            restored=restored,
            resumed=self.list_resumed(),
            users=sorted(users),
            groups=[
                group.gr_name for group in grp.getgrall() if group.gr_name in groups and group.gr_gid not in used_ids
            ],
            deleted_data=data if self.deletes_data else [],
            kept_data=kept_data,
            errors=errors,
            notes=[*footprint.notes, *notes],
        )

    def _list_role_paths(self) -> list[str]:
        footprint = self.entry.footprint
        patterns = [*footprint.paths, *footprint.secrets, *footprint.package_paths, *footprint.data]
        return expand(pattern + suffix for pattern in patterns for suffix in ("", *DATED_SUFFIXES))

    def _list_used_package_data(self) -> list[str]:
        """Return those of ``package_data`` with a mount, or a file that is neither the role's nor a package's."""
        of_role = self._list_role_paths()
        used = []
        for directory in expand(self.entry.footprint.package_data):
            if directory in of_role:
                continue
            # A package creates its log file empty.
            files = (path for path in walk_files(list_children(directory), of_role) if os.lstat(path).st_size)
            if list_mount_points(directory) or not all(packages.is_as_delivered(self.run, path) for path in files):
                used.append(directory)
        return used

    def _split_packages(self, data: Sequence[str], usage: Usage) -> tuple[list[str], list[str], dict[str, str]]:
        """Return the packages that go; those of the system that stay; and package -> why it stays."""
        if not self.entry.footprint.packages:
            return [], [], {}
        installed = packages.read_packages(self.run)
        brought = packages.find_brought(installed, self.record.requested_packages, self.record.foreign_packages)
        shared = [*self.kept_packages, *(name for other in self.others for name in other.packages)]
        candidates = brought - packages.find_installed(installed, shared)
        of_role = self._list_role_paths()
        edited = [path for path in packages.list_edited(self.run, candidates) if path not in of_role]
        protected = [*data, *self._list_used_package_data()]
        reasons = {}
        for name, files in packages.list_files(self.run, sorted(candidates)).items():
            script = packages.read_removal_script(self.run, name)
            at_risk = [path for path in protected if packages.may_delete(script, path)]
            at_risk += [path for path in edited if path in files]
            for tree in expand(packages.list_deleted_trees(script)):
                at_risk += [f"what is mounted at {point}" for point in list_mount_points(tree)]
            if use := usage.describe_use(files):
                reasons[name] = use
            elif at_risk:
                reasons[name] = f"its removal could delete {at_risk[0]}"
        going = packages.find_unneeded(installed, candidates.difference(reasons))
        asked = packages.find_installed(installed, self.entry.footprint.packages)
        staying = sorted(asked.intersection(candidates).difference(going))
        for name in staying:
            reasons.setdefault(name, "it is on hold, or another package needs it")
        return going, staying, reasons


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
