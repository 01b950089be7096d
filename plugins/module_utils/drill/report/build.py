# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds a run of the report from recorded samples, and adds runs to the report.

All times in a run are microseconds from its fault (negative before it), on the monotonic clock of the client.
``fault.at_ns`` is the time of the fault on the wall clock of the controller.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Optional

from ..analysis.clock import SAME_CLOCK, Offset
from ..analysis.events import Event, fold_repeats
from ..analysis.measures import HEALTH, Budget, collect_measures, collect_write_measures, get_budget
from ..analysis.timeline import ProbeAnalysis, analyse_samples, compute_latency_bins, list_state_segments
from ..analysis.verdict import Evidence, Result, Row, combine_results, judge_probe, judge_unasked
from ..analysis.writes import compare_writes
from ..model import Sample
from ..probe.samples import Recording
from ..probe.spec import ProbeOptions
from .scale import compute_focus_window
from .schema import SCHEMA, SCHEMA_VERSION
from .types import EventResult, NotTried, ProbeResult, Report, Run, Span

BINS = 300
MAX_LISTED_NUMBERS = 12
#: A failover that loses no attempt still delays an answer for longer than this.
_SHORTEST_FAILOVER_US = 500_000
_WRONG_SERVER = (
    "The client was answered all the time, although the serving node was gone. So another machine answers for the VIP, "
    "such as a proxy. Use another client, in the network of the VIP: -e drill_client=HOST"
)


@dataclass(frozen=True)
class Fault:
    """What was broken: kind ("power_off"), target host, and when it began."""

    kind: str
    target: str
    at_ns: int
    """Wall clock of the controller."""
    uncertainty_ns: int = 0
    text: str = ""


@dataclass(frozen=True)
class RunInput:
    """All data that one drill has collected."""

    run_id: str
    title: str
    fault: Fault
    recording: Recording
    client_offset: Offset = SAME_CLOCK
    events: Sequence[Event] = ()
    budgets: Mapping[str, Budget] = field(default_factory=dict)
    cause: str = ""
    notes: Sequence[str] = ()
    error: str = ""
    #: whether the fault has taken away the only node that can answer the probes
    expects_outage: bool = False
    #: why the drill proves nothing if the client notices nothing, or ''
    doubt_without_outage: str = ""
    #: see ``Profile``
    untested: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    unasked: Mapping[str, str] = field(default_factory=dict)
    #: see ``Run``
    failure: str = ""
    not_tried: Optional[NotTried] = None


def create_report(title: str, now_ns: int, about: Optional[Mapping[str, str]] = None) -> Report:
    """Return an empty report."""
    return {
        "schema": SCHEMA,
        "schema_version": SCHEMA_VERSION,
        "title": title,
        "created_ns": now_ns,
        "updated_ns": now_ns,
        "about": dict(about or {}),
        "runs": [],
        "verdict": Result.MEASURED.value,
    }


def add_run(report: Report, run: Run, now_ns: int) -> Report:
    """Return the report with the run added. It replaces a run with the same id, so a repetition counts once."""
    runs = [old for old in report["runs"] if old["id"] != run["id"]]
    runs.append(run)
    verdict = combine_results(Result(item["verdict"]) for item in runs)
    return {**report, "runs": runs, "updated_ns": now_ns, "verdict": verdict.value}


def _has_noticed_nothing(measures: Mapping[str, int]) -> bool:
    return not measures["errors"] and measures["silence_us"] < _SHORTEST_FAILOVER_US


def build_run(drill: RunInput) -> Run:
    """Analyse and judge the samples of one drill, and return them as a run of the report."""
    recording = drill.recording
    header = drill.recording.header
    zero_us = (drill.fault.at_ns + drill.client_offset.ns - int(header["wall_ns"])) // 1000
    probes = []
    rows = []
    shifted_samples = []
    notes = list(drill.notes)
    for index, (spec, samples) in enumerate(zip(recording.probes, recording.samples)):
        interval_us = round(float(spec["interval_ms"]) * 1000)
        shifted = [sample._replace(sent_us=sample.sent_us - zero_us) for sample in samples]
        shifted_samples.append(shifted)
        analysis = analyse_samples(shifted, interval_us, fault_us=0)
        measures = collect_measures(analysis, spec["kind"])
        write_measures, write_notes = _summarize_writes(recording, index)
        notes += [f"{spec['name']}: {note}" for note in write_notes]
        measures.update(write_measures)
        evidence = Evidence(
            measures,
            analysis.sent,
            analysis.ok,
            analysis.recovered,
            interval_us,
            analysis.hidden_us,
            untested=drill.untested.get(spec["name"], {}),
            is_unread="error" in recording.readbacks.get(index, {}),
        )
        rows += judge_probe(spec["name"], evidence, get_budget(drill.budgets, spec["name"], spec["kind"]))
        probes.append(_build_probe_result(spec, shifted, analysis, measures))
    rows += [judge_unasked(name, reason) for name, reason in drill.unasked.items()]
    if drill.error:
        rows.append(Row("cluster", HEALTH.name, None, None, Result.FAIL, drill.error.rstrip(".")))
    has_noticed_nothing = all(_has_noticed_nothing(probe["measures"]) for probe in probes)
    if drill.expects_outage and has_noticed_nothing:
        rows.append(Row("client", HEALTH.name, None, None, Result.FAIL, _WRONG_SERVER))
    if drill.doubt_without_outage and has_noticed_nothing:
        rows.append(Row("client", HEALTH.name, None, None, Result.INCONCLUSIVE, drill.doubt_without_outage))
    footer = recording.footer or {}
    run: Run = {
        "id": drill.run_id,
        "title": drill.title,
        "fault": {
            "kind": drill.fault.kind,
            "target": drill.fault.target,
            "at_ns": drill.fault.at_ns,
            "uncertainty_us": _to_microseconds(drill.fault.uncertainty_ns + drill.client_offset.uncertainty_ns),
            "text": drill.fault.text,
        },
        "client": {
            "host": header["host"],
            "kernel": header["kernel"],
            "python": header["python"],
            "version": header["version"],
        },
        "clock": {
            "client_ahead_us": _to_microseconds(drill.client_offset.ns),
            "uncertainty_us": _to_microseconds(drill.client_offset.uncertainty_ns),
            "stepped_us": _compute_clock_step_us(recording),
        },
        "span": {
            "begin_us": min((probe["begin_us"] for probe in probes), default=0),
            "end_us": max((probe["end_us"] for probe in probes), default=0),
        },
        "ended": footer.get("reason", "killed"),
        "probes": probes,
        "events": [],
        "verdicts": [row.as_dict() for row in rows],
        "verdict": combine_results(row.result for row in rows).value,
        "notes": notes,
        "cause": drill.cause,
    }
    if drill.failure and run["verdict"] == "fail":
        run["failure"] = drill.failure
    if drill.not_tried:
        run["not_tried"] = drill.not_tried
    run["events"] = _list_events(drill, run["span"])
    window = compute_focus_window(run)
    for probe, samples in zip(probes, shifted_samples):
        # With more bins than attempts, some bins would be empty.
        count = max(1, min(BINS, window.us // probe["interval_us"]))
        probe["latency_bins"] = {
            "begin_us": window.begin_us,
            "end_us": window.end_us,
            "max_us": compute_latency_bins(samples, window.begin_us, window.end_us, count),
        }
    return run


def _summarize_writes(recording: Recording, index: int) -> tuple[dict[str, int], list[str]]:
    """Return the measures of the writes of one probe, and notes about them for the report."""
    readback = recording.readbacks.get(index)
    if readback is None:
        return {}, []
    if "error" in readback:
        return {}, [f"the writes could not be read back: {readback['error']}"]
    writes = compare_writes(recording.samples[index], readback["numbers"])
    write_notes = [f"{writes.acknowledged} writes were acknowledged, {len(writes.lost)} of them are lost"]
    if writes.protected is not None:
        write_notes.append(
            f"{writes.protected} of them were protected by a copy, {len(writes.lost_protected)} of those are lost"
        )
    for label, numbers in (("lost", writes.lost), ("twice", writes.duplicates), ("never written here", writes.foreign)):
        if numbers:
            suffix = f" and {len(numbers) - MAX_LISTED_NUMBERS} more" if len(numbers) > MAX_LISTED_NUMBERS else ""
            write_notes.append(f"{label}: {', '.join(str(number) for number in numbers[:MAX_LISTED_NUMBERS])}{suffix}")
    return collect_write_measures(writes), write_notes


def _build_probe_result(
    spec: ProbeOptions, samples: Sequence[Sample], analysis: ProbeAnalysis, measures: Mapping[str, int]
) -> ProbeResult:
    return {
        "name": spec["name"],
        "kind": spec["kind"],
        "target": spec["target"],
        "port": spec.get("port"),
        "interval_us": analysis.interval_us,
        "timeout_us": round(float(spec["timeout_ms"]) * 1000),
        "begin_us": analysis.begin_us,
        "end_us": analysis.end_us,
        "sent": analysis.sent,
        "ok": analysis.ok,
        "availability": round(analysis.availability, 6),
        "outcomes": dict(analysis.outcomes),
        "measures": dict(measures),
        "latency_us": dict(analysis.latency),
        "lateness_us": dict(analysis.lateness),
        "outages": [
            {
                "begin_us": outage.begin_us,
                "end_us": outage.end_us,
                "us": outage.us,
                "at_least_us": outage.at_least_us,
                "at_most_us": outage.at_most_us,
                "blind_us": outage.blind_us,
                "lost": outage.lost,
                "outcomes": dict(outage.outcomes),
                "recovered": outage.recovered,
                "answered_before": outage.answered_before,
            }
            for outage in analysis.outages
        ],
        "blind": [(span.begin_us, span.end_us) for span in analysis.blind],
        "holdings": [
            {"who": period.holder, "begin_us": period.begin_us, "end_us": period.end_us, "answers": period.answers}
            for period in analysis.holder_periods
        ],
        "segments": list_state_segments(samples, analysis.interval_us, analysis.blind),
        "latency_bins": {"begin_us": 0, "end_us": 0, "max_us": []},
    }


def _list_events(drill: RunInput, span: Span) -> list[EventResult]:
    """Return the events of the drill, and those that the nodes logged while the probes ran. Times count from the
    fault.
    """
    before = []
    after = []
    for event in drill.events:
        at_us = _to_microseconds(event.at_ns - drill.fault.at_ns)
        if span["begin_us"] <= at_us < 0:
            before.append(event)
        elif 0 <= at_us <= span["end_us"] or event.source == "drill":
            after.append(event)
    return [
        {
            "at_us": _to_microseconds(event.at_ns - drill.fault.at_ns),
            "node": event.node,
            "kind": event.kind,
            "reason": event.reason,
            "text": event.text,
            "uncertainty_us": _to_microseconds(event.uncertainty_ns),
            "source": event.source,
            "facts": dict(event.facts),
            "count": event.count,
            "repeats_us": _to_microseconds(event.repeats_ns),
        }
        for event in (*fold_repeats(before), *fold_repeats(after))
    ]


def _compute_clock_step_us(recording: Recording) -> int:
    """Return how far the wall clock of the client moved against its monotonic clock during the run."""
    pairs = [*recording.clocks, *([recording.footer] if recording.footer else [])]
    drifts = [int(pair["wall_ns"]) // 1000 - recording.to_wall_ns(int(pair["mono_us"])) // 1000 for pair in pairs]
    return max(drifts, key=abs, default=0)


def _to_microseconds(value_ns: int) -> int:
    return round(value_ns / 1000)
