# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import re
from collections.abc import Callable
from html.parser import HTMLParser
from itertools import groupby, zip_longest
from typing import Any
from xml.etree import ElementTree

import pytest
from module_utils.drill.analysis.events import Event
from module_utils.drill.report.build import add_run
from module_utils.drill.report.junit import render_junit
from module_utils.drill.report.picture import render_picture
from module_utils.drill.report.schema import check_report
from module_utils.drill.report.text import format_table, render_result, render_text

from plugins.plugin_utils.drill.report import RENDERINGS, load_report, render_html, render_markdown, write_report

Make = Callable[..., dict[str, Any]]
NASTY = "<script>alert('1')</script> & \"quotes\" | pipe\nline \x07 é"
VOID = {"meta", "link", "br", "rect", "path", "line"}


class Page(HTMLParser):
    """Collects what a test wants to know, and that every element is closed."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.open: list[str] = []
        self.tags: list[tuple[str, dict[str, str | None]]] = []
        self.words: list[str] = []
        self.feed(text)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags.append((tag, dict(attrs)))
        if tag not in VOID:
            self.open.append(tag)

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags.append((tag, dict(attrs)))

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag

    def handle_data(self, data: str) -> None:
        self.words.append(data)


def fault_at(run: dict[str, Any], after_us: int, **fields: Any) -> Event:
    return Event(run["fault"]["at_ns"] + after_us * 1000, "node2", **fields)


def test_outage_times_are_relative_to_the_fault(make_run: Make) -> None:
    run = make_run(gap_us=500_000)
    icmp, page = run["probes"]
    assert (icmp["outages"][0]["begin_us"], icmp["outages"][0]["end_us"], icmp["measures"]["outage_us"]) == (
        0,
        500_000,
        500_000,
    )
    assert page["measures"]["errors"] == 25
    assert run["span"] == {"begin_us": -2_000_000, "end_us": 8_000_000}
    assert run["verdict"] == "pass"
    assert run["clock"]["stepped_us"] == 0


def test_every_report_keeps_to_the_schema_after_json(make_run: Make, make_report: Make) -> None:
    report = make_report(make_run(), make_run(run_id="r2", gap_us=0, budgets={}))
    assert check_report(json.loads(json.dumps(check_report(report))))


def test_schema_violations_name_their_place(make_report: Make) -> None:
    report = json.loads(json.dumps(make_report()))
    del report["runs"][0]["probes"][1]["kind"]
    report["schema"] = "other"
    report["title"] = 7
    with pytest.raises(ValueError, match="report") as caught:
        check_report(report)
    text = str(caught.value)
    assert "report.runs[0].probes[1].kind is missing" in text
    assert "report.schema is 'other'" in text
    assert "report.title is int, not str" in text


def test_a_later_schema_is_refused_in_plain_words(make_report: Make) -> None:
    with pytest.raises(ValueError, match="another release"):
        check_report({**make_report(), "schema_version": 2})


def test_a_repeated_step_replaces_its_run_and_the_worst_verdict_counts(make_run: Make, make_report: Make) -> None:
    report = make_report(make_run(), make_run(run_id="r2", gap_us=900_000))
    assert report["verdict"] == "fail"
    report = add_run(report, make_run(run_id="r2", gap_us=100_000), 1)
    assert [run["id"] for run in report["runs"]] == ["r1", "r2"]
    assert report["verdict"] == "pass"


def test_the_text_table_names_fault_probe_outage_budget_verdict(make_run: Make, make_report: Make) -> None:
    report = make_report(
        make_run(), make_run(run_id="r2", title="Cut", gap_us=900_000, budgets={"*": {"outage_ms": 650, "errors": 0}})
    )
    lines = render_text(report).splitlines()
    assert lines[2].split() == ["FAULT", "PROBE", "VALUE", "BUDGET", "VERDICT"]
    assert re.search(r"^Crash of the holder +vip-icmp \(address only\) +0.500 s +0.650 s +PASS$", lines[8])
    assert re.search(r"^Cut +vip-icmp \(address only\) +0.900 s +0.650 s +FAIL$", lines[4])
    assert any(re.search(r"^ +vip-icmp \(address only\) errors +180 +0 +FAIL$", line) for line in lines)
    assert "  Cut: vip-page: outage 900 ms, 250 ms over the budget of 650 ms" in lines
    assert lines[-1] == "1 of 2 drills failed"


def test_the_result_line_has_the_reason_for_the_verdict(make_run: Make) -> None:
    lines = [
        render_result(make_run(gap_us=gap_us, budgets=budgets))
        for gap_us, budgets in [
            (500_000, {"*": 650}),
            (500_000, {"*": 650, "vip-page": 100}),
            (500_000, {"*": {"outage_ms": 650, "errors": 0}}),
            (500_000, {}),
        ]
    ]
    assert [line.split("; ")[:2] for line in lines] == [
        ["PASS  Crash of the holder: 500 ms"],
        ["FAIL  Crash of the holder: 500 ms", "vip-page: outage 500 ms, 400 ms over the budget of 100 ms"],
        ["FAIL  Crash of the holder: 500 ms", "vip-icmp: attempts lost 100, 100 over the budget of 0"],
        ["MEASURED  Crash of the holder: 500 ms"],
    ]


@pytest.mark.parametrize("extension", ["txt", "md", "html"])
def test_the_timer_explains_the_outage(extension: str, make_run: Make, make_report: Make) -> None:
    for budget_ms, text in ((5200, "4.7 s: heartbeat_deadtime is 5 s"), (650, "4.7 s, more than expected (heartbeat")):
        run = {**make_run(gap_us=4_700_000, budgets={"*": budget_ms}), "cause": "heartbeat_deadtime is 5 s"}
        assert text in RENDERINGS[extension](make_report(run))


@pytest.mark.parametrize("extension", RENDERINGS)
def test_a_cluster_that_has_not_recovered_fails_in_each_report(
    extension: str, make_run: Make, make_report: Make
) -> None:
    report = make_report(make_run(error="The cluster is not healthy."))
    assert report["verdict"] == "fail"
    assert "The cluster is not healthy" in RENDERINGS[extension](report)
    assert 'type="budget"' not in RENDERINGS[extension](report)


@pytest.mark.parametrize(("gap_us", "verdict"), [(0, "fail"), (40_000, "pass")])
def test_a_client_that_does_not_notice_the_loss_of_the_holder_asks_another_machine(
    gap_us: int, verdict: str, make_run: Make, make_report: Make
) -> None:
    report = make_report(make_run(gap_us=gap_us, expects_outage=True))
    assert report["verdict"] == verdict
    assert all(("drill_client" in render(report)) == (verdict == "fail") for render in RENDERINGS.values())


def test_a_table_aligns() -> None:
    assert format_table(["A", "BB"], [["xyz", "1"]], right=[1]) == "A    BB\n---  --\nxyz   1"


def test_html_is_well_formed_self_contained_and_without_scripts(make_run: Make, make_report: Make) -> None:
    run = make_run()
    events = [
        fault_at(run, 0, kind="power_off", source="drill"),
        fault_at(run, 503_000, kind="takeover", reason="peer-dead"),
    ]
    page = Page(render_html(make_report(make_run(events=events), make_run(run_id="r2"))))
    assert page.open == []
    names = [tag for tag, _ in page.tags]
    assert "script" not in names
    assert "img" not in names
    for _tag, attrs in page.tags:
        for name, value in attrs.items():
            assert not name.startswith("on")
            if name in ("src", "href"):
                assert value is not None
                assert value.startswith(("#", "data:"))
    assert "url(" not in render_html(make_report())
    assert "takeover" in page.words
    assert any("peer-dead" in words for words in page.words)


def test_every_chart_has_a_name_that_says_what_it_shows(make_run: Make, make_report: Make) -> None:
    report = make_report(make_run(), make_run(run_id="r2", gap_us=600_000))
    page = Page(render_html(report))
    charts = [attrs for tag, attrs in page.tags if attrs.get("role") == "img"]
    labels = [attrs.get("aria-label") or "" for attrs in charts]
    assert "vip-icmp: 0.500 s, 100 of 2000 attempts lost" in labels
    assert all(labels)


def test_all_runs_and_all_reasons_are_shown(make_run: Make, make_report: Make) -> None:
    report = make_report(
        make_run(), make_run(run_id="r2", title="Return", gap_us=0), make_run(run_id="r3", title="Cut", gap_us=700_000)
    )
    text = " ".join(Page(render_html(report)).words)
    for run in report["runs"]:
        assert run["title"] in text
        for row in run["verdicts"]:
            assert row["reason"] in text
    assert "1 of 3 drills failed" in text


@pytest.mark.parametrize("extension", RENDERINGS)
def test_names_from_outside_cannot_break_out(extension: str, make_run: Make, make_report: Make) -> None:
    run = make_run(title=NASTY)
    run["fault"].update(target=NASTY, text=NASTY)
    run["notes"] = [NASTY]
    run["events"] = [
        {
            "at_us": 5,
            "node": NASTY,
            "kind": NASTY,
            "reason": NASTY,
            "text": NASTY,
            "uncertainty_us": 0,
            "source": "cluster",
            "facts": {},
        }
    ]
    for probe in run["probes"]:
        probe["name"] = NASTY
    for row in run["verdicts"]:
        row.update(probe=NASTY, reason=NASTY, result="fail")
    report = make_report(run, title=NASTY)
    report["about"] = {NASTY: NASTY}
    text = RENDERINGS[extension](report)
    if extension == "html":
        page = Page(text)
        assert "script" not in [tag for tag, _ in page.tags]
        assert page.open == []
    elif extension == "xml":
        ElementTree.fromstring(text)
    elif extension == "md":
        assert "<script" not in text
        assert all(line.count("|") >= 2 for line in text.splitlines() if line.startswith("|"))


@pytest.mark.parametrize("measure", ["lost_sessions", "lost_writes", "lost_protected_writes"])
def test_each_page_says_what_was_not_tested(make_run: Make, make_report: Make, measure: str) -> None:
    report = make_report(make_run(), make_run(run_id="r2", budgets={"*": {"outage_ms": 9000, measure: 0}}))
    assert report["verdict"] == "untested"
    assert all(
        "over its budget; not tested: " in render(report) for render in (render_text, render_markdown, render_html)
    )


def test_junit_has_a_suite_per_run_and_a_case_per_verdict(make_run: Make, make_report: Make) -> None:
    unsure = make_run(run_id="r3", title="Blind", budgets={"*": {"lost_writes": 0}})
    unsure["verdicts"][1]["result"] = "inconclusive"
    report = make_report(make_run(), make_run(run_id="r2", title="Cut", gap_us=900_000), unsure)
    root = ElementTree.fromstring(render_junit(report))
    suites = {suite.get("name"): suite for suite in root}
    assert [suites[name].get("failures") for name in suites] == ["0", "2", "0"]
    assert suites["Blind"].get("errors") == "1"
    assert suites["Blind"].get("skipped") == "3"
    failure = suites["Cut"].find("testcase/failure")
    assert failure is not None
    assert failure.get("message") == "outage 900 ms, 250 ms over the budget of 650 ms"
    assert sum(len(list(suite)) for suite in root) == sum(len(run["verdicts"]) for run in report["runs"])


def test_markdown_tables_have_one_width(make_run: Make, make_report: Make) -> None:
    report = make_report(make_run(gap_us=600_000))
    text = render_markdown(report)
    widths: dict[int, set[int]] = {}
    block = 0
    for line in text.splitlines():
        if line.startswith("|"):
            widths.setdefault(block, set()).add(line.count("|") - line.count("\\|"))
        else:
            block += 1
    assert widths
    assert all(len(found) == 1 for found in widths.values())


def test_the_picture_is_xml_and_says_what_it_shows(make_run: Make) -> None:
    run = make_run()
    root = ElementTree.fromstring(render_picture(run))
    title = root.find("{http://www.w3.org/2000/svg}title")
    assert title is not None
    assert title.text is not None
    assert "vip-icmp 0.500 s" in title.text


def test_a_report_is_written_in_all_forms_and_read_again(tmp_path: Any, make_report: Make) -> None:
    directory = str(tmp_path / "a" / "b")
    report = make_report()
    assert load_report(directory) is None
    write_report(directory, report)
    assert load_report(directory) == json.loads(json.dumps(report))
    assert sorted(path.name for path in (tmp_path / "a" / "b").iterdir()) == [
        "report.html",
        "report.json",
        "report.md",
        "report.txt",
        "report.xml",
    ]


def test_the_picture_has_a_bar_for_the_outage_of_each_probe(make_run: Make) -> None:
    bars = ElementTree.fromstring(render_picture(make_run())).findall(".//*[@class='lost']")
    assert len(bars) == 2
    assert all(float(bar.attrib["width"]) > 10 for bar in bars)


@pytest.mark.parametrize("extension", ["html", "md", "txt"])
@pytest.mark.parametrize("has_drills", [True, False])
def test_a_rehearsal_has_verdict_steps_faults_and_differences_in_this_order(
    extension: str, has_drills: bool, make_run: Make, make_report: Make
) -> None:
    report = make_report(make_run(title="The fault"))
    report["runs"] *= has_drills
    report["steps"] = [{"title": "Second run", "verdict": "fail", "seconds": 1.0, "detail": "The cause"}]
    report["differences"] = ["The difference"]
    text = RENDERINGS[extension](check_report(json.loads(json.dumps(report))))
    parts = ["has failed: Second run", "The cause", *["The fault"] * has_drills, "differs from", "The difference"]
    assert sorted(parts, key=text.index) == parts
    assert '<failure message="The cause"/>' in RENDERINGS["xml"](report)


PAGES = ["html", "md", "txt"]


@pytest.mark.parametrize("extension", PAGES)
def test_failed_drills_come_first_in_the_table_and_in_the_details(
    extension: str, make_run: Make, make_report: Make
) -> None:
    runs = [make_run(title="Good"), make_run(run_id="r2", title="Broken", gap_us=900_000)]
    text = RENDERINGS[extension](make_report(*({**run, "cause": "a timer"} for run in runs)))
    assert [title for title, _ in groupby(re.findall("Good|Broken", text))] == ["Broken", "Good"] * 2


def list_columns(extension: str, text: str) -> list[tuple[str, ...]]:
    if extension == "html":
        tables = [
            [re.findall(r'class="(?:n|n limit|at)"[^>]*>([^<]*)', row) for row in re.split("<tr|<li", table)]
            for table in re.split("<table|<ol", text)
        ]
    else:
        separator = r"\|" if extension == "md" else "  +"
        tables = [[re.split(separator, row) for row in table.splitlines()] for table in text.split("\n\n")]
    return [column for table in tables for column in zip_longest(*(row[::-1] for row in table), fillvalue="")]


@pytest.mark.parametrize("extension", PAGES)
def test_a_column_has_one_unit(extension: str, make_run: Make, make_report: Make) -> None:
    events = [fault_at(make_run(), at_us, kind="k", reason=str(at_us)) for at_us in (300, 900_000)]
    slow = make_run(run_id="r2", budgets={"*": 30_000}, events=events)
    slow["events"][1]["at_us"] = slow["verdicts"][0]["value"] = 13_600_000
    slow["probes"][0]["latency_us"]["p99"] = slow["probes"][0]["lateness_us"]["max"] = 11_000_000
    columns = list_columns(extension, RENDERINGS[extension](make_report(make_run(), slow)))
    units = [set(re.findall(r"(?m)(?:^|/) ?\+?[\d.\u202f]+ (m?s)\b", "\n".join(column))) for column in columns]
    assert max(map(len, units)) == 1


@pytest.mark.parametrize("extension", ["html", "md", "svg"])
def test_an_event_is_shown_by_its_message(extension: str, make_run: Make, make_report: Make) -> None:
    run = make_run(events=[fault_at(make_run(), 1000, kind="mod_jk", reason="Worker a is gone", text="[Mon] x")])
    text = render_picture(run) if extension == "svg" else RENDERINGS[extension](make_report(run))
    assert {"html": "<strong>", "md": "| node2 | ", "svg": "node2: "}[extension] + "Worker a is gone" in text


def test_repeats_are_folded_but_not_into_the_time_before_the_fault(make_run: Make, make_report: Make) -> None:
    sound = make_run()
    events = [
        fault_at(sound, at_us, kind="mod_jk", reason="No answer") for at_us in range(-3 * 10**6, 5_000_001, 10**4)
    ]
    events += [fault_at(sound, at_us, kind="vrrp", reason="Is master") for at_us in (10, 20)]
    run = make_run(events=events)
    assert [(event["at_us"], event["count"]) for event in run["events"]] == [
        (-2_000_000, 200),
        (0, 501),
        (10, 1),
        (20, 1),
    ]
    assert all("501 times, until 5.000 s" in render(make_report(run)) for render in (render_html, render_markdown))


def test_the_page_has_all_events(make_run: Make, make_report: Make) -> None:
    sound = make_run()
    run = make_run(events=[fault_at(sound, number, kind="k", reason=f"Line {number}") for number in range(99)])
    assert "Line 98" in render_html(make_report(run))


def test_the_text_fits_a_terminal(make_run: Make, make_report: Make) -> None:
    report = make_report(make_run(title="A long title " * 6, error="The cluster is not healthy. " * 12))
    assert max(map(len, render_text(report).splitlines())) <= 120


def test_each_format_lists_what_no_drill_of_a_cluster_has_tried(make_run: Make, make_report: Make) -> None:
    def make(run_id: str, cluster: str, checks: dict[str, str], *faults: str) -> dict[str, Any]:
        return make_run(run_id, not_tried={"cluster": cluster, "checks": checks, "faults": list(faults)})

    report = make_report(
        make("1", "web", {"stop": "Tried later.", "freeze": "An old reason."}, "a reboot", "a full disk"),
        make("2", "web", {"freeze": "Not frozen."}, "a full disk", "a power loss"),
        make("3", "db", {}, "a reboot"),
    )
    check_report(json.loads(json.dumps(report)))
    for extension in ("html", "md", "txt", "xml"):
        text = RENDERINGS[extension](report)
        assert all(
            words in text for words in ("Not frozen.", "of web leaves out a full disk.", "of db leaves out a reboot.")
        )
        assert not any(words in text for words in ("Tried later", "An old reason", "a power loss"))


def test_an_outage_without_an_end_is_explained_by_its_cause_and_not_by_timers(make_run: Make) -> None:
    line = render_result(make_run(gap_us=9_000_000, cause="deadtime is 5 s", failure="Repair the check"))
    assert ("Repair the check" in line, "deadtime" in line) == (True, False)


@pytest.mark.parametrize(("gap_us", "verdict"), [(0, "inconclusive"), (100_000, "pass")])
def test_a_fault_that_no_client_notices_may_prove_nothing(make_run: Make, gap_us: int, verdict: str) -> None:
    assert make_run(gap_us=gap_us, doubt_without_outage="another unit")["verdict"] == verdict
