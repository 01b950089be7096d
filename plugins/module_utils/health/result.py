# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of the command. docs/systems/monitoring-reference.md describes its JSON."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Literal, Optional, TypedDict

from ..host.files import read_text
from ..host.process import HostError
from ..programs.stored import format_stored, parse_stored
from . import layout
from .drills import Drills

_FORMAT = 1

Status = Literal["ok", "warning", "critical", "unknown"]
#: as Nagios plugins have them
EXIT_CODES: dict[Status, int] = {"ok": 0, "warning": 1, "critical": 2, "unknown": 3}
#: A known fault goes before what is not known.
_BEST_FIRST: list[Status] = ["ok", "warning", "unknown", "critical"]


class ServiceResult(TypedDict):
    """See ``Service``."""

    name: str
    serves: bool
    #: whether this node serves it, or could take it over
    is_ready: bool
    is_held: Optional[bool]
    #: whether two nodes have to be ready
    needs_standby: bool


class FindingResult(TypedDict):
    """A finding that is not accepted."""

    rule: str
    #: for ``ha_accept``
    name: str
    level: str
    #: These two are those of the rule. They stay the same while the finding lasts.
    title: str
    remedy: str
    #: as verify prints it
    message: str
    fails_verify: bool
    #: whether it says that a certain node must not fail
    means_no_standby: bool


class Verdict(TypedDict):
    """What the rules say about this node."""

    serves: bool
    is_ready: bool
    is_drained: bool
    has_unfinished_change: bool
    services: list[ServiceResult]
    #: the worst first
    findings: list[FindingResult]
    #: the names of the findings that ``ha_accept`` has
    accepted: list[str]
    not_checked: list[str]


class ClusterResult(TypedDict):
    """One cluster of this node."""

    system: str
    cluster: str
    node: str
    members: list[str]
    status: Status
    #: whether a run or a drill has a lock on this node
    is_changing: bool
    #: None if the node could not be read
    verdict: Optional[Verdict]
    #: why the status is unknown, or ''
    error: str
    drills: Optional[Drills]


class Result(TypedDict):
    """All clusters of this node."""

    #: when the reading ended, in seconds since 1970
    time: int
    status: Status
    #: why there is no cluster in it, or ''
    error: str
    clusters: list[ClusterResult]


def choose_worst(statuses: Iterable[Status]) -> Status:
    """Return the status of several things together."""
    return max(statuses, key=_BEST_FIRST.index, default="unknown")


def build_unknown(now: float, error: str) -> Result:
    """Return the result for a node of which nothing is known."""
    return Result(time=int(now), status="unknown", error=error, clusters=[])


def format_result(result: Result) -> str:
    """Return the JSON."""
    return format_stored(result, _FORMAT, indent=1)


def read_last_result(now: float) -> Result:
    """Return what the timer has written. Raises HostError if that is missing, damaged or old, and OSError."""
    advice = f"See 'systemctl status {layout.TIMER} {layout.SERVICE}'"
    try:
        result: Result = parse_stored(read_text(layout.RESULT), layout.RESULT, _FORMAT)
        age_s = now - result["time"]
    except (ValueError, TypeError, KeyError):
        raise HostError(f"{layout.RESULT} is missing or damaged. {advice}") from None
    if abs(age_s) > layout.MAX_AGE_S:
        raise HostError(f"the last result is {age_s:.0f} s old. {advice}")
    return result
