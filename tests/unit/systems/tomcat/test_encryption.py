# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new cluster encrypts its sessions, and a running one stays as it is."""

from __future__ import annotations

import zipfile
from pathlib import Path
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Request
from module_utils.systems.tomcat.change.catalina.files import collect_files, read_message_format
from module_utils.systems.tomcat.change.catalina.sandbox import summarize_log
from module_utils.systems.tomcat.change.plan import plan_change
from module_utils.systems.tomcat.config.catalina.encryption import format_key_file
from module_utils.systems.tomcat.system import TOMCAT
from pipeline_run import ROOT
from tomcat_cluster import KEY_PATH, SAME_KEY, UNCHANGED, make_run, render_cluster
from tomcat_model import ClusterModel, make_inventory
from tomcat_nodes import KEY, Nodes

CLEAR = make_inventory("12", encryption_enabled=False)


def list_keys(cluster: Any) -> list[str]:
    tomcats = [node.config["tomcat"] for node in cluster.nodes.values() if node.config["tomcat"]]
    for tomcat in tomcats:
        text = tomcat["instances"]["main"]["server_xml"]["text"]
        assert (f'encryptionKey="{tomcat["replication_key"]}"' in text) == bool(tomcat["replication_key"])
    return [tomcat["replication_key"] for tomcat in tomcats]


def test_each_new_cluster_gets_its_own_key_which_only_root_reads() -> None:
    cluster = render_cluster()
    first, second = list_keys(cluster)
    assert first == second != list_keys(render_cluster())[0]
    assert len(bytes.fromhex(first)) == 32
    files = collect_files(cluster.nodes["app1"].config["tomcat"], "main")
    assert (files.files[KEY_PATH].mode, files.files[KEY_PATH].content) == (0o600, format_key_file(first))
    assert first not in "".join(files.build_diffs())


def test_a_running_cluster_is_not_switched_and_its_plan_names_the_step() -> None:
    model = ClusterModel(CLEAR)
    plan = model.plan(make_inventory("12"))
    assert (plan.is_rolling, list_keys(model.cluster)) == (False, ["", ""])
    assert "set tomcat_encryption_enabled: true" in str(plan.warnings)
    assert model.plan(CLEAR).warnings == []
    with pytest.raises(ValidationError, match="ha_accept=replication-changes"):
        model.plan(make_inventory("12", encryption_enabled=True))


@pytest.mark.parametrize("running", [CLEAR, make_inventory("12")], ids=["clear", "encrypted"])
@pytest.mark.parametrize("sick", [{}, {"app1/main": "down", "app2/main": "down"}], ids=["up", "down"])
def test_a_new_node_follows_its_cluster(running: dict[str, Any], sick: dict[str, str]) -> None:
    model = ClusterModel(running, sick)
    model.plan(make_inventory("123"))
    assert list_keys(model.cluster) == 3 * [model.keys["app1"]]


def test_a_cluster_whose_tomcats_are_all_absent_is_not_taken_for_a_new_one() -> None:
    recorded = ClusterModel(CLEAR).recorded
    run = make_run(**make_inventory("123"), absent_members=["app1", "app2"], states={"lb": {"tomcats": recorded}})
    assert list_keys(run.render()) == [""]


def test_only_a_rotation_that_names_the_key_replaces_it() -> None:
    model = ClusterModel(make_inventory("12"))
    assert not model.plan(make_inventory("12"), Request(verb="rotate")).consent
    assert list_keys(model.cluster) == list(model.keys.values())
    plan = model.plan(make_inventory("12"), Request(verb="rotate", secrets=["replication"]))
    assert "The present sessions end" in plan.consent
    first, second = list_keys(model.cluster)
    assert first == second != model.keys["app1"]


@pytest.mark.parametrize(
    ("content", "error"),
    [
        (format_key_file("6" * 64), "different keys .* ha_secrets=replication"),
        ('{"format": 2, "keys": []}', "newer version"),
        ("6" * 64, "is damaged"),
    ],
)
def test_a_key_that_cannot_be_used_is_not_replaced_in_silence(content: str, error: str) -> None:
    with pytest.raises(ValidationError, match=error) as raised:
        render_cluster(node_files={**SAME_KEY, "app2": {KEY_PATH: content.encode()}})
    assert "6666" not in str(raised.value)


def test_the_interceptor_of_a_user_takes_the_place_of_ours() -> None:
    cluster = render_cluster(interceptors=[{"class": "EncryptInterceptor", "options": {"encryptionKey": "ab" * 16}}])
    assert list_keys(cluster) == ["", ""]
    assert cluster.nodes["app1"].config["tomcat"]["instances"]["main"]["server_xml"]["text"].count("EncryptInt") == 1


def test_a_template_without_encryption_stores_no_key_and_cannot_claim_to_encrypt(tmp_path: Path) -> None:
    template = tmp_path / "server.xml.j2"
    text = (ROOT / "roles/tomcat/templates/server.xml.j2").read_text()
    template.write_text(text.replace("if computed.replication_key and", "if false and"))
    cluster = render_cluster(config_template=str(template))
    assert list_keys(cluster) == ["", ""]
    assert "in clear text" in str(plan_change(cluster).warnings)
    with pytest.raises(ValidationError, match="has no EncryptInterceptor"):
        render_cluster(config_template=str(template), encryption_enabled=True)


@pytest.mark.parametrize(
    ("installed", "refusals"),
    [
        (("without-times", "without-times"), []),
        (("with-times", "with-times"), ["replication-changes"]),
        (("with-times", "without-times"), ["tomcat-versions-do-not-fit", "replication-changes"]),
    ],
)
def test_an_upgrade_to_a_tomcat_that_encrypts_in_another_way_is_no_rolling_change(
    tmp_path: Path, installed: tuple[str, str], refusals: list[str]
) -> None:
    nodes = Nodes(tmp_path)
    for host, peer in (("app1", "192.0.2.12"), ("app2", "192.0.2.11")):
        nodes.write_members(host, f"pid {{}}\nformat 1\nkey {KEY}\nencryption without-times\nmember {peer} 4000\n")
    cluster = nodes.build_cluster()
    validations = {host: node.validation for host, node in cluster.nodes.items()}
    for host, message_format in zip(("app1", "app2"), installed):
        changes = {"instances": {"main": ["upgraded"]}, "message_formats": {"main": message_format}}
        validations[host] = {**UNCHANGED, **changes}
    findings = TOMCAT.plan_change(cluster.add_results(validation=validations)).findings
    assert [finding.rule for finding in findings] == refusals


@pytest.mark.parametrize(("code", "expected"), [("getReplayWindowTime", "with-times"), ("other", "without-times")])
def test_the_way_of_encryption_is_read_from_the_library(tmp_path: Path, code: str, expected: str) -> None:
    assert read_message_format(str(tmp_path)) == ""
    (tmp_path / "lib").mkdir()
    with zipfile.ZipFile(tmp_path / "real.jar", "w") as jar:
        jar.writestr("org/apache/catalina/tribes/group/interceptors/EncryptInterceptor.class", code)
    (tmp_path / "lib/catalina-tribes.jar").symlink_to("../real.jar")
    assert read_message_format(str(tmp_path)) == expected


def test_an_older_tomcat_may_ignore_the_window_for_replays() -> None:
    warning = "WARNING Match [Server/Service/Engine/Cluster/Channel/Interceptor] failed to set property [{}] to [1]"
    assert summarize_log(warning.format("replayWindowTime"), has_ended=False) == ""
    assert summarize_log(warning.format("other"), has_ended=False)
