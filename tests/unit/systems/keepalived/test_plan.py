# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which node does what, in which order, and which changes are refused."""

from __future__ import annotations

from typing import Any

import pytest
from keepalived_group import VIP, WEB, Group
from module_utils.pipeline.errors import ValidationError
from pipeline_run import collect_arguments
from role_tasks import list_install_tasks, list_tasks

BY_HAND = "vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 51\nvirtual_ipaddress {\n192.0.2.100/24\n}\n}\n"
LONG_PASSWORD = BY_HAND.replace("interface", "authentication {\nauth_type PASS\nauth_pass aminglinux>com\n}\ninterface")


def test_an_unchanged_group_needs_nothing() -> None:
    plan = Group().start().plan()
    assert (plan.rows, list_tasks("keepalived", plan), list_install_tasks("keepalived", plan)) == ([], [], [])


def test_new_nodes_start_together_and_are_tested_after_the_installation() -> None:
    group = Group()
    assert group.list_steps() == [("n1", "start"), ("n2", "start"), ("n3", "start")]
    group.validations["n2"] = {"is_installed": False, "missing": ["the user"]}
    plan = group.plan()
    installation = list_install_tasks("keepalived", plan)
    assert installation[:3] == ["install_packages", "retest", "Create the group of the user that runs checks"]
    assert {load["throttle"] for load in collect_arguments(plan, "load").values()} == {1}
    assert (list_tasks("keepalived", plan), [step.host for step in plan.package_steps]) == (["change_all"], ["n2"])


def test_a_reload_goes_through_the_nodes_and_the_master_comes_last() -> None:
    group = Group().start()
    group.set_variables(priority_step=5)
    plan = group.plan()
    assert [(step.node, step.action, step.clients) for step in plan.rows] == [
        (node, "reload", "nothing") for node in ("n2", "n3", "n1")
    ]
    assert (list_tasks("keepalived", plan), collect_arguments(plan, "watch")["n1"]["expected"]) == (["rolling"], {})


@pytest.mark.parametrize(
    "variables",
    [
        {"instances": [{**WEB, "virtual_routes": ["default via 192.0.2.1"]}]},
        {"instances": [{**WEB, "virtual_rules": ["from 192.0.2.0/24 table 7"]}]},
        {"extra": "static_routes {\n203.0.113.0/24 dev eth0\n}"},
    ],
)
def test_each_node_sets_a_timer_before_it_gets_other_routes(variables: dict[str, Any]) -> None:
    group = Group(2).start()
    group.set_variables(**variables)
    # The standby may become master until the last node has been watched.
    assert group.list_steps() == [
        ("n2", "set a timer that undoes the next step after 90 s"),
        ("n2", "reload"),
        ("n1", "set a timer that undoes the next step after 45 s"),
        ("n1", "reload"),
        ("n2", "stop the timer"),
        ("n1", "stop the timer"),
    ]
    assert list_tasks("keepalived", group.plan()) == ["rolling", "confirm"]
    waits = [(step.turn.name, step.host) for step in group.plan().steps if step.phase.key == "reconnect"]
    assert waits == [("n2", "n2"), ("n1", "n2"), ("n1", "n1")]


def test_a_node_that_joins_with_routes_has_a_timer_that_stops_it() -> None:
    group = Group(2, instances=[{**WEB, "virtual_routes": ["default via 192.0.2.1"]}])
    assert [step for step in group.plan().steps if step.phase.key == "route_timer"] == []
    group.start().members.append("n3")
    (timer,) = [step for step in group.plan().steps if step.phase.key == "route_timer"]
    assert (timer.host, timer.arguments["change"]["guard"]["back"]) == (
        "n3",
        [["touch", "/run/steadfast-stopped-keepalived.service"], ["systemctl", "stop", "keepalived.service"]],
    )


def test_nodes_that_get_routes_all_at_once_are_watched_before_their_timers_stop() -> None:
    group = Group(2).start()
    group.set_variables(instances=[{**WEB, "virtual_router_id": 52, "virtual_routes": ["default via 192.0.2.1"]}])
    plan = group.plan("split-during-change")
    assert not plan.is_rolling
    for host in ("n1", "n2"):
        phases = list(dict.fromkeys(step.phase.key for step in plan.steps if step.host == host))
        assert phases == ["route_timer", "write", "load", "reconnect", "watch_routes", "stop_timer"]


def test_a_restart_of_the_master_shows_what_clients_notice() -> None:
    group = Group().start()
    group.restart_reasons["n1"] = ["the settings of its unit have changed"]
    (step,) = group.plan().rows
    assert (step.node, step.action, step.clients) == ("n1", "restart", "web moves, up to 0.8 s")


def test_a_restart_names_all_instances_that_move() -> None:
    other = {"name": "other", "virtual_router_id": 52, "addresses": [{"ip": "192.0.2.101"}]}
    group = Group(instances=[WEB, other]).start()
    group.restart_reasons["n1"] = ["the settings of its unit have changed"]
    assert group.plan().rows[-1].clients == "web, other move, up to 0.8 s"


def test_an_address_that_ends_is_shown() -> None:
    group = Group().start()
    group.set_variables(instances=[{**WEB, "name": "other", "addresses": [{"ip": "192.0.2.101"}]}])
    assert [step.clients for step in group.plan("service-ends").rows] == ["nothing", "nothing", "web ends"]


def test_the_removal_of_one_instance_shows_that_the_other_moves() -> None:
    other = {"name": "other", "virtual_router_id": 52, "addresses": [{"ip": "192.0.2.101"}]}
    group = Group(instances=[WEB, other]).start()
    group.set_variables()
    assert group.plan("service-ends:192.0.2.101").rows[-1].clients == "other ends; web moves, up to 0.8 s"


@pytest.mark.parametrize(("size", "reloads"), [(1, ["n1"]), (2, ["n2", "n1"])])
def test_a_new_node_starts_when_all_others_know_it(size: int, reloads: list[str]) -> None:
    group = Group(size).start()
    group.members.append("n3")
    assert group.list_steps() == [*((node, "reload") for node in reloads), ("n3", "start")]


def test_a_former_member_is_stopped_before_the_others_forget_it() -> None:
    group = Group().start()
    group.members.remove("n3")
    assert group.list_steps() == [("n3", "stop keepalived (cannot be undone)"), ("n2", "reload"), ("n1", "reload")]
    removal = {"members": [{"name": "n3", "host": "n3", "state": "unknown"}], "service_name": "keepalived"}
    assert collect_arguments(group.plan(), "remove_members") == {"n1": removal, "n2": removal}
    assert collect_arguments(group.plan(), "remove_secrets") == {"n1": {"hosts": ["n3"]}}


def test_a_member_that_leaves_is_not_unknown() -> None:
    group = Group().start()
    group.members.remove("n3")
    group.plan()
    assert "member-unknown" not in group.rules


def test_a_member_that_the_new_files_still_name_is_unknown() -> None:
    instance = {**WEB, "extra": "unicast_peer {\n192.0.2.77\n}"}
    group = Group(instances=[instance]).start()
    group.restart_reasons["n3"] = ["x"]
    assert group.plan().rows
    assert "member-unknown" in group.rules


def test_a_change_of_the_adverts_is_loaded_by_all_at_once() -> None:
    group = Group().start()
    instances = [{**WEB, "addresses": [*WEB["addresses"], {"ip": "192.0.2.101"}]}]
    group.set_variables(instances=instances)
    assert list_tasks("keepalived", group.plan()) == ["change_all"]
    group.restart_reasons["n3"] = ["x"]
    assert "Make them in two runs" in group.get_error()
    plan = group.plan("restarts-all-at-once")
    assert list_tasks("keepalived", plan) == ["change_all"]
    assert collect_arguments(plan, "reload_together")["n1"]["hosts"] == ["n2", "n1"]
    assert list(collect_arguments(plan, "load")) == ["n3"]


def test_a_consent_waves_nothing_else_through() -> None:
    group = Group().start()
    group.restart_reasons = {host: ["x"] for host in group.members}
    assert list_tasks("keepalived", group.plan("split-during-change", "restarts-all-at-once")) == ["rolling"]
    group.set_variables(instances=[{**WEB, "virtual_router_id": 52}])
    with pytest.raises(ValidationError, match=r"ha_accept=restarts-all-at-once,split-during-change$"):
        group.plan("restarts-all-at-once")


def test_nodes_that_would_not_hear_each_other_do_not_take_turns() -> None:
    group = Group().start()
    group.set_variables(instances=[{**WEB, "virtual_router_id": 52}])
    assert "web changes virtual_router_id. If you accept this" in group.get_error()


def test_the_only_node_that_serves_is_not_restarted() -> None:
    group = Group(2).start()
    group.restart_reasons["n1"] = ["x"]
    group.states["n2"]["is_in_maintenance"] = True
    assert group.get_error().endswith("-e ha_accept=restart-without-standby:n1")
    assert group.plan("restart-without-standby:n1").rows[0].clients.startswith("web interrupted")


def test_an_absent_member_stays_in_the_configuration() -> None:
    group = Group().start()
    group.inventory["n3"] = {"addresses": {"web": "192.0.2.13"}, "group_names": ["keepalived"]}
    group.set_variables(absent_members=["n3"])
    assert group.list_steps() == []
    del group.inventory["n3"]
    assert "the address of n3 is not known" in group.get_error()


def test_variables_that_were_not_loaded_remove_no_address() -> None:
    group = Group().start()
    group.set_variables(instances=[])
    assert group.get_error().endswith("-e ha_accept=service-ends:192.0.2.100")
    assert group.plan("service-ends").rows[-1].clients == "web ends"


def test_the_address_of_another_machine_is_noticed() -> None:
    group = Group(2)
    probe = {"address": "192.0.2.7", "is_local": True, "mac": "02:01", "is_gateway": False}
    group.validations["n1"] = {"new_addresses": [probe, {**probe, "address": "192.0.2.12"}]}
    group.plan()
    (warning,) = (warning for warning in group.warnings if "vip-in-use" in warning)
    assert "another machine (02:01) answers at 192.0.2.7" in warning
    group.validations["n1"] = {"new_addresses": [{**probe, "is_gateway": True}]}
    assert "is the default gateway" in group.get_error()


@pytest.mark.parametrize(
    ("size", "state", "is_refused"),
    [(2, {}, True), (3, {}, False), (2, {"not_primary": ["web"]}, False)],
    ids=["no standby", "another standby", "a replica"],
)
def test_a_check_that_has_stopped_a_run_does_not_reach_the_master_in_the_next(
    size: int, state: dict[str, Any], is_refused: bool
) -> None:
    group = Group(size).start()
    group.set_variables(instances=[{**WEB, "track_scripts": ["a"]}], scripts=[{"name": "a", "command": "/bin/false"}])
    for host in group.members[1:]:
        group.run_file(host, group.render(host))
    group.states["n2"]["instances"]["web"]["state"] = "fault"
    group.states["n2"].update(problems=["web is in state fault"], **state)
    if is_refused:
        assert group.get_error().endswith("ha_accept=new-check-fails:web")
        # A corrected check is tried on n2 first.
        group.variables["scripts"] = [{"name": "a", "command": "/bin/true"}]
    assert group.list_steps()[-1] == ("n1", "reload")


def test_an_interrupted_correction_of_a_check_is_tried_on_the_backup_again() -> None:
    """The backup has the file with the right check, and is in state fault by the wrong one that it still runs."""
    group = Group(2).start()
    group.set_variables(instances=[{**WEB, "track_scripts": ["a"]}], scripts=[{"name": "a", "command": "/bin/true"}])
    group.run_file("n2", group.render("n2"))
    group.states["n2"]["instances"]["web"]["state"] = "fault"
    group.states["n2"]["problems"] = ["web is in state fault"]
    group.validations["n2"] = {"action": "reload", "reasons": ["it has not loaded its file"], "trial_s": 4}
    assert group.list_steps() == [("n2", "reload"), ("n1", "reload")]
    # If all nodes load at once, the backup has no turn of its own.
    group.validations["n1"] = {"synchronized_changes": ["web changes advert_int"]}
    assert group.get_error().endswith("ha_accept=new-check-fails:web")


@pytest.mark.parametrize("weight", [-50, 0, 50])
def test_the_plan_says_that_a_new_check_with_a_weight_may_move_the_vip(weight: int) -> None:
    instances = [{**WEB, "track_scripts": ["a"], "preempt": True}]
    group = Group(2)
    group.set_variables(instances=instances, scripts=[{"name": "a", "command": "/bin/false", "weight": weight}])
    group.start()
    group.variables["scripts"] = [{"name": "a", "command": "/bin/true", "weight": weight}]
    assert ("web may move and come back" in group.plan().rows[-2].clients) == bool(weight)


@pytest.mark.parametrize("state", [{"is_in_maintenance": True}, {"pid": 0}], ids=["drained", "down"])
def test_a_new_check_needs_a_consent_if_no_standby_can_try_it(state: dict[str, Any]) -> None:
    group = Group(2).start()
    group.states["n2"].update(problems=["it cannot serve"], **state)
    group.set_variables(instances=[{**WEB, "garp": {"master_refresh": 5}}])
    assert ("n1", "reload") in group.list_steps()
    group.set_variables(instances=[{**WEB, "track_scripts": ["a"]}], scripts=[{"name": "a", "command": "/bin/false"}])
    assert group.get_error().endswith("ha_accept=new-check-fails:web")


def build_by_hand(text: str, **instance: Any) -> Group:
    """Return a pair that runs a file that the role did not write."""
    group = Group(2, replace_config=True, instances=[{**WEB, "mode": "multicast", **instance}])
    group.files["/etc/keepalived/conf.d/a.conf"] = BY_HAND
    for name in group.members:
        group.run_file(name, text)
    group.states["n1"]["interfaces"]["eth0"].append({"address": VIP, "prefix": 24, "scope": "global"})
    return group


def test_a_file_that_the_role_did_not_write_is_not_replaced_without_consent() -> None:
    group = build_by_hand(BY_HAND)
    group.variables["replace_config"] = False
    assert "It moves 192.0.2.100. To replace it, set keepalived_replace_config=true" in group.get_error()


@pytest.mark.parametrize(
    ("text", "instance"),
    [
        (BY_HAND, {}),
        ("include conf.d/*.conf\n", {}),
        ("$VIP=192.0.2.100/24\n" + BY_HAND.replace("\n192.0.2.100/24", "\n@^other ${VIP}"), {}),
        (LONG_PASSWORD, {"auth": {"password": "aminglinux>com"}}),
    ],
    ids=["plain", "include", "parameter", "long password"],
)
def test_a_file_with_the_same_meaning_is_replaced_one_node_at_a_time(text: str, instance: dict[str, Any]) -> None:
    group = build_by_hand(text, name="VI_1", **instance)
    assert (group.list_steps(), list_tasks("keepalived", group.plan())) == (
        [("n2", "reload"), ("n1", "reload")],
        ["rolling"],
    )


@pytest.mark.parametrize(
    ("text", "instance", "message"),
    [
        (BY_HAND, {"mode": "unicast"}, "VI_1 changes mode (unicast or multicast)"),
        (BY_HAND, {"virtual_router_id": 52}, "VI_1 changes virtual_router_id"),
        ("include conf.d/*.conf\n", {"virtual_router_id": 52}, "VI_1 changes virtual_router_id"),
        (BY_HAND, {"auth": {"password": "x"}}, "VI_1 changes authentication"),
        (BY_HAND + "global_defs {\nvrrp_version 3\n}\n", {}, "VI_1 changes version"),
        (
            BY_HAND + "${_ENV MORE}\n",
            {},
            "cannot be compared (keepalived.conf:8: the value of ${_ENV MORE} is not known)",
        ),
    ],
)
def test_a_new_name_does_not_hide_a_change_that_gives_two_masters(text: str, instance: Any, message: str) -> None:
    error = build_by_hand(text, **instance).get_error()
    assert message in error
    assert "write its values into keepalived_instances" in error


def test_a_renamed_instance_moves_and_does_not_end() -> None:
    last = build_by_hand(BY_HAND).plan().rows[-1]
    assert (last.reason, last.clients) == ("VI_1 is renamed", "VI_1 moves")


@pytest.mark.parametrize(
    ("variables", "members", "restarting"),
    [
        ({"priority_step": 5}, ["n1", "n2", "n3"], []),
        ({"instances": [{**WEB, "garp": {"master_refresh": 5}}]}, ["n1", "n2", "n3"], ["n1", "n3"]),
        ({}, ["n1", "n2", "n3", "n4"], []),
    ],
    ids=["reload", "reload and restart", "new node"],
)
def test_the_plan_after_its_first_step_is_the_rest(
    variables: dict[str, Any], members: list[str], restarting: list[str]
) -> None:
    group = Group().start()
    group.members = members
    group.set_variables(**variables)
    group.restart_reasons = {host: ["x"] for host in restarting}
    rows = group.plan().rows
    assert [row.node for row in sorted(rows, key=lambda row: row.node)] == members
    while rows:
        host = rows.pop(0).node
        group.run_file(host, group.render(host))
        group.restart_reasons.pop(host, None)
        assert group.plan().rows == rows
