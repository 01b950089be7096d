#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module tomcat_step: runs one step of the role tomcat on a Tomcat host or a balancer."""

from __future__ import annotations

DOCUMENTATION = r"""
module: tomcat_step
short_description: Run one step of the role tomcat on a Tomcat host or a balancer
version_added: 0.1.0
description:
  - Internal. Only the role C(steadfast.ha.tomcat) calls this module.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: All steps are skipped.
    support: none
  diff_mode:
    description: The plan shows the differences.
    support: none
options:
  step:
    description: The step to run.
    type: str
    choices: [store, load_apache, reload_apache, wait_members, restart, remove, restore_apache,
      restore_instances]
    required: true
  config:
    description: The part of the result of M(steadfast.ha.cluster_render) that the step needs.
    type: dict
  files_index:
    description: For V(load_apache), which files of a rolling change to load. V(0) means the final ones.
    type: int
    default: 0
  peers:
    description: For V(wait_members), the peers that each instance has to list as members.
    type: dict
  copy_check:
    description: For V(wait_members), whose sessions each instance has to have, as the plan describes it.
    type: dict
  restart:
    description: For V(restart), the instances to restart, as the plan describes them.
    type: dict
  remove:
    description: For V(remove), the C(names) of the instances, their C(host), and the C(members) of the cluster.
    type: dict
  restore:
    description: For V(restore_apache) and V(restore_instances), what goes back, as the plan describes it.
    type: dict
  checkpoint:
    description: For these two steps, the name of the saved state.
    type: str
  service_name:
    description: The name of the template unit, without C(@).
    type: str
    default: steadfast-tomcat
  record_file:
    description: The file in which the role has recorded the members.
    type: path
    default: /var/lib/steadfast-tomcat/expected.json
  timeout:
    description: Seconds to wait for a healthy instance, for its peers, or for the end of its connections.
    type: float
    default: 120
"""

EXAMPLES = r"""
- name: Stop and disable a Tomcat instance
  steadfast.ha.tomcat_step:
    step: remove
    remove: {names: [main]}
"""

RETURN = r"""
failure:
  description: Why the restart failed, or empty. The task does not fail, so that the balancers can be changed first.
  type: str
  returned: for the steps V(wait_members), V(restart), V(remove), V(restore_apache) and V(restore_instances)
"""

from urllib.parse import unquote, urlsplit

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.copies import copy_known_file
from ansible_collections.steadfast.ha.plugins.module_utils.host.files import hash_file
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.change.catalina import service
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.change.mod_jk.restore import restore_apache
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.change.mod_jk.service import Apache
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.config.catalina.types import (
    DEFAULT_SERVICE_NAME,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.read.state import (
    DEFAULT_RECORD_FILE,
    read_record,
)


def store_archive(module: NodeModule) -> None:
    """Copy the archive of an application that is on this node already, perhaps in a directory of Tomcat's account."""
    archive = module.params["config"]
    try:
        changed = hash_file(archive["path"]) != archive["sha256"]
        if changed:
            copy_known_file(unquote(urlsplit(archive["url"]).path), archive["path"], archive["sha256"])
        module.exit_json(changed=changed)
    except OSError as error:
        module.fail_json(msg=f"tomcat_applications: {error}")


def load_apache(module: NodeModule) -> None:
    """Write the files of a balancer, and load them into Apache."""
    changed, failure = Apache(module.run_command, module.params["config"], module.params["files_index"]).apply()
    if failure:
        module.fail_json(changed=changed, msg=failure)
    module.exit_json(changed=changed)


def reload_apache(module: NodeModule) -> None:
    """Let Apache replace its worker processes, although its files stay the same."""
    # Only another revision shows when a reload has ended. Then the activations of an operator can be set again.
    for suffix in ("reload", ""):
        if failure := Apache(module.run_command, module.params["config"], revision_suffix=suffix).apply()[1]:
            module.fail_json(changed=True, msg=failure)
    module.exit_json(changed=True)


def wait_for_members(module: NodeModule) -> None:
    """Wait until each Tomcat instance lists its peers as cluster members, and has their sessions."""
    params = module.params
    problems = service.wait_for_members(
        module.run_command, params["service_name"], params["peers"], params["timeout"], params["copy_check"]
    )
    if problems:
        module.fail_json(msg=f"sessions would be lost: {'; '.join(problems)}")
    module.exit_json(changed=False, failure="")


def restart_instances(module: NodeModule) -> None:
    """Restart Tomcat instances with their new files."""
    params = module.params
    failure = service.restart_instances(module.run_command, params["config"], params["restart"], params["timeout"])
    module.exit_json(changed=True, failure=failure)


def remove_instances(module: NodeModule) -> None:
    """Stop and disable the Tomcat instances that left the inventory, unless the node now is in another cluster."""
    params = module.params
    remove = module.params["remove"]
    members = set(remove.get("members", ()))
    record = read_record(params["record_file"])
    if members and (not record or record["host"] != remove["host"] or members.isdisjoint(record["members"])):
        module.fail_json(msg="the machine at this address does not belong to this cluster any more")
    service.remove_instances(module.run_command, params["service_name"], remove["names"], params["timeout"])
    module.exit_json(changed=True, failure="")


def take_apache_back(module: NodeModule) -> None:
    """Give Apache its former files, and users to the Tomcats that fit them."""
    params = module.params
    failure = restore_apache(module.run_command, params["checkpoint"], params["restore"])
    module.exit_json(changed=True, failure=failure)


def take_instances_back(module: NodeModule) -> None:
    """Give Tomcat instances their former files, and start those that ran before the change."""
    params = module.params
    failure = service.restore_instances(module.run_command, params["checkpoint"], params["restore"])
    module.exit_json(changed=True, failure=failure)


STEPS = {
    "store": store_archive,
    "load_apache": load_apache,
    "reload_apache": reload_apache,
    "wait_members": wait_for_members,
    "restart": restart_instances,
    "remove": remove_instances,
    "restore_apache": take_apache_back,
    "restore_instances": take_instances_back,
}


def main() -> None:
    module = NodeModule(
        argument_spec={
            "step": {"type": "str", "choices": list(STEPS), "required": True},
            "config": {"type": "dict"},
            "files_index": {"type": "int", "default": 0},
            "peers": {"type": "dict"},
            "copy_check": {"type": "dict"},
            "restart": {"type": "dict"},
            "remove": {"type": "dict"},
            "restore": {"type": "dict"},
            "checkpoint": {"type": "str"},
            "service_name": {"type": "str", "default": DEFAULT_SERVICE_NAME},
            "record_file": {"type": "path", "default": DEFAULT_RECORD_FILE},
            "timeout": {"type": "float", "default": 120},
        },
        required_if=[
            ("step", "store", ["config"]),
            ("step", "load_apache", ["config"]),
            ("step", "reload_apache", ["config"]),
            ("step", "wait_members", ["peers"]),
            ("step", "restart", ["config", "restart"]),
            ("step", "remove", ["remove"]),
            ("step", "restore_apache", ["checkpoint", "restore"]),
            ("step", "restore_instances", ["checkpoint", "restore"]),
        ],
        supports_check_mode=True,
    )
    step = module.params["step"]
    if module.check_mode:
        module.exit_json(skipped=True, msg=f"the step {step} does not run in check mode")
    try:
        STEPS[step](module)
    except (HostError, OSError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
