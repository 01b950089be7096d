# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the report of drills on the controller. report.json has the data, and the other files are made from it."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import Optional

import jinja2

from ...module_utils.drill.analysis.measures import MEASURES, format_duration
from ...module_utils.drill.report import change, figure, formatting, markdown, scale
from ...module_utils.drill.report.arguments import ReportArguments, ReportReply, read_run
from ...module_utils.drill.report.build import add_run, create_report
from ...module_utils.drill.report.junit import render_junit
from ...module_utils.drill.report.schema import check_report
from ...module_utils.drill.report.text import render_result, render_text
from ...module_utils.drill.report.types import Report

TEMPLATES = Path(__file__).parents[3] / "roles" / "drill" / "templates"


def render_html(report: Report) -> str:
    """Return one page that needs no other file and no script."""
    return _render_template("report.html.j2", report)


def render_markdown(report: Report) -> str:
    """Return the report for a ticket. That of a change is short, for a merge request."""
    return _render_template("change.md.j2" if "change" in report else "report.md.j2", report)


def _render_template(name: str, report: Report) -> str:
    # Not Ansible's lookup: a template needs these functions, and text from logs must never be taken for a template.
    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(TEMPLATES),
        autoescape=jinja2.select_autoescape(["html.j2"]),
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
    )
    environment.filters.update(
        duration=format_duration,
        seconds=formatting.format_in_seconds,
        milliseconds=formatting.format_in_milliseconds,
        moment=formatting.format_time,
        percent=scale.format_percent,
        cell=markdown.escape_text,
        summary=markdown.escape_summary,
        block=markdown.format_block,
    )
    return environment.get_template(name).render(
        report=report, change=change, formatting=formatting, figure=figure, scale=scale, measures=MEASURES
    )


#: the extension of a file -> the function that makes it
RENDERINGS: Mapping[str, Callable[[Report], str]] = {
    "json": lambda report: json.dumps(report, ensure_ascii=False, separators=(",", ":")) + "\n",
    "html": render_html,
    "md": render_markdown,
    "txt": render_text,
    "xml": render_junit,
}


def load_report(directory: str) -> Optional[Report]:
    """Return the report in a directory, or None if it has none. Raises OSError, ValueError."""
    path = Path(directory, "report.json")
    try:
        return check_report(json.loads(path.read_text(encoding="utf-8"))) if path.exists() else None
    except ValueError as error:
        raise ValueError(f"{path} cannot be read: {error}. Move it away, or set drill_report_dir") from None


def render_summary(directory: str, run_ids: Optional[Collection[str]]) -> str:
    """Return the table of some runs of a report, or of all. Raises OSError, ValueError."""
    report = load_report(directory)
    now_ns = time.time_ns()
    summary = create_report(report["title"] if report else "", now_ns)
    if report:
        for run in report["runs"]:
            summary = add_run(summary, run, now_ns) if run_ids is None or run["id"] in run_ids else summary
    return f"{render_text(summary)}Report: {directory}/report.html"


def write_report(directory: str, report: Report) -> None:
    """Write all files of a report. Each is replaced in one step. Raises OSError."""
    os.makedirs(directory, exist_ok=True)
    for extension, render in RENDERINGS.items():
        temporary = Path(directory, f"report.{extension}.new")
        temporary.write_text(render(report), encoding="utf-8")
        temporary.replace(temporary.with_suffix(""))


def add_to_report(arguments: ReportArguments) -> ReportReply:
    """Judge one drill, and add it to the report. Raises OSError, ValueError."""
    directory = arguments["report_dir"]
    now_ns = time.time_ns()
    run = read_run(arguments)
    report = load_report(directory) or create_report(arguments["title"], now_ns)
    if report["title"] != arguments["title"] and report["title"].startswith("Failover drill: "):
        # The default title names one system, but the report has the runs of several now.
        report["title"] = "Failover drill"
    report["about"].update({key: str(value) for key, value in arguments.get("about", {}).items()})
    write_report(directory, add_run(report, run, now_ns))
    untested = {row["measure"] for row in run["verdicts"] if row["result"] == "untested"}
    return {"verdict": run["verdict"], "result": render_result(run), "is_only_partial": untested == {"outage_us"}}
