# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each named rule has a configuration that breaks it. The defaults of the role break none."""

from __future__ import annotations

import itertools
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker import rules as corosync_rules
from module_utils.systems.pacemaker.cib import elements, fencing
from module_utils.systems.pacemaker.cib.existing import find_existing_objects
from module_utils.systems.pacemaker.cib.merge import Scope, merge_cib
from module_utils.systems.pacemaker.cib.rules import RULES, Setup, check_change, find_violations
from module_utils.systems.pacemaker.corosync.parser import parse_config
from module_utils.systems.pacemaker.validate import check_loopback_addresses
from pacemaker_simulator import Simulator
from pacemaker_variables import compose_variables, make_run, render_text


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
    config = Simulator(count, **variables).check().configs["db1"]
    live = elements.make_empty_cib() if live is None else live
    existing = find_existing_objects(live).with_members(list(config["node_names"].values()))
    desired = compose_variables(config["configuration"], {}, {}, existing)
    return Setup(merge_cib(live, desired, Scope(scope)).cib, parse_config(config["corosync_conf"]["text"]).keys)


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
    assert find_violations(setup) == []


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
        "watchdog-without-quorum",
        2,
        {
            "fence_devices": [{"name": "watchdog", "agent": "fence_watchdog"}],
            "properties": {"stonith-watchdog-timeout": 10},
        },
    ),
    ("quorum-ignored", 3, {"properties": {"no-quorum-policy": "ignore"}}),
    ("startup-fencing-disabled", 2, {"properties": {"startup-fencing": False}}),
    ("failed-stop-ignored", 2, make_vip(operations=[{"action": "stop", "on_fail": "ignore"}])),
    ("failed-stop-ignored", 2, {"operation_defaults": {"on-fail": "ignore"}}),
    ("start-before-fencing", 2, {"resources": [{**DISK, "meta": {"requires": "quorum"}}]}),
    ("start-before-fencing", 2, {"resource_defaults": {"requires": "nothing"}}),
    ("cloned-local-filesystem", 2, {"resources": [DISK], "clones": [{"name": "all", "resource": "data"}]}),
    ("address-used-twice", 2, make_vip(vip={"address": "192.0.2.100"})),
    ("address-used-twice", 2, make_vip(vip={"address": "10.0.1.2"})),
    ("unit-used-twice", 2, {"web_servers": [WEB, {**WEB, "name": "shop", "address": "192.0.2.101/24"}]}),
    ("maintenance-mode-on", 2, {"properties": {"maintenance-mode": True}}),
    ("resource-without-monitor", 2, make_vip(recommended_operations=False)),
    ("resource-without-monitor", 2, make_vip(operations=[{"action": "monitor", "enabled": False}])),
    ("address-without-link-monitor", 2, {"link_monitor_enabled": False}),
]


@pytest.mark.parametrize(("rule", "count", "variables"), VIOLATIONS)
def test_a_new_danger_is_refused_and_the_rest_is_a_warning(rule: str, count: int, variables: dict[str, Any]) -> None:
    setup = make_setup(count, **variables)
    assert [violation.rule for violation in find_violations(setup)] == [rule]
    errors, warnings = check_change(Setup(elements.make_empty_cib(), {}), setup)
    assert (len(errors), len(warnings)) == ((1, 0) if RULES[rule][1] else (0, 1))
    # a cluster that already breaks the rule can still be changed
    assert check_change(setup, setup) == ([], errors + warnings)


def test_a_third_node_makes_an_ignored_quorum_a_new_danger() -> None:
    before, after = (make_setup(count, properties={"no-quorum-policy": "ignore"}) for count in (2, 3))
    assert "quorum-ignored" in check_change(before, after)[0][0]


def test_consent_to_lose_data_leaves_warnings() -> None:
    setup = make_setup(3, without_fencing="I accept that data may be lost", properties={"no-quorum-policy": "ignore"})
    assert [violation.rule for violation in find_violations(setup)] == ["fencing-disabled", "quorum-ignored"]
    assert check_change(Setup(elements.make_empty_cib(), {}), setup)[0] == []


def test_a_device_that_an_operator_has_disabled_covers_no_node() -> None:
    setup = make_setup(fence_devices=BOARDS)
    setup.devices[1].append(elements.make_set("meta_attributes", "board2", {"target-role": "Stopped"}))
    assert [violation.rule for violation in find_violations(setup)] == ["node-without-fence-device"]


COROSYNC_WARNINGS: dict[str, dict[str, Any]] = {
    "two-nodes-without-tie-breaker": {"quorum": {"two_node": False}},
    "two-nodes-without-wait-for-all": {"quorum": {"wait_for_all": False}},
    "single-link": {"by_host": {f"node{number}": {"addresses": [f"10.0.0.{number}"]} for number in (1, 2)}},
    "quorum-device-on-member": {"qdevice": {"host": "10.0.0.12"}},
    "short-token": {"totem": {"token": 300}},
}


@pytest.mark.parametrize("rule", [*COROSYNC_WARNINGS, None])
def test_warnings_about_corosync(rule: str | None) -> None:
    config = parse_config(render_text(2, **COROSYNC_WARNINGS.get(rule or "", {})))
    broken_rules = [name for name, check in corosync_rules.WARNING_RULES.items() if list(check(config))]
    assert broken_rules == ([rule] if rule else [])


def test_every_rule_is_tested_and_documented(project: Path) -> None:
    assert set(RULES) == {rule for rule, *_rest in VIOLATIONS} | {"fencing-disabled", "node-without-fence-device"}
    assert set(corosync_rules.WARNING_RULES) == {*COROSYNC_WARNINGS, "unknown-option"}
    page = (project / "docs/systems/pacemaker-safety.md").read_text(encoding="utf-8")
    assert [rule for rule in (*RULES, *corosync_rules.WARNING_RULES) if f"`{rule}`" not in page] == []


@pytest.mark.parametrize(("address", "count"), [("localhost", 1), ("127.0.1.1", 1), ("10.0.0.1", 0)])
def test_a_name_that_gives_a_loopback_address_is_refused(address: str, count: int) -> None:
    file = {"path": "corosync.conf", "template": "own.j2", "text": render_text(2).replace("10.0.1.11", address)}
    assert len(list(check_loopback_addresses(file, parse_config(file["text"]).keys))) == count


def test_the_role_node_must_not_start_what_pacemaker_starts() -> None:
    run = make_run(web_servers=[WEB])
    run.hosts["node1"]["node_services"] = {"nginx.service": "started"}
    with pytest.raises(ValidationError, match=r"node_services\.nginx\.service: would start it on every node"):
        run.parse_params("node1")
