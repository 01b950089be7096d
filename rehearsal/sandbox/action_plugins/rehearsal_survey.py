# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: appends what a twin has to know of one host to the file in REHEARSAL_SURVEY. It connects to nothing."""

from __future__ import annotations

import fcntl
import json
import os
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.inventory import clusters, stacks
from ansible_collections.steadfast.ha.plugins.plugin_utils.runtime.inventory import open_inventory
from ansible_collections.steadfast.ha.plugins.plugin_utils.variables.resolve import to_builtin

_VARIABLES = """
    heartbeat_vip_groups keepalived_instances pacemaker_web_servers pacemaker_resources heartbeat_pings
    heartbeat_fence_devices heartbeat_node_name pacemaker_fence_devices pacemaker_secrets pacemaker_node_name
    heartbeat_watchdog node_watchdog_module node_shared_disks node_iscsi_targets keepalived_virtual_servers
    node_sysctl redis_cluster_sysctl elasticsearch_sysctl
    elasticsearch_heap elasticsearch_memory_percent tomcat_java_options tomcat_instances
""".split()
_SSH_PORT = 22
#: the class of a single encrypted value: since ansible-core 2.19, and before
_ENCRYPTED = ("EncryptedString", "AnsibleVaultEncryptedUnicode")
_SECRET_NAME = re.compile(r"(?i)^vault_|(^|_)(pass|passwd|password|passphrase|pw|secret|token|key)s?$")
_OF_ANSIBLE = ("hostvars", "vars")


class ActionModule(ActionBase):
    """See ``Host`` and ``Survey`` in ``plugins/plugin_utils/rehearsal/survey.py``."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: Any = None) -> dict[str, object]:
        """Write one line."""
        name = task_vars["inventory_hostname"]
        inventory = open_inventory(task_vars)
        connection = str(self._connection.transport)
        options = self._connection.get_options() if connection == "ssh" else {}
        roles = [role for roles in clusters.ROLES.values() for role in roles]
        own = {key: value for key, value in task_vars.items() if key not in _OF_ANSIBLE}
        record: dict[str, object] = {
            "host": {
                "name": name,
                "groups": task_vars["group_names"],
                "roles": [role for role in roles if name in clusters.list_members(inventory, name, role)],
                "target": self._connection.get_option("host") if options else name,
                "connection": connection,
                "ports": [options.get("port") or _SSH_PORT],
                "users": [options.get("remote_user") or ""],
                "variables": {key: self._resolve(task_vars[key]) for key in _VARIABLES if key in task_vars},
                "locked": [key for key, value in own.items() if _is_locked(value)],
            },
            "secrets": list(_find_secrets(own, is_secret=False)),
        }
        if name == task_vars["ansible_play_hosts_all"][0]:
            record.update(stacks=_list_stacks(inventory), collection=_describe_collection())
        with open(os.environ["REHEARSAL_SURVEY"], "a", encoding="utf-8") as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            file.write(json.dumps(to_builtin(record)) + "\n")
        return {}

    def _resolve(self, value: object) -> object:
        """Return a value with None for each part that needs facts, or a secret that is missing."""
        if isinstance(value, Mapping):
            return {key: self._resolve(entry) for key, entry in value.items()}
        if isinstance(value, list):
            return list(map(self._resolve, value))
        try:
            return to_builtin(self._templar.template(value))
        except AnsibleError:
            return None


def _is_locked(value: object) -> bool:
    if isinstance(value, (dict, list)):
        return any(map(_is_locked, value.values() if isinstance(value, dict) else value))
    try:
        if type(value).__name__ in _ENCRYPTED:
            str(value)
    except AnsibleError:
        return True
    return False


def _find_secrets(value: object, *, is_secret: bool) -> Iterator[str]:
    """Yield each encrypted text, and each text below the name of a secret. A path is no secret."""
    if isinstance(value, dict):
        for key, entry in value.items():
            yield from _find_secrets(entry, is_secret=is_secret or bool(_SECRET_NAME.search(str(key))))
    elif isinstance(value, list):
        for entry in value:
            yield from _find_secrets(entry, is_secret=is_secret)
    elif type(value).__name__ in _ENCRYPTED:
        if not _is_locked(value):
            yield str(value)
    elif is_secret and isinstance(value, str) and not value.startswith("/") and "{{" not in value:
        yield value


def _list_stacks(inventory: clusters.Inventory) -> list[object]:
    chosen = stacks.choose_stacks(inventory, stacks.ALL, []) if stacks.list_stacks(inventory) else []
    return [
        {"title": stack.title, "system": "" if stack.front else stack.cluster.system, "nodes": stack.nodes}
        for stack in chosen
    ]


def _describe_collection() -> str:
    directory = Path(clusters.__file__).parents[4]
    manifest = directory / "MANIFEST.json"
    version = json.loads(manifest.read_bytes())["collection_info"]["version"] if manifest.exists() else "a checkout"
    return f"{version}, in {directory}"
