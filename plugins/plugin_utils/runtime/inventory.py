# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the inventory, as far as it can be known without the defaults of a role."""

from __future__ import annotations

import functools
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.pipeline.inventory.clusters import Inventory
from ..variables.resolve import to_builtin
from .ansible_internals import get_raw_variables


def open_inventory(task_vars: Any) -> Inventory:
    """Return the inventory. A variable that cannot be evaluated counts as not set."""
    # Before the first play, as with --list-hosts, Ansible knows only the groups.
    hostvars = task_vars.get("hostvars", {})

    @functools.cache
    def list_names(host: str) -> set[str]:
        return set(get_raw_variables(hostvars, host)) if host in hostvars else set()

    def get_variable(host: str, name: str) -> object:
        try:
            return to_builtin(hostvars[host][name]) if name in list_names(host) else None
        except AnsibleError:
            return None

    return Inventory(to_builtin(task_vars["groups"]), get_variable, list_names)
