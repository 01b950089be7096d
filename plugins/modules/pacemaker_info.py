#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_info: facts of a running Pacemaker cluster, read-only, and its configuration as variables."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_info
short_description: Read the state of a Pacemaker cluster as one node sees it
version_added: 0.1.0
description:
  - Asks C(crm_mon) for the state of the cluster and lists its problems.
  - With O(export), it also gives the live configuration as variables of the role C(steadfast.ha.pacemaker). Declared
    again, they change nothing but what RV(not_expressible) names.
  - Changes nothing. A cluster that is not running does not fail the task.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.facts, steadfast.ha.pacemaker]
options:
  expected_nodes:
    description: Nodes that have to be members and online. One that is missing is a problem.
    type: list
    elements: str
    default: []
  absent:
    description: Nodes that are down on purpose.
    type: list
    elements: str
    default: []
  tolerates:
    description:
      - Kinds of findings that go into RV(notes) instead of RV(problems). V(failures) are past failed actions.
      - V(takeover) is what would fail in the next failover or reboot, such as a unit that starts at boot.
    type: list
    elements: str
    choices: [resources, fencing, corosync, device, failures, maintenance, probes, takeover]
    default: []
  expected_resources:
    description: Name of each primitive or fence device that has to run, to its address or an empty string.
    type: dict
    default: {}
  declared:
    description: Internal. The limits that the inventory declares, which are no problems.
    type: dict
    default: {}
  predicts:
    description: Internal. A C(verb) for this node, and its C(resource). C(crm_simulate) is asked what would happen.
    type: dict
    default: {}
  simulates_failover:
    description:
      - Whether to ask C(crm_simulate) if other nodes would take over the resources of this one.
      - The part V(slow) does that, too. This option also asks the fence devices of the peers.
    type: bool
    default: false
  wait:
    description: Seconds to wait until there are no problems any more.
    type: float
    default: 0
  wants_fencing:
    description: Whether fencing that is switched off is a problem.
    type: bool
    default: false
  export:
    description: Also give the live configuration as variables.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Wait until the cluster is healthy
  steadfast.ha.pacemaker_info:
    expected_nodes: [node1, node2, node3]
    wait: 60
  register: cluster
  failed_when: cluster.problems | length > 0

- name: Export a cluster that was built by hand
  steadfast.ha.pacemaker_info:
    export: true
  register: cluster

- name: Save its configuration as variables
  ansible.builtin.copy:
    content: "{{ cluster.variables | to_nice_yaml(sort_keys=false) }}"
    dest: group_vars/pacemaker/cluster.yml
    mode: "0600"
  delegate_to: localhost
"""

RETURN = r"""
running:
  description: Whether Pacemaker answers on this node.
  type: bool
  returned: always
  sample: true
quorate:
  description: Whether this part of the cluster has quorum.
  type: bool
  returned: always
  sample: true
dc:
  description: The designated coordinator, empty if there is none.
  type: str
  returned: always
  sample: node1
maintenance_mode:
  description: Whether the whole cluster leaves its resources alone.
  type: bool
  returned: always
  sample: false
nodes:
  description: Name of each node to what it is, such as C(online), C(standby), C(maintenance), C(unclean), C(pending).
  type: dict
  returned: always
  sample: {node1: {online: true, standby: false, maintenance: false, unclean: false, pending: false, is_dc: true}}
resources:
  description: >-
    Name of each resource to its agent, whether it is active, managed, failed, blocked, its nodes, and its role on each
    of them.
  type: dict
  returned: always
  sample: {vip: {agent: "ocf:heartbeat:IPaddr2", active: true, nodes: [node1], roles: {node1: Started}}}
symmetric:
  description: Whether resources may run on every node that no constraint excludes.
  type: bool
  returned: always
  sample: true
clones:
  description: >-
    Name of each clone to how many instances it has, the nodes where these are active and where they are promoted, and
    whether it is promotable, unique and managed.
  type: dict
  returned: always
  sample: {state: {promotable: true, unique: false, instances: 2, nodes: [node1, node2], promoted: [node1]}}
failures:
  description: Actions that failed and have not been cleaned up.
  type: list
  elements: dict
  returned: always
  sample: []
bans:
  description: Constraints that keep resources away from nodes, among them those that a move left.
  type: list
  elements: dict
  returned: always
  sample: []
fencing:
  description: Whether fencing is on, its devices, and its history.
  type: dict
  returned: always
  sample: {enabled: true, devices: [power], history: []}
missing_daemons:
  description: Daemons of Pacemaker that do not run on this node, though pacemakerd does.
  type: list
  elements: str
  returned: always
  sample: []
unfenced:
  description: Nodes without a fence device. Not checked while fencing is off.
  type: list
  elements: str
  returned: always
  sample: []
stopped_helpers:
  description: For V(pcsd) and V(qdevice), if it was stopped by hand, a warning.
  type: dict
  returned: always
  sample: {}
manual_stop:
  description: If Pacemaker was stopped or masked by hand, a warning with the start command. Otherwise empty.
  type: str
  returned: always
  sample: ""
lagging_replicas:
  description: On a primary of PostgreSQL, why no standby has got its latest changes within O(wait) seconds.
  type: list
  elements: str
  returned: always
  sample: []
needs_rebuild:
  description: Whether this node went down as a primary of PostgreSQL, and stays stopped. RV(manual_stop) then says so.
  type: bool
  returned: always
  sample: false
problems:
  description: What is wrong, one sentence each. Empty when the cluster is healthy.
  type: list
  elements: str
  returned: always
  sample: ["node node3 is offline"]
notes:
  description: What is tolerated, and the constraints that moves have left.
  type: list
  elements: str
  returned: always
  sample: []
lost_redundancy:
  description: Redundancy that an operator has given up, such as a node in standby.
  type: list
  elements: str
  returned: always
  sample: ["the cluster has one node, so nothing can fail over"]
prediction:
  description: With O(predicts), the C(errors) against the verb, its C(effects), and the C(resources) to move.
  type: dict
  returned: always
  sample: {errors: [], replica_errors: [], effects: [], has_pause: false, resources: []}
template_record:
  description: What the last run has noted of C(pacemaker_cib_template), such as its C(resources). Null without one.
  type: dict
  returned: always
  sample: {serial: 1, resources: [report], started: [report], unmanaged: [], locations: []}
fence_failures:
  description: With O(simulates_failover), each peer that this node could not fence, and why.
  type: dict
  returned: always
  sample: {}
offers:
  description: For each address that this node has, its C(name) and C(addresses), and the sockets of its services.
  type: list
  elements: dict
  returned: always
  sample: []
local:
  description: Name of each primitive to what this node really has of it, such as its unit or its address.
  type: dict
  returned: always
  sample: {web-server: {unit: nginx.service, is_active: true, is_enabled: false}}
corosync:
  description: The keys of its file, the keys that it has loaded, its node id, its quorum, and links that are down.
  type: dict
  returned: always
  sample: {id: 1, quorate: true, links_down: []}
cib:
  description: Version, nodes and resources of the CIB. While pacemaker is stopped, of the one on disk.
  type: dict
  returned: always
  sample: {version: [0, 12], nodes: {"1": node1}, resources: [web]}
pid:
  description: The process of pacemakerd, V(0) unless Pacemaker answers.
  type: int
  returned: always
  sample: 812
version:
  description: The version of Pacemaker. Empty without the part V(files).
  type: str
  returned: always
  sample: 2.1.5
start_programs:
  description: For each running unit, the programs that its next start needs, and that are C(damaged) or missing.
  type: list
  elements: dict
  returned: always
files:
  description: See C(NodeFiles) in C(plugins/module_utils/systems/pacemaker/types.py).
  type: dict
  returned: with the part V(files)
slow:
  description: See C(SlowFacts) in C(plugins/module_utils/systems/pacemaker/types.py).
  type: dict
  returned: with the part V(slow), while Pacemaker runs
change:
  description: While a run of the role changes the CIB, the C(failures) and C(fence_failures) since. Otherwise null.
  type: dict
  returned: always
machine:
  description: See C(Machine) in C(plugins/module_utils/catalogue/facts.py).
  type: dict
  returned: with the part V(machine)
variables:
  description: The configuration as variables of the role. Without values of secrets.
  type: dict
  returned: when O(export) and the cluster runs
  sample: {pacemaker_properties: {no-quorum-policy: stop}}
secrets:
  description: >-
    Resource or alert to parameters that are secrets, and that belong into C(pacemaker_secrets).
  type: dict
  returned: when O(export) and the cluster runs
  sample: {power: [password]}
not_expressible:
  description:
    - What the configuration has and the variables cannot express, one message each with its place. Secrets of
      operations, recipients and nodes are among it, and stay in the cluster.
    - Whole things, such as a bundle, are left alone by scope V(additive) and go with V(full). What is part of a
      declared thing, such as an option of an operation, goes in every scope once that is declared.
  type: list
  elements: str
  returned: when O(export) and the cluster runs
  sample: ["in resource db: operations.monitor.10000ms from record-pending=true timeout=20s to timeout=20s"]
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.machine import add_parts
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.reader import FACTS_OPTIONS
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Inspector
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.info.role import ROLE_OPTIONS, answer_role
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.types import select_keys
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.change.validate import validate_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.cib.export import Export
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.layout import (
    LAYOUT_OPTION,
    complete_layout,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.nodes import get_own_name
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.cli import make_cli
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.members import list_members
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.state import Query, read_state
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.rules.node import KINDS
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.types import Expectation
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.verbs.predictions import predict_verb


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "expected_nodes": {"type": "list", "elements": "str", "default": []},
            "absent": {"type": "list", "elements": "str", "default": []},
            "tolerates": {"type": "list", "elements": "str", "choices": list(KINDS), "default": []},
            "expected_resources": {"type": "dict", "default": {}},
            "declared": {"type": "dict", "default": {}},
            "simulates_failover": {"type": "bool", "default": False},
            "predicts": {"type": "dict", "default": {}},
            "wait": {"type": "float", "default": 0},
            "wants_fencing": {"type": "bool", "default": False},
            "export": {"type": "bool", "default": False},
            "layout": LAYOUT_OPTION,
            **FACTS_OPTIONS,
            **ROLE_OPTIONS,
        },
        supports_check_mode=True,
    )
    params = module.params
    cli = make_cli(module)
    additions = answer_role(module, lambda config: validate_node(cli, config, check_mode=module.check_mode))

    node = Inspector.for_module(module.run_command, params["salt"])
    parts = [*params["parts"], "slow"] if params["simulates_failover"] else params["parts"]
    layout = complete_layout(params["layout"])
    query = Query(
        layout,
        select_keys(Expectation, params),
        parts,
        params["wait"],
        params["simulates_failover"],
        judges_change=True,
    )
    try:
        state = read_state(node, cli, query)
        add_parts(state, node, parts, list_members(state))
        if params["predicts"] and state["quorate"]:
            state["prediction"] = predict_verb(cli, state, get_own_name(state), **params["predicts"])
        result = dict(state)
        if params["export"] and state["running"]:
            export = Export(cli.query_cib())
            for warning in export.warnings:
                module.warn(warning)
            result.update(
                variables=export.to_variables(), secrets=export.secrets, not_expressible=export.not_expressible
            )
    except (ValidationError, HostError, OSError) as error:
        module.fail_json(msg=node.mask(str(error)))
    else:
        module.exit_json(changed=False, **result, **additions)


if __name__ == "__main__":
    main()
