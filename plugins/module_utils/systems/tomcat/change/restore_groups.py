# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the instances that a way back has to stop or start, and the files that go with them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import cast

from ....checkpoint.types import ABSENT, Difference, Restore
from ..config.catalina.names import format_unit
from ..config.catalina.types import InstanceState, RestoreInstances
from ..types import Params
from .details import Details


@dataclass(frozen=True)
class Group:
    """Instances of one host that go back together. There are several if one needs a port that another has now."""

    host: str
    names: Sequence[str]
    #: ``HOST/NAME`` of each that ran before the change -> its state then
    former: Mapping[str, InstanceState]

    @property
    def ids(self) -> list[str]:
        """``HOST/NAME`` of all."""
        return [f"{self.host}/{name}" for name in self.names]


def get_details(difference: Difference) -> Details:
    """Return what a node has stored about itself."""
    return cast(Details, difference["details"])


def list_own_paths(difference: Difference, name: str) -> list[str]:
    """Return the changed files that only one instance has."""
    base = get_details(difference)["instances"][name]["base"]
    return [path for path in difference["changed"] if base and path.startswith(f"{base}/")]


def find_groups(host: str, difference: Difference, present: Mapping[str, InstanceState]) -> list[Group]:
    """Return the instances of a host that are not as they were. ``present`` has their states by their names.

    One that the run has only started again stays, and so does one that an operator has stopped since.
    """
    details = get_details(difference)
    former = {
        name: state for name, entry in details["instances"].items() if (state := entry["state"]) and state["running"]
    }

    def has_ended(name: str) -> bool:
        return name not in present or not (present[name]["answers"] or present[name]["is_stopped_by_hand"])

    def list_ports(name: str) -> set[int]:
        return {port for states in (former, present) if name in states for port in states[name]["ports"]}

    groups: list[list[str]] = []
    for name in details["instances"]:
        if list_own_paths(difference, name) or (name in former and has_ended(name)):
            linked = [group for group in groups if any(list_ports(name) & list_ports(other) for other in group)]
            groups = [group for group in groups if group not in linked]
            groups.append([*(other for group in linked for other in group), name])
    return [
        Group(host, names, {f"{host}/{name}": former[name] for name in names if name in former}) for names in groups
    ]


def build_arguments(group: Group, difference: Difference, params: Params, *, is_last: bool) -> RestoreInstances:
    """Return what takes a group back. A shared file that the run has added stays until the last group of its host."""
    details = get_details(difference)
    units = [format_unit(details["service_name"], name) for name in group.names]
    shared = [
        path
        for path in details["shared_paths"]
        if path in difference["changed"] and (is_last or difference["saved"][path] != ABSENT)
    ]
    paths = [*(path for name in group.names for path in list_own_paths(difference, name)), *shared]
    return RestoreInstances(
        service_name=details["service_name"],
        restore=Restore(
            stops=[unit for unit in units if difference["units"][unit]["is_active"]], paths=paths, units=units
        ),
        bases={name: base for name in group.names if (base := details["instances"][name]["base"])},
        start=[name for name in group.names if f"{group.host}/{name}" in group.former],
        record_file=params["record_file"],
        timeout=params["settle_timeout"],
        failing=sorted({page for state in group.former.values() for page in state["failing"]}),
    )
