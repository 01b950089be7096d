# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which nodes change in which order, when a cluster is formed, and a search for dead ends."""

from __future__ import annotations

import itertools
from collections.abc import Callable
from typing import Any

import pytest
from elasticsearch_world import HOSTS, SECURED, STOPPED, FakeCluster, list_stops, make_state
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.systems.elasticsearch.config.settings import ALLOCATION, EXCLUDED, LIMIT
from module_utils.systems.elasticsearch.read.view import NO_VIEW
from module_utils.systems.elasticsearch.rules.shards import MOVING, NO_PLACE, STUCK, VERSION
from pipeline_run import ROOT, collect_arguments
from role_tasks import list_tasks


def make_empty_nodes(hosts: list[str] = HOSTS, **variables: Any) -> FakeCluster:
    return (
        FakeCluster(hosts, **variables)
        .update_states(**STOPPED, joined="")
        .update_validations(identity={}, action="start")
    )


def read_refusal(cluster: FakeCluster) -> str:
    with pytest.raises(ValidationError) as error_info:
        cluster.plan()
    return str(error_info.value)


def list_hosts(plan: Plan, phase: str) -> list[str]:
    return list(collect_arguments(plan, phase))


def list_wiped(plan: Plan) -> list[str]:
    return [host for host, arguments in collect_arguments(plan, "apply").items() if arguments["is_wiped"]]


def get_start_arguments(cluster: FakeCluster) -> str:
    (text,) = {arguments["arguments"] for arguments in collect_arguments(cluster.plan(), "apply").values()}
    return str(text)


def carry_out_first_row(cluster: FakeCluster, plan: Plan) -> None:
    """Change the cluster as the steps of the first row do."""
    row = [*plan.install_rows, *plan.rows][0]
    for step in (step for step in plan.steps if step.row == row):
        phase = step.phase.key
        if phase == "account":
            cluster.update_validations(step.host, install=[])
        elif phase == "apply":
            cluster.update_validations(step.host, action="none", reasons=[], is_different=False)
        elif phase == "start":
            cluster.states[step.host] = make_state(step.host)
            cluster.update_states(members=HOSTS)
        elif phase == "allow_allocation":
            cluster.update_states(cluster_settings={})
        elif phase == "clean_up":
            cluster.update_validations(step.host, finish=[])
        elif phase == "objects":
            cluster.update_validations(objects=[])


@pytest.mark.parametrize(
    "make_cluster",
    [
        FakeCluster,
        lambda: FakeCluster().update_validations(install=["fetch 7.17.28"], is_installed=False),
        lambda: FakeCluster().update_states(members=HOSTS[:2]).update_states("es3", **STOPPED),
        lambda: FakeCluster().update_validations(objects=["index template a (create)"]),
        lambda: (
            FakeCluster()
            .update_validations(action="none", finish=["clean up after an unfinished run"])
            .update_states(cluster_settings={ALLOCATION: LIMIT})
        ),
    ],
    ids=["files", "upgrade", "node down", "objects", "interrupted"],
)
def test_the_plan_after_its_first_step_is_the_rest(make_cluster: Callable[[], FakeCluster]) -> None:
    cluster = make_cluster()
    plan = cluster.plan()
    # What clients notice depends on the nodes that run by then.
    rest = [(row.node, row.action, row.reason) for row in (*plan.install_rows, *plan.rows)]
    assert len(rest) >= len(HOSTS)
    while rest:
        carry_out_first_row(cluster, plan)
        plan = cluster.plan()
        del rest[0]
        assert [(row.node, row.action, row.reason) for row in (*plan.install_rows, *plan.rows)] == rest
    assert not plan.steps


def test_a_node_gets_the_secrets_of_another_one_in_its_own_row() -> None:
    cluster = FakeCluster().update_validations("es3", install=["get the secrets"], needs_secrets=True)
    plan = cluster.plan()
    assert [row.node for row in plan.install_rows] == ["es3"]
    assert (list_hosts(plan, "generate"), list_hosts(plan, "secrets")) == (["es1"], ["es3"])


def test_every_node_is_tested_first_and_the_master_restarts_last() -> None:
    plan = FakeCluster().plan()
    assert list_tasks("elasticsearch", plan) == ["note_writes", "together", "rolling", "finish"]
    assert list_stops(plan) == ["es2", "es3", "es1"]
    assert collect_arguments(plan, "test") == {host: {"is_early": True} for host in HOSTS}


def test_only_the_allocation_limit_of_the_role_is_removed() -> None:
    for value, tasks in ((LIMIT, ["note_writes", "allow_allocation"]), ("primaries", [])):
        cluster = FakeCluster().update_validations(action="none").update_states(cluster_settings={ALLOCATION: value})
        assert list_tasks("elasticsearch", cluster.plan()) == tasks
    assert "replicas back" in read_refusal(
        FakeCluster().update_states(cluster_settings={ALLOCATION: "none"}, copies={"a": 2})
    )


def test_a_broken_node_can_be_changed_with_any_cluster_status() -> None:
    """Every mix of broken nodes, with every reason for a missing copy."""
    faults = [{}, STOPPED, NO_VIEW, {**NO_VIEW, "error": "does not listen", "is_listening": False}]
    for node_faults in itertools.product(faults, repeat=3):
        healthy_hosts = [host for host, fault in zip(HOSTS, node_faults) if not fault]
        for reason, count in itertools.product((MOVING, NO_PLACE, STUCK, VERSION), range(3)):
            shard = {"shard": "a[0]", "holders": healthy_hosts[:count], "kind": reason, "why": ""}
            cluster = FakeCluster().update_states(members=healthy_hosts, unassigned=[shard])
            for host, fault in zip(HOSTS, node_faults):
                cluster.update_states(host, **fault)
            plan = cluster.plan()
            assert sorted(list_stops(plan)) == healthy_hosts
            assert list_hosts(plan, "at_once") == [host for host in HOSTS if host not in healthy_hosts]


def test_a_member_that_does_not_answer_is_checked_through_another() -> None:
    plan = FakeCluster().update_states("es1", **{**NO_VIEW, "error": "timed out"}).plan()
    assert (list_hosts(plan, "at_once"), collect_arguments(plan, "apply")["es1"]["via"]["host"]) == ([], "es2")


def test_a_wrong_password_is_not_mistaken_for_a_cluster_that_is_down() -> None:
    assert "Check elasticsearch_password" in read_refusal(
        FakeCluster().update_states(**{**NO_VIEW, "error": "GET /: 401 security", "is_login_refused": True})
    )


@pytest.mark.parametrize("size", [1, 2, 3])
def test_a_cluster_with_more_replicas_than_nodes_is_healthy_and_can_be_changed(size: int) -> None:
    shard = {"shard": "a[0]", "holders": HOSTS[:size], "kind": NO_PLACE, "why": ""}
    cluster = FakeCluster(HOSTS[:size]).update_states(unassigned=[shard], copies={"a": size})
    assert len(list_stops(cluster.plan())) == size
    assert (cluster.plan().rows[0].clients == "no service until it is back") == (size < 3)
    assert list_tasks("elasticsearch", cluster.update_validations(action="none").plan()) == []


def test_a_node_that_the_quorum_needs_is_not_stopped() -> None:
    cluster = FakeCluster(HOSTS[:2], members=HOSTS, absent_members=["es3"]).update_states(voting=["es1", "es2", "id"])
    assert "too few master-eligible nodes" in read_refusal(cluster)


@pytest.mark.parametrize("variables", [{"cluster_name": "search-prod"}, {"transport_port": 9301}, SECURED])
def test_a_change_that_splits_the_cluster_needs_an_allowed_full_restart(variables: dict[str, Any]) -> None:
    assert "-e ha_accept=split-during-change:" in read_refusal(FakeCluster(**variables))
    assert list_hosts(FakeCluster(**variables, accept="split-during-change").plan(), "at_once") == HOSTS
    assert list_stops(FakeCluster(HOSTS[:1], **variables, accept="shuts-out-clients").plan()) == ["es1"]


def test_a_node_with_a_new_address_finds_the_others_at_their_old_ones() -> None:
    assert get_start_arguments(FakeCluster()) == ""
    assert "10.0.0.3:9300,198.51.100.1:9300" in get_start_arguments(FakeCluster(address="_eth1_"))


def test_a_cluster_is_formed_only_if_no_node_shows_a_trace_of_one() -> None:
    for identity, other_data, joined in itertools.product((None, -1, 0, 7), (None, -1, 0, 7), ("", "/joined")):
        cluster = make_empty_nodes().update_validations(
            "es2", identity={} if identity is None else {"node_id": "x", "accepted": identity}
        )
        cluster.update_states(
            "es3", joined=joined, data={} if other_data is None else {"/old": {"accepted": other_data}}
        )
        if not identity and (other_data or joined):
            assert "elasticsearch_data_dir" in read_refusal(cluster)
        else:
            arguments = "" if identity else "-Ecluster.initial_master_nodes=es1,es2,es3"
            assert get_start_arguments(cluster) == arguments


def test_a_new_cluster_needs_all_its_voters_and_its_first_password() -> None:
    assert "es3: absent" in read_refusal(make_empty_nodes(HOSTS[:2], members=HOSTS, absent_members=["es3"]))
    assert "Set bootstrap.password" in read_refusal(make_empty_nodes(**{**SECURED, "keystore": {}}))


def test_data_is_removed_only_from_the_named_copy() -> None:
    def make_clone(consent: str) -> FakeCluster:
        cluster = FakeCluster(wipe_data=consent).update_states(members=HOSTS[:2]).update_states("es3", **NO_VIEW)
        return cluster.update_validations("es3", identity=cluster.validations["es1"]["identity"])

    for consent in ("", "lose the data of es1, id-es1", "lose the data of es3, other"):
        assert "es1 and es3 have the same node id" in read_refusal(make_clone(consent))
    assert "'lose the data of es3, id-es1'" in read_refusal(make_clone("lose the data of es3"))
    assert list_wiped(make_clone("lose the data of es3, id-es1").plan()) == ["es3"]
    with_own_master = make_clone("lose the data of es3, id-es1").update_states(
        "es3", name="es3", master="es3", cluster_uuid="u1"
    )
    assert list_wiped(with_own_master.plan()) == ["es3"]


def test_clusters_are_not_merged() -> None:
    assert "es3 (id id-es3) in u2" in read_refusal(FakeCluster().update_states("es3", cluster_uuid="u2"))
    cluster = FakeCluster(wipe_data="lose the data of es3, id-es3").update_states("es3", cluster_uuid="u2")
    assert list_hosts(cluster.plan(), "at_once") == ["es3"]


def test_nodes_leave_if_the_others_can_hold_all_copies() -> None:
    assert "big has 3" in read_refusal(FakeCluster(leaving=["es3"]).update_states(copies={"big": 3, "small": 2}))
    plan = FakeCluster(leaving=HOSTS[1:], accept="removes-node").update_states(copies={"a": 1}).plan()
    assert collect_arguments(plan, "move_shards")["es1"]["voters"] == list_hosts(plan, "leave") == HOSTS[1:]
    assert collect_arguments(plan, "remove_secrets")["es1"]["hosts"] == HOSTS[1:]


def test_shards_move_only_with_consent() -> None:
    assert "-e ha_accept=removes-node:es3" in read_refusal(FakeCluster(leaving=["es3"]))
    assert "remove_nodes" in list_tasks("elasticsearch", FakeCluster(leaving=["es3"], accept="removes-node").plan())


def test_a_possible_loss_is_named() -> None:
    assert "replace_config" in read_refusal(FakeCluster().update_states(is_foreign=True))
    assert "another CA" in read_refusal(FakeCluster().update_validations(has_other_ca=True))
    assert "stay behind in /a" in read_refusal(
        FakeCluster().update_validations(left_behind=["/a"]).update_states(only_copies={"es2": ["x"]})
    )


def test_two_nodes_and_overriding_cluster_settings_get_warnings() -> None:
    assert "the loss of one" in FakeCluster(HOSTS[:2]).list_warnings()
    cluster = FakeCluster(config={"search.max_buckets": 1}).update_states(cluster_settings={"search.max_buckets": "2"})
    assert "has no effect" in cluster.list_warnings()
    assert "undrain -e ha_node=es2" in FakeCluster().update_states(cluster_settings={EXCLUDED: "es2"}).list_warnings()


def test_an_interrupted_upgrade_goes_on_with_a_node_that_is_not_upgraded() -> None:
    shard = {"shard": "late[0]", "holders": ["es2"], "kind": VERSION, "why": ""}
    assert list_stops(FakeCluster().update_states(unassigned=[shard]).plan()) == ["es3", "es1", "es2"]


def test_new_roles_must_not_prevent_a_quorum_or_a_rollback() -> None:
    cluster = FakeCluster()
    cluster.variables["es3"]["node_roles"] = ["data"]
    assert list_tasks("elasticsearch", cluster.plan())
    cluster.variables["es2"]["node_roles"] = ["data"]
    assert "too few votes" in read_refusal(cluster)
    assert "two runs" in read_refusal(
        FakeCluster(version="7.17.29", node_roles=["master"]).update_validations(changed_settings=["node.roles"])
    )


def test_data_is_not_discarded_unless_the_cluster_has_another_copy() -> None:
    for cluster in (
        FakeCluster().update_states(**STOPPED),
        FakeCluster(cluster_name="b", accept="split-during-change"),
    ):
        assert "other data in the new directory" in read_refusal(cluster.update_validations(left_behind=["/a"]))
    assert "may be needed" in read_refusal(
        FakeCluster(wipe_data="lose the data of es3, id-es3").update_states(**STOPPED)
    )
    assert "Let it join" in read_refusal(FakeCluster(leaving=["es3"]).update_states(members=HOSTS[:2], status="red"))
    assert "starts without data" in FakeCluster().update_validations("es3", identity={}).plan().warnings[-1]


def test_a_users_template_is_not_checked_where_no_test_node_starts() -> None:
    template = str(ROOT / "roles/elasticsearch/templates/elasticsearch.yml.j2")
    clusters = (make_empty_nodes(config_template=template), make_empty_nodes(), FakeCluster(config_template=template))
    assert ["its start is the first test" in "".join(cluster.plan().warnings) for cluster in clusters] == [
        True,
        False,
        False,
    ]


def test_a_node_that_was_stopped_by_hand_gets_its_files_and_stays_stopped() -> None:
    cluster = FakeCluster().update_states(members=HOSTS[:2]).update_states("es3", **STOPPED, manual_stop="by hand")
    assert "Start the others first" in read_refusal(cluster)
    assert "es3: by hand" in read_refusal(cluster)
    plan = cluster.update_validations("es1", "es2", action="none").plan()
    assert [(row.node, row.action) for row in plan.rows] == [("es3", "write files, leave stopped")]
    assert (list_hosts(plan, "start"), collect_arguments(plan, "test")) == ([], {"es3": {"is_early": False}})
    cluster.states["es3"]["problems"] = []
    assert "es3: by hand" in cluster.list_warnings()
