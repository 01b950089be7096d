# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks all clusters of this node, and writes the result. Needs root."""

from __future__ import annotations

import functools
import os
import time
from collections.abc import Mapping
from typing import NamedTuple

from ..host.files import write_atomically
from ..host.process import HostError
from . import layout
from .drills import read_drills
from .metrics import format_metrics
from .reading import check_cluster, is_changing
from .result import ClusterResult, Result, build_unknown, choose_worst, format_result
from .settings import Settings, get_metrics_path, get_system, list_names, read_settings
from .workers import run_limited

_NO_CLUSTER = f"{layout.SETTINGS_DIR} names no cluster. Run the playbook of your system"
_TOO_SLOW = (
    f"reading this node has not ended within {layout.TIME_LIMIT_S} s. Look for a daemon or a file system that hangs"
)


class Check(NamedTuple):
    """One run."""

    result: Result
    #: the path of each file for node_exporter -> its cluster
    metrics: Mapping[str, ClusterResult]


def check_node() -> Check:
    """Return what all clusters say. One that cannot be read does not hide the others. Raises OSError."""
    clusters: dict[str, ClusterResult] = {}
    readable: dict[str, Settings] = {}
    for name in list_names():
        try:
            readable[name] = read_settings(name)
        except (HostError, OSError) as error:
            clusters[name] = _describe_unknown(get_system(name), name, os.uname().nodename, [], str(error))
    jobs = {name: functools.partial(_check_cluster, settings) for name, settings in readable.items()}
    answers = run_limited(jobs, layout.TIME_LIMIT_S)
    metrics = {}
    for name, settings in readable.items():
        clusters[name] = answers.get(name) or _describe_unread(settings, _TOO_SLOW)
        if path := get_metrics_path(name, settings):
            metrics[path] = clusters[name]
    if not clusters:
        return Check(build_unknown(time.time(), _NO_CLUSTER), {})
    status = choose_worst(cluster["status"] for cluster in clusters.values())
    return Check(Result(time=int(time.time()), status=status, error="", clusters=list(clusters.values())), metrics)


def _check_cluster(settings: Settings) -> ClusterResult:
    unread = _describe_unread(settings, "")
    try:
        judgement = check_cluster(settings)
    except HostError as error:
        return {**unread, "error": str(error)}
    return {
        **unread,
        "status": judgement.status,
        "verdict": judgement.verdict,
        "error": judgement.error,
        "is_changing": unread["is_changing"] or is_changing(),
    }


def _describe_unread(settings: Settings, error: str) -> ClusterResult:
    return _describe_unknown(settings["system"], settings["cluster"], settings["node"], settings["members"], error)


def _describe_unknown(system: str, cluster: str, node: str, members: list[str], error: str) -> ClusterResult:
    try:
        drills = read_drills(system)
    except OSError:
        drills = None
    return ClusterResult(
        system=system,
        cluster=cluster,
        node=node,
        members=members,
        status="unknown",
        is_changing=is_changing(),
        verdict=None,
        error=error,
        drills=drills,
    )


def write_check(check: Check) -> list[str]:
    """Write the result and the metrics, each in one step. Return an error for each file that could not be written."""
    files = {path: format_metrics(cluster, check.result["time"]) for path, cluster in check.metrics.items()}
    errors = []
    for path, text in {layout.RESULT: format_result(check.result), **files}.items():
        try:
            write_atomically(path, text.encode(errors="replace"))
        except OSError as error:
            errors.append(f"cannot write {path}: {error.strerror or error}. Check that directory, and its free space")
    return errors
