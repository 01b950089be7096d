# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ``problems`` of one node, for which a rolling change and a drill wait. Each is also a finding of a rule."""

from __future__ import annotations

from collections.abc import Iterator

from ....catalogue.output import format_problem
from ..config.nodes import list_awaited_nodes
from ..types import State
from .catalogue import RULES
from .fencing import COVERAGE_CHECK
from .local import find_stranded
from .membership import QUORUM_CHECK, find_unreachable_nodes
from .node import OnEachNode
from .status import find_moves

_CHECKS = (QUORUM_CHECK, COVERAGE_CHECK, *(rule.check for rule in RULES if isinstance(rule.check, OnEachNode)))


def check_node(state: State) -> State:
    """Return the state with ``problems``, ``notes`` and ``lost_redundancy``."""
    problems = []
    notes = list(find_moves(state))
    lost_redundancy = []
    for check in _CHECKS:
        if state["running"] == check.is_for_stopped:
            continue
        for finding in check.check(state):
            if finding.is_intended:
                lost_redundancy.append(finding)
            elif check.kind in state["expectation"]["tolerates"] or finding.level == "medium":
                notes.append(finding)
            else:
                problems.append(finding)
    for finding in find_stranded(state):
        (lost_redundancy if finding.is_intended else problems).append(finding)
    if list_awaited_nodes(state):
        # that no resource runs, and that these nodes are unclean, are only consequences
        problems = [*QUORUM_CHECK.check(state), *find_unreachable_nodes(state)]
    causes = [] if state["running"] else [state["manual_stop"] or "pacemaker does not run here"]
    return {
        **state,
        "problems": [*causes, *map(format_problem, problems)],
        "notes": list(map(format_problem, notes)),
        "lost_redundancy": [*_describe_standbys(state), *map(format_problem, lost_redundancy)],
    }


def _describe_standbys(state: State) -> Iterator[str]:
    if len(state["nodes"]) == 1:
        yield "the cluster has one node, so nothing can fail over"
    for name, node in state["nodes"].items():
        if node["standby"]:
            yield f"{name} is in standby, and cannot take over"
