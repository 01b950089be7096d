# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the former actions for systems that are not in the table yet. Goes away with the last of them."""

from __future__ import annotations

from typing import Optional

from ansible.plugins.action import ActionBase

from . import legacy_health, legacy_plan, legacy_state

_ACTIONS = {"cluster_plan": legacy_plan, "cluster_state": legacy_state, "cluster_health": legacy_health}


def find_action(action: ActionBase) -> Optional[ActionBase]:
    """Return the former action of the same name, if there is one."""
    module = _ACTIONS.get(type(action).__module__.rpartition(".")[2])
    if module is None:
        return None
    shared = action._connection, action._play_context, action._loader, action._templar, action._shared_loader_obj
    return module.ActionModule(action._task, *shared)
