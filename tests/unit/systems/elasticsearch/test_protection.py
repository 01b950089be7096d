# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new cluster gets a login and TLS. One that exists stays as it is, and its new nodes follow it."""

from __future__ import annotations

import json
import os
import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from elasticsearch_world import HOSTS, NO_SECRETS, STOPPED, FakeCluster
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.change import secrets
from module_utils.systems.elasticsearch.config.certificate import issue_certificate
from module_utils.systems.elasticsearch.config.generated import extract_password, parse_secrets
from module_utils.systems.elasticsearch.config.protection import OPEN_WARNING
from module_utils.systems.elasticsearch.config.service import Service
from module_utils.systems.elasticsearch.config.settings import HTTP_TLS, SECURITY, TLS
from module_utils.systems.elasticsearch.read.local import LocalNode
from module_utils.systems.elasticsearch.read.secrets import read_secrets
from pipeline_run import collect_arguments, collect_configs

NEW: dict[str, Any] = {**STOPPED, "settings": {}, "joined": "", "version": "", "secrets": NO_SECRETS}
SECRETS = {**NO_SECRETS, "serial": 1, "revision": "r1", "has_password": True, "ca_count": 1, "is_ca_used": True}
CLOSED: dict[str, Any] = {"settings": {SECURITY: "true", TLS: "true", HTTP_TLS: "true"}, "secrets": SECRETS}


def build_new(**variables: Any) -> FakeCluster:
    return FakeCluster(**variables).update_states(**NEW).update_validations(identity={}, action="start")


def list_switches(cluster: FakeCluster) -> set[object]:
    configs = collect_configs(cluster.check()).values()
    return {config["settings"].get(name, "false") for config in configs for name in (SECURITY, TLS, HTTP_TLS)}


def get_generation(cluster: FakeCluster) -> Any:
    return cluster.build_cluster().nodes["es3"].config["generation"]


@pytest.mark.parametrize("version", ["7.17.28", "8.19.3", "9.5.3"])
def test_a_new_cluster_is_closed(version: str) -> None:
    cluster = build_new(version=version)
    assert list_switches(cluster) == {"true"}
    assert get_generation(cluster) == {
        "has_password": True,
        "has_ca": True,
        "is_ca_new": True,
        "source": "es1",
        "revision": "",
    }
    assert OPEN_WARNING not in cluster.plan().warnings


@pytest.mark.parametrize("variables", [{"security_enabled": False}, {"config": {SECURITY: False}}])
def test_the_inventory_can_ask_for_an_open_cluster(variables: dict[str, Any]) -> None:
    cluster = build_new(**variables)
    assert list_switches(cluster) == {"false"}
    assert OPEN_WARNING not in cluster.plan().warnings


@pytest.mark.parametrize("others", [{}, STOPPED, {**STOPPED, "manual_stop": "stopped by hand"}])
@pytest.mark.parametrize(("state", "switch"), [({}, "false"), (CLOSED, "true")])
def test_a_cluster_is_never_switched_and_a_new_node_follows(others: Any, state: Any, switch: str) -> None:
    cluster = FakeCluster().update_states(**{**state, **others}).update_states("es1", **NEW)
    cluster.update_validations("es1", identity={}, action="start")
    assert list_switches(cluster) == {switch}
    assert (OPEN_WARNING in cluster.plan().warnings) == (switch == "false")
    assert get_generation(cluster)["revision"] == ("r1" if state else "")


def test_a_machine_from_another_cluster_decides_nothing() -> None:
    stranger = {**CLOSED, "members": ["es1"], "secrets": {**SECRETS, "serial": 9, "revision": "other"}}
    cluster = FakeCluster().update_states(members=["es2", "es3"]).update_states("es1", **stranger)
    assert not get_generation(cluster)["has_ca"]
    assert get_generation(cluster.update_states("es2", "es3", **CLOSED))["revision"] == "r1"


def test_the_step_in_the_warning_closes_a_cluster() -> None:
    cluster = FakeCluster(security_enabled=True)
    with pytest.raises(ValidationError, match="split-during-change"):
        cluster.plan()
    cluster.accept = "split-during-change"
    assert list_switches(cluster) == {"true"}
    assert list(collect_arguments(cluster.plan(), "at_once")) == HOSTS


@pytest.mark.parametrize("enabled", [None, True])
def test_a_cluster_with_secrets_of_the_inventory_gets_no_others_when_these_are_dropped(enabled: Any) -> None:
    cluster = FakeCluster(accept="split-during-change", security_enabled=enabled)
    with pytest.raises(ValidationError, match=r"needs elasticsearch_password.*does not name its certificates"):
        cluster.update_states(settings=CLOSED["settings"]).plan()


def test_only_what_the_inventory_lacks_is_generated(tmp_path: Path) -> None:
    with_password = get_generation(build_new(password="hunter2", keystore={"bootstrap.password": "hunter2"}))
    assert (with_password["has_password"], with_password["has_ca"]) == (False, True)
    with_ca = get_generation(build_new(ca_dir=str(tmp_path)))
    assert (with_ca["has_password"], with_ca["has_ca"]) == (True, False)


def test_awx_gets_no_new_ca_in_its_job_and_uses_one_of_the_project(tmp_path: Path) -> None:
    with mock.patch.dict(os.environ, AWX_PRIVATE_DATA_DIR=str(tmp_path)):
        with pytest.raises(ValidationError, match="AWX deletes"):
            build_new(ca_dir=str(tmp_path)).start_run().compute_values()
        issue_certificate(str(tmp_path), "logs", "es1", ["es1"], 100)
        assert build_new(ca_dir=str(tmp_path)).start_run().compute_values().nodes["es2"].values["renewal"]


@pytest.mark.parametrize(
    ("text", "error"), [('{"format": 2}', "newer version"), ('{"format": 1}', "damaged"), ("{", "damaged")]
)
def test_a_file_that_cannot_be_used_is_not_taken_for_an_empty_one(text: str, error: str) -> None:
    with pytest.raises(ValidationError, match=error):
        parse_secrets(text, "/secrets.json")


@pytest.fixture
def node(tmp_path: Path) -> Any:
    with mock.patch.object(Service, "secrets_dir", str(tmp_path / "secrets")):
        yield LocalNode(mock.Mock())


def test_the_secrets_are_made_once_and_only_their_owner_can_read_them(node: LocalNode) -> None:
    config = build_new().build_cluster().nodes["es1"].config
    assert secrets.generate_secrets(node, config, "")
    assert not secrets.generate_secrets(node, config, "")
    secrets.issue_certificate(node.service, config, has_new_key=False)
    directory = Path(node.service.secrets_dir)
    assert {path.stat().st_mode & 0o777 for path in directory.iterdir()} == {0o600}
    assert directory.stat().st_mode & 0o777 == 0o700
    text = Path(node.service.secrets_file).read_text()
    assert json.loads(text)["format"] == 1
    assert secrets.add_generated_password(config, node.service)["keystore"] == {
        "bootstrap.password": extract_password(text)
    }


def test_an_interrupted_rotation_keeps_the_password_that_works(node: LocalNode) -> None:
    config = build_new().build_cluster().nodes["es1"].config
    secrets.generate_secrets(node, config, "")
    first = read_secrets(node.service)["password"]
    for _try in range(2):
        secrets.generate_secrets(replace(node, password=first), config, "password")
        assert read_secrets(node.service)["password"] != read_secrets(node.service)["former"] == first


def test_nodes_of_two_neighbouring_stages_trust_each_other(node: LocalNode, tmp_path: Path) -> None:
    def is_trusted(texts: list[str], other: list[str]) -> bool:
        (tmp_path / "trusted").write_text(other[0])
        command = ["openssl", "verify", "-x509_strict", "-CAfile", str(tmp_path / "trusted")]
        return not subprocess.run(command, input=texts[2], text=True, capture_output=True, check=False).returncode

    config = build_new().build_cluster().nodes["es1"].config
    stages = []
    for stage in ("", "add_ca", "add_ca", "switch_ca", "drop_ca"):
        secrets.generate_secrets(node, config, stage)
        stages.append(secrets.issue_certificate(node.service, config, has_new_key=True))
    assert all(is_trusted(old, new) and is_trusted(new, old) for old, new in zip(stages, stages[1:]))
    assert not is_trusted(stages[0], stages[-1])
