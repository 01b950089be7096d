# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A change of each variable that is not about one running instance: the plan names its effect, or refuses it."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from module_utils.node.prerequisites.members import plan_firewall
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.effects import describe_step_effect
from module_utils.systems.redis_cluster.change.topology.planner import plan_present
from module_utils.systems.redis_cluster.config.desired import find_design_warnings, parse_desired_topology
from redis_variables import FIREWALL, INSTALLATION, KERNEL, SUPPORT_FILES, TOPOLOGY
from redis_world import HOSTS, make_run, render_node


def build_topology_from_variables(**changes: Any) -> Any:
    run = make_run(**changes)
    if changes.get("cluster_network_enabled"):
        for variables in run.hosts.values():
            del variables["redis_cluster_address"]
    values = run.compute_values().nodes["n1"].values
    return parse_desired_topology(values["connection"], values["goal"])


@pytest.mark.parametrize(("name", "changes", "expected"), TOPOLOGY, ids=[row[0] for row in TOPOLOGY])
def test_a_change_of_the_topology(cluster: Any, name: str, changes: Any, expected: str) -> None:
    before = build_topology_from_variables()
    cluster.populate(before)
    cluster.reconcile(before)
    try:
        after = build_topology_from_variables(**changes)
        for instance in after.instances:
            if instance.address not in {old_instance.address for old_instance in before.instances}:
                cluster.add(instance.host, instance.port, instance.machine)
        plan = plan_present(after, cluster.read_topology(after))
        steps = [f"{text}: {describe_step_effect(step)}" for text, step in zip(plan.descriptions, plan.steps)]
        result = "; ".join([*steps, *(f"warning: {warning}" for warning in find_design_warnings(after))])
    except ValidationError as error:
        result = f"refused: {error}"
    assert name in changes
    assert re.search(expected, result, re.DOTALL), result


@pytest.mark.parametrize(("name", "changes", "expected"), INSTALLATION, ids=[row[0] for row in INSTALLATION])
def test_a_change_of_the_program_leaves_the_settings_alone(name: str, changes: Any, expected: str) -> None:
    before = render_node()
    after = render_node(**changes)
    assert name in changes
    assert expected in str(after["server"])
    for kind in ("config", "acl"):
        texts = [re.sub(r"masterauth .*|#\w{64}", "", node["instances"][0][kind]["text"]) for node in (before, after)]
        assert texts[0] == texts[1]


@pytest.mark.parametrize(("name", "value"), [*SUPPORT_FILES, *KERNEL])
def test_a_change_of_the_node_touches_no_instance(tmp_path: Path, name: str, value: Any) -> None:
    (tmp_path / "other.j2").write_text("d /run/other\n")
    passwords = dict.fromkeys(HOSTS, "the password of the members")
    value = value.format(tmp_path=tmp_path) if isinstance(value, str) else value
    before = render_node(stored=passwords)
    after = render_node(stored=passwords, **{name: value})
    assert after["instances"] == before["instances"]
    assert (after["support_files"] != before["support_files"]) == (name in dict(SUPPORT_FILES))


@pytest.mark.parametrize(("name", "value", "expected"), FIREWALL)
def test_a_change_of_the_firewall(name: str, value: Any, expected: str) -> None:
    def plan_change(files: dict[str, str], **changes: Any) -> Any:
        run = make_run(**{"client_sources": ["198.51.100.0/24"], **changes})
        desired: Any = {
            "openings": run.resolve_variable("n1", "redis_cluster_firewall_openings"),
            "sources": {host: [f"192.0.2.{host[1]}"] for host in HOSTS},
            "files": {}, "owners": {}, "systems": ["redis_cluster"], "ignored": [], "is_exclusive": True,
            "closed": [], "is_closing_only": False,
        }  # fmt: skip
        state: Any = {"files": files, "daemons": [], "connection": None, "programs": ["nft"], "firewall": {}}
        return plan_firewall(desired, state, is_last=True)

    files = plan_change({}).files
    assert re.search(expected, plan_change(files, **{name: value}).clients)
