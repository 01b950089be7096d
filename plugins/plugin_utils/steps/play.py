# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads which systems a play has."""

from __future__ import annotations

from dataclasses import dataclass, replace

from ansible.plugins.action import ActionBase

from ...module_utils.pipeline.inventory.clusters import ROLES as ROLES_BY_SYSTEM
from ..runtime.ansible_internals import PlayEntry, list_entries, list_extra_names, load_yaml_file
from ..variables.resolve import ROLES

_SETS_VARIABLES = ("set_fact", "include_vars", "group_by", "add_host")


@dataclass(frozen=True)
class PlaySystem:
    """A system under ``roles:``, ``import_role`` or ``include_role``."""

    name: str
    entry: PlayEntry
    #: whether anything else runs between the role node and this system. It may provide what is missing now.
    has_tasks_between: bool
    #: whether one of these tasks sets variables
    may_get_variables: bool


def list_systems(action: ActionBase) -> list[PlaySystem]:
    """Return the systems of the play. A system may be listed more than once."""
    extra_names = list_extra_names(action)
    systems = []
    between: list[PlayEntry] = []
    has_seen_node = False
    for entry in list_entries(action):
        for name, roles in ROLES_BY_SYSTEM.items():
            if entry.role in roles:
                variables = {key: value for key, value in entry.variables.items() if key not in extra_names}
                actions = [other.action for other in between if other.role not in roles]
                may_get_variables = any(other in _SETS_VARIABLES for other in actions)
                systems.append(PlaySystem(name, replace(entry, variables=variables), bool(actions), may_get_variables))
        if has_seen_node:
            between.append(entry)
        has_seen_node = has_seen_node or entry.role == "node"
    return systems


def add_role_variables(action: ActionBase, system: str) -> None:
    """Let templates see the variables of a system's roles. Under ``include_role``, the play does not have them."""
    variables = action._templar.available_variables
    if f"__{system}_needs" in variables:
        return
    for role in ROLES_BY_SYSTEM[system]:
        defaults = load_yaml_file(action, str(ROLES / role / "defaults" / "main.yml"))
        variables = {**defaults, **variables, **load_yaml_file(action, str(ROLES / role / "vars" / "main.yml"))}
    action._templar.available_variables = variables
