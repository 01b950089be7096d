# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No stop of the role has a node fenced, or reset by sbd. A member that leaves loses its secrets."""

from __future__ import annotations

import os
import subprocess
import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Optional
from xml.etree.ElementTree import Element, fromstring

import pytest
from checkup_world import judge_states
from module_utils.catalogue.acceptance import Acceptance
from module_utils.host.process import HostError
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Request
from module_utils.systems.pacemaker.change import shutdown
from module_utils.systems.pacemaker.config.cib.elements import to_text
from module_utils.systems.pacemaker.read import sbd, sbd_devices
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.read.summary import summarize_cib
from module_utils.systems.pacemaker.system import PACEMAKER
from module_utils.systems.pacemaker.verbs.plans import plan_restart
from pacemaker_simulator import Simulator
from pipeline_run import collect_arguments

CIB = """<cib><configuration><crm_config>
  <cluster_property_set id="second"><nvpair id="a" name="stonith-enabled" value="true"/></cluster_property_set>
  <cluster_property_set id="third"><nvpair id="b" name="fencing-enabled" value="true"/></cluster_property_set>
</crm_config></configuration></cib>"""
UNITS = ["pacemaker.service"]
DISKS = ["/dev/a", "/dev/b", "/dev/c"]


def list_values(cib: Element, *names: str) -> set[Optional[str]]:
    return {pair.get("value") for pair in cib.iter("nvpair") if pair.get("name") in names}


@dataclass
class Node:
    """A node whose patches are whole CIBs. ``codes`` are the exit codes of the next ones."""

    pid: int = 7
    codes: list[int] = field(default_factory=list)
    resources: str = ""
    ignores_switch: bool = False
    history: list[Element] = field(default_factory=lambda: [fromstring(CIB)])

    def run(self, arguments: Sequence[str], stdin: Optional[str]) -> tuple[int, str, str]:
        if arguments[0] == "crm_diff":
            return 1, f"<diff>{Path(arguments[-1]).read_text()}</diff>", ""
        if "--patch" in arguments:
            if self.codes:
                return self.codes.pop(0), "", "refused"
            self.history.append(fromstring(stdin or "")[0])
        is_on = self.ignores_switch or "true" in list_values(self.history[-1], "fencing-enabled")
        options = f'<summary><cluster_options fencing-enabled="{str(is_on).lower()}"/></summary>'
        outputs = {
            "cibadmin": to_text(self.history[-1]),
            "crm_mon": f"<r>{options}<resources>{self.resources}</resources></r>",
            "crm_node": "db1\n",
        }
        return 0, outputs.get(arguments[0], f"Id={UNITS[0]}\nMainPID={self.pid}\n"), ""


@pytest.fixture
def end(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    monkeypatch.setattr(shutdown, "_ANSWER_TIMEOUT_S", 0.2)
    monkeypatch.setattr(time, "sleep", lambda _seconds: None)
    return lambda node: shutdown.end_resources(Cli(node.run, str(tmp_path)), UNITS)


def test_one_change_ends_fencing_under_each_name_and_stops_the_resources(end: Any) -> None:
    node = Node(codes=[103])
    assert end(node) == end(node) == []
    _before, after = node.history
    assert list_values(after, "stonith-enabled", "fencing-enabled") == {"false"}
    assert list_values(after, "stop-all-resources") == {"true"}


@pytest.mark.parametrize("node", [Node(codes=[1] * 100_000), Node(ignores_switch=True)])
def test_the_uninstall_stops_while_the_cluster_could_fence(node: Node, end: Any) -> None:
    with pytest.raises(HostError, match="fencing could not be switched off"):
        end(node)


def test_a_stopped_pacemaker_is_not_asked(end: Any) -> None:
    node = Node(pid=0)
    assert (end(node), len(node.history)) == ([], 1)


def test_a_failed_stop_is_named_and_does_not_hold_pacemaker_up(end: Any) -> None:
    node = Node(resources='<resource id="data" blocked="true"><node name="db1"/></resource>')
    (warning,) = end(node)
    assert "has not stopped data on db1" in warning
    assert list_values(node.history[-1], "maintenance-mode") == {"true"}


def run_program(command: Sequence[str]) -> tuple[int, str, str]:
    process = subprocess.run(command, capture_output=True, text=True, check=False, timeout=20)
    return process.returncode, process.stdout, process.stderr


def test_a_disk_is_lost_if_it_is_gone_or_blank_or_stalls(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sbd_devices, "_READ_TIMEOUT_S", 2)
    disks = [str(tmp_path / name) for name in ("good", "gone", "blank", "stalls")]
    Path(disks[0]).write_bytes(b"SBD_SBD_".ljust(4096, b"\xff"))
    Path(disks[2]).write_bytes(bytes(4096))
    os.mkfifo(disks[3])
    (tmp_path / "sbd").write_text(f'SBD_DEVICE="{";".join(disks)}"\n')
    monkeypatch.setattr(sbd, "CONFIG_PATHS", [str(tmp_path / "missing"), str(tmp_path / "sbd")])
    assert sbd.read_sbd_state(run_program, {"MainPID": "7"}, None)["lost_disks"] == disks[1:]
    assert sbd.read_sbd_state(run_program, {"MainPID": "0"}, None)["lost_disks"] == []


@pytest.mark.parametrize(
    ("count", "lost", "can_fence", "survives"),
    [
        (0, 0, True, True),
        (1, 0, True, True),
        (1, 1, False, False),
        (2, 1, False, True),
        (2, 2, False, False),
        (3, 1, True, True),
        (3, 2, False, False),
    ],
)
def test_lost_disks_in_verify_and_before_each_stop(
    count: int, lost: int, can_fence: bool, survives: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    overrides = {"sbd/disks": DISKS[:count], "sbd/lost_disks": DISKS[:lost]}
    cluster = Simulator(3)
    checked = cluster.check(overrides)
    verdict = judge_states(PACEMAKER, checked.states)
    assert {finding.name for finding in verdict.findings} == {f"sbd-disk-lost:{path}" for path in DISKS[:lost]}
    assert bool(verdict.errors) != can_fence
    monkeypatch.setattr(shutdown, "read_sbd_state", lambda *_arguments: checked.states["db1"]["sbd"])
    assert bool(shutdown.check_sbd(lambda _command: (0, "", ""))) != survives
    # A run that stops nothing goes on.
    assert cluster.plan(overrides).rows == []
    cluster.variables["cluster_name"] = "other"
    if not survives:
        for plan in (lambda: cluster.plan(overrides), lambda: plan_restart(checked)):
            with pytest.raises(ValidationError, match="sbd-may-reset"):
                plan()
        cluster.request = Request(acceptance=Acceptance(["sbd-may-reset"], is_extra=True))
    assert bool(collect_arguments(cluster.plan(overrides), "stop_pacemaker")) == survives


DEVICES = """<cib><configuration><resources>
  <primitive id="vm" class="stonith" type="fence_xvm"/>
  <primitive id="board" class="stonith" type="fence_virsh"><instance_attributes id="a">
    <nvpair id="b" name="password" value="Zq7x"/><nvpair id="c" name="identity_file" value="/root/.ssh/id"/>
  </instance_attributes></primitive>
</resources></configuration></cib>"""


@pytest.mark.parametrize("removed", [["db3"], []])
@pytest.mark.parametrize("is_adopted", [False, True])
def test_a_removed_member_loses_what_the_cluster_uses_now(removed: list[str], is_adopted: bool) -> None:
    cluster = Simulator(3)
    cluster.machines[2].loaded = {}
    cluster.variables.update(members=["db1", "db2"], removed_members=removed, adopted=is_adopted)
    cluster.variables["inventory"] = {"db3": {}}
    summary = summarize_cib(fromstring(DEVICES))
    plan = cluster.plan({f"cib/{key}": summary[key] for key in ("secrets", "fence_key_files")})
    if not removed:
        assert not collect_arguments(plan, "remove_secrets")
        assert "password of board" in str(plan.warnings)
        return
    (leaving,) = collect_arguments(plan, "remove_secrets").values()
    expected = ["/etc/cluster/fence_xvm.key", "/etc/corosync/authkey", "/var/lib/pacemaker/pengine/pe-*"]
    assert {*expected, "/var/lib/pacemaker/cib/cib*", "/var/log/pacemaker/pacemaker.log*"} <= set(leaving["more_files"])
    assert {"/root/.ssh/id", "/etc/pacemaker/authkey"}.isdisjoint(leaving["more_files"])
    for name in ("pacemaker_rotate", "password of board", "pacemaker_fence_xvm_key", "/root/.ssh/id"):
        assert name in leaving["advice"]
    assert leaving["advice"] not in str(plan.warnings)
    assert "/root/.ssh/id" in str(plan.warnings)
    assert "Zq7x" not in repr(plan)
