# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Says why a change has stopped, and decides whether it goes back."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from ...checkpoint.types import Difference
from .harm import Verdict
from .notes import Notes
from .report import Decision, Failure

#: The last message shows the logs of so many hosts.
_LOGS = 2


@dataclass(frozen=True)
class LastWatch:
    """The last round of a watch."""

    verdict: Verdict
    reasons: Sequence[str]
    #: the watched step, and its hosts
    step: str = ""
    hosts: Sequence[str] = ()
    #: whether it is one look after a task has failed
    is_afterthought: bool = False
    has_outage: bool = False


@dataclass(frozen=True)
class Evidence:
    """What a run knows when its change has stopped."""

    notes: Notes
    #: the hosts of the plan, and those of them that still answer
    planned_hosts: Sequence[str]
    hosts: Sequence[str]
    #: for the hosts that could be compared with the checkpoint of this change
    differences: Mapping[str, Difference]
    watch: Optional[LastWatch] = None
    #: why the run has stopped, or else what the failed tasks say
    errors: Sequence[str] = ()
    #: the hosts of those tasks
    failed_hosts: Sequence[str] = ()
    #: the errors of the last check that the cluster did not have before. None unless that check has failed.
    last_harms: Optional[Sequence[str]] = None
    #: whether an earlier run has begun the way back
    is_undoing: bool = False
    #: whether the change is that of an earlier run, and whether this run would make the same change
    is_resumed: bool = False
    is_repeated: bool = False
    has_lost_lock: bool = False
    keeps_failed_change: bool = False

    @property
    def harmful_watch(self) -> Optional[LastWatch]:
        """The watch that has stopped the change, if one has."""
        is_harm = self.watch and self.watch.verdict == "harm" and not self.watch.is_afterthought
        return self.watch if is_harm else None


def describe_failure(evidence: Evidence) -> Failure:
    """Return the failure. The plan of the way back adds what it leaves."""
    headline, reasons = _explain_stop(evidence)
    decision = _decide(evidence)
    watch = evidence.harmful_watch
    return Failure(
        decision=decision,
        headline=headline,
        reasons=list(dict.fromkeys(reasons)),
        logs=_select_logs(evidence),
        left={},
        stays=[],
        lost=[host for host in evidence.notes["changing"] if host not in evidence.hosts],
        is_complete=evidence.last_harms is not None,
        is_harm=bool(watch or evidence.last_harms),
        is_resumed=evidence.is_resumed,
        repeats_outage=decision == "back" and evidence.is_repeated and watch is not None and watch.has_outage,
    )


def _explain_stop(evidence: Evidence) -> tuple[str, Sequence[str]]:
    """Return the headline, and the reasons."""
    if watch := evidence.harmful_watch:
        step = f"the step '{watch.step}'" if watch.step and not evidence.is_resumed else watch.step or "the change"
        has_lost_node = not set(evidence.planned_hosts) <= set(evidence.hosts)
        return f"a node was lost during {step}." if has_lost_node else f"{step} did harm.", watch.reasons
    if evidence.last_harms:
        return "the last check has found harm.", evidence.last_harms
    if evidence.is_undoing:
        return "an earlier run has begun to take its change back.", []
    return "the change has failed.", [*evidence.errors, *(evidence.watch.reasons if evidence.watch else ())]


def _decide(evidence: Evidence) -> Decision:
    if evidence.has_lost_lock:
        return "unharmed"
    # A node that could not be compared may have the change.
    is_known = all(host in evidence.differences for host in evidence.hosts)
    if is_known and not any(map(_has_any_change, evidence.differences.values())):
        return "unchanged"
    is_worse = evidence.last_harms or evidence.is_undoing or (evidence.watch and evidence.watch.verdict == "harm")
    if not is_worse and evidence.notes["before"]["errors"]:
        return "unharmed"
    return "kept" if evidence.keeps_failed_change and not evidence.is_undoing else "back"


def _has_any_change(difference: Difference) -> bool:
    has_other_units = difference["units"] != difference["former_units"]
    return difference["has_changes"] or bool(difference["kernel_settings"]) or has_other_units


def _select_logs(evidence: Evidence) -> dict[str, list[str]]:
    """Prefer the hosts of the harmful step, or of the failed task, to the other changed ones."""
    differences = evidence.differences
    watch = evidence.harmful_watch
    hosts = [host for host in (watch.hosts if watch else evidence.failed_hosts) if host in differences]
    hosts = hosts or [host for host, difference in differences.items() if difference["has_changes"]]
    logging_hosts = [host for host in hosts if differences[host]["log"]]
    return {host: differences[host]["log"] for host in logging_hosts[:_LOGS]}
