# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The diff of keepalived.conf for a plan: without secrets, and with a changed check in plain view."""

from __future__ import annotations

import re

from ....host.files import diff_texts
from ..config.calls import CURL, RUNNER
from ..config.header import hide_checksum

_SECRET_KEYWORDS = ("auth_pass", "password")
#: A removed call of the runner, and the one that replaces it. The command of the user comes after the options.
_REPLACED_CALL = re.compile(
    rf"""(?mx) ^-(?P<start>.*/{RUNNER}\ \w+)\ id=\w+\ (?P<old_options>.*?)\ --\ (?P<old>.*)\n
    (?P<between>(?:-.*\n)*) \+(?P=start)\ id=\w+\ (?P<new_options>.*?)\ --\ (?P<new>.*)$"""
)
#: how the role asks a URL
_CURL_OPTIONS = re.compile(rf"(?<=^{CURL} )--disable .*? --output /dev/null")


def diff_configs(title: str, before: str, after: str) -> str:
    """Return a unified diff, or ''. In a changed call, '...' stands for the options of the role that stay."""
    diff = diff_texts(title, hide_checksum(before), hide_checksum(after), _SECRET_KEYWORDS)
    return _REPLACED_CALL.sub(_shorten_calls, diff)


def _shorten_calls(match: re.Match[str]) -> str:
    """The id follows from the command, so it is left out, too."""
    options = [match["old_options"].split(), match["new_options"].split()]
    commands = [match["old"], match["new"]]
    if len({text for command in commands for text in _CURL_OPTIONS.findall(command)}) == 1:
        commands = [_CURL_OPTIONS.sub("...", command) for command in commands]
    old, new = (
        " ".join([match["start"], "...", *(option for option in own if option not in other), "--", command])
        for own, other, command in zip(options, reversed(options), commands)
    )
    return f"-{old}\n{match['between']}+{new}"
