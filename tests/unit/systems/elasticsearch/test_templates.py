# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's unit, and the checks of a user's templates."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import ROLE, FakeCluster
from module_utils.pipeline.errors import ValidationError
from pipeline_run import collect_arguments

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


def use_template(directory: Path, text: str, variable: str = "config_template", **variables: Any) -> FakeCluster:
    (directory / "my.j2").write_text(text)
    return FakeCluster(directory=directory, **{variable: "my.j2"}, **variables)


def test_unit_and_plan_follow_the_rendered_file(tmp_path: Path) -> None:
    cluster = use_template(tmp_path, NESTED.replace("name: {{", "name: my-{{") + "bootstrap.memory_lock: true\n")
    assert all(
        text in cluster.render_file(".service") for text in ("RequiresMountsFor=/srv/a\n", " /srv/log", "LimitMEMLOCK")
    )
    cluster.update_states(master="", members=[], running=False, joined="").update_validations(identity={})
    assert (
        collect_arguments(cluster.plan(), "apply")["es1"]["arguments"]
        == "-Ecluster.initial_master_nodes=my-es1,my-es2,my-es3"
    )
    assert {finding.rule for finding in cluster.decide().verdict.findings} == {"member-stopped"}


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("cluster.initial_master_nodes: [es1]", "no second cluster can form"),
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
def test_a_wrong_line_is_refused_with_host_file_and_line(tmp_path: Path, line: str, message: str) -> None:
    place = r"es1[^;]*: elasticsearch.yml:11 \(rendered from my.j2\): "
    with pytest.raises(ValidationError, match=f"{place}[^;]*{message}|{place}[^:]*; {message}") as error_info:
        use_template(tmp_path, f"{NESTED}{line}\n", node_manage_firewall=True).check()
    assert "hunter2" not in str(error_info.value)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("{{ inventory_hostname }}", "same", "yml:3 .*both have same"),
        ("steadfast", "c-{{ inventory_hostname }}", "es1 has c-es1 .*es2 has c-es2 .elasticsearch.yml:1 "),
        (", 10.0.0.3", "", "yml:10 .*lack the master-eligible node 10.0.0.3:9300"),
        ("  logs: /srv/log\n", "", "path.logs is not set"),
        ("node:\n", "node:\n  master: false\n", "needs a node with the role 'master'"),
        ("steadfast", "{{ missing }}", "my.j2, line 1"),
    ],
)
def test_the_files_of_all_hosts_have_to_form_one_cluster(tmp_path: Path, old: str, new: str, message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        use_template(tmp_path, NESTED.replace(old, new)).check()


def test_unknown_values_are_reported_as_not_checked(tmp_path: Path) -> None:
    extra_lines = "node.attr.${KIND}: a\nnode.attr.row: [${ROW}]\n"
    cluster = use_template(
        tmp_path, NESTED.replace("10.0.0.3", "es3.example.net") + "node.attr.rack: ${RACK}\n" + extra_lines
    )
    cluster.check()
    assert {gap.rule for gap in cluster.decide().verdict.not_checked} >= {"", "seed-hosts-incomplete"}


@pytest.mark.parametrize(
    ("variable", "text", "message"),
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
def test_options_and_unit_are_checked(tmp_path: Path, variable: str, text: str, message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        use_template(tmp_path, text, variable).check()


def test_names_users_and_directories_follow_the_variables() -> None:
    names = {"service_name": "es", "service_user": "search", "service_group": "staff"}
    paths = {"unit_dir": "/usr/local/lib/systemd/system", "work_dir": "/srv/work", "runtime_dir": "/run/es"}
    source = {"url": "https://example.test/es.tar.gz", "checksum": "sha256:00"}
    config = FakeCluster(install="archive", source=source, **names, **paths).check().nodes["es1"].config
    lines = config["files"]["/usr/local/lib/systemd/system/es.service"].splitlines()
    assert {"User=search", "Group=staff", "CacheDirectory=es", "EnvironmentFile=-/run/es/es-forming.env"} <= set(lines)
    assert config["download"].startswith("/srv/work/")


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("service_user", "search", "set elasticsearch_install=archive"),
        ("service_user", "root", "does not run as root"),
        ("service_name", "es.service", "remove '.service'"),
        ("service_name", "a b", "elasticsearch_service_name: contains a blank"),
        ("unit_dir", "/etc/units", "does not read units there"),
        ("runtime_dir", "/srv/run", "survive a reboot"),
        ("work_dir", "/var/lib/elasticsearch/work", "overlaps"),
        ("unit_extra", "User=search", "set elasticsearch_service_user"),
    ],
)
def test_a_service_that_cannot_work_is_refused(name: str, value: str, message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        FakeCluster(**{name: value}).check()


def test_java_may_call_chown_to_attach_the_entitlement_agent() -> None:
    filters = [
        line for line in FakeCluster().render_file(".service").splitlines() if line.startswith("SystemCallFilter=")
    ]
    # Later lines win, and @privileged contains @chown.
    assert filters[-3:] == [f"SystemCallFilter={calls}" for calls in ("~@privileged", "@chown", "mincore")]
