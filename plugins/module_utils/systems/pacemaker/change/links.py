# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tries the links of a new corosync.conf on a node: by ping before the change, and by corosync after it."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from typing import Optional

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ....host.echo import Path, list_silent_paths
from ....host.process import poll
from ..config.corosync.parser import Keys, index_nodes, parse_cmap, parse_links_down
from ..read.cli import Cli

NEW_LINK_FAILS = Gate(
    "new-link-fails",
    "A node does not answer at the new address of a link",
    "The nodes may not find each other, and the change is then taken back",
    is_for_availability=True,
)
_PING_S = 2


def try_new_links(host: str, own_id: int, loaded: Keys, keys: Keys) -> Iterator[Finding]:
    """Yield a finding for each peer that answers a ping on a present link, and not on a new one."""
    present = _list_paths(own_id, loaded)
    new = {place: path for place, path in _list_paths(own_id, keys).items() if path not in present.values()}
    silent = list_silent_paths([*present.values(), *new.values()], _PING_S) if present and new else []
    # The others are down, or a firewall drops each ping.
    answering = {node_id for (node_id, _link), path in present.items() if path not in silent}
    for (node_id, link), path in new.items():
        if node_id in answering and path in silent:
            name = index_nodes(keys)[node_id].name
            yield NEW_LINK_FAILS.refuse(
                host,
                f"on link {link}, {name} does not answer a ping from {path.source} to {path.target}",
                "Correct pacemaker_addresses, or the routes",
                subject=name,
            )


def _list_paths(own_id: int, keys: Keys) -> dict[tuple[int, int], Path]:
    """Return peer and link -> the addresses of this node and of that peer."""
    nodes = index_nodes(keys)
    own = nodes[own_id].addresses if own_id in nodes else {}
    return {
        (node_id, link): Path(own[link], address)
        for node_id, node in nodes.items()
        for link, address in node.addresses.items()
        if node_id != own_id and link in own
    }


def wait_for_peers(
    cli: Cli, ids: Collection[int], links_down: Optional[list[list[int]]], timeout_s: float
) -> list[str]:
    """Wait until corosync has these members and their links. Return what is still missing. See ``Meet``."""
    return poll(lambda: list(_find_missing(cli, ids, links_down)), lambda missing: not missing, timeout_s, 0.5)


def _find_missing(cli: Cli, ids: Collection[int], links_down: Optional[list[list[int]]]) -> Iterator[str]:
    keys = parse_cmap(cli.try_output("corosync-cmapctl"))
    if not keys:
        yield "corosync does not run"
        return
    joined = {
        int(match[1])
        for key, value in keys.items()
        if (match := re.fullmatch(r"runtime\.members\.(\d+)\.status", key)) and value == "joined"
    }
    down = parse_links_down(cli.try_output("corosync-cfgtool", "-s"))
    for node_id, node in index_nodes(keys).items():
        links = [link for link, peer in down if peer == node_id]
        if node_id in joined:
            links = [link for link in links if links_down is not None and [link, node_id] not in links_down]
        if node_id in ids and links:
            names = " and ".join(f"link {link} ({node.addresses.get(link)})" for link in links)
            yield f"corosync cannot reach {node.name} on {names}"
        elif node_id in ids and node_id not in joined:
            yield f"{node.name} has not joined corosync"
