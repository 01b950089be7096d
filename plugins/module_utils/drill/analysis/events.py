# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the logs of the nodes into events on the clock of the controller.

``FORMATS`` split a log into lines with times. See systemd's "Journal JSON Format" and systemd.journal-fields(7).
``LINE_PARSERS`` return the event in a line, or None. ``titles.py`` knows how each system logs.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, Optional

from ...host.secret_lines import mask_after_keywords
from .clock import Offset
from .titles import find_title

_PLAIN = re.compile(r"\s*(\d{9,10})(?:\.(\d{1,9}))?\s+(.*)")
_PAIR = re.compile(r"""(?:^|\s)([A-Za-z_][A-Za-z0-9_.-]*)=("(?:[^"\\]|\\.)*"|\S*)""")
_MAX_LINE_LENGTH = 2000
#: the id of a session of Tomcat, and the query of a URL
_SECRET = re.compile(r"\b[0-9A-F]{32,}\b|(?i:(?<=jsessionid=))[\w.-]+|(?<=[\w/]\?)[^\s\"=]+=[^\s\"]*")
#: Two equal lines may be a change and its way back, so they keep their places.
_FEWEST_FOLDED = 3


@dataclass(frozen=True)
class LogLine:
    """A line of a node's log with its time on that node's clock, nanoseconds."""

    at_ns: int
    node: str
    text: str
    #: who has written it, if the log says so
    program: str = ""


@dataclass(frozen=True)
class Event:
    """Something that happened at one instant, wall clock of the drill's controller."""

    at_ns: int
    node: str
    kind: str
    """The code of the event, such as "peer-dead" or "power_off". Without a code, the program that has logged it."""
    reason: str = ""
    """What has happened: the title of the event."""
    text: str = ""
    """The line of the log, without secrets."""
    uncertainty_ns: int = 0
    source: str = "cluster"
    """"cluster": decided there; "drill": done by the drill itself."""
    facts: Mapping[str, str] = field(default_factory=dict)
    count: int = 1
    repeats_ns: int = 0
    """From the first of ``count`` equal events to the last."""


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
            lines.append(LogLine(at_us * 1000, node, message, _get_program(entry)))
    # Two queries may have found the same entry.
    return list(dict.fromkeys(lines))


def _get_program(entry: Mapping[str, Any]) -> str:
    # Only the unit tells the instances on one node apart.
    unit = _decode_message(entry.get("_SYSTEMD_UNIT"))
    return unit.removesuffix(".service") if "@" in unit else _decode_message(entry.get("SYSLOG_IDENTIFIER"))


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

    code: str
    reason: str
    facts: Mapping[str, str]
    program: str = ""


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
    message = facts.pop("why", "") or ": ".join(filter(None, [kind, facts.pop("reason", "")]))
    return ParsedLine(kind, message, facts)


def parse_any_line(text: str) -> Optional[ParsedLine]:
    """Parse a line of any program. Return None as ``find_title`` does."""
    if text.startswith("event="):
        return parse_key_value_line(text)
    title = find_title(text)
    return ParsedLine("", title.text, {}, title.program) if title else None


LINE_PARSERS: Mapping[str, Callable[[str], Optional[ParsedLine]]] = {
    "key-value": parse_key_value_line,
    "any": parse_any_line,
}


def extract_events(lines: Iterable[LogLine], parser_name: str, offsets: Mapping[str, Offset]) -> list[Event]:
    """Return the events in log lines, sorted, on the controller's clock. Raises KeyError for an unknown parser.

    A node without a known offset gets offset 0, with an uncertainty of one second.
    """
    parse_line = LINE_PARSERS[parser_name]
    unknown = Offset(0, 1_000_000_000)
    events = []
    for line in lines:
        text = _SECRET.sub("***", mask_after_keywords(line.text[:_MAX_LINE_LENGTH]))
        parsed = parse_line(text)
        if parsed is not None:
            offset = offsets.get(line.node, unknown)
            events.append(
                Event(
                    at_ns=offset.to_local(line.at_ns),
                    node=line.node,
                    kind=parsed.code or line.program or parsed.program,
                    reason=parsed.reason,
                    text=text,
                    uncertainty_ns=offset.uncertainty_ns,
                    facts=parsed.facts,
                )
            )
    return sorted(events, key=lambda event: event.at_ns)


def fold_repeats(events: Iterable[Event]) -> list[Event]:
    """Return sorted events. What a program has logged again and again becomes one event, at its first time."""
    groups: dict[tuple[str, str, str], list[Event]] = {}
    for event in sorted(events, key=lambda event: event.at_ns):
        groups.setdefault((event.node, event.kind, event.reason), []).append(event)
    folded = []
    for group in groups.values():
        if len(group) < _FEWEST_FOLDED:
            folded += group
        else:
            folded.append(replace(group[0], count=len(group), repeats_ns=group[-1].at_ns - group[0].at_ns))
    return sorted(folded, key=lambda event: event.at_ns)
