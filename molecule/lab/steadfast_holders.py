# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out from the nodes' logs when each had an address, and whether two had it without a hand-over.

A node's log is what `ip -o address` prints, and then `ip -ts -o monitor address`.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

LINE = re.compile(
    r"(?:\[(?P<time>\S+)\] )?(?P<gone>Deleted )?\d+: (?!lo )(?P<device>\S+) +inet6? (?P<address>[^/ ]+)(?P<mask>\S*)"
)
HANDOVER_EVENT = re.compile(r"event=handed .*?peer=(\S+)")
#: log events for an address that was added or removed without a hand-over
UNILATERAL_EVENT = re.compile(r"event=(?:conflict-\w+|deaf-peer|peer-silent|nobody-holds|swept) .*")


@dataclass(frozen=True)
class Holding:
    """A node had an address from one moment to another, in seconds since 1970."""

    address: str
    node: str
    since: float
    until: float


def parse_holdings(node: str, log: str) -> list[Holding]:
    """Return the periods in which a node had each address. A period that has not ended lasts until infinity."""
    # For the kernel, a new mask makes a new address. It is added before the old one is removed.
    held_since: dict[tuple[str, str, str], float] = {}
    periods = []
    for line in log.splitlines():
        if not (event := LINE.match(line)):
            continue
        key = (event["address"], event["mask"], event["device"])
        time = datetime.fromisoformat(event["time"]).timestamp() if event["time"] else 0.0
        if event["gone"]:
            periods.append(Holding(event["address"], node, held_since.pop(key, 0.0), time))
        else:
            held_since.setdefault(key, time)
    return periods + [
        Holding(address, node, since, float("inf")) for (address, _mask, _device), since in held_since.items()
    ]


def find_overlaps(logs: Mapping[str, str]) -> list[tuple[Holding, Holding]]:
    """Return each pair of holdings of one address by two nodes at the same time, the earlier one first."""
    by_address: dict[str, list[Holding]] = {}
    for node, log in logs.items():
        for holding in parse_holdings(node, log):
            by_address.setdefault(holding.address, []).append(holding)
    return [
        (first, second)
        for periods in by_address.values()
        for first in periods
        for second in periods
        if first.node != second.node and first.since <= second.since < first.until
    ]


def check_handovers(logs: Mapping[str, str], events: Mapping[str, str]) -> list[str]:
    """Return a message for each overlap without a hand-over, and for each decision that a daemon made alone.

    `events`: node -> what its daemon logged meanwhile.
    """
    handovers = {(node, peer) for node, daemon_log in events.items() for peer in HANDOVER_EVENT.findall(daemon_log)}
    errors = [
        f"{first.address} was on {first.node} and on {second.node}, which had not been handed it"
        for first, second in find_overlaps(logs)
        if (second.node, first.node) not in handovers
    ]
    return errors + [
        f"{node}: {line}" for node, daemon_log in events.items() for line in UNILATERAL_EVENT.findall(daemon_log)
    ]
