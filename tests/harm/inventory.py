# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes the values of an inventory by their paths. ``model.py`` explains the paths."""

from __future__ import annotations

import copy
from typing import Any

from tests.harm.model import ABSENT, Variables


def change_inventory(inventory: Any, system: str, variables: Variables) -> Any:
    """Return a changed copy of an inventory whose groups are the children of ``all``."""
    changed = copy.deepcopy(inventory)
    for path, value in variables.items():
        scope, _colon, keys = path.rpartition(":")
        name = keys.partition("/")[0]
        _set_value(_find_variables(changed["all"]["children"], scope, name, system), keys.split("/"), value)
    return changed


def _find_variables(groups: Any, scope: str, name: str, system: str) -> Any:
    """Return the variables of the host or group that gets ``name``."""
    owners = [group for group in groups if name in groups[group]["vars"]]
    if not scope:
        scope = next(iter([*owners, *(group for group in groups if name.startswith(f"{group}_"))]), system)
    if scope in groups:
        return groups[scope]["vars"]
    memberships = [group for group in groups if scope in groups[group]["hosts"]]
    hosts = groups[memberships[0]]["hosts"]
    hosts[scope] = hosts[scope] or {}
    for group in owners:
        if group in memberships:
            hosts[scope].setdefault(name, copy.deepcopy(groups[group]["vars"][name]))
    return hosts[scope]


def _set_value(parent: Any, keys: list[str], value: object) -> None:
    key = int(keys[0]) if isinstance(parent, list) else keys[0]
    if isinstance(parent, list) and key == len(parent):
        parent.append({})
    if keys[1:]:
        child = parent[key] if isinstance(parent, list) else parent.setdefault(key, {})
        _set_value(child, keys[1:], value)
    elif value == ABSENT:
        del parent[key]
    else:
        parent[key] = copy.deepcopy(value)
