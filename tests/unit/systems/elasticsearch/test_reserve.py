# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verify fails if the loss of one node would cost clients their data. A run goes on, and repairs what it can."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import FakeCluster
from module_utils.pipeline.planning.assessment import verify_cluster
from module_utils.systems.elasticsearch.config.declared import list_objects, list_unreplicated_patterns
from module_utils.systems.elasticsearch.config.settings import ALLOCATION
from module_utils.systems.elasticsearch.rules.shards import GIVEN_UP, NO_PLACE, STUCK, classify_unassigned
from module_utils.systems.elasticsearch.system import ELASTICSEARCH
from pipeline_run import collect_arguments
from rule_examples.elasticsearch import SLOW, TEXT, build_sound, placed

ONE_COPY = {"shard": "shop[0]", "holders": ["es1"], "kind": NO_PLACE, "why": "the others are drained"}
ONE_DATA_NODE = TEXT + "node.roles: [master{{ ', data' if inventory_hostname == 'es1' else '' }}]\n"


def list_errors(directory: Path, text: str = TEXT, on: str = "", **changes: Any) -> tuple[list[str], list[str]]:
    """Return the rules for which verify fails, and those for which a run does."""
    cluster = build_sound(directory, text, on, **changes).cluster
    for state in cluster.states.values():
        state["parts"] = ["files", "runtime"]
    strict, lenient = (verify_cluster(ELASTICSEARCH, cluster, None, is_strict=mode) for mode in (True, False))
    return [finding.rule for finding in strict.errors], [finding.rule for finding in lenient.errors]


@pytest.mark.parametrize(
    ("rule", "on", "changes"),
    [
        ("no-replica", "es3", {"placements": placed("es3")}),
        ("shards-unassigned", "", {"unassigned": [ONE_COPY]}),
        ("allocation-off", "", {"cluster_settings": {ALLOCATION: "primaries"}}),
        ("repository-unwritable", "es2", {"unwritable_repositories": {"nfs": "no access"}}),
        ("repository-unwritable", "es1", {"slow": {**SLOW, "failed_repositories": {"nfs": "it is not shared"}}}),
    ],
)
def test_only_verify_fails(tmp_path: Path, rule: str, on: str, changes: dict[str, Any]) -> None:
    assert list_errors(tmp_path, TEXT, on, **changes) == ([rule], [])


@pytest.mark.parametrize(
    ("text", "changes"),
    [
        (TEXT, {"placements": placed("es1", "es2")}),
        (TEXT, {"unassigned": [{**ONE_COPY, "holders": ["es1", "es2", "es3"]}]}),
        (TEXT, {"placements": placed("es1"), "unreplicated_patterns": ["sh*"]}),
        (TEXT, {"placements": [{**placed("es1")[0], "indices": ["steadfast-restore-drill-shop"]}]}),
        (ONE_DATA_NODE, {"placements": placed("es1"), "unassigned": [ONE_COPY]}),
    ],
)
def test_a_sound_cluster_and_a_limit_of_the_inventory_pass(tmp_path: Path, text: str, changes: dict[str, Any]) -> None:
    assert list_errors(tmp_path, text, **changes) == ([], [])


def test_a_template_declares_its_replicas_also_by_a_component() -> None:
    none = {"template": {"settings": {"index": {"number_of_replicas": 0}}}}
    templates = {
        "own": {"index_patterns": "a*", "template": {"settings": {"number_of_replicas": "0"}}},
        "composed": {"index_patterns": ["b*"], "composed_of": ["none"]},
        "overruled": {
            "index_patterns": ["c*"],
            "composed_of": ["none"],
            "template": {"settings": {"index.number_of_replicas": 1}},
        },
    }
    objects = list_objects({"component_templates": {"none": none}, "index_templates": templates})
    assert sorted(list_unreplicated_patterns(objects)) == ["a*", "b*"]


@pytest.mark.parametrize(("deciders", "kind"), [(["max_retry"], GIVEN_UP), (["max_retry", "disk_threshold"], STUCK)])
def test_a_run_assigns_a_shard_again_if_only_the_used_up_tries_keep_it_away(deciders: list[str], kind: str) -> None:
    denials = [{"decider": name, "decision": "NO", "explanation": name} for name in deciders]
    explanation: Any = {"can_allocate": "no", "node_allocation_decisions": [{"deciders": denials}]}
    assert classify_unassigned(explanation)[0] == kind
    cluster = FakeCluster().update_states(unassigned=[{**ONE_COPY, "kind": kind}])
    cluster.update_validations(action="none", reasons=[])
    assert [finding.rule for finding in cluster.verify().errors] == ["shards-unassigned"]
    assert (
        bool(collect_arguments(cluster.plan(), "allow_allocation")) == bool(cluster.plan().rows) == (kind == GIVEN_UP)
    )
