# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the playbook runs and the drills of the side effects."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from steadfast_runs import Drills, Runs


def test_a_run_after_failures_changes_nothing(runs: Runs) -> None:
    again = runs.side_effects("Tomcats and balancers")
    assert again[0].changed == ()


def test_a_wrong_template_changes_nothing(runs: Runs) -> None:
    (refused,) = runs.side_effects("Try a server.xml whose route no worker has")
    assert refused.changed == ()


@pytest.mark.full_list
@pytest.mark.parametrize(
    ("first_play", "expected"),
    [
        # apply, apply again, restore
        ("Copy the servlet API to the build host", [True, False, True]),
        ("Make the archive", [True, False, True]),
        # apply, apply again, close the status page, restore
        ("Offer files by HTTP", [True, False, True, True]),
    ],
)
def test_only_a_run_with_new_variables_changes_the_node(runs: Runs, first_play: str, expected: list[bool]) -> None:
    plays = runs.first("full")
    start = [play.name for play in plays].index(first_play)
    changes = [bool(play.changed) for play in plays[start:] if play.name == "Tomcats and balancers"]
    assert changes[: len(expected)] == expected


@pytest.mark.full_list
def test_the_nearer_worker_serves_the_downloaded_version(proof: Path) -> None:
    pages = json.loads((proof / "mounted_pages.record.json").read_text())
    assert "version 2" in pages["helloapp"]
    assert "/tomcat1" in pages["helloapp"]
    assert "/tomcat1" in pages["demo"]


@pytest.mark.full_list
def test_mod_jk_is_built_from_source_only_once(runs: Runs) -> None:
    plays = runs.first("full")
    (built,) = [play for play in plays if play.name == "Replace the packaged mod_jk with a build from source"]
    (again,) = [play for play in plays if play.name == "Run the role again"]
    assert built.changed
    assert again.changed == ()


def test_nothing_confirmed_was_lost(drills: Drills) -> None:
    assert {drill["fault"]["kind"] for drill in drills.values()} == {"process_kill", "service_stop"}
    for title, drill in drills.items():
        (user,) = drill["probes"]
        measures = user["measures"]
        assert (measures["lost_writes"], measures["lost_sessions"], measures["wrong"]) == (0, 0, 0), title
        # The requests alternate, so both Tomcats served the user.
        assert measures["moves"] > 1, title
