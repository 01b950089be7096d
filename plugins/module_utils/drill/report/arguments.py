# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the arguments of the action drill_report into one run of a report."""

from __future__ import annotations

import base64
import os
from collections.abc import Mapping
from pathlib import Path
from typing import TypedDict

from ..analysis.clock import Clock, Offset
from ..analysis.events import FORMATS, Event, extract_events
from ..analysis.measures import Budgets, parse_budgets
from ..probe.samples import read_recording_file
from .build import Fault, RunInput, build_run
from .types import NotTried, Run


class FaultTime(TypedDict):
    """What was broken, and when on the wall clock of the controller."""

    kind: str
    target: str
    at_ns: int
    uncertainty_ns: int
    text: str


class Log(TypedDict):
    """What one node has logged."""

    node: str
    text: str
    format: str
    reader: str
    clock: Clock


class ReportArguments(TypedDict, total=False):
    """See the module drill_report."""

    report_dir: str
    title: str
    about: dict[str, str]
    run_id: str
    run_title: str
    samples: str
    fault: FaultTime
    client_clock: Clock
    logs: list[Log]
    budgets: Budgets
    cause: str
    notes: list[str]
    #: why the series ends after this drill, or ''
    error: str
    #: see ``RunInput``
    expects_outage: bool
    doubt_without_outage: str
    untested: Mapping[str, Mapping[str, str]]
    unasked: Mapping[str, str]
    #: see ``Run``
    failure: str
    not_tried: NotTried


class _Partial(TypedDict, total=False):
    #: whether all that was not tested is the outage of services without a probe
    is_only_partial: bool


class ReportReply(_Partial):
    """The verdict of one drill, and one line about it."""

    verdict: str
    result: str


def read_run(arguments: ReportArguments) -> Run:
    """Keep the samples beside the report, and judge them. Raises OSError, ValueError."""
    path = Path(arguments["report_dir"], "samples", f"{os.path.basename(arguments['run_id'])}.jsonl.gz")
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(base64.b64decode(arguments["samples"]))
    fault = Fault(**arguments["fault"])
    events = [Event(fault.at_ns, fault.target, fault.kind, "", fault.text, fault.uncertainty_ns, source="drill")]
    for log in arguments.get("logs", []):
        lines = FORMATS[log["format"]](log["text"], log["node"])
        events += extract_events(lines, log["reader"], {log["node"]: _to_offset(log["clock"])})
    return build_run(
        RunInput(
            run_id=arguments["run_id"],
            title=arguments["run_title"],
            fault=fault,
            recording=read_recording_file(str(path)),
            client_offset=_to_offset(arguments.get("client_clock", Clock(offset_ns=0, uncertainty_ns=0))),
            events=events,
            budgets=parse_budgets(arguments.get("budgets", {})),
            cause=arguments.get("cause", ""),
            notes=arguments.get("notes", []),
            error=arguments.get("error", ""),
            expects_outage=arguments.get("expects_outage", False),
            doubt_without_outage=arguments.get("doubt_without_outage", ""),
            untested=arguments.get("untested", {}),
            unasked=arguments.get("unasked", {}),
            failure=arguments.get("failure", ""),
            not_tried=arguments.get("not_tried"),
        )
    )


def _to_offset(clock: Clock) -> Offset:
    return Offset(clock["offset_ns"], clock["uncertainty_ns"])
