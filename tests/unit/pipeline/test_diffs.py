# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A plan shows each difference once, and shortens only what is new and ours."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from first_examples import SYSTEMS, make_facts, make_run
from module_utils.catalogue.finding import Finding
from module_utils.catalogue.output import format_findings
from module_utils.host.files import diff_texts
from module_utils.node.layout import FIREWALL_TOOL, FIREWALL_UNIT_PATH
from module_utils.pipeline.render.diffs import format_diffs
from pipeline_run import ROOT, collect_configs

MARK = "# Ansible managed: role steadfast.ha.x\n"
SETTINGS = "".join(f"setting {number}\n" for number in range(9))


@pytest.mark.parametrize(
    ("path", "before", "after"),
    [
        ("/etc/x.conf", "", MARK),
        ("/etc/x.service", "[Unit]\n", MARK),
        ("/etc/users.service", "", MARK),
        ("/etc/steadfast/hook", "", "#!/bin/sh\n"),
    ],
)
def test_configuration_existing_files_and_the_users_own_are_shown_once(path: str, before: str, after: str) -> None:
    diff = diff_texts(path, before, after)
    text = format_diffs({"a": [diff], "b": [], "c": [diff]}, ["/etc/users.service"], is_verbose=False)
    assert f"{text}\n" == f"a, c:\n{diff}"


def test_only_a_new_file_is_shown_by_its_difference_from_another() -> None:
    before = {"a": "", "b": "", "c": "old\n"}
    diffs = {host: [diff_texts("/x.conf", text, f"{SETTINGS}name {host}\n")] for host, text in before.items()}
    short = "new: /x.conf, like that of a, except:\n-name a\n+name b\n"
    assert format_diffs(diffs, [], is_verbose=False) + "\n" == f"a:\n{diffs['a'][0]}b:\n{short}c:\n{diffs['c'][0]}"
    assert diffs["b"][0] in format_diffs(diffs, [], is_verbose=True)


def list_files(config: object) -> Iterator[tuple[str, str]]:
    if isinstance(config, dict) and "content" in config and "path" in config:
        yield config["path"] if isinstance(config["path"], str) else config["path"][0], config["content"]
    elif isinstance(config, (dict, list)):
        for entry in config.values() if isinstance(config, dict) else config:
            yield from list_files(entry)


@pytest.mark.parametrize("system", [*SYSTEMS, "node"])
def test_each_new_unit_and_script_of_ours_is_only_named(system: str) -> None:
    if system == "node":
        sources = {FIREWALL_TOOL: "steadfast-firewall", FIREWALL_UNIT_PATH: "steadfast-firewall.service"}
        files = {path: (ROOT / "roles/node/files" / name).read_text() for path, name in sources.items()}
    else:
        files = dict(list_files(collect_configs(make_run(system, make_facts("Debian 13")).render())))
    signs = ("#!/", "[Service]", "[Unit]", "\nimport ", "<%@")
    programs = {path for path, text in files.items() if any(sign in text for sign in signs)}
    assert programs
    for path, text in files.items():
        diffs = {"a": [diff_texts(path, "", text)]}
        assert (format_diffs(diffs, [], is_verbose=False) == f"a:\nnew: {path} (-v shows it)") == (path in programs), (
            path
        )
        assert diffs["a"][0].rstrip("\n") in format_diffs(diffs, [], is_verbose=True)


def test_an_equal_finding_about_each_host_is_one_line_with_all_names() -> None:
    findings = [Finding(host, "it is down", subject=host, rule="down", level="high") for host in "ab"]
    assert format_findings(findings) == ["a, b: it is down [high: down:a,down:b]"]
