# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the logs of the nodes into events on the clock of the controller.

``FORMATS`` split a log into lines with times. See systemd's "Journal JSON Format" and systemd.journal-fields(7).
``LINE_PARSERS`` return the event in a line, or None. A system that logs differently needs one function and one row
there.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional

from .clock import Offset

_PLAIN = re.compile(r"\s*(\d{9,10})(?:\.(\d{1,9}))?\s+(.*)")
_PAIR = re.compile(r"""(?:^|\s)([A-Za-z_][A-Za-z0-9_.-]*)=("(?:[^"\\]|\\.)*"|\S*)""")
#: A log line of Elasticsearch, and the shortened name of the logger for failed requests
_LOG4J = re.compile(r"\[[^\]]+\]\[(?P<level>[A-Z]+) *\]\[(?P<logger>[^\]]*?) *\] (?:\[[^\]]*\] ?)?(?P<message>\S.*)")
_FAILED_REQUEST_LOGGER = "r.suppressed"
#: A log line of Pacemaker or of its agents. The daemons begin a line with a space.
_LEVEL = re.compile(
    r"\s*(?P<level>emerg|alert|crit|error|warning|notice|info): (?P<message>\S.*)", re.IGNORECASE | re.DOTALL
)
#: A log line of Tomcat, and the logger that lists versions at each start
_JULI = re.compile(r"(?P<level>[A-Z]+) \[(?:[\w.$]*\.)?(?P<logger>[\w$]+)\] (?P<message>\S.*)")
_VERSION_LOGGER = "VersionLoggerListener"
#: What Redis puts before a message: process, role, time and level
_REDIS_PREFIX = re.compile(r"\d+:[MSCX] \d+ \w+ \d+ [\d:.]+ [-.*#] ")
_CAUSE = re.compile(r"(?:Caused by: )?[\w.$]+\.\w*(?:Exception|Error)\b")


@dataclass(frozen=True)
class LogLine:
    """A line of a node's log with its time on that node's clock, nanoseconds."""

    at_ns: int
    node: str
    text: str


@dataclass(frozen=True)
class Event:
    """Something that happened at one instant, wall clock of the drill's controller."""

    at_ns: int
    node: str
    kind: str
    """One word or two, as the source calls it: "takeover", "peer_dead", "fault"."""
    reason: str = ""
    text: str = ""
    """The whole line of the log."""
    uncertainty_ns: int = 0
    source: str = "cluster"
    """"cluster": decided there; "drill": done by the drill itself."""
    facts: Mapping[str, str] = field(default_factory=dict)


def _decode_message(raw: Any) -> str:
    # Messages that are not UTF-8 are exported as an array of byte values.
    if isinstance(raw, list):
        return bytes(raw).decode("utf-8", "replace")
    return str(raw) if raw is not None else ""


def _get_time_us(entry: Mapping[str, Any]) -> Optional[int]:
    # The time of the sender is more exact than the time at which the journal got the message.
    for key in ("_SOURCE_REALTIME_TIMESTAMP", "__REALTIME_TIMESTAMP"):
        value = entry.get(key)
        if isinstance(value, str) and value.isdigit():
            return int(value)
    return None


def parse_journal(text: str, node: str) -> list[LogLine]:
    """Parse the output of ``journalctl -o json``. Skip entries without a time or a message."""
    lines = []
    for line in text.splitlines():
        try:
            entry = json.loads(line)
        except ValueError:
            continue
        if not isinstance(entry, dict):
            continue
        at_us = _get_time_us(entry)
        message = _decode_message(entry.get("MESSAGE"))
        if at_us is not None and message:
            lines.append(LogLine(at_us * 1000, node, message))
    return lines


def parse_plain_log(text: str, node: str) -> list[LogLine]:
    """Parse lines ``EPOCH_SECONDS[.FRACTION] text``, as ``journalctl -o short-unix`` or awk prints them."""
    lines = []
    for line in text.splitlines():
        match = _PLAIN.match(line)
        if match:
            seconds, fraction, rest = match.groups()
            lines.append(LogLine(int(seconds) * 10**9 + int((fraction or "0").ljust(9, "0")), node, rest))
    return lines


FORMATS: Mapping[str, Callable[[str, str], list[LogLine]]] = {"journal": parse_journal, "plain": parse_plain_log}
"""Collector formats by name; a system with another log adds its reader here."""


class ParsedLine(NamedTuple):
    """The event in a log line, without time and node."""

    kind: str
    reason: str
    facts: Mapping[str, str]


def parse_key_values(text: str) -> dict[str, str]:
    """Return the ``key=value`` and ``key="quoted value"`` pairs of a line, in order; the first of a key wins."""
    pairs: dict[str, str] = {}
    for key, value in _PAIR.findall(text):
        pairs.setdefault(key, _unquote(value))
    return pairs


def _unquote(value: str) -> str:
    if len(value) >= 2 and value.startswith('"') and value.endswith('"'):
        return re.sub(r"\\(.)", r"\1", value[1:-1])
    return value


def parse_key_value_line(text: str) -> Optional[ParsedLine]:
    """Parse ``event=takeover reason=peer-silent …``. Return None for a line without ``event=``."""
    facts = parse_key_values(text)
    kind = facts.pop("event", "")
    if not kind:
        return None
    # Prefer the message in "why". The reason code then stays in the facts.
    message = facts.pop("why", "")
    return ParsedLine(kind, message or facts.pop("reason", ""), facts)


def parse_any_line(text: str) -> Optional[ParsedLine]:
    """Return an event that is named by the first words of a line. Return None for an indented or empty line."""
    prefix = _REDIS_PREFIX.match(text)
    message = text[prefix.end() :] if prefix else ""
    words = [] if text[:1].isspace() else (message or text).split()
    return ParsedLine(" ".join(words[:4])[:40], message, {}) if words else None


def parse_log4j_line(text: str) -> Optional[ParsedLine]:
    """Parse ``[time][LEVEL][logger] [node] message``. The first words of the message name the event.

    Return None for stack traces, and for failed requests of clients.
    """
    match = _LOG4J.match(text)
    if not match or match["logger"] == _FAILED_REQUEST_LOGGER:
        return None
    return ParsedLine(
        " ".join(match["message"].split()[:4])[:40],
        match["message"],
        {"level": match["level"], "logger": match["logger"]},
    )


def parse_level_line(text: str) -> Optional[ParsedLine]:
    """Parse ``notice: message``, or a line without a level. The first words of the message name the event."""
    match = _LEVEL.match(text)
    if not match:
        return parse_any_line(text)
    return ParsedLine(" ".join(match["message"].split()[:4])[:40], "", {"level": match["level"].lower()})


def parse_juli_line(text: str) -> Optional[ParsedLine]:
    """Parse Tomcat's ``LEVEL [logger] message``, or a line of systemd. The first words name the event.

    Return None for stack traces, and for the versions that Tomcat lists when it starts.
    """
    match = _JULI.match(text)
    if not match:
        return None if _CAUSE.match(text) else parse_any_line(text)
    if match["logger"] == _VERSION_LOGGER:
        return None
    facts = {"level": match["level"], "logger": match["logger"]}
    return ParsedLine(" ".join(match["message"].split()[:4])[:40], match["message"], facts)


LINE_PARSERS: Mapping[str, Callable[[str], Optional[ParsedLine]]] = {
    "key-value": parse_key_value_line,
    "any": parse_any_line,
    "log4j": parse_log4j_line,
    "level": parse_level_line,
    "juli": parse_juli_line,
}


def extract_events(lines: Iterable[LogLine], parser_name: str, offsets: Mapping[str, Offset]) -> list[Event]:
    """Return the events in log lines, sorted, on the controller's clock. Raises KeyError for an unknown parser.

    A node without a known offset gets offset 0, with an uncertainty of one second.
    """
    parse_line = LINE_PARSERS[parser_name]
    unknown = Offset(0, 1_000_000_000)
    events = []
    for line in lines:
        parsed = parse_line(line.text)
        if parsed is not None:
            offset = offsets.get(line.node, unknown)
            events.append(
                Event(
                    at_ns=offset.to_local(line.at_ns),
                    node=line.node,
                    kind=parsed.kind,
                    reason=parsed.reason,
                    text=line.text,
                    uncertainty_ns=offset.uncertainty_ns,
                    facts=parsed.facts,
                )
            )
    return sorted(events, key=lambda event: event.at_ns)
