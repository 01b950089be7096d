# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health check compares the real state of a node with Pacemaker's status, and names causes."""

from __future__ import annotations

from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element

import pytest
from ansible_collections.steadfast.ha.plugins.plugin_utils.drill.health import _assess_states
from ansible_collections.steadfast.ha.plugins.plugin_utils.systems import SYSTEMS
from checkup_world import judge_states
from module_utils.catalogue.acceptance import Acceptance
from module_utils.drill.profile import Effect
from module_utils.pipeline.operations.drill import DrillQuery
from module_utils.pipeline.types import StateQuery
from module_utils.systems.pacemaker.config.cib.elements import list_primitives
from module_utils.systems.pacemaker.config.nodes import list_awaited_nodes
from module_utils.systems.pacemaker.read import local
from module_utils.systems.pacemaker.read.cluster import describe_cluster
from module_utils.systems.pacemaker.rules.gate import check_node
from module_utils.systems.pacemaker.rules.node import KINDS
from module_utils.systems.pacemaker.rules.status import advise_start, find_fail_counts
from module_utils.systems.pacemaker.system import PACEMAKER
from module_utils.systems.pacemaker.verbs.drill import describe_drill
from pacemaker_simulator import Simulator, judge
from rule_examples.pacemaker import build_cluster

UNIT = {"LoadState": "loaded", "ActiveState": "inactive", "UnitFileState": "disabled"}
VARIABLES = {
    "without_fencing": "I accept that data may be lost",
    "web_servers": [{"name": "web", "address": "192.0.2.100/24", "unit": "nginx"}],
    "resources": [{"name": "data", "filesystem": {"device": "/dev/vdb", "directory": "/srv/", "type": "ext4"}}],
}
FLAGS = {**dict.fromkeys(("failed", "blocked", "orphaned", "cloned"), False), "roles": {}}
EXPECTED = {"web-vip": "192.0.2.100", "web-server": ""}


@pytest.fixture
def check_host(new_cib: Element, builder: Any, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a function that checks the health of a node in a pair in which db1 runs everything."""
    monkeypatch.setattr(local.os.path, "exists", lambda _path: True)
    primitives = list_primitives(builder.merge(VARIABLES, new_cib, secrets={}).cib.findall("configuration/resources/*"))

    def run(host: str, facts: dict[str, Any], **options: Any) -> dict[str, Any]:
        cluster = Simulator(2)
        state = cluster.read_state(cluster.machines[host == "db2"])
        addresses = ["192.0.2.1"]
        if facts.get("has_vip", host == "db1"):
            addresses.append("192.0.2.100")
        link = {"ifname": "eth0", "flags": facts.get("flags", ["LOWER_UP"])}
        link["addr_info"] = [{"local": address, "prefixlen": 24} for address in addresses]
        unit = {**UNIT, "ActiveState": "active" if host == "db1" else "inactive", **facts.get("unit", {})}
        mounts = local.parse_boot_mounts(facts.get("fstab", ""))
        for primitive in primitives:
            status = {"agent": primitive.agent, "nodes": ["db1"], "active": True, "managed": True, "target_role": ""}
            state["resources"][primitive.name] = {**FLAGS, **status, "parent": "", **facts.get("status", {})}
            state["local"][primitive.name] = local.describe_resource(
                primitive,
                unit if primitive.unit else {},
                [link],
                mounts,
                facts.get("triggers", []) if primitive.unit else [],
            )
        state["nodes"]["db2"].update(facts.get("db2", {}))
        state["corosync"].update(facts.get("corosync", {}))
        state["cib"].update(facts.get("cib", {}))
        state["expectation"].update({"expected_resources": EXPECTED, **options})
        return check_node({**state, **facts.get("state", {})})

    return run


@pytest.mark.parametrize(
    ("host", "facts", "message"),
    [
        ("db1", {"flags": []}, "eth0 has no carrier, so clients cannot reach web-vip"),
        ("db2", {"flags": []}, "eth0 has no carrier, so this node cannot take over web-vip"),
        ("db2", {"unit": {"UnitFileState": "enabled"}}, "Run: systemctl disable nginx.service"),
        ("db2", {"unit": {"ActiveState": "active"}}, "nginx.service is active on this node, but Pacemaker runs"),
        ("db1", {"unit": {"ActiveState": "failed"}}, "nginx.service is not active"),
        ("db2", {"triggers": ["nginx.socket"]}, "Run: systemctl disable --now nginx.socket"),
        ("db2", {"has_vip": True}, "192.0.2.100 is active on this node"),
        ("db1", {"has_vip": False}, "192.0.2.100 is not active"),
        ("db2", {"unit": {"LoadState": "not-found"}}, "cannot start web-server: the unit nginx.service is not"),
        ("db2", {"unit": {"LoadState": "masked"}}, "is masked"),
        ("db2", {"fstab": "/dev/vdb /srv ext4 defaults 0 0"}, "/etc/fstab mounts /srv at boot"),
        ("db2", {"fstab": "/dev/vdb /srv ext4 noauto,x-systemd.automount"}, "/etc/fstab mounts /srv at boot"),
        ("db2", {"cib": {"stops_all": True}}, "stop-all-resources is on"),
    ],
)
def test_each_difference_between_node_and_pacemaker_gives_one_problem(
    host: str, facts: dict[str, Any], message: str, check_host: Any
) -> None:
    assert check_host(host, {})["problems"] == []
    (problem,) = check_host(host, facts)["problems"]
    assert message in problem


@pytest.mark.parametrize(
    "facts",
    [
        {"fstab": "# /dev/vdb /srv ext4 defaults\n/dev/vdb /srv ext4 noauto\n/dev/vda / ext4"},
        {"unit": {"ActiveState": "active"}, "status": {"managed": False}},
        {"flags": [], "state": {"bans": [{"id": "no", "resource": "web", "node": "db2", "promoted_only": False}]}},
    ],
)
def test_an_intended_state_of_a_node_is_no_problem(facts: dict[str, Any], check_host: Any) -> None:
    assert check_host("db2", facts)["problems"] == []


def test_a_declared_resource_has_to_run(check_host: Any) -> None:
    assert "does not have it" in check_host("db2", {}, expected_resources={"shop-vip": ""})["problems"][0]
    assert (
        "but 192.0.2.7 is declared" in check_host("db2", {}, expected_resources={"web-vip": "192.0.2.7"})["problems"][0]
    )
    stopped_facts = {"status": {"active": False, "nodes": [], "target_role": "Stopped"}}
    assert "an operator has stopped it" in check_host("db2", stopped_facts)["problems"][0]
    assert "web-vip is stopped" in str(judge({"db2": check_host("db2", stopped_facts)})[1])
    cluster = Simulator(1, web_servers=[{**VARIABLES["web_servers"][0], "meta": {"target-role": "Stopped"}}])
    assert cluster.check().nodes["db1"].params["expected_resources"] == {}


def test_the_unit_of_an_init_script_does_not_show_whether_it_runs() -> None:
    def is_active(kind: str, **unit: str) -> Any:
        (primitive,) = list_primitives([Element("primitive", {"id": "a", "class": kind, "type": "app"})])
        return local.describe_resource(primitive, {**UNIT, **unit}, [], [])["is_active"]

    assert is_active("service", UnitFileState="generated") is None
    assert is_active("service", UnitFileState="generated", ActiveState="active") is True
    assert is_active("service") is is_active("systemd", UnitFileState="generated") is False


@pytest.mark.parametrize(("node", "count"), [("db1", 0), ("db2", 1)])
def test_one_failure_gives_one_finding(node: str, count: int) -> None:
    state: Any = {"failures": [{"resource": "web", "node": node}], "cib": {"fail_counts": [("web", "db1", "1")]}}
    assert len(list(find_fail_counts(state))) == count


def test_an_address_that_a_crash_has_left_is_named(check_host: Any) -> None:
    assert "still has 192.0.2.100" in check_host("db1", {"state": {"running": False}})["problems"][1]


@pytest.mark.parametrize(
    ("facts", "message"),
    [
        ({"db2": {"standby": True}}, "member-drained:db2"),
        ({"db2": {"maintenance": True}}, "db2 is in maintenance"),
        ({"status": {"managed": False}}, "is unmanaged"),
        ({"cib": {"paused_monitors": ["web-vip"]}}, "a monitor of web-vip is disabled"),
    ],
)
def test_redundancy_that_was_given_up_is_a_warning(facts: dict[str, Any], message: str, check_host: Any) -> None:
    errors, warnings = judge({host: check_host(host, facts) for host in ("db1", "db2")})
    assert errors == []
    assert message in warnings[0]


def test_one_node_is_a_warning(tmp_path: Path) -> None:
    states = build_cluster(tmp_path, count=1, fence_devices=[{"name": "power", "agent": "fence_apc"}]).states
    assert "one node" in states["node1"]["lost_redundancy"][0]
    assert [finding.rule for finding in judge_states(PACEMAKER, states).warnings] == ["one-machine"]


@pytest.mark.parametrize(
    ("facts", "kind"),
    [
        ({"state": {"maintenance_mode": True}}, "maintenance"),
        ({"cib": {"has_probes": False}}, "probes"),
        ({"unit": {"LoadState": "masked"}}, "takeover"),
        ({"unit": {"UnitFileState": "enabled"}}, "takeover"),
        ({"corosync": {"links_down": [[1, 1]]}}, "corosync"),
    ],
)
def test_what_a_caller_tolerates_stops_neither_the_gate_nor_the_run(facts: Any, kind: str, check_host: Any) -> None:
    for tolerates in ([kind], [other for other in KINDS if other != kind]):
        state = check_host("db2", facts, tolerates=tolerates)
        errors, warnings = judge({"db2": state})
        is_tolerated = kind in tolerates
        assert [bool(state["problems"]), bool(errors)] == [not is_tolerated] * 2
        assert [bool(state["notes"]), bool(warnings)] == [is_tolerated] * 2


def test_a_drill_uses_the_paths_and_units_of_the_inventory(check_host: Any) -> None:
    variables = {"pacemaker_config_dir": "/opt/corosync", "pacemaker_services": {"pacemaker": "crm.service"}}
    layout = PACEMAKER.build_state_arguments(StateQuery(None, lambda _host, name: variables.get(name), "db1", []))[
        "layout"
    ]
    assert layout["config_dir"] == "/opt/corosync"
    offer = {"name": "web-vip", "addresses": ["192.0.2.100"], "has_services": True, "listeners": {}}
    state = check_host("db1", {"state": {"offers": [offer], "layout": layout, "missing_daemons": ["pacemaker-attrd"]}})
    profile = describe_drill(DrillQuery({"db1": state}, {"db1": []}, "", None, lambda _host, _name: None))
    assert (profile.units, profile.other_units) == ({"db1": "crm.service"}, ["corosync.service"])
    assert state["problems"][0].endswith("KILL crm.service")


def test_wait_for_all_is_named_in_place_of_its_symptoms(check_host: Any) -> None:
    lone_node_facts = {
        "state": {"quorate": False},
        "db2": {"online": False, "unclean": True},
        "status": {"active": False, "nodes": []},
    }
    (problem,) = check_host("db1", {**lone_node_facts, "corosync": {"waits_for_all": True}}, absent=["db2"])["problems"]
    assert "wait_for_all" in problem
    assert "'stonith_admin --confirm db2; corosync-cmapctl -s quorum.cancel_wait_for_all u8 1'" in problem
    assert "no quorum without db2" in check_host("db1", lone_node_facts, absent=["db2"])["problems"][0]


def test_wait_for_all_is_not_the_cause_in_a_minority() -> None:
    overrides = {"quorate": False, "corosync/waits_for_all": True, "nodes/db3/online": False}
    assert list_awaited_nodes(Simulator().check(overrides).states["db1"]) == ["db3"]
    assert list_awaited_nodes(Simulator().check({**overrides, "nodes/db2/online": False}).states["db1"]) == []


def test_an_address_offers_the_services_of_its_group_and_of_its_colocations(new_cib: Element, builder: Any) -> None:
    others = [{"name": name, "service": {"unit": name}} for name in ("near", "far", "free")]
    variables = {
        **VARIABLES,
        "resources": [*VARIABLES["resources"], *others],
        "colocations": [{"resource": "near", "with": "web-vip"}, {"resource": "far", "with": "web", "score": -5}],
    }
    cib = builder.merge(variables, new_cib, secrets={}).cib
    sockets = [
        {"protocol": "tcp", "address": "*", "port": port, "owners": [name], "pids": [1], "uid": 0}
        for port, name in enumerate(("nginx", "near", "far", "free"))
    ]
    (offer,) = local.list_offers(cib, ["web-vip"], sockets)
    assert (offer["addresses"], sorted(offer["listeners"])) == (["192.0.2.100"], ["near", "nginx"])


def test_a_banned_node_is_not_ready_to_take_over(check_host: Any) -> None:
    ban = {"id": "ban", "resource": "web", "node": "db2", "promoted_only": False}
    state = check_host("db1", {"status": {"parent": "web"}, "state": {"bans": [ban]}})
    assert describe_cluster({"db1": state}).endswith("web-server. Constraints keep these resources off db2.")


def test_no_node_is_ready_to_take_over_if_nothing_runs(check_host: Any) -> None:
    state = check_host("db1", {"status": {"nodes": [], "active": False, "target_role": "Stopped"}})
    assert describe_cluster({"db1": state}) == "No resource runs. Online: db1, db2."
    assert "'crm_resource --resource web-server --meta" in advise_start(state, "web-server")


@pytest.mark.parametrize("has_watchdog", [False, True])
def test_a_node_without_its_daemons_serves_until_it_is_fenced(has_watchdog: bool, check_host: Any) -> None:
    offer = {"name": "web-vip", "addresses": ["192.0.2.100"], "has_services": True, "listeners": {}}
    fencing = {"enabled": True, "devices": []}
    state = check_host("db1", {"cib": {"has_watchdog": has_watchdog}, "state": {"offers": [offer], "fencing": fencing}})
    profile = describe_drill(DrillQuery({"db1": state}, {"db1": []}, "", None, lambda _host, _name: None))
    crash, silence = (profile.bounds["db1"][effect] for effect in (Effect.CRASH, Effect.SILENCE))
    assert (crash.delay_ms + crash.outage_ms, crash.delay_ms == 0) == (silence.outage_ms, has_watchdog)
    assert profile.managed_units == {"nginx.service": "192.0.2.100"}


@pytest.mark.parametrize(
    ("agent", "effects"), [("pgsqlms", {Effect.SILENCE}), ("pgsql", {Effect.SILENCE, Effect.STOP}), ("galera", set())]
)
def test_the_drill_of_a_database(agent: str, effects: set[Effect], check_host: Any) -> None:
    offer = {"name": "web-vip", "addresses": ["192.0.2.100"], "has_services": True, "listeners": {}}
    status = {"agent": f"ocf:heartbeat:{agent}", "roles": {"db1": "Promoted"}}
    state = check_host("db1", {"status": status, "state": {"offers": [offer]}})
    profile = describe_drill(DrillQuery({"db1": state}, {"db1": []}, "", None, lambda _host, _name: None))
    assert profile.rebuilds["db1"].keys() & {Effect.SILENCE, Effect.STOP} == effects
    assert list(profile.untested["ping"]) == ["lost_writes"]


def test_a_drill_compares_corosync_conf() -> None:
    cluster = Simulator(2)
    states = cluster.check().states
    for keys in (states["db2"]["corosync"]["loaded"], states["db2"]["corosync"]["file"]["keys"]):
        keys["totem.token"] = "9999"
    query = DrillQuery(states, {}, "", None, lambda _host, _name: None)
    (problem,) = _assess_states(SYSTEMS["pacemaker"], query, Acceptance(), is_whole=True).cluster_problems
    assert "totem.token differs" in problem
    accepted = Acceptance(["members-differ:totem.token"])
    assert not _assess_states(SYSTEMS["pacemaker"], query, accepted, is_whole=True).cluster_problems
