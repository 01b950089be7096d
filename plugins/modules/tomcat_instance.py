#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module tomcat_instance: restarts Tomcat instances with new files, or stops them for good."""

from __future__ import annotations

DOCUMENTATION = r"""
module: tomcat_instance
short_description: Restart Tomcat instances with new files, or stop them for good
version_added: 0.1.0
description:
  - A step of the role C(steadfast.ha.tomcat). Instances that do not become healthy get their former files back.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: M(steadfast.ha.tomcat_validate) reports what would change.
    support: none
  diff_mode:
    description: M(steadfast.ha.tomcat_validate) shows the differences.
    support: none
options:
  config:
    description: The part for Tomcat in the result of M(steadfast.ha.cluster_render). Needed with O(restart).
    type: dict
  restart:
    description:
      - The C(host), the names of the instances to C(start) and to C(remove), and of those that are C(healthy) now.
      - Those in C(write) get their files, and are not started.
      - C(failing) has pages that need not answer. C(peers) has the receivers of sessions that must be reachable.
    type: dict
  remove:
    description:
      - The C(names) of instances that left the inventory.
      - With C(members), they are stopped only if this node is C(host), and was last set up with one of these members.
    type: dict
  peers:
    description:
      - Name of an instance to the peers that it has to list as members, each with C(id), C(address) and C(port).
      - The module only waits for that, and fails after O(timeout).
    type: dict
  service_name:
    description: For O(remove) and O(peers), the name of the template unit without C(@).
    type: str
    default: steadfast-tomcat
  record_file:
    description: For O(remove), the file in which the role has recorded the members.
    type: path
    default: /var/lib/steadfast-tomcat/expected.json
  timeout:
    description: Seconds to wait until an instance is healthy, or until the balancers have closed their connections.
    type: float
    default: 120
"""

EXAMPLES = r"""
- name: Stop an instance for good
  steadfast.ha.tomcat_instance:
    remove: {names: [main]}
"""

RETURN = r"""
failure:
  description: Why the restart failed, or empty. The task does not fail, so that the balancers can be changed first.
  type: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.catalina import service
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.catalina.types import DEFAULT_SERVICE_NAME
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.record import DEFAULT_RECORD_FILE, read_record


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "config": {"type": "dict"},
            "restart": {"type": "dict"},
            "remove": {"type": "dict"},
            "peers": {"type": "dict"},
            "service_name": {"type": "str", "default": DEFAULT_SERVICE_NAME},
            "record_file": {"type": "path", "default": DEFAULT_RECORD_FILE},
            "timeout": {"type": "float", "default": 120},
        },
        required_one_of=[("restart", "remove", "peers")],
        required_together=[("restart", "config")],
    )
    restart, remove, timeout = module.params["restart"], module.params["remove"], module.params["timeout"]
    if peers := module.params["peers"]:
        if problems := service.wait_for_members(module.run_command, module.params["service_name"], peers, timeout):
            module.fail_json(msg=f"sessions would be lost: {'; '.join(problems)}.")
        module.exit_json(changed=False, failure="")
    if restart:
        failure = service.restart_instances(module.run_command, module.params["config"], restart, timeout)
        module.exit_json(changed=True, failure=failure)
    members, record = set(remove.get("members", ())), read_record(module.params["record_file"])
    if members and (not record or record["host"] != remove["host"] or members.isdisjoint(record["members"])):
        module.fail_json(msg="the machine at this address does not belong to this cluster any more")
    try:
        service.remove_instances(module.run_command, module.params["service_name"], remove["names"], timeout)
    except HostError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True, failure="")


if __name__ == "__main__":
    main()
