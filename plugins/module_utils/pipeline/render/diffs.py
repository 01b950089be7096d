# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Formats the diffs of all hosts for a plan, so that the one that matters is not lost among repetitions."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple, Optional

_NEW_FILE = re.compile(r"--- (.*)\n\+\+\+ .*\n@@ -0,0 .*\n")
_UNIT_OR_PROGRAM = re.compile(r"\.(service|path|timer|py|jspf?)$|\.service\.d/|^/usr/local/lib/steadfast/")
_OUR_MARK = re.compile(r"role steadfast\.ha\.|the steadfast\.ha authors")


class _NewFile(NamedTuple):
    host: str
    path: str
    lines: list[str]


def format_diffs(diffs: Mapping[str, Sequence[str]], user_units: Collection[str], *, is_verbose: bool) -> str:
    """Return each diff once, below the names of its hosts.

    Unless ``is_verbose``, our own new units and scripts are only named, and a new file that is nearly another one is
    shown by the lines that differ. ``user_units`` are the paths of units from the user's templates.
    """
    hosts_by_text: dict[str, list[str]] = {}
    texts: dict[str, str] = {}
    shown: list[_NewFile] = []
    for host, host_diffs in diffs.items():
        for diff in dict.fromkeys(host_diffs):
            file = None if is_verbose or diff in texts else _parse_new_file(host, diff)
            if file and file.path not in user_units and _is_our_program(file):
                texts[diff] = f"new: {file.path} (-v shows it)"
            elif file and (comparison := _compare_with_shown(file, shown)):
                texts[diff] = comparison
            elif file:
                shown.append(file)
            hosts_by_text.setdefault(texts.setdefault(diff, diff.rstrip("\n")), []).append(host)
    sections: dict[str, list[str]] = {}
    for text, hosts in hosts_by_text.items():
        sections.setdefault(", ".join(hosts), []).append(text)
    return "\n".join(line for names, section in sections.items() for line in (f"{names}:", *section))


def _parse_new_file(host: str, diff: str) -> Optional[_NewFile]:
    match = _NEW_FILE.match(diff)
    return _NewFile(host, match[1], [line[1:] for line in diff[match.end() :].splitlines()]) if match else None


def _is_our_program(file: _NewFile) -> bool:
    """A hook that the user has given to a role has no mark of ours."""
    text = "\n".join(file.lines)
    is_ours = _OUR_MARK.search(text) or "/steadfast-" in file.path
    return bool((_UNIT_OR_PROGRAM.search(file.path) or text.startswith("#!")) and is_ours)


def _compare_with_shown(file: _NewFile, shown: Sequence[_NewFile]) -> str:
    """Return how a file differs from one that is shown in full, or '' if that is not much shorter."""
    for other in shown:
        hunks = list(difflib.unified_diff(other.lines, file.lines, n=0, lineterm=""))[2:]
        changes = [line for line in hunks if not line.startswith("@@")]
        if len(changes) <= len(file.lines) * 2 / 3:
            title = f"new: {file.path}, like {'that' if other.path == file.path else other.path} of {other.host}"
            return "\n".join([f"{title}, except:", *changes]) if changes else title
    return ""
