# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each named rule has a configuration that breaks it. The defaults of the role break none."""

from __future__ import annotations

import itertools
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element

import pytest
from checkup_world import judge_states, list_findings
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.facts import Facts, Member
from module_utils.catalogue.rule import Results, apply_rules
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.planning.assessment import collect_planned_facts
from module_utils.pipeline.planning.policy import judge_plan
from module_utils.pipeline.refusal import RefusalError
from module_utils.systems.pacemaker.change.validate import check_loopback_addresses
from module_utils.systems.pacemaker.config.cib import elements, fencing
from module_utils.systems.pacemaker.config.cib.existing import find_existing_objects
from module_utils.systems.pacemaker.config.cib.merge import Scope, merge_cib
from module_utils.systems.pacemaker.config.cib.setup import Setup
from module_utils.systems.pacemaker.config.corosync.parser import parse_config
from module_utils.systems.pacemaker.read.files import describe_cib
from module_utils.systems.pacemaker.rules.files import InCib
from module_utils.systems.pacemaker.system import PACEMAKER
from module_utils.systems.pacemaker.types import Files
from pacemaker_simulator import Simulator
from pacemaker_variables import compose_variables, make_bare_state, make_run, render_text
from pipeline_run import decide
from rule_examples import pacemaker as examples


def make_device(name: str, *nodes: str, **parameters: str) -> dict[str, Any]:
    return {"name": name, "agent": "fence_ipmilan", "nodes": list(nodes) or None, "parameters": parameters}


def make_vip(**options: Any) -> dict[str, Any]:
    return {"resources": [{"name": "vip", "vip": {"address": "192.0.2.9"}, **options}]}


BOARDS = [make_device("board1", "db1"), make_device("board2", "db2")]
WEB = {"name": "web", "address": "192.0.2.100/24", "unit": "nginx"}
DISK = {"name": "data", "filesystem": {"device": "/dev/vdb", "directory": "/srv", "type": "ext4"}}


def make_setup(count: int = 2, live: Element | None = None, scope: str = "additive", **variables: Any) -> Setup:
    """Return the cluster that the role builds, with its defaults."""
    variables = {"fence_devices": [make_device("power")], "web_servers": [WEB], **variables}
    config = Simulator(count, **variables).check().nodes["db1"].config
    live = elements.make_empty_cib() if live is None else live
    existing = find_existing_objects(live).with_members(list(config["node_names"].values()))
    desired = compose_variables(config["configuration"], {}, {}, existing)
    return Setup(merge_cib(live, desired, Scope(scope)).cib, parse_config(config["corosync_conf"]["text"]).keys)


def apply_to(setup: Setup) -> Results:
    """Return what the rules say of a CIB."""
    files = Files(parse_config(""), str, describe_cib(setup))
    facts = Facts("pacemaker", ["files"], [Member(files, host="db1")])
    return apply_rules([rule for rule in PACEMAKER.rules if isinstance(rule.check, InCib)], facts)


def list_rules(setup: Setup) -> list[str]:
    return [finding.rule for finding in apply_to(setup).findings]


def list_refused(before: Setup, after: Setup) -> list[str]:
    return [finding.rule for finding in judge_plan(apply_to(after), apply_to(before), [], Acceptance()).errors]


NO_CLUSTER = Setup(elements.make_empty_cib(), {})


def list_delays(setup: Setup) -> dict[tuple[str, str], float]:
    delays = {
        (elements.get_id(device), node): fencing.read_delay_ms(device, node)
        for device, node in itertools.product(setup.devices, setup.members)
    }
    return {key: delay for key, delay in delays.items() if delay}


LEVELS = [{"node": "db1", "level": 2, "devices": ["power"]}, {"node": "db1", "level": 1, "devices": ["board1"]}]


@pytest.mark.parametrize(
    ("count", "variables", "expected"),
    [
        (2, {"fence_devices": BOARDS}, {("board1", "db1"): 10000}),
        (2, {"fence_delay": 4}, {("power", "db1"): 4000}),
        (2, {"members": ["db2", "db1"]}, {("power", "db1"): 10000}),
        (2, {"fence_devices": [*BOARDS, make_device("power")], "fence_levels": LEVELS}, {("board1", "db1"): 10000}),
        (2, {"fence_devices": [BOARDS[0], make_device("board2", "db2", pcmk_delay_max="5s")]}, {}),
        (2, {"fence_devices": [make_device("power", pcmk_delay_base="db2:3s")]}, {("power", "db2"): 3000}),
        (2, {"properties": {"priority-fencing-delay": "15s"}, "resource_defaults": {"priority": 1}}, {}),
        (2, {"qdevice": {"host": "10.9.9.9", "algorithm": "ffsplit", "tls": "off"}}, {}),
        (2, {"quorum": {"auto_tie_breaker": True}}, {}),
        (3, {}, {}),
        (1, {}, {}),
    ],
)
def test_exactly_one_node_survives_a_split(count: int, variables: dict[str, Any], expected: object) -> None:
    setup = make_setup(count, **variables)
    assert list_delays(setup) == expected
    assert list_rules(setup) == []


def test_the_default_delay_is_added_and_removed_without_drift() -> None:
    without_delay = make_setup(fence_delay=0).cib
    with_delay = make_setup(2, without_delay, "refuse_on_drift")
    assert list_delays(with_delay)
    assert not list_delays(make_setup(3, with_delay.cib, "refuse_on_drift"))


def test_the_delay_of_an_undeclared_device_counts() -> None:
    live = make_setup(fence_devices=[make_device("by-hand", "db2", pcmk_delay_base="10s"), BOARDS[0]]).cib
    assert ("board1", "db1") not in list_delays(make_setup(2, live, fence_devices=BOARDS[:1]))


#: rule -> the number of nodes, and variables that break it
VIOLATIONS: list[tuple[str, int, dict[str, Any]]] = [
    ("fence-race", 2, {"fence_delay": 0}),
    ("fence-race", 2, {"fence_devices": [make_device("power", pcmk_delay_base="5s")]}),
    ("fence-race", 2, {"properties": {"priority-fencing-delay": "15s"}}),
    (
        "unsafe-fencing",
        2,
        {
            "fence_devices": [{"name": "watchdog", "agent": "fence_watchdog"}],
            "properties": {"stonith-watchdog-timeout": 10},
        },
    ),
    ("quorum-ignored", 3, {"properties": {"no-quorum-policy": "ignore"}}),
    ("unsafe-fencing", 2, {"properties": {"startup-fencing": False}}),
    ("unsafe-fencing", 2, make_vip(operations=[{"action": "stop", "on_fail": "ignore"}])),
    ("unsafe-fencing", 2, {"operation_defaults": {"on-fail": "ignore"}}),
    ("unsafe-fencing", 2, {"resources": [{**DISK, "meta": {"requires": "quorum"}}]}),
    ("unsafe-fencing", 2, {"resource_defaults": {"requires": "nothing"}}),
    ("resource-conflict", 2, {"resources": [DISK], "clones": [{"name": "all", "resource": "data"}]}),
    ("resource-conflict", 2, make_vip(vip={"address": "192.0.2.100"})),
    ("resource-conflict", 2, make_vip(vip={"address": "10.0.1.2"})),
    ("resource-conflict", 2, {"web_servers": [WEB, {**WEB, "name": "shop", "address": "192.0.2.101/24"}]}),
    ("fence-wrong-plug", 2, {"fence_devices": [make_device("board", "db1", "db2", ip="192.0.2.1")]}),
    ("resource-without-monitor", 2, make_vip(recommended_operations=False)),
    ("resource-without-monitor", 2, make_vip(operations=[{"action": "monitor", "enabled": False}])),
    ("address-without-link-monitor", 2, {"link_monitor_enabled": False}),
]


@pytest.mark.parametrize(("rule", "count", "variables"), VIOLATIONS)
def test_a_new_danger_is_refused_and_the_rest_is_a_warning(rule: str, count: int, variables: dict[str, Any]) -> None:
    setup = make_setup(count, **variables)
    assert list_rules(setup) == [rule]
    is_warning = rule in ("fence-race", "address-without-link-monitor")
    assert list_refused(NO_CLUSTER, setup) == ([] if is_warning else [rule])
    # a cluster that already breaks the rule can still be changed
    assert list_refused(setup, setup) == []


def test_a_third_node_makes_an_ignored_quorum_a_new_danger() -> None:
    before, after = (make_setup(count, properties={"no-quorum-policy": "ignore"}) for count in (2, 3))
    assert list_refused(before, after) == ["quorum-ignored"]


def test_doing_without_fencing_accepts_no_other_danger() -> None:
    setup = make_setup(3, without_fencing=examples.WITHOUT_FENCING, properties={"no-quorum-policy": "ignore"})
    assert list_rules(setup) == ["fencing-off", "quorum-ignored"]
    assert list_refused(NO_CLUSTER, setup) == ["quorum-ignored"]


@pytest.mark.parametrize(
    ("variables", "levels"),
    [
        ({"resources": [DISK]}, {"single-link": "medium"}),
        ({"without_fencing": examples.WITHOUT_FENCING}, {"fencing-off": "medium", "single-link": "medium"}),
        (
            {"without_fencing": examples.WITHOUT_FENCING, "resources": [DISK]},
            {"fencing-off": "high", "single-link": "high"},
        ),
    ],
)
def test_a_declared_limit_is_high_only_with_storage(variables: Any, levels: dict[str, str], tmp_path: Path) -> None:
    cluster = examples.build_cluster(tmp_path, by_host=examples.ONE_LINK, **variables)
    assert {finding.rule: finding.level for finding in judge_states(PACEMAKER, cluster.states).findings} == levels


def test_a_first_run_refuses_a_wrong_plug(tmp_path: Path) -> None:
    cluster = examples.EXAMPLES["fence-wrong-plug"](tmp_path).cluster
    bare = {host: {**make_bare_state(), "interfaces": state["interfaces"]} for host, state in cluster.states.items()}
    with pytest.raises(RefusalError) as refusal:
        decide(PACEMAKER, cluster.add_results(state=bare))
    assert [finding.name for finding in refusal.value.findings] == ["fence-wrong-plug:node2"]


def test_boards_behind_one_address_differ_by_their_ports() -> None:
    boards = [make_device(f"board{number}", f"db{number}", ip="192.0.2.1", ipport=f"623{number}") for number in (1, 2)]
    assert list_rules(make_setup(fence_devices=boards)) == []


def test_a_device_that_an_operator_has_disabled_covers_no_node() -> None:
    setup = make_setup(fence_devices=BOARDS)
    setup.devices[1].append(elements.make_set("meta_attributes", "board2", {"target-role": "Stopped"}))
    assert list_rules(setup) == ["node-without-fence-device"]


COROSYNC_WARNINGS: dict[str, dict[str, Any]] = {
    "two-node-quorum:two_node": {"quorum": {"two_node": False}},
    "two-node-quorum:wait_for_all": {"quorum": {"wait_for_all": False}},
    "single-link": {"by_host": examples.ONE_LINK},
    "quorum-device-on-member:node2": {"qdevice": {"host": "10.0.0.12"}},
    "short-token": {"totem": {"token": 300}},
}


@pytest.mark.parametrize("rule", [*COROSYNC_WARNINGS, None])
def test_warnings_about_corosync(rule: str | None, tmp_path: Path) -> None:
    cluster = examples.build_cluster(tmp_path, **COROSYNC_WARNINGS.get(rule or "", {}))
    findings = list_findings(PACEMAKER.rules, collect_planned_facts(PACEMAKER, cluster))
    assert {finding.name for finding in findings} == ({rule} if rule else set())


@pytest.mark.parametrize(("address", "count"), [("localhost", 1), ("127.0.1.1", 1), ("10.0.0.1", 0)])
def test_a_name_that_gives_a_loopback_address_is_refused(address: str, count: int) -> None:
    file = {"path": "corosync.conf", "template": "own.j2", "text": render_text(2).replace("10.0.1.11", address)}
    assert len(list(check_loopback_addresses(file, parse_config(file["text"]).keys))) == count


def test_the_role_node_must_not_start_what_pacemaker_starts() -> None:
    run = make_run(web_servers=[WEB])
    run.hosts["node1"]["node_services"] = {"nginx.service": "started"}
    with pytest.raises(ValidationError, match=r"node_services\.nginx\.service: would start it on every node"):
        run.parse_params("node1")
