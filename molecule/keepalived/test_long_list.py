# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of keepalived. A playbook fails if one of its own checks does."""

from __future__ import annotations

import re
import time
from pathlib import Path

import pytest
from steadfast_lists import Cluster
from steadfast_runs import drills_of, get_measure, get_verdict_at_own_address

pytestmark = pytest.mark.logged

NODES = ("node1", "node2", "node3")


def assert_no_move_and_no_restart(cluster: Cluster, first_record: str, second_record: str) -> None:
    before = cluster.read_record(first_record)
    after = cluster.read_record(second_record)
    for name in NODES:
        assert after[name]["held_here"] == before[name]["held_here"], name
        assert after[name]["pid"] == before[name]["pid"], name


def test_invalid_variables_are_refused_and_do_not_affect_the_daemons(cluster: Cluster) -> None:
    cluster.play("refusals.yml")
    assert_no_move_and_no_restart(cluster, "refusals_before", "refusals_after")
    for name in NODES:
        before = cluster.read_record("refusals_before")[name]["instances"]["web"]
        after = cluster.read_record("refusals_after")[name]["instances"]["web"]
        assert after["last_transition"] == before["last_transition"], name


def test_keepalived_accepts_the_lvs_configuration_except_for_a_wrong_keyword(cluster: Cluster) -> None:
    cluster.play("lvs.yml")
    errors = [line for line in cluster.read_record("lvs_error").splitlines() if line.startswith("- ")]
    assert errors
    for error in errors:
        assert re.search(r"does not accept this. Unknown keyword 'no_such_keyword'. Correct .*config-invalid].$", error)


def test_a_change_that_needs_restarts_costs_one_planned_move(cluster: Cluster) -> None:
    part = cluster.play("restart.yml")
    assert list(part.drills) == ["A change that needs restarts, node by node"]


def test_a_drain_costs_no_more_than_a_clean_stop_and_leaves_a_healthy_node(cluster: Cluster) -> None:
    part = cluster.play("drain.yml")
    assert list(part.drills) == ["Drain of the master", "End of the drain"]
    [master] = [name for name, state in cluster.read_record("before_drain").items() if "web" in state["held_here"]]
    state = cluster.read_record("drained")[master]
    assert state["running"]
    assert state["is_in_maintenance"]
    assert state["held_here"] == []
    assert state["problems"] == []


def test_a_check_with_a_weight_moves_the_addresses_and_brings_them_back(cluster: Cluster) -> None:
    cluster.play("weight.yml")


def test_a_wrong_check_is_taken_back_before_the_master(cluster: Cluster) -> None:
    cluster.play("wrong_check.yml")


def test_a_wrong_check_is_also_taken_back_after_an_interrupted_run(cluster: Cluster) -> None:
    cluster.play("interrupted_check.yml")


def test_a_run_fails_if_vrrp_works_but_clients_get_no_answer(cluster: Cluster) -> None:
    cluster.play("clients.yml")


def test_the_playbooks_respect_or_report_what_an_operator_has_changed(cluster: Cluster) -> None:
    cluster.play("operators.yml")


def test_vrrp_passes_ufw_and_firewalld(cluster: Cluster) -> None:
    cluster.play("firewalls.yml")


def test_a_synchronized_reload_changes_only_the_vips(cluster: Cluster) -> None:
    cluster.play("synchronized_reload.yml", accept=["service-ends"])
    for record, vip_count in (("vip_added", 2), ("vip_removed", 1)):
        assert_no_move_and_no_restart(cluster, "before_new_vip", record)
        for name in NODES:
            before = cluster.read_record("before_new_vip")[name]
            after = cluster.read_record(record)[name]
            assert len(after["instances"]["balancer"]["addresses"]) == vip_count
            assert after["problems"] == []
            # A reload resets last_transition, so that value cannot be compared.
            assert after["instances"]["balancer"]["became_master"] == before["instances"]["balancer"]["became_master"]


def test_a_vip_with_preemption_fails_over_and_returns_to_its_preferred_node(cluster: Cluster) -> None:
    drills = cluster.play("balancer.yml").drills
    assert {title: drill["fault"]["kind"] for title, drill in drills.items()} == {
        "HAProxy killed on the master": "process_kill",
        "HAProxy stopped on the master, and cannot start": "service_stop",
        "HAProxy can start again": "heal",
        "Clean stop of the balancer's master": "service_stop",
        "Start of the stopped balancer": "service_start",
    }
    assert get_measure(drills["Start of the stopped balancer"], "who", "moves") == 1


def test_a_game_day_passes_and_a_run_after_it_changes_nothing(cluster: Cluster) -> None:
    part = cluster.play("gameday.yml")
    drills = drills_of(cluster.proof / "gameday" / "latest" / "report.json", "gameday.yml")
    assert {get_verdict_at_own_address(drill) for drill in drills.values()} == {"pass"}
    assert len(drills) == 15

    # A restarted service keeps the address, and a broken one loses it.
    for title in ("nginx killed on the master", "nginx stopped on the master"):
        assert get_measure(drills[title], "page", "outage_us") > 0, title
        assert get_measure(drills[title], "page", "moves") == 0, title
    assert get_measure(drills["nginx stopped on the master, and cannot start"], "page", "moves") == 1

    returns = ("nginx can start again", "Start of the stopped node", "Return of the lost node", "Network card up again")
    for title in returns:
        assert get_measure(drills[title], "page", "moves") == 0, title
    assert get_measure(drills["No VRRP between the master and the others"], "who", "two_holders_us") > 0

    assert part.runs.behind("Record the state: gameday_rerun_before", "Keepalived group").changed == ()
    assert_no_move_and_no_restart(cluster, "gameday_rerun_before", "gameday_rerun_after")


def test_the_group_is_as_declared_after_the_parts(cluster: Cluster) -> None:
    cluster.run_molecule("verify")


@pytest.mark.spoils_cluster
def test_a_node_that_was_set_up_by_hand_is_taken_over_only_with_consent(cluster: Cluster) -> None:
    # In a group of one, no other node can take over.
    cluster.play("by_hand.yml", accept=["restart-without-standby:node3", "new-check-fails:VI_1"])
    state = cluster.read_record("replaced")["node3"]
    assert state["config_file"] == "/etc/keepalived/keepalived.conf"
    assert state["held_here"] == ["VI_1"]
    cluster.run_molecule("verify")


def test_verify_finds_a_broken_file_of_a_running_nginx_and_changes_no_owner(cluster: Cluster) -> None:
    cluster.play("broken_nginx.yml")


def test_a_lost_interface_is_found_and_repaired(cluster: Cluster) -> None:
    cluster.play("lost_interface.yml")


@pytest.mark.parametrize("answering", ["node2", "client"], ids=["mac_of_the_dead_node", "own_mac"])
def test_a_power_loss_moves_the_vip_on_a_network_that_answers_arp(cluster: Cluster, answering: str) -> None:
    hosts = cluster.hosts
    vip = hosts["node2"].check_output("awk '/steadfast-arp-check/ {print $6}' /etc/keepalived/keepalived.conf")
    wait_for_vip = f"timeout 30 sh -c 'until ip address | grep -F {vip}/; do sleep 0.05; done'"
    hosts["node2"].check_output(wait_for_vip)
    mac = hosts[answering].check_output("cat /sys/class/net/eth0/address")
    program = Path(__file__).with_name("answer_arp.py").read_text(encoding="utf-8")
    hosts["client"].check_output("systemd-run --unit answer-arp python3 -c %s %s %s", program, vip, mac)
    hosts["client"].check_output("timeout 30 sh -c 'until journalctl -u answer-arp | grep ready$; do sleep 0.1; done'")
    cluster.lab.power_off("node2")
    started = time.monotonic()
    hosts["node1"].check_output(wait_for_vip)
    seconds = time.monotonic() - started
    hosts["client"].check_output("systemctl stop answer-arp")
    cluster.lab.power_on("node2")
    # Three intervals and the skew. After a single failure of the check, it would take two more.
    assert seconds < 4.5
