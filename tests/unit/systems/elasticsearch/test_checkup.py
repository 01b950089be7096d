# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up, and the variables of an adoption, for three nodes."""

from __future__ import annotations

from typing import Any

import pytest
from checkup_world import build_cluster, list_firing
from elasticsearch_world import HOSTS, FakeCluster, make_state
from module_utils.catalogue.facts import Member
from module_utils.catalogue.rule import FoundCluster, NotChecked
from module_utils.pipeline.adoption import Adoption
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.checkup.adopt import adopt_cluster
from module_utils.systems.elasticsearch.checkup.rules import RULES, compute_reserve
from module_utils.systems.elasticsearch.state import NO_VIEW

TRANSPORTS = {host: f"10.0.0.{host[-1]}:9300" for host in HOSTS}
BACKUP = {"name": "nfs", "age_days": 1, "beside_data": "", "error": ""}


def list_copies(*nodes: str) -> list[dict[str, str]]:
    return [{"index": "shop", "shard": "0", "node": node} for node in nodes]


def build(version: str = "9.5.3", **changes: Any) -> FoundCluster[Any]:
    """Return the cluster. ``changes`` are for the details of es1, whose answers are judged."""
    members = []
    for host in HOSTS:
        details: dict[str, Any] = {
            "file": "/es.yml", "settings": {}, "lines": {}, "can_swap": False, "in_memory": [], "unread": {},
            "transports": ["127.0.0.1:9300", TRANSPORTS[host]], "seeds": list(TRANSPORTS.values()),
            "view": make_state(host, transports=TRANSPORTS), "nodes": {name: ["master", "data"] for name in HOSTS},
            "shards": list_copies("es1", "es2"), "backups": [BACKUP], "expiring": [], "deprecations": [],
            "disks": [{"node": name, "disk.total": "100", "disk.avail": "50", "disk.indices": "50"} for name in HOSTS],
        }  # fmt: skip
        if host == "es1":
            for key, own in changes.items():
                details[key] = {**details[key], **own} if isinstance(own, dict) else own
        members.append(Member(details, ["u1"], "steadfast", host=host, pid=1, units=["es.service"], version=version))
    return build_cluster("elasticsearch", members)


FIRING = [
    ("two-clusters", build(view={"cluster_uuid": "u2"})),
    ("no-master", build(view={**NO_VIEW, "name": "es1"})),
    ("no-spare-vote", build(view={"voting": ["es1"]})),
    ("minimum-masters-low", build("6.8.0")),
    ("allocation-off", build(view={"cluster_settings": {"cluster.routing.allocation.enable": "none"}})),
    ("no-replica", build(shards=list_copies("es1"))),
    ("copies-on-one-machine", build(shards=list_copies("a", "b"), view={"transports": {"a": "x:1", "b": "x:2"}})),
    ("shards-unassigned", build(view={"unassigned": [{"shard": "a[0]", "holders": [], "kind": "stuck", "why": ""}]})),
    ("writes-blocked", build(view={"flooded_indices": ["shop"]})),
    ("no-room-for-lost-node", build(settings={"cluster.routing.allocation.disk.watermark.low": "70%"})),
    ("recovery-needs-all", build(settings={"gateway.recover_after_data_nodes": "3"})),
    ("data-in-memory", build(in_memory=["/run/es"])),
    ("demo-certificates", build(settings={"plugins.security.allow_unsafe_democertificates": "true"})),
    ("keystore-expires", build(expiring=["CN=es1 ends"])),
    ("no-backup", build(backups=[])),
    ("no-backup", build(backups=[{**BACKUP, "age_days": 30}])),
    ("no-backup", build(backups=[{**BACKUP, "beside_data": "/backup"}])),
    ("repository-path-missing", build(settings={"path.repo": ["/backup"]})),
    ("initial-masters-set", build(settings={"cluster.initial_master_nodes": ["es1"]})),
    ("seed-hosts-incomplete", build(seeds=["127.0.0.1:9300", TRANSPORTS["es2"]])),
    ("voting-exclusions", build(view={"excluded_voters": ["es4"]})),
    ("allocation-filter", build(view={"cluster_settings": {"cluster.routing.allocation.exclude._ip": "10.0.0.1"}})),
    ("heap-can-swap", build(can_swap=True)),
    ("deprecated", build(deprecations=["an old index"])),
]


def test_each_rule_has_an_example_and_a_sound_cluster_has_no_finding() -> None:
    assert set(dict(FIRING)) == {rule.name for rule in RULES}
    assert list_firing(RULES, build()) == []


@pytest.mark.parametrize(("rule", "cluster"), FIRING)
def test_an_example_fires_only_its_rule(rule: str, cluster: FoundCluster[Any]) -> None:
    assert list_firing(RULES, cluster) == [rule]


def test_what_cannot_be_read_is_not_checked() -> None:
    cluster = build(backups=[], unread={"backups": "403"})
    assert [outcome for rule in RULES for outcome in rule.check(cluster)] == [NotChecked("403")]


@pytest.mark.parametrize(("watermark", "reserve"), [("75%", 1024), ("0.5", 2048), ("1kb", 1024), ("7b", 7)])
def test_each_form_of_a_watermark_is_read(watermark: str, reserve: int) -> None:
    assert compute_reserve(watermark, 4096) == reserve


def adopt(text: str, environment: dict[str, str] | None = None, **changes: Any) -> Adoption:
    limits = {"LimitNOFILE": "65535", "LimitNPROC": "infinity", "MemoryMax": "infinity"}
    export: Any = {
        "text": text, "options": {}, "home": "/opt/es", "config_dir": "/opt/es/config", "java_home": "", "heap": "1g",
        "environment": environment or {"ES_JAVA_OPTS": "-Xmx1g -Da=b"}, "user": "es", "group": "es", "password": "",
        "unit": {**limits, "DropInPaths": "", "UnitFileState": "enabled"},
    }  # fmt: skip
    return adopt_cluster(build(**changes), dict.fromkeys(HOSTS, export))


def test_the_role_renders_the_adopted_settings() -> None:
    adoption = adopt("http: {port: 9201, compression: false}\ncluster.initial_master_nodes: [es1]\n")
    cluster = FakeCluster().update_states(version="9.5.3", is_foreign=True, service_name="es")
    for host, own in adoption.host_variables.items():
        cluster.variables[host] = {
            name.removeprefix("elasticsearch_"): value for name, value in {**adoption.variables, **own}.items()
        }
    settings = cluster.render_settings()
    assert (settings["http.port"], settings["http.compression"], settings["path.data"]) == (
        9201,
        "false",
        "/opt/es/data",
    )
    assert "ExecStart=/opt/es/bin/elasticsearch" in cluster.render_file("es.service")
    assert "-Da=b" in cluster.render_file("steadfast.options")
    assert "cluster.initial_master_nodes is left out" in str(adoption.notes)


@pytest.mark.parametrize("masters", [" [es1]", "\n  - es1"])
def test_a_file_with_secrets_becomes_a_template(masters: str) -> None:
    adoption = adopt(f"xpack.security.http.ssl.keystore.password: 123456\ncluster.initial_master_nodes:{masters}\n")
    template = adoption.files["templates/es1-elasticsearch.yml.j2"]
    assert "keystore.password: {{ vault_elasticsearch_secret }}\n" in template
    assert 'path.logs: "/opt/es/logs"' in template
    assert "\ncluster.initial" not in template


def test_secrets_of_the_environment_are_neither_in_clear_nor_in_the_unit() -> None:
    environment = {"ES_JAVA_OPTS": "-Dapp.pw=Zq7xa", "LOGIN": 'Zq7x"b', "BIND": "localhost"}
    adoption = adopt("a:\n  login: x${LOGIN}\nnetwork.host: ${BIND}\n", environment)
    assert "Zq7x" not in str([adoption.variables, adoption.host_variables, adoption.files])
    assert adoption.secrets["vault_elasticsearch_unit"] == 'Environment="BIND=localhost"'
    assert adoption.secrets["vault_elasticsearch_secret"] == '"xZq7x\\"b"'


def test_an_adoption_needs_all_nodes() -> None:
    with pytest.raises(ValidationError, match="es4"):
        adopt("", view={"members": [*HOSTS, "es4"]})
