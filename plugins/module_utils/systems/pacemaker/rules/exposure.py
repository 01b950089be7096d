# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of corosync that ask for no login."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.exposure import QNETD, Danger, Exposure
from ....catalogue.finding import NotChecked, Outcome
from ....catalogue.peers import index_hosts
from ....catalogue.rules.exposures import build_rule, build_rules, check_port
from ..config.corosync.options import get_crypto
from ..config.corosync.parser import Keys, get_link_port, list_nodes
from ..types import PacemakerFacts, PacemakerRule

UNSIGNED = Danger(
    "corosync-unsigned",
    "Any host can send messages to corosync",
    "corosync has no key: a stranger can pose as a node, and then run commands as root on all nodes",
    "Use knet with a crypto_hash (pacemaker_transport, pacemaker_crypto_hash)",
    "corosync.conf(5)",
)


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


def _check_qnetd(facts: PacemakerFacts) -> Iterator[Outcome]:
    """The host of the quorum device is no member, so mostly only a check-up has read it."""
    all_keys = [files.corosync.keys for files in facts.files.values()]
    servers = {
        keys["quorum.device.net.host"]: keys.get("quorum.device.net.port", "5403")
        for keys in all_keys
        if keys.get("quorum.device.net.host")
    }
    for name, port in servers.items():
        if host := index_hosts(facts.machines).get(name.lower()):
            yield from check_port(facts, host, QNETD, f"tcp/{port}")
        else:
            yield NotChecked(f"no host of this run has the name or address of qnetd, {name}", is_usual=True)


RULES: Sequence[PacemakerRule] = (*build_rules([UNSIGNED]), build_rule(QNETD, _check_qnetd))
