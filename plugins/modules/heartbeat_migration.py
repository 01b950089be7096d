#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module heartbeat_migration: one step of a node's migration from Linux-HA heartbeat, or back to it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: heartbeat_migration
short_description: Do one step of the migration of a heartbeat node
version_added: 1.0.0
description:
  - Hands over, stops or waits on a node that runs either Linux-HA heartbeat or the daemon of this collection.
  - Used by the playbook C(steadfast.ha.heartbeat_migrate).
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: The task is skipped.
    support: none
  diff_mode:
    description: Changes no files.
    support: none
options:
  step:
    description:
      - V(hand_over) gives all groups to the peer. With C(auto_failback legacy) that stops the daemon.
      - V(stop) stops the daemon.
      - V(alone) waits until this node has settled after the stop of its peer.
      - V(join) waits until a daemon that has just started sees its peer, and a failback has ended.
      - V(wait) waits until nothing moves, and O(holds) and O(lacks) are true.
    type: str
    choices: [hand_over, stop, alone, join, wait]
    required: true
  holds:
    description: Keys of groups that this node has to hold.
    type: list
    elements: str
    default: []
  lacks:
    description: Keys of groups that this node must not hold.
    type: list
    elements: str
    default: []
  config_dir:
    description: Directory of ha.cf, authkeys and haresources.
    type: path
    default: /etc/ha.d
  timeout:
    description: Seconds that each wait may take.
    type: float
    default: 120.0
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Hand all groups to the peer
  steadfast.ha.heartbeat_migration:
    step: hand_over
"""

RETURN = r"""
groups:
  description: Keys of the groups that were handed over (V(hand_over)), or that this node holds now.
  type: list
  elements: str
  returned: success
  sample: [IPaddr::192.0.2.10/24/eth0]
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.daemon.config.load import load_directory, read_node_name
from ansible_collections.steadfast.ha.plugins.module_utils.daemon.control.client import send_request
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.change.migration.node import MigratingNode


def run_step(node: MigratingNode, step: str, holds: list[str], lacks: list[str]) -> tuple[bool, list[str]]:
    """Do the step; return whether it changed the node, and the groups to report."""
    if step == "hand_over":
        groups = node.hand_over()
        return bool(groups), groups
    if step == "stop":
        was_running = bool(node.read_view().daemon)
        node.stop()
        return was_running, []
    if step == "wait":
        return False, node.wait(holds, lacks).list_held()
    return False, (node.wait_alone() if step == "alone" else node.wait_joined()).list_held()


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "step": {"type": "str", "choices": ["hand_over", "stop", "alone", "join", "wait"], "required": True},
            "holds": {"type": "list", "elements": "str", "default": []},
            "lacks": {"type": "list", "elements": "str", "default": []},
            "config_dir": {"type": "path", "default": "/etc/ha.d"},
            "timeout": {"type": "float", "default": 120.0},
        }
    )
    arguments = module.params
    name = read_node_name(arguments["config_dir"])
    loaded = load_directory(arguments["config_dir"], name)
    if loaded.configuration is None:
        module.fail_json(msg="; ".join(map(str, loaded.errors())))
        return
    node = MigratingNode(
        module.run_command,
        lambda request: send_request(request, "/run/heartbeat", arguments["timeout"]),
        loaded.configuration,
        name,
        arguments["timeout"],
    )
    try:
        changed, groups = run_step(node, arguments["step"], arguments["holds"], arguments["lacks"])
    except OSError as error:
        module.fail_json(msg=f"{name}: {error}. See 'journalctl -u heartbeat' and the log files on both nodes.")
    else:
        module.exit_json(changed=changed, groups=groups)


if __name__ == "__main__":
    main()
