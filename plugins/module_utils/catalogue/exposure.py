# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ports at which a stranger needs no login to read data or to steer a cluster.

Each system says in its ``rules/exposure.py`` which of its ports have no login. The host's firewall decides the rest.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import TypedDict

from .remedy import ValueAdvice

CLOSE_PORT = ValueAdvice(
    "Let only the members reach it, with your firewall or with node_manage_firewall: true",
    "node_manage_firewall",
    value=True,
    instead="Run the role. If this stays, look for an opening of this port to all hosts: nft list ruleset",
)


class Exposure(TypedDict):
    """A port of one host that asks for no login."""

    #: the name of its ``Danger``
    rule: str
    #: ``tcp/17000``, ``udp/694`` or ``vrrp``
    port: str
    #: the versions of IP by which other hosts reach its addresses
    versions: list[int]


@dataclass(frozen=True)
class Danger:
    """A kind of port without a login. The texts are those of a ``Rule``."""

    name: str
    title: str
    consequence: str
    remedy: str
    source: str
    advises: Sequence[ValueAdvice] = (CLOSE_PORT,)

    def expose(self, port: str, addresses: Iterable[str]) -> list[Exposure]:
        """Return the exposure of a port that is bound to these addresses; none if all are loopback."""
        versions = sorted({version for address in addresses for version in _list_versions(address)})
        return [Exposure(rule=self.name, port=port, versions=versions)] if versions else []


#: It runs on a host that is a member of no system.
QNETD = Danger(
    "qnetd-open",
    "Any host can reach the quorum device",
    "Unless qnetd runs with '-s req', a stranger needs no certificate to pose as a node, and can disturb the vote",
    f"{CLOSE_PORT.text}. Do that on the host of qnetd",
    "corosync-qnetd(8)",
)


def _list_versions(text: str) -> list[int]:
    """``*`` and ``::`` stand for both versions. A host name counts as IPv4."""
    if text.strip("[]") in ("*", "::"):
        return [4, 6]
    try:
        address = ipaddress.ip_address(text.strip("[]").removeprefix("::ffff:"))
    except ValueError:
        return [] if text == "localhost" else [4]
    return [] if address.is_loopback else [address.version]
