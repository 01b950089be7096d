#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_uninstall: returns a node to what it had before a system."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_uninstall
short_description: Return a node to what it had before a system
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - The record is in C(/var/lib/steadfast-uninstall).
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Every step only reads.
    support: full
  diff_mode:
    description: The plan shows what is removed.
    support: none
options:
  system:
    description: Name of the system.
    type: str
    required: true
  step:
    description:
      - V(secrets) is for a node that has left its cluster.
      - An uninstall takes V(read), V(prepare), V(stop) and V(remove). All nodes finish a step before the next begins.
    type: str
    choices: [secrets, read, prepare, stop, remove]
    required: true
  footprint:
    description:
      - See C(Footprint) in C(plugins/module_utils/uninstall/types.py).
      - It is used only for what the record of the node lacks.
    type: dict
    default: {}
  more_files:
    description: For V(secrets), patterns of files that go in addition to those of the record.
    type: list
    elements: str
    default: []
  delete_data:
    description: Whether the data is deleted, too.
    type: bool
    default: false
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Read what an uninstall would do
  steadfast.ha.cluster_uninstall:
    system: keepalived
    step: read
"""

RETURN = r"""
removal:
  description: See C(Removal) in C(plugins/module_utils/uninstall/types.py).
  type: dict
  returned: with the step V(read)
paths:
  description: The files that were removed.
  type: list
  elements: str
  returned: with the step V(secrets)
"""

import os
from typing import TypedDict

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.health.installation import remove_command
from ansible_collections.steadfast.ha.plugins.module_utils.health.layout import SERVICE as HEALTH_SERVICE
from ansible_collections.steadfast.ha.plugins.module_utils.health.settings import list_clusters
from ansible_collections.steadfast.ha.plugins.module_utils.host.deletion import remove_if_empty
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import NEEDS_ROOT, HostError, Run
from ansible_collections.steadfast.ha.plugins.module_utils.node import apply as node_apply
from ansible_collections.steadfast.ha.plugins.module_utils.node import state as node_state
from ansible_collections.steadfast.ha.plugins.module_utils.node.state_types import PlannedChange
from ansible_collections.steadfast.ha.plugins.module_utils.node.types import State
from ansible_collections.steadfast.ha.plugins.module_utils.node.uninstall import DIRECTORIES, plan_undo
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError, raise_errors
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.change.tools import Tools
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.change import shutdown as pacemaker
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.cli import make_cli
from ansible_collections.steadfast.ha.plugins.module_utils.uninstall import apply, record
from ansible_collections.steadfast.ha.plugins.module_utils.uninstall.removal import Uninstall
from ansible_collections.steadfast.ha.plugins.module_utils.uninstall.types import Footprint, UninstallState


class StepResult(TypedDict, total=False):
    """The result of a step that changes the node."""

    changed: bool
    paths: list[str]


def list_node_changes(uninstall: Uninstall) -> list[PlannedChange]:
    """Return what is undone of the role node."""
    footprints = {name: entry.footprint for name, entry in uninstall.record.systems.items()}
    footprint = footprints.pop(uninstall.system, None)
    return plan_undo(_read_prerequisites(uninstall.run), uninstall.system, footprint, footprints) if footprint else []


def _ends_pacemaker(uninstall: Uninstall) -> bool:
    """An adopted cluster has no units in its footprint, and goes on."""
    return uninstall.system == "pacemaker" and bool(uninstall.entry.footprint.units)


def read_state(uninstall: Uninstall, declared: Footprint) -> UninstallState:
    """Return what an uninstall would do."""
    removal = uninstall.find_removal()
    errors = [*removal["errors"], *uninstall.check_other_clusters(declared)]
    if _ends_pacemaker(uninstall):
        errors += pacemaker.check_sbd(uninstall.run)
    problem = (
        f"this node was in a {uninstall.system} cluster before the first run of the role. Uninstall removes only what "
        "the roles have brought. Remove that cluster in the way it was installed"
    )
    return UninstallState(
        running=bool(removal["units"]),
        problems=[problem] if uninstall.entry.is_foreign else errors,
        is_set_up=uninstall.system in uninstall.record.systems,
        removal=removal,
        node_steps=[change["action"] for change in list_node_changes(uninstall)],
        has_health_command=bool(list_clusters(uninstall.system)),
    )


def remove_system(uninstall: Uninstall) -> None:
    """Remove the stopped system, and what the role node has set up for it."""
    if uninstall.system == "heartbeat":
        Tools(uninstall.run, {"state": "absent", "program": [], "config_dir": "", "unit": ""}).apply()
    remove_command(uninstall.run, uninstall.system)
    apply.remove_system(uninstall)
    for change in list_node_changes(uninstall):
        node_apply.apply_change(uninstall.run, change)
    for directory in DIRECTORIES:
        remove_if_empty(directory)
    apply.finish_uninstall(uninstall)


def _read_prerequisites(run: Run) -> State:
    # It lacks only optional keys, whose types would enlarge the module node_info.
    return State(**node_state.read_state(run, {}))  # type: ignore[typeddict-item]


def run_step(module: NodeModule, step: str) -> UninstallState | StepResult:
    """Return the result of the module. Raises HostError, ValidationError and OSError."""
    run = module.run_in_english
    system = module.params["system"]
    footprint = Footprint(**module.params["footprint"])
    recorded = record.read_record()
    raise_errors(record.check_version(system))
    if step == "secrets":
        leaving = recorded.systems[system].footprint if system in recorded.systems else footprint
        paths = apply.remove_secrets(run, system, leaving, module.params["more_files"])
        # It would report the stopped daemon for ever.
        remove_command(run, system)
        return {"changed": bool(paths), "paths": paths}
    if system not in recorded.systems and record.has_role_files(footprint):
        record.add_system(run, recorded, system, footprint)
    node_packages: dict[str, bool] = node_apply.read_record().get("packages", {}).get("wanted", {})
    uninstall = Uninstall(run, recorded, system, module.params["delete_data"], node_packages, [HEALTH_SERVICE])
    if step == "read":
        return read_state(uninstall, footprint)
    if step == "prepare" and _ends_pacemaker(uninstall):
        for warning in pacemaker.end_resources(make_cli(module), uninstall.entry.footprint.units):
            module.warn(warning)
    is_here = system in recorded.systems or system in recorded.leftovers
    if is_here:
        {"prepare": apply.prepare_stop, "stop": apply.stop_system, "remove": remove_system}[step](uninstall)
    return {"changed": is_here}


def main() -> None:
    """Run the module."""
    steps = ["secrets", "read", "prepare", "stop", "remove"]
    module = NodeModule(
        argument_spec={
            "system": {"type": "str", "required": True},
            "step": {"type": "str", "choices": steps, "required": True},
            "footprint": {"type": "dict", "default": {}},
            "more_files": {"type": "list", "elements": "str", "default": []},
            "delete_data": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    os.umask(0o022)
    step = "read" if module.check_mode else module.params["step"]
    try:
        module.exit_json(**run_step(module, step))
    except (HostError, ValidationError, OSError) as error:
        advice = "" if step == "secrets" else ". Correct that, then run this again. It goes on where it has stopped."
        module.fail_json(msg=f"{error}{advice}")


if __name__ == "__main__":
    main()
