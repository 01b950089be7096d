# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of a change, as a forge renders its Markdown, and as HTML."""

from __future__ import annotations

import html
import json
import re
from collections.abc import Callable
from typing import Any

import pytest
from markdown_it import MarkdownIt
from module_utils.drill.report import scale
from module_utils.drill.report.markdown import escape_text
from module_utils.drill.report.schema import check_report

from plugins.plugin_utils.drill.report import RENDERINGS, render_html, render_markdown

Make = Callable[..., Any]
MARKUP = [
    "<script>alert(1)</script> &amp; </details>",
    "*a* _b_ `c` ~~d~~ $e$ \\* a_b | c",
    "[link](http://example.org) ![image](x) <http://example.org>",
    "# heading",
    "- item",
    "1. item",
    "/merge",
    "> quote",
]
FORGE = MarkdownIt("commonmark", {"html": True}).enable(["table", "strikethrough"])


@pytest.fixture
def report(make_run: Make, make_report: Make) -> Any:
    watch = make_run("watch", "keepalived (a, b)", gap_us=0)
    watch["fault"]["kind"] = "playbook"
    event = {"at_us": 4_000_000, "node": "a", "kind": "changed", "reason": "", "text": "Write the site", "facts": {}}
    watch["events"] = [{**event, "uncertainty_us": 0, "source": "task"}]
    diff = {"hosts": ["a", "b"], "text": "-old\n+new\n```\n</details>\n" + " same\n" * 500}
    return {
        **make_report(watch, *(make_run(str(number), f"Drill {number}") for number in range(6))),
        "steps": [{"title": "Change", "verdict": "pass", "seconds": 3, "detail": "2 tasks changed something."}],
        "differences": ["They are containers."],
        "change": {
            "before": {"commit": "1" * 40, "subject": "Add the shop", "is_modified": False},
            "after": {"commit": "2" * 40, "subject": "Tune it", "is_modified": True},
            "command": "site.yml",
            "plans": [{"title": "Plan: keepalived", "text": "node  step\nb     reload", "diffs": [diff]}],
            "tasks": [
                {"name": "Write the site", "hosts": ["a", "b"], "diffs": [diff]},
                {"name": "Reload", "hosts": ["b"], "diffs": []},
            ],
            "is_taken_back": False,
        },
    }


def list_open_lines(report: Any) -> list[str]:
    """Return the text that a reader sees before a click."""
    page = re.sub(r"(?s)</summary>.*?</details>", "", FORGE.render(render_markdown(report)))
    return [line for line in html.unescape(re.sub(r"<[^>]*>", "", page)).splitlines() if line]


def test_one_screen_has_verdict_commits_clients_plan_tasks_and_drills(report: Any) -> None:
    lines = list_open_lines(check_report(json.loads(RENDERINGS["json"](report))))
    assert lines[:3] == [
        "✅ The rehearsal has passed: clients saw no outage; 6 drills, all within budget",
        "From 1111111111 Add the shop",
        "To 2222222222 Tune it, with edits that are not committed",
    ]
    assert {"✅ keepalived (a, b): no outage", "b     reload", "Write the site, on a, b", "Reload, on b"} <= set(lines)
    assert [line for line in lines if "Drill 3" in line] == ["✅ Drill 3: 500 ms (budget 0.650 s)"]
    assert len(lines) <= 24
    assert "+new" not in lines


def test_a_run_without_drills_does_not_read_like_a_whole_rehearsal(report: Any) -> None:
    report["runs"] = [run for run in report["runs"] if run["fault"]["kind"] == "playbook"]
    assert list_open_lines(report)[0].endswith("clients saw no outage; no drill was played")


def test_what_the_drills_have_not_tried_is_never_folded(report: Any) -> None:
    checks = {"vip": "The health check was not tried: name the unit."}
    report["runs"][1]["not_tried"] = {"cluster": "keepalived", "checks": checks, "faults": ["a reboot"]}
    assert f"Not tried: {checks['vip']} The series leaves out a reboot." in list_open_lines(report)


def test_a_large_change_is_folded_and_fits_into_a_comment(report: Any) -> None:
    diff = {"hosts": ["a"], "text": "+a line of a file\n" * 1000}
    report["change"]["tasks"] = [{"name": f"Task {number}", "hosts": ["a"], "diffs": [diff]} for number in range(100)]
    text = render_markdown(report)
    assert len(list_open_lines(report)) <= 24
    assert len(text) < 65_536
    assert "Task 99" in text
    assert "more are only in `report.html`" in text


def test_a_change_that_was_taken_back_says_so_in_each_form(report: Any) -> None:
    report["change"]["is_taken_back"] = True
    report["steps"][0].update(verdict="fail", detail="TAKEN BACK: the restart did harm.")
    report["verdict"] = "fail"
    assert all(
        "has failed: the change did harm, and was taken back" in RENDERINGS[form](report)
        for form in ("md", "html", "txt")
    )
    assert "Change: TAKEN BACK: the restart did harm." in list_open_lines(report)


def test_the_chart_has_the_whole_run_with_its_tasks(report: Any) -> None:
    watch = report["runs"][0]
    assert scale.compute_focus_window(watch) == scale.get_full_window(watch)
    page = render_html({**report, "runs": [watch]})
    assert 'class="marker wide task"' in page
    assert re.findall(r'class="tick zero"[^>]*>(\w+)', page) == ["start"]


@pytest.mark.parametrize("text", MARKUP)
def test_a_users_text_stays_text(report: Any, text: str) -> None:
    def list_tags() -> list[list[str]]:
        return [re.findall(r"<(/?\w+)", page) for page in (FORGE.render(render_markdown(report)), render_html(report))]

    tags = list_tags()
    change = report["change"]
    change["tasks"][0]["name"] = change["before"]["subject"] = report["runs"][1]["title"] = text
    change["plans"][0]["text"] = report["steps"][0]["detail"] = report["differences"][0] = text
    assert list_tags() == tags
    assert f"{text}, on a, b" in [line.replace("\N{WORD JOINER}", "") for line in list_open_lines(report)]
    assert not escape_text(text).startswith("/")


@pytest.mark.parametrize("text", ["@all", "#12", "!12", "&12", "https://example.org", "www.example.org", ":tada:"])
def test_no_forge_finds_a_mention_or_a_link(text: str) -> None:
    shown = html.unescape(FORGE.renderInline(escape_text(f"see {text}")))
    assert text not in shown
    assert shown.replace("\N{WORD JOINER}", "") == f"see {text}"


@pytest.mark.parametrize("text", MARKUP)
def test_the_report_of_drills_folds_those_that_passed(make_run: Make, make_report: Make, text: str) -> None:
    lines = list_open_lines(make_report(make_run("1", text), make_run("2", "Too slow", gap_us=900_000)))
    assert [line for line in lines if line.startswith("Clients saw")] == ["Clients saw: 900 ms"]
    assert f"✅ {text}: 500 ms" in [line.replace("\N{WORD JOINER}", "") for line in lines]
