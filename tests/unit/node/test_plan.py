# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Params, plan and health of the role node, with a recorded state."""

from __future__ import annotations

import copy
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.host.process import HostError
from module_utils.node import apply, health, layout, scope
from module_utils.node.blocks import BEGIN, END, append_block, remove_block, split_block
from module_utils.node.plan import list_first_steps
from module_utils.node.prerequisites import managers, table, updates
from module_utils.node.state import find_named_links
from module_utils.pipeline.errors import ValidationError
from node_plans import EVERY_GATE, make_plan, plan_hosts, simulate_run
from node_platforms import SPEC, build_params, build_state, render_files
from pipeline_run import collection_errors, load_options, resolve_variables
from role_tasks import list_node_tasks

ALL = SPEC["variables"]
HOSTS_AND_TRUST = {"manage_hosts": True, "manage_ssh_trust": True}
KEYS = dict.fromkeys([layout.KEY, layout.HOST_KEY, layout.AUTHORIZED], "ssh-ed25519 AAAA root\n")
CLUSTER_NETWORK = {"cluster_address": "10.0.0.1/24", "cluster_interfaces": ["eth1"]}
DISK = {"paths": {"sda": "running"}, "sessions": [], "is_multipath": False, "is_busy": False, "content": ""}
SHARED_DISK = {"shared_disks": [{"name": "data", "wwid": "36a"}]}


@pytest.fixture
def state() -> dict[str, Any]:
    return build_state("Debian 12")


def make_empty_needs(names: list[str]) -> dict[str, Any]:
    """Return the needs of systems that need nothing."""
    return {name: {} for name in names}


def test_plans_and_table_are_as_rendered() -> None:
    assert [path.name for path, text in render_files().items() if path.read_text() != text] == [], "run: make docs"


def test_nothing_is_done_unless_it_is_asked_for(state: dict[str, Any]) -> None:
    assert list_node_tasks(make_plan(state)) == []
    assert list_node_tasks(make_plan(state, manage_hosts=True))[-1] == "configure_node"


@pytest.mark.parametrize("platform", SPEC["platforms"])
@pytest.mark.parametrize("manager", layout.UNITS.values())
@pytest.mark.parametrize("time_daemon", ["", "chrony.service", "chronyd.service", "systemd-timesyncd.service"])
def test_an_undo_leaves_every_file_as_it_was(platform: str, manager: str, time_daemon: str) -> None:
    """With every manager and time daemon, because recorded facts do not say which ones run."""
    state = {**build_state(platform), "active": [manager, time_daemon]}
    state["files"].update(KEYS)
    before = dict(state["files"])
    assert simulate_run(state, **ALL, **HOSTS_AND_TRUST).keys() == simulate_run(state, accept=EVERY_GATE).keys()
    assert (state["files"], state["record"]) == (before, {})


def test_verify_checks_every_prerequisite(state: dict[str, Any]) -> None:
    state["files"].update(KEYS)
    state["has_needrestart"] = True
    bare = copy.deepcopy(state)
    changes = simulate_run(state, **ALL, **HOSTS_AND_TRUST, needs={"keepalived": {"units": ["keepalived"]}})
    assert set(changes) == set(table.PREREQUISITES) - {"firewall"}
    del state["record"]["needs"]
    for prerequisite, entry in state["record"].items():
        assert health.find_node_problems({**bare, "record": {prerequisite: entry}}), prerequisite


def test_a_line_that_the_operator_appends_to_any_shared_file_is_no_drift(state: dict[str, Any]) -> None:
    state["files"].update(KEYS)
    simulate_run(state, **ALL, **HOSTS_AND_TRUST, network_manager="ifupdown")
    shared = [path for path, text in state["files"].items() if END in text]
    assert len(shared) == 7
    state["files"].update({path: state["files"][path] + "\nmine\n" for path in shared})
    assert not any(
        table.compute_change(prerequisite, entry["wanted"], state).files
        for prerequisite, entry in state["record"].items()
    )


@pytest.mark.parametrize("lost", [BEGIN, END])
def test_a_block_that_has_lost_a_mark_takes_no_line_along(lost: str) -> None:
    text = append_block(["one"], ["ours"]).replace(lost, "") + "two\n"
    assert {"one", "two"} <= set(remove_block(append_block(remove_block(text), ["ours"])))


@pytest.mark.parametrize("variables", [{"manage_hosts": True}, {"services": {"nginx": "cluster"}}])
def test_no_undo_surprises_a_running_cluster(state: dict[str, Any], variables: dict[str, Any]) -> None:
    state["enabled"] = ["nginx.service"]
    simulate_run(state, **variables)
    with pytest.raises(
        ValidationError, match=r"-e ha_accept=(removes-host-names|enables-cluster-service:nginx.service)$"
    ):
        make_plan({**state, "enabled": [], "daemons": ["corosync.service"]})


def inject_line_breaks(value: Any) -> Iterator[Any]:
    """Yield copies of the value, each with a second line added to another of its strings or numbers."""
    if isinstance(value, dict):
        yield from ({**value, key: one} for key in value for one in inject_line_breaks(value[key]))
    elif isinstance(value, list):
        yield from ([one] for one in inject_line_breaks(value[0]))
    elif not isinstance(value, bool):
        yield f"{value}\nup reboot"


def convert_variables(variables: dict[str, Any]) -> dict[str, Any]:
    """Return the variables as the argument spec lets them through."""
    named = {f"node_{name}": value for name, value in variables.items()}
    converted = resolve_variables(load_options(["node"]), named, lambda value: value)
    return {name.removeprefix("node_"): value for name, value in converted.items()}


def test_no_variable_brings_a_line_of_its_own_into_a_file() -> None:
    network = {"name": "b0", "addresses": ["10.1.0.1/24"], "ports": ["e"], "mode": "802.3ad", "mtu": 9000}
    good = {**ALL, "networks": [{**network, "gateway": "10.1.0.9", "dns": ["10.1.0.9"]}], "manage_hostname": True}
    good.update(name="a", aliases=["x"], addresses=["192.0.2.2"], bond_mode="broadcast", update_hour=3)
    build_params("a", **convert_variables(good))
    for variables in inject_line_breaks(good):
        with pytest.raises((ValidationError, collection_errors.ValidationError), match=r"^node_"):
            build_params("a", **convert_variables(variables))


@pytest.mark.parametrize(
    ("variables", "found", "words"),
    [
        ({"members": []}, {}, "a is not one of them .empty."),
        ({"manage_hosts": True, "addresses": []}, {}, "no address is known for a"),
        ({"manage_hostname": True, "name": "192.0.2.1"}, {}, "invalid host name"),
        ({**CLUSTER_NETWORK, "cluster_address": "10.0.0.1"}, {}, "needs the length of its prefix"),
        ({**CLUSTER_NETWORK, "cluster_address": "10.0.0.0/24"}, {}, "names a network"),
        ({**CLUSTER_NETWORK, "cluster_address": "192.0.2.9/24"}, {}, "overlaps 192.0.2.2/24 on eth0"),
        ({**CLUSTER_NETWORK, "cluster_interfaces": []}, {}, "no interface has 10.0.0.1/24"),
        ({**CLUSTER_NETWORK, "cluster_interfaces": ["eht1"]}, {}, "did you mean 'eth1'"),
        ({**CLUSTER_NETWORK, "cluster_interfaces": ["eth0"]}, {}, "eth0 is configured already"),
        (
            {**CLUSTER_NETWORK, "cluster_interfaces": ["eth0"], "replace_network_config": True},
            {"daemons": ["x"]},
            "would pause",
        ),
        (CLUSTER_NETWORK, {"active": []}, "none of .* runs"),
        (CLUSTER_NETWORK, {"is_guarded": True}, "not finished"),
        (ALL, {"has_bonding": False}, "no bonding driver"),
        ({"services": {"ngnix": "started"}}, {"missing_packages": []}, "there is no ngnix.service"),
        ({"sysctl": {"vm.typo": 1}}, {}, "has no vm.typo"),
        ({"watchdog_module": "dog"}, {}, "no module dog"),
        ({"watchdog_blocked_modules": ["iTCO_wdt"]}, {}, "name another driver"),
        ({"selinux_booleans": {"typo": True}}, {}, "no boolean typo"),
        (SHARED_DISK, {"disks": {"36b": DISK}}, "did you mean '36b'"),
        (SHARED_DISK, {"disks": {"36a": {**DISK, "content": "gfs2 other:web"}}}, "another cluster may use it"),
        (SHARED_DISK, {"disks": {"36a": {**DISK, "paths": {"sda": "", "sdb": ""}}}}, "has 2 paths"),
    ],
)
def test_refusals(state: dict[str, Any], variables: dict[str, Any], found: dict[str, Any], words: str) -> None:
    with pytest.raises(ValidationError, match=words):
        make_plan({**state, **found}, **variables)


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({}, "b has 10.0.0.1, too"),
        ({}, "b has the name iqn"),
        ({"cluster_address": "10.0.1.2/24"}, "not in one network"),
        (SHARED_DISK, "b has another WWID"),
    ],
)
def test_members_have_to_fit(state: dict[str, Any], variables: dict[str, Any], words: str) -> None:
    params = {"a": build_params("a", **ALL), "b": build_params("b", **{**ALL, **variables})}
    with pytest.raises(ValidationError, match=words):
        plan_hosts(["a", "b"], params, {"a": state, "b": state})


def test_missing_variables_remove_no_network_and_no_disk(state: dict[str, Any]) -> None:
    simulate_run(state, **ALL)
    with pytest.raises(ValidationError, match=r"would remove habond.*would remove or change /dev/disk.*would log out"):
        make_plan(state)


@pytest.mark.parametrize("text", ["bcast eth0,eth1", "ring0_addr: 10.0.0.1", "ring0_addr: a.example # eth0"])
@pytest.mark.parametrize("variables", [{}, {**CLUSTER_NETWORK, "cluster_interfaces": ["eth1", "eth2"]}])
def test_no_flag_cuts_a_link_of_a_running_cluster(state: dict[str, Any], text: str, variables: dict[str, Any]) -> None:
    simulate_run(state, **CLUSTER_NETWORK)
    state["links"]["eth1"]["addresses"] = ["10.0.0.1/24"]
    state["used_by"] = {"x": find_named_links("bcast eth0", state["links"])}
    assert "network" in list_node_tasks(make_plan(state, accept=EVERY_GATE, **variables))
    state["used_by"] = {"x": find_named_links(text, state["links"])}
    with pytest.raises(ValidationError, match="x uses eth1"):
        make_plan(state, accept=EVERY_GATE, **variables)


def test_verify_wants_the_network_manager_at_boot(state: dict[str, Any]) -> None:
    simulate_run(state, **CLUSTER_NETWORK)
    assert "does not start at boot" in health.find_node_problems({**state, "enabled": []})[-1]


def test_our_disk_stays_ours_with_data_on_it(state: dict[str, Any]) -> None:
    state["disks"] = {"36a": dict(DISK)}
    simulate_run(state, **SHARED_DISK)
    state["disks"]["36a"].update(content="xfs", is_busy=True)
    assert list_node_tasks(make_plan({**state, "disk_names": ["data"]}, **SHARED_DISK)) == []
    with pytest.raises(ValidationError, match="is in use"):
        make_plan(state, accept=EVERY_GATE)


def test_kernel_settings_are_read_after_those_of_packages_and_move_there_with_a_change(state: dict[str, Any]) -> None:
    needs = {"elasticsearch": {"sysctl": {"vm.max_map_count": 1}}}
    simulate_run(state, needs=needs)
    [path] = [path for path in state["files"] if path.startswith("/etc/sysctl.d/")]
    assert path.removeprefix("/etc/sysctl.d/") > max("99-sysctl.conf", "elasticsearch.conf", "protect-links.conf")
    former_path = "/etc/sysctl.d/99-z-steadfast-node.conf"
    state["files"][former_path] = state["files"].pop(path)
    state["sysctl"]["vm.max_map_count"] = "1"
    assert simulate_run(state, needs=needs) == {}
    # The file of the package has won at a boot.
    state["sysctl"]["vm.max_map_count"] = "262144"
    simulate_run(state, needs=needs)
    assert {path, former_path} & set(state["files"]) == {path}


def test_the_play_of_one_system_keeps_what_another_needs(state: dict[str, Any]) -> None:
    simulate_run(state, needs={"elasticsearch": {"sysctl": {"vm.max_map_count": 1}}})
    state["sysctl"]["vm.max_map_count"] = "1"
    assert simulate_run(state, needs={"keepalived": {}}) == {}
    assert (
        simulate_run(state, ignored_systems=["elasticsearch"])["sysctl"]["commands"][0][-1] == "vm.max_map_count=65530"
    )


def test_openings_belong_to_their_system_and_close_last(state: dict[str, Any]) -> None:
    def open_ports(system: str, source: str = "a") -> list[str]:
        opening = {"name": system, "port": 1, "from": [source]}
        return list(simulate_run(state, manage_firewall=True, needs=make_empty_needs([system]), openings=[opening]))

    assert [open_ports(system) for system in ("y", "x", "y", "x")] == [["firewall"], ["firewall"], [], []]
    assert simulate_run(state, manage_firewall=True) == {}
    assert open_ports("x", "10.0.0.9") == ["firewall", "last"]
    every = json.loads(state["files"][layout.OPENINGS])["openings"]
    assert [one["sources"] for one in every] == [["10.0.0.9"], ["192.0.2.2"]]


def test_an_opening_of_the_inventory_adds_to_those_of_each_system(state: dict[str, Any]) -> None:
    def open_ports(system: str, *more_names: str) -> list[str]:
        needed, *more = ({"name": name, "port": 1, "from": ["a"]} for name in (system, *more_names))
        changes = simulate_run(
            state, manage_firewall=True, needs=make_empty_needs([system]), openings=[needed], firewall_openings=more
        )
        return [one["name"] for one in json.loads(state["files"][layout.OPENINGS])["openings"] if changes]

    assert [open_ports(system, "web") for system in "xyxy"] == [["web", "x"], ["web", "x", "y"], [], []]
    assert open_ports("x") == ["x", "y"]


@pytest.mark.parametrize("opener", [[], ["x"]])
@pytest.mark.parametrize("closer", [[], ["x"], ["y"]])
def test_any_play_closes_an_opening_of_the_inventory(
    state: dict[str, Any], opener: list[str], closer: list[str]
) -> None:
    simulate_run(
        state,
        manage_firewall=True,
        needs=make_empty_needs(opener),
        firewall_openings=[{"name": "web", "port": 1, "from": ["a"]}],
    )
    simulate_run(state, manage_firewall=True, needs=make_empty_needs(closer))
    assert json.loads(state["files"][layout.OPENINGS])["openings"] == []


@pytest.mark.parametrize("port", [22, "1-1024", [80, 22]])
def test_no_opening_locks_ansible_out(state: dict[str, Any], port: Any) -> None:
    def admit(*sources: str) -> None:
        openings = [
            {"name": name, "protocol": "tcp", "port": port, "from": [one]}
            for name, one in zip(("ssh", "admin"), sources)
        ]
        simulate_run(state, manage_firewall=True, firewall_openings=openings)

    state["connection"] = {"source": "10.9.0.5", "port": 22}
    for _first_then_at_the_end_of_the_play in range(2):
        with pytest.raises(ValidationError, match=r"ssh would close port 22 to 10\.9\.0\.5"):
            admit("a", "::/0")
        admit("a", "10.9.0.0/24")


def test_two_clusters_on_one_host_do_not_undo_each_other(state: dict[str, Any]) -> None:
    def play(system: str, *others: str, is_limited: bool = False) -> list[str]:
        opening = {"name": system, "port": 1, "from": ["a", *others]}
        variables = {**HOSTS_AND_TRUST, "manage_firewall": True, "stagger_updates": True, "members": ["a", *others]}
        variables.update(is_limited=is_limited, needs=make_empty_needs([system]), openings=[opening])
        variables["clusters"] = {system: ["a", *others]}
        return list(simulate_run(state, dict.fromkeys(others, bare), **variables))

    def get_trusted_hosts() -> str:
        return "".join(row.split()[-1] for row in split_block(state["files"][layout.AUTHORIZED])[1])

    state["files"].update(KEYS)
    bare = copy.deepcopy(state)
    assert [bool(play(*one)) for one in ("xb", "yc", "zc", "xb", "yc")] == [True, True, True, False, False]
    assert "ssh" not in play("z", is_limited=True)
    assert get_trusted_hosts() == "abc"
    play("z")
    assert get_trusted_hosts() == "ab"


def test_a_limit_removes_no_trust_in_a_play_without_a_system(state: dict[str, Any]) -> None:
    state["files"].update(KEYS)
    simulate_run(state, {"b": copy.deepcopy(state)}, **HOSTS_AND_TRUST)
    assert simulate_run(state, **HOSTS_AND_TRUST, members=["a"], is_limited=True) == {}
    assert list(simulate_run(state, **HOSTS_AND_TRUST, members=["a"])) == ["ssh"]


def test_two_openings_with_one_name_are_refused() -> None:
    with pytest.raises(ValidationError, match="app is listed twice"):
        build_params("a", firewall_openings=[{"name": "app", "port": port, "from": ["a"]} for port in (1, 2)])


def test_a_running_system_keeps_its_openings(state: dict[str, Any]) -> None:
    simulate_run(
        state,
        manage_firewall=True,
        needs=make_empty_needs(["pacemaker"]),
        openings=[{"name": "x", "port": 1, "from": ["a"]}],
    )
    running = {**state, "daemons": ["corosync.service"]}
    with pytest.raises(ValidationError, match="would remove the openings while corosync"):
        make_plan({**running, "files": {layout.FIREWALL_TOOL: "installed"}})
    ignored = {"manage_firewall": True, "ignored_systems": ["pacemaker"]}
    assert [bool(make_plan(one, **ignored).rows) for one in (running, state)] == [False, True]


def test_verify_finds_every_prerequisite_that_was_never_done(state: dict[str, Any]) -> None:
    assert set(scope.VARIABLES) == set(table.PREREQUISITES) - {"needs", "needrestart"}
    state["files"].update(KEYS)
    given = {f"node_{name}": value for name, value in {**ALL, **HOSTS_AND_TRUST, "manage_firewall": "False"}.items()}
    bare = copy.deepcopy(state)
    for prerequisite in simulate_run(state, **ALL, **HOSTS_AND_TRUST):
        others = state["record"].keys() - {prerequisite}
        assert health.find_never_applied(given, {**bare, "record": others}), prerequisite
    assert health.find_never_applied(given, state) == []


def test_verify_names_a_block_that_has_lost_a_mark(state: dict[str, Any]) -> None:
    state["files"][layout.AUTHORIZED] = append_block([BEGIN, "old key"], ["key"])
    assert "has lost its BEGIN or END line" in health.find_problems({"a": state})[0]


def test_mistakes_that_cut_a_node_off_later_are_refused(state: dict[str, Any]) -> None:
    with pytest.raises(ValidationError, match="overlaps"):
        make_plan(state, networks=[{"name": "eth1", "addresses": ["192.0.2.50/25"]}])
    with pytest.raises(ValidationError, match="could not log in"):
        make_plan(state, services={"ssh": "cluster"})


def test_the_full_host_name_stays(state: dict[str, Any]) -> None:
    state["files"][layout.HOSTS] = "127.0.1.1 a.example.com a\n"
    assert [list(simulate_run(state, manage_hosts=True)) for _run in range(2)] == [["hosts"], []]
    assert split_block(state["files"][layout.HOSTS])[1] == ["192.0.2.2 a.example.com a"]


@pytest.mark.parametrize("time", [{"source": "", "offset": None}, {"source": "x", "offset": -0.6}])
def test_a_wrong_time_stops_a_new_cluster_but_no_repair(state: dict[str, Any], time: dict[str, Any]) -> None:
    needs = {"pacemaker": {"time": True}}
    assert list_node_tasks(make_plan({**state, "is_container": True}, needs=needs)) == []
    assert simulate_run(state, needs=needs)["time"]["commands"] == []
    new = make_plan({**state, "time": time}, needs=needs)
    assert (new.rows, list_node_tasks(new)[-1]) == ([], "check_node")
    repair = make_plan({**state, "time": time, "daemons": ["corosync.service"]}, needs=needs)
    assert (list_node_tasks(repair), len(repair.warnings)) == ([], 1)


def test_the_plan_names_the_time_daemon_whose_package_goes(state: dict[str, Any]) -> None:
    state.update(active=["systemd-timesyncd.service"], programs=[])
    action = simulate_run(state, time_servers=["192.0.2.1"])["time"]["action"]
    assert action.endswith("and remove the package systemd-timesyncd")
    state.update(active=["chrony.service"], programs=["chronyc"])
    assert simulate_run(state)["time"]["action"].endswith("install it, and remove the package chrony")


def test_time_servers_without_an_address_are_refused_before_any_change(state: dict[str, Any]) -> None:
    state["unknown_names"] = ["ntp.invalid", "a"]
    with pytest.raises(ValidationError, match=r"finds no address for ntp\.invalid"):
        make_plan(state, time_servers=["ntp.invalid"])
    assert make_plan(state, time_servers=["ntp.invalid", "192.0.2.1"]).rows
    assert make_plan(state, time_servers=["a"], manage_hosts=True).rows


def test_a_slow_answer_is_no_wrong_clock(state: dict[str, Any]) -> None:
    assert health.find_problems({"a": state, "b": {**state, "read_between": [-30, 9]}}) == []
    assert "b is 5 s ahead of a" in health.find_problems({"a": state, "b": {**state, "read_between": [-30, -5]}})[0]


@given(st.sets(st.integers(0, 60).map(str)), st.sets(st.integers(0, 60).map(str)), st.integers(0, 23))
def test_no_two_members_update_in_one_hour(earlier: set[str], now: set[str], hour: int) -> None:
    found = updates.assign_times(list(now), hour, updates.assign_times(list(earlier), hour, {}))
    assert len(set(found.values())) == len(now)
    assert updates.assign_times(list(now), hour, found) == found


def test_only_the_stanzas_of_our_interfaces_are_disabled() -> None:
    texts = {layout.INTERFACES: "auto eth0 eth1\niface eth1 inet dhcp\n mtu 1\niface eth0 inet dhcp\n mtu 2\n"}
    ours = managers.render_files("ifupdown", build_params("a", **CLUSTER_NETWORK)["networks"], texts)
    assert [line[0] for line in ours[layout.INTERFACES].splitlines()[:5]] == list("a##i ")
    assert managers.render_files("ifupdown", [], ours) == texts


def test_a_file_keeps_its_bytes_and_permissions(tmp_path: Path) -> None:
    path = tmp_path / "hosts"
    path.write_bytes(b"# M\xfcller \xe5\x85\xa8\n")
    path.chmod(0o640)
    apply.write_file(str(path), apply.read_file(str(path)).encode().decode() + "x")
    assert (path.read_bytes(), apply.choose_mode(str(path))) == (b"# M\xfcller \xe5\x85\xa8\nx", 0o640)


def test_an_interrupted_change_is_repeated(
    state: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(apply, "RECORD", str(tmp_path / "record"))
    change = simulate_run(state, stagger_updates=True)["updates"]
    apply.apply_change(lambda _command: (0, "", ""), {**change, "files": {}})
    assert list_node_tasks(make_plan({**state, "record": apply.read_record()}, stagger_updates=True)) == []
    with pytest.raises(HostError, match="failed: no"):
        apply.apply_change(lambda _command: (1, "", "no"), {**change, "files": {}})
    assert [
        step.arguments for step in make_plan({**state, "record": apply.read_record()}, stagger_updates=True).steps
    ] == [{"changes": ["updates"]}]


def test_a_refusal_after_the_network_change_names_it_and_no_later_step(state: dict[str, Any]) -> None:
    state["files"][layout.HOST_KEY] = KEYS[layout.HOST_KEY]
    plan = make_plan(state, **CLUSTER_NETWORK, **HOSTS_AND_TRUST)
    assert list_node_tasks(plan)[:2] == ["lock_cluster", "network"]
    assert "plan_node" in list_node_tasks(plan)
    first_steps = list_first_steps(plan)
    assert first_steps[0].row == plan.rows[0]
    assert len(first_steps) < len(plan.rows)


@pytest.mark.parametrize(("is_up", "advice"), [(True, "Check its cable"), (False, "ip link set eth1 up")])
def test_a_link_that_is_switched_off_is_no_fault_of_its_cable(state: dict[str, Any], is_up: bool, advice: str) -> None:
    simulate_run(state, **CLUSTER_NETWORK)
    state["links"]["eth1"].update(addresses=["10.0.0.1/24"], has_carrier=False, is_up=is_up)
    assert [problem for problem in health.find_node_problems(state) if "eth1" in problem][-1].endswith(advice)
