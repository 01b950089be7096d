#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module redis_restore: copies the keys of a snapshot into a running cluster, whatever its shards are."""

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_restore
short_description: Copy the keys and functions of a snapshot into a Redis or Valkey cluster
version_added: 0.1.0
description:
  - Starts a server for the snapshot in a temporary directory, without a port, and copies every key to the master of its
    slot, with its time to live. So a backup of three shards fits into a cluster of five.
  - Loads the function libraries of the snapshot on every master.
  - Keys and libraries that exist are kept unless O(replace) is set. It can be interrupted and run again.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Counts what would be copied.
    support: full
  diff_mode:
    description: Not supported.
    support: none
options:
  file:
    description: The snapshot, on the host of the module.
    type: path
    required: true
  binary:
    description: The server's program. It has to be at least as new as the one that made the snapshot.
    type: path
    default: /usr/bin/redis-server
  user:
    description: User that the server for the snapshot runs as.
    type: str
    default: redis
  replace:
    description: Overwrite keys and libraries that exist?
    type: bool
    default: false
  config_file:
    description: The C(redis.conf) of an instance on this host. The server for the snapshot loads the same modules.
    type: path
    version_added: 2.0.0
  check_memory:
    description: Whether to refuse keys that do not fit into C(maxmemory), and to stop if their target evicts keys.
    type: bool
    default: true
    version_added: 2.0.0
  reserved:
    description: To check several snapshots before the first is copied, give RV(reserved) of each to the next.
    type: dict
    default: {}
    version_added: 2.0.0
  spaces:
    description:
      - Memory and disks that the keys have to fit into, beside C(maxmemory).
      - Each has a C(name), its C(free_bytes), and the C(instances) that share it, as C(ADDRESS:PORT).
    type: list
    elements: dict
    default: []
    version_added: 2.0.0
extends_documentation_fragment:
  - steadfast.ha.redis_cluster
"""

EXAMPLES = r"""
- name: Copy a snapshot into the cluster
  steadfast.ha.redis_restore:
    file: /var/tmp/node1-7000.rdb
    password_file: /etc/steadfast-redis/password
    nodes:
      - {host: 192.0.2.11, port: 7000}
"""

RETURN = r"""
keys:
  description: Keys in the snapshot.
  type: int
  returned: always
  sample: 1000
copied:
  description: Keys that were copied.
  type: int
  returned: always
  sample: 1000
libraries:
  description: Function libraries that were loaded on at least one master.
  type: list
  elements: str
  returned: always
  sample: [mylib]
reserved:
  description: Address of a master to the bytes that it gets, with those of O(reserved).
  type: dict
  returned: success
  sample: {"192.0.2.11:7000": 1048576}
present:
  description: Keys that were there already and left alone.
  type: int
  returned: always
  sample: 0
"""

import contextlib

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.instance.snapshot import (
    serve_snapshot,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.change.transfer import (
    TargetCluster,
    TransferError,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.arguments import (
    CONNECTION_OPTIONS,
    build_credentials,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.read.resp import CommandError


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            **CONNECTION_OPTIONS,
            "file": {"type": "path", "required": True},
            "binary": {"type": "path", "default": "/usr/bin/redis-server"},
            "user": {"type": "str", "default": "redis"},
            "replace": {"type": "bool", "default": False},
            "config_file": {"type": "path"},
            "check_memory": {"type": "bool", "default": True},
            "reserved": {"type": "dict", "default": {}},
            "spaces": {"type": "list", "elements": "dict", "default": []},
        },
        supports_check_mode=True,
    )
    params = module.params
    seeds = [f"{node['host']}:{node['port']}" for node in params["nodes"]]
    try:
        with (
            contextlib.closing(TargetCluster(seeds, build_credentials(params), replaces=params["replace"])) as target,
            serve_snapshot(params["binary"], params["user"], params["file"], params["config_file"]) as source,
        ):
            reserved = target.check_room(source, params["reserved"], params["spaces"]) if params["check_memory"] else {}
            result = target.copy(source, is_check=module.check_mode, may_evict=not params["check_memory"])
    except (TransferError, CommandError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(result.copied or result.libraries), reserved=reserved, **vars(result))


if __name__ == "__main__":
    main()
