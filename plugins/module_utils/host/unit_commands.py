# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the commands that a systemd unit runs as root. Source: systemd.service(5), "Command lines"."""

from __future__ import annotations

import re

from ..trust.commands import describe_unsafe_command, is_root
from ..trust.shell_text import split_words

_SETTING = re.compile(r"(?m)^[ \t]*(\w+)[ \t]*=[ \t]*(.*?)[ \t]*$")
_COMMANDS = ("ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost", "ExecReload", "ExecStop", "ExecStopPost")
_TRUE = ("1", "on", "true", "yes")


def describe_unsafe_commands(text: str) -> list[str]:
    """Return why root must not run commands of a unit. ``text`` is the unit, followed by its drop-ins."""
    pairs = _SETTING.findall(text.replace("\\\n", " "))
    settings = dict(pairs)
    lines: dict[str, list[str]] = {name: [] for name in _COMMANDS}
    for name, value in pairs:
        if name in lines:
            lines[name] = [*lines[name], value] if value else []
    has_root = is_root(settings.get("User") or "root") and settings.get("DynamicUser") not in _TRUE
    directory = settings.get("WorkingDirectory", "").lstrip("-")
    reasons = []
    for name, values in lines.items():
        is_privileged = has_root or (name != "ExecStart" and settings.get("PermissionsStartOnly") in _TRUE)
        for value in values:
            line = value.lstrip("@-:+!")
            prefix = value.removesuffix(line)
            command = split_words(line)
            if "@" in prefix:
                del command[1:2]
            if is_privileged or "+" in prefix or "!" in prefix:
                reasons.append(describe_unsafe_command(command, directory if directory.startswith("/") else "/"))
    return list(dict.fromkeys(filter(None, reasons)))
