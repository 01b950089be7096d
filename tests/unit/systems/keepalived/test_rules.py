# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's template gets the same checks as the role's own."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from keepalived_group import VIP, WEB, Group, make_idle

PLAIN = """\
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 51
    @n1 priority 100
    @n2 priority 90
    advert_int 1
    authentication { auth_type PASS
        auth_pass secret-1 }
    virtual_ipaddress { 192.0.2.100/24 }
}
"""
DATABASE = {"name": "db", "virtual_router_id": 51, "network": "192.0.2.0/24"}


def make_group(directory: Path, text: str, **variables: Any) -> Group:
    (directory / "my.j2").write_text(text)
    return Group(2, directory, instances=[], config_template="my.j2", **variables)


def test_a_plain_file_works_and_a_second_run_has_nothing_to_do(tmp_path: Path) -> None:
    group = make_group(tmp_path, PLAIN)
    assert group.list_steps() == [("n1", "start"), ("n2", "start")]
    assert group.start().list_steps() == []


@pytest.mark.parametrize(
    ("old", "new", "line", "message"),
    [
        ("id 51", "id {{ 51 if inventory_hostname == 'n1' else 52 }}", 3, "differs in virtual_router_id"),
        ("priority 90", "priority 100", 5, "VI_1 has the same priority 100 as on n1"),
        ("    @n2 priority 90\n", "", 1, "VI_1 has the same priority 100 as on n1"),
        ("advert_int 1", "@n2 advert_int 2", 6, "differs in advert_int"),
        ("advert_int 1", "@n2 version 3", 6, "differs in version"),
        ("secret-1", "secret-{{ inventory_hostname[1] }}", 7, "differs in authentication"),
        ("2.100/24", "2.10{{ inventory_hostname[1] }}", 9, "differs in virtual_ipaddress"),
        ("advert_int 1", "unicast_peer { 192.0.2.12 }", 6, "unicast_peer of VI_1 has no address of n1"),
        ("advert_int 1", "@n2 unicast_peer { 192.0.2.11 }", 1, "differs in mode (unicast or multicast)"),
        ("advert_int 1", "unicast_src_ip 192.0.2.11", 6, "192.0.2.11 is not an address of this node"),
        ("advert_int 1", "@n2 virtual_ipaddress_excluded { 192.0.2.7 }", 6, "differs in its excluded addresses"),
        ("advert_int 1", "advert_int 0.5", 6, "whole seconds"),
        ("advert_int 1", "track_script { chk }", 6, "there is no 'chk'"),
        ("id 51", "id 256", 3, "between 1 and 255, not 256"),
        ("eth0", "eth1", 2, "there is no interface 'eth1'; did you mean 'eth0'?"),
        ("2.100/24", "2.12", 9, "192.0.2.12 is on eth0 already, and keepalived did not put it there"),
        ("192.0.2.100/24", "$VIP", 9, "'$VIP' is not an IP address"),
        ("id 51", "id ${_RANDOM 1 9}", 3, "the value of ${_RANDOM 1 9} is not known"),
        ("24 }\n}", "24 }", 1, "the block vrrp_instance is not closed"),
    ],
)
def test_a_wrong_template_is_refused_with_host_file_and_line(
    tmp_path: Path, old: str, new: str, line: int, message: str
) -> None:
    error = make_group(tmp_path, PLAIN.replace(old, new)).get_error()
    place = re.escape(f"keepalived.conf:{line} (rendered from my.j2)")
    assert re.search(rf"n2: {place}: |n2 has [^(]*\({place}\)", error), error
    assert message in error
    assert "secret" not in error


def test_an_undefined_variable_and_a_missing_template_are_refused(tmp_path: Path) -> None:
    error = make_group(tmp_path, PLAIN.replace("51", "{{ my_id }}")).get_error()
    assert "n1, n2: template my.j2, line 3: 'my_id' is undefined" in error
    assert "the template other.j2 was not found" in Group(2, config_template="other.j2").get_error()


def test_an_instance_that_one_node_lacks_is_refused(tmp_path: Path) -> None:
    text = PLAIN.replace("VI_1", "VI_{{ inventory_hostname }}")
    assert "instance-names-differ" in make_group(tmp_path, text).get_error()
    error = make_group(tmp_path, text.replace("2.100/24", "2.10{{ inventory_hostname[1] }}")).get_error()
    assert "n1: keepalived.conf:1 (rendered from my.j2): VI_n1 is missing on n2" in error


def test_multicast_between_different_networks_is_refused(tmp_path: Path) -> None:
    group = make_group(tmp_path, PLAIN)
    group.states["n2"] = make_idle("n2", "198.51.100")
    assert "n2: keepalived.conf:2 (rendered from my.j2): eth0 has no network in common with eth0" in group.get_error()


def test_the_rules_see_included_files(tmp_path: Path) -> None:
    group = make_group(tmp_path, PLAIN + "include conf.d/*.conf\n")
    group.files["/etc/keepalived/conf.d/a.conf"] = PLAIN.replace("VI_1", "VI_2").replace("2.100", "2.101")
    assert group.get_error().startswith(
        "n1, n2: /etc/keepalived/conf.d/a.conf:3: VI_2 and VI_1 have the same virtual_router_id 51 on one segment"
    )


def test_with_consent_an_unreadable_line_is_reported_as_not_checked(tmp_path: Path) -> None:
    group = make_group(tmp_path, PLAIN + "${_ENV MORE}\n")
    group.plan("config-not-understood")
    assert "n1, n2: not checked: keepalived.conf:11" in str(group.warnings)


def test_a_vip_that_keepalived_has_left_behind_is_not_the_nodes_own() -> None:
    group = Group().start()
    group.states["n2"]["interfaces"]["eth0"].append({"address": VIP, "prefix": 24, "scope": "global"})
    assert group.list_steps() == []


def test_dynamic_interfaces_may_be_missing() -> None:
    instances = [{**WEB, "interface": "eth9", "mode": "multicast"}]
    assert Group(instances=instances, global_options={"dynamic_interfaces": True}).list_steps()


def test_two_instances_cannot_share_an_id_on_one_segment() -> None:
    other = {**WEB, "name": "other", "addresses": [{"ip": "192.0.2.101"}]}
    assert (
        "other and web have the same virtual_router_id 51 on one segment" in Group(instances=[WEB, other]).get_error()
    )
    assert Group(instances=[WEB, {**other, "virtual_router_id": 52}]).list_steps()


@pytest.mark.parametrize(
    ("changes", "is_refused"),
    [
        ({}, True),
        # a host that has the variables only because all hosts have them
        ({"group_names": ["clients"]}, False),
        ({"group_names": [], "members": ["x"]}, True),
        ({"instances": [{**DATABASE, "network": "203.0.113.0/24"}]}, False),
        ({"instances": [{**DATABASE, "addresses": [{"ip": "::9"}]}]}, False),
    ],
)
def test_an_id_of_another_group_on_the_segment_is_found(changes: dict[str, Any], is_refused: bool) -> None:
    group = Group(2)
    group.inventory["x"] = {"group": "databases", "group_names": ["databases"], "instances": [DATABASE], **changes}
    if is_refused:
        assert "web and db of x, which is in another group, have the same virtual_router_id 51" in group.get_error()
    else:
        assert group.list_steps()
