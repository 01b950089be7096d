# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files of a CATALINA_BASE, applications, and several files that change together."""

from __future__ import annotations

import os
import zipfile
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from module_utils.checkpoint.store import compute_digest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.config.catalina.parser import parse_environment
from module_utils.systems.tomcat.config.catalina.war import inspect_archive, is_valid_name
from module_utils.systems.tomcat.config.file_set import File, FileSet, read_path
from tomcat_cluster import SAME_KEY, get_instance, make_application, render_cluster

SHOP = make_application("shop", checksum="sha256:" + "0123456789abcdef" * 4)


def render_instance(address: str = "192.0.2.1", **variables: Any) -> dict[str, Any]:
    return get_instance(render_cluster({"app1": {"address": address}}, **variables))


def test_an_archive_from_a_url_needs_its_sha256() -> None:
    with pytest.raises(ValidationError, match="needs a checksum"):
        render_instance(applications=[{**SHOP, "checksum": "sha1:" + "a" * 40}])


def test_an_instance_can_have_its_own_home_and_environment() -> None:
    instance = render_instance(instances=[{"name": "main", "home": "/opt/two", "environment": {"A": "b"}}])
    assert '\nA="b"' in instance["environment"]["text"]
    assert 'CATALINA_HOME="/opt/two"' in instance["environment"]["text"]


def test_a_context_points_at_the_archive() -> None:
    instance = render_instance(applications=[{**SHOP, "parameters": {"mode": "<x>\n"}}])
    context = ElementTree.fromstring(instance["contexts"]["shop"]["content"])
    assert (context.get("docBase") or "").endswith("/applications/shop-0123456789abcdef.war")
    assert [(child.get("name"), child.get("value")) for child in context] == [("mode", "<x>\n")]
    assert instance["links"]["conf/web.xml"] == "/usr/share/tomcat10/skel/conf/web.xml"


@pytest.mark.parametrize(
    ("variables", "is_ipv4_only"),
    [
        ({}, False),
        ({"membership": "multicast"}, True),
        ({"membership": "multicast", "cluster_enabled": False}, False),
        ({"membership": "multicast", "address": "2001:db8::1"}, False),
    ],
)
def test_java_uses_only_ipv4_for_multicast(variables: dict[str, Any], is_ipv4_only: bool) -> None:
    assert ("-Djava.net.preferIPv4Stack=true" in render_instance(**variables)["environment"]["text"]) == is_ipv4_only


def test_each_change_gives_another_revision() -> None:
    changes = [
        {},
        {"java_options": "-Xmx1g"},
        {"applications": [SHOP]},
        {"environment": {"A": "b"}},
        {"unit_extra": "Nice=1"},
    ]
    revisions = {render_instance(node_files=SAME_KEY, **variables)["revision"] for variables in changes}
    assert len(revisions) == 5
    assert render_instance(node_files=SAME_KEY)["revision"] in revisions


def test_the_environment_is_quoted_for_systemd() -> None:
    text = render_instance(environment={"GREETING": 'a "b" \\c', "JAVA_OPTS": "x"})["environment"]["text"]
    assert {'GREETING="a \\"b\\" \\\\c"', 'JAVA_OPTS="x"'} <= set(text.splitlines())
    assert parse_environment(text)["GREETING"].value == 'a "b" \\c'
    with pytest.raises(ValidationError, match="control character"):
        render_instance(environment={"A": "x\ny"})


@pytest.mark.parametrize("name", ["CATALINA_OPTS", "CATALINA_BASE", "CATALINA_HOME", "STEADFAST_REVISION"])
def test_an_environment_variable_of_the_role_is_refused(name: str) -> None:
    with pytest.raises(ValidationError, match=f"tomcat_environment: {name} is set by the role"):
        render_instance(environment={name: "x"})


def test_pages_are_below_their_application() -> None:
    instance = render_instance(applications=[SHOP, make_application("ROOT", pages=["/a"]), make_application("a#b")])
    assert instance["pages"] == {"/shop": ["/shop/"], "": ["/a"], "/a/b": ["/a/b/"]}


def test_an_instance_may_have_some_applications_only() -> None:
    applications = [SHOP, make_application("blog")]
    instance = render_instance(applications=applications, instances=[{"name": "main", "applications": ["shop"]}])
    assert list(instance["contexts"]) == ["shop"]
    with pytest.raises(ValidationError, match="has no 'shops'"):
        render_instance(applications=applications, instances=[{"name": "main", "applications": ["shops"]}])


@pytest.mark.parametrize(
    ("name", "good"), [("ROOT", True), ("a#b", True), ("../x", False), ("a##2", True), ("", False)]
)
def test_names_become_paths(name: str, good: bool) -> None:
    assert is_valid_name(name) is good


def write_war(path: Path, descriptor: str | None) -> str:
    with zipfile.ZipFile(path, "w") as archive:
        archive.writestr("index.jsp", "hello")
        if descriptor is not None:
            archive.writestr("WEB-INF/web.xml", descriptor)
    return str(path)


@pytest.mark.parametrize(
    ("descriptor", "distributable"),
    [
        ("<web-app><distributable/></web-app>", True),
        ('<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee"><distributable/></web-app>', True),
        (
            '<web-app xmlns="http://java.sun.com/xml/ns/javaee"><display-name>distributable</display-name></web-app>',
            False,
        ),
        ("<web-app><!-- <distributable/> --></web-app>", False),
        (None, False),
    ],
)
def test_distributable_is_read_from_web_xml(tmp_path: Path, descriptor: str | None, distributable: bool) -> None:
    content = inspect_archive(write_war(tmp_path / "a.war", descriptor))
    assert content.errors == []
    assert content.is_distributable is distributable


def test_a_broken_archive_is_refused(tmp_path: Path) -> None:
    whole = Path(write_war(tmp_path / "a.war", "<web-app/>")).read_bytes()
    cut = tmp_path / "cut.war"
    cut.write_bytes(whole[:-30])
    assert "not a web application archive" in inspect_archive(str(cut)).errors[0]
    damaged = tmp_path / "damaged.war"
    damaged.write_bytes(whole.replace(b"hello", b"hullo"))
    assert inspect_archive(str(damaged)).errors == ["index.jsp in the archive is damaged. Build the archive again"]
    assert "not well-formed" in inspect_archive(write_war(tmp_path / "b.war", "<web-app>")).errors[0]
    assert "not <web-app>" in inspect_archive(write_war(tmp_path / "c.war", "<server/>")).errors[0]


@pytest.mark.skipif(os.geteuid() != 0, reason="files have to belong to root")
def test_files_change_together_and_have_the_digests_that_a_checkpoint_finds(tmp_path: Path) -> None:
    (tmp_path / "stored").write_text("old")
    (tmp_path / "stored").chmod(0o640)
    (tmp_path / "gone").write_text("bye")
    desired_files = {
        str(tmp_path / "stored"): File(content="new"),
        str(tmp_path / "fresh"): File(content="x", mode=0o640),
        str(tmp_path / "gone"): File(),
        str(tmp_path / "link"): File(target="stored"),
    }
    files_here = FileSet(desired_files)
    digests = files_here.compute_digests()
    assert sorted(files_here.write()) == sorted(desired_files)
    assert (tmp_path / "link").read_text() == "new"
    assert (tmp_path / "fresh").stat().st_mode & 0o777 == 0o640
    assert read_path(str(tmp_path / "gone")) is None
    assert files_here.list_differing_paths() == files_here.write() == []
    assert digests == {path: compute_digest(path) for path in desired_files}
