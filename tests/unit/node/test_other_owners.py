# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No program of the platform restarts a member, or takes a file back, without a word."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest
import yaml
from checkup_world import build_facts, list_firing
from first_examples import SYSTEMS, make_facts, make_run
from module_utils.catalogue.facts import Member
from module_utils.catalogue.rule import apply_rules
from module_utils.catalogue.rules import other_owners
from module_utils.host import cloud_init, restarts
from module_utils.node import layout, uninstall
from module_utils.node.prerequisites import needrestart
from module_utils.uninstall.types import Footprint
from node_plans import make_plan, simulate_run
from node_platforms import build_state

ROLES = Path(__file__).resolve().parents[3] / "roles"
UNITS = ["nginx.service", "nginx2.service", "steadfast-redis@7000.service", "ssh.service"]
#: a module that installs packages -> what keeps their scripts from restarting a unit
GUARDS = {"apt": ("policy_rc_d", "NEEDRESTART_SUSPEND"), "dnf": ("SYSTEMD_OFFLINE",), "package": ("apt or dnf",)}


def run(command: Sequence[str]) -> tuple[int, str, str]:
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    return result.returncode, result.stdout, result.stderr


@pytest.mark.parametrize(
    ("mode", "is_drained", "restarted"),
    [("a", "", [UNITS[1], UNITS[3]]), ("a", "1", [UNITS[0], UNITS[2]]), ("l", "", []), ("i", "", [])],
)
def test_needrestart_takes_our_units_only_on_a_drained_node(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, mode: str, is_drained: str, restarted: list[str]
) -> None:
    monkeypatch.setenv("STEADFAST_IS_DRAINED", is_drained)
    text = needrestart.format_config(["nginx.service", "steadfast-redis@*.service"])
    (tmp_path / "conf").write_text(f"$nrconf{{restart}} = '{mode}';\n{text}", encoding="utf-8")
    assert restarts.list_needrestart_units(run, UNITS, str(tmp_path / "conf")) == restarted


@pytest.mark.parametrize(
    ("service", "unit"),
    [
        ("nginx", "nginx.service"),
        ({"name": "systemd:postgresql@15-main.service"}, "postgresql@15-main.service"),
        ("ocf:heartbeat:Filesystem", None),
        ("a); system('id'", None),
        ("", None),
    ],
)
def test_only_a_unit_reaches_the_file(service: object, unit: str | None) -> None:
    assert needrestart.parse_unit(service) == unit


@pytest.mark.parametrize("system", SYSTEMS)
def test_each_system_names_its_units(system: str) -> None:
    pipeline = make_run(system, make_facts("Ubuntu 24.04"), has_all_hosts=True)
    for host in pipeline.hosts:
        units = pipeline.resolve_role_variable(host, f"__{system}_needs")["units"]
        assert any(map(needrestart.parse_unit, units))


def test_the_file_has_the_units_of_all_systems_and_goes_with_the_last() -> None:
    state = {**build_state("Ubuntu 24.04"), "has_needrestart": True}
    simulate_run(state, needs={"keepalived": {"units": ["keepalived"]}})
    simulate_run(state, needs={"redis_cluster": {"units": ["steadfast-redis@*"]}})
    for system, staying in (("keepalived", "redis"), ("redis_cluster", "keepalived")):
        changes = uninstall.plan_undo(state, system, Footprint(), {})
        [text] = [change["files"][layout.NEEDRESTART] for change in changes if change["prerequisite"] == "needrestart"]
        assert (staying in text, system.removesuffix("_cluster") in text) == (True, False)
    state["record"]["needs"]["wanted"].pop("redis_cluster")
    changes = uninstall.plan_undo(state, "keepalived", Footprint(), {})
    assert {layout.NEEDRESTART: ""} in [change["files"] for change in changes]


def test_a_machine_without_needrestart_gets_no_file() -> None:
    assert make_plan(build_state("Debian 12"), needs={"keepalived": {"units": ["keepalived"]}}).rows == []


def list_installations(tasks: Any, environment: str = "") -> Iterator[tuple[str, str]]:
    """Yield each module that installs packages, with its arguments and its environment."""
    for task in tasks or ():
        inherited = f"{environment} {task.get('environment')}"
        for module in GUARDS:
            if {"name", "deb", "upgrade"} & set(arguments := task.get(f"ansible.builtin.{module}", {})):
                yield module, f"{arguments} {inherited}"
        for section in ("block", "rescue", "always"):
            yield from list_installations(task.get(section), inherited)


def test_no_installation_of_ours_can_restart_a_unit() -> None:
    installations = [
        (path, *installation)
        for path in ROLES.glob("*/tasks/*.yml")
        for installation in list_installations(yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader))
    ]
    assert len(installations) >= 5
    assert [
        (path, guard) for path, module, text in installations for guard in GUARDS[module] if guard not in text
    ] == []


@pytest.mark.parametrize(
    ("system", "user", "expected"),
    [
        (" - update_etc_hosts\n", "manage_etc_hosts: true\n", True),
        (" - update_etc_hosts\nmanage_etc_hosts: template\n", "", True),
        (" - update_etc_hosts\nmanage_etc_hosts: true\n", "manage_etc_hosts: false\n", False),
        (" - update_etc_hosts\n", "manage_etc_hosts: localhost\n", False),
        ("# - update_etc_hosts\n", "manage_etc_hosts: true\n", False),
    ],
)
def test_cloud_init_needs_the_module_and_the_setting(tmp_path: Path, system: str, user: str, expected: bool) -> None:
    files = {"usr/bin/cloud-init": "", "etc/cloud/cloud.cfg": system, "var/lib/cloud/instance/cloud-config.txt": user}
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    assert cloud_init.rewrites_hosts_file(str(tmp_path)) is expected


@pytest.mark.parametrize(("manages_hosts", "rules"), [(True, ["hosts-file-rewritten"]), (False, [])])
def test_the_plan_warns_if_cloud_init_would_take_our_block_out(manages_hosts: bool, rules: list[str]) -> None:
    state = {**build_state("Ubuntu 24.04"), "is_hosts_file_rewritten": True}
    assert [finding.rule for finding in make_plan(state, manage_hosts=manages_hosts).findings] == rules


@pytest.mark.parametrize(("pid", "rules"), [(1, []), (2, ["restarted-by-needrestart", "restarted-by-updates"])])
def test_a_cluster_is_not_warned_of_the_units_of_another_one(pid: int, rules: list[str]) -> None:
    facts = build_facts("keepalived", [Member(host="n1", pid=pid)])
    machine = facts.machines["n1"]
    machine["units_by_pid"] = {"1": ["keepalived.service"], "2": ["redis.service"]}
    machine["needrestart_units"] = ["redis.service"]
    machine["updated_packages"] = {"redis.service": "redis"}
    assert list_firing(other_owners.RULES, facts) == rules


def test_the_remedy_names_the_packages_to_leave_out() -> None:
    facts = build_facts("keepalived", [Member(host="n1", pid=1)])
    facts.machines["n1"]["updated_packages"] = {"keepalived.service": "keepalived", "nginx.service": "nginx"}
    [finding] = apply_rules(other_owners.RULES, facts).findings
    assert '{ "keepalived"; "nginx"; };' in finding.remedy
    assert "'excludepkgs = keepalived nginx'" in finding.remedy
