# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that bring the nodes of a serving cluster together, after a change of corosync."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Optional

from ....pipeline.plan import Step
from ....pipeline.transaction.interface import plan_watch
from ..config.corosync.parser import Keys, index_nodes
from ..config.corosync.timers import compute_detection_time, select_totem
from .phases import Expected, Meet, Phase
from .preconditions import ClusterChange

#: For knet to bring a link up, and for nodes that Ansible starts one after the other. In seconds.
_LINK_S = 12
#: Resources may move to a node that joins, and no task waits for that.
_JOIN_PATIENCE_S = 30
_TIMERS = ("totem.token", "totem.token_coefficient", "totem.consensus")


def plan_join(
    change: ClusterChange, starts: Sequence[Step], joined: Expected, *, waits_for_corosync: bool
) -> Iterator[Step]:
    """Yield the starts, the wait for corosync before them, and the watch after them."""
    nodes = [node for node in change.cluster.nodes.values() if not node.values["stays_stopped"]]
    if waits_for_corosync:
        for step in starts:
            if step.phase is Phase.START and step.action == "start":
                yield replace(step, phase=Phase.START_COROSYNC, action="start corosync", clients="nothing")
        ids = [node.config["change"]["node_id"] for node in nodes]
        for node in nodes:
            # An interrupted run may have caused what is down now.
            is_settled = node.state["running"] and not node.state["cib"]["in_run_maintenance"]
            links_down = node.state["corosync"]["links_down"] if is_settled else []
            yield Step(Phase.MEET, node.host, arguments=build_meet(change.keys, ids, links_down))
    yield from starts
    loaded = change.state["corosync"]["loaded"]
    has_new_timers = any(change.keys.get(key) != loaded.get(key) for key in _TIMERS)
    seconds = _compute_detection_s(change.keys) if has_new_timers else 0
    for node in nodes:
        step = Step(Phase.WRITE, node.host, "load corosync.conf", subject="all")
        yield plan_watch(
            step, seconds, patience_s=_JOIN_PATIENCE_S, restarts_service=True, expected=joined, phase=Phase.WATCH_JOIN
        )


def build_meet(keys: Keys, ids: Collection[int], links_down: Optional[list[list[int]]]) -> Meet:
    """Return the arguments for the wait until corosync has these members."""
    return Meet(ids=sorted(ids), links_down=links_down, timeout=_LINK_S + math.ceil(_compute_detection_s(keys)))


def _compute_detection_s(keys: Keys) -> float:
    return compute_detection_time(select_totem(keys), len(index_nodes(keys))) / 1000
