# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the variables of one host: what can be found wrong with them without knowing any other host."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..common.cluster import membership
from ..common.refusal import Refused
from . import lines

#: A misspelt variable leaves a default in force, and that would show in the next failover only.
REFUSES_MISSPELT = True
_HOOK = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]*([.](sh|py))?")
_FILE = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*")
_FOLDER = re.compile(r"(/[A-Za-z0-9_.@:+-]+)*")


def request(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the request of one host: the role's variables without ``heartbeat_``. Raises Refused.

    ``variables`` has more than these: ``host``, its name in the inventory; ``files``, which the role writes as they
    are; ``programs``, hooks in base64 by their ``src``; and ``found``, the texts of files that the node has.
    """
    wanted = dict(variables)
    wanted["node_name"] = str(variables["node_name"]).lower()
    wanted["keep_config"] = bool(wanted["keep_config"] or wanted["migration"])
    refusals = [*membership("heartbeat", wanted), *_observers(wanted), *_fence_devices(wanted)]
    if variables["keep_config"] and wanted["replace_config"]:
        refusals.append("heartbeat_keep_config and heartbeat_replace_config are both true. Remove one of them")
    if not wanted["authkeys_content"]:
        refusals += lines.key_complaints(int(wanted["key_id"]), str(wanted["key"]), wanted["extra_keys"])
    try:
        lines.haresources(wanted["vip_groups"])
    except Refused as error:
        refusals += error.args
    if refusals:
        raise Refused(*refusals)
    return wanted


def _fence_devices(wanted: Mapping[str, Any]) -> list[str]:
    """What is wrong with the fence devices."""
    return [
        f"heartbeat_fence_devices entry {number}: needs either file, or parameters (and perhaps node)"
        for number, device in enumerate(wanted["fence_devices"], 1)
        if set(device) - {"type"} not in ({"file"}, {"parameters"}, {"parameters", "node"})
    ]


def _observers(wanted: Mapping[str, Any]) -> list[str]:
    """What is wrong with hooks and metrics."""
    found = []
    for hook in wanted["notify_hooks"]:
        where = f"heartbeat_notify_hooks {hook['name']}"
        if not _HOOK.fullmatch(hook["name"]):
            found.append(f"{where}: a name has letters, digits, '-' and '_', and may end in .sh or .py")
        if hook.get("state") != "absent" and ("src" in hook) == ("content" in hook):
            found.append(f"{where}: needs either src or content")
    found += [
        f"heartbeat_notify_files {file['name']}: has to be the name of a file, without a folder"
        for file in wanted["notify_files"]
        if not _FILE.fullmatch(file["name"])
    ]
    if not _FOLDER.fullmatch(wanted["metrics_textfile_directory"]):
        found.append("heartbeat_metrics_textfile_directory: has to be an absolute path without blanks")
    if int(wanted["metrics_interval"]) < 1:
        found.append("heartbeat_metrics_interval: has to be at least 1")
    return found
