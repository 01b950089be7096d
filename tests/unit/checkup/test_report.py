# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Grouping, the report, and the directory of an adoption."""

from __future__ import annotations

import dataclasses
import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import jinja2
import pipeline_run  # noqa: F401  # makes the collection importable
import pytest
import yaml
from ansible_collections.steadfast.ha.plugins.action.checkup_step import render_page
from ansible_collections.steadfast.ha.plugins.module_utils.catalogue import facts, rule
from ansible_collections.steadfast.ha.plugins.module_utils.checkup import report, survey, text
from ansible_collections.steadfast.ha.plugins.module_utils.checkup.readers import CHECKUPS
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Node
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline import adoption
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.plugin_utils import adopt_directory
from checkup_world import build_machine

CHECKUP: Any = rule.Checkup(lambda _node: [], [], lambda *_: None, lambda *_: adoption.Adoption("x"))


def build_estate(keys: dict[str, str], silent: Any = (), checkup: Any = CHECKUP, **fields: Any) -> report.Estate:
    surveys: Any = {}
    for number, host in enumerate(keys, 1):
        member = facts.Member({}, list(keys[host]), **{"pid": 7, "version": "1", "units": ["x.service"], **fields})
        surveys[host] = {
            "machine": build_machine(host, number),
            "errors": {},
            "skipped": [],
            "not_checked": [],
            "exports": {"x": [None]},
        }
        surveys[host]["members"] = {"x": [dataclasses.asdict(member)]}
    return report.Estate({"x": checkup}, surveys, dict(silent), "ansible-playbook -i hosts")


def test_members_with_a_common_key_are_one_cluster() -> None:
    estate = build_estate({"a": "1", "b": "3", "c": "2", "d": "12", "e": "3"}, cluster_name="../shop")
    clusters = {cluster.name: cluster.hosts for cluster in estate.find_clusters()}
    assert clusters == {"x-shop": ["a", "c", "d"], "x-shop-2": ["b", "e"]}


def test_a_silent_host_and_an_unknown_member_are_findings() -> None:
    result = report.build_report(build_estate({"a": "1"}, {"b": "no route"}, peers={"192.0.2.11": "", "c": "f:1"}))
    assert [finding.rule for finding in result.list_open("high")] == ["host-not-read", "member-unknown"]
    assert text.format_report(result, "").endswith("steadfast.ha.drill -e ha_system=x -e target=a")


def test_a_risk_is_accepted_only_where_it_is_named() -> None:
    accepted: Any = [{"rule": "member-stopped", "reason": "in repair", "cluster": "x-a", "host": "b"}]
    findings = report.build_report(build_estate({"a": "1", "b": "1"}, pid=0), accepted).findings
    assert [(finding.evidence[0].host, finding.accepted) for finding in findings] == [("a", ""), ("b", "in repair")]
    accepted[0].update(rule="member-stoped", reason=" ")
    assert len(list(report.check_acceptances(accepted, {}))) == 2


def test_a_rule_that_breaks_is_not_checked() -> None:
    broken = dataclasses.replace(report.SILENT_HOST, name="broken", check=lambda cluster: cluster.members[9])
    estate = build_estate({"a": "1", "b": "1"}, checkup=dataclasses.replace(CHECKUP, rules=[broken]))
    assert [gap.rule for gap in report.build_report(estate).not_checked] == ["broken"]


def test_a_reader_that_breaks_hides_no_other_and_shows_no_secret() -> None:
    def read_members(node: Node) -> list[Any]:
        return [facts.Member(node.hide("hunter2"), [], config_errors=["bad line: pw hunter2"])]

    readers: Any = {"x": lambda _node: int("hunter2"), "y": read_members}
    checkups = {name: dataclasses.replace(CHECKUP, read_members=reader) for name, reader in readers.items()}
    result = survey.read_survey(Node(lambda _command: (1, "", "")), checkups)
    assert (list(result["errors"]), list(result["members"])) == (["x"], ["y"])
    assert "hunter2" not in str(result)


def test_the_page_runs_nothing_that_a_node_has_written() -> None:
    page = render_page(report.build_report(build_estate({"a": "1"}, role="<script>", config_errors=["<script>"])))
    assert (page.count("&lt;script&gt;"), page.count("<script"), page.count("src=")) == (2, 0, 0)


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
    content = adopt_directory.format_yaml({"a": "{{ lookup('pipe', 'id') }}", "b": adoption.Expression("{{ c }}")})
    assert [value.tag for _name, value in yaml.compose(content).value] == ["!unsafe", "tag:yaml.org,2002:str"]


@pytest.mark.parametrize("fields", [{"pid": 0}, {"peers": {"c": "f:1"}}, {"silent": {"c": "no route"}}])
def test_a_part_of_a_cluster_is_not_adopted(fields: Any) -> None:
    estate = build_estate({"a": "1", "b": "1"}, **fields)
    with pytest.raises(ValidationError):
        adopt_directory.adopt_cluster(estate, next(estate.find_clusters()))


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
            node = Node(run)
            vars(node)["_processes"] = [own for own in node.find_processes(name) if own.pid == process.pid]
            assert node.find_processes(name)
            survey.read_survey(node, CHECKUPS)
    assert [command for command in commands if directory in command or f"/proc/{process.pid}/" in command] == []
