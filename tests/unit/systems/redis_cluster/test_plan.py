# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the role: its order, its refusals, and which instances it stops."""

from __future__ import annotations

import dataclasses
import functools
from typing import Any
from unittest import mock

import pytest
from checkup_world import judge_states
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.finding import Finding
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.refusal import RefusalError, require_acceptance
from module_utils.pipeline.types import Request
from module_utils.systems.redis_cluster.change.instance.data import describe_member
from module_utils.systems.redis_cluster.change.plan import plan_change
from module_utils.systems.redis_cluster.change.refusals import GATES, LIMIT_TOO_LOW
from module_utils.systems.redis_cluster.change.topology.reconcile import create_empty_preview
from module_utils.systems.redis_cluster.config.keys import format_keys
from module_utils.systems.redis_cluster.read.instance import create_stopped_instance
from module_utils.systems.redis_cluster.read.resp import Credentials
from module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from pipeline_run import collect_arguments, list_turns
from redis_servers import Servers
from redis_world import HOSTS, PORTS, UNCHANGED, make_run, make_state
from role_tasks import ROLES, list_install_tasks, list_tasks, list_turn_tasks

COPY_DATA = "Back up the data that instances would lose when they start"
APPLY = "Write the files, start the new instances, and reload the others"
SAVE_SNAPSHOT = "Save an RDB snapshot before the restart of {{ __cluster_plan.turns[__cluster_turn_number].name }}"
RESTART_INSTANCE = "Restart the Redis instance {{ __cluster_plan.turns[__cluster_turn_number].name }}"
RESTART = {"action": "restart"}
MOVE = {"accept": ["data-move"]}
RUNNING = {**create_stopped_instance(), "running": True, "stopped": False, "server": "redis 7.0.15", "replicas": 1}
FAIL_OVER = "Let a replica take over"
REMEMBER = "Remember that the instance was a master"
FAIL_BACK = "Make the instance a master again, if it was one"
SPREAD = "Spread the masters over the machines"


@functools.cache
def render_cluster() -> Any:
    return make_run().render()


def make_plan(
    instance_changes: Any = (),
    target: str = "redis 7.0.15",
    *,
    preview: Any = (),
    problems: Any = (),
    node: Any = (),
    data: Any = (),
    accept: Any = (),
    is_extra: bool = True,
    done: Any = (),
    **params: Any,
) -> Plan:
    """Return the plan for three machines with a master at 7000.

    ``instance_changes`` applies to the state and the validation of every instance that ``done`` does not name.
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
                "shard_id": (host if port == "7000" else HOSTS[HOSTS.index(host) - 1]) + "7000",
                "slots": 1,
                **({} if f"{host}:{port}" in done else dict(instance_changes)),
            }
            for port in PORTS
        }
        for port, instance in instances.items():
            instance["data"] = dict(data).get(f"{host}:{port}")
        report = {"created": True, "problems": list(problems), "warnings": [], "nodes": {}, "reachable_count": 0}
        states[host] = make_state(running=True, instances=instances, cluster=report, problems=list(problems))
        validations[host] = {
            "is_package_unit_enabled": False,
            "instances": instances, "server": target, "is_installed": True, "support_files": [],
            "disables_package_unit": False, "writes_password": False, "is_pending": False,
            "preview": {**create_empty_preview(), **dict(preview)},
        }  # fmt: skip
        states[host]["findings"] = [Finding("", text, rule="cluster-down").to_data() for text in problems]
        states[host].update(node)
        validations[host].update(node)
    cluster = render_cluster()
    params_by_host = {host: {**member.params, **params} for host, member in cluster.nodes.items()}
    values = {
        host: {**member.values, "goal": {**member.values["goal"], "allow_data_move": "data-move" in accept}}
        for host, member in cluster.nodes.items()
    }
    request = Request(Acceptance(accept, is_extra))
    plan = plan_change(
        dataclasses.replace(
            cluster.add_results(params=params_by_host, state=states, values=values, validation=validations),
            request=request,
        )
    )
    require_acceptance(plan.findings, request.acceptance)
    return plan


def list_refusals(*arguments: Any, **keywords: Any) -> set[str]:
    with pytest.raises(RefusalError) as refusal:
        make_plan(*arguments, **keywords)
    return {finding.rule for finding in refusal.value.findings}


def test_only_a_healthy_cluster_without_a_change_has_no_tasks() -> None:
    assert list_tasks("redis_cluster", make_plan()) == []
    for reason in ({"preview": {"cluster_problems": ["x"]}}, {"preview": {"steps": ["x"]}}, {"problems": ["x"]}):
        assert list_tasks("redis_cluster", make_plan(**reason)) == ["change_topology"]
    assert list_tasks("redis_cluster", make_plan({"action": "reload"})) == [APPLY, "change_topology"]


def test_starts_and_repairs_are_not_refused_in_an_outage() -> None:
    result = make_plan({"action": "start"}, preview={"errors": ["no copy"]}, problems=["down"])
    assert list_tasks("redis_cluster", result) == [APPLY, "change_topology"]
    assert "no copy" in result.possible_refusals[0]
    assert "no copy" not in str(result.warnings)
    with pytest.raises(ValidationError, match="not declared"):
        make_plan({"action": "start"}, preview={"errors": ["not declared"]})


def test_a_restart_has_one_turn_for_each_instance_and_replicas_come_first() -> None:
    result = make_plan(RESTART)
    assert list_tasks("redis_cluster", result) == ["rolling"]
    assert list_turns(result) == [f"{host}:{port}" for port in ("7001", "7000") for host in HOSTS]
    assert set(map(tuple, list_turn_tasks("redis_cluster", result))) == {
        (FAIL_OVER, REMEMBER, RESTART_INSTANCE, "wait_healthy", FAIL_BACK)
    }


def list_judged(plan: Plan) -> list[str]:
    """Return the phases and instances of the steps, as far as they matter for the order of the watches."""
    return [f"{step.phase.key} {step.subject}" for step in plan.steps if step.phase.key not in ("wait", "topology")]


def test_a_live_setting_goes_to_a_replica_then_to_its_master_and_then_to_the_others() -> None:
    plan = make_plan({"action": "reload", "changes": ["hz"], "settings": ["hz"]})
    assert [step.split(";")[0] for step in list_judged(plan)[:9]] == [
        "try_replicas n2:7001",
        "watch_replicas n2:7001",
        "try_master n1:7000",
        "watch_master n1:7000",
        *(f"try_others {name}" for name in ("n1:7001", "n2:7000", "n3:7000", "n3:7001")),
        "watch_others n1:7001",
    ]
    assert list_tasks("redis_cluster", plan) == ["trial", APPLY, "change_topology"]


@pytest.mark.parametrize("name", ["masterauth", "tls-ca-cert-file", "appendonly"])
def test_what_the_members_have_to_share_goes_to_all_at_once_and_is_watched(name: str) -> None:
    plan = make_plan({"action": "reload", "changes": [name], "settings": [name]})
    assert list_tasks("redis_cluster", plan) == [APPLY, "watch", "change_topology"]


def test_a_new_password_comes_after_the_trial() -> None:
    changes = {"action": "reload", "changes": ["hz", "masterauth", "users"], "settings": ["hz", "masterauth"]}
    plan = make_plan(changes, node={"writes_password": True})
    assert list_tasks("redis_cluster", plan)[:4] == ["trial", "Write the password file", APPLY, "watch"]


def test_an_outage_is_repaired_without_a_trial() -> None:
    plan = make_plan({"action": "reload", "changes": ["hz"], "settings": ["hz"]}, problems=["down"])
    assert list_tasks("redis_cluster", plan) == [APPLY, "change_topology"]


@pytest.mark.parametrize(("name", "seconds"), [("hz", 0), ("cluster-announce-bus-port", 6)])
def test_a_setting_of_the_bus_is_watched_for_a_node_timeout(name: str, seconds: int) -> None:
    plan = make_plan({"action": "reload", "changes": [name], "settings": [name], "node_timeout_ms": 5000})
    assert {step.arguments["seconds"] for step in plan.steps if "seconds" in step.arguments} == {seconds}


def test_the_first_master_with_the_change_is_watched_before_its_predecessor_restarts() -> None:
    steps = list_judged(make_plan({**RESTART, "changes": ["databases"]}))
    assert [step.split()[0] for step in steps if step.endswith("n1:7000")] == [
        *("fail_over", "watch"),
        *("fail_over", "restart", "fail_back", "watch"),
    ]
    assert steps.count("watch n2:7000") == steps.count("watch n1:7001") == 1


@pytest.mark.parametrize(
    ("arguments", "phases"),
    [
        ({"instance_changes": {"action": "reload", "changes": ["users"]}}, set()),
        ({"instance_changes": {"action": "reload", "changes": ["users"], "revokes": True}}, {"apply"}),
        ({"instance_changes": {**RESTART, "changes": ["program"]}}, {"fail_over", "restart", "fail_back"}),
        ({"preview": {"steps": ["meet"]}}, set()),
        ({"preview": {"steps": ["move"], "final_steps": ["move"]}}, {"topology"}),
        ({"node": {"other_instances": {"7002": RUNNING}}, "leaving_ports": [7002]}, {"retire"}),
    ],
)
def test_the_plan_marks_what_cannot_be_undone(arguments: Any, phases: set[str]) -> None:
    assert {step.phase.key for step in make_plan(**arguments).steps if step.is_final} == phases


@pytest.mark.parametrize(
    ("problems", "tasks"), [([], ["rolling", "watch", "change_topology"]), (["down"], ["change_topology", "rolling"])]
)
def test_slots_move_after_the_restarts_unless_the_cluster_needs_a_repair(problems: list[str], tasks: list[str]) -> None:
    plan = make_plan(RESTART, preview={"steps": ["move"], "final_steps": ["move"]}, problems=problems)
    assert list_tasks("redis_cluster", plan) == tasks


@pytest.mark.parametrize(
    ("lacks_successor", "tasks"),
    [(False, ["rolling", "watch", "change_topology"]), (True, ["change_topology", "rolling"])],
)
def test_a_member_leaves_after_the_restarts_unless_they_need_a_new_replica(
    lacks_successor: bool, tasks: list[str]
) -> None:
    removal = {"steps": ["remove"], "final_steps": ["remove"], "cluster_problems": ["it is not declared"]}
    plan = make_plan(RESTART, preview={**removal, "lacks_successor": lacks_successor})
    assert list_tasks("redis_cluster", plan) == tasks
    compared = [step.arguments["expected"].get("nodes", "all") for step in plan.steps if step.phase.key == "wait"]
    assert compared == ["all" if lacks_successor else []] * 6


def test_another_flavour_starts_with_snapshots() -> None:
    result = make_plan(RESTART, "valkey", node={"is_installed": False, "is_package_unit_enabled": True})
    installation = list_install_tasks("redis_cluster", result)
    assert (installation, list_tasks("redis_cluster", result)[0]) == (["install_packages", "retest"], "snapshot")
    assert (
        "redis_cluster_data_dir=/var/lib/steadfast-redis/before-"
        in collect_arguments(result, "snapshot")["n1"]["rollback"]
    )
    assert "snapshot" not in list_tasks("redis_cluster", make_plan(RESTART, "redis 7.0.16"))


@pytest.mark.parametrize("was_enabled", [False, True])
def test_another_version_of_the_package_leaves_its_service_enabled(was_enabled: bool) -> None:
    result = make_plan(node={"is_installed": False, "is_package_unit_enabled": was_enabled})
    assert bool(collect_arguments(result, "disable_new_service")) != was_enabled


@pytest.mark.parametrize("action", ["reload", "restart"])
def test_the_plan_after_its_first_step_is_the_rest(action: str) -> None:
    """The steps of an instance leave it with nothing to do."""
    done: list[str] = []
    rest = [row for row in make_plan({"action": action}).rows if row.node != "cluster"]
    assert len(rest) == 6
    while rest:
        done.append(rest.pop(0).node)
        assert [row for row in make_plan({"action": action}, done=done).rows if row.node != "cluster"] == rest
    assert not make_plan({"action": action}, done=done).steps


def test_each_row_is_found_in_the_task_files() -> None:
    """So one search leads from a printed plan to its tasks."""
    text = "".join(path.read_text() for path in (ROLES / "redis_cluster/tasks").glob("*.yml")).lower()
    node = {"writes_password": True, "support_files": ["/etc/a"]}
    live = {"action": "reload", "settings": ["hz"]}
    plans = [make_plan(RESTART, "valkey", node=node), make_plan(live), make_plan({"action": "start"})]
    actions = {row.action for plan in plans for row in (*plan.install_rows, *plan.rows)}
    assert len(actions) > 8
    assert [action for action in actions if action.lower() not in text] == []


def test_the_plan_names_the_packages() -> None:
    assert "redis-server, redis-tools" in make_plan(RESTART, node={"is_installed": False}).install_rows[0].reason


def test_the_tag_install_does_not_change_the_password() -> None:
    result = make_plan(node={"writes_password": True})
    assert (list_install_tasks("redis_cluster", result), list_tasks("redis_cluster", result)[0]) == (
        [],
        "Write the password file",
    )


def test_an_instance_is_new_only_without_files_and_data() -> None:
    stopped = {"action": "start", "running": False, "stopped": True, "id": ""}
    assert (
        make_plan(stopped, done=["n1:7000"]).new_members == [f"{host}:{port}" for host in HOSTS for port in PORTS][1:]
    )
    assert make_plan({**stopped, "data_format": 10}).new_members == []


def test_a_replaced_machine_gets_its_share_of_masters() -> None:
    assert list_tasks("redis_cluster", make_plan({"action": "start", "id": ""}))[-1] == SPREAD
    assert SPREAD not in list_tasks("redis_cluster", make_plan({"action": "start", "id": "", "slots": 0}))


@pytest.mark.parametrize(
    ("instance", "params", "is_stopped"),
    [
        ({"id": "member", "peers": ["x"]}, {}, True),
        ({"id": "member", "peers": ["x"]}, {"state": "present"}, False),
        ({"id": "of another cluster", "peers": ["x"]}, MOVE, False),
        ({"id": ""}, MOVE, False),
        ({"id": ""}, {"leaving_ports": [7002]}, True),
        ({"id": "reset"}, MOVE, True),
        ({"id": "reset"}, {}, False),
        ({"id": "lost", "key_count": 1}, MOVE, False),
    ],
)
def test_only_former_members_are_stopped(instance: Any, params: Any, is_stopped: bool) -> None:
    result = make_plan({"peers": ["member"]}, node={"other_instances": {"7002": {**RUNNING, **instance}}}, **params)
    assert list_tasks("redis_cluster", result)[-1:] == (["retire"] if is_stopped else [])


@pytest.mark.parametrize(
    ("declared", "other", "params", "is_refused"),
    [
        (create_stopped_instance(), {"id": "former"}, {}, True),
        (create_stopped_instance(), {"id": "former", "running": False}, {}, False),
        (create_stopped_instance(), {"id": "former"}, {"leaving_ports": [7002]}, False),
        ({}, {"id": "former"}, {}, False),
    ],
)
def test_other_ports_for_all_instances_form_no_second_cluster_without_consent(
    declared: Any, other: Any, params: Any, is_refused: bool
) -> None:
    node = {"other_instances": {"7002": {**RUNNING, **other}}}
    plan = make_plan({**declared, "action": "start"}, node=node, accept=["second-cluster"], **params)
    assert any(finding.rule == "second-cluster" for finding in plan.findings) == is_refused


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
        make_plan({**RESTART, "server": server}, target, accept=[gate.name for gate in GATES])


@pytest.mark.parametrize(
    ("instance_changes", "params", "gate"),
    [
        ({"unsafe": [LIMIT_TOO_LOW.refuse("", "x", "").to_data()]}, {}, "limit-too-low"),
        ({"tls_switch": {"locked_out": ["192.0.2.9"], "closed_ports": ["7000"]}}, {}, "tls-locks-out"),
        ({"tls_port": 8000}, {}, "tls-port-closed"),
        ({**RESTART, "is_volatile": True}, {"replicas": 0}, "restart-loses-writes"),
        ({}, {"preview": {"steps": ["move slot 1"], "moves": ["move slot 1"]}}, "data-move"),
        ({}, {"preview": {"steps": ["forget x"], "removed": ["x"]}}, "member-removal"),
        (RESTART, {"allowed_repairs": ["lose_data"]}, "repair-loses-data"),
        (RESTART, {"allowed_repairs": ["takeover"]}, "repair-loses-data"),
    ],
)
def test_each_risk_is_accepted_only_by_its_own_name(instance_changes: Any, params: Any, gate: str) -> None:
    others = [entry.name for entry in GATES if entry.name != gate]
    assert list_refusals(instance_changes, **params, accept=others) == {gate}
    make_plan(instance_changes, **params, accept=[gate])
    if gate not in ("tls-port-closed", "data-move", "member-removal"):
        assert list_refusals(instance_changes, **params, accept=[gate], is_extra=False) == {gate}


def test_a_copied_node_id_needs_its_repair() -> None:
    assert list_refusals({"action": "start", "id": "same"}) == {"start-with-copied-id"}
    make_plan({"action": "start", "id": "same"}, allowed_repairs=["reset_copy"])


def test_a_move_of_slots_does_not_keep_a_run_from_ending_an_outage() -> None:
    make_plan({"action": "start"}, preview={"steps": ["move slot 1"], "moves": ["move slot 1"]}, problems=["down"])


@pytest.mark.parametrize(
    ("arguments", "is_forced"),
    [({"problems": ["down"]}, True), ({"problems": ["down"], "is_extra": False}, False), ({}, False)],
)
def test_only_an_unhealthy_cluster_restarts_without_the_health_gate(arguments: Any, is_forced: bool) -> None:
    plan = make_plan(RESTART, accept=["restart-while-unhealthy"], **arguments)
    tasks = list_turn_tasks("redis_cluster", plan)[0]
    assert ("Wait for the cluster to settle" in tasks, "wait_healthy" not in tasks) == (is_forced, is_forced)
    assert any(step.arguments.get("tolerates_failure") for step in plan.steps) == is_forced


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
    assert collect_arguments(result, "topology")["n1"]["planned_losses"] == losses
    assert any("discard 3 keys" in step.reason for step in result.rows) == bool(losses)


def test_a_replica_with_better_data_takes_over_before_its_master_starts() -> None:
    shard = {**describe_member(()), "ranges": "0-16383", "epoch": 1}
    data = {
        "n1:7000": {**shard, "id": "m", "error": "Bad file format", "is_damaged": True},
        "n2:7001": {**shard, "id": "r", "master_id": "m", "keys": format_keys(map(str, range(305)))},
    }
    instance_changes = {"action": "start", "has_aof": True}
    with pytest.raises(ValidationError, match=r"n1:7000 cannot load its data.*lose 305 of its 305 keys.*\[takeover\]"):
        make_plan(instance_changes, data=data)
    result = make_plan(instance_changes, data=data, allowed_repairs=["takeover"], accept=["repair-loses-data:takeover"])
    copies, takeovers, first, later = (
        collect_arguments(result, phase) for phase in ("copy_data", "take_over", "apply", "apply_later")
    )
    assert list_tasks("redis_cluster", result)[:4] == [COPY_DATA, APPLY, "take_over", "change_topology"]
    assert (copies["n1"]["ports"], takeovers["n2"]["ports"]) == ([7000], [7001])
    assert (first["n1"]["actions"], later["n1"]["actions"]) == ({"7001": "start"}, {"7000": "start"})
    assert later["n1"]["preparations"]["7000"] == ["remove_data"]
    steps = make_plan(instance_changes, data=data, allowed_repairs=["lose_data"], accept=["repair-loses-data"]).rows
    assert ("n2:7001", "discard 305 keys, keep a copy") in [(step.node, step.action) for step in steps]


@pytest.mark.parametrize(
    ("action", "reason", "effect"),
    [
        ("reload", "users", "a removed password"),
        ("reload", "tls-auth-clients", "need a certificate"),
        ("reload", "hz", "not known for hz"),
        ("restart", "bind", "an address that is removed stops answering"),
    ],
)
def test_the_plan_names_the_effect_on_clients(action: str, reason: str, effect: str) -> None:
    steps = make_plan({"action": action, "reasons": [reason], "changes": [reason]}).rows
    assert [effect in step.clients for step in steps if step.reason == reason] == [True] * 6


def test_a_repair_that_is_not_needed_gets_a_warning() -> None:
    assert "redis_cluster_allowed_repairs is set, but" in make_plan(allowed_repairs=["remove"]).warnings[0]
    assert make_plan(allowed_repairs=["remove"], preview={"steps": ["move slot 1"]}).warnings == []


def list_errors(states: Any) -> list[tuple[str, str]]:
    return [(finding.rule, finding.member) for finding in judge_states(REDIS_CLUSTER, states).errors]


def read_by_addresses(servers: Servers) -> Any:
    """Return the states of nodes that know no inventory."""
    for server in servers.by_name.values():
        server.read_peer_credentials = Credentials
    return servers.read(nodes=[]).states


def test_a_finding_is_listed_once_and_has_the_name_of_the_inventory() -> None:
    servers = Servers()
    servers["n1:7001"].info["master_link_status"] = "down"
    assert list_errors(read_by_addresses(servers)) == [
        ("replica-link-down", "n1:7001"),
        ("replicas-missing", "n3:7000"),
        ("no-replica", "n3:7000"),
    ]


def test_an_instance_outside_the_cluster_does_not_count_its_slots() -> None:
    servers = Servers()
    servers["n1:7000"].nodes = "n1:7000 192.0.2.1:7000@17000 master - 0 0 0 connected"
    states = read_by_addresses(servers)
    assert "no master serves 16384 slots" in str(states["n1"]["problems"])
    findings = judge_states(REDIS_CLUSTER, states).errors
    assert ("member-not-joined", "n1:7000") in list_errors(states)
    assert "16384" not in str(findings)


def stop_by_hand(**variables: Any) -> Any:
    """Return the cluster in which n2:7001 was stopped by hand."""
    run = make_run(**variables)
    run.states["n2"]["instances"]["7001"].update(is_stopped_by_hand=True, id="stopped")
    return run.render()


def test_an_instance_that_was_stopped_by_hand_counts_as_down_until_the_operator_starts_it() -> None:
    for repairs, ports in (([], [7001]), (["start_stopped"], [])):
        cluster = stop_by_hand(allowed_repairs=repairs)
        down_ports = [node["port"] for node in cluster.nodes["n1"].values["connection"]["nodes"] if node["is_down"]]
        assert (cluster.nodes["n2"].config["left_stopped"], down_ports) == (ports, ports)
        assert cluster.nodes["n1"].values["goal"]["allowed_repairs"] == []


def test_a_master_is_not_restarted_while_its_replica_is_stopped_by_hand() -> None:
    with mock.patch.dict(globals(), render_cluster=stop_by_hand):
        assert list_refusals({**RESTART, "replicas": 0}) == {"restart-without-replica"}
        steps = make_plan({**RESTART, "replicas": 0}, accept=["restart-without-replica"]).steps
        assert [step.arguments["is_required"] for step in steps if step.phase.key == "fail_over"] == [True] * 3 + [
            False
        ] * 3
        with pytest.raises(ValidationError, match=r"(?s)n2:7001 was stopped by hand.*no copy"):
            make_plan(preview={"errors": ["no copy"]}, problems=["down"])


@pytest.mark.parametrize(
    ("by_hand", "crashed", "rules"),
    [
        ("n2:7001", "", set()),
        ("n2:7001", "n3:7001", {"member-stopped", "member-unreachable", "replicas-missing"}),
        ("n2:7000", "", {"cluster-down"}),
    ],
)
def test_a_stop_by_hand_is_a_warning_while_clients_are_served(by_hand: str, crashed: str, rules: set[str]) -> None:
    servers = Servers()
    servers[by_hand].stop(by_hand=True)
    if crashed:
        servers[crashed].stop()
    servers.set_nodes(
        "7000@17000 master - 0 0 2",
        "7000@17000 master,fail - 0 0 2" if by_hand == "n2:7000" else "7000@17000 master - 0 0 2",
    )
    verdict = judge_states(REDIS_CLUSTER, read_by_addresses(servers))
    assert {finding.rule for finding in verdict.errors} == rules
    assert f"member-stopped:{by_hand}" in [finding.name for finding in verdict.warnings]


def test_a_cluster_that_was_stopped_by_hand_is_not_healthy() -> None:
    servers = Servers()
    for server in servers.by_name.values():
        server.stop(by_hand=True)
    assert ("member-stopped", "n1:7000") in list_errors(read_by_addresses(servers))


@pytest.mark.parametrize("action", ["restart", "start"])
def test_a_restart_without_persistence_counts_and_copies_the_keys(action: str) -> None:
    instance_changes = {"action": action, "is_volatile": True, "key_count": 42}
    with pytest.raises(ValidationError, match="42 keys"):
        make_plan(instance_changes, replicas=0)
    result = make_plan(instance_changes, replicas=0, accept=["restart-loses-writes"])
    assert [step.node for step in result.rows if "42 keys" in step.action] == [f"{host}:7000" for host in HOSTS]
    if action == "restart":
        assert list_turn_tasks("redis_cluster", result)[-1][:2] == [SAVE_SNAPSHOT, RESTART_INSTANCE]
        assert SAVE_SNAPSHOT not in list_turn_tasks("redis_cluster", make_plan(instance_changes))[-1]
    else:
        assert list_tasks("redis_cluster", result)[:2] == [COPY_DATA, APPLY]


def test_a_run_without_a_change_needs_no_consent_to_a_repair() -> None:
    assert list_tasks("redis_cluster", make_plan(allowed_repairs=["lose_data"])) == []


def test_a_plan_warns_of_a_machine_with_most_masters() -> None:
    plan = make_plan(preview={"majority": "n1 holds 2 of 3 masters"})
    assert [finding.rule for finding in plan.findings] == ["masters-on-one-machine"]
    assert list_tasks("redis_cluster", plan) == []
