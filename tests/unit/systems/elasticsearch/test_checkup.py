# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What only a check-up meets, and the variables of an adoption, for three nodes."""

from __future__ import annotations

from typing import Any

import pytest
from elasticsearch_world import HOSTS, FakeCluster
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.operations.adoption import Adoption
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.systems.elasticsearch.adopt.variables import adopt_cluster
from module_utils.systems.elasticsearch.read.view import NO_VIEW
from module_utils.systems.elasticsearch.rules.node import compute_reserve
from module_utils.systems.elasticsearch.system import ELASTICSEARCH
from rule_examples.elasticsearch import BACKUP, SLOW, TRANSPORTS


def build(**changes: Any) -> FakeCluster:
    """Return the cluster. ``changes`` are for es1, whose answers are judged."""
    cluster = FakeCluster().update_states(
        transports=TRANSPORTS, slow=SLOW, parts=["runtime", "slow"], unit="es.service", version="9.5.3"
    )
    return cluster.update_states("es1", **changes)


@pytest.mark.parametrize("backups", [[], [{**BACKUP, "age_days": 30}], [{**BACKUP, "beside_data": "/backup"}]])
def test_an_old_backup_and_one_beside_the_data_do_not_count(backups: list[Any]) -> None:
    assert build().verify().findings == []
    assert [finding.rule for finding in build(slow={**SLOW, "backups": backups}).verify().findings] == ["no-backup"]


def test_what_cannot_be_read_is_not_checked() -> None:
    verdict = build(slow={**SLOW, "backups": [], "unread": {"backups": "403"}}).verify()
    assert (verdict.findings, [(gap.rule, gap.reason) for gap in verdict.not_checked]) == ([], [("no-backup", "403")])


@pytest.mark.parametrize("is_guessed", [True, False])
def test_a_refused_login_is_a_fault_only_if_the_operator_has_given_it(is_guessed: bool) -> None:
    verdict = build(**{**NO_VIEW, "error": "401", "is_login_refused": True}, is_login_guessed=is_guessed).verify()
    assert (bool(verdict.unverified), bool(verdict.errors)) == (is_guessed, not is_guessed)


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
    return adopt_cluster(collect_facts(ELASTICSEARCH, build(**changes).states), dict.fromkeys(HOSTS, export))


def test_the_role_renders_the_adopted_settings() -> None:
    adoption = adopt("http: {port: 9201, compression: false}\ncluster.initial_master_nodes: [es1]\n")
    cluster = FakeCluster().update_states(version="9.5.3", is_foreign=True, service_name="es")
    for host, host_variables in adoption.host_variables.items():
        cluster.variables[host] = {
            name.removeprefix("elasticsearch_"): value
            for name, value in {**adoption.variables, **host_variables}.items()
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
        adopt("", members=[*HOSTS, "es4"])
