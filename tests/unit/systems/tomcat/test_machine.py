# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles need of a machine, and what its Tomcats report."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.rule import apply_rules
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.planning.policy import judge_health
from module_utils.systems.tomcat.change.mod_jk.lock_directory import format_tmpfiles
from module_utils.systems.tomcat.change.validate import validate
from module_utils.systems.tomcat.config.catalina.render import is_started_again
from module_utils.systems.tomcat.system import TOMCAT
from tomcat_cluster import get_instance, render_cluster
from tomcat_nodes import KEY, Nodes


def run_nothing(_command: Any) -> tuple[int, str, str]:
    return 0, "", ""


def judge(nodes: Nodes, *, is_verify: bool) -> tuple[list[str], list[str]]:
    """Return the names of the errors, and why it is not known whether clients are served."""
    results = apply_rules(TOMCAT.rules, collect_facts(TOMCAT, nodes.read_states()))
    verdict = judge_health(results, Acceptance(), allows_intended=not is_verify)
    return sorted(finding.name for finding in verdict.errors), [gap.reason for gap in verdict.unverified]


def test_after_writes_on_both_sides_verify_fails_and_a_run_goes_on(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    for host, peer in (("app1", "192.0.2.12"), ("app2", "192.0.2.11")):
        nodes.write_members(host, f"pid {{}}\nformat 1\nkey {KEY}\nmember {peer} 4000\nbehind {peer} 4000\n")
    assert judge(nodes, is_verify=True)[0] == ["sessions-out-of-date:app1/main", "sessions-out-of-date:app2/main"]
    assert judge(nodes, is_verify=False)[0] == []


def test_a_newer_report_is_refused_as_newer(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    nodes.write_members("app1", f"pid {{}}\nformat 2\nkey {KEY}\nmember 192.0.2.12 4000\n")
    assert "a newer version" in str(judge(nodes, is_verify=True)[1])


@pytest.mark.parametrize("way", ["stopped_by_hand", "masked", "crashed", "drained"])
def test_verify_fails_without_a_second_tomcat(tmp_path: Path, way: str) -> None:
    nodes = Nodes(tmp_path, mod_jk_worker_overrides={"app2": {"activation": "stopped"}} if way == "drained" else {})
    setattr(nodes, way, {"app2"})
    if way == "masked":
        nodes.stopped_by_hand = {"app2"}
    assert "no-spare-tomcat:/shop" in judge(nodes, is_verify=True)[0]


def test_verify_fails_without_a_second_balancer_unless_the_inventory_has_none(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    nodes.stopped_by_hand = {"lb2"}
    assert "no-spare-balancer" in judge(nodes, is_verify=True)[0]
    assert judge(Nodes(tmp_path, tomcats=["app1"], balancers=["lb1"]), is_verify=True) == ([], [])


@pytest.mark.parametrize("name", ["uploads", "missing"])
def test_a_directory_with_the_same_rights_on_all_hosts_passes(tmp_path: Path, name: str) -> None:
    (tmp_path / "uploads").mkdir()
    nodes = Nodes(tmp_path)
    nodes.writable_dirs = {host: [f"-{tmp_path}/{name}"] for host in ("app1", "app2")}
    assert judge(nodes, is_verify=True) == ([], [])


@pytest.mark.skipif(os.getuid() != 0, reason="needs root")
@pytest.mark.parametrize(("gid", "is_refused"), [(0, False), (54321, True)])
def test_the_role_takes_no_shared_directory_of_archives_from_other_hosts(
    tmp_path: Path, gid: int, is_refused: bool
) -> None:
    config = render_cluster(application_dir=str(tmp_path), base_dir=f"{tmp_path}/base").nodes["app1"].config
    Path(config["tomcat"]["installation"]["archives"]["shop"]["path"]).touch()
    os.chown(tmp_path, 0, gid)
    assert ("the group with the id 54321" in str(validate(run_nothing, config)["errors"])) == is_refused


@pytest.mark.parametrize(("extra", "expected"), [("", True), ("Restart=no", False), ("Restart=on-failure", False)])
def test_a_tomcat_ends_itself_only_if_its_unit_starts_it_again(extra: str, expected: bool) -> None:
    cluster = render_cluster(unit_extra=extra)
    assert is_started_again(cluster.nodes["app1"].config["tomcat"]["unit"]["text"]) == expected
    assert f"IS_STARTED_AGAIN = {str(expected).lower()};" in get_instance(cluster)["membership_files"][-1]["text"]


def test_systemd_creates_the_lock_directory_of_apache_for_its_user(tmp_path: Path) -> None:
    config = render_cluster(mod_jk_layout={"config_dir": str(tmp_path)}).nodes["lb"].config
    config["balancer"]["tmpfiles_file"] = str(tmp_path / "tmpfiles.conf")
    validation = validate(run_nothing, config)
    assert "tmpfiles" in validation["missing"]
    assert validation["tmpfiles"].endswith("\nd /run/lock/apache2 0755 www-data root\n")
    (tmp_path / "tmpfiles.conf").write_text(validation["tmpfiles"])
    assert "tmpfiles" not in validate(run_nothing, config)["missing"]
    assert format_tmpfiles("/a", "export APACHE_RUN_USER=web\n").endswith("d /a 0755 web root\n")
