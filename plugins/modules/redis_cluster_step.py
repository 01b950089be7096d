#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module redis_cluster_step: change the Redis or Valkey instances of a node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_cluster_step
short_description: Change the Redis or Valkey instances of a node
version_added: 0.1.0
description:
  - Internal. The role C(redis_cluster) runs these steps. In check mode, they are skipped.
author: the steadfast.ha authors (@steadfast-ha)
options:
  step:
    description: The step to run.
    type: str
    choices:
      [try, apply, restart, retire, snapshot, copy_data, take_over, switch_tls, restore_settings, promote,
       restart_former]
    required: true
  config: {description: The result of the step render. A way back has only its C(layout)., type: dict, required: true}
  ports: {description: The instances to change., type: list, elements: int, default: []}
  actions: {description: The planned action for each port. For V(apply)., type: dict, default: {}}
  preparations: {description: The changes to the data files of each port. For V(apply)., type: dict, default: {}}
  rollback_dir: {description: The directory for the copies of V(snapshot) and V(copy_data)., type: path}
  tls_switches: {description: The TLS settings of all instances. For V(switch_tls)., type: dict, default: {}}
  checkpoint: {description: The name of the saved state. Empty if there is none., type: str, default: ""}
  timeout: {description: Seconds to wait for a failover. For V(promote)., type: float, default: 60}
  is_last_copy: {description: Whether a master may restart. For V(restart_former)., type: bool, default: false}
"""

EXAMPLES = r"""
- name: Restart one instance with its new files
  steadfast.ha.redis_cluster_step:
    step: restart
    ports: [7000]
    config: "{{ __cluster_files.config }}"
"""

RETURN = r"""
snapshots: {description: A copy for each port that the caller removes., type: dict, returned: with step=snapshot}
stays: {description: What was not taken back., type: list, elements: str, returned: with step=restore_settings}
"""

from collections.abc import Callable
from typing import Optional

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change import apply
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.instance import change, undo
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.instance.sandbox import (
    ConfigRejected,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.local import LocalInstance
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.resp import CommandError


def apply_planned_action(module: NodeModule, local: LocalInstance) -> None:
    """Start, reset or reload an instance, as the plan has decided."""
    params = module.params
    port = str(local.port)
    action = params["actions"][port]
    preparations = params["preparations"].get(port, ())
    apply.apply_action(
        module.run_command, params["config"], local.port, action, preparations, checkpoint=params["checkpoint"]
    )


def restart_instance(module: NodeModule, local: LocalInstance) -> None:
    """Restart an instance with its new files."""
    params = module.params
    apply.apply_action(module.run_command, params["config"], local.port, "restart_now", checkpoint=params["checkpoint"])


def try_settings(module: NodeModule, local: LocalInstance) -> None:
    """Give a running instance its new settings, and write no file."""
    params = module.params
    apply.apply_action(module.run_command, params["config"], local.port, "try", checkpoint=params["checkpoint"])


def retire_instance(module: NodeModule, local: LocalInstance) -> None:
    """Stop and disable an instance that has left the cluster."""
    change.retire_instance(module.run_command, local)


def save_snapshot(module: NodeModule, local: LocalInstance) -> Optional[str]:
    """Let an instance write an RDB snapshot. Without a rollback directory, return the path of a temporary copy."""
    params = module.params
    if not params["rollback_dir"]:
        return apply.export_snapshot(module.run_command, params["config"], local.port)
    former = apply.find_former(module.run_command, params["config"], local.port)
    change.save_snapshot(former or local, params["rollback_dir"])
    return None


def copy_data(module: NodeModule, local: LocalInstance) -> None:
    """Copy the data of an instance into the rollback directory."""
    apply.copy_data(module.run_command, module.params["config"], local.port, module.params["rollback_dir"])


def promote_replica(module: NodeModule, local: LocalInstance) -> None:
    """Let a replica take its master's place without a vote."""
    apply.apply_action(module.run_command, module.params["config"], local.port, "take_over")


def switch_tls(module: NodeModule, local: LocalInstance) -> None:
    """Switch TLS on or off in all instances of the cluster, with the login of a local one."""
    apply.switch_cluster_tls(module.params["config"], local, module.params["tls_switches"])


def promote_by_vote(module: NodeModule, local: LocalInstance) -> None:
    """Let a replica take over from its running master."""
    undo.promote(local, module.params["timeout"])


def restart_former(module: NodeModule, local: LocalInstance) -> None:
    """Start or restart an instance whose former files are restored."""
    params = module.params
    undo.restart_with_former_files(module.run_command, local, params["checkpoint"], is_last_copy=params["is_last_copy"])


#: step -> the function that changes one instance. It may return the path of a snapshot.
CHANGE_STEPS: dict[str, Callable[[NodeModule, LocalInstance], Optional[str]]] = {
    "try": try_settings,
    "apply": apply_planned_action,
    "restart": restart_instance,
    "retire": retire_instance,
    "snapshot": save_snapshot,
    "copy_data": copy_data,
    "take_over": promote_replica,
    "switch_tls": switch_tls,
    "promote": promote_by_vote,
    "restart_former": restart_former,
}


def restore_settings(module: NodeModule) -> None:
    """Give the running instances the settings that they had before the change, and end the module."""
    params = module.params
    stays = []
    errors = []
    for port in params["ports"]:
        local = LocalInstance(params["config"]["layout"], port)
        try:
            if names := undo.restore_settings(local, params["checkpoint"]):
                stays.append(f"{', '.join(names)} of {local.unit}, because it was later changed outside of the run")
        except (HostError, CommandError, OSError) as error:
            # The next instance may be the one that refuses clients.
            errors.append(f"{local.unit}: {error}")
    if errors:
        module.fail_json(msg="; ".join(errors))
    module.exit_json(changed=True, stays=stays)


def change_instances(module: NodeModule) -> None:
    """Run the step for each instance that the options name, and end the module."""
    params = module.params
    snapshots = {}
    ports = list(params["actions"] or params["ports"])
    for port in ports:
        layout = params["config"]["layout"]
        try:
            local = LocalInstance(layout, int(port))
            if snapshot := CHANGE_STEPS[params["step"]](module, local):
                snapshots[str(port)] = snapshot
        except (HostError, ConfigRejected, CommandError, OSError) as error:
            module.fail_json(msg=f"{layout['service_name']}@{port}.service: {error}", snapshots=snapshots)
    module.exit_json(changed=bool(ports), snapshots=snapshots)


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "step": {"type": "str", "choices": ["restore_settings", *CHANGE_STEPS], "required": True},
            "config": {"type": "dict", "required": True},
            "ports": {"type": "list", "elements": "int", "default": []},
            "actions": {"type": "dict", "default": {}},
            "preparations": {"type": "dict", "default": {}},
            "rollback_dir": {"type": "path"},
            "tls_switches": {"type": "dict", "default": {}},
            "checkpoint": {"type": "str", "default": ""},
            "timeout": {"type": "float", "default": 60},
            "is_last_copy": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    if module.check_mode:
        module.exit_json(skipped=True, msg="This step does not support check mode")
    elif module.params["step"] == "restore_settings":
        restore_settings(module)
    else:
        change_instances(module)


if __name__ == "__main__":
    main()
