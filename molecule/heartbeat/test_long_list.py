# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of heartbeat. A playbook fails if one of its own checks does."""

from __future__ import annotations

import pytest
from steadfast_holders import check_handovers, find_overlaps
from steadfast_lists import Cluster

pytestmark = pytest.mark.logged

PLAY = "Heartbeat cluster"


def test_clients_do_not_notice_a_bad_link_and_a_partition_ends_with_one_holder(cluster: Cluster) -> None:
    part = cluster.play("faults.yml")
    assert {title: drill["fault"]["kind"] for title, drill in part.drills.items()} == {
        "One of two links lost": "nic_down",
        "Link comes back": "heal",
        "Holder no longer hears its peer on one link": "cut",
        "20 % loss between the peers": "loss",
        "Nodes cut off from each other": "cut",
        "Nodes hear each other again": "heal",
    }
    assert part.runs.side_effects(PLAY)[-1].changed == ()


def test_the_playbooks_respect_or_report_what_an_operator_has_changed(cluster: Cluster) -> None:
    cluster.play("operators.yml")


@pytest.mark.spoils_cluster
def test_addresses_move_by_agreement_only_while_members_addresses_and_keys_change(cluster: Cluster) -> None:
    part = cluster.play("members.yml", accept=["service-ends"])
    assert list(part.drills) == ["Members, addresses and keys changed"]
    logs = cluster.read_record("logs")
    assert sorted(logs["addresses"]) == sorted(logs["events"]) == ["node1", "node2", "node3"]
    # Empty logs would pass the check of the hand-overs.
    assert find_overlaps(logs["addresses"])
    assert check_handovers(logs["addresses"], logs["events"]) == []
    assert part.runs.side_effects(PLAY)[-1].changed == ()
    cluster.run_molecule("verify")
