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
  - V(taken) takes a snapshot, with the global state of the cluster, and waits until it is complete.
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
    description: Patterns of the indices and data streams. Those of the system are left out.
    type: list
    elements: str
    default: ["*"]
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
left_out:
  description: The indices and data streams that the snapshot does not have.
  type: list
  elements: str
  returned: with O(state=taken), but not in check mode
  sample: [.security-7]
documents:
  description: Index or data stream to how many documents came back, and how many it has now; null if that is unknown.
  type: dict
  returned: with O(state=proven)
  sample: {logs-1: {restored: 4711, living: 4800}}
"""

import time
from typing import TypedDict

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.config.selection import (
    PREFIX,
    select_saved,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.config.view import Snapshot
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.api import Client, format_path
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.arguments import (
    LOGIN,
    run_on_node,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.local import LocalNode
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.repositories import (
    choose_snapshot,
    read_indices,
    read_snapshots,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.verbs import snapshots


class SnapshotResult(TypedDict, total=False):
    """See RETURN."""

    changed: bool
    msg: str
    snapshot: str
    seconds: float
    age_seconds: int
    documents: snapshots.Documents
    left_out: list[str]


def take_snapshot(module: NodeModule, client: Client) -> SnapshotResult:
    """Take a snapshot. Raises ValidationError if it is not complete."""
    params = module.params
    name = params["name"] or time.strftime("steadfast-%Y%m%dt%H%M%Sz", time.gmtime()).lower()
    if module.check_mode:
        return {"changed": True, "snapshot": name}
    indices = read_indices(client)
    snapshot = snapshots.take_snapshot(client, params["repository"], name, params["indices"], params["wait"])
    left_out = {index["stream"] or key for key, index in indices.items() if key not in snapshot["indices"]}
    return {"changed": True, "snapshot": name, "left_out": sorted(left_out)}


def find_snapshot(client: Client, repository: str, name: str) -> tuple[Snapshot, str]:
    """Return the named or the newest complete snapshot, and its path in the API. Raises ValidationError."""
    rows = read_snapshots(client, repository)
    if snapshot := choose_snapshot(rows, name):
        return snapshot, format_path("_snapshot", repository, snapshot["snapshot"])
    available = ", ".join(f"{row['snapshot']} ({row['state']})" for row in rows) or "none"
    raise ValidationError(f"no complete snapshot in {repository}; wanted: {name or 'any'}, available: {available}")


def restore_snapshot(module: NodeModule, client: Client) -> SnapshotResult:
    """Restore indices and data streams under their own names. Raises ValidationError if a shard is not restored."""
    params = module.params
    if not params["name"]:
        raise ValidationError("name: give the snapshot to restore")
    snapshot, path = find_snapshot(client, params["repository"], params["name"])
    indices = select_saved(snapshot, read_indices(client), params["indices"])
    if not indices:
        raise ValidationError(f"snapshot {params['name']} has no index that the option indices matches")
    if params["check_disks"]:
        snapshots.check_room(client, path, indices, "", params["wait"])
    if not module.check_mode:
        snapshots.restore_snapshot(client, path, snapshot, indices, params["wait"])
    return {"changed": True, "snapshot": params["name"]}


def check_restore(module: NodeModule, client: Client) -> SnapshotResult:
    """Restore a snapshot beside the live indices, count its documents, and remove it. Fails the module on a loss."""
    params = module.params
    snapshot, path = find_snapshot(client, params["repository"], params["name"])
    result: SnapshotResult = {
        "snapshot": snapshot["snapshot"],
        "age_seconds": int(time.time() - snapshot["start_time_in_millis"] / 1000),
        "documents": {},
    }
    if module.check_mode:
        return result
    snapshots.remove_restored_indices(client)
    if params["check_disks"]:
        indices = select_saved(snapshot, read_indices(client), params["indices"])
        snapshots.check_room(client, path, indices, PREFIX, params["wait"])
    result["documents"], problems = snapshots.prove_snapshot(client, path, snapshot, params["indices"], params["wait"])
    if problems:
        module.fail_json(msg=f"snapshot {snapshot['snapshot']} has failed the test: {'; '.join(problems)}", **result)
    return result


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
            "indices": {"type": "list", "elements": "str", "default": ["*"]},
            "check_disks": {"type": "bool", "default": True},
            "wait": {"type": "float", "default": 3600},
        },
        supports_check_mode=True,
    )

    def run_action(node: LocalNode) -> SnapshotResult:
        action, summary = actions[module.params["state"]]
        started_at = time.monotonic()
        result = action(module, node.client)
        result["seconds"] = round(time.monotonic() - started_at, 1)
        return {**result, "msg": f"Snapshot {result['snapshot']} {summary.format(**result)}"}

    run_on_node(module, run_action)


if __name__ == "__main__":
    main()
