# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the pipeline of a system has to know about the role node in the same play."""

from __future__ import annotations

from typing import Any, get_args

from ..module_utils.node.networks import expected
from ..module_utils.pipeline.types import Prerequisite, Variables
from .node import unmet_needs
from .step import StepAction
from .variables import to_builtin


def is_dry_run(task_vars: Variables) -> bool:
    """Tell whether the role node runs the system up to its plan, to find refusals before the first change."""
    return bool(task_vars.get("__node_is_checking"))


def _read_changes(task_vars: Variables) -> dict[str, Variables]:
    nodes = (task_vars.get("__node_plan") or {}).get("nodes", {})
    return {str(host): node["changes"] for host, node in nodes.items()}


def _is_planned_only(action: StepAction) -> bool:
    return is_dry_run(action.task_vars) or bool(action._task.check_mode)


def list_pending(action: StepAction) -> list[str]:
    """Return the prerequisites that the role node has planned and not carried out."""
    changes = _read_changes(action.task_vars) if _is_planned_only(action) else {}
    pending = {str(name) for names in changes.values() for name in names}
    if is_dry_run(action.task_vars) and _has_roles_between(action):
        pending.update(get_args(Prerequisite))
    return sorted(pending)


def _has_roles_between(action: StepAction) -> bool:
    """Tell whether other roles run between node and this system. They may provide anything that is missing now."""
    names = [role.get_name() for role in action._task.get_play().get_roles() if not role.from_include]
    own_names = [f"steadfast.ha.{name}" for name in (action.system.name, *action.system.other_roles)]
    after_node = names[names.index("steadfast.ha.node") + 1 :] if "steadfast.ha.node" in names else names
    last = max((number for number, name in enumerate(after_node) if name in own_names), default=0)
    return any(name not in own_names for name in after_node[:last])


def list_done(action: StepAction) -> list[str]:
    """Return one line for each change that the role node has made in this play."""
    steps = [] if _is_planned_only(action) else (action.task_vars.get("__node_plan") or {}).get("steps", [])
    return [f"{step['node']}: {step['action']}" for step in steps]


def predict_state(action: StepAction, host: str, state: Any) -> Any:
    """Return a state with the interfaces that the role node is going to configure."""
    changes = _read_changes(action.task_vars).get(host, {}) if _is_planned_only(action) else {}
    return expected(state, to_builtin(changes["network"]["guard"])) if "network" in changes else state


def check_role_in_play(action: StepAction) -> list[str]:
    """Return a warning if the system needs settings from the role node, and that role does not see the system."""
    name = action.system.name
    needs = to_builtin(action._templar.template(action.task_vars.get(f"__{name}_needs", {})))
    return unmet_needs(name, needs, action._task.get_play(), action.task_vars)
