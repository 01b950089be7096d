#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_node: prepares a cluster for a node that stops."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_node
short_description: Prepare an Elasticsearch cluster for a node that stops, or test a node
version_added: 0.1.0
description:
  - Changes where the cluster may put shards, and which nodes may vote. A limit that an operator has set stays.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.elasticsearch
options:
  state:
    description:
      - For a restart, V(limited) keeps the cluster from copying shards, and flushes. V(open) ends that.
      - For a removal, V(drained) moves all shards off nodes and takes their votes. V(gone) ends that after their stop.
      - V(idle) is like V(drained), but a shard may stay if it has a copy and no other place. V(undrained) ends that.
      - V(elected) makes the first of O(names) the master. O(voters) are then all other nodes that may vote.
      - V(tested) writes a document through this node, reads it from every copy, and deletes its index.
      - V(noted) is internal. It does the same before a change, and notes on the node if that fails.
    type: str
    choices: [limited, open, drained, gone, idle, undrained, elected, tested, noted]
    required: true
  names:
    description: The names of the nodes.
    type: list
    elements: str
    default: []
  voters:
    description: Those of them that are master-eligible.
    type: list
    elements: str
    default: []
  check_disks:
    description: Whether to refuse shards that do not fit below the disk watermarks.
    type: bool
    default: true
    version_added: 2.0.0
  needs_copy:
    description: Whether V(idle) fails if the only copy of a shard stays, or if shards still move after O(wait).
    type: bool
    default: true
    version_added: 2.0.0
  wait:
    description: Seconds that shards may take to move.
    type: float
    default: 600
"""

EXAMPLES = r"""
- name: Move all shards off es4
  steadfast.ha.elasticsearch_node:
    state: drained
    names: [es4]
"""

from collections.abc import Callable

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change import allocation
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.api import Client
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.arguments import (
    LOGIN,
    run_on_node,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.local import LocalNode
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.writes import (
    check_write,
    note_writes,
)


def drain_nodes(module: NodeModule, client: Client) -> bool:
    """Move shards away, if they have room."""
    params = module.params
    if params["check_disks"]:
        allocation.check_drain(client, params["names"])
    return allocation.drain_nodes(
        client,
        params["names"],
        params["voters"],
        params["wait"],
        is_leaving=params["state"] == "drained",
        needs_copy=params["needs_copy"],
    )


def main() -> None:
    """Run the module."""
    states: dict[str, Callable[[Client], bool]] = {
        "limited": allocation.limit_allocation,
        "open": allocation.allow_allocation,
        "drained": lambda client: drain_nodes(module, client),
        "gone": lambda client: allocation.clear_exclusions(client, module.params["names"], module.params["voters"]),
        "idle": lambda client: drain_nodes(module, client),
        "undrained": lambda client: allocation.clear_exclusions(
            client, module.params["names"], module.params["voters"], is_leaving=False
        ),
        "elected": lambda client: allocation.elect_master(client, module.params["names"][0], module.params["voters"]),
    }
    tests: dict[str, Callable[[LocalNode], None]] = {
        "tested": lambda node: check_write(node.client),
        "noted": note_writes,
    }
    module: NodeModule = NodeModule(
        argument_spec={
            **LOGIN,
            "state": {"type": "str", "choices": [*states, *tests], "required": True},
            "names": {"type": "list", "elements": "str", "default": []},
            "voters": {"type": "list", "elements": "str", "default": []},
            "check_disks": {"type": "bool", "default": True},
            "needs_copy": {"type": "bool", "default": True},
            "wait": {"type": "float", "default": 600},
        }
    )
    if module.params["state"] == "elected" and not module.params["names"]:
        module.fail_json(msg="names: give the node that is to be the master")

    def change_cluster(node: LocalNode) -> dict[str, bool]:
        state = module.params["state"]
        if state in tests:
            tests[state](node)
        return {"changed": state in states and states[state](node.client), "is_done": True}

    run_on_node(module, change_cluster)


if __name__ == "__main__":
    main()
