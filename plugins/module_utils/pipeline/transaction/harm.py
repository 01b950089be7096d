# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether a step has done harm. A watch has rounds: the nodes look, and then this judges what they saw."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal, Optional, TypedDict

from ...catalogue.clients import format_endpoint
from ...catalogue.finding import Finding
from ...catalogue.output import format_findings
from ...host.client import Answer, may_be_starting
from ..planning.baseline import identify_finding
from .observation import Observation

#: A planned change may move a service away and back. One more move is flapping.
_FLAPPING_MOVES = 3
#: the shortest round that waits for something, in seconds
_ROUND_S = 2

#: unsettled: a node has problems, and had some before the run
Verdict = Literal["good", "again", "harm", "unsettled"]


class Sight(TypedDict):
    """What one node has seen in a round. Times are those of the controller, in seconds since 1970."""

    #: its last ones
    answers: list[Answer]
    #: since when one of its requests has failed each time, or None
    failing_since: Optional[float]
    #: what it has ceased to serve since the last round, and what it has begun to serve
    released: list[str]
    acquired: list[str]


class Progress(TypedDict):
    """What the next round has to know."""

    began: float
    #: the watch lasts at least so long
    until: float
    #: the next round ends then at the latest
    round_ends: float
    #: service -> how often it has moved
    moves: dict[str, int]
    #: since when a rule has said that clients are not served, or None
    outage_since: Optional[float]
    #: the hosts that have problems
    waiting: list[str]


@dataclass(frozen=True)
class Limits:
    """The times of a watch, in seconds. See ``Watch``."""

    seconds: float
    patience_s: float
    settle_s: float
    #: the patience with a service that is still starting, if it is longer
    start_s: float = 0


@dataclass(frozen=True)
class Round:
    """One look at the cluster."""

    began: float
    ended: float
    sights: Mapping[str, Sight]
    #: the errors of the rules that judge this watch
    errors: Sequence[Finding] = ()
    #: each host that has to be healthy -> its problems
    problems: Mapping[str, Sequence[str]] = field(default_factory=dict)
    #: the hosts that answered before the run, and do not now
    lost: Sequence[str] = ()
    #: see ``Transaction.has_given_up``
    is_hopeless: bool = False


@dataclass(frozen=True)
class Judgement:
    """The result of a round."""

    verdict: Verdict
    progress: Progress
    #: sentences without a full stop
    reasons: Sequence[str] = ()
    #: whether a client that was served is not served now
    has_outage: bool = False


def judge_round(before: Observation, limits: Limits, seen: Round, earlier: Optional[Progress] = None) -> Judgement:
    """Harm is a difference: something served, or could take over, and has not done so for too long."""
    errors = [finding for finding in seen.errors if identify_finding(finding) not in before["errors"]]
    errors = [finding for finding in errors if finding.member not in before["new_members"]]
    problems = {host: list(entries) for host, entries in seen.problems.items() if entries}
    progress = _advance(limits, seen, errors, list(problems), earlier)
    failures = _describe_failures(seen.sights)
    outages = [(sight["failing_since"], _get_patience_s(limits, seen, sight)) for sight in seen.sights.values()]
    outages.append((progress["outage_since"], limits.patience_s))
    is_out_too_long = any(since is not None and seen.ended - since >= patience_s for since, patience_s in outages)
    flapping = [
        f"{name} has moved {count} times" for name, count in progress["moves"].items() if count >= _FLAPPING_MOVES
    ]
    lost = [f"{host} no longer answers Ansible" for host in seen.lost]
    symptoms = [*(f"on {host}: {'; '.join(entries)}" for host, entries in problems.items()), *format_findings(errors)]
    reasons = [*failures, *flapping, *lost, *symptoms]
    has_outage = bool(failures) or progress["outage_since"] is not None
    if is_out_too_long or flapping or lost:
        return Judgement("harm", progress, reasons, has_outage)
    if not reasons:
        return Judgement("good" if seen.ended >= progress["until"] else "again", progress)
    may_settle = not seen.is_hopeless and seen.ended < max(progress["until"], progress["began"] + limits.settle_s)
    if has_outage or may_settle:
        return Judgement("again", progress, reasons, has_outage)
    # Their words may differ: a repair may have got half way.
    are_old = all(before["problems"].get(host) for host in problems)
    return Judgement("unsettled" if are_old and not errors else "harm", progress, reasons)


def select_problems(
    problems: Sequence[str], *, earlier: Sequence[str], inherited: Sequence[str], may_cure: bool
) -> list[str]:
    """Return the problems of a node that count against a step.

    ``earlier``: those that it had before the run. Only a step that changes its daemon ``may_cure`` them.
    ``inherited``: those of a service that was down before. They must not stop the play that may repair it.
    """
    if earlier and not may_cure:
        return []
    return [problem for problem in problems if problem not in inherited]


def _get_patience_s(limits: Limits, seen: Round, sight: Sight) -> float:
    is_starting = not seen.is_hopeless and all(map(may_be_starting, sight["answers"]))
    return max(limits.patience_s, limits.start_s if is_starting else 0)


def _advance(
    limits: Limits, seen: Round, errors: Sequence[Finding], waiting: list[str], earlier: Optional[Progress]
) -> Progress:
    began = earlier["began"] if earlier else seen.began
    until = earlier["until"] if earlier else began + limits.seconds
    released = Counter(name for sight in seen.sights.values() for name in sight["released"])
    if released or any(sight["acquired"] for sight in seen.sights.values()):
        # The checks need their time again on the next node.
        until = max(until, seen.ended + limits.seconds)
    outage_since = None
    if any(finding.is_outage_now for finding in errors):
        outage_since = (earlier["outage_since"] if earlier else None) or seen.began
    if outage_since is not None:
        round_ends = min(seen.ended + _ROUND_S, outage_since + limits.patience_s)
    elif errors or waiting:
        # The rounds get longer, so that a long wait has few of them.
        round_ends = seen.ended + max(_ROUND_S, (seen.ended - began) / 2)
        round_ends = min(round_ends, max(until, began + limits.settle_s))
    else:
        round_ends = until
    moves = Counter(earlier["moves"] if earlier else {}) + released
    return Progress(
        began=began, until=until, round_ends=round_ends, moves=dict(moves), outage_since=outage_since, waiting=waiting
    )


def _describe_failures(sights: Mapping[str, Sight]) -> list[str]:
    return [
        f"on {host}: a request to {format_endpoint(answer['address'], answer['port'])} fails: {answer['error']}"
        for host, sight in sights.items()
        for answer in sight["answers"]
        if answer["error"]
    ]
