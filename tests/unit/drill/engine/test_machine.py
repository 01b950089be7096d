# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state machine of a drill, driven with plain data."""

from __future__ import annotations

import subprocess
from dataclasses import replace
from typing import Any

import pytest
from drill_world import POWER, PROFILE, SILENCE, VIP, World
from module_utils.catalogue.acceptance import Acceptance
from module_utils.drill.engine.controller import find_failure, finish_plan
from module_utils.drill.engine.series import group_steps
from module_utils.drill.engine.types import Assessment, DrillError, Reply, Request
from module_utils.drill.profile import NO_OUTAGE, Bound, Effect, ModuleCall, Profile

CONSENT = Acceptance(["drill-destroys-data"], is_extra=True)


def test_the_standard_series_goes_from_gentle_to_hard_and_heals_everything() -> None:
    world = World()
    machine = world.play()
    assert [(report["fault"]["kind"], report["fault"]["target"]) for report in world.list_reports()] == [
        ("service_stop", "n2"),
        ("service_stop", "n1"),
        ("service_start", "n1"),
        ("isolate", "n1"),
        ("heal", "n1"),
    ]
    assert (world.faults, world.probes, find_failure(machine)) == ({}, set(), "")
    assert all(fault["keep_record"] is False for fault in world.list_faults())
    assert [report["fault"]["kind"] for report in world.list_reports() if report["expects_outage"]] == ["isolate"]


def test_with_a_power_switch_the_node_loses_its_power_from_the_controller() -> None:
    world = World()
    world.play(commands=POWER)
    hosts = {request.fault.get("kind"): host for host, request in world.requests if request.fault}
    assert (hosts["power_off"], hosts["power_on"], "isolate" in hosts) == ("localhost", "localhost", False)


def test_without_consent_it_says_what_clients_would_notice_and_writes_nothing() -> None:
    world = World()
    world.play(may_break=False)
    assert "no answer for up to 5.2 s: heartbeat_deadtime is 5 s" in world.screen
    kinds = [probe["kind"] for _host, request in world.requests if request.probe for probe in request.probe["probes"]]
    assert (kinds, world.list_faults()) == (["icmp", "tcp"], [])


def test_budgets_follow_from_the_timers_and_the_user_overrides_a_part() -> None:
    world = World()
    world.play(drills=group_steps([{"fault": "isolate", "target": "holder"}]), budgets={"keys": 9000}, budget_factor=2)
    (report,) = world.list_reports()
    assert report["budgets"]["ping"]["outage_ms"] == 10400
    assert report["budgets"]["keys"] == {"outage_ms": 9000, "lost_protected_writes": 0}
    assert report["cause"] == SILENCE.cause


def test_a_standby_node_may_cost_nothing_but_is_watched_until_the_others_have_noticed() -> None:
    world = World()
    world.play(drills=group_steps([{"fault": "isolate", "target": "other"}]))
    assert world.list_reports()[0]["budgets"]["ping"]["outage_ms"] == NO_OUTAGE.outage_ms
    assert [request.probe.get("watch_seconds") for _host, request in world.requests if request.probe][-1] == 5.2


@pytest.mark.parametrize(
    ("unanswered", "client", "description"),
    [
        ({}, "localhost", "the controller"),
        ({"localhost": {"ping": "no answer"}}, "localhost", "the controller"),
        ({"localhost": {"keys": "no answer"}}, "n3", "n3, which cannot become the holder"),
    ],
)
def test_the_client_is_the_first_host_that_reaches_the_service(unanswered: Any, client: str, description: str) -> None:
    world = World(unanswered=unanswered)
    assert world.play().client == client
    assert world.list_reports()[0]["about"]["client"] == description


def test_without_a_client_nothing_is_broken() -> None:
    world = World(replace(PROFILE, bystanders=[]), unanswered={"localhost": {"keys": "connection refused at X"}})
    failure = find_failure(world.play())
    assert "keys: connection refused at X" in failure
    assert "drill_client" in failure
    assert world.list_faults() == []


def test_the_password_is_brought_from_a_node_to_the_client() -> None:
    world = World()
    world.play()
    started = [request.probe for _host, request in world.requests if request.probe and "files" in request.probe]
    assert [probe["files"] for probe in started] == [{"password_file": "secret"}] * 5


@pytest.mark.parametrize(
    ("profile", "steps"),
    [
        (replace(PROFILE, data_risk="two nodes write"), []),
        (
            PROFILE,
            [{"fault": "freeze", "target": "holder"}, {"fault": "disk_full", "target": "n1", "options": {"path": "/"}}],
        ),
    ],
)
def test_a_fault_that_can_destroy_data_needs_its_own_consent(profile: Profile, steps: Any) -> None:
    world = World(profile)
    assert "-e ha_accept=drill-destroys-data:" in find_failure(world.play(drills=group_steps(steps)))
    assert world.list_faults() == []
    assert find_failure(world.play(drills=group_steps(steps), acceptance=CONSENT)) == ""


@pytest.mark.parametrize("commands", [{}, POWER], ids=["cut", "power"])
@pytest.mark.parametrize("fails_late", [False, True], ids=["before its effect", "after its effect"])
def test_whichever_request_fails_the_series_fails_and_cleans_up(commands: Any, fails_late: bool) -> None:
    whole = World()
    whole.play(commands=commands, client="n3")
    for number, (_host, request) in enumerate(whole.requests):
        is_only_log = list((request.node or {}).get("commands", ())) == ["log"]
        if request == Request() or is_only_log:
            continue
        world = World(failing=number, fails_late=fails_late)
        assert "broken pipe" in find_failure(world.play(commands=commands, client="n3")), request
        # What could not be healed or removed ends by itself.
        healing = bool(request.fault and request.fault["state"] == "healed")
        assert not world.faults or (healing and not fails_late and len(world.faults) == 1), request
        assert not world.probes or request.probe, request
        later_faults = [later.fault for _host, later in world.requests[number + 1 :] if later.fault]
        assert all(fault["state"] == "healed" for fault in later_faults), request


def test_a_disagreement_is_read_again_and_one_that_stays_stops_the_series() -> None:
    two_holders = Assessment(cluster_problems=["two holders"])
    assert find_failure(World(assessments=[two_holders] * 3).play()) == ""
    world = World(assessments=[two_holders] * 100)
    assert "not healthy now, so nothing was broken: two holders" in find_failure(world.play())
    assert world.list_faults() == []


def test_roles_that_the_next_fault_needs_are_restored() -> None:
    before, after = (replace(PROFILE, restore=ModuleCall("n2", "failover", {"to": node})) for node in ("n1", "n2"))
    world = World(before, assessments=[Assessment(holders=["n1"], profile=profile) for profile in (before, after)])
    world.play()
    assert [(host, request.restore) for host, request in world.requests if request.restore] == [("n2", before.restore)]


def test_a_cut_spares_the_vip_and_addresses_that_every_node_has() -> None:
    world = World()
    world.play(drills=group_steps([{"fault": "cut", "target": "n2", "from": ["others"]}]))
    assert world.list_faults()[0]["options"]["peers"] == ["10.0.0.1", "10.0.0.3"]


def test_a_drill_that_cannot_be_judged_is_repeated_as_a_whole_and_counts_once() -> None:
    world = World(verdicts=["pass", "pass", "inconclusive"])
    machine = world.play()
    assert [fault["kind"] for fault in world.list_faults()].count("service_start") == 2
    assert list(machine.verdicts.values()) == ["pass"] * 5
    assert "1 of 5 drills could not be judged" in find_failure(World(verdicts=["inconclusive"] * 3).play())


def test_a_series_goes_on_after_a_breach_and_fails_at_its_end() -> None:
    assert "1 of 5 drills failed" in find_failure(World(verdicts=["fail"]).play())
    assert find_failure(World(verdicts=["fail"]).play(enforce=False)) == ""


def test_a_game_day_stops_at_a_breach_and_goes_on_from_there() -> None:
    drills = [{"name": name, "steps": [{"title": name, "fault": "freeze", "target": "holder"}]} for name in "abcdef"]
    first = World(verdicts=["pass", "fail"])
    stopped = first.play(drills=drills, is_gameday=True, seed="7")
    assert stopped.progress
    order = stopped.progress["order"]
    assert order != list("abcdef")
    assert (stopped.progress["done"], first.faults) == (order[:1], {})
    assert "The same command goes on" in find_failure(stopped)

    second = World()
    finished = second.play(id="u", drills=drills, is_gameday=True, progress=stopped.progress)
    assert [report["run_title"] for report in second.list_reports()] == order[1:]
    assert second.list_reports()[0]["run_id"] == first.list_reports()[1]["run_id"]
    assert World().play(id="v", drills=drills, is_gameday=True, progress=finished.progress).report_dir == "v"


@pytest.mark.parametrize(
    ("step", "message"),
    [
        ({"fault": "heal"}, "must follow a step that starts a fault"),
        ({"fault": "frezee"}, "did you mean 'freeze'"),
        ({"fault": "freeze", "target": "n9"}, "unknown target 'n9'"),
        ({"fault": "freeze", "target": "last"}, "cannot be 'last'"),
        ({"fault": "cut"}, "cut needs the option peers"),
        ({"fault": "cut", "from": ["n7"]}, "unknown node in 'from'"),
        ({"fault": "nic_down", "options": {"interfaces": ["eth1"]}}, "did you mean 'interface'"),
        ({"fault": "power_off"}, "set drill_power_off_command"),
        ({"fault": "freeze", "budgets": {"*": {"outage": 5}}}, "did you mean 'outage_ms'"),
    ],
)
def test_a_mistake_is_found_before_a_node_is_read(step: Any, message: str) -> None:
    with pytest.raises(DrillError, match=message):
        World().play(drills=group_steps([{"target": "holder", **step}]))


def test_the_client_is_never_broken() -> None:
    world = World()
    assert "would break the client n1" in find_failure(world.play(client="n1"))
    assert world.list_faults() == []


def test_a_budget_for_a_probe_that_does_not_exist_is_refused() -> None:
    world = World()
    assert "did you mean 'ping'" in find_failure(world.play(budgets={"pign": 100}))
    assert world.list_faults() == []


@pytest.mark.parametrize(("is_watched", "unit"), [(False, "nginx.service"), (True, "ha.service")])
def test_a_killed_service_is_started_again_unless_the_cluster_watches_it(is_watched: bool, unit: str) -> None:
    world = World(PROFILE if is_watched else replace(PROFILE, bounds={"n1": {Effect.SILENCE: SILENCE}}))
    world.play(
        drills=group_steps([{"fault": "process_kill", "target": "holder", "options": {"unit": "nginx.service"}}])
    )
    assert {request.node.get("start_unit") for _host, request in world.requests if request.node} == {None, unit}


def test_a_cable_is_pulled_from_the_controller_and_the_hook_learns_the_node() -> None:
    world = World()
    hooks = {"off_command": ["off"], "on_command": ["on"]}
    world.play(drills=group_steps([{"fault": "unplug", "target": "holder", "options": hooks}]))
    assert [host for host, request in world.requests if request.fault] == ["localhost", "localhost"]
    assert world.list_faults()[0]["options"]["off_command"] == ["env", "NODE=n1", "off"]
    assert world.list_reports()[0]["cause"] == SILENCE.cause


def test_a_fault_of_an_earlier_run_is_named_in_place_of_its_symptoms() -> None:
    class Interrupted(World):
        def answer(self, host: str, request: Request) -> Reply:
            reply = super().answer(host, request)
            reply.node["outputs"] = {"faults": {"code": int(host != "n2"), "text": ""}}
            return reply

    failure = find_failure(Interrupted(assessments=[Assessment(node_problems=["check the cables"])]).play())
    assert "an earlier drill is in force on n2" in failure
    assert "cables" not in failure


@pytest.mark.parametrize(("of_reboot", "expected"), [({}, 300), ({Effect.REBOOT: Bound(9000)}, 9000)])
def test_a_reboot_costs_as_much_as_a_stop_unless_the_system_says_more(of_reboot: Any, expected: int) -> None:
    world = World(replace(PROFILE, bounds={"n1": {Effect.STOP: Bound(300), **of_reboot}}))
    world.play(drills=group_steps([{"fault": "reboot", "target": "holder"}]))
    assert world.list_reports()[0]["budgets"]["ping"]["outage_ms"] == expected


def test_nodes_that_do_not_settle_share_one_timeout() -> None:
    class Slow(World):
        def answer(self, host: str, request: Request) -> Reply:
            return replace(super().answer(host, request), done_ns=100 * 10**9)

    world = Slow()
    world.play(drills=group_steps([{"fault": "isolate", "target": "holder"}]))
    settling = [request.state for _host, request in world.requests if request.state and request.state.absent]
    assert [state.wait_s for state in settling] == [120, 20]


def test_a_killed_service_that_may_belong_to_another_address_is_left_to_the_cluster() -> None:
    world = World(replace(PROFILE, bounds={"n1": {Effect.SILENCE: SILENCE}}, vips=[VIP, "192.0.2.20"]))
    world.play(drills=group_steps([{"fault": "process_kill", "target": "holder", "options": {"unit": "db.service"}}]))
    assert "db.service" not in {request.node.get("start_unit") for _host, request in world.requests if request.node}


@pytest.mark.parametrize(("unit", "is_managed"), [("nginx", True), ("cron", False)])
def test_a_service_that_the_cluster_may_have_moved_is_not_started(unit: str, is_managed: bool) -> None:
    world = World(replace(PROFILE, managed_units={"nginx.service": VIP}, vips=["192.0.2.20", VIP]))
    stop: Any = {"fault": "service_stop", "target": "holder", "options": {"unit": unit}}
    world.play(drills=group_steps([stop, {"fault": "service_start", "target": "last"}]))
    assert [fault["options"].get("managed", False) for fault in world.list_faults()] == [is_managed] * 2
    assert [fault["options"].get("vip") == VIP for fault in world.list_faults()] == [is_managed] * 2


def test_the_failure_of_a_service_is_tolerated_until_the_broken_node_has_cleaned_it_up() -> None:
    world = World(replace(PROFILE, cleanup_command="forget"))
    stop: Any = {"fault": "service_stop", "target": "n2", "options": {"unit": "nginx"}}
    world.play(drills=group_steps([stop, {"fault": "service_start", "target": "last"}]))
    readings = [
        (host, request.state.is_fault_measured, (request.node or {}).get("heal_command", ""))
        for host, request in world.requests
        if request.state
    ]
    assert all(is_measured and not command for _host, is_measured, command in readings[3:-6])
    assert readings[-6] == ("n2", True, "forget")
    assert readings[-3:] == [("n2", False, "forget"), ("n1", False, ""), ("n3", False, "")]


def test_while_a_disk_is_full_the_client_judges_and_afterwards_the_nodes_do() -> None:
    world = World()
    steps: Any = [
        {"fault": "disk_full", "target": "holder", "options": {"path": "/var"}},
        {"fault": "heal", "target": "last"},
    ]
    world.play(drills=group_steps(steps), acceptance=CONSENT)
    readings = [request.state for _host, request in world.requests if request.state]
    assert [reading.absent for reading in readings] == [[]] * 9


@pytest.mark.parametrize("budgets", [{}, {"*": 8000}])
def test_a_fault_that_would_heal_before_the_failover_is_refused(budgets: Any) -> None:
    world = World()
    assert "Raise drill_max_downtime" in find_failure(world.play(max_downtime=1, budgets=budgets))
    assert world.list_faults() == []


def test_a_short_interruption_is_not_explained_by_the_timers_of_a_failover() -> None:
    world = World()
    world.play(drills=group_steps([{"fault": "isolate", "target": "holder", "max_seconds": 1}]))
    assert world.list_reports()[0]["cause"].startswith("the fault ends by itself after 1 s")


def test_an_isolated_node_learns_the_addresses_of_its_peers() -> None:
    world = World()
    world.play(drills=group_steps([{"fault": "isolate", "target": "holder"}]))
    assert world.list_faults()[0]["options"]["peers"] == ["10.0.0.2", "10.0.0.3"]


@pytest.mark.parametrize(
    ("step", "expected"),
    [
        ({"fault": "service_stop", "options": {"unit": "nginx"}}, ["systemctl start ha.service", "forget"]),
        ({"fault": "process_kill"}, ["systemctl start ha.service"]),
        ({"fault": "isolate", "heal_command": "mine"}, ["systemctl start ha.service", "mine"]),
        ({"fault": "reboot"}, []),
    ],
)
def test_the_auto_heal_timer_cleans_up_after_an_interrupted_drill(step: Any, expected: list[str]) -> None:
    world = World(replace(PROFILE, cleanup_command="forget"))
    world.play(drills=group_steps([{"target": "holder", **step}]))
    assert (world.list_faults()[0]["recovery_command"].splitlines()[1:], world.faults) == (expected, {})


def test_an_outage_that_begins_late_is_waited_for() -> None:
    world = World(replace(PROFILE, bounds={"n1": {Effect.HANG: Bound(3000, delay_ms=9000)}}))
    world.play(drills=group_steps([{"fault": "freeze", "target": "holder"}]))
    assert world.list_reports()[0]["budgets"]["ping"]["outage_ms"] == 3000
    assert [request.probe.get("watch_seconds") for _host, request in world.requests if request.probe][-1] == 12


@pytest.mark.parametrize("may_break", [False, True])
@pytest.mark.parametrize(
    ("step", "message"),
    [
        ({"fault": "service_stop", "options": {"unit": "ngnix"}}, "n1 has no unit ngnix"),
        ({"fault": "nic_down", "options": {"interface": "et h9"}}, "n1 has no interface et h9"),
        ({"fault": "cut", "from": ["n2"], "options": {"interfaces": ["lo", "eht1"]}}, "n1 has no interface eht1"),
        ({"fault": "disk_full", "options": {"path": "/vra"}}, "n1 has no directory /vra"),
    ],
)
def test_a_name_that_the_node_lacks_is_refused_before_any_fault(step: Any, message: str, may_break: bool) -> None:
    class WithShell(World):
        def answer(self, host: str, request: Request) -> Reply:
            reply = super().answer(host, request)
            if command := (request.node or {}).get("commands", {}).get("missing"):
                systemctl = 'systemctl() { case "$*" in *nginx) echo loaded;; *) echo not-found;; esac; }'
                text = subprocess.check_output(["sh", "-c", f"{systemctl}\n{command}"], text=True)
                reply.node["outputs"] = {"missing": {"code": 0, "text": text}}
            return reply

    world = WithShell()
    drills = group_steps(
        [{"fault": "freeze", "target": "holder", "options": {"unit": "nginx"}}, {"target": "holder", **step}]
    )
    assert message in find_failure(world.play(drills=drills, may_break=may_break, acceptance=CONSENT))
    assert world.list_faults() == []


def test_a_series_that_ends_early_names_the_drills_that_were_not_held() -> None:
    healthy = Assessment(holders=["n1"], profile=PROFILE)
    machine = World(assessments=[healthy, healthy, Assessment(node_problems=["n1 is down"])]).play()
    assert find_failure(machine).endswith("Not measured: 'The serving node is cut off', 'Return of the lost node'.")


def test_the_cluster_forgets_a_check_that_has_timed_out_because_its_daemon_was_frozen() -> None:
    world = World(replace(PROFILE, cleanup_command="echo forget; false"))
    world.play(drills=group_steps([{"fault": "freeze", "target": "other"}]))
    commands = {host: request.node.get("heal_command") for host, request in world.requests if request.node}
    assert subprocess.check_output(["sh", "-c", str(commands["n2"])], text=True) == "forget\n"


def test_the_plan_warns_of_other_systems_on_the_nodes() -> None:
    machine = World().play(may_break=False)
    machine.cluster.facts["n1"]["systems"] = [machine.settings.system, "pacemaker"]
    finish_plan(machine, None)
    assert "n1 also runs pacemaker. Its loss interrupts their clients, too, and Pacemaker may" in machine.messages[-1]
    del machine.queue[1:]
    finish_plan(machine, None)
    assert "also runs" not in machine.messages[-1]
