# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service runs exactly once, and the status tells the truth: random schedules, and the rules of recovery."""

from __future__ import annotations

from dataclasses import replace
from random import Random
from typing import TYPE_CHECKING

import pytest
from module_utils.daemon.config.model import Address, Failback, Group
from module_utils.daemon.protocol.clock import SECOND
from module_utils.daemon.protocol.events import Command, Verb
from service_oracle import Excuse, is_served, list_problems
from service_schedule import Run, play_seed
from service_world import APP, FIRST, Script, ServiceWorld, Wiring, build_configuration

if TYPE_CHECKING:
    from collections.abc import Iterable


@pytest.mark.fault(
    "Random faults of a service, its script, the daemon and the cables, with reloads and moves at any moment",
    "The service runs once. It is served if a node can serve it. `hbctl status` exits 0 only then",
)
@pytest.mark.parametrize("seeds", [range(32), pytest.param(range(32, 1000), marks=pytest.mark.slow)], ids=str)
def test_a_service_runs_once_and_the_status_tells(seeds: Iterable[int]) -> None:
    excused = {excuse for seed in seeds for excuse in play_seed(seed).oracle.excused}
    assert excused == set(Excuse), "the faults of the three exceptions have to stay in the schedules"


def test_a_stop_that_has_lied_is_not_believed_when_the_status_then_hangs() -> None:
    play_seed(6000825)


@pytest.mark.fault("A service dies again and again", "It is restarted `service_restarts` times, then the group moves")
@pytest.mark.parametrize("restarts", [0, 2])
def test_a_dead_service_is_restarted_and_then_moved(restarts: int) -> None:
    run = Run(1, service_restarts=restarts)
    run.world.scripts["n1"] = Script.CRASHES
    run.world.stop_service("n1")
    run.wait(60_000)
    assert [name for name, _at in run.world.starts] == ["n1"] * (1 + restarts) + ["n2"]
    assert run.world.holding(FIRST) == ["n2"]
    assert list_problems(run.world) == {"n1": ["group-failed"], "n2": ["group-failed"]}


@pytest.mark.fault("A service fails on every node", "The group moves once. It stays there, and the restarts go on")
@pytest.mark.parametrize("script", [Script.CRASHES, Script.START_FAILS])
def test_a_service_that_fails_everywhere_does_not_make_the_group_bounce(script: Script) -> None:
    run = Run(1)
    run.world.scripts = dict.fromkeys(run.world.machines, script)
    run.world.stop_service("n1")
    run.wait_until(lambda: run.world.holding(FIRST) == ["n2"], "the group moves")
    for _second in range(500):
        run.wait(1000)
        assert run.world.holding(FIRST) == ["n2"]
    run.world.scripts["n2"] = Script.WORKS
    run.wait(70_000)
    assert list(run.world.runners) == ["n2"]


@pytest.mark.fault("An operator restarts a service by hand", "That is no failure: nothing is restarted or moved")
def test_a_restart_by_the_operator_is_no_failure() -> None:
    run = Run(1, service_restarts=0)
    for _restart in range(10):
        run.world.stop_service("n1")
        run.wait(1700)
        run.world.start_service("n1", by_daemon=False)
        run.wait(2500)
    assert len(run.world.starts) == 1


@pytest.mark.fault("`hbctl pause` on any node, then a service is stopped", "Nothing is done until `hbctl resume`")
def test_a_pause_holds_for_all_nodes_and_outlives_a_restart() -> None:
    run = Run(1)
    run.world.send_command("n2", Command(Verb.PAUSE))
    run.wait(100)
    run.world.kill("n2")
    run.world.boot("n2")
    run.world.stop_service("n1")
    run.wait(60_000)
    assert not run.world.runners
    assert list_problems(run.world) == {"n1": ["service-down"], "n2": ["service-down"]}
    for name in run.world.machines:
        run.world.kill(name)
    for name in run.world.machines:
        run.world.boot(name)
    run.wait(10_000)
    assert not run.world.runners
    assert list_problems(run.world) == {"n1": ["service-paused"], "n2": ["service-paused"]}
    run.world.send_command("n2", Command(Verb.RESUME))
    run.wait(2000)
    assert list(run.world.runners) == ["n1"]


def test_files_of_linux_ha_keep_their_behaviour_and_the_status_tells() -> None:
    run = Run(1, service_restarts=None)
    run.world.start_service("n2", by_daemon=False)
    run.wait(30_000)
    assert sorted(run.world.runners) == ["n1", "n2"]
    assert list_problems(run.world)["n1"] == ["service-twice", "service-stray"]
    run.world.stop_service("n1")
    run.wait(30_000)
    assert len(run.world.starts) == 1
    assert "service-down" in list_problems(run.world)["n2"]


@pytest.mark.fault(
    "The holder's daemon is killed, and its machine lives on with a service",
    "The peer does not start the service, and says why. It takes the group when the machine is off",
)
def test_a_silent_daemon_is_not_a_dead_node() -> None:
    run = Run(1)
    run.world.kill("n1")
    run.wait(60_000)
    assert run.world.holding(FIRST) == ["n1"]
    assert "machine-alive" in list_problems(run.world)["n2"]
    run.world.power_off("n1")
    run.wait(3000)
    assert list(run.world.runners) == ["n2"]


@pytest.mark.fault(
    "A start has failed on the standby, and later the holder is stopped", "The standby tries again at once"
)
def test_a_failed_node_is_tried_at_once_when_the_holder_leaves() -> None:
    run = Run(1)
    run.world.scripts["n2"] = Script.START_FAILS
    run.world.send_command("n1", Command(Verb.STANDBY))
    run.wait(3000)
    run.world.scripts["n2"] = Script.WORKS
    run.world.send_command("n1", Command(Verb.STANDBY, "group", FIRST))
    assert [answer.ok for asked in run.world.asked for answer in asked.answers] == [False, False]
    assert "hbctl cleanup" in run.world.asked[-1].answers[0].text
    run.world.send_command("n1", Command(Verb.SHUTDOWN))
    run.wait(1500)
    assert list(run.world.runners) == ["n2"]


@pytest.mark.parametrize(("fault", "code"), [("power", "peer-overdue"), ("switch", "vip-link-dead")])
def test_the_status_does_not_wait_for_a_long_deadtime(fault: str, code: str) -> None:
    run = Run(1, deadtime_ms=10_000, initdead_ms=20_000)
    if fault == "power":
        run.world.power_off("n1")
    else:
        run.world.blocked.add(("n1", "eth0"))
    run.wait(3000)
    assert code in list_problems(run.world)["n2"]


def test_a_vip_that_no_longer_answers_does_not_prove_that_the_service_has_stopped() -> None:
    run = Run(1)
    run.world.firewalls.add("n2")
    run.world.kill("n2")
    run.world.boot("n2")  # it never hears what runs on n1
    run.wait(10_000)
    run.world.kill("n1")
    run.world.blocked.add(("n1", "eth0"))
    run.wait(30_000)
    assert list(run.world.runners) == ["n1"]
    run.world.power_off("n1")
    run.wait(5000)
    assert list(run.world.runners) == ["n2"]


@pytest.mark.fault(
    "A daemon starts while that of the holder is gone, and the holder answers on another network only",
    "The service is not started, since the VIP cannot be seen there",
)
def test_a_new_daemon_needs_an_answer_on_the_network_of_the_vip() -> None:
    run = Run(1)
    run.world.kill("n2")
    run.world.kill("n1")
    run.world.blocked.add(("n1", "eth0"))
    run.world.boot("n2")
    run.wait(30_000)
    assert list(run.world.runners) == ["n1"]
    assert "machine-alive" in list_problems(run.world)["n2"]


@pytest.mark.parametrize("is_clean", [True, False])
def test_a_new_daemon_remembers_a_service_that_was_left_without_its_address(is_clean: bool) -> None:
    run = Run(1)
    run.world.send_command("n1", Command(Verb.SHUTDOWN)) if is_clean else run.world.kill("n1")
    run.wait(5000)
    run.world.kernels["n1"].there.clear()
    run.world.power_off("n2")
    run.world.boot("n2")
    run.wait(30_000)
    assert list(run.world.runners) == ["n2" if is_clean else "n1"]


@pytest.mark.fault(
    "The former holder boots after a power loss, and its daemon does not start",
    "The new holder serves on, restarts a dead service, and reports no conflict",
)
def test_a_machine_that_was_off_has_lost_its_services() -> None:
    run = Run(1)
    run.world.power_off("n1")
    run.wait(10_000)
    run.world.power_on("n1")
    run.wait(10_000)
    assert list_problems(run.world)["n2"] == ["node-not-active"]
    run.world.stop_service("n2")
    run.wait(10_000)
    assert list(run.world.runners) == ["n2"]


def test_a_node_behind_a_firewall_stops_a_service_that_was_started_there_by_hand() -> None:
    run = Run(1)
    run.world.firewalls.add("n2")
    run.wait(10_000)
    run.world.start_service("n2", by_daemon=False)
    run.wait(10_000)
    assert list(run.world.runners) == ["n1"]


def test_a_node_behind_a_firewall_takes_no_service_that_it_cannot_see() -> None:
    run = Run(1)
    run.world.firewalls.add("n2")
    run.world.blocked.add(("n1", "eth0"))
    run.world.kill("n2")
    run.world.boot("n2")
    run.wait(30_000)
    assert [name for name, _at in run.world.starts] == ["n1"]


def test_a_restarted_daemon_reports_the_one_peer_that_it_never_hears_on_the_network_of_the_vips() -> None:
    run = Run(1, nodes=3)
    run.world.blocked.add(("n2", "eth0"))
    run.wait(5000)
    run.world.kill("n3")
    run.world.boot("n3")
    run.wait(5000)
    assert "link-dead" in list_problems(run.world)["n3"]


def test_a_node_that_starts_while_it_is_cut_off_gets_no_group_back() -> None:
    run = Run(1, nodes=3, auto_failback=Failback.ON)
    run.world.blocked.add(("n1", "eth0"))
    run.wait(8000)
    run.world.kill("n1")
    run.world.boot("n1")
    run.wait(30_000)
    assert is_served(run.world)


def test_a_link_that_never_worked_is_still_reported_when_the_peer_returns() -> None:
    run = Run(1)
    run.world.blocked.add(("n1", "eth0"))
    run.world.kill("n2")
    run.world.boot("n2")
    run.wait(5000)
    run.world.freeze("n1")
    run.wait(3000)
    run.world.thaw("n1")
    run.wait(1500)
    assert list_problems(run.world)["n2"] == ["link-silent"]


def test_a_machine_that_was_paused_does_not_trust_what_it_heard_before() -> None:
    run = Run(1, wiring=Wiring.ONE_NETWORK)
    run.world.freeze("n2")
    run.world.power_off("n1")
    run.wait(20_000)
    run.world.thaw("n2")
    run.wait(100)
    assert list_problems(run.world)["n2"] == ["peer-overdue"]


@pytest.mark.fault("Of three nodes, the holder's switch port for the VIP forwards nothing", "The group moves")
def test_three_nodes_locate_a_cut() -> None:
    run = Run(1, nodes=3)
    run.world.blocked.add(("n1", "eth0"))
    run.wait(5000)
    assert is_served(run.world)


def test_a_dead_service_is_restarted_although_its_status_takes_longer_than_the_interval() -> None:
    run = Run(1)
    run.world.scripts["n1"] = Script.STATUS_SLOW
    run.world.stop_service("n1")
    run.wait(40_000)
    assert [name for name, _at in run.world.starts] == ["n1", "n1"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("target", "result", "violation"),
    [
        ("services.recovery.Recovery.find_blocker", None, "starts the service while it runs"),
        ("peers.silent_peers.SilentPeers.find_service_host", None, "starts the service while it runs"),
        ("services.recovery.Recovery._restart_or_move", None, "a node can serve, and none does|never: "),
        ("status.problems._check_services", (), "the status of .* is 0"),
    ],
)
def test_the_oracle_finds_a_daemon_that_lacks_a_rule(
    monkeypatch: pytest.MonkeyPatch, target: str, result: object, violation: str
) -> None:
    monkeypatch.setattr(f"module_utils.daemon.core.{target}", lambda *_arguments, **_options: result)
    with pytest.raises(pytest.fail.Exception, match=violation):
        list(map(play_seed, range(48)))


@pytest.mark.fault(
    "A service does not stop, and `ha.cf` has `on_stop_failure reset`", "The node reboots, and its peer takes over"
)
@pytest.mark.parametrize(("reset", "runner"), [(False, "n1"), (True, "n2")])
@pytest.mark.parametrize("script", [Script.STOP_FAILS, Script.STOP_LIES])
def test_after_a_failed_stop_the_node_keeps_the_group_or_is_reset(script: Script, reset: bool, runner: str) -> None:
    run = Run(1, reset_on_stop_failure=reset)
    run.world.scripts["n1"] = script
    run.world.send_command("n1", Command(Verb.STANDBY))
    run.wait(40_000)
    assert list(run.world.runners) == run.world.holding(FIRST) == [runner]
    if not reset:
        assert run.world.asked[0].answers[0].text.startswith(f"{FIRST}: a service does not stop, so it stays here")
        assert run.world.machines["n1"].node.snapshot(run.world.now)["last_move"]["to"] == "n1"


def start_pair(*resources: Address) -> ServiceWorld:
    """Two nodes with one group, which has these addresses and the service."""
    group = Group("app", "n1", (*resources, APP))
    configuration = replace(build_configuration(2, Wiring.ONE_NETWORK), groups=(group,))
    world = ServiceWorld(configuration, Random(1), wiring=Wiring.ONE_NETWORK)
    for name in world.machines:
        world.boot(name)
    world.run_until(10 * SECOND)
    return world


WITHOUT_IPV4 = pytest.mark.parametrize("addresses", [(), (Address("fd00::9", 64, "eth0"),)], ids=["none", "ipv6"])


@WITHOUT_IPV4
def test_without_an_ipv4_address_a_new_daemon_takes_nothing_from_a_live_machine(addresses: tuple[Address, ...]) -> None:
    world = start_pair(*addresses)
    for name in world.machines:
        world.kill(name)
    world.kernels["n1"].there.clear()  # its link has been down
    world.boot("n2")
    world.run_until(40 * SECOND)
    assert list(world.runners) == ["n1"]


@WITHOUT_IPV4
@pytest.mark.parametrize("is_clean", [True, False])
def test_a_node_reboots_while_the_daemon_of_its_standby_is_down(addresses: tuple[Address, ...], is_clean: bool) -> None:
    world = start_pair(*addresses)
    world.send_command("n2", Command(Verb.SHUTDOWN)) if is_clean else world.kill("n2")
    world.run_until(20 * SECOND)
    world.power_off("n1")
    world.boot("n1")
    world.run_until(40 * SECOND)
    assert list(world.runners) == ["n1"]


def test_a_peer_that_had_stopped_may_have_taken_a_group_without_addresses_during_an_outage() -> None:
    world = start_pair()
    world.send_command("n2", Command(Verb.SHUTDOWN))
    world.run_until(20 * SECOND)
    world.power_off("n1")
    world.boot("n2")
    world.run_until(30 * SECOND)
    world.kill("n2")
    for seconds in (50, 70):  # a second start must not make the memory look recent
        world.kill("n1")
        world.boot("n1")
        world.run_until(seconds * SECOND)
        assert list(world.runners) == ["n2"]


@pytest.mark.fault(
    "Of three nodes, one is cut off from the holder, and then the holder's daemon dies",
    "It takes nothing while the third node reaches the holder's machine",
)
def test_a_third_node_tells_that_a_silent_machine_is_alive() -> None:
    run = Run(1, nodes=3)
    run.world.cuts.add(frozenset(("n1", "n2")))
    run.wait(5000)
    run.world.kill("n1")
    run.wait(30_000)
    assert list(run.world.runners) == run.world.holding(FIRST) == ["n1"]
    run.world.power_off("n1")
    run.wait(5000)
    assert is_served(run.world)


def test_the_first_answer_after_a_cut_does_not_prove_that_the_vip_is_gone() -> None:
    run = Run(1)
    for name in run.world.machines:
        run.world.kill(name)
    run.world.blocked.add(("n1", "eth0"))
    run.world.boot("n2")
    run.wait(10_000)
    run.heal_network()
    run.wait(10_000)
    assert not [line for line in run.world.lines if "n2" in str(line) and f"{FIRST}: addresses are up" in str(line)]


def test_a_node_that_cannot_start_the_service_gives_the_vip_back_to_the_machine_that_serves() -> None:
    run = Run(1)
    run.world.scripts["n2"] = Script.STATUS_SLOW
    run.world.kill("n1")
    run.world.cuts.add(frozenset(("n1", "n2")))
    run.wait_until(lambda: "n2" in run.world.holding(FIRST), "n2 takes the VIP")
    run.world.cuts.clear()
    run.wait(30_000)
    assert list(run.world.runners) == run.world.holding(FIRST) == ["n1"]


@pytest.mark.fault(
    "The status call of a service hangs again and again", "The group moves, if that call works on the peer"
)
@pytest.mark.parametrize(("hanging", "runner"), [(["n1"], "n2"), (["n1", "n2"], "n1")])
def test_a_group_leaves_a_node_on_which_its_service_gives_no_status(hanging: list[str], runner: str) -> None:
    run = Run(1)
    run.world.scripts.update(dict.fromkeys(hanging, Script.STATUS_HANGS))
    run.wait(30_000)
    assert len(run.world.starts) == 1
    run.wait(40_000)
    assert list(run.world.runners) == [runner]
