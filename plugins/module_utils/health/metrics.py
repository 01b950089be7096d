# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of one cluster in the text format of Prometheus."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .drills import Drills
from .result import EXIT_CODES, ClusterResult, Verdict

#: All are gauges, and have the labels system, cluster and node. node_exporter wants the same text in all files.
HELP = {
    "steadfast_health_timestamp_seconds": "When the node was read.",
    "steadfast_health_status": "0 ok, 1 warning, 2 critical, 3 unknown.",
    "steadfast_member": "Each host that the inventory has in the cluster.",
    "steadfast_change_running": "Whether a run or a drill has a lock on the node.",
    "steadfast_serves": "Whether the node serves clients.",
    "steadfast_ready": "Whether the node serves, or could take over.",
    "steadfast_drained": "Whether the node is drained.",
    "steadfast_unfinished_change": "Whether a run has ended before the last check of its change.",
    "steadfast_service_serves": "Whether the node serves this service.",
    "steadfast_service_ready": "Whether the node serves this service, or could take it over.",
    "steadfast_service_held": "Whether the node has what only one node may have: a VIP, or the role of the master.",
    "steadfast_service_needs_standby": "Whether two nodes have to be ready for this service.",
    "steadfast_findings": "The number of findings that are not accepted, by rule and level.",
    "steadfast_no_standby": "Each rule by which the node knows that a certain node must not fail.",
    "steadfast_drill_record_timestamp_seconds": "Since when drills are recorded.",
    "steadfast_drill_timestamp_seconds": "When the last series of drills ended. 0 if there was none.",
    "steadfast_drill_passed": "Whether the last series of drills passed.",
    "steadfast_drill_passed_timestamp_seconds": "When a series of drills last passed. 0 if none has.",
}


class _Sample(NamedTuple):
    name: str
    value: int
    labels: Mapping[str, str] = {}


def format_metrics(cluster: ClusterResult, time: int) -> str:
    """Return the file for the textfile collector. What is not known has no sample."""
    common = {"system": cluster["system"], "cluster": cluster["cluster"], "node": cluster["node"]}
    lines: dict[str, list[str]] = {}
    for name, value, labels in _list_samples(cluster, time):
        pairs = ",".join(f'{key}="{_escape(text)}"' for key, text in {**common, **labels}.items())
        lines.setdefault(name, [f"# HELP {name} {HELP[name]}\n", f"# TYPE {name} gauge\n"])
        lines[name].append(f"{name}{{{pairs}}} {value:d}\n")
    return "".join(line for family in lines.values() for line in family)


def _escape(text: str) -> str:
    return text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")


def _list_samples(cluster: ClusterResult, time: int) -> Iterator[_Sample]:
    yield _Sample("steadfast_health_timestamp_seconds", time)
    yield _Sample("steadfast_health_status", EXIT_CODES[cluster["status"]])
    yield _Sample("steadfast_change_running", cluster["is_changing"])
    for member in cluster["members"]:
        yield _Sample("steadfast_member", 1, {"member": member})
    if cluster["verdict"]:
        yield from _list_verdict(cluster["verdict"])
    if cluster["drills"]:
        yield from _list_drills(cluster["drills"])


def _list_verdict(verdict: Verdict) -> Iterator[_Sample]:
    yield _Sample("steadfast_serves", verdict["serves"])
    yield _Sample("steadfast_ready", verdict["is_ready"])
    yield _Sample("steadfast_drained", verdict["is_drained"])
    yield _Sample("steadfast_unfinished_change", verdict["has_unfinished_change"])
    for service in verdict["services"]:
        labels = {"service": service["name"]}
        yield _Sample("steadfast_service_serves", service["serves"], labels)
        yield _Sample("steadfast_service_ready", service["is_ready"], labels)
        yield _Sample("steadfast_service_needs_standby", service["needs_standby"], labels)
        if service["is_held"] is not None:
            yield _Sample("steadfast_service_held", service["is_held"], labels)
    findings = verdict["findings"]
    rules = {
        entry["rule"]: {"rule": entry["rule"], "title": entry["title"], "remedy": entry["remedy"]} for entry in findings
    }
    for (rule, level), count in Counter((finding["rule"], finding["level"]) for finding in findings).items():
        yield _Sample("steadfast_findings", count, {**rules[rule], "level": level})
    for rule in dict.fromkeys(finding["rule"] for finding in findings if finding["means_no_standby"]):
        yield _Sample("steadfast_no_standby", 1, rules[rule])


def _list_drills(drills: Drills) -> Iterator[_Sample]:
    yield _Sample("steadfast_drill_record_timestamp_seconds", drills["since"])
    yield _Sample("steadfast_drill_timestamp_seconds", drills["last_at"])
    yield _Sample("steadfast_drill_passed_timestamp_seconds", drills["last_passed_at"])
    if drills["last_at"]:
        yield _Sample("steadfast_drill_passed", drills["last_at"] == drills["last_passed_at"])
