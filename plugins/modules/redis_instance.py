#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module redis_instance: change the Redis or Valkey instances of a node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_instance
short_description: Change the Redis or Valkey instances of a node
version_added: 0.1.0
description:
  - Internal module of the role C(redis_cluster). Its plan provides the arguments.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: In check mode the role ends after its plan.
    support: none
  diff_mode:
    description: The plan shows the diffs.
    support: none
options:
  state:
    description:
      - V(applied) carries out O(actions). For V(restart) it only sets what the running instance accepts.
      - V(restarted) restarts the instances of O(ports). V(retired) stops them for good.
      - V(saved) lets them write a snapshot. V(kept) copies their data to O(rollback_dir), also if they are stopped.
      - V(promoted) lets them take their master's place without a vote.
      - V(switched) changes TLS in all instances of O(tls_switches) at once, with the login of the one in O(ports).
    type: str
    choices: [applied, restarted, retired, saved, kept, promoted, switched]
    required: true
  config:
    description: The result of the step render.
    type: dict
    required: true
  ports:
    description: The instances to change.
    type: list
    elements: int
    default: []
  actions:
    description: For each port V(start), V(reset), V(reload) or V(restart).
    type: dict
    default: {}
  preparations:
    description: For each port that is started, what is done with its files before.
    type: dict
    default: {}
  rollback_dir:
    description: With O(state=saved) and O(state=kept), a directory for copies from which the instances can start.
    type: path
  tls_switches:
    description: The instances of all nodes by name, with their current and their wanted TLS settings.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Restart one instance with its new files
  steadfast.ha.redis_instance:
    state: restarted
    ports: [7000]
    config: "{{ __redis_cluster_render.config }}"
"""

RETURN = r"""
snapshots:
  description: For each port the file of its snapshot.
  type: dict
  returned: success
  sample: {"7000": /var/lib/steadfast-redis/7000/dump.rdb}
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.apply import (
    apply_action,
    keep_data,
    switch_cluster_tls,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.instance.change import (
    retire_instance,
    save_snapshot,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.instance.local import LocalInstance
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.instance.sandbox import Rejected
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.resp import CommandError


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "state": {
                "type": "str",
                "choices": ["applied", "restarted", "retired", "saved", "kept", "promoted", "switched"],
                "required": True,
            },
            "config": {"type": "dict", "required": True},
            "ports": {"type": "list", "elements": "int", "default": []},
            "actions": {"type": "dict", "default": {}},
            "preparations": {"type": "dict", "default": {}},
            "rollback_dir": {"type": "path"},
            "tls_switches": {"type": "dict", "default": {}},
        },
    )
    params, config, snapshots = module.params, module.params["config"], {}
    actions = params["actions"] or dict.fromkeys(params["ports"], params["state"])
    for port, action in actions.items():
        local = LocalInstance(config["layout"], int(port))
        try:
            if action == "saved":
                snapshots[str(port)] = save_snapshot(local, params["rollback_dir"] or "")
            elif action == "kept":
                keep_data(module.run_command, config, local.port, params["rollback_dir"])
            elif action == "retired":
                retire_instance(module.run_command, local)
            elif action == "switched":
                switch_cluster_tls(config, local, params["tls_switches"])
            else:
                apply_action(module.run_command, config, local.port, action, params["preparations"].get(port, ()))
        except (HostError, Rejected, CommandError, OSError) as error:
            module.fail_json(msg=f"{local.unit}: {error}")
    module.exit_json(changed=bool(actions), snapshots=snapshots)


if __name__ == "__main__":
    main()
