# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays plans through on a model of the nodes, from any inventory to any other, also after an interrupted run."""

from __future__ import annotations

import dataclasses
import hashlib
import itertools
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from module_utils.catalogue.acceptance import Acceptance
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan, Row
from module_utils.pipeline.refusal import RefusalError
from module_utils.pipeline.types import Request
from module_utils.systems.tomcat.change.catalina import copies as node_gate
from module_utils.systems.tomcat.change.plan import plan_change
from module_utils.systems.tomcat.system import TOMCAT
from pipeline_run import collect_arguments, decide, list_turns
from role_tasks import list_tasks, list_turn_tasks
from tomcat_cluster import make_application
from tomcat_model import ClusterModel, Inventory, collect_turns, list_instances, make_inventory


def list_restarts(plan: Plan) -> list[dict[str, Any]]:
    return [arguments["instances"] for turn in collect_turns(plan, "restart") for arguments in turn.values()]


def list_instance_rows(plan: Plan) -> list[Row]:
    return [row for row in plan.rows if "/" in row.node]


inventories = st.builds(
    make_inventory,
    numbers=st.sampled_from(["12", "123", "124"]),
    ajp_secret=st.sampled_from(["old", "new"]),
    ports=st.sampled_from([{}, {"ajp": 8010}]),
    ajp_options=st.sampled_from([{}, {"packetSize": 16384}]),
    applications=st.sampled_from([[make_application("shop")], [make_application("shop"), make_application("cart")]]),
    mod_jk_sites=st.sampled_from(["", "JkEnvVar a.b c"]).map(
        lambda line: [{"name": "a", "mounts": ["/*"], "extra": line}]
    ),
    instances=st.sampled_from(["a", "b", "ab", "ba"]).map(lambda names: [{"name": name} for name in names]),
)


@settings(max_examples=settings().max_examples // 2, phases=[Phase.generate], report_multiple_bugs=False)
@given(inventories, inventories, st.integers(0, 9), st.booleans())
def test_users_are_served_rightly_after_every_action(old: Any, new: Any, done: int, goes_back: bool) -> None:
    model = ClusterModel(old)
    for variables, count in ((new, done), (old if goes_back else new, None)):
        for action in model.list_actions(model.plan(variables, accept=["service-ends", "replication-changes"]))[:count]:
            model.apply_action(*action)
            model.check()
        # Apache may be reloaded between two runs, which ends a drain.
        model.drained = []
        assert all(
            model.server(name).secret == worker.directives["secret"]
            for name, worker in model.find_serving_state().items()
        )
    assert set(model.find_serving_state()) == set(list_instances(model.cluster))
    assert model.files == model.cluster.nodes["lb"].config["balancer"]["steps"][0]
    assert model.running.items() >= list_instances(model.cluster).items()


@pytest.mark.parametrize("faults", list(itertools.product(["", "down", "hangs", "fails"], repeat=2)), ids=str)
def test_unhealthy_tomcats_restart_first_and_do_not_block_the_change(faults: tuple[str, ...]) -> None:
    sick = {f"app{number}/main": fault for number, fault in enumerate(faults, 1) if fault}
    plan = ClusterModel(make_inventory("12"), sick).plan(make_inventory("12", java_options="-Xmx1g"))
    assert {row.node for row in list_instance_rows(plan)[: len(sick)]} == set(sick)
    assert len(list_instance_rows(plan)) == 2
    restarts = list_restarts(plan)
    assert restarts[0]["peers"] == [] or sick.get(restarts[0]["peers"][0]["id"]) in (None, "fails")
    assert any(restart["failing"] for restart in restarts) == ("fails" in faults and "" not in faults)


def test_a_tomcat_that_left_is_stopped_before_any_other_changes() -> None:
    plan = ClusterModel(make_inventory("123")).plan(make_inventory("23"))
    assert [task for tasks in list_turn_tasks("tomcat", plan) for task in tasks] == [
        "wait_members",
        "load_apache",
        "remove_instances",
        *["wait_members", "drain", "restart"] * 2,
    ]
    assert collect_arguments(plan, "remove")["app2"]["host"] == "app1"


@pytest.mark.parametrize(("inventory", "target"), [({}, "192.0.2.1"), ({"app1": {}}, "app1")])
def test_a_host_that_left_is_reached_by_its_name_if_the_inventory_has_it(inventory: Any, target: str) -> None:
    model = ClusterModel(make_inventory("123"))
    model.recorded = {name: {**known, "ansible_host": known["address"]} for name, known in model.recorded.items()}
    model.inventory = inventory
    plan = model.plan(make_inventory("23"))
    assert collect_arguments(plan, "remove")["app2"]["target"] == target
    assert collect_arguments(plan, "remove_secrets") == {"app2": {"hosts": [target]}}


@pytest.mark.parametrize(
    "after",
    [
        make_inventory("123", java_options="-Xmx1g"),
        make_inventory("123", ajp_secret="new"),
        make_inventory("1234"),
        make_inventory("23"),
    ],
    ids=["options", "secret", "join", "leave"],
)
def test_the_plan_after_its_first_step_is_the_rest(after: Inventory) -> None:
    """The balancer has a row until the last restart, and a host that has left has one until the record is saved."""

    def list_restart_rows(plan: Plan) -> list[Row]:
        return [step.row for step in plan.steps if step.phase.key == "restart"]

    model = ClusterModel(make_inventory("123"))
    plan = model.plan(after)
    rest = list_restart_rows(plan)
    assert len(rest) == len(after["hosts"])
    while rest:
        last_turn = next(step.turn for step in plan.steps if step.phase.key == "restart")
        count = max(number for number, step in enumerate(plan.steps, 1) if step.turn is last_turn)
        for action in model.list_actions(Plan(plan.steps[:count])):
            model.apply_action(*action)
            model.check()
        plan = model.plan(after)
        del rest[0]
        assert list_restart_rows(plan) == rest
    model.recorded = model.cluster.nodes["lb"].config["expected"]["tomcats"]
    assert not model.plan(after).steps


def test_before_each_drain_every_running_tomcat_has_to_list_every_other() -> None:
    plan = ClusterModel(make_inventory("123"), {"app3/main": "down"}).plan(
        make_inventory("1234", java_options="-Xmx1g")
    )
    turns = [list(steps) for turn, steps in itertools.groupby(plan.steps, lambda step: step.turn) if turn]
    running = {"app1", "app2"}
    for previous, steps in zip(turns, turns[1:]):
        if steps[0].phase.key == "drain":
            (arguments,) = collect_turns(Plan(previous), "wait_members")
            waits = {host: {peer["id"] for peer in entry["peers"]["main"]} for host, entry in arguments.items()}
            assert waits == {host: {f"{other}/main" for other in running - {host}} for host in running}
        running.update(restart["host"] for restart in list_restarts(Plan(steps)))
    assert len(collect_turns(plan, "drain")) == 2


def test_a_worker_that_an_operator_has_drained_is_no_spare() -> None:
    model = ClusterModel(make_inventory("12"))
    model.switched = {"app2": "stopped"}
    with pytest.raises(ValidationError, match=r"app1/main has to restart .* no other Tomcat can take"):
        model.plan(make_inventory("12", java_options="-Xmx1g"))


def test_a_host_with_a_new_name_is_not_stopped() -> None:
    renamed = {"hosts": {"web1": {"address": "192.0.2.1"}, "app2": {"address": "192.0.2.2"}}}
    assert ["remove_instances"] not in list_turn_tasks("tomcat", ClusterModel(make_inventory("12")).plan(renamed))


def test_two_instances_of_one_host_take_turns() -> None:
    two = [{"name": "a"}, {"name": "b"}]
    plan = ClusterModel(make_inventory("1", instances=two)).plan(
        make_inventory("1", instances=two, java_options="-Xmx1g")
    )
    assert [(row.node, row.clients) for row in plan.rows] == [
        ("lb", "nothing"),
        ("app1/a", "nothing"),
        ("app1/b", "nothing"),
    ]


def test_the_only_tomcat_of_an_application_waits_until_another_has_it() -> None:
    both = [make_application("shop"), make_application("cart")]
    before = make_inventory("12")
    before["hosts"]["app1"]["applications"] = both
    steps = ClusterModel(before).plan(make_inventory("12", applications=both, java_options="-Xmx1g")).rows
    assert [step.node for step in steps] == ["lb", "app2/main", "app1/main"]


def test_a_tomcat_that_is_down_keeps_its_secret_at_the_balancer() -> None:
    model = ClusterModel(make_inventory("123"))
    for action in model.list_actions(model.plan(make_inventory("123", ajp_secret="new", absent_members=["app3"]))):
        model.apply_action(*action)
    assert [model.balancer.workers.get_secret(name) for name in ("app1", "app2", "app3")] == ["new", "new", "stored"]


def test_after_a_failed_restart_the_balancer_goes_back_to_the_old_secret() -> None:
    model = ClusterModel(make_inventory("12"))
    activation = collect_turns(model.plan(make_inventory("12", ajp_secret="new")), "activate")[0]["lb"]
    assert activation["tomcat_host"] == "app1"
    model.load(activation["index_on_failure"])
    assert list(model.find_serving_state()) == ["app1/main", "app2/main"]
    model.check()


def test_an_unchanged_cluster_has_no_turns_and_one_rendered_step() -> None:
    model = ClusterModel(make_inventory("12"))
    assert list_tasks("tomcat", model.plan(make_inventory("12"))) == []
    assert len(model.cluster.nodes["lb"].config["balancer"]["steps"]) == 1


def test_a_plain_workers_file_allows_a_restart_but_no_new_secret(tmp_path: Path) -> None:
    def with_plain_file(secret: str, **variables: Any) -> Inventory:
        text = ClusterModel(make_inventory("12", ajp_secret=secret)).files["workers"]["text"]
        (tmp_path / secret).write_text(text)
        return make_inventory("12", ajp_secret=secret, mod_jk_workers_template=str(tmp_path / secret), **variables)

    model = ClusterModel(with_plain_file("old"))
    more = [make_application("shop"), make_application("cart")]
    assert len(list_restarts(model.plan(with_plain_file("old", applications=more)))) == 2
    with pytest.raises(
        ValidationError, match=r"lb: workers.properties:\d+ .*app1 would get its new secret before app1/main"
    ):
        model.plan(with_plain_file("new"))
    assert list_turns(model.plan(with_plain_file("new"), accept=["files-do-not-fit:secret"]))[0] == "all Tomcats"


def list_refused(model: ClusterModel, variables: Inventory, accept: Sequence[str] = ()) -> list[str]:
    with pytest.raises(RefusalError) as refusal:
        model.plan(variables, accept=accept)
    assert "-e ha_accept=" in refusal.value.advice
    return sorted(finding.name for finding in refusal.value.findings)


@pytest.mark.parametrize(
    ("before", "after", "variables", "names"),
    [
        ("1", "1", {}, ["restart-without-spare:app1/main"]),
        (
            "12",
            "12",
            {"mod_jk_worker_overrides": {"app2": {"activation": "stopped"}}},
            ["restart-without-spare:app1/main"],
        ),
        (
            "12",
            "12",
            {"mod_jk_worker_options": {"activation": "stopped"}},
            ["no-active-worker:lb", "restart-without-spare:app1/main", "restart-without-spare:app2/main"],
        ),
        ("12", "34", {}, ["removal-without-spare:app1/main", "removal-without-spare:app2/main"]),
        (
            "12",
            "12",
            {"mod_jk_worker_overrides": {"app1": {"route": "app2"}, "app2": {"route": "app1"}}},
            ["route-in-use:app1/main", "route-in-use:app2/main"],
        ),
    ],
)
def test_each_risk_needs_its_own_consent(before: str, after: str, variables: dict[str, Any], names: list[str]) -> None:
    model = ClusterModel(make_inventory(before))
    inventory = make_inventory(after, ajp_secret="new", **variables)
    assert list_refused(model, inventory) == names
    assert list_refused(model, inventory, names[1:]) == names[:1]
    plan = model.plan(inventory, accept=names)
    assert any("an interruption" in step.clients for step in plan.rows)
    for action in model.list_actions(plan):
        # Only what restarts all at once is not drained.
        if action[0] == "stop" and "all Tomcats" in list_turns(plan):
            model.drained = list(model.balancer.workers.workers)
        model.apply_action(*action)
    assert model.running == list_instances(model.cluster)
    assert model.files == model.cluster.nodes["lb"].config["balancer"]["steps"][0]


def test_a_restart_without_a_spare_does_not_wait_for_one_and_leaves_the_others_rolling() -> None:
    model = ClusterModel(make_inventory("12"))
    model.switched = {"app2": "stopped"}
    plan = model.plan(make_inventory("12", java_options="-Xmx1g"), accept=["restart-without-spare:app1/main"])
    assert {row.node: "interruption" in row.clients for row in list_instance_rows(plan)} == {
        "app1/main": True,
        "app2/main": False,
    }
    waits = {step.subject: step.arguments["spare_seconds"] for step in plan.steps if step.phase.key == "drain"}
    assert waits == {"app1/main": 0, "app2/main": 120}


@pytest.mark.parametrize(
    "after", [make_inventory("123", java_options="-Xmx1g"), make_inventory("12")], ids=["restart", "leave"]
)
def test_no_tomcat_stops_without_consent_while_members_are_unknown(
    after: Inventory, monkeypatch: pytest.MonkeyPatch
) -> None:
    model = ClusterModel(make_inventory("123"))
    states = model.read_states(list(after["hosts"]))
    states["app2"]["instances"]["main"]["membership"] = None
    monkeypatch.setattr(model, "read_states", lambda _hosts: states)
    assert list_refused(model, after) == ["members-unknown:app2/main"]
    assert any("writes" in step.clients for step in model.plan(after, accept=["members-unknown:app2/main"]).rows)


@pytest.mark.parametrize(
    "after", [make_inventory("123", java_options="-Xmx1g"), make_inventory("12")], ids=["restart", "leave"]
)
def test_no_tomcat_stops_without_consent_after_a_cut(after: Inventory, monkeypatch: pytest.MonkeyPatch) -> None:
    model = ClusterModel(make_inventory("123"))
    states = model.read_states(list(after["hosts"]))
    for host in after["hosts"]:
        peers = ["app1/main", "app2/main"] if host == "app3" else ["app3/main"]
        states[host].update(dropped_peers={"main": peers}, returned_peers=peers)
    monkeypatch.setattr(model, "read_states", lambda _hosts: states)
    assert list_refused(model, after, ["members-unknown"]) == ["session-writes-lost:app3/main"]
    plan = model.plan(after, accept=["session-writes-lost:app3/main"])
    assert [step.node for step in plan.rows if "writes" in step.clients] == ["app3/main"]
    in_inventory = dataclasses.replace(model.cluster, request=Request(Acceptance(["session-writes-lost"])))
    with pytest.raises(RefusalError):
        decide(TOMCAT, in_inventory)


@pytest.mark.parametrize(
    ("running", "effect"),
    [({"not_replicated": ["shop"]}, "its sessions of shop end"), ({"session_filters": ["a=b"]}, "filtered attributes")],
)
def test_the_plan_names_what_the_running_tomcats_do_not_copy(
    running: dict[str, list[str]], effect: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    model = ClusterModel(make_inventory("12"))
    after = make_inventory("12", java_options="-Xmx1g")
    states = model.read_states(list(after["hosts"]))
    states["app2"]["instances"]["main"].update(running)
    monkeypatch.setattr(model, "read_states", lambda _hosts: states)
    assert [step.node for step in model.plan(after).rows if effect in step.clients] == ["app2/main"]


@pytest.mark.parametrize(
    ("before", "after", "kind", "failing"),
    [
        (6, 8, "differs", ["app1"]),
        (8, 6, "differs", ["app2"]),
        (6, 8, "lacks", ["app1", "app2"]),
    ],
)
def test_a_start_does_not_fail_for_attributes_that_an_asynchronous_peer_has_not_copied(
    before: int, after: int, kind: str, failing: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    plan = ClusterModel(make_inventory("12", send_options=before)).plan(make_inventory("12", send_options=after))

    def fails(restart: Any) -> bool:
        gaps = [{"kind": kind, "path": "/shop", "count": 1, "source": peer["id"]} for peer in restart["peers"]]
        monkeypatch.setattr(node_gate, "read_copies", lambda *_: {"gaps": gaps, "is_partial": False})
        return bool(
            node_gate.check_transfer(None, {"main": None}, restart["copy_check"], restart["asynchronous_peers"])
        )

    monkeypatch.setattr(node_gate, "_TRANSFER_WAIT_S", 0)
    turns = collect_turns(plan, "restart")
    assert [host for turn in turns for host, arguments in turn.items() if fails(arguments["instances"])] == failing


def test_the_plan_names_the_packages_and_the_account() -> None:
    model = ClusterModel(make_inventory("12"))
    model.plan(make_inventory("12"))
    host = next(host for host, node in model.cluster.nodes.items() if node.config["tomcat"])
    model.cluster.nodes[host].validation.update(
        missing=["Tomcat", "group", "user"], packages=["java", "tomcat10-common"]
    )
    packages, account = plan_change(model.cluster).install_rows
    assert "java, tomcat10-common" in packages.reason
    assert account.action == "install group tomcat, user tomcat"


@pytest.mark.parametrize(("source", "phase"), [("url", "download_source"), ("file", "copy_source")])
def test_each_missing_part_has_its_steps(source: str, phase: str, tmp_path: Path) -> None:
    (tmp_path / "empty").touch()
    archive = {source: str(tmp_path / "empty"), "checksum": f"sha256:{hashlib.sha256().hexdigest()}"}
    inventory = make_inventory("12", mod_jk_source=archive)
    model = ClusterModel(inventory)
    model.plan(inventory)
    nodes = model.cluster.nodes
    nodes["lb"].validation.update(missing=["Apache", "mod_jk", "tmpfiles"], packages=["mod_ssl"], tmpfiles="d /run/a")
    nodes["app1"].validation.update(
        missing=["directories", "applications", "units"], applications=["shop"], units=["a"]
    )
    plan = decide(TOMCAT, model.cluster).plan
    assert [step.phase.key for step in plan.steps] == [
        "applications", "packages", "default_certificate", "build", phase, "directories", "units", "tmpfiles",
    ]  # fmt: skip
    assert [row.node for row in plan.install_rows] == ["app1", "lb", "app1", "lb"]


def test_no_tomcat_stops_without_consent_if_one_cannot_send_changed_values(monkeypatch: pytest.MonkeyPatch) -> None:
    model = ClusterModel(make_inventory("12"))
    states = model.read_states(["app1", "app2"])
    copies = {"session_counts": {}, "gaps": [], "errors": [], "is_partial": False, "lacks_resending": True}
    states["app2"]["instances"]["main"]["copies"] = copies
    monkeypatch.setattr(model, "read_states", lambda _hosts: states)
    assert list_refused(model, make_inventory("12", java_options="-Xmx1g")) == ["sessions-not-copied:unknown"]
    with pytest.raises(RefusalError, match="its next stop loses them"):
        model.plan(make_inventory("12", java_options="-Xmx1g"))
