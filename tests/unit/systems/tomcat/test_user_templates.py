# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user's templates and plain files get the same checks as those of the roles."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from module_utils.host.inspection import Inspector
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.change.catalina import files
from module_utils.systems.tomcat.config.catalina.parser import parse_environment
from module_utils.systems.tomcat.config.file_set import File, FileSet
from module_utils.systems.tomcat.config.mod_jk.sites import parse_sites
from module_utils.systems.tomcat.read import state
from pipeline_run import ROOT
from tomcat_cluster import list_warnings, render_cluster

ONE = {"app1": {"address": "192.0.2.1"}}
#: variable -> a plain file that works with the others
PLAIN = {
    "config_template": """<Server port="-1">
  <Service name="Catalina">
    <Connector protocol="AJP/1.3" address="192.0.2.1" port="8009" secret="sesame"/>
    <Engine name="Catalina" defaultHost="localhost" jvmRoute="first">
      <Cluster className="org.apache.catalina.ha.tcp.SimpleTcpCluster"/>
    </Engine>
  </Service>
</Server>
""",
    "mod_jk_workers_template": """worker.list=farm,admin
worker.first.host=192.0.2.1
worker.first.port=8009
worker.farm.type=lb
worker.farm.balance_workers=first
worker.farm.secret=sesame
worker.admin.type=status
""",
    "mod_jk_config_template": """JkWorkersFile /etc/apache2/steadfast/workers.properties
<VirtualHost 127.0.0.1:81>
  JkMount /admin admin
</VirtualHost>
""",
    "mod_jk_site_template": """<VirtualHost *:8000>
  JkMount /shop|/* farm
</VirtualHost>
""",
    "environment_template": """CATALINA_HOME=/usr/share/tomcat10
CATALINA_BASE='/var/lib/steadfast-tomcat/instances/main'
CATALINA_OPTS="-Xmx1g -Dajp.port=8009"
""",
    "unit_template": "[Service]\nEnvironmentFile=/var/lib/steadfast-tomcat/instances/%i/conf/environment\n",
    "context_template": '<Context docBase="{{ computed.archive }}"/>\n',
}


def write_templates(directory: Path, old: str = "", new: str = "") -> dict[str, Any]:
    """Write the plain files with one change, and return the variables that name them."""
    assert not old or sum(text.count(old) for text in PLAIN.values()) == 1, old
    for variable, text in PLAIN.items():
        (directory / variable).write_text(text.replace(old, new) if old else text)
    return {variable: str(directory / variable) for variable in PLAIN}


def test_plain_files_decide_what_the_health_check_expects(tmp_path: Path) -> None:
    variables = write_templates(tmp_path)
    [warning] = list_warnings(ONE, **variables)
    assert warning.endswith("[medium: default-multicast-group]")
    expected = render_cluster(ONE, **variables).nodes["lb"].config["expected"]["balancer"]
    assert expected["workers"] == {"first": {"instance": "app1/main", "activation": "active", "is_direct": False}}
    assert [(page["path"], page["port"], page["members"]) for page in expected["pages"]] == [
        ("/shop/", 8000, ["first"]),
        ("/shop", 8000, ["first"]),
    ]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (
            'jvmRoute="first"',
            'jvmRoute="frist"',
            "app1:main: server.xml:4 * is frist, but * on lb has the route first (workers.properties:2 ",
        ),
        (' jvmRoute="first"', "", "app1/main: server.xml:4 * has no jvmRoute"),
        (
            "first.port=8009",
            "first.port=8010",
            "lb: workers.properties:3 * port 8010, but app1/main: server.xml:3 * has 8009",
        ),
        ('port="8009"', 'port="8010"', "app1/main: server.xml:3 * the AJP port is 8010"),
        ('<Server port="-1">', '<Server port="-1" portOffset="1">', "server.xml:3 * the AJP port is 8010"),
        ('port="8009"', 'port="${other.port}"', "app1/main: server.xml:3 * property that the role cannot check"),
        (' address="192.0.2.1"', "", "server.xml:3 * the AJP address 127.0.0.1 is not where balancers connect"),
        (
            "farm.secret=sesame",
            "farm.secret=simsalabim",
            "lb: workers.properties:2 * another secret than app1/main: server.xml:3 ",
        ),
        (
            'secret="sesame"',
            'secret="sesame" packetSize="16384"',
            "workers.properties:2 * lb has 8192 * app1:main has 16384 (server.xml:3 ",
        ),
        ("first.host=192.0.2.1", "first.host=localhost", "workers.properties:2 * connects to localhost"),
        ("first.host=192.0.2.1", "first.host=$(HOST)", "workers.properties:2 * variable that is not defined"),
        (
            "first.host=192.0.2.1",
            "first.host=192.0.2.7\nworker.first.route=b",
            "no worker has the route first of app1/main",
        ),
        ("first.host=192.0.2.1", "first.host=app.example.org", "lb: workers.properties:2 * could not drain it"),
        ("first.port=8009", "first.reference=nothing", "lb: workers.properties:3 * unknown reference 'nothing'"),
        ("first.port=8009", "first.prot=8009", "lb: workers.properties:3 * did you mean 'port'?"),
        ("list=farm,admin", "list=admin", "lb: steadfast-default.conf:2 * farm is not in worker.list"),
        (
            "admin.type=status",
            "admin.type=status\nworker.admin.read_only=1",
            "lb: jk.conf * status worker that is not read-only",
        ),
        ("steadfast/workers.properties", "workers.properties", "lb: jk.conf:1 * would not read the role's workers"),
        ("/* farm", "/* fram", "lb: steadfast-default.conf:2 * there is no worker 'fram'; did you mean 'farm'?"),
        ("*:8000", "*:81", "steadfast-default.conf:1 * port 81 is that of mod_jk_status"),
        ("farm\n</VirtualHost>", "farm", "lb: steadfast-default.conf:1 * not closed"),
        ("</Engine>", "</Engin>", "app1/main: server.xml:6 * not well-formed"),
        (
            '<Server port="-1">',
            '<!DOCTYPE Server [<!ENTITY a SYSTEM "a.xml">]><Server>&a;',
            "server.xml:1 * includes another file",
        ),
        (
            '<Cluster className="org.apache.catalina.ha.tcp.SimpleTcpCluster"/>',
            "",
            "server.xml:4 * there is no <Cluster>",
        ),
        (
            'SimpleTcpCluster"/>',
            'SimpleTcpCluster"><Receiver port="4001"/></Cluster>',
            "server.xml:5 * port 4001, but peers and firewall",
        ),
        ("-Xmx1g", "-Xmx1g -Xmx2g", "app1: environment:3 * the heap is set twice"),
        ("instances/main'", "instances/other'", "app1: environment:2 * CATALINA_BASE must be"),
        ("%i/conf/environment", "%i/env", "app1: steadfast-tomcat@.service * it does not read"),
        ("{{ computed.archive }}", "/srv/shop.war", "app1: shop.xml:1 * does not deploy the archive"),
        ("{{ computed.archive }}", "{{ shop_archive }}", "app1: template *, line 1: 'shop_archive' is undefined"),
    ],
)
def test_a_wrong_file_is_refused_with_host_file_and_line(tmp_path: Path, old: str, new: str, message: str) -> None:
    with pytest.raises(ValidationError, match=".*".join(map(re.escape, message.split("*")))) as refusal:
        render_cluster(ONE, **write_templates(tmp_path, old, new))
    assert not re.search("sesame|simsalabim", str(refusal.value))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("first.host=192.0.2.1", "first.host=app.example.org"),
        ("first.port=8009", "first.reply_timeout=$(PATIENCE)"),
        ("  JkMount /shop|/* farm", "JkMount /shop/* farm\nInclude more.conf"),
        ("  JkMount /shop|/* farm", "JkMount /shop/* farm\n<IfDefine A>\nJkUnMount /shop/* farm\n</IfDefine>"),
        ("  JkMount /shop|/* farm", "JkMount /shop/* farm\nJkMountFile /etc/mounts"),
    ],
)
def test_what_the_role_cannot_know_is_not_checked(tmp_path: Path, old: str, new: str) -> None:
    warnings = list_warnings(ONE, instances=[{"name": "main", "route": "first"}], **write_templates(tmp_path, old, new))
    [warning] = [warning for warning in warnings if "default-multicast-group" not in warning]
    assert re.match(r"lb: (not checked: \S+:\d+ |\S+:\d+ .*: not checked: )", warning)


@pytest.mark.parametrize("port", ["${ajp.port}", "${other.port:-8009}"])
def test_a_property_of_java_is_resolved(tmp_path: Path, port: str) -> None:
    render_cluster(ONE, **write_templates(tmp_path, 'port="8009"', f'port="{port}"'))


def test_the_environment_file_is_read_as_systemd_reads_it() -> None:
    text = '# A=1\n;B=2\n C = a b \nD=\'x\ny\'\nE="a\\"\\n" b\nF=a\\\nb\nG=1\nG=2\n'
    values = {name: assignment.value for name, assignment in parse_environment(text).items()}
    assert values == {"C": "a b", "D": "x\ny", "E": 'a"\\nb', "F": "ab", "G": "2"}


def test_a_diff_shows_no_secret_of_a_plain_file(tmp_path: Path) -> None:
    config = render_cluster(
        ONE, **write_templates(tmp_path, 'secret="sesame"', "secret =\n'sesame' keystorePass = 'simsalabim'")
    )
    diffs = "".join(files.collect_files(config.nodes["app1"].config["tomcat"], "main").build_diffs(["sesame"]))
    assert "jvmRoute" in diffs
    assert not re.search("sesame|simsalabim", diffs)
    workers = FileSet({str(tmp_path / "workers"): File("word = sesame\nworker.a.secret = simsalabim\n")})
    assert workers.build_diffs(["sesame"])[0].endswith("+word = ***\n+worker.a.secret = ***\n")


def test_a_site_keeps_an_option_that_python_does_not_know() -> None:
    entry: Any = {
        "name": "a",
        "server_aliases": [],
        "address": "*",
        "mounts": [],
        "unmounts": [],
        "extra": "",
        "verify": True,
    }
    [site] = parse_sites([entry, {**entry, "name": "b", "server_admin": "me"}], "")
    assert site["server_admin"] == "me"


def test_beside_a_foreign_apache_the_state_says_what_was_not_checked(tmp_path: Path) -> None:
    (tmp_path / "mods-available").mkdir()
    (tmp_path / "mods-available/jk.conf").write_text(PLAIN["mod_jk_config_template"])
    query = state.Query(None, [], "steadfast-tomcat", {"conf_file": str(tmp_path / "mods-available/jk.conf")})
    [problem] = state.read_state(Inspector(lambda _command: (0, "", "")), query)["problems"]
    assert "reads only their own" in problem
    assert problem.endswith("Any other Tomcat or Apache on this node was not checked")


def test_a_worker_with_the_address_of_another_tomcat_is_named(tmp_path: Path) -> None:
    default = (ROOT / "roles/mod_jk/templates/workers.properties.j2").read_text()
    (tmp_path / "my.j2").write_text(re.sub(r"(?m)\.host=.*$", ".host=192.0.2.1", default))
    hosts = {**ONE, "app2": {"address": "192.0.2.2"}}
    with pytest.raises(ValidationError, match=r"has the route of app2/main.* but the host and port of app1/main"):
        render_cluster(hosts, mod_jk_workers_template=str(tmp_path / "my.j2"))
