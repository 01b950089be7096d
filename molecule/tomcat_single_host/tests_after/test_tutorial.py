# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the playbook runs and the drills of the side effects."""

from __future__ import annotations

from steadfast_runs import Drills, Runs


def test_a_run_after_failures_changes_nothing(runs: Runs) -> None:
    again = runs.side_effects("Tomcats and balancers")
    assert again[0].changed == ()


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    (refused,) = runs.side_effects("Try a server.xml whose route no worker has")
    assert refused.changed == ()


def test_nothing_confirmed_was_lost(drills: Drills) -> None:
    assert {drill["fault"]["kind"] for drill in drills.values()} == {"process_kill", "service_stop"}
    for title, drill in drills.items():
        (user,) = drill["probes"]
        measures = user["measures"]
        assert (measures["lost_writes"], measures["lost_sessions"], measures["wrong"]) == (0, 0, 0), title
        # The requests alternate, so both Tomcats served the user.
        assert measures["moves"] > 1, title
