# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the nodes store about a change for any controller, and what the next run does with an unfinished one."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Optional, TypedDict

from ...catalogue.checkpoints import find_unfinished
from ...checkpoint.types import ANY, Difference, Scope
from ..plan import Plan
from ..types import CommonState
from .observation import Observation


class Notes(TypedDict):
    """``Change.notes``."""

    before: Observation
    #: see ``Plan.ending``
    ending: list[str]
    #: the hosts that have steps
    changing: list[str]
    #: of the longest watch, in seconds
    seconds: int
    patience_s: int
    #: the rows that cannot be undone
    final_rows: list[str]
    #: host -> SHA-256 of its variables and rendered files
    digests: dict[str, str]


def get_unfinished(differences: Mapping[str, Difference], hosts: Iterable[str]) -> Optional[Difference]:
    """Return one checkpoint of the change that an earlier run has left unfinished, or None."""
    host = find_unfinished(differences, hosts)
    return differences[host] if host else None


def is_judged_first(differences: Mapping[str, Difference], states: Mapping[str, CommonState], plan: Plan) -> bool:
    """Return whether an unfinished change has to be judged before this plan goes on with it.

    That is not so if the earlier run ended within a step, and the plan has that step: its watch will tell.
    """
    if any(difference["is_undoing"] for difference in differences.values()):
        return True
    changing = {step.host for step in plan.config_steps if step.action}
    stopped = {host for host, state in states.items() if not state["running"] and host in differences}
    troubled = {host for host, state in states.items() if state["problems"]}
    return not (stopped & changing or (troubled and troubled <= changing))


def is_return(differences: Mapping[str, Difference], scopes: Mapping[str, Scope]) -> bool:
    """Return whether a run gives each file that an earlier one has changed the content of the last good state."""
    results = [
        difference["saved"][path] in wanted
        for host, difference in differences.items()
        for path in difference["changed"]
        if (wanted := scopes.get(host, {}).get("files", {}).get(path)) and ANY not in wanted
    ]
    return bool(results) and all(results)
