#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module keepalived_info: facts of a running keepalived, read-only."""

from __future__ import annotations

DOCUMENTATION = r"""
module: keepalived_info
short_description: Read the state of a keepalived group as one node sees it
version_added: 0.1.0
description:
  - Asks the running daemon for its JSON dump, with the signal that C(keepalived --signum=JSON) names, and compares what
    it says with the addresses that the kernel has.
  - Finds the configuration by the arguments of the running process, so it reads any group.
  - Follows includes, parameters and conditions in that file.
  - Makes the kernel look up who answers at the addresses that other nodes hold.
  - Changes nothing. A daemon that is not running does not fail the task.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.facts]
options:
  wait:
    description: Seconds to wait until the node has no problems.
    type: float
    default: 0.0
  holds:
    description: Names of instances that have to be master here. Otherwise the node has a problem.
    type: list
    elements: str
    default: []
  waits_for_vips:
    description: Whether to wait up to 3 s for an answer at a VIP that another node should have, and not only 0.2 s.
    type: bool
    default: true
  service_name:
    description: Name of the systemd unit, without C(.service).
    type: str
    default: keepalived
  config_dir:
    description: Directory of keepalived.conf, unless the running process names another file.
    type: path
    default: /etc/keepalived
notes:
  - Needs root, since it signals the daemon.
"""

EXAMPLES = r"""
- name: Read the state of keepalived
  steadfast.ha.keepalived_info:
  register: keepalived

- name: Stop when this node has a problem
  ansible.builtin.assert:
    that: keepalived.problems | length == 0
    fail_msg: "{{ keepalived.problems | join('; ') }}"
"""

RETURN = r"""
running:
  description: Whether a daemon answered.
  type: bool
  returned: always
  sample: true
manual_stop:
  description: If it was stopped or masked by hand, a warning with the command that starts it. Otherwise empty.
  type: str
  returned: always
  sample: ""
pid:
  description: Its process, V(0) without one.
  type: int
  returned: always
  sample: 812
is_enabled:
  description: Whether it starts at boot.
  type: bool
  returned: always
  sample: true
instances:
  description: >-
    Name of each VRRP instance to its state (V(master), V(backup), V(fault), ...), virtual router id, interface,
    priorities, addresses and counters.
  type: dict
  returned: always
  sample:
    VI_1: {state: master, virtual_router_id: 51, addresses: [192.0.2.100]}
held_here:
  description: Names of the instances that are master here.
  type: list
  elements: str
  returned: always
  sample: [VI_1]
vips:
  description: Addresses that keepalived moves, by its configuration and by what it runs.
  type: list
  elements: str
  returned: always
  sample: [192.0.2.100]
config_file:
  description: The file that the running process reads, or that it would read.
  type: str
  returned: always
  sample: /etc/keepalived/keepalived.conf
is_foreign:
  description: Whether this file is in use, and the role keepalived did not write it.
  type: bool
  returned: always
  sample: false
is_edited:
  description: Whether the configuration was changed since the role wrote it.
  type: bool
  returned: always
  sample: false
shared_hash:
  description: >-
    Hash of the configuration that all nodes share, from the file. V(unknown) for your own template. Empty when the
    role did not write the file.
  type: str
  returned: always
  sample: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
members:
  description: Names of all nodes of the group, from the file. Empty when the role did not write it.
  type: list
  elements: str
  returned: always
  sample: [web1, web2]
maintenance_file:
  description: The file that drains the node while it is there. Empty when the daemon watches none.
  type: str
  returned: always
  sample: /etc/keepalived/maintenance
is_in_maintenance:
  description: Whether that file is there.
  type: bool
  returned: always
  sample: false
is_drained_by_move:
  description: Whether the playbook C(keepalived_move) has written that file, and not removed it yet.
  type: bool
  returned: always
  sample: false
preempting:
  description: Names of the instances that this node takes from a master with a lower priority.
  type: list
  elements: str
  returned: always
  sample: [VI_1]
offers:
  description: For each instance that this node holds, its C(name) and C(addresses), and the sockets of its services.
  type: list
  elements: dict
  returned: always
standby_offers:
  description: The same for the other instances.
  type: list
  elements: dict
  returned: always
interfaces:
  description: Each interface to its addresses.
  type: dict
  returned: always
  sample:
    eth0: [{address: 192.0.2.11, prefix: 24, scope: global}]
default_interface:
  description: The interface of the default route. Empty without one.
  type: str
  returned: always
  sample: eth0
macs:
  description: Hardware addresses of this node's interfaces.
  type: list
  elements: str
  returned: always
  sample: ["02:00:00:00:00:01"]
neighbours:
  description: >-
    Each address that keepalived moves and that is not on this node, to the hardware address that answers for it;
    empty when none does.
  type: dict
  returned: always
  sample: {192.0.2.100: "02:00:00:00:00:02"}
has_selinux:
  description: Whether SELinux is enforcing or permissive.
  type: bool
  returned: always
  sample: false
os_family:
  description: V(Debian) or V(RedHat), by the package manager.
  type: str
  returned: always
  sample: Debian
unit:
  description: The systemd unit.
  type: str
  returned: always
  sample: keepalived.service
error:
  description: Why a daemon that has a process does not report its instances. Otherwise empty.
  type: str
  returned: always
  sample: ""
start_programs:
  description: For a running unit, the programs that its next start needs, and that are C(damaged) or missing.
  type: list
  elements: dict
  returned: always
files:
  description: See C(Files) in C(plugins/module_utils/systems/keepalived/types.py).
  type: dict
  returned: with the part V(files)
machine:
  description: See C(Machine) in C(plugins/module_utils/catalogue/facts.py).
  type: dict
  returned: with the part V(machine)
lost_interfaces:
  description: Each instance that has no socket on its interface although that is up, with the name of the interface.
  type: dict
  returned: always
  sample: {web: eth0}
arp_checks:
  description: For each instance in the file, whether it has C(arp_check).
  type: dict
  returned: always
  sample: {web: true}
failed_scripts:
  description: The checks without a weight that fail. Only those of an instance in the state fault.
  type: list
  elements: str
  returned: always
  sample: [chk_nginx]
script_failures:
  description: Failing or dropped checks, and failed notify scripts, each with C(name), C(user) and C(error).
  type: list
  elements: dict
  returned: always
fault_causes:
  description: For each instance in the state fault, those of RV(failed_scripts) that it tracks.
  type: dict
  returned: always
virtual_services:
  description: Each virtual server of LVS as C(server), whether the kernel has it, and its real servers that serve.
  type: list
  elements: dict
  returned: always
not_primary:
  description: The instances that are in the state fault only because a check with C(primary_only) fails.
  type: list
  elements: str
  returned: always
drop_rules:
  description: With the part C(slow), each instance that drops packets for its addresses, to its C(services) and
    C(is_in_force).
  type: dict
  returned: always
cloud_addresses:
  description: Each address that a provider has to route to this node, to its C(error) and C(has_status_command).
  type: dict
  returned: always
not_checked:
  description: The lines of the configuration that this module does not understand, each with the reason.
  type: list
  elements: str
  returned: always
  sample: []
problems:
  description: What is wrong with this node, judged without the other nodes.
  type: list
  elements: str
  returned: always
  sample: []
"""

import os

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.machine import add_parts
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.reader import FACTS_OPTIONS
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Inspector
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import NEEDS_ROOT, HostError
from ansible_collections.steadfast.ha.plugins.module_utils.info.role import ROLE_OPTIONS, answer_role
from ansible_collections.steadfast.ha.plugins.module_utils.systems.keepalived.change.validate import validate_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.keepalived.read.members import list_members
from ansible_collections.steadfast.ha.plugins.module_utils.systems.keepalived.read.state import Daemon, read_state


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "wait": {"type": "float", "default": 0.0},
            "holds": {"type": "list", "elements": "str", "default": []},
            "waits_for_vips": {"type": "bool", "default": True},
            "service_name": {"type": "str", "default": "keepalived"},
            "config_dir": {"type": "path", "default": "/etc/keepalived"},
            **FACTS_OPTIONS,
            **ROLE_OPTIONS,
        },
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    additions = answer_role(module, lambda config: validate_node(module.run_command, config, module.check_mode))
    params = module.params
    node = Inspector.for_module(module.run_command, params["salt"])
    daemon = Daemon(f"{params['service_name']}.service", params["config_dir"])
    try:
        state = read_state(
            node, daemon, params["parts"], params["wait"], params["holds"], waits_for_vips=params["waits_for_vips"]
        )
        add_parts(state, node, params["parts"], list_members(state))
    except (HostError, OSError) as error:
        module.fail_json(msg=node.mask(str(error)))
    module.exit_json(changed=False, **state, **additions)


if __name__ == "__main__":
    main()
