# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role node changes only what is needed, and the play of one system does not undo that of another."""

from __future__ import annotations

import itertools
from typing import Any

import pytest
from first_examples import SYSTEMS, make_facts, make_run
from module_utils.node import health, layout
from module_utils.node.prerequisites import hosts, members
from module_utils.node.request import list_requested
from node_plans import make_plan, plan_hosts, simulate_run
from node_platforms import DEFAULTS, build_params, build_state

BY_DEFAULT = {"manage_hosts": DEFAULTS["node_manage_hosts"]}
KEYS = dict.fromkeys([layout.KEY, layout.HOST_KEY], "ssh-ed25519 AAAA root\n")
CLUSTERS = {"keepalived": ["a", "b"], "redis_cluster": ["a", "c"]}
WITH_NAME = {
    "heartbeat": {"heartbeat_links": [{"peer_addresses": ["b"]}]},
    "pacemaker": {"pacemaker_addresses": ["b"]},
    "redis_cluster": {"redis_cluster_address": "b"},
    "elasticsearch": {"elasticsearch_address": "b"},
    "tomcat": {"tomcat_address": "b"},
}


def make_state(**changes: Any) -> dict[str, Any]:
    state = build_state("Debian 12")
    state["files"].update(KEYS)
    state["programs"].append("nft")
    return {**state, **changes}


def make_play(*systems: str) -> dict[str, Any]:
    return {
        "others": {host: make_state() for system in systems for host in CLUSTERS[system][1:]},
        "members": sorted({host for system in systems for host in CLUSTERS[system]}),
        "needs": {system: {} for system in systems},
        "clusters": {system: CLUSTERS[system] for system in systems},
        "openings": [{"name": system, "port": 7000 + len(system), "from": CLUSTERS[system]} for system in systems],
        **dict.fromkeys(["manage_firewall", "manage_hosts", "manage_ssh_trust", "stagger_updates"], True),
    }


@pytest.mark.parametrize("system", SYSTEMS)
def test_a_system_needs_only_the_names_in_its_variables(system: str) -> None:
    for variables in ({}, WITH_NAME.get(system, {})):
        run = make_run(system, make_facts("Debian 13"), **variables)
        # keepalived finds its members by addresses only.
        names = run.resolve_role_variable(next(iter(run.hosts)), f"__{system}_names") if system in WITH_NAME else []
        assert hosts.list_needed_names({system: {"names": names}}) == (["b"] if variables else [])


@pytest.mark.parametrize(
    ("needs", "resolved", "is_written"),
    [
        ({}, {}, False),
        ({"names": ["b"]}, {"b": ["192.0.2.3"]}, False),
        ({"names": ["b"]}, {"b": ["2001:db8::3"]}, False),
        ({"names": ["b"]}, {"b": []}, True),
        ({"names": ["b"]}, {"b": ["192.0.2.99"]}, True),
        ({"names": ["a"]}, {"a": ["127.0.1.1", "192.0.2.2"]}, True),
        ({"names": ["stranger"]}, {"stranger": []}, False),
        ({"own_name": "a"}, {"a": ["127.0.1.1"]}, False),
        ({"own_name": "a"}, {"a": []}, True),
    ],
)
def test_the_hosts_file_is_written_only_for_a_wrong_name(needs: Any, resolved: Any, is_written: bool) -> None:
    others = {"b": make_state(local_addresses=["2001:db8::3"])}
    changes = simulate_run(make_state(resolved_names=resolved), others, needs={"tomcat": needs}, **BY_DEFAULT)
    assert list(changes) == (["hosts"] if is_written else [])


def test_a_node_looks_up_the_names_that_other_members_have_in_their_variables() -> None:
    params = build_params("a", time_servers=["a", "pool.example.com"])
    assert list_requested(params, ["b"])["host_names"] == ["a", "b"]


@pytest.mark.parametrize("request_", [{"manage_hosts": True}, {**BY_DEFAULT, "aliases": ["www"]}])
def test_an_earlier_block_stays_and_gets_new_members(request_: dict[str, Any]) -> None:
    state = make_state()
    simulate_run(state, **request_)
    simulate_run(state, {"b": make_state()}, **BY_DEFAULT)
    assert "192.0.2.2 a\n192.0.2.3 b\n" in state["files"][layout.HOSTS]


@pytest.mark.parametrize("order", list(itertools.permutations(CLUSTERS)))
def test_the_runs_of_two_systems_change_nothing_of_each_other(order: tuple[str, ...]) -> None:
    state = make_state()
    assert [bool(simulate_run(state, **make_play(system))) for system in order * 2] == [True, True, False, False]


@pytest.mark.parametrize("is_limited", [False, True])
def test_a_node_needs_no_change_without_the_other_members(is_limited: bool) -> None:
    state = make_state()
    simulate_run(state, **make_play(*CLUSTERS))
    assert not simulate_run(state, **{**make_play(*CLUSTERS), "others": {}}, is_limited=is_limited)


def test_openings_and_kernel_settings_of_a_play_stay_until_that_play_drops_them() -> None:
    state = make_state(sysctl={"vm.keepalived": "1", "vm.redis_cluster": "1"})
    plays = [
        {
            **make_play(system),
            "play_variables": ["sysctl", "firewall_openings"],
            "sysctl": {f"vm.{system}": 1},
            "firewall_openings": [{"name": name, "port": 53, "from": ["::/0"]} for name in ("both", f"for {system}")],
        }
        for system in CLUSTERS
    ]
    assert [bool(simulate_run(state, **play)) for play in plays * 2] == [True, True, False, False]
    simulate_run(state, **make_play("keepalived"))
    names = [opening["name"] for opening in members.read_openings(state)["openings"]]
    assert names == ["both", "for redis_cluster", *CLUSTERS]
    assert list(state["record"]["sysctl"]["wanted"]) == ["vm.redis_cluster"]


def test_an_adopted_cluster_leaves_the_names_and_openings_of_another() -> None:
    state = make_state(daemons=["keepalived.service", "redis-server.service"])
    simulate_run(state, **{**make_play("keepalived"), "manage_ssh_trust": False, "stagger_updates": False})
    assert not simulate_run(state, needs={"redis_cluster": {}}, manage_hosts=False, manage_firewall=False)


def test_hosts_of_different_clusters_are_not_compared() -> None:
    states = {host: make_state(machine_id="one", has_automatic_updates=True) for host in "ab"}
    for state in states.values():
        simulate_run(state, stagger_updates=True)
        state["host_firewall"]["name"] = "nftables"
    needs = {"tomcat": {"firewall": {"client_ports": [80]}}}
    params = {host: build_params(host, members=[host], needs=needs) for host in states}
    plan, configs = plan_hosts(list(states), params, states)
    assert (plan.findings, configs["a"]["probes"], health.find_problems(states, params)) == ([], [], [])


def test_a_package_is_named_once() -> None:
    plan = make_plan(make_state(), packages=["nginx"])
    assert [step.action for step in (*plan.install_rows, *plan.rows)] == ["install nginx"]
    state = make_state(missing_packages=[], record={"packages": {"before": {"nginx": True}, "is_open": True}})
    assert [row.action for row in make_plan(state, packages=["nginx"]).rows] == ["record the installed packages"]


@pytest.mark.parametrize("firewall", ["nftables", "ufw", "firewalld"])
def test_the_plan_names_the_firewall_of_the_operator_that_gets_openings(firewall: str) -> None:
    state = make_state()
    state["host_firewall"]["name"] = firewall
    assert firewall in simulate_run(state, **make_play("keepalived"))["firewall"]["action"]
