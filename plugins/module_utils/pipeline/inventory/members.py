# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the variables that say which hosts are the members of a cluster."""

from __future__ import annotations

from collections.abc import Sequence

from ..errors import check_unique
from ..types import HostInput


def check_members(system: str, host_input: HostInput) -> list[str]:
    """Return the errors in ``SYSTEM_group``, ``SYSTEM_members`` and ``SYSTEM_absent_members`` of one host."""
    variables = host_input.variables
    members = variables["members"]
    absent = variables["absent_members"]
    host = variables["host"]
    if not members:
        groups = ", ".join(host_input.group_names) or f"none: put {host} into a group"
        return [
            f"{system}_group: the inventory group {variables['group']!r} has no hosts. Set {system}_group to the group "
            f"of your nodes, which is one of {groups}"
        ]
    errors = check_unique(f"{system}_members", members)
    if host not in members:
        errors.append(f"{system}_members: {host} is not one of them: {', '.join(members)}")
    errors += [
        f"{system}_absent_members: {name} is not one of {system}_members" for name in absent if name not in members
    ]
    if host in absent:
        errors.append(f"{system}_absent_members: {host} is in this run. Remove it from the list")
    return errors


def check_all_present(system: str, members: Sequence[str], absent: Sequence[str], present: Sequence[str]) -> list[str]:
    """Return an error if a member is neither in this run nor declared as absent."""
    missing = [member for member in members if member not in present and member not in absent]
    if not missing:
        return []
    return [
        f"{', '.join(missing)}: not in this play, not reached, or failed above. All members are needed, because they "
        f"are planned together. {format_whole_cluster_advice(system)}"
    ]


def format_whole_cluster_advice(system: str) -> str:
    """Return how to run with all members. To remove --limit or serial would also widen what the other roles do."""
    return (
        f"Use steadfast.ha.{system}, or the playbook of your verb, without --limit. Or give this role a play of its "
        "own, with all members and no serial. Keep --limit and serial for your other roles. If a member is down, name "
        f"it in {system}_absent_members"
    )
