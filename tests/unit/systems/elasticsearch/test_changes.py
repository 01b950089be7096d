# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each variable of the role: what a change of it does to a cluster that serves, and what the plan shows."""

from __future__ import annotations

import functools
import re
from collections.abc import Mapping
from pathlib import Path

import pytest
import role_docs
from elasticsearch_world import HOSTS, SECURED, TLS, FakeCluster
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.config import certificate
from module_utils.systems.elasticsearch.config.settings import FOR_CLIENTS, SHARED
from module_utils.systems.elasticsearch.types import Config
from pipeline_run import collect_configs

#: variables without ``elasticsearch_``
Values = Mapping[str, object]

NOTHING = "^nothing$"
SOURCE = {"url": "http://192.0.2.9/a.tar.gz", "checksum": f"sha256:{'a' * 64}"}
USER = {"password": "long enough", "roles": ["a"]}
TEMPLATE = {"template": {"settings": {"number_of_replicas": 0}}}
#: The cluster that serves. It has one of each thing that a change can take away.
BEFORE: Values = {
    **SECURED,
    "http_tls": TLS,
    "plugins": ["analysis-icu"],
    "repository_paths": ["/srv/snapshots"],
    "snapshot_repositories": {"backup": {"type": "fs", "settings": {"location": "/srv/snapshots"}}},
    "snapshot_policies": {"nightly": {"schedule": "0 0 1 * * ?", "name": "a", "repository": "backup"}},
    "security_roles": {"a": {"cluster": ["monitor"]}},
    "users": {"shop": USER},
}
#: Variables that clients cannot notice, with another value. They change together.
HARMLESS: Values = {
    # It only fills members, which has its own case.
    "group": "other",
    "install": "archive",
    "source": SOURCE,
    "repository_url": "https://mirror.example",
    "repository_key_fingerprint": "A" * 40,
    "prefix": "/srv/a",
    "home": "/srv/a/es",
    "java_packages": ["a"],
    "java_home": "/srv/b",
    "heap": "1g",
    "memory_percent": 40,
    "jvm_options": ["-Da=b"],
    "fault_interval_ms": 2000,
    "fault_timeout_ms": 5000,
    "fault_retries": 4,
    "publish_timeout_ms": 20000,
    "certificate_days": 100,
    "transport_tls": {**TLS, "cert_file": "/etc/elasticsearch/d"},
    "keystore": {"bootstrap.password": "hunter2", "a": "b"},
    "sysctl": {"vm.max_map_count": 300000},
    "memory_lock_enabled": True,
    "limit_nofile": 100000,
    "limit_nproc": 8192,
    "enabled": False,
    "unit_extra": "Nice=1",
    "data_dir": "/srv/c",
    "log_dir": "/srv/d",
    "work_dir": "/srv/e",
    "runtime_dir": "/run/f",
    "replace_config": True,
    "settle_timeout": 9,
    "drain_timeout": 9,
    "snapshot_indices": ["a"],
    "snapshot_timeout": 9,
    "former_password": "hunter1",
}
#: The variable, a new value, and the effect in the plan or the refusal. HOST is the name of each host.
CHANGES: list[tuple[str, object, str]] = [
    ("version", "7.17.29", NOTHING),
    ("version", "8.15.3", "the API of version 8"),
    ("members", ["es1", "es2"], "refused: member"),
    ("absent_members", ["es3"], "refused: es3"),
    ("leaving", ["es3"], "refused: removes-node"),
    ("cluster_name", "other", "refused: split-during-change"),
    ("node_name", "HOST-a", NOTHING),
    ("node_roles", ["master", "data"], "no longer has the role ingest"),
    ("node_roles", ["data", "ingest"], "refused: master"),
    ("zone", "HOST", "shards may move"),
    ("wipe_data", "lose the data of es3, id-es3", NOTHING),
    ("plugins", [], "requests that use analysis-icu fail"),
    ("address", "_eth1_", "refused: no longer listens on 10.0.0.2"),
    ("transport_address", "_eth1_", NOTHING),
    ("cluster_network_enabled", True, NOTHING),
    ("bind", ["_local_"], "refused: no longer listens on 10.0.0.2"),
    ("http_port", 9201, "refused: port 9200 ends"),
    ("transport_port", 9301, "refused: split-during-change"),
    ("config", {"action.auto_create_index": False}, "other answers .action.auto_create_index"),
    ("config", {"indices.recovery.max_bytes_per_sec": "60mb"}, NOTHING),
    ("config_dir", "/etc/other", "refused: /etc/other"),
    ("repository_paths", ["/srv"], "snapshots in /srv/snapshots fail"),
    ("component_templates", {"a": TEMPLATE}, "new indices get other settings"),
    ("index_templates", {"a": {"index_patterns": ["*"], **TEMPLATE}}, "new indices get other settings"),
    ("snapshot_repositories", {"backup": {}}, "snapshots change"),
    ("snapshot_policies", {"nightly": {}}, "snapshots change"),
    ("security_enabled", False, "refused: security"),
    ("http_tls", {}, "refused: they have to use http[.]"),
    ("http_tls", {**TLS, "cert_file": "/etc/elasticsearch/d"}, "trust another certificate"),
    ("security_roles", {"a": {}}, "may lose access"),
    ("users", {"shop": {**USER, "password": "another one"}}, "may lose access"),
    ("users", {"shop": USER, "more": USER}, NOTHING),
]
#: variable -> the test of its change. A template has the effect of what it renders.
TESTED_ELSEWHERE = {
    "certificate_names": "test_a_name_that_leaves_the_certificate_is_named",
    "firewall_openings": "test_the_firewall_does_not_close_a_port_that_still_serves",
    "client_sources": "test_a_source_that_the_firewall_no_longer_lets_in_is_named",
    "ca_dir": "test_a_possible_loss_is_named",
    "config_template": "test_a_template_has_the_effect_of_what_it_renders",
    "jvm_options_template": "test_a_template_has_the_effect_of_what_it_renders",
    "unit_template": "test_a_template_has_the_effect_of_what_it_renders",
    **dict.fromkeys(("user", "password"), "test_a_wrong_password_is_not_mistaken_for_a_cluster_that_is_down"),
    **dict.fromkeys(("service_name", "unit_dir"), "test_another_unit_name_is_refused_while_the_old_unit_exists"),
    **dict.fromkeys(("service_user", "service_group"), "test_another_user_needs_a_stopped_node_and_its_data"),
}


@functools.cache
def render_before() -> Mapping[str, Config]:
    return collect_configs(
        FakeCluster(
            **BEFORE,
        ).build_cluster()
    )


def list_object_changes(old: Config, new: Config) -> list[str]:
    """Return phrases as ``objects.apply_objects`` does."""
    old_bodies = {(row["kind"], row["name"]): row["body"] for row in old["objects"]}
    new_bodies = [((row["kind"], row["name"]), row["body"]) for row in new["objects"]]
    return [
        f"{kind.replace('_', ' ')} {name} ({'other' if (kind, name) in old_bodies else 'create'})"
        for (kind, name), body in new_bodies
        if old_bodies.get((kind, name)) != body
    ]


def describe_change(changes: Values) -> str:
    """Return the effects on clients that the plan shows, without the election that each rolling change has."""
    cluster = FakeCluster(**{**BEFORE, **changes})
    for host, old in render_before().items():
        cluster.variables[host].update(
            {name: value.replace("HOST", host) for name, value in changes.items() if isinstance(value, str)}
        )
        settings = {name: value for name, value in old["settings"].items() if name in (*SHARED, *FOR_CLIENTS)}
        cluster.update_states(host, settings=settings)
    try:
        for host, new in collect_configs(cluster.check()).items():
            old = render_before()[host]
            names = sorted({*old["settings"], *new["settings"]})
            cluster.update_validations(
                host,
                changed_settings=[name for name in names if old["settings"].get(name) != new["settings"].get(name)],
                removed_plugins=sorted(old["plugins"].keys() - new["plugins"].keys()),
                objects=list_object_changes(old, new),
                install=new["renewal"],
            )
        plan = cluster.plan()
    except ValidationError as error:
        return f"refused: {' '.join(error.messages)}"
    effects = {effect for step in (*plan.install_rows, *plan.rows) for effect in step.clients.split("; ")}
    return "; ".join(sorted(effects - {"nothing", "writes wait for an election"})) or "nothing"


def test_each_variable_has_a_case() -> None:
    options = role_docs.read_entry_points(role_docs.ROOT / "roles/elasticsearch")["main"]["options"]
    cases = {*HARMLESS, *(name for name, _value, _effect in CHANGES), *TESTED_ELSEWHERE}
    assert {f"elasticsearch_{name}" for name in cases} == set(options)
    tests = "".join(path.read_text() for path in Path(__file__).parents[2].rglob("test_*.py"))
    assert [test for test in TESTED_ELSEWHERE.values() if f"def {test}(" not in tests] == []


def test_clients_notice_nothing_of_the_harmless_variables() -> None:
    assert describe_change(HARMLESS) == "nothing"


@pytest.mark.parametrize(("name", "value", "effect"), CHANGES, ids=[name for name, _value, _effect in CHANGES])
def test_the_plan_names_the_effect_or_refuses(name: str, value: object, effect: str) -> None:
    text = describe_change({name: value})
    assert text.startswith("refused") == effect.startswith("refused"), text
    assert re.search(effect.removeprefix("refused: "), text), text


def test_a_template_has_the_effect_of_what_it_renders(tmp_path: Path) -> None:
    text = (role_docs.ROOT / "roles/elasticsearch/templates/elasticsearch.yml.j2").read_text()
    (tmp_path / "own").write_text(text.replace("{{ elasticsearch_http_port }}", "9201"))
    assert describe_change({"config_template": f"{tmp_path}/own"}).count("shut out: port 9200 ends, use 9201") == 1


def test_a_name_that_leaves_the_certificate_is_named(tmp_path: Path) -> None:
    for host in HOSTS:
        certificate.issue_certificate(str(tmp_path), "a", host, [host, "search.example"], 99)
    assert "shut out: its certificate is no longer valid for search.example" in describe_change(
        {"ca_dir": str(tmp_path)}
    )


def test_the_firewall_does_not_close_a_port_that_still_serves() -> None:
    changes = {"node_manage_firewall": True, "http_port": 9201}
    assert "the firewall would close port 9200" in describe_change(changes)
    opening = {"name": "all", "protocol": "tcp", "port": ["9200-9300"], "from": HOSTS}
    agreed = {**changes, "firewall_openings": [opening], "accept": "shuts-out-clients"}
    assert describe_change(agreed) == "port 9200 ends, use 9201"
