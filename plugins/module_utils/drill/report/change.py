# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words and the choices that all forms of the report of a change share."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from .formatting import explain_outage, format_measure, is_playbook, sort_runs
from .types import Change, Report, Revision, Run

_COMMIT_CHARACTERS = 10
_LONGEST_DIFF_LINES = 200
#: A comment on GitHub has room for 65,536.
_ALL_DIFFS_CHARACTERS = 40_000


class ShownDiff(NamedTuple):
    """A diff of a task or of a plan, cut to the size of a merge request."""

    title: str
    hosts: Sequence[str]
    text: str


def format_commit(revision: Revision) -> str:
    """Return the short name of a commit."""
    return revision["commit"][:_COMMIT_CHARACTERS]


def describe_state(revision: Revision) -> str:
    """Return how files differ from their commit, or ''."""
    if not revision["commit"]:
        return "files without a commit"
    return "with edits that are not committed" if revision["is_modified"] else ""


def list_watches(report: Report) -> list[Run]:
    """Return the run of each cluster in which a client has watched the playbook."""
    return [run for run in sort_runs(report) if is_playbook(run)]


def list_drills(report: Report) -> list[Run]:
    """Return the other runs, the failed ones first."""
    return [run for run in sort_runs(report) if not is_playbook(run)]


def describe_result(run: Run) -> str:
    """Return what clients saw, with the budget of an outage, and all that did not pass."""
    outages = [row for row in run["verdicts"] if row["measure"] == "outage_us" and row["value"] and row["budget"]]
    problems = [
        f"{row['probe']}: {row['reason']}" for row in run["verdicts"] if row["result"] not in ("pass", "measured")
    ]
    text = explain_outage(run)
    if outages and not problems:
        longest = max(outages, key=lambda row: row["value"] or 0)
        text += f" (budget {format_measure('outage_us', longest['budget'])})"
    return "; ".join([text, *problems])


def select_diffs(change: Change) -> tuple[list[ShownDiff], int]:
    """Return the diffs that fit into a merge request, and the number of the others."""
    shown = []
    room = _ALL_DIFFS_CHARACTERS
    diffs = [(task["name"], diff) for task in change["tasks"] for diff in task["diffs"]]
    diffs += [(plan["title"], diff) for plan in change["plans"] for diff in plan["diffs"]]
    for name, diff in diffs:
        lines = diff["text"].splitlines()
        rest = len(lines) - _LONGEST_DIFF_LINES
        text = "\n".join([*lines[:_LONGEST_DIFF_LINES], *([f"... and {rest} more lines"] if rest > 0 else [])])
        if len(text) <= room:
            shown.append(ShownDiff(name, diff["hosts"], text))
            room -= len(text)
    return shown, len(diffs) - len(shown)


def list_change_lines(change: Change) -> list[str]:
    """Return the commits and the changed tasks, for a terminal."""
    lines = []
    for label, revision in (("From:", change["before"]), ("To:  ", change["after"])):
        words = " ".join(filter(None, [format_commit(revision), revision["subject"]]))
        lines.append(f"{label} {', '.join(filter(None, [words, describe_state(revision)]))}")
    lines += [f"changed: [{', '.join(task['hosts'])}] {task['name']}" for task in change["tasks"]]
    return lines
