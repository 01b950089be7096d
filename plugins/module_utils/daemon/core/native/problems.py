# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Problems that only the native dialect can see, because its peers tell their state: see :mod:`.problems`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...protocol.clock import MS
from ...protocol.effects import Level
from ..arbitration import Party, candidate
from ..gossip import Letter
from ..problems import Problem, explain_obstacle
from .isolation import devices

if TYPE_CHECKING:
    from ..context import Desk
    from .conditions import ClueKeeper
    from .view import Views

_PEER_CODES = {Letter.FAILED: "group-failed", Letter.STUCK: "group-stuck"}


class NativeProblems:
    """One per native dialect."""

    def __init__(self, desk: Desk, views: Views, clues: ClueKeeper) -> None:
        self._desk, self._views, self._clues = desk, views, clues
        self._since: dict[str, int] = {}  # key -> since when the group has no holder (ns)
        self._logged: dict[str, str] = {}  # key -> the reason that was logged last

    def forget(self, key: str) -> None:
        """The group has a holder, or is no longer configured."""
        self._since.pop(key, None)
        self._logged.pop(key, None)

    def log_no_holder(self, key: str, me: Party, others: tuple[Party, ...]) -> None:
        """Log why a group has had no holder for two keepalives; once for each reason."""
        desk = self._desk
        if not me.active or me.leaving or any(party.holds() for party in (me, *others)) or self._views.witness(key):
            self.forget(key)
            return
        since = self._since.setdefault(key, desk.now)
        if not self._clues.is_due(since + 2 * desk.configuration.settings.keepalive_ms * MS):
            return
        problem = self.explain_no_holder(key, me, others)
        if problem.code not in (self._logged.get(key), "no-holder"):
            self._logged[key] = problem.code
            desk.log(Level.WARNING, problem.code, **problem.facts)

    def explain_no_holder(self, key: str, me: Party, others: tuple[Party, ...]) -> Problem:
        """Why no node holds a group."""
        desk, facts = self._desk, {"group": key}
        group, parties = desk.table.groups[key], (me, *others)
        stopping = [party.name for party in parties if party.entry.letter is Letter.RELEASING]
        if stopping:
            return Problem("no-holder-stopping", {**facts, "peer": stopping[0]})
        if candidate(parties) is None and any(party.entry.letter is Letter.FAILED for party in parties):
            return Problem("no-holder-able", facts)
        if me.active and self._clues.earshot.is_cut_off(group):
            unplugged = sorted(devices(group) & desk.carrier_lost)
            if unplugged:
                return Problem("no-holder-carrier", {**facts, "device": unplugged[0]})
            return Problem("no-holder-cut-off", facts)
        if any(finding.group == key and finding.code == "address-stranger" for finding in desk.sightings.findings()):
            return Problem("address-in-use", facts)
        return explain_obstacle(desk, key) or Problem("no-holder", facts)

    def list_all(self) -> list[Problem]:
        """What the peers tell about themselves."""
        name, problems = self._desk.name, []
        for peer, view in self._views.company():
            if name not in view.echoes:
                problems.append(Problem("peer-deaf", {"peer": peer.name}))
            if view.leaving:
                problems.append(Problem("node-not-active", {"node": peer.name, "state": "leaving"}))
            for key in self._desk.table.groups if view.entries else ():
                entry = self._views.entry(view, key)
                if entry.letter in _PEER_CODES:
                    problems.append(Problem(_PEER_CODES[entry.letter], {"group": key, "node": peer.name}))
                elif entry.unable:
                    problems.append(Problem("peer-unable", {"group": key, "peer": peer.name}))
        return problems + [Problem("files-differ", facts) for facts in self._views.differences()]
