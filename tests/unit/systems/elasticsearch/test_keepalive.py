# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""TCP keepalive between the nodes, and the budgets that follow from it."""

from __future__ import annotations

from typing import Any

import pytest
from elasticsearch_world import FakeCluster
from module_utils.drill.profile import Effect
from module_utils.systems.elasticsearch.config.settings import compute_keepalive_ms
from module_utils.systems.elasticsearch.verbs.drill import compute_silence_bounds


@pytest.mark.parametrize(
    ("variables", "seconds"),
    [
        ({}, 10),
        ({"version": "7.17.29"}, 10),
        ({"version": "7.3.2"}, 7875),
        ({"config": {"transport.tcp.keep_count": 30}}, 32),
        ({"config": {"network.tcp.keep_idle": 60}}, 68),
        ({"config": {"transport.tcp.keep_idle": -1}}, 7208),
        ({"config": {"network.tcp.keep_alive": False}}, 7875),
    ],
)
def test_the_default_gives_way_to_the_user_and_to_old_versions(variables: Any, seconds: int) -> None:
    assert (
        compute_keepalive_ms(FakeCluster(**variables).build_cluster().nodes["es1"].config["settings"]) == 1000 * seconds
    )


@pytest.mark.parametrize(
    ("keepalive_ms", "is_master", "expected"),
    [(10000, True, (15750, 100500)), (10000, False, (12750, 34500)), (7875000, True, (100500, 100500))],
)
def test_keepalive_shortens_the_budget_of_a_silent_machine_only(
    keepalive_ms: int, is_master: bool, expected: Any
) -> None:
    state: Any = {"fault_detection_ms": 33000, "longest_election_ms": 66000}
    bounds = compute_silence_bounds(state, keepalive_ms, is_master=is_master)
    assert (bounds[Effect.SILENCE].outage_ms, bounds[Effect.HANG].outage_ms) == expected
