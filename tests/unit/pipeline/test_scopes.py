# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which hosts are planned together, and which hosts a playbook takes."""

from __future__ import annotations

import pytest
from module_utils.pipeline.inventory.clusters import Inventory
from module_utils.pipeline.inventory.scopes import Membership, find_scopes
from module_utils.pipeline.inventory.targets import choose_group, list_patterns


def join(members: str, balancers: str = "", absent: str = "", service: str = "") -> Membership:
    """Each letter is a host."""
    partners = list(members + balancers)
    return Membership(
        group=members, members=list(members), partners=partners, absent=list(absent), service_name=service
    )


def test_absent_members_are_not_missed() -> None:
    scopes = find_scopes("keepalived", {"x": join("xy"), "a": join("abc", absent="c"), "y": join("yx")}, [])
    assert [(scope["hosts"], scope["others"], scope["errors"]) for scope in scopes] == [
        (["x", "y"], [], []),
        (["a"], ["b"], []),
    ]


def test_tomcats_that_share_a_balancer_have_one_plan() -> None:
    (scope,) = find_scopes("tomcat", {"a": join("a", "l"), "b": join("b", "l"), "l": join("", "abl")}, [])
    assert (scope["hosts"], scope["errors"]) == (["a", "b", "l"], [])


@pytest.mark.parametrize(("service", "count"), [("", 1), ("second-redis", 0)])
def test_two_clusters_can_share_a_host_only_with_different_units(service: str, count: int) -> None:
    (scope,) = find_scopes("redis_cluster", dict.fromkeys("bc", join("bc")), [join("ab", service=service)])
    assert len(scope["errors"]) == count


GROUPS = {"all": list("abcdefgh"), "heartbeat": ["a", "b"], "web": ["c", "d"], "bare": ["e", "f"], "db": ["g", "h"]}
VARIABLES: dict[str, dict[str, object]] = {
    **{host: {} for host in "abef"},
    **{host: {"heartbeat_group": "web"} for host in "cd"},
    **{host: {"heartbeat_members": ["g", "h"]} for host in "gh"},
}
INVENTORY = Inventory(GROUPS, lambda host, name: VARIABLES[host].get(name), VARIABLES.__getitem__)


def test_a_playbook_finds_the_groups_that_the_inventory_names() -> None:
    assert list_patterns(INVENTORY, "heartbeat") == ["heartbeat", "web", "g,h"]
    assert list_patterns(INVENTORY, "heartbeat", node="d") == ["web"]
    assert list_patterns(INVENTORY, "heartbeat", target="bare") == ["bare"]
    assert list_patterns(INVENTORY, "tomcat") == ["tomcat", "mod_jk"]


@pytest.mark.parametrize(
    ("host", "target", "group"),
    [("e", "bare", "bare"), ("c", "all", "web"), ("e", "all", "heartbeat"), ("g", "db", "heartbeat")],
)
def test_target_names_the_group_only_if_nothing_else_does(host: str, target: str, group: str) -> None:
    assert choose_group(INVENTORY, "heartbeat", host, target) == group
