# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the nodes of this machine for a check-up, whoever has set them up."""

from __future__ import annotations

import re
from functools import partial

from ....catalogue.facts import NODE_PARTS
from ....catalogue.peers import limit_keys
from ....catalogue.reader import Reader
from ....host.inspection import Inspector
from ....host.network import resolve_name
from ....host.process_table import describe_stopped_unit
from ..config.addresses import format_transport, is_loopback_name, list_seeds
from ..config.files import select_judged
from ..types import NodeState
from .export import log_in, read_export
from .facts import read_facts
from .found import Server, find_servers
from .identity import read_identities
from .local import LocalNode, attach_server
from .members import list_members
from .view import ask_node


def find_states(host: Inspector) -> list[NodeState]:
    """Return the nodes that run, and stopped ones that have data."""
    found = []
    for server in find_servers(host):
        read = partial(_read_server, host, server)
        if state := host.examine(server.process or describe_stopped_unit(server.unit, server.account), read):
            found.append((server, state))
    for server, state in found:
        if sum(other.counts_for(server) for other, _state in found) == 1:
            state["instance"] = ""
    return [state for _server, state in found]


def _read_server(host: Inspector, server: Server) -> NodeState | None:
    node = attach_server(LocalNode(host.run), server)
    if not (server.pid or read_identities(node.data_dirs)):
        return None
    if server.pid:
        node = log_in(host, server, node)
    state = read_facts(node, ask_node(node, is_running=bool(server.pid)), NODE_PARTS, is_found=True)
    state["cluster_settings"] = select_judged(state["cluster_settings"])
    state["instance"] = str(node.port)
    state["keys"] = _list_keys(host, server, state)
    return state


def _list_keys(host: Inspector, server: Server, state: NodeState) -> list[str]:
    """A user's process joins the nodes of another account only if these have a member at one of its ports."""
    seeds = list_seeds(state["files"]["settings"]) if state["files"] else []
    resolved = [format_transport(address, port) for name, port in seeds for address in resolve_name(name)]
    # Nodes that look for each other belong together, also if they have formed two clusters.
    claims = [state["cluster_uuid"], *resolved, *state["transports"].values()]
    claims = [key for key in claims if key and not is_loopback_name(key)]
    members = state["transports"].values() if server.is_proven else host.list_endpoints(server.pid)
    return [
        *limit_keys(claims, server.account.name, is_proven=server.is_proven),
        *(f"member {re.sub(r'[][]', '', address)}" for address in members if not is_loopback_name(address)),
    ]


READER = Reader(find_states, list_members, read_export)
