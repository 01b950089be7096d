# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the measurements of the drills, in addition to their budgets."""

from __future__ import annotations

from typing import Any

from steadfast_runs import Drills

#: cluster-node-timeout of the scenario
NODE_TIMEOUT_MS = 2000


def get_measures(drill: dict[str, Any]) -> dict[str, dict[str, Any]]:
    return {probe["name"]: probe["measures"] for probe in drill["probes"]}


def test_every_kind_of_failure_was_measured(drills: Drills) -> None:
    results = {(run["fault"]["kind"], run["verdict"]) for run in drills.values()}
    expected = {"process_kill", "service_stop", "power_off", "power_on", "cut", "heal"}
    assert {kind for kind, _verdict in results} == expected
    assert {verdict for _kind, verdict in results} == {"pass"}


def test_the_outage_of_a_lost_master_is_within_the_bound(drills: Drills) -> None:
    for title in (
        "Power loss of a machine with a master",
        "A machine with a master cut off from the others and from the client",
    ):
        outages = {
            name: measures["outage_us"] for name, measures in get_measures(drills[title]).items() if name != "keys"
        }
        assert outages
        assert max(outages.values()) / 1000 <= 1.5 * NODE_TIMEOUT_MS + 2000, (title, outages)


def test_what_a_replica_has_acknowledged_is_never_lost(drills: Drills) -> None:
    for title, drill in drills.items():
        measures = get_measures(drill)["keys"]
        assert measures["lost_protected_writes"] == 0, title
        assert measures["lost_writes"] is not None, title
