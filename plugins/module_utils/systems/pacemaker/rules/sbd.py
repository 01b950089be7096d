# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule about the daemon sbd."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ..config.sbd.disks import can_send_message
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


_SBD_NOT_RUNNING: PacemakerRule = Rule(
    "sbd-not-running",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("fencing", _find_missing_sbd),
    title="A node does not run sbd",
    consequence="It counts as fenced while it runs on",
    remedy="Run the role with pacemaker_sbd_enabled. Or enable sbd, and restart corosync on that node",
    source="sbd(8)",
)


def _find_lost_disks(state: State) -> Iterator[Finding]:
    sbd = state["sbd"]
    for path in sbd["lost_disks"]:
        yield Finding(
            "",
            f"sbd cannot read its header on {path}",
            subject=path,
            command=f"sbd -d {shlex.quote(path)} dump",
            level="medium" if can_send_message(sbd) else None,
        )


_SBD_DISK_LOST: PacemakerRule = Rule(
    "sbd-disk-lost",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("fencing", _find_lost_disks),
    title="A disk of SBD is gone, stalls, or has lost its header",
    consequence="Without most of its disks, a node fences no other one, and may be reset when Pacemaker stops",
    remedy="Bring the disk back, and do not stop Pacemaker until then",
    source="sbd(8)",
)


RULES: Sequence[PacemakerRule] = (
    _SBD_NOT_RUNNING,
    _SBD_DISK_LOST,
)
