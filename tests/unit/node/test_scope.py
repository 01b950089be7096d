# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role node and the roles of the systems share a host. None takes back what another has done."""

from __future__ import annotations

import copy
import itertools
from typing import Any

import pytest
from module_utils.node import layout, scope
from module_utils.node.prerequisites import members
from module_utils.node.prerequisites.table import PREREQUISITES
from node_plans import apply_changes, plan_hosts, simulate_run
from node_platforms import DEFAULTS, build_params, build_state

HOSTS = ["a", "b"]
#: system -> its port, and its kernel setting
SYSTEMS = {"heartbeat": (694, "net.ipv4.ip_nonlocal_bind"), "redis_cluster": (7000, "vm.overcommit_memory")}
CHORES = {"stagger_updates": True, "manage_hostname": True}


class Site:
    """Two hosts. Each system has a play of its own."""

    def __init__(self, firewall: str, source: str, systems: list[str], **variables: Any) -> None:
        self._source = source
        self._systems = systems
        self._variables = variables
        self.states = {host: {**build_state("EL 9"), "programs": ["nft"]} for host in HOSTS}
        for state in self.states.values():
            state["host_firewall"]["name"] = firewall
            names = ["vm.swappiness", "vm.heartbeat", "vm.redis_cluster", *(name for _port, name in SYSTEMS.values())]
            state["sysctl"] = dict.fromkeys(names, "0")

    def _list_variables(self, system: str) -> dict[str, Any]:
        """Return the user's variables in the play of a system. Each play asks for something else."""
        variables = {**self._variables, "clusters": dict.fromkeys(self._systems, HOSTS)}
        # The inventory sets neither, unless it is the source.
        variables["play_variables"] = [] if self._source == "inventory" else ["sysctl", "firewall_openings"]
        if self._source:
            name, port = (system, SYSTEMS[system][0] + 1) if self._source == "play" else ("swappiness", 80)
            variables["sysctl"] = {f"vm.{name}": 1}
            variables["firewall_openings"] = [{"name": f"user {name}", "protocol": "tcp", "port": port, "from": HOSTS}]
        return variables

    def _run(self, **variables: Any) -> set[str]:
        params = {host: build_params(host, **variables) for host in HOSTS}
        configs = plan_hosts(HOSTS, params, self.states)[1]
        for host, config in configs.items():
            state = self.states[host]
            apply_changes(state, config["changes"])
            for command in config["changes"].get("sysctl", {}).get("commands", ()):
                state["sysctl"].update([command[-1].split("=")])
            state["hostname"] = host if "hostname" in config["changes"] else state["hostname"]
        return {name for config in configs.values() for name in config["changes"]}

    def run_node(self, system: str, names: Any = None, **chores: Any) -> set[str]:
        """Run the role node in the play of a system, and return what has changed."""
        variables = {**self._list_variables(system), **chores}
        prefixed = {**DEFAULTS, **{f"node_{name}": value for name, value in variables.items()}}
        return self._run(**variables, scope=names or scope.choose_member_scope(prefixed))

    def run_system(self, system: str) -> set[str]:
        """Run the role of a system, and return what has changed."""
        port, setting = SYSTEMS[system]
        return self._run(
            **self._list_variables(system),
            scope=scope.SETTINGS,
            needs={system: {"sysctl": {setting: 1}}},
            openings=[{"name": system, "protocol": "tcp", "port": port, "from": HOSTS}],
            cluster_names={system: [system]},
        )

    def read_files(self) -> dict[str, Any]:
        return {host: copy.deepcopy(state["files"]) for host, state in self.states.items()}

    def list_settings(self) -> set[str]:
        """Return the openings and the kernel settings of the first host."""
        state = self.states["a"]
        openings = [opening["name"] for opening in members.read_openings(state).get("openings", ())]
        return {*openings, *(name for name, value in state["sysctl"].items() if value == "1")}


@pytest.fixture(
    params=itertools.product(
        [None, True, False], ["firewalld", ""], ["", "inventory", "play"], [None, True, False], [1, 2]
    ),
    ids=lambda row: "manage_firewall={},firewall={},source={},manage_hosts={},systems={}".format(*row),
)
def case(request: pytest.FixtureRequest) -> tuple[Site, list[str]]:
    manage_firewall, firewall, source, manage_hosts, count = request.param
    systems = list(SYSTEMS)[:count]
    return Site(firewall, source, systems, manage_firewall=manage_firewall, manage_hosts=manage_hosts), systems


def test_a_play_with_both_roles_ends_as_the_system_alone_and_then_changes_nothing(case: tuple[Site, list[str]]) -> None:
    site, systems = case
    alone = copy.deepcopy(site)
    for system in systems:
        alone.run_system(system)
        site.run_node(system)
        site.run_system(system)
    assert site.read_files() == alone.read_files()
    for system in systems:
        assert (site.run_node(system), site.run_system(system), alone.run_system(system)) == (set(), set(), set())


def test_chores_and_systems_leave_each_other_alone(case: tuple[Site, list[str]]) -> None:
    site, systems = case
    assert site.run_node(systems[0], scope.CHORES, **CHORES) == {"hostname", "updates"}
    for system in systems:
        earlier = site.list_settings()
        assert site.run_system(system).isdisjoint(scope.CHORES)
        assert site.list_settings() >= {*earlier, SYSTEMS[system][1]}
    assert site.run_node(systems[0], scope.CHORES) == {"hostname", "updates"}
    assert [site.run_system(system) for system in systems] == [set()] * len(systems)


def test_each_prerequisite_is_either_a_chore_or_a_setting() -> None:
    assert sorted([*scope.CHORES, *scope.SETTINGS]) == sorted(PREREQUISITES)
    assert scope.VARIABLES.keys() == PREREQUISITES.keys() - {"needs", "needrestart"}
    assert {name for names in scope.VARIABLES.values() for name in names} <= DEFAULTS.keys()
    assert (scope.does_chores(scope.CHORES), scope.does_chores(scope.SETTINGS)) == (True, False)


@pytest.mark.parametrize(
    ("variables", "left_out"),
    [
        ({}, {"hosts", "firewall"}),
        ({"node_manage_hosts": True}, {"firewall"}),
        ({"node_aliases": ["www"]}, {"firewall"}),
        ({"node_aliases": ["www"], "node_manage_hosts": False}, {"hosts", "firewall"}),
        ({"node_manage_firewall": True}, {"hosts"}),
        ({"node_firewall_openings": [{}]}, {"hosts"}),
        ({"node_firewall_openings": [{}], "node_manage_firewall": False}, {"hosts", "firewall"}),
    ],
)
def test_names_and_openings_are_left_to_the_systems_unless_asked_for(variables: Any, left_out: set[str]) -> None:
    assert PREREQUISITES.keys() - scope.choose_member_scope({**DEFAULTS, **variables}) == left_out


def test_a_value_is_on_in_each_spelling_of_ansible() -> None:
    assert all(map(scope.is_on, [True, "yes", "True", 1, ["nginx"]]))
    assert not any(map(scope.is_on, [None, False, "no", "False", "OFF", 0, "0", "", [], {}]))


@pytest.mark.parametrize(
    ("chore", "variables"),
    [
        ("network", {"cluster_address": "10.0.0.1/24", "cluster_interfaces": ["eth1"]}),
        ("hostname", {"manage_hostname": True}),
        ("ssh", {"manage_ssh_trust": True}),
        ("disks", {"shared_disks": [{"name": "data", "wwid": "36a"}]}),
        ("packages", {"packages": ["nginx"]}),
        ("updates", {"stagger_updates": True}),
    ],
)
def test_a_chore_is_pending_until_the_record_has_it(chore: str, variables: dict[str, Any]) -> None:
    state = build_state("Debian 12")
    state["files"].update(dict.fromkeys([layout.KEY, layout.HOST_KEY], "ssh-ed25519 AAAA root\n"))
    state["disks"] = {
        "36a": {"paths": {"sda": "running"}, "sessions": [], "is_multipath": False, "is_busy": False, "content": ""}
    }
    params = build_params("a", **variables)
    assert scope.list_pending_chores(build_params("a"), state) == []
    assert scope.list_pending_chores(params, state) == [chore]
    simulate_run(state, **variables)
    assert scope.list_pending_chores(params, state) == []
