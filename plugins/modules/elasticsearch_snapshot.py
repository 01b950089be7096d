#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_snapshot: takes a snapshot, or proves that one can be restored."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_snapshot
short_description: Take a snapshot of a cluster, or prove that one can be restored
version_added: 0.1.0
description:
  - V(taken) takes a snapshot and waits until it is complete.
  - V(restored) restores O(indices) from the snapshot O(name). They must be closed, or not exist.
  - V(proven) restores one beside the live indices, under other names and without copies, counts its documents, and
    removes them again. It needs as much disk as the indices without their copies take.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Reports what it would do.
    support: full
extends_documentation_fragment: steadfast.ha.elasticsearch
options:
  repository:
    description: Name of the snapshot repository.
    type: str
    required: true
  state:
    description: Whether to take a snapshot, to restore it, or to test a restore.
    type: str
    choices: [taken, restored, proven]
    required: true
  name:
    description:
      - Name of the snapshot, in lower case. When it is empty, V(taken) names it after the time, V(proven) takes the
        newest complete one.
    type: str
    default: ""
  indices:
    description: Patterns of the indices to include. By default all but those of the system.
    type: list
    elements: str
    default: ["*", "-.*"]
  check_disks:
    description: Whether to refuse shards that do not fit below the disk watermarks.
    type: bool
    default: true
    version_added: 2.0.0
  wait:
    description: Seconds that it may take.
    type: float
    default: 3600
"""

EXAMPLES = r"""
- name: See whether last night's snapshot can be restored
  steadfast.ha.elasticsearch_snapshot:
    repository: backup
    state: proven
"""

RETURN = r"""
snapshot:
  description: Its name.
  type: str
  returned: always
  sample: steadfast-20261125t230000z
age_seconds:
  description: How old it is.
  type: int
  returned: with O(state=proven)
  sample: 40312
seconds:
  description: How long it took.
  type: float
  returned: always
  sample: 12.4
documents:
  description: Index to how many documents came back, and how many the live index has; null where there is none.
  type: dict
  returned: with O(state=proven)
  sample: {logs-1: {restored: 4711, living: 4800}}
"""

import time
from typing import Optional, TypedDict

from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change.room import require_room
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.api import Client
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.arguments import (
    LOGIN,
    run_on_node,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.local import Node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.repositories import (
    choose_snapshot,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.verbs.snapshots import (
    PREFIX,
    build_restore_request,
    build_snapshot_request,
    check_document_counts,
    count_documents,
    list_failures,
    list_restored_copies,
    remove_restored_indices,
)


class SnapshotResult(TypedDict, total=False):
    """See RETURN."""

    changed: bool
    msg: str
    snapshot: str
    seconds: float
    age_seconds: int
    documents: dict[str, dict[str, Optional[int]]]


def take_snapshot(module: NodeModule, client: Client) -> SnapshotResult:
    """Take a snapshot. Fails the module if it is not complete."""
    params = module.params
    name = params["name"] or time.strftime("steadfast-%Y%m%dt%H%M%Sz", time.gmtime()).lower()
    if module.check_mode:
        return {"changed": True, "snapshot": name, "seconds": 0.0}
    started_at = time.monotonic()
    path = f"/_snapshot/{params['repository']}/{name}"
    wait = {"wait_for_completion": "true"}
    response = client.call("PUT", path, build_snapshot_request(params["indices"]), wait, extra_timeout_s=params["wait"])
    problems = list_failures(response)
    if problems:
        module.fail_json(msg=f"snapshot {name} is incomplete: {'; '.join(problems)}", snapshot=name)
    return {"changed": True, "snapshot": name, "seconds": round(time.monotonic() - started_at, 1)}


def check_disks(module: NodeModule, client: Client, name: str, prefix: str) -> None:
    """Raise ValidationError unless the primaries of a snapshot have room."""
    params = module.params
    if params["check_disks"]:
        snapshot = f"{params['repository']}/{name}"
        require_room(client, list_restored_copies(client, snapshot, params["indices"], prefix, params["wait"]))


def restore_snapshot(module: NodeModule, client: Client) -> SnapshotResult:
    """Restore indices under their own names. Fails the module if a shard is not restored."""
    params = module.params
    started_at = time.monotonic()
    if not params["name"]:
        module.fail_json(msg="name: give the snapshot to restore")
    check_disks(module, client, params["name"], "")
    if not module.check_mode:
        path = f"/_snapshot/{params['repository']}/{params['name']}/_restore"
        wait = {"wait_for_completion": "true"}
        response = client.call("POST", path, build_snapshot_request(params["indices"]), wait, params["wait"])
        if problems := list_failures(response):
            module.fail_json(msg=f"snapshot {params['name']} was restored only in part: {'; '.join(problems)}")
    return {"changed": True, "snapshot": params["name"], "seconds": round(time.monotonic() - started_at, 1)}


def check_restore(module: NodeModule, client: Client) -> SnapshotResult:
    """Restore a snapshot beside the live indices, count its documents, and remove it. Fails the module on a loss."""
    params = module.params
    repository = params["repository"]
    rows = client.call("GET", f"/_snapshot/{repository}/_all", extra_timeout_s=60)["snapshots"]
    snapshot = choose_snapshot(rows, params["name"])
    if snapshot is None:
        requested_name = params["name"] or "any"
        available = ", ".join(f"{row['snapshot']} ({row['state']})" for row in rows) or "none"
        module.fail_json(msg=f"no complete snapshot in {repository}; wanted: {requested_name}, available: {available}")
        raise AssertionError("fail_json does not return")
    name = str(snapshot["snapshot"])
    result: SnapshotResult = {
        "snapshot": name,
        "age_seconds": int(time.time() - int(snapshot.get("start_time_in_millis") or 0) / 1000),
    }
    if module.check_mode:
        return {"changed": False, "seconds": 0.0, "documents": {}, **result}
    remove_restored_indices(client)
    check_disks(module, client, name, PREFIX)
    started_at = time.monotonic()
    path = f"/_snapshot/{repository}/{name}/_restore"
    wait = {"wait_for_completion": "true"}
    try:
        response = client.call(
            "POST", path, build_restore_request(params["indices"], PREFIX), wait, extra_timeout_s=params["wait"]
        )
        names = [str(index).removeprefix(PREFIX) for index in (response.get("snapshot") or {}).get("indices") or []]
        documents = {
            index: {"restored": count_documents(client, PREFIX + index), "living": count_documents(client, index)}
            for index in names
        }
        problems = list_failures(response) + check_document_counts(documents)
    finally:
        remove_restored_indices(client)
    result.update({"documents": documents, "seconds": round(time.monotonic() - started_at, 1)})
    if not names:
        problems.append("the snapshot contains no index. Check the option indices")
    if problems:
        module.fail_json(msg=f"snapshot {name} can't be restored: {'; '.join(problems)}", **result)
    return {"changed": False, **result}


def main() -> None:
    """Run the module."""
    actions = {
        "taken": (take_snapshot, "is complete"),
        "restored": (restore_snapshot, "was restored in {seconds} s"),
        "proven": (check_restore, "({age_seconds} s old) was restored in {seconds} s: {documents}"),
    }
    module = NodeModule(
        argument_spec={
            **LOGIN,
            "repository": {"type": "str", "required": True},
            "state": {"type": "str", "choices": list(actions), "required": True},
            "name": {"type": "str", "default": ""},
            "indices": {"type": "list", "elements": "str", "default": ["*", "-.*"]},
            "check_disks": {"type": "bool", "default": True},
            "wait": {"type": "float", "default": 3600},
        },
        supports_check_mode=True,
    )

    def run_action(node: Node) -> SnapshotResult:
        action, summary = actions[module.params["state"]]
        result = action(module, node.client)
        return {**result, "msg": f"Snapshot {result['snapshot']} {summary.format(**result)}"}

    run_on_node(module, run_action)


if __name__ == "__main__":
    main()
