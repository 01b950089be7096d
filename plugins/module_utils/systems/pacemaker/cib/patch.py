# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares a declared configuration with the CIB, and pushes the difference. Runs on a node."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from xml.etree.ElementTree import Element, fromstring

from ..common.files import diffs
from . import describe, status, tree
from .agents import Agent
from .compose import compose
from .live import around, with_nodes
from .merge import Scope, merge
from .resources import agent_names
from .simulate import Move, moves
from .tools import Failed, Tools, are_installed
from .words import Refused


@dataclass
class Declaration:
    """What the CIB should have, as the module pacemaker_cib takes it."""

    tools: Tools
    configuration: Mapping[str, Any]
    secrets: Mapping[str, Any]
    scope: str
    nodes: Sequence[str]
    agents: dict[str, Agent] = field(default_factory=dict)

    def read_agents(self, *, are_needed: bool) -> None:
        """Read the metadata of the agents that are named. Raises Refused for one that is needed and not here."""
        read = self.tools.known_agent if are_needed and are_installed() else self.tools.agent
        found = {name: read(name) for name in agent_names(self.configuration)}
        self.agents = {name: agent for name, agent in found.items() if agent is not None}

    def current(self) -> Element:
        """Return the CIB of the running cluster, else the last one that this node knew, else an empty one."""
        try:
            return self.tools.query()
        except Failed:
            found = self.tools.last_known()
            return tree.empty_cib() if found is None else found

    def compare(self, live: Element) -> tuple[dict[str, Any], str]:
        """Return what would change, without secrets, and the patch that does it. Raises Refused and Failed."""
        there = with_nodes(around(live), self.nodes)
        wanted = compose(
            self.configuration, self.secrets, self.agents, there.of_the_declared() if self.scope == "full" else there
        )
        merged = merge(live, wanted, Scope(self.scope))
        is_tested = merged.changes and are_installed()
        moved = self._consequences(live, merged.root) if is_tested else []
        patch = self.tools.difference(live, merged.root) if is_tested else ""
        named = {
            (str(owner), str(name)): value
            for owner, found in self.secrets.items()
            for name, value in (found or {}).items()
        }
        hidden = {str(value) for value in named.values() if value is not None} | describe.values_of(live, set(named))
        told: dict[str, Any] = {
            "changed": bool(merged.changes),
            "changes": list(merged.changes),
            "undeclared": list(merged.undeclared),
            "kept_secrets": {owner: list(names) for owner, names in merged.kept_secrets.items()},
            "moves": [move.as_dict() for move in moved],
            "checked_agents": sorted(self.agents),
            "diff": [],
        }
        if patch:
            told["patch"] = tree.written(describe.hide(fromstring(patch), hidden))
        if merged.changes:
            kept = [
                f"keeps {', '.join(names)} of {owner}: a secret stays unless the declaration names another"
                for owner, names in merged.kept_secrets.items()
            ]
            lines = [*merged.changes, *kept, *(move.sentence() for move in moved)]
            told["diff"] = diffs([("CIB", describe.shown(live, hidden), describe.shown(merged.root, hidden))])
            told["diff"].append({"prepared": "".join(f"# {line}\n" for line in lines)})
        return told, patch

    def _consequences(self, live: Element, root: Element) -> list[Move]:
        """What would move because of this change. Raises Refused for a CIB that crm_verify refuses."""
        objections = [line for line in self.tools.verify(root) if line not in self.tools.verify(live)]
        if objections:
            raise Refused("crm_verify refuses it: " + "; ".join(objections))
        already = moves(self.tools.simulate(live))
        return [move for move in moves(self.tools.simulate(root)) if move not in already]

    def push(self, attempts: int, seconds: int) -> dict[str, Any]:
        """Patch the CIB, again if it has changed meanwhile, and wait for the cluster. Raises Refused and Failed."""
        for attempt in range(1, attempts + 1):
            told, patch = self.compare(self.tools.query())
            if not told["changed"]:
                return told
            if self.tools.patch(patch):
                self.tools.settle(
                    seconds, f"The cluster has the new configuration, but is not done within {seconds} s: "
                )
                others = {name.rpartition(" ")[2] for name in told["undeclared"]}
                return {
                    **told,
                    "attempts": attempt,
                    "not_started": status.not_started(status.facts(self.tools.status()), others),
                }
            time.sleep(0.1 * attempt)
        raise Failed(f"another program changed the CIB {attempts} times while the patch was made")
