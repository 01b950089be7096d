# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the role: its order, its refusals, and which instances it stops."""

from __future__ import annotations

import dataclasses
import functools
from typing import Any
from unittest import mock

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.systems.redis_cluster.change.instance.data import describe_member
from module_utils.systems.redis_cluster.change.plan import plan_change
from module_utils.systems.redis_cluster.change.topology.reconcile import create_empty_preview
from module_utils.systems.redis_cluster.config.hosts import check_health
from module_utils.systems.redis_cluster.config.keys import format_keys
from module_utils.systems.redis_cluster.read.state import create_stopped_instance
from redis_world import HOSTS, PORTS, make_run, make_state

RESTART = {"action": "restart"}
UNSAFE = {"allow_unsafe_change": True}
RUNNING = {**create_stopped_instance(), "running": True, "stopped": False, "server": "redis 7.0.15", "replicas": 1}
UNCHANGED = {
    "action": "none", "reasons": [], "unsafe": [], "is_volatile": False, "known_address": "", "data_format": 0,
    "has_aof": False, "tls_switch": None, "data": None,
}  # fmt: skip


@functools.cache
def render_cluster() -> Any:
    return make_run().check()


def make_plan(
    instance_changes: Any = (),
    target: str = "redis 7.0.15",
    *,
    preview: Any = (),
    problems: Any = (),
    node: Any = (),
    data: Any = (),
    **params: Any,
) -> Plan:
    """Return the plan for three machines with a master at 7000.

    ``instance_changes`` applies to the state and the validation of every instance.
    """
    states = {}
    validations = {}
    for host in HOSTS:
        instances = {
            port: {
                **RUNNING,
                **UNCHANGED,
                "id": host + port,
                "is_master": port == "7000",
                "slots": 1,
                **dict(instance_changes),
            }
            for port in PORTS
        }
        for port, instance in instances.items():
            instance["data"] = dict(data).get(f"{host}:{port}")
        report = {"created": True, "problems": list(problems), "warnings": [], "nodes": {}, "reachable_count": 0}
        states[host] = make_state(running=True, instances=instances, cluster=report, problems=list(problems))
        validations[host] = {
            "instances": instances, "server": target, "is_installed": True, "support_files": [],
            "disables_package_unit": False, "writes_password": False, "is_pending": False,
            "preview": {**create_empty_preview(), **dict(preview)},
        }  # fmt: skip
        states[host].update(node)
        validations[host].update(node)
    cluster = render_cluster()
    params_by_host = {host: {**host_params, **params} for host, host_params in cluster.params.items()}
    return plan_change(dataclasses.replace(cluster, params=params_by_host, states=states, validations=validations))


def test_only_a_healthy_cluster_without_a_change_has_no_tasks() -> None:
    assert make_plan().tasks == []
    for reason in ({"preview": {"cluster_problems": ["x"]}}, {"preview": {"steps": ["x"]}}, {"problems": ["x"]}):
        assert make_plan(**reason).tasks == ["change_topology"]
    assert make_plan({"action": "reload"}).tasks == ["apply", "change_topology"]


def test_starts_and_repairs_are_not_refused_in_an_outage() -> None:
    result = make_plan({"action": "start"}, preview={"errors": ["no copy"]}, problems=["down"])
    assert result.tasks == ["apply", "change_topology"]
    assert "no copy" in result.possible_refusals[0]
    assert "no copy" not in str(result.warnings)
    with pytest.raises(ValidationError, match="not declared"):
        make_plan({"action": "start"}, preview={"errors": ["not declared"]})


def test_a_restart_has_one_turn_for_each_instance_and_replicas_come_first() -> None:
    result = make_plan(RESTART)
    assert result.tasks == ["apply", "change_topology", "rolling"]
    assert [turn.name for turn in result.turns] == [f"{host}:{port}" for port in ("7001", "7000") for host in HOSTS]
    assert {tuple(turn.tasks) for turn in result.turns} == {("fail_over", "restart", "wait_healthy", "fail_back")}


def test_another_flavour_starts_with_snapshots() -> None:
    result = make_plan(RESTART, "valkey", node={"is_installed": False})
    assert (result.install_tasks, result.tasks[0]) == (["install", "replan"], "snapshot")
    assert "redis_cluster_data_dir=/var/lib/steadfast-redis/before-" in str(result.details["rollback"])
    assert "snapshot" not in make_plan(RESTART, "redis 7.0.16").tasks


def test_the_plan_names_the_packages() -> None:
    assert "redis-server, redis-tools" in make_plan(RESTART, node={"is_installed": False}).install_steps[0].reason


def test_the_tag_install_does_not_change_the_password() -> None:
    result = make_plan(node={"writes_password": True})
    assert (result.install_tasks, result.tasks[0]) == ([], "write_password")


def test_a_replaced_machine_gets_its_share_of_masters() -> None:
    assert make_plan({"action": "start", "id": ""}).tasks[-1] == "spread"
    assert "spread" not in make_plan({"action": "start", "id": "", "slots": 0}).tasks


@pytest.mark.parametrize(
    ("instance", "params", "is_stopped"),
    [
        ({"id": "member", "peers": ["x"]}, {}, True),
        ({"id": "member", "peers": ["x"]}, {"state": "present"}, False),
        ({"id": "of another cluster", "peers": ["x"]}, {"allow_data_move": True}, False),
        ({"id": ""}, {"allow_data_move": True}, False),
        ({"id": ""}, {"leaving_ports": [7002]}, True),
        ({"id": "reset"}, {"allow_data_move": True}, True),
        ({"id": "reset"}, {}, False),
        ({"id": "lost", "key_count": 1}, {"allow_data_move": True}, False),
    ],
)
def test_only_former_members_are_stopped(instance: Any, params: Any, is_stopped: bool) -> None:
    result = make_plan({"peers": ["member"]}, node={"other_instances": {"7002": {**RUNNING, **instance}}}, **params)
    assert result.tasks[-1:] == (["retire"] if is_stopped else [])


@pytest.mark.parametrize(
    ("server", "target"),
    [
        ("redis 8.0.2", "valkey 8.1.1"),
        ("redis 7.4.0", "valkey"),
        ("redis 8.0.2", "valkey 9.0.0"),
        ("redis 8.0.2", "redis 7.0.15"),
        ("valkey 8.0.1", "redis 7.0.15"),
        ("valkey 9.0.0", "redis 8.0.2"),
    ],
)
def test_a_server_that_cannot_read_the_data_is_refused(server: str, target: str) -> None:
    with pytest.raises(ValidationError, match="neither load nor replicate"):
        make_plan({**RESTART, "server": server}, target, **UNSAFE)


@pytest.mark.parametrize(
    ("instance_changes", "params", "consent"),
    [
        ({"unsafe": ["x"]}, {}, UNSAFE),
        ({"tls_switch": {"locked_out": ["192.0.2.9"], "closed_ports": ["7000"]}}, {}, UNSAFE),
        ({"tls_port": 8000}, {}, UNSAFE),
        ({**RESTART, "is_volatile": True}, {"replicas": 0}, UNSAFE),
        ({"action": "start", "id": "same"}, {}, {"allowed_repairs": ["reset_copy"]}),
    ],
)
def test_a_refusal_names_the_variable_that_allows_the_change(instance_changes: Any, params: Any, consent: Any) -> None:
    with pytest.raises(ValidationError, match=f"redis_cluster_{next(iter(consent))}"):
        make_plan(instance_changes, **params)
    make_plan(instance_changes, **params, **consent)


@pytest.mark.parametrize("empty", [{"id": ""}, {"data_format": 0}, {"data_format": 10}])
def test_no_master_starts_empty_while_its_replica_waits_for_it(empty: Any) -> None:
    stopped = {"action": "start", "is_master": False}
    outage = {"preview": {"awaited_masters": ["n2:7000"]}, "problems": ["down"]}
    for repairs in ([], ["lose_data"]):
        with pytest.raises(ValidationError, match="n2:7000 would start empty"):
            make_plan({**stopped, **empty}, **outage, allowed_repairs=repairs)
    make_plan({**stopped, "has_aof": True}, **outage)


@pytest.mark.parametrize(
    ("instance_changes", "losses"), [({}, ["n1:7000"]), ({"action": "start", "data_format": 10}, [])]
)
def test_the_topology_may_lose_only_what_the_plan_shows(instance_changes: Any, losses: list[str]) -> None:
    result = make_plan(instance_changes, preview={"steps": ["discard 3 keys of n1:7000"], "losses": ["n1:7000"]})
    details: Any = result.details
    assert details["planned_losses"] == losses
    assert any("discard 3 keys" in step.reason for step in result.steps) == bool(losses)


def test_a_replica_with_better_data_takes_over_before_its_master_starts() -> None:
    shard = {**describe_member(()), "ranges": "0-16383", "epoch": 1}
    data = {
        "n1:7000": {**shard, "id": "m", "error": "Bad file format", "is_damaged": True},
        "n2:7001": {**shard, "id": "r", "master_id": "m", "keys": format_keys(map(str, range(305)))},
    }
    instance_changes = {"action": "start", "has_aof": True}
    with pytest.raises(ValidationError, match=r"n1:7000 cannot load its data.*lose 305 of its 305 keys.*\[takeover\]"):
        make_plan(instance_changes, data=data)
    result = make_plan(instance_changes, data=data, allowed_repairs=["takeover"])
    details: Any = result.details
    assert result.tasks[:5] == ["check_consent", "copy_data", "apply", "take_over", "change_topology"]
    assert (details["backed_up"]["n1"], details["promoted"]["n2"]) == ([7000], [7001])
    assert (details["actions"]["n1"], details["deferred_actions"]["n1"]) == ({"7001": "start"}, {"7000": "start"})
    assert details["preparations"]["n1"]["7000"] == ["remove_data"]
    steps = make_plan(instance_changes, data=data, allowed_repairs=["lose_data"]).steps
    assert ("n2:7001", "discard 305 keys, keep a copy") in [(step.node, step.action) for step in steps]


@pytest.mark.parametrize(
    ("action", "reason", "effect"),
    [
        ("reload", "users change", "a removed password"),
        ("reload", "tls-auth-clients changes", "need a certificate"),
        ("reload", "hz changes", "not known for hz"),
        ("restart", "bind changes", "an address that is removed stops answering"),
    ],
)
def test_the_plan_names_the_effect_on_clients(action: str, reason: str, effect: str) -> None:
    steps = make_plan({"action": action, "reasons": [reason]}).steps
    assert [effect in step.clients for step in steps if step.reason == reason] == [True] * 6


def test_consent_that_is_not_needed_gets_a_warning() -> None:
    assert "redis_cluster_allow_data_move is set, but" in make_plan(allow_data_move=True).warnings[0]
    assert make_plan(allow_data_move=True, preview={"steps": ["move slot 1"]}).warnings == []


def make_report(address: str = "192.0.2.1", node_id: str = "a", *, reachable: bool = True, **changes: object) -> object:
    """Return the report of a node that knows one instance, by its address."""
    nodes = {f"{address}:7000": {"id": node_id, "host": address, "reachable": reachable}}
    return {"created": True, "problems": [], "warnings": [], "nodes": nodes, "reachable_count": 1, **changes}


@pytest.mark.parametrize("address", ["192.0.2.1", "2001:db8::1"])
def test_warnings_have_the_names_of_the_inventory(address: str) -> None:
    states = make_run().states
    states["n1"]["instances"]["7000"].update(id="a")
    states["n2"].update(cluster=make_report(address, warnings=[f"{address}:7000: on {address}, not {address}0"]))
    assert check_health(states).warnings == [f"n1:7000: on n1, not {address}0"]


def test_an_instance_outside_the_cluster_does_not_count_its_slots() -> None:
    states = make_run().states
    states["n1"].update(cluster=make_report(created=False, problems=["no master serves 16384 slots"]))
    assert check_health(states).problems == ["no master serves 16384 slots"]
    states["n2"].update(cluster=make_report("192.0.2.2", "b"))
    assert check_health(states).problems == ["192.0.2.1:7000 is not in the cluster"]


def test_a_problem_of_the_cluster_is_listed_once() -> None:
    report = make_report(problems=["shared"], warnings=["no replicas"])
    states: Any = {host: make_state(problems=["own", "shared"], cluster=report) for host in HOSTS}
    assert check_health(states).warnings == ["no replicas"]
    assert check_health(states).problems == ["n1: own", "n2: own", "n3: own", "shared"]


def stop_by_hand(**variables: Any) -> Any:
    """Return the cluster in which n2:7001 was stopped by hand."""
    run = make_run(**variables)
    run.states["n2"]["instances"]["7001"].update(is_stopped_by_hand=True, id="stopped")
    return run.check()


def test_an_instance_that_was_stopped_by_hand_counts_as_down_until_the_operator_starts_it() -> None:
    for repairs, ports in (([], [7001]), (["start_stopped"], [])):
        cluster = stop_by_hand(allowed_repairs=repairs)
        down_ports = [node["port"] for node in cluster.values["n1"]["connection"]["nodes"] if node["is_down"]]
        assert (cluster.configs["n2"]["left_stopped"], down_ports) == (ports, ports)
        assert cluster.values["n1"]["goal"]["allowed_repairs"] == []


def test_a_master_is_not_restarted_while_its_replica_is_stopped_by_hand() -> None:
    with mock.patch.dict(globals(), render_cluster=stop_by_hand):
        assert "n2:7001 was stopped by hand and stays stopped" in make_plan().warnings[0]
        with pytest.raises(ValidationError, match=r"no replica can take over.*allow_unsafe_change"):
            make_plan({**RESTART, "replicas": 0})
        with pytest.raises(ValidationError, match=r"(?s)n2:7001 was stopped by hand.*no copy"):
            make_plan(preview={"errors": ["no copy"]}, problems=["down"])


@pytest.mark.parametrize(
    ("silent_id", "remaining_problems", "problems"),
    [("stopped", [], []), ("crashed", [], ["refused"]), ("stopped", ["no master"], ["no master"])],
)
def test_a_stop_by_hand_is_a_warning_while_clients_are_served(
    silent_id: str, remaining_problems: Any, problems: Any
) -> None:
    states = stop_by_hand().states
    report = make_report(node_id=silent_id, reachable=False, problems=["refused"])
    states["n1"].update(cluster=report, problems=["refused"], problems_of_reachable=remaining_problems)
    health = check_health(states)
    first, *others = health.problems if problems else health.warnings
    assert first.startswith("n2:7001 was stopped by hand")
    assert (others, bool(health.problems)) == (problems, bool(problems))


def test_a_cluster_that_was_stopped_by_hand_is_not_healthy() -> None:
    assert "was stopped by hand" in check_health(stop_by_hand().states).problems[0]


@pytest.mark.parametrize("action", ["restart", "start"])
def test_a_restart_without_persistence_counts_and_copies_the_keys(action: str) -> None:
    instance_changes = {"action": action, "is_volatile": True, "key_count": 42}
    with pytest.raises(ValidationError, match="42 keys"):
        make_plan(instance_changes, replicas=0)
    result = make_plan(instance_changes, replicas=0, **UNSAFE)
    assert result.tasks[0] == "check_restart_consent"
    assert [step.node for step in result.steps if "42 keys" in step.action] == [f"{host}:7000" for host in HOSTS]
    if action == "restart":
        assert result.turns[-1].tasks[:2] == ["snapshot_before_restart", "restart"]
        assert "snapshot_before_restart" not in make_plan(instance_changes).turns[-1].tasks
    else:
        assert result.tasks[1:3] == ["copy_data", "apply"]


def test_the_source_of_lose_data_is_checked_before_any_change() -> None:
    assert make_plan(RESTART, allowed_repairs=["lose_data"]).tasks[0] == "check_consent"
    assert make_plan(RESTART, allowed_repairs=["takeover"]).tasks[0] == "check_consent"
    assert make_plan(allowed_repairs=["lose_data"]).tasks == []


def test_a_run_that_spreads_the_masters_does_not_advise_to_spread_them() -> None:
    preview = {"steps": ["fail over"], "warnings": ["n1 holds 2 of 3 masters (run steadfast.ha.redis_cluster_spread)"]}
    assert make_plan(preview=preview).warnings == preview["warnings"]
    assert make_plan(preview=preview, state="spread").warnings == ["n1 holds 2 of 3 masters"]
