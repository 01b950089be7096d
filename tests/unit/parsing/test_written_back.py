# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is not plain UTF-8 in a user's file is written back as it was, or is refused with file and line."""

from __future__ import annotations

import json
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from module_utils.checkup import survey
from module_utils.host.exported_files import COMMENT_ANYWHERE, COMMENT_ON_OWN_LINE, export_text
from module_utils.host.inspection import Inspector
from module_utils.host.module import NodeModule
from module_utils.host.process import HostError
from module_utils.node import apply
from module_utils.node.prerequisites.hosts import set_rows
from module_utils.parsing.text import decode_text
from module_utils.systems.heartbeat.change.validate import check_present_files


def test_the_lines_of_the_operator_in_hosts_keep_their_bytes(tmp_path: Path) -> None:
    hosts = tmp_path / "hosts"
    content = b"\xef\xbb\xbf127.0.0.1 localhost\r\n# M\xfcller\x0c10.0.0.9 old\xe2\x80\xa810.0.0.8 older\r\n"
    hosts.write_bytes(content)
    apply.write_file(str(hosts), set_rows(apply.read_file(str(hosts)), ["192.0.2.1 web1"]))
    assert hosts.read_bytes().startswith(content + b"# BEGIN")
    apply.write_file(str(hosts), set_rows(apply.read_file(str(hosts)), []))
    assert hosts.read_bytes() == content


def test_adopt_keeps_a_comment_readable_and_refuses_a_value() -> None:
    text = decode_text(b"# M\xfcller\nAlias /a /b # b\xfccher\n")
    assert export_text("/site", text, COMMENT_ANYWHERE) == "# M\\xfcller\nAlias /a /b # b\\xfccher\n"
    with pytest.raises(HostError, match="/site:2: this value is not in UTF-8"):
        export_text("/site", text, COMMENT_ON_OWN_LINE)


def test_adopt_names_a_variable_of_a_process_that_is_not_utf8() -> None:
    reader: Any = SimpleNamespace(read_export=lambda *_arguments: {"environment": {"PASS": decode_text(b"gr\xfcn")}})
    member: Any = SimpleNamespace(program="tomcat")
    refusal = survey._read_export(Inspector(lambda _command: (0, "", "")), reader, member)
    assert str(refusal).startswith("tomcat environment PASS: this value is not in UTF-8")


@pytest.mark.parametrize("method", ["exit_json", "fail_json"])
def test_the_result_of_a_module_is_utf8(monkeypatch: pytest.MonkeyPatch, method: str) -> None:
    results = []
    monkeypatch.setattr(AnsibleModule, method, lambda _module, **result: results.append(result))
    word = decode_text(b"b\xfccher")
    getattr(object.__new__(NodeModule), method)(msg=word, state={word: [(word, 1)]})
    escaped = "b\\xfccher"
    assert json.loads(json.dumps(results)) == [{"msg": escaped, "state": {escaped: [[escaped, 1]]}}]


@pytest.mark.parametrize("name", ["ha.cf", "haresources", "authkeys", "nodeinfo"])
def test_the_plan_of_heartbeat_refuses_a_present_file_in_utf16(tmp_path: Path, name: str) -> None:
    (tmp_path / name).write_bytes("# M\xfcller\r\n".encode("latin-1"))
    assert check_present_files(str(tmp_path)) == []
    (tmp_path / name).write_bytes("auth 1\r\n".encode("utf-16"))
    [error] = check_present_files(str(tmp_path))
    assert error.startswith(f"{tmp_path}/{name}:1: ")
    assert "iconv -f UTF-16 -t UTF-8" in error
