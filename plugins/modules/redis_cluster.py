#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module redis_cluster: brings a Redis or Valkey cluster to its declared state, whatever state it is in."""

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_cluster
short_description: Reconcile a Redis or Valkey cluster with what is declared
version_added: 0.1.0
description:
  - Reads the cluster from every instance, plans the steps to the declared state, and carries it out. It creates the
    cluster, joins instances, attaches replicas on other machines than their master's, moves slots by weight, drains and
    forgets members, replaces dead ones, and completes what an interrupted run has left half done.
  - With V(present) and V(balanced) it ends with a health check, also when there was nothing to do.
  - Which instance of a shard is the master is not part of the declared state. After a failover there is nothing to do.
  - Runs on one host that reaches all instances, and needs nothing there but Python.
  - Slots move only with O(allow_data_move). A repair that can lose data is made only if O(allowed_repairs) names it.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Plans, and changes nothing. Instances that do not listen count as about to be started.
    support: full
  diff_mode:
    description: Shows the plan, one step per line.
    support: full
extends_documentation_fragment: steadfast.ha.redis_cluster
options:
  state:
    description:
      - V(present) makes the cluster match the declaration.
      - V(balanced) does the same, and corrects any imbalance of slots. It needs no O(allow_data_move).
      - V(spread) hands masters over by planned failovers until no machine has more masters than its share.
      - V(failover) gives each of the O(targets) the role O(target_role).
      - V(declared) only checks the declaration and connects to nothing.
    type: str
    choices: [present, balanced, spread, failover, declared]
    default: present
  targets:
    description: Names of instances, for O(state=failover). With O(state=spread), the only replicas to promote.
    type: list
    elements: str
    default: []
  target_role:
    description: With O(state=failover), V(replica) hands masters among the targets over, V(master) promotes replicas.
    type: str
    choices: [replica, master]
    default: replica
  allow_data_move:
    description:
      - Whether slots may move with their keys, and running members that are not declared may be removed.
      - To complete an interrupted move needs no consent.
    type: bool
    default: false
  check_memory:
    description: Whether to refuse keys that do not fit into C(maxmemory), and to stop if their target evicts keys.
    type: bool
    default: true
    version_added: 2.0.0
  allowed_repairs:
    description:
      - V(remove) - members that are not declared are drained, forgotten and reset.
      - V(lose_data) - slots whose every copy is gone are given out empty; keys on instances that do not belong to the
        cluster yet are deleted; with V(takeover), a replica that may lack writes is promoted.
      - V(takeover) - a replica of a dead master is promoted though too few masters are left to vote.
      - V(merge_keys) - keys on instances outside the cluster, for example after the loss of C(nodes.conf), are copied
        into it. A key that the cluster has keeps its value.
      - V(reset_copy) - an instance that has the id of another one is emptied and gets a new id.
    type: list
    elements: str
    choices: [remove, lose_data, takeover, merge_keys, reset_copy]
    default: []
  planned_losses:
    description:
      - Names of instances. V(lose_data) gives up only keys of these, and the module fails before any other loss.
      - Without this option, V(lose_data) covers all instances.
    type: list
    elements: str
  leaving:
    description: Addresses (C(host:port)) of members that are drained and forgotten without the repair V(remove).
    type: list
    elements: str
    default: []
  batch_keys:
    description: Keys that are moved at a time. The master serves no client meanwhile.
    type: int
    default: 100
  pause_ms:
    description: Milliseconds to wait after each batch.
    type: int
    default: 0
  max_slots:
    description: Move at most so many slots, then return with RV(remaining_slots). V(0) moves all.
    type: int
    default: 0
  progress_file:
    description: File on the host of the module that shows the progress of moving slots, as JSON.
    type: path
  keep_dir:
    description:
      - Directory on the host of the module. Before a step deletes keys, it writes them to a snapshot file there.
      - M(steadfast.ha.redis_restore) copies such a file back into the cluster. The files are never removed.
    type: path
    default: /var/lib/steadfast-redis/discarded
seealso:
  - module: steadfast.ha.redis_cluster_info
"""

EXAMPLES = r"""
- name: Create the cluster, or bring it to what is declared here
  steadfast.ha.redis_cluster:
    password_file: /etc/redis/cluster.password
    nodes:
      - {name: node1-7000, host: 192.0.2.11, port: 7000, machine: node1}
      - {name: node1-7001, host: 192.0.2.11, port: 7001, machine: node1}
      - {name: node2-7000, host: 192.0.2.12, port: 7000, machine: node2}
      - {name: node2-7001, host: 192.0.2.12, port: 7001, machine: node2}
      - {name: node3-7000, host: 192.0.2.13, port: 7000, machine: node3}
      - {name: node3-7001, host: 192.0.2.13, port: 7001, machine: node3}
  run_once: true

- name: Fail over the masters of node1
  steadfast.ha.redis_cluster:
    password_file: /etc/redis/cluster.password
    nodes: "{{ instances }}"
    state: failover
    targets: [node1-7000, node1-7001]
  run_once: true

- name: Move slots a thousand at a time
  steadfast.ha.redis_cluster:
    nodes: "{{ instances }}"
    allow_data_move: true
    max_slots: 1000
  register: moved
  until: moved.remaining_slots == 0
  retries: 20
  delay: 0
  run_once: true
"""

RETURN = r"""
plan:
  description: The planned steps.
  type: list
  elements: str
  returned: always
  sample: ["make node2-7001 a replica of node1-7000"]
done:
  description: The steps that were carried out.
  type: list
  elements: str
  returned: always
  sample: ["make node2-7001 a replica of node1-7000"]
cluster_warnings:
  description: Weaknesses of the cluster. They are also shown as warnings.
  type: list
  elements: str
  returned: success
  sample: ["4 masters tolerate no more failures than 3. Use an odd number"]
unfinished:
  description: What an earlier change had left half done, one sentence each.
  type: list
  elements: str
  returned: success
  sample: ["the move of slot 5460 is half done"]
errors:
  description: Why the module has failed.
  type: list
  elements: str
  returned: on failure
  sample: ["node3-7000 (192.0.2.13:7000): the password is not accepted"]
touched:
  description: Whether anything had been changed before it failed.
  type: bool
  returned: on failure
  sample: false
moved_slots:
  description: Number of slots that were moved.
  type: int
  returned: success
  sample: 4096
remaining_slots:
  description: Number of slots that are still to be moved, because of O(max_slots).
  type: int
  returned: success
  sample: 0
progress:
  description: The progress of moving slots, as a sentence.
  type: str
  returned: success
  sample: "4096 of 4096 slots moved, 10240 keys: node1-7000 to node4-7000"
shards:
  description: Masters with their replicas and slots.
  type: list
  elements: dict
  returned: success
  sample:
    - {master: "node1-7000", replicas: ["node2-7001"], slots: 5461, ranges: "0-5460"}
masters_by_machine:
  description: Machine to the number of masters that it has.
  type: dict
  returned: success
  sample: {node1: 1, node2: 1, node3: 1}
"""

from dataclasses import asdict

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.types import select_keys
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.topology.execute import (
    ExecutionError,
    Executor,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.topology.migrate import (
    Pace,
    Progress,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.topology.planner import (
    plan_goal,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.topology.reconcile import (
    Outcome,
    reconcile,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.config.desired import (
    REPAIRS,
    DesiredTopology,
    find_design_warnings,
    parse_desired_topology,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.config.module_options import Goal
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.arguments import (
    CONNECTION_OPTIONS,
    build_credentials,
)


def change_cluster(module: NodeModule, desired: DesiredTopology, goal: Goal) -> Outcome:
    """Carry out the goal, or fail the module with the steps that were done."""
    params = module.params
    pace = Pace(max(1, params["batch_keys"]), params["pause_ms"], params["max_slots"])
    progress = Progress(params["progress_file"] or "")
    executor = Executor(
        desired.instances,
        build_credentials(params),
        params["timeout"],
        pace,
        progress,
        params["keep_dir"],
        goal["check_memory"],
    )
    try:
        return reconcile(
            desired,
            executor,
            lambda topology: plan_goal(desired, topology, goal),
            is_check=module.check_mode,
            is_whole=goal["state"] in ("present", "balanced"),
            planned_losses=params["planned_losses"],
        )
    except ValidationError as error:
        errors = error.messages
        message = "\n".join(error.messages)
        if executor.done:
            message += f"\nDone before: {'; '.join(executor.done)}"
    except (ExecutionError, OSError, ValueError) as error:
        errors = [str(error)]
        message = f"{error}. Done before: {'; '.join(executor.done) or 'nothing'}"
        if executor.done or progress.moved:
            message += ". Run it again to go on."
    touched = bool(executor.done or progress.moved)
    module.fail_json(msg=message, errors=errors, touched=touched, plan=[], done=executor.done)
    raise AssertionError("fail_json does not return")


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            **CONNECTION_OPTIONS,
            "state": {
                "type": "str",
                "choices": ["present", "balanced", "spread", "failover", "declared"],
                "default": "present",
            },
            "targets": {"type": "list", "elements": "str", "default": []},
            "target_role": {"type": "str", "choices": ["replica", "master"], "default": "replica"},
            "allow_data_move": {"type": "bool", "default": False},
            "check_memory": {"type": "bool", "default": True},
            "allowed_repairs": {"type": "list", "elements": "str", "choices": list(REPAIRS), "default": []},
            "planned_losses": {"type": "list", "elements": "str"},
            "leaving": {"type": "list", "elements": "str", "default": []},
            "batch_keys": {"type": "int", "default": 100, "no_log": False},
            "pause_ms": {"type": "int", "default": 0},
            "max_slots": {"type": "int", "default": 0},
            "progress_file": {"type": "path"},
            "keep_dir": {"type": "path", "default": "/var/lib/steadfast-redis/discarded"},
        },
        mutually_exclusive=[("password", "password_file")],
        supports_check_mode=True,
    )
    goal = select_keys(Goal, module.params)
    try:
        desired = parse_desired_topology(module.params, goal)
        outcome = Outcome() if goal["state"] == "declared" else change_cluster(module, desired, goal)
        if goal["state"] not in ("spread", "failover"):
            outcome.warnings = [*find_design_warnings(desired), *outcome.warnings]
    except (ValidationError, OSError) as error:
        errors = error.messages if isinstance(error, ValidationError) else [str(error)]
        module.fail_json(msg="\n".join(errors), errors=errors, touched=False, plan=[], done=[])
    for message in [*(f"Unfinished change: {text}" for text in outcome.unfinished), *outcome.warnings]:
        module.warn(message)
    result = asdict(outcome)
    result["cluster_warnings"] = result.pop("warnings")
    module.exit_json(
        changed=bool(outcome.plan if module.check_mode else outcome.done or outcome.moved_slots),
        diff={"before": "", "after": "".join(f"{step}\n" for step in outcome.plan)},
        **result,
    )


if __name__ == "__main__":
    main()
