#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module redis_cluster_info: read the state and the problems of a Redis or Valkey cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_cluster_info
short_description: Read the state of a Redis or Valkey cluster and judge it
version_added: 0.1.0
description:
  - Asks every declared instance, and every other member that they know of, and compares that with what is declared.
  - Without O(nodes) it needs no arguments. It finds the instances of this node, and expects the members that they know.
  - That includes instances that the role did not make. It takes their password from their files.
  - With only one entry in O(nodes), it expects the members that this instance knows.
  - Changes nothing. With O(write_test) it writes one key on every master, and deletes it again.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: In check mode it does not write the test key.
    support: full
  diff_mode:
    description: Not supported.
    support: none
extends_documentation_fragment: [steadfast.ha.redis_cluster, steadfast.ha.facts]
options:
  nodes:
    required: false
  ports:
    description: Instances of this node that have to run. Without it and O(nodes), all that it finds.
    type: list
    elements: int
  places:
    description: For the rules. Port to C(machine) and C(may_be_master), as the inventory declares them.
    type: dict
    default: {}
    version_added: 2.0.0
  service_name:
    description: The units of the instances are C(SERVICE_NAME@PORT.service).
    type: str
    default: steadfast-redis
  unit_dir:
    description: Directory of these units.
    type: path
    default: /etc/systemd/system
  runtime_dir:
    description: Directory with the Unix socket of each instance, at C(PORT/socket).
    type: path
    default: /run/steadfast-redis
  data_dir:
    description: Directory with the data of each instance, at C(PORT). Needed for RV(free_space).
    type: path
    version_added: 2.0.0
  absent:
    description: Hosts that are down on purpose. Without O(nodes), any name here excuses the members that have failed.
    type: list
    elements: str
    default: []
  write_test:
    description: Write a key to every master, read it and delete it. It would expire by itself within a minute.
    type: bool
    default: false
  wait:
    description: Seconds to wait until there are no problems. After that, the last state is returned.
    type: float
    default: 0
  check_majority:
    description:
      - Whether a machine with the majority of masters is a problem. Otherwise it is a warning.
    type: bool
    default: true
  brief:
    description:
      - RV(cluster.nodes) has only the instances that do not answer.
      - RV(cluster.shards), RV(cluster.restart_order) and RV(cluster.masters_by_machine) are empty.
      - Use it if all hosts of a large cluster register the result.
    type: bool
    default: false
    version_added: 2.0.0
  fail_on_problems:
    description: Fail when there are problems.
    type: bool
    default: false
seealso:
  - module: steadfast.ha.redis_cluster
"""

EXAMPLES = r"""
- name: Check the cluster, with a write on every master
  steadfast.ha.redis_cluster_info:
    password_file: /etc/redis/cluster.password
    nodes: "{{ instances }}"
    write_test: true
    fail_on_problems: true
  run_once: true
"""

RETURN = r"""
running:
  description: Whether at least one instance answered.
  type: bool
  returned: always
  sample: true
instances:
  description: The instances of this node, by port.
  type: dict
  returned: always
  sample: {"7000": {running: true, server: redis 7.0.15, is_master: true, slots: 5461, replicas: 1}}
other_instances:
  description: With O(ports), the other instances that have a unit on this node.
  type: dict
  returned: always
  sample: {}
problems:
  description: What is wrong with the instances of this node, and with the cluster.
  type: list
  elements: str
  returned: always
  sample: ["steadfast-redis@7000.service does not run. The playbook redis_cluster starts it"]
problems_of_reachable:
  description: Without O(nodes), the problems that remain if the members that do not answer count as down.
  type: list
  elements: str
  returned: always
  sample: []
instance_warnings:
  description:
    - Processes that look like an instance, and were not checked.
    - With O(write_test), findings about instances that serve, such as an AOF that a full disk has damaged.
  type: list
  elements: str
  returned: always
  sample: []
findings:
  description: For the rules. The problems of the cluster, each with the name of its rule.
  type: list
  elements: dict
  returned: always
  sample: []
free_space:
  description: The memory and the disk space that are left for the instances. Null without O(data_dir).
  type: dict
  returned: always
  version_added: 2.0.0
memory:
  description: The bytes that the processes of this node may use, and the file that has this limit.
  type: dict
  returned: always
  sample: {bytes: 2147483648, source: /proc/meminfo}
has_selinux:
  description: Whether SELinux is enforcing or permissive.
  type: bool
  returned: always
  sample: false
os_family:
  description: V(Debian) or V(RedHat).
  type: str
  returned: always
  sample: Debian
cluster:
  description: The whole cluster, as this node sees it. It is null if there is none.
  type: dict
  returned: always
  contains:
    created:
      description: Whether there is a cluster, in which a master serves slots.
      type: bool
      sample: true
    state:
      description: V(ok) when every instance that answers reports this, V(fail) otherwise.
      type: str
      sample: ok
    reachable_count:
      description: The number of instances that answer.
      type: int
    slots_covered:
      description: Number of slots that have a master; 16384 are all.
      type: int
      sample: 16384
    problems:
      description: What is wrong with the cluster.
      type: list
      elements: str
      sample: []
    warnings:
      description: Weaknesses of the cluster that are not problems.
      type: list
      elements: str
      sample: []
    majority_machine:
      description:
        - Machine whose loss would stop the cluster, because it has half of the masters or more, above its share.
        - Empty when there is none.
      type: str
      sample: ""
    masters_by_machine:
      description: Machine to the number of masters that it has.
      type: dict
      sample: {node1: 1, node2: 1, node3: 1}
    shards:
      description: Masters with their replicas and slots.
      type: list
      elements: dict
      sample:
        - {master: "node1-7000", replicas: ["node2-7001"], slots: 5461, ranges: "0-5460"}
    restart_order:
      description: Names of the instances in the order in which they may be restarted one by one, replicas first.
      type: list
      elements: str
      sample: [node2-7001, node1-7000]
    nodes:
      description: Every instance by name.
      type: dict
      sample:
        node1-7000:
          host: 192.0.2.11
          port: 7000
          machine: node1
          reachable: true
          id: 07c37dfeb235213a872192d90877d0cd55635b91
          role: master
          master: ""
          slots: 5461
          link: ""
          lag_bytes: 0
          flags: [master]
          software: redis
          version: 7.0.15
          used_memory: 2621440
          maxmemory: 67108864
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.machine import add_parts
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.reader import FACTS_OPTIONS
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Inspector
from ansible_collections.steadfast.ha.plugins.module_utils.host.limits import limit_time
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import NEEDS_ROOT, HostError, poll
from ansible_collections.steadfast.ha.plugins.module_utils.info.role import ROLE_OPTIONS, answer_role
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.validate import validate_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.arguments import (
    CONNECTION_OPTIONS,
    NODES_OPTION,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.members import list_members
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.report import shorten_report
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.state import (
    is_settled,
    read_state,
)

POLL_SECONDS = 0.5
#: in addition to the option wait. A server can name any number of members.
LIMIT_SECONDS = 600


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            **CONNECTION_OPTIONS,
            "nodes": NODES_OPTION,
            "service_name": {"type": "str", "default": "steadfast-redis"},
            "unit_dir": {"type": "path", "default": "/etc/systemd/system"},
            "runtime_dir": {"type": "path", "default": "/run/steadfast-redis"},
            "data_dir": {"type": "path"},
            "ports": {"type": "list", "elements": "int"},
            "places": {"type": "dict", "default": {}},
            "absent": {"type": "list", "elements": "str", "default": []},
            "write_test": {"type": "bool", "default": False},
            "wait": {"type": "float", "default": 0},
            "check_majority": {"type": "bool", "default": True},
            "brief": {"type": "bool", "default": False},
            "fail_on_problems": {"type": "bool", "default": False},
            **FACTS_OPTIONS,
            **ROLE_OPTIONS,
        },
        mutually_exclusive=[("password", "password_file")],
        supports_check_mode=True,
    )
    additions = answer_role(module, lambda config: validate_node(module.run_command, config))
    params = module.params
    params["write_test"] = params["write_test"] and not module.check_mode
    try:
        with limit_time(params["wait"] + LIMIT_SECONDS, "reading the cluster does not end. Check CLUSTER NODES"):
            state = poll(
                lambda: read_state(Inspector.for_module(module.run_command, params["salt"]), params),
                lambda state: is_settled(state, params),
                params["wait"],
                POLL_SECONDS,
            )
        add_parts(state, Inspector.for_module(module.run_command, params["salt"]), params["parts"], list_members(state))
    except PermissionError as error:
        module.fail_json(msg=f"{error}. {NEEDS_ROOT}")
    except (ValidationError, ValueError, HostError, OSError) as error:
        module.fail_json(msg=str(error), problems=[str(error)])
    if state["problems"] and params["fail_on_problems"]:
        module.fail_json(msg="\n".join(state["problems"]), problems=state["problems"])
    if params["brief"] and state["cluster"]:
        state["cluster"] = shorten_report(state["cluster"])
    module.exit_json(changed=False, **state, **additions)


if __name__ == "__main__":
    main()
