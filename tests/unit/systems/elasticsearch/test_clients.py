# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The effects of a change on clients, and the health of a green cluster that does not serve or cannot fail over."""

from __future__ import annotations

from typing import Any

import pytest
from elasticsearch_world import HOSTS, SECURED, STOPPED, TLS, FakeCluster
from module_utils.catalogue.output import format_findings
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.change.clients import list_node_effects
from module_utils.systems.elasticsearch.config.settings import EXCLUDED, FOR_CLIENTS, SHARED
from module_utils.systems.elasticsearch.rules.shards import select_placements


def describe_effect(before: dict[str, Any], after: dict[str, Any]) -> str:
    """Return what clients notice at es2, which is not the master."""
    cluster = FakeCluster(**{"accept": "shuts-out-clients", **before, **after})
    for host, node in (
        FakeCluster(
            **before,
        )
        .build_cluster()
        .nodes.items()
    ):
        settings = {name: value for name, value in node.config["settings"].items() if name in (*SHARED, *FOR_CLIENTS)}
        cluster.update_states(host, settings=settings)
    return next(step.clients for step in cluster.plan().rows if step.node == "es2")


@pytest.mark.parametrize(
    ("before", "after", "effect"),
    [
        ({}, {"heap": "1g"}, "nothing"),
        ({}, {"http_port": 9201}, "port 9200 ends, use 9201"),
        ({"bind": ["127.0.0.1", "0.0.0.0"]}, {"bind": ["127.0.0.1"]}, "it no longer listens on 0.0.0.0"),
        ({}, {"bind": ["0.0.0.0"]}, "nothing"),
        (SECURED, {"http_tls": TLS}, "they have to use https"),
        ({}, {**SECURED, "accept": "split-during-change"}, "they need a password; no service until the nodes are back"),
    ],
)
def test_the_plan_names_what_clients_have_to_change(before: dict[str, Any], after: dict[str, Any], effect: str) -> None:
    assert describe_effect(before, after) == effect


@pytest.mark.parametrize(
    ("view", "problem", "warning"),
    [
        ({}, "", ""),
        ({"flooded_indices": ["logs"]}, "writes to logs are refused, because a disk", ""),
        ({"read_only_settings": ["cluster.blocks.read_only"]}, "Remove the cluster setting cluster.blocks", ""),
        ({"closed_indices": ["orders"]}, "", "cannot use the closed index orders"),
        ({"unreadable_indices": ["orders"]}, "", "cannot read orders"),
        ({"is_waiting_for_nodes": True}, "gateway.recover_after_", ""),
        ({"unreachable_members": {"es2": "timed out"}}, "cannot open a new connection to es2", ""),
        ({"cluster_settings": {EXCLUDED: "es2"}}, "", "undrain -e ha_node=es2"),
        (
            {"placements": [{"holders": ["es2"], "has_replicas": False, "indices": ["logs"]}]},
            "",
            "the only copy of logs is on es2",
        ),
        ({"eligible": ["es1", "es2"], "voting": ["es1"]}, "", "No master is elected without es1"),
    ],
)
def test_problems_of_a_green_cluster_are_reported(view: dict[str, Any], problem: str, warning: str) -> None:
    verdict = FakeCluster().update_states(**view).verify()
    assert [problem in message for message in format_findings(verdict.errors)] == ([True] if problem else [])
    assert [warning in message for message in format_findings(verdict.warnings)] == ([True] if warning else [])


@pytest.mark.parametrize("kind", ["nodes", "data_nodes", "master_nodes"])
def test_a_cluster_must_not_wait_for_more_nodes_than_it_has(kind: str) -> None:
    FakeCluster(accept="recovery-needs-all", config={f"gateway.recover_after_{kind}": 3}).check()
    with pytest.raises(ValidationError, match="would never serve again"):
        FakeCluster(accept="recovery-needs-all", config={f"gateway.recover_after_{kind}": 4}).check()


def test_no_node_restarts_that_could_not_connect_again() -> None:
    with pytest.raises(ValidationError, match="es2: cannot open a new connection to es1"):
        FakeCluster().update_states("es2", unreachable_members={"es1": "timed out"}).plan()


def test_no_shards_are_sent_to_a_node_that_was_stopped_by_hand() -> None:
    cluster = (
        FakeCluster(leaving=["es2"], accept="removes-node")
        .update_validations(action="none")
        .update_states(copies={"orders": 2})
    )
    cluster.plan()
    with pytest.raises(ValidationError, match="Start or undrain es3 first"):
        cluster.update_states("es3", **STOPPED, manual_stop="stopped by hand").plan()


def test_two_data_nodes_on_one_machine_share_no_shard_by_default() -> None:
    name = "cluster.routing.allocation.same_shard.host"
    assert name not in FakeCluster().render_settings()
    for config, count in (({}, 0), ({name: True}, 0), ({name: False}, 1)):
        cluster = FakeCluster(config=config, accept="shuts-out-clients")
        cluster.variables["es2"].update(address="10.0.0.1", transport_port=9301, http_port=9201)
        cluster.update_states("es2", interfaces=cluster.states["es1"]["interfaces"], members=["es2"]).check()
        assert cluster.list_warnings().count("one machine can have all copies") == count


def test_a_cluster_on_a_single_machine_keeps_its_replicas() -> None:
    cluster = FakeCluster(HOSTS[:2])
    cluster.variables["es2"].update(address="10.0.0.1", transport_port=9301, http_port=9201)
    cluster.update_states("es2", interfaces=cluster.states["es1"]["interfaces"], members=["es2"])
    assert "cluster.routing.allocation.same_shard.host" not in cluster.render_settings()


@pytest.mark.parametrize("name", ["indices.breaker.request.limit", "thread_pool.write.queue_size", "some.plugin.limit"])
def test_the_effect_of_a_setting_without_a_rule_is_not_known(name: str) -> None:
    cluster = FakeCluster().check()
    cluster.nodes["es2"].validation["changed_settings"] = [name, "discovery.seed_hosts"]
    assert list_node_effects(cluster.nodes["es2"]) == [f"not known: requests may fail or get slower ({name})"]


def test_a_node_reports_its_own_shards_and_those_at_one_address() -> None:
    transports = {"a": "10.0.0.1:9300", "b": "10.0.0.2:9300", "c": "10.0.0.3:9300", "d": "10.0.0.3:9301"}
    placements: Any = [{"holders": names} for names in ("ab", "bc", "cd", "b")]
    assert [entry["holders"] for entry in select_placements(placements, "a", transports)] == ["ab", "cd", "b"]
