# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A migration from Linux-HA heartbeat and back: real files in a directory, and fake daemons."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
import yaml
from heartbeat_pair import UNCHANGED
from jinja2.nativetypes import NativeEnvironment
from module_utils.catalogue import wrapping
from module_utils.daemon.config.fingerprint import hash_configuration
from module_utils.daemon.config.load import load_directory
from module_utils.daemon.config.model import Configuration
from module_utils.pipeline.errors import ValidationError, raise_errors
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.types import Cluster, Node
from module_utils.systems.heartbeat.change.migration import compatibility
from module_utils.systems.heartbeat.change.migration import node as node_module
from module_utils.systems.heartbeat.change.migration.node import LINUX_HA, OURS, MigratingNode, View
from module_utils.systems.heartbeat.change.migration.plan import is_migration, plan_migration
from module_utils.systems.heartbeat.change.migration.validate import add_migration
from module_utils.systems.heartbeat.read import linux_ha
from pipeline_run import list_turns
from role_tasks import list_tasks, list_turn_tasks

ROLE = Path(__file__).resolve().parents[4] / "roles/heartbeat"
VIP = "192.0.2.100"
HA_CF = "node n1 n2\nbcast lo\nauto_failback on\n"
FILES = {"ha.cf": HA_CF, "authkeys": "auth 1\n1 sha1 thekey\n", "haresources": f"n1 {VIP} shop::thesecret\n"}


def make_view(daemon: str, holds: bool | None = False, *, sees: bool = True) -> View:
    return View(daemon, sees, {VIP: holds})


class Pair:
    """n1 and n2 run Linux-HA, n1 holds the VIP."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.views = {"n1": make_view(LINUX_HA, True), "n2": make_view(LINUX_HA)}
        self.unit: dict[str, str] = {}
        self.errors: list[str] = []
        self.validation: dict[str, Any] = {**UNCHANGED, "action": "restart"}
        for name, text in FILES.items():
            self.write(name, text)

    def write(self, name: str, text: str, nodes: Sequence[str] = ("n1", "n2")) -> None:
        for node in nodes:
            (self.directory / node).mkdir(exist_ok=True)
            (self.directory / node / name).write_text(text)
            (self.directory / node / name).chmod(0o600)

    def configuration(self) -> Configuration:
        loaded = load_directory(str(self.directory / "n1"), "n1")
        assert loaded.configuration, loaded.errors()
        return loaded.configuration

    def cluster(self, direction: str) -> Cluster:
        base = {**self.validation, "errors": self.errors}
        status = {"schema_version": 1, "configuration_hash": hash_configuration(self.configuration())}
        params = {
            "migration": direction,
            "settle_timeout": 60,
            "service_name": "heartbeat",
            "metrics_textfile_directory": "/m",
        }
        nodes = {}
        for node in self.views:
            directory = self.directory / node
            config = {
                "config_dir": str(directory), "node_name": node, "migration": direction, "enabled": True,
                "unit_path": f"{self.directory}/unit", "metrics_unit": {"path": [f"{self.directory}/metrics"]},
                "zipapp_path": f"{directory}/pyz", "hbctl_path": f"{directory}/hbctl", "user": "hacluster",
            }  # fmt: skip
            validation = add_migration(base, lambda _command: (0, "", ""), lambda _request: status, config, self.unit)
            nodes[node] = Node(node, params, {}, config=config, validation=validation)
        raise_errors(error for node in nodes.values() for error in node.validation["errors"])
        return Cluster(list(nodes), nodes)

    def plan(self, direction: str = "forward") -> Plan:
        return plan_migration(self.cluster(direction))


@pytest.fixture
def pair(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Pair:
    new_pair = Pair(tmp_path)
    monkeypatch.setattr(MigratingNode, "read_view", lambda self: new_pair.views[self.node])
    monkeypatch.setattr(linux_ha, "_SOCKET", str(tmp_path / "register"))
    monkeypatch.setattr(linux_ha, "_UNITS", [str(tmp_path)])
    monkeypatch.setattr(compatibility, "check_rollback", lambda *_files: [])
    return new_pair


def test_the_standby_comes_first_and_the_plan_names_each_move(pair: Pair) -> None:
    moves = [("n1", f"{VIP} handed over to {node}; restart of shop") for node in ("n2", "n1")]
    assert [(step.node, step.clients) for step in pair.plan().rows] == [("n2", "nothing")] * 2 + moves
    pair.write("ha.cf", HA_CF.replace(" on", " off"))
    assert pair.plan().rows[-1].clients == "nothing"


@pytest.mark.parametrize(
    ("first", "second", "forward", "back"),
    [
        (make_view(LINUX_HA, True, sees=False), View(), ["n2", "n1"], ["n2"]),
        (make_view(LINUX_HA, True), make_view(OURS), ["n1"], ["n2"]),
        (View(), make_view(OURS, True, sees=False), ["n1"], ["n1", "n2"]),
    ],
)
def test_an_interrupted_run_goes_on(pair: Pair, first: View, second: View, forward: Any, back: Any) -> None:
    pair.views = {"n1": first, "n2": second}
    assert [list_turns(pair.plan(direction)) for direction in ("forward", "back")] == [forward, back]


def test_a_node_is_drained_before_its_daemon_is_replaced(pair: Pair) -> None:
    pair.validation.update(missing=["user hacluster"], metrics_reasons=["its unit differs"])
    plan = pair.plan()
    turn = ["migrate_drain", "install", "write", "load", "migrate_wait"]
    assert (plan.install_steps, list_turn_tasks("heartbeat", plan)) == ([], [turn, turn])
    assert list_tasks("heartbeat", plan) == ["rolling", "metrics"]
    actions = ["stop Linux-HA heartbeat", "install support files", "start steadfast heartbeat"]
    assert [row.action for row in plan.rows] == actions * 2 + ["change metrics"] * 2


@pytest.mark.parametrize(("direction", "old", "new"), [("forward", LINUX_HA, OURS), ("back", OURS, LINUX_HA)])
def test_the_plan_after_its_first_step_is_the_rest(pair: Pair, direction: str, old: str, new: str) -> None:
    pair.views = {"n1": make_view(old, True), "n2": make_view(old)}
    rows = pair.plan(direction).rows
    assert len(rows) == 4
    assert list_turn_tasks("heartbeat", pair.plan(direction))[0][-1] == "migrate_wait"
    for views in (
        {"n1": make_view(old, True, sees=False), "n2": View()},
        {"n1": make_view(old, True), "n2": make_view(new)},
        {"n1": View(), "n2": make_view(new, True, sees=False)},
        {"n1": make_view(new, True), "n2": make_view(new)},
    ):
        pair.views = views
        rows.pop(0)
        assert pair.plan(direction).rows == rows


def test_a_second_run_has_nothing_to_migrate(pair: Pair) -> None:
    assert not list_tasks("heartbeat", pair.plan("back"))
    pair.write("hbctl", "", ["n2"])
    assert [step.node for step in pair.plan("back").rows] == ["n2"]
    assert list_tasks("heartbeat", pair.plan("back")) == ["migrate_clean"]
    pair.views = {"n1": make_view(OURS, True), "n2": make_view(OURS)}
    assert not is_migration(pair.cluster("forward"))


@pytest.mark.parametrize(("line", "result"), [("crm on", "dropped"), ("crm off", "kept")])
def test_crm_on_is_not_reported_as_kept(pair: Pair, line: str, result: str) -> None:
    pair.write("ha.cf", f"{HA_CF}{line}\n")
    assert f"{line} {result}" in " ".join(pair.plan().report.split())


def test_each_line_is_reported_without_secrets(pair: Pair, monkeypatch: pytest.MonkeyPatch) -> None:
    # Each row on one line, however long the path of the test's directory is.
    monkeypatch.setattr(wrapping, "WIDTH", 1000)
    more = "use_logd on\nping 192.0.2.1\nrespawn hacluster /x/ipfail\nstonith_host * apc thesecret\nenv A=thesecret\n"
    pair.write("ha.cf", HA_CF + more)
    for node in pair.views:
        (pair.directory / node / "resource.d").mkdir()
        (pair.directory / node / "resource.d" / "shop").touch(0o755)
    report = " ".join(pair.plan().report.split())
    for row in ("both ha.cf:2 bcast lo kept", "on dropped there is no", "ipfail mapped", "apc ... kept", "shop kept"):
        assert row in report
    assert "thesecret" not in str(pair.cluster("forward").nodes)
    assert "thekey" not in report


@pytest.mark.parametrize(
    ("views", "reason"),
    [
        ({"n1": View(), "n2": View()}, "runs on neither node"),
        ({"n2": make_view(LINUX_HA, sees=False)}, "n2 does not see its peer"),
        ({"n2": make_view(LINUX_HA, True)}, "both nodes hold"),
        ({"n1": make_view(LINUX_HA, None)}, "starting or stopping"),
    ],
)
def test_an_unhealthy_pair_is_refused(pair: Pair, views: dict[str, View], reason: str) -> None:
    pair.views.update(views)
    with pytest.raises(ValidationError, match=reason):
        pair.plan()


@pytest.mark.parametrize(
    ("name", "text", "reason"),
    [
        ("ha.cf", HA_CF + "deadtime 9\n", "^ha.cf differs between n1 and n2"),
        ("haresources", f"n1 {VIP} shop::other\n", "^haresources differs"),
        ("authkeys", "auth 1\n1 md5 thekey\n", "^authkeys differs"),
        ("ha.cf", HA_CF + "node n3\n", "cluster of two nodes"),
        ("../unit", "[Service]\n", "not written by this role"),
        ("drop-in", "ExecStart=/x\n", "sets ExecStart"),
    ],
)
def test_files_that_cannot_be_kept_are_refused(pair: Pair, name: str, text: str, reason: str) -> None:
    pair.unit["DropInPaths"] = f"{pair.directory}/n2/drop-in"
    pair.write(name, text, ["n2"])
    with pytest.raises(ValidationError, match=reason):
        pair.plan()


def test_one_node_alone_is_refused(pair: Pair) -> None:
    del pair.views["n2"]
    with pytest.raises(ValidationError, match="without --limit"):
        pair.plan()


def test_a_daemon_that_stays_down_at_boot_is_not_enabled_unasked(pair: Pair) -> None:
    pair.unit["UnitFileState"] = "disabled"
    with pytest.raises(ValidationError, match="heartbeat_enabled=false"):
        pair.plan()


def test_files_that_the_daemon_has_not_read_are_refused(pair: Pair) -> None:
    (pair.directory / "register").touch()
    assert pair.plan().findings == []
    os.utime(pair.directory / "register", (1, 1))
    assert {(finding.rule, finding.refusal) for finding in pair.plan().findings} == {("files-not-loaded", "consent")}
    assert pair.plan().rows


def test_a_new_daemon_that_does_not_work_can_be_taken_back(pair: Pair, monkeypatch: pytest.MonkeyPatch) -> None:
    pair.views["n2"] = make_view(OURS, sees=False)
    pair.errors = ["dopd cannot work"]
    with pytest.raises(ValidationError, match="dopd"):
        pair.plan()
    assert list_turns(pair.plan("back")) == ["n2"]
    monkeypatch.setattr(linux_ha, "_UNITS", [])
    with pytest.raises(ValidationError, match="not installed"):
        pair.plan("back")


@pytest.mark.parametrize(
    ("name", "line", "reason"),
    [
        ("ha.cf", "dialect auto", "does not know 'dialect'"),
        ("ha.cf", "deadtime 9 //seconds", "Write '#'"),
        ("ha.cf", "respawn root /x/y", "needs the program /x/y"),
        ("ha.cf", "stonith_host * fence_x a=b", "fence agent"),
        ("authkeys", "2 sha256 other", "sha256"),
        ("haresources", "n2 systemd:x", "needs a script"),
        ("haresources", "n2 2001:db8::1/64", "IPv6addr"),
    ],
)
def test_what_linux_ha_cannot_run_blocks_the_way_back(tmp_path: Path, name: str, line: str, reason: str) -> None:
    pair = Pair(tmp_path)
    pair.write(name, f"{FILES[name]}{line}\n")
    machine: Any = type("Machine", (), {"is_executable": staticmethod(lambda path: path == "/etc/init.d/shop")})
    ha_cf = (tmp_path / "n1/ha.cf").read_text()
    (message,) = compatibility.check_rollback(ha_cf, pair.configuration(), machine, "/etc/ha.d")
    assert reason in message


@pytest.mark.parametrize(
    ("word", "present", "is_legacy", "is_held"),
    [
        ("local", [VIP], False, True),
        ("foreign", [], False, False),
        ("all", [], False, None),
        ("none", [VIP], False, None),
        ("transition", [VIP], False, None),
        ("none", [VIP], True, True),
    ],
)
def test_word_and_addresses_of_linux_ha_have_to_agree(
    pair: Pair, word: str, present: list[str], is_legacy: bool, is_held: bool | None
) -> None:
    assert linux_ha.is_held(pair.configuration().groups[0], "n1", word, present, is_legacy) is is_held


def make_holder(pair: Pair, commands: list[str], after: list[View]) -> MigratingNode:
    """n1 on a virtual clock. After each command it has the next of these views."""
    slept: list[float] = []

    def run(command: Sequence[str]) -> tuple[int, str, str]:
        commands.append(os.path.basename(command[-2]))
        pair.views["n1"] = after.pop(0)
        return 0, "", ""

    return MigratingNode(run, dict, pair.configuration(), "n1", 60, lambda: sum(slept), slept.append)


def test_a_lost_order_is_repeated_but_not_for_ever(pair: Pair) -> None:
    commands: list[str] = []
    with pytest.raises(TimeoutError, match="still serves"):
        make_holder(pair, commands, [make_view(LINUX_HA, True)] * 3).hand_over()
    assert make_holder(pair, commands, [make_view(LINUX_HA, True), make_view(LINUX_HA)]).hand_over() == [VIP]
    assert commands == ["hb_standby"] * 5


def test_a_lost_report_of_the_takeover_is_repeated(pair: Pair, monkeypatch: pytest.MonkeyPatch) -> None:
    pair.views["n1"] = make_view(LINUX_HA, None)
    monkeypatch.setattr(linux_ha, "report_takeover", lambda: pair.views.update(n1=make_view(LINUX_HA, True)))
    assert make_holder(pair, [], []).wait_alone().list_held() == [VIP]


def test_a_legacy_daemon_hands_over_by_its_stop(pair: Pair, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(node_module, "find_linux_ha_pid", lambda: 0)
    pair.write("ha.cf", HA_CF.replace(" on", " legacy"))
    commands: list[str] = []
    assert make_holder(pair, commands, [View()]).hand_over() == [VIP]
    assert commands == ["stop"]


@pytest.mark.parametrize("stop_s", [1, 30])
def test_the_gate_waits_for_a_failback_whose_services_stop_slowly(pair: Pair, stop_s: int) -> None:
    pair.views = {"n1": make_view(OURS), "n2": make_view(OURS, None)}
    slept: list[float] = []

    def sleep(seconds: float) -> None:
        slept.append(seconds)
        if sum(slept) >= stop_s:
            pair.views = {"n1": make_view(OURS, True if sum(slept) >= stop_s + 5 else None), "n2": make_view(OURS)}

    variables = {"__cluster_steps": {"migrate_wait": {"held": [VIP]}}}
    for task in yaml.safe_load((ROLE / "tasks/migrate_wait.yml").read_text())[0]["block"]:
        name = "n2" if "delegate_to" in task else "n1"
        arguments = task["steadfast.ha.heartbeat_migration"]
        node = MigratingNode(
            lambda _command: (0, "", ""), dict, pair.configuration(), name, 60, lambda: sum(slept), sleep
        )
        step = {"join": node.wait_joined, "wait": node.wait}[arguments.pop("step")]
        seen = step(**{key: NativeEnvironment().from_string(text).render(variables) for key, text in arguments.items()})
        variables[task.get("register")] = {"groups": seen.list_held()}
    assert pair.views["n1"].list_held() == [VIP]
