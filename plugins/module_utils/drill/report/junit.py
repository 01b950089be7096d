# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report as JUnit XML: a suite per run, a case per verdict, for the CI systems that read it."""

from __future__ import annotations

from collections.abc import Sequence
from xml.sax.saxutils import escape, quoteattr

from ..analysis.measures import HEALTH
from ..analysis.verdict import Verdict
from .formatting import format_measure, format_time, list_not_tried
from .types import Report, Run, StepResult


def _strip_control_characters(text: str) -> str:
    """Remove the control characters that XML 1.0 does not allow, even when escaped."""
    return "".join(char for char in text if char in "\t\n" or char >= " ")


def _quote(text: str) -> str:
    return quoteattr(_strip_control_characters(text))


def _render_case(run: Run, row: Verdict) -> str:
    name = row["measure"].rsplit("_us", 1)[0].replace("_", " ")
    head = f"    <testcase classname={_quote(run['title'])} name={_quote(row['probe'] + ' ' + name)}"
    figures = f"{format_measure(row['measure'], row['value'])}, budget {format_measure(row['measure'], row['budget'])}"
    lines = [row["reason"], figures, run.get("failure", "") if row["result"] == "fail" else ""]
    text = escape(_strip_control_characters("\n".join(filter(None, lines))))
    if row["result"] == "fail":
        kind = "budget" if row["measure"] != HEALTH.name else "health"
        return (
            f'{head}>\n      <failure message={_quote(row["reason"])} type="{kind}">{text}</failure>\n    </testcase>'
        )
    if row["result"] == "inconclusive":
        # Not a failure of the cluster, but no proof either: a CI job must not go green on it.
        return f'{head}>\n      <error message={_quote(row["reason"])} type="blind">{text}</error>\n    </testcase>'
    if row["result"] in ("measured", "untested"):
        return f"{head}>\n      <skipped message={_quote(row['reason'])}/>\n    </testcase>"
    return f"{head}>\n      <system-out>{text}</system-out>\n    </testcase>"


def _render_suite(run: Run) -> str:
    results = [row["result"] for row in run["verdicts"]]
    skipped = results.count("measured") + results.count("untested")
    stamp = format_time(run["fault"]["at_ns"])[:19].replace(" ", "T")
    seconds = (run["span"]["end_us"] - run["span"]["begin_us"]) / 1e6
    head = (
        f'  <testsuite name={_quote(run["title"])} id={_quote(run["id"])} tests="{len(results)}" '
        f'failures="{results.count("fail")}" errors="{results.count("inconclusive")}" '
        f'skipped="{skipped}" time="{seconds:.3f}" timestamp="{stamp}" '
        f"hostname={_quote(run['client']['host'])}>"
    )
    return "\n".join([head, *(_render_case(run, row) for row in run["verdicts"]), "  </testsuite>"])


def _render_steps(steps: Sequence[StepResult]) -> str:
    verdicts = [step["verdict"] for step in steps]
    lines = [
        f'  <testsuite name="Rehearsal" tests="{len(steps)}" failures="{verdicts.count("fail")}" errors="0" '
        f'skipped="{verdicts.count("untested")}" time="{sum(step["seconds"] for step in steps):.3f}">'
    ]
    for step in steps:
        element = {"fail": "failure", "untested": "skipped"}.get(step["verdict"])
        body = f"<{element} message={_quote(step['detail'])}/>" if element else ""
        head = f'<testcase classname="Rehearsal" name={_quote(step["title"])} time="{step["seconds"]:.3f}">'
        lines.append(f"    {head}{body}</testcase>")
    return "\n".join([*lines, "  </testsuite>"])


def _render_not_tried(sentences: Sequence[str]) -> str:
    lines = [
        f'  <testsuite name="Not tried" tests="{len(sentences)}" failures="0" errors="0" skipped="{len(sentences)}">'
    ]
    for sentence in sentences:
        head = f'<testcase classname="Not tried" name={_quote(sentence.partition(": ")[0])}>'
        lines.append(f"    {head}<skipped message={_quote(sentence)}/></testcase>")
    return "\n".join([*lines, "  </testsuite>"])


def render_junit(report: Report) -> str:
    """Return the report as JUnit XML, with a final newline."""
    steps = [_render_steps(report["steps"])] if "steps" in report else []
    not_tried = [_render_not_tried(sentences)] if (sentences := list_not_tried(report)) else []
    suites = "\n".join([*steps, *map(_render_suite, report["runs"]), *not_tried])
    name = _quote(report["title"])
    return f'<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name={name}>\n{suites}\n</testsuites>\n'
