# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report as a plain table for a terminal: fault, probe, value, budget, verdict."""

from __future__ import annotations

from collections.abc import Sequence

from ...catalogue.wrapping import wrap_rows, wrap_text
from .change import list_change_lines
from .formatting import (
    explain_outage,
    find_longest_outage_us,
    format_headline,
    format_measure,
    format_probe_name,
    format_verdict,
    list_not_tried,
    sort_runs,
)
from .types import Report, Run

_ALWAYS_SHOWN = ("outage_us", "lost_sessions")


def format_table(head: Sequence[str], rows: Sequence[Sequence[str]], right: Sequence[int] = ()) -> str:
    """Return a text table with a header. The columns with the indexes in ``right`` are right-aligned."""
    head, *rows = wrap_rows([head, *rows])
    widths = [max(len(row[i]) for row in [head, *rows]) for i in range(len(head))]

    def format_row(cells: Sequence[str]) -> str:
        padded = [cell.rjust(widths[i]) if i in right else cell.ljust(widths[i]) for i, cell in enumerate(cells)]
        return "  ".join(padded).rstrip()

    return "\n".join(
        [format_row(head), format_row(["-" * width for width in widths]), *(format_row(row) for row in rows)]
    )


def render_text(report: Report) -> str:
    """Return the report as text for a terminal, with a final newline."""
    headline = wrap_text(format_headline(report))
    if "steps" not in report:
        return "\n".join([report["title"], "", *_list_fault_lines(report), "", headline, ""])
    steps = [[step["title"], format_verdict(step["verdict"]), step["detail"]] for step in report["steps"]]
    parts = [headline, ""]
    parts += [*list_change_lines(report["change"]), ""] if "change" in report else []
    parts += [format_table(["STEP", "VERDICT", "DETAIL"], steps), ""]
    parts += [*_list_fault_lines(report), ""] if report["runs"] else []
    differences = [wrap_text(f"  - {text}") for text in report["differences"]]
    parts += ["How the twin differs from production:", *differences, ""] if differences else []
    return "\n".join(parts)


def _list_fault_lines(report: Report) -> list[str]:
    rows = []
    for run in sort_runs(report):
        fault = run["title"]
        for row in run["verdicts"]:
            # After a failure, operators also want to know that no write is lost.
            if row["measure"] not in _ALWAYS_SHOWN and run["verdict"] == row["result"] == "pass" and not row["value"]:
                continue
            measure = "" if row["measure"] == "outage_us" else f" {row['measure'].rsplit('_us', 1)[0]}"
            rows.append(
                [
                    fault,
                    format_probe_name(run, row["probe"]) + measure,
                    format_measure(row["measure"], row["value"]),
                    format_measure(row["measure"], row["budget"]),
                    format_verdict(row["result"]),
                ]
            )
            fault = ""
    parts = [format_table(["FAULT", "PROBE", "VALUE", "BUDGET", "VERDICT"], rows, right=(2, 3))]
    reasons = []
    for run in sort_runs(report):
        lines = (
            [explain_outage(run)] if (run.get("cause") or run.get("failure")) and find_longest_outage_us(run) else []
        )
        reasons += [f"  {run['title']}: {line}" for line in [*lines, *_list_breaches(run)]]
    reasons += dict.fromkeys(f"  {line}" for run in report["runs"] for line in _list_untested(run))
    if reasons:
        parts += ["", "Why:", *map(wrap_text, reasons)]
    if not_tried := list_not_tried(report):
        parts += ["", "Not tried:", *(wrap_text(f"  {sentence}") for sentence in not_tried)]
    return parts


def render_result(run: Run) -> str:
    """Return one drill in one line: the verdict, the outage, its cause, and what is over the budget."""
    parts = [explain_outage(run), *_list_breaches(run), *_list_untested(run)]
    verdict = "PARTLY TESTED" if run["verdict"] == "untested" else format_verdict(run["verdict"])
    return f"{verdict}  {run['title']}: {'; '.join(parts)}"


def _list_untested(run: Run) -> list[str]:
    return [f"{row['probe']}: {row['reason']}" for row in run["verdicts"] if row["result"] == "untested"]


def _list_breaches(run: Run) -> list[str]:
    return [f"{row['probe']}: {row['reason']}" for row in run["verdicts"] if row["result"] in ("fail", "inconclusive")]
