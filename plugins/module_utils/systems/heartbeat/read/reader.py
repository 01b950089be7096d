# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds heartbeat on a node, for a check-up: the C daemon of Linux-HA, or ours."""

from __future__ import annotations

import os
import re

from ....catalogue.facts import NODE_PARTS
from ....catalogue.reader import Reader
from ....daemon.config.authkeys import parse_authkeys
from ....daemon.control.client import find_daemon_pid, send_request
from ....daemon.directories import CONFIG_DIRECTORY, RUNTIME_DIRECTORY
from ....host import systemd
from ....host.exported_files import COMMENT_ANYWHERE, export_text
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.process import HostError, read_arguments
from ....host.process_table import read_unit_name
from ..rules.node import Expected
from ..types import State
from .members import HeartbeatMember, list_members
from .state import Installation, find_linux_ha_pid, read_state


def find_states(node: Inspector) -> list[State]:
    """Return the daemon if it runs, or has a unit and an ha.cf. Raises HostError and OSError."""
    pid = find_linux_ha_pid() or find_daemon_pid(RUNTIME_DIRECTORY) or 0
    options = re.findall(r"--config-dir\w*[= ](\S+)", " ".join(read_arguments(pid)))
    directory = (options or [CONFIG_DIRECTORY])[-1]
    name = read_unit_name(str(pid)) or "heartbeat"
    if not (pid or os.path.exists(f"{directory}/ha.cf")):
        return []
    if not pid and systemd.read_unit(node.run, f"{name}.service", "LoadState").get("LoadState") != "loaded":
        return []
    installation = Installation(name, directory, asks_linux_ha=True)
    state = read_state(node, send_request, Expected(), installation=installation, parts=NODE_PARTS)
    if state["files"] is None:
        raise HostError(f"{directory}/ha.cf cannot be read")
    return [state]


def read_export(_node: Inspector, member: HeartbeatMember) -> dict[str, str]:
    """Return ha.cf, haresources, and id and method of each key, the signing one first. The secrets stay here."""
    directory = os.path.dirname(member.paths[0])
    keyring = parse_authkeys(read_text(f"{directory}/authkeys")).keyring
    keys = sorted(keyring.keys, key=lambda key: key.id != keyring.active) if keyring else []
    paths = {name: f"{directory}/{name}" for name in ("ha.cf", "haresources")}
    files = {name: export_text(path, read_text(path), COMMENT_ANYWHERE) for name, path in paths.items()}
    return {**files, "keys": " ".join(f"{key.id} {key.method.value}" for key in keys)}


READER = Reader(find_states, list_members, read_export)
