# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of corosync that ask for no login. For plan and check-up."""

from __future__ import annotations

from ...catalogue.exposure import Danger, Exposure
from .corosync.parser import Keys, get_link_port, list_nodes, parse_config
from .rules import get_crypto
from .types import Config

UNSIGNED = Danger(
    "corosync-unsigned",
    "Any host can send messages to corosync",
    "corosync has no key: a stranger can pose as a node, and then run commands as root on all nodes",
    "Use knet with a crypto_hash (pacemaker_transport, pacemaker_crypto_hash)",
    "corosync.conf(5)",
)
DANGERS = (UNSIGNED,)


def list_exposures(keys: Keys) -> list[Exposure]:
    """Return the exposures of a node with these settings of corosync."""
    if not keys or get_crypto(keys)[1] != "none":
        return []
    links: dict[int, list[str]] = {}
    for _id, node in list_nodes(keys):
        for link, address in node.addresses.items():
            links.setdefault(link, []).append(address)
    exposures = []
    for link, addresses in (links or {0: ["*"]}).items():
        protocol = "sctp" if keys.get(f"totem.interface.{link}.knet_transport") == "sctp" else "udp"
        exposures += UNSIGNED.expose(f"{protocol}/{get_link_port(keys, link)}", addresses)
    return exposures


def list_planned_exposures(config: Config, _validation: object) -> list[Exposure]:
    """Return the exposures of a host with its new files."""
    return list_exposures(parse_config(config["corosync_conf"]["text"]).keys)
