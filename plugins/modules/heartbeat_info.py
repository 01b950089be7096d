#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module heartbeat_info: facts of a running daemon, read-only."""

from __future__ import annotations

DOCUMENTATION = r"""
module: heartbeat_info
short_description: Read the state of a heartbeat cluster as one node sees it
version_added: 0.1.0
description:
  - Asks the heartbeat daemon of a node who its peers are, who holds which group of addresses, and what is wrong.
  - Changes nothing. A daemon that does not run, or does not answer, does not fail the task.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.facts]
options:
  linux_ha:
    description: Whether to read the C daemon of Linux-HA if that runs. Otherwise it is reported as a problem.
    type: bool
    default: false
  runtime_dir:
    description: Directory of the daemon's control socket.
    type: path
    default: /run/heartbeat
  service_name:
    description: Name of the unit, without C(.service). It tells whether a daemon was stopped by hand.
    type: str
    default: heartbeat
  config_dir:
    description: Directory with C(ha.cf) and C(haresources).
    type: path
    default: /etc/ha.d
  timeout:
    description: Seconds to wait for the daemon's answer.
    type: float
    default: 5.0
  wait:
    description: Seconds to wait until the node has no problems, and for a failback that is due within that time.
    type: float
    default: 0.0
  absent:
    description: Names of peers that are known to be away; they are not counted as a problem.
    type: list
    elements: str
    default: []
  groups:
    description: Keys of the groups that have to have a holder. Without it, all groups of this node.
    type: list
    elements: str
  configuration_hash:
    description: The configuration that the daemon has to run. Without it, any.
    type: str
    default: ""
notes:
  - Needs root, or a user in the group that may use the socket (C(haclient)).
seealso:
  - module: steadfast.ha.heartbeat_switch
"""

EXAMPLES = r"""
- name: See who holds what
  steadfast.ha.heartbeat_info:
  register: heartbeat

- name: Fail if this node has problems
  ansible.builtin.assert:
    that: heartbeat.problems | length == 0
    fail_msg: "{{ heartbeat.problems | join('; ') }}"
"""

RETURN = r"""
running:
  description: Whether a daemon answered.
  type: bool
  returned: always
  sample: true
link_devices:
  description: The interfaces and serial ports in C(ha.cf).
  type: list
  elements: str
  returned: when the daemon answers and the file can be parsed
  sample: [eth0]
is_linux_ha:
  description: Whether the daemon is the C one of Linux-HA.
  type: bool
  returned: when the daemon answers
failback_groups:
  description: Keys of the groups that return to this node when it comes back.
  type: list
  elements: str
  returned: when the daemon answers and its ha.cf can be parsed
  sample: ["IPaddr::192.0.2.10/24/eth0"]
unusable_units:
  description: Each unit of a service that this node could not start, to V(masked) or V(not-found).
  type: dict
  returned: if RV(running)
answered_peers:
  description: The addresses of peers for which the network answers ARP, if that would prevent a takeover.
  type: list
  elements: str
  returned: if RV(running), with the part V(slow)
boot_units:
  description: The units of services that start at boot by themselves.
  type: list
  elements: str
  returned: if RV(running)
start_programs:
  description: For the unit, the program that its next start needs, if that is C(damaged) or missing.
  type: list
  elements: dict
  returned: if RV(running)
files:
  description: See C(Files) in C(plugins/module_utils/systems/heartbeat/types.py).
  type: dict
  returned: with the part V(files)
machine:
  description: See C(Machine) in C(plugins/module_utils/catalogue/facts.py).
  type: dict
  returned: with the part V(machine)
manual_stop:
  description: If it was stopped or masked by hand, a warning with the command that starts it. Otherwise empty.
  type: str
  returned: always
  sample: ""
node:
  description: Name of this node.
  type: str
  returned: when running, or stopped by hand
  sample: node1
state:
  description: State of this node, V(init), V(up), V(active) or V(leaving).
  type: str
  returned: when running
  sample: active
holders:
  description: Group key to the name of the node that holds it, V(null) when this node knows none.
  type: dict
  returned: when running
  sample:
    IPaddr::192.0.2.10/24/eth0: node1
held_here:
  description: Keys of the groups that this node itself holds.
  type: list
  elements: str
  returned: always
  sample:
    - IPaddr::192.0.2.10/24/eth0
peers:
  description: Name of each peer to its state, V(init), V(up), V(active) or V(dead).
  type: dict
  returned: when running
  sample:
    node2: active
offers:
  description: For each group that this node holds, its C(name) and C(addresses), and the sockets of its services.
  type: list
  elements: dict
  returned: always
interfaces:
  description: Each interface to its addresses.
  type: dict
  returned: always
  sample:
    eth0: [{address: 192.0.2.11, prefix: 24, scope: global, label: eth0}]
default_interface:
  description: The interface of the default route. Empty without one.
  type: str
  returned: always
  sample: eth0
problems:
  description: What is wrong from the view of this node, one sentence each.
  type: list
  elements: str
  returned: always
  sample: []
status:
  description: The daemon's whole answer, of schema version 1.
  type: dict
  returned: when running
  sample:
    schema_version: 1
    node: node1
"""

import functools
import os

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.machine import add_parts
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.reader import FACTS_OPTIONS
from ansible_collections.steadfast.ha.plugins.module_utils.daemon.control.client import send_request
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Inspector
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import NEEDS_ROOT, HostError
from ansible_collections.steadfast.ha.plugins.module_utils.info.role import ROLE_OPTIONS, answer_role
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.change.validate import validate_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.read.members import list_members
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.read.state import (
    Installation,
    read_state,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.rules.node import Expected
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.types import Config, Validation


def _validate_files(module: NodeModule, config: Config) -> Validation:
    ask = functools.partial(send_request, runtime_directory=module.params["runtime_dir"])
    return validate_node(module.run_command, ask, config, is_installed=not module.check_mode)


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "runtime_dir": {"type": "path", "default": "/run/heartbeat"},
            "service_name": {"type": "str", "default": "heartbeat"},
            "config_dir": {"type": "path", "default": "/etc/ha.d"},
            "timeout": {"type": "float", "default": 5.0},
            "wait": {"type": "float", "default": 0.0},
            "absent": {"type": "list", "elements": "str", "default": []},
            "groups": {"type": "list", "elements": "str"},
            "configuration_hash": {"type": "str", "default": ""},
            "linux_ha": {"type": "bool", "default": False},
            **FACTS_OPTIONS,
            **ROLE_OPTIONS,
        },
        supports_check_mode=True,
    )
    additions = answer_role(module, functools.partial(_validate_files, module))
    arguments = module.params
    expected = Expected(arguments["absent"], arguments["groups"], arguments["configuration_hash"])

    node = Inspector.for_module(module.run_command, arguments["salt"])
    installation = Installation(arguments["service_name"], arguments["config_dir"], arguments["linux_ha"])
    ask = functools.partial(send_request, runtime_directory=arguments["runtime_dir"], timeout_s=arguments["timeout"])
    try:
        state = read_state(node, ask, expected, arguments["wait"], installation=installation, parts=arguments["parts"])
        add_parts(state, node, arguments["parts"], list_members(state))
    except PermissionError as error:
        module.fail_json(msg=f"{error}. {NEEDS_ROOT}" if os.geteuid() else str(error))
    except (HostError, OSError) as error:
        module.fail_json(msg=node.mask(str(error)))
    else:
        module.exit_json(changed=False, **state, **additions)


if __name__ == "__main__":
    main()
