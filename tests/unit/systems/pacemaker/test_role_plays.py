# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's tasks as a play, with a real plan and fakes for the modules that would touch a machine."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.pipeline.plan import Step, describe_steps
from module_utils.pipeline.planning.baseline import HEALTHY
from module_utils.systems.pacemaker.change.node_steps import plan_pcs
from module_utils.systems.pacemaker.change.phases import Phase
from module_utils.systems.pacemaker.config.layout import DEFAULT_LAYOUT
from pacemaker_simulator import Simulator
from play_sandbox import FAILS, ROOT, UNREACHABLE, PlaySandbox

VARIABLE_FILES = [str(ROOT / "roles/pacemaker" / name / "main.yml") for name in ("defaults", "vars")]
RUN = {"include_role": {"name": "pacemaker", "tasks_from": "cluster"}}
#: the calls of a restart of all nodes, in their order
CALLS = (
    "__pacemaker_maintenance",
    "systemd_service pacemaker.service stopped",
    f"pacemaker_step {DEFAULT_LAYOUT} stop",
    "pacemaker_step KEY",
    "systemd_service True False pacemaker.service started",
    "__watched",
    "pacemaker_node end_run_maintenance",
)


def make_results(cluster: Simulator, steps: Sequence[Step]) -> dict[str, Any]:
    """Return the results that plan.yml registers. All hosts get the config of the first."""
    nodes = cluster.check().nodes
    config = nodes["db1"].config
    parts = dict.fromkeys(("installs", "prepares", "checks", "is_watched", "watches"), False)
    return {
        "__cluster_files": {"config": {**config, "values": {**config["values"], "authkey": "KEY"}}},
        "__cluster_plan": {**parts, **describe_steps(steps, nodes), "changes": True, "baseline": HEALTHY},
        "__cluster_steps": "{{ __cluster_plan.steps[inventory_hostname] }}",
    }


def make_sandbox(directory: Path) -> PlaySandbox:
    sandbox = PlaySandbox(directory)
    for role in ("cluster", "pacemaker"):
        for file in ROOT.glob(f"roles/{role}/[tv]a*/*.yml"):
            text = file.read_text().replace("steadfast.ha.cluster_wait", "steadfast.ha.cluster_state")
            sandbox.write(text, str(file.relative_to(ROOT)))
    watch = {"steadfast.ha.cluster_state": {}, "register": "__watched", "failed_when": "__watched.msg is defined"}
    watch = {"name": "Watch", **watch, "when": "cluster_watched == 'watch_join'"}
    sandbox.write(yaml.safe_dump([watch], sort_keys=False), "roles/cluster/tasks/watch.yml")
    # The tests bring the plan.
    for name in ("lock_plan", "plan", "end"):
        sandbox.write("[]", f"roles/cluster/tasks/{name}.yml")
    return sandbox


@pytest.mark.parametrize(
    ("last_call", "answer"),
    [
        (0, {"db1": FAILS}),
        (2, {"db2": UNREACHABLE}),
        (5, {"db2": {"msg": "alone"}}),
        (6, {}),
    ],
)
def test_a_restart_of_all_nodes_stops_when_one_node_fails(
    last_call: int, answer: dict[str, Any], tmp_path: Path
) -> None:
    sandbox = make_sandbox(tmp_path)
    cluster = Simulator(2)
    cluster.variables["cluster_name"] = "other"
    play = {
        "hosts": "pacemaker",
        "gather_facts": False,
        "vars_files": VARIABLE_FILES,
        "tasks": [RUN],
    }
    sandbox.write(yaml.safe_dump([play]), "play.yml")
    code, output, calls = sandbox.play(
        "play.yml",
        {CALLS[0]: {"*": {"placement": {}}}, CALLS[last_call]: answer},
        "db1 db2",
        **make_results(cluster, [step for step in cluster.plan().steps if step.phase is not Phase.CIB]),
    )
    positions = [index for line in calls for index, call in enumerate(CALLS) if f": {call}" in line]
    assert positions == sorted(positions)
    assert (set(positions), bool(code)) == (set(range(last_call + 1)), bool(answer)), output


def test_a_rescue_keeps_all_hosts_when_a_resource_does_not_start(tmp_path: Path) -> None:
    sandbox = make_sandbox(tmp_path)
    play = {"hosts": "all", "gather_facts": False, "vars_files": VARIABLE_FILES}
    rescue_block = {"block": [RUN], "rescue": [{"debug": {}}]}
    next_task = {"debug": {"msg": "{{ ansible_play_hosts | join('+') }}"}}
    sandbox.write(json.dumps([{**play, "tasks": [task]} for task in (rescue_block, next_task)]), "play.yml")
    _code, output, _calls = sandbox.play(
        "play.yml",
        {"__pacemaker_cib": {"*": {"not_started": ["web does not run"]}}},
        "db1 db2",
        **make_results(Simulator(2), [Step(Phase.CIB, "db1")]),
    )
    assert "web does not run" in output
    assert "db1+db2" in output


def test_a_removed_quorum_device_leaves_no_failed_unit(tmp_path: Path) -> None:
    sandbox = PlaySandbox(tmp_path)
    sandbox.write((ROOT / "roles/pacemaker/tasks/services.yml").read_text(), "services.yml")
    play = {
        "hosts": "all",
        "gather_facts": False,
        "vars_files": VARIABLE_FILES,
        "tasks": [{"import_tasks": "services.yml"}],
    }
    sandbox.write(yaml.safe_dump([play]), "play.yml")
    results = make_results(Simulator(1), [Step(Phase.REMOVE_QDEVICE, "db1")])
    _code, output, calls = sandbox.play("play.yml", {}, "db1", **results)
    assert "reset-failed corosync-qdevice" in calls[-1], output


def test_ports_of_the_links(tmp_path: Path) -> None:
    message = "{{ (pacemaker_firewall_openings | map(attribute='protocol') | list + "
    message += "pacemaker_firewall_openings[0].port) | join(' ') }}."
    tasks = [
        {"debug": {"msg": message}, "vars": {"pacemaker_links": links}}
        for links in ([], [{"number": 0, "mcastport": 5450, "transport": "sctp"}])
    ]
    sandbox = PlaySandbox(tmp_path)
    sandbox.write(
        json.dumps([{"hosts": "all", "gather_facts": False, "vars_files": VARIABLE_FILES, "tasks": tasks}]), "play.yml"
    )
    _code, output, _calls = sandbox.play("play.yml", {}, "db1")
    assert "udp tcp 5404-5412." in output
    assert "udp tcp sctp 5404-5412 5450." in output


def test_a_pcsd_that_was_stopped_by_hand_is_not_started(tmp_path: Path) -> None:
    sandbox = PlaySandbox(tmp_path)
    sandbox.write((ROOT / "roles/pacemaker/tasks/pcs.yml").read_text(), "pcs.yml")
    play = {"hosts": "all", "gather_facts": False, "vars_files": VARIABLE_FILES, "tasks": [{"import_tasks": "pcs.yml"}]}
    sandbox.write(yaml.safe_dump([play]), "play.yml")
    cluster = Simulator(2)
    nodes = cluster.check().nodes
    nodes["db2"].values["is_pcsd_stopped"] = True
    results = make_results(cluster, [step for node in nodes.values() for step in plan_pcs(node)])
    _code, output, calls = sandbox.play("play.yml", {}, "db1 db2", **results)
    assert [call.partition(":")[0] for call in calls if "pcsd.service" in call] == ["db1"], output


@pytest.mark.parametrize("name", ["pacemaker_operate", "pacemaker_health", "heartbeat_to_pacemaker_step"])
def test_the_playbooks_pass_the_paths_and_units_of_the_inventory(name: str) -> None:
    tasks = yaml.safe_load((ROOT / f"playbooks/tasks/{name}.yml").read_text())
    modules = ("steadfast.ha.pacemaker_info", "steadfast.ha.pacemaker_migration")
    (layout,) = [task[module]["layout"] for task in tasks for module in modules if module in task]
    assert [
        key for key in ("config_dir", "cib_dir", "user", "services") if f"pacemaker_{key} " not in layout[key]
    ] == []
