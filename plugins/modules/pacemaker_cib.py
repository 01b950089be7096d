#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_cib: patches the CIB of a running Pacemaker cluster to match a declaration."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_cib
short_description: Patch the CIB of a Pacemaker cluster to match a declaration
version_added: 0.1.0
description:
  - Builds the wanted CIB beside the live one, has C(crm_verify) check it and C(crm_simulate) say what would move, and
    pushes nothing but the difference.
  - A patch applies to one version of the CIB only. If another program changes the CIB first, the module tries again.
  - What operators switch by hand is left alone unless it is declared, in every scope. That is C(target-role),
    C(is-managed) and C(maintenance) of a resource, C(maintenance-mode) of the cluster, attributes of nodes, and the
    constraints that C(crm_resource --move) and C(--ban) leave.
  - Runs on one node of the cluster, for all of it.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.pacemaker
attributes:
  check_mode:
    description: Reports what it would do and what would move. Before the cluster runs, it compares with an empty one.
    support: full
  diff_mode:
    description: Shows the configuration as XML, the values of secrets hidden, and what would move.
    support: full
options:
  configuration:
    description:
      - What the cluster should have. The keys are those of the variables of the role C(steadfast.ha.pacemaker) without
        C(pacemaker_), such as C(properties), C(resources), C(groups) and C(fence_devices). The role's argument specs
        describe and check them.
      - Parameters are checked against the metadata of the agents that this node has.
    type: dict
    required: true
  xml:
    description: More objects, as CIB XML in C(<configuration>). See C(pacemaker_cib_template) of the role.
    type: str
    default: ""
  secrets:
    description:
      - Name of a resource, fence device or alert to parameters whose values are secrets.
      - A secret that the cluster has and that is not named here stays as it is, in every scope, since no export has it.
        One that is null here is removed.
    type: dict
    default: {}
  scope:
    description:
      - V(additive) changes what is declared and leaves the rest.
      - V(full) removes what is not declared.
      - V(refuse_on_drift) adds what is missing, and refuses when something is there that is not declared, or is not as
        declared.
    type: str
    choices: [additive, full, refuse_on_drift]
    default: additive
  needs_agents:
    description:
      - Whether an agent that this node does not have is refused. If false, the parameters of a missing agent
        are not checked.
    type: bool
    default: true
  nodes:
    description:
      - Names of the members. The configuration may refer to them, even if the cluster does not know them yet.
        With fencing on, a configuration that leaves one of them without a fence device is refused.
    type: list
    elements: str
    default: []
  attempts:
    description: How often to try the patch if other programs change the CIB at the same time.
    type: int
    default: 10
  wait_timeout:
    description: Seconds that the cluster may take to carry out what has changed.
    type: int
    default: 120
  stage:
    description:
      - Internal. V(save) only adds the change to the checkpoint of the role. V(trial) only starts the new resources.
    type: str
    choices: [save, trial, push]
    default: push
"""

EXAMPLES = r"""
- name: Let an address and nginx run together, and never without fencing
  steadfast.ha.pacemaker_cib:
    configuration:
      properties: {no-quorum-policy: stop}
      fence_devices:
        - name: power
          agent: fence_apc
          ports: {node1: "1", node2: "2"}
          parameters: {ip: 192.0.2.10, username: cluster}
      web_servers:
        - {name: web, address: 192.0.2.100/24, unit: nginx.service}
    secrets:
      power: {password: "{{ vaulted_power_password }}"}
  run_once: true
"""

RETURN = r"""
changes:
  description: What is or would be changed, one sentence each.
  type: list
  elements: str
  returned: always
  sample: ["adds resource web-vip (ocf:heartbeat:IPaddr2)"]
moves:
  description: The simulated effects of the change on resources and nodes.
  type: list
  elements: dict
  returned: always
  sample:
    - {resource: web-vip, action: start, source: "", target: node1, reason: "", message: "web-vip would start on node1"}
undeclared:
  description: What the cluster has and is not declared. It stays with scope V(additive) and goes with V(full).
  type: list
  elements: str
  returned: always
  sample: ["resource old-vip"]
left_alone:
  description: Those of them that stay. Bundles and bans that were made by hand stay in every scope.
  type: list
  elements: str
  returned: always
  sample: ["bundle web"]
kept_secrets:
  description: >-
    Declared resources and alerts to secrets that they have and that are not declared. They stay, in every scope.
  type: dict
  returned: always
  sample: {power: [password]}
patch:
  description: The patch as XML, with secrets hidden. Empty if nothing differs, or if Pacemaker is not installed.
  type: str
  returned: always
  sample: '<diff format="2">...</diff>'
attempts:
  description: How many patches it took.
  type: int
  returned: always
  sample: 1
not_started:
  description: What is declared and could not be started anywhere, one sentence each. The configuration has been taken.
  type: list
  elements: str
  returned: always
  sample: ["data does not run: start on node1 failed (no such device). ..."]
checked_agents:
  description: Agents whose metadata the request was checked against.
  type: list
  elements: str
  returned: always
  sample: ["ocf:heartbeat:IPaddr2"]
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.change.patch import CibPatcher
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.change.save import save_push
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.cib.merge import Scope
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.cib.template import describe_xml
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.layout import (
    LAYOUT_OPTION,
    complete_layout,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.cli import make_cli


def main() -> None:
    """Run the module. The action of the same name has checked the keys and types of the configuration."""
    module = NodeModule(
        argument_spec={
            "configuration": {"type": "dict", "required": True},
            "xml": {"type": "str", "default": ""},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "scope": {"type": "str", "choices": ["additive", "full", "refuse_on_drift"], "default": "additive"},
            "needs_agents": {"type": "bool", "default": True},
            "nodes": {"type": "list", "elements": "str", "default": []},
            "attempts": {"type": "int", "default": 10},
            "wait_timeout": {"type": "int", "default": 120},
            "stage": {"type": "str", "choices": ["save", "trial", "push"], "default": "push"},
            "layout": LAYOUT_OPTION,
        },
        supports_check_mode=True,
    )
    params = module.params
    patcher = CibPatcher(
        make_cli(module),
        params["configuration"],
        params["secrets"],
        Scope(params["scope"]),
        params["nodes"],
        xml=describe_xml(params["xml"]),
    )
    try:
        patcher.load_agents(required=params["needs_agents"])
        if module.check_mode:
            report, _patch = patcher.compare(patcher.read_current_cib(params["layout"]))
        elif params["stage"] == "save":
            save_push(patcher, complete_layout(params["layout"]))
            module.exit_json(changed=False)
        else:
            report = patcher.push(params["attempts"], params["wait_timeout"], is_trial=params["stage"] == "trial")
    except ValidationError as error:
        module.fail_json(msg=f"Nothing was changed. {error}")
    except (HostError, OSError) as error:
        module.fail_json(msg=str(error))
    else:
        result = {key: value for key, value in report.items() if key != "diffs"}
        if module._diff:
            result["diff"] = [{"prepared": diff} for diff in report["diffs"]]
        module.exit_json(**result)


if __name__ == "__main__":
    main()
