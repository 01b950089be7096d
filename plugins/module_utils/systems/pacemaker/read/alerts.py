# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads from Pacemaker's log which alerts have failed at their last run. To try one would send a false alarm."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from xml.etree.ElementTree import Element

from ....host.paths import open_regular_file
from ....host.process import read_environment
from ..config.cib.elements import get_id
from ..config.facts import AgentReport
from ..config.layout import DEFAULT_LOG_PATH
from ..types import State

_TAIL_BYTES = 8 * 2**20
_LINE = re.compile(r"(?m)^\w+ +\d+ (\d\d):(\d\d):(\d\d)\S* \S+ +pacemaker-execd\b(.*)")


@dataclass
class _Event:
    """Alerts that were started together. The log has the name of each start, but only the process of a failure."""

    second: int
    started: list[str] = field(default_factory=list)
    #: the process or '', and how it has failed
    failures: list[tuple[str, str]] = field(default_factory=list)


def read_alerts(state: State, cib: Element) -> list[AgentReport]:
    """Return the alerts that have failed on this node, or that cannot be judged."""
    paths = {get_id(alert): alert.get("path", "") for alert in cib.findall("configuration/alerts/alert")}
    if not paths:
        return []
    log_path = read_environment(state["pid"]).get("PCMK_logfile") or DEFAULT_LOG_PATH
    try:
        with open_regular_file(log_path) as file:
            file.seek(max(0, os.fstat(file.fileno()).st_size - _TAIL_BYTES))
            log = file.read(_TAIL_BYTES).decode(errors="replace")
    except OSError:
        text = f"whether the alerts work, because the log {log_path} cannot be read"
        return [AgentReport(name="", text=text, remedy="", is_holder=False, is_unknown=True)]
    remedy = f"Try it as that user, and see {log_path}. This warning ends when the alert has worked"
    return [
        AgentReport(name=name, text=text, remedy=remedy, is_holder=False, is_unknown=False)
        for name, text in find_failures(log, paths, state["layout"]["user"])
    ]


def find_failures(log: str, paths: Mapping[str, str], user: str) -> Iterator[tuple[str, str]]:
    """Yield the name and a sentence for each alert whose last run has failed. Its output may have secrets."""
    events, names = _parse_log(log)
    for name, path in paths.items():
        event = events.get(name, _Event(0))
        errors = [(pid, error) for pid, error in event.failures if names.get(pid, name) == name]
        if not errors:
            continue
        pid, error = max(errors, key=lambda failure: failure[0] in names)
        named = {names.get(process) for process, _error in event.failures}
        others = [other for other in event.started if other not in (name, *named)]
        is_certain = pid in names or len(errors) > len(others)
        doubt = "" if is_certain else f", or {' or '.join(sorted(set(others)))} at the same time,"
        yield name, f"the alert {name} ({path}){doubt} has failed as the user {user}: {error}"


def _parse_log(log: str) -> tuple[dict[str, _Event], dict[str, str]]:
    """Return alert -> its last event, and process -> its alert if that has printed an error or timed out."""
    events: dict[str, _Event] = {}
    names = {}
    event = _Event(0)
    timed_out = ""
    for hours, minutes, seconds, message in _LINE.findall(log):
        second = 3600 * int(hours) + 60 * int(minutes) + int(seconds)
        if match := re.search(r"Executing alert ([\w.-]+) ", message):
            if abs(second - event.second) > 1:
                event = _Event(second)
            event.second = second
            event.started.append(match[1])
            events[match[1]] = event
        elif match := re.search(r": (?:Alert agent )?([\w.-]+)\[(\d+)\] (timed out)?", message):
            names[match[2]] = match[1]
            timed_out = match[2] if match[3] else timed_out
        elif match := re.search(r"Alert \[(\d+)\] completed but exited with status (\d+)", message):
            event.failures.append((match[1], f"exit code {match[2]}"))
        elif "Could not send alert: Timed" in message:
            events.get(names.get(timed_out, ""), event).failures.append((timed_out, "it has timed out"))
        elif "Could not send alert" in message:
            event.failures.append(("", "it was not started, or was killed"))
    return events, names
