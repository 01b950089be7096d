# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Formats the values of a report, in the same way for text, Markdown and HTML."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from typing import Optional

from ..analysis.measures import MEASURES
from ..probe.spec import ADDRESS_KINDS, CLOSED_PORT
from .types import PLAYBOOK, EventResult, NotTried, ProbeResult, Report, Run

VERDICT_LABELS: Mapping[str, str] = {
    "pass": "within budget",
    "fail": "failed",
    "inconclusive": "inconclusive",
    "untested": "not tested",
    "measured": "measured",
}


def format_verdict(result: str) -> str:
    """Return the verdict in upper case, for tables."""
    return "NOT TESTED" if result == "untested" else result.upper()


def format_time(at_ns: int) -> str:
    """Return nanoseconds since 1970 as a date and time in UTC."""
    return time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(at_ns // 10**9))


def format_in_seconds(value_us: int) -> str:
    """Return an outage or a time since the fault. A column has one unit, so this is seconds at any size."""
    return f"{value_us / 10**6:.3f} s".replace("-", "\N{MINUS SIGN}")


def format_in_milliseconds(value_us: int) -> str:
    """Return a latency or an interval, in milliseconds at any size."""
    return f"{value_us / 1000:.1f} ms"


def format_measure(measure: str, value: Optional[int]) -> str:
    """Return a measure's value, or a dash where there is none."""
    if value is None:
        return "–"
    return format_in_seconds(value) if MEASURES[measure].is_duration else MEASURES[measure].format_value(value)


def format_probe_target(probe: ProbeResult) -> str:
    """Return the target of a probe, with its port if it has one."""
    host = f"[{probe['target']}]" if ":" in probe["target"] and probe["port"] else probe["target"]
    return f"{host}:{probe['port']}" if probe["port"] else str(host)


def describe_outages(probe: ProbeResult) -> str:
    """Return the total outage of a probe, the number of its parts, and the lost attempts, as text."""
    outages = probe["outages"]
    if not probe["sent"]:
        return "not one attempt was made"
    if not outages:
        return f"no attempt lost of {probe['sent']}"
    parts = [format_in_seconds(probe["measures"]["outage_us"])]
    if len(outages) > 1:
        longest = format_in_seconds(probe["measures"]["longest_outage_us"])
        parts.append(f"in {len(outages)} pieces, the longest {longest}")
    parts.append(f"{probe['measures']['errors']} of {probe['sent']} attempts lost")
    return ", ".join(parts)


def format_seconds(milliseconds: float) -> str:
    """Return a duration for a sentence: 150 ms, 4.7 s, 5 s."""
    return f"{milliseconds:.0f} ms" if round(milliseconds) < 1000 else f"{round(milliseconds / 1000, 1):g} s"


def find_longest_outage_us(run: Run) -> int:
    """Return the outage of the probe that has lost most."""
    return max((probe["measures"]["outage_us"] for probe in run["probes"]), default=0)


def format_probe_name(run: Run, name: str) -> str:
    """Return the name of a probe for a table. One that the kernel answers says nothing about the service."""
    is_address = any(probe["name"] == name and _asks_address(probe) for probe in run["probes"])
    return f"{name} (address only)" if is_address else name


def explain_outage(run: Run) -> str:
    """Return the outage with its cause, such as ``4.7 s: heartbeat_deadtime is 5 s``."""
    if run["probes"] and all(map(_asks_address, run["probes"])):
        return f"address only: {_explain_longest_outage(run)}"
    if any(row["measure"] == "outage_us" and row["result"] == "untested" for row in run["verdicts"]):
        return f"{', '.join(probe['name'] for probe in run['probes'])} only: {_explain_longest_outage(run)}"
    return _explain_longest_outage(run)


def _asks_address(probe: ProbeResult) -> bool:
    return probe["kind"] in ADDRESS_KINDS or (probe["kind"], probe["port"]) == ("tcp", CLOSED_PORT)


def _explain_longest_outage(run: Run) -> str:
    outage_us = find_longest_outage_us(run)
    if not outage_us:
        return "no outage"
    if not all(outage["recovered"] for probe in run["probes"] for outage in probe["outages"]):
        cause = run.get("failure", "The events in the report may show why")
        return f"{format_seconds(outage_us / 1000)}, and the cluster has not ended the outage. {cause}"
    if "failure" in run:
        return f"{format_seconds(outage_us / 1000)}. {run['failure']}"
    is_breached = any(row["measure"] == "outage_us" and row["result"] == "fail" for row in run["verdicts"])
    if is_breached and run.get("cause"):
        advice = "The events in the report show what took the time"
        return f"{format_seconds(outage_us / 1000)}, more than expected ({run['cause']}). {advice}"
    return ": ".join(filter(None, [format_seconds(outage_us / 1000), run.get("cause")]))


def format_headline(report: Report) -> str:
    """Return the whole report in one sentence."""
    steps = report.get("steps")
    if not steps:
        return _summarize_runs(report)
    if "change" in report and report["change"]["is_taken_back"]:
        return "The rehearsal has failed: the change did harm, and was taken back"
    if failed := [step["title"] for step in steps if step["verdict"] == "fail"]:
        return f"The rehearsal has failed: {', '.join(failed)}"
    drills = [run for run in report["runs"] if not is_playbook(run)]
    parts = [_summarize_watch(report)] if "change" in report else []
    parts.append(_summarize_runs({**report, "runs": drills}) if drills else "no drill was played")
    return f"The rehearsal has passed: {'; '.join(parts)}"


def is_playbook(run: Run) -> bool:
    """Return whether a client has watched a playbook in this run, and no fault."""
    return run["fault"]["kind"] == PLAYBOOK


def _summarize_watch(report: Report) -> str:
    outages_us = [find_longest_outage_us(run) for run in report["runs"] if is_playbook(run)]
    if not outages_us:
        return "no client has watched the change"
    if not any(outages_us):
        return "clients saw no outage"
    return f"clients saw an outage of {format_seconds(max(outages_us) / 1000)}, within budget"


def _summarize_runs(report: Report) -> str:
    runs = report["runs"]
    count = f"{len(runs)} drill{'s' if len(runs) != 1 else ''}"
    failed = sum(run["verdict"] == "fail" for run in runs)
    inconclusive = sum(run["verdict"] == "inconclusive" for run in runs)
    untested = {
        f"the outage of {row['probe']}" if row["measure"] == "outage_us" else MEASURES[row["measure"]].label
        for run in runs
        for row in run["verdicts"]
        if row["result"] == "untested"
    }
    gaps = f"; not tested: {', '.join(sorted(untested))}" if untested else ""
    if failed:
        return f"{failed} of {count} failed{gaps}"
    if inconclusive:
        return f"{inconclusive} of {count} could not be judged{gaps}"
    if untested:
        return f"{count}, no measured outage over its budget{gaps}"
    if report["verdict"] == "pass":
        return f"{count}, {'all' if len(runs) != 1 else 'it stayed'} within budget"
    return f"{count}, measured without budgets"


def list_not_tried(report: Report) -> list[str]:
    """Return sentences about what no drill of a report has tried."""
    return describe_not_tried([run["not_tried"] for run in report["runs"] if "not_tried" in run])


def describe_not_tried(drills: Sequence[NotTried]) -> list[str]:
    """Return sentences about what all these drills of a cluster have left out. The newest reason counts."""
    checks: list[str] = []
    clusters_by_faults: dict[str, list[str]] = {}
    for cluster, newest in {drill["cluster"]: drill for drill in drills}.items():
        own = [drill for drill in drills if drill["cluster"] == cluster]
        checks += [text for key, text in newest["checks"].items() if all(key in drill["checks"] for drill in own)]
        faults = [fault for fault in newest["faults"] if all(fault in drill["faults"] for drill in own)]
        clusters_by_faults.setdefault(", ".join(faults), []).append(cluster)
    sentences = list(dict.fromkeys(checks))
    for names, clusters in clusters_by_faults.items():
        place = f" of {'; '.join(clusters)}" if len(clusters_by_faults) > 1 else ""
        sentences += [f"The series{place} leaves out {names}."] if names else []
    return sentences


def sort_runs(report: Report) -> list[Run]:
    """Return the failed runs, then those that could not be judged, then the others. Each in the order of play."""
    return sorted(report["runs"], key=lambda run: (run["verdict"] != "fail", run["verdict"] != "inconclusive"))


def format_event_title(event: EventResult) -> str:
    """Return what has happened."""
    if event["source"] == "drill":
        return f"The drill {event['text']}" if event["text"] else f"The fault {event['kind']} begins"
    return event["reason"] or event["text"]


def describe_repeats(event: EventResult) -> str:
    """Return how often and until when an event came, or '' for a single one."""
    if event.get("count", 1) == 1:
        return ""
    return f"{event['count']} times, until {format_in_seconds(event['at_us'] + event['repeats_us'])}"
