# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Grouping, the report, and the directory of an adoption."""

from __future__ import annotations

import dataclasses
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import jinja2
import pipeline_run  # noqa: F401  # makes the collection importable
import pytest
import yaml
from ansible_collections.steadfast.ha.plugins.action.checkup_step import render_page
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.facts import Member, Setting
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.finding import Finding
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.reader import Reader
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.rules import machines, members, vips
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.rules.configs import CONFIG_INVALID
from ansible_collections.steadfast.ha.plugins.module_utils.checkup import report, survey, text
from ansible_collections.steadfast.ha.plugins.module_utils.checkup.adopt import adopt_cluster
from ansible_collections.steadfast.ha.plugins.module_utils.checkup.estate import Estate
from ansible_collections.steadfast.ha.plugins.module_utils.checkup.readers import READERS
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Inspector
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.operations import adoption
from ansible_collections.steadfast.ha.plugins.plugin_utils.adopt import directory as adopt_directory
from ansible_collections.steadfast.ha.plugins.plugin_utils.adopt.variables import drop_defaults, format_yaml
from checkup_world import build_machine

RULES = [*members.RULES, *machines.RULES, vips.NO_STANDBY]


def build_estate(keys: dict[str, str], silent: Any = (), rules: Any = RULES, of_b: Any = (), **fields: Any) -> Estate:
    """``keys``: host -> the keys of its member, one in each character. The state of a member is its fields."""
    surveys: Any = {}
    for number, host in enumerate(keys, 1):
        state = {"keys": list(keys[host]), "pid": 7, "version": "1", "units": ["x.service"], "can_serve": True}
        surveys[host] = {
            "machine": build_machine(host, number),
            "states": {"x": [{**state, "is_serving": host == "a", **fields, **dict(of_b if host == "b" else ())}]},
            "errors": {},
            "skipped": [],
            "unsupported": [],
            "started_by": {},
            "not_checked": [],
            "exports": {"x": [None]},
        }
    system: Any = SimpleNamespace(
        rules=rules,
        list_members=lambda state: [Member(**state)],
        list_variables=None,
        adopt=lambda *_arguments: adoption.Adoption("x"),
    )
    return Estate({"x": system}, surveys, dict(silent), "ansible-playbook -i hosts")


def test_members_with_a_common_key_are_one_cluster() -> None:
    estate = build_estate({"a": "1", "b": "3", "c": "2", "d": "12", "e": "3"}, cluster_name="../shop")
    clusters = {cluster.name: cluster.hosts for cluster in estate.find_clusters()}
    assert clusters == {"x-shop": ["a", "c", "d"], "x-shop-2": ["b", "e"]}


def test_no_cluster_can_take_the_name_of_another() -> None:
    estate = build_estate({"a": "1", "b": "2", "c": "3"}, cluster_name="shop", of_b={"cluster_name": "shop-2"})
    assert [cluster.name for cluster in estate.find_clusters()] == ["x-shop", "x-shop-2", "x-shop-3"]


def test_a_silent_host_and_an_unknown_member_are_findings() -> None:
    result = report.build_report(build_estate({"a": "1"}, {"b": "no route"}, peers={"192.0.2.11": "", "c": "f:1"}))
    assert [finding.rule for finding in result.list_open()] == ["host-not-read", "member-unknown"]
    assert text.format_report(result, "").endswith("steadfast.ha.drill -e ha_system=x -e target=a")
    assert re.search("no request to a VIP.*\n.*steadfast.ha.x_verify -e target=a", text.format_report(result, ""))


def build_started_by(uid: int, keys: dict[str, str]) -> Estate:
    """The user eve has started the member on b, which has a high finding."""
    estate = build_estate(
        keys, rules=[CONFIG_INVALID], of_b={"findings": [Finding("", "x", rule="config-invalid", level="high")]}
    )
    estate.surveys["b"]["started_by"] = {"7": {"name": "eve", "uid": uid}}
    return estate


def test_a_cluster_without_a_unit_shows_its_account_in_each_output() -> None:
    result = report.build_report(build_started_by(999, {"a": "1", "b": "2"}))
    title = "x-b (started by the user eve)"
    printed = text.format_report(result, "")
    assert printed.count(title) == printed.count("x-b") == 3
    page = render_page(result)
    assert page.count(f">{title}") == page.count(">x-b") == 4
    assert [cluster.started_by for cluster in result.clusters] == [[], ["eve"]]
    assert [entry.started_by for entry in result.findings] == [["eve"]]


def test_a_local_user_neither_fails_a_run_nor_lets_it_pass() -> None:
    estate = build_started_by(1000, {"a": "1", "b": "2"})
    result = report.build_report(estate)
    assert result.list_open("high")
    assert not result.fails_on("high")
    assert "checkup_fail_on ignores x-b" in text.format_report(result, "")
    assert "checkup_fail_on ignores x-b" in render_page(result)
    assert next(estate.find_clusters()).others == []
    alone = dataclasses.replace(build_started_by(1000, {"b": "2"}), accepted={"b": ["config-invalid"]})
    assert report.build_report(alone).fails_on("high")


def test_a_service_that_was_started_by_hand_fails_a_run() -> None:
    of_system_account = build_started_by(999, {"a": "1", "b": "2"})
    named = dataclasses.replace(build_started_by(1000, {"a": "1", "b": "2"}), service_users={"b": ["eve"]})
    beside_a_unit = build_started_by(1000, {"a": "1", "b": "1"})
    assert all(report.build_report(estate).fails_on("high") for estate in (of_system_account, named, beside_a_unit))


def test_a_risk_is_accepted_only_where_it_is_named() -> None:
    estate = build_estate({"a": "1", "b": "1", "c": "2", "d": "2"}, pid=0)
    entries = report.build_report(dataclasses.replace(estate, accepted={"a": ["member-stopped:b"]})).findings
    places = [(place.host, entry.is_accepted) for entry in entries for place in entry.places]
    assert places == [("a", False), ("c", False), ("d", False), ("b", True)]


@pytest.mark.parametrize(
    ("hosts", "of_b", "silent", "expected"),
    [
        ("ab", {}, {}, ("sound", ["a", "b"], [])),
        ("ab", {"pid": 0, "can_serve": False}, {}, ("exposed", ["b"], ["a"])),
        ("ab", {"is_drained": True, "can_serve": False}, {}, ("exposed", ["b"], ["a"])),
        ("abc", {"pid": 0, "can_serve": False}, {}, ("sound", ["a", "b", "c"], [])),
        ("a", {}, {}, ("exposed", [], ["a"])),
        ("ab", {}, {"c": "no route"}, ("unknown", [], [])),
        ("b", {"pid": 0, "can_serve": False}, {}, ("down", [], ["b"])),
    ],
)
def test_the_report_begins_with_which_machine_may_fail(hosts: str, of_b: Any, silent: Any, expected: Any) -> None:
    result = report.build_report(build_estate(dict.fromkeys(hosts, "1"), silent, of_b=of_b))
    verdict = result.clusters[0].verdict
    assert (verdict.state, verdict.may_fail, verdict.must_not_fail) == expected
    assert text.format_report(result, "").splitlines()[0].endswith(verdict.text)
    page = render_page(result)
    assert page.index(verdict.text) < page.index("<figure")


def test_a_service_that_cannot_be_judged_is_not_called_serving_and_fails_a_run() -> None:
    broken = dataclasses.replace(report.SILENT_HOST, name="broken", check=lambda facts: facts.members[9])
    estate = build_estate({"a": "1", "b": "1"}, rules=[broken])
    result = report.build_report(estate)
    assert "NOT KNOWN" in text.format_report(result, "")
    assert result.fails_on("high")
    assert not report.build_report(dataclasses.replace(estate, accepted={"a": ["broken"]})).fails_on("high")


def test_a_cluster_in_which_no_member_serves_is_not_safe() -> None:
    (cluster,) = report.build_report(build_estate({"b": "1", "c": "1"})).clusters
    assert (cluster.verdict.state, cluster.verdict.may_fail) == ("unknown", [])


def test_software_that_is_not_supported_is_named_however_much_else_was_not_checked() -> None:
    estate = build_estate({"a": "1", "b": "1"}, not_checked=list("123456"))
    for entry in estate.surveys.values():
        entry["unsupported"] = ["Redis Sentinel"]
    result = report.build_report(estate)
    assert "cannot judge Redis Sentinel on a, b" in text.format_report(result, "")
    assert "cannot judge Redis Sentinel on a, b" in render_page(result)


def test_the_picture_marks_the_member_whose_value_differs() -> None:
    shared = {"timeout": Setting("15000", "b.conf:9")}
    estate = build_estate(dict.fromkeys("abcd", "1"), of_b={"shared": shared}, shared={"timeout": Setting("5000")})
    result = report.build_report(estate)
    assert [member.faults for member in result.clusters[0].members] == [[], ["members-differ"], [], []]
    [place] = result.findings[0].places
    assert (place.member, place.text) == ("b", "timeout differs: b has 15000 (b.conf:9), the 3 others have 5000")


def test_a_rule_that_breaks_is_not_checked_and_hides_no_other() -> None:
    broken = dataclasses.replace(report.SILENT_HOST, name="broken", check=lambda facts: facts.members[9])
    result = report.build_report(build_estate({"a": "1", "b": "1"}, rules=[broken, *RULES], of_b={"version": "2"}))
    assert [gap.rule for gap in result.not_checked] == ["broken"]
    assert [entry.rule for entry in result.findings] == ["versions-differ"]


def test_a_reader_that_breaks_hides_no_other_and_shows_no_secret() -> None:
    finders: Any = {"x": lambda _node: int("hunter2"), "y": lambda node: [{"version": node.hide("hunter2")}]}
    readers: Any = {name: Reader(find, lambda state: [Member(**state)], print) for name, find in finders.items()}
    result = survey.read_survey(Inspector(lambda _command: (1, "", "")), readers)
    assert (list(result["errors"]), list(result["states"])) == (["x"], ["y"])
    assert "hunter2" not in str(result)


def test_the_page_runs_nothing_that_a_node_has_written() -> None:
    finding = Finding("", "<script>", "<script>", command="<script>", rule="config-invalid")
    page = render_page(report.build_report(build_estate({"a": "1"}, role="<script>", findings=[finding])))
    assert (page.count("&lt;script&gt;"), page.count("<script"), page.count("src=")) == (4, 0, 0)


def test_adopt_accepts_by_name_what_verify_would_fail_on_and_refuses_what_the_plan_would() -> None:
    estate = build_estate({"a": "1", "b": "1"}, of_b={"shared": {"key": Setting("2")}}, shared={"key": Setting("1")})
    accepted = adopt_cluster(estate, next(estate.find_clusters())).accepted
    content = format_yaml({}, accepted={**accepted, "x:a\nb: {{ c }}": "one\ntwo: 2"})
    assert yaml.load(content.replace("!unsafe", ""), yaml.SafeLoader) == {
        "ha_accept": ["members-differ:key", "x:a\nb: {{ c }}"]
    }
    estate = build_estate({"a": "1", "b": "1"}, findings=[Finding("", "bad", rule="config-invalid")])
    with pytest.raises(ValidationError, match="config-invalid"):
        adopt_cluster(estate, next(estate.find_clusters()))


def test_adopt_writes_no_default_and_numbers_as_numbers() -> None:
    entry = {"port": {"type": "int", "default": 1}, "fall": {"type": "int"}, "name": {"type": "str"}}
    options: Any = {
        "a": {"type": "bool", "default": True},
        "b": {"type": "str", "default": "{{ c }}"},
        "list": {"type": "list", "elements": "dict", "default": [], "options": entry},
    }
    variables = {"a": True, "b": "{{ c }}", "list": [{"port": "1", "fall": "3", "name": "7"}]}
    assert drop_defaults(variables, options) == {"b": "{{ c }}", "list": [{"fall": 3, "name": "7"}]}
    assert format_yaml({"a": False}, {"a": "Off, as it was"}) == "---\n# Off, as it was.\na: false\n"


@pytest.mark.parametrize(
    "content", ["key s3cr3t\n", "{{ 1 }} {% x %} {# ${a} {{{ key s3cr3t", "# old password=s3cr3t", "{s3cr3t}"]
)
def test_a_template_renders_to_the_file_and_has_no_secret(content: str) -> None:
    result = adoption.Adoption("x")
    result.add_template("a", content, r"(?:key |\{)(s\w+)")
    source = result.files["templates/a.j2"]
    assert "s3cr3t" not in source
    assert jinja2.Template(source, keep_trailing_newline=True).render(result.secrets) == content


def test_text_of_a_node_is_never_evaluated() -> None:
    content = format_yaml({"a": "{{ lookup('pipe', 'id') }}", "b": adoption.Expression("{{ c }}")})
    assert [value.tag for _name, value in yaml.compose(content).value] == ["!unsafe", "tag:yaml.org,2002:str"]


@pytest.mark.parametrize("fields", [{"pid": 0}, {"peers": {"c": "f:1"}}, {"silent": {"c": "no route"}}])
def test_a_part_of_a_cluster_is_not_adopted(fields: Any) -> None:
    estate = build_estate({"a": "1", "b": "1"}, **fields)
    with pytest.raises(ValidationError):
        adopt_cluster(estate, next(estate.find_clusters()))


def test_no_file_is_overwritten(tmp_path: Path) -> None:
    adopt_directory.write_directory(tmp_path / "x", {"a/b": "first"})
    with pytest.raises(OSError, match=r"not empty|exists"):
        adopt_directory.write_directory(tmp_path / "x", {"a/b": "second"})
    assert [path.read_text() for path in tmp_path.rglob("b")] == ["first"]


@pytest.mark.parametrize(
    "name", ["keepalived", "heartbeat", "corosync", "pacemakerd", "apache2", "redis-server", "java"]
)
def test_no_reader_runs_the_program_of_another_user(name: str) -> None:
    commands: list[str] = []

    def run(command: Any) -> tuple[int, str, str]:
        commands.append(" ".join(command))
        return 1, "", ""

    with tempfile.TemporaryDirectory() as directory:
        os.chmod(directory, 0o755)
        program = shutil.copy("/bin/cat", f"{directory}/{name}")
        with subprocess.Popen(
            [program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, user=os.getuid() or 65534
        ) as process:
            # Popen returns a moment before the process has its new name.
            process.stdin.write(b"runs\n")
            assert process.stdout.readline() == b"runs\n"
            node = Inspector(run)
            vars(node)["_processes"] = [entry for entry in node.find_processes(name) if entry.pid == process.pid]
            assert node.find_processes(name)
            survey.read_survey(node, READERS)
    assert [command for command in commands if directory in command or f"/proc/{process.pid}/" in command] == []
