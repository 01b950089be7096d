# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that one node can make alone. Each serves a rule, and the gate between two nodes of a rolling change.

A check names its kind. What the caller of pacemaker_info tolerates stops no gate, and counts as asked for.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace

from ....catalogue.finding import Finding
from ..config.nodes import get_own_name, list_expected_nodes, list_own_names
from ..types import PacemakerFacts, State

#: The kinds that a caller may tolerate. It cannot tolerate the kind ``nodes``: a missing node or quorum.
KINDS = ("resources", "fencing", "corosync", "device", "failures", "maintenance", "probes", "takeover")
STATUS_COMMAND = "crm_mon -1 --inactive"


@dataclass(frozen=True)
class OnEachNode:
    """Makes the check of a rule from a check of one state."""

    #: one of ``KINDS``, or ``nodes``
    kind: str
    check: Callable[[State], Iterable[Finding]]
    #: whether all nodes see the same, so that the finding has no host
    is_for_cluster: bool = False
    #: whether it is about the nodes on which Pacemaker does not run, and not about the others
    is_for_stopped: bool = False

    def __call__(self, facts: PacemakerFacts) -> Iterator[Finding]:
        """Yield the findings of all nodes."""
        hosts = index_node_hosts(facts)
        for host, state in list_running_states(facts, is_running=not self.is_for_stopped).items():
            is_tolerated = self.kind in state["expectation"]["tolerates"]
            # Verify reads the part slow, and tolerates only what the inventory declares.
            is_declared = is_tolerated and state["slow"] is not None
            for finding in self.check(state):
                located = replace(
                    finding,
                    host="" if self.is_for_cluster else host,
                    is_intended=finding.is_intended or is_tolerated,
                    level="medium" if is_declared else finding.level,
                )
                yield _translate(located, hosts)


def list_running_states(facts: PacemakerFacts, *, is_running: bool = True) -> dict[str, State]:
    """Return the states by host. They expect no node that an operator has stopped, unless it is unclean."""
    stopped = {name for state in facts.runtimes.values() if state["manual_stop"] for name in list_own_names(state)}
    states = {}
    for host, state in facts.runtimes.items():
        if state["running"] != is_running:
            continue
        clean = {name for name, node in state["nodes"].items() if name in stopped and not node["unclean"]}
        expectation = state["expectation"].copy()
        expectation["expected_nodes"] = [name for name in list_expected_nodes(state) if name not in clean]
        states[host] = state.copy()
        states[host]["expectation"] = expectation
    return states


def index_node_hosts(facts: PacemakerFacts) -> dict[str, str]:
    """Return the name of each running node, in lower case -> its name in the inventory."""
    return {get_own_name(state).lower(): host for host, state in facts.runtimes.items()}


def name_hosts(facts: PacemakerFacts, finding: Finding) -> Finding:
    """Return a finding whose ``critical_hosts`` are hosts of the inventory. A node knows only the names of nodes."""
    return _translate(finding, index_node_hosts(facts))


def _translate(finding: Finding, hosts: Mapping[str, str]) -> Finding:
    if not finding.critical_hosts:
        return finding
    return replace(finding, critical_hosts=[hosts.get(name.lower(), name) for name in finding.critical_hosts])
