# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A report as plain data. ``schema.py`` checks a file against these types.

All times inside a run are microseconds from its fault, on the clock of the client.
"""

from __future__ import annotations

from typing import Literal, Optional, TypedDict

from ..analysis.verdict import Verdict

#: The kind of the fault in a run that breaks nothing, and watches a playbook. Its events are tasks.
PLAYBOOK = "playbook"


class OutageResult(TypedDict):
    """See ``analysis.outages.Outage``."""

    begin_us: int
    end_us: int
    us: int
    at_least_us: int
    at_most_us: int
    blind_us: int
    lost: int
    outcomes: dict[str, int]
    recovered: bool
    answered_before: bool


class HolderPeriodResult(TypedDict):
    """See ``analysis.timeline.HolderPeriod``."""

    who: str
    begin_us: int
    end_us: int
    answers: int


class LatencyBins(TypedDict):
    """The slowest good answer in each of some equal parts of a time span; -1 for a part without one."""

    begin_us: int
    end_us: int
    max_us: list[int]


class ProbeResult(TypedDict):
    """What one probe has seen."""

    name: str
    kind: str
    target: str
    port: Optional[int]
    interval_us: int
    timeout_us: int
    begin_us: int
    end_us: int
    sent: int
    ok: int
    availability: float
    outcomes: dict[str, int]
    measures: dict[str, int]
    latency_us: dict[str, int]
    lateness_us: dict[str, int]
    outages: list[OutageResult]
    #: begin and end of each time in which the client did not measure
    blind: list[tuple[int, int]]
    holdings: list[HolderPeriodResult]
    #: begin, end, and ok, lost or blind
    segments: list[tuple[int, int, str]]
    latency_bins: LatencyBins


class _NewerEventKeys(TypedDict, total=False):
    count: int
    repeats_us: int


class EventResult(_NewerEventKeys):
    """See ``analysis.events.Event``."""

    at_us: int
    node: str
    kind: str
    reason: str
    text: str
    uncertainty_us: int
    source: str
    facts: dict[str, str]


class FaultResult(TypedDict):
    """``at_ns`` is on the wall clock of the controller."""

    kind: str
    target: str
    at_ns: int
    uncertainty_us: int
    text: str


class Span(TypedDict):
    """The time in which the probes ran."""

    begin_us: int
    end_us: int


class NotTried(TypedDict):
    """What one drill has not tried of its cluster. The series has not tried what all its drills list."""

    #: the system and the nodes
    cluster: str
    #: a VIP and a fault of its service -> a sentence that says why, and what to do
    checks: dict[str, str]
    #: usual faults of a node, such as ``a reboot``
    faults: list[str]


class _NewerRunKeys(TypedDict, total=False):
    not_tried: NotTried
    #: why clients were not served again, and what to repair
    failure: str
    #: the timers that explain the outage, such as ``heartbeat_deadtime is 5 s``
    cause: str


class Run(_NewerRunKeys):
    """One drill."""

    id: str
    title: str
    fault: FaultResult
    #: host, kernel, python, version
    client: dict[str, str]
    #: client_ahead_us, uncertainty_us, stepped_us
    clock: dict[str, int]
    span: Span
    ended: str
    probes: list[ProbeResult]
    events: list[EventResult]
    verdicts: list[Verdict]
    verdict: str
    notes: list[str]


class StepResult(TypedDict):
    """One step of a rehearsal, such as the first run."""

    title: str
    #: pass, fail or untested
    verdict: str
    seconds: float
    #: what it has shown, or the cause of its failure
    detail: str


class Revision(TypedDict):
    """One state of the user's files. Outside of git, ``commit`` and ``subject`` are empty."""

    commit: str
    subject: str
    #: whether the files differ from that commit
    is_modified: bool


class Diff(TypedDict):
    """One difference, as Ansible or a plan prints it, and all hosts that have it."""

    hosts: list[str]
    text: str


class Section(TypedDict):
    """What a role has printed below one heading, such as ``Plan: keepalived``."""

    title: str
    text: str
    diffs: list[Diff]


class ChangedTask(TypedDict):
    """All runs of a task with this name."""

    name: str
    hosts: list[str]
    diffs: list[Diff]


class Change(TypedDict):
    """What a playbook has done to a twin that was running."""

    before: Revision
    after: Revision
    #: the playbook, with its options
    command: str
    plans: list[Section]
    tasks: list[ChangedTask]
    is_taken_back: bool


class _RehearsalKeys(TypedDict, total=False):
    change: Change
    steps: list[StepResult]
    #: how the twin differs from production
    differences: list[str]


class Report(_RehearsalKeys):
    """report.json."""

    schema: Literal["steadfast.drill.report"]
    schema_version: Literal[1]
    title: str
    created_ns: int
    updated_ns: int
    about: dict[str, str]
    runs: list[Run]
    verdict: str
