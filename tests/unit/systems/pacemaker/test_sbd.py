# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""SBD from the variables to the plan. Nothing here starts sbd, or opens a watchdog."""

from __future__ import annotations

import itertools
import struct
import uuid
from typing import Any, Optional
from xml.etree.ElementTree import Element

import pytest
from module_utils.host.process import HostError
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.change import sbd_disks, sbd_plan, sbd_validate
from module_utils.systems.pacemaker.change.sbd_plan import check_disk
from module_utils.systems.pacemaker.config.cib.existing import read_properties
from module_utils.systems.pacemaker.config.daemons import parse_environment
from module_utils.systems.pacemaker.config.sbd import fencing
from module_utils.systems.pacemaker.read import sbd_devices
from pacemaker_simulator import Machine, Simulator
from pacemaker_variables import NOTHING_PENDING, make_run
from pipeline_run import collect_arguments, collect_configs
from role_tasks import list_tasks

HEADER = {"uuid": "u", "watchdog_timeout": 5, "message_timeout": 10, "nodes": []}
DISK = {"sbd_devices": ["/dev/a"]}
POWER = {"name": "power", "agent": "fence_ipmilan", "parameters": {"ip": "192.0.2.10"}}
NO_SBD = {"sbd_enabled": False, "fence_devices": [POWER]}


def render(count: int = 3, **variables: Any) -> Any:
    return make_run(count, **{"sbd_enabled": True, **variables}).render().nodes["node1"].config


def make_disk(header: Optional[dict[str, Any]] = None, **fields: Any) -> Any:
    disk = {"path": "/dev/a", "serial": "s", "obstacle": "", "is_configured": False}
    return {**disk, "header": None if header is None else {**HEADER, **header}, **fields}


def test_hosts_with_other_watchdogs_have_the_same_fence_device() -> None:
    by_host = {"node2": {"sbd_watchdog": "/dev/watchdog1"}}
    options = {"SBD_DELAY_START": 101, "SBD_STARTMODE": "clean", "SBD_OPTS": "-v"}
    first, second = collect_configs(
        make_run(2, by_host, sbd_enabled=True, sbd_options=options, **DISK).render()
    ).values()
    assert first["configuration"] == second["configuration"]
    settings = parse_environment(second["sbd"]["file"]["text"])
    assert (settings["SBD_DEVICE"], settings["SBD_OPTS"]) == ("/dev/a", "-n node2 -v")
    assert second["sbd"]["watchdog"] == "/dev/watchdog1"
    assert second["configuration"]["fence_devices"][-1]["parameters"]["devices"] == "/dev/a"
    assert "TimeoutStartSec=191" in second["sbd"]["drop_in"]["text"]


def test_hosts_with_other_paths_need_their_own_fence_device() -> None:
    by_host = {"node2": {"sbd_devices": ["/dev/b"]}}
    cluster = make_run(2, by_host, sbd_enabled=True, **DISK).render()
    with pytest.raises(ValidationError, match="node2 has /dev/b, but node1 has /dev/a"):
        sbd_plan.plan_sbd(cluster, "node1")
    devices = [{"name": "disk", "agent": "fence_sbd"}]
    cluster = make_run(2, by_host, sbd_enabled=True, fence_devices=devices, **DISK).render()
    assert list(sbd_plan._check_paths(cluster, "node1")) == []


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"count": 2}, "two nodes with the watchdog alone"),
        ({"count": 2, "qdevice": {"host": "192.0.2.9"}}, "SBD_WATCHDOG_TIMEOUT: 35"),
        ({"sbd_options": {"SBD_WATCHDOG_TIMOUT": 9}}, "SBD_WATCHDOG_TIMEOUT"),
        ({"sbd_options": {"SBD_WATCHDOG_TIMEOUT": 0}}, "a number of seconds"),
        ({"sbd_options": {"SBD_DEVICE": "/dev/a"}}, "its own variable"),
        ({"sbd_options": {"SBD_OPTS": "-d /dev/a"}}, "cannot check it"),
        ({"sbd_devices": ["/dev/a", "/dev/b", "/dev/c", "/dev/d"]}, "up to three"),
        ({"without_fencing": "I accept that data may be lost"}, "SBD is fencing"),
    ],
)
def test_settings_that_would_not_fence_are_refused(variables: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        render(**variables)


def test_two_nodes_may_have_a_tie_breaker_in_place_of_a_disk() -> None:
    config = render(2, quorum={"auto_tie_breaker": True})
    assert config["configuration"]["properties"] == {"stonith-watchdog-timeout": "10s"}


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"properties": {"stonith-watchdog-timeout": 9}}, "at least 10s"),
        ({"properties": {"stonith-watchdog-timeout": 0}}, "fences no node"),
        ({"fence_devices": [{"name": "disk", "agent": "fence_sbd"}]}, "needs SBD with a disk"),
        ({**NO_SBD, "properties": {"stonith-watchdog-timeout": 10}}, "switches off"),
        (
            {**DISK, "fence_devices": [{"name": "a", "agent": "fence_sbd"}], "properties": {"stonith-timeout": 11}},
            "at least 12s",
        ),
    ],
)
def test_a_cib_that_does_not_fit_is_refused(variables: Any, message: str, builder: Any, new_cib: Element) -> None:
    config = render(**variables)
    (error,) = fencing.check_cib(builder.merge(config["configuration"], new_cib, secrets={}).cib, config["sbd"])
    assert message in error


def test_no_change_leaves_fencing_in_the_cib_that_the_new_sbd_does_not_give(builder: Any, new_cib: Element) -> None:
    kinds = [NO_SBD, {}, {"sbd_options": {"SBD_WATCHDOG_TIMEOUT": 30}}, DISK, {"sbd_devices": ["/dev/a", "/dev/b"]}]
    configs = [render(**variables) for variables in kinds]

    def describe(cib: Element) -> set[str]:
        pairs = [pair.attrib["value"] for pair in cib.findall(".//nvpair[@name='devices']")]
        devices = [device.attrib["id"] for device in fencing.find_devices(cib, "fence_watchdog")]
        return {*pairs, *devices, read_properties(cib).get("stonith-watchdog-timeout", "")} - {""}

    for old, new in itertools.product(configs, repeat=2):
        live = builder.merge(old["configuration"], new_cib, secrets={}).cib
        wanted = builder.merge(new["configuration"], new_cib, secrets={}).cib
        withdrawn = fencing.withdraw(live, new["configuration"], new["sbd"])
        assert describe(live) <= describe(wanted)
        assert not (withdrawn and old is new)
        merged = builder.merge(new["configuration"], live, secrets={}).cib
        assert describe(merged) == describe(wanted)
        assert list(fencing.check_cib(merged, new["sbd"])) == []


HEADERS = [None, {}, {"nodes": ["db1"]}, {"nodes": ["other"]}, {"uuid": "v"}, {"watchdog_timeout": 9}]
VIEWS = [
    make_disk(header, serial=serial, obstacle=obstacle, is_configured=is_configured)
    for header, serial, obstacle, is_configured in itertools.product(
        [*HEADERS, {"watchdog_timeout": 9, "nodes": ["other"]}], ["", "s", "t"], ["", "has ext4"], [False, True]
    )
]


def test_only_a_blank_shared_disk_or_our_own_is_ever_written() -> None:
    written = 0
    for first, second in itertools.product(VIEWS, repeat=2):
        findings = list(check_disk({"db1": first, "db2": second}, ["db1", "db2"], 5))
        header = first["header"]
        if any(finding.refusal == "always" for finding in findings):
            continue
        assert (header or {}).get("uuid") == (second["header"] or {}).get("uuid")
        assert not header or "other" not in header["nodes"]
        if header is None or header["watchdog_timeout"] != 5:
            written += 1
            assert first["obstacle"] == second["obstacle"] == ""
            assert first["is_configured"] or second["is_configured"] if header else first["serial"] == second["serial"]
            assert header or first["serial"]
    assert written


@pytest.mark.parametrize(
    ("first", "second", "rules"),
    [
        (make_disk({}, serial=""), make_disk({}, serial=""), []),
        (make_disk({"nodes": ["db1", "gone"]}, is_configured=True), make_disk({"nodes": ["db1", "gone"]}), []),
        (make_disk({"nodes": ["db1"]}), make_disk({"nodes": ["db1"]}), ["sbd-disk-unproven"]),
        (make_disk({}, is_configured=True), make_disk({}, serial="copy"), ["sbd-disk-unproven"]),
    ],
    ids=["made by hand", "a new member", "used before", "cloned"],
)
def test_a_disk_with_a_header_is_used_unless_it_is_doubtful(first: Any, second: Any, rules: list[str]) -> None:
    assert [finding.rule for finding in check_disk({"db1": first, "db2": second}, ["db1", "db2"], 5)] == rules


def test_the_header_and_the_slots_are_read() -> None:
    identifier = uuid.uuid4()
    header = b"SBD_SBD_\x02\xff\0\0" + struct.pack("!5I", 512, 5, 2, 1, 10) + b"\x01" + identifier.bytes
    data = b"".join(sector.ljust(512, b"\0") for sector in (header, b"\x01db1", b"\x02db2", b"\0gone"))
    assert sbd_devices.parse_header(data) == {**HEADER, "uuid": str(identifier), "nodes": ["db1"]}


def test_one_byte_makes_a_disk_not_blank() -> None:
    blank = bytes(511 * 512)
    assert [sbd_devices.describe_content(data, 512) for data in (blank, blank + b"x", blank[1:])] == [
        "",
        "has unknown data",
        "is too small",
    ]


def test_a_disk_that_has_changed_since_the_plan_is_not_written(monkeypatch: pytest.MonkeyPatch) -> None:
    disks = {"/dev/a": make_disk(), "/dev/b": make_disk(obstacle="has ext4")}
    monkeypatch.setattr(sbd_disks, "read_disk", lambda _run, path: disks[path])
    with pytest.raises(HostError, match="/dev/b has changed"):
        sbd_disks.write_headers(lambda command: pytest.fail(str(command)), dict.fromkeys(disks, ""), 5)


def test_a_device_that_resets_nothing_is_no_watchdog() -> None:
    assert "is not a watchdog" in sbd_devices.check_watchdog("/dev/null")


def test_an_sbd_of_somebody_else_is_left_alone() -> None:
    config = render(**NO_SBD)
    config["sbd_state"].update(is_running=True, is_enabled=True)
    validation: Any = {"sbd": sbd_validate.make_no_change(), "diffs": [], "errors": []}
    sbd_validate.validate_sbd(lambda command: pytest.fail(str(command)), config, validation)
    assert validation == {"sbd": sbd_validate.make_no_change(), "diffs": [], "errors": []}


def plan(simulator: Simulator, changes: dict[str, dict[str, Any]], **variables: Any) -> Any:
    simulator.variables.update(sbd_enabled=True, **variables)
    cluster = simulator.check()
    validations = {
        host: {**NOTHING_PENDING, "sbd": {**sbd_validate.make_no_change(), **changes.get(host, {})}}
        for host in cluster.nodes
    }
    return simulator._plan(cluster.add_results(validation=validations))


SWITCH_ON = {"reasons": ["sbd does not run"], "files_differ": True}


def test_a_change_restarts_the_cluster_between_the_two_changes_of_the_cib() -> None:
    change = {**SWITCH_ON, "disks": [make_disk()]}
    changes = {"db1": {**change, "withdrawn_ids": ["watchdog"]}, "db2": change, "db3": change}
    result = plan(Simulator(), changes, **DISK)
    phases = list(dict.fromkeys(step.phase.key for step in result.steps if step.action))
    assert phases == [
        *("new_sbd_headers", "withdraw_sbd", "maintenance_on", "stop_pacemaker", "stop", "sbd_on"),
        *("start_corosync", "start", "maintenance_off", "cib"),
    ]
    assert collect_arguments(result, "new_sbd_headers") == {"db1": {"disks": {make_disk()["path"]: ""}}}
    order = ["sbd_prepare", "corosync", "sbd", "start", "cib"]
    assert [name for name in list_tasks("pacemaker", result) if name in order] == order


def test_a_node_that_joins_restarts_no_other() -> None:
    simulator = Simulator()
    simulator.machines[2].loaded = {}
    result = plan(simulator, {"db3": SWITCH_ON})
    assert [list(collect_arguments(result, phase)) for phase in ("stop", "sbd_on", "start")] == [[], ["db3"], ["db3"]]


def test_an_absent_member_would_count_as_fenced_without_sbd() -> None:
    simulator = Simulator()
    simulator.machines[2].loaded = {}
    with pytest.raises(ValidationError, match="db3 is absent, and would miss this change of SBD"):
        plan(simulator, {"db1": SWITCH_ON, "db2": SWITCH_ON}, absent_members=["db3"])


def test_new_nodes_must_not_take_the_quorum_from_nodes_with_the_watchdog_alone() -> None:
    simulator = Simulator()
    simulator.variables["sbd_enabled"] = True
    simulator.machines += [Machine(f"db{n}", [f"10.0.0.{n}", f"10.0.1.{n}"]) for n in (4, 5, 6)]
    with pytest.raises(ValidationError, match="SBD would reset them"):
        simulator.plan({"sbd/is_running": True})
    simulator.machines.pop()
    assert collect_arguments(simulator.plan({"sbd/is_running": True}), "reload")
