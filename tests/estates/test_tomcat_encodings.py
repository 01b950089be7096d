# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adopts Tomcats and Apaches whose files are in ISO-8859-1. The tests build on each other."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from steadfast_estates import Estate, run_checkup
from steadfast_verbs import open_example, run_verb

SITE = "/etc/apache2/sites-available/shop.conf"
EDIT_SERVER = r"""sed -i 's/encoding="UTF-8"/encoding="ISO-8859-1"/
s|<Service |<GlobalNamingResources>\n@\n</GlobalNamingResources>&|
s|@|<Resource name="ldap" type="java.lang.Object" connectionPassword="gr\xfcn-1234"/>|
s/$/\r/' /etc/tomcat10/server.xml"""
EDIT_SITE = rf"sed -i 's/# lb1 and/# M\xfcller: lb1 and/; s|    JkMountCopy|    Alias /b /srv/b\xfccher\n&|' {SITE}"


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(Estate("tomcat")) as opened:
        for node in opened.nodes:
            script = EDIT_SERVER if node.startswith("app") else EDIT_SITE
            assert opened.lab.execute(node, "env", "LC_ALL=C", "sh", "-c", script)[0] == 0
        yield opened


def test_a_path_that_is_not_utf8_is_refused_with_file_and_line(estate: Estate) -> None:
    code, output = estate.run_playbook("steadfast.ha.adopt")
    assert code
    assert f"{SITE}:5: this value is not in UTF-8" in " ".join(output.split())
    assert not list(estate.directory.glob("adopted/*"))
    assert "config-invalid" not in run_checkup(estate)


def test_the_password_stays_and_templates_from_windows_pass_the_plan(estate: Estate) -> None:
    for node in estate.nodes[3:]:
        estate.lab.execute(node, "sed", "-i", "/Alias/d", SITE)
    target = estate.adopt()
    [directory] = estate.directory.glob("adopted/*")
    assert r"# M\xfcller" in (directory / "templates" / "site.conf.j2").read_text(encoding="utf-8")
    assert r"has \xfc in a comment" in (directory / "README.md").read_text(encoding="utf-8")
    playbook = estate.directory / "password.yml"
    playbook.write_text(
        "- hosts: app1\n  tasks: [assert: {that: vault_tomcat_connection_password == 'grün-1234'}]\n",
        encoding="utf-8",
    )
    estate.check_playbook(str(playbook))
    for template in directory.glob("templates/**/*.j2"):
        template.write_bytes(template.read_text(encoding="utf-8").replace("\n", "\r\n").encode("utf-8-sig"))
    # The plan lets Tomcat and Apache test the rendered files, and each of them refuses a BOM below the header.
    output = run_verb(estate, "", "--check", "--diff", target=target)
    assert re.search(r"it replaces(\n.*)? app1/tomcat10\.service", output)
    assert "\ufeff" not in output
