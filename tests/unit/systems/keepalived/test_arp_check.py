# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new instance gets ``arp_check``, and a running one keeps its setting."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from keepalived_group import WEB, Group, make_idle

OTHER = {"name": "other", "virtual_router_id": 52, "addresses": [{"ip": "192.0.2.101"}]}


def start(*, arp_check: bool) -> Group:
    """Return a running pair whose inventory no longer has the key."""
    group = Group(2, instances=[{**WEB, "arp_check": arp_check}]).start()
    group.set_variables()
    return group


def count_warnings(group: Group) -> int:
    group.plan()
    return sum("arp_check: true" in warning for warning in group.variable_warnings)


def test_a_new_instance_has_the_check_and_keeps_it() -> None:
    group = Group(2)
    assert "vrrp_script arp_check_web" in group.render()
    assert (group.start().list_steps(), count_warnings(group)) == ([], 0)


@pytest.mark.parametrize(
    "keys",
    [
        {"arp_check": False},
        {"cloud_address": {"assign_command": "/bin/true"}},
        {"addresses": [{"ip": "2001:db8::100"}]},
        {"version": 3, "advert_interval": 0.5},
        {"options": {"use_vmac": True}},
        {"extra": "use_ipvlan"},
    ],
)
def test_it_is_left_out_where_it_cannot_work_or_is_not_wanted(keys: dict[str, Any]) -> None:
    group = Group(2, instances=[{**WEB, **keys}])
    assert "arp_check" not in group.render()
    assert count_warnings(group.start()) == 0


def test_a_running_instance_is_not_switched_and_the_plan_names_the_step() -> None:
    group = start(arp_check=False)
    assert (group.list_steps(), count_warnings(group)) == ([], 1)
    group.set_variables(instances=[{**WEB, "arp_check": True}])
    assert (group.list_steps(), count_warnings(group)) == ([("n2", "reload"), ("n1", "reload")], 0)


@pytest.mark.parametrize("arp_check", [False, True])
def test_a_new_node_follows_its_group(arp_check: bool) -> None:
    group = start(arp_check=arp_check)
    group.members.append("n3")
    group.states["n3"] = make_idle("n3")
    assert ("arp_check_web" in group.render("n3")) == arp_check


def test_a_renamed_instance_keeps_its_setting_beside_a_new_one() -> None:
    group = start(arp_check=False)
    group.set_variables(instances=[{**WEB, "name": "site"}, OTHER])
    text = group.render()
    assert ("arp_check_site" in text, "arp_check_other" in text) == (False, True)


@pytest.mark.parametrize("arp_check", [False, True])
def test_a_users_template_reads_the_setting_from_the_instance(tmp_path: Path, arp_check: bool) -> None:
    (tmp_path / "own.j2").write_text("# check: {{ keepalived_instances[0].arp_check }}\n")
    group = start(arp_check=arp_check)
    group.directory = tmp_path
    group.set_variables(config_template="own.j2")
    assert f"# check: {arp_check}" in group.render()
