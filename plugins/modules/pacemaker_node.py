#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_node: standby, maintenance, moves and cleanups in a Pacemaker cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_node
short_description: Put a node of a Pacemaker cluster into standby or maintenance, move a resource, clean up failures
version_added: 0.1.0
description:
  - Runs one operation and waits until it is done. If there is nothing to do, nothing changes.
  - Runs on one node of the cluster, whichever node it is about.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Reports what it would do.
    support: full
  diff_mode:
    description: Shows the one thing that changes, such as a switch or a place, as it is and as it will be.
    support: full
options:
  action:
    description:
      - V(standby) moves everything off a node, V(unstandby) lets it run resources again.
      - V(maintenance) makes the cluster leave the resources of a node alone, or all resources without O(node), and
        V(unmaintenance) ends that. A maintenance that an interrupted run of the role C(steadfast.ha.pacemaker) has left
        becomes yours by V(maintenance), and the next run no longer ends it.
      - V(cleanup) cleans up failed actions. O(resource) and O(node) limit that.
      - V(move) moves a resource, with its whole group, to O(node) or away from its node. Afterwards the constraint of
        the move is removed, unless the resource would move back. It is also removed after a move that failed or was
        interrupted. It stays if the move takes longer than O(wait_timeout). A constraint of C(crm_resource --move) or
        C(--ban) stays, and is an error if it prevents the move.
      - For a promotable clone, V(move) moves the promoted role.
      - V(clear) removes the constraints that moves have left, also those made by hand.
      - V(start_run_maintenance) and V(end_run_maintenance) are for the role. An operator's maintenance stays.
      - V(wait_replica) waits until all that is promoted on O(node) can be promoted elsewhere. Run it on that node.
      - V(wait_offline) waits until a node has left or was fenced. V(remove) then removes it from the CIB.
    type: str
    required: true
    choices:
      - standby
      - unstandby
      - maintenance
      - unmaintenance
      - cleanup
      - move
      - clear
      - start_run_maintenance
      - end_run_maintenance
      - wait_replica
      - wait_offline
      - remove
  node:
    description: Name of the node in the cluster.
    type: str
    default: ''
  resource:
    description: Name of the resource.
    type: str
    default: ''
  placement:
    description:
      - For V(end_run_maintenance), what V(start_run_maintenance) has returned.
      - Maintenance mode stays on unless every resource is found there.
    type: dict
    default: {}
  wait_timeout:
    description: Seconds that the cluster may take.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Empty a node before work on it
  steadfast.ha.pacemaker_node:
    action: standby
    node: node2

- name: Let the web server run on node1
  steadfast.ha.pacemaker_node:
    action: move
    resource: web
    node: node1
"""

RETURN = r"""
description:
  description: What is or would be done, in a sentence. Empty when there is nothing to do.
  type: str
  returned: always
  sample: standby of node node2 is switched on
placement:
  description: Each resource to the ids of the nodes that run it.
  type: dict
  returned: when action is start_run_maintenance
  sample: {vip: ["1"]}
constraint_is_kept:
  description: Whether the constraint of a move had to stay, because the resource would go back without it.
  type: bool
  returned: when action is move and changed
  sample: false
nodes:
  description: Where the resource runs afterwards. For a promotable clone, where it is promoted.
  type: list
  elements: str
  returned: when O(resource) is given and not in check mode
  sample: [node1]
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.cli import make_cli
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.verbs.request import (
    ACTIONS,
    Outcome,
    Request,
    run_request,
)


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "action": {"type": "str", "required": True, "choices": list(ACTIONS)},
            "node": {"type": "str", "default": ""},
            "resource": {"type": "str", "default": ""},
            "placement": {"type": "dict", "default": {}},
            "wait_timeout": {"type": "int", "default": 120},
        },
        supports_check_mode=True,
    )
    outcome = Outcome()
    try:
        run_request(make_cli(module), Request(**module.params), outcome, check_mode=module.check_mode)
    except (ValidationError, HostError) as error:
        module.fail_json(msg=str(error), **outcome)
    if not module._diff:
        outcome.pop("diff", None)
    module.exit_json(**outcome)


if __name__ == "__main__":
    main()
