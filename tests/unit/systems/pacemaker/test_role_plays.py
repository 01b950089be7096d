# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's tasks as a play, with a real plan and stand-ins for what would touch a machine."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from pacemaker_world import TRIAL, World
from staged import FAILS, ROOT, UNREACHABLE, Stage

VARIABLES = [str(ROOT / "roles/pacemaker" / name / "main.yml") for name in ("defaults", "vars")]
#: the calls of a restart of all nodes, in their order
CALLS = (
    "__pacemaker_held",
    "systemd_service pacemaker.service stopped",
    "pacemaker_corosync stopped",
    "pacemaker_corosync KEY",
    "systemd_service True False pacemaker.service started",
    "__cluster_state",
    "pacemaker_node release",
)


def with_roles(folder: Path) -> Stage:
    stage = Stage(folder)
    for role in ("cluster", "pacemaker"):
        for file in ROOT.glob(f"roles/{role}/[tv]a*/*.yml"):
            stage.write(re.sub(r"steadfast\.ha\.(cluster)\b", r"\1", file.read_text()), str(file.relative_to(ROOT)))
    return stage


@pytest.mark.parametrize(
    ("last", "answer"),
    [
        (0, {"db1": FAILS}),
        (2, {"db2": UNREACHABLE}),
        (5, {"db1": {"problems": []}, "db2": {"problems": ["alone"]}}),
        (6, {}),
    ],
)
def test_a_restart_of_all_goes_on_only_while_all_do(last: int, answer: dict[str, Any], tmp_path: Path) -> None:
    stage, world = with_roles(tmp_path), World(2)
    world.variables["cluster_name"] = "other"
    play = {
        "hosts": "pacemaker",
        "gather_facts": False,
        "vars_files": VARIABLES,
        "tasks": [{"include_role": {"name": "cluster"}}],
    }
    stage.write(yaml.safe_dump([play]), "play.yml")
    plan = world.plan()
    code, output, asked = stage.play(
        "play.yml",
        {CALLS[0]: {"*": {"placement": {}}}, CALLS[5]: {"*": {"problems": []}}, CALLS[last]: answer},
        "db1 db2",
        cluster_system="pacemaker",
        __pacemaker_plan={**plan.details, "tasks": plan.tasks[: plan.tasks.index("cib")]},
        __pacemaker_draft={
            "drafts": {host: {**one, "trial": {}, "authkey": "KEY"} for host, one in world.drafted().drafts.items()}
        },
        __pacemaker_trial=TRIAL,
    )
    done = [place for line in asked for place, call in enumerate(CALLS) if f": {call}" in line]
    assert done == sorted(done)
    assert (set(done), bool(code)) == (set(range(last + 1)), bool(answer)), output


def test_a_rescue_keeps_all_hosts_when_a_resource_does_not_start(tmp_path: Path) -> None:
    stage, play = with_roles(tmp_path), {"hosts": "all", "gather_facts": False, "vars_files": VARIABLES}
    rescued = {"block": [{"include_role": {"name": "cluster"}}], "rescue": [{"debug": {}}]}
    later = {"debug": {"msg": "{{ ansible_play_hosts | join('+') }}"}}
    stage.write(json.dumps([{**play, "tasks": [task]} for task in (rescued, later)]), "play.yml")
    drafts = {host: {**one, "trial": {"configuration": {}}} for host, one in World(2).drafted().drafts.items()}
    _code, output, _asked = stage.play(
        "play.yml",
        {"__pacemaker_cib": {"*": {"not_started": ["web does not run"]}}},
        "db1 db2",
        cluster_system="pacemaker",
        __pacemaker_plan={"tasks": ["cib"]},
        __pacemaker_draft={"drafts": drafts},
    )
    assert "web does not run" in output
    assert "db1+db2" in output


def test_a_removed_quorum_device_leaves_no_failed_unit(tmp_path: Path) -> None:
    stage = Stage(tmp_path)
    stage.write((ROOT / "roles/pacemaker/tasks/services.yml").read_text(), "services.yml")
    play = {"hosts": "all", "gather_facts": False, "tasks": [{"import_tasks": "services.yml"}]}
    stage.write(yaml.safe_dump([play]), "play.yml")
    mine = {"drops_device": True, "units": []}
    _code, output, asked = stage.play("play.yml", {}, "db1", __pacemaker_mine=mine, __pacemaker_trial=TRIAL)
    assert "reset-failed corosync-qdevice" in asked[-1], output


def test_packages_and_ports_of_each_platform(tmp_path: Path) -> None:
    chosen = {"pacemaker_agent_packages": ["fence-agents-ipmilan", "fence-agents-sbd"], "pacemaker_manage_pcs": False}
    cases = {
        "Debian 12": (chosen, "pacemaker-cli-utils fence-agents /etc/default/pacemaker udp tcp 5404-5412"),
        "Debian 13": (chosen, "pacemaker-cli-utils fence-agents-ipmilan fence-agents-sbd /etc/default"),
        "Ubuntu 24": (
            {"pacemaker_qdevice": {"host": "q"}},
            "pacemaker-cli-utils pcs corosync-qdevice resource-agents fence-agents /",
        ),
        "Rocky 9": (
            {"pacemaker_links": [{"number": 0, "mcastport": 5450, "transport": "sctp"}]},
            "pacemaker-cli pcs resource-agents fence-agents-all highavailability /etc/sysconfig/pacemaker "
            "udp tcp sctp 5404-5412 5450",
        ),
    }
    said = "__pacemaker_platform.values() | list, pacemaker_firewall_openings | map(attribute='protocol') | list, "
    said += "pacemaker_firewall_openings[0].port"
    tasks = []
    for system, (variables, _words) in cases.items():
        name, version = system.split()
        facts = {
            "distribution": name,
            "distribution_major_version": version,
            "os_family": "RedHat" if name == "Rocky" else "Debian",
        }
        tasks.append(
            {
                "debug": {"msg": f"{system}: {{{{ [{said}] | flatten | join(' ') }}}}"},
                "vars": {**variables, "ansible_facts": facts},
            }
        )
    stage = Stage(tmp_path)
    stage.write(
        json.dumps([{"hosts": "all", "gather_facts": False, "vars_files": VARIABLES, "tasks": tasks}]), "play.yml"
    )
    _code, output, _asked = stage.play("play.yml", {}, "db1")
    for system, (_variables, words) in cases.items():
        assert f"{system}: corosync pacemaker {words}" in output
