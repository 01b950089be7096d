# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a system declares for the verb uninstall, and what a node answers."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TypedDict

from ..host.directories import DirectoryNeed

RETURN_NOTE = (
    "all nodes stop, so clients get no answer until the former units have loaded the data. The former files do not "
    "have the passwords, settings and members that came after the adoption"
)


@dataclass(frozen=True)
class Footprint:
    """All that a system may bring to a node. Paths and units can be patterns. What the node had before stays."""

    #: in the order in which they stop
    units: Sequence[str] = ()
    #: These stop after ``units`` have stopped on all nodes.
    last_units: Sequence[str] = ()
    #: While one of these runs, a unit that does not stop is not killed: that would reset the machine.
    watchdog_units: Sequence[str] = ()
    #: Those of ``units`` that may serve other things, too. If one ran before, it is reloaded and not stopped.
    shared_units: Sequence[str] = ()
    #: Where others configure ``shared_units``. With a foreign file there, these stay, too.
    shared_paths: Sequence[str] = ()
    #: Units that a dependency starts by itself. They do not keep their packages, and stop with them.
    package_units: Sequence[str] = ()
    #: Units that a dependency enables by itself. They keep their packages only while they have a process.
    idle_units: Sequence[str] = ()
    #: VIPs, which a crashed daemon leaves behind
    addresses: Sequence[str] = ()
    #: Files, and directories with all their content. Their new parents go if they are empty.
    paths: Sequence[str] = ()
    #: like ``paths``; these also go from a node that leaves the cluster
    secrets: Sequence[str] = ()
    #: where the operator may have secrets. They stay, and are named when the node leaves the cluster.
    foreign_secrets: Sequence[str] = ()
    #: directories that go only if they are empty
    directories: Sequence[str] = ()
    #: like ``paths``; these stay if a package of the system stays
    package_paths: Sequence[str] = ()
    #: Directories that a package may delete when it is removed. It stays if they have foreign files.
    package_data: Sequence[str] = ()
    #: directories that go only with ``ha_delete_data``
    data: Sequence[str] = ()
    #: what the system writes directly in these directories. Nothing else is deleted there.
    data_entries: Sequence[str] = ()
    #: directories that always stay, and so does their owner
    backups: Sequence[str] = ()
    #: directories that get their former owner and mode back
    owned_directories: Sequence[str] = ()
    #: files in /proc/sys and /sys
    kernel_settings: Sequence[str] = ()
    users: Sequence[str] = ()
    groups: Sequence[str] = ()
    #: users whose password the role sets
    passwords: Sequence[str] = ()
    #: What the system needs. The pipeline adds what ``list_packages`` returns.
    packages: Sequence[str] = ()
    #: If a node had one of these paths and used one of the units, it had a cluster that files cannot bring back.
    cluster_paths: Sequence[str] = ()
    #: what the plan of a change checks
    needs: Sequence[DirectoryNeed] = ()
    #: warnings for the plan
    notes: Sequence[str] = ()
    #: The pipeline sets these two: the members, and the names of the firewall openings.
    members: Sequence[str] = ()
    openings: Sequence[str] = ()


class Removal(TypedDict):
    """What is left to do on a node."""

    units: list[str]
    addresses: list[str]
    packages: list[str]
    paths: list[str]
    restored: list[str]
    #: units that ran before the first run, and go on with their former files
    resumed: list[str]
    users: list[str]
    groups: list[str]
    deleted_data: list[str]
    kept_data: list[str]
    #: why the uninstall cannot begin
    errors: list[str]
    #: what else stays, and why
    notes: list[str]


class UninstallState(TypedDict):
    """What the module cluster_uninstall reads. It takes the place of the system's state."""

    running: bool
    #: why the uninstall is refused
    problems: list[str]
    #: whether the record has the system, with more than its data
    is_set_up: bool
    removal: Removal
    #: what is undone of the role node
    node_steps: list[str]
    #: whether the command steadfast-health has settings for the system
    has_health_command: bool


def describe_stopped_services(names: Sequence[str]) -> str:
    """Return the note for a system that starts other services. ``names`` are those that its variables declare.

    They stay disabled, because they might write to the same disk if they started on all nodes.
    """
    examples = f" ({', '.join(names)})" if names else ""
    return (
        f"the services of the cluster{examples} stop, and do not start at boot. Enable them where you still need them"
    )
