# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule about the daemon sbd."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ..types import PacemakerRule, State
from .node import OnEachNode


def _find_missing_sbd(state: State) -> Iterator[Finding]:
    sbd = state["sbd"]
    if not state["fencing"]["enabled"] or not (sbd["is_managed"] or sbd["has_fence_device"]):
        return
    if not sbd["is_running"]:
        yield Finding("", "the cluster fences by SBD, but sbd does not run here", command="systemctl status sbd")
    elif not sbd["is_enabled"]:
        yield Finding("", "sbd runs, but will not start with corosync the next time", remedy="systemctl enable sbd")


RULES: Sequence[PacemakerRule] = (
    Rule(
        "sbd-not-running",
        "high",
        "failover",
        needs=["runtime"],
        check=OnEachNode("fencing", _find_missing_sbd),
        title="A node does not run sbd",
        consequence="It counts as fenced while it runs on",
        remedy="Run the role with pacemaker_sbd_enabled. Or enable sbd, and restart corosync on that node",
        source="sbd(8)",
    ),
)
