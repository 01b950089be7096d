# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Templates are rendered by Ansible itself. Whatever goes wrong names the template and the line."""

from __future__ import annotations

import dataclasses
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from module_utils.pipeline.render.templates import NoValues, Template, mask_diff
from module_utils.pipeline.rendered_files import add_header, locate_error, mask_secrets
from pipeline_run import DataLoader, Renderer, Templar, collection_errors

UNIT = Template("heartbeat", "hbctl.j2", NoValues, "my_template")


def make_renderer(directory: Path, name: str, **variables: Any) -> Any:
    loader = DataLoader()
    task_vars = {"ansible_inventory_sources": [str(directory)], **variables}
    return Renderer(loader, Templar(loader, task_vars), task_vars, {"my_template": name}, [])


def render(directory: Path, text: str, computed: Any = None, **variables: Any) -> Any:
    (directory / "templates").mkdir(exist_ok=True)
    (directory / "templates" / "mine.j2").write_text(text)
    return make_renderer(directory, "mine.j2", **variables)(UNIT, computed or {}, "/etc/x.conf")


def test_a_template_beside_the_inventory_sees_variables_and_computed_values(tmp_path: Path) -> None:
    file = render(tmp_path, "a {{ port }}\nb {{ computed.password }}", {"password": "{{ 1 + 1 }}"}, port=1)
    assert file["text"] == "a 1\nb {{ 1 + 1 }}\n"
    assert file["content"] == f"# Ansible managed: role steadfast.ha.heartbeat\n{file['text']}"


@pytest.mark.parametrize("text", ["plain 1\n", "[1, 2]\n", "{'a': 1}\n", "", "{% if false %}x{% endif %}"])
def test_output_stays_text(tmp_path: Path, text: str) -> None:
    assert render(tmp_path, text)["text"] == ("" if "{%" in text else text)


@pytest.mark.parametrize("first_line", ["one", "#jinja2: lstrip_blocks: True"])
@pytest.mark.parametrize(
    ("line", "cause"),
    [
        ("port {{ prot }}", "'prot' is undefined"),
        ("port {{ prot | int }}", "'prot' is undefined"),
        ("{% for x in prot %}{% endfor %}", "'prot' is undefined"),
        ("port {{ computed.prot }}", "prot"),
        ("port {{ 1 | nofilter }}", "nofilter"),
        ("port {{ 1 + }}", "unexpected"),
        ("{% endfor %}", "endfor"),
        ("port {{ 1 / 0 }}", "zero"),
        ("{% include 'missing.j2' %}", "missing.j2"),
    ],
)
def test_an_error_names_template_line_and_cause(tmp_path: Path, first_line: str, line: str, cause: str) -> None:
    with pytest.raises(collection_errors.ValidationError) as caught:
        render(tmp_path, f"{first_line}\nprot s3cr\n{line}\nfour\n")
    assert str(caught.value).startswith("template mine.j2, line 3: ")
    assert cause in str(caught.value)
    assert "s3cr" not in str(caught.value)


def test_a_missing_template_names_its_variable(tmp_path: Path) -> None:
    with pytest.raises(collection_errors.ValidationError, match=r"my_template: the template other\.j2 was not found"):
        make_renderer(tmp_path, "other.j2")(UNIT, {}, "/etc/x.conf")


def test_a_template_that_the_role_hides_is_named(tmp_path: Path) -> None:
    (tmp_path / "templates").mkdir()
    (tmp_path / "templates" / "hardening.j2").write_text("mine\n")
    renderer = make_renderer(tmp_path, "hardening.j2")
    file = renderer(Template("cluster", "hardening.j2", NoValues, "my_template"), {}, "/etc/x.conf")
    assert "mine" not in file["text"]
    assert f"{tmp_path}/templates/hardening.j2 is not used" in renderer.warnings[0]


@pytest.mark.parametrize(
    ("content", "style", "expected"),
    [
        ("#!/bin/sh\ntrue\n", "hash", "#!/bin/sh\n# mark\ntrue\n"),
        ('<?xml version="1.0"?><a/>\n', "xml", '<?xml version="1.0"?>\n<!-- mark -->\n<a/>\n'),
        ("user a\n", "none", "user a\n"),
    ],
)
def test_the_header_leaves_a_file_valid(content: str, style: Any, expected: str) -> None:
    assert add_header(content, ["mark"], style) == expected


def test_a_secret_that_contains_another_is_masked_whole() -> None:
    assert mask_secrets("a s3cr-long b s3cr 1", ["s3cr", "s3cr-long", "1"]) == "a *** b *** 1"


def test_secret_variables_in_a_users_template_are_collected(tmp_path: Path) -> None:
    (tmp_path / "mine.j2").write_text("-p{{ db_password }} -a {{ vault_redis.a }} {{ port }}")
    variables = {"db_password": "first", "vault_redis": {"a": "second"}, "port": "8080", "unused_secret": "third"}
    renderer = make_renderer(tmp_path, "mine.j2", **variables)
    renderer(UNIT, {}, "/etc/x.conf")
    assert (sorted(renderer.secrets), renderer.warnings) == (["first", "second"], [])


def test_values_that_look_like_secrets_are_masked() -> None:
    diff = '+Environment="DB_PASSWORD=abc" API_TOKEN=def http://me:ghi@host:80/ http://host:80/a secretRequired="true"'
    assert mask_diff(diff, []) == diff.replace("abc", "***").replace("def", "***").replace("ghi", "***")


def test_a_users_template_that_is_not_parsed_is_reported_as_not_checked(tmp_path: Path) -> None:
    (tmp_path / "mine.j2").write_text("[Servce]")
    renderer = make_renderer(tmp_path, "mine.j2")
    renderer(dataclasses.replace(UNIT, is_parsed=False), {}, "/etc/x.conf")
    assert renderer.warnings == ["not checked: the role does not parse /etc/x.conf, which is rendered from mine.j2"]


@pytest.mark.parametrize(
    ("error", "line"),
    [
        ("Syntax error on line 3 of /etc/mods-enabled/x.conf: Invalid command", 2),
        ("Syntax error on line 3 of /etc/other.conf: Invalid command 'patern'", 0),
        ("SEVERE [org.Digester] Begin event threw exception | java.lang.ClassNotFoundException: org.Valv", 1),
        ("Match [Server/Valve] failed to set property [patern]", 2),
        ("Unrecognized VM option 'nonsense'", 3),
        ("[Valve] is on two lines", 0),
    ],
)
def test_the_error_of_a_program_gets_the_line_of_the_template(tmp_path: Path, error: str, line: int) -> None:
    file = render(tmp_path, '<Valve className="org.Valv"/>\n<Valve patern="a"/>\nOPTS="-XX:+nonsense"\n')
    assert locate_error([file], error) == (f"x.conf:{line} (rendered from mine.j2)" if line else "")


def render_bytes(directory: Path, content: bytes, template: Any = UNIT) -> Any:
    (directory / "mine.j2").write_bytes(content)
    return make_renderer(directory, "mine.j2")(template, {}, "/etc/x.conf")


@pytest.mark.parametrize(
    "text", ["a\nb\n", "{{ 'a' }}\nb", "{% include 'part.j2' %}\nb\n", "#jinja2: trim_blocks: True\n{{ 'a' }}\nb\n"]
)
def test_a_template_from_windows_gives_the_same_file(tmp_path: Path, text: str) -> None:
    (tmp_path / "part.j2").write_bytes("a\r\n\r\n".encode("utf-8-sig"))
    content = text.replace("\n", "\r\n").encode("utf-8" if text.startswith("#") else "utf-8-sig")
    assert render_bytes(tmp_path, content)["text"].replace("\n\n", "\n") == "a\nb\n"


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"a\n# M\xfcller\n", "template mine.j2, line 2: .*iconv -f ISO-8859-1"),
        ("{{ 1 }}\n".encode("utf-16"), "template mine.j2, line 1: .*iconv -f UTF-16"),
        ("#jinja2: trim_blocks: False\n".encode("utf-8-sig"), "template mine.j2, line 1: .*byte order mark"),
        (b"a\n{% include 'part.j2' %}\n", "template mine.j2.*a file that it includes is not in UTF-8"),
        (b"{% include 'mine.j2' %}\n", "template mine.j2.*repeat without end"),
        (b"a\n{{ 'b' * 200000 }}\n", r"x.conf:2 \(rendered from mine.j2\): this line has more than"),
    ],
)
def test_a_template_that_cannot_be_read_is_refused_with_the_cause(tmp_path: Path, content: bytes, message: str) -> None:
    (tmp_path / "part.j2").write_bytes(b"M\xfcller\n")
    with pytest.raises(collection_errors.ValidationError, match=message):
        render_bytes(tmp_path, content)


def test_xml_declares_the_encoding_in_which_it_is_written(tmp_path: Path) -> None:
    content = '<?xml version="1.0" encoding="ISO-8859-1"?>\n<a b="gr\xfcn"/>\n'.encode("utf-8-sig")
    file = render_bytes(tmp_path, content, dataclasses.replace(UNIT, comment_style="xml"))
    assert ElementTree.fromstring(file["content"].encode()).get("b") == "gr\xfcn"
