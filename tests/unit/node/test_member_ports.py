# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports that only members need: closed in a new cluster, and kept as they are in any other."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.node import addresses, layout, risks, uninstall
from module_utils.node import state as node_state
from module_utils.node.prerequisites import members
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Cluster, build_nodes
from module_utils.uninstall.types import Footprint
from node_plans import plan_hosts
from node_platforms import build_params, build_state
from pipeline_run import ROOT

FILES = "/etc/steadfast-redis/*.acl"
NEEDS = {"redis_cluster": {"firewall": {"member_ports": {"openings": ["bus"], "files": FILES}}}}
HEARTBEAT = {"needs": {"heartbeat": {}}, "openings": [{"name": "heartbeat", "port": 694, "from": ["a", "b"]}]}
ADDRESSES = ["192.0.2.2", "192.0.2.3", "192.0.2.4"]
States = dict[str, Any]


def make_states(hosts: str = "ab", firewall: str = "", **changes: Any) -> States:
    states = {host: {**build_state("EL 9"), "programs": ["nft"], **changes} for host in hosts}
    for state in states.values():
        state["host_firewall"]["name"] = firewall
    return states


def run_role(states: States, absent: str = "", accept: Sequence[str] = (), **variables: Any) -> Any:
    """Bring the states to where a run leaves them, and return its configs."""
    openings = [
        {"name": name, "protocol": "tcp", "port": port, "from": list(states)}
        for name, port in (("bus", 17000), ("clients", 7000))
    ]
    variables = {"manage_hosts": False, "members": list(states), "needs": NEEDS, "openings": openings, **variables}
    params = {host: build_params(host, **variables) for host in states if host != absent}
    configs = plan_hosts(list(params), params, {host: states[host] for host in params}, accept)[1]
    for host, config in configs.items():
        state = states[host]
        for change in config["changes"].values():
            state["files"] = {path: text for path, text in {**state["files"], **change["files"]}.items() if text}
        state.update(active=[layout.FIREWALL_UNIT], enabled=[layout.FIREWALL_UNIT])
        state.update(member_files=[FILES], daemons=["steadfast-redis@7000.service"])
    return configs


def read_closed(state: Any) -> dict[str, list[str]]:
    openings = json.loads(state["files"].get(layout.OPENINGS, "{}")).get("openings", [])
    return {opening["name"]: opening["sources"] for opening in openings if opening.get("is_closed")}


@pytest.mark.parametrize("firewall", ["", "nftables", "ufw", "firewalld"])
def test_a_new_cluster_closes_them_and_no_other_port(firewall: str) -> None:
    states = make_states(firewall=firewall, daemons=["redis-server.service"], listening_ports=[6379])
    configs = run_role(states)
    assert read_closed(states["a"]) == {"bus": ADDRESSES[:2]}
    assert configs["a"]["changes"]["firewall"]["clients"] == "only listed sources reach tcp/17000"
    assert layout.FIREWALL_UNIT_PATH in states["a"]["files"]
    assert run_role(states)["a"]["changes"] == {}


@pytest.mark.parametrize("changes", [[], [{"port": 8081}], [{"from": ["0.0.0.0/0"]}]])
def test_the_plan_names_a_port_that_is_no_longer_closed(changes: list[dict[str, Any]]) -> None:
    states = make_states()
    shop = {"name": "shop", "protocol": "tcp", "port": 8080, "from": ["a"]}
    run_role(states, manage_firewall=True, firewall_openings=[shop])
    configs = run_role(states, manage_firewall=True, firewall_openings=[{**shop, **change} for change in changes])
    assert "no longer closes tcp/8080 to others" in configs["a"]["changes"]["firewall"]["clients"]


@pytest.mark.parametrize(
    ("ports", "effect"),
    [
        ("8080-8085", "only listed sources reach tcp/8083-8085"),
        ([8080, 8082], "the role no longer closes tcp/8081 to others"),
        ([8080, "8081-8082"], "nothing"),
    ],
)
def test_the_plan_names_only_the_ports_by_which_a_range_changes(ports: object, effect: str) -> None:
    states = make_states()
    shop = {"name": "shop", "protocol": "tcp", "port": "8080-8082", "from": ["a"]}
    run_role(states, manage_firewall=True, firewall_openings=[shop])
    configs = run_role(states, manage_firewall=True, firewall_openings=[{**shop, "port": ports}])
    assert configs["a"]["changes"]["firewall"]["clients"] == effect


@pytest.mark.parametrize("sign", [{"member_files": [FILES]}, {"listening_ports": [17000]}])
def test_an_open_cluster_stays_open_also_on_a_new_node(sign: dict[str, Any]) -> None:
    configs = run_role({**make_states(**sign), **make_states("c")})
    assert [config["changes"] for config in configs.values()] == [{}, {}, {}]


def test_a_new_node_is_admitted_and_closed_and_admits_a_member_that_is_down() -> None:
    states = make_states(firewall="nftables")
    run_role(states)
    states.update(make_states("c"))
    configs = run_role(states, absent="b")
    assert read_closed(states["a"]) == read_closed(states["c"]) == {"bus": ADDRESSES}
    assert [probe["ports"] for probe in configs["c"]["probes"]] == [[7000]]


def test_false_closes_nothing_and_says_what_it_opens() -> None:
    assert run_role(make_states(), manage_firewall=False)["a"]["changes"] == {}
    states = make_states()
    run_role(states)
    assert "tcp/17000" in run_role(states, manage_firewall=False)["a"]["changes"]["firewall"]["clients"]
    assert read_closed(states["a"]) == {}


def test_a_container_that_may_not_use_nftables_is_still_set_up() -> None:
    assert run_role(make_states(is_nft_refused=True))["a"]["changes"] == {}


def test_they_stay_closed_when_true_is_removed() -> None:
    states = make_states()
    run_role(states, manage_firewall=True)
    with pytest.raises(ValidationError, match="would remove the openings"):
        run_role(states)
    run_role(states, accept=["removes-openings"])
    assert list(read_closed(states["a"])) == ["bus"]


def test_the_play_of_another_system_changes_nothing_and_the_uninstall_leaves_no_file() -> None:
    states = make_states()
    run_role(states)
    assert run_role(states, **HEARTBEAT)["a"]["changes"] == {}
    assert run_role(states, **HEARTBEAT, manage_firewall=False)["a"]["changes"] == {}
    changes = uninstall.plan_undo(states["a"], "redis_cluster", Footprint(openings=["bus"]), {"heartbeat": Footprint()})
    assert changes[0]["files"] == dict.fromkeys(layout.FIREWALL_FILES, "")


def test_the_operator_can_admit_another_host() -> None:
    states = make_states()
    run_role(
        states, firewall_openings=[{"name": "more", "protocol": "tcp", "port": "16000-18000", "from": ["10.0.0.1"]}]
    )
    assert "10.0.0.1" in states["a"]["files"][layout.OPENINGS]
    assert list(read_closed(states["a"])) == ["bus"]


@pytest.mark.parametrize(
    ("is_managed", "source", "is_reported"), [(None, "b", True), (True, "b", False), (True, "::/0", True)]
)
def test_an_open_qnetd_is_reported(is_managed: bool, source: str, is_reported: bool) -> None:
    opening = {"name": "qnetd", "protocol": "tcp", "port": [5403], "from": [source]}
    params = {host: build_params(host, openings=[opening], manage_firewall=is_managed) for host in "ab"}
    states = make_states()
    findings = risks.find_risks(
        Cluster(["a"], build_nodes(params, states)).add_results(config=plan_hosts(["a"], params, states)[1])
    )
    assert any(finding.rule == "qnetd-open" for finding in findings) == is_reported


@pytest.mark.parametrize(
    ("target", "sources"),
    [("192.0.2.3", []), ("192.0.2.9", ["192.0.2.9"]), ("10.0.0.3", ["10.0.0.2"]), ("fd00::3", ["fd00::2"]), ("", [])],
)
def test_members_are_admitted_from_their_other_addresses(target: str, sources: list[str]) -> None:
    first, *others = ({"address": ip, "netmask": "255.255.255.0"} for ip in ("192.0.2.2", "192.0.2.9", "10.0.0.2"))
    ipv6 = [{"address": "fd00::2", "scope": "global"}, {"address": "fe80::2", "scope": "link"}]
    facts = {
        "interfaces": ["eth0"],
        "eth0": {"device": "eth0", "ipv4": first, "ipv4_secondaries": others, "ipv6": ipv6},
    }
    assert addresses.list_other_sources(facts, [target]) == sources


def declare_redis(name: str = "one", port: int = 17000, hosts: str = "ab", user: str = "redis") -> dict[str, Any]:
    ports = {"openings": ["bus"], "files": name, "guarded": {"bus": ["bus"]}, "users": [user], "has_loopback": True}
    return {
        "needs": {"redis_cluster": {"firewall": {"member_ports": ports}}},
        "openings": [{"name": "bus", "protocol": "tcp", "port": port, "from": list(hosts)}],
        "cluster_names": {"redis_cluster": [name]},
    }


@pytest.mark.parametrize("is_managed", [None, True])
def test_two_clusters_of_one_system_keep_their_openings(is_managed: bool) -> None:
    states = make_states("abc")
    clusters = [declare_redis(), declare_redis("two", 18000, "ac")]
    for cluster in clusters:
        changes = run_role(states, **cluster, manage_firewall=is_managed)["a"]["changes"]
        assert "dropped" not in changes["firewall"]["clients"]
    present = [(entry["ports"], entry["sources"]) for entry in members.read_openings(states["a"])["openings"]]
    assert present == [(["17000"], ADDRESSES[:2]), (["18000"], ADDRESSES[::2])]
    assert not any(run_role(states, **cluster, manage_firewall=is_managed)["a"]["changes"] for cluster in clusters)


@pytest.mark.parametrize("is_managed", [None, True])
@pytest.mark.parametrize("unit", ["one@7000.service", "one.service", "one-more.service"])
def test_the_openings_of_a_former_service_name_go_with_its_unit(
    is_managed: bool, unit: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(node_state, "_UNIT_DIRS", [tmp_path])
    (tmp_path / unit).touch()
    states = make_states("abc")
    run_role(states, **declare_redis(), manage_firewall=is_managed)
    states["a"]["names_without_unit"] = node_state.list_names_without_unit(states["a"]["files"][layout.OPENINGS])
    run_role(states, **declare_redis("two", 17000, "ac"), manage_firewall=is_managed)
    clusters = [entry["cluster"] for entry in members.read_openings(states["a"])["openings"]]
    assert clusters == (["two"] if unit == "one-more.service" else ["one", "two"])


def test_other_users_are_shut_out_but_never_the_one_that_still_runs_the_daemon() -> None:
    def run_as(user: str) -> list[Any]:
        changes = run_role(states, **declare_redis(user=user))["a"]["changes"].values()
        files = [json.loads(change["files"][layout.OPENINGS]) for change in changes]
        return [content["openings"][0].get("guard", {}).get("users") for content in files]

    states = make_states()
    assert run_as("redis") == [["redis"]]
    states["a"]["listening_ports"] = [17000]
    assert run_as("cache") == [None, ["cache"]]
    assert run_as("cache") == []


def test_a_daemon_that_listens_only_for_clients_keeps_them_until_the_end_of_the_play() -> None:
    """Such as a Tomcat without replication, which runs as another user until the adoption has replaced it."""
    declared = declare_redis()
    declared["needs"]["redis_cluster"]["firewall"]["member_ports"]["guarded"] = {"bus": ["bus", "clients"]}
    declared["openings"].append({"name": "clients", "protocol": "tcp", "port": 7000, "from": ["a"]})
    states = make_states()
    states["a"]["listening_ports"] = [7000]
    changes = run_role(states, **declared, manage_firewall=True)["a"]["changes"].values()
    files = [json.loads(change["files"][layout.OPENINGS]) for change in changes]
    assert ["guard" in content["openings"][0] for content in files] == [False, True]


@pytest.mark.parametrize("role", ["redis_cluster", "elasticsearch", "tomcat"])
def test_no_other_user_answers_on_any_port_of_a_daemon(role: str) -> None:
    """Clients send a password, a secret or their sessions to whoever listens there."""
    text = "".join((ROOT / "roles" / role / part / "main.yml").read_text() for part in ("defaults", "vars"))
    tcp_openings = re.findall(r"name: ([a-z ]+),?\s+protocol: tcp", text.replace("'", ""))
    (guarded,) = re.findall(r"guarded: (.+)", text)
    assert len(tcp_openings) > 1
    assert {name for names in yaml.safe_load(guarded).values() for name in names} == set(tcp_openings)


@pytest.mark.parametrize("is_managed", [None, True])
@pytest.mark.parametrize("is_still_declared", [False, True])
def test_a_port_that_a_daemon_gives_up_stays_closed_until_the_end_of_the_play(
    is_managed: bool, is_still_declared: bool
) -> None:
    """Such as the receiver of a Tomcat without replication, or its multicast port. It listens until its restart."""
    before = declare_redis()
    after = declare_redis()
    for declared in (before, after):
        declared["openings"].append({"name": "ajp", "protocol": "tcp", "port": 8009, "from": ["a"]})
    before["needs"]["redis_cluster"]["firewall"]["member_ports"]["openings"] = ["ajp", "bus"]
    after["needs"]["redis_cluster"]["firewall"]["member_ports"]["openings"] = ["ajp"]
    if not is_still_declared:
        del after["openings"][0]
    states = make_states()
    run_role(states, **before, manage_firewall=is_managed)
    present = states["a"]["files"]
    changes = run_role(states, **after, manage_firewall=is_managed)["a"]["changes"]
    meanwhile = changes.get("firewall", {"files": present})["files"]
    assert list(read_closed({"files": meanwhile})) == ["ajp", "bus"]
    assert "no longer closes" not in str(changes.get("firewall"))
    assert list(read_closed(states["a"])) == ["ajp"]
    assert run_role(states, **after, manage_firewall=is_managed)["a"]["changes"] == {}
