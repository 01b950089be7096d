#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module tomcat_info: the state of a Tomcat host or a balancer."""

from __future__ import annotations

DOCUMENTATION = r"""
module: tomcat_info
short_description: Read the state of a Tomcat host or a mod_jk balancer
version_added: 0.1.0
description:
  - Asks each Tomcat instance of the node for its pages by AJP, and once without the secret, which must be refused.
  - Checks that each instance lists all others of the cluster as members.
  - On a balancer, asks Apache for each page that a site sends to Tomcat, under each name, at each address and at each
    worker. Carries a session through all Tomcats and back.
  - Finds ports and secrets in the node's own files. Needs root.
  - Where the roles have set up nothing, it finds Tomcat and Apache by their processes, and the pages by the mounts.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.facts]
options:
  wait:
    description: Seconds to wait until the node has no problems.
    type: float
    default: 0.0
  absent:
    description: What is down on purpose. Inventory names of hosts, instances as C(HOST/NAME), or C(HOST:apache).
    type: list
    elements: str
    default: []
  expected:
    description: What the node has to serve. By default the content of O(record_file).
    type: dict
  record_file:
    description: The file in which the last complete run of the role has recorded what the node has to serve.
    type: path
    default: /var/lib/steadfast-tomcat/expected.json
  service_name:
    description: The name of the template unit of the instances, without C(@).
    type: str
    default: steadfast-tomcat
  discovers:
    description: Whether to look for any Tomcat and Apache on a node on which the roles have set up nothing.
    type: bool
    default: true
  former_units:
    description: Units of Tomcats that the role is to replace. They are read in any case.
    type: list
    elements: str
    default: []
  paths:
    description: Context paths to ask an Apache for that the roles have not set up. Needed with C(JkMount /*).
    type: list
    elements: str
    default: []
  layout:
    description: All keys of C(mod_jk_layout), with absolute paths. Needed to read Apache on a node without a record.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Wait until this node is healthy
  steadfast.ha.tomcat_info:
    wait: 30
"""

RETURN = r"""
problems:
  description: What is wrong with this node, one sentence each.
  type: list
  elements: str
  returned: always
  sample: ["instance main: /shop/ answers with 404"]
not_checked:
  description: Checks that could not be made, each with the reason.
  type: list
  elements: str
  returned: always
instances:
  description:
    - Name to the state of each instance. C(paths) are the context paths that it has, C(serves) those that answer,
      C(failing) the pages that do not. C(membership) has the peers that it lists as C(members).
  type: dict
  returned: always
  sample: {main: {running: true, answers: true, route: app1, port: 8009, paths: [/shop], serves: [/shop], failing: {}}}
balancer:
  description: Whether Apache runs, and the workers that it uses. Null on a node that is not a balancer.
  type: dict
  returned: always
  sample: {running: true, workers: {app1: {instance: app1/main, route: app1, answers: true}}}
daemons:
  description: Each Tomcat and the Apache, with what their files say. See C(Daemon) in
    C(plugins/module_utils/systems/tomcat/types.py).
  type: list
  elements: dict
  returned: always
machine:
  description: See C(Machine) in C(plugins/module_utils/catalogue/facts.py).
  type: dict
  returned: with the part V(machine)
drained:
  description: The Tomcat hosts that the playbook C(tomcat_drain) has drained, as this node knows them.
  type: list
  elements: str
  returned: always
tomcats:
  description: All instances of the cluster, as in O(expected).
  type: dict
  returned: always
  sample: {app1/main: {host: app1, address: 192.0.2.21, port: 8009}}
"""

import os

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.machine import add_parts
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.reader import FACTS_OPTIONS
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Inspector
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import NEEDS_ROOT, HostError, poll
from ansible_collections.steadfast.ha.plugins.module_utils.info.role import ROLE_OPTIONS, answer_role
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.change.validate import validate
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.config.catalina.types import (
    DEFAULT_SERVICE_NAME,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.read.members import list_members
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.read.state import (
    DEFAULT_RECORD_FILE,
    Query,
    read_drained,
    read_record,
    read_state,
)


def main() -> None:
    module = NodeModule(
        argument_spec={
            "wait": {"type": "float", "default": 0.0},
            "absent": {"type": "list", "elements": "str", "default": []},
            "expected": {"type": "dict"},
            "record_file": {"type": "path", "default": DEFAULT_RECORD_FILE},
            "service_name": {"type": "str", "default": DEFAULT_SERVICE_NAME},
            "discovers": {"type": "bool", "default": True},
            "former_units": {"type": "list", "elements": "str", "default": []},
            "paths": {"type": "list", "elements": "str", "default": []},
            "layout": {"type": "dict", "default": {}},
            **FACTS_OPTIONS,
            **ROLE_OPTIONS,
        },
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    additions = answer_role(module, lambda config: validate(module.run_command, config))
    salt = module.params["salt"]
    try:
        query = Query(
            expected=module.params["expected"] or read_record(module.params["record_file"]),
            absent=[host.lower() for host in module.params["absent"]],
            service_name=module.params["service_name"],
            layout=module.params["layout"] or None,
            discovers=module.params["discovers"],
            former_units=module.params["former_units"],
            paths=module.params["paths"],
            drained=read_drained(module.params["record_file"]),
            parts=module.params["parts"],
        )
        # A Node remembers processes and sockets, so each try gets a new one.
        state = poll(
            lambda: read_state(Inspector.for_module(module.run_command, salt), query),
            lambda state: not state["problems"],
            module.params["wait"],
            1,
        )
        add_parts(state, Inspector.for_module(module.run_command, salt), query.parts, list_members(state))
    except (ValidationError, HostError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, **state, **additions)


if __name__ == "__main__":
    main()
