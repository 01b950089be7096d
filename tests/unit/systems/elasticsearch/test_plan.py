# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which nodes change in which order, when a cluster is formed, and a search for dead ends."""

from __future__ import annotations

import itertools
from typing import Any

import pytest
from elasticsearch_world import HOSTS, SECURED, STOPPED, World, list_turns
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.allocation import ALLOCATION, EXCLUDED, LIMIT
from module_utils.systems.elasticsearch.shards import MOVING, NO_PLACE, STUCK, VERSION
from module_utils.systems.elasticsearch.state import NO_VIEW
from pipeline_run import ROOT


def bare(hosts: list[str] = HOSTS, **given: Any) -> World:
    return World(hosts, **given).update_states(**STOPPED, joined="").update_validations(identity={}, action="start")


def refusal(world: World) -> str:
    with pytest.raises(ValidationError) as caught:
        world.plan()
    return str(caught.value)


def test_every_node_is_tested_first_and_the_master_restarts_last() -> None:
    plan = World().plan()
    assert plan.tasks == ["stage", "rolling", "finish"]
    assert (plan.details["tested"], list_turns(plan)) == (HOSTS, ["es2", "es3", "es1"])


def test_only_the_roles_own_limit_is_taken_back() -> None:
    for value, tasks in ((LIMIT, ["allow_allocation"]), ("primaries", [])):
        assert (
            World().update_validations(action="none").update_states(cluster_settings={ALLOCATION: value}).plan().tasks
            == tasks
        )
    assert "replicas back" in refusal(World().update_states(cluster_settings={ALLOCATION: "none"}, copies={"a": 2}))


def test_no_colour_of_the_cluster_closes_the_way_for_a_node_that_is_the_trouble() -> None:
    """Every mix of broken nodes, with every reason for a missing copy."""
    troubles = [{}, STOPPED, NO_VIEW, {**NO_VIEW, "error": "does not listen", "is_listening": False}]
    for kinds in itertools.product(troubles, repeat=3):
        well = [host for host, kind in zip(HOSTS, kinds) if not kind]
        for reason, count in itertools.product((MOVING, NO_PLACE, STUCK, VERSION), range(3)):
            shard = {"shard": "a[0]", "holders": well[:count], "kind": reason, "why": ""}
            world = World().update_states(members=well, unassigned=[shard])
            for host, kind in zip(HOSTS, kinds):
                world.update_states(host, **kind)
            plan = world.plan()
            assert sorted(list_turns(plan)) == well
            assert plan.details["together"] == [host for host in HOSTS if host not in well]


def test_a_member_that_does_not_answer_is_judged_by_another() -> None:
    details = World().update_states("es1", **{**NO_VIEW, "error": "timed out"}).plan().details
    assert (details["together"], details["via"]["es1"]) == ([], "es2")


def test_a_wrong_password_does_not_pass_for_a_cluster_that_is_down() -> None:
    assert "Check elasticsearch_password" in refusal(
        World().update_states(**{**NO_VIEW, "error": "GET /: 401 security"})
    )


@pytest.mark.parametrize("size", [1, 2, 3])
def test_a_cluster_that_is_yellow_by_nature_is_healthy_and_can_be_changed(size: int) -> None:
    shard = {"shard": "a[0]", "holders": HOSTS[:size], "kind": NO_PLACE, "why": ""}
    world = World(HOSTS[:size]).update_states(unassigned=[shard], copies={"a": size})
    assert len(list_turns(world.plan())) == size
    assert (world.plan().steps[0].clients == "no service until it is back") == (size < 3)
    assert world.update_validations(action="none").plan().tasks == []


def test_the_last_vote_that_is_needed_is_not_stopped() -> None:
    world = World(HOSTS[:2], members=HOSTS, absent_members=["es3"]).update_states(voting=["es1", "es2", "id"])
    assert "too few master-eligible nodes" in refusal(world)


@pytest.mark.parametrize("given", [{"cluster_name": "search-prod"}, {"transport_port": 9301}, SECURED])
def test_what_splits_the_cluster_takes_an_allowed_full_restart(given: dict[str, Any]) -> None:
    assert "elasticsearch_allow_unsafe_change=true" in refusal(World(**given))
    assert World(**given, allow_unsafe_change=True).plan().details["together"] == HOSTS
    assert list_turns(World(HOSTS[:1], **given).plan()) == ["es1"]


def test_a_node_with_a_new_address_finds_the_others_at_their_old_ones() -> None:
    assert World().plan().details["arguments"] == ""
    assert "10.0.0.3:9300,198.51.100.1:9300" in World(address="_eth1_").plan().details["arguments"]


def test_a_cluster_is_formed_only_if_no_node_shows_a_trace_of_one() -> None:
    for identity, elsewhere, joined in itertools.product((None, -1, 0, 7), (None, -1, 0, 7), ("", "/joined")):
        world = bare().update_validations(
            "es2", identity={} if identity is None else {"node_id": "x", "accepted": identity}
        )
        world.update_states("es3", joined=joined, data={} if elsewhere is None else {"/old": {"accepted": elsewhere}})
        if not identity and (elsewhere or joined):
            assert "elasticsearch_data_dir" in refusal(world)
        else:
            founders = "" if identity else "-Ecluster.initial_master_nodes=es1,es2,es3"
            assert world.plan().details["arguments"] == founders


def test_a_new_cluster_needs_all_its_voters_and_its_first_password() -> None:
    assert "es3: absent" in refusal(bare(HOSTS[:2], members=HOSTS, absent_members=["es3"]))
    assert "Set bootstrap.password" in refusal(bare(**{**SECURED, "keystore": {}}))


def test_data_is_removed_only_from_the_named_copy() -> None:
    def cloned(words: str) -> World:
        world = World(wipe_data=words).update_states(members=HOSTS[:2]).update_states("es3", **NO_VIEW)
        return world.update_validations("es3", identity=world.validations["es1"]["identity"])

    for words in ("", "lose the data of es1, id-es1", "lose the data of es3, other"):
        assert "es1 and es3 have the same node id" in refusal(cloned(words))
    assert "'lose the data of es3, id-es1'" in refusal(cloned("lose the data of es3"))
    assert cloned("lose the data of es3, id-es1").plan().details["wiped"] == "es3"
    elected = cloned("lose the data of es3, id-es1").update_states("es3", name="es3", master="es3", cluster_uuid="u1")
    assert elected.plan().details["wiped"] == "es3"


def test_clusters_are_not_merged() -> None:
    assert "es3 (id id-es3) in u2" in refusal(World().update_states("es3", cluster_uuid="u2"))
    world = World(wipe_data="lose the data of es3, id-es3").update_states("es3", cluster_uuid="u2")
    assert world.plan().details["together"] == ["es3"]


def test_nodes_leave_if_the_others_can_hold_all_copies() -> None:
    assert "big has 3" in refusal(World(leaving=["es3"]).update_states(copies={"big": 3, "small": 2}))
    assert (
        World(leaving=HOSTS[1:], allow_data_move=True).update_states(copies={"a": 1}).plan().details["leaving_voters"]
        == HOSTS[1:]
    )


def test_shards_move_only_with_consent() -> None:
    assert "elasticsearch_allow_data_move=true" in refusal(World(leaving=["es3"]))
    assert "remove_nodes" in World(leaving=["es3"], allow_data_move=True).plan().tasks


def test_what_would_be_lost_is_named() -> None:
    assert "replace_config" in refusal(World().update_states(is_foreign=True))
    assert "another CA" in refusal(World().update_validations(has_other_ca=True))
    assert "stay behind in /a" in refusal(
        World().update_validations(left_behind=["/a"]).update_states(only_copies={"es2": ["x"]})
    )


def test_warnings() -> None:
    pair = World(HOSTS[:2])
    pair.check()
    warnings = pair.warnings
    assert "the loss of one" in warnings[0]
    world = World(config={"search.max_buckets": 1}).update_states(cluster_settings={"search.max_buckets": "2"})
    assert "has no effect" in world.plan().warnings[0]
    assert "es2 gets no shards" in World().update_states(cluster_settings={EXCLUDED: "es2"}).plan().warnings[0]


def test_an_interrupted_upgrade_goes_on_with_a_node_that_is_not_upgraded() -> None:
    shard = {"shard": "late[0]", "holders": ["es2"], "kind": VERSION, "why": ""}
    assert list_turns(World().update_states(unassigned=[shard]).plan()) == ["es3", "es1", "es2"]


def test_new_roles_cost_neither_the_majority_nor_the_way_back() -> None:
    world = World()
    world.variables["es3"]["node_roles"] = ["data"]
    assert world.plan().tasks
    world.variables["es2"]["node_roles"] = ["data"]
    assert "too few votes" in refusal(world)
    assert "two runs" in refusal(
        World(version="7.17.29", node_roles=["master"]).update_validations(reasons=["node.roles changes"])
    )


def test_data_is_not_given_up_while_no_cluster_shows_that_it_is_spare() -> None:
    for world in (World().update_states(**STOPPED), World(allow_unsafe_change=True)):
        assert "other data in the new directory" in refusal(world.update_validations(left_behind=["/a"]))
    assert "may be needed" in refusal(World(wipe_data="lose the data of es3, id-es3").update_states(**STOPPED))
    assert "Let it join" in refusal(World(leaving=["es3"]).update_states(members=HOSTS[:2], status="red"))
    assert "starts without data" in World().update_validations("es3", identity={}).plan().warnings[0]


def test_a_users_template_is_not_checked_where_no_test_node_starts() -> None:
    template = str(ROOT / "roles/elasticsearch/templates/elasticsearch.yml.j2")
    worlds = (bare(config_template=template), bare(), World(config_template=template))
    assert ["its start is the first test" in "".join(world.plan().warnings) for world in worlds] == [True, False, False]


def test_a_node_that_was_stopped_by_hand_gets_its_files_and_stays_stopped() -> None:
    world = World().update_states(members=HOSTS[:2]).update_states("es3", **STOPPED, manual_stop="by hand")
    assert "Start the others first" in refusal(world)
    assert "es3: by hand" in refusal(world)
    plan = world.update_validations("es1", "es2", action="none").plan()
    assert [(step.node, step.action) for step in plan.steps] == [("es3", "write files, leave stopped")]
    assert (plan.details["stopped"], plan.details["tested"], plan.warnings[0]) == (["es3"], ["es3"], "es3: by hand")
