#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_info: the state of an Elasticsearch node, read-only."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_info
short_description: Read the state of an Elasticsearch node, and its view of the cluster
version_added: 0.1.0
description:
  - Reads the node of this machine, whether it runs or not.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.elasticsearch, steadfast.ha.facts]
options:
  work_dir:
    description: The directory in which the role notes that the node has been in a cluster.
    type: str
    default: /var/lib/steadfast-elasticsearch
  expect:
    description:
      - Rules for RV(problems). V(healthy) are those of verify, V(joined) asks for a master, V(outside) for none.
      - V(healthy_or_stopped) also accepts a node that an operator has stopped.
      - V(stoppable) and V(no_worse) are the gates before and after a restart. V(nothing) is for a node that leaves.
    type: str
    choices: [healthy, healthy_or_stopped, joined, outside, stoppable, no_worse, nothing]
    default: healthy
  wait:
    description: Seconds to wait until there are no problems.
    type: float
    default: 0
  fail_on_problems:
    description: Whether to fail if there still are problems then.
    type: bool
    default: false
  absent:
    description: Members that are known to be down. With any, replicas and votes may be missing.
    type: list
    elements: str
    default: []
  gate:
    description:
      - For V(stoppable), the C(name) of the node to stop and the C(size) of the complete cluster.
        With C(needs_copy=false), it may have the last copy of a shard.
      - For V(no_worse), the C(known) shards that lacked a copy before.
    type: dict
    default: {}
  former_password:
    description: Used if the node refuses O(password).
    type: str
  repository:
    description: If given, the elected master returns RV(contents). Empty for the only repository.
    type: str
  repository_paths:
    description: Internal. The snapshot directories. A new account gets the numeric id of their owner.
    type: list
    elements: str
    default: []
    version_added: 4.0.0
  write_test:
    description: Internal. Write a document into an index of its own, and delete that. Not in check mode.
    type: bool
    default: false
    version_added: 4.0.0
  unreplicated_patterns:
    description: Internal. Patterns of the indices that are meant to have no replica.
    type: list
    elements: str
    default: []
    version_added: 4.0.0
"""

EXAMPLES = r"""
- name: Wait until the node is healthy
  steadfast.ha.elasticsearch_info:
    wait: 60
    fail_on_problems: true
"""

RETURN = r"""
problems: {description: What is wrong., type: list, elements: str, returned: always}
service_name: {description: The unit that was read., type: str, returned: always}
running: {description: Whether the service runs., type: bool, returned: always}
version: {description: The installed version., type: str, returned: always}
name: {description: Name of the running node., type: str, returned: always}
cluster_name: {description: Name of its cluster., type: str, returned: always}
cluster_uuid: {description: UUID of its cluster. Empty without a master., type: str, returned: always}
master: {description: Name of the elected master. Empty without one., type: str, returned: always}
members: {description: Names of the nodes in the cluster., type: list, elements: str, returned: always}
voting: {description: Nodes whose votes count. A missing one has its id., type: list, elements: str, returned: always}
status: {description: Colour of the cluster., type: str, returned: always}
only_copies: {description: Node to the indices that are incomplete without it., type: dict, returned: always}
copies: {description: Index to its number of active copies., type: dict, returned: always}
contents:
  description: The C(indices), and under C(snapshots) each repository. The one in O(repository) has its snapshots.
  type: dict
  returned: with O(repository), on the elected master
unassigned:
  description: Shards that lack a copy. C(kind) is V(moving), V(no place), V(blocked), V(version), V(given up)
    or V(stuck).
  type: list
  elements: dict
  returned: always
  sample: [{shard: "logs[0]", holders: [es1], kind: moving, why: the cluster is assigning it}]
data:
  description: Data directory to its owner. C(accepted) is 0 for a node that has never been in a cluster.
  type: dict
  returned: always
  sample: {/var/lib/elasticsearch: {node_id: L3sifBCNTGqskMuYma9cGw, accepted: 117, version: 9.5.3}}
"""


from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.machine import add_parts
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.reader import FACTS_OPTIONS
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Inspector
from ansible_collections.steadfast.ha.plugins.module_utils.host.limits import limit_time
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.info.role import ROLE_OPTIONS, answer_role
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change.secrets import (
    add_generated_password,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change.validate import validate_config
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.config.service import Service
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.api import ApiError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.arguments import (
    LOGIN,
    open_node,
    run_on_node,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.local import (
    LocalNode,
    choose_login,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.members import (
    list_members,
    list_served,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.repositories import read_contents
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.state import read_state
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.storage import read_accounts
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.writes import find_new_write_error
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.rules import node as health
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.types import Config, State, Validation

#: in addition to the option wait. A server can name any number of members and shards.
LIMIT_SECONDS = 600


def _validate_files(module: NodeModule, config: Config) -> Validation:
    """Raises HostError and OSError."""
    try:
        node = open_node(module, config)
        return validate_config(node, add_generated_password(config, node.service))
    except (ValidationError, ApiError) as error:
        raise HostError(str(error)) from None


def main() -> None:
    """Run the module."""
    rules = {
        "healthy": lambda state: health.check_node(state, bool(module.params["absent"])),
        "healthy_or_stopped": lambda state: health.check_node(state, bool(module.params["absent"])),
        "joined": health.check_joined,
        "outside": health.check_outside,
        "stoppable": lambda state: health.check_stop(state, **module.params["gate"]),
        "no_worse": lambda state: health.check_no_worse(state, **module.params["gate"]),
        "nothing": lambda _state: [],
    }
    module: NodeModule = NodeModule(
        argument_spec={
            **LOGIN,
            "work_dir": {"type": "str", "default": Service.work_dir},
            "expect": {"type": "str", "choices": list(rules), "default": "healthy"},
            "wait": {"type": "float", "default": 0},
            "fail_on_problems": {"type": "bool", "default": False},
            "absent": {"type": "list", "elements": "str", "default": []},
            "gate": {"type": "dict", "default": {}},
            "former_password": {"type": "str", "no_log": True},
            "repository": {"type": "str"},
            "repository_paths": {"type": "list", "elements": "str", "default": []},
            "unreplicated_patterns": {"type": "list", "elements": "str", "default": []},
            "write_test": {"type": "bool", "default": False},
            **FACTS_OPTIONS,
            **ROLE_OPTIONS,
        },
        supports_check_mode=True,
    )
    additions = answer_role(module, lambda config: _validate_files(module, config))

    def read(node: LocalNode) -> State:
        password = node.password
        node = choose_login(node, module.params["former_password"])
        is_accepted = module.params["expect"] == "healthy_or_stopped" and node.describe_manual_stop()
        parts = module.params["parts"]
        wait_s = module.params["wait"]
        with limit_time(wait_s + LIMIT_SECONDS, "reading the cluster does not end. Check GET _cluster/state"):
            state = read_state(node, rules["nothing" if is_accepted else module.params["expect"]], wait_s, parts)
        if state["problems"] and module.params["fail_on_problems"]:
            raise ValidationError(*state["problems"])
        if module.params["write_test"] and state["master"] and not module.check_mode:
            state["write_error"] = find_new_write_error(node)
        state["has_former_password"] = node.password != password
        state["accounts"] = read_accounts(node.service, module.params["repository_paths"])
        state["unreplicated_patterns"] = module.params["unreplicated_patterns"]
        if module.params["repository"] is not None and list_served(state):
            state["contents"] = read_contents(node.client, module.params["repository"])
        state["is_leaving"] = module.params["expect"] == "nothing"
        add_parts(state, Inspector.for_module(module.run_command, module.params["salt"]), parts, list_members(state))
        return state

    run_on_node(module, lambda node: {**read(node), **additions})


if __name__ == "__main__":
    main()
