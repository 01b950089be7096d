# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Our lines wrap at 120 columns, except what is pasted."""

from __future__ import annotations

from typing import Any

import pipeline_run  # noqa: F401 # It lets Python find the collection.
import pytest
from ansible_collections.steadfast.ha.plugins.plugin_utils.runtime import output
from module_utils.catalogue.wrapping import wrap_text
from module_utils.drill.report import text as drill_text
from module_utils.pipeline.plan import Row, format_rows
from steadfast_changes import read_plan

PROSE = " ".join(["the node's well-known word"] * 12)


def get_width(text: str) -> int:
    return max(map(len, text.splitlines()))


@pytest.mark.parametrize(("start", "indent"), [("", ""), ("- ", "  "), ("  ", "  "), ("  1. ", "     ")])
def test_a_long_line_hangs_below_its_start(start: str, indent: str) -> None:
    text = wrap_text(f"Headline\n\n{start}{PROSE}\n")
    assert 100 < get_width(text) <= 120
    assert text.split() == f"Headline {start}{PROSE}".split()
    assert {line.removesuffix(line.lstrip()) for line in text.splitlines()[3:]} == {indent}


@pytest.mark.parametrize(
    ("whole", "rest"),
    [
        (f"Run: crm_attribute {'--name x ' * 20}--update true", " [high: rule]."),
        (f"ansible-playbook {'-i inventory.yml ' * 10}steadfast.ha.drill", ""),
        ("systemctl disable --now pacemaker corosync", f". {PROSE}"),
        ("'ip address flush to 192.0.2.1'", f" {PROSE}"),
        ("steadfast.ha.tomcat_undrain -e ha_node=app1", f" {PROSE}"),
        ("""-e '{"ha_accept": ["a b", "c"]}'""", ""),
        ('ha_accept: ["single-link", "vrrp-open:vrrp"]', ""),
        ("/a-long/path" * 12, f" {PROSE}"),
    ],
)
def test_a_command_or_path_stays_whole_wherever_it_begins(whole: str, rest: str) -> None:
    for length in range(60, 119):
        text = wrap_text(f"- {'x' * length} {whole}{rest}")
        assert whole in text
        assert all(len(line) <= 120 or line.strip() == whole for line in text.splitlines())
        assert wrap_text(text) == text


@pytest.mark.parametrize("start", ["--- a\n+++ b\n@@ -1 +1 @@", "new: /etc/b, like that of n1, except:"])
def test_a_diff_is_not_wrapped_but_the_list_after_it_is(start: str) -> None:
    diff = f"{start}\n- {PROSE}\n+{PROSE}\n {PROSE}\n"
    text = wrap_text(f"{diff}Not healthy.\n- {PROSE}")
    assert text.startswith(diff)
    assert get_width(text.removeprefix(diff)) <= 120


def test_a_table_wraps_its_cells_and_the_lab_reads_them_again() -> None:
    nodes = [f"web{number}.frankfurt.example.org" for number in range(3)]
    table = format_rows([Row(", ".join(nodes), PROSE, f"why {PROSE}"), Row("db1", "reload", "a change")])
    assert get_width(table) <= 120
    assert read_plan(f"{table}\n", nodes[2]) == f"{PROSE}  nothing  why {PROSE}"
    assert read_plan(f"{table}\n", "db1") == "reload  nothing  a change"
    assert get_width(drill_text.format_table(["SYSTEM", "DETAIL"], [["tomcat", PROSE]])) <= 120


def test_a_secret_is_masked_before_its_cell_is_wrapped() -> None:
    assert "word" not in format_rows([Row("n1", "reload", PROSE)], lambda cell: cell.replace(PROSE, "***"))


def test_sections_and_warnings_fit_with_ansibles_prefix(capsys: Any) -> None:
    output.print_section("Plan", PROSE)
    output.print_warning(PROSE)
    for text in capsys.readouterr():
        assert 100 < get_width(text) <= 120
        assert PROSE in " ".join(text.split())


@pytest.mark.parametrize("has_rescue", [False, True])
def test_the_reason_of_a_stop_is_wrapped_unless_a_rescue_reads_it(has_rescue: bool, monkeypatch: Any) -> None:
    monkeypatch.setattr(output, "prints_json", lambda: False)
    monkeypatch.setattr(output, "has_rescue", lambda _action: has_rescue)
    with pytest.raises(output.StopError) as stop:
        output.stop_with_reason(None, PROSE)
    assert (get_width(stop.value.message) > 120) == has_rescue
