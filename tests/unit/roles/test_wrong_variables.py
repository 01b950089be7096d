# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks that read a variable before cluster_read has checked it do not answer in the words of Jinja or Python."""

from __future__ import annotations

from pathlib import Path

import pytest
from stand_in_clusters import build_cluster, run_plays


@pytest.mark.parametrize(
    ("system", "name", "value", "error"),
    [
        ("keepalived", "instances", {"VI_1": {"vips": []}}, "steadfast.ha.adopt"),
        ("keepalived", "addresses", ["192.0.2.10"], "keepalived_addresses: must be a dictionary"),
        ("keepalived", "group", ["web"], "keepalived_group: must be a single value"),
        ("pacemaker", "qdevice", "arbiter", "pacemaker_qdevice: must be a dictionary"),
        ("redis_cluster", "instances", [7000], "redis_cluster_instances[0]: must be a dictionary"),
        ("tomcat", "ports", [8080], "tomcat_ports: must be a dictionary"),
    ],
)
def test_a_wrong_shape_is_reported_once(tmp_path: Path, system: str, name: str, value: object, error: str) -> None:
    roles = [f"steadfast.ha.{system}"]
    play = {"hosts": "all", "gather_facts": False, "roles": roles, "vars": {f"{system}_{name}": value}}
    code, output, _journal = run_plays(tmp_path, build_cluster(system, tmp_path), [play], "--check")
    assert code
    assert output.count(error) == 1, output[-1200:]


def test_a_node_without_sudo_is_told_what_to_do(tmp_path: Path) -> None:
    hosts = build_cluster("keepalived", tmp_path)
    hosts["c1n1"].results["setup"] = {
        "failed": True,
        "msg": "MODULE FAILURE",
        "module_stdout": "sh: 1: sudo: not found",
    }
    play = {"hosts": "all", "gather_facts": False, "roles": ["steadfast.ha.keepalived"]}
    assert "has no sudo. Install it" in run_plays(tmp_path, hosts, [play], "--check").output
