# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the measurements of the drills, in addition to their budgets."""

from __future__ import annotations

from typing import Any

from steadfast_runs import Drills


def get_measures(drill: dict[str, Any]) -> dict[str, dict[str, Any]]:
    return {probe["name"]: probe["measures"] for probe in drill["probes"]}


def test_every_kind_of_failure_was_measured(drills: Drills) -> None:
    results = {(run["fault"]["kind"], run["verdict"]) for run in drills.values()}
    expected = {"power_off", "power_on", "cut", "heal"}
    assert {kind for kind, _verdict in results} == expected
    assert {verdict for _kind, verdict in results} == {"pass"}


def test_no_acknowledged_document_is_ever_lost(drills: Drills) -> None:
    for title, drill in drills.items():
        for name in ("documents", "writes"):
            measures = get_measures(drill)[name]
            assert measures["lost_writes"] == 0, (title, name)


def test_the_cluster_is_never_red(drills: Drills) -> None:
    for title, drill in drills.items():
        assert get_measures(drill)["health"]["wrong"] == 0, title
        # At least one request returned a health status.
        assert next(probe["ok"] for probe in drill["probes"] if probe["name"] == "health") > 0, title


def test_a_lost_master_is_replaced(drills: Drills) -> None:
    assert get_measures(drills["Power loss of the elected master"])["master"]["moves"] == 1


def test_power_loss_of_the_master_causes_an_outage(drills: Drills) -> None:
    # The outage shows that the probe needs the master, and not just any node.
    assert get_measures(drills["Power loss of the elected master"])["master"]["outage_us"] > 1_000_000
