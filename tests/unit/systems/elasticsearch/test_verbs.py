# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans of the verbs, and the stages in which the CA is replaced."""

from __future__ import annotations

import dataclasses
import subprocess
from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import SECURED, STOPPED, FakeCluster, list_stops
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.types import Request
from module_utils.systems.elasticsearch.config.certificate import (
    issue_certificate,
    read_certificates,
    rotate_certificate,
)
from module_utils.systems.elasticsearch.config.settings import ALLOCATION, EXCLUDED, LIMIT
from module_utils.systems.elasticsearch.system import ELASTICSEARCH
from pipeline_run import collect_arguments
from role_tasks import list_tasks

SET_STATE = "Drain, undrain, or move the elected master"


def plan(cluster: FakeCluster, verb: str, **request: Any) -> Plan:
    result = ELASTICSEARCH.verbs[verb].plan(dataclasses.replace(cluster.check(), request=Request(verb=verb, **request)))
    assert bool(list_tasks("elasticsearch", result, verb)) == result.changes
    return result


def test_the_last_node_is_not_drained() -> None:
    with pytest.raises(ValidationError, match="no other node could"):
        plan(FakeCluster().update_states(cluster_settings={EXCLUDED: "es2,es3"}), "drain", node="es1")


def test_a_move_keeps_the_exclusion_of_a_drained_node() -> None:
    move = plan(FakeCluster().update_states(excluded_voters=["es3"]), "move", node="es2")
    assert collect_arguments(move, "node_state")["es1"]["voters"] == ["es1"]


def test_a_second_drain_waits_and_a_second_undrain_does_nothing() -> None:
    drained = FakeCluster().update_states(cluster_settings={EXCLUDED: "es2"}, excluded_voters=["es2"])
    assert [row.action for row in plan(drained, "drain", node="es2").rows] == ["wait until it has no shards"]
    assert not plan(FakeCluster(), "undrain", node="es2").steps


def test_a_restart_says_that_it_ends_the_limit_of_an_interrupted_run() -> None:
    rows = plan(FakeCluster().update_states(cluster_settings={ALLOCATION: LIMIT}), "restart", node="es2").rows
    assert [(row.node, row.action) for row in rows] == [("cluster", "allow allocation"), ("es2", "restart")]


def test_the_master_restarts_last_and_an_only_copy_needs_consent() -> None:
    assert list_stops(plan(FakeCluster(), "restart")) == ["es2", "es3", "es1"]
    assert not plan(FakeCluster(), "restart").consent
    assert "es2" in plan(FakeCluster().update_states(only_copies={"es2": ["logs"]}), "restart").consent


def test_no_restart_costs_the_quorum() -> None:
    cluster = FakeCluster().update_states(members=["es1", "es2"]).update_states("es3", **STOPPED, manual_stop="stopped")
    with pytest.raises(ValidationError, match="too few master-eligible"):
        plan(cluster, "restart")


def describe_contents(saved: list[str], streams: list[str], **live: dict[str, object]) -> dict[str, object]:
    snapshot = {"snapshot": "s", "state": "SUCCESS", "start_time_in_millis": 5, "data_streams": streams}
    index = {"stream": "", "aliases": [], "is_system": False, "is_closed": False, "created_ms": 1}
    of_system = [{"indices": [".security-7"]}]
    return {
        "indices": {name: {**index, **changes} for name, changes in live.items()},
        "snapshots": {"disk": [{**snapshot, "indices": saved, "feature_states": of_system}]},
        "stream_patterns": ["*"],
        "error": "",
    }


def test_a_restore_replaces_no_index_or_stream_in_use() -> None:
    live: dict[str, dict[str, object]] = {
        "open": {},
        "closed": {"is_closed": True},
        ".ds-logs-2026.01.01-000002": {"stream": "logs"},
    }
    expired = ["shrink-x1-.ds-logs-2025.01.01-000001"]
    saved = [*live, *expired, ".ds-events-2026.01.01-000001", "lost", ".security-7", "steadfast-verify-1f"]
    cluster = FakeCluster().update_states(contents=describe_contents(saved, ["logs", "events"], **live))
    assert collect_arguments(plan(cluster, "restore"), "snapshot")["es1"]["indices"] == ["events", "lost", "closed"]
    assert "closed" in plan(cluster, "restore").consent


def test_no_certificate_of_a_foreign_ca_reaches_the_nodes(tmp_path: Path) -> None:
    issue_certificate(str(tmp_path), "logs", "es1", ["es1"], 100)
    cluster = FakeCluster(**{**SECURED, "transport_tls": {}}, ca_dir=str(tmp_path))
    cluster.update_states(settings=cluster.start_run().render().nodes["es1"].config["settings"])
    with pytest.raises(ValidationError, match="does not trust the CA"):
        plan(cluster.update_states(trusted_cas=["another"]), "rotate")
    cluster.update_states(trusted_cas=read_certificates(f"{tmp_path}/ca.crt"))
    assert collect_arguments(plan(cluster, "rotate", secrets=["ca"]), "rotate_certificates")["es1"]["stages"] == [
        "add_ca"
    ]


def test_nodes_of_two_neighbouring_stages_trust_each_other(tmp_path: Path) -> None:
    def is_trusted(certificate: str, cas: str) -> bool:
        (tmp_path / "trusted").write_text(cas)
        command = ["openssl", "verify", "-CAfile", tmp_path / "trusted"]
        return not subprocess.run(command, input=certificate, text=True, capture_output=True, check=False).returncode

    issue_certificate(str(tmp_path), "logs", "es1", ["es1"], 100)
    history = []
    # Each stage twice, as after an interruption.
    for stage in ("renew", "add_ca", "add_ca", "switch_ca", "switch_ca", "drop_ca", "drop_ca"):
        rotate_certificate(str(tmp_path), "logs", "es1", ["es1"], 100, stage=stage)
        history.append(((tmp_path / "es1.crt").read_text(), (tmp_path / "ca.crt").read_text()))
    for (old_certificate, old_cas), (certificate, cas) in zip(history, history[1:]):
        assert is_trusted(old_certificate, cas)
        assert is_trusted(certificate, old_cas)
    assert not is_trusted(history[0][0], history[-1][1])


@pytest.mark.parametrize("is_check_mode", [False, True])
@pytest.mark.parametrize("verb", ["drain", "restore", "restore_drill", ""])
def test_check_mode_says_that_it_has_not_checked_the_room(verb: str, is_check_mode: bool) -> None:
    nodes = FakeCluster(leaving=[] if verb else ["es3"]).update_states(contents=describe_contents(["lost"], []))
    cluster = dataclasses.replace(
        nodes.build_cluster(), request=Request(verb=verb, node="es2"), is_check_mode=is_check_mode
    )
    result = ELASTICSEARCH.verbs[verb].plan(cluster) if verb else ELASTICSEARCH.plan_change(cluster)
    assert any("whether the shards fit" in warning for warning in result.warnings) == is_check_mode


@pytest.mark.parametrize(
    ("verb", "task"),
    [("drain", SET_STATE), ("undrain", SET_STATE), ("backup", "snapshot"), ("restore_drill", "snapshot")],
)
def test_each_verb_runs_its_own_tasks(verb: str, task: str) -> None:
    cluster = FakeCluster().update_states(contents=describe_contents(["logs"], []), excluded_voters=["es2"])
    assert list_tasks("elasticsearch", plan(cluster, verb, node="es2"), verb) == [task]


def test_a_new_password_is_set_without_a_new_certificate() -> None:
    cluster = FakeCluster(**SECURED).update_states(has_former_password=True)
    cluster.update_states(settings=cluster.start_run().render().nodes["es1"].config["settings"])
    rotation = plan(cluster, "rotate", secrets=["password"])
    assert list_tasks("elasticsearch", rotation, "rotate") == ["note_writes", "Replace the password"]
    # Each node has the password for steadfast-health.
    assert {step.host for step in rotation.steps if step.is_final} == set(cluster.states)
