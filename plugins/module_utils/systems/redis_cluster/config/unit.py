# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the section [Service] of the unit of an instance. Source: systemd.syntax(7), systemd.time(7)."""

from __future__ import annotations

import re
import shlex
from dataclasses import dataclass
from typing import Optional

from ....parsing.text import BYTE_ORDER_MARK, unify_line_ends

#: redis_cluster_enabled -> the last line of the unit. If systemd differs from it, an operator has switched that.
BOOT_MARKS = {True: "# The role has enabled this unit.\n", False: "# The role has disabled this unit.\n"}

_MILLISECONDS = {
    **dict.fromkeys(("ms", "msec"), 1),
    **dict.fromkeys(("", "s", "sec", "second", "seconds"), 1000),
    **dict.fromkeys(("m", "min", "minute", "minutes"), 60_000),
    **dict.fromkeys(("h", "hr", "hour", "hours"), 3_600_000),
    **dict.fromkeys(("d", "day", "days"), 86_400_000),
}
_TIME_PART = re.compile(r"\s*(\d+(?:\.\d+)?)\s*([a-z]*)")


@dataclass(frozen=True)
class Setting:
    """One assignment. ``%i`` in its value is replaced with the port."""

    name: str
    value: str
    line: int

    @property
    def words(self) -> list[str]:
        """The value as a command line or a list; empty if its quotes are unbalanced."""
        try:
            return shlex.split(self.value)
        except ValueError:
            return []


@dataclass(frozen=True)
class Service:
    """The settings that count: an empty assignment removes the earlier ones of its name."""

    path: str
    settings: tuple[Setting, ...]

    def find_all(self, name: str) -> list[Setting]:
        """Return all assignments of a setting."""
        return [setting for setting in self.settings if setting.name == name]

    def find(self, name: str) -> Setting:
        """Return the last assignment of a setting. If there is none, its value is empty and its line is 0."""
        return next(reversed(self.find_all(name)), Setting(name, "", 0))

    @property
    def config_path(self) -> str:
        """The file that ``ExecStart`` passes with ``--include``, or ''."""
        words = self.find("ExecStart").words
        return next((path for option, path in zip(words, words[1:]) if option == "--include"), "")


def parse_service(text: str, port: int, path: str = "") -> Service:
    """Parse the unit of the instance at ``port``. Like systemd, it skips lines that are not assignments."""
    by_name: dict[str, list[Setting]] = {}
    section = ""
    parts: list[str] = []
    first_line = 0
    for number, raw_line in enumerate(unify_line_ends(text.removeprefix(BYTE_ORDER_MARK)).split("\n"), 1):
        if raw_line.lstrip().startswith(("#", ";")):
            continue
        first_line = first_line if parts else number
        parts.append(raw_line.strip().removesuffix("\\"))
        if raw_line.rstrip().endswith("\\"):
            continue
        line = " ".join(parts)
        parts = []
        name, equals, value = (part.strip() for part in line.partition("="))
        if line.startswith("["):
            section = line
        elif section == "[Service]" and value:
            by_name.setdefault(name, []).append(Setting(name, re.sub(r"%[iI]", str(port), value), first_line))
        elif section == "[Service]" and equals:
            by_name.pop(name, None)
    settings = [setting for entries in by_name.values() for setting in entries]
    return Service(path, tuple(sorted(settings, key=lambda setting: setting.line)))


def parse_milliseconds(text: str) -> Optional[float]:
    """Return a time span such as ``12s`` or ``1min 500ms`` in milliseconds, or None if it is not understood."""
    parts = _TIME_PART.findall(text)
    if not parts or _TIME_PART.sub("", text).strip() or any(unit not in _MILLISECONDS for _number, unit in parts):
        return None
    return sum(float(number) * _MILLISECONDS[unit] for number, unit in parts)
