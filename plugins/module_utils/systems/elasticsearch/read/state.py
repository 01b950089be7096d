# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state: reads the node of this machine, and what it sees of its cluster. Changes nothing."""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Collection
from dataclasses import replace

from ....catalogue.facts import Part
from ....host import network, systemd
from ....host.files import read_text
from ....host.listeners import list_own_addresses
from ....host.memory import read_memory_limit
from ....host.packages import detect_os_family
from ..config.certificate import read_certificates
from ..config.service import PACKAGE_DATA, ROLE_MARK
from ..config.settings import (
    FOR_CLIENTS,
    SHARED,
    compute_fault_detection_ms,
    compute_keepalive_ms,
    compute_longest_election_ms,
)
from ..config.view import NodeView
from ..rules.node import check_joined
from ..types import State
from . import by_hand
from .facts import read_facts
from .identity import read_identities
from .local import LocalNode, locate_node
from .secrets import describe_secrets
from .storage import read_accounts
from .view import (
    ask_node,
)

#: A node that refuses so many requests in a row does the same to its clients. They must not wait for the timeout.
_MOST_REFUSALS = 5


def read_state(
    node: LocalNode, check: Callable[[NodeView], list[str]], wait_s: float, parts: Collection[Part] = ()
) -> State:
    """Return the state, as soon as ``check`` finds no problems, or after ``wait_s`` seconds."""
    deadline = time.monotonic() + wait_s
    service = node.service
    refusals = 0
    while True:
        node = replace(node)
        view = ask_node(node, is_running=systemd.is_running(node.unit))
        problems = check(view)
        refusals = refusals + 1 if view["is_request_refused"] else 0
        has_failed = check is check_joined and (
            not view["running"] or node.unit["NRestarts"] != "0" or refusals > _MOST_REFUSALS
        )
        if not problems or has_failed or time.monotonic() >= deadline:
            break
        time.sleep(0.5)
        if not (node.server and node.server.pid):
            # A server that the role did not make is found only when its launcher has started it.
            node = locate_node(node)
    log = ""
    if problems and wait_s and not view["master"]:
        arguments = service.arguments_file
        since = os.path.getmtime(arguments) if os.path.exists(arguments) else time.time() - wait_s - 60
        log = node.read_log(since)
        problems.append(f"the log of the node says: {log}")
    if problems and not view["running"]:
        problems += [f"not checked: {message}" for message in node.not_checked]
    data = read_identities([*node.data_dirs, PACKAGE_DATA])
    memory = read_memory_limit(read_text)
    interfaces = network.read_interfaces(node.run)
    addresses = [entry["address"] for entries in interfaces.values() for entry in entries if entry["scope"] == "global"]
    return {
        **read_facts(node, view, parts),
        "problems": problems,
        "log": log,
        "endpoints": [
            {"address": address, "port": node.port} for address in list_own_addresses(node.http_sockets, addresses)
        ],
        "settings": {name: node.settings[name] for name in (*SHARED, *FOR_CLIENTS) if name in node.settings},
        "longest_election_ms": compute_longest_election_ms(node.settings),
        "fault_detection_ms": compute_fault_detection_ms(node.settings),
        "keepalive_ms": compute_keepalive_ms(node.settings),
        "ca_file": node.ca_file if node.can_read(node.ca_file) else "",
        "trusted_cas": read_certificates(f"{node.config_dir}/certs/ca.crt"),
        "has_former_password": False,
        "contents": None,
        "secrets": describe_secrets(node),
        "accounts": read_accounts(service, ()),
        "is_foreign": bool(data and node.settings) and ROLE_MARK not in node.unit_text and not node.is_masked,
        "data": data,
        "joined": service.joined_file if os.path.exists(service.joined_file) else "",
        "service_name": service.service_name,
        "process": by_hand.find_process(node),
        "restart_error": by_hand.check_restart(node),
        "memory": {"bytes": memory.bytes, "source": memory.source},
        "interfaces": interfaces,
        "default_interface": network.read_default_interface(node.run),
        "os_family": detect_os_family(),
    }
