# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's templates get the same checks as those of the role."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import ROLE, World
from module_utils.pipeline.errors import ValidationError

NESTED = """\
cluster: {name: steadfast}
node:
  name: {{ inventory_hostname }}
path:
  data:
    - /srv/a
  logs: /srv/log
network.host: _eth0_
discovery:
  seed_hosts: [10.0.0.1, '10.0.0.2:9300', 10.0.0.3]
"""
UNIT = (ROLE / "templates" / "elasticsearch.service.j2").read_text()


def use_template(directory: Path, text: str, variable: str = "config_template", **given: Any) -> World:
    (directory / "my.j2").write_text(text)
    return World(directory=directory, **{variable: "my.j2"}, **given)


def test_unit_and_plan_follow_the_rendered_file(tmp_path: Path) -> None:
    world = use_template(tmp_path, NESTED.replace("name: {{", "name: my-{{") + "bootstrap.memory_lock: true\n")
    assert all(text in world.file(".service") for text in ("RequiresMountsFor=/srv/a\n", " /srv/log", "LimitMEMLOCK"))
    world.update_states(master="", members=[], running=False, joined="").update_validations(identity={})
    assert world.plan().details["arguments"] == "-Ecluster.initial_master_nodes=my-es1,my-es2,my-es3"
    assert world.warnings == []


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("cluster.initial_master_nodes: [es1]", "remove cluster.initial_master_nodes"),
        ("discovery.type: single-node", "never joins"),
        ("cluster.name: again", "also set in line 1"),
        ("a: b: hunter2", "not valid YAML"),
        ("a: [&x b, *x]", "an alias"),
        ("http: {port: 9201}", "firewall does not open port 9201"),
        ("node.attr.rack:", "has no value"),
        ("http.port: 9200-9210", "one port"),
        ("http.port: ${PORT}", "cannot be checked"),
        ("http.port: 9300", "the same port"),
        ("http.port: 9201", "firewall does not open port 9201"),
        ("path.repo: /home/backup", "cannot reach"),
        ("node.roles: [mastre]", "did you mean 'master'"),
        ("index.codec: x", "belongs to an index"),
        ("xpack.security.enabled: true", "needs TLS between nodes"),
        ("xpack.security.http.ssl.key: /srv/key", "reads it nowhere else"),
        ("transport.publish_host: 10.0.0.1", "es1 and es2 both have 10.0.0.1:9300"),
    ],
)
def test_a_wrong_line_is_refused_with_host_file_and_line(tmp_path: Path, line: str, words: str) -> None:
    place = r"es1[^;]*: elasticsearch.yml:11 \(rendered from my.j2\): "
    with pytest.raises(ValidationError, match=f"{place}[^;]*{words}|{place}[^:]*; {words}") as caught:
        use_template(tmp_path, f"{NESTED}{line}\n", node_manage_firewall=True).check()
    assert "hunter2" not in str(caught.value)


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        ("{{ inventory_hostname }}", "same", "yml:3 .*both have same"),
        ("steadfast", "c-{{ inventory_hostname }}", "yml:1 .*is c-es2, but c-es1 on es1"),
        (", 10.0.0.3", "", "yml:10 .*lack the master-eligible node 10.0.0.3:9300"),
        ("  logs: /srv/log\n", "", "path.logs is not set"),
        ("node:\n", "node:\n  master: false\n", "needs a node with the role 'master'"),
        ("steadfast", "{{ missing }}", "my.j2, line 1"),
    ],
)
def test_the_files_of_all_hosts_have_to_form_one_cluster(tmp_path: Path, old: str, new: str, words: str) -> None:
    with pytest.raises(ValidationError, match=words):
        use_template(tmp_path, NESTED.replace(old, new)).check()


def test_version_6_needs_its_quorum(tmp_path: Path) -> None:
    with pytest.raises(ValidationError, match="minimum_master_nodes to 2"):
        use_template(tmp_path, NESTED, version="6.8.23").check()


def test_what_cannot_be_known_is_not_checked(tmp_path: Path) -> None:
    more = "node.attr.${KIND}: a\nnode.attr.row: [${ROW}]\n"
    world = use_template(tmp_path, NESTED.replace("10.0.0.3", "es3.example.net") + "node.attr.rack: ${RACK}\n" + more)
    world.check()
    assert ["not checked" in warning for warning in world.warnings] == [True] * 4


@pytest.mark.parametrize(
    ("variable", "text", "words"),
    [
        ("jvm_options_template", "-Xms1g\n-Xmx2g\n", "options:2 .*also set to 1g"),
        ("jvm_options_template", "-Xmx9g\n", "options:1 .*50 % of the 8192 MiB"),
        ("jvm_options_template", "-Xms1g -Xmx2g\n", "options:1 .*also set to 1g"),
        ("jvm_options_template", "-Xmx1g\n  -Xss1m\n", "options:2 .*do not indent"),
        ("jvm_options_template", "-Xmx1gb\n", "options:1 .*does not accept a 'b'"),
        ("unit_template", UNIT.replace("{{ elasticsearch_service_user }}", "es"), "User=elasticsearch is missing"),
        ("jvm_options_template", "# -Xmx1g\n", "the heap is not set"),
        ("unit_template", UNIT.replace(" $ELASTICSEARCH_FORMING", ""), "ELASTICSEARCH_FORMING is missing"),
        ("unit_template", UNIT + "Environment=ES_JAVA_OPTS=-Xmx1g\n", "overrides the heap"),
    ],
    ids=[
        "two sizes",
        "too large",
        "one line",
        "indented",
        "gb",
        "other user",
        "no heap",
        "no arguments",
        "heap in the unit",
    ],
)
def test_options_and_unit_are_checked(tmp_path: Path, variable: str, text: str, words: str) -> None:
    with pytest.raises(ValidationError, match=words):
        use_template(tmp_path, text, variable).check()
