# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A check with a weight moves the address, or the plan says why not."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from keepalived_group import VIP, WEB, Group, find_block
from module_utils.pipeline.errors import ValidationError

#: the key of an instance -> the variable that defines what it tracks, and an entry of that variable
TRACKED: dict[str, tuple[str, dict[str, Any]]] = {
    "track_scripts": ("scripts", {"name": "chk", "command": "/bin/true"}),
    "track_processes": ("track_processes", {"name": "chk", "process": "nginx"}),
    "track_files": ("track_files", {"name": "chk", "file": "/run/chk"}),
    "track_bfds": ("bfd_instances", {"name": "chk", "neighbor_ip": "192.0.2.1"}),
}
DUAL_STACK = [*WEB["addresses"], {"ip": "2001:db8::100", "prefix": 64}]


def make_group(key: str, weight: int, *, is_on_entry: bool = False, **instance: Any) -> Group:
    variable, definition = TRACKED[key]
    entry = {"name": "chk", "weight": weight} if is_on_entry else "chk"
    definitions: dict[str, Any] = {variable: [definition if is_on_entry else {**definition, "weight": weight}]}
    return Group(2, instances=[{**WEB, key: [entry], **instance}], **definitions)


def list_warnings(group: Group) -> list[str]:
    """Return the refusals of checks that cannot move the address."""
    try:
        group.plan()
    except ValidationError as error:
        return [message for message in error.messages if "check-cannot-move-vip" in message] or [str(error)]
    return []


@pytest.mark.parametrize("key", TRACKED)
@pytest.mark.parametrize("is_on_entry", [False, True])
@pytest.mark.parametrize("addresses", [WEB["addresses"], DUAL_STACK], ids=["ipv4", "dual-stack"])
def test_a_weight_works_without_other_options(key: str, is_on_entry: bool, addresses: list[Any]) -> None:
    group = make_group(key, -50, is_on_entry=is_on_entry, addresses=addresses)
    assert "nopreempt" not in group.render()
    assert "state BACKUP" in find_block(group.render("n1"), "vrrp_instance web")
    assert list_warnings(group) == []
    assert "nopreempt" in make_group(key, 0, is_on_entry=is_on_entry).render()


@pytest.mark.parametrize(
    ("weight", "instance", "message"),
    [
        (-50, {"preempt": False}, "with nopreempt its failure never moves the address"),
        (-10, {}, "too small to move the address. This node leads by 10"),
        (2, {}, "too small to move the address"),
    ],
)
def test_a_weight_without_effect_is_refused(weight: int, instance: dict[str, Any], message: str) -> None:
    warnings = list_warnings(make_group("track_scripts", weight, **instance))
    assert warnings
    assert all(message in warning and "keepalived.conf:" in warning for warning in warnings)


@pytest.mark.parametrize("line", ["", "sync_group_tracking_weight"])
def test_a_sync_group_in_a_users_template_ignores_weights(tmp_path: Path, line: str) -> None:
    (tmp_path / "my.j2").write_text(
        f"vrrp_sync_group G {{\ngroup {{ VI_1 }}\n{line}\n}}\n"
        "vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 5\n@n2 priority 90\n"
        f"virtual_ipaddress {{ {VIP} }}\ntrack_interface {{ lo weight -20 }}\n}}\n"
    )
    warnings = list_warnings(Group(2, tmp_path, instances=[], config_template="my.j2"))
    assert ["ignores in the sync group G" in warning for warning in warnings] == ([] if line else [True])


@pytest.mark.parametrize(("preempt", "effect"), [(True, "web moves"), (False, "nothing")])
def test_the_plan_says_when_a_reload_lets_another_node_preempt(preempt: bool, effect: str) -> None:
    group = Group(2).start()
    group.set_variables(instances=[{**WEB, "preferred": "n2", "preempt": preempt}])
    plan = group.plan()
    assert {step.node: step.clients for step in plan.rows} == {"n1": effect, "n2": "nothing"}
