# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster from its variables to the plan of its change, and its health."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from checkup_world import build_clients, judge_states
from heartbeat_pair import GROUP, KEY, VIP, Pair
from module_utils.catalogue.finding import Finding
from module_utils.catalogue.rule import apply_rules
from module_utils.host import network
from module_utils.host.inspection import Inspector
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.planning.policy import list_acceptable
from module_utils.systems.heartbeat.read import state
from module_utils.systems.heartbeat.rules import runtime
from module_utils.systems.heartbeat.rules.node import Expected, find_node_problems
from module_utils.systems.heartbeat.system import HEARTBEAT
from pipeline_run import collect_arguments, consent, list_messages, list_turns
from role_tasks import list_install_tasks, list_tasks, list_turn_tasks

RESTART = {"action": "restart", "reasons": ["x"]}


def test_a_cluster_that_is_as_wanted_needs_nothing() -> None:
    plan = Pair().plan()
    assert (list_install_tasks("heartbeat", plan), plan.rows, list_tasks("heartbeat", plan)) == ([], [], [])


def test_a_damaged_program_fails_verify_and_does_not_stop_its_repair() -> None:
    pair = Pair()
    pair.states["n2"]["start_programs"] = [
        {"unit": "heartbeat.service", "damaged": ["/a.pyz"], "unsafe": [], "not_checked": ""}
    ]
    assert [finding.rule for finding in judge_states(HEARTBEAT, pair.states).errors] == ["start-program-damaged"]
    pair.validations["n2"] = RESTART
    assert {step.node for step in pair.plan().rows} == {"n2"}


def test_a_vip_that_another_machine_has_too_is_not_healthy() -> None:
    status: Any = {**Pair().states["n1"]["status"], "duplicates": [{"at": "n2", "why": f"{VIP} is also on n2"}]}
    assert find_node_problems(status, Expected()) == [f"{VIP} is also on n2"]
    assert find_node_problems(status, Expected(absent=["n2"])) == []
    assert find_node_problems(status, Expected(groups=[KEY])) == []


def test_verify_fails_on_each_problem_that_the_daemon_reports() -> None:
    problems = [
        {"code": "link-dead", "group": "", "why": "eth0 is dead", "node": "n2"},
        {"code": "of-a-newer-daemon", "group": KEY, "why": "web also runs here", "node": "n1"},
    ]
    status = {**Pair().states["n1"]["status"], "problems": problems}
    assert find_node_problems(status, Expected()) == ["eth0 is dead", "web also runs here"]
    assert find_node_problems(status, Expected(absent=["n2"])) == ["web also runs here"]
    assert find_node_problems(status, Expected(groups=[KEY])) == []


def test_a_rolling_change_does_not_go_on_after_a_node_whose_service_is_dead() -> None:
    status = Pair().states["n1"]["status"]
    status["groups"][0]["services"] = [{"name": "web", "state": "stopped"}, {"name": "db", "state": "running"}]
    assert find_node_problems(status, Expected(groups=[KEY])) == [f"n1 holds group {KEY}, but web is stopped"]


def test_the_holder_is_not_restarted_when_its_group_has_failed_on_the_other_node() -> None:
    pair = Pair()
    pair.states["n2"]["status"]["groups"][0]["state"] = "failed"
    pair.validations["n1"] = RESTART
    assert "no other node is ready to take over" in pair.get_refusal()
    pair.validations["n2"] = RESTART  # this may be the change that repairs it
    assert [step[0] for step in pair.list_steps()] == ["n2", "n1"]


@pytest.mark.parametrize(("load_state", "hosts"), [("not-found", ["n1"]), ("masked", ["n1"]), ("masked", ["n1", "n2"])])
def test_the_holder_is_not_restarted_when_the_other_node_cannot_start_a_unit(load_state: str, hosts: list[str]) -> None:
    pair = Pair()
    pair.states["n2"]["unusable_units"] = {"shop": load_state}
    pair.validations.update(dict.fromkeys(hosts, RESTART))
    assert "no other node is ready to take over" in pair.get_refusal()


@pytest.mark.parametrize("name", ["shop", "systemd:shop"])
def test_a_masked_unit_does_not_stop_the_change_that_removes_it(name: str) -> None:
    pair = Pair()
    pair.states["n2"]["unusable_units"] = {"shop": "masked"}
    pair.validations = {"n1": {**RESTART, "ending_services": [name]}, "n2": RESTART}
    assert [step[0] for step in pair.list_steps(acceptance=consent("service-ends"))] == ["n2", "n1"]


def test_new_nodes_start_together() -> None:
    pair = Pair()
    pair.states = {name: pair.make_idle(name) for name in pair.members}
    pair.validations = {name: {"action": "start", "missing": ["user x"]} for name in pair.members}
    assert [step[1] for step in pair.list_steps()] == ["install support files"] * 2 + ["start"] * 2
    assert (list_install_tasks("heartbeat", pair.plan())[0], list_tasks("heartbeat", pair.plan())) == (
        "Create the group that may use the control socket",
        ["change_all"],
    )


def test_the_holder_comes_last_and_hands_over() -> None:
    pair = Pair()
    pair.validations = dict.fromkeys(pair.members, RESTART)
    assert pair.list_steps() == [("n2", "restart", "nothing"), ("n1", "restart", f"{VIP} handed over")]
    plan = pair.plan()
    assert (list_tasks("heartbeat", plan), list_turns(plan)) == (["rolling"], ["n2", "n1"])
    assert list_turn_tasks("heartbeat", plan)[1] == ["hand_over", "write", "load"]
    expected = {"absent": [], "groups": [KEY], "configuration_hash": "2"}
    assert collect_arguments(plan, "watch")["n1"]["expected"] == expected


@pytest.mark.parametrize(
    "validations",
    [
        {"n1": RESTART, "n2": RESTART, "n3": RESTART},
        {"n1": {"action": "reload", "starting_services": ["app"]}, "n2": {"action": "reload"}, "n3": RESTART},
        {"n1": {**RESTART, "metrics_reasons": ["x"]}, "n2": {"missing": ["user x"], "metrics_reasons": ["x"]}},
    ],
    ids=["upgrade", "new service", "support files and metrics"],
)
def test_the_plan_after_its_first_step_is_the_rest(validations: dict[str, dict[str, Any]]) -> None:
    pair = Pair(3)
    pair.validations.update(validations)
    rows = pair.list_steps()
    assert len(rows) >= 3
    while rows:
        host, action, _clients = rows.pop(0)
        done = {"install support files": {"missing": []}, "change metrics": {"metrics_reasons": []}}
        pair.validations[host] = {**pair.validations[host], **done.get(action, {"action": "none"})}
        assert pair.list_steps() == rows


def test_the_plan_names_an_address_that_ends() -> None:
    pair = Pair()
    pair.validations["n1"] = {"action": "reload", "removed_addresses": [VIP]}
    assert pair.list_steps(acceptance=consent("service-ends")) == [("n1", "reload", f"{VIP} ends")]
    assert pair.get_refusal().endswith(f"-e ha_accept=service-ends:{VIP}")
    assert "hand_over" not in list_turn_tasks("heartbeat", pair.plan(acceptance=consent("service-ends")))[0]
    pair.states["n1"]["status"]["groups"][0]["addresses"].append("192.0.2.101/24")
    pair.validations["n1"]["action"] = "restart"
    assert pair.list_steps(acceptance=consent("service-ends")) == [
        ("n1", "restart", f"192.0.2.101 handed over; {VIP} ends")
    ]


def test_the_plan_names_the_services_that_stop() -> None:
    pair = Pair()
    pair.validations["n1"] = {"action": "reload", "ending_services": ["web"], "restarted_services": ["db"]}
    assert pair.list_steps(acceptance=consent("service-ends")) == [("n1", "reload", "web ends; restart of db")]


def test_a_new_service_is_tried_while_another_node_still_has_the_old_files() -> None:
    pair = Pair()
    pair.validations = {"n1": {"action": "reload", "starting_services": ["app"]}, "n2": {"action": "reload"}}
    assert pair.list_steps()[0] == ("n1", "reload", "start of app, and a failover if that fails")


def test_new_files_give_a_group_that_has_failed_another_try() -> None:
    pair = Pair()
    pair.validations = {name: {"action": "reload"} for name in pair.members}
    pair.states["n2"]["status"]["groups"][0]["state"] = "failed"
    assert [
        "Clear the failures of groups on this node" in tasks for tasks in list_turn_tasks("heartbeat", pair.plan())
    ] == [True, False]


def test_a_pause_is_a_warning_and_a_masked_service_a_problem() -> None:
    pair = Pair()
    pair.states["n1"]["status"]["monitoring_paused"] = True
    pair.states["n2"]["unusable_units"] = {"nginx": "masked"}
    verdict = judge_states(HEARTBEAT, pair.states)
    assert [(error.host, error.text) for error in verdict.errors] == [("n2", "nginx is masked")]
    assert "hbctl resume" in [warning.command for warning in verdict.warnings]
    assert "hbctl resume" in "".join(list_messages(pair.decide()))


def test_a_new_node_starts_when_all_others_know_it() -> None:
    """Earlier, it would take the groups whose holder it cannot see."""
    pair = Pair()
    pair.members.append("n3")
    pair.states["n3"] = pair.make_idle("n3")
    pair.validations = {"n1": {"action": "reload"}, "n2": {"action": "reload"}, "n3": {"action": "start"}}
    pair.set_variables()
    assert [step[:2] for step in pair.list_steps()] == [("n2", "reload"), ("n1", "reload"), ("n3", "start")]
    assert collect_arguments(pair.plan(), "watch")["n2"]["expected"]["absent"] == ["n3"]


def test_a_former_member_is_stopped_before_the_others_forget_it() -> None:
    """It would take the addresses as soon as no node talks to it."""
    pair = Pair(3)
    pair.states = {name: pair.make_running(name, holder="n3") for name in pair.members}
    pair.members.remove("n3")
    pair.inventory["old"] = {"node_name": "N3"}
    pair.validations = {"n1": {"former_members": {"n3": "dead"}}, "n2": {"former_members": {"n3": "active"}}}
    pair.set_variables()
    assert pair.list_steps()[0] == ("n3", "stop heartbeat (cannot be undone)", f"{VIP} handed over")
    assert list_tasks("heartbeat", pair.plan())[0] == "remove_members"
    removal = {"members": [{"name": "n3", "state": "active", "host": "old"}], "service_name": "heartbeat"}
    assert collect_arguments(pair.plan(), "remove_members") == {"n1": removal, "n2": removal}
    assert collect_arguments(pair.plan(), "remove_secrets") == {"n1": {"hosts": ["old"]}}


def test_nodes_that_would_not_hear_each_other_are_not_changed_in_turn() -> None:
    pair = Pair()
    pair.validations["n1"] = {"action": "reload", "split_brain_risks": ["the cluster signs with key 1"]}
    assert "split-during-change" in pair.get_refusal()
    assert list_tasks("heartbeat", pair.plan(acceptance=consent("split-during-change"))) == ["change_all"]


def test_the_plan_marks_a_revoked_key() -> None:
    pair = Pair()
    pair.validations["n1"] = {"action": "reload", "reasons": ["authkeys differs"], "revokes_key": True}
    assert pair.plan().rows[-1].action == "revoke the former key (cannot be undone)"


def test_the_only_node_that_serves_is_not_restarted() -> None:
    pair = Pair()
    pair.validations["n1"] = RESTART
    pair.states["n2"] = pair.make_idle("n2")
    assert f"{KEY} and has to restart (x), but no other node is ready" in pair.get_refusal()
    assert pair.list_steps(acceptance=consent("restart-without-standby"))[0] == (
        "n1",
        "restart",
        f"{VIP} interrupted",
    )


def test_a_member_that_is_down_stays_in_the_configuration() -> None:
    pair = Pair(absent_members=["n2"])
    assert "Set heartbeat_link_addresses for it" in pair.get_refusal()
    pair.inventory["n2"] = {"link_addresses": {"eth0": "192.0.2.12"}, "node_name": "Two"}
    for links in ([{}], [{"device": "eth0"}]):
        pair.set_variables(absent_members=["n2"], links=links)
        assert {"node two", "ucast eth0 192.0.2.12"} <= set(pair.render().splitlines())
    pair.validations["n1"] = {"action": "reload"}
    assert collect_arguments(pair.plan(), "watch")["n1"]["expected"]["absent"] == ["two"]


def make_authkeys(secret: str) -> dict[str, bytes]:
    return {
        "/etc/ha.d/authkeys": f"# Ansible managed: role steadfast.ha.heartbeat\nauth 1\n1 sha256 {secret}\n".encode()
    }


def test_the_key_of_any_member_is_taken_and_generated_only_if_none_has_one() -> None:
    pair = Pair()
    first, second = (node.config["rendered"]["authkeys"]["text"] for node in pair.start_run().render().nodes.values())
    assert re.fullmatch(r"auth 1\n1 sha256 [0-9a-f]{64}\n", first)
    assert first == second
    pair.node_files["n2"] = make_authkeys("theirs")
    assert pair.render("n1", "authkeys").split()[-1] == "theirs"
    pair.node_files["n1"] = make_authkeys("other")
    assert "2 different keys in authkeys, so they are not one cluster: n1 / n2" in pair.get_refusal()
    pair.set_variables(key="right")
    assert pair.render("n2", "authkeys").split()[-1] == "right"


def test_a_hook_is_a_program_of_any_kind(tmp_path: Path) -> None:
    (tmp_path / "files").mkdir()
    (tmp_path / "files" / "program").write_bytes(b"\x7fELF")
    hooks = [{"name": "a", "src": "program"}, {"name": "b", "content": "#!/bin/sh\n"}, {"name": "c", "state": "absent"}]
    pair = Pair(directory=tmp_path, notify_hooks=hooks, notify_files=[{"name": "p", "content": "secret"}])
    config = pair.start_run().render().nodes["n1"].config
    assert [entry["path"] for entry in config["support_files"][-3:]] == [[f"/etc/ha.d/notify.d/{n}"] for n in "abc"]
    assert config["support_files"][-3]["content"] == "f0VMRg=="
    assert config["hooks"] == {"a": True, "b": True, "c": False}
    assert config["hook_files"] == [{"path": ["/etc/ha.d/notify/p"], "content": "secret", "mode": "0600"}]


@pytest.mark.parametrize(
    ("variables", "error"),
    [
        ({"group": "wbe"}, "'wbe' has no hosts. .* which is one of heartbeat"),
        ({"members": ["n2", "n2"]}, "n2 is listed twice; .*heartbeat_members: n1 is not one of them"),
        ({"vip_groups": [{**GROUP, "addresses": [{"ip": "192.0.2.12"}]}]}, "address of n2 itself"),
        ({"vip_groups": [{**GROUP, "node": "n3"}]}, "haresources:1 .*writes haresources from heartbeat_vip_groups"),
        ({"key": "two words"}, "heartbeat_key contains a blank"),
        ({"metrics_textfile_directory": "var"}, "an absolute path"),
        ({"metrics_interval": 0}, "0 seconds is not plausible"),
    ],
)
def test_a_wrong_variable_is_refused(variables: dict[str, Any], error: str) -> None:
    assert re.search(error, Pair(**variables).get_refusal())


@pytest.mark.parametrize(
    ("variables", "code"),
    [
        ({"vip_groups": [GROUP, {"node": "n2"}]}, "missing"),
        ({"vip_groups": [{**GROUP, "addresses": [{"ip": "192.0.2.9/33"}]}]}, "out-of-range"),
        ({"key": "two words"}, "bad-character"),
        ({"notify_hooks": [{"name": "x"}]}, "conflict"),
        ({"notify_hooks": [{"name": "x.bak", "content": ""}]}, "wrong-format"),
        ({"notify_files": [{"name": "../x", "content": ""}]}, "wrong-format"),
        ({"fence_devices": [{"type": "x"}]}, "conflict"),
        ({"links": [{"type": "serial"}]}, "missing"),
        ({"links": [{"type": "serial", "device": "/x", "baud": baud} for baud in (1, 2)]}, "conflict"),
        ({"keep_config": True, "replace_config": True}, "conflict"),
        ({"service_name": "other"}, "conflict"),
        ({"directives": {"two words": 1}}, "bad-character"),
    ],
)
def test_an_error_has_its_code_and_its_variable(variables: dict[str, Any], code: str) -> None:
    with pytest.raises(ValidationError) as caught:
        Pair(**variables).plan()
    assert caught.value.causes == [(code, f"heartbeat_{next(iter(variables))}")]


@pytest.mark.parametrize(
    "variables",
    [
        {"fence_devices": [{"type": "ipmi", "parameters": "n2 Sesame"}]},
        {"ha_cf_extra": "# stonith_host * ipmi n2 Sesame"},
        {"directives": {"stonith_host": "* ipmi n2 Sesame"}},
    ],
)
def test_only_root_can_read_a_ha_cf_with_a_password(variables: dict[str, Any]) -> None:
    entries = Pair(**variables).start_run().render().nodes["n1"].config["daemon_files"]
    assert [entry["mode"] for entry in entries if "Sesame" in entry["content"]] == ["0600"]


def test_a_password_that_cannot_be_written_is_not_quoted() -> None:
    assert "Sesame" not in Pair(fence_devices=[{"type": "ipmi", "parameters": "n2 Sesame#"}]).get_refusal()


def test_a_run_ends_with_who_holds_what() -> None:
    states: Any = Pair(3).states
    assert HEARTBEAT.describe_cluster(states) == f"n1 holds {VIP}; n2, n3 are ready to take over."


def test_a_silent_node_that_does_not_run_is_named_as_stopped() -> None:
    pair = Pair()
    pair.states["n1"]["status"]["peers"][0]["state"] = "dead"
    assert "member-stopped" not in [error.rule for error in judge_states(HEARTBEAT, pair.states).errors]
    pair.states["n2"] = pair.make_idle("n2")
    assert {"member-stopped", "peer-not-heard"} <= {error.rule for error in judge_states(HEARTBEAT, pair.states).errors}


def test_a_state_is_read_until_it_is_healthy() -> None:
    """A daemon that does not run is an answer, too."""
    healthy = Pair().states["n1"]["status"]
    answers = iter([ConnectionError("no daemon listens"), {**healthy, "state": "up"}])

    def ask(_request: Any) -> dict[str, Any]:
        answer = next(answers, healthy)
        if isinstance(answer, Exception):
            raise answer
        return dict(answer)

    def run(_command: Any) -> tuple[int, str, str]:
        return 0, "", ""

    assert state.read_state(Inspector(run), ask, Expected())["problems"] == ["no daemon listens"]
    settled = state.read_state(Inspector(run), ask, Expected(configuration_hash="2"), wait_s=60)
    assert (settled["running"], settled["problems"]) == (True, [])
    assert state.read_state(Inspector(run), ask, Expected(configuration_hash="3"))["problems"]


@pytest.mark.parametrize(("failback_in_ms", "remaining"), [(5000, None), (90000, 90000)])
def test_a_failback_is_waited_for_if_it_is_due_in_time(failback_in_ms: int, remaining: object) -> None:
    healthy = Pair().states["n1"]["status"]
    answers = iter(
        [{**healthy, "groups": [{**group, "failback_in_ms": failback_in_ms} for group in healthy["groups"]]}]
    )
    read = state.read_state(
        Inspector(lambda _command: (0, "", "")), lambda _request: next(answers, healthy), Expected(), 60
    )
    assert read["status"]["groups"][0].get("failback_in_ms") == remaining


def test_a_running_linux_ha_is_left_to_the_migration() -> None:
    pair = Pair(replace_config=True)
    pair.states["n2"] = {**pair.make_idle("n2"), "is_linux_ha": True}
    assert "steadfast.ha.heartbeat_migrate" in pair.get_refusal()


def test_a_migrated_pair_is_told_of_keep_config_before_variables_that_it_does_not_use() -> None:
    pair = Pair(links=[{"device": "eth9"}])
    pair.node_files = {name: {"/etc/ha.d/authkeys": b"auth 1\n1 sha1 thekey\n"} for name in pair.members}
    assert "heartbeat_keep_config" in pair.get_refusal()
    pair.set_variables(links=[{"device": "eth9"}], replace_config=True)
    assert "eth9" in pair.get_refusal()


def test_files_of_the_operator_are_replaced_only_when_a_variable_says_so() -> None:
    pair = Pair()
    pair.validations["n2"] = {"foreign_files": ["/etc/ha.d/ha.cf"], "action": "reload"}
    assert "heartbeat_keep_config" in pair.get_refusal()
    pair.set_variables(replace_config=True)
    assert pair.plan().rows
    pair.set_variables(keep_config=True)
    entries = pair.start_run().render().nodes["n1"].config["daemon_files"]
    assert [entry["path"] for entry in entries] == [["/etc/systemd/system/heartbeat.service"]]


def test_the_address_of_another_machine_is_noticed(monkeypatch: pytest.MonkeyPatch) -> None:
    def run(command: Sequence[str]) -> tuple[int, str, str]:
        link = {"ifname": "eth0", "addr_info": [{"local": "192.0.2.11", "prefixlen": 24}]}
        return 0, json.dumps([{"gateway": "192.0.2.1"} if "route" in command else link]), ""

    monkeypatch.setattr(network, "resolve_neighbours", lambda _run, addresses, _wait: dict.fromkeys(addresses, "02:01"))
    pair = Pair()
    # another machine, a member, and an address behind the router
    pair.validations["n1"]["new_addresses"] = network.probe_addresses(run, ["192.0.2.7", "192.0.2.12", "2001:db8::1"])
    (warning,) = [finding for finding in pair.decide().verdict.warnings if finding.rule == "vip-in-use"]
    assert "another machine (02:01) answers at 192.0.2.7" in warning.text
    pair.validations["n1"]["new_addresses"] = network.probe_addresses(run, ["192.0.2.1"])
    assert "is the default gateway" in pair.get_refusal()


def test_a_bare_host_is_called_new_and_a_stopped_one_is_not() -> None:
    pair = Pair()
    pair.members.append("n3")
    pair.states["n3"] = pair.make_idle("n3")
    pair.set_variables()
    pair.validations["n3"] = {"action": "start", "is_new": True}
    assert (pair.decide().new_hosts, pair.decide().health.errors) == (["n3"], [])
    pair.validations["n3"]["is_new"] = False
    assert [(error.host, error.rule) for error in pair.decide().health.errors] == [("n3", "member-stopped")]


@pytest.mark.parametrize(("error", "level"), [("", "high"), ("connection refused", "medium"), (None, "medium")])
def test_a_check_that_has_never_passed_fails_a_run_if_its_service_answers(error: str | None, level: str) -> None:
    pair = Pair()
    for entry in pair.states.values():
        entry["status"]["problems"] = [{"code": "check-never-passed", "why": "it fails", "group": KEY, "node": ""}]
        entry["parts"] = ["runtime"]
    findings = apply_rules(runtime.RULES, collect_facts(HEARTBEAT, pair.states, clients=build_clients(error))).findings
    assert [(finding.host, finding.level) for finding in findings] == [("n1", level), ("n2", "medium")]


def test_verify_offers_to_accept_a_risk_but_nothing_during_an_outage() -> None:
    rules = {rule.name: rule for rule in HEARTBEAT.rules}
    outage, risk = (rules[name].complete(Finding("", "x")) for name in ("clients-not-served", "service-cannot-start"))
    assert list_acceptable(HEARTBEAT, [risk]) == [risk]
    assert list_acceptable(HEARTBEAT, [outage, risk]) == []
