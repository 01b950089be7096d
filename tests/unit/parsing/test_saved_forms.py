# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Our own sample files give the same result, or a message with the cause, in each form in which editors save them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from file_formats import RefusedError, read_file
from first_examples import make_facts, make_run
from pipeline_run import ROOT, collect_configs

#: format -> the system whose first example renders it, and the end of its path
RENDERED = {
    "ha.cf": ("heartbeat", "/ha.cf"),
    "haresources": ("heartbeat", "/haresources"),
    "authkeys": ("heartbeat", "/authkeys"),
    "keepalived.conf": ("keepalived", "/keepalived.conf"),
    "corosync.conf": ("pacemaker", "/corosync.conf"),
    "redis.conf": ("redis_cluster", "7000.conf"),
    "users.acl": ("redis_cluster", ".acl"),
    "unit": ("redis_cluster", ".service"),
    "elasticsearch.yml": ("elasticsearch", "/elasticsearch.yml"),
    "server.xml": ("tomcat", "/server.xml"),
    "environment": ("tomcat", "/environment"),
    "apache.conf": ("tomcat", "/jk.conf"),
    "workers.properties": ("tomcat", "/workers.properties"),
}
STORED = {"rehearsal.yml": "examples/site/rehearsal.yml"}


def add_comment(text: str, words: str) -> str:
    return text + (f"<!-- {words} -->\n" if text.startswith("<") else f"# {words}\n")


FORMS: dict[str, Callable[[str], bytes]] = {
    "CRLF": lambda text: text.replace("\n", "\r\n").encode(),
    "mixed line ends": lambda text: text.replace("\n", "\r\n", text.count("\n") // 2).encode(),
    "CR": lambda text: text.replace("\n", "\r").encode(),
    "BOM": lambda text: text.encode("utf-8-sig"),
    "BOM and CRLF": lambda text: text.replace("\n", "\r\n").encode("utf-8-sig"),
    "UTF-16": lambda text: text.replace('"utf-8"', '"UTF-16"').encode("utf-16"),
    "UTF-16 without BOM": lambda text: text.replace('"utf-8"', '"UTF-16"').encode("utf-16-be"),
    "Latin-1 comment": lambda text: add_comment(text, "M\xfcller").replace('"utf-8"', '"ISO-8859-1"').encode("latin-1"),
    "UTF-8 comment": lambda text: add_comment(text, "M\xfcller \u5f20\u4f1f").encode(),
    "no final line break": lambda text: text.rstrip("\n").encode(),
    "empty lines at the end": lambda text: f"{text}\n\n".encode(),
    "trailing blanks": lambda text: text.replace("\n", "  \n").encode(),
    "tabs": lambda text: re.sub(r"(?m)^ +", "\t", text).encode(),
}
_DAEMON = ("ha.cf", "haresources", "authkeys")
_BYTE_LINES = ("keepalived.conf", "corosync.conf", "redis.conf", "apache.conf", "users.acl")
_NOT_UTF16 = (*_DAEMON, *_BYTE_LINES, "workers.properties", "elasticsearch.yml")
#: format and form -> the cause in the message. All others give the same result.
CAUSES = {
    **{(name, form): "iconv -f UTF-16" for name in _NOT_UTF16 for form in ("UTF-16", "UTF-16 without BOM")},
    **{(name, form): "byte order mark" for name in _BYTE_LINES for form in ("BOM", "BOM and CRLF")},
    **{(name, "CR"): "CR alone" for name in _NOT_UTF16 if name != "elasticsearch.yml"},
    ("elasticsearch.yml", "Latin-1 comment"): "not in UTF-8",
    ("rehearsal.yml", "Latin-1 comment"): "not in UTF-8",
    ("rehearsal.yml", "UTF-16 without BOM"): "not in UTF-8",
    ("rehearsal.yml", "tabs"): "cannot start any token",
    ("users.acl", "Latin-1 comment"): "has no comments",
    ("users.acl", "UTF-8 comment"): "has no comments",
}


def list_files(value: Any) -> Iterator[dict[str, str]]:
    if isinstance(value, dict) and {"path", "text", "template"} <= value.keys():
        yield value
    elif isinstance(value, (dict, list)):
        for entry in value.values() if isinstance(value, dict) else value:
            yield from list_files(entry)


@cache
def render_example(system: str) -> list[dict[str, str]]:
    return list(list_files(dict(collect_configs(make_run(system, make_facts("Debian 12")).render()))))


def read_sample(name: str) -> str:
    if name in STORED:
        return (ROOT / STORED[name]).read_text(encoding="utf-8")
    system, ending = RENDERED[name]
    return next(file["content"] for file in render_example(system) if file["path"].endswith(ending))


#: Users give us these as templates, which the renderer refuses in such forms.
AS_TEMPLATES = [(name, form) for name in ("unit", "environment") for form in ("UTF-16", "UTF-16 without BOM")]


@pytest.mark.parametrize(
    ("name", "form"),
    [(name, form) for name in (*RENDERED, *STORED) for form in FORMS if (name, form) not in AS_TEMPLATES],
)
def test_a_sample_means_the_same_or_is_refused_with_the_cause(tmp_path: Path, name: str, form: str) -> None:
    path = tmp_path / "sample"
    # The ACL file has only one line otherwise.
    text = read_sample(name) + ("user other off\n" if name == "users.acl" else "")
    path.write_bytes(text.encode())
    expected = read_file(name, path)
    assert expected
    path.write_bytes(FORMS[form](text))
    if (name, form) not in CAUSES:
        assert read_file(name, path) == expected
        return
    with pytest.raises(RefusedError, match=CAUSES[name, form]) as refusal:
        read_file(name, path)
    assert re.search(r"sample(:|.* line )\d+", str(refusal.value))


@pytest.mark.parametrize(
    ("name", "content", "expected"),
    [
        ("keepalived.conf", "\na 1 # b\fc\u2028d\re\n!\n".encode(), [(["a", "1"], [])]),
        ("keepalived.conf", b"auth_pass gr\xfcn\n", [(["auth_pass", "gr\udcfcn"], [])]),
        ("keepalived.conf", "auth_pass a\xa0b\n".encode(), [(["auth_pass", "a\xa0b"], [])]),
        ("redis.conf", b"# a\rport 1\nrequirepass gr\xfcn\n", ({"requirepass": [("gr\udcfcn",)]}, {})),
        ("server.xml", b'<?xml version="1.0" encoding="windows-1252"?><a b="\x80\xfc"/>', [("a", {"b": "\u20ac\xfc"})]),
        ("server.xml", b'<!DOCTYPE a [<!ENTITY b "1"><!ENTITY c "&b;2">]><a d="&c;"/>', [("a", {"d": "12"})]),
        ("catalina.properties", b"#a=\\\nb: gr\xfcn \\\r\n  \\u00e4\nc\\:d 1", {"b": "gr\xfcn \xe4", "c:d": "1"}),
        ("apache.conf", b'Include \\\r\n "a b.conf"\n# \\\nInclude "a b.conf"\nC \\', {"": [("a", ["1"]), ("c", [])]}),
    ],
)
def test_a_file_is_read_as_its_program_reads_it(tmp_path: Path, name: str, content: bytes, expected: object) -> None:
    (tmp_path / "a b.conf").write_text("A 1\n")
    (tmp_path / "file").write_bytes(content)
    assert read_file(name, tmp_path / "file") == expected


@pytest.mark.parametrize(
    ("encoding", "message"), [("UTF-8", "file:2: .*not in the encoding"), ("EBCDIC-X", "file:1: .*not supported")]
)
def test_xml_in_another_encoding_than_it_declares_is_refused(tmp_path: Path, encoding: str, message: str) -> None:
    (tmp_path / "file").write_bytes(f'<?xml version="1.0" encoding="{encoding}"?>\n<a b="\xfc"/>'.encode("latin-1"))
    with pytest.raises(RefusedError, match=message):
        read_file("server.xml", tmp_path / "file")
