# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run takes away. Each system's table of effects checks the consent for all its variables."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
import redis_world
from first_examples import SYSTEMS
from heartbeat_pair import Pair
from keepalived_group import VIP, WEB, Group
from module_utils.pipeline.endings import refuse_endings
from module_utils.pipeline.inventory.clusters import Inventory
from module_utils.pipeline.inventory.other_clusters import find_other_clusters
from module_utils.pipeline.planning.assessment import decide_plan
from module_utils.pipeline.refusal import RefusalError
from module_utils.pipeline.types import OtherCluster, Request
from module_utils.systems.keepalived.system import KEEPALIVED
from pacemaker_simulator import Simulator
from pipeline_run import ROOT, consent, decide
from role_tasks import list_tasks, list_turn_tasks
from tomcat_model import ClusterModel, make_inventory


def shrink_heartbeat() -> Any:
    pair = Pair()
    pair.validations["n1"] = {"action": "reload", "former_members": {"n3": "active"}}
    return pair.build_cluster()


def shrink_keepalived() -> Any:
    group = Group().start()
    group.members.pop()
    return group.build_cluster()


def shrink_pacemaker(*, is_online: bool = False) -> Any:
    cluster = Simulator()
    if not is_online:
        cluster.machines[2].loaded = {}
    cluster.variables.update(members=["db1", "db2"], inventory={"db3": {}}, removed_members=["db3"])
    return cluster.check()


def shrink_tomcat() -> Any:
    model = ClusterModel(make_inventory("123"))
    model.plan(make_inventory("12"))
    return model.cluster.add_results(
        state={host: {**state, "running": True} for host, state in model.cluster.states.items()}
    )


SHRINK = {
    "heartbeat": shrink_heartbeat,
    "keepalived": shrink_keepalived,
    "pacemaker": shrink_pacemaker,
    "tomcat": shrink_tomcat,
}


def list_removals(system: str, cluster: Any) -> list[str]:
    plan = decide(SYSTEMS[system], cluster).plan
    lists = (list_tasks(system, plan), *list_turn_tasks(system, plan))
    return [name for names in lists for name in names if name.startswith("remove_")]


def move_away(cluster: Any, *accepted: str) -> Any:
    return replace(
        cluster,
        request=Request(consent(*accepted)),
        find_other_clusters=lambda hosts: dict.fromkeys(hosts, OtherCluster("'theirs'", "'ours'")),
    )


@pytest.mark.parametrize("system", SHRINK)
def test_a_host_of_another_cluster_is_never_stopped(system: str) -> None:
    cluster = SHRINK[system]()
    assert list_removals(system, cluster)
    with pytest.raises(RefusalError, match=r"'ours'.*3 in 'theirs'"):
        list_removals(system, move_away(cluster))
    assert list_removals(system, move_away(cluster, "member-of-other-cluster")) == []


def test_no_other_task_file_removes_a_host() -> None:
    paths = [path for path in ROOT.glob("roles/*/tasks/*.yml") if "remove_secrets.yml" in path.read_text()]
    tested = {"cluster/remove_members", "pacemaker/remove_nodes", "tomcat/remove_instances"}
    # SYSTEM_leaving takes only hosts of the cluster's own group.
    for_members = {"elasticsearch/remove_nodes", "redis_cluster/retire"}
    assert {f"{path.parts[-3]}/{path.stem}" for path in paths} == tested | for_members


def test_pacemaker_does_not_forget_a_node_that_is_online() -> None:
    with pytest.raises(RefusalError, match="'theirs'"):
        list_removals("pacemaker", move_away(shrink_pacemaker(is_online=True), "member-of-other-cluster"))


def test_a_stopped_host_joins_with_the_file_of_its_old_cluster() -> None:
    group = Group(2).start()
    group.members.append("n3")
    group.make_run().states["n3"]["members"] = ["n3", "n8", "n9"]
    assert list_removals("keepalived", move_away(group.build_cluster())) == []


@pytest.mark.parametrize(
    ("groups", "variables", "expected"),
    [
        ({"keepalived": "ab"}, {}, "'keepalived' (a, b)"),
        ({"db": "ad"}, {"a": {"keepalived_group": "db"}}, "'db' (a, d)"),
        ({}, {"a": {"keepalived_group": "own", "keepalived_members": ["a", "d"]}}, "'own' (a, d)"),
        # Only -e or the plays name the groups.
        ({"old": "ab"}, {}, "'old' (a, b)"),
        ({"db": "ad"}, {host: {"keepalived_instances": []} for host in "ad"}, "'db' (a, d)"),
        # It has left.
        ({"web": "abc", "retired": "a", "rack": "ad"}, {}, ""),
        ({"rack": "ab"}, {host: {"keepalived_group": "own"} for host in "abc"}, ""),
        ({"own": "abc"}, {host: {"keepalived_group": "own"} for host in "abc"}, ""),
    ],
)
def test_which_cluster_the_inventory_has_for_a_former_member(groups: Any, variables: Any, expected: str) -> None:
    inventory = Inventory(
        {name: list(hosts) for name, hosts in {"all": "abcd", "own": "bc", **groups}.items()},
        lambda host, name: variables.get(host, {}).get(name),
        lambda host: variables.get(host, {}),
    )
    others = find_other_clusters(inventory, "keepalived", ["own"], ["b", "c"], ["a"])
    assert others == ({"a": (expected, "'own' (b, c)")} if expected else {})


def test_the_vip_of_a_former_master_ends_unless_it_is_down() -> None:
    group = Group().start()
    group.members.remove("n1")
    group.set_variables(instances=[{**WEB, "addresses": [{"ip": "192.0.2.101"}]}])
    assert group.get_error().endswith(f"service-ends:{VIP}")
    assert group.plan("service-ends").rows[0].clients == "web ends"
    for state in group.states.values():
        state["instances"]["web"]["state"] = "fault"
    assert group.plan().findings == []


def test_no_consent_is_offered_for_an_end_that_an_error_may_cause() -> None:
    group = Group().start()
    group.set_variables(instances=[{**WEB, "addresses": [{"ip": "192.0.2.101"}]}])
    ending = refuse_endings("the variables", ["nginx.service"])
    with pytest.raises(RefusalError) as error:
        decide_plan(KEEPALIVED, group.build_cluster(), errors=["the unit ngnix is not installed"], findings=ending)
    assert str(error.value) == "the unit ngnix is not installed"


def test_a_standalone_redis_ends_when_it_leaves() -> None:
    run = redis_world.make_run(mode="standalone", leaving=["n1:7001"])
    instance = run.states["n1"]["other_instances"]["7001"] = run.states["n1"]["instances"].pop("7001")
    assert "retire" in list_tasks("redis_cluster", redis_world.decide_files(run).plan)
    instance["running"] = True
    with pytest.raises(RefusalError, match="service-ends:n1:7001"):
        redis_world.decide_files(run)
