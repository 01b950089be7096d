# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which cluster of an inventory a drill takes."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.inventory.clusters import Inventory, InventoryCluster
from module_utils.pipeline.inventory.stacks import choose_stacks
from module_utils.pipeline.inventory.targets import NO_HOSTS, list_site_patterns


def make_inventory(variables: Any = None, **groups: list[str]) -> Inventory:
    """``variables``: host -> its variables."""
    hosts = list(dict.fromkeys(host for members in groups.values() for host in members))
    hostvars = {host: (variables or {}).get(host, {}) for host in hosts}
    return Inventory({"all": hosts, **groups}, lambda host, name: hostvars[host].get(name), hostvars.__getitem__)


def choose_cluster(inventory: Inventory, system: str, hosts: list[str]) -> InventoryCluster:
    (stack,) = choose_stacks(inventory, system, hosts)
    assert stack.front is None
    return stack.cluster


def test_the_only_cluster_is_taken_with_its_balancers() -> None:
    inventory = make_inventory(tomcat=["a", "b"], mod_jk=["lb"], clients=["c"])
    assert choose_cluster(inventory, "", []) == InventoryCluster("tomcat", ("a", "b", "lb"))


@pytest.mark.parametrize("front", ["keepalived", "heartbeat", "pacemaker"])
@pytest.mark.parametrize("balancers", [["l1", "l2"], ["a", "b"]])
def test_tomcats_are_drilled_with_their_vip_unless_a_layer_is_named(front: str, balancers: list[str]) -> None:
    inventory = make_inventory(tomcat=["a", "b"], mod_jk=balancers, redis_cluster=["r"], **{front: balancers})
    (stack,) = choose_stacks(inventory, "", [])
    assert [cluster.system for cluster in stack.clusters] == ["tomcat", front]
    assert choose_stacks(inventory, "", stack.nodes) == [stack]
    assert [entry.cluster.system for entry in choose_stacks(inventory, "all", [])] == ["redis_cluster", "tomcat"]
    assert [choose_cluster(inventory, name, []).system for name in ("tomcat", front)] == ["tomcat", front]


def test_a_site_builds_a_database_before_the_tomcats_and_their_vip_after_them() -> None:
    inventory = make_inventory(tomcat=["a"], mod_jk=["l1", "l2"], heartbeat=["l1", "l2"], pacemaker=["d1", "d2"])
    for layer, first, other in (("back", "pacemaker", "heartbeat"), ("front", "heartbeat", "pacemaker")):
        assert list_site_patterns(inventory, first, layer) == [first]
        assert list_site_patterns(inventory, other, layer) == [NO_HOSTS]
    assert list_site_patterns(inventory, "keepalived", "any") == [NO_HOSTS]


def test_several_clusters_are_listed_until_one_is_named() -> None:
    inventory = make_inventory(tomcat=["a", "b"], mod_jk=["l1"], keepalived=["l1", "l2"])
    with pytest.raises(ValidationError, match=r"-e ha_system=keepalived \(l1, l2\); or -e ha_system=tomcat"):
        choose_cluster(inventory, "", [])
    assert choose_cluster(inventory, "tomcat", []).system == "tomcat"
    assert choose_cluster(inventory, "", ["l1", "l2"]).system == "keepalived"


def test_two_clusters_of_one_system_are_told_apart_by_a_host() -> None:
    variables = {host: {"heartbeat_group": host[0]} for host in ("w1", "w2", "d1", "d2")}
    inventory = make_inventory(variables, w=["w1", "w2"], d=["d1", "d2"])
    with pytest.raises(ValidationError, match="-e ha_system=heartbeat -e target=d1"):
        choose_cluster(inventory, "heartbeat", [])
    assert choose_cluster(inventory, "heartbeat", ["d1"]).nodes == ("d1", "d2")


def test_a_group_with_another_name_is_known_by_its_variables() -> None:
    inventory = make_inventory({"a": {"keepalived_instances": []}}, web=["a", "b"])
    with pytest.raises(ValidationError, match="-e target=GROUP"):
        choose_cluster(inventory, "", [])
    assert choose_cluster(inventory, "", ["a", "b"]) == InventoryCluster("keepalived", ("a", "b"))
