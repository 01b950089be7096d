# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The values of ha.cf as they were parsed, before the rules between directives are checked."""

from __future__ import annotations

from dataclasses import dataclass, field

from .model import CloudCommand, FenceDevice, HealthCheck, Medium, PingNode, Respawn, Serial
from .text import Word


@dataclass(frozen=True)
class ParsedValue:
    """A valid value, and the word in the file that it comes from."""

    value: object
    word: Word


@dataclass
class Draft:
    """The parser adds each line of ha.cf to this."""

    #: the port that a medium parsed now would use
    udpport: int
    nodes: dict[str, Word] = field(default_factory=dict)
    #: option -> the value that counts (the last one)
    values: dict[str, ParsedValue] = field(default_factory=dict)
    #: options of which a value was rejected; rules between directives leave them out
    invalid_options: set[str] = field(default_factory=set)
    #: directive -> its first line
    lines: dict[str, Word] = field(default_factory=dict)
    media: list[Medium] = field(default_factory=list)
    media_lines: int = 0
    #: media that took the port, and the port they took
    media_ports: list[tuple[Word, int]] = field(default_factory=list)
    pings: list[PingNode] = field(default_factory=list)
    ping_words: dict[str, Word] = field(default_factory=dict)
    respawns: list[Respawn] = field(default_factory=list)
    serials: list[Serial] = field(default_factory=list)
    fences: list[FenceDevice] = field(default_factory=list)
    health_checks: list[HealthCheck] = field(default_factory=list)
    cloud_commands: list[CloudCommand] = field(default_factory=list)
    ipfail: Word | None = None
    env: list[tuple[str, str]] = field(default_factory=list)
    #: texts of directives whose lines add up, as written
    texts: dict[str, list[str]] = field(default_factory=dict)

    def add_text(self, name: str, text: str) -> None:
        """Record the text of a directive that may be repeated."""
        self.texts.setdefault(name, []).append(text)
