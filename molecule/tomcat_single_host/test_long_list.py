# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of Apache and two Tomcats on one machine. The playbooks have checks of their own."""

from __future__ import annotations

import pytest
from steadfast_lists import Cluster, Part

pytestmark = pytest.mark.logged


def list_changes(part: Part) -> list[bool]:
    """Return for each run of the system's playbook whether it has changed the node."""
    return [bool(play.changed) for play in part.runs.side_effects("Tomcats and balancers")]


def test_tomcat_9_from_an_archive_keeps_the_sessions_of_a_killed_instance(cluster: Cluster) -> None:
    part = cluster.play("archive.yml")
    # apply, apply again, restore
    assert list_changes(part) == [True, False, True]
    (user,) = part.drills["One Tomcat 9 of two killed"]["probes"]
    measures = user["measures"]
    assert (measures["lost_writes"], measures["lost_sessions"], measures["wrong"]) == (0, 0, 0)
    # The requests alternate, so both Tomcats served the user.
    assert measures["moves"] > 1


def test_options_beyond_the_tutorial_take_effect(cluster: Cluster) -> None:
    part = cluster.play("options.yml", accept=["service-ends", "not-distributable:/local"])
    # apply, apply again, close the status page, restore
    assert list_changes(part) == [True, False, True, True]
    # The nearer worker serves the downloaded version.
    pages = cluster.read_record("mounted_pages")
    assert "version 2" in pages["helloapp"]
    assert "/tomcat1" in pages["helloapp"]
    assert "/tomcat1" in pages["demo"]


def test_an_older_application_with_resources_is_served_by_https(cluster: Cluster) -> None:
    part = cluster.play("shop.yml", accept=["service-ends", "not-distributable:/local", "ajp-without-secret"])
    # apply, apply again, restore
    assert list_changes(part) == [True, False, True]


def test_mod_jk_is_built_from_source_only_once(cluster: Cluster) -> None:
    part = cluster.play("source.yml")
    (built,) = part.runs.side_effects("Replace the packaged mod_jk with a build from source")
    (again,) = part.runs.side_effects("Run the role again")
    assert built.changed
    assert again.changed == ()


def test_the_parts_leave_the_cluster_of_the_tutorial(cluster: Cluster) -> None:
    cluster.run_molecule("verify")
