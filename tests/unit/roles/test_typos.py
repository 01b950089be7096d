# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A typo stops a playbook before it changes a node."""

from __future__ import annotations

from pathlib import Path

import pytest
from stand_in_clusters import build_cluster, run_plays


@pytest.mark.parametrize(
    ("system", "playbook", "option", "message"),
    [
        ("redis_cluster", "redis_cluster", "redis_cluster_tls=true", "did you mean redis_cluster_tls_enabled?"),
        ("redis_cluster", "redis_cluster", "redis_cluster_node_timeout=5", "5 milliseconds is not plausible"),
        ("keepalived", "keepalived_restart", "ha_target=lb_a", "did you mean target?"),
        ("keepalived", "keepalived_restart", "ha_resource=web", "restart does not read it"),
        ("keepalived", "maintain", "traget=lb_a", "did you mean target?"),
        ("keepalived", "drill", "fault=reboot drill_confirm=yes", "did you mean drill_fault?"),
        ("keepalived", "checkup", "fail_on=high", "did you mean checkup_fail_on?"),
        ("pacemaker", "pacemaker_maintenance", "maintenance=ture", "maintenance: 'ture' is not true or false"),
        ("pacemaker", "pacemaker_maintenance", "pacemaker_maintenance=false", "did you mean maintenance?"),
        ("pacemaker", "pacemaker_cleanup", "resource=web", "did you mean ha_resource"),
        ("pacemaker", "heartbeat_to_pacemaker", "step=swich", "did you mean 'switch'?"),
        ("heartbeat", "heartbeat_migrate", "directon=back", "did you mean direction?"),
    ],
)
def test_a_slip_is_refused_first(tmp_path: Path, system: str, playbook: str, option: str, message: str) -> None:
    plays = [{"import_playbook": f"steadfast.ha.{playbook}"}]
    run = run_plays(tmp_path, build_cluster(system, tmp_path), plays, "-e", option)
    assert run.code
    assert message in " ".join(run.output.split())
    assert {call.split()[1] for call in run.journal} <= {"setup", "look", "lock"}


def test_one_absent_member_needs_no_list_in_a_playbook_without_the_role(tmp_path: Path) -> None:
    hosts = build_cluster("pacemaker", tmp_path)
    plays = [{"import_playbook": "steadfast.ha.pacemaker_maintenance"}]
    run = run_plays(tmp_path, hosts, plays, "-e", "pacemaker_absent_members=db9 maintenance=no")
    assert not run.code, run.output
    assert "c1n1 pacemaker_node" in run.journal


def test_the_plan_names_the_variables_of_other_roles_without_a_warning(tmp_path: Path) -> None:
    hosts = build_cluster("keepalived", tmp_path)
    for host in hosts.values():
        host.variables.update(keepalived_exporter_port=9165, node_exporter_version="1.9", redis_exporter_port=9121)
    run = run_plays(tmp_path, hosts, [{"import_playbook": "steadfast.ha.keepalived"}])
    assert not run.code, run.output
    assert [line.strip() for line in run.output.splitlines() if "exporter" in line] == [
        "This role does not read: keepalived_exporter_port, node_exporter_version."
    ]
