# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the watches of a change."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ....pipeline.phases import SharedPhase
from ....pipeline.plan import BasePhase, Step
from ....pipeline.transaction.interface import plan_watch
from ..config.settings import compute_fault_detection_ms
from ..types import ElasticsearchNode
from .phases import AskNode, Phase
from .steps import build_login

#: A right change can make a write wait for an election, or for a shard.
PATIENCE_S = 8
#: The settings of elasticsearch.yml that do nothing until their node is the master.
_FOR_MASTER = ("cluster.routing.", "cluster.max_", "cluster.info.")
#: A new master looks at the disks at once, but does not wait for the result.
MASTER_WATCH_S = 3


def plan_write_notes(nodes: Iterable[ElasticsearchNode]) -> Iterator[Step]:
    """Yield the steps that come before the first watch."""
    for node in nodes:
        yield Step(Phase.NOTE_WRITES, node.host, arguments=AskNode(login=build_login(node)))


def watch_step(step: Step, seconds: float = 0, phase: BasePhase = SharedPhase.WATCH) -> Step:
    """Return the step that judges another one. The rules of the transaction judge all nodes."""
    return plan_watch(step, seconds, patience_s=PATIENCE_S, phase=phase)


def compute_watch_s(node: ElasticsearchNode) -> float:
    """Return how long the new timers of a node need to take a member for lost."""
    has_new_timers = any(name.startswith("cluster.fault_detection.") for name in node.validation["changed_settings"])
    return compute_fault_detection_ms(node.config["settings"]) / 1000 if has_new_timers else 0


def list_master_settings(node: ElasticsearchNode) -> list[str]:
    """Return the changed settings whose effect only the elected master shows."""
    return [name for name in node.validation["changed_settings"] if name.startswith(_FOR_MASTER)]
